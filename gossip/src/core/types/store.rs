//! The versions and errors of an external store.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// Identifies one state of the record in a [`Store`](crate::store::Store), such as an etcd revision. The node only passes it back.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Version(Arc<str>);

impl Version {
    /// Wraps the store's own form of a version.
    pub fn new(text: impl Into<Arc<str>>) -> Self {
        Self(text.into())
    }

    /// The text that was given to [`new`](Self::new).
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A failed request to a [`Store`](crate::store::Store). The node retries after every error, and reports the message.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct StoreError {
    message: Arc<str>,
    retry_after: Option<Duration>,
}

impl StoreError {
    /// The maximum length of a message, in characters.
    const MESSAGE_MAX: usize = 1024;

    /// Creates an error whose message says what failed and what to fix.
    ///
    /// The message may quote a server, so control characters become spaces, and it is cut after 1,024 characters.
    pub fn new(message: impl fmt::Display) -> Self {
        let printable = |c: char| if c.is_control() { ' ' } else { c };
        let message: String = message.to_string().chars().take(Self::MESSAGE_MAX).map(printable).collect();
        Self { message: message.into(), retry_after: None }
    }

    /// Asks the node to send no request for this long, as after an HTTP `Retry-After`. The node waits at most 30 s.
    #[must_use]
    pub fn with_retry_after(self, delay: Duration) -> Self {
        Self { retry_after: Some(delay), ..self }
    }

    /// The delay that the store asked for, if any.
    pub fn retry_after(&self) -> Option<Duration> {
        self.retry_after
    }
}
