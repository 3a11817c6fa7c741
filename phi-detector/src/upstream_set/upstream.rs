//! What is known of one upstream: how fast and how busy it is, and whether it is suspected.

use core::time::Duration;
use std::sync::Arc;
use tokio::time::Instant;

/// The calls of the set between two trials of a suspect double from the first number to the second.
/// They are calls and not seconds, so that a quiet client does not spend most of its calls on trials.
const TRIAL_GAP_MIN: u64 = 16;
const TRIAL_GAP_MAX: u64 = 4_096;
/// The weight of one response in the smoothed response time.
const SMOOTHING: f64 = 0.1;
/// An idle upstream looks this much faster each time that it is passed over. Otherwise one that was
/// slow would never be measured again.
const IDLE_DECAY: f64 = 0.99;

/// Identifies an upstream. Each attempt holds a clone until it ends, so the clones count the
/// waiting requests.
pub(super) type Ticket = Arc<()>;

#[derive(Clone)]
pub(super) struct Upstream {
    ticket: Ticket,
    /// The smoothed response time in seconds.
    latency: f64,
    responded_at: Option<Instant>,
    suspicion: Option<Trials>,
}

#[derive(Clone, Copy)]
struct Trials {
    gap: u64,
    /// The number of the call from which the next one is due.
    next: u64,
}

impl Upstream {
    /// An upstream that is expected to have this latency.
    pub(super) fn new(latency: f64) -> Self {
        Self { ticket: Ticket::default(), latency, responded_at: None, suspicion: None }
    }

    pub(super) const fn ticket(&self) -> &Ticket {
        &self.ticket
    }

    pub(super) const fn latency(&self) -> f64 {
        self.latency
    }

    pub(super) const fn responded_at(&self) -> Option<Instant> {
        self.responded_at
    }

    pub(super) const fn is_suspected(&self) -> bool {
        self.suspicion.is_some()
    }

    /// How long a further request would take, if the waiting ones are served first.
    pub(super) fn cost(&self) -> f64 {
        self.latency.max(1e-6) * Arc::strong_count(&self.ticket) as f64
    }

    pub(super) fn pass_over(&mut self) {
        if Arc::strong_count(&self.ticket) == 1 {
            self.latency = self.latency.max(1e-6) * IDLE_DECAY;
        }
    }

    pub(super) fn record_response(&mut self, elapsed: Duration, now: Instant) {
        self.record_latency(elapsed);
        (self.responded_at, self.suspicion) = (Some(now), None);
    }

    pub(super) fn record_latency(&mut self, elapsed: Duration) {
        let weight = if self.responded_at.is_some() { SMOOTHING } else { 1.0 };
        self.latency += weight * (elapsed.as_secs_f64() - self.latency);
    }

    /// Records that a caller gave up after this wait. If all callers do so before the hedging delay,
    /// nothing else shows that the upstream hangs.
    pub(super) fn record_abandoned(&mut self, waited: Duration) {
        if waited.as_secs_f64() > self.latency {
            self.latency = 2.0 * waited.as_secs_f64();
        }
    }

    /// Suspects the upstream at the call with this number, with trials from the shortest gap on.
    pub(super) const fn suspect(&mut self, call: u64) {
        self.suspicion = Some(Trials { gap: TRIAL_GAP_MIN, next: call + TRIAL_GAP_MIN });
    }

    /// Brings the next trial forward, because the client may now lead to a new process.
    pub(super) fn hasten_trial(&mut self, call: u64) {
        if let Some(trials) = &mut self.suspicion {
            *trials = Trials { gap: TRIAL_GAP_MIN, next: trials.next.min(call + TRIAL_GAP_MIN) };
        }
    }

    /// Returns whether this call is to be a trial, and if so schedules the next.
    pub(super) fn take_trial(&mut self, call: u64) -> bool {
        let Some(trials) = self.suspicion.as_mut().filter(|trials| trials.next <= call) else {
            return false;
        };
        trials.gap = TRIAL_GAP_MAX.min(trials.gap * 2);
        trials.next = call + trials.gap;
        true
    }
}
