//! The members whose state has changed since the set was last drained.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::core::types::identity::Key;
use crate::core::types::record::Record;

/// Current and former members. The set never exceeds the member limit.
#[derive(Debug, Clone, Default)]
pub(crate) struct DirtySet {
    pub(crate) keys: BTreeSet<Key>,
    /// The set has overflowed, so every member counts as changed.
    pub(crate) all: bool,
    /// The last records of those that have been removed from the reachable members.
    pub(crate) removed: BTreeMap<Key, Arc<Record>>,
    /// How many more there were than `removed` holds.
    pub(crate) removals_dropped: usize,
}

impl DirtySet {
    pub(super) fn all() -> Self {
        Self { all: true, ..Self::default() }
    }

    pub(super) fn note(&mut self, key: Key, max: usize) {
        if self.keys.len() < max {
            self.keys.insert(key);
        } else {
            self.keys.clear();
            self.all = true;
        }
    }

    pub(super) fn note_removal(&mut self, key: Key, record: &Arc<Record>, max: usize) {
        self.note(key, max);
        if self.removed.len() < max {
            self.removed.insert(key, record.clone());
        } else {
            self.removals_dropped += 1;
        }
    }
}
