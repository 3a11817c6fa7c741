//! Divides your keys into shards, and gives each shard one owner in a `gossip` cluster.
//!
//! A named *group* has a fixed number of shards, up to 4,096. The nodes that offer to own its
//! shards are its *participants*. Each participant runs your [`Handler`] for the shards that it
//! owns, and any node can look up the owner of a key. Each new owner of a shard gets a higher
//! *fencing token*, a number with which your database can reject the writes of earlier owners.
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
//! # Guarantees and limits
//!
//! - At any time, [`Shard::check`] succeeds for at most one owner of a shard. This depends on
//!   [leases](gossip::lease), so their limits apply here too.
//! - Each call of [`Handler::serve`] for a shard has a higher fencing token than the previous call
//!   for that shard.
//! - When a participant joins or drains (hands over its shards before it shuts down), only the
//!   shards that move are interrupted. The old owner keeps serving each of them while the next
//!   owner prepares it.
//! - If an owner is stuck, its task stalls, or its handler fails for most of its shards, that
//!   delays a shard only until one of the [`Deadlines`] has passed.
//!
//! An owner can be paused between its check and its write. So **your database or other resource
//! must keep the highest token that it has seen for each shard**, and reject lower ones. It must
//! also reject requests from a participant that is configured with a different number of shards, as
//! [`Shard::group`] explains.
//!
//! The cluster needs voters or an external store. Each participant holds one of the cluster's 128
//! leases. Shards are not assigned by weight, zone or load, and the crate does not move your data.
//!
//! # Keys and shards
//!
//! The mapping from keys to shards is the same on every platform and in every release. So is the
//! order of preference in which a shard is assigned to participants. To compute a key's shard in
//! another language, follow this code:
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
//! The hash uses no secret, so a client that can choose its keys can make them all map to one
//! shard.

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
}

#[cfg(test)]
#[allow(clippy::expect_used, reason = "helpers of tests are tests")]
mod tests;
