//! Leases and other requests to the voters: the requesting node's side (`holder`) and the voter's side (`queue`).

pub(super) mod holder;
pub(super) mod queue;
mod waiters;
