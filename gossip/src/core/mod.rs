//! The protocol as two state machines without I/O: [`Node`] and [`Quorum`](quorum::Quorum).
//!
//! [`Node`] is a complete member: it joins, gossips and detects failures. It contains a `Quorum`, which decides views, evictions and
//! leases, and can also be driven alone. Inputs are datagrams, timeouts and commands, each with a reading of the clocks. Outputs are
//! datagrams, the next timeout, events and state to store. The core has no sockets, tasks, clocks or unseeded randomness, so equal
//! inputs give equal outputs. Each component changes only its own state, and reads the others through arguments.
//!
//! | folder | contents |
//! | --- | --- |
//! | `node` | `Node`, which owns the components and routes between them |
//! | `membership` | the member list, rings, dissemination, anti-entropy and broadcasts |
//! | `detection` | heartbeats, probes and this node's opinions |
//! | `lifecycle` | seeds, this node's address, graceful leave and rejoin |
//! | `quorum` | bootstrap, eviction, vouchers, leases, reconfiguration and catch-up |
//! | `view`, `paxos` | the decided state, and the consensus on each change to it |
//! | `status` | verdicts, the health of the voters and the cluster version |
//! | `state` | each member's key/value state, and its replication |
//! | `peer_clock`, `clock_offset` | bounds on one neighbour's clock; offsets between all clocks, and cluster time |
//! | `context` | what all components share: identity, time, timers and output queues |
//! | `types`, `events` | plain data, events and counters |

pub(crate) mod clock_offset;
mod context;
#[cfg(feature = "seal")]
pub(crate) mod crypto;
mod detection;
pub(crate) mod events;
pub(crate) mod holder;
mod lifecycle;
mod membership;
pub(crate) mod node;
pub(crate) mod paxos;
pub(crate) mod peer_clock;
pub(crate) mod pool;
pub mod quorum;
pub(crate) mod state;
pub(crate) mod status;
pub(crate) mod types;
pub(crate) mod view;

/// Consensus on the next view: the trait [`Register`](register::Register) and its built-in engine, [`Paxos`](register::Paxos).
///
/// [`Node`] uses Paxos. A program that drives a [`Quorum`](quorum::Quorum) itself can supply any engine that agrees on opaque values,
/// such as a key-value store with transactions.
#[doc(hidden)]
pub mod register {
    pub use super::paxos::{Ballot, Ballots, Paxos, RegisterMessage, Round};
    pub use super::quorum::{Register, RegisterContext, RegisterContext as Desk};
}

pub use self::clock_offset::Clock;
pub use self::context::outbox::Transmit;
pub use self::detection::read_delay_max;
pub use self::lifecycle::rejoin_backoff::RejoinBackoff;
pub use self::lifecycle::{End, Rejoin, RejoinReason};
pub use self::membership::roster::Roster;
pub use self::node::handover::Handover;
pub use self::node::{Node, Setup};
pub use self::types::identity::InstanceId;
pub use self::types::time::Now;
pub use crate::codec::limits::DATAGRAM_MAX;

// Documented at the root of the crate, and in `member`.
#[doc(hidden)]
pub use self::node::member::{Link, Member};

// The names in earlier releases.
#[doc(hidden)]
pub use self::{
    Rejoin as Over, RejoinBackoff as Comebacks, RejoinReason as Why, read_delay_max as between_looks,
};
