//! Consensus messages about a view that this voter has not stored yet.

use std::collections::BTreeMap;

use crate::core::consensus::paxos::RegisterMessage;
use crate::core::types::identity::StorageId;
use crate::core::types::view::{Epoch, VOTERS_MAX};

/// The newest such message of each voter.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub(crate) struct DeferredMessages(BTreeMap<StorageId, (Epoch, u64, RegisterMessage)>);

impl DeferredMessages {
    /// Keeps a message about the view with this epoch and hash, unless the sender has sent one
    /// about a later view.
    pub(crate) fn keep(
        &mut self,
        from: StorageId,
        base: Epoch,
        hash: u64,
        message: &RegisterMessage,
    ) {
        let newer = self.0.get(&from).is_none_or(|(known, ..)| *known <= base);
        // The sender cannot be checked against a view that is not stored yet, so only this limit
        // bounds the map.
        if newer && (self.0.len() < VOTERS_MAX || self.0.contains_key(&from)) {
            self.0.insert(from, (base, hash, message.clone()));
        }
    }

    /// Returns the messages about the view `stored`, and drops those about earlier views.
    pub(crate) fn take(&mut self, stored: Epoch) -> Vec<(StorageId, u64, RegisterMessage)> {
        let mut due = Vec::new();
        for (from, (base, hash, message)) in self.0.extract_if(.., |_, (base, ..)| *base <= stored)
        {
            if base == stored {
                due.push((from, hash, message));
            }
        }
        due
    }
}
