//! The wire format: encodes and decodes datagrams, and enforces all limits on them.
//!
//! Decoding turns untrusted bytes into validated values or a [`Reject`]. Only this module and
//! `codec` use `bincode`.
//!
//! ```text
//!  0      2         3       4             8                n−4       n ≤ 1,200
//!  ├──────┼─────────┼───────┼─────────────┼─── … ──────────┼─────────┤
//!  │ magic│ version │ flags │ cluster tag │ body           │ CRC-32C │
//! ```
//!
//! The body is the sender's instance id, the receiver's tag, one [`Head`], and then [`Item`]s to
//! the end, without a count. The lengths of lists within an item are checked before any allocation.
//! A body that does not decode to its last byte is rejected as a whole. The checksum also covers
//! the cluster's name, which is not sent.
//!
//! Flag bit 0 marks an encrypted datagram, which has another layout (`crypto`). Bit 1 means that
//! the last four bytes of the body are the name of a key. The lower half of the version byte is the
//! sender's [`Minor`] version.

mod broadcast;
pub(crate) mod classify;
mod exit_notice;
mod extensions;
pub(crate) mod frame;
mod heartbeat;
mod mass_failure;
pub(crate) mod membership;
mod message;
pub(crate) mod state;
pub(crate) mod varint;

pub use crate::codec::bounded::{Age, Bytes, Count, HeartbeatInterval, Micros, Padding, Tag};
pub use crate::codec::minor::Minor;
pub use crate::codec::pack::{UnpackError, pack, unpack};
pub use broadcast::Broadcast;
pub use classify::looks_like_heartbeat;
pub use extensions::{ClusterIdItem, Extension};
pub use frame::{Encoder, Frame, Reject, decode, reseal};
pub use heartbeat::{Ack, Contact, Heartbeat, Pace, Survey, Time, ViewHash, Voucher};
pub use mass_failure::{Batch, FailureReport};
pub use membership::{Caller, Reach, Reachability};
pub use message::{Bucket, Head, Item, Stamp, Sums};
pub use state::{StateMessage, StateRounds, StateSummary};

pub use crate::codec::limits::DATAGRAM_MAX;
pub use crate::core::exports::{Ballot, RegisterMessage, Round};
pub use crate::core::exports::{Envelope, Message};
pub use crate::core::types::exit_notice::ExitNotice;
pub use crate::core::types::identity::{InstanceId, Key};
pub use crate::core::types::opinion::{Doubt, Doubts, Level, Opinions};
pub use crate::core::types::quorum_status::QuorumStatus;
