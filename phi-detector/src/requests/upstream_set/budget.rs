//! Limits the repeats of calls, so that they cannot overload the upstreams. No repeat is exempt.

use core::time::Duration;

/// Savings beyond the reserve fade within about this many seconds. Otherwise a thousand quiet
/// clients could together send far more repeats at once than their upstreams can serve.
const FADING_SECONDS: f64 = 10.0;

pub(super) struct Budget {
    /// So many repeats can be saved for any time, which a client with few calls needs.
    reserve: f64,
    per_call: f64,
    /// The rate at which time alone refills the reserve.
    per_second: f64,
    repeats: f64,
}

impl Budget {
    /// Pays for repeats after a slow attempt. Slowness may be overload, so time alone earns none.
    pub(super) const HEDGES: Self = Self::new(2.0, 0.05, 0.0);
    /// Pays for repeats after a prompt failure, which has cost its upstream little.
    pub(super) const RETRIES: Self = Self::new(10.0, 0.2, 1.0);

    const fn new(reserve: f64, per_call: f64, per_second: f64) -> Self {
        Self { reserve, per_call, per_second, repeats: reserve }
    }

    pub(super) fn record_call(&mut self, since_last_call: Duration) {
        let seconds = since_last_call.as_secs_f64();
        let reserve = self.reserve.min(self.repeats + self.per_second * seconds);
        let kept = (1.0 - seconds / FADING_SECONDS).max(0.0);
        let savings = (self.repeats - self.reserve).max(0.0) * kept;
        self.repeats = reserve + savings + self.per_call;
    }

    pub(super) fn has(&self, repeats: u32) -> bool {
        self.repeats >= f64::from(repeats)
    }

    pub(super) fn withdraw(&mut self) {
        debug_assert!(self.has(1));
        self.repeats -= 1.0;
    }
}
