//! The sets that watch many peers.

#[cfg(feature = "tokio")]
pub(crate) mod connections;
pub(crate) mod monitor;
pub(crate) mod peer_set;
