//! The state machine of one node, without input or output.
//!
//! Lives here: everything that a node decides. Flows in: datagrams, the passing of time, and commands, each with a
//! reading of the clocks. Flows out: datagrams to send, the next moment to be woken, and events. Never here: a socket,
//! a task, a clock, randomness that the caller did not seed, or an iteration whose order depends on anything but the
//! inputs.
//!
//! Each folder is a room that changes only itself, and reads others through arguments. [`Node`] owns the rooms and routes
//! between them:
//!
//! ```text
//! datagram ─► wire ─► node ─┬─► directory   who there is: members, rings, news
//!                           ├─► watch       whom I hear: heartbeats, silences, opinions
//!                           ├─► quorum      what a majority decides and vouches for
//!                           ├─► reading     verdicts, decided or read
//!                           ├─► seeds       whom to call
//!                           ├─► place       where others see me
//!                           ├─► clocks      how far clocks are apart, and what time it is
//!                           ├─► health      how the voters are
//!                           ├─► hints       small messages to all
//!                           └─► life        may this life go on?
//! ```
//!
//! All rooms share the `context`: identity, time, and the ways out.

pub(crate) mod clock_offset;
mod context;
mod detection;
pub(crate) mod events;
mod lifecycle;
mod membership;
mod node;
pub(crate) mod paxos;
pub mod quorum;
pub(crate) mod status;
pub(crate) mod types;
pub(crate) mod view;

/// Consensus on the next view, as programs see it: the trait [`Register`](register::Register), and the embedded engine behind it,
/// [`Paxos`](register::Paxos).
///
/// [`Node`] decides with Paxos. A program that drives a [`Quorum`](quorum::Quorum) by itself can hand it any engine that agrees on
/// opaque values, such as a store with transactions on a key.
pub mod register {
    pub use super::paxos::{Ballot, Ballots, Paxos, RegisterMessage, Round};
    pub use super::quorum::{Desk, Register};
}

pub use self::clock_offset::Clock;
pub use self::context::outbox::Transmit;
pub use self::detection::between_looks;
pub use self::lifecycle::rejoin_backoff::{Comebacks, RejoinBackoff};
pub use self::lifecycle::{End, Over, Why};
pub use self::membership::roster::Roster;
pub use self::node::handover::Handover;
pub use self::node::member::{Link, Member};
pub use self::node::{Node, Setup};
