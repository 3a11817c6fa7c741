//! A member's record and metadata. Only the owner writes its record; other nodes forward it
//! unchanged.

use std::net::SocketAddr;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::identity::{Identity, Incarnation, Version};
use super::metadata::Metadata;

/// A node's identity, address, status and metadata.
///
/// Of two records with the same name, the one with the higher (incarnation, version) is newer. No
/// clock is involved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    /// The identity of the owner.
    pub identity: Identity,
    /// Counts the owner's changes in this incarnation.
    pub version: Version,
    /// The address at which the owner receives datagrams.
    pub addr: SocketAddr,
    /// Whether the owner is running, is pausing or has left.
    pub status: Status,
    /// The application's key/value pairs.
    pub metadata: Metadata,
}

impl Record {
    /// The sort key for records with the same name: a higher stamp is newer.
    pub fn stamp(&self) -> (Incarnation, Version) {
        (self.identity.incarnation, self.version)
    }
}

/// The status that a node announces in its record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Status {
    /// The node is running normally.
    Running,
    /// The node has announced a pause. Observers do not suspect it until `max` has passed.
    Pausing {
        /// The maximum length of the pause. Each observer counts from the moment it learns of the
        /// pause.
        max: Pause,
    },
    /// The node has left gracefully. This is the last record of the incarnation.
    Left,
}

/// The announced length of a pause: 1 ms to 1 h, in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub struct Pause(u32);

impl Pause {
    /// One hour, the highest `pause_max`. No observer would tolerate a longer pause.
    const MILLIS_MAX: u32 = 3_600_000;

    /// Rounds up to milliseconds and clamps to the range.
    pub fn clamped(length: Duration) -> Self {
        let ms = length.as_micros().div_ceil(1000).clamp(1, u128::from(Self::MILLIS_MAX));
        // The clamp keeps it far below u32::MAX.
        Self(ms as u32)
    }

    /// As a duration.
    pub fn get(self) -> Duration {
        Duration::from_millis(u64::from(self.0))
    }
}

impl TryFrom<u32> for Pause {
    type Error = &'static str;

    fn try_from(ms: u32) -> Result<Self, Self::Error> {
        if (1..=Self::MILLIS_MAX).contains(&ms) {
            Ok(Self(ms))
        } else {
            Err("pause outside 1 ms to 1 h")
        }
    }
}

impl From<Pause> for u32 {
    fn from(pause: Pause) -> u32 {
        pause.0
    }
}
