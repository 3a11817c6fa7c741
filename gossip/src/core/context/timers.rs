//! When the node wants to be woken.

use std::time::Duration;

/// The reasons to wake up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Timer {
    /// When the next interval begins: with heartbeats to the first peers, or another round of farewells.
    Tick = 0,
    /// When the first neighbour will have been silent for so long that something has to be done about it.
    Detection = 1,
    /// When to call seeds, or members out of reach.
    Call = 2,
    /// When an announced pause of this node is over.
    Resume = 3,
    /// When the quorum's state machine has something to do.
    Quorum = 4,
    /// When to send heartbeats to the next peers of this interval.
    Turn = 5,
    /// When to pass on accusations.
    Warn = 6,
}

impl Timer {
    const ALL: [Self; 7] =
        [Self::Tick, Self::Detection, Self::Call, Self::Resume, Self::Quorum, Self::Turn, Self::Warn];
}

/// One slot per timer.
#[derive(Debug, Clone, Default)]
pub(crate) struct Timers([Option<Duration>; Timer::ALL.len()]);

impl Timers {
    pub(crate) fn set(&mut self, timer: Timer, at: Duration) {
        self.0[timer as usize] = Some(at);
    }

    pub(crate) fn at(&self, timer: Timer) -> Option<Duration> {
        self.0[timer as usize]
    }

    pub(crate) fn unset(&mut self, timer: Timer) {
        self.0[timer as usize] = None;
    }

    pub(crate) fn clear(&mut self) {
        self.0 = [None; Timer::ALL.len()];
    }

    pub(crate) fn next(&self) -> Option<Duration> {
        self.0.iter().flatten().min().copied()
    }

    /// Unsets one timer that is due, and returns it.
    pub(crate) fn expire(&mut self, now: Duration) -> Option<Timer> {
        let timer = Timer::ALL.into_iter().find(|&t| self.at(t).is_some_and(|at| at <= now))?;
        self.0[timer as usize] = None;
        Some(timer)
    }
}
