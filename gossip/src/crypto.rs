//! Authenticated encryption of datagrams, with replay protection and key rotation.
//!
//! To encrypt a cluster's traffic, pass a key file to `Builder::key_file` on each node. The rest of
//! this page describes how the encryption works, for readers who review it or write their own
//! driver.
//!
//! [`Keys`] is a cluster's list of keys, parsed from a key file. A [`Sealer`] sits between
//! [`core`](crate::core) and the network. It encrypts (*seals*) outgoing datagrams, and
//! authenticates and decrypts (*opens*) incoming ones. This module uses no files, sockets, clocks
//! or randomness, and does not interpret messages.
//!
//! # Datagram format
//!
//! An encrypted datagram is 18 bytes longer than the plaintext one:
//!
//! ```text
//!  0      2         3       4         8               16      22              n−16      n ≤ 1,200
//!  ├──────┼─────────┼───────┼─────────┼───────────────┼───────┼────── … ──────┼─────────┤
//!  │ magic│ version │ flags │ key tag │  instance id  │ count │ encrypted     │ tag     │
//! ```
//!
//! - The **cipher** is AES-256-GCM-SIV (RFC 8452). It tolerates the reuse of a nonce, which can
//!   happen after a virtual machine is restored from a snapshot.
//! - The **nonce** is the count, followed by the first six bytes of the sender's instance id. Each
//!   incarnation (each run of a node) has one counter for all receivers. The counter advances to
//!   the next even number for a heartbeat and to the next odd number for any other datagram, so a
//!   receiver can tell which datagrams are urgent before it decrypts them. Datagrams with key/value
//!   state use a second counter, which runs through the odd numbers from 2⁴⁷, and they have their
//!   own replay window.
//! - The **associated data** is the unencrypted header, followed by the cluster's name, which is
//!   not sent.
//! - The **encrypted** part is everything that follows the sender's instance id in the plaintext
//!   datagram, except the checksum.
//! - In the **flags**, bit 0 is always set. If bit 1 is set, the last four bytes of the body
//!   advertise a newer entry of the sender's key list. Plaintext datagrams can advertise an entry
//!   too. Bits 2 and 3 identify the cipher, and are 0 for this one.
//! - The **key tag** identifies the key. It is the first four bytes of the authentication tag of an
//!   empty message, whose nonce is twelve bytes `ff`, and whose associated data is `gossip key tag`
//!   followed by the cluster's name. In an advertisement, four zero bytes stand for plaintext.
//!
//! # Key selection
//!
//! Every node has a list of [`Keys`], newest first, and accepts datagrams that use any entry on it.
//! When it sends to a member, it uses the newest entry that the member's latest datagram used or
//! advertised. Two nodes therefore switch to a new key as soon as both have it, whichever of them
//! gets it first, and they switch back if the key is removed. Plaintext can be an entry on the
//! list, and is treated like any other entry.
//!
//! If a node has received nothing from a peer yet, it does not know which keys the peer has, so it
//! sends one copy of the datagram for each entry. But if a request was not addressed to the node's
//! current incarnation, the node replies with a single copy, which uses the same entry as the
//! request. So encryption cannot be used to amplify traffic.
//!
//! # Replay protection
//!
//! A [`Sealer`] rejects a datagram that it has already seen, with these exceptions:
//!
//! - A datagram that is addressed to another incarnation, of this node or of another node, may be
//!   accepted again. The core replies to it, but does not trust any of its contents.
//! - A join request without a specific receiver may be accepted again, because a machine that was
//!   restored from a snapshot reuses its counts.
//! - After a handover to a new process, that process may accept a datagram with key/value state
//!   once more. At worst, it then repeats a reply to that neighbour.

pub use crate::core::exports::{Entry, Keys, KeysError, Sealer};
#[cfg(feature = "tokio")]
pub use crate::driver::command::KeysInUse;
