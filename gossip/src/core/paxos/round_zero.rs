//! Decisions in one round trip (P6).
//!
//! Phase 1 of Paxos finds the values that lower ballots may have chosen. No ballot is lower than round 0, so the one voter that may
//! use this round skips that phase.

use super::acceptor::Ballots;
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::view::{Delta, View};

/// For this many views after its tombstone, a voter is taken to be down. A view does not say when it is back.
const DOWN_FOR_VIEWS: u64 = 16;

/// Whether the voter `own` may propose `delta` in round 0.
pub(super) fn is_open(view: &View, own: &StorageId, ballots: &Ballots, delta: &Delta) -> bool {
    // A voter accepts its value in round 0 before it knows that a majority is up, and must complete it later (P4). An operator's
    // request could then take effect long after it has timed out.
    let is_routine = matches!(
        delta,
        Delta::Suspend(_)
            | Delta::Restore(_)
            | Delta::Evict(_)
            | Delta::Acquire { .. }
            | Delta::Release { .. }
    );
    is_routine && *ballots == Ballots::default() && owner(view) == Some(own)
}

/// The owner of round 0: the first voter that the view does not show to be down. All releases must compute the same one.
fn owner(view: &View) -> Option<&StorageId> {
    let is_down = |name: &NodeId| {
        let ended = view.gone.get(name).map(|tombstone| tombstone.epoch.get());
        view.suspended.contains(name)
            || ended.is_some_and(|ended| view.epoch.get().saturating_sub(ended) < DOWN_FOR_VIEWS)
    };
    view.electorate.voters.iter().find(|(_, name)| !is_down(name)).map(|(storage, _)| storage)
}
