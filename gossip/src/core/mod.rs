//! The protocol as a state machine without I/O, for other runtimes and for simulators.
//!
//! You need this module only if you want to run a node without tokio. You then write a *driver*,
//! which is a loop that does the I/O for the state machine.
//!
//! [`Node`] implements a complete member, which joins a cluster, gossips, detects failures, votes
//! and holds leases. You pass it datagrams, timeouts and commands, each with the current time. It
//! returns the datagrams to send, its next timeout, events, and the state to write to disk. It uses
//! no sockets, tasks or clocks, and takes its random numbers from a seed that you supply, so the
//! same inputs always give the same outputs.
//!
//! This is a minimal driver on a blocking socket, for a node that has no storage. [The full
//! loop](#the-drivers-loop) is below.
//!
//! ```
//! use std::net::UdpSocket;
//! use std::time::{Duration, Instant};
//!
//! use gossip::core::{DATAGRAM_MAX, Minor, Node, Now, Setup};
//! use gossip::{Config, Event, Identity, Incarnation, NodeId};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let (random_bytes, rng_seed) = ([7; 11], 7);
//! let socket = UdpSocket::bind("127.0.0.1:0")?;
//! let start = Instant::now();
//! let now = || Now::from(start.elapsed());
//! let mut node = Node::new(now(), Setup {
//!     config: Config::builder("demo").build()?,
//!     identity: Identity {
//!         id: NodeId::new("n1")?,
//!         storage: Default::default(),
//!         incarnation: Incarnation::FIRST, // must be higher at each start
//!         boot: Minor::announce(random_bytes),
//!     },
//!     addr: socket.local_addr()?,
//!     seeds: Vec::new(),
//!     metadata: Default::default(),
//!     durable: Default::default(),
//!     rng_seed,
//! });
//!
//! let mut buf = [0; DATAGRAM_MAX];
//! while let Some(due) = node.poll_timeout() {
//!     let wait = due.saturating_sub(start.elapsed());
//!     socket.set_read_timeout(Some(wait.max(Duration::from_millis(1))))?;
//!     if let Ok((len, from)) = socket.recv_from(&mut buf) {
//!         node.handle_datagram(now(), from, &buf[..len]);
//!     }
//!     node.handle_timeout(now());
//!     while let Some(transmit) = node.poll_transmit(&mut buf) {
//!         socket.send_to(&buf[..transmit.len], transmit.to)?;
//!     }
//!     while let Some(event) = node.poll_event() {
//!         println!("{event}");
//!         if event == Event::Ready {
//!             node.leave(now())?;
//!         }
//!     }
//! }
//! # Ok(())
//! # }
//! ```
//!
//! # The driver's loop
//!
//! 1. Wait for a datagram, a command, or the deadline from [`Node::poll_timeout`].
//! 2. Pass all pending datagrams to [`Node::handle_datagram`], with a time that you read after
//!    receiving them.
//! 3. Run the command, if there is one.
//! 4. Call [`Node::handle_timeout`] if the deadline has passed. If [`Node::poll_seed_refresh`]
//!    returns true, resolve the seeds' names again and pass the addresses to [`Node::set_seeds`].
//! 5. Persist what [`Node::poll_write`] returns, and report the result to [`Node::handle_written`].
//!    Until you do, the node delays everything that depends on that write. If the write fails, wait
//!    a while and then call [`Node::retry_write`]. At the next start, pass the last state that you
//!    wrote as [`Setup::durable`]. With an external store, use [`Node::poll_store`] instead.
//! 6. Call [`Node::poll_transmit`] until it returns `None`, and send the datagrams.
//! 7. Call [`Node::poll_event`] until it returns `None`.
//! 8. If [`Node::poll_rejoin`] reports that the node must rejoin, persist the next incarnation
//!    number, call [`Node::rejoin`], and go back to step 5.
//! 9. Stop if [`Node::end`] reports that the node has ended. Do not rely on the events for this,
//!    because they can be dropped. If the storage [was rolled back](Node::is_rolled_back), give it
//!    a new id as in step 8.
//!
//! The following code runs one iteration of that loop, for a node with storage. It writes to disk
//! and resolves names inside the loop. If either can take as long as a heartbeat interval, do it in
//! the background instead.
//!
//! ```
#![doc = include_str!("example_driver.rs")]
//! ```

/// Whether the simulator has switched on a deliberate bug of `mutant.rs`. False in any other build.
macro_rules! mutant {
    ($bug:ident) => {{
        #[cfg(feature = "mutants")]
        let is_active = crate::core::mutant::Mutant::$bug.is_active();
        #[cfg(not(feature = "mutants"))]
        let is_active = false;
        is_active
    }};
}

/// A coverage mark: a test in the simulator can require that it reaches this place, and that the
/// condition holds there. Any other build compiles neither the mark nor its condition.
macro_rules! mark {
    ($name:ident $(if $condition:expr)?) => {
        #[cfg(feature = "mutants")]
        if true $(&& $condition)? {
            cov_mark::hit!($name);
        }
    };
}

// `docs/design/architecture.md` maps these folders. Each is a component that changes only its own
// state, and reads the others through arguments. The rest of the crate sees only plain data, and
// `driver_api`.
mod budget;
mod clock_estimation;
mod clocks;
mod consensus;
mod context;
#[cfg(feature = "crypto")]
mod crypto;
pub(crate) mod events;
pub(crate) mod exports;
mod failure_detection;
mod lifecycle;
mod membership;
#[cfg(feature = "mutants")]
pub mod mutant;
mod node;
mod pool;
mod state;
pub(crate) mod types;
mod voting;

/// Consensus on the next view: the trait [`Register`](register::Register) and its built-in engine,
/// [`Paxos`](register::Paxos).
///
/// [`Node`] uses Paxos. A program that drives a [`Quorum`](quorum::Quorum) itself can supply any
/// engine that agrees on opaque values, such as a key-value store with transactions.
#[cfg(feature = "internals")]
pub mod register {
    pub use super::consensus::paxos::{Acceptor, Ballot, Paxos, RegisterMessage, Round};
    pub use super::consensus::quorum::{Register, RegisterContext};
}

/// The state that a driver stores for the voters' decisions, and the deadline of leases.
pub mod quorum {
    #[cfg(feature = "internals")]
    pub use super::consensus::quorum::*;
    pub use super::consensus::quorum::{Durable, Moment};
}

pub use self::context::outbox::Transmit;
pub use self::lifecycle::{End, Rejoin, RejoinReason};
pub(crate) use self::node::driver_api;
pub use self::node::rejoin::RejoinSetup;
pub use self::node::{Node, Setup};
pub use self::types::time::Now;
pub use crate::codec::limits::DATAGRAM_MAX;
pub use crate::codec::minor::Minor;

#[cfg(feature = "internals")]
pub use self::{
    clocks::Clock, failure_detection::heartbeats::read_delay_max,
    lifecycle::rejoin_backoff::RejoinBackoff, membership::roster::Roster, node::handover::Handover,
};
