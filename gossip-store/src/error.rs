//! Invalid settings.

/// A setting of a store is invalid, or a file that it names cannot be used. The message says which,
/// and what to do.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct SetupError(pub(crate) String);
