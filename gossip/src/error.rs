//! The errors of starting a node, and of requests to it.
//!
//! A start fails with a [`StartError`]. A query fails only with [`Stopped`], which carries the
//! [`StopReason`]. A request that the node may reject fails with a [`NodeError`]. Most other types
//! here are the causes that these wrap, or are returned by [`core::Node`](crate::core::Node).
//!
//! ```
//! # #[cfg(feature = "tokio")]
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! use gossip::Node;
//! use gossip::error::{NodeError, StartError, StopReason, Stopped};
//!
//! let started = Node::builder("demo", "n1").seed("no-port").start_on_thread().await;
//! assert!(matches!(started, Err(StartError::Seed { .. })));
//!
//! // A rejected request changes nothing, and the node keeps running.
//! let node = Node::builder("demo", "n1").start_on_thread().await?;
//! let set = node.set_metadata("notes", "x".repeat(10_000)).await;
//! assert!(matches!(set, Err(NodeError::Metadata(_))));
//!
//! node.shutdown().await;
//! assert!(matches!(node.members().await, Err(Stopped(StopReason::Shutdown))));
//! # Ok(())
//! # }
//! # #[cfg(not(feature = "tokio"))]
//! # fn main() {}
//! ```

#[cfg(feature = "tokio")]
pub use crate::driver::error::{KeyFileError, StartError, StopReason, Stopped, StorageError};
#[cfg(feature = "tokio")]
pub use crate::driver::handover::HandoverError;
#[cfg(feature = "tokio")]
pub use crate::handle::NodeError;
pub use crate::input_error::{
    BroadcastError, CommandError, ConfigError, IdError, MetadataError, SetError,
};
