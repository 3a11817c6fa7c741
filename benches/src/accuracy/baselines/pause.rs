//! The acceptable pause as the knob of Akka's detector and its port. Their φ becomes infinite after
//! some 21.6 deviations, so only the pause can give every length of timeout.

use crate::accuracy::detector::{Detector, Heartbeat, Knob};

/// The acceptable pause, in intervals.
pub const KNOB: Knob = Knob::new("intervals of pause", 0.01..=2e4, 3.0);

/// A detector at a constant threshold.
pub(super) struct ByPause<D> {
    pub(super) detector: D,
    /// The level of the threshold.
    pub(super) level: f64,
    /// The pause that `detector` was built with.
    pub(super) pause: f64,
    pub(super) interval_ns: f64,
}

impl<D: Detector> Detector for ByPause<D> {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        self.detector.arrive(heartbeat);
    }

    fn deadline(&self, pause: f64) -> f64 {
        self.detector.deadline(self.level) + (pause - self.pause) * self.interval_ns
    }

    fn score(&self, now_ns: f64) -> f64 {
        (now_ns - self.deadline(0.0)) / self.interval_ns
    }
}

#[cfg(test)]
mod tests {
    use super::super::akka;
    use super::super::testing::{assert_score_meets_deadline, show};
    use super::*;
    use crate::accuracy::detector::Link;

    #[test]
    fn akkas_defaults_set_the_same_deadline_by_either_knob() {
        let link = Link { interval_ns: 100.0 };
        let settings =
            akka::Settings { threshold: 8.0, pause: 3.0, window: 1_000, deviation_min: 0.1 };
        let mut by_pause = akka::with(&link, settings);
        let mut by_threshold = (akka::SPEC.build)(&link, 8.0);
        for detector in [&mut by_pause, &mut by_threshold] {
            show(&mut **detector, 100, &[0, 100, 350, 2_000]);
        }
        assert_eq!(by_pause.deadline(3.0), by_threshold.deadline((akka::SPEC.knob.level)(8.0)));
        assert_score_meets_deadline(&*by_pause, &KNOB, &[0.5, 3.0, 64.0]);
    }
}
