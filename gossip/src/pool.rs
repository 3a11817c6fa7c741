//! Lists of the members that can receive requests, and the assignment of keys to those members.
//!
//! A *pool* is a node's list of the members that are [running and not
//! suspected](crate::Member::takes_work), are [ready](crate::Metadata::is_ready), are not
//! [draining](crate::Metadata::is_draining), and have metadata that matches a [`Filter`]. It
//! includes the local node. A pool needs no voters and no disk.
//!
//! Create a pool with `Node::pool`. This module contains the types that a `Pool` returns, and does
//! no I/O itself. The times on this page are for the default heartbeat interval of 100 ms, and grow
//! with a longer interval.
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
//! # A pool does not provide mutual exclusion
//!
//! Each node computes its own pool. Two nodes whose pools have the same members agree on the owner
//! of every key, and on each member's *rank*, which is its position by name. But nodes learn of a
//! change at slightly different times, and **in a network partition, each side places all keys on
//! its own members**. Two nodes can then both own a key, or both have rank 0. So use pools for
//! caches, load balancing and work that may safely run twice. If there must never be a second
//! owner, use a lease (`Node::acquire`).
//!
//! # When a member is removed
//!
//! A member that is merely suspected stays in the pool for the *hold time*, which is 500 ms by
//! default ([`HOLD_DEFAULT`]). This is a debounce delay, which keeps a brief false suspicion from
//! moving requests and keys to other members.
//!
//! | What happens to the member | When the pool removes it |
//! | --- | --- |
//! | It is suspected, or the voters suspend it. | After the hold time, unless it recovers first. |
//! | Its process is known to have exited, from an exit notice or because two nodes have received ICMP errors for its port. | At once, unless the hold time is above the default. |
//! | It leaves, is declared dead, or is forgotten. | At once. |
//! | It starts draining, is no longer ready, announces a pause, or no longer matches the filter. | At once. |
//! | It announces that it is flapping or partially connected, as described below. | At once, unless that would remove more than half of the pool's weight. |
//!
//! The hold time applies only to removals, and never delays the addition of a member. During it,
//! [`Peer::is_suspected`] lets you send a request to another replica.
//!
//! # Members that flap
//!
//! A node is *flapping* if it has had two outages within two minutes. An outage is a time in which
//! the node was paused, or cut off from most members. The node detects this itself, and announces
//! it with the metadata entry [`Metadata::FLAPPING`](crate::Metadata::FLAPPING). All pools then
//! keep it out until 30 s after its last outage began, except pools whose hold time is longer than
//! its outages.
//!
//! An outage of 1.5 s or more always counts, and a shorter one may count. An outage of less than
//! 0.8 s counts only if the node is declared dead during it. Crashes do not count, because a
//! restarted process does not remember them, so such a process returns to the pools at once.
//!
//! # Members that only some can reach
//!
//! A node is *partially connected* if it cannot directly reach most of the routable members (and at
//! least two of them), although every member that it does reach can. The node announces this with
//! the metadata entry [`Metadata::CONNECTED`](crate::Metadata::CONNECTED), and all pools, including
//! its own, then keep it out. A single broken link between two members does not remove either of
//! them.
//!
//! # At most half is kept out
//!
//! If too many members were kept out, the rest could not carry the load. So if the flapping and the
//! partially connected members together have more than half of a pool's weight, the flapping ones
//! stay in the pool. If the partially connected members alone have more than half, they stay too,
//! and some keys then go to members that some nodes cannot reach. Each pool counts only the members
//! that match its filter.
//!
//! To see which members a pool with the default settings keeps out, and [why](Exclusion), call
//! `Node::exclusions`.
//!
//! # Partial partitions
//!
//! In a *partial partition*, two groups of members cannot reach each other, but some member can
//! still reach both. Each node then probes all members, and its pools contain those that it reaches
//! directly. This works only in clusters of up to 128 members.
//!
//! `docs/reference/pools.md` and `docs/design/pools.md` in the repository have the remaining
//! details of these rules.
//!
//! # Placement
//!
//! [`Snapshot::owner`] and [`Snapshot::replicas`] assign keys to members by weighted rendezvous
//! hashing (Thaler and Ravishankar, 1998, with the logarithmic weights of Schindelhauer and
//! Schomaker, 2005). When a member is added or removed, only the keys that it gains or loses move.
//! The result depends only on the key and on the members' names and weights, and is the same on
//! every platform and in every release. To compute the same placement in a client in another
//! language, follow this code:
//!
//! ```python
#![doc = include_str!("core/pool/placement.py")]
//! ```
//!
//! The hash uses no secret, so a client that can choose its keys can make them all map to one
//! member.
//!
//! # Without tokio
//!
//! If your program drives a [`core::Node`](crate::core::Node) itself, use a [`Tracker`], which
//! implements a pool as a state machine.

pub use crate::core::exports::pool::{Change, Filter, HOLD_DEFAULT, Peer, Snapshot, Tracker};
pub use crate::core::types::exclusion::Exclusion;
#[cfg(feature = "stream")]
pub use crate::handle::ChangeStream;
#[cfg(feature = "tokio")]
pub use crate::handle::{Changes, PoolBuilder};
#[cfg(feature = "tower")]
pub use crate::handle::{Discover, Endpoint};
