//! Refusals of join requests, and the kinds of [`Extension`](super::Extension) that minor version 2
//! adds for membership.

use serde::{Deserialize, Serialize};

use crate::core::types::identity::{Incarnation, Key};
use crate::core::types::view::ClusterId;

/// The sender's report on one member. The receiver treats it as a reason to probe the member, not
/// as a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reachability {
    /// The member.
    pub key: Key,
    /// Its incarnation.
    pub incarnation: Incarnation,
    /// The reported state.
    pub reach: Reach,
}

/// The state of a member in a [`Reachability`] report.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reach {
    /// The member was unreachable, and answers again.
    Reachable = 0,
    /// The member answers no probe.
    Unreachable = 1,
    /// The member is unreachable, and an operator has asked to forget it.
    Forgotten = 2,
}

impl Reachability {
    pub(super) const KIND: u16 = 5;

    pub(super) fn to_bytes(self) -> [u8; 17] {
        // The first 16 bytes are overwritten, so only the last keeps the state.
        let mut bytes = [self.reach as u8; 17];
        bytes[..8].copy_from_slice(&self.key.0.to_le_bytes());
        bytes[8..16].copy_from_slice(&self.incarnation.get().to_le_bytes());
        bytes
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let (key, rest) = bytes.split_first_chunk()?;
        let (incarnation, rest) = rest.split_first_chunk()?;
        Some(Self {
            key: Key(u64::from_le_bytes(*key)),
            incarnation: Incarnation::try_from(u64::from_le_bytes(*incarnation)).ok()?,
            reach: *[Reach::Reachable, Reach::Unreachable, Reach::Forgotten]
                .get(usize::from(*rest.first()?))?,
        })
    }
}

/// The expectations of a join request's sender. They let a node that has inherited the address of
/// another cluster's member see that the request is not meant for it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Caller {
    /// Whether the sender already belongs to a cluster.
    pub joined: bool,
    /// The member that the sender expects at this address. `None` if the address is a seed's, or
    /// any member will do.
    pub addressee: Option<Key>,
}

impl Caller {
    pub(super) const KIND: u16 = 6;

    pub(super) fn to_bytes(self) -> [u8; 9] {
        // The first eight bytes are overwritten, so only the last keeps the flags.
        let mut bytes = [u8::from(self.joined) | u8::from(self.addressee.is_some()) << 1; 9];
        bytes[..8].copy_from_slice(&self.addressee.map_or(0, |key| key.0).to_le_bytes());
        bytes
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let (key, rest) = bytes.split_first_chunk()?;
        let flags = rest.first()?;
        Some(Self {
            joined: flags & 1 != 0,
            addressee: (flags & 2 != 0).then(|| Key(u64::from_le_bytes(*key))),
        })
    }
}

/// Why a node is refused as a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Refusal {
    /// This name has already been used with the same or a higher incarnation. Restart above
    /// `highest`.
    Incarnation {
        /// The highest known incarnation of this name.
        highest: Incarnation,
    },
    /// Another live process has this name and incarnation.
    NameConflict,
    /// The refusing node's member table has reached its configured limit.
    Full,
    /// Rolled-back storage: the data directory is a copy or a restored backup (rule I3 of
    /// `docs/design/protocol.md`).
    ///
    /// It lacks the promises made up to incarnation `highest`, so the current incarnation has ended
    /// and neither votes nor vouches. Restart above `highest` with a new storage id. To vote again,
    /// the node must be made a voter again.
    #[serde(rename = "Rewound")]
    RolledBack {
        /// The highest known incarnation with this storage id.
        highest: Incarnation,
    },
    /// Below the low-water mark: the name is unknown, and the incarnation is not above that mark of
    /// the tombstones. The tombstone table has overflowed, so every such node counts as dead.
    /// Restart above `highest`.
    #[serde(rename = "BelowFloor")]
    BelowLowWaterMark {
        /// The low-water mark: the highest incarnation dropped from the tombstone table.
        highest: Incarnation,
    },
    /// The two nodes have different cluster ids: two clusters share a name, or a cluster was
    /// bootstrapped again while some nodes kept running. Both nodes report this.
    OtherCluster {
        /// The cluster id of the other node.
        #[serde(rename = "genesis")]
        cluster_id: ClusterId,
    },
}

impl Refusal {
    /// The incarnation above which the node must restart, if the refusal asks for that.
    pub fn highest(&self) -> Option<Incarnation> {
        match self {
            Self::Incarnation { highest }
            | Self::RolledBack { highest }
            | Self::BelowLowWaterMark { highest } => Some(*highest),
            Self::NameConflict | Self::Full | Self::OtherCluster { .. } => None,
        }
    }
}
