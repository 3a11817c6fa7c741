//! Subscriptions to a node's events. They never block the node.

use std::sync::PoisonError;

use tokio::sync::broadcast::{self, error::RecvError};

use super::Node;
use crate::Event;

/// # Events
impl Node {
    /// Subscribes to all future events. The first subscription also receives the events since the
    /// node started.
    ///
    /// Each subscriber has a bounded queue and never blocks the node. A slow subscriber loses the
    /// oldest events, receives [`Event::Lagged`] instead, and can resynchronise with
    /// [`members`](Self::members).
    ///
    /// Lost events may include verdicts, and a node that is dead or has left is no longer a member.
    /// To miss no verdict, do the following after `Lagged` and before reading the next event. Later
    /// decisions arrive as events.
    ///
    /// 1. Call [`members`](Self::members).
    /// 2. Get the [`view`](Self::view). Its `tombstones` and `suspended` hold everything that has
    ///    been decided.
    /// 3. Get the [`verdict`](Self::verdict) on each node that you knew before and that is no
    ///    longer a member.
    pub fn events(&self) -> Events {
        let mut receiver =
            self.shared.first_events.lock().unwrap_or_else(PoisonError::into_inner).take();
        // The sender is gone if the node has stopped. The subscription is then empty.
        if receiver.is_none()
            && let Some(sender) = self.shared.events.upgrade()
        {
            receiver = Some(sender.subscribe());
        }
        Events { receiver }
    }
}

/// A subscription to a node's events. Created by [`Node::events`].
#[derive(Debug)]
pub struct Events {
    /// `None` if the node had stopped before the subscription.
    receiver: Option<broadcast::Receiver<Event>>,
}

impl Events {
    /// Waits for the next event. Returns `None` once the node has stopped and all events have been
    /// read.
    ///
    /// [`Event::Lagged`] replaces the events that a slow subscriber has lost. Cancelling the call
    /// loses no event.
    pub async fn next(&mut self) -> Option<Event> {
        match self.receiver.as_mut()?.recv().await {
            Ok(event) => Some(event),
            Err(RecvError::Lagged(lost)) => Some(Event::Lagged { lost }),
            Err(RecvError::Closed) => None,
        }
    }
}
