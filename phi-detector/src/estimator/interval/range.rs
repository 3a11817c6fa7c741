//! The range of an interval, and how far it must move to count as changed.

use crate::time::to_ns;
use core::cmp::Ordering;
use core::time::Duration;

/// The range of an interval, here and in [`Config::unbounded`](crate::Config::unbounded).
pub(crate) const INTERVAL_MIN: Duration = Duration::from_micros(1);
pub(crate) const INTERVAL_MAX: Duration = Duration::from_hours(365 * 24);

/// The interval counts as changed if it is longer or shorter by this factor. The tables absorb
/// smaller changes.
pub(super) const CHANGE_FACTOR: u64 = 3;

pub(super) fn within_range(interval_ns: u64) -> u64 {
    interval_ns.clamp(to_ns(INTERVAL_MIN), to_ns(INTERVAL_MAX))
}

/// Compares two lengths, which count as equal if they are within `factor` of each other.
pub(super) const fn compare(ns: u64, other_ns: u64, factor: u64) -> Ordering {
    if ns > other_ns.saturating_mul(factor) {
        Ordering::Greater
    } else if ns < other_ns / factor {
        Ordering::Less
    } else {
        Ordering::Equal
    }
}
