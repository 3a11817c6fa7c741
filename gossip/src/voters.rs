//! Optional voters, which decide by majority which nodes are dead and who holds which lease.
//!
//! Each node suspects other members on its own, so nodes can disagree about which ones have failed.
//! That is good enough for membership and pools. If all nodes must agree on which ones are dead, or
//! if you need [leases](crate::lease), make three or five nodes *voters*. Name them with
//! [`Builder::voters`](crate::Builder::voters), and give each a [data
//! directory](crate::Builder::data_dir).
//!
//! The voters decide by majority, using Paxos. Each decision produces a new numbered [view](View),
//! which is the same on all nodes. A view lists the voters, the nodes that are suspended, are dead
//! or have left, and the holders of leases. You can use an [external store](crate::store) instead
//! of Paxos and the disks.
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::{Event, Node, Verdict};
//!
//! # let disk = tempfile::tempdir()?;
//! // A cluster of one, which is its own majority.
//! let node = Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path());
//! let node = node.start_on_thread().await?;
//!
//! let cluster_id = node.cluster_id().await?; // waits for the first view
//! let view = node.view().await?.ok_or("no view")?;
//! println!("view {} of cluster {cluster_id}", view.epoch());
//!
//! // The voters record how each member ends, here by a graceful leave.
//! let worker = Node::builder("demo", "n2").seed(node.addr().to_string());
//! let worker = worker.start_on_thread().await?;
//! worker.acquire("job").await?.release().await; // any member can hold a lease
//! worker.leave().await?;
//!
//! let mut events = node.events();
//! while let Some(event) = events.next().await {
//!     if let Event::Verdict { id, incarnation, verdict } = event
//!         && let Verdict::Left { epoch } | Verdict::Dead { epoch } = verdict
//!     {
//!         println!("{id}, incarnation {incarnation}, is gone since view {epoch}");
//!         break;
//!     }
//! }
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```
//!
//! # Lease renewals and verdicts
//!
//! When a voter acknowledges a node's heartbeat, it promises not to declare that node dead for one
//! [lease length](crate::ConfigBuilder::lease), which is 1 s by default. This promise is a *lease
//! renewal*, which the API and the design documents also call a *voucher*. A node is *in quorum*
//! ([`QuorumStatus`]) while it has unexpired renewals from a majority of the voters, and it may use
//! its leases only during that time.
//!
//! When a node stops responding, the voters reach their [`Verdict`](crate::Verdict) in two steps,
//! each of which is a view and is reported as an [`Event::Verdict`](crate::Event::Verdict):
//!
//! 1. They *suspend* the node, and stop sending it renewals. If the node is heard again, they can
//!    still restore it.
//! 2. Once a majority has confirmed that the node's renewals have expired, they declare it *dead*.
//!    This is final for that incarnation (that run of the node). If the process is still running,
//!    it rejoins as a new incarnation by default.
//!
//! The voters follow these steps whether or not the node holds a lease, so the lease length is also
//! the timeout for the verdict `Dead`. In a cluster with voters, an unreachable member stays in the
//! member list until it is declared dead.
//!
//! `docs/design/protocol.md` in the repository specifies the rules.

pub use crate::core::events::voter_health::{VoterCondition, VoterHealth};
pub use crate::core::exports::ClusterVersion;
pub use crate::core::exports::StorageState;
pub use crate::core::types::quorum_status::QuorumStatus;
pub use crate::core::types::view::View;
#[cfg(feature = "tokio")]
pub use crate::driver::OnEviction;
#[cfg(feature = "tokio")]
pub use crate::handle::ViewWatch;
