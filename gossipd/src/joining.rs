//! Whether the agent has joined its cluster, and can answer questions about other members.
//!
//! A node that has been in a cluster waits for longer before it starts alone. A file remembers that
//! across restarts.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::mpsc;
use std::time::Duration;

use gossip::error::Stopped;
use gossip::{Incarnation, Node, NodeId};
use tokio::time::timeout;

use crate::task::spawn;

/// How long a request waits for the member list of a node that is rejoining.
const LIST_TIMEOUT: Duration = Duration::from_secs(1);

/// What an agent knows at its start.
#[derive(Debug)]
pub(crate) struct Start {
    /// The file that exists once the agent has met another member.
    pub(crate) marker: PathBuf,
    pub(crate) incarnation: Incarnation,
}

#[derive(Debug)]
pub(crate) struct Joining {
    first_incarnation: Incarnation,
}

impl Joining {
    pub(crate) fn follow(node: &Node, start: Start) -> Self {
        spawn(update_marker(node.clone(), start.marker));
        Self { first_incarnation: start.incarnation }
    }

    pub(crate) async fn is_over(&self, node: &Node) -> Result<bool, Stopped> {
        // The answer is there at once, or not yet.
        Ok(timeout(Duration::ZERO, node.ready()).await.ok().transpose()?.is_some())
    }

    /// Whether a later incarnation still lacks the member list, and `unlisted` may be in it.
    pub(crate) async fn is_rejoining(
        &self,
        node: &Node,
        unlisted: &NodeId,
    ) -> Result<bool, Stopped> {
        if node.identity().await?.incarnation == self.first_incarnation {
            return Ok(false);
        }
        // That call waits for the list.
        let answer = timeout(LIST_TIMEOUT, node.is_replaced(unlisted, Incarnation::MAX)).await;
        Ok(answer.ok().transpose()?.is_none())
    }
}

async fn update_marker(node: Node, marker: PathBuf) {
    let update = async {
        node.ready().await?;
        // The disk may hang, so one thread makes the changes, in their order.
        let (has_joined, changes) = mpsc::channel();
        _ = std::thread::Builder::new().spawn(move || write_marker(&marker, changes));
        let mut members = node.watch();
        if members.next().await?.len() < 2 {
            _ = has_joined.send(false);
            while members.next().await?.len() < 2 {}
        }
        _ = has_joined.send(true);
        Ok::<_, Stopped>(())
    };
    // It fails only if the node has stopped.
    _ = update.await;
}

/// If this fails, the next agent only answers sooner or later than it should.
fn write_marker(path: &Path, changes: impl IntoIterator<Item = bool>) {
    for has_joined in changes {
        _ = if has_joined { fs::write(path, "") } else { fs::remove_file(path) };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_change_decides_whether_the_marker_exists() {
        let dir = tempfile::tempdir().expect("a directory");
        let marker = dir.path().join("joined");
        write_marker(&marker, [false, true]);
        assert!(marker.exists());
        write_marker(&marker, [false]);
        assert!(!marker.exists());
    }
}
