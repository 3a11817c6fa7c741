//! A difference between two clocks, as far as it is known.

use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// How far one clock is ahead of another: certainly no less and no more than this, in microseconds. Negative numbers say that it is
/// behind.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Ahead {
    /// It is ahead by this much, or more.
    pub at_least: i64,
    /// It is ahead by this much, or less.
    pub at_most: i64,
}

impl Ahead {
    /// How much is left open.
    pub fn width(self) -> Duration {
        Duration::from_micros(u64::try_from(self.at_most.saturating_sub(self.at_least)).unwrap_or(0))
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

    /// How far the first clock is ahead of a third one, if the second is ahead of that by `other`.
    pub(super) fn plus(self, other: Self) -> Self {
        Self {
            at_least: self.at_least.saturating_add(other.at_least),
            at_most: self.at_most.saturating_add(other.at_most),
        }
    }

    /// How far the first clock is ahead of a third one, if that is ahead of the second by `other`.
    pub(super) fn minus(self, other: Self) -> Self {
        Self {
            at_least: self.at_least.saturating_sub(other.at_most),
            at_most: self.at_most.saturating_sub(other.at_least),
        }
    }

    /// The same when both clocks may have moved against each other by this much.
    pub(super) fn widened(self, by: i64) -> Self {
        Self { at_least: self.at_least.saturating_sub(by), at_most: self.at_most.saturating_add(by) }
    }

    /// What both say. `None` if they contradict each other.
    pub(super) fn common(self, other: Self) -> Option<Self> {
        let common =
            Self { at_least: self.at_least.max(other.at_least), at_most: self.at_most.min(other.at_most) };
        (common.at_least <= common.at_most).then_some(common)
    }
}

/// In seconds, as `0.998 s to 1.002 s ahead`.
impl fmt::Display for Ahead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = |micros: i64| micros as f64 / 1e6;
        match (self.at_least, self.at_most) {
            (least, most) if least >= 0 => write!(f, "{:.4} to {:.4} s ahead", seconds(least), seconds(most)),
            (least, most) if most <= 0 => {
                write!(f, "{:.4} to {:.4} s behind", -seconds(most), -seconds(least))
            }
            (least, most) => write!(f, "{:.4} s behind to {:.4} s ahead", -seconds(least), seconds(most)),
        }
    }
}

/// The longest time that counts, in microseconds. A sum of a few does not overflow.
pub(super) const FAR: i64 = 1 << 60;

/// Whole microseconds, rounded down.
pub(super) fn micros(time: Duration) -> i64 {
    i64::try_from(time.as_micros()).unwrap_or(FAR).min(FAR)
}

/// By how much two clocks may have moved against each other in so many microseconds, if their rates differ by at most `drift`.
pub(super) fn drifted(drift: f64, elapsed: i64) -> i64 {
    let exact = elapsed.unsigned_abs() as f64 * drift;
    let cut = exact as i64;
    // Rounded up. `ceil` is a call on common processors, and this runs several times for each heartbeat.
    cut + i64::from((cut as f64) < exact)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drift_is_rounded_up() {
        for (elapsed, expected) in [(0, 0), (1, 1), (1_000, 1), (1_001, 2), (-2_000, 2), (FAR, FAR / 1_000)] {
            let drift = drifted(1e-3, elapsed);
            assert!((drift - expected).abs() <= expected / 1_000_000, "{elapsed}: {drift}");
        }
    }

    #[test]
    fn bounds_are_added_and_compared_so_that_they_stay_certain() {
        let (a, b) = (Ahead { at_least: 10, at_most: 30 }, Ahead { at_least: -5, at_most: 5 });
        assert_eq!(a.plus(b), Ahead { at_least: 5, at_most: 35 });
        assert_eq!(a.minus(b), Ahead { at_least: 5, at_most: 35 });
        assert_eq!(a.common(b), None);
        assert_eq!(a.common(b.widened(10)), Some(Ahead { at_least: 10, at_most: 15 }));
        let limit = Duration::from_micros(9);
        assert!(a.is_beyond(limit) && !a.is_within(limit));
        assert!(b.is_within(limit) && !b.is_beyond(limit));
        let open = a.minus(a);
        assert!(!open.is_within(limit) && !open.is_beyond(limit), "nobody can say");
        assert_eq!(open.width(), Duration::from_micros(40));
    }

    #[test]
    fn a_difference_is_told_in_seconds() {
        let say = |at_least, at_most| Ahead { at_least, at_most }.to_string();
        assert_eq!(say(998_000, 1_002_000), "0.9980 to 1.0020 s ahead");
        assert_eq!(say(-1_002_000, -998_000), "0.9980 to 1.0020 s behind");
        assert_eq!(say(-100, 200), "0.0001 s behind to 0.0002 s ahead");
    }
}
