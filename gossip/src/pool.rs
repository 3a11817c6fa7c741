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
//! | is suspected, suspended or partially connected | after the hold time, unless it recovers first |
//! | has ended, by an exit notice or the ICMP errors of two observers | at once, unless you have set a hold time |
//! | leaves, is declared dead, or is forgotten | at once |
//! | drains, is no longer ready, announces a pause, or no longer passes the filter | at once |
//!
//! The hold time ([`HOLD_DEFAULT`]) keeps a brief suspicion from moving work. It never delays an
//! addition.
//!
//! # Members that flap
//!
//! A member that is removed on suspicion twice in two minutes stays out until 30 s have passed
//! without a new failure, unless that would keep out half of the pool. Only what two observers or
//! the voters hold against it counts. A silent crash counts too, but not a process that is known to
//! have ended.
//!
//! Each pool counts for itself, so pools may differ for those 30 s. One that was made since has
//! counted nothing. Nor has that of a node that lost most of its neighbours, since the fault was
//! probably its own.
//!
//! # Members that only some can reach
//!
//! A node is *partially connected* if, for 3 s, it has had no round trip with most of its
//! neighbours, and with at least two, although heartbeats or relays show that they are running. It
//! then sets [`Metadata::CONNECTED`](crate::Metadata::CONNECTED), and takes no work on any node,
//! itself included. It returns 2 s after its links. The times are for the default interval.
//!
//! One bad link removes no node, and a node can remove only itself. If half of all members are
//! partially connected, all of them stay. That is counted over the cluster, so a pool with a narrow
//! filter can become empty.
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
#[cfg(feature = "stream")]
pub use crate::handle::ChangeStream;
#[cfg(feature = "tokio")]
pub use crate::handle::{Changes, PoolBuilder};
#[cfg(feature = "tower")]
pub use crate::handle::{Discover, Endpoint, Reconnecting};
