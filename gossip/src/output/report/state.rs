//! The JSON form of query results: members, opinions and counters.

use std::collections::BTreeMap;
use std::net::SocketAddr;

use serde::{Deserialize, Serialize};

use super::is_zero;
use super::word::{Opinion, Status, Verdict, VoterCondition};
use crate::{Incarnation, NodeId};

/// A member, as the node that prints the line knows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Member {
    /// The member's name.
    pub node: NodeId,
    /// Its incarnation.
    pub incarnation: Incarnation,
    /// The address at which it receives.
    pub addr: SocketAddr,
    /// The status in its record.
    pub status: Status,
    /// The opinion of the node that prints the line, if that is an observer.
    pub opinion: Option<Opinion>,
    /// How many observers suspect it.
    pub accusers: usize,
    /// The verdict on it.
    pub verdict: Verdict,
    /// Its metadata.
    pub metadata: BTreeMap<String, String>,
}

impl From<&crate::Member> for Member {
    fn from(member: &crate::Member) -> Self {
        let record = &member.record;
        Self {
            node: record.identity.id.clone(),
            incarnation: record.identity.incarnation,
            addr: record.addr,
            status: record.status.into(),
            opinion: member.opinion.map(Opinion::from),
            accusers: member.accusers,
            verdict: member.verdict.into(),
            metadata: record
                .metadata
                .iter()
                .map(|(key, value)| (key.to_owned(), value.to_owned()))
                .collect(),
        }
    }
}

/// One entry of a node's metadata that was added, changed or removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MetadataChange {
    /// The key.
    pub key: String,
    /// The value before. Null if there was none.
    pub before: Option<String>,
    /// The value now. Null if there is none.
    pub after: Option<String>,
}

impl From<&crate::core::types::metadata::MetadataChange> for MetadataChange {
    fn from(change: &crate::core::types::metadata::MetadataChange) -> Self {
        let text = |value: &Option<Box<str>>| value.as_deref().map(str::to_owned);
        Self {
            key: change.key.clone().into(),
            before: text(&change.before),
            after: text(&change.after),
        }
    }
}

/// A voter and its health.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Voter {
    /// Its name.
    pub node: NodeId,
    /// Its health.
    pub condition: VoterCondition,
}

/// One of the cluster's keys, and the members that use it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct KeyUse {
    /// Its tag, which says nothing about the key, or `plain` for plain text.
    pub key: String,
    /// The members whose last datagram to this node used it, sorted by name.
    pub members: Vec<NodeId>,
}

/// The wall clock of a neighbour's host.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MemberClock {
    /// The neighbour.
    pub node: NodeId,
    /// The clock offset: how many seconds its clock is ahead of the one of the node that prints the
    /// line, at least and at most.
    pub ahead: [f64; 2],
    /// The same relative to the cluster time. Null if that is not known.
    pub off: Option<[f64; 2]>,
    /// How many seconds ago, at most, the neighbour last sent its time.
    pub age: f64,
}

impl From<&crate::core::exports::MemberClock> for MemberClock {
    fn from(clock: &crate::core::exports::MemberClock) -> Self {
        Self {
            node: clock.id.clone(),
            ahead: super::seconds(clock.ahead),
            off: clock.off.map(super::seconds),
            age: clock.age.as_secs_f64(),
        }
    }
}

/// One observer's opinion of one node.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Suspicion {
    /// The node that holds the opinion.
    pub observer: NodeId,
    /// The node that the opinion is about.
    pub node: NodeId,
    /// The opinion.
    pub opinion: Opinion,
    /// The suspicion level: the current one if the observer prints the line itself, otherwise that
    /// at the observer's last change of opinion.
    pub phi: f64,
}

#[cfg(feature = "tokio")]
impl From<&crate::handle::HeldOpinion> for Suspicion {
    fn from(held: &crate::handle::HeldOpinion) -> Self {
        Self {
            observer: held.observer.clone(),
            node: held.target.clone(),
            opinion: held.opinion.into(),
            phi: super::rounded(held.phi),
        }
    }
}

/// What a node has counted since it was started. [`crate::metrics::Counters`] says more about each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Counters {
    /// Records or join requests whose name belongs to another process.
    pub conflicts: u64,
    /// Heartbeats that were newer than all earlier ones from the same incarnation.
    pub heartbeats: u64,
    /// Heartbeats that were not newer: duplicates and reordered ones.
    pub heartbeats_stale: u64,
    /// Records that were refused because the member list was full.
    pub members_refused: u64,
    /// Updates that were dropped from the full dissemination queue.
    pub news_dropped: u64,
    /// The total length of the pauses, in microseconds.
    pub paused_us: u64,
    /// Local pauses that the node detected.
    pub pauses: u64,
    /// Rounds of direct or indirect probes that this node started.
    pub probes: u64,
    /// Datagrams received.
    pub received: u64,
    /// The bytes in these datagrams.
    pub received_bytes: u64,
    /// Datagrams that were refused, for any reason.
    pub rejected: u64,
    /// Datagrams that were dropped because they were not sent in time.
    pub sends_dropped: u64,
    /// Messages that decode but are invalid from their sender.
    pub senseless: u64,
    /// Datagrams sent.
    pub sent: u64,
    /// The bytes in these datagrams.
    pub sent_bytes: u64,
    /// Heartbeats from an incarnation that this node does not know.
    pub strangers: u64,
    /// Anti-entropy exchanges that this node started.
    pub syncs: u64,
    /// How often this node has begun to suspect another. Omitted while it is 0, as are those below.
    #[serde(skip_serializing_if = "is_zero")]
    pub suspicions: u64,
    /// How often this node was declared dead.
    #[serde(skip_serializing_if = "is_zero")]
    pub evictions: u64,
    /// Leases of this node that expired or were lost.
    #[serde(skip_serializing_if = "is_zero")]
    pub leases_lost: u64,
    /// Datagrams that the operating system refused to send.
    #[serde(skip_serializing_if = "is_zero")]
    pub send_errors: u64,
    /// Datagrams for silent hosts that were dropped to keep room in the send buffer for live hosts.
    #[serde(skip_serializing_if = "is_zero")]
    pub sends_throttled: u64,
    /// Datagrams that were refused with ICMP "port unreachable".
    #[serde(skip_serializing_if = "is_zero")]
    pub refusals: u64,
    /// How often a neighbour proved to be alive after a refusal.
    #[serde(skip_serializing_if = "is_zero")]
    pub refusals_wrong: u64,
    /// Refusals that were ignored because they quote no datagram that the node has sent lately.
    #[serde(skip_serializing_if = "is_zero")]
    pub refusals_unmatched: u64,
    /// For how many microseconds congestion has made the node limit its traffic.
    #[serde(skip_serializing_if = "is_zero")]
    pub overloaded_us: u64,
}

impl From<&crate::core::events::counters::Counters> for Counters {
    fn from(counters: &crate::core::events::counters::Counters) -> Self {
        Self {
            conflicts: counters.conflicts,
            heartbeats: counters.heartbeats,
            heartbeats_stale: counters.heartbeats_stale,
            members_refused: counters.members_refused,
            news_dropped: counters.news_dropped,
            paused_us: counters.paused_us,
            pauses: counters.pauses,
            probes: counters.probes,
            received: counters.received,
            received_bytes: counters.received_bytes,
            rejected: counters.rejected_all(),
            senseless: counters.senseless,
            sends_dropped: counters.sends_dropped,
            sent: counters.sent,
            sent_bytes: counters.sent_bytes,
            strangers: counters.strangers,
            syncs: counters.syncs,
            suspicions: counters.suspicions,
            evictions: counters.evictions,
            leases_lost: counters.leases_lost,
            send_errors: counters.send_errors,
            sends_throttled: counters.sends_throttled,
            refusals: counters.refusals,
            refusals_wrong: counters.refusals_wrong,
            refusals_unmatched: counters.refusals_unmatched,
            overloaded_us: counters.overloaded_us,
        }
    }
}
