//! Bytes to messages and back.
//!
//! Lives here: the frame around every datagram, the messages in it, and every limit on them. Flows in: bytes from
//! anyone. Flows out: values that cannot hold nonsense, or a reason for refusal. Never here: what a message means. No
//! other module uses `bincode`.
//!
//! A datagram is
//!
//! ```text
//!  0      2         3       4             8                n−4       n ≤ 1,200
//!  ├──────┼─────────┼───────┼─────────────┼─── … ──────────┼─────────┤
//!  │ magic│ version │ flags │ cluster tag │ body           │ CRC-32C │
//! ```
//!
//! The body is the sender's life, the receiver's tag, one [`Head`], and then [`Item`]s to the end. The number of items
//! is not on the wire. Lists within an item have limits, which are checked before anything is allocated. A body that
//! does not decode to its last byte is refused as a whole. The checksum also covers the cluster's name, which is not
//! sent.
//!
//! If bit 1 of the flags is set, the last four bytes of the body are no item but the name of a key. Bit 0 is that of a sealed datagram,
//! which has another layout (`seal`).
//!
//! The lower half of the version byte says what the sender can read ([`Minor`], which also tells how to add to the wire).
//!
//! The module is public for tools: dissectors, fuzzers, simulators. Its types are as stable as the rest of the API: only those that are
//! `#[non_exhaustive]` grow.

mod broadcast;
pub(crate) mod classify;
mod extensions;
pub(crate) mod frame;
mod limits;
mod membership;
mod message;
mod minor;
mod pack;

pub use broadcast::Hint;
pub use classify::looks_like_heartbeat;
pub use extensions::{History, More, Pace, Time};
pub use frame::{Encoder, Frame, Reject, decode, reseal};
pub use limits::{Age, Bytes, Count, HeartbeatInterval, Micros, Padding, Tag};
pub use membership::{Caller, Reach, Reachability};
pub use message::{Ack, Bucket, Contact, Head, Heartbeat, Item, Stamp, Sums, Survey, Voucher};
pub use minor::Minor;
pub use pack::{UnpackError, pack, unpack};

pub use crate::core::paxos::{Ballot, RegisterMessage, Round};
pub use crate::core::quorum::{Envelope, Message, Standing};
pub use crate::core::types::identity::{InstanceId, Key, Life};
pub use crate::core::types::opinion::{Doubt, Doubts, Level, Opinions};

/// The largest datagram, in bytes: it passes every path that IPv6 allows, with room for tunnels.
pub const DATAGRAM_MAX: usize = 1200;

/// How much longer a datagram becomes by sealing, at most.
pub(crate) const SEAL_LEN: usize = 22;
