//! The voter configuration, and majorities of it.

use serde::{Deserialize, Serialize};

use super::bounded_map::Table;
use super::epoch::Epoch;
use crate::core::types::identity::{NodeId, StorageId};

/// The maximum number of voters, chosen so that a list of them fits in one datagram. Nine voters
/// tolerate four failures.
pub const VOTERS_MAX: usize = 9;
/// A set of voters: the storage id of each, with the name of its node.
pub type Voters = Table<StorageId, NodeId, VOTERS_MAX>;

/// A sorted set of at most [`VOTERS_MAX`] names.
pub type Names = Table<NodeId, (), VOTERS_MAX>;

/// The voter configuration: the current voters and, during a reconfiguration, the next ones.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct VoterConfig {
    /// The epoch at which a joint configuration was last entered, aborted or completed. Vouchers
    /// are bound to it.
    pub since: Epoch,
    /// The voters, who decide the next view.
    pub voters: Voters,
    /// The next voters, while the configuration is joint.
    pub next: Option<Voters>,
}

impl VoterConfig {
    /// Whether the node with this storage id is a current voter.
    pub fn votes(&self, storage: &StorageId) -> bool {
        self.voters.contains(storage)
    }

    /// Whether the node with this storage id gives vouchers, as a current or a next voter.
    pub fn vouches(&self, storage: &StorageId) -> bool {
        self.votes(storage) || self.next.as_ref().is_some_and(|next| next.contains(storage))
    }

    /// Whether `agrees` holds for a majority of the current voters and, in a joint configuration,
    /// of the next voters too.
    pub fn majority(&self, agrees: impl Fn(&StorageId) -> bool) -> bool {
        majority(&self.voters, &agrees)
            && self.next.as_ref().is_none_or(|next| majority(next, &agrees))
    }
}

/// Whether `agrees` is true for more than half of the voters.
pub fn majority(voters: &Voters, agrees: impl Fn(&StorageId) -> bool) -> bool {
    2 * voters.keys().filter(|&voter| agrees(voter)).count() > voters.len()
}
