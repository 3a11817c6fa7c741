//! Replays the heartbeats of a server's clients together, through one `PeerSet`.
//!
//! [`replay`] scores a detector on such heartbeats, [`doubts`] looks for signs that a log is not
//! what it seems, and [`answer`] chooses between the set and a fixed timeout.

pub mod answer;
pub mod doubts;
pub mod replay;
#[cfg(test)]
pub(crate) mod tests;
