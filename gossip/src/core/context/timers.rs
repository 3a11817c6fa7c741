//! The node's timers.

use std::time::Duration;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Timer {
    /// When the next interval begins, with heartbeats to the first peers or another round of leave
    /// notices.
    Tick = 0,
    /// When the next neighbour's silence requires action.
    Detection = 1,
    /// When to send join requests to seeds or lost members.
    Join = 2,
    /// When this node's announced pause ends.
    Resume = 3,
    /// When the quorum state machine's next timeout is due.
    Quorum = 4,
    /// When to send heartbeats to the next peers of this interval.
    Heartbeats = 5,
    /// When to send pending suspicion broadcasts.
    Suspicions = 6,
    /// When to forward reports to the next group of neighbours.
    Reports = 7,
    /// When a voter sends the next probes of its sweep.
    Sweep = 8,
    /// When the wait for the next incarnation begins or ends.
    Rejoin = 9,
    /// When to send the next batch of replies to probes.
    Replies = 10,
}

impl Timer {
    const ALL: [Self; 11] = [
        Self::Tick,
        Self::Detection,
        Self::Join,
        Self::Resume,
        Self::Quorum,
        Self::Heartbeats,
        Self::Suspicions,
        Self::Reports,
        Self::Sweep,
        Self::Rejoin,
        Self::Replies,
    ];
}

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

    /// Whether the node has stopped. It then has no timers, and must not get one.
    pub(crate) fn are_stopped(&self) -> bool {
        self.next().is_none()
    }

    pub(crate) fn next(&self) -> Option<Duration> {
        self.0.iter().flatten().min().copied()
    }

    /// Unsets one timer that is due, and returns it.
    pub(crate) fn expire(&mut self, now: Duration) -> Option<Timer> {
        // Timers that are due together fire in the order of `ALL`, whichever was due first.
        let timer = Timer::ALL.into_iter().find(|&t| self.at(t).is_some_and(|at| at <= now))?;
        self.unset(timer);
        Some(timer)
    }
}
