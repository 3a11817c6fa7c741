//! Failure detectors designed by others, one file each, after their papers or programs.
//!
//! Each implements [`Detector`](crate::accuracy::detector::Detector): it takes heartbeats, and
//! returns deadlines and scores. A baseline is never improved here. Where its paper leaves a case
//! open, the file says what was chosen. Parameters that are lengths of time are scaled from the
//! interval that their authors assume to the interval of the trace.

pub mod akka;
pub mod bertier;
pub mod cantelli;
pub mod cassandra;
pub mod chen;
pub mod chitchat;
pub mod empirical;
pub mod fixed;
pub mod longest;
pub mod normal;
pub mod pause;
pub mod published_phi_accrual;
pub mod published_phi_detector;
pub mod tuned;
pub mod two_window;
pub mod weibull;

mod expectation;
mod search;
mod window;

#[cfg(test)]
mod testing {
    use crate::accuracy::detector::{Detector, Heartbeat, Knob};

    /// A heartbeat from a sender that is exactly on time, `interval` apart.
    pub(super) fn beat(seq: u64, interval: u64, received_ns: u64) -> Heartbeat {
        Heartbeat { seq, sent_ns: seq * interval, received_ns }
    }

    /// Shows heartbeats 0, 1, 2, … at the given instants, sent `interval` apart.
    pub(super) fn show(detector: &mut dyn Detector, interval: u64, received: &[u64]) {
        for (seq, at) in (0..).zip(received) {
            detector.arrive(&beat(seq, interval, *at));
        }
    }

    /// Checks that the score reaches each knob value exactly at that knob's deadline.
    pub(super) fn assert_score_meets_deadline(
        detector: &dyn Detector,
        knob: &Knob,
        values: &[f64],
    ) {
        for value in values {
            let deadline = detector.deadline((knob.level)(*value));
            let score = detector.score(deadline);
            assert!(
                (score - value).abs() <= 1e-6 * value.abs().max(1.0),
                "{value}: {score} at {deadline}"
            );
            assert!(detector.score(deadline + 1e-3 * deadline.abs()) > *value);
        }
    }
}
