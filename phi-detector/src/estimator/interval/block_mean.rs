//! Estimates the interval as the mean gap.

use super::range::{CHANGE_FACTOR, INTERVAL_MIN, compare, within_range};
use crate::time::to_ns;
use core::cmp::Ordering;
use core::time::Duration;

/// The shortest interval to use before there is an estimate.
pub(super) const PROVISIONAL_MIN: Duration = Duration::from_secs(1);

/// The number of gaps in the first block, which gives the first estimate, and in the blocks that
/// confirm it.
const FIRST_BLOCK_GAPS: u32 = 16;

/// The number of heartbeats in each later block, which checks for a change. A block also lasts at
/// least half its expected time, so a queue of any length that drains in one instant falls into a
/// single block.
const BLOCK_HEARTBEATS: u32 = 64;

/// How many blocks in a row must be too long, or too short.
const BLOCKS_TO_CHANGE: i8 = 3;

/// Learns the interval from the first gaps, and notices when it has changed by more than a factor
/// of three.
///
/// It uses the mean of a block of heartbeats, because on bursty links most gaps are nearly zero. In
/// the first block it leaves out the longest gap, because one stall may be longer than all other
/// gaps together. A burst looks like a fast sender until it ends, so the first estimate is
/// *tentative*: one short block that disagrees replaces it.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct BlockMean {
    /// The estimated interval, or zero before the first estimate.
    estimate_ns: u64,
    block: Block,
    /// Whether a later block has confirmed the estimate.
    confirmed: bool,
    /// How many blocks in a row were too long or, if negative, too short.
    deviating_blocks: i8,
}

/// A block of gaps: their number, the sequence numbers and the time that they span, and the longest
/// of them.
#[derive(Debug, Clone, Copy, Default)]
struct Block {
    elapsed_ns: u64,
    longest_ns: u64,
    steps: u32,
    longest_steps: u16,
    gaps: u16,
}

impl Block {
    fn add(&mut self, elapsed_ns: u64, steps: u16) {
        self.elapsed_ns = self.elapsed_ns.saturating_add(elapsed_ns);
        self.steps = self.steps.saturating_add(u32::from(steps));
        self.gaps = self.gaps.saturating_add(1);
        if elapsed_ns >= self.longest_ns {
            (self.longest_ns, self.longest_steps) = (elapsed_ns, steps);
        }
    }

    fn mean_ns(&self) -> u64 {
        self.elapsed_ns / u64::from(self.steps.max(1))
    }

    /// The mean without the longest gap.
    fn mean_of_others_ns(&self) -> u64 {
        let others = self.steps.saturating_sub(u32::from(self.longest_steps));
        self.elapsed_ns.saturating_sub(self.longest_ns) / u64::from(others.max(1))
    }
}

impl BlockMean {
    pub(super) fn new(confirmed_ns: Option<u64>) -> Self {
        let confirmed = confirmed_ns.is_some();
        Self { estimate_ns: confirmed_ns.unwrap_or(0), confirmed, ..Self::default() }
    }

    pub(super) const fn is_settled(&self) -> bool {
        self.estimate_ns != 0
    }

    pub(super) const fn is_confirmed(&self) -> bool {
        self.confirmed
    }

    /// The longest gap so far. Before there is an estimate, it keeps an initial burst from causing
    /// a suspicion.
    pub(super) const fn longest_ns(&self) -> u64 {
        self.block.longest_ns
    }

    /// Records a gap of `steps` sequence numbers. Returns the estimate if it is new or has changed.
    pub(super) fn record(&mut self, elapsed_ns: u64, steps: u16) -> Option<u64> {
        self.block.add(elapsed_ns, steps);
        let estimate_ns =
            if self.is_settled() { self.changed_estimate() } else { self.first_estimate() }?;
        (self.estimate_ns, self.deviating_blocks) = (within_range(estimate_ns), 0);
        Some(self.estimate_ns)
    }

    fn first_estimate(&mut self) -> Option<u64> {
        let mean_ns = self.block.mean_of_others_ns();
        // A mean below the shortest interval comes from a burst: wait for more heartbeats.
        let enough =
            u32::from(self.block.gaps) >= FIRST_BLOCK_GAPS && mean_ns >= to_ns(INTERVAL_MIN);
        enough.then(|| {
            self.block = Block::default();
            mean_ns
        })
    }

    fn changed_estimate(&mut self) -> Option<u64> {
        let (steps_min, blocks_min) = if self.confirmed {
            (BLOCK_HEARTBEATS, BLOCKS_TO_CHANGE)
        } else {
            (FIRST_BLOCK_GAPS, 1)
        };
        let time_min_ns = self.estimate_ns.saturating_mul(u64::from(steps_min / 2));
        if self.block.steps < steps_min || self.block.elapsed_ns < time_min_ns {
            return None;
        }
        let mean_ns = core::mem::take(&mut self.block).mean_ns();
        self.deviating_blocks = match compare(mean_ns, self.estimate_ns, CHANGE_FACTOR) {
            Ordering::Greater => self.deviating_blocks.max(0) + 1,
            Ordering::Less => self.deviating_blocks.min(0) - 1,
            Ordering::Equal => {
                self.confirmed = true;
                0
            }
        };
        (self.deviating_blocks.abs() >= blocks_min).then_some(mean_ns)
    }
}

#[cfg(test)]
mod tests {
    use crate::estimator::interval::IntervalLearner;
    use core::time::Duration;

    const MS: u64 = 1_000_000;

    fn play(
        learner: &mut IntervalLearner,
        gaps_ms: impl IntoIterator<Item = u64>,
    ) -> Option<Duration> {
        gaps_ms.into_iter().filter_map(|gap_ms| learner.record(gap_ms * MS, 1)).last()
    }

    #[test]
    fn regular_gaps_give_their_length() {
        let mut learner = IntervalLearner::of_mean_gap(None);
        assert_eq!(play(&mut learner, [100; 15]), None);
        assert_eq!(play(&mut learner, [100]), Some(Duration::from_millis(100)));
        assert_eq!(play(&mut learner, [100; 1_000]), None, "nothing has changed");
    }

    #[test]
    fn jitter_and_stalls_among_the_first_gaps_do_little_harm() {
        for stall in [0, 5, 15] {
            let gaps = (0..16).map(|i| if i == stall { 60_000 } else { 90 + 20 * (i % 2) });
            let interval = play(&mut IntervalLearner::of_mean_gap(None), gaps).unwrap().as_millis();
            assert!((98..=102).contains(&interval), "{stall}: {interval} ms");
        }
    }

    #[test]
    fn bursts_do_not_shorten_it() {
        // Four heartbeats at once, every 400 ms: most gaps are zero.
        let gaps = (0..16).map(|i| if i % 4 == 0 { 400 } else { 0 });
        let interval = play(&mut IntervalLearner::of_mean_gap(None), gaps).unwrap().as_millis();
        assert!((75..=125).contains(&interval), "{interval} ms");
    }

    #[test]
    fn an_initial_burst_is_corrected() {
        for gap_us in [0, 50] {
            let mut learner = IntervalLearner::of_mean_gap(None);
            for _ in 0..17 {
                learner.record(gap_us * 1_000, 1);
            }
            let settled = play(&mut learner, [1_000; 40]).unwrap().as_millis();
            assert!((333..=3_000).contains(&settled), "{gap_us}: {settled} ms");
        }
    }

    #[test]
    fn skipped_sequence_numbers_do_not_shorten_the_interval() {
        let mut learner = IntervalLearner::of_mean_gap(None);
        let settled = (0..16)
            .filter_map(|i| learner.record(1_000 * MS, if i == 3 { 1 << 40 } else { 1 }))
            .last();
        assert!(settled.unwrap() >= Duration::from_millis(333), "{settled:?}");
    }

    #[test]
    fn a_change_needs_consecutive_blocks_in_one_direction() {
        let mut learner = IntervalLearner::of_mean_gap(Some(Duration::from_millis(100)));
        for _ in 0..10 {
            assert_eq!(play(&mut learner, [1_000; 128]), None, "two blocks are not three");
            assert_eq!(play(&mut learner, [100; 64]), None);
            assert_eq!(play(&mut learner, [1_000; 128]), None);
            assert_eq!(
                play(&mut learner, [10; 320]),
                None,
                "a short block resets the count of long blocks"
            );
            assert_eq!(play(&mut learner, [100; 128]), None);
        }
    }

    #[test]
    fn lost_heartbeats_do_not_lengthen_it() {
        let mut learner = IntervalLearner::of_mean_gap(None);
        let settled =
            (0..16).filter_map(|i| learner.record((1 + i % 3) * 100 * MS, 1 + i % 3)).last();
        assert_eq!(settled, Some(Duration::from_millis(100)));
    }

    #[test]
    fn a_lasting_change_is_noticed_and_a_stall_is_not() {
        let mut learner = IntervalLearner::of_mean_gap(Some(Duration::from_millis(100)));
        assert_eq!(play(&mut learner, [60_000]), None);
        assert_eq!(play(&mut learner, [100; 300]), None);
        assert_eq!(play(&mut learner, [400; 300]), Some(Duration::from_millis(400)));
        assert_eq!(play(&mut learner, [30; 1_200]), Some(Duration::from_millis(30)));
        // Ten seconds of queued heartbeats arrive at once.
        assert_eq!(play(&mut learner, [10_000].into_iter().chain([0; 333]).chain([30; 100])), None);
    }
}
