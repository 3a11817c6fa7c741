//! Whom something was learnt about since the last look.

use std::collections::BTreeSet;

use crate::core::types::identity::Key;

/// Members, and former ones. However long nobody looks, there are at most as many as there may be members.
#[derive(Debug, Clone, Default)]
pub(crate) struct DirtySet {
    pub(crate) keys: BTreeSet<Key>,
    /// So many that they were not counted any more.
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
