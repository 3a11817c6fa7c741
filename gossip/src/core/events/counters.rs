//! What a node counts, for metrics and for tests.

use super::event::Event;
use crate::core::types::standing::{LeaseState, Standing};
use crate::wire::Reject;

/// Counts since the node was started, in all its lives. They only grow.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Counters {
    /// Datagrams received.
    pub received: u64,
    /// The bytes in these datagrams.
    pub received_bytes: u64,
    /// Datagrams sent.
    pub sent: u64,
    /// The bytes in these datagrams.
    pub sent_bytes: u64,
    /// Heartbeats that were newer than all earlier ones from the same life.
    pub heartbeats: u64,
    /// Heartbeats that were not newer: duplicates, and heartbeats that were overtaken on the way.
    pub heartbeats_stale: u64,
    /// Heartbeats from a life that this node does not know. It asks the sender who it is.
    pub strangers: u64,
    /// Messages that decode but make no sense from their sender.
    pub senseless: u64,
    /// Records that were refused because the member table was full.
    pub members_refused: u64,
    /// Records or introductions whose name belongs to another process, or has the same hash as another name.
    pub conflicts: u64,
    /// Comparisons of member tables that this node began.
    pub syncs: u64,
    /// Rounds in which this node asked a silent neighbour whether it lives, or others about it.
    pub probes: u64,
    /// Pauses of this process that the node noticed and took out of others' silences.
    pub pauses: u64,
    /// The total length of these pauses, in microseconds. If it grows although nobody pauses this process, the host is too
    /// busy, and silent nodes are suspected that much later.
    pub paused_us: u64,
    /// News that was dropped because there was too much of it. Other nodes learn it when they compare member tables.
    pub news_dropped: u64,
    /// Datagrams dropped because they were not polled in time.
    pub sends_dropped: u64,
    /// Datagrams that the operating system refused to send: its buffer was full, it had no route, or a firewall forbade it. `sent`
    /// includes them.
    pub send_errors: u64,
    /// Datagrams for silent hosts that were dropped to keep room in the send buffer for live hosts. `sent` includes them.
    pub sends_throttled: u64,
    /// How often this node has begun to suspect another.
    pub suspicions: u64,
    /// How often this node was declared dead.
    pub evictions: u64,
    /// Leases of this node that ran out, or that were lost.
    pub leases_lost: u64,
    rejected: [u64; Reject::COUNT],
}

impl Counters {
    /// How many datagrams were refused for this reason.
    pub fn rejected(&self, reason: Reject) -> u64 {
        self.rejected[reason as usize]
    }

    /// How many datagrams were refused for any reason.
    pub fn rejected_all(&self) -> u64 {
        self.rejected.iter().sum()
    }

    /// Counts what an event about the quorum says about this node.
    pub(crate) fn note(&mut self, event: &Event) {
        match event {
            Event::Lease { state: LeaseState::Expired | LeaseState::Lost, .. } => self.leases_lost += 1,
            Event::Standing { standing: Standing::Evicted, .. } => self.evictions += 1,
            _ => {}
        }
    }

    pub(crate) fn reject(&mut self, reason: Reject) {
        self.rejected[reason as usize] += 1;
    }
}
