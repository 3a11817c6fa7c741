//! Picks the waits that get the longest timeout, so that a caller who gives up at a shorter one
//! still finds out how often it gives up too soon.

use crate::random::Random;

/// One wait in so many is a *sample*.
pub(crate) const SAMPLE_EVERY: u8 = 16;

/// It draws at random, because a counter would pick the same peers in every round.
#[derive(Debug, Clone, Default)]
pub(crate) struct Sampler(Random);

impl Sampler {
    /// Whether the next wait is a sample.
    #[inline]
    pub(crate) const fn draw(&mut self) -> bool {
        self.0.next() > u64::MAX - u64::MAX / SAMPLE_EVERY as u64
    }
}
