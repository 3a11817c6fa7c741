//! A suspicion level that rises with time. A detector's own φ grows only logarithmically.

use std::time::Duration;

/// The intervals in which a level gains 1: a second by default.
const INTERVALS_PER_UNIT: u32 = 10;
/// Keeps every level finite. No real silence gives a detector such a φ.
const PHI_MAX: f64 = 1000.0;

/// No method lowers the level. Times leave out local pauses.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Ramp {
    /// The level at the time `since`.
    level: f64,
    since: Duration,
    is_held: bool,
}

impl Ramp {
    pub(super) fn new(level: f64, now: Duration) -> Self {
        Self { level, since: now, is_held: false }
    }

    pub(super) fn level(&self, now: Duration, interval: Duration) -> f64 {
        if self.is_held {
            return self.level;
        }
        self.level + now.saturating_sub(self.since).div_duration_f64(INTERVALS_PER_UNIT * interval)
    }

    /// Continues from `phi`, if that is higher.
    pub(super) fn lift(&mut self, phi: f64, now: Duration, interval: Duration) {
        let level = phi.min(PHI_MAX);
        if level > self.level(now, interval) {
            self.level = level;
            self.since = now;
        }
    }

    /// Stops or continues the rise.
    pub(super) fn set_held(&mut self, is_held: bool, now: Duration, interval: Duration) {
        if is_held != self.is_held {
            *self = Self { level: self.level(now, interval), since: now, is_held };
        }
    }
}
