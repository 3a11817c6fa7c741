//! A node's counters, for metrics and tests.

use super::event::Event;
use crate::core::types::quorum_status::{LeaseState, QuorumStatus};
use crate::wire::Reject;

/// Monotonic counters since the node started, summed over all its incarnations.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Counters {
    /// Datagrams received.
    pub received: u64,
    /// Bytes received.
    pub received_bytes: u64,
    /// Datagrams sent.
    pub sent: u64,
    /// Bytes sent.
    pub sent_bytes: u64,
    /// Heartbeats that were newer than all earlier ones from the same incarnation.
    pub heartbeats: u64,
    /// Duplicate or reordered heartbeats.
    pub heartbeats_stale: u64,
    /// Heartbeats from an unknown instance id. The node asks each such sender for its identity.
    pub strangers: u64,
    /// Messages that decode correctly but are invalid from their sender.
    pub senseless: u64,
    /// Records rejected because the member table was full.
    pub members_refused: u64,
    /// Records or join requests whose name is in use by another process, or has the same hash as
    /// another name.
    pub conflicts: u64,
    /// Anti-entropy exchanges that this node started.
    pub syncs: u64,
    /// Direct probes that this node sent, for any purpose. The indirect probes of the same round do
    /// not count.
    pub probes: u64,
    /// Local pauses that the node detected and subtracted from its peers' silence.
    pub pauses: u64,
    /// Their total length in microseconds. Unexplained growth means an overloaded host, and delays
    /// suspicions as much.
    pub paused_us: u64,
    /// For how many microseconds the node was [overloaded](crate::core::Node::is_overloaded).
    pub overloaded_us: u64,
    /// Updates dropped because the dissemination queue was full. Anti-entropy delivers them later.
    pub news_dropped: u64,
    /// Datagrams dropped because the driver did not poll them in time, or too many replies waited.
    pub sends_dropped: u64,
    /// Datagrams that the operating system refused (full buffer, no route, firewall). `sent`
    /// includes them.
    pub send_errors: u64,
    /// Datagrams to silent hosts that were dropped to keep send buffer space for live hosts. `sent`
    /// includes them.
    pub sends_throttled: u64,
    /// ICMP "port unreachable" messages for datagrams that this node sent.
    pub refusals: u64,
    /// How often a neighbour proved to be alive after a refusal, which suggests a firewall that
    /// rejects datagrams.
    pub refusals_wrong: u64,
    /// ICMP "port unreachable" messages that were ignored because they quote no datagram that this
    /// node has sent lately.
    pub refusals_unmatched: u64,
    /// How often this node started to suspect another.
    pub suspicions: u64,
    /// How often this node was declared dead.
    pub evictions: u64,
    /// Leases of this node that expired or were lost.
    pub leases_lost: u64,
    rejected: [u64; Reject::COUNT],
}

impl Counters {
    /// The number of datagrams rejected for `reason`.
    pub fn rejected(&self, reason: Reject) -> u64 {
        self.rejected[reason as usize]
    }

    /// The number of datagrams rejected for any reason.
    pub fn rejected_all(&self) -> u64 {
        self.rejected.iter().sum()
    }

    pub(crate) fn note(&mut self, event: &Event) {
        match event {
            Event::Lease { state: LeaseState::Expired | LeaseState::Lost, .. } => {
                self.leases_lost += 1;
            }
            Event::Standing { standing: QuorumStatus::Evicted, .. } => self.evictions += 1,
            _ => {}
        }
    }

    pub(crate) fn reject(&mut self, reason: Reject) {
        self.rejected[reason as usize] += 1;
    }
}
