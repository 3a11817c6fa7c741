//! A host's pool with its hold time, kept as the driver keeps it.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::pool::{Filter, Tracker};
use gossip::{Metadata, NodeId};

use crate::Nanos;
use crate::bugs::PoolBug;
use crate::host::Host;

#[derive(Clone)]
pub struct PoolKeeper {
    tracker: Tracker,
    /// The start of the node, and its revision at the last update.
    starts: u64,
    revision: Option<u64>,
    /// How often the set of members has changed since the first update.
    changes: u32,
    names: BTreeSet<NodeId>,
    pub bug: Option<PoolBug>,
    /// The members that a pool with a private history has removed.
    removed: BTreeSet<NodeId>,
}

impl PoolKeeper {
    /// The default pool of a host.
    pub fn of(host: &Host) -> Self {
        Self::with(host, Tracker::with_default_hold(host.id.clone(), Filter::default()))
    }

    pub fn with(host: &Host, tracker: Tracker) -> Self {
        let (names, removed) = Default::default();
        Self { tracker, starts: host.starts, revision: None, changes: 0, names, bug: None, removed }
    }

    pub fn update(&mut self, host: &Host, now: Nanos) {
        let Some(node) = host.node.as_ref().filter(|_| !host.paused) else { return };
        let now = Duration::from_nanos(now);
        let has_rejoined = self.starts != host.starts;
        if has_rejoined {
            self.tracker.handle_rejoin(now, 10 * node.config().interval());
        }
        let is_due = self.tracker.poll_timeout().is_some_and(|due| due <= now);
        if is_due || has_rejoined || self.revision != Some(node.revision()) {
            let has_changed = self.tracker.update_from(now, node);
            if has_changed {
                let names = self.read_names();
                self.changes += u32::from(self.revision.is_some() && names != self.names);
                self.names = names;
            }
            (self.starts, self.revision) = (host.starts, Some(node.revision()));
        }
    }

    fn read_names(&mut self) -> BTreeSet<NodeId> {
        let peers = self.tracker.snapshot().iter().filter(|peer| {
            self.bug != Some(PoolBug::NoLimit) || peer.value(Metadata::FLAPPING).is_none()
        });
        let names: BTreeSet<NodeId> = peers.map(|peer| peer.id().clone()).collect();
        if self.bug == Some(PoolBug::PrivateHistory) {
            self.removed.extend(self.names.difference(&names).cloned());
        }
        &names - &self.removed
    }

    pub fn names(&self) -> &BTreeSet<NodeId> {
        &self.names
    }

    pub fn changes(&self) -> u32 {
        self.changes
    }
}
