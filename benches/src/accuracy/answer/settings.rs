//! Settings of the detector.

use std::ops::RangeInclusive;
use std::time::Duration;

use crate::accuracy::detector::Detector;
use crate::accuracy::ours;

/// The intervals that `gossip` accepts.
pub const GOSSIP_INTERVALS: RangeInclusive<Duration> =
    Duration::from_millis(10)..=Duration::from_mins(1);
/// No shorter longest timeout is advised, as a short recording does not show the rare silences.
const TIMEOUT_MAX_LEAST: Duration = Duration::from_secs(5);

/// What a user sets.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Settings {
    /// The heartbeat interval.
    pub interval: Duration,
    /// The level at which a peer is suspected.
    pub threshold: f64,
    /// The longest timeout, which `gossip` calls `silence_max`, or [`LEARNT`](Self::LEARNT).
    pub timeout_max: Duration,
}

impl Settings {
    /// No `timeout_max`, but the learnt limit of `Config::recommended`. It sorts after all others.
    pub const LEARNT: Duration = Duration::MAX;

    /// Whether these are the settings of `Config::recommended`.
    pub fn learns_limit(&self) -> bool {
        self.timeout_max == Self::LEARNT
    }

    /// Settings with the longest timeout that `gossip` has by default.
    pub fn new(interval: Duration, threshold: f64) -> Self {
        Self {
            interval,
            threshold,
            timeout_max: (50 * interval).clamp(TIMEOUT_MAX_LEAST, ours::TIMEOUT_LIMIT),
        }
    }

    /// Shortens the longest timeout to what a link with this longest silence needs. Otherwise a
    /// detector that is still learning would wait for dozens of intervals.
    pub(super) fn fitted_to(self, silence: Duration) -> Self {
        let needed = round_up(2 * silence).max(5 * self.interval).max(TIMEOUT_MAX_LEAST);
        Self { timeout_max: self.timeout_max.min(needed), ..self }
    }

    /// The shortest timeout, which tolerates one lost heartbeat.
    pub fn timeout_min(&self) -> Duration {
        (5 * self.interval / 2).min(self.timeout_max)
    }

    pub(super) fn detector(&self) -> Box<dyn Detector> {
        if self.learns_limit() {
            return ours::recommended(self.interval);
        }
        ours::bounded(self.interval, self.timeout_min(), self.timeout_max)
    }
}

/// Rounds a time up to two significant digits.
pub(crate) fn round_up(time: Duration) -> Duration {
    let nanos = time.as_nanos().max(1) as u64;
    let unit = 10u64.pow(nanos.ilog10().saturating_sub(1));
    Duration::from_nanos(nanos.next_multiple_of(unit))
}
