//! Errors.

#[cfg(feature = "tokio")]
pub use crate::driver::error::{KeyFileError, StartError, StopReason, Stopped, StorageError};
#[cfg(feature = "tokio")]
pub use crate::driver::handover::HandoverError;
#[cfg(feature = "tokio")]
pub use crate::handle::NodeError;
pub use crate::input_error::{BroadcastError, CommandError, ConfigError, IdError, MetadataError, SetError};
