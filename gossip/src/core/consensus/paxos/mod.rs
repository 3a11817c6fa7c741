//! The built-in consensus engine: single-decree Paxos (Lamport, *Paxos Made Simple*, 2001, §2.2)
//! among the voters of one view.
//!
//! [`Acceptor`] is a voter's acceptor, and [`Paxos`] its proposer with the timers. The inputs are a
//! proposed delta, messages from other voters, and the time. The outputs are acceptor state to
//! persist, messages to send once it is durable, and the decided delta, which may be another
//! voter's. This module does no I/O, and does not interpret leases, suspicions or vouchers.

mod acceptor;
mod ballot;
mod proposer;
mod round_zero;

pub use acceptor::Acceptor;
pub use ballot::{Ballot, RegisterMessage, Round};
pub use proposer::Paxos;
pub(crate) use proposer::PaxosContext;
