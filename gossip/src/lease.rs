//! Leases with fencing tokens, to elect a leader or to let only one node act.
//!
//! A *lease* is a named, exclusive right that the [voters](crate::voters) grant to one node, which
//! need not be a voter itself. Request one with [`Node::acquire`](crate::Node::acquire), and
//! [check](Lease::check) it before each action. With etcd or Kubernetes as a [store](crate::store),
//! leases need neither disks nor named voters.
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::Node;
//!
//! # let disk = tempfile::tempdir()?;
//! // A cluster of one, which is its own majority.
//! let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path());
//! let node = node.start_on_thread().await?;
//!
//! let lease = node.acquire("orders/leader").await?; // waits while another node holds it
//! let token = lease.check()?.token(); // check before each write, and send the token with it
//! lease.release().await;
//!
//! // Each grant has a higher token, so a resource can reject an earlier holder.
//! let lease = node.acquire("orders/leader").await?;
//! assert!(lease.token() > token);
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```
//!
//! # Validity and fencing
//!
//! Leases are granted in [views](crate::voters::View), and the view's number ([`Epoch`]) is the
//! *fencing token*. A lease is valid while its holder has
//! [vouchers](crate::voters#vouchers-and-verdicts) from a majority of the voters, by the holder's
//! own clock, which [`Lease::check`] reads at the moment of use. A process may be paused between a
//! check and an action, so have the resource check the token too, for example with the crate
//! `fencing-gate`.
//!
//! # Platforms
//!
//! On Linux and on Apple's systems, a lease expires by the earlier of two clocks: one keeps running
//! while the host sleeps, and the other is never slewed. (The code for Apple's systems has not been
//! run.) Other systems use [`std::time::Instant`] for both. If that clock stops during sleep, **a
//! holder that wakes up still considers its leases valid**, and only the resource's token check
//! protects the resource.

pub use crate::core::node::holder::{Holder, LeaseWait};
pub use crate::core::types::quorum_status::{Denial, LeaseState};
pub use crate::core::types::view::{ClusterId, Epoch, LeaseName};
#[cfg(feature = "tokio")]
pub use crate::handle::{Expired, HolderWatch, Lease, Permit};
