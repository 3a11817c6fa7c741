//! The answer for one recording: what to set, what other settings cost, and whether a fixed timeout
//! would do.
//!
//! This does not depend on which detectors the [study](super::study) compares.

pub mod advice;
pub mod budget;
mod confidence;
pub mod holdout;
pub mod settings;
pub mod silences;
#[cfg(test)]
pub(crate) mod tests;
mod trial;

use std::time::Duration;

use crate::accuracy::baselines::fixed;
use crate::accuracy::bootstrap::Draws;
use crate::accuracy::qos::Segment;
use crate::accuracy::replay::Replay;
use crate::accuracy::sweep;
pub use advice::{Advice, Basis, Question};
use holdout::Holdout;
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
    /// For each of several longest timeouts, a sweep of the threshold.
    pub bounded: Vec<Vec<Replayed>>,
    /// The row and the column of the advised settings in `bounded`.
    pub advised_at: (usize, usize),
    /// The same thresholds without a longest timeout.
    pub unbounded: Vec<Trial>,
    /// A sweep of a fixed timeout.
    pub fixed: Vec<Trial>,
}

impl Answer {
    /// Replays the recording at settings around the advised ones, and to a fixed timeout.
    pub fn new(replay: &Replay, advice: Advice, draws: &Draws) -> Self {
        let advised = advice.advised.settings;
        let mut thresholds: Vec<f64> = (2..=20).map(|halves| f64::from(halves) / 2.0).collect();
        let max = advised.timeout_max;
        let mut timeouts_max = vec![max / 5, max / 2, 2 * max, 6 * max, Duration::MAX];
        timeouts_max.retain(|max| *max > advised.interval);
        for Replayed { settings, .. } in advice.ways_out.iter().chain([&advice.advised]) {
            insert_sorted(&mut thresholds, settings.threshold);
            insert_sorted(&mut timeouts_max, settings.timeout_max);
        }
        let mut bounded =
            Replayed::grid(advised.interval, &thresholds, &timeouts_max, replay, draws);
        let unbounded = bounded.pop().unwrap_or_default();
        Self {
            holdout: Holdout::new(replay, &advice),
            advice,
            silences: silences::longest(replay, SILENCES_LISTED),
            bounded,
            advised_at: (
                timeouts_max.partition_point(|other| *other < max),
                thresholds.partition_point(|other| *other < advised.threshold),
            ),
            unbounded: unbounded.iter().map(|replayed| replayed.trial).collect(),
            fixed: fixed_trials(replay, draws),
        }
    }
}

fn insert_sorted<T: PartialOrd>(sorted: &mut Vec<T>, value: T) {
    if !sorted.contains(&value) {
        sorted.insert(sorted.partition_point(|other| *other < value), value);
    }
}

/// Tries round timeouts, from the interval to the first that makes no false suspicion.
fn fixed_trials(replay: &Replay, draws: &Draws) -> Vec<Trial> {
    const STEPS: [f64; 14] = [1.0, 1.1, 1.2, 1.3, 1.5, 1.7, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0];
    let longest = silences::timeout_for(replay, replay.gaps(), 0).as_secs_f64();
    let round = (-6..8).flat_map(|exponent| STEPS.map(|step| step * 10f64.powi(exponent)));
    let mut timeouts = Vec::new();
    for timeout in round.filter(|timeout| *timeout >= replay.interval()) {
        timeouts.push(timeout);
        if timeout >= longest {
            break;
        }
    }
    let knobs: Vec<f64> = timeouts.iter().map(|timeout| timeout / replay.interval()).collect();
    let results = timeouts.into_iter().zip(sweep::run(&fixed::SPEC, replay, &knobs));
    results
        .map(|(timeout, tally)| {
            Trial::new(timeout, &tally.qos(replay, Segment::All, draws), replay)
        })
        .collect()
}
