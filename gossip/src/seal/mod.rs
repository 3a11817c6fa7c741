//! Datagrams that only members can read, write and repeat.
//!
//! Lives here: the keys of a cluster, as a file lists them, and the step between a node and its network that seals what the node
//! sends and opens what arrives. Flows in: plain datagrams of [`core`](crate::core), sealed ones of anybody. Flows out: the same, the
//! other way round. Never here: files, sockets, clocks, randomness, and what a datagram says.
//!
//! A sealed datagram is 18 bytes longer than the plain one:
//!
//! ```text
//!  0      2         3       4         8               16      22              n−16      n ≤ 1,200
//!  ├──────┼─────────┼───────┼─────────┼───────────────┼───────┼────── … ──────┼─────────┤
//!  │ magic│ version │ flags │ key tag │ sender's life │ count │ encrypted     │ tag     │
//! ```
//!
//! - **Cipher**: AES-256-GCM-SIV (RFC 8452). It also stands a nonce that is used twice, as by a virtual machine that was set back.
//! - **Nonce**: the count, then the first six bytes of the life. The count goes up with each datagram of a life, whoever gets it:
//!   to the next even number for a heartbeat, else to the next odd one. So a receiver knows which datagrams can wait before it opens them.
//! - **Authenticated as well**: the bytes before the encrypted ones, then the cluster's name, which is not sent.
//! - **Encrypted**: what follows the sender's life in a plain datagram, without the checksum.
//! - **Flags**: bit 0 is set. If bit 1 is set, the last four encrypted bytes name a newer entry of the sender's list, in plain
//!   datagrams too. Bits 2 and 3 are the number of the cipher, 0 for this one.
//! - **Key tag**: the first four bytes of the tag of an empty message, with a nonce of twelve bytes `ff` and, authenticated, `gossip
//!   key tag` and the cluster's name. Zeros stand for plain text where an entry is named.
//!
//! # Which key
//!
//! Every node has a list of [`Keys`], the newest first, and hears everything on it. It speaks to each member in the newest entry that
//! the latest datagram of this member shows, by being sealed with it or by naming it. So two nodes change to a new key as soon as both
//! have it, in whatever order they get it, and back again if it is taken away. Plain text is an entry like any other.
//!
//! Whoever has not been heard yet is spoken to in every entry, one copy each. An answer to somebody who did not address this very life
//! comes in the entry of the question, and is never longer for being sealed.
//!
//! # Old copies
//!
//! [`Sealer`] refuses what it has seen before. What was said to another life, of this node or of another, passes: the core answers it
//! and believes nothing in it. So do calls to nobody in particular, as a machine that was set back to a snapshot counts from there.

mod entry;
mod frame;
mod key;
mod keys;
mod parse;
mod peers;
mod sealer;
mod window;

pub use entry::Entry;
pub use keys::Keys;
pub use parse::KeysError;
#[cfg(feature = "tokio")]
pub(crate) use sealer::Counts;
pub use sealer::Sealer;
