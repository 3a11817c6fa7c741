//! Cluster membership and failure detection over UDP.
//!
//! Each node has two answers to whether another member still runs:
//!
//! - A **suspicion level** ([`Node::suspicion_level`]) is its own. It comes from a φ accrual failure
//!   detector, stays near 0 while the member answers, and keeps rising after a crash. That rise
//!   measures time, and is no probability.
//! - A **verdict** ([`Node::verdict`]) rests on a majority of the [`voters`]. Only they can declare
//!   a member dead, and all nodes learn their decisions in the same order.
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
//! The library logs through `tracing`. Install a subscriber, such as `tracing_subscriber::fmt`, to
//! see its warnings: a node with a wrong seed starts without an error, and runs alone.
//!
//! # Members and pools
//!
//! Membership follows SWIM: nodes probe each other directly and indirectly, and piggyback updates
//! on heartbeats. Members, levels and pools need no voters and no disk.
//!
//! A [`Builder`] starts a [`Node`], which lists each [`Member`] of the cluster and reports each
//! change as an [`Event`]. A [`Pool`] holds the members that can take work, and places keys on
//! them.
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::{Event, Node};
//!
//! // The first node has no seeds. By default, a node listens on a free loopback port.
//! let one = Node::builder("demo", "one").start_on_thread().await?;
//!
//! // Every other node joins through a seed.
//! let two = Node::builder("demo", "two").seed(one.addr().to_string());
//! let two = two.metadata("role", "cache").start_on_thread().await?;
//!
//! let mut events = one.events();
//! while let Some(event) = events.next().await {
//!     if let Event::Joined { id, addr, .. } = event {
//!         println!("{id} joined at {addr}");
//!         break;
//!     }
//! }
//! for member in one.members().await? {
//!     println!("{member}");
//! }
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
//! # Where to go next
//!
//! | to | see |
//! | --- | --- |
//! | route work to members, or place keys on them | [`pool`] |
//! | share more than a few hundred bytes for each member | [`state`] |
//! | elect a leader, or let only one node act | [`lease`] |
//! | have all nodes agree on which members are dead | [`voters`] |
//! | use etcd or Kubernetes instead of disks and named voters | [`store`] |
//! | report at once that a process has ended | [`exit`] |
//! | compare the hosts' clocks | [`clock`] |
//! | encrypt and authenticate datagrams | [`Builder::key_file`], [`crypto`] |
//! | export metrics or JSON | [`metrics`], [`report`] |
//! | drive the sans-I/O protocol without tokio, or in a simulator | [`core`] |
//!
//! # How it works
//!
//! - **Heartbeats** go to a node's neighbours: all members in a small cluster, and about ten on
//!   five hash rings in a large one, so a node's load does not grow with the cluster. Each
//!   heartbeat acknowledges the latest one from its recipient.
//! - **Records** hold a node's identity, address and metadata. Only the node writes its record, and
//!   a version counter orders them.
//! - **Updates** are piggybacked on a limited number of heartbeats, but the first suspicions of a
//!   member are sent at once. Anti-entropy repairs missed updates. It costs four bytes while two
//!   nodes agree, and its datagrams never exceed 1,200 bytes.
//! - **Suspicion** is a level φ = −log₁₀ P(a live node is silent this long), computed from
//!   heartbeats and replies to probes. As it rises, the observer probes the node directly and
//!   indirectly, and failed probes raise it further. At the threshold, the observer publishes a
//!   versioned *opinion*: [`Opinion::Suspect`], or [`Opinion::Unsure`] if others have just reached
//!   the node. [`Node::suspicion_level`] gives one level for each member, which keeps rising after
//!   a crash.
//! - **Local pauses** are subtracted from every peer's silence. A node with three or more
//!   neighbours is unsure instead of suspicious if they all fall silent together.
//! - **Unreachable members** are retried, so a partition of any length heals. In a cluster without
//!   [`voters`], they are forgotten after [`ConfigBuilder::forget_after`], and their tombstones are
//!   retried.
//!
//! [`Node`] is a handle to a tokio task that owns the socket and the state file. The task runs on a
//! dedicated thread ([`Builder::start_on_thread`]), or on your runtime ([`Builder::start`]), where
//! it stalls while anything blocks that runtime. Disk writes and DNS lookups have their own
//! threads. All protocol logic is in the state machine [`core::Node`].
//!
//! # Features
//!
//! - `tokio` (default): [`Node`] and its driver. Without it there are only the state machines
//!   [`core`] and [`pool`].
//! - `seal` (part of `tokio`): authenticated encryption of datagrams ([`crypto`]), also for other
//!   runtimes.
//! - `stream`: [`Events::stream`], [`Watch::stream`] and [`pool::Changes::stream`], for the
//!   combinators of `futures`.
//! - `tower`: [`Pool::discover`], which feeds a tower load balancer.
//! - `fencing`: converts a lease's token to that of the crate `fencing-gate`.
//! - `testing`: runs nodes and your own tasks on a [network in memory](testing), with faults.
//! - `turmoil`: runs nodes [under turmoil](testing::turmoil).
//! - `faults`: injects loss, delay and partitions between a node and its socket, for tests.
//! - `faulty-links`: only the link emulator of `faults`, without I/O, for programs that relay
//!   datagrams.
//!
//! # Limits
//!
//! Nodes are assumed to be honest. A corrupt datagram, or one from another cluster, is counted and
//! ignored. A forged one is accepted unless the cluster has keys ([`crypto`]). Constants or
//! [`Config`] bound all names, metadata, members and queues.
//!
//! The library has run on Linux, and its Windows build under Wine. The code for systems other than
//! Linux follows their documentation: on Windows a node sets `SO_EXCLUSIVEADDRUSE` and tolerates
//! errors about oversized or undelivered datagrams, and on FreeBSD and macOS it falls back to
//! smaller socket buffers. Leases have [a weaker guarantee](lease#platforms) on some of these
//! systems.

pub mod clock;
mod codec;
mod config;
pub mod core;
#[cfg(feature = "seal")]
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
// Public for dissectors, fuzzers and simulators. Neither applications nor drivers need it.
#[doc(hidden)]
pub mod wire;

// Last, so that the documentation of a type begins with its own methods.
mod earlier_names;

pub use config::{Config, ConfigBuilder};
// Without `no_inline`, rustdoc expands the glob and lists its items, although it is hidden.
#[doc(hidden)]
#[doc(no_inline)]
pub use earlier_names::*;
#[cfg(feature = "tokio")]
pub use handle::{Builder, Events, LeaveOutcome, Node, Pool, Watch};
#[cfg(feature = "stream")]
pub use handle::{EventStream, MemberStream};
pub use output::report;

pub use crate::core::events::event::{Event, Verdict};
pub use crate::core::node::member::Member;
pub use crate::core::types::identity::{Identity, Incarnation, NodeId};
pub use crate::core::types::metadata::Metadata;
pub use crate::core::types::opinion::{Opinion, Suspicion};
pub use crate::core::types::record::{Record, Status};
pub use crate::core::types::suspicion_level::SuspicionLevel;
