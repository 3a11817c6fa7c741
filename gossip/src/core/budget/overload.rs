//! Decides when this node is overloaded, how fast it may then send, and when the overload is over.

use super::{Budget, Work};

/// The sum of the squared levels of congestion, during an excess, at which an overload begins.
/// Severe congestion reaches it at once, and 10 % loss stays below the leak.
const EVIDENCE_NEEDED: f64 = 0.4;
const EVIDENCE_LEAK: f64 = 0.05;

/// In an overload: the level that counts as congestion, and the rate for work per idle heartbeat
/// while there is any. That leaves room for replies within twice the idle traffic.
const CONGESTED_LEVEL: f64 = 0.15;
const CONGESTED_PER_IDLE: f64 = 0.5;
/// For how long congestion counts as present after its last sign.
const CONGESTED_INTERVALS: u32 = 10;
/// Without congestion the rate grows while work waits. It doubles in 14 intervals, which is slow
/// next to the time that signs take.
const RATE_GROWTH: f64 = 1.05;
/// An overload ends after this long without congestion or waiting work. With 10, clusters of 50
/// relapse.
const CALM_INTERVALS: u32 = 30;
/// The same for one that a single stall of the link explains.
const CALM_AFTER_STALL_INTERVALS: u32 = 5;
/// A stall explains no overload that lasts longer. With 30, one stall in twelve leaves more work than
/// that, and its overload then lasts for six seconds.
const STALL_INTERVALS_MAX: u32 = 40;

#[derive(Debug, Clone, Copy)]
pub(super) struct Overload {
    /// The rate for all work.
    pub(super) rate: f64,
    /// The intervals since the last congestion, and those of them in which no work has waited.
    uncongested_for: u32,
    calm_for: u32,
}

impl Budget {
    pub(crate) fn is_overloaded(&self) -> bool {
        self.overload.is_some()
    }

    /// Whether the node is overloaded, and still sees congestion.
    pub(crate) fn is_congested(&self) -> bool {
        self.overload.is_some_and(|overload| overload.uncongested_for < CONGESTED_INTERVALS)
    }

    /// Runs once per interval, with the level of congestion in it.
    pub(super) fn judge_overload(&mut self, level: f64) {
        self.may_be_stall_for = self.may_be_stall_for.saturating_sub(1);
        match self.overload {
            Some(overload) => self.overload = self.continued(overload, level),
            None => self.look_for_overload(level),
        }
    }

    fn look_for_overload(&mut self, level: f64) {
        self.evidence = (self.evidence + level * level - EVIDENCE_LEAK).max(0.0);
        if self.excess == 0.0 {
            self.evidence = 0.0;
        }
        self.alarm.note_excess(self.excess > 0.0);
        if self.evidence >= EVIDENCE_NEEDED && self.alarm.allows_overload() {
            let is_trial_or_relapse = !self.alarm.is_raised() || self.slow_for > 0;
            self.may_be_stall_for = if is_trial_or_relapse { 0 } else { STALL_INTERVALS_MAX };
            self.alarm.on_overload();
            self.evidence = 0.0;
            self.overload = Some(self.congested());
            // No burst is left, and what was sent at the normal rate is not owed at this one.
            self.debts = Work::ALL.map(|work| self.burst(work));
        }
    }

    fn congested(&self) -> Overload {
        Overload { rate: CONGESTED_PER_IDLE * self.idle, uncongested_for: 0, calm_for: 0 }
    }

    fn continued(&self, mut overload: Overload, level: f64) -> Option<Overload> {
        if level >= CONGESTED_LEVEL && self.alarm.is_raised() {
            return Some(self.congested());
        }
        overload.uncongested_for += 1;
        let is_work_waiting = Work::ALL.into_iter().any(|work| !self.allows(work));
        if is_work_waiting && overload.rate < self.normal_rate() {
            overload.rate *= RATE_GROWTH;
        } else {
            overload.calm_for += 1;
        }
        let was_stall = self.may_be_stall_for > 0 && !self.alarm.is_raised();
        let needed = if was_stall { CALM_AFTER_STALL_INTERVALS } else { CALM_INTERVALS };
        (overload.calm_for < needed).then_some(overload)
    }
}
