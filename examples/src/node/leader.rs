//! A candidate for a lease, which writes to a storage whenever it holds that lease.

use std::time::Duration;

use gossip::Node;
use gossip::error::NodeError;
use gossip::lease::{ClusterId, Epoch};
use tokio::sync::mpsc;
use tokio::time::sleep;

/// The time from the check of the lease to the write. It stands for the work of a real leader, and
/// a pause nearly always begins within it.
const WORK: Duration = Duration::from_millis(100);
/// How long a former holder lets the other candidates go first.
const RETRY_DELAY: Duration = Duration::from_millis(500);

/// The fencing token with which a write is sent.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Write {
    pub(crate) cluster_id: ClusterId,
    pub(crate) token: Epoch,
}

/// Competes for the lease until the node stops.
pub(crate) async fn lead(node: Node, name: String, writes: mpsc::Sender<Write>) {
    loop {
        match node.acquire(&name).await {
            Ok(lease) => {
                while lease.check().is_ok() {
                    sleep(WORK).await;
                    // The lease may have expired by now. Only the storage can tell for certain.
                    let write = Write { cluster_id: lease.cluster_id(), token: lease.token() };
                    _ = writes.send(write).await;
                }
            }
            Err(NodeError::Stopped(_)) => return,
            // Events report the other errors.
            Err(_) => {}
        }
        sleep(RETRY_DELAY).await;
    }
}
