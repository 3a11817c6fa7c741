//! Seeded random numbers for the gaps between heartbeats.

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt as _, SeedableRng as _};

pub(crate) struct Noise(Xoshiro256PlusPlus);

impl Noise {
    pub(crate) fn new(seed: u64) -> Self {
        Self(Xoshiro256PlusPlus::seed_from_u64(seed))
    }

    pub(crate) fn uniform(&mut self) -> f64 {
        self.0.random()
    }

    /// A Pareto-distributed number of at least `least`. The smaller the index, the heavier the
    /// tail.
    pub(crate) fn pareto(&mut self, least: f64, index: f64) -> f64 {
        least * (1.0 - self.uniform()).powf(-1.0 / index)
    }
}
