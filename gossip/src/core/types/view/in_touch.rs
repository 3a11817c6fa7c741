//! The voters that are known to have been alive lately.

use super::voters::{VOTERS_MAX, Voters};
use crate::core::types::identity::Key;

/// A subset of one voter configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) struct InTouch(pub(crate) u16);

const _: () = assert!(VOTERS_MAX <= u16::BITS as usize, "a bit for every voter");

impl InTouch {
    pub(crate) fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Whether the set contains the voter at this position of the configuration.
    pub(crate) fn has(self, at: usize) -> bool {
        self.0 >> at & 1 == 1
    }

    pub(crate) fn keys(self, voters: &Voters) -> Vec<Key> {
        let mut keys = Vec::new();
        for (at, (_, name)) in voters.iter().enumerate() {
            if self.has(at) {
                keys.push(name.key());
            }
        }
        keys
    }
}
