//! Limits of the wire format that settings are checked against.

/// The largest datagram, in bytes. It fits the minimum IPv6 MTU, with a margin for tunnels.
pub const DATAGRAM_MAX: usize = 1200;

/// The most bytes that encryption adds to a datagram.
pub(crate) const SEAL_LEN: usize = 22;

/// The most heartbeats that may be skipped in a row, because every fourth carries a survey.
pub(crate) const SKIPS_MAX: u8 = 3;

/// The most memory that a decoded value may claim. `bincode` charges eight bytes for a number that takes one in a datagram.
pub(crate) const CLAIM_MAX: usize = 8 * DATAGRAM_MAX;
