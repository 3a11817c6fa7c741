//! Decisions in one round trip (P6).
//!
//! Phase 1 of Paxos finds the values that lower ballots may have chosen. No ballot is lower than
//! round 0, so the one voter that may use this round skips that phase.

use super::acceptor::Acceptor;
use crate::core::types::identity::StorageId;
use crate::core::types::view::{Delta, View};

/// For this many views after its tombstone, a voter is taken to be down. A view does not say when
/// it is back.
///
/// With fewer, round 0 returns to a dead voter during the failover that follows its eviction. With
/// more, a voter that has rejoined goes without it for longer. All releases must use the same
/// value.
const DOWN_FOR_VIEWS: u64 = 16;

/// Whether the voter `own` may propose `delta` in round 0.
pub(super) fn is_open(view: &View, own: &StorageId, ballots: &Acceptor, delta: &Delta) -> bool {
    // A voter accepts its value in round 0 before it knows that a majority is up, and must complete
    // it later (P4). An operator's request could then take effect long after it has timed out.
    let is_routine = matches!(
        delta,
        Delta::Suspend(_)
            | Delta::Restore(_)
            | Delta::Evict(_)
            | Delta::Acquire { .. }
            | Delta::Release { .. }
    );
    is_routine && *ballots == Acceptor::default() && owner(view) == Some(own)
}

/// The owner of round 0: the first voter that the view does not show to be down. All releases must
/// compute the same one.
fn owner(view: &View) -> Option<&StorageId> {
    for (storage, name) in view.voter_config.voters.iter() {
        let ended_recently = view.tombstones.get(name).is_some_and(|tombstone| {
            view.epoch.get().saturating_sub(tombstone.epoch.get()) < DOWN_FOR_VIEWS
        });
        if !view.suspended.contains(name) && !ended_recently {
            return Some(storage);
        }
    }
    None
}
