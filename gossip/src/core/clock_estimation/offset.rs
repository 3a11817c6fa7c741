//! The offset between two clocks, as a lower and an upper bound.

use std::fmt;
use std::time::Duration;

pub use crate::core::types::time::ClockOffset;

/// The longest that reading all clocks may take, in microseconds. A slower reading is discarded.
/// Every bound is wider by this much. With less, readings would be discarded on hosts on which each
/// clock takes a system call.
pub(crate) const READ_TIME_MAX_US: i64 = 20;

/// A wall clock that has jumped by more than this many microseconds counts as stepped. It is far
/// above the error of a reading and far below the default `clock_offset_max`.
pub(crate) const STEP_MIN_US: i64 = 1_000;

impl ClockOffset {
    /// The uncertainty: the distance between the bounds.
    pub fn width(self) -> Duration {
        Duration::from_micros(
            u64::try_from(self.at_most.saturating_sub(self.at_least)).unwrap_or(0),
        )
    }

    /// Whether the two clocks are certainly further apart than `limit`.
    pub fn is_beyond(self, limit: Duration) -> bool {
        let limit = micros(limit);
        self.at_least > limit || self.at_most < -limit
    }

    /// Whether the two clocks are certainly no further apart than `limit`.
    pub fn is_within(self, limit: Duration) -> bool {
        let limit = micros(limit);
        self.at_least >= -limit && self.at_most <= limit
    }

    /// The offset of the first clock from a third one, given the offset `other` of the second from
    /// the third.
    pub(crate) fn plus(self, other: Self) -> Self {
        Self {
            at_least: self.at_least.saturating_add(other.at_least),
            at_most: self.at_most.saturating_add(other.at_most),
        }
    }

    /// The offset of the first clock from a third one, given the offset `other` of the third from
    /// the second.
    pub(crate) fn minus(self, other: Self) -> Self {
        Self {
            at_least: self.at_least.saturating_sub(other.at_most),
            at_most: self.at_most.saturating_sub(other.at_least),
        }
    }

    /// These bounds after the clocks may have drifted apart by `by`.
    pub(crate) fn widened(self, by: i64) -> Self {
        Self {
            at_least: self.at_least.saturating_sub(by),
            at_most: self.at_most.saturating_add(by),
        }
    }

    /// The intersection of both bounds, or `None` if they contradict each other.
    pub(crate) fn intersect(self, other: Self) -> Option<Self> {
        let intersect = Self {
            at_least: self.at_least.max(other.at_least),
            at_most: self.at_most.min(other.at_most),
        };
        (intersect.at_least <= intersect.at_most).then_some(intersect)
    }
}

/// In seconds, as `0.998 s to 1.002 s ahead`.
impl fmt::Display for ClockOffset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = |micros: i64| micros as f64 / 1e6;
        match (self.at_least, self.at_most) {
            (least, most) if least >= 0 => {
                write!(f, "{:.4} to {:.4} s ahead", seconds(least), seconds(most))
            }
            (least, most) if most <= 0 => {
                write!(f, "{:.4} to {:.4} s behind", -seconds(most), -seconds(least))
            }
            (least, most) => {
                write!(f, "{:.4} s behind to {:.4} s ahead", -seconds(least), seconds(most))
            }
        }
    }
}

/// The limit to which times are clamped, in microseconds, so that a sum of a few cannot overflow.
pub(crate) const MAX_US: i64 = 1 << 60;

/// Whole microseconds, rounded down.
pub(crate) fn micros(time: Duration) -> i64 {
    i64::try_from(time.as_micros()).unwrap_or(MAX_US).min(MAX_US)
}

/// How far two clocks may drift apart in `elapsed` microseconds, if their rates differ by at most
/// `drift`.
pub(crate) fn max_drift(drift: f64, elapsed: i64) -> i64 {
    // Most wall clocks do not drift.
    if drift == 0.0 {
        return 0;
    }
    let exact = (elapsed as f64).abs() * drift;
    let truncated = exact as i64;
    // Round up by hand: `ceil` is a function call on common CPUs, and this runs several times per
    // heartbeat.
    truncated + i64::from((truncated as f64) < exact)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drift_is_rounded_up() {
        for (elapsed, expected) in
            [(0, 0), (1, 1), (1_000, 1), (1_001, 2), (-2_000, 2), (MAX_US, MAX_US / 1_000)]
        {
            let drift = max_drift(1e-3, elapsed);
            assert!((drift - expected).abs() <= expected / 1_000_000, "{elapsed}: {drift}");
        }
    }

    #[test]
    fn arithmetic_and_comparisons_are_conservative() {
        let (a, b) =
            (ClockOffset { at_least: 10, at_most: 30 }, ClockOffset { at_least: -5, at_most: 5 });
        assert_eq!(a.plus(b), ClockOffset { at_least: 5, at_most: 35 });
        assert_eq!(a.minus(b), ClockOffset { at_least: 5, at_most: 35 });
        assert_eq!(a.intersect(b), None);
        assert_eq!(a.intersect(b.widened(10)), Some(ClockOffset { at_least: 10, at_most: 15 }));
        let limit = Duration::from_micros(9);
        assert!(a.is_beyond(limit) && !a.is_within(limit));
        assert!(b.is_within(limit) && !b.is_beyond(limit));
        let open = a.minus(a);
        assert!(!open.is_within(limit) && !open.is_beyond(limit), "the bounds straddle the limit");
        assert_eq!(open.width(), Duration::from_micros(40));
    }

    #[test]
    fn an_offset_is_displayed_in_seconds() {
        let say = |at_least, at_most| ClockOffset { at_least, at_most }.to_string();
        assert_eq!(say(998_000, 1_002_000), "0.9980 to 1.0020 s ahead");
        assert_eq!(say(-1_002_000, -998_000), "0.9980 to 1.0020 s behind");
        assert_eq!(say(-100, 200), "0.0001 s behind to 0.0002 s ahead");
    }
}
