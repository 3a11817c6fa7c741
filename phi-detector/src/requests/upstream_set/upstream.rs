//! What is known of one upstream: how fast and how busy it is, and whether it is suspected.

use super::status::UpstreamStatus;
use core::time::Duration;
use tokio::time::Instant;

/// Without a limit, the first upstream that recovers from an overload would get every call until it
/// had failed as often as the others.
pub(super) const STRIKES_MAX: u8 = 3;
/// The gaps between the trials of a suspect double from the hedging delay to this.
const TRIAL_GAP_MAX: Duration = Duration::from_secs(5);
/// Response times that differ by a smaller factor count as equal, because that is mostly chance.
const CLEAR_RATIO: f64 = 2.0;
/// The weight of one response in the smoothed response time.
const SMOOTHING: f64 = 0.1;
/// An idle upstream looks this much faster each time that it is passed over. Otherwise one that was
/// slow would never be measured again.
const IDLE_DECAY: f64 = 0.99;
/// Shorter response times, in seconds, are not told apart.
const LATENCY_MIN: f64 = 1e-6;

#[derive(Clone)]
pub(super) struct Upstream {
    /// The smoothed response time in seconds.
    latency: f64,
    waiting: usize,
    responded_at: Option<Instant>,
    suspicion: Option<Suspicion>,
}

#[derive(Clone, Copy)]
struct Suspicion {
    strikes: u8,
    since: Instant,
    tried_at: Instant,
}

impl Upstream {
    /// An upstream that is expected to have this latency.
    pub(super) const fn new(latency: f64) -> Self {
        Self { latency, waiting: 0, responded_at: None, suspicion: None }
    }

    pub(super) const fn latency(&self) -> f64 {
        self.latency
    }

    pub(super) const fn responded_at(&self) -> Option<Instant> {
        self.responded_at
    }

    pub(super) fn strikes(&self) -> u8 {
        self.suspicion.map_or(0, |suspicion| suspicion.strikes)
    }

    pub(super) fn status(&self) -> UpstreamStatus {
        let latency = Duration::try_from_secs_f64(self.latency).unwrap_or(Duration::MAX);
        UpstreamStatus { strikes: self.strikes(), waiting: self.waiting, latency }
    }

    /// Whether a further request would be done sooner here, if the waiting ones are served first.
    pub(super) fn beats(&self, other: &Self) -> bool {
        let ratio = self.latency.max(LATENCY_MIN) / other.latency.max(LATENCY_MIN);
        let is_clear = ratio >= CLEAR_RATIO || ratio <= 1.0 / CLEAR_RATIO;
        let ratio = if is_clear { ratio } else { 1.0 };
        ratio * ((self.waiting + 1) as f64) < (other.waiting + 1) as f64
    }

    pub(super) fn pass_over(&mut self) {
        if self.waiting == 0 {
            self.latency = self.latency.max(LATENCY_MIN) * IDLE_DECAY;
        }
    }

    pub(super) const fn begin_attempt(&mut self) {
        self.waiting += 1;
    }

    pub(super) const fn end_attempt(&mut self) {
        self.waiting -= 1;
    }

    pub(super) fn record_response(&mut self, elapsed: Duration, now: Instant) {
        self.record_latency(elapsed);
        self.responded_at = self.responded_at.max(Some(now));
        self.suspicion = None;
    }

    /// Counts an attempt that has failed or is overdue as a response that took the hedging delay.
    /// The trials of a suspect do not count, so that it is not avoided once it has recovered.
    pub(super) fn record_miss(&mut self, delay: Duration) {
        if self.suspicion.is_none() {
            self.record_latency(delay);
        }
    }

    fn record_latency(&mut self, elapsed: Duration) {
        let weight = if self.responded_at.is_some() { SMOOTHING } else { 1.0 };
        self.latency += weight * (elapsed.as_secs_f64() - self.latency);
    }

    /// Records that a caller gave up after this wait. If all callers do so before the hedging delay,
    /// nothing else shows that the upstream hangs.
    pub(super) fn record_abandoned(&mut self, waited: Duration) {
        self.latency = self.latency.max(CLEAR_RATIO * waited.as_secs_f64());
    }

    pub(super) fn strike(&mut self, now: Instant) {
        let first = Suspicion { strikes: 0, since: now, tried_at: now };
        let suspicion = self.suspicion.get_or_insert(first);
        suspicion.strikes = STRIKES_MAX.min(suspicion.strikes + 1);
    }

    /// Whether this is a suspect whose next trial is due. Trials are at least `delay` apart.
    pub(super) fn is_trial_due(&self, now: Instant, delay: Duration) -> bool {
        self.suspicion.is_some_and(|Suspicion { since, tried_at, .. }| {
            now - tried_at >= (tried_at - since).min(TRIAL_GAP_MAX).max(delay)
        })
    }

    pub(super) const fn record_trial(&mut self, now: Instant) {
        if let Some(suspicion) = &mut self.suspicion {
            suspicion.tried_at = now;
        }
    }
}
