//! Limits the repeats of calls, so that they cannot overload upstreams that are all slow.

use tokio::time::Instant;

/// Each call earns this share of a repeat.
const PER_CALL: f64 = 0.1;
/// So many repeats can be saved for any time, which a client with few calls needs.
const RESERVE: f64 = 2.0;
/// Further savings fade within about this many seconds. Otherwise a thousand quiet clients could
/// together send far more repeats at once than their upstreams can serve.
const FADING_SECONDS: f64 = 10.0;
const MOST: f64 = 50.0;

pub(super) struct Budget {
    repeats: f64,
    last_call: Option<Instant>,
}

impl Budget {
    pub(super) const fn new() -> Self {
        Self { repeats: RESERVE, last_call: None }
    }

    pub(super) fn record_call(&mut self, now: Instant) {
        let seconds = self.last_call.replace(now).map_or(0.0, |last| (now - last).as_secs_f64());
        let faded = (self.repeats - RESERVE).max(0.0) * (seconds / FADING_SECONDS).min(1.0);
        self.repeats = MOST.min(self.repeats - faded + PER_CALL);
    }

    /// Returns whether a repeat may be sent, and if so charges it.
    pub(super) fn withdraw(&mut self) -> bool {
        let has_enough = self.repeats >= 1.0;
        if has_enough {
            self.repeats -= 1.0;
        }
        has_enough
    }
}
