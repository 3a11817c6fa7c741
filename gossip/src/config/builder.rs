//! The parts of the builder that are not rows of the table: profiles, the bootstrap, `build`, and
//! serde.

use std::time::Duration;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::settings::{Config, ConfigBuilder, Settings};
use crate::core::exports::LeaseConstraints;
use crate::core::types::view::ClusterId;
use crate::input_error::ConfigError;

const FAST_INTERVAL: Duration = Duration::from_millis(50);
const FAST_LEASE: Duration = Duration::from_secs(1);

impl Config {
    /// Starts a configuration for the cluster with this name, with the default settings.
    ///
    /// The name is 1 to 64 bytes without control characters *(same on all)*. It is part of the
    /// checksum of every datagram, so nodes with different cluster names reject each other's
    /// datagrams.
    ///
    /// ```
    /// use gossip::Config;
    /// use std::time::Duration;
    ///
    /// let config = Config::builder("orders-prod")
    ///     .interval(Duration::from_millis(200))
    ///     .threshold(8.0)
    ///     .build()?;
    /// assert_eq!(config.interval(), Duration::from_millis(200));
    ///
    /// let refused = Config::builder("orders-prod").interval(Duration::from_nanos(1)).build();
    /// assert_eq!(refused.unwrap_err().to_string(), "interval = 1ns is outside 10ms..=60s");
    /// # Ok::<(), gossip::error::ConfigError>(())
    /// ```
    pub fn builder(cluster: impl Into<String>) -> ConfigBuilder {
        ConfigBuilder::new(cluster.into())
    }
}

impl ConfigBuilder {
    /// Selects the low-cost profile *(all nodes or none)*: a heartbeat every 0.8 s, to six
    /// neighbours, or to every member in a cluster of up to 8.
    ///
    /// In a cluster of 20, a node sends about 0.9 kB/s, all headers included. Once the detectors
    /// have enough samples, all nodes know of a failure within a second.
    ///
    /// The lease length is ten intervals unless [`lease`](Self::lease) is set, so it takes eight
    /// seconds to decide that a node is dead.
    ///
    /// If the cluster was bootstrapped with a shorter lease length,
    /// first raise it with [`change_lease_length`](crate::Node::change_lease_length).
    pub fn economy(self) -> Self {
        self.interval(Duration::from_millis(800)).full_mesh_max(8).rings(3)
    }

    /// Selects the profile that detects failures soonest: an interval of 50 ms, for twice the
    /// default's traffic and CPU time.
    ///
    /// Leases last one second, as they do by default, unless [`lease`](Self::lease) is set. So
    /// evictions are no faster, and a cluster can be changed to this profile node by node.
    pub fn fast(self) -> Self {
        // The default of ten intervals would halve the lease length, which must be the same as on
        // nodes without this profile.
        self.default_lease(FAST_LEASE).interval(FAST_INTERVAL)
    }

    /// Replaces the default of [`lease`](Self::lease), for a program whose users may set that.
    ///
    /// Unlike `lease`, a default causes no warning in a cluster that has another length.
    pub fn default_lease(mut self, length: Duration) -> Self {
        self.default_lease = Some(length);
        self
    }

    /// The lease length, unless it is left to a default.
    pub(crate) fn chosen_lease(&self) -> Option<Duration> {
        self.lease
    }

    /// Names the initial voters *(same on all of them)*. 1 to 9 names. Default none: this node
    /// joins a cluster that other nodes bootstrap.
    ///
    /// The list is used when these nodes start without any state, to bootstrap the cluster. No node
    /// votes until every node on the list has been heard and has stored the same list, with the
    /// same [`lease`](Self::lease). Unless the lease is set, this means that they also need the
    /// same [`interval`](Self::interval). [`Event::FoundersDiffer`](crate::Event::FoundersDiffer)
    /// reports lists that do not match.
    ///
    /// To add or replace voters later, use [`change_voters`](crate::Node::change_voters). A longer
    /// list adds none, and logs `gossip.voters_ignored` if the cluster has fewer than three.
    ///
    /// **After the bootstrap, take the list out of the configuration**, unless the initial voters
    /// cannot lose their data directories together. If all of them do, and they hear no node of the
    /// old cluster, they bootstrap a second cluster. It has another cluster id, and its fencing
    /// tokens start again from the beginning.
    pub fn voters(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.voters = names.into_iter().map(Into::into).collect();
        self
    }

    /// Discards the state of the cluster with this id, which can never decide again because most of
    /// its voters have lost their data directories
    /// ([`VoterHealth::is_lost`](crate::voters::VoterHealth::is_lost)). The initial voters then
    /// bootstrap a new cluster. Default: none.
    ///
    /// This node deletes its view of the old cluster, and refuses nodes that still belong to it.
    /// **Its leases, their fencing tokens and its tombstones are lost**: a holder that still runs
    /// in the old cluster does not exclude the holder of the same lease in the new one. So stop all
    /// nodes, and start all with this setting *(same on all)*. Once the new cluster has a view, the
    /// setting has no effect and can be removed.
    pub fn abandon_history(mut self, cluster_id: ClusterId) -> Self {
        self.abandon_history = Some(cluster_id);
        self
    }

    /// Checks all settings and their relations, and makes the [`Config`].
    ///
    /// # Errors
    ///
    /// [`ConfigError`] with the name of the setting, its value, and what would be accepted.
    pub fn build(mut self) -> Result<Config, ConfigError> {
        self.lease = self.lease.or(self.default_lease);
        let config = self.resolve()?;
        let Config { interval, clock_drift_max: drift, lease_margin: margin, .. } = config;
        LeaseConstraints { interval, drift, margin }.check(config.lease)?;
        Ok(config)
    }
}

/// Reads the settings from a serde format with field names, such as JSON or TOML, but not bincode
/// or postcard. The keys are the names of the methods. Times have their unit, as in `"100ms"`,
/// `"1.5s"`, `"5min"` or `"24h"`. An unknown key is an error.
/// [`build`](ConfigBuilder::build) checks the values.
///
/// ```
/// use gossip::ConfigBuilder;
///
/// let file = r#"{ "cluster": "orders", "interval": "200ms", "threshold": 4 }"#;
/// let settings: ConfigBuilder = serde_json::from_str(file)?;
/// // The file replaces the cluster's name, the voters and the lease length too, so apply it first.
/// let node = gossip::Node::builder("orders", "n1")
///     .configure(|_| settings)
///     .voters(["n1", "n2", "n3"])
///     .data_dir("n1.data");
/// # drop(node);
/// # Ok::<(), serde_json::Error>(())
/// ```
impl<'de> Deserialize<'de> for ConfigBuilder {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let settings = Settings::deserialize(from)?;
        match (settings.economy, settings.fast) {
            (true, true) => {
                Err(de::Error::custom("`economy` and `fast` are both true: choose one profile"))
            }
            (true, false) => Ok(settings.builder(Self::economy)),
            (false, true) => Ok(settings.builder(Self::fast)),
            (false, false) => Ok(settings.builder(|defaults| defaults)),
        }
    }
}

/// Writes every setting with its value, in the form that [`ConfigBuilder`] reads. Only a format
/// with field names can be read back.
impl Serialize for Config {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        Settings::of(self).serialize(to)
    }
}
