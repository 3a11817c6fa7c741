//! Authenticated encryption of datagrams, with replay protection and key rotation.
//!
//! [`Keys`] is a cluster's key list, parsed from a key file. [`Sealer`] sits between
//! [`core`](crate::core) and the network: it encrypts (*seals*) outgoing datagrams, and
//! authenticates and decrypts (*opens*) incoming ones. This module uses no files, sockets, clocks
//! or randomness, and does not interpret messages.
//!
//! An encrypted datagram is 18 bytes longer than the plaintext one:
//!
//! ```text
//!  0      2         3       4         8               16      22              n−16      n ≤ 1,200
//!  ├──────┼─────────┼───────┼─────────┼───────────────┼───────┼────── … ──────┼─────────┤
//!  │ magic│ version │ flags │ key tag │  instance id  │ count │ encrypted     │ tag     │
//! ```
//!
//! - **Cipher**: AES-256-GCM-SIV (RFC 8452). It tolerates a reused nonce, as after a virtual
//!   machine is restored from a snapshot.
//! - **Nonce**: the count, then the first six bytes of the sender's instance id. Each incarnation
//!   has one counter for all receivers. It advances to the next even number for a heartbeat and to
//!   the next odd one otherwise, so a receiver knows before decrypting which datagrams can wait.
//!   Datagrams with key/value state have a second counter, of odd numbers from 2⁴⁷, and their own
//!   replay window.
//! - **Associated data**: the unencrypted header, then the cluster's name, which is not sent.
//! - **Encrypted**: everything after the sender's instance id in the plaintext datagram, except the
//!   checksum.
//! - **Flags**: bit 0 is set. If bit 1 is set, the last four bytes of the body advertise a newer
//!   entry of the sender's key list; plaintext datagrams can do this too. Bits 2 and 3 identify the
//!   cipher, and are 0 for this one.
//! - **Key tag**: the first four bytes of the authentication tag of an empty message, with a nonce
//!   of twelve bytes `ff` and, as associated data, `gossip key tag` and the cluster's name. In an
//!   advertisement, four zero bytes mean plaintext.
//!
//! # Key selection
//!
//! Every node has a list of [`Keys`], newest first, and accepts every entry on it. It sends to each
//! member with the newest entry that the member's latest datagram used or advertised. Two nodes
//! therefore switch to a new key as soon as both have it, in whichever order they get it, and
//! switch back if it is removed. Plaintext is an entry like any other.
//!
//! To a peer from which it has received nothing yet, a node sends one copy per entry. If a request
//! was not addressed to the node's current incarnation, the reply is a single copy with the
//! request's entry, so encryption adds no amplification.
//!
//! # Replay protection
//!
//! [`Sealer`] rejects a datagram that it has already seen, with two exceptions. A datagram
//! addressed to another incarnation, of this node or of another, may pass again: the core replies
//! to it but trusts none of its contents. So may a join request without a specific receiver,
//! because a machine restored from a snapshot reuses its counts. After a handover, the next process
//! may also accept a datagram with key/value state once more, which at most makes it repeat a reply
//! to that neighbour.

pub use crate::core::crypto::{Entry, Keys, KeysError, Sealer};
#[cfg(feature = "tokio")]
pub use crate::driver::command::KeysInUse;
