//! A host's pool with its hold time, kept as the driver keeps it.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::NodeId;
use gossip::pool::{Filter, Tracker};

use crate::Nanos;
use crate::host::Host;

#[derive(Clone)]
pub struct PoolKeeper {
    tracker: Tracker,
    /// The start of the node, and its revision at the last update.
    starts: u64,
    revision: Option<u64>,
    /// How often the set of members has changed since the first update.
    changes: u32,
    /// A mutant: the pool does not count flaps.
    forgets_flaps: bool,
}

impl PoolKeeper {
    /// The default pool of a host.
    pub fn of(host: &Host) -> Self {
        Self::with(host, Tracker::with_default_hold(host.id.clone(), Filter::default()))
    }

    pub fn with(host: &Host, tracker: Tracker) -> Self {
        Self { tracker, starts: host.starts, revision: None, changes: 0, forgets_flaps: false }
    }

    #[must_use]
    pub fn forgetting_flaps(self) -> Self {
        Self { forgets_flaps: true, ..self }
    }

    pub fn update(&mut self, host: &Host, now: Nanos) {
        let (Some(node), now) = (&host.node, Duration::from_nanos(now)) else { return };
        let has_rejoined = self.starts != host.starts;
        if has_rejoined {
            self.tracker.handle_rejoin(now, Duration::from_secs(1));
        }
        let is_due = self.tracker.poll_timeout().is_some_and(|due| due <= now);
        if is_due || has_rejoined || self.revision != Some(node.revision()) {
            let before = self.names();
            if self.forgets_flaps {
                self.tracker.update(now, node.members());
            } else {
                self.tracker.update_from(now, node);
            }
            self.changes += u32::from(self.revision.is_some() && self.names() != before);
            (self.starts, self.revision) = (host.starts, Some(node.revision()));
        }
    }

    pub fn names(&self) -> BTreeSet<NodeId> {
        self.tracker.snapshot().iter().map(|peer| peer.id().clone()).collect()
    }

    pub fn changes(&self) -> u32 {
        self.changes
    }
}
