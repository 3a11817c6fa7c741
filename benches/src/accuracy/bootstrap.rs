//! Confidence intervals for rates of events that come in clusters.
//!
//! The trace is cut into blocks of equal duration, and whole blocks are drawn with replacement
//! (Carlstein 1986; see Lahiri, *Resampling Methods for Dependent Data*, 2003, section 2.5), so
//! that a cluster within a block counts as one piece of evidence and not as many.

use std::borrow::Cow;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};

use crate::accuracy::replay::BLOCKS_PER_HALF;

const RESAMPLES: usize = 400;
/// The confidence level, two-sided.
const LEVEL: f64 = 0.95;
/// Without any event, the upper 95 % bound of a rate is this number divided by n ("rule of three").
const NO_EVENT_BOUND: f64 = 3.0;

/// A range that covers the true value in 95 % of cases.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Interval {
    /// Lower end.
    pub low: f64,
    /// Upper end.
    pub high: f64,
}

/// The draws of all resamples. Rates with equally many blocks share them, as they would draw the
/// same anyway.
#[derive(Debug, Clone)]
pub struct Draws {
    seed: u64,
    /// For half a trace and for a whole one: for each resample, how often each block is drawn.
    usual: [Vec<u32>; 2],
}

impl Draws {
    /// Draws blocks for the usual traces. The seed determines the draw.
    pub fn new(seed: u64) -> Self {
        Self {
            seed,
            usual: [BLOCKS_PER_HALF, 2 * BLOCKS_PER_HALF].map(|blocks| draw(blocks, seed)),
        }
    }

    /// The confidence interval of events per trial, from the counts of each block.
    ///
    /// Without events it is 0 to 3/n; without trials, NaN.
    pub fn rate(&self, events: &[u32], trials: &[u32]) -> Interval {
        debug_assert_eq!(events.len(), trials.len());
        let sum = |counts: &[u32]| counts.iter().map(|c| u64::from(*c)).sum::<u64>();
        let n = sum(trials) as f64;
        if sum(events) == 0 {
            let high = if n > 0.0 { (NO_EVENT_BOUND / n).min(1.0) } else { f64::NAN };
            return Interval { low: 0.0, high };
        }
        let blocks = events.len();
        let usual = self.usual.iter().find(|drawn| drawn.len() == RESAMPLES * blocks);
        let drawn = usual.map_or_else(|| Cow::Owned(draw(blocks, self.seed)), Cow::Borrowed);
        let mut rates: Vec<f64> =
            drawn.chunks_exact(blocks).map(|times| rate(events, trials, times)).collect();
        rates.sort_unstable_by(f64::total_cmp);
        let tail = (1.0 - LEVEL) / 2.0;
        let at = |q: f64| rates[((q * RESAMPLES as f64) as usize).min(RESAMPLES - 1)];
        Interval { low: at(tail), high: at(1.0 - tail) }
    }
}

/// For each resample, how often each of `blocks` is drawn.
fn draw(blocks: usize, seed: u64) -> Vec<u32> {
    let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
    let mut drawn = vec![0; RESAMPLES * blocks];
    for times in drawn.chunks_exact_mut(blocks) {
        for _ in 0..blocks {
            times[rng.random_range(0..blocks)] += 1;
        }
    }
    drawn
}

/// Events per trial if each block counts so many times.
fn rate(events: &[u32], trials: &[u32], times: &[u32]) -> f64 {
    let (mut event_sum, mut trial_sum) = (0u64, 0u64);
    for ((events, trials), times) in events.iter().zip(trials).zip(times) {
        event_sum += u64::from(*events) * u64::from(*times);
        trial_sum += u64::from(*trials) * u64::from(*times);
    }
    event_sum as f64 / trial_sum.max(1) as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_event_is_bounded_by_three_over_n() {
        assert_eq!(Draws::new(1).rate(&[0; 10], &[100; 10]), Interval { low: 0.0, high: 0.003 });
        assert_eq!(Draws::new(1).rate(&[0], &[2]).high, 1.0);
        assert!(Draws::new(1).rate(&[], &[]).high.is_nan());
    }

    #[test]
    fn the_seed_determines_the_result() {
        let events: Vec<u32> = (0..64).map(|i| i % 7).collect();
        let draw = |seed| Draws::new(seed).rate(&events, &[1_000; 64]);
        assert_eq!(draw(5), draw(5));
        assert_ne!(draw(5), draw(6));
    }

    #[test]
    fn uniform_blocks_give_a_narrow_interval_and_clusters_a_wide_one() {
        let even = Draws::new(1).rate(&[10; 64], &[1_000; 64]);
        assert_eq!(even, Interval { low: 0.01, high: 0.01 });
        let mut clustered = [0; 64];
        clustered[9] = 640;
        let wide = Draws::new(1).rate(&clustered, &[1_000; 64]);
        assert_eq!(wide.low, 0.0);
        // One block is drawn Binomial(64, 1/64) times: 3 or 4 times at the 97.5 % point.
        assert!((0.03..=0.04).contains(&wide.high), "{wide:?}");
    }

    #[test]
    fn spread_is_that_of_the_binomial_when_blocks_are_independent() {
        // 64 blocks of 100 trials with 5 ± 2 events each: standard error of the rate ≈
        // 2/sqrt(64)/100.
        let events: Vec<u32> = (0..64).map(|i| if i % 2 == 0 { 3 } else { 7 }).collect();
        let interval = Draws::new(3).rate(&events, &[100; 64]);
        let error = (interval.high - interval.low) / 2.0 / 1.96;
        assert!((0.002..0.003).contains(&error), "{error}");
    }
}
