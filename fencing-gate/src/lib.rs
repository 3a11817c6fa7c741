//! Checks fencing tokens at a resource, so that it rejects holders of outdated leases.
//!
//! A lease makes its holder exclusive, and expires by the holder's own clock. That alone is not
//! safe. Between the holder's last check of the clock and its write, the scheduler, the garbage
//! collector or the hypervisor can pause the process for any length of time, and a packet can wait
//! in a queue. When the write arrives, the lease may have another holder. Every grant therefore has
//! an increasing number, its **fencing token**, and the resource rejects any token lower than the
//! highest that it has seen. Burrows calls this a sequencer (*The Chubby lock service for
//! loosely-coupled distributed systems*, OSDI 2006, §2.4), and Kleppmann explains why it is
//! necessary (*How to do distributed locking*, 2016).
//!
//! ```
//! use fencing_gate::{FencingGate, Refused, Token};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let cluster_id = 0x5eed; // tokens are comparable only within one cluster
//! let mut gate = FencingGate::new(cluster_id, "orders/leader")?;
//!
//! gate.admit(cluster_id, "orders/leader", Token::new(7))?; // the first holder
//! gate.admit(cluster_id, "orders/leader", Token::new(7))?; // … may use its token repeatedly
//! gate.admit(cluster_id, "orders/leader", Token::new(9))?; // the next holder takes over
//!
//! // the first resumes after a pause
//! let late = gate.admit(cluster_id, "orders/leader", Token::new(7));
//! assert!(matches!(late, Err(Refused::Stale { .. })));
//! # Ok(())
//! # }
//! ```
//!
//! # How to use it
//!
//! - **The cluster id** identifies the cluster that issued a token. A holder gets it with its lease
//!   (`Lease::cluster_id`, `Permit::cluster_id` in the crate `gossip`) and presents it with the
//!   token. When you create the gate, take it from a node of the cluster (`Node::cluster_id`) or
//!   from your configuration, not from the first client that connects.
//! - **Keep the gate locked while you act.** `admit` only says that the token is valid *now*, and a
//!   higher token may be admitted before your write. `admit` takes `&mut self`: hold the lock that
//!   gave you that reference until the write is done, or compare the token in the same transaction
//!   as the write.
//! - **Reads must pass the gate too** (rule T3 of `docs/design/protocol.md`). A new holder must
//!   pass it once before it reads anything that it will act on. Otherwise the old holder can still
//!   write after that read, and the new one acts on stale data.
//! - **Use one gate per resource and lease**, at the resource. A check in the client does not help,
//!   since the client may be paused.
//!
//! # Guarantees and limits
//!
//! - Once the gate has admitted a token, it admits no lower one. With the feature `std`,
//!   `PersistentGate` guarantees this across crashes and restarts, as long as its file is neither
//!   removed nor restored from a backup.
//! - The gate rejects tokens of another cluster id or another lease, because their numbers are not
//!   comparable with its own.
//! - It does **not** reject an expired holder until a later holder has passed the gate, since until
//!   then there is no conflict.
//! - It does **not** check that a token was ever granted. It assumes honest callers, so
//!   authenticate them by other means.
//! - It does **not** order the requests of one holder, or ensure that an admitted write succeeds.
//!
//! # Features
//!
//! None by default: no standard library, no allocation, no dependencies. `std` adds
//! `PersistentGate`.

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
