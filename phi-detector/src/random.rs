//! Pseudo-random numbers for choices that need only be spread evenly.

/// Knuth's linear congruential generator. Only its high bits are random enough.
#[derive(Debug, Clone, Default)]
pub(crate) struct Random(u64);

impl Random {
    #[cfg(feature = "tokio")]
    pub(crate) const fn new(seed: u64) -> Self {
        Self(seed)
    }

    #[inline]
    pub(crate) const fn next(&mut self) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        self.0
    }

    /// A number below `count`, or zero if that is zero.
    #[cfg(feature = "tokio")]
    pub(crate) const fn below(&mut self, count: usize) -> usize {
        ((self.next() as u128 * count as u128) >> 64) as usize
    }
}
