//! The published crate `phi-accrual-failure-detector` 0.1, unchanged, driven by the replay's clock.
//!
//! It is a port of Akka's detector, with a window of 100 by default and whole milliseconds. Its
//! defaults are scaled to the interval like Akka's, to at least 1 ms. It divides its sums by the
//! number of samples ever seen instead of the number kept. So its mean and deviation shrink towards
//! zero, and in the end the acceptable pause and the minimum deviation decide. Deadlines are found
//! by search, to the millisecond.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use phi_accrual_failure_detector::{
    Clock, Detector as _, FailureDetector, UnsyncDetector, UnsyncState,
};

use super::akka::Settings;
use super::pause::ByPause;
use super::search::first_ms;
use crate::accuracy::detector::{Claim, Detector, Heartbeat, Knob, Link, Spec};

/// The latest deadline that is searched for: one day.
const END_MS: u64 = 86_400_000;
/// The crate's defaults of 3 s, 100 ms and 1 s, in intervals.
const SHIPPED: Settings = Settings { threshold: 8.0, pause: 3.0, window: 100, deviation_min: 0.1 };
const FIRST_ESTIMATE: f64 = 1.0;

/// Registry entry. The knob is φ.
pub const SPEC: Spec = Spec {
    name: "crate-phi-accrual",
    label: "crate phi-accrual-failure-detector",
    source: "crates.io phi-accrual-failure-detector 0.1.0 under a replayed clock; defaults scaled \
             to the interval",
    knob: Knob { unit: "φ", min: 0.3, max: 320.0, default: 8.0, level: |phi| phi },
    claim: Claim::Phi { phi_max: f64::INFINITY },
    feedback: true,
    ours: false,
    build: |link, threshold| Box::new(Published::new(link, Settings { threshold, ..SHIPPED })),
};

/// The detector with these settings. Its knob is the [acceptable pause](super::pause).
pub fn with(link: &Link, settings: Settings) -> Box<dyn Detector> {
    Box::new(ByPause {
        detector: Published::new(link, settings),
        level: settings.threshold,
        pause: settings.pause,
        interval_ns: link.interval_ns,
    })
}

/// The replay's clock, shared with the detector that reads it.
#[derive(Clone, Default)]
struct Now(Rc<Cell<u64>>);

impl Clock for Now {
    type Timestamp = u64;

    fn timestamp(&self) -> u64 {
        self.0.get()
    }

    fn elapsed(before: &u64, after: &u64) -> Duration {
        Duration::from_nanos(after.saturating_sub(*before))
    }
}

struct Published {
    inner: FailureDetector<UnsyncState<Now>>,
    now: Now,
    last_ns: u64,
    /// The result of the last search, where the next one begins, since deadlines move slowly.
    timeout_ms: Cell<u64>,
}

impl Published {
    fn new(link: &Link, settings: Settings) -> Self {
        let scaled = |intervals: f64| {
            Duration::from_nanos((intervals * link.interval_ns) as u64)
                .max(Duration::from_millis(1))
        };
        let now = Now::default();
        let inner = UnsyncDetector::builder()
            .threshold(settings.threshold)
            .max_sample_size(settings.window)
            .min_std_deviation(scaled(settings.deviation_min))
            .acceptable_heartbeat_pause(scaled(settings.pause))
            .first_heartbeat_estimate(scaled(FIRST_ESTIMATE))
            .clock(now.clone())
            .build();
        // Every setting is at least 1 ms, and the thresholds of a sweep are positive, so the
        // builder has nothing to refuse.
        #[allow(
            clippy::expect_used,
            reason = "the settings just above are what the builder checks"
        )]
        let inner = inner.expect("settings are positive");
        let timeout_ms = Cell::new((settings.pause * link.interval_ns / 1e6) as u64);
        Self { inner, now, last_ns: 0, timeout_ms }
    }

    fn phi(&self, now_ns: u64) -> f64 {
        self.now.0.set(now_ns);
        self.inner.phi()
    }
}

impl Detector for Published {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        self.now.0.set(heartbeat.received_ns);
        self.inner.heartbeat();
        self.last_ns = heartbeat.received_ns;
    }

    fn deadline(&self, phi: f64) -> f64 {
        let reached = |ms: u64| self.phi(self.last_ns + ms * 1_000_000) >= phi;
        let timeout_ms = first_ms(self.timeout_ms.get(), END_MS, reached);
        self.timeout_ms.set(timeout_ms);
        self.last_ns as f64 + timeout_ms as f64 * 1e6
    }

    fn score(&self, now_ns: f64) -> f64 {
        let elapsed_ns = (now_ns - self.last_ns as f64).max(0.0);
        // A deadline at a whole millisecond has passed only after that instant.
        let whole_ms = ((elapsed_ns / 1e6).ceil() - 1.0).max(0.0);
        self.phi(self.last_ns + whole_ms as u64 * 1_000_000)
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::show;
    use super::*;

    const MS: u64 = 1_000_000;

    #[test]
    fn runs_on_the_replayed_clock() {
        let mut detector = (SPEC.build)(&Link { interval_ns: 100e6 }, 8.0);
        show(&mut *detector, 100 * MS, &[0, 100 * MS, 200 * MS]);
        // 75, 125, 100, 100 and a pause of 300: φ is log10(2) at 400 ms of silence.
        assert!((detector.score(600e6 + 1.0) - 2f64.log10()).abs() < 1e-12);
        let deadline = detector.deadline(8.0);
        assert!(detector.score(deadline) < 8.0 && detector.score(deadline + 1.0) >= 8.0);
    }

    #[test]
    fn the_mean_of_the_published_crate_shrinks_once_its_window_is_full() {
        let mut detector = (SPEC.build)(&Link { interval_ns: 100e6 }, 8.0);
        let received: Vec<u64> = (0..10_000).map(|i| i * 100 * MS).collect();
        show(&mut *detector, 100 * MS, &received);
        let silence_ms = detector.deadline(2f64.log10() + 1e-9) / 1e6 - 999_900.0;
        assert!(
            (301.0..=303.0).contains(&silence_ms),
            "100 of 10,000 samples kept: mean 1 ms; {silence_ms}"
        );
    }
}
