//! The JSON of key/value state.

use base64ct::{Base64, Encoding as _};
use gossip::NodeId;
use gossip::state::MemberState;
use serde::{Deserialize, Serialize};

/// The outcome of a write.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub(crate) struct Written {
    /// The version of this member's state after the write.
    pub(crate) version: u64,
    /// If the write has waited: whether other members have it. The only member of a cluster has no
    /// copy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) copied: Option<bool>,
}

/// All members that have state, sorted by name.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct StateSizes {
    pub(crate) members: Vec<StateSize>,
}

/// How much state a member has.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct StateSize {
    pub(crate) node: NodeId,
    /// `live`, `stale` or `gone`.
    pub(crate) status: String,
    pub(crate) version: u64,
    pub(crate) keys: usize,
    /// The size as limits count it.
    pub(crate) bytes: usize,
    /// How far the copy is behind, and for how many seconds.
    pub(crate) versions_behind: u64,
    pub(crate) behind_for: f64,
    pub(crate) exceeds_limits: bool,
}

impl StateSize {
    pub(crate) fn new(node: &NodeId, state: &MemberState) -> Self {
        let (node, status) = (node.clone(), state.status().to_string());
        Self {
            node,
            status,
            version: state.version(),
            keys: state.len(),
            bytes: state.size(),
            versions_behind: state.versions_behind(),
            behind_for: state.behind_for().as_secs_f64(),
            exceeds_limits: state.exceeds_limits(),
        }
    }
}

/// Some keys of one member. The agent writes this in parts.
#[derive(Debug, Clone, Deserialize)]
pub(crate) struct Entries {
    pub(crate) status: String,
    pub(crate) entries: Vec<Entry>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Entry {
    pub(crate) key: String,
    #[serde(flatten)]
    pub(crate) value: Value,
}

impl Entry {
    pub(crate) fn new(key: &str, value: &[u8]) -> Self {
        let value = str::from_utf8(value).map_or_else(
            |_| Value::Base64(Base64::encode_string(value)),
            |text| Value::Text(text.into()),
        );
        Self { key: key.to_owned(), value }
    }
}

/// The field `value` if the bytes are UTF-8, and otherwise the field `base64`.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) enum Value {
    #[serde(rename = "value")]
    Text(String),
    #[serde(rename = "base64")]
    Base64(String),
}

/// An item of the stream of changes.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "snake_case")]
pub(crate) enum StateChange {
    Set {
        node: NodeId,
        #[serde(flatten)]
        entry: Entry,
    },
    Removed {
        node: NodeId,
        key: String,
    },
    Status {
        node: NodeId,
        status: String,
    },
    /// A kind that this release does not know.
    #[serde(other)]
    Unknown,
}
