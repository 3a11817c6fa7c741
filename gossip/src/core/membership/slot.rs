//! One entry of the member table.

use std::sync::Arc;

use crate::core::types::identity::{Incarnation, Key};
use crate::core::types::opinion::Opinions;
use crate::core::types::record::Record;
use crate::hash;
use crate::wire::Stamp;

/// One member. Every node has a slot for every member, so slots are small.
#[derive(Debug, Clone)]
pub(crate) struct Slot {
    pub(crate) record: Arc<Record>,
    pub(crate) opinions: Option<Arc<Opinions>>,
    /// How many observers publish that they suspect this incarnation.
    pub(crate) suspected_by: u16,
    /// How many observers suspect it or are unsure of it, for instance because they have never
    /// heard from it.
    pub(crate) doubted_by: u16,
    /// How many suspicions of it have arrived so far, withdrawn ones included. It wraps around.
    pub(crate) accusations: u16,
}

impl Slot {
    pub(super) fn new(record: Arc<Record>) -> Self {
        Self { record, opinions: None, suspected_by: 0, doubted_by: 0, accusations: 0 }
    }

    pub(crate) fn incarnation(&self) -> Incarnation {
        self.record.identity.incarnation
    }

    /// Whether these opinions come from the member's current incarnation, and are newer than those
    /// stored.
    pub(super) fn lacks(&self, set: &Opinions) -> bool {
        let newer = self.opinions.as_ref().is_none_or(|known| known.version < set.version);
        self.incarnation() == set.incarnation && newer
    }

    pub(super) fn hash(&self, key: Key) -> u64 {
        self.hash_with(key, self.opinions.as_ref().map_or(0, |o| o.version.get()))
    }

    pub(super) fn hash_without_opinions(&self, key: Key) -> u64 {
        self.hash_with(key, 0)
    }

    fn hash_with(&self, key: Key, opinions: u64) -> u64 {
        let (incarnation, version) = self.record.stamp();
        hash::words(&[key.0, incarnation.get(), version.get(), opinions])
    }

    pub(super) fn stamp(&self, key: Key) -> Stamp {
        let opinions = self.opinions.as_ref().map(|o| o.stamp());
        Stamp { key, record: self.record.stamp(), opinions }
    }
}
