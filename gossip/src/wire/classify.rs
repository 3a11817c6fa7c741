//! Telling heartbeats from other datagrams without decoding or opening them, so that the kernel can do it.

use super::frame::{MAGIC, SEALED};

/// Where the flags are.
pub(crate) const FLAGS_AT: u8 = 3;
/// Where a plain datagram has the kind of its head. That of a heartbeat is zero.
pub(crate) const KIND_AT: u8 = 20;
/// Where a sealed datagram has the lowest byte of its count. That of a heartbeat is even.
pub(crate) const COUNT_AT: u8 = 16;

/// Whether a datagram, plain or sealed, says that it is a heartbeat. Nothing is checked: this only decides whether it
/// [can wait](crate::core::Node::heartbeats_can_wait).
pub fn looks_like_heartbeat(bytes: &[u8]) -> bool {
    let at = |place: u8| bytes.get(usize::from(place)).copied();
    bytes.starts_with(&MAGIC)
        && match at(FLAGS_AT) {
            Some(flags) if flags & SEALED != 0 => at(COUNT_AT).is_some_and(|count| count % 2 == 0),
            _ => at(KIND_AT) == Some(0),
        }
}
