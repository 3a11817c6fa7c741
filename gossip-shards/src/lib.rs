//! Gives each of up to 4,096 shards one owner, with a fencing token that rises with each new owner.
//!
//! ```
//! use gossip_shards::{Handler, Shard, ShardId, Shards};
//!
//! struct Orders;
//!
//! impl Handler for Orders {
//!     type Prepared = Vec<u8>;
//!
//!     async fn prepare(&self, _shard: ShardId) -> Vec<u8> {
//!         Vec::new() // fills a cache, while the old owner still serves
//!     }
//!
//!     async fn serve(&self, shard: Shard, _cache: Option<Vec<u8>>) {
//!         let Ok(permit) = shard.check() else { return };
//!         println!("serves {} with token {}", shard.id(), permit.token());
//!         shard.stopped().await;
//!     }
//! }
//!
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! # let disk = tempfile::tempdir()?;
//! # let builder = gossip::Node::builder("demo", "n1").voters(["n1"]).data_dir(disk.path());
//! # let node = builder.start_on_thread().await?;
//! let shards = Shards::new(&node, "orders", 16).await?; // on any node
//! let participant = tokio::spawn(shards.participate(Orders));
//!
//! if let Some(owner) = shards.owner("user/7") {
//!     println!("forward the request to {}", owner.id());
//! }
//!
//! shards.drain().await; // before `node.leave()`
//! participant.await??;
//! # Ok(())
//! # }
//! ```
//!
//! # What holds
//!
//! - At any time, [`Shard::check`] passes for at most one owner of a shard, as far as
//!   [leases](gossip::lease) are exclusive. Each call of [`Handler::serve`] has a higher token.
//! - A join or a drain pauses only the shards that move, after their next owner has prepared them.
//! - A stuck owner or a stalled task delays a shard only until one of the [`Deadlines`]. So does
//!   a participant whose handler fails for most of its shards.
//!
//! A process may be paused between a check and an action. So **the resource must keep the highest
//! token of each shard**, and refuse lower ones. It must also refuse another shard count: see
//! [`Shard::group`].
//!
//! The cluster needs voters or a store. Each participant holds one of its 128 leases. There are no
//! weights, zones or balancing by load, and no data is moved.
//!
//! # Keys and shards
//!
//! A key's shard is the same on every platform and in every release. So is the ranking that gives
//! each shard its owner.
//!
//! ```python
//! def shard_of(key: bytes, count: int) -> int:
//!     mask, x = 2**64 - 1, 0xCBF29CE484222325
//!     for byte in key:  # FNV-1a
//!         x = (x ^ byte) * 0x100000001B3 & mask
//!     x = (x ^ x >> 30) * 0xBF58476D1CE4E5B9 & mask  # the finalizer of SplitMix64
//!     x = (x ^ x >> 27) * 0x94D049BB133111EB & mask
//!     return (x ^ x >> 31) * count >> 64
//! ```
//!
//! The hash is not keyed: a client that chooses its keys can make them all land on one shard.

mod error;
mod group;
mod handler;
mod limits;
mod observer;
mod participant;
mod placement;
mod record;
mod roster;
mod safety;
mod shard;
mod shard_set;
mod shards;
mod spawner;

pub use self::error::Error;
pub use self::handler::{Deadlines, Handler};
pub use self::placement::ShardId;
pub use self::roster::Owner;
pub use self::shard::{NotOwner, Permit, Shard};
pub use self::shards::{Builder, Shards};
pub use self::spawner::Task;

/// The code examples in the manual, compiled as tests.
#[cfg(doctest)]
mod manual {
    #[doc = include_str!("../../docs/how-to/shards.md")]
    struct Guide;

    #[doc = include_str!("../../docs/reference/shards.md")]
    struct Reference;
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
