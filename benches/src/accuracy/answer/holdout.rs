//! Compares φ with a fixed timeout that a user could have chosen: it is chosen on an earlier part
//! of the recording, and both are scored on the rest.
//!
//! Both aim at the same budget, and have the same longest timeout. The threshold is calculated from
//! the budget, and never fitted to the recording.

use std::ops::Range;
use std::time::Duration;

use super::advice::Advice;
use super::settings::Settings;
use super::{confidence, silences};
use crate::accuracy::ours;
use crate::accuracy::replay::Replay;

/// The earlier parts, in per cent of the arrivals. A short one favours φ, and a long one the fixed
/// timeout.
const SPLITS: [usize; 3] = [10, 25, 50];
/// If the earlier part is too short to show the budget's rate, the fixed timeout is this many times
/// its longest silence. Nobody would set that silence itself.
pub const MARGIN: u32 = 3;
/// A rate up to this many times the budget is on target. Without a tolerance, no recording could
/// show that of a detector that meets the budget exactly.
const TOLERANCE: f64 = 2.0;
/// Timeouts within this factor of each other count as equal.
const TIE: f64 = 1.1;
/// The blocks from which the clustering of false suspicions is estimated.
const BLOCKS: usize = 32;
/// The budget must allow this many in a whole recording. Its second half then has ten, whose
/// confidence interval just fits the tolerance.
const MISTAKES_NEEDED: f64 = 20.0;

/// Whether a rate of false suspicions is on target, with 95 % confidence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    /// It is at most twice the budget.
    OnTarget,
    /// It is more than that.
    TooMany,
    /// The events do not suffice to say.
    Unknown,
}

/// What a detector did on the later part.
#[derive(Debug, Clone, Copy)]
pub struct Score {
    /// The mean timeout in seconds.
    pub timeout: f64,
    /// False suspicions.
    pub mistakes: u32,
    /// How they compare with the budget.
    pub standing: Standing,
}

/// The result of the comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Finding {
    /// φ is on target, and the fixed timeout is longer or makes too many false suspicions.
    Phi,
    /// The reverse.
    Fixed,
    /// Both are on target with about the same timeout.
    Tie,
    /// Both make too many false suspicions.
    Neither,
    /// The fixed timeout makes too many false suspicions, and φ is not proven to be on target.
    FixedFails,
    /// The reverse.
    PhiFails,
    /// The events do not suffice.
    TooFewEvents,
    /// The splits have different results.
    DependsOnSplit,
}

/// The comparison at one split.
#[derive(Debug, Clone, Copy)]
pub struct Split {
    /// The earlier part, in per cent.
    pub percent: usize,
    /// How many false suspicions the budget allows in the later part.
    pub allowed: f64,
    /// What φ did there.
    pub phi: Score,
    /// What the fixed timeout did there.
    pub fixed: Score,
}

impl Split {
    fn finding(&self) -> Finding {
        use Standing::{OnTarget, TooMany, Unknown};
        match (self.phi.standing, self.fixed.standing) {
            (Unknown, TooMany) => Finding::FixedFails,
            (TooMany, Unknown) => Finding::PhiFails,
            (Unknown, _) | (_, Unknown) => Finding::TooFewEvents,
            (TooMany, TooMany) => Finding::Neither,
            (OnTarget, TooMany) => Finding::Phi,
            (TooMany, OnTarget) => Finding::Fixed,
            _ if self.fixed.timeout > TIE * self.phi.timeout => Finding::Phi,
            _ if self.phi.timeout > TIE * self.fixed.timeout => Finding::Fixed,
            _ => Finding::Tie,
        }
    }
}

/// The comparison at all splits.
#[derive(Debug, Clone)]
pub struct Holdout {
    /// The threshold of φ.
    pub threshold: f64,
    /// The splits, the earliest first.
    pub splits: [Split; SPLITS.len()],
    /// For how many seconds to record at least, if this recording cannot tell.
    pub length_needed: f64,
}

impl Holdout {
    pub(super) fn new(replay: &Replay, advice: &Advice) -> Self {
        let budget = advice.budget;
        let settings = Settings { timeout_max: advice.unfitted_max, ..advice.advised.settings };
        let threshold = budget.threshold(settings.interval);
        let mut detector = ours::bounded(settings.interval, Duration::ZERO, settings.timeout_max);
        let mut timeouts = Vec::with_capacity(replay.arrivals.len());
        for arrival in &replay.arrivals {
            detector.arrive(arrival);
            let timeout_ns = detector.deadline(threshold) - arrival.received_ns as f64;
            timeouts.push(Duration::from_nanos(timeout_ns as u64));
        }
        let end = replay.gaps().end;
        let splits = SPLITS.map(|percent| {
            let split = (end * percent / 100).max(1);
            let waits = silences::waits(replay, 0..split);
            let fixed = match budget.allowed(replay, 0..split).round() as u64 {
                0 => MARGIN * waits.needed(0),
                allowed => waits.needed(allowed),
            };
            let fixed = fixed.max(settings.interval).min(settings.timeout_max);
            let allowed = budget.allowed(replay, split..end);
            Split {
                percent,
                allowed,
                phi: score(replay, split..end, allowed, |gap| timeouts[gap]),
                fixed: score(replay, split..end, allowed, |_| fixed),
            }
        });
        let length_needed = (MISTAKES_NEEDED * budget.period(replay)).max(2.0 * replay.length());
        Self { threshold, splits, length_needed }
    }

    /// The result, which must hold at every split.
    pub fn finding(&self) -> Finding {
        let findings = self.splits.map(|split| split.finding());
        if findings.iter().all(|finding| *finding == findings[0]) {
            findings[0]
        } else if self.splits.iter().all(|split| split.fixed.standing == Standing::TooMany) {
            Finding::FixedFails
        } else if self.splits.iter().all(|split| split.phi.standing == Standing::TooMany) {
            Finding::PhiFails
        } else {
            Finding::DependsOnSplit
        }
    }
}

fn score(
    replay: &Replay,
    gaps: Range<usize>,
    allowed: f64,
    timeout: impl Fn(usize) -> Duration,
) -> Score {
    let mut blocks = [0; BLOCKS];
    let mut sum = 0.0;
    for gap in gaps.clone() {
        sum += timeout(gap).as_secs_f64();
        if replay.silence(gap) > timeout(gap) {
            blocks[(gap - gaps.start) * BLOCKS / gaps.len()] += 1;
        }
    }
    let expected = confidence::expected_count(&blocks);
    let standing = if expected.high <= TOLERANCE * allowed {
        Standing::OnTarget
    } else if expected.low > TOLERANCE * allowed {
        Standing::TooMany
    } else {
        Standing::Unknown
    };
    Score { timeout: sum / gaps.len() as f64, mistakes: blocks.iter().sum(), standing }
}
