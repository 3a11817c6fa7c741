//! A cluster that was bootstrapped before the run begins, and whose view already has tombstones.

use crate::rng::Rng;

/// A table of tombstones that is full or nearly full.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Record {
    /// How many more tombstones fit before one has to be dropped.
    pub room: usize,
    /// The lowest incarnation in the table. It is at least the hosts' first incarnation, so that
    /// the low-water mark passes theirs when it rises.
    pub lowest: u64,
}

impl Record {
    pub fn random(rng: &mut Rng) -> Self {
        Self { room: rng.index(4), lowest: [1, 2, 1_000][rng.index(3)] }
    }
}
