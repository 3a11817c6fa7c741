//! Compares a `PeerSet` with a fixed timeout at the same accuracy.

use std::time::Duration;

use super::replay::{Score, Server};
use crate::accuracy::answer::settings::{Settings, round_up};

/// Timeouts within this factor are equally good.
const ALIKE: f64 = 1.1;

/// Which detector is faster.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Winner {
    /// The set.
    Set,
    /// Neither.
    Neither,
    /// The fixed timeout. This is the one to use, which has a margin.
    Fixed(Duration),
}

/// The fastest setting of each kind that is as accurate as the advised threshold.
#[derive(Debug, Clone, Copy)]
pub struct Verdict {
    /// The threshold of that set.
    pub threshold: f64,
    /// Its results.
    pub best_set: Score,
    /// The results of that fixed timeout.
    pub best_fixed: Score,
    /// Which of them is faster.
    pub winner: Winner,
    /// How many more false suspicions the loser makes if it is as fast as the winner. `None` if it
    /// cannot be as fast.
    pub deciding_silences: Option<u64>,
}

impl Verdict {
    /// `sets` has the score of each threshold, and `advised` that of the one in `settings`.
    pub fn new(
        server: &Server,
        sets: &[(f64, Score)],
        settings: &Settings,
        advised: Score,
    ) -> Self {
        let (threshold, best_set) = sets
            .iter()
            .copied()
            .filter(|(_, score)| score.mistakes <= advised.mistakes)
            .filter(|(_, score)| ALIKE * score.timeout < advised.timeout)
            .min_by(|a, b| a.1.timeout.total_cmp(&b.1.timeout))
            .unwrap_or((settings.threshold, advised));
        let fixed = round_up(server.best_fixed(advised.mistakes).max(settings.interval));
        let fixed = fixed.min(settings.timeout_max);
        let best_fixed = server.score_fixed(fixed);
        let set_timeout = Duration::from_secs_f64(best_set.timeout);
        let (winner, of_loser) = if best_fixed.timeout > ALIKE * best_set.timeout {
            (Winner::Set, Some(server.score_fixed(set_timeout).mistakes))
        } else if best_set.timeout > ALIKE * best_fixed.timeout {
            let with_margin =
                round_up((fixed + settings.interval / 2).min((fixed + set_timeout) / 2));
            let as_fast = sets.iter().filter(|(_, it)| it.timeout <= ALIKE * best_fixed.timeout);
            (Winner::Fixed(with_margin), as_fast.map(|(_, score)| score.mistakes).min())
        } else {
            (Winner::Neither, None)
        };
        let deciding_silences = of_loser.map(|mistakes| mistakes.saturating_sub(advised.mistakes));
        Self { threshold, best_set, best_fixed, winner, deciding_silences }
    }
}
