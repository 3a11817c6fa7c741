//! What a node's handles to a group share with its participant.

use std::sync::{Arc, Weak};

use gossip::Node;
use gossip::lease::Lease;
use tokio::sync::{Mutex, MutexGuard, watch};
use tokio::time::timeout;

use crate::error::Error;
use crate::group::Group;
use crate::handler::Deadlines;
use crate::spawner::Spawner;

pub(crate) struct Context {
    pub(super) node: Node,
    pub(crate) group: Arc<Group>,
    pub(super) deadlines: Deadlines,
    pub(super) spawner: Spawner,
    is_draining: watch::Sender<bool>,
    /// The participant holds this while it runs.
    participation: Mutex<()>,
    /// The lease under which it has last joined.
    lease: watch::Sender<Weak<Lease>>,
}

impl Context {
    pub(crate) fn new(
        node: Node,
        group: Arc<Group>,
        deadlines: Deadlines,
        spawner: Spawner,
    ) -> Self {
        let (is_draining, participation, lease) = Default::default();
        Self { node, group, deadlines, spawner, is_draining, participation, lease }
    }

    pub(crate) async fn drain(&self) {
        self.is_draining.send_replace(true);
        // If the participant's task has stalled, the watchdog has ended its lease by then.
        let Deadlines { prepare, stop, stall } = self.deadlines;
        _ = timeout(prepare + stop + stall, self.participation.lock()).await;
    }

    pub(crate) fn has_joined(&self) -> bool {
        let lease = self.lease.borrow().upgrade();
        !self.is_draining() && lease.is_some_and(|lease| lease.peek().is_some())
    }

    pub(super) fn note_joined(&self, lease: &Arc<Lease>) {
        self.lease.send_replace(Arc::downgrade(lease));
    }

    pub(super) fn begin_participation(&self) -> Result<MutexGuard<'_, ()>, Error> {
        self.participation.try_lock().map_err(|_| Error::AlreadyParticipating)
    }

    pub(super) fn is_draining(&self) -> bool {
        *self.is_draining.borrow()
    }

    pub(super) async fn drain_requested(&self) {
        // This holds the sender, so the channel stays open.
        _ = self.is_draining.subscribe().wait_for(|is_draining| *is_draining).await;
    }
}
