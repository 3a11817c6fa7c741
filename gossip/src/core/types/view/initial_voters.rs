//! The initial voters, from which a cluster is bootstrapped.

use serde::{Deserialize, Serialize};

use super::epoch::ClusterId;
use super::lease_length::LeaseLength;
use super::state::View;
use super::voters::Voters;
use crate::core::types::identity::{NodeId, StorageId};
use crate::hash;

/// The initial voters, by storage id and name, and the initial lease length.
///
/// Names alone are not enough: after one node's storage was wiped, a majority of the names could
/// bootstrap a second cluster.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct InitialVoters {
    /// The voters.
    pub voters: Voters,
    /// The lease length.
    #[serde(rename = "vouch_for")]
    pub lease_length: LeaseLength,
}

impl InitialVoters {
    /// The cluster id, which is the hash of this list.
    pub fn id(&self) -> ClusterId {
        ClusterId(hash::bytes(&crate::codec::pack(self)))
    }

    /// The first view of the cluster.
    pub fn view(&self) -> View {
        View::first(self.id(), self.voters.clone(), self.lease_length)
    }

    /// The names of the initial voters, ordered by storage id.
    pub fn names(&self) -> Vec<NodeId> {
        self.voters.iter().map(|(_, name)| name.clone()).collect()
    }

    /// Whether this storage id is on the list.
    pub fn has(&self, storage: &StorageId) -> bool {
        self.voters.contains(storage)
    }
}
