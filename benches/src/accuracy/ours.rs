//! This project's own detectors, used only through the public trait [`AccrualDetector`].
//!
//! To add a detector or an ablation, pass its constructor to [`spec`] in the
//! [registry](crate::accuracy::registry).

use std::time::Duration;

use phi_detector::{AccrualDetector, Config, PhiDetector};

use crate::accuracy::detector::{Claim, Detector, Heartbeat, Knob, Link, Spec};

/// The default threshold of `gossip`.
pub const THRESHOLD: f64 = 5.0;

/// Registry entry of `PhiDetector` without bounds.
pub const SPEC: Spec =
    spec("ours", "phi-detector (ours)", "this repository: docs/design/detector.md", |link, _| {
        unbounded(Duration::from_nanos(link.interval_ns as u64))
    });

/// The same with its recommended settings.
pub const RECOMMENDED: Spec =
    spec("ours-recommended", "ours, learnt limit", "Config::recommended(interval)", |link, _| {
        recommended(Duration::from_nanos(link.interval_ns as u64))
    });

pub(super) fn recommended(interval: Duration) -> Box<dyn Detector> {
    calibrated(Config::recommended(interval.max(INTERVAL_MIN)))
}

/// A `PhiDetector` without bounds on its timeout.
pub(super) fn unbounded(interval: Duration) -> Box<dyn Detector> {
    calibrated(config(interval))
}

/// One with a shortest timeout, and a longest that is above the interval.
pub(super) fn bounded(interval: Duration, min: Duration, max: Duration) -> Box<dyn Detector> {
    calibrated(config(interval).timeout_min(min).timeout_max(max.min(TIMEOUT_LIMIT)))
}

fn config(interval: Duration) -> Config {
    Config::unbounded(interval.max(INTERVAL_MIN))
}

/// The least interval and the greatest `timeout_max` that the detector accepts.
pub(super) const INTERVAL_MIN: Duration = Duration::from_micros(1);
pub(super) const TIMEOUT_LIMIT: Duration = Duration::from_hours(3_650 * 24);

pub(super) fn calibrated(config: Config) -> Box<dyn Detector> {
    // A trace lasts at most 104 days, so its interval is within the allowed range.
    #[allow(clippy::expect_used, reason = "the callers' settings are valid")]
    let detector = PhiDetector::new(config).expect("the settings are valid");
    Box::new(Accrual(detector))
}

/// A registry entry for one of our detectors. The knob is φ. Charts emphasise the detector named
/// `ours`, and the report's advice is for it.
pub const fn spec(
    name: &'static str,
    label: &'static str,
    source: &'static str,
    build: fn(&Link, f64) -> Box<dyn Detector>,
) -> Spec {
    let knob = Knob { unit: "φ", min: 0.3, max: 12.0, default: THRESHOLD, level: |phi| phi };
    let claim = Claim::Phi { phi_max: f64::INFINITY };
    Spec { name, label, source, knob, claim, feedback: false, ours: true, build }
}

/// Any of our detectors under replay.
#[derive(Debug)]
pub struct Accrual<D>(pub D);

impl<D: AccrualDetector> Detector for Accrual<D> {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        self.0.heartbeat(heartbeat.seq, Duration::from_nanos(heartbeat.received_ns));
    }

    fn deadline(&self, phi: f64) -> f64 {
        match self.0.deadline(phi) {
            Duration::MAX => f64::INFINITY,
            // This is exact below 2^53 ns, and traces end before that.
            deadline => deadline.as_secs() as f64 * 1e9 + f64::from(deadline.subsec_nanos()),
        }
    }

    fn score(&self, now_ns: f64) -> f64 {
        self.0.phi(Duration::from_nanos(now_ns as u64))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use phi_detector::Arrival;

    /// φ is the silence in seconds.
    #[derive(Default)]
    struct Seconds(Duration);

    impl AccrualDetector for Seconds {
        fn heartbeat(&mut self, _seq: u64, now: Duration) -> Arrival {
            self.0 = now;
            Arrival::Fresh
        }

        fn phi(&self, now: Duration) -> f64 {
            now.saturating_sub(self.0).as_secs_f64()
        }

        fn deadline(&self, threshold: f64) -> Duration {
            Duration::try_from_secs_f64(threshold).map_or(Duration::MAX, |silence| self.0 + silence)
        }
    }

    #[test]
    fn nanoseconds_go_in_and_come_out() {
        let spec = spec("seconds", "", "", |_, _| Box::new(Accrual(Seconds::default())));
        let mut detector = (spec.build)(&Link { interval_ns: 1e9 }, 0.0);
        detector.arrive(&Heartbeat { seq: 1, sent_ns: 0, received_ns: 3_000_000_001 });
        assert_eq!(detector.deadline(2.5), 5_500_000_001.0);
        assert_eq!(detector.score(4_000_000_001.0), 1.0);
        assert_eq!(detector.deadline(1e300), f64::INFINITY);
    }
}
