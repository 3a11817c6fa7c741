//! The settings of a node. [`ConfigBuilder::build`] checks them once, so every [`Config`] is valid.

mod builder;
mod check;
mod text;

use std::time::Duration;

pub use self::builder::ConfigBuilder;
use crate::core::quorum::Settings;
use crate::core::types::identity::NodeId;
use crate::core::view::{GenesisId, VouchFor};
use crate::error::ConfigError;
use crate::hash;
use crate::wire::Pace;

/// The settings of a node, fixed before it starts. Make one with [`Config::builder`].
///
/// Settings marked *(same on all)* must be equal on all nodes of a cluster. If [`full_mesh_max`] or [`rings`] differ, the
/// nodes disagree about who observes whom: the cluster still works, but at a higher cost.
///
/// [`full_mesh_max`]: ConfigBuilder::full_mesh_max
/// [`rings`]: ConfigBuilder::rings
///
/// ```
/// use std::time::Duration;
/// use gossip::Config;
///
/// let config = Config::builder("orders-prod").interval(Duration::from_millis(200)).threshold(8.0).build()?;
/// assert_eq!(config.interval(), Duration::from_millis(200));
///
/// let refused = Config::builder("orders-prod").interval(Duration::from_nanos(1)).build();
/// assert_eq!(refused.unwrap_err().to_string(), "interval = 1ns is outside 10ms..=60s");
/// # Ok::<(), gossip::ConfigError>(())
/// ```
#[derive(Debug, Clone, PartialEq)]
pub struct Config {
    pub(crate) cluster: Cluster,
    pub(crate) interval: Duration,
    pub(crate) watch_interval: Duration,
    pub(crate) threshold: f64,
    pub(crate) probe_threshold: f64,
    pub(crate) silence_max: Duration,
    pub(crate) probe_relays: usize,
    pub(crate) full_mesh_max: usize,
    pub(crate) rings: usize,
    pub(crate) retransmit: u32,
    pub(crate) members_max: usize,
    pub(crate) events_max: usize,
    pub(crate) pause_max: Duration,
    pub(crate) pause_reported: Duration,
    pub(crate) seed_retry_max: Duration,
    pub(crate) leave_timeout: Duration,
    pub(crate) left_kept: Duration,
    pub(crate) forget_after: Duration,
    pub(crate) founders: Vec<NodeId>,
    pub(crate) lease: VouchFor,
    pub(crate) clock_drift_max: f64,
    /// How far a wall clock may be from the cluster's time.
    pub(crate) clock_offset_max: Duration,
    pub(crate) lease_margin: Duration,
    pub(crate) ballot_timeout: Duration,
    pub(crate) deaf_after: Duration,
    /// Whether voters with new disks are admitted without being asked for.
    pub(crate) readmits: bool,
    /// For how long everybody must be able to follow a higher level of views before it is decided. The longest time is for ever.
    pub(crate) raise_after: Duration,
    /// A history that this node is not to follow.
    pub(crate) abandoned: Option<GenesisId>,
    /// The longest datagram that this node writes.
    pub(crate) datagram_max: usize,
}

/// The name of a cluster and what is derived from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Cluster {
    pub(crate) name: NodeId,
    /// Mixed into every ring, never sent.
    pub(crate) hash: u64,
    /// What the checksum of every datagram goes on from.
    pub(crate) checksum: u32,
    /// Sent in every frame, to tell a stranger from a damaged friend.
    pub(crate) tag: u32,
}

impl Cluster {
    pub(crate) fn new(name: &str) -> Result<Self, ConfigError> {
        let name = NodeId::new(name)?;
        let hash = hash::bytes(name.as_str().as_bytes());
        Ok(Self { name, hash, checksum: crc32c::crc32c(&hash.to_le_bytes()), tag: hash::mix(hash) as u32 })
    }
}

impl Config {
    pub(crate) fn quorum_settings(&self) -> Settings {
        Settings {
            founders: self.founders.clone(),
            vouch_for: self.lease,
            rho: self.clock_drift_max,
            margin: self.lease_margin,
            interval: self.interval,
            ballot_timeout: self.ballot_timeout,
            answer_max: 4 * self.ballot_timeout,
            deaf_after: self.deaf_after,
        }
    }

    /// How many heartbeats in a row may be left out on a calm link. So many remain that nobody seems deaf for that.
    pub(crate) fn heartbeats_spared(&self) -> u8 {
        let apart = self.watch_interval.min(self.deaf_after / 10);
        (1..=Pace::SKIPS_MAX).rfind(|spared| self.interval * u32::from(spared + 1) <= apart).unwrap_or(0)
    }

    /// The names of the nodes that found this cluster's history, sorted. Empty if this node was given none.
    pub fn founders(&self) -> &[NodeId] {
        &self.founders
    }

    /// Another name of [`founders`](Self::founders).
    pub fn voters(&self) -> &[NodeId] {
        self.founders()
    }

    /// The name of the cluster.
    pub fn cluster(&self) -> &str {
        self.cluster.name.as_str()
    }

    /// The time between two heartbeats to the same neighbour, unless [some are left out](ConfigBuilder::watch_interval).
    pub fn interval(&self) -> Duration {
        self.interval
    }

    /// The suspicion level at which a node is suspected.
    pub fn threshold(&self) -> f64 {
        self.threshold
    }

    /// The largest number of members at which every node observes every other.
    pub fn full_mesh_max(&self) -> usize {
        self.full_mesh_max
    }
}

#[cfg(test)]
mod tests;
