//! The drift of this host's wall clock, and when to report it.

use crate::core::clock_estimation::drift::WallDrift;
use crate::core::clock_estimation::offset::max_drift;

/// A drift is reported once it has added up to so many microseconds, which the jitter of a coarse
/// clock never does.
const REPORTED_FROM_US: i64 = 20_000;
/// The least time between two reports, for a drift that comes and goes.
const REPORT_INTERVAL_US: i64 = 600_000_000;

/// Times are in microseconds on the `boot` clock.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct OwnDrift {
    changes: WallDrift,
    /// For how long the clock has drifted, and what it has gained in that time.
    elapsed: i64,
    gained: i64,
    is_reported: bool,
    next_report: i64,
}

impl OwnDrift {
    /// Records that the wall clock is `ahead` of the `boot` clock, and has gained `by` in the time
    /// that has `elapsed` since the last reading. Returns whether a drift explains that.
    pub(super) fn record(
        &mut self,
        (boot, ahead): (i64, i64),
        (elapsed, by): (i64, i64),
        allowed: f64,
    ) -> bool {
        let unchanged_for = self.changes.changed_at().map_or(elapsed, |at| boot - at);
        self.changes.record(boot, ahead, allowed);
        let rate = self.rate_max();
        if rate == 0.0 {
            (self.elapsed, self.gained, self.is_reported) = (0, 0, false);
            return false;
        }
        let is_explained = by.abs() <= max_drift(rate, unchanged_for);
        if is_explained {
            self.elapsed += elapsed;
            self.gained += by;
        }
        is_explained
    }

    /// The gain in parts per million, if it is to be reported now.
    pub(super) fn poll_report(&mut self, boot: i64, allowed: f64) -> Option<i64> {
        let least = REPORTED_FROM_US.max(max_drift(allowed, self.elapsed));
        if self.is_reported || boot < self.next_report || self.gained.abs() < least {
            return None;
        }
        self.is_reported = true;
        self.next_report = boot + REPORT_INTERVAL_US;
        Some((1e6 * self.gained as f64 / self.elapsed as f64).round() as i64)
    }

    /// The rate to allow for, in either direction. Zero if the clock does not drift.
    pub(super) fn rate_max(&self) -> f64 {
        self.changes.rate_max()
    }
}
