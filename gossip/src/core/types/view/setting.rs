//! The settings that the voters decide, and the one number in which both are encoded.

use serde::{Deserialize, Serialize};

use super::lease_length::LeaseLength;
use crate::codec::Minor;

/// A change of one of the settings in a view.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(from = "LengthAndVersion", into = "LengthAndVersion")]
pub enum Setting {
    /// Sets the lease length for new vouchers.
    LeaseLength(LeaseLength),
    /// Raises the cluster version.
    ClusterVersion {
        /// The new version, which is above [`Minor::FIRST`].
        version: Minor,
        /// The lease length at the time of the request. The encoding needs one, but it has no
        /// effect, so that an upgrade cannot undo a change of the length.
        length: LeaseLength,
    },
}

impl Setting {
    /// The cluster version to which this raises the cluster, if it does.
    pub(crate) fn raises_to(self) -> Option<Minor> {
        match self {
            Self::LeaseLength(_) => None,
            Self::ClusterVersion { version, .. } => Some(version),
        }
    }
}

/// A lease length in the lower 24 bits of a number, and a cluster version in the upper 8. Views,
/// deltas and requests are stored and sent like that.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub(super) struct LengthAndVersion(pub(super) LeaseLength, pub(super) Minor);

const LENGTH_BITS: u32 = 24;

impl TryFrom<u32> for LengthAndVersion {
    type Error = &'static str;

    fn try_from(encoded: u32) -> Result<Self, Self::Error> {
        let length = LeaseLength::try_from(encoded & ((1 << LENGTH_BITS) - 1))?;
        let version = Minor::new((encoded >> LENGTH_BITS) as u8);
        Ok(Self(length, version.ok_or("cluster version above 15")?))
    }
}

impl From<LengthAndVersion> for u32 {
    fn from(LengthAndVersion(length, version): LengthAndVersion) -> u32 {
        u32::from(length) | u32::from(version.get()) << LENGTH_BITS
    }
}

impl From<LengthAndVersion> for Setting {
    fn from(LengthAndVersion(length, version): LengthAndVersion) -> Self {
        match version {
            Minor::FIRST => Self::LeaseLength(length),
            _ => Self::ClusterVersion { version, length },
        }
    }
}

impl From<Setting> for LengthAndVersion {
    fn from(setting: Setting) -> Self {
        match setting {
            Setting::LeaseLength(length) => Self(length, Minor::FIRST),
            Setting::ClusterVersion { version, length } => Self(length, version),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::codec::{pack, unpack};

    #[test]
    fn both_settings_are_encoded_in_one_number() {
        let length = LeaseLength::clamped(Duration::from_secs(1));
        let raise = Setting::ClusterVersion { version: Minor::CLUSTER_VERSION, length };
        for (setting, number) in [(Setting::LeaseLength(length), 1000), (raise, 1000 | 2_u32 << 24)]
        {
            assert_eq!(pack(&setting), pack(&number));
            assert_eq!(unpack(&pack(&number)), Ok(setting));
        }
        for wrong in [0_u32, 49, 600_001, 1 << 24, 1000 | 16 << 24] {
            assert!(unpack::<Setting>(&pack(&wrong)).is_err(), "{wrong:#x}");
        }
    }
}
