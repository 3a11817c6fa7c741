//! The last verdict that was reported for each name, where it is not the member's estimate.
//!
//! That concerns the names in the view, and for one interval the members that have just gone. So
//! the table does not grow with the cluster.

use std::collections::{BTreeMap, BTreeSet};

use crate::core::events::event::Verdict;
use crate::core::types::identity::{Incarnation, Key, NodeId};

#[derive(Debug, Clone, Default)]
pub(super) struct Reported {
    names: BTreeMap<Key, LastReport>,
    /// Those whose verdict may have changed.
    dirty: BTreeSet<Key>,
}

#[derive(Debug, Clone)]
pub(super) struct LastReport {
    pub(super) id: NodeId,
    /// The latest incarnation that this node has known under this name.
    pub(super) incarnation: Incarnation,
    /// `None` if there was none, or an estimate that has been reset since.
    pub(super) verdict: Option<Verdict>,
}

impl Reported {
    pub(super) fn get(&self, key: Key) -> Option<&LastReport> {
        self.names.get(&key)
    }

    pub(super) fn insert(&mut self, key: Key, last: LastReport) {
        self.names.insert(key, last);
    }

    pub(super) fn remove(&mut self, key: Key) {
        self.names.remove(&key);
    }

    /// Notes an event about a name, if that is in the table.
    pub(super) fn update(&mut self, key: Key, verdict: Verdict) {
        if let Some(last) = self.names.get_mut(&key) {
            last.verdict = Some(verdict);
        }
    }

    pub(super) fn mark_dirty(&mut self, key: Key) {
        if self.names.contains_key(&key) {
            self.dirty.insert(key);
        }
    }

    pub(super) fn mark_all_dirty(&mut self) {
        self.dirty.extend(self.names.keys());
    }

    pub(super) fn take_dirty(&mut self) -> BTreeSet<Key> {
        std::mem::take(&mut self.dirty)
    }
}
