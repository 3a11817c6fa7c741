//! How large keys and values may be.

/// The longest key, in bytes.
///
/// It leaves room for a path or a URL. Keys are stored inside pages of 4 KiB, so they must stay
/// much shorter than that.
pub const KEY_MAX: usize = 256;
/// The longest value, in bytes.
///
/// A value is copied and sent as a whole. This limit keeps that within one step of the work that a
/// node does between two heartbeats.
pub const VALUE_MAX: usize = 1 << 20;
