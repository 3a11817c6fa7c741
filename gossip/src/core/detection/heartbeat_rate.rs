//! Which heartbeats to a peer are left out.
//!
//! Promises have to be renewed every interval. Watching needs less: neighbours get their heartbeats in turns, so one of them has always
//! heard this node a moment ago. So a link without promises is *calm* while both ends find it well, and carries one heartbeat in
//! several intervals. Each says how many will be left out after it, so the receiver always knows when the next one is due.

use crate::wire::Pace;

/// For how many intervals a link carries all heartbeats after it was new, or something was wrong with it.
const FULL_RATE_INTERVALS: u64 = 20;

/// One end of a link. Times are numbers of this node's intervals.
#[derive(Debug, Clone, Default)]
pub(crate) struct HeartbeatRate {
    /// Whether this node relies on the peer's promises, or gives them to all.
    pub(crate) promises: bool,
    /// Which of the heartbeats a calm link carries.
    pub(super) round: u8,
    /// What the peer's newest heartbeat said. None if it wants them all, with promises.
    heard: Option<Pace>,
    /// What this node's newest heartbeat says.
    said: Option<Pace>,
    full_rate_until: u64,
    /// By when the peer expects the next heartbeat.
    due: u64,
}

impl HeartbeatRate {
    /// Asks for all heartbeats, and sends them, for a while.
    pub(super) fn hurry(&mut self, seq: u64) {
        self.full_rate_until = seq + FULL_RATE_INTERVALS;
    }

    /// Whether the heartbeat `seq` is sent. This node can spare so many in a row, if it leaves any out on this link. An `urgent` one is
    /// sent in any case, and changes nothing about the others.
    pub(super) fn sends(&mut self, seq: u64, spares: Option<u8>, urgent: bool) -> bool {
        let spares = spares.filter(|_| !self.promises);
        let spares = spares.map(|spares| if seq < self.full_rate_until { 0 } else { spares });
        let agreed = spares.unwrap_or(0).min(self.heard.map_or(0, Pace::spares));
        if seq < self.due && agreed > 0 && !urgent {
            return false;
        }
        let skips = agreed - ((seq + u64::from(self.round)) % u64::from(agreed + 1)) as u8;
        self.due = seq + 1 + u64::from(skips);
        self.said = spares.map(|spares| Pace::new(skips, spares));
        true
    }

    /// What the heartbeat that is being sent says.
    pub(crate) fn said(&self) -> Option<Pace> {
        self.said
    }

    /// Takes a heartbeat whose number is so many `steps` above that of the one before. Returns how many were lost, at least.
    pub(super) fn hear(&mut self, pace: Option<Pace>, steps: u64) -> u64 {
        let skipped = std::mem::replace(&mut self.heard, pace).map_or(0, Pace::skips);
        let apart = 1 + u64::from(skipped.max(pace.map_or(0, Pace::skips)));
        steps.saturating_sub(1 + u64::from(skipped)).div_ceil(apart)
    }

    /// How many heartbeats the peer may have left out after one that was lost.
    pub(super) fn skips_max(&self) -> u32 {
        self.heard.filter(|_| self.said.is_some()).map_or(0, |_| Pace::SKIPS_MAX.into())
    }

    /// Whether the peer may rely on promises. They would run out again and again on a calm link.
    pub(crate) fn wants_vouchers(&self) -> bool {
        self.heard.is_none()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn calm() -> HeartbeatRate {
        HeartbeatRate { heard: Some(Pace::new(3, 3)), ..HeartbeatRate::default() }
    }

    fn sent(rate: &mut HeartbeatRate, seqs: std::ops::Range<u64>) -> Vec<u64> {
        seqs.filter(|&seq| rate.sends(seq, Some(3), false)).collect()
    }

    #[test]
    fn heartbeats_are_left_out_only_if_both_ends_can_spare_them() {
        assert_eq!(sent(&mut calm(), 2..13), [2, 4, 8, 12]);
        assert_eq!(sent(&mut HeartbeatRate { round: 1, ..calm() }, 2..13), [2, 3, 7, 11]);
        assert_eq!(sent(&mut HeartbeatRate { heard: Some(Pace::new(0, 1)), ..calm() }, 2..7), [2, 4, 6]);
        assert_eq!(sent(&mut HeartbeatRate { heard: None, ..calm() }, 4..7), [4, 5, 6]);
        let mut promised = HeartbeatRate { promises: true, ..calm() };
        assert_eq!((sent(&mut promised, 4..7), promised.said()), (vec![4, 5, 6], None));
    }

    #[test]
    fn an_urgent_heartbeat_does_not_put_off_the_next() {
        let mut rate = calm();
        assert!(rate.sends(4, Some(3), false) && rate.sends(6, Some(3), true));
        assert_eq!(rate.said(), Some(Pace::new(1, 3)));
        assert_eq!(sent(&mut rate, 7..12), [8]);
    }

    #[test]
    fn a_link_in_trouble_carries_all_heartbeats_for_a_while() {
        let mut rate = calm();
        assert_eq!(sent(&mut rate, 4..6), [4]);
        rate.hurry(5);
        assert_eq!(sent(&mut rate, 6..25).len(), 19);
        assert_eq!(rate.said(), Some(Pace::new(0, 0)));
        assert_eq!(sent(&mut rate, 25..33), [25, 28, 32]);
    }

    #[test]
    fn what_was_left_out_is_not_lost() {
        let lost = |steps| calm().hear(Some(Pace::new(3, 3)), steps);
        assert_eq!([1, 4, 5, 8, 12].map(lost), [0, 0, 1, 1, 2]);
        assert_eq!(HeartbeatRate::default().hear(None, 4), 3);
    }
}
