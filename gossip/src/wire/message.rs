//! The messages that nodes send to each other.

use std::net::SocketAddr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::limits::{Age, Count, HeartbeatInterval, Micros, Padding, Tag};
use super::minor::Minor;
use crate::core::events::event::Refusal;
use crate::core::quorum::{Envelope, Epoch, Standing, VOTERS_MAX, VouchFor};
use crate::core::types::identity::{Incarnation, InstanceId, Key, Version};
use crate::core::types::opinion::Opinions;
use crate::core::types::record::Record;
use crate::wire::extensions::More;

/// What a datagram is about. The order of the variants is part of the wire format. New messages are kinds of [`More`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Head {
    /// To a neighbour, once an interval. Items: news.
    Heartbeat(Heartbeat),
    /// "This is me." The first item is the sender's record. The datagram is padded if it asks a stranger for an answer.
    Hello {
        /// Whether the sender asks for an answer.
        reply: bool,
    },
    /// The answer to a hello. The first item is the sender's record. Records of other nodes may follow.
    Welcome {
        /// The address from which the hello came, as the sender of this answer saw it.
        observed: SocketAddr,
    },
    /// The other answer to a hello, and the answer to a node that goes on after its end.
    Refused(Refusal),
    /// "You send me heartbeats, and I do not know you."
    Who,
    /// To a relay: "can you reach this member?"
    Probe {
        /// A number that the answer repeats.
        nonce: Tag,
        /// The member to reach.
        target: Key,
    },
    /// From the relay to the target.
    Ping {
        /// The number that the prober chose.
        nonce: Tag,
        /// The prober.
        origin: Key,
    },
    /// From the target back to the relay.
    Pong {
        /// The number that the prober chose.
        nonce: Tag,
        /// The prober.
        origin: Key,
    },
    /// From the relay back to the prober: "I can."
    Alive {
        /// The number that the prober chose.
        nonce: Tag,
        /// The life that answered.
        life: InstanceId,
    },
    /// Digests of all members, one for each bucket of keys, or of one bucket, one for each of its 64 parts.
    Summary {
        /// The bucket. None for the whole table.
        bucket: Option<Bucket>,
        /// 64 digests.
        sums: Sums,
    },
    /// All versions that the sender knows in a range of keys. Items: [`Item::Stamp`], sorted by key.
    Versions {
        /// The first key of the range.
        first: Key,
        /// The last key of the range.
        last: Key,
    },
    /// "Send me these." Items: [`Item::Want`].
    Want,
    /// What the receiver asked for or was found to lack, or urgent news. Items: records and opinions.
    Delta,
    /// "I leave." The only item is the sender's last record.
    Leave,
    /// "I know that you left."
    LeaveAck {
        /// The version of the leaving node's last record.
        version: Version,
    },
    /// A message about views, which a majority of voters decides.
    Quorum(Box<Envelope>),
}

/// A direct sign of life, addressed to one neighbour.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Heartbeat {
    /// Counts the sender's intervals in this life.
    pub seq: Count,
    /// When it was sent, on the sender's `boot` clock.
    pub sent: Micros,
    /// How long after this heartbeat the next one is due, unless it is [left out](super::Pace).
    pub interval: HeartbeatInterval,
    /// Acknowledges the newest heartbeat that the sender has from the receiver.
    pub ack: Option<Ack>,
    /// How many intervals ago the sender sent the newest heartbeat that, as far as it knows, the receiver has
    /// acknowledged. 65,535 stands for that many or more, and for "none yet".
    pub ack_lag: u16,
    /// Whether the sender counts itself as in quorum.
    pub standing: Standing,
    /// The newest view the sender has stored, if any.
    pub epoch: Option<Epoch>,
    /// Whether the sender only answers the receiver's heartbeats, and asks for none.
    pub returning: bool,
    /// A voter's promise to the receiver.
    pub voucher: Option<Voucher>,
    /// What need not be in every heartbeat.
    pub survey: Option<Survey>,
}

/// An acknowledgement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ack {
    /// The heartbeat that is acknowledged.
    pub seq: Count,
    /// How long the sender had had that heartbeat when it sent this acknowledgement, in microseconds, cut at the end of
    /// the range.
    pub held: u32,
}

/// A voter's promise: "I vouch for you for this long after I received your heartbeat, by my clock."
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Voucher {
    /// A fingerprint of the history, the voter's life and the receiver's life.
    pub bond: Key,
    /// The epoch of the electorate in the view that the voter has stored.
    pub electorate: Epoch,
    /// How long the promise lasts, from the receipt of the heartbeat that is acknowledged beside it.
    pub length: VouchFor,
}

/// Facts that change slowly, sent once in four intervals.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Survey {
    /// A digest of all that the sender knows about the members.
    pub digest: Tag,
    /// The sender's wall clock, in microseconds since the Unix epoch. It may be wrong by any amount.
    pub wall: Option<u64>,
    /// How recently the voters are known to have been alive. Sent only beyond a full mesh, by nodes that have a view.
    pub contact: Option<Contact>,
}

/// How long ago, at most, each voter of an electorate was alive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    /// The electorate, named by the epoch since which it has been in force.
    pub electorate: Epoch,
    /// In the order of the voters' storage ids. Unknown beyond the last voter.
    pub ages: [Age; VOTERS_MAX],
}

/// One of 64 parts of the key space, by the top six bits of a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "u8", into = "u8")]
pub struct Bucket(u8);

impl Bucket {
    /// The bucket with this number, modulo 64.
    pub fn of(index: usize) -> Self {
        Self((index % 64) as u8)
    }

    /// Its number, below 64.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

impl TryFrom<u8> for Bucket {
    type Error = &'static str;

    fn try_from(index: u8) -> Result<Self, Self::Error> {
        if index < 64 { Ok(Self(index)) } else { Err("bucket above 63") }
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
    // Two halves, because serde supports arrays of up to 32 elements only. Boxed, because otherwise every head would
    // take as much memory as this one.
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

/// What follows a head.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Item {
    /// A node's record.
    Record(Arc<Record>),
    /// An observer's opinions.
    Opinions(Arc<Opinions>),
    /// Which versions of a member the sender has.
    Stamp(Stamp),
    /// A member whose record and opinions the sender asks for.
    Want(Key),
    /// Bytes without meaning.
    Padding(Padding),
    /// What was added to the wire later. It may follow any head.
    More(More),
}

impl Item {
    /// The first minor version that can read this kind of item.
    pub(super) fn since(&self) -> Minor {
        match self {
            Self::More(_) => Minor::MORE,
            Self::Record(_) | Self::Opinions(_) | Self::Stamp(_) | Self::Want(_) | Self::Padding(_) => {
                Minor::FIRST
            }
        }
    }
}

/// The versions that a node has of one member's record and opinions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stamp {
    /// Which member.
    pub key: Key,
    /// The version of its record.
    pub record: (Incarnation, Version),
    /// The version of its opinions, if it has published any.
    pub opinions: Option<(Incarnation, Version)>,
}

impl Head {
    /// Whether an item may follow this head.
    pub(super) fn takes(&self, item: &Item) -> bool {
        if matches!(item, Item::More(_)) {
            return true;
        }
        match self {
            Self::Heartbeat(_) | Self::Delta => matches!(item, Item::Record(_) | Item::Opinions(_)),
            Self::Hello { .. } => matches!(item, Item::Record(_) | Item::Padding(_)),
            Self::Welcome { .. } | Self::Leave => matches!(item, Item::Record(_)),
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
