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
    IgnoresAnswers,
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
