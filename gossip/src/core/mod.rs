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

pub(crate) mod chain;
pub(crate) mod clock;
pub(crate) mod clocks;
mod comebacks;
mod context;
pub(crate) mod counters;
mod directory;
pub(crate) mod event;
mod health;
mod hints;
pub(crate) mod identity;
pub(crate) mod level;
mod life;
mod node;
pub(crate) mod opinion;
mod outbox;
pub(crate) mod paxos;
mod place;
pub mod quorum;
mod reading;
pub(crate) mod record;
mod rng;
mod seeds;
mod sight;
pub(crate) mod standing;
mod timer;
pub(crate) mod votes;
mod watch;

/// Consensus on the next view, as programs see it: the trait [`Register`](register::Register), and the embedded engine behind it,
/// [`Paxos`](register::Paxos).
///
/// [`Node`] decides with Paxos. A program that drives a [`Quorum`](quorum::Quorum) by itself can hand it any engine that agrees on
/// opaque values, such as a store with transactions on a key.
pub mod register {
    pub use super::paxos::{Ballot, Ballots, Paxos, RegisterMessage, Round};
    pub use super::quorum::{Desk, Register};
}

pub use self::clocks::Clock;
pub use self::comebacks::Comebacks;
pub use self::directory::roster::Roster;
pub use self::life::{End, Over, Why};
pub use self::node::handover::Handover;
pub use self::node::member::{Link, Member};
pub use self::node::{Node, Setup};
pub use self::outbox::Transmit;
pub use self::watch::between_looks;
