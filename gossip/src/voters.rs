//! Optional voters, which decide by majority which nodes are dead and who holds which lease.
//!
//! Membership needs no voters. If you name a few ([`Builder::voters`](crate::Builder::voters)) and
//! give each a [data directory](crate::Builder::data_dir), they use Paxos to decide numbered
//! [views](View) that are the same on all nodes. A view lists the voters, the nodes that are
//! suspended, dead or have left, and the holders of [leases](crate::lease). A [store](crate::store)
//! can take the place of Paxos and the disks.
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
//! println!("view {} of cluster {cluster_id}", view.epoch);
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
//!         && !node.is_replaced(&id, incarnation).await?
//!     {
//!         println!("{id} is gone since view {epoch}");
//!         break;
//!     }
//! }
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```
//!
//! # Vouchers and verdicts
//!
//! The voters give each node *vouchers*, which are short liveness leases. A node is *in quorum*
//! ([`QuorumStatus`]) while it has vouchers from a majority, and may use its leases only then.
//!
//! A [`Verdict`](crate::Verdict) against a silent node takes two views. The first suspends the
//! node, which stops the voters from giving it vouchers. Once a majority certifies that its
//! vouchers have expired, the second declares that incarnation dead, which is final.
//! [`Event::Verdict`](crate::Event::Verdict) reports each step. With voters, an unreachable member
//! stays listed until it is declared dead.
//!
//! `docs/design/protocol.md` in the repository specifies the rules.

pub use crate::core::events::voter_health::{VoterCondition, VoterHealth};
pub use crate::core::quorum::hard_state::StorageState;
pub use crate::core::types::quorum_status::QuorumStatus;
pub use crate::core::types::view::{
    Cause, Grant, LeaseLength, Suspension, Table, Tombstone, View, VoterConfig, Voters,
};
pub use crate::core::voting::status::cluster_version::ClusterVersion;
#[cfg(feature = "tokio")]
pub use crate::driver::OnEviction;
#[cfg(feature = "tokio")]
pub use crate::handle::ViewWatch;
