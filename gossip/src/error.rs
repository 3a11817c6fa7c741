//! The errors that can occur when you start a node or call its methods.
//!
//! Most programs need to handle three error types:
//!
//! - [`StartError`] means that the node could not start.
//! - [`Stopped`] means that the node is no longer running, and contains the [`StopReason`]. It is
//!   the only error that a query can return.
//! - [`NodeError`] is returned by requests that the node can reject, such as a change of metadata.
//!
//! Most other types in this module are either causes that these three wrap, or errors of
//! [`core::Node`](crate::core::Node).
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
pub use crate::handle::{FlushError, NodeError};
pub use crate::input_error::{
    BroadcastError, CommandError, ConfigError, IdError, MetadataError, SetError,
};
