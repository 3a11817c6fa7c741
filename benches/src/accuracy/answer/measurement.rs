//! The one list of measured results for a link. The table, the chart, the readout and the advice
//! select from it.

use std::ops::Range;
use std::time::Duration;

use super::settings::{Settings, round_up};
use super::trial::{Replayed, Trial, round_timeouts};
use crate::accuracy::bootstrap::Draws;
use crate::accuracy::detector::Detector;
use crate::accuracy::ours;
use crate::accuracy::replay::Replay;
use crate::number::seconds;

/// About how many intervals the fixed timeouts last. Like the thresholds, they do not depend on
/// what happens in the recording.
const TIMEOUT_INTERVALS: [f64; 6] = [1.5, 2.5, 5.0, 10.0, 20.0, 50.0];
/// The thresholds of the table, and the others.
const THRESHOLDS: [f64; 5] = [1.0, 2.0, 3.0, 4.0, 5.0];
const MORE_THRESHOLDS: [f64; 7] = [1.5, 2.5, 3.5, 4.5, 6.0, 7.0, 8.0];

/// The detector of a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// A fixed timeout.
    Fixed,
    /// φ without bounds on its timeout.
    Phi,
    /// φ with the learnt limit.
    LearntLimit,
    /// φ with a longest timeout that is given, or fitted to the recording.
    Bounded,
}

/// What one detector did with one setting.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// Which it is.
    pub kind: Kind,
    /// Whether it is the one to use.
    pub is_advised: bool,
    /// Whether the table shows it.
    pub in_table: bool,
    /// Its results after the warm-up.
    pub trial: Trial,
    /// Its false suspicions during the warm-up.
    pub early_mistakes: u64,
    /// Whether it is in the table regardless of the recording, or has the figures of such a row.
    pub is_unfitted: bool,
}

impl Row {
    /// Whether the threshold stands for a rarer silence than the recording can have shown.
    pub fn is_unlearnt(&self, replay: &Replay) -> bool {
        self.kind != Kind::Fixed && 10f64.powf(self.trial.setting) > replay.arrivals.len() as f64
    }

    /// Whether both would show the same figures.
    fn is_like(&self, other: &Self) -> bool {
        let figures = |Self { trial, early_mistakes, .. }: &Self| {
            (seconds(trial.timeout), seconds(trial.detection), trial.mistakes, *early_mistakes)
        };
        figures(self) == figures(other)
    }
}

/// The rows, sorted by their mean timeouts. If there is a `fixed` timeout, that is the advice, and
/// otherwise `phi` is. The `best` fixed timeout is among them too.
pub(super) fn rows(
    replay: &Replay,
    [phi, learning]: [&Replayed; 2],
    fixed: Option<Duration>,
    best: Duration,
    draws: &Draws,
) -> Vec<Row> {
    let row = |kind, trial, early_mistakes, in_table| {
        let is_unfitted = in_table && kind != Kind::Bounded;
        Row { kind, is_advised: false, in_table, trial, early_mistakes, is_unfitted }
    };
    let with_bounds = |Replayed { settings, trial, .. }: &Replayed| {
        let kind = if settings.learns_limit() { Kind::LearntLimit } else { Kind::Bounded };
        row(kind, *trial, early_mistakes_of(settings, replay), true)
    };
    let Settings { interval, threshold, .. } = phi.settings;
    let mut rows =
        vec![Row { is_advised: fixed.is_none(), is_unfitted: false, ..with_bounds(phi) }];
    rows.extend((!phi.settings.learns_limit()).then(|| with_bounds(learning)));

    let mut thresholds = [&THRESHOLDS[..], &MORE_THRESHOLDS].concat();
    thresholds.extend((!thresholds.contains(&threshold)).then_some(threshold));
    for trial in Trial::of_thresholds(interval, &thresholds, replay, draws) {
        let early = early_mistakes(&mut *ours::unbounded(interval), trial.setting, replay);
        // The advised threshold gets only two rows in the table.
        let is_third = trial.setting == threshold && !phi.settings.learns_limit();
        rows.push(row(Kind::Phi, trial, early, THRESHOLDS.contains(&trial.setting) && !is_third));
    }

    let mut listed =
        TIMEOUT_INTERVALS.map(|count| nearest_round(count * interval.as_secs_f64())).to_vec();
    // Otherwise φ would seem to win where it has only waited longer. A mean has a rounding error.
    for of_phi in [phi, learning].map(|it| it.trial.timeout * (1.0 - 1e-9)) {
        if listed.iter().all(|timeout| *timeout < of_phi) {
            listed.extend(round_timeouts().find(|timeout| *timeout >= of_phi));
        }
    }
    let listed = Vec::from_iter(listed.into_iter().map(Duration::from_secs_f64));
    let longest = round_up(replay.longest_silence());
    let mut timeouts = steps(interval, longest, rows.iter().map(|row| row.trial.timeout));
    timeouts.extend(listed.iter().copied().chain(fixed).chain([best, longest]));
    timeouts.sort();
    timeouts.dedup();
    for (timeout, trial) in timeouts.iter().zip(Trial::of_timeouts(&timeouts, replay, draws)) {
        let early = (0..replay.first_gap).filter(|gap| replay.silence(*gap) > *timeout).count();
        let row = row(Kind::Fixed, trial, early as u64, listed.contains(timeout));
        let is_advised = fixed == Some(*timeout);
        rows.push(Row { is_advised, in_table: row.in_table || is_advised, ..row });
    }

    // The table leaves out what only repeats the figures of the advice, or of its settings for φ.
    for kept in [0, rows.iter().position(|row| row.is_advised).unwrap_or_default()] {
        for other in (0..rows.len()).filter(|other| *other != kept) {
            if rows[other].in_table && !rows[other].is_advised && rows[other].is_like(&rows[kept]) {
                rows[other].in_table = false;
                rows[kept].is_unfitted |= rows[kept].is_advised && rows[other].is_unfitted;
            }
        }
    }
    rows.sort_by(|a, b| a.trial.timeout.total_cmp(&b.trial.timeout));
    rows
}

/// The fixed timeouts of a chart: the round ones above `shortest` up to `longest`, and each of the
/// `means` of φ. Without those, φ could seem to win between two steps.
pub(crate) fn steps(
    shortest: Duration,
    longest: Duration,
    means: impl Iterator<Item = f64>,
) -> Vec<Duration> {
    let round = round_timeouts().map(Duration::from_secs_f64);
    let round = round.filter(|timeout| shortest < *timeout && *timeout <= longest);
    round.chain(means.filter_map(|mean| Duration::try_from_secs_f64(mean).ok())).collect()
}

fn nearest_round(timeout: f64) -> f64 {
    let distance = |round: &f64| (round - timeout).abs();
    round_timeouts().min_by(|a, b| distance(a).total_cmp(&distance(b))).unwrap_or(timeout)
}

/// The false suspicions of these settings during the warm-up.
pub(super) fn early_mistakes_of(settings: &Settings, replay: &Replay) -> u64 {
    early_mistakes(&mut *settings.detector(), settings.threshold, replay)
}

fn early_mistakes(detector: &mut dyn Detector, threshold: f64, replay: &Replay) -> u64 {
    suspected(detector, threshold, replay, 0..replay.first_gap).len() as u64
}

/// The lengths of the judged silences in which these settings raise a false suspicion.
pub fn mistaken_silences(replay: &Replay, settings: &Settings) -> Vec<Duration> {
    suspected(&mut *settings.detector(), settings.threshold, replay, replay.gaps())
}

/// Replays the recording from its start, and returns the silences among `gaps` that outlast the
/// detector's timeout.
fn suspected(
    detector: &mut dyn Detector,
    threshold: f64,
    replay: &Replay,
    gaps: Range<usize>,
) -> Vec<Duration> {
    let mut silences = Vec::new();
    for (gap, pair) in replay.arrivals[..=gaps.end].windows(2).enumerate() {
        detector.arrive(&pair[0]);
        if gaps.contains(&gap) && detector.deadline(threshold) < pair[1].received_ns as f64 {
            silences.push(replay.silence(gap));
        }
    }
    silences
}
