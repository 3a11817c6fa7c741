//! Deliberate bugs, with which the simulator proves that its checkers work.
//!
//! Only the simulator's build of the core (`testing/optimised`) has the feature `mutants`.

use std::cell::Cell;

/// A deliberate bug.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mutant {
    /// No verdict is reported for a member that has left or is unreachable.
    SkipsAbsentMembers,
    /// A node that rejoins forgets which verdicts it has reported.
    ForgetsReportedVerdicts,
    /// The bounds on a wall clock do not allow for its drift.
    IgnoresWallDrift,
    /// No answer outweighs an accusation or a suspension.
    IgnoresRebuttals,
    /// A level falls back to the threshold when its member is declared dead.
    RestartsRamp,
    /// It stops rising then.
    StopsRamp,
    /// It ends then.
    IgnoresDeaths,
    /// One observer's suspicion raises a level.
    BelievesOneObserver,
    /// A level stays high when nothing speaks against its member any more.
    ChecksNoClearedMember,
    /// Any datagram lowers its sender's level.
    TakesAnyDatagramForAnswer,
    /// The level of a trusted neighbour stays low, however long ago it has answered.
    TakesTrustForAnswer,
    /// The levels of a node that hears nobody follow its detectors.
    HeedsPhiWhileCutOff,
    /// The level of a member that is no neighbour rises only when it is declared dead.
    WaitsForDeath,
    /// A suspected member's level stays low while its last acknowledgement is recent.
    OverlooksSuspicion,
    /// A dead member's level is zero.
    ZeroesDead,
    /// A reply does not lower its sender's level.
    IgnoresReplies,
    /// A flapping node never returns to the pools.
    StaysFlapping,
    /// An old record of a member replaces what was known of its later incarnation.
    BelievesOldRecord,
    /// A new process gives levels from stored tombstones at once.
    BelievesOldTombstones,
    /// Restarted voters decide at once.
    SkipsListening,
    /// A voter goes on deciding while it fetches later views.
    IgnoresLaterViews,
    /// A restarted voter waits only for the lease length that it had stored at its start.
    KeepsShortAmnesty,
    /// A voter forgets the longest lease length as soon as it has stored a shorter one.
    ShortensAmnestyAtOnce,
    /// Nodes do not compare their histories.
    IgnoresOtherHistories,
    /// News of the voters counts although the node lacks the views that were announced with it.
    CountsNewsWithoutViews,
    /// A node without a disk drops its view when it rejoins.
    DropsViewAtRejoin,
    /// A voter suspects an incarnation although it hears an earlier one of that name.
    IgnoresEarlierIncarnations,
}

thread_local! {
    static ACTIVE: Cell<Option<Mutant>> = const { Cell::new(None) };
}

impl Mutant {
    /// Calls `run` with this bug in all nodes that run on this thread.
    pub fn during<T>(self, run: impl FnOnce() -> T) -> T {
        let before = ACTIVE.replace(Some(self));
        let result = run();
        ACTIVE.set(before);
        result
    }

    pub(crate) fn is_active(self) -> bool {
        ACTIVE.get() == Some(self)
    }
}
