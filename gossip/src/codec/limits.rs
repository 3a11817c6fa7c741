//! Limits of the wire format that settings are checked against.

/// The largest datagram, in bytes. It fits the minimum IPv6 MTU, with a margin for tunnels.
///
/// A larger one could be fragmented or dropped on the way. QUIC assumes the same size.
pub const DATAGRAM_MAX: usize = 1200;

/// The most bytes that encryption adds to a datagram: a count of 6, a tag of 16 and an
/// advertisement of 4, less the checksum of 4.
pub(crate) const SEAL_LEN: usize = 22;

/// The most heartbeats that may be skipped in a row, because every fourth carries a survey.
pub(crate) const SKIPS_MAX: u8 = 3;

/// The most memory that a decoded value may claim. `bincode` charges eight bytes for a number that
/// takes one in a datagram.
pub(crate) const CLAIM_MAX: usize = 8 * DATAGRAM_MAX;
