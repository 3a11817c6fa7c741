//! Subscriptions to a node's events and member list. They never block the node.

use tokio::sync::broadcast::{self, error::RecvError};
use tokio::sync::watch;

use super::Node;
use crate::driver::Status;
use crate::driver::error::Stopped;
use crate::{Event, Member};

/// A subscription to a node's events. Created by [`Node::events`].
#[derive(Debug)]
pub struct Events {
    /// `None` if the node had stopped before the subscription.
    receiver: Option<broadcast::Receiver<Event>>,
}

impl Events {
    pub(super) fn new(receiver: Option<broadcast::Receiver<Event>>) -> Self {
        Self { receiver }
    }

    /// Waits for the next event. Returns `None` once the node has stopped and all events have been read.
    ///
    /// [`Event::Lagged`] replaces the events that a slow subscriber has lost. Cancelling the call loses no
    /// event.
    pub async fn next(&mut self) -> Option<Event> {
        match self.receiver.as_mut()?.recv().await {
            Ok(event) => Some(event),
            Err(RecvError::Lagged(lost)) => Some(Event::Lagged { lost }),
            Err(RecvError::Closed) => None,
        }
    }
}

/// A subscription to the member list. Created by [`Node::watch`].
#[derive(Debug)]
pub struct Watch {
    node: Node,
    status: watch::Receiver<Status>,
    seen: Option<u64>,
}

impl Watch {
    pub(super) fn new(node: Node, status: watch::Receiver<Status>) -> Self {
        Self { node, status, seen: None }
    }

    /// Returns the members: immediately on the first call, and then as soon as they have changed since the previous call.
    ///
    /// This is cancel safe: the next call returns a change that was not returned. It fails once the node has stopped.
    pub async fn next(&mut self) -> Result<Vec<Member>, Stopped> {
        let seen = self.seen;
        let changed = |s: &Status| s.stopped.is_some() || Some(s.revision) != seen;
        let revision = match self.status.wait_for(changed).await {
            Ok(status) => status.revision,
            Err(_) => return Err(self.node.why_stopped()),
        };
        // Reading the members after the revision means that a change in between is returned twice instead of lost.
        let members = self.node.members().await?;
        self.seen = Some(revision);
        Ok(members)
    }
}
