//! A write to this node's own state, and why one may be refused.

use std::collections::BTreeMap;
use std::time::Duration;

use super::size_limits::{KEY_MAX, VALUE_MAX};

/// Changes to this node's state that every reader sees together or not at all. Of several changes
/// to one key, the last counts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[must_use = "a batch changes nothing until it is written"]
pub struct Batch {
    /// `None` removes the key.
    pub(super) changes: BTreeMap<String, Option<Value>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Value {
    pub(super) bytes: Vec<u8>,
    pub(super) ttl: Option<Duration>,
}

impl Batch {
    /// An empty batch.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets a key, and cancels its expiry.
    pub fn set(mut self, key: impl Into<String>, value: impl Into<Vec<u8>>) -> Self {
        self.changes.insert(key.into(), Some(Value { bytes: value.into(), ttl: None }));
        self
    }

    /// Sets a key that its owner removes `ttl` after the write, unless it is set again before.
    pub fn set_with_ttl(
        mut self,
        key: impl Into<String>,
        value: impl Into<Vec<u8>>,
        ttl: Duration,
    ) -> Self {
        self.changes.insert(key.into(), Some(Value { bytes: value.into(), ttl: Some(ttl) }));
        self
    }

    /// Removes a key, if it exists.
    pub fn remove(mut self, key: impl Into<String>) -> Self {
        self.changes.insert(key.into(), None);
        self
    }

    /// Whether the batch has no changes.
    pub fn is_empty(&self) -> bool {
        self.changes.is_empty()
    }

    pub(super) fn check(&self) -> Result<(), WriteError> {
        for (key, value) in &self.changes {
            if key.is_empty() || key.len() > KEY_MAX {
                return Err(WriteError::Key { len: key.len() });
            }
            if let Some(value) = value
                && value.bytes.len() > VALUE_MAX
            {
                return Err(WriteError::Value { key: key.clone(), len: value.bytes.len() });
            }
        }
        Ok(())
    }
}

/// Why a write was refused. Nothing of it was applied.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum WriteError {
    /// A key is empty or longer than [`KEY_MAX`].
    #[error("a key has {len} bytes: use 1 to {KEY_MAX}")]
    Key {
        /// The length of the key.
        len: usize,
    },
    /// A value is longer than [`VALUE_MAX`].
    #[error(
        "the value of {key:?} has {len} bytes: use at most {VALUE_MAX}, or split it over several \
         keys"
    )]
    Value {
        /// The key.
        key: String,
        /// The length of the value.
        len: usize,
    },
    /// The state would exceed [`state_member_max`](crate::ConfigBuilder::state_member_max).
    #[error(
        "this node's state would have {size} bytes, and state_member_max is {max}: remove keys, \
         or raise it on all nodes"
    )]
    Full {
        /// The size that the state would have.
        size: usize,
        /// The limit.
        max: usize,
    },
    /// The node is leaving or has stopped, so no other node would get the write.
    #[error("the node is leaving or has stopped, and takes no more writes")]
    NotRunning,
}
