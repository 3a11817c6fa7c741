//! Counters of replication.

/// Counters of the replication of state, since the process started.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Stats {
    /// Compressed bytes of state that this node has sent, without headers.
    pub sent_bytes: u64,
    /// Compressed bytes of state that this node has received, without headers.
    pub received_bytes: u64,
    /// Requested pieces that did not arrive in time.
    pub pieces_lost: u64,
    /// How often this node halved its window because of delay or heavy loss.
    pub backoffs: u64,
    /// Transfers that this node gave up because the sender was silent or its reply was invalid.
    pub transfers_failed: u64,
}
