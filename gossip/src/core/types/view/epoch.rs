//! Epochs, which number the views, and the cluster id.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::input_error::IdError;

/// The number of a view. The first view has epoch 0, and each delta adds one.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize,
)]
#[serde(try_from = "u64", into = "u64")]
pub struct Epoch(u64);

impl Epoch {
    /// The epoch of the first view.
    pub const FIRST: Self = Self(0);
    /// The largest epoch that a node accepts. It is far above the Unix time in milliseconds, to
    /// which a takeover jumps, and far below where arithmetic on epochs could overflow.
    pub const MAX: Self = Self(1 << 48);

    /// The lowest epoch that a takeover gives a view. It is the Unix time in milliseconds in 2004,
    /// so a wall clock gives more. Voters with disks count from zero, and would need 35 years at a
    /// thousand decisions a second to reach it.
    pub(crate) const TAKEOVER_MIN: Self = Self(1 << 40);

    /// Whether a view of this epoch was decided in a store, and not by voters with disks.
    pub(crate) fn is_from_store(self) -> bool {
        self >= Self::TAKEOVER_MIN
    }

    /// This epoch as a number.
    pub const fn get(self) -> u64 {
        self.0
    }

    /// The next epoch. It saturates at [`Self::MAX`], which no correct cluster reaches.
    #[must_use]
    pub fn next(self) -> Self {
        Self((self.0 + 1).min(Self::MAX.0))
    }
}

impl TryFrom<u64> for Epoch {
    type Error = &'static str;

    fn try_from(value: u64) -> Result<Self, Self::Error> {
        if value <= Self::MAX.0 { Ok(Self(value)) } else { Err("epoch above 2^48") }
    }
}

impl From<Epoch> for u64 {
    fn from(epoch: Epoch) -> u64 {
        epoch.0
    }
}

/// Converts the token of a lease to the type that a fencing gate checks.
#[cfg(feature = "fencing")]
impl From<Epoch> for fencing_gate::Token {
    fn from(epoch: Epoch) -> Self {
        Self::new(epoch.0)
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The cluster id: the hash of the initial voters. It distinguishes clusters that have the same
/// name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClusterId(pub u64);

impl fmt::Display for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// Parses the 16 hexadecimal digits that `Display` writes.
impl std::str::FromStr for ClusterId {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        // `from_str_radix` alone would also accept a sign, and fewer digits.
        let is_well_formed = text.len() == 16 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        match u64::from_str_radix(text, 16) {
            Ok(number) if is_well_formed => Ok(Self(number)),
            _ => Err(IdError::ClusterId { text: text.chars().take(40).collect() }),
        }
    }
}

impl Serialize for ClusterId {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        // A hash uses all its bits, so a variable-length integer would only be longer.
        self.0.to_le_bytes().serialize(to)
    }
}

impl<'de> Deserialize<'de> for ClusterId {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(Self(u64::from_le_bytes(Deserialize::deserialize(from)?)))
    }
}
