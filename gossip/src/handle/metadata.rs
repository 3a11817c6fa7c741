//! What a node tells the others about itself: its identity, its metadata and its readiness for
//! work.

use std::net::SocketAddr;
use std::time::Duration;

use super::{Node, NodeError};
use crate::driver::Command;
use crate::driver::feeds::Request;
use crate::error::Stopped;
use crate::{Identity, Metadata, NodeId};

/// # Identity, metadata and readiness
///
/// [`set_ready`](Self::set_ready), [`set_draining`](Self::set_draining) and
/// [`set_weight`](Self::set_weight) return true if they changed anything. When they return, this
/// node's own pools show the change; other nodes learn of it within a few heartbeat intervals.
impl Node {
    /// The name of this node.
    pub fn id(&self) -> &NodeId {
        &self.shared.id
    }

    /// The address that the socket is bound to, with the port that the OS chose if port 0 was
    /// requested.
    pub fn addr(&self) -> SocketAddr {
        self.shared.addr
    }

    /// The identity of this node's current incarnation.
    pub async fn identity(&self) -> Result<Identity, Stopped> {
        self.ask(|core, _| core.identity().clone()).await
    }

    /// Sets one metadata entry of this node and publishes it to all members. Returns whether the
    /// metadata changed.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the entry exceeds a limit, or if the node is leaving or has stopped.
    /// Nothing is changed then.
    pub async fn set_metadata(
        &self,
        key: impl Into<String>,
        value: impl Into<String>,
    ) -> Result<bool, NodeError> {
        let (key, value) = (key.into(), value.into());
        Ok(self.ask(move |core, now| core.set_metadata(now, &key, &value)).await??)
    }

    /// Removes one metadata entry of this node. Returns whether it existed.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped.
    pub async fn remove_metadata(&self, key: impl Into<String>) -> Result<bool, NodeError> {
        let key = key.into();
        Ok(self.ask(move |core, now| core.remove_metadata(now, &key)).await??)
    }

    /// Sets whether this node is ready to receive requests. While it is not ready, pools leave it
    /// out, but it stays a member and keeps its leases.
    ///
    /// This setting is unrelated to the method [`ready`](Self::ready), which waits until the node
    /// has joined the cluster.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped, or if its metadata has no room for one
    /// more entry of 17 bytes.
    pub async fn set_ready(&self, ready: bool) -> Result<bool, NodeError> {
        self.set_reserved(Metadata::READY, ready_value(ready)).await
    }

    /// Marks this node as ready to receive requests for the next `ttl`. Unless you repeat the call
    /// within that time, the node becomes not ready, and logs `gossip.readiness_expired`.
    ///
    /// A node on [its own thread](crate::Builder::start_on_thread) stays in the pools even if the
    /// application hangs. To prevent that, start it [not ready](crate::Builder::ready), and call
    /// this after each successful health check. A repeated call sends nothing, and returns false.
    ///
    /// Each call replaces the time limit, and [`set_ready`](Self::set_ready) cancels it. While it
    /// runs, the entry [`Metadata::READY`] is `timed`. A process that
    /// [takes over](crate::Builder::start_from) has the readiness of its builder.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use gossip::Node;
    /// # async fn is_healthy() -> bool { true }
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// let node = Node::builder("demo", "n1").ready(false).start_on_thread().await?;
    /// loop {
    ///     if is_healthy().await {
    ///         node.set_ready_for(Duration::from_secs(10)).await?;
    ///     }
    /// #   break;
    ///     tokio::time::sleep(Duration::from_secs(2)).await;
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// As for [`set_ready`](Self::set_ready).
    pub async fn set_ready_for(&self, ttl: Duration) -> Result<bool, NodeError> {
        if ttl.is_zero() {
            return self.set_ready(false).await;
        }
        let changed = self.request(|answer| Command::ReadyFor(ttl, answer)).await??;
        self.show_in_pools(changed).await
    }

    /// Sets whether this node is draining. While it is draining, pools leave it out, but it stays a
    /// member and keeps its leases.
    ///
    /// Draining is separate from readiness, so a health check that calls
    /// [`set_ready`](Self::set_ready) does not undo it.
    ///
    /// To shut down without failing requests, start draining, and keep serving while that change
    /// spreads, because the call does not wait for the other nodes. Two seconds leave a wide
    /// margin. Then finish the requests that are in progress, and call [`leave`](Self::leave).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped, or if its metadata has no room for one
    /// more entry of 19 bytes.
    pub async fn set_draining(&self, draining: bool) -> Result<bool, NodeError> {
        let value = if draining { Some("true".into()) } else { None };
        self.set_reserved(Metadata::DRAINING, value).await
    }

    /// Changes this node's [weight](crate::Builder::weight). Keys move only to this node or from
    /// it.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped, or if its metadata has no room for one
    /// more entry of up to 23 bytes.
    pub async fn set_weight(&self, weight: u32) -> Result<bool, NodeError> {
        self.set_reserved(Metadata::WEIGHT, weight_value(weight)).await
    }

    /// Sets a reserved entry, or removes it if `value` is `None`.
    async fn set_reserved(&self, key: &str, value: Option<String>) -> Result<bool, NodeError> {
        let changed = match value {
            Some(value) => self.set_metadata(key, value).await?,
            None => self.remove_metadata(key).await?,
        };
        self.show_in_pools(changed).await
    }

    /// Returns `changed` once this node's own pools show the change.
    async fn show_in_pools(&self, changed: bool) -> Result<bool, NodeError> {
        if changed {
            // Pools collect changes for a while, but the caller must see its own change in them on
            // return.
            self.request(|answer| Command::Feeds(Request::Flush(answer))).await?;
        }
        Ok(changed)
    }
}

/// The value of the entry for readiness. The default has no entry, so that it takes no room in the
/// metadata.
pub(super) fn ready_value(ready: bool) -> Option<String> {
    if ready { None } else { Some("false".into()) }
}

/// The value of the entry for the weight. The default has no entry.
pub(super) fn weight_value(weight: u32) -> Option<String> {
    if weight == 1 { None } else { Some(weight.to_string()) }
}
