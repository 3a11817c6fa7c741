//! UDP membership gossip with calibrated suspicion.
//!
//! Every node knows every member, exchanges heartbeats with some of them, and learns what each observer thinks of the nodes it
//! watches. An opinion is only an opinion: whether a node is dead, and who holds which lease, is decided by a majority of
//! *voters*, in numbered [views](View) that are the same everywhere.
//!
//! ```
//! use gossip::{Event, Node, NodeId};
//!
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! // The first node of a cluster has no seeds. Port 0 lets the system choose.
//! let one = Node::builder("demo", "one").bind("127.0.0.1:0".parse()?).start_on_thread().await?;
//!
//! // Every other node calls one that it knows.
//! let two = Node::builder("demo", "two")
//!     .bind("127.0.0.1:0".parse()?)
//!     .seed(one.addr().to_string())
//!     .metadata("role", "worker")
//!     .start_on_thread()
//!     .await?;
//!
//! // What happens, as it happens.
//! let mut events = one.events();
//! while let Some(event) = events.next().await {
//!     if let Event::Joined { id, addr, .. } = event {
//!         println!("{id} joined at {addr}");
//!         break;
//!     }
//! }
//!
//! // What the node knows: the members with their metadata, and what each observer thinks of them.
//! let two_id = NodeId::new("two")?;
//! for member in one.members().await? {
//!     println!("{member}");
//! }
//! for said in one.suspicion(&two_id).await? {
//!     println!("{said}"); // one trusts it, φ = 0.2
//! }
//!
//! two.leave().await?; // a farewell, not a failure
//! one.shutdown().await;
//! # Ok(())
//! # }
//! ```
//!
//! To send work to members, or to place keys on them, use a [`pool`]. It needs no voters and no disk.
//!
//! # How it works
//!
//! - **Heartbeats** go directly to a node's neighbours: to everybody in a small cluster, to about ten neighbours on five hash rings
//!   in a large one, so that the cost of a node does not depend on the number of members. Each heartbeat acknowledges the newest one
//!   from the node that it goes to, and carries news. Nothing else feeds the failure detector.
//! - **Records** say who a node is, where it is, and what it wants known. Only the node itself writes its record, and it counts its
//!   changes: the record with the higher count is the newer one, and no clock is involved.
//! - **News** rides on heartbeats a limited number of times. Where heartbeats are far apart, a suspicion is sent at once. Nodes find
//!   what they have missed by comparing digests, which takes four bytes while there is no difference, and datagrams of at most
//!   1,200 bytes however large the cluster is.
//! - **Suspicion** is a level φ = −log₁₀ P(a live node is this silent). As it rises, other nodes are asked whether they can reach the
//!   silent one; failed attempts raise the level further. At the threshold the *opinion* of it changes, to [`Opinion::Suspect`], or
//!   to [`Opinion::Unsure`] if others have just reached it, and is published with a version.
//! - **A node's own silence** is nobody else's fault: a process that was not scheduled subtracts that time from everybody's silence
//!   before it judges, and one that hears nobody at all is unsure of the others rather than suspicious.
//! - **Verdicts** are decided by the voters ([`ConfigBuilder::founders`]). First a view suspends the node, and voters stop vouching for
//!   it. Once a majority has certified that all its promises to the node have run out, a view declares that life of it dead, for
//!   ever. See [`Verdict`], [`Event::Verdict`], and `docs/protocol.md` in the repository.
//! - **Leases** are granted in views ([`Node::acquire`]); the number of the view is the fencing token. A lease is good while a
//!   majority vouches for its holder, by the holder's own clock, and [`Lease::check`] reads that clock at the moment of use.
//! - **Nobody is forgotten** who has neither left nor been declared dead. Members out of reach are called again and again, so the
//!   halves of a cluster find each other after a partition of any length.
//!
//! # Running it
//!
//! [`Node`] is a handle to a tokio task that owns the socket and the state file. The task runs on a thread of its own
//! ([`Builder::start_on_thread`]), or on your runtime ([`Builder::start`]), where it stands still while anything blocks that. Writes to the
//! state file and name lookups have threads of their own too. All decisions are made in [`core::Node`], a state
//! machine without sockets, tasks or clocks, which other runtimes and simulators can drive:
//!
//! 1. wait for a datagram, a command, or the time that [`core::Node::poll_timeout`] returns;
//! 2. hand in all datagrams that have arrived ([`core::Node::handle_datagram`]), with a clock reading taken after they were received;
//! 3. hand in the command, if there was one;
//! 4. call [`core::Node::handle_timeout`], if it is time;
//! 5. put the state that [`core::Node::poll_write`] returns on stable storage, and report the outcome with
//!    [`core::Node::handle_written`]: until then the node holds back all that depends on it. The last state written is the
//!    [`core::Setup::durable`] of the next start;
//! 6. send what [`core::Node::poll_transmit`] writes, until there is nothing left;
//! 7. pass on what [`core::Node::poll_event`] returns, until there is nothing left;
//! 8. check whether the node has come to an end: for good ([`core::Node::end`]), or so that another life has to begin
//!    ([`core::Node::over`]). Events say so too, but may be lost.
//!
//! # Features
//!
//! - `tokio` (default): [`Node`] and what it needs. Without it there are only the state machines: [`core`] and [`pool`].
//! - `seal` (part of `tokio`): encrypted and authenticated datagrams ([`seal`]), for other runtimes too.
//! - `stream`: [`Events::stream`], [`Watch::stream`] and [`Changes::stream`], for the combinators of `futures`.
//! - `tower`: [`Pool::discover`], which feeds a tower load balancer.
//! - `fencing`: the token of a lease becomes that of a `fencing-gate`.
//! - `faults`: loss, delay and cuts injected between a node and its socket; for tests.
//! - `faulty-links`: only the links that `faults` injects, without I/O, for programs that relay datagrams and break some of them.
//!
//! # Platforms
//!
//! On Linux two clocks measure a lease, and the first to run out ends it: one keeps going while the host is suspended, and the other
//! is never slewed. Elsewhere [`std::time::Instant`] stands in for both. Where that stops while the host sleeps, as on macOS, a node
//! that wakes up takes its leases to be as good as before: **stepping down by one's own clock does not hold across a suspension
//! there**, and only the resource's check of the token (the crate `fencing-gate`) protects.
//!
//! The library has run on Linux only. What is written for other systems follows their documentation: on Windows, a node claims its
//! address for itself (`SO_EXCLUSIVEADDRUSE`), and is not bothered by datagrams that are too long or found nobody; on FreeBSD and macOS,
//! which refuse large socket buffers, it asks for smaller ones.
//!
//! # Limits
//!
//! Nodes are assumed to be honest. A damaged datagram, or one from another cluster, is counted and changes nothing; one that was
//! forged on purpose is believed, unless the cluster has keys ([`seal`]). Names, metadata, members, news, events and waiting datagrams are all bounded, by constants or by
//! [`Config`].

mod config;
pub mod core;
#[cfg(feature = "tokio")]
mod driver;
mod error;
#[cfg(feature = "faulty-links")]
pub mod faults;
#[cfg(feature = "tokio")]
mod handle;
mod hash;
mod holder;
pub mod metrics;
mod output;
pub mod pool;
mod range;
#[cfg(feature = "seal")]
pub mod seal;
pub mod wire;

/// Another name of [`seal`]: authenticated encryption of datagrams.
#[cfg(feature = "seal")]
pub use seal as crypto;

pub use config::{Config, ConfigBuilder};
pub use error::{CommandError, ConfigError, IdError, MetadataError, SetError, TellError};

#[cfg(feature = "tokio")]
pub use driver::encryption::KeysInUse;
#[cfg(feature = "tokio")]
pub use driver::error::{KeyFileError, StartError, StopReason, Stopped, StorageError};
#[cfg(feature = "tokio")]
pub use driver::handover::{Handover, HandoverError};
#[cfg(feature = "tokio")]
pub use driver::{OnEviction, OnWrongClock};
#[cfg(feature = "tower")]
pub use handle::Discover;
#[cfg(feature = "tokio")]
pub use handle::{
    Builder, Changes, Clock, Events, Expired, Farewell, HeldOpinion, HolderWatch, Lease, Node, NodeError,
    Permit, Pool, PoolBuilder, Watch,
};
#[cfg(feature = "stream")]
pub use handle::{ChangeStream, EventStream, MemberStream};
pub use holder::{Holder, LeaseWait};
pub use output::report;

pub use crate::core::clock_offset::{Ahead, Bounds, MemberClock, Order};
pub use crate::core::events::counters::Counters;
pub use crate::core::events::event::{Event, Refusal, Verdict};
pub use crate::core::events::votes::{VoterCondition, Votes};
pub use crate::core::quorum::{
    ClusterId, Denial, Epoch, GenesisId, LeaseName, LeaseState, QuorumStatus, Standing, StorageState, View,
};
pub use crate::core::status::cluster_version::{ViewLevel, ViewLevel as ClusterVersion};
pub use crate::core::types::identity::{
    BootId, Identity, Incarnation, InstanceId, NodeId, StorageId, Version,
};
pub use crate::core::types::opinion::{Opinion, Suspicion};
pub use crate::core::types::record::{Metadata, MetadataChange, Pause, Record, Status};
pub use crate::core::types::time::Now;
pub use crate::core::{Link, Member};
pub use crate::wire::DATAGRAM_MAX;
