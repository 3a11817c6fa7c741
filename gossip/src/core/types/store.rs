//! The requests to an external store, their outcomes, and the status that a node reports about it.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use super::identity::NodeId;

/// Identifies one state of the record in a [`Store`](crate::store::Store), such as an etcd
/// revision. The node only passes it back.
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

/// A failed request to a [`Store`](crate::store::Store). The node retries after every error, and
/// reports the message.
#[derive(Debug, Clone, PartialEq, Eq, Hash, thiserror::Error)]
#[error("{message}")]
pub struct StoreError {
    message: Arc<str>,
    retry_after: Option<Duration>,
}

impl StoreError {
    /// The maximum length of a message, in characters. It leaves room for a server's explanation,
    /// but not for a whole error page in every log line.
    const MESSAGE_MAX: usize = 1024;

    /// Creates an error whose message says what failed and what to fix.
    ///
    /// The message may quote a server, so control characters become spaces, and it is cut after
    /// 1,024 characters.
    pub fn new(message: impl fmt::Display) -> Self {
        let printable = |c: char| if c.is_control() { ' ' } else { c };
        let message: String =
            message.to_string().chars().take(Self::MESSAGE_MAX).map(printable).collect();
        Self { message: message.into(), retry_after: None }
    }

    /// Asks the node to send no request for this long, as after an HTTP `Retry-After`. The node
    /// waits at most 30 s.
    #[must_use]
    pub fn with_retry_after(self, delay: Duration) -> Self {
        Self { retry_after: Some(delay), ..self }
    }

    /// The delay that the store asked for, if any.
    pub fn retry_after(&self) -> Option<Duration> {
        self.retry_after
    }
}

/// A request that the driver of a [`core::Node`](crate::core::Node) must pass to the store.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum StoreRequest {
    /// Call [`Store::read`](crate::store::Store::read).
    Read,
    /// Call [`Store::swap`](crate::store::Store::swap).
    Swap {
        /// The version that the record must have. `None` if there must be no record.
        expected: Option<Version>,
        /// The new record.
        record: Vec<u8>,
    },
}

/// The outcome of a [`StoreRequest`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum StoreReply {
    /// The result of a read: the record and its version, if there is one.
    Read(Option<(Version, Vec<u8>)>),
    /// The result of a swap: the new version, or `None` after a conflict.
    Swapped(Option<Version>),
    /// The request failed or timed out.
    Failed(StoreError),
}

/// What a node knows about its store.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoreStatus {
    /// This node's [grace period](crate::ConfigBuilder::store_grace). `None` if it never takes over
    /// by itself.
    pub grace: Option<Duration>,
    /// The latest error, until the store works again. A record that this node cannot use is an
    /// error too.
    pub error: Option<StoreError>,
    /// How long ago a request last succeeded. A node that does not vote makes none while it hears
    /// the voters.
    pub last_success: Option<Duration>,
    /// Whether this node is a current or next voter.
    pub voter: bool,
    /// How long this voter can still give vouchers if it does not reach the store. `None` if it is
    /// no voter, or has no limit.
    pub vouches_for: Option<Duration>,
    /// The takeover that the record announced when this node last read it, or that an operator has
    /// ordered here.
    pub takeover: Option<PendingTakeover>,
    /// Whether the record names voters, and this node has heard no majority of them for some time.
    /// They have crashed, or UDP does not pass between them and this node.
    pub voters_unheard: bool,
    /// Whether the store shows that no majority of the voters runs: a pending takeover has stood
    /// for so long that they would have cancelled it, or this node's previous process has ended and
    /// was needed for that majority. A node that only waits for the takeover can then serve
    /// requests, although it is not ready. Never true after voters have cancelled a takeover,
    /// because this node may be the one that is cut off.
    pub voters_lost: bool,
    /// The size of the record in bytes, when this node last read or wrote it.
    pub record_len: usize,
    /// The totals of this process.
    pub counters: StoreCounters,
}

/// A takeover that a node has announced in the store.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PendingTakeover {
    /// The node that announced it.
    pub by: NodeId,
    /// How long this node still waits before it takes over. `None` if it waits for an operator.
    pub remaining: Option<Duration>,
    /// Whether the cause is a deleted or restored record. Otherwise that node did not hear a
    /// majority of the voters.
    pub record_lost: bool,
}

/// How a process has used its store.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct StoreCounters {
    /// Reads that were begun.
    pub reads: u64,
    /// Swaps that were begun.
    pub writes: u64,
    /// Swaps that found another version.
    pub conflicts: u64,
    /// Requests that failed.
    pub errors: u64,
    /// Announcements of a takeover that this voter has removed.
    pub claims_removed: u64,
    /// Takeovers by this process.
    pub takeovers: u64,
}
