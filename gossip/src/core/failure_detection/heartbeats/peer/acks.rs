//! Which of this node's heartbeats a peer has acknowledged, and the round-trip time that follows.

use std::time::Duration;

/// A new sample has the weight of one in this many, as in TCP's smoothed round-trip time (RFC
/// 6298).
const SMOOTHING: u32 = 8;

#[derive(Debug, Clone)]
pub(crate) struct Acks {
    /// This node's heartbeat number when the peer was added.
    added_at_seq: u64,
    newest: Option<u64>,
    /// When `newest` last changed.
    advanced_at: Option<Duration>,
    rtt: Option<Duration>,
    /// See [`Link::ack_lag`](crate::member::Link::ack_lag).
    lag: u16,
}

impl Acks {
    pub(super) fn new() -> Self {
        Self { added_at_seq: 0, newest: None, advanced_at: None, rtt: None, lag: u16::MAX }
    }

    pub(crate) fn added_at_seq(&self) -> u64 {
        self.added_at_seq
    }

    /// The number of the newest heartbeat that the peer has acknowledged.
    pub(crate) fn newest(&self) -> Option<u64> {
        self.newest
    }

    pub(crate) fn advanced_at(&self) -> Option<Duration> {
        self.advanced_at
    }

    pub(crate) fn rtt(&self) -> Option<Duration> {
        self.rtt
    }

    pub(crate) fn lag(&self) -> u16 {
        self.lag
    }

    /// Notes that the peer is added, or added again, after this node's heartbeat `seq`.
    pub(crate) fn start(&mut self, seq: u64) {
        self.added_at_seq = seq;
    }

    pub(crate) fn set_lag(&mut self, lag: u16) {
        self.lag = lag;
    }

    /// Records the acknowledgement of a heartbeat that is newer than all acknowledged so far.
    pub(crate) fn record(&mut self, seq: u64, round_trip: Duration, now: Duration) {
        debug_assert!(self.newest < Some(seq), "acknowledgements only advance");
        self.newest = Some(seq);
        self.advanced_at = Some(now);
        self.rtt = Some(match self.rtt {
            Some(rtt) => ((SMOOTHING - 1) * rtt + round_trip) / SMOOTHING,
            None => round_trip,
        });
    }
}
