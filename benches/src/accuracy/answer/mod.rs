//! The answer for one recording: what to set, what other settings cost, and whether a fixed timeout
//! would do.
//!
//! This does not depend on which detectors the [study](super::study) compares.

pub mod advice;
pub mod budget;
pub mod choice;
pub mod cluster;
mod confidence;
pub mod holdout;
pub mod measurement;
pub mod settings;
pub mod silences;
#[cfg(test)]
pub(crate) mod tests;
mod trial;

use crate::accuracy::bootstrap::Draws;
use crate::accuracy::ours;
use crate::accuracy::replay::Replay;
pub use advice::{Advice, Basis, Question};
use holdout::Holdout;
use settings::Settings;
use silences::Silence;
pub use trial::{Replayed, Trial};

/// How many of the longest silences are listed.
const SILENCES_LISTED: usize = 10;

/// Everything that the report says about one recording.
#[derive(Debug)]
pub struct Answer {
    /// What to set.
    pub advice: Advice,
    /// φ against a fixed timeout.
    pub holdout: Holdout,
    /// The longest silences, the longest first.
    pub silences: Vec<Silence>,
    /// For each of several longest timeouts, and last for the learnt limit, a sweep of the
    /// threshold.
    pub bounded: Vec<Vec<Replayed>>,
    /// The row and the column of the advised settings in `bounded`.
    pub advised_at: (usize, usize),
}

impl Answer {
    /// Replays the recording at settings around the advised ones.
    pub fn new(replay: &Replay, advice: Advice, draws: &Draws) -> Self {
        let advised = advice.advised.settings;
        let mut thresholds: Vec<f64> = (2..=20).map(|halves| f64::from(halves) / 2.0).collect();
        let max = advice.timeout_max;
        let mut timeouts_max = vec![max / 5, max / 2, max, 2 * max, 6 * max];
        for Replayed { settings, .. } in advice.ways_out.iter().chain([&advice.advised]) {
            insert_sorted(&mut thresholds, settings.threshold);
            insert_sorted(&mut timeouts_max, settings.timeout_max);
        }
        timeouts_max.retain(|max| *max > advised.interval && *max <= ours::TIMEOUT_LIMIT);
        timeouts_max.push(Settings::LEARNT);
        let sweep = |&timeout_max| {
            Replayed::of_thresholds(Settings { timeout_max, ..advised }, &thresholds, replay, draws)
        };
        Self {
            holdout: Holdout::new(replay, &advice),
            advice,
            silences: silences::longest(replay, SILENCES_LISTED),
            bounded: timeouts_max.iter().map(sweep).collect(),
            advised_at: (
                timeouts_max.partition_point(|other| *other < advised.timeout_max),
                thresholds.partition_point(|other| *other < advised.threshold),
            ),
        }
    }
}

fn insert_sorted<T: PartialOrd>(sorted: &mut Vec<T>, value: T) {
    if !sorted.contains(&value) {
        sorted.insert(sorted.partition_point(|other| *other < value), value);
    }
}
