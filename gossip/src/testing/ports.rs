//! The ports of sockets that have not chosen one.

/// The port of a node that has not chosen one.
pub const PORT: u16 = 7000;
