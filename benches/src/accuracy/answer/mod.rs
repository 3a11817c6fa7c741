//! The answer for one recording: what φ costs there, what a fixed timeout costs, and what to set.
//!
//! This does not depend on which detectors the [study](super::study) compares. All times are in
//! seconds.

pub mod silences;
#[cfg(test)]
pub(crate) mod tests;

use std::time::Duration;

use crate::accuracy::baselines::fixed;
use crate::accuracy::bootstrap::Draws;
use crate::accuracy::detector::Detector;
use crate::accuracy::qos::{Qos, Segment};
use crate::accuracy::replay::Replay;
use crate::accuracy::timeline::Marks;
use crate::accuracy::tune::Tuning;
use crate::accuracy::{ours, sweep};
use silences::{Needed, Ranking, Silence};

/// The thresholds that are compared with a fixed timeout.
const COMPARED: [f64; 7] = [1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0];
/// How many of the longest silences are listed.
const SILENCES_LISTED: usize = 10;
/// Timeouts within this factor of each other count as equal.
const TIE: f64 = 1.1;
/// The default of `silence_max` in `gossip` is this many intervals, but at least this long.
const TIMEOUT_MAX_INTERVALS: f64 = 50.0;
const TIMEOUT_MAX_LEAST: f64 = 5.0;

/// What the user asks for.
#[derive(Debug, Clone, Copy)]
pub struct Question {
    /// The accepted rate of false suspicions, per heartbeat.
    pub budget: f64,
    /// The longest timeout. `None` for the default of `gossip`.
    pub timeout_max: Option<Duration>,
}

/// What one setting did on the recording.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Trial {
    /// The threshold, the fixed timeout in seconds, or the knob of another detector.
    pub setting: f64,
    /// The mean time from a heartbeat to the suspicion, had no other come.
    pub timeout: f64,
    /// The mean time from a crash to the suspicion.
    pub detection: f64,
    /// The 99th percentile of that time.
    pub detection_p99: f64,
    /// False suspicions.
    pub mistakes: u64,
    /// Where on the timeline they are.
    pub marks: Marks,
}

impl Trial {
    /// Converts a result from intervals to seconds.
    pub fn new(setting: f64, qos: &Qos, replay: &Replay) -> Self {
        let interval = replay.interval();
        Self {
            setting,
            timeout: qos.timeout * interval,
            detection: qos.detection.mean * interval,
            detection_p99: qos.detection.p99 * interval,
            mistakes: qos.mistakes,
            marks: qos.marks,
        }
    }
}

/// Which of two has the shorter timeout at equally few false suspicions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Winner {
    /// The φ accrual detector.
    Phi,
    /// The fixed timeout.
    Fixed,
    /// The timeouts differ by a tenth at most.
    Neither,
}

/// A threshold beside a fixed timeout.
#[derive(Debug, Clone, Copy)]
pub struct Comparison {
    /// What the threshold did.
    pub phi: Trial,
    /// The false suspicions of a fixed timeout that is as long as the threshold's mean timeout.
    pub fixed_mistakes: u64,
    /// The shortest fixed timeout that makes no more false suspicions than the threshold.
    pub fixed: Needed,
}

impl Comparison {
    fn new(phi: Trial, ranking: &Ranking) -> Self {
        Self {
            phi,
            fixed_mistakes: ranking.mistakes(phi.timeout),
            fixed: ranking.needed(phi.mistakes),
        }
    }

    /// Whether the fixed timeout would have made more false suspicions in the short warm-up than in
    /// all the judged time. φ has learnt from those silences, so the comparison is unfair to it.
    pub fn is_skewed_by_warm_up(&self) -> bool {
        self.fixed.longer_in_warm_up as u64 > self.phi.mistakes
    }

    /// The winner, and how many times as long the other's timeout is.
    pub fn winner(&self) -> (Winner, f64) {
        let ratio = self.fixed.timeout / self.phi.timeout;
        if ratio > TIE {
            (Winner::Phi, ratio)
        } else if ratio < 1.0 / TIE {
            (Winner::Fixed, 1.0 / ratio)
        } else {
            (Winner::Neither, 1.0)
        }
    }
}

/// Where an advised threshold comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// It is the lowest that kept the budget on the recording.
    Measured,
    /// It is calculated from the budget. A lower one was enough, but the link may become less
    /// regular.
    Cautious,
    /// It is calculated from the budget, which allows no false suspicion in so short a recording.
    TooShort,
}

/// The settings for the user's budget.
#[derive(Debug, Clone, Copy)]
pub struct Advice {
    /// The threshold with `timeout_max`, beside a fixed timeout.
    pub comparison: Comparison,
    /// Where the threshold comes from.
    pub basis: Basis,
    /// The longest timeout. Unless the user has set it, it is long enough for the budget.
    pub timeout_max: f64,
    /// The longest timeout that the budget needs, if the user's is shorter.
    pub timeout_max_needed: Option<f64>,
}

/// Everything that the report says about one recording.
#[derive(Debug)]
pub struct Answer {
    /// The longest timeout of `bounded` and `default_bounded`.
    pub timeout_max: f64,
    /// The default threshold without a longest timeout.
    pub default: Comparison,
    /// The default threshold with it.
    pub default_bounded: Comparison,
    /// Several thresholds, without a longest timeout.
    pub table: Vec<Comparison>,
    /// The longest silences, the longest first.
    pub silences: Vec<Silence>,
    /// What to set.
    pub advice: Advice,
    /// A fine sweep of the threshold.
    pub unbounded: Vec<Trial>,
    /// The same with the longest timeout.
    pub bounded: Vec<Trial>,
    /// A fine sweep of a fixed timeout.
    pub fixed: Vec<Trial>,
}

impl Answer {
    /// Replays the recording to φ and to a fixed timeout.
    pub fn new(replay: &Replay, question: &Question, draws: &Draws) -> Self {
        let ranking = Ranking::of(replay);
        let timeout_max =
            question.timeout_max.map_or(default_timeout_max(replay), |max| max.as_secs_f64());
        let thresholds: Vec<f64> = (2..=40).map(|quarters| f64::from(quarters) / 4.0).collect();
        let (unbounded, bounded) = rayon::join(
            || phi_trials(replay, None, &thresholds, draws),
            || phi_trials(replay, Some(timeout_max), &thresholds, draws),
        );
        let compare = |trials: &[Trial], threshold: f64| {
            let place = trials.partition_point(|trial| trial.setting < threshold);
            Comparison::new(trials[place], &ranking)
        };
        let default = compare(&unbounded, ours::THRESHOLD);
        Self {
            timeout_max,
            default,
            default_bounded: compare(&bounded, ours::THRESHOLD),
            table: COMPARED.iter().map(|threshold| compare(&unbounded, *threshold)).collect(),
            silences: silences::longest(replay, SILENCES_LISTED),
            advice: advice(replay, question, &ranking, draws),
            fixed: fixed_trials(replay, &ranking, round_up(default.fixed.timeout), draws),
            unbounded,
            bounded,
        }
    }
}

/// The longest timeout that `gossip` has by default at the recording's interval.
pub fn default_timeout_max(replay: &Replay) -> f64 {
    round_up(TIMEOUT_MAX_INTERVALS * replay.nominal_interval().as_secs_f64()).max(TIMEOUT_MAX_LEAST)
}

fn advice(replay: &Replay, question: &Question, ranking: &Ranking, draws: &Draws) -> Advice {
    let allowed = question.budget * replay.gaps().len() as f64;
    let promised = -question.budget.log10();
    let scores = sweep::scores(&ours::SPEC, replay, ours::THRESHOLD);
    let tuning = Tuning::from_scores(replay, &scores);
    let (threshold, basis) = match tuning.knob(&ours::SPEC, replay, Segment::All, question.budget) {
        _ if allowed < 1.0 => (promised, Basis::TooShort),
        Some(measured) if measured > promised - 0.05 => (measured, Basis::Measured),
        _ => (promised, Basis::Cautious),
    };
    let threshold = (threshold.max(1.0) * 10.0).round() / 10.0;
    // With a shorter longest timeout, no threshold could keep the budget.
    let needed = round_up(ranking.needed(allowed as u64).timeout);
    let timeout_max = match question.timeout_max {
        Some(max) => max.as_secs_f64(),
        None => default_timeout_max(replay).max(needed),
    };
    let timeout_max_needed = (ranking.mistakes(timeout_max) > allowed as u64).then_some(needed);
    let trial = phi_trials(replay, Some(timeout_max), &[threshold], draws)[0];
    Advice { comparison: Comparison::new(trial, ranking), basis, timeout_max, timeout_max_needed }
}

fn phi_trials(
    replay: &Replay,
    timeout_max: Option<f64>,
    thresholds: &[f64],
    draws: &Draws,
) -> Vec<Trial> {
    let mut detector = ours::bounded(&replay.link, timeout_max.map(Duration::from_secs_f64));
    trials(&mut *detector, |threshold| threshold, replay, thresholds, draws)
}

/// Tries round timeouts, from the interval to the first that makes no false suspicion, and `also`.
fn fixed_trials(replay: &Replay, ranking: &Ranking, also: f64, draws: &Draws) -> Vec<Trial> {
    const STEPS: [f64; 14] = [1.0, 1.1, 1.2, 1.3, 1.5, 1.7, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0];
    let round = (-6..8).flat_map(|exponent| STEPS.map(|step| step * 10f64.powi(exponent)));
    let mut timeouts = Vec::new();
    for timeout in round.filter(|timeout| *timeout >= replay.interval()) {
        timeouts.push(timeout);
        if ranking.mistakes(timeout) == 0 {
            break;
        }
    }
    timeouts.insert(timeouts.partition_point(|timeout| *timeout < also), also);
    timeouts.dedup_by(|a, b| (*a / *b - 1.0).abs() < 1e-9);
    let mut detector = (fixed::SPEC.build)(&replay.link, 0.0);
    trials(&mut *detector, |timeout| timeout / replay.interval(), replay, &timeouts, draws)
}

fn trials(
    detector: &mut dyn Detector,
    level: impl Fn(f64) -> f64,
    replay: &Replay,
    settings: &[f64],
    draws: &Draws,
) -> Vec<Trial> {
    let levels: Vec<f64> = settings.iter().map(|setting| level(*setting)).collect();
    let tallies = sweep::at_levels(detector, replay, &levels);
    let results = settings.iter().zip(tallies);
    results
        .map(|(setting, tally)| {
            Trial::new(*setting, &tally.qos(replay, Segment::All, draws), replay)
        })
        .collect()
}

/// Rounds a positive time up to three significant digits, so that a timeout that is copied from the
/// report is not shorter than the one that was measured.
pub fn round_up(time: f64) -> f64 {
    if time <= 0.0 {
        return 0.0;
    }
    let unit = 10f64.powf(time.log10().floor() - 2.0);
    (time / unit - 1e-9).ceil() * unit
}
