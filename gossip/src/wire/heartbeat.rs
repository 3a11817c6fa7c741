//! The fields of a heartbeat.
//!
//! [`Heartbeat`] itself never grows. A new field is a type like [`Pace`] here, with a variant of
//! [`Extension`](super::Extension) that carries it.

use serde::{Deserialize, Serialize};

use crate::codec::bounded::{Age, Count, HeartbeatInterval, Micros, Tag};
use crate::core::types::identity::Key;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::{Epoch, LeaseLength, VOTERS_MAX};

/// A heartbeat to one neighbour.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Heartbeat {
    /// The sequence number, which counts the sender's intervals in this incarnation.
    pub seq: Count,
    /// When it was sent, on the sender's `boot` clock.
    pub sent: Micros,
    /// The time until the next heartbeat is due, unless that is [skipped](super::Pace).
    pub interval: HeartbeatInterval,
    /// Acknowledges the newest heartbeat that the sender has from the receiver.
    pub ack: Option<Ack>,
    /// How many intervals ago the sender sent the newest heartbeat that it knows the receiver has
    /// acknowledged. 65,535 means that many or more, or none yet.
    pub ack_lag: u16,
    /// The sender's quorum status.
    pub quorum_status: QuorumStatus,
    /// The epoch of the sender's stored view, if any.
    pub epoch: Option<Epoch>,
    /// Whether the sender only answers the receiver's heartbeats, and requests none.
    pub returning: bool,
    /// A voter's voucher for the receiver.
    pub voucher: Option<Voucher>,
    /// Data that only some heartbeats carry.
    pub survey: Option<Survey>,
}

/// The acknowledgement of a heartbeat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ack {
    /// The heartbeat that is acknowledged.
    pub seq: Count,
    /// The time between the receipt of that heartbeat and this acknowledgement, in microseconds,
    /// saturating.
    pub held: u32,
}

/// A liveness lease that a voter gives to the receiver, timed on the voter's clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Voucher {
    /// A hash of the cluster id and the instance ids of the voter and the receiver.
    pub bond: Key,
    /// The voter configuration in the voter's stored view, by its epoch.
    pub voter_config: Epoch,
    /// The lease length, counted from the receipt of the heartbeat that the same message
    /// acknowledges.
    pub length: LeaseLength,
}

/// Slowly changing data, sent once in four intervals.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Survey {
    /// The digest of the sender's member table.
    pub digest: Tag,
    /// The sender's wall clock, in microseconds since the Unix epoch. It may be wrong by any
    /// amount.
    pub wall: Option<u64>,
    /// How recently the voters are known to have been alive. Sent only beyond a full mesh, by nodes
    /// that have a view.
    pub contact: Option<Contact>,
}

/// An upper bound for each voter on the time since it was last known to be alive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    /// The voter configuration, by the epoch at which it began.
    pub voter_config: Epoch,
    /// In the order of the voters' storage ids. Unknown beyond the last voter.
    pub ages: [Age; VOTERS_MAX],
}

/// The sender's bounds on the cluster time at which it encoded the heartbeat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Time {
    /// The lower bound, in microseconds since the Unix epoch.
    pub earliest: i64,
    /// The distance from `earliest` to the upper bound, in microseconds.
    pub width: u32,
    /// The age of the newest readings of the voters' clocks.
    pub age: Age,
}

impl Time {
    pub(super) const KIND: u16 = 3;
    const LEN: usize = 13;

    pub(super) fn to_bytes(self) -> [u8; Self::LEN] {
        let mut bytes = [0; Self::LEN];
        bytes[..8].copy_from_slice(&self.earliest.to_le_bytes());
        bytes[8..12].copy_from_slice(&self.width.to_le_bytes());
        bytes[12] = self.age.to_byte();
        bytes
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let (earliest, rest) = bytes.split_first_chunk()?;
        let (width, rest) = rest.split_first_chunk()?;
        Some(Self {
            earliest: i64::from_le_bytes(*earliest),
            width: u32::from_le_bytes(*width),
            age: Age::of_byte(*rest.first()?),
        })
    }
}

/// The reduced heartbeat rate between two neighbours. A node that omits this item sends and
/// receives every heartbeat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pace {
    skips: u8,
    spares: u8,
}

impl Pace {
    pub(super) const KIND: u16 = 4;
    /// The most heartbeats that may be skipped in a row, because every fourth carries a survey.
    pub const SKIPS_MAX: u8 = crate::codec::limits::SKIPS_MAX;

    /// Clamps both numbers to [`SKIPS_MAX`](Self::SKIPS_MAX).
    pub fn new(skips: u8, spares: u8) -> Self {
        Self { skips: skips.min(Self::SKIPS_MAX), spares: spares.min(Self::SKIPS_MAX) }
    }

    /// How many heartbeats the sender skips after this one, at most.
    pub fn skips(self) -> u8 {
        self.skips
    }

    /// How many heartbeats in a row the receiver may skip.
    pub fn spares(self) -> u8 {
        self.spares
    }

    pub(super) fn to_bytes(self) -> [u8; 1] {
        [self.spares << 4 | self.skips]
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let byte = bytes.first()?;
        // Larger numbers are clamped and not rejected, so that the heartbeat is not lost with them.
        Some(Self::new(byte & 0x0f, byte >> 4))
    }
}

/// The hash of the sender's stored view, whose epoch is in the heartbeat. Two nodes with different
/// hashes for one epoch have different histories.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ViewHash {
    /// The lower half of the hash, without its lowest bit.
    hash: u32,
    /// Whether the sender has found that its history is not that of the receiver, or not that of
    /// most voters.
    pub differs: bool,
}

impl ViewHash {
    pub(super) const KIND: u16 = 8;

    /// The flag takes the place of the hash's lowest bit.
    pub fn new(hash: u64, differs: bool) -> Self {
        Self { hash: hash as u32 & !1, differs }
    }

    /// Whether this stands for a view with this hash.
    pub fn matches(self, hash: u64) -> bool {
        self == Self::new(hash, self.differs)
    }

    pub(super) fn to_bytes(self) -> [u8; 4] {
        (self.hash | u32::from(self.differs)).to_le_bytes()
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let word = u32::from_le_bytes(*bytes.first_chunk()?);
        Some(Self::new(word.into(), word & 1 == 1))
    }
}
