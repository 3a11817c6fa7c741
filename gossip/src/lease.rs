//! Leases with fencing tokens, to elect a leader or to let only one node act.
//!
//! A *lease* is a named lock that the [voters](crate::voters) grant to one node at a time, the
//! *holder*. Any member can hold a lease, whether or not it is a voter. Request one with
//! [`Node::acquire`](crate::Node::acquire), and [check](Lease::check) it before each action,
//! because it expires if the holder is paused or cut off from the voters.
//!
//! If you use etcd or Kubernetes as an [external store](crate::store), you need neither disks nor
//! named voters for leases.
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
//! lease.end_unless_checked(std::time::Duration::from_secs(10)); // in case the program hangs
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
//! Heartbeats renew leases automatically. A lease is valid while its holder has unexpired
//! [renewals](crate::voters#lease-renewals-and-verdicts) from a majority of the voters. The holder
//! measures this on its own clock, which [`Lease::check`] reads each time that you call it.
//!
//! A process can still be paused between a check and the action that follows it, and the lease can
//! go to another node in the meantime. To make that safe, each grant comes with a *fencing token*,
//! which is higher than the tokens of all earlier holders. It is the number ([`Epoch`]) of the
//! [view](crate::voters::View) in which the voters granted the lease. Send the token with each
//! write, and have your database or other resource reject any token that is lower than the highest
//! one it has seen. The crate `fencing-gate` implements that check.
//!
//! # Platforms
//!
//! On Linux and on Apple's systems, the holder reads two clocks, and its lease expires as soon as
//! either of them says so. One clock keeps running while the host sleeps, and the other is never
//! slewed (sped up or slowed down to correct the time). The code for Apple's systems has not been
//! run.
//!
//! Other systems use [`std::time::Instant`] for both clocks. If that clock stops while the host
//! sleeps, **a holder that wakes up still considers its leases valid**. Only the check of the
//! fencing token then protects the resource.

pub use crate::core::exports::{Holder, LeaseWait};
pub use crate::core::types::quorum_status::{Denial, LeaseState};
pub use crate::core::types::view::{ClusterId, Epoch, LeaseName};
#[cfg(feature = "tokio")]
pub use crate::driver::shared_status::EndCause;
#[cfg(feature = "tokio")]
pub use crate::handle::{Expired, HolderWatch, Lease, Permit};
