//! The lease length, whose encoding also carries the cluster version.

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};
use std::time::Duration;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use crate::codec::Minor;

/// The lease length, L_v, for which a voucher lasts: 50 ms to 10 min, in milliseconds.
///
/// It also carries the cluster version ([`View::cluster_version`](super::View::cluster_version)).
/// Views and deltas cannot gain a field for that, because programs construct and match them
/// exhaustively. Comparisons ignore the version.
///
/// Both are encoded in one number: the length in the lower 24 bits, and the version in the upper 8.
/// At version 0 the number is just the length, and a node that predates cluster versions rejects
/// any other version as out of range.
#[derive(Debug, Clone, Copy)]
pub struct LeaseLength {
    ms: u32,
    /// The cluster version. The name shows in the `Debug` output of every view.
    level: Minor,
}

impl LeaseLength {
    /// The shortest length: five of the shortest heartbeat intervals, so that a lost heartbeat does
    /// not end a lease.
    pub const MIN: Duration = Duration::from_millis(50);
    /// The longest length. It bounds how long a failover, and a voter's wait after a restart, can
    /// take.
    pub const MAX: Duration = Duration::from_secs(600);

    /// The longest length needs 20 bits. This leaves a whole byte for the version, and is part of
    /// the wire format.
    const LENGTH_BITS: u32 = 24;

    /// Creates a lease length in whole milliseconds, clamped to the valid range.
    pub fn clamped(length: Duration) -> Self {
        // The clamp keeps it below u32::MAX.
        Self { ms: length.clamp(Self::MIN, Self::MAX).as_millis() as u32, level: Minor::FIRST }
    }

    /// This length as a duration.
    pub fn get(self) -> Duration {
        Duration::from_millis(u64::from(self.ms))
    }

    /// The cluster version.
    pub(crate) fn cluster_version(self) -> Minor {
        self.level
    }

    /// The same length with another cluster version.
    #[must_use]
    pub(crate) fn at(self, version: Minor) -> Self {
        Self { level: version, ..self }
    }
}

impl PartialEq for LeaseLength {
    fn eq(&self, other: &Self) -> bool {
        self.ms == other.ms
    }
}

impl Eq for LeaseLength {}

impl PartialOrd for LeaseLength {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for LeaseLength {
    fn cmp(&self, other: &Self) -> Ordering {
        self.ms.cmp(&other.ms)
    }
}

impl Hash for LeaseLength {
    fn hash<H: Hasher>(&self, into: &mut H) {
        self.ms.hash(into);
    }
}

impl TryFrom<u32> for LeaseLength {
    type Error = &'static str;

    fn try_from(ms: u32) -> Result<Self, Self::Error> {
        let length = Duration::from_millis(u64::from(ms));
        if (Self::MIN..=Self::MAX).contains(&length) {
            Ok(Self::clamped(length))
        } else {
            Err("lease length outside 50 ms to 10 min")
        }
    }
}

/// The length in milliseconds.
impl From<LeaseLength> for u32 {
    fn from(length: LeaseLength) -> u32 {
        length.ms
    }
}

impl Serialize for LeaseLength {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        (self.ms | u32::from(self.level.get()) << Self::LENGTH_BITS).serialize(to)
    }
}

impl<'de> Deserialize<'de> for LeaseLength {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let encoded = u32::deserialize(from)?;
        let length =
            Self::try_from(encoded & ((1 << Self::LENGTH_BITS) - 1)).map_err(de::Error::custom)?;
        match u8::try_from(encoded >> Self::LENGTH_BITS).ok().and_then(Minor::new) {
            Some(version) => Ok(length.at(version)),
            None => Err(de::Error::custom("cluster version above 15")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::{pack, unpack};

    #[test]
    fn version_0_encodes_as_a_plain_length_and_higher_versions_are_distinguishable() {
        let second = LeaseLength::clamped(Duration::from_secs(1));
        assert_eq!(pack(&second), pack(&1000_u32));
        let raised = second.at(Minor::CLUSTER_VERSION);
        assert_eq!(pack(&raised), pack(&(1000 | 2_u32 << 24)));
        assert!(
            LeaseLength::try_from(1000 | 1 << 24).is_err(),
            "a node without cluster versions rejects it"
        );

        let read: LeaseLength = unpack(&pack(&raised)).expect("it is read");
        assert_eq!(
            (read, read.cluster_version(), u32::from(read)),
            (second, Minor::CLUSTER_VERSION, 1000)
        );
        for wrong in [0_u32, 49, 600_001, 1 << 24, 1000 | 16 << 24] {
            assert!(unpack::<LeaseLength>(&pack(&wrong)).is_err(), "{wrong:#x}");
        }
    }
}
