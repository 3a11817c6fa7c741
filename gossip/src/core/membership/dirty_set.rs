//! The members whose state has changed since the set was last drained.

use std::collections::BTreeSet;

use crate::core::types::identity::Key;

/// Current and former members. The set never exceeds the member limit.
#[derive(Debug, Clone, Default)]
pub(crate) struct DirtySet {
    pub(crate) keys: BTreeSet<Key>,
    /// The set has overflowed, so every member counts as changed.
    pub(crate) all: bool,
}

impl DirtySet {
    pub(super) fn all() -> Self {
        Self { keys: BTreeSet::new(), all: true }
    }

    pub(super) fn note(&mut self, key: Key, max: usize) {
        if self.keys.len() < max {
            self.keys.insert(key);
        } else {
            *self = Self::all();
        }
    }
}
