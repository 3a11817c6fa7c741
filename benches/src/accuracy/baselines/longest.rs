//! A multiple of the longest silence so far: the simplest timeout that learns from the link.

use crate::accuracy::detector::{Detector, Heartbeat, Knob, Spec};

const KNOB: Knob = Knob::new("× longest", 1e-3..=1e3, 2.0);

/// Registry entry. The knob is the multiple.
pub const SPEC: Spec = Spec {
    label: "multiple of longest silence",
    source: "folklore; the longest silence so far, at first one interval, is never forgotten",
    ..Spec::new("longest-silence", KNOB, |link, _| {
        Box::new(Longest { last_ns: None, longest_ns: link.interval_ns })
    })
};

#[derive(Debug)]
struct Longest {
    last_ns: Option<f64>,
    longest_ns: f64,
}

impl Detector for Longest {
    fn arrive(&mut self, heartbeat: &Heartbeat) {
        let now_ns = heartbeat.received_ns as f64;
        if let Some(last_ns) = self.last_ns {
            self.longest_ns = self.longest_ns.max(now_ns - last_ns);
        }
        self.last_ns = Some(now_ns);
    }

    fn deadline(&self, multiple: f64) -> f64 {
        self.last_ns.unwrap_or(0.0) + multiple * self.longest_ns
    }

    fn score(&self, now_ns: f64) -> f64 {
        (now_ns - self.last_ns.unwrap_or(0.0)) / self.longest_ns
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{assert_score_meets_deadline, show};
    use super::*;
    use crate::accuracy::detector::Link;

    #[test]
    fn the_longest_silence_is_remembered() {
        let mut detector = (SPEC.build)(&Link { interval_ns: 100.0 }, 0.0);
        show(&mut *detector, 100, &[900, 1_000, 1_400, 1_500]);
        assert_eq!(detector.deadline(2.0), 2_300.0);
        assert_score_meets_deadline(&*detector, &KNOB, &[0.5, 2.0]);
    }
}
