//! What has been learnt about the response times, and the timeout that follows from it.

use super::margin::Margin;
use super::slowest::Slowest;
use crate::config::Config;
use crate::estimator::response_times::ResponseTimes;
use core::time::Duration;

/// The margin does not shorten the timeout to less than this multiple of the latest response. That
/// would save next to no time, and would cancel requests even if all responses take equally long.
const HEADROOM: f64 = 1.25;

#[derive(Debug, Clone)]
pub(super) struct Estimate {
    times: ResponseTimes,
    slowest: Slowest,
    latest_ns: u64,
    pub(super) margin: Margin,
    /// The factor that was applied to the present timeout, which the level has to use too.
    factor: f64,
}

impl Estimate {
    pub(super) fn new(shortest: Duration, longest: Duration, threshold: f64) -> Self {
        Self {
            times: ResponseTimes::between(Config::learning().memories(), shortest, longest),
            slowest: Slowest::new(threshold),
            latest_ns: 0,
            margin: Margin::new(threshold),
            factor: 1.0,
        }
    }

    pub(super) fn learn(&mut self, elapsed_ns: u64) {
        self.times.learn(elapsed_ns);
        self.slowest.record(elapsed_ns);
        self.latest_ns = elapsed_ns;
    }

    pub(super) fn choose_timeout_ns(&mut self, threshold: f64) -> u64 {
        let wait_ns = self.times.wait_at(threshold).min(self.slowest.timeout_max_ns() as f64);
        let factor_min = (HEADROOM * self.latest_ns as f64 / wait_ns).min(1.0);
        self.factor = self.margin.factor().max(factor_min);
        (wait_ns * self.factor) as u64
    }

    pub(super) fn phi(&self, waited_ns: u64) -> f64 {
        self.times.phi((waited_ns as f64 / self.factor) as u64)
    }

    /// Returns to what was known before an outage. The outage's misses still count for the margin,
    /// because a service that has stalled once tends to do so again.
    pub(super) fn forget_outage(&mut self, earlier: Self) {
        *self = Self { margin: self.margin.at_most_twice(earlier.margin), ..earlier };
    }
}
