//! The lease length.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The lease length, L_v, for which a voucher lasts: 50 ms to 10 min, in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub struct LeaseLength(u32);

impl LeaseLength {
    /// The shortest length: five of the shortest heartbeat intervals, so that a lost heartbeat does
    /// not end a lease.
    pub const MIN: Duration = Duration::from_millis(50);
    /// The longest length. It bounds how long a failover, and a voter's wait after a restart, can
    /// take.
    pub const MAX: Duration = Duration::from_mins(10);

    /// Creates a lease length in whole milliseconds, clamped to the valid range.
    pub fn clamped(length: Duration) -> Self {
        // The clamp keeps it below u32::MAX.
        Self(length.clamp(Self::MIN, Self::MAX).as_millis() as u32)
    }

    /// This length as a duration.
    pub fn get(self) -> Duration {
        Duration::from_millis(u64::from(self.0))
    }
}

impl TryFrom<u32> for LeaseLength {
    type Error = &'static str;

    fn try_from(ms: u32) -> Result<Self, Self::Error> {
        let length = Self(ms);
        if (Self::MIN..=Self::MAX).contains(&length.get()) {
            Ok(length)
        } else {
            Err("lease length outside 50 ms to 10 min")
        }
    }
}

/// The length in milliseconds.
impl From<LeaseLength> for u32 {
    fn from(length: LeaseLength) -> u32 {
        length.0
    }
}
