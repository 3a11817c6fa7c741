//! The messages that nodes send to each other.

use std::net::SocketAddr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::heartbeat::Heartbeat;
use super::membership::Refusal;
use crate::codec::bounded::{Padding, Tag};
use crate::core::exports::Envelope;
use crate::core::types::identity::{Incarnation, InstanceId, Key, Version};
use crate::core::types::opinion::Opinions;
use crate::core::types::record::Record;
use crate::wire::extensions::Extension;

/// The message in a datagram. The order of the variants is part of the wire format. New messages
/// are kinds of [`Extension`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Head {
    /// Sent to a neighbour once per interval. Items: piggybacked updates.
    Heartbeat(Heartbeat),
    /// A join request. The first item is the sender's record. It is padded if it asks an unknown
    /// node for a reply.
    JoinRequest {
        /// Whether the sender asks for a reply.
        reply: bool,
    },
    /// The reply to a join request. The first item is the sender's record. Records of other nodes
    /// may follow.
    JoinReply {
        /// The source address of the join request, as the sender of this reply saw it.
        observed: SocketAddr,
    },
    /// The refusal of a join request, or of a message from an incarnation that has ended.
    Refused(Refusal),
    /// Asks the unknown sender of a heartbeat for its identity.
    Who,
    /// An indirect probe (SWIM's ping-req): asks a relay to ping a member.
    Probe {
        /// A number that the reply repeats.
        nonce: Tag,
        /// The member to ping.
        target: Key,
    },
    /// A ping from the relay to the target.
    Ping {
        /// The number that the prober chose.
        nonce: Tag,
        /// The prober.
        origin: Key,
    },
    /// The target's reply to the relay.
    Pong {
        /// The number that the prober chose.
        nonce: Tag,
        /// The prober.
        origin: Key,
    },
    /// The relay's report to the prober that the target replied.
    Alive {
        /// The number that the prober chose.
        nonce: Tag,
        /// The instance id of the target that replied.
        instance_id: InstanceId,
    },
    /// Anti-entropy: the digests of the 64 buckets of the member table, or of the 64 parts of one
    /// bucket.
    Summary {
        /// The bucket, or `None` for the whole table.
        bucket: Option<Bucket>,
        /// 64 digests.
        sums: Sums,
    },
    /// Anti-entropy: all versions that the sender has in a range of keys. Items: [`Item::Stamp`],
    /// sorted by key.
    Versions {
        /// The first key of the range.
        first: Key,
        /// The last key of the range.
        last: Key,
    },
    /// Anti-entropy: a request for records and opinions. Items: [`Item::Want`].
    Want,
    /// Records and opinions that the receiver requested or lacks, or urgent updates.
    Delta,
    /// A leave notice. The only item is the sender's last record.
    Leave,
    /// The acknowledgement of a leave notice.
    LeaveAck {
        /// The version of the leaving node's last record.
        version: Version,
    },
    /// A message about views, which a majority of voters decides.
    Quorum(Box<Envelope>),
}

/// One of 64 parts of the key space, by the top six bits of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "u8", into = "u8")]
pub struct Bucket(u8);

impl Bucket {
    /// The digests of this many buckets take 256 bytes, and two levels of them leave about four
    /// members in each part of a table of the default `members_max`.
    const COUNT: u8 = 64;

    /// The bucket with this number, modulo 64.
    pub fn of(index: usize) -> Self {
        Self((index % usize::from(Self::COUNT)) as u8)
    }

    /// Its number, below 64.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl TryFrom<u8> for Bucket {
    type Error = &'static str;

    fn try_from(index: u8) -> Result<Self, Self::Error> {
        if index < Self::COUNT { Ok(Self(index)) } else { Err("bucket above 63") }
    }
}

impl From<Bucket> for u8 {
    fn from(bucket: Bucket) -> u8 {
        bucket.0
    }
}

/// 64 digests of four bytes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sums {
    // Two halves, because serde supports arrays only up to 32 elements. Boxed to keep `Head` small.
    halves: Box<[[Tag; 32]; 2]>,
}

impl Sums {
    /// From one digest per bucket.
    pub fn from_fn(mut digest: impl FnMut(usize) -> u32) -> Self {
        let mut halves = Box::new([[Tag(0); 32]; 2]);
        for (h, half) in halves.iter_mut().enumerate() {
            for (i, tag) in half.iter_mut().enumerate() {
                *tag = Tag(digest(32 * h + i));
            }
        }
        Self { halves }
    }

    /// The digests in order.
    pub fn iter(&self) -> impl Iterator<Item = u32> {
        self.halves.as_flattened().iter().map(|tag| tag.0)
    }
}

/// An entry that follows the head of a datagram.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Item {
    /// A node's record.
    Record(Arc<Record>),
    /// An observer's opinions.
    Opinions(Arc<Opinions>),
    /// Which versions of a member the sender has.
    Stamp(Stamp),
    /// A member whose record and opinions the sender requests.
    Want(Key),
    /// Zero bytes that lengthen a join request.
    Padding(Padding),
    /// An extension item. It may follow any head.
    Extension(Extension),
}

/// The versions that a node has of one member's record and opinions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp {
    /// The member.
    pub key: Key,
    /// The version of its record.
    pub record: (Incarnation, Version),
    /// The version of its opinions, if it has published any.
    pub opinions: Option<(Incarnation, Version)>,
}

impl Head {
    /// Whether an item may follow this head.
    pub(super) fn takes(&self, item: &Item) -> bool {
        if matches!(item, Item::Extension(_)) {
            return true;
        }
        match self {
            Self::Heartbeat(_) | Self::Delta => matches!(item, Item::Record(_) | Item::Opinions(_)),
            Self::JoinRequest { .. } => matches!(item, Item::Record(_) | Item::Padding(_)),
            Self::JoinReply { .. } | Self::Leave => matches!(item, Item::Record(_)),
            Self::Versions { .. } => matches!(item, Item::Stamp(_)),
            Self::Want => matches!(item, Item::Want(_)),
            Self::Refused(_)
            | Self::Who
            | Self::Probe { .. }
            | Self::Ping { .. }
            | Self::Pong { .. }
            | Self::Alive { .. }
            | Self::Summary { .. }
            | Self::LeaveAck { .. }
            | Self::Quorum(_) => false,
        }
    }
}
