//! Offsets between wall clocks, and cluster time.
//!
//! Heartbeats carry timestamps, from which a node computes how far each neighbour's wall clock is
//! ahead of its own, as a lower and an upper bound ([`ClockOffset`]). *Cluster time* is the median
//! of the [voters'](crate::voters) wall clocks, and each node knows [`Bounds`] on it. No verdict or
//! lease depends on it. [`Node::clock`](crate::Node::clock) reads both.
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use std::time::Duration;
//!
//! use gossip::Node;
//!
//! # let disk = tempfile::tempdir()?;
//! // A cluster of one, which is its own majority.
//! let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path());
//! let node = node.start_on_thread().await?;
//!
//! // The time is unknown until the node knows the clocks of a majority of the voters.
//! let clock = node.clock();
//! while clock.now().is_none() {
//!     tokio::time::sleep(Duration::from_millis(5)).await;
//! }
//!
//! // Commit wait: once a timestamp has certainly passed, all later ones are greater.
//! let first = clock.now().ok_or("the time is unknown")?;
//! clock.wait_past(first).await?;
//! let second = clock.now().ok_or("the time is unknown")?;
//! assert!(second.latest > first.latest);
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```
//!
//! [`OnWrongClock`] sets what a node does with its leases while its own wall clock is known to be
//! wrong.

pub use crate::core::clocks::{Bounds, ClockOffset, MemberClock, Order};
#[cfg(feature = "tokio")]
pub use crate::driver::OnWrongClock;
#[cfg(feature = "tokio")]
pub use crate::handle::Clock;
