//! The encoding of an exit notice.

use crate::codec::{pack, unpack};
use crate::core::types::exit_notice::ExitNotice;

impl ExitNotice {
    pub(super) const KIND: u16 = 7;
    const FREES_LEASES: u8 = 1;

    /// One byte of flags, the length of the identity in one byte, and the identity.
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let identity = pack(&self.process);
        // An identity takes at most 106 bytes.
        let head = [if self.frees_leases { Self::FREES_LEASES } else { 0 }, identity.len() as u8];
        [&head[..], &identity].concat()
    }

    pub(super) fn of_bytes(bytes: &[u8]) -> Option<Self> {
        let (&[flags, len], rest) = bytes.split_first_chunk()?;
        let process = unpack(rest.get(..usize::from(len))?).ok()?;
        // Unknown flags and trailing bytes are ignored, so that a later release can add to the
        // notice.
        Some(Self { process, frees_leases: flags & Self::FREES_LEASES != 0 })
    }
}
