//! Tells a drift of a wall clock from its steps.
//!
//! A host's wall clock normally keeps its offset from the `boot` clock until it is set. On some
//! virtual machines, that offset changes all the time.

use super::offset::{READ_TIME_MAX_US, max_drift};

/// How many small changes in a row are a drift. Two may be a step and its correction.
const CHANGES: usize = 3;
/// A faster change is always a step. Time daemons slew clocks by up to a twelfth.
const RATE_MAX: f64 = 1.0 / 8.0;
/// A drift has ended after so many microseconds without a change. With less, a clock that is
/// adjusted once a second would be reported each time.
const QUIET_US: i64 = 2_000_000;
/// A reading is compared with one that is at most about this old. With less, the error of a reading
/// would hide a slow drift. With more, the allowed drift would hide the start of a fast one.
const REFERENCE_AGE_US: i64 = 400_000;

/// The changes of one wall clock against its host's `boot` clock. Times are in microseconds.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct WallDrift {
    /// The `boot` clock and the offset of an earlier reading.
    reference: Option<(i64, i64)>,
    /// When the offset last changed, if that was recently.
    changed_at: Option<i64>,
    /// The rates of the latest small changes, oldest first, and zero where there is none.
    rates: [f32; CHANGES],
    readings: u8,
}

impl WallDrift {
    /// Records that the wall clock was `ahead` of the `boot` clock. A change within the rate
    /// `allowed` is ignored.
    pub(crate) fn record(&mut self, boot: i64, ahead: i64, allowed: f64) {
        self.readings = self.readings.saturating_add(1);
        let (since, before) = *self.reference.get_or_insert((boot, ahead));
        let by = ahead - before;
        if by.abs() > 2 * READ_TIME_MAX_US + max_drift(allowed, boot - since) {
            let rate = by as f64 / (boot - self.changed_at.unwrap_or(since)).max(1) as f64;
            if rate.abs() <= RATE_MAX {
                self.rates.rotate_left(1);
                self.rates[CHANGES - 1] = rate as f32;
            }
            self.changed_at = Some(boot);
            self.reference = Some((boot, ahead));
        } else if boot - since >= REFERENCE_AGE_US {
            self.reference = Some((boot, ahead));
            if self.changed_at.is_some_and(|at| boot - at >= QUIET_US) {
                self.changed_at = None;
                self.rates = [0.0; CHANGES];
            }
        }
    }

    /// Whether there have been enough readings to show a drift.
    pub(crate) fn is_measured(&self) -> bool {
        usize::from(self.readings) > CHANGES
    }

    /// When the offset last changed, if that was recently.
    pub(crate) fn changed_at(&self) -> Option<i64> {
        self.changed_at
    }

    /// The rate to allow for, in either direction. Zero if the clock does not drift.
    ///
    /// It is twice the median rate, which covers the error of the readings and ignores one step.
    pub(crate) fn rate_max(&self) -> f64 {
        if self.rates[0] == 0.0 {
            return 0.0;
        }
        let mut rates = self.rates.map(f32::abs);
        rates.sort_unstable_by(f32::total_cmp);
        2.0 * f64::from(rates[CHANGES / 2])
    }
}
