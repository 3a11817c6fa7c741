//! Replacing the seeds of a running node.

use std::sync::Arc;

use super::{Node, NodeError};
use crate::driver::Command;
use crate::driver::seed_parsing::Seed;

/// # Seeds
impl Node {
    /// Replaces the seeds, for applications with their own discovery. Each is written as for
    /// [`Builder::seed`](crate::Builder::seed), and the first 64 addresses are used.
    ///
    /// The node soon contacts the new addresses at which it knows no member, so clusters that have
    /// formed apart merge, unless each has its own cluster id. No member is removed. Repeating the
    /// same list changes nothing. This does not wait for names to resolve, or for an answer.
    ///
    /// ```
    /// use gossip::Node;
    /// use gossip::error::NodeError;
    ///
    /// async fn on_endpoints_changed(node: &Node, ips: &[&str]) -> Result<(), NodeError> {
    ///     node.set_seeds(ips.iter().map(|ip| format!("{ip}:7001"))).await
    /// }
    /// ```
    ///
    /// # Errors
    ///
    /// [`NodeError::Seed`] if a seed is not `HOST:PORT`, or is an address of the other family. The
    /// node keeps its current seeds.
    pub async fn set_seeds(
        &self,
        seeds: impl IntoIterator<Item = impl Into<String>>,
    ) -> Result<(), NodeError> {
        let invalid = |error| NodeError::Seed(Arc::new(error));
        let mut parsed: Vec<Seed> = Vec::new();
        for seed in seeds {
            parsed.push(seed.into().parse().map_err(invalid)?);
        }
        self.request(|answer| Command::SetSeeds(parsed, answer)).await?.map_err(invalid)
    }
}
