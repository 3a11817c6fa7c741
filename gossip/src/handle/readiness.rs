//! What a node tells pools about itself: readiness, draining, zone and weight.

use super::{Builder, Node, NodeError};
use crate::Metadata;
use crate::driver::feeds::Request;

/// Pools. Each of these is a reserved [`Metadata`] entry, which takes no room while it has its default.
impl Builder {
    /// Sets whether the node starts ready for work. Default true. A node that has to load data first starts with false, and
    /// calls [`Node::set_ready`] later.
    pub fn ready(self, ready: bool) -> Self {
        self.reserved(Metadata::READY, (!ready).then(|| "false".into()))
    }

    /// Sets the node's failure domain, such as an availability zone or a rack. Default: none.
    ///
    /// See [`Snapshot::replicas_across_zones`](crate::pool::Snapshot::replicas_across_zones) and
    /// [`PoolBuilder::in_zone`](crate::pool::PoolBuilder::in_zone).
    pub fn zone(self, zone: impl Into<String>) -> Self {
        self.reserved(Metadata::ZONE, Some(zone.into()).filter(|zone| !zone.is_empty()))
    }

    /// Sets the machine that the node runs on, so that [automatically chosen](crate::ConfigBuilder::auto_voters) voters do not
    /// share one. Default: none, and the node counts as alone on its host.
    pub fn host(self, host: impl Into<String>) -> Self {
        self.reserved(Metadata::HOST, Some(host.into()).filter(|host| !host.is_empty()))
    }

    /// Sets the node's share of the keys, relative to other members. Default 1. With 0, it is in pools but gets no keys.
    pub fn weight(self, weight: u32) -> Self {
        self.reserved(Metadata::WEIGHT, weight_value(weight))
    }

    fn reserved(mut self, key: &str, value: Option<String>) -> Self {
        self.metadata.retain(|(other, _)| other != key);
        self.metadata.extend(value.map(|value| (key.to_owned(), value)));
        self
    }
}

/// What this node tells pools. Each method returns true if it changed anything. When it returns, this node's own pools show the change;
/// other nodes learn of it within a few heartbeat intervals. If you drop the future, the change may or may not have been made.
impl Node {
    /// Says whether this node is ready for work. Pools leave it out while it is not. It stays a member and keeps its leases.
    ///
    /// This is the application's statement, and unrelated to [`ready`](Self::ready), which waits until the node has joined.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped, or if its metadata has no room for one more entry of 17 bytes.
    pub async fn set_ready(&self, ready: bool) -> Result<bool, NodeError> {
        self.set_reserved(Metadata::READY, (!ready).then(|| "false".into())).await
    }

    /// Says whether this node is draining. Pools leave it out while it is. It stays a member and keeps its leases.
    ///
    /// Draining is separate from readiness, so a health check that calls [`set_ready`](Self::set_ready) does not undo it. To shut down
    /// without failing requests: drain, serve until requests stop arriving, then [`leave`](Self::leave).
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped, or if its metadata has no room for one more entry of 19 bytes.
    pub async fn set_draining(&self, draining: bool) -> Result<bool, NodeError> {
        self.set_reserved(Metadata::DRAINING, draining.then(|| "true".into())).await
    }

    /// Changes this node's [weight](Builder::weight). Keys move only to this node or from it.
    ///
    /// # Errors
    ///
    /// [`NodeError`] if the node is leaving or has stopped, or if its metadata has no room for one more entry of up to 23 bytes.
    pub async fn set_weight(&self, weight: u32) -> Result<bool, NodeError> {
        self.set_reserved(Metadata::WEIGHT, weight_value(weight)).await
    }

    async fn set_reserved(&self, key: &str, value: Option<String>) -> Result<bool, NodeError> {
        let changed = match value {
            Some(value) => self.set_metadata(key, value).await?,
            None => self.remove_metadata(key).await?,
        };
        if changed {
            self.ask_feeds(Request::Flush).await?;
        }
        Ok(changed)
    }
}

fn weight_value(weight: u32) -> Option<String> {
    (weight != 1).then(|| weight.to_string())
}
