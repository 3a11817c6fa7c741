//! Compares a `PeerSet` with a fixed timeout at the same accuracy.

use std::time::Duration;

use super::replay::{Score, Server};
use crate::accuracy::answer::settings::{Settings, round_up};

/// Timeouts within this factor are equally good.
const ALIKE: f64 = 1.1;
/// A difference of fewer false suspicions may be chance. So may three standard deviations more.
const SILENCES_MIN: f64 = 10.0;

/// What to use.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Choice {
    /// The set, which is clearly faster.
    Set,
    /// Otherwise a fixed timeout, which is simpler. This is the one to use, which has a margin.
    Fixed(Duration),
}

/// The fastest setting of each kind that is as accurate as the advised threshold.
#[derive(Debug, Clone, Copy)]
pub struct Verdict {
    /// The threshold of that set.
    pub threshold: f64,
    /// That fixed timeout.
    pub fixed: Duration,
    /// The longest silence that it must outlast.
    pub silence: Duration,
    /// Which of them to use.
    pub choice: Choice,
}

impl Verdict {
    /// `sets` has the score of each threshold, and `advised` that of the one in `settings`. No
    /// fixed timeout is below `shortest`.
    pub fn new(
        server: &Server,
        sets: &[(f64, Score)],
        settings: &Settings,
        advised: Score,
        shortest: Duration,
    ) -> Self {
        let (threshold, best_set) = sets
            .iter()
            .copied()
            .filter(|(_, score)| score.mistakes <= advised.mistakes)
            .filter(|(_, score)| ALIKE * score.timeout < advised.timeout)
            .min_by(|a, b| a.1.timeout.total_cmp(&b.1.timeout))
            .unwrap_or((settings.threshold, advised));
        let silence = server.best_fixed(advised.mistakes);
        let fixed = round_up(silence).max(shortest).min(settings.timeout_max);
        let as_fast = server.score_fixed(Duration::from_secs_f64(best_set.timeout));
        let more_mistakes = as_fast.mistakes.saturating_sub(advised.mistakes) as f64;
        let by_chance = SILENCES_MIN + 3.0 * (2.0 * advised.mistakes as f64).sqrt();
        let choice = if fixed.as_secs_f64() > ALIKE * best_set.timeout && more_mistakes >= by_chance
        {
            Choice::Set
        } else {
            // The margin stops short of the next lost heartbeat.
            let needed = silence.max(settings.interval);
            let with_margin = round_up(needed + settings.interval / 2);
            Choice::Fixed(with_margin.max(fixed).min(settings.timeout_max))
        };
        Self { threshold, fixed, silence, choice }
    }
}
