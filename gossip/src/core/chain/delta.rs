//! Deltas: what can be decided, as steps from one view to the next.

use serde::{Deserialize, Serialize};

use super::epoch::Epoch;
use super::lease_length::VouchFor;
use super::table::Table;
use super::voters::Voters;
use crate::core::identity::{Identity, Incarnation, NodeId};
use crate::wire::Minor;

/// All lives of a name up to an incarnation. Suspension, vouchers, certificates and death apply to such a group of
/// lives.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Subject {
    /// The name of the node.
    pub id: NodeId,
    /// The highest incarnation that is meant.
    pub incarnation: Incarnation,
}

/// The subjects of one decision: as many as fit a datagram.
pub type Subjects = Table<NodeId, Incarnation, 8>;

/// The name of a lease: 1 to 64 bytes of UTF-8 without control characters, like a [`NodeId`].
pub type LeaseName = NodeId;

/// One decision.
///
/// The proposer ([`Quorum`](crate::core::quorum::Quorum)) makes sure of what must be known before a delta may be proposed. The view
/// checks whether the delta can follow it.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Delta {
    /// Voters that have stored this stop vouching for these subjects.
    Suspend(Subjects),
    /// Voters vouch for this subject again.
    Restore(Subject),
    /// These subjects are dead for ever, and their leases are free.
    Evict(Subjects),
    /// A lease is granted. Its token is the epoch of the view that this delta makes.
    Acquire {
        /// The lease.
        lease: LeaseName,
        /// The process that gets the lease.
        owner: Identity,
        /// The number of the request that is granted.
        request: u64,
    },
    /// A lease is given back.
    Release {
        /// The lease.
        lease: LeaseName,
        /// The process that gives it back.
        owner: Identity,
        /// The token that the lease was granted with.
        token: Epoch,
    },
    /// This subject has left, which is as final as death.
    Leave(Subject),
    /// These nodes are to be the next voters. From now on, leases need a majority of the present and of the next
    /// voters.
    Seal(Voters),
    /// The seal is taken back, and the voters stay as they were.
    Unseal,
    /// The next voters replace the present ones.
    Change,
    /// Vouchers given from now on last this long. Beside a higher level than the view's, it raises the level instead, and the length
    /// stays.
    SetVouch(VouchFor),
}

impl Delta {
    /// The level that all who store this must be able to follow ([`View::level`](super::View::level)).
    pub(crate) fn level(&self) -> Minor {
        match self {
            Self::SetVouch(length) => length.level(),
            _ => Minor::FIRST,
        }
    }

    /// Whether this delta ends the life `whom`, by ending that life itself or a later one of the same name.
    pub(crate) fn ends(&self, whom: &Identity) -> bool {
        match self {
            Self::Evict(subjects) => {
                subjects.get(&whom.id).is_some_and(|highest| whom.incarnation <= *highest)
            }
            Self::Leave(subject) => subject.id == whom.id && whom.incarnation <= subject.incarnation,
            _ => false,
        }
    }
}
