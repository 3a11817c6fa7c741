//! The messages that travel as the nonce of a direct probe. A release that does not know one only
//! answers the probe.

use crate::wire::Tag;

/// The values are the highest that are no random nonces. No poll has such a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Notice {
    /// The sender has found a partial partition.
    PartitionFound = 0x7fff_ffff,
    /// The sender reaches a node that has found one.
    PartitionPassedOn = 0x7fff_fffe,
    /// The sender has just had an outage.
    Outage = 0x7fff_fffd,
}

impl Notice {
    pub(crate) fn of(nonce: Tag) -> Option<Self> {
        let all = [Self::PartitionFound, Self::PartitionPassedOn, Self::Outage];
        all.into_iter().find(|notice| notice.nonce() == nonce)
    }

    pub(crate) fn nonce(self) -> Tag {
        Tag(self as u32)
    }
}
