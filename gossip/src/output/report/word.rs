//! The words that lines use where only a few values are possible.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::core::events::event::Refusal;
use crate::core::types::quorum_status::Denial;
use crate::core::view::Epoch;

/// Defines words that are written in snake case. An unknown word is read as `Other`.
macro_rules! words {
    ($($(#[$about:meta])* $name:ident { $($(#[$meaning:meta])* $word:ident,)* })*) => {$(
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(rename_all = "snake_case")]
        #[non_exhaustive]
        pub enum $name {
            $($(#[$meaning])* $word,)*
            /// A word that this version does not know.
            #[serde(other)]
            Other,
        }

        /// The word as it appears in the line.
        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.serialize(f)
            }
        }
    )*};
}

words! {
    /// An observer's opinion of a node.
    Opinion {
        /// The node's heartbeats arrive.
        Trust,
        /// The node has been silent for too long.
        Suspect,
        /// The node is not heard, but the observer cannot conclude that it has failed.
        Unsure,
    }
    /// Why an observer suspects a node.
    SuspicionReason {
        /// The node has been silent for too long.
        Silence,
        /// Datagrams for the node are refused with ICMP "port unreachable".
        Refused,
        /// The node's host has reported that its process has ended.
        Exited,
    }
    /// The status in a node's record.
    Status {
        /// The node is working.
        Running,
        /// The node has announced that it will be silent for a while.
        Pausing,
        /// The node has left.
        Left,
    }
    /// Why a join request was refused.
    RefusalReason {
        /// Others know the name in a higher incarnation.
        Incarnation,
        /// Another live process has the name.
        NameConflict,
        /// Rolled-back storage: the data directory was copied, or restored from a backup.
        #[doc(alias = "RolledBack")]
        Rewound,
        /// The low-water mark of the tombstones is not below the incarnation, and the name is unknown.
        #[doc(alias = "BelowLowWaterMark")]
        BelowFloor,
        /// The refusing node has no room for another member.
        Full,
        /// The two nodes have different cluster ids.
        OtherCluster,
    }
    /// The decided status of a node, or the local assessment if nothing is decided.
    Verdict {
        /// Local assessment: a majority of voters trusts the node.
        Alive,
        /// Decided: the voters give the node no new vouchers.
        Suspended,
        /// Decided and final.
        Dead,
        /// Decided and final: the node left gracefully.
        Left,
        /// Local assessment: the status is unknown.
        Undecided,
    }
    /// Quorum status: whether a majority of voters vouches for the node that prints the line.
    QuorumStatus {
        /// No majority does, which does not indicate a fault.
        Unvoted,
        /// A majority does.
        InQuorum,
        /// No majority does any more: step down.
        Isolated,
        /// The node has been declared dead.
        Evicted,
    }
    /// Whether a node can store its hard state.
    Storage {
        /// It can.
        #[serde(rename = "ok")]
        Good,
        /// The disk has failed.
        Failed,
        /// It has no data directory.
        None,
    }
    /// The health of a voter.
    VoterCondition {
        /// Healthy: it is heard, and can vote.
        #[doc(alias = "Healthy")]
        Well,
        /// It is not heard.
        Silent,
        /// The node of this name has another storage id than the voter.
        DiskLost,
        /// It is heard, but it cannot store its hard state.
        DiskFailed,
    }
    /// The state of a lease.
    LeaseState {
        /// The node holds it.
        Granted,
        /// It expires soon, unless a majority is heard again.
        Endangered,
        /// A majority is heard again, so it is no longer endangered.
        Safe,
        /// It has expired, by the node's own clock.
        Expired,
        /// A view says that it is no longer this node's.
        Lost,
        /// It was released, and a view confirms that.
        Released,
        /// It cannot be granted.
        Denied,
    }
    /// Why a request was denied.
    DenialReason {
        /// There are too many leases.
        Full,
        /// An earlier incarnation of the node that wants to leave still owns a lease.
        #[doc(alias = "EarlierIncarnation")]
        EarlierLife,
        /// The list of voters is empty.
        Voters,
        /// These nodes are the voters already.
        Unchanged,
        /// The voters have changed in another way since.
        Overtaken,
        /// Some of the requested voters were absent for a minute.
        Lapsed,
    }
}

impl From<crate::Opinion> for Opinion {
    fn from(opinion: crate::Opinion) -> Self {
        match opinion {
            crate::Opinion::Trust => Self::Trust,
            crate::Opinion::Suspect => Self::Suspect,
            crate::Opinion::Unsure => Self::Unsure,
        }
    }
}

impl From<crate::core::types::opinion::SuspicionReason> for SuspicionReason {
    fn from(reason: crate::core::types::opinion::SuspicionReason) -> Self {
        match reason {
            crate::core::types::opinion::SuspicionReason::Silence => Self::Silence,
            crate::core::types::opinion::SuspicionReason::Refused => Self::Refused,
            crate::core::types::opinion::SuspicionReason::Exited => Self::Exited,
        }
    }
}

impl From<crate::Status> for Status {
    fn from(status: crate::Status) -> Self {
        match status {
            crate::Status::Running => Self::Running,
            crate::Status::Pausing { .. } => Self::Pausing,
            crate::Status::Left => Self::Left,
        }
    }
}

impl From<Refusal> for RefusalReason {
    fn from(refusal: Refusal) -> Self {
        match refusal {
            Refusal::Incarnation { .. } => Self::Incarnation,
            Refusal::NameConflict => Self::NameConflict,
            Refusal::Rewound { .. } => Self::Rewound,
            Refusal::BelowFloor { .. } => Self::BelowFloor,
            Refusal::Full => Self::Full,
            Refusal::OtherCluster { .. } => Self::OtherCluster,
        }
    }
}

impl Verdict {
    /// The word for a verdict, and the epoch of the view that decided it, if a view did.
    pub(super) fn of(verdict: crate::Verdict) -> (Self, Option<Epoch>) {
        match verdict {
            crate::Verdict::Alive => (Self::Alive, None),
            crate::Verdict::Suspended { epoch } => (Self::Suspended, Some(epoch)),
            crate::Verdict::Dead { epoch } => (Self::Dead, Some(epoch)),
            crate::Verdict::Left { epoch } => (Self::Left, Some(epoch)),
            crate::Verdict::Undecided => (Self::Undecided, None),
        }
    }
}

impl From<crate::Verdict> for Verdict {
    fn from(verdict: crate::Verdict) -> Self {
        Self::of(verdict).0
    }
}

impl From<crate::core::types::quorum_status::LeaseState> for LeaseState {
    fn from(state: crate::core::types::quorum_status::LeaseState) -> Self {
        match state {
            crate::core::types::quorum_status::LeaseState::Granted => Self::Granted,
            crate::core::types::quorum_status::LeaseState::Endangered { .. } => Self::Endangered,
            crate::core::types::quorum_status::LeaseState::Expired => Self::Expired,
            crate::core::types::quorum_status::LeaseState::Lost => Self::Lost,
            crate::core::types::quorum_status::LeaseState::Released => Self::Released,
            crate::core::types::quorum_status::LeaseState::Denied(_) => Self::Denied,
        }
    }
}

impl From<crate::core::types::quorum_status::QuorumStatus> for QuorumStatus {
    fn from(standing: crate::core::types::quorum_status::QuorumStatus) -> Self {
        match standing {
            crate::core::types::quorum_status::QuorumStatus::Unvoted => Self::Unvoted,
            crate::core::types::quorum_status::QuorumStatus::InQuorum => Self::InQuorum,
            crate::core::types::quorum_status::QuorumStatus::Isolated => Self::Isolated,
            crate::core::types::quorum_status::QuorumStatus::Evicted => Self::Evicted,
        }
    }
}

impl From<crate::core::quorum::StorageState> for Storage {
    fn from(storage: crate::core::quorum::StorageState) -> Self {
        match storage {
            crate::core::quorum::StorageState::Good => Self::Good,
            crate::core::quorum::StorageState::Failed => Self::Failed,
            crate::core::quorum::StorageState::None => Self::None,
        }
    }
}

impl From<crate::core::events::voter_health::VoterCondition> for VoterCondition {
    fn from(condition: crate::core::events::voter_health::VoterCondition) -> Self {
        match condition {
            crate::core::events::voter_health::VoterCondition::Well => Self::Well,
            crate::core::events::voter_health::VoterCondition::Silent => Self::Silent,
            crate::core::events::voter_health::VoterCondition::DiskLost => Self::DiskLost,
            crate::core::events::voter_health::VoterCondition::DiskFailed => Self::DiskFailed,
        }
    }
}

impl From<Denial> for DenialReason {
    fn from(denial: Denial) -> Self {
        match denial {
            Denial::Full => Self::Full,
            Denial::EarlierLife => Self::EarlierLife,
            Denial::Voters => Self::Voters,
            Denial::Unchanged => Self::Unchanged,
            Denial::Overtaken => Self::Overtaken,
            Denial::Lapsed => Self::Lapsed,
        }
    }
}
