//! Tells prompt failures from those that may be timeouts, of the caller or of a proxy.
//!
//! A timeout is a sign of overload, so it must not be paid from the larger budget of the retries.
//! The hedging delay cannot tell them apart, because in an overload it grows beyond the timeout.

use tokio::time::Instant;

/// A failure within so many seconds is always prompt.
const ALWAYS_PROMPT: f64 = 0.005;
/// Until the first response, a failure within so many seconds is prompt. That allows for a refusal
/// from another region.
const FIRST_LIMIT: f64 = 0.2;
/// A prompt failure takes at most this many times as long as a response in calm times.
const TIMES_CALM: f64 = 2.0;
/// The weight of one response in the mean.
const SMOOTHING: f64 = 0.1;
/// The calm response time follows a lasting slowdown with this time constant, in seconds. It is long
/// enough that an overload does not become the norm.
const RISING_SECONDS: f64 = 600.0;
/// No response outlasts a timeout, and in an overload the slowest take at least this share of it.
/// That reveals the timeout to a client that has never seen calm times.
const NEAR_TIMEOUT: f64 = 0.95;

/// All times are in seconds.
#[derive(Default)]
pub(super) struct Promptness {
    responses: Option<Responses>,
}

struct Responses {
    mean: f64,
    /// The lowest mean of the last minutes.
    calm: f64,
    slowest: f64,
    latest_at: Instant,
}

impl Promptness {
    pub(super) fn record_response(&mut self, seconds: f64, now: Instant) {
        let first = Responses { mean: seconds, calm: seconds, slowest: seconds, latest_at: now };
        let responses = self.responses.get_or_insert(first);
        let rise = 1.0 + (now - responses.latest_at).as_secs_f64() / RISING_SECONDS;
        responses.mean += SMOOTHING * (seconds - responses.mean);
        responses.calm = responses.mean.min(responses.calm.max(ALWAYS_PROMPT / TIMES_CALM) * rise);
        responses.slowest = responses.slowest.max(seconds);
        responses.latest_at = responses.latest_at.max(now);
    }

    /// Whether a failure after this time is prompt.
    pub(super) fn is_prompt(&self, seconds: f64) -> bool {
        let limit = self.responses.as_ref().map_or(FIRST_LIMIT, |responses| {
            (responses.calm * TIMES_CALM).min(responses.slowest * NEAR_TIMEOUT)
        });
        seconds <= limit.max(ALWAYS_PROMPT)
    }
}
