//! The members that can take work, and which of them owns a key.
//!
//! A *pool* holds the members that [take work](crate::Member::takes_work), are
//! [ready](crate::Metadata::is_ready), are not [draining](crate::Metadata::is_draining), and pass a
//! [`Filter`] on their metadata. It includes the local node. It needs no voters and no disk.
//! `Node::pool` makes one; this module has what a `Pool` returns, and does no I/O.
//!
//! ```
//! # #[cfg(not(feature = "tokio"))] fn main() {}
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::Node;
//! use gossip::pool::Change;
//!
//! let node =
//!     Node::builder("demo", "n1").metadata("role", "cache").start_on_thread().await?;
//! let pool = node.pool().with("role", "cache").build().await?;
//!
//! // On the path of a request: no `await`, no allocation.
//! let members = pool.snapshot();
//! let owner = members.owner("user/7").ok_or("no cache is running")?;
//! println!("user/7 is on {}", owner.id());
//!
//! // In the background: the present members first, then each change.
//! let mut changes = pool.changes();
//! while let Some(change) = changes.next().await {
//!     match change {
//!         Change::Added(peer) => println!("connect to {peer}"),
//!         Change::Updated { after, .. } => println!("reconnect to {after}"),
//!         Change::Removed(peer) => println!("disconnect from {peer}"),
//!     }
//!     # node.shutdown().await;
//! }
//! # Ok(())
//! # }
//! ```
//!
//! # A pool excludes nobody
//!
//! Each node computes its pool from what it hears. Two nodes with the same members agree on every
//! owner and rank, but they learn of a change at different moments, and **each side of a partition
//! places keys on its own members**. Two nodes can then both own a key, or both have rank 0. That
//! suits caches, load balancing and work that may be done twice. Only a lease (`Node::acquire`)
//! excludes a second owner.
//!
//! # When a member is removed
//!
//! | the member | is removed |
//! | --- | --- |
//! | is suspected or suspended | after the hold time, unless it recovers first |
//! | says that it is flapping or partially connected | at once, unless the pool cannot spare it |
//! | has ended, by an exit notice or the ICMP errors of two observers | at once, unless you have set a hold time |
//! | leaves, is declared dead, or is forgotten | at once |
//! | drains, is no longer ready, announces a pause, or no longer passes the filter | at once |
//!
//! The hold time ([`HOLD_DEFAULT`]) keeps a brief suspicion from moving work. It never delays an
//! addition.
//!
//! # Members that flap
//!
//! A node that is paused or cut off from most members for 1.5 s, twice in two minutes, sets
//! [`Metadata::FLAPPING`](crate::Metadata::FLAPPING). All pools then keep it out until 30 s after
//! its last outage began, except those whose hold time is longer than its outages. A process that
//! has crashed remembers nothing, and returns at once. Shorter outages may count too, but none of
//! under 0.8 s.
//!
//! # Members that only some can reach
//!
//! A node is *partially connected* if it has no round trip with most members that take work, and
//! with at least two, although every member that it reaches has a path to them. It then sets
//! [`Metadata::CONNECTED`](crate::Metadata::CONNECTED), and all pools keep it out, its own
//! included. One bad link removes no node.
//!
//! # At most half is kept out
//!
//! If flapping and partially connected members have more than half of a pool's weight, the flapping
//! ones stay. If the others alone have more than half, they stay too, and
//! keys go to members that some nodes cannot reach. Each pool counts after its filter.
//! `Node::exclusions` says which members the default pool keeps out, and [why](Exclusion).
//!
//! # Partial partitions
//!
//! If two groups of members lose each other while some member reaches both, each node probes all
//! members, and its pools hold those that it reaches. That takes a cluster of at most 128 members.
//!
//! All these times are for the default interval, and grow with a longer one.
//!
//! # Placement
//!
//! [`Snapshot::owner`] and [`Snapshot::replicas`] use weighted rendezvous hashing (Thaler and
//! Ravishankar, 1998; the logarithmic weights are Schindelhauer and Schomaker's, 2005). When a
//! member is added or removed, only its own keys move. The result depends on the key and on the
//! members' names and weights, and is the same on every platform and in every release. A client in
//! another language gets the same order from this:
//!
//! ```python
#![doc = include_str!("core/pool/placement.py")]
//! ```
//!
//! The hash is not keyed: a client that chooses its keys can make them all land on one member.
//!
//! # Without tokio
//!
//! A [`Tracker`] is the pool as a state machine, for programs that drive a [`core::Node`](crate::core::Node) themselves.

pub use crate::core::pool::{Change, Filter, HOLD_DEFAULT, Peer, Snapshot, Tracker};
pub use crate::core::types::exclusion::Exclusion;
#[cfg(feature = "stream")]
pub use crate::handle::ChangeStream;
#[cfg(feature = "tokio")]
pub use crate::handle::{Changes, PoolBuilder};
#[cfg(feature = "tower")]
pub use crate::handle::{Discover, Endpoint, Reconnecting};
