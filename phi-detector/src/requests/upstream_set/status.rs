//! What a set shows of itself, for metrics and logs.

use core::time::Duration;

/// What an [`UpstreamSet`](crate::UpstreamSet) has done since it was created. It has sent
/// `calls + hedges + retries` requests.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct CallCounts {
    /// The calls that have begun, without those that found the set empty.
    pub calls: u64,
    /// The repeats after an attempt that was slow, or that took long to fail.
    pub hedges: u64,
    /// The repeats after an attempt that failed promptly.
    pub retries: u64,
    /// The repeats for which the budget was empty. A slow call keeps waiting, and may still get its
    /// hedge later.
    pub denied: u64,
}

/// What an [`UpstreamSet`](crate::UpstreamSet) knows of one upstream.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct UpstreamStatus {
    /// How often it has failed, or has been silent for a hedging delay, since its last good
    /// response. The count stops at 3.
    pub strikes: u8,
    /// The attempts that are waiting for its response.
    pub waiting: usize,
    /// The response time that the set expects of it. This is an estimate for choosing an upstream,
    /// which failures and dropped calls raise. It is zero until the set has any.
    pub latency: Duration,
}

impl UpstreamStatus {
    /// Whether it has a strike. It then gets only trials, unless all the others have as many.
    pub const fn is_suspected(&self) -> bool {
        self.strikes > 0
    }
}
