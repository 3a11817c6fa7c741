//! Which of this node's heartbeats a peer has acknowledged, and the round-trip time that follows.

use std::time::Duration;

/// A new sample has the weight of one in this many, as in TCP's smoothed round-trip time (RFC
/// 6298).
const SMOOTHING: u32 = 8;
/// The same for a rise of the base round-trip time. A queue then takes many seconds to look normal.
const BASE_SMOOTHING: u32 = 64;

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
    /// The round-trip time without queues: the shortest, rising slowly in case the route has changed.
    base_rtt: Option<Duration>,
    /// The newest heartbeat that was sent to the peer. Bit `n` of `sent_before` is set if the one `n`
    /// before it was sent too.
    last_sent: u64,
    sent_before: u64,
}

impl Acks {
    pub(super) fn new() -> Self {
        Self {
            added_at_seq: 0,
            newest: None,
            advanced_at: None,
            rtt: None,
            lag: u16::MAX,
            base_rtt: None,
            last_sent: 0,
            sent_before: 0,
        }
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

    /// The same, unless that heartbeat is from before the peer was added.
    pub(crate) fn answered_at(&self) -> Option<Duration> {
        self.advanced_at.filter(|_| self.newest > Some(self.added_at_seq))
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

    pub(crate) fn base_rtt(&self) -> Option<Duration> {
        self.base_rtt
    }

    pub(crate) fn note_sent(&mut self, seq: u64) {
        let steps = u32::try_from(seq.saturating_sub(self.last_sent)).unwrap_or(u32::MAX);
        self.sent_before = self.sent_before.unbounded_shl(steps) | 1;
        self.last_sent = seq;
    }

    /// The first heartbeat after `seq` that was sent to the peer, as far as it is remembered.
    pub(crate) fn sent_after(&self, seq: u64) -> Option<u64> {
        let first = (seq + 1).max(self.last_sent.saturating_sub(63));
        (first..=self.last_sent).find(|later| self.sent_before >> (self.last_sent - later) & 1 == 1)
    }

    pub(crate) fn set_lag(&mut self, lag: u16) {
        self.lag = lag;
    }

    /// Records the acknowledgement of a heartbeat that is newer than all acknowledged so far.
    pub(crate) fn record(&mut self, seq: u64, round_trip: Duration, now: Duration) {
        debug_assert!(self.newest < Some(seq), "acknowledgements only advance");
        self.newest = Some(seq);
        self.advanced_at = Some(now);
        self.base_rtt = Some(match self.base_rtt {
            Some(base) if base < round_trip => base + (round_trip - base) / BASE_SMOOTHING,
            _ => round_trip,
        });
        self.rtt = Some(match self.rtt {
            Some(rtt) => ((SMOOTHING - 1) * rtt + round_trip) / SMOOTHING,
            None => round_trip,
        });
    }
}
