//! The heartbeat rate of a link: which heartbeats to skip.
//!
//! Vouchers need a heartbeat every interval; detection does not, since neighbours' heartbeats are
//! staggered. So a link without vouchers runs at a reduced rate while both ends find it healthy.
//! Each heartbeat says how many will be skipped after it.

use crate::wire::Pace;

/// How long a link stays at the full rate after a fault, so that a second one is seen without
/// delay. With 20, bursts of loss cost a sixth more traffic.
const FULL_RATE_INTERVALS: u64 = 10;
/// The same for a new link, whose detector gets that many samples quickly. With 10, stalls of a link
/// cause three times as many suspicions.
const NEW_LINK_INTERVALS: u64 = 20;

/// One end of a link. Times are this node's heartbeat numbers.
#[derive(Debug, Clone, Default)]
pub(crate) struct HeartbeatRate {
    /// Whether this node relies on the peer's vouchers, or gives vouchers to all peers.
    vouchers: bool,
    /// The offset that staggers this link's heartbeats at the reduced rate.
    round: u8,
    /// The pace in the peer's newest heartbeat. `None` if the peer wants every heartbeat, with
    /// vouchers.
    heard: Option<Pace>,
    /// The pace in this node's newest heartbeat.
    announced: Option<Pace>,
    full_rate_until: u64,
    /// By when the peer expects the next heartbeat.
    due: u64,
    /// Whether this node is overloaded, and so refuses the full rate.
    is_throttled: bool,
}

impl HeartbeatRate {
    pub(crate) fn carries_vouchers(&self) -> bool {
        self.vouchers
    }

    pub(crate) fn set_carries_vouchers(&mut self, vouchers: bool) {
        self.vouchers = vouchers;
    }

    pub(crate) fn set_round(&mut self, round: u8) {
        self.round = round;
    }

    /// Starts a new link at the full rate.
    pub(crate) fn start_at_full_rate(&mut self, seq: u64) {
        self.use_full_rate(seq + NEW_LINK_INTERVALS - FULL_RATE_INTERVALS);
    }

    /// Switches both directions to the full rate for a while.
    pub(crate) fn use_full_rate(&mut self, seq: u64) {
        self.full_rate_until = self.full_rate_until.max(seq + FULL_RATE_INTERVALS);
    }

    pub(crate) fn end_full_rate(&mut self) {
        self.full_rate_until = 0;
    }

    pub(crate) fn set_throttled(&mut self, is_throttled: bool) {
        self.is_throttled = is_throttled;
        if is_throttled {
            self.end_full_rate();
        }
    }

    pub(crate) fn is_due(&self, seq: u64) -> bool {
        seq >= self.due
    }

    /// The most intervals between two of the peer's heartbeats, by its newest one.
    pub(crate) fn peer_period(&self) -> u32 {
        1 + u32::from(self.heard.map_or(0, Pace::spares))
    }

    /// Decides whether to send heartbeat `seq`, and when the next is due, if this node may skip
    /// `spares` in a row. An `urgent` one is always sent and shifts no other.
    pub(crate) fn schedule(
        &mut self,
        seq: u64,
        wall_offset: u8,
        spares: Option<u8>,
        urgent: bool,
    ) -> bool {
        let spares = match spares {
            // Without a pace, the peer knows that this node relies on its vouchers.
            _ if self.vouchers => None,
            Some(_) if seq < self.full_rate_until => Some(0),
            spares => spares,
        };
        let accepted = match self.heard.map_or(0, Pace::spares) {
            0 if self.is_throttled => Pace::SKIPS_MAX,
            accepted => accepted,
        };
        let agreed = spares.unwrap_or(0).min(accepted);
        if seq < self.due && agreed > 0 && !urgent {
            return false;
        }
        // The next heartbeat goes out in this link's round.
        let skips =
            agreed - ((seq + u64::from(wall_offset + self.round)) % u64::from(agreed + 1)) as u8;
        self.due = seq + 1 + u64::from(skips);
        self.announced = spares.map(|spares| Pace::new(skips, spares));
        true
    }

    /// The pace for the heartbeat that is being sent.
    pub(crate) fn announced(&self) -> Option<Pace> {
        self.announced
    }

    /// Records a heartbeat whose number is `steps` above the previous one. Returns a lower bound on
    /// the heartbeats lost.
    pub(crate) fn record(&mut self, pace: Option<Pace>, steps: u64) -> u64 {
        let skipped = std::mem::replace(&mut self.heard, pace).map_or(0, Pace::skips);
        let apart = 1 + u64::from(skipped.max(pace.map_or(0, Pace::skips)));
        steps.saturating_sub(1 + u64::from(skipped)).div_ceil(apart)
    }

    /// How many heartbeats the peer may have skipped after a lost one.
    pub(crate) fn skips_max(&self) -> u32 {
        if self.heard.is_some() && self.announced.is_some() { Pace::SKIPS_MAX.into() } else { 0 }
    }

    /// Whether the peer may rely on vouchers. At the reduced rate they would keep expiring.
    pub(crate) fn wants_vouchers(&self) -> bool {
        self.heard.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reduced() -> HeartbeatRate {
        HeartbeatRate { heard: Some(Pace::new(3, 3)), ..HeartbeatRate::default() }
    }

    fn sent(rate: &mut HeartbeatRate, seqs: std::ops::Range<u64>) -> Vec<u64> {
        seqs.filter(|&seq| rate.schedule(seq, 0, Some(3), false)).collect()
    }

    #[test]
    fn heartbeats_are_skipped_only_if_both_ends_agree() {
        assert_eq!(sent(&mut reduced(), 2..13), [2, 4, 8, 12]);
        assert_eq!(sent(&mut HeartbeatRate { round: 1, ..reduced() }, 2..13), [2, 3, 7, 11]);
        assert_eq!(
            sent(&mut HeartbeatRate { heard: Some(Pace::new(0, 1)), ..reduced() }, 2..7),
            [2, 4, 6]
        );
        assert_eq!(sent(&mut HeartbeatRate { heard: None, ..reduced() }, 4..7), [4, 5, 6]);
        let mut vouching = HeartbeatRate { vouchers: true, ..reduced() };
        assert_eq!((sent(&mut vouching, 4..7), vouching.announced()), (vec![4, 5, 6], None));
    }

    #[test]
    fn an_urgent_heartbeat_does_not_delay_the_next() {
        let mut rate = reduced();
        assert!(rate.schedule(4, 0, Some(3), false) && rate.schedule(6, 0, Some(3), true));
        assert_eq!(rate.announced(), Some(Pace::new(1, 3)));
        assert_eq!(sent(&mut rate, 7..12), [8]);
    }

    #[test]
    fn a_link_in_trouble_carries_all_heartbeats_for_a_while() {
        let mut rate = reduced();
        assert_eq!(sent(&mut rate, 4..6), [4]);
        rate.use_full_rate(5);
        assert_eq!(sent(&mut rate, 6..15).len(), 9);
        assert_eq!(rate.announced(), Some(Pace::new(0, 0)));
        assert_eq!(sent(&mut rate, 15..25), [15, 16, 20, 24]);
    }

    #[test]
    fn skipped_heartbeats_do_not_count_as_lost() {
        let lost = |steps| reduced().record(Some(Pace::new(3, 3)), steps);
        assert_eq!([1, 4, 5, 8, 12].map(lost), [0, 0, 1, 1, 2]);
        assert_eq!(HeartbeatRate::default().record(None, 4), 3);
    }
}
