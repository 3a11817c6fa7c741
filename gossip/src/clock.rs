//! How far the nodes' wall clocks differ, and a common time for the cluster.
//!
//! Heartbeats carry timestamps. From these, a node computes how far each neighbour's wall clock is
//! ahead of its own. The result is a [`ClockOffset`], which has a lower and an upper bound.
//!
//! *Cluster time* is the median of the [voters'](crate::voters) wall clocks. A node does not know
//! it exactly, but it knows the earliest and the latest value that it can have ([`Bounds`]).
//! Verdicts and leases do not depend on cluster time.
//!
//! Use [`Node::clock`](crate::Node::clock) to read both the offsets and cluster time:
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
//! By default, a node keeps its leases even if its own wall clock is known to be wrong. You can
//! change that with [`OnWrongClock`].

pub use crate::core::exports::{Bounds, ClockOffset, MemberClock, Order};
#[cfg(feature = "tokio")]
pub use crate::driver::OnWrongClock;
#[cfg(feature = "tokio")]
pub use crate::handle::Clock;
