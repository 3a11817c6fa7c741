//! What has been learnt about the response times, and the timeout that follows from it.

use super::margin::Margin;
use super::slowest::Slowest;
use crate::config::Config;
use crate::response_times::ResponseTimes;
use core::time::Duration;

#[derive(Debug, Clone)]
pub(super) struct Estimate {
    times: ResponseTimes,
    slowest: Slowest,
    pub(super) margin: Margin,
}

impl Estimate {
    pub(super) fn new(shortest: Duration, longest: Duration, threshold: f64) -> Self {
        Self {
            times: ResponseTimes::between(Config::learning().memories(), shortest, longest),
            slowest: Slowest::new(threshold),
            margin: Margin::new(threshold),
        }
    }

    pub(super) fn learn(&mut self, elapsed_ns: u64) {
        self.times.learn(elapsed_ns);
        self.slowest.record(elapsed_ns);
    }

    pub(super) fn timeout_ns(&self, threshold: f64) -> u64 {
        let wait_ns = self.times.wait_at(threshold).min(self.slowest.timeout_max_ns() as f64);
        (wait_ns * self.margin.factor()) as u64
    }

    pub(super) fn phi(&self, waited_ns: u64) -> f64 {
        self.times.phi((waited_ns as f64 / self.margin.factor()) as u64)
    }

    /// Returns to what was known before an outage. The outage's misses still count for the margin,
    /// because a service that has stalled once tends to do so again.
    pub(super) fn forget_outage(&mut self, earlier: Self) {
        *self = Self { margin: self.margin.at_most_twice(earlier.margin), ..earlier };
    }
}
