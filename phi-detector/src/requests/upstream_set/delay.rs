//! The hedging delay: how long an attempt may take before the call is also sent elsewhere.

use crate::{ConfigError, RequestTimeout};
use core::ops::RangeInclusive;
use core::time::Duration;

/// One response in a hundred takes longer than the delay.
const THRESHOLD: f64 = 2.0;
/// Below the default range, the delay would measure little but scheduling and new connections.
const SHORTEST: Duration = Duration::from_millis(5);
/// If responses took longer than this, every call would be overdue.
const LONGEST: Duration = Duration::from_mins(10);
/// The delay until the first response. It falls to a half with that, to a third with the second, and
/// so on. A few responses say little, and a fleet of new clients must not all hedge at once.
const FIRST: Duration = Duration::from_secs(1);
/// A `RequestTimeout` falls slowly from the end of its range. Meanwhile, the delay falls to this
/// many times the slowest response.
const TIMES_SLOWEST: u32 = 3;
/// The cautious delay is at least this many times the time of the latest responses.
const TIMES_LATEST: u32 = 4;

pub(super) struct Delay {
    timeout: RequestTimeout,
    range: RangeInclusive<Duration>,
    slowest: Duration,
    responses: u32,
    /// The times of the last two responses.
    latest: [Duration; 2],
}

impl Delay {
    pub(super) fn new(range: RangeInclusive<Duration>) -> Result<Self, ConfigError> {
        Ok(Self::starting_from(RequestTimeout::new(range.clone(), THRESHOLD)?, range))
    }

    const fn starting_from(timeout: RequestTimeout, range: RangeInclusive<Duration>) -> Self {
        Self { timeout, range, slowest: Duration::ZERO, responses: 0, latest: [Duration::ZERO; 2] }
    }

    pub(super) fn usual(&self) -> Duration {
        let early = FIRST / self.responses.saturating_add(1);
        let most = self.slowest.saturating_mul(TIMES_SLOWEST).max(early);
        self.timeout.current().min(most).max(*self.range.start())
    }

    /// The delay for a client that has few hedges left. If it makes few calls, its usual delay
    /// follows an overload too slowly, and many such clients would all spend their reserves on it.
    ///
    /// It takes two slow responses in a row to lengthen this delay. A single one may be a costly
    /// request, and must not keep the next call waiting at an upstream that hangs.
    pub(super) fn cautious(&self) -> Duration {
        let least = self.latest[0].min(self.latest[1]).saturating_mul(TIMES_LATEST);
        self.usual().max(least.min(*self.range.end()))
    }

    /// Only responses are learnt. An attempt that has lost its race may be one that hung, and
    /// learning it would lengthen the delay just when hedging helps.
    pub(super) fn learn(&mut self, elapsed: Duration) {
        self.timeout.answered(elapsed);
        self.latest = [elapsed, self.latest[0]];
        self.slowest = self.slowest.max(elapsed);
        self.responses = self.responses.saturating_add(1);
    }
}

impl Default for Delay {
    fn default() -> Self {
        let timeout = RequestTimeout::unchecked(SHORTEST, LONGEST, THRESHOLD);
        Self::starting_from(timeout, SHORTEST..=LONGEST)
    }
}
