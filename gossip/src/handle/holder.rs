//! Following who holds a lease.

use tokio::sync::watch;

use super::Node;
use crate::error::Stopped;
use crate::lease::Holder;

/// The [`Holder`] of one lease, kept current by the node. Created by [`Node::watch_holder`].
///
/// Like a [`Node`], it keeps the node running. A clone continues from what the original has seen.
#[derive(Debug, Clone)]
pub struct HolderWatch {
    node: Node,
    holders: watch::Receiver<Option<Holder>>,
}

impl HolderWatch {
    pub(super) fn new(node: Node, mut holders: watch::Receiver<Option<Holder>>) -> Self {
        // The first call of `next` must return the present holder without waiting.
        holders.mark_changed();
        Self { node, holders }
    }

    /// The holder at this moment. `None` if the lease is free, if the node has no view yet, or if
    /// it has stopped.
    pub fn current(&self) -> Option<Holder> {
        self.holders.borrow().clone()
    }

    /// Returns the holder: at once the first time, and afterwards when the holder, its token, its
    /// address or its metadata has changed. A slow reader misses only the states in between.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: a change that was not returned is returned by the next call.
    pub async fn next(&mut self) -> Result<Option<Holder>, Stopped> {
        match self.holders.changed().await {
            Ok(()) => Ok(self.holders.borrow_and_update().clone()),
            Err(_) => Err(Stopped(self.node.stopped().await)),
        }
    }
}
