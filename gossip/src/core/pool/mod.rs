//! Pools as state machines: which members are in one, and which of them owns a key. See
//! [`crate::pool`].

mod filter;
mod hold;
mod limit;
mod peer;
mod placement;
mod snapshot;
mod tracker;

pub use filter::Filter;
pub use hold::HOLD_DEFAULT;
pub(crate) use limit::exclusion_test;
pub use peer::Peer;
pub use snapshot::{Change, Snapshot};
pub use tracker::Tracker;

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
