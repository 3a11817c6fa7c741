//! The learnt longest timeout of [`Config::recommended`](crate::Config::recommended).

use crate::time::to_ns;
use core::time::Duration;

/// The least limit is the greater of these two. With less, ordinary pauses and outages would cause
/// mistakes before they are learnt.
const LEAST: Duration = Duration::from_secs(5);
const LEAST_INTERVALS: u32 = 10;
/// The level at the limit, and what it gains with each further limit.
const LEVEL: f64 = 4.0;
const GAIN: f64 = 2.0;
/// Each heartbeat takes one part in so many off the limit, which halves it in 100,000 heartbeats.
const DECAY_PARTS: u64 = 144_271;

/// A silence from which the level has a floor. Local pauses are not part of a silence.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Limit {
    least_ns: u64,
    now_ns: u64,
}

impl Limit {
    /// No limit. An `Option` would cost each level a second comparison.
    pub(crate) const NONE: Self = Self { least_ns: u64::MAX, now_ns: u64::MAX };

    pub(crate) fn new(interval: Duration) -> Self {
        let least_ns = to_ns(interval.saturating_mul(LEAST_INTERVALS).max(LEAST));
        Self { least_ns, now_ns: least_ns }
    }

    /// This limit for a new `interval`. It keeps what silences have added, unless the interval has
    /// become much shorter: the longer one may have been an outage, which let the limit grow faster.
    pub(crate) fn for_interval(self, interval: Duration) -> Self {
        let new = Self::new(interval);
        let is_kept = self.now_ns > self.least_ns && new.least_ns >= self.least_ns / 2;
        if is_kept { Self { now_ns: self.now_ns.max(new.now_ns), ..new } } else { new }
    }

    /// The present value. With [`at`](Self::at), a peer of a set stores only this.
    #[cfg(feature = "alloc")]
    pub(crate) const fn now_ns(&self) -> u64 {
        self.now_ns
    }

    /// This limit after it has reached `now_ns`. No limit stays none.
    #[cfg(feature = "alloc")]
    #[inline]
    pub(crate) fn at(self, now_ns: u64) -> Self {
        Self { now_ns: now_ns.max(self.least_ns), ..self }
    }

    /// Takes the value of `other`, unless that is for another interval.
    pub(crate) const fn adopt(&mut self, other: Self) {
        if self.least_ns == other.least_ns {
            self.now_ns = other.now_ns;
        }
    }

    pub(crate) const fn is_none(&self) -> bool {
        self.least_ns == Self::NONE.least_ns
    }

    /// Learns from a heartbeat that has ended this silence.
    #[inline]
    pub(crate) fn record_heartbeat(&mut self, silence_ns: u64) {
        if self.now_ns > self.least_ns || silence_ns > self.least_ns / 2 {
            let decayed_ns = self.now_ns - self.now_ns / DECAY_PARTS;
            self.now_ns = decayed_ns.max(self.least_ns).max(self.needed_ns(silence_ns));
        }
    }

    /// Learns from a reply. The limit does not decay, or more probes would allow more mistakes.
    pub(crate) fn record_reply(&mut self, silence_ns: u64) {
        self.now_ns = self.now_ns.max(self.needed_ns(silence_ns));
    }

    /// A silence at most doubles the limit, so that one long downtime does not delay the detection
    /// of the next by a multiple of its length.
    fn needed_ns(&self, silence_ns: u64) -> u64 {
        silence_ns.min(self.now_ns).saturating_mul(2)
    }

    /// The `estimated` level, raised to the floor for this silence.
    #[inline]
    pub(crate) fn phi(&self, silence_ns: u64, estimated: f64) -> f64 {
        if silence_ns < self.now_ns || self.is_none() {
            return estimated;
        }
        let further = (silence_ns - self.now_ns) as f64 / self.now_ns as f64;
        estimated.max(LEVEL + GAIN * further)
    }

    /// The silence at which the floor reaches a positive `threshold`, to within rounding.
    pub(crate) fn silence_at(&self, threshold: f64) -> f64 {
        self.now_ns as f64 * (1.0 + (threshold - LEVEL).max(0.0) / GAIN)
    }
}
