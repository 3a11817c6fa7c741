//! Checks fencing tokens at a resource, such as a database, so that it rejects requests from
//! earlier holders of a lease.
//!
//! A *lease* is a lock that expires, and its holder checks on its own clock whether it is still
//! valid. That check alone does not make a write safe. Between the check and the write, the
//! scheduler, the garbage collector or the hypervisor can pause the process for any length of time,
//! and a packet can wait in a queue. By the time the write arrives, the lease may have another
//! holder.
//!
//! Each grant of a lease therefore comes with a **fencing token**, a number that is higher than all
//! earlier tokens. The holder sends the token with each request. A check at the resource, called a
//! *gate*, rejects any token that is lower than the highest one it has seen. Burrows calls such a
//! token a sequencer (*The Chubby lock service for loosely-coupled distributed systems*, OSDI 2006,
//! §2.4), and Kleppmann explains why it is necessary (*How to do distributed locking*, 2016).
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
//! - **Create the gate with the right cluster id.** The id identifies the cluster that issued a
//!   token. A holder gets it with its lease (`Lease::cluster_id` or `Permit::cluster_id` in the
//!   crate `gossip`), and sends it along with the token. When you create the gate, take the id from
//!   a node of the cluster (`Node::cluster_id`) or from your configuration, and not from the first
//!   client that connects.
//! - **Keep the gate locked while you act.** `admit` tells you only that the token is valid *now*,
//!   and a higher token could be admitted before you write. Because `admit` takes `&mut self`, a
//!   shared gate is behind a lock. Hold that lock until the write is done, or compare the token in
//!   the same transaction as the write.
//! - **Check reads too.** A new holder must present its token to the gate once before it reads
//!   anything that it will act on. Otherwise the old holder can still write after that read, and
//!   the new holder acts on stale data. This is rule T3 in `docs/design/protocol.md` in the
//!   repository.
//! - **Use one gate per resource and lease**, and put it at the resource. A check in the client
//!   does not help, because the client may be paused after it.
//!
//! # Guarantees and limits
//!
//! - Once the gate has admitted a token, it never admits a lower one. With the feature `std`,
//!   `PersistentGate` guarantees this across crashes and restarts, as long as its file is neither
//!   removed nor restored from a backup.
//! - The gate rejects tokens of another cluster or another lease, because their numbers are not
//!   comparable with the ones that it has seen.
//! - It does **not** reject a holder whose lease has expired until a later holder has presented its
//!   token, because until then there is no conflict.
//! - It does **not** check that a token was ever granted. It assumes that callers are honest, so
//!   authenticate them by other means.
//! - It does **not** order the requests of one holder, or ensure that an admitted write succeeds.
//!
//! # Features
//!
//! No feature is enabled by default. The crate then has no dependencies, does not allocate, and
//! does not need the standard library. The feature `std` adds `PersistentGate`, which keeps the
//! highest token in a file.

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
