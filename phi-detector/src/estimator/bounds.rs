//! The shortest and the longest timeout, and the learnt limit.
//!
//! The bounds apply to the level that a detector reports, never to the one from which it learns. A
//! detector therefore learns the same with and without them.

use crate::estimator::limit::Limit;
use crate::time::{from_ns, to_ns};
use core::num::NonZeroU64;
use core::time::Duration;

/// The shortest timeout that tolerates one lost heartbeat.
pub(crate) const fn recommended_min(interval: Duration) -> Option<Duration> {
    interval.saturating_mul(5).checked_div(2)
}

/// The same, or halfway between the interval and `max` if `max` is shorter.
pub(crate) fn recommended_min_below(interval: Duration, max: Option<Duration>) -> Option<Duration> {
    match max {
        Some(max) if recommended_min(interval) > Some(max) => {
            Some(max.min(interval.saturating_add(max) / 2))
        }
        _ => recommended_min(interval),
    }
}

/// Limits on the silence after which a threshold is reached. Local pauses are not part of that
/// silence.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Bounds {
    min_ns: u64,
    max_ns: Option<NonZeroU64>,
    pub(crate) limit: Limit,
}

impl Bounds {
    /// The caller has checked that `max` is neither zero nor below `min`.
    pub(crate) fn new(min: Option<Duration>, max: Option<Duration>, limit: Limit) -> Self {
        Self {
            min_ns: min.map_or(0, to_ns),
            max_ns: max.map(to_ns).and_then(NonZeroU64::new),
            limit,
        }
    }

    /// These bounds for a new `interval`.
    pub(crate) fn for_interval(mut self, interval: Duration, moves_min: bool) -> Self {
        if !self.limit.is_none() {
            self.limit = self.limit.for_interval(interval);
        }
        if moves_min {
            let max = self.max_ns.map(|max_ns| from_ns(max_ns.get()));
            self.min_ns = recommended_min_below(interval, max).map_or(0, to_ns);
        }
        self
    }

    pub(crate) const fn without_min(self) -> Self {
        Self { min_ns: 0, ..self }
    }

    /// The level to report after this much silence. Within all bounds, it is the `estimated` one.
    #[inline]
    pub(crate) fn phi(&self, silence_ns: u64, estimated: impl FnOnce() -> f64) -> f64 {
        if silence_ns < self.min_ns {
            0.0
        } else if self.max_ns.is_some_and(|max_ns| silence_ns >= max_ns.get()) {
            // The highest level that is finite, as `AccrualDetector` requires.
            f64::MAX
        } else {
            self.limit.phi(silence_ns, estimated())
        }
    }

    #[cfg(feature = "alloc")]
    pub(crate) fn max_ns(&self) -> Option<u64> {
        self.max_ns.map(NonZeroU64::get)
    }

    /// Moves a timeout between the shortest and the longest one, whatever the limit.
    #[cfg(feature = "alloc")]
    #[inline]
    pub(crate) fn within_ns(&self, timeout_ns: u64) -> u64 {
        timeout_ns.max(self.min_ns).min(self.max_ns.map_or(u64::MAX, NonZeroU64::get))
    }

    /// Moves a guess at the timeout for `threshold` between the bounds. Both the guess and the
    /// result include local pauses of `stalled_ns`.
    pub(crate) fn clamp_ns(&self, guess_ns: f64, threshold: f64, stalled_ns: u64) -> f64 {
        let guess_ns = guess_ns.min(self.limit.silence_at(threshold) + stalled_ns as f64);
        let min_ns = self.min_ns.saturating_add(stalled_ns);
        let max_ns = self.max_ns.map_or(u64::MAX, |max_ns| max_ns.get().saturating_add(stalled_ns));
        guess_ns.max(min_ns as f64).min(max_ns as f64)
    }
}
