//! Cluster membership and failure detection over UDP, with optional majority verdicts and leases.
//!
//! Membership follows SWIM: nodes probe each other directly and indirectly, and piggyback updates on heartbeats. Instead of a
//! fixed timeout, each link has a φ accrual failure detector. None of this needs voters or disks. If you name a few *voters*, they
//! use Paxos to decide which nodes are dead and who holds which lease, in numbered [views](View) that are the same on all nodes.
//!
//! ```
//! use gossip::{Event, Node, NodeId};
//!
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! // The first node has no seeds. By default, a node listens on a free loopback port.
//! let one = Node::builder("demo", "one").start_on_thread().await?;
//!
//! // Every other node joins through a seed.
//! let two = Node::builder("demo", "two").seed(one.addr().to_string()).metadata("role", "worker");
//! let two = two.start_on_thread().await?;
//!
//! let mut events = one.events();
//! while let Some(event) = events.next().await {
//!     if let Event::Joined { id, addr, .. } = event {
//!         println!("{id} joined at {addr}");
//!         break;
//!     }
//! }
//!
//! // The members with their metadata, and each observer's opinion of one of them.
//! for member in one.members().await? {
//!     println!("{member}");
//! }
//! for opinion in one.suspicion(&NodeId::new("two")?).await? {
//!     println!("{opinion}");
//! }
//!
//! two.leave().await?; // a graceful leave, which is not reported as a failure
//! one.shutdown().await;
//! # Ok(())
//! # }
//! ```
//!
//! To route work to members or place keys on them, use a [`pool`], which needs no voters. To elect a leader, see [`Node::acquire`].
//! With etcd or Kubernetes as a [`store`], leases need neither disks nor named voters.
//! To share more than a few hundred bytes for each member, use [`state`].
//!
//! # How it works
//!
//! - **Heartbeats** go to a node's neighbours: all members in a small cluster, and about ten on five hash rings in a large one,
//!   so a node's load does not grow with the cluster. Each heartbeat acknowledges the latest one from its recipient.
//! - **Records** hold a node's identity, address and metadata. Only the node writes its record, and a version counter orders them.
//! - **Updates** are piggybacked on a limited number of heartbeats, but the first suspicion of a member is sent at once.
//!   Anti-entropy repairs missed updates. It costs four bytes while two nodes agree, and its datagrams never exceed 1,200 bytes.
//! - **Suspicion** is a level φ = −log₁₀ P(a live node is silent this long), computed from heartbeats and replies to probes. As
//!   it rises, the observer probes the node directly and indirectly, and failed probes raise it further. At the threshold, the
//!   observer publishes a versioned *opinion*: [`Opinion::Suspect`], or [`Opinion::Unsure`] if others have just reached the node.
//! - **Local pauses** are subtracted from every peer's silence, and a node that hears no peer is unsure instead of suspicious.
//! - **Verdicts** are decided by the voters ([`ConfigBuilder::voters`]). A view first suspends the node, which stops the voters
//!   from giving it *vouchers* (short liveness leases). Once a majority certifies that its vouchers have expired, a view declares
//!   that incarnation dead, which is final. See [`Verdict`], [`Event::Verdict`], and `docs/protocol.md` in the repository.
//! - **Leases** are granted in views ([`Node::acquire`]), and the view's number is the fencing token. A lease is valid while its
//!   holder has vouchers from a majority, by the holder's own clock, which [`Lease::check`] reads at the moment of use.
//! - **Unreachable members** are retried, so a partition of any length heals. With voters, they stay listed until they are
//!   declared dead. Without voters, they are forgotten after [`ConfigBuilder::forget_after`], and their tombstones are retried.
//!
//! # Runtimes
//!
//! [`Node`] is a handle to a tokio task that owns the socket and the state file. The task runs on a dedicated thread
//! ([`Builder::start_on_thread`]), or on your runtime ([`Builder::start`]), where it stalls while anything blocks that runtime.
//! Disk writes and DNS lookups have their own threads. All protocol logic is in [`core::Node`], a sans-I/O state machine that
//! other runtimes and simulators can drive with this loop:
//!
//! 1. Wait for a datagram, a command, or the deadline from [`core::Node::poll_timeout`].
//! 2. Pass all pending datagrams to [`core::Node::handle_datagram`], with a clock reading taken after receiving them.
//! 3. Run the command, if any.
//! 4. Call [`core::Node::handle_timeout`] if the deadline has passed.
//! 5. Persist what [`core::Node::poll_write`] returns, and report the result to [`core::Node::handle_written`]. Until then the
//!    node holds back everything that depends on it. Pass the last state written as [`core::Setup::durable`] at the next start.
//! 6. Drain [`core::Node::poll_transmit`], and send the datagrams.
//! 7. Drain [`core::Node::poll_event`].
//! 8. Check whether the node has stopped permanently ([`core::Node::end`]) or needs a new incarnation ([`core::Node::must_rejoin`]).
//!    Events report both too, but may be dropped.
//!
//! # Features
//!
//! - `tokio` (default): [`Node`] and its driver. Without it there are only the state machines [`core`] and [`pool`].
//! - `seal` (part of `tokio`): authenticated encryption of datagrams ([`seal`]), also for other runtimes.
//! - `stream`: [`Events::stream`], [`Watch::stream`] and [`Changes::stream`], for the combinators of `futures`.
//! - `tower`: [`Pool::discover`], which feeds a tower load balancer.
//! - `fencing`: converts a lease's token to that of the crate `fencing-gate`.
//! - `faults`: injects loss, delay and partitions between a node and its socket, for tests.
//! - `faulty-links`: only the link emulator of `faults`, without I/O, for programs that relay datagrams.
//!
//! # Platforms
//!
//! On Linux a lease expires by the earlier of two clocks: one keeps running while the host sleeps, and the other is never slewed.
//! Other systems use [`std::time::Instant`] for both. Where that stops during sleep, as on macOS, **a holder that wakes up still
//! considers its leases valid**, and only the resource's token check (the crate `fencing-gate`) protects the resource.
//!
//! The library has run only on Linux. The code for other systems follows their documentation: on Windows a node sets
//! `SO_EXCLUSIVEADDRUSE` and tolerates errors about oversized or undelivered datagrams, and on FreeBSD and macOS it falls back
//! to smaller socket buffers.
//!
//! # Limits
//!
//! Nodes are assumed to be honest. A corrupt datagram, or one from another cluster, is counted and ignored. A forged one is
//! accepted unless the cluster has keys ([`seal`]). Constants or [`Config`] bound all names, metadata, members and queues.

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
pub mod voters;
// Public for dissectors, fuzzers and simulators. Neither applications nor drivers need it.
#[doc(hidden)]
pub mod wire;

// Last, so that the documentation of a type begins with its own methods.
mod earlier_names;

pub use config::{Config, ConfigBuilder};
#[doc(hidden)]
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
