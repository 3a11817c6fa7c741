//! Replays settings to a recording. Results are in seconds.

use std::time::Duration;

use super::confidence;
use super::settings::Settings;
use crate::accuracy::baselines::fixed;
use crate::accuracy::bootstrap::{Draws, Interval};
use crate::accuracy::qos::{Qos, Segment, Tally};
use crate::accuracy::replay::Replay;
use crate::accuracy::timeline::Marks;
use crate::accuracy::{ours, sweep};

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

    /// Replays the recording to fixed timeouts.
    pub(super) fn of_timeouts(timeouts: &[Duration], replay: &Replay, draws: &Draws) -> Vec<Self> {
        // Whole nanoseconds, so that a silence of exactly the timeout is never a mistake.
        let mut detector = (fixed::SPEC.build)(&replay.link, 0.0);
        let tallies =
            sweep::with_deadlines(&mut *detector, replay, timeouts.len(), |_, now, to| {
                to.iter_mut().zip(timeouts).for_each(|(to, it)| *to = now + it.as_nanos() as f64);
            });
        let settings = Vec::from_iter(timeouts.iter().map(Duration::as_secs_f64));
        let trials = Self::of_tallies(&settings, &tallies, replay, draws).into_iter();
        trials.map(|trial| Self { timeout: trial.setting, ..trial }).collect()
    }

    /// Replays it to φ without bounds.
    pub(super) fn of_thresholds(
        interval: Duration,
        thresholds: &[f64],
        replay: &Replay,
        draws: &Draws,
    ) -> Vec<Self> {
        let tallies = sweep::at_levels(&mut *ours::unbounded(interval), replay, thresholds);
        Self::of_tallies(thresholds, &tallies, replay, draws)
    }

    fn of_tallies(
        settings: &[f64],
        tallies: &[Tally],
        replay: &Replay,
        draws: &Draws,
    ) -> Vec<Self> {
        let results = tallies.iter().map(|tally| tally.qos(replay, Segment::All, draws));
        settings
            .iter()
            .zip(results)
            .map(|(&setting, qos)| Self::new(setting, &qos, replay))
            .collect()
    }
}

/// Round numbers of seconds, rising from a microsecond to years.
pub(super) fn round_timeouts() -> impl Iterator<Item = f64> {
    const STEPS: [f64; 14] = [1.0, 1.1, 1.2, 1.3, 1.5, 1.7, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0];
    (-6..9).flat_map(|exponent| STEPS.map(|step| step * 10f64.powi(exponent)))
}

/// Settings of φ, and what they did.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Replayed {
    /// The settings.
    pub settings: Settings,
    /// What they did.
    pub trial: Trial,
    /// The 95 % confidence interval of the false suspicions to expect in the judged time.
    pub expected: Interval,
}

impl Replayed {
    /// Replays the recording to a detector with exactly these settings.
    pub fn new(settings: Settings, replay: &Replay, draws: &Draws) -> Self {
        Self::of_thresholds(settings, &[settings.threshold], replay, draws)[0]
    }

    /// The same with each of these thresholds instead.
    pub(super) fn of_thresholds(
        settings: Settings,
        thresholds: &[f64],
        replay: &Replay,
        draws: &Draws,
    ) -> Vec<Self> {
        let tallies = sweep::at_levels(&mut *settings.detector(), replay, thresholds);
        let result = |(&threshold, tally): (&f64, &Tally)| Self {
            settings: Settings { threshold, ..settings },
            trial: Trial::new(threshold, &tally.qos(replay, Segment::All, draws), replay),
            expected: confidence::expected_count(tally.mistakes_per_block()),
        };
        thresholds.iter().zip(&tallies).map(result).collect()
    }
}
