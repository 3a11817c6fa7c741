//! Subscriptions as streams, for the combinators of `futures`.

use std::fmt;
use std::future::Future;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;

use super::{Changes, Events, Watch};
use crate::core::driver_api::pool::Change;
use crate::{Event, Member};

/// A future that yields the next value and returns the subscription.
type Next<T, S> = Pin<Box<dyn Future<Output = (Option<T>, S)> + Send>>;

/// Adapts a subscription with an async `next` method to a stream.
struct Unfold<T, S> {
    next: Option<Next<T, S>>,
    advance: fn(S) -> Next<T, S>,
}

impl<T, S> Unfold<T, S> {
    fn new(subscription: S, advance: fn(S) -> Next<T, S>) -> Self {
        Self { next: Some(advance(subscription)), advance }
    }

    fn poll(&mut self, cx: &mut Context<'_>) -> Poll<Option<T>> {
        let Some(next) = &mut self.next else { return Poll::Ready(None) };
        let (value, subscription) = ready!(next.as_mut().poll(cx));
        // At the end, drop the subscription, which may hold a handle to the node.
        self.next = if value.is_some() { Some((self.advance)(subscription)) } else { None };
        Poll::Ready(value)
    }
}

/// The events of a node as a [`Stream`]. Created by [`Events::stream`].
pub struct EventStream(Unfold<Event, Events>);

/// The member list after each change, as a [`Stream`]. Created by [`Watch::stream`].
pub struct MemberStream(Unfold<Vec<Member>, Watch>);

/// The changes of a pool as a [`Stream`]. Created by [`Changes::stream`].
pub struct ChangeStream(Unfold<Change, Changes>);

impl Events {
    /// These events as a stream, which ends when the node has stopped.
    ///
    /// ```
    /// use futures::StreamExt as _;
    /// use gossip::{Event, Node};
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let node = Node::builder("demo", "n1").start_on_thread().await?;
    /// let mut started = node.events().stream().filter(|event| {
    ///     let starts = matches!(event, Event::Started { .. });
    ///     async move { starts }
    /// });
    /// # let mut started = std::pin::pin!(started);
    /// println!("{}", started.next().await.ok_or("it has stopped")?);
    /// # Ok(())
    /// # }
    /// ```
    pub fn stream(self) -> EventStream {
        EventStream(Unfold::new(self, |mut events| {
            Box::pin(async move { (events.next().await, events) })
        }))
    }
}

impl Watch {
    /// The member list as a stream, which yields it now and after each change. Like the `Watch`, it
    /// keeps the node running. It ends when the node has stopped, and
    /// [`Node::stopped`](crate::Node::stopped) gives the reason.
    pub fn stream(self) -> MemberStream {
        MemberStream(Unfold::new(self, |mut watch| {
            Box::pin(async move { (watch.next().await.ok(), watch) })
        }))
    }
}

impl Changes {
    /// These changes as a stream, which ends when the node has stopped. Like the pool, it keeps the
    /// node running.
    pub fn stream(self) -> ChangeStream {
        ChangeStream(Unfold::new(self, |mut changes| {
            Box::pin(async move { (changes.next().await, changes) })
        }))
    }
}

impl Stream for ChangeStream {
    type Item = Change;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Change>> {
        self.0.poll(cx)
    }
}

impl Stream for EventStream {
    type Item = Event;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Event>> {
        self.0.poll(cx)
    }
}

impl Stream for MemberStream {
    type Item = Vec<Member>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Vec<Member>>> {
        self.0.poll(cx)
    }
}

impl fmt::Debug for ChangeStream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ChangeStream").finish_non_exhaustive()
    }
}

impl fmt::Debug for EventStream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("EventStream").finish_non_exhaustive()
    }
}

impl fmt::Debug for MemberStream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("MemberStream").finish_non_exhaustive()
    }
}
