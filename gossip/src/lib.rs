//! Cluster membership and failure detection over UDP.
//!
//! This crate tells each process in a cluster which of the other processes are running. Each
//! process starts a [`Node`], which joins the cluster through a few known addresses, its *seeds*,
//! and then exchanges heartbeats with other members.
//!
//! Most programs need only a [`Pool`], which is the set of members that can receive requests. A
//! pool drops a member that fails, and adds it again when it recovers. It needs no disk and no
//! other server. This program runs two nodes in one process:
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::Node;
//!
//! // The first node has no seeds. By default, a node listens on a free loopback port.
//! let one = Node::builder("demo", "one").start_on_thread().await?;
//!
//! // Every other node joins through a seed.
//! let two = Node::builder("demo", "two").seed(one.addr().to_string());
//! let two = two.metadata("role", "cache").start_on_thread().await?;
//!
//! // The live members with that role, and the one that owns a key.
//! let pool = one.pool().with("role", "cache").build().await?;
//! let caches = pool.wait_for(|caches| !caches.is_empty()).await?;
//! assert_eq!(caches.owner("user/7").map(|owner| owner.id()), Some(two.id()));
//!
//! two.leave().await?; // a graceful leave, which is not reported as a failure
//! one.shutdown().await;
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```
//!
//! Three methods list the members, each for another purpose:
//!
//! | Method | Gives you | Use it to |
//! | --- | --- | --- |
//! | [`Node::pool`] | the members that can receive requests now, kept up to date | route requests, or spread keys over the members |
//! | [`Node::members`] | every known [`Member`] at this moment, including those that are suspected, not ready or draining | show or inspect the cluster |
//! | [`Node::watch`] | that same list, again each time that it changes | keep such a display up to date |
//!
//! To react to single changes, such as a member that has joined, read [`Node::events`].
//!
//! The library logs through `tracing`. Install a subscriber, such as `tracing_subscriber::fmt`, so
//! that you see its warnings. For example, a node with a wrong seed address starts without an error
//! but never joins, and a warning in the log tells you why. Log lines are passed to the subscriber
//! on a separate thread, so a log that blocks cannot stop a node. The subscriber's callbacks for
//! spans do run on the node's thread, so do not let them write to a log that may block, as
//! `with_span_events(FmtSpan::ENTER)` would.
//!
//! # Suspicion levels and verdicts
//!
//! If a pool is not enough, a node can tell you about failures in two further ways:
//!
//! - A **suspicion level** ([`Node::suspicion_level`]) is a number that says how strongly this node
//!   suspects that a member has failed. It comes from a phi accrual failure detector, stays near 0
//!   while the member responds, and keeps rising after a crash. Use it for cheap, reversible
//!   actions, each with a threshold of your choice. [`SuspicionLevel`] explains how to read it.
//! - A **verdict** ([`Node::verdict`]) says whether the cluster has declared a member dead. For
//!   verdicts, you make a few nodes [`voters`], which decide by majority. All nodes learn those
//!   decisions in the same order, and [`Node::wait_for_end`] builds on them to tell you when to
//!   reassign a member's jobs.
//!
//! This program starts one of three voters. It prints each verdict, together with the member's
//! suspicion level:
//!
//! ```no_run
//! # #[cfg(feature = "tokio")]
//! # async fn run() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::{Event, Node};
//!
//! let node = Node::builder("demo", "n1") // start n2 and n3 likewise
//!     .bind("127.0.0.1:7001".parse()?)
//!     .seeds(["127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003"])
//!     .voters(["n1", "n2", "n3"])
//!     .data_dir("n1.data")
//!     .start_on_thread()
//!     .await?;
//!
//! let mut events = node.events();
//! while let Some(event) = events.next().await {
//!     // Skip old verdicts on members that have restarted since.
//!     if let Event::Verdict { id, incarnation, verdict } = event
//!         && !node.is_replaced(&id, incarnation).await?
//!     {
//!         match node.suspicion_level(&id).await? {
//!             Some(level) => println!("{id} is {verdict}, at level {:.1}", level.value),
//!             None => println!("{id} is {verdict}"),
//!         }
//!     }
//! }
//! # Ok(())
//! # }
//! ```
//!
//! # Where to go next
//!
//! | To | See |
//! | --- | --- |
//! | route requests to live members, or spread keys over them | [`pool`] |
//! | publish more than a few hundred bytes per member | [`state`] |
//! | elect a leader, or let only one node act | [`lease`] |
//! | have all nodes agree on which members are dead | [`voters`] |
//! | use etcd or Kubernetes instead of disks and named voters | [`store`] |
//! | tell the cluster at once that a process has exited | [`exit`] |
//! | compare the hosts' clocks | [`clock`] |
//! | encrypt and authenticate datagrams | [`Builder::key_file`], [`crypto`] |
//! | export metrics or JSON | [`metrics`], [`report`] |
//! | run the protocol without tokio, or in a simulator | [`core`] |
//!
//! The manual is in the repository. Start with `docs/concepts.md`, which explains the terms, and
//! describes what happens when a node crashes, pauses, is cut off or shuts down.
//!
//! # How it works
//!
//! The membership protocol is based on SWIM: nodes probe each other both directly and through other
//! members, and they piggyback updates on heartbeats.
//!
//! - **Heartbeats.** A node sends heartbeats to its *neighbours*. In a small cluster, all members
//!   are neighbours of each other. In a large cluster, each node has about ten, which are chosen on
//!   five hash rings, so its load does not grow with the cluster. Each heartbeat also acknowledges
//!   the latest heartbeat from its recipient.
//! - **Records.** Each node has a record with its identity, address and metadata. Only the node
//!   itself changes its record, and a version counter tells the others which copy is the newest.
//! - **Updates.** Each update is piggybacked on a limited number of heartbeats, except that the
//!   first suspicions of a member are sent at once. Nodes also compare what they know, to repair
//!   any updates that they have missed (*anti-entropy*). That costs four bytes while two nodes
//!   agree, and its datagrams never exceed 1,200 bytes.
//! - **Suspicion.** A node *observes* each neighbour: from its heartbeats and its replies to
//!   probes, the node computes the level φ = −log₁₀ P(a live node is silent this long). As the
//!   level rises, the observer probes the neighbour directly and through other members, and failed
//!   probes raise the level further. When it reaches the threshold, the observer publishes a
//!   versioned *opinion*. That is [`Opinion::Suspect`], or [`Opinion::Unsure`] if other members
//!   have just reached the neighbour. Through these opinions, [`Node::suspicion_level`] has a level
//!   for every member, and not only for neighbours.
//! - **Local pauses.** If a node is paused itself, it does not count that time as silence of its
//!   peers. If it has three or more neighbours and they all fall silent together, the node may be
//!   the one that is cut off, so it publishes *unsure* instead of *suspect*.
//! - **Unreachable members.** Nodes keep trying to contact the members that they cannot reach, so
//!   the cluster recovers from a partition of any length. In a cluster without [`voters`], such
//!   members are removed from the member list after [`ConfigBuilder::forget_after`]. Nodes keep a
//!   tombstone for each of them, and still retry its address.
//!
//! [`Node`] is a handle to a tokio task that owns the socket and the state file. The task runs on a
//! dedicated thread ([`Builder::start_on_thread`]) or on your runtime ([`Builder::start`]). On your
//! runtime, it cannot send heartbeats while anything blocks that runtime. Disk writes and DNS
//! lookups have their own threads. All protocol logic is in the state machine [`core::Node`].
//!
//! # Features
//!
//! - `tokio` (default) provides [`Node`] and the task that runs it. Without this feature, the crate
//!   has only the state machines in [`core`] and [`pool`].
//! - `crypto` (included in `tokio`) provides authenticated encryption of datagrams ([`crypto`]),
//!   which you can also use with other runtimes.
//! - `stream` adds `Events::stream`, `Watch::stream` and `pool::Changes::stream`, for use
//!   with the combinators of `futures`.
//! - `tower` adds `Pool::discover`, which connects a pool to a tower load balancer.
//! - `fencing` converts a lease's fencing token to the token type of the crate `fencing-gate`.
//! - `testing` runs nodes and your own tasks on an in-memory network (`gossip::testing`), where you
//!   can inject faults.
//! - `turmoil` runs nodes in a turmoil simulation (`gossip::testing::turmoil`).
//! - `faults` injects loss, delay and partitions between a node and its socket, for tests.
//! - `faulty-links` provides only the link emulator of `faults`, which does no I/O. It is meant for
//!   programs that relay datagrams.
//! - `internals` exposes the wire format and the consensus to this project's simulator, fuzzers and
//!   benchmarks. Do not use it, because these items change without notice.
//!
//! # Limits
//!
//! The protocol assumes that no member is malicious. A node counts and ignores a datagram that is
//! corrupt or comes from another cluster, but it accepts a forged datagram unless the cluster has
//! keys ([`crypto`]). The sizes of names, metadata, the member list and all queues are limited,
//! either by constants or by the [`Config`].
//!
//! The library has been run on Linux, and its Windows build has been run under Wine. The code for
//! systems other than Linux is based on their documentation. On Windows, a node sets
//! `SO_EXCLUSIVEADDRUSE` and tolerates errors about oversized or undelivered datagrams. On FreeBSD
//! and macOS, it falls back to smaller socket buffers. Leases have [a weaker
//! guarantee](lease#platforms) on some of these systems.

#![cfg_attr(
    not(all(feature = "internals", feature = "tokio")),
    allow(
        dead_code,
        unreachable_pub,
        reason = "some items are only for `internals` or the driver"
    )
)]

pub mod clock;
mod codec;
mod config;
pub mod core;
#[cfg(feature = "crypto")]
pub mod crypto;
#[cfg(feature = "tokio")]
mod driver;
pub mod error;
#[cfg(feature = "tokio")]
pub mod exit;
#[cfg(feature = "faulty-links")]
pub mod faults;
#[cfg(feature = "tokio")]
mod handle;
mod hash;
mod input_error;
pub mod lease;
#[cfg(feature = "tokio")]
#[doc(hidden)]
pub mod log;
pub mod member;
pub mod metrics;
mod output;
pub mod pool;
mod range;
pub mod state;
pub mod store;
#[cfg(feature = "testing")]
pub mod testing;
#[cfg(feature = "tokio")]
pub mod transport;
pub mod voters;
#[cfg(feature = "internals")]
pub mod wire;
#[cfg(not(feature = "internals"))]
#[allow(unused_imports, reason = "some items are only exported")]
mod wire;

#[doc(hidden)]
pub use config::parse_duration;
pub use config::{Config, ConfigBuilder};
#[cfg(feature = "tokio")]
pub use handle::{Builder, Events, LeaveOutcome, Node, Pool, Watch};
#[cfg(feature = "stream")]
pub use handle::{EventStream, MemberStream};
pub use output::report;

pub use crate::core::events::event::{Event, Verdict};
pub use crate::core::exports::Member;
pub use crate::core::types::identity::{Identity, Incarnation, NodeId};
pub use crate::core::types::metadata::Metadata;
pub use crate::core::types::opinion::{Opinion, Suspicion};
pub use crate::core::types::record::{Record, Status};
pub use crate::core::types::suspicion_level::SuspicionLevel;
