//! The founders: the list that a history begins with.

use serde::{Deserialize, Serialize};

use super::epoch::GenesisId;
use super::lease_length::VouchFor;
use super::view::View;
use super::voters::Voters;
use crate::core::identity::{NodeId, StorageId};
use crate::hash;

/// The voters of the first view, by disk and name, and how long they vouch.
///
/// The list is one of disks, not of names. Otherwise a majority of names could found a second history after one disk
/// was wiped.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Founders {
    /// The voters.
    pub voters: Voters,
    /// How long they vouch.
    pub vouch_for: VouchFor,
}

impl Founders {
    /// The fingerprint of the list, which identifies the history.
    pub fn id(&self) -> GenesisId {
        GenesisId(hash::bytes(&crate::wire::pack(self)))
    }

    /// The first view of the history.
    pub fn view(&self) -> View {
        View::genesis(self.id(), self.voters.clone(), self.vouch_for)
    }

    /// The founders' names, in the order of their disks.
    pub fn names(&self) -> Vec<NodeId> {
        self.voters.iter().map(|(_, name)| name.clone()).collect()
    }

    /// Whether this disk is on the list.
    pub fn has(&self, storage: &StorageId) -> bool {
        self.voters.contains(storage)
    }
}
