//! Remembers the versions of dropped copies, so that a member that returns does not come back with
//! keys that it had removed.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::core::types::identity::Key;
use crate::wire::state::Position;

/// How many owners are remembered. Beyond that, the one that was dropped first is forgotten. It
/// covers one side of a partition in a large cluster, and takes a few hundred kilobytes.
const OWNERS_MAX: usize = 4096;
/// If an owner has been back for so long and nobody has offered its version, it has lost that
/// version in a rollback of its machine. It is far longer than a transfer takes. With less, a slow
/// transfer could bring removed keys back. With more, the state of a restored machine stays missing
/// for longer.
const AWAITED_MAX: Duration = Duration::from_mins(10);

#[derive(Debug, Clone, Copy)]
struct Last {
    at: Position,
    /// Counts the drops.
    order: u64,
    /// Since when the owner has been reachable again.
    returned: Option<Duration>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Dropped {
    owners: BTreeMap<Key, Last>,
    count: u64,
}

impl Dropped {
    pub(super) fn insert(&mut self, at: Position) {
        self.count += 1;
        self.owners.insert(at.owner, Last { at, order: self.count, returned: None });
        if self.owners.len() > OWNERS_MAX
            && let Some(first) =
                self.owners.values().min_by_key(|last| last.order).map(|last| last.at.owner)
        {
            self.remove(first);
        }
    }

    pub(super) fn remove(&mut self, owner: Key) {
        self.owners.remove(&owner);
    }

    /// Whether this node has had a later version than `at`.
    pub(super) fn is_after(&self, at: Position) -> bool {
        self.owners
            .get(&at.owner)
            .is_some_and(|last| last.at.run == at.run && last.at.version > at.version)
    }

    /// Whether this node has had any version of the process that wrote `at`.
    pub(super) fn has_run(&self, at: Position) -> bool {
        self.owners.get(&at.owner).is_some_and(|last| last.at.run == at.run)
    }

    /// Forgets the versions that were awaited for too long. Returns when the next one is due.
    pub(super) fn review(
        &mut self,
        now: Duration,
        is_reachable: impl Fn(Position) -> bool,
    ) -> Option<Duration> {
        self.owners.retain(|_, last| {
            // The wait starts again at each return, because an unreachable owner cannot offer its
            // version.
            if !is_reachable(last.at) {
                last.returned = None;
                return true;
            }
            let since = *last.returned.get_or_insert(now);
            now < since + AWAITED_MAX
        });
        self.owners.values().filter_map(|last| Some(last.returned? + AWAITED_MAX)).min()
    }
}
