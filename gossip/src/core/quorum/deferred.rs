//! What other voters have said about a view that this one has yet to store.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use crate::core::chain::{Epoch, VOTERS_MAX};
use crate::core::identity::StorageId;
use crate::core::paxos::RegisterMessage;

/// The newest such message of each voter.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct DeferredMessages(BTreeMap<StorageId, (Epoch, u64, RegisterMessage)>);

impl DeferredMessages {
    /// Keeps a message about the view with this epoch and fingerprint, unless a message about a later view is known.
    pub(crate) fn keep(&mut self, from: StorageId, base: Epoch, hash: u64, message: &RegisterMessage) {
        let newer = self.0.get(&from).is_none_or(|(known, ..)| *known <= base);
        if newer && (self.0.len() < VOTERS_MAX || self.0.contains_key(&from)) {
            self.0.insert(from, (base, hash, message.clone()));
        }
    }

    /// Gives back what was said about the view `stored`, and forgets what was said about earlier ones.
    pub(crate) fn take(&mut self, stored: Epoch) -> Vec<(StorageId, u64, RegisterMessage)> {
        let due = self.0.extract_if(.., |_, (base, ..)| *base <= stored);
        due.filter(|(_, (base, ..))| *base == stored)
            .map(|(from, (_, hash, message))| (from, hash, message))
            .collect()
    }
}

impl DeferredMessages {
    /// Hashes the messages that wait.
    pub(crate) fn gist(&self, into: &mut impl Hasher) {
        self.0.hash(into);
    }
}
