//! Key/value state that each member publishes, and that is replicated to all other members.
//!
//! Each node writes only its own keys, and keeps a copy of the keys of every other member. Use this
//! for data that is too large for [`Metadata`](crate::Metadata), such as shard lists, positions,
//! load figures or token rings.
//!
//! A copy can be out of date, but it always shows a member's keys exactly as they were after one of
//! that member's writes, so you never see half of a batch. `docs/how-to/share-state.md` in the
//! repository describes the guarantees, and links to the limits and the protocol.
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::Node;
//! use gossip::state::{Batch, Change};
//!
//! let one = Node::builder("demo", "one").start_on_thread().await?;
//! let two = Node::builder("demo", "two").seed(one.addr().to_string()).start_on_thread().await?;
//! one.state().write(Batch::new().set("shard/7", "open").set("shard/8", "closed")).await?;
//!
//! let mut shards = two.state().subscribe("shard/");
//! while let Some(change) = shards.next().await {
//!     if let Change::Set { member, key, value, .. } = change {
//!         println!("{member}: {key} has {} bytes", value.len());
//!         break;
//!     }
//! }
//! let of_one = two.state().of(one.id()).ok_or("no state")?;
//! assert_eq!(of_one.get_str("shard/8"), Some("closed")); // a batch arrives whole
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```
//!
//! Without tokio, use [`core::Node::write_state`](crate::core::Node::write_state),
//! [`core::Node::state`](crate::core::Node::state) and a [`Cursor`].

pub use crate::core::exports::state::{
    Batch, Change, Cursor, FlushOutcome, KEY_MAX, KEY_OVERHEAD, MemberState, Snapshot, Stats,
    Status, VALUE_MAX, WriteError,
};
#[cfg(feature = "tokio")]
pub use crate::handle::state::{State, Subscription};
