//! φ as chitchat (Quickwit) computes it: elapsed time over a smoothed mean.
//!
//! Follows `failure_detector.rs` of chitchat 0.13: a window of 1,000, whose mean includes five
//! extra intervals of 5 s; intervals above 10 s are not recorded; φ = elapsed / mean. A peer whose
//! φ has exceeded the threshold (8) loses its whole window, and stays dead until an interval is
//! recorded again. The two lengths are scaled from its gossip interval of 1 s. Its polling is left
//! out: here a peer is judged at every instant.
//!
//! The crate itself cannot be replayed: its detector is private and reads the clock of the async
//! runtime.

use super::window::Window;
use crate::accuracy::detector::{Claim, Detector, Heartbeat, Knob, Link, Spec};

const WINDOW: usize = 1_000;
const PRIOR_WEIGHT: f64 = 5.0;
/// The length of the extra intervals, in intervals of the link.
const PRIOR_MEAN: f64 = 5.0;
/// The longest interval that is recorded, in intervals of the link.
const RECORDED_MAX: f64 = 10.0;

/// Registry entry. The knob is φ.
pub const SPEC: Spec = Spec {
    name: "chitchat",
    label: "φ as chitchat",
    source: "chitchat 0.13, failure_detector.rs; 5 s and 10 s scaled to 5 and 10 intervals",
    knob: Knob { unit: "φ", min: 0.5, max: 2e4, default: 8.0, level: |phi| phi },
    claim: Claim::Phi { phi_max: f64::INFINITY },
    feedback: true,
    ours: false,
    build: |link, threshold| with(link, threshold, WINDOW, RECORDED_MAX, PRIOR_MEAN),
};

/// The detector with another `sampling_window_size`, `max_interval` and `initial_interval`. The
/// last two are in intervals.
pub fn with(
    link: &Link,
    threshold: f64,
    window: usize,
    recorded_max: f64,
    prior_mean: f64,
) -> Box<dyn Detector> {
    Box::new(Chitchat {
        window: Window::new(window),
        threshold,
        recorded_max_ns: recorded_max * link.interval_ns,
        prior_ns: PRIOR_WEIGHT * prior_mean * link.interval_ns,
        last_ns: None,
    })
}

#[derive(Debug)]
struct Chitchat {
    window: Window,
    threshold: f64,
    recorded_max_ns: f64,
    /// The sum of the extra intervals.
    prior_ns: f64,
    last_ns: Option<u64>,
}

impl Chitchat {
    /// The mean interval. `None` while no interval is recorded: the peer then counts as dead.
    fn mean_ns(&self) -> Option<f64> {
        let samples = self.window.len();
        (samples > 0).then(|| (self.window.sum() + self.prior_ns) / (samples as f64 + PRIOR_WEIGHT))
    }
}

impl Detector for Chitchat {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        if let Some(last) = self.last_ns {
            if self.deadline(self.threshold) < heartbeat.received_ns as f64 {
                self.window.clear();
            }
            let interval = heartbeat.received_ns - last;
            if interval as f64 <= self.recorded_max_ns {
                self.window.push(interval.cast_signed());
            }
        }
        self.last_ns = Some(heartbeat.received_ns);
    }

    fn deadline(&self, means: f64) -> f64 {
        self.last_ns.unwrap_or(0) as f64 + means * self.mean_ns().unwrap_or(0.0)
    }

    fn score(&self, now_ns: f64) -> f64 {
        let elapsed = now_ns - self.last_ns.unwrap_or(0) as f64;
        self.mean_ns().map_or(f64::INFINITY, |mean| elapsed / mean)
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{assert_score_meets_deadline, beat, show};
    use super::*;

    #[test]
    fn five_slow_intervals_are_mixed_into_the_mean() {
        let mut detector = (SPEC.build)(&Link { interval_ns: 100.0 }, 8.0);
        // Five intervals of 100 are recorded and five of 500 are assumed: the mean is 300.
        show(&mut *detector, 100, &[0, 100, 200, 300, 400, 500]);
        assert_eq!(detector.deadline(8.0), 500.0 + 2_400.0);
        assert_score_meets_deadline(&*detector, &SPEC.knob, &[0.5, 8.0, 100.0]);
    }

    #[test]
    fn a_suspicion_empties_the_window_and_a_long_silence_is_not_recorded() {
        let mut detector = (SPEC.build)(&Link { interval_ns: 100.0 }, 2.0);
        show(&mut *detector, 100, &[0, 100, 200, 300, 400, 500]);
        // 700 > 2 · 300: the peer is suspected, and only the 700 remains: (700 + 2,500) / 6.
        detector.arrive(&beat(6, 100, 1_200));
        assert!((detector.deadline(3.0) - (1_200.0 + 1_600.0)).abs() < 1e-9);
        // 1,100 > 2 · 533: the peer is suspected again. 1,100 is too long to be recorded, so it is
        // dead until the next heartbeat.
        detector.arrive(&beat(7, 100, 2_300));
        assert_eq!((detector.deadline(3.0), detector.score(2_301.0)), (2_300.0, f64::INFINITY));
    }
}
