//! Keeps a load balancer's service from being ready while its member is suspected.

use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::sync::watch;

use crate::NodeId;
use crate::core::driver_api::pool::Snapshot;

pub(super) struct SuspectGate {
    member: NodeId,
    snapshots: watch::Receiver<Snapshot>,
    /// While the gate is closed, this waits for the next snapshot.
    next_snapshot: Option<Pin<Box<dyn Future<Output = ()> + Send + Sync>>>,
}

impl SuspectGate {
    pub(super) fn new(member: NodeId, mut snapshots: watch::Receiver<Snapshot>) -> Self {
        snapshots.mark_changed();
        Self { member, snapshots, next_snapshot: None }
    }

    pub(super) fn poll_open(&mut self, cx: &mut Context<'_>) -> Poll<()> {
        loop {
            if let Some(next_snapshot) = &mut self.next_snapshot {
                ready!(next_snapshot.as_mut().poll(cx));
                self.next_snapshot = None;
            }
            // This takes no lock. It fails once the node has stopped, and suspects nobody.
            let has_changed = self.snapshots.has_changed().unwrap_or(false);
            if !has_changed || !self.snapshots.borrow_and_update().avoids(&self.member) {
                return Poll::Ready(());
            }
            let mut snapshots = self.snapshots.clone();
            self.next_snapshot = Some(Box::pin(async move { _ = snapshots.changed().await }));
        }
    }
}

impl fmt::Debug for SuspectGate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SuspectGate").field("is_open", &self.next_snapshot.is_none()).finish()
    }
}
