//! Following the views.

use std::sync::Arc;

use tokio::sync::watch;

use super::Node;
use crate::error::Stopped;
use crate::voters::View;

/// A node's newest [`View`], kept current by the node. Created by [`Node::watch_view`].
///
/// Its views of one cluster never go back, also when the node rejoins. Like a [`Node`], it keeps the node running.
/// A clone continues from what the original has seen.
#[derive(Debug, Clone)]
pub struct ViewWatch {
    node: Node,
    views: watch::Receiver<Option<Arc<View>>>,
}

impl ViewWatch {
    pub(super) fn new(node: Node, mut views: watch::Receiver<Option<Arc<View>>>) -> Self {
        // The first call of `next` must return the present view without waiting.
        views.mark_changed();
        Self { node, views }
    }

    /// The view at this moment, or the last one if the node has stopped. `None` before the first.
    pub fn current(&self) -> Option<Arc<View>> {
        self.views.borrow().clone()
    }

    /// Waits for a view that this watch has not returned yet. A slow reader misses the views in
    /// between.
    ///
    /// # Cancel safety
    ///
    /// Cancel safe: a view that was not returned, or a later one, is returned by the next call.
    pub async fn next(&mut self) -> Result<Arc<View>, Stopped> {
        while self.views.changed().await.is_ok() {
            if let Some(view) = self.views.borrow_and_update().clone() {
                return Ok(view);
            }
        }
        Err(Stopped(self.node.stopped().await))
    }
}
