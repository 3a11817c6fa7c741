//! A gate in front of a resource that keeps out holders of outdated leases.
//!
//! A lease tells its holder that it is the only one, and ends by the holder's own clock. That is not enough. Between
//! the last look at the clock and the write that follows, the scheduler, the garbage collector or the hypervisor can
//! pause a process for any length of time, and a packet can wait in a queue. By the time the write arrives, the lease
//! is somebody else's. So every grant has a number that only grows, its **fencing token**, and the resource refuses any
//! token lower than the highest it has seen. Burrows calls it a sequencer (*The Chubby lock service for loosely-coupled
//! distributed systems*, OSDI 2006, §2.4); Kleppmann explains why nothing less will do (*How to do distributed
//! locking*, 2016).
//!
//! ```
//! use fencing_gate::{FencingGate, Refused, Token};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let genesis = 0x5eed; // the history that tokens are counted in
//! let mut gate = FencingGate::new(genesis, "orders/leader")?;
//!
//! gate.admit(genesis, "orders/leader", Token::new(7))?; // the first holder
//! gate.admit(genesis, "orders/leader", Token::new(7))?; // … may come as often as it likes
//! gate.admit(genesis, "orders/leader", Token::new(9))?; // the next one takes over
//!
//! let late = gate.admit(genesis, "orders/leader", Token::new(7)); // the first wakes up from its pause
//! assert!(matches!(late, Err(Refused::Stale { .. })));
//! # Ok(())
//! # }
//! ```
//!
//! # How to use it
//!
//! - **The genesis id** names the history in which tokens are counted. Holders get it with their lease
//!   (`Lease::genesis`, `Permit::genesis` in the crate `gossip`) and show it with the token. To create the gate, take
//!   it from a node of the cluster (`Node::genesis`) or from the configuration, and not from the first client that
//!   comes by.
//! - **Keep the gate locked while you act.** `admit` says that the token is good *now*. If another token is admitted
//!   before the write, the write is late after all. `admit` takes `&mut self`: keep the lock that gave you that until
//!   the write is done, or compare the token in the same transaction as the write.
//! - **Reads pass it too** (rule T3 of `docs/protocol.md`). A new holder must pass the gate once before it reads anything that it will act
//!   on. Otherwise the old holder is still admitted, may write after that read, and the new one acts on outdated data.
//! - **One gate per resource and lease**, at the resource. The client is the wrong place: it is what cannot be trusted
//!   here.
//!
//! # What it promises, and what it does not
//!
//! - Once a token has been admitted, no lower one is. With the feature `std`, `PersistentGate` keeps this promise
//!   across crashes and restarts, as long as its file is neither removed nor restored from a backup.
//! - Tokens of another history (another genesis id) or of another lease are refused: their numbers cannot be compared
//!   with these.
//! - It does **not** keep out a holder whose lease has ended until a later holder has come to the gate: before that,
//!   nobody is harmed.
//! - It does **not** check that a token was ever granted. It assumes that its callers are honest: authenticate them by
//!   other means.
//! - It does **not** put the requests of one holder in order, or make sure that an admitted write succeeds.
//!
//! # Features
//!
//! None by default: no standard library, no allocation, no dependencies. `std` adds `PersistentGate`.

#![cfg_attr(not(feature = "std"), no_std)]

mod gate;
mod name;
#[cfg(feature = "std")]
mod persistent;
mod token;

pub use gate::{FencingGate, Refused};
pub use name::{LeaseName, NameError};
#[cfg(feature = "std")]
pub use persistent::{GateError, PersistentGate};
pub use token::Token;
