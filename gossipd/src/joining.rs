//! Whether the agent has joined its cluster, and can answer questions about other members.
//!
//! A node without seeds is ready at once, since it may be the first of its cluster. But if the
//! agent has been in a cluster before, it is more likely waiting for its seeds, or for the others
//! to find it. A file remembers that across restarts.

use std::fs;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use gossip::error::Stopped;
use gossip::{Incarnation, Node, NodeId};
use tokio::time::{sleep, timeout};

use crate::task::spawn;

/// How long such an agent waits for another member, before it takes itself for the only one.
const ALONE_AFTER: Duration = Duration::from_secs(30);
/// How long the rest of the member list may take to arrive after the first member, and the first
/// heartbeats of those members.
const SETTLE_INTERVALS: u32 = 10;
/// How long a request waits for the member list of a node that is rejoining.
const LIST_TIMEOUT: Duration = Duration::from_secs(1);

/// What an agent knows at its start.
#[derive(Debug)]
pub(crate) struct Start {
    /// The file that exists once the agent has met another member.
    pub(crate) marker: PathBuf,
    /// Whether the node has seeds or a store, and so knows by itself when it has joined.
    pub(crate) has_contacts: bool,
    pub(crate) interval: Duration,
    pub(crate) incarnation: Incarnation,
}

#[derive(Debug)]
pub(crate) struct Joining {
    awaits_others: Arc<AtomicBool>,
    first_incarnation: Incarnation,
}

impl Joining {
    pub(crate) fn follow(node: &Node, start: Start) -> Self {
        let awaits_others = Arc::new(AtomicBool::new(!start.has_contacts && start.marker.exists()));
        let (node, awaits) = (node.clone(), awaits_others.clone());
        spawn(async move {
            if awaits.load(Ordering::Relaxed) {
                match timeout(ALONE_AFTER, meet_another(&node)).await {
                    Ok(_) => sleep(SETTLE_INTERVALS * start.interval).await,
                    Err(_) => set_marker(start.marker.clone(), false),
                }
                awaits.store(false, Ordering::Relaxed);
            }
            if meet_another(&node).await.is_ok() {
                set_marker(start.marker, true);
            }
        });
        Self { awaits_others, first_incarnation: start.incarnation }
    }

    pub(crate) async fn is_over(&self, node: &Node) -> Result<bool, Stopped> {
        // The answer is there at once, or not yet.
        let is_ready = timeout(Duration::ZERO, node.ready()).await.ok().transpose()?.is_some();
        Ok(is_ready && !self.awaits_others.load(Ordering::Relaxed))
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

async fn meet_another(node: &Node) -> Result<(), Stopped> {
    let mut members = node.watch();
    while members.next().await?.len() < 2 {}
    Ok(())
}

/// This has a thread of its own, because the disk may hang. If it fails, the next agent only
/// answers sooner or later than it should.
fn set_marker(path: PathBuf, exists: bool) {
    let write = move || if exists { fs::write(path, "") } else { fs::remove_file(path) };
    _ = std::thread::Builder::new().spawn(write);
}
