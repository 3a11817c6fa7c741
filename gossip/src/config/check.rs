//! Checks all settings and their relations.

use std::time::Duration;

use super::{Cluster, Config, ConfigBuilder};
use crate::core::quorum::LeaseConstraints;
use crate::core::types::identity::NodeId;
use crate::core::view::{VOTERS_MAX, VouchFor};
use crate::error::ConfigError;
use crate::range::{count, duration, number};
use crate::wire::{DATAGRAM_MAX, SEAL_LEN};

impl ConfigBuilder {
    /// Checks all settings and their relations, and makes the [`Config`].
    ///
    /// # Errors
    ///
    /// [`ConfigError`] with the name of the setting, its value, and what would be accepted.
    pub fn build(self) -> Result<Config, ConfigError> {
        let hour = Duration::from_secs(3600);
        let interval =
            duration("interval", self.interval, Duration::from_millis(10), Duration::from_secs(60))?;
        if !interval.subsec_nanos().is_multiple_of(1_000_000) {
            return Err(ConfigError::Millis { field: "interval", value: interval });
        }
        let threshold = number("threshold", self.threshold, 1.0, 100.0)?;
        let probe = self.probe_threshold.unwrap_or(0.5 * threshold);
        if probe > threshold {
            return Err(ConfigError::Relation {
                field: "probe_threshold",
                value: probe.to_string(),
                relation: "above",
                other: "threshold",
                bound: threshold.to_string(),
            });
        }
        let votes = self.votes(interval)?;
        Ok(Config {
            cluster: Cluster::new(&self.cluster)?,
            interval,
            watch_interval: duration(
                "watch_interval",
                self.watch_interval.unwrap_or(Duration::from_millis(400).clamp(interval, 4 * interval)),
                interval,
                4 * interval,
            )?,
            threshold,
            probe_threshold: number("probe_threshold", probe, 0.5, 100.0)?,
            silence_max: duration(
                "silence_max",
                self.silence_max.unwrap_or((50 * interval).max(Duration::from_secs(5))),
                5 * interval,
                24 * hour,
            )?,
            probe_relays: count("probe_relays", self.probe_relays, 0, 8)?,
            full_mesh_max: count("full_mesh_max", self.full_mesh_max, 2, 48)?,
            rings: count("rings", self.rings, 2, 16)?,
            retransmit: count("retransmit", self.retransmit as usize, 1, 16)? as u32,
            members_max: count("members_max", self.members_max, 2, 1_000_000)?,
            events_max: count("events_max", self.events_max, 16, 1_000_000)?,
            pause_max: duration("pause_max", self.pause_max, Duration::ZERO, hour)?,
            pause_reported: duration(
                "pause_reported",
                self.pause_reported.unwrap_or(3 * interval),
                interval,
                hour,
            )?,
            seed_retry_max: duration(
                "seed_retry_max",
                self.seed_retry_max.unwrap_or(interval.max(Duration::from_secs(10))),
                interval,
                hour,
            )?,
            leave_timeout: duration(
                "leave_timeout",
                self.leave_timeout.unwrap_or(20 * interval),
                interval,
                hour,
            )?,
            left_kept: duration("left_kept", self.left_kept, Duration::from_secs(60), 720 * hour)?,
            forget_after: duration("forget_after", self.forget_after, Duration::from_secs(1), 720 * hour)?,
            founders: votes.founders,
            lease: votes.lease,
            clock_drift_max: self.clock_drift_max,
            clock_offset_max: duration(
                "clock_offset_max",
                self.clock_offset_max,
                Duration::from_millis(1),
                hour,
            )?,
            lease_margin: votes.margin,
            ballot_timeout: votes.ballot_timeout,
            deaf_after: votes.deaf_after,
            readmits: self.readmit_voters,
            raise_after: match self.raise_after {
                Duration::MAX => Duration::MAX,
                time => duration("raise_after", time, interval, 10_000 * hour)?,
            },
            abandoned: self.abandon_history,
            datagram_max: if self.sealed { DATAGRAM_MAX - SEAL_LEN } else { DATAGRAM_MAX },
        })
    }

    /// What concerns votes and leases.
    fn votes(&self, interval: Duration) -> Result<Votes, ConfigError> {
        let lease = self.lease.unwrap_or((10 * interval).max(VouchFor::MIN));
        let margin = self.lease_margin.unwrap_or(interval / 8).min(self.lease_margin.unwrap_or(lease / 4));
        let drift = number("clock_drift_max", self.clock_drift_max, 1e-3, 0.1)?;
        let (ballot_min, ballot_max) = (Duration::from_millis(10), Duration::from_secs(60));
        let ballot = (2 * interval).clamp(Duration::from_millis(100), ballot_max);
        let ballot = self.ballot_timeout.unwrap_or(ballot);
        let deaf_after = self.deaf_after.unwrap_or((40 * interval).max(lease));
        let mut founders = Vec::new();
        for name in &self.founders {
            founders.push(NodeId::new(name).map_err(ConfigError::Voter)?);
        }
        founders.sort_unstable();
        count("founders", founders.len(), 0, VOTERS_MAX)?;
        if founders.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(ConfigError::VoterTwice);
        }
        LeaseConstraints { interval, drift, margin, deaf_after }.check(lease)?;
        Ok(Votes {
            founders,
            lease: VouchFor::clamped(lease),
            margin,
            ballot_timeout: duration("ballot_timeout", ballot, ballot_min, ballot_max)?,
            deaf_after,
        })
    }
}

/// What concerns votes and leases, checked.
struct Votes {
    founders: Vec<NodeId>,
    lease: VouchFor,
    margin: Duration,
    ballot_timeout: Duration,
    deaf_after: Duration,
}
