//! Finds the few links that show far more signs of congestion than the others.
//!
//! Their signs come from the other end, such as a member on Wi-Fi, and are no reason to slow down.

use super::alarm::FEW_NEIGHBOURS;
use crate::core::types::identity::Key;

/// The weight that a sign keeps from one interval to the next. It halves in 350.
const DECAY: f64 = 0.998;
/// A weak link has so many times the signs of an ordinary one.
const RATIO: f64 = 3.0;
/// It has also had an earlier sign that is not forgotten yet.
const SIGNS_MIN: f64 = 1.2;

#[derive(Debug, Clone, Default)]
pub(super) struct WeakLinks {
    /// The peers with the most signs, in descending order. A new peer takes the last place.
    signs: [(Option<Key>, f64); FEW_NEIGHBOURS + 2],
    /// The first place that is an ordinary link.
    ordinary: usize,
}

impl WeakLinks {
    /// Counts a sign, and returns whether its link is weak.
    pub(super) fn note_sign(&mut self, peer: Key) -> bool {
        let known = self.signs.iter().position(|(key, _)| *key == Some(peer));
        let count = 1.0 + known.map_or(0.0, |at| self.signs[at].1);
        self.signs[known.unwrap_or(FEW_NEIGHBOURS + 1)] = (Some(peer), count);
        self.signs.sort_unstable_by(|one, other| other.1.total_cmp(&one.1));
        count > (RATIO * self.signs[self.ordinary].1).max(SIGNS_MIN)
    }

    /// Runs once per interval. At most half of the `working` links can be weak.
    pub(super) fn tick(&mut self, working: usize) {
        self.ordinary = FEW_NEIGHBOURS.min(working / 2);
        for (_, count) in &mut self.signs {
            *count *= DECAY;
        }
    }
}
