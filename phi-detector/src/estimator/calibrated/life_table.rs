//! A histogram of lateness with exponential decay.
//!
//! In survival analysis, a life table gives the share of those that reached an age who also survive
//! the next span. Here the age is a heartbeat's lateness. The estimate needs no assumption about
//! the shape of the distribution.

use super::lateness::BINS;

/// A smaller count becomes zero.
const COUNT_MIN: f32 = 1e-12;

/// The highest count. The longest memory is a million heartbeats, and a pooled table may hold many
/// of them.
pub(crate) const COUNT_MAX: f32 = 1e9;

/// Counts of heartbeats by lateness. After one memory length, a heartbeat's weight has decayed to
/// 1/e.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct LifeTable {
    counts: [f32; BINS],
}

impl LifeTable {
    pub(crate) const fn new() -> Self {
        Self { counts: [0.0; BINS] }
    }

    /// A table with these counts; each must be finite and not negative.
    #[cfg(any(feature = "serde", test))]
    pub(crate) const fn from_counts(counts: [f32; BINS]) -> Self {
        Self { counts }
    }

    #[cfg(any(feature = "serde", test))]
    pub(crate) const fn counts(&self) -> &[f32; BINS] {
        &self.counts
    }

    #[inline]
    pub(crate) fn add(&mut self, bin: usize) {
        self.counts[bin] += 1.0;
    }

    /// Counts a heartbeat that stands for `weight` heartbeats.
    #[cfg(feature = "alloc")]
    #[inline]
    pub(crate) fn add_weighted(&mut self, bin: usize, weight: f32) {
        self.counts[bin] += weight;
    }

    /// Multiplies every count by `keep`, `0.0..=1.0`.
    pub(crate) fn fade(&mut self, keep: f32) {
        for count in &mut self.counts {
            let faded = *count * keep;
            // Flush tiny counts to zero, because CPUs are slow with subnormal numbers.
            *count = if faded < COUNT_MIN { 0.0 } else { faded };
        }
    }

    /// The sum of both tables.
    pub(crate) fn with(&self, other: &Self) -> Self {
        let mut counts = self.counts;
        for (count, more) in counts.iter_mut().zip(&other.counts) {
            *count = (*count + more).min(COUNT_MAX);
        }
        Self { counts }
    }

    /// The same table, scaled down if necessary so that it holds at most `heartbeats`.
    pub(crate) fn at_most(mut self, heartbeats: f32) -> Self {
        let held = self.at_risk()[0];
        if held > heartbeats {
            self.fade(heartbeats / held);
        }
        self
    }

    /// For each bin, how many heartbeats were at least as late as its lower edge.
    pub(crate) fn at_risk(&self) -> [f32; BINS] {
        let mut at_risk = self.counts;
        for bin in (0..BINS - 1).rev() {
            at_risk[bin] += at_risk[bin + 1];
        }
        at_risk
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_decay_to_zero_without_becoming_subnormal() {
        let mut table = LifeTable::new();
        table.add(3);
        for _ in 0..100_000 {
            table.fade(0.96);
            assert!(table.counts().iter().all(|count| *count == 0.0 || count.is_normal()));
        }
        assert_eq!(table, LifeTable::new());
    }

    #[test]
    fn at_most_scales_down_but_never_up() {
        let mut counts = [0.0; BINS];
        (counts[0], counts[7]) = (900.0, 100.0);
        let table = LifeTable::from_counts(counts);
        assert_eq!(table.at_most(1_000.0), table);
        let cut = table.at_most(10.0);
        assert!(
            (cut.counts()[0] - 9.0).abs() < 1e-5 && (cut.counts()[7] - 1.0).abs() < 1e-5,
            "{cut:?}"
        );
    }

    #[test]
    fn at_risk_counts_the_bin_and_all_later_bins() {
        let mut table = LifeTable::new();
        for bin in [0, 0, 0, 2, 2, 25] {
            table.add(bin);
        }
        let at_risk = table.at_risk();
        assert_eq!(
            (at_risk[0], at_risk[1], at_risk[2], at_risk[3], at_risk[25]),
            (6.0, 3.0, 3.0, 1.0, 1.0)
        );
        table.fade(0.5);
        assert_eq!(table.at_risk()[0], 3.0);
    }
}
