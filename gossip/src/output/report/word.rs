//! The words that lines use where only a few values are possible.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::core::events::event::Refusal;
use crate::core::events::voter_health;
use crate::core::exports::StorageState;
use crate::core::types::{health, opinion, quorum_status, suspicion_level};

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

/// The pattern of a variant, which has the name of its word unless another is given.
macro_rules! variant {
    ($source:ident, $word:ident) => {
        $source::$word { .. }
    };
    ($source:ident, $word:ident, $variant:ident) => {
        $source::$variant { .. }
    };
}

/// Defines one word for each variant of an enum of the library, and the conversion, which leaves
/// out the variant's fields. A variant without a word does not compile.
macro_rules! words_for_variants {
    (
        $($(#[$about:meta])* $name:ident from $source:ty {
            $($(#[$meaning:meta])* $word:ident $(from $variant:ident)?,)*
        })*
    ) => {$(
        words! { $(#[$about])* $name { $($(#[$meaning])* $word,)* } }

        impl From<$source> for $name {
            fn from(value: $source) -> Self {
                type Source = $source;
                match value {
                    $(variant!(Source, $word $(, $variant)?) => Self::$word,)*
                }
            }
        }
    )*};
}

words_for_variants! {
    /// An observer's opinion of a node.
    Opinion from crate::Opinion {
        /// The node's heartbeats arrive.
        Trust,
        /// The node has been silent for too long.
        Suspect,
        /// The node is not heard, but the observer cannot conclude that it has failed.
        Unsure,
    }
    /// Why an observer suspects a node.
    SuspicionReason from opinion::SuspicionReason {
        /// The node has been silent for too long.
        Silence,
        /// Datagrams for the node are refused with ICMP "port unreachable".
        Refused,
        /// The node's host has reported that its process has ended.
        Exited,
    }
    /// Where a suspicion level comes from.
    LevelSource from suspicion_level::LevelSource {
        /// The node's own detector has measured it.
        Detector,
        /// It follows from what other nodes report.
        Reports,
        /// It has risen with the time since it reached the threshold.
        Extrapolated,
    }
    /// Whether a member can receive requests, or else why not.
    Health from health::Health {
        /// Nothing speaks against it.
        Healthy,
        /// The node may be cut off itself.
        Unknown,
        /// It has announced a pause.
        Pausing,
        /// It reaches most members only through others.
        PartiallyConnected,
        /// It has yet to answer.
        Unconfirmed,
        /// Two observers suspect it.
        Accused,
        /// The node suspects it.
        Suspected,
        /// The voters have suspended it.
        Suspended,
        /// It is across a partial partition.
        Partitioned,
        /// It answers no probe.
        Unreachable,
        /// The voters have declared it dead.
        Dead,
        /// The voters have recorded its leave.
        Left,
    }
    /// The status in a node's record.
    Status from crate::Status {
        /// The node is working.
        Running,
        /// The node has announced that it will be silent for a while.
        Pausing,
        /// The node has left.
        Left,
    }
    /// Why a join request was refused.
    RefusalReason from Refusal {
        /// Others know the name in a higher incarnation.
        Incarnation,
        /// Another live process has the name.
        NameConflict,
        /// Rolled-back storage: the data directory was copied, or restored from a backup.
        Rewound from RolledBack,
        /// The low-water mark of the tombstones is not below the incarnation, and the name is
        /// unknown.
        BelowFloor from BelowLowWaterMark,
        /// The refusing node has no room for another member.
        Full,
        /// The two nodes have different cluster ids.
        OtherCluster,
    }
    /// The decided status of a node, or the local assessment if nothing is decided.
    Verdict from crate::Verdict {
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
    QuorumStatus from quorum_status::QuorumStatus {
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
    Storage from StorageState {
        /// It can.
        #[serde(rename = "ok")]
        Good,
        /// The disk has failed.
        Failed,
        /// It has no data directory.
        None,
    }
    /// The health of a voter.
    VoterCondition from voter_health::VoterCondition {
        /// Healthy: it is heard, and can vote.
        Well from Healthy,
        /// It is not heard.
        Silent,
        /// The node of this name has another storage id than the voter.
        DiskLost,
        /// It is heard, but it cannot store its hard state.
        DiskFailed,
        /// The voter has another history of decisions, because a voter was restored from a backup.
        OtherHistory,
    }
    /// Why a request was denied.
    DenialReason from quorum_status::Denial {
        /// There are too many leases.
        Full,
        /// An earlier incarnation of the node that wants to leave still owns a lease.
        EarlierLife from EarlierIncarnation,
        /// The list of voters is empty.
        Voters,
        /// These nodes are the voters already.
        Unchanged,
        /// The voters have changed in another way since.
        Overtaken,
        /// Some of the requested voters were absent for a minute.
        Lapsed,
        /// The lease length is more than a tenth of a voter's grace period.
        ShortGrace,
    }
}

// `Safe` stands for an event of its own, so these words are not those of one enum.
words! {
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
}

impl From<quorum_status::LeaseState> for LeaseState {
    fn from(state: quorum_status::LeaseState) -> Self {
        match state {
            quorum_status::LeaseState::Granted => Self::Granted,
            quorum_status::LeaseState::Endangered { .. } => Self::Endangered,
            quorum_status::LeaseState::Expired => Self::Expired,
            quorum_status::LeaseState::Lost => Self::Lost,
            quorum_status::LeaseState::Released => Self::Released,
            quorum_status::LeaseState::Denied(_) => Self::Denied,
        }
    }
}
