//! Recognizes heartbeats without decoding or decrypting them, so that a kernel filter can do it.

use super::frame::{MAGIC, SEALED};

/// The offset of the flags.
pub(crate) const FLAGS_AT: u8 = 3;
/// The offset of the head's kind in an unencrypted datagram. It is zero for a heartbeat.
pub(crate) const KIND_AT: u8 = 20;
/// The offset of the lowest byte of an encrypted datagram's counter. It is even for a heartbeat.
pub(crate) const COUNT_AT: u8 = 16;

/// Whether a datagram, encrypted or not, is marked as a heartbeat. Nothing is validated: this only
/// decides whether it [can wait](crate::core::Node::heartbeats_can_wait).
pub fn looks_like_heartbeat(bytes: &[u8]) -> bool {
    if !bytes.starts_with(&MAGIC) {
        return false;
    }
    match bytes.get(usize::from(FLAGS_AT)) {
        Some(flags) if flags & SEALED != 0 => {
            bytes.get(usize::from(COUNT_AT)).is_some_and(|count| count % 2 == 0)
        }
        _ => bytes.get(usize::from(KIND_AT)) == Some(&0),
    }
}

/// Whether a plaintext datagram is a [`Head::Delta`](super::Head::Delta) that starts with a
/// [`StateMessage`](super::StateMessage).
#[cfg(any(test, feature = "crypto"))]
pub(crate) fn is_state_message(plain: &[u8]) -> bool {
    // These are the indices of `Head::Delta` and `Item::Extension`, which are their first bytes on
    // the wire.
    const DELTA: u8 = 12;
    const MORE: u8 = 5;
    matches!(
        plain.get(usize::from(KIND_AT)..),
        Some(&[DELTA, MORE, kind, ..]) if super::state::Message::is_kind(kind.into())
    )
}
