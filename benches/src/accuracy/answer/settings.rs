//! Settings of the detector and of `gossip`.
//!
//! This package does not depend on `gossip`. A test in `lab` checks these rules against it.

use std::ops::RangeInclusive;
use std::time::Duration;

/// The intervals that `gossip` accepts.
pub const GOSSIP_INTERVALS: RangeInclusive<Duration> =
    Duration::from_millis(10)..=Duration::from_secs(60);
const GOSSIP_TIMEOUT_MAX: Duration = Duration::from_secs(24 * 3_600);
const GOSSIP_LEASE_MAX: Duration = Duration::from_secs(600);

/// What a user sets.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Settings {
    /// The heartbeat interval.
    pub interval: Duration,
    /// The level at which a peer is suspected.
    pub threshold: f64,
    /// The longest timeout, which `gossip` calls `silence_max`.
    pub timeout_max: Duration,
}

impl Settings {
    /// Settings with the longest timeout that `gossip` has by default.
    pub fn new(interval: Duration, threshold: f64) -> Self {
        Self { interval, threshold, timeout_max: (50 * interval).max(Duration::from_secs(5)) }
    }

    /// Whether `gossip` accepts the interval and the longest timeout.
    pub fn suit_gossip(&self) -> bool {
        GOSSIP_INTERVALS.contains(&self.interval)
            && self.interval.subsec_nanos().is_multiple_of(1_000_000)
            && (5 * self.interval..=GOSSIP_TIMEOUT_MAX).contains(&self.timeout_max)
    }

    /// The lease length with which a node survives a silence or delay of this length: twice that,
    /// and at least the default. What outlasts the longest timeout counts as a failure.
    pub fn lease(&self, disruption: Duration) -> Duration {
        round_up((2 * disruption.min(self.timeout_max)).max(10 * self.interval))
            .min(GOSSIP_LEASE_MAX)
    }
}

/// Rounds a time up to two significant digits.
pub(super) fn round_up(time: Duration) -> Duration {
    let nanos = time.as_nanos().max(1) as u64;
    let unit = 10u64.pow(nanos.ilog10().saturating_sub(1));
    Duration::from_nanos(nanos.next_multiple_of(unit))
}
