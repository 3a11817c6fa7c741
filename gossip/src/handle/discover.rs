//! A pool as the source of a tower load balancer's endpoints.

use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use futures_core::Stream;
use tower::discover;

use super::{ChangeStream, Node, Pool};
use crate::NodeId;
use crate::core::pool::{Change, Peer};
use crate::driver::error::Stopped;

impl Pool {
    /// The pool as a [`tower::discover::Discover`], with one service for each member, keyed by its
    /// name.
    ///
    /// `connect` makes the service of a member when it is added, and again when it is
    /// [updated](Change::Updated); the new service replaces the old one. It must not block, so
    /// return a service that connects lazily. When the node stops, all services are removed, and
    /// from then on every item is the error [`Stopped`], so that every call to the balancer fails.
    ///
    /// A balancer drops a service whose `poll_ready` fails, and this never learns of it. Unless
    /// your services cannot fail there, use [`discover_reconnecting`](Self::discover_reconnecting).
    ///
    /// ```
    /// use gossip::Node;
    /// use tower::balance::p2c::Balance;
    /// use tower::load::Constant;
    /// use tower::{ServiceExt as _, service_fn};
    ///
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), tower::BoxError> {
    /// let node = Node::builder("demo", "n1")
    ///     .metadata("url", "http://10.0.0.1:8080")
    ///     .start_on_thread()
    ///     .await?;
    /// let pool = node.pool().with_key("url").build().await?;
    /// let backends = pool.discover(|peer| {
    ///     let url = peer.value("url").unwrap_or_default().to_owned();
    ///     // Your HTTP or gRPC client goes here.
    ///     service_fn(move |path: &str| {
    ///         std::future::ready(Ok::<_, tower::BoxError>(format!("{url}{path}")))
    ///     })
    /// });
    /// let balancer = Balance::new(Constant::new(backends, 0));
    /// assert_eq!(balancer.oneshot("/users").await?, "http://10.0.0.1:8080/users");
    /// # Ok(())
    /// # }
    /// ```
    pub fn discover<S, F: FnMut(&Peer) -> S>(&self, connect: F) -> Discover<F> {
        Discover { changes: self.changes().stream(), node: self.node().clone(), connect }
    }
}

/// The members of a pool as services. Created by [`Pool::discover`].
pub struct Discover<F> {
    changes: ChangeStream,
    node: Node,
    connect: F,
}

/// `connect` is never pinned.
impl<F> Unpin for Discover<F> {}

/// tower implements its `Discover` for every stream of this kind.
impl<S, F: FnMut(&Peer) -> S> Stream for Discover<F> {
    type Item = Result<discover::Change<NodeId, S>, Stopped>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        Poll::Ready(match ready!(Pin::new(&mut self.changes).poll_next(cx)) {
            Some(Change::Added(peer) | Change::Updated { after: peer, .. }) => {
                Some(Ok(discover::Change::Insert(peer.id().clone(), (self.connect)(&peer))))
            }
            Some(Change::Removed(peer)) => Some(Ok(discover::Change::Remove(peer.id().clone()))),
            // If the stream ended, a balancer would wait for a service for ever.
            None => Some(Err(self.node.why_stopped())),
        })
    }
}

impl<F> fmt::Debug for Discover<F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Discover").finish_non_exhaustive()
    }
}
