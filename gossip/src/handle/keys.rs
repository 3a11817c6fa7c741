//! Inspecting and reloading the keys of a running node.

use super::{Node, NodeError};
use crate::driver::Command;
use crate::driver::command::{KeyRequest, KeysInUse};
use crate::driver::error::Stopped;

/// # Encryption
impl Node {
    /// This node's keys, newest first, and the members that use each. `None` without a
    /// [`key_file`](crate::Builder::key_file).
    ///
    /// An old key can be removed from this node's file once no member uses it. `unheard` members
    /// are down or send only to other nodes, as most do in a cluster larger than a full mesh, so
    /// query each node about its own neighbours.
    pub async fn keys(&self) -> Result<Option<KeysInUse>, Stopped> {
        self.request(|answer| Command::Keys(KeyRequest::InUse(answer))).await
    }

    /// Rereads the key file now, which the node otherwise does every ten seconds. Dropping the
    /// future does not cancel this.
    ///
    /// # Errors
    ///
    /// [`NodeError::Keys`] if the file is missing or invalid. The node keeps its current keys.
    pub async fn reload_keys(&self) -> Result<(), NodeError> {
        Ok(self.request(|answer| Command::Keys(KeyRequest::Reload(answer))).await??)
    }
}
