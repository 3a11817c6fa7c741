//! The settings of a node. [`ConfigBuilder::build`] checks them once, so every [`Config`] is valid.
//!
//! Start with the table in `settings.rs`.

mod builder;
mod check;
mod settings;
mod table;
mod text;

use std::time::Duration;

pub use self::settings::{Config, ConfigBuilder};
pub use self::text::parse_duration;
use crate::codec::limits::{DATAGRAM_MAX, SEAL_LEN, SKIPS_MAX};
use crate::core::exports::Settings;
use crate::core::types::identity::NodeId;
use crate::core::types::view::LeaseLength;
use crate::hash;
use crate::input_error::ConfigError;

/// For how many ballot timeouts a voter's reply in a suspicion round counts. With fewer, the
/// replies of a majority might never count at the same time. With more, a verdict could rest on an
/// opinion that was withdrawn long ago.
const ANSWER_BALLOT_TIMEOUTS: u32 = 4;
/// How long restarted voters listen (R1). Members that have lost the voters contact them again
/// every 10 to 25 intervals. A longer time would delay the first decision after an outage.
const LISTEN_INTERVALS: u32 = 30;
/// After how many ballot timeouts without progress a voter stops waiting for a view (R2). That
/// allows for up to twenty fetches. With more, a member could delay its own eviction for longer.
const FETCH_BALLOT_TIMEOUTS: u32 = 10;
/// At the reduced rate, at least this many heartbeats are sent within `deaf_after`. With fewer, a
/// few losses would make a node seem deaf. With more, the default settings would not reach the
/// lowest rate.
const HEARTBEATS_BEFORE_DEAF: u32 = 10;

/// The name of a cluster and what is derived from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Cluster {
    pub(crate) name: NodeId,
    /// Mixed into every ring, never sent.
    pub(crate) hash: u64,
    /// The initial value of every datagram's checksum.
    pub(crate) checksum: u32,
    /// Sent in every frame, to distinguish another cluster's datagram from a corrupt one.
    pub(crate) tag: u32,
}

impl Cluster {
    pub(crate) fn new(name: &str) -> Result<Self, ConfigError> {
        let name = NodeId::new(name)?;
        let hash = hash::bytes(name.as_str().as_bytes());
        Ok(Self {
            name,
            hash,
            checksum: crc32c::crc32c(&hash.to_le_bytes()),
            tag: hash::mix(hash) as u32,
        })
    }
}

impl Config {
    pub(crate) fn quorum_settings(&self) -> Settings {
        Settings {
            initial_voters: self.voters.clone(),
            lease_length: LeaseLength::clamped(self.lease),
            rho: self.clock_drift_max,
            margin: self.lease_margin,
            interval: self.interval,
            ballot_timeout: self.ballot_timeout,
            answer_max: ANSWER_BALLOT_TIMEOUTS * self.ballot_timeout,
            deaf_after: self.deaf_after,
            listen_for: LISTEN_INTERVALS * self.interval,
            fetch_timeout: FETCH_BALLOT_TIMEOUTS * self.ballot_timeout,
        }
    }

    /// The longest datagram that this node writes.
    pub(crate) fn datagram_max(&self) -> usize {
        if self.sealed { DATAGRAM_MAX - SEAL_LEN } else { DATAGRAM_MAX }
    }

    /// How many consecutive heartbeats a link at the reduced rate skips. Enough remain that no node
    /// seems deaf.
    pub(crate) fn heartbeats_spared(&self) -> u8 {
        let period = self.watch_interval.min(self.deaf_after / HEARTBEATS_BEFORE_DEAF);
        (1..=SKIPS_MAX).rfind(|skips| self.interval * u32::from(skips + 1) <= period).unwrap_or(0)
    }

    /// The names of the initial voters, sorted. Empty if this node was given none.
    pub fn voters(&self) -> &[NodeId] {
        &self.voters
    }

    /// The name of the cluster.
    pub fn cluster(&self) -> &str {
        self.cluster.name.as_str()
    }

    /// The time between two heartbeats to the same neighbour, except at the [reduced
    /// rate](ConfigBuilder::watch_interval).
    pub fn interval(&self) -> Duration {
        self.interval
    }

    /// How long the driver waits for the [store](crate::store) to answer one request.
    pub fn store_timeout(&self) -> Duration {
        self.store_timeout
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
