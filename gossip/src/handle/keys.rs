//! The keys of the cluster, as a running node uses them.

use super::{Node, NodeError};
use crate::driver::encryption::{Ask, KeysInUse};
use crate::driver::error::Stopped;
use crate::driver::{Command, ask};

/// Encryption.
impl Node {
    /// The keys of this node, the newest first, and who speaks to it in which. `None` if it has no
    /// [`key_file`](crate::Builder::key_file).
    ///
    /// An old key can be removed from this node's file when no member uses it any more. Members that are `unheard` speak to other
    /// nodes only, as most do in clusters larger than a full mesh, or are away. Ask each node about its own neighbours.
    ///
    /// # Errors
    ///
    /// [`Stopped`] if the node no longer runs.
    pub async fn keys(&self) -> Result<Option<KeysInUse>, Stopped> {
        match ask(&self.shared.commands, |answer| Command::Keys(Ask::Use(answer))).await {
            Some(answer) => Ok(answer),
            None => Err(Stopped(self.stopped().await)),
        }
    }

    /// Reads the key file now. The node does so by itself every ten seconds.
    ///
    /// If you drop the future, the file is read all the same.
    ///
    /// # Errors
    ///
    /// [`NodeError::Keys`] if there is no such file, or it cannot be used. The node goes on with the keys that it has.
    pub async fn reload_keys(&self) -> Result<(), NodeError> {
        match ask(&self.shared.commands, |answer| Command::Keys(Ask::Reload(answer))).await {
            Some(answer) => Ok(answer?),
            None => Err(Stopped(self.stopped().await).into()),
        }
    }
}
