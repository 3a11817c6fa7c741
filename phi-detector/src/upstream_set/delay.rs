//! The hedging delay: how long an attempt may take before the call is also sent elsewhere.

use crate::{ConfigError, RequestTimeout};
use core::ops::RangeInclusive;
use core::time::Duration;

/// One response in a hundred takes longer than the delay.
const THRESHOLD: f64 = 2.0;
/// Below the default range, the delay would measure little but scheduling and new connections.
const SHORTEST: Duration = Duration::from_millis(5);
const LONGEST: Duration = Duration::from_secs(10);
/// The delay until the first response.
const FIRST: Duration = Duration::from_secs(1);
/// A `RequestTimeout` falls slowly from the end of its range. Meanwhile, the delay is at most this
/// many times the slowest response.
const TIMES_SLOWEST: u32 = 3;

pub(super) struct Delay {
    timeout: RequestTimeout,
    shortest: Duration,
    slowest: Option<Duration>,
}

impl Delay {
    pub(super) fn new(range: RangeInclusive<Duration>) -> Result<Self, ConfigError> {
        let shortest = *range.start();
        Ok(Self { timeout: RequestTimeout::new(range, THRESHOLD)?, shortest, slowest: None })
    }

    pub(super) fn current(&self) -> Duration {
        let most = self.slowest.map_or(FIRST, |slowest| slowest.saturating_mul(TIMES_SLOWEST));
        self.timeout.current().min(most).max(self.shortest)
    }

    /// Only responses are learnt. An attempt that has lost its race may be one that hung, and
    /// learning it would lengthen the delay just when hedging helps.
    pub(super) fn learn(&mut self, elapsed: Duration) {
        self.timeout.answered(elapsed);
        self.slowest = self.slowest.max(Some(elapsed));
    }
}

impl Default for Delay {
    fn default() -> Self {
        let timeout = RequestTimeout::unchecked(SHORTEST, LONGEST, THRESHOLD);
        Self { timeout, shortest: SHORTEST, slowest: None }
    }
}
