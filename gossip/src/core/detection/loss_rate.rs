//! How many datagrams the network loses, as far as this node can tell from gaps between its neighbours' heartbeats.
//!
//! All links are taken together: what happens to one of them may soon happen to others, and one alone says too little too late.

/// How much one heartbeat counts.
const GAIN: f64 = 1.0 / 64.0;
/// A longer gap is an outage rather than loss, and counts as this many lost heartbeats.
const GAP_MAX: u64 = 16;
/// However good the network, a relay reaches a live neighbour no more often than this. It may have died with others.
const REACH_MAX: f64 = 0.9;

#[derive(Debug, Clone, Copy, Default)]
pub(super) struct LossRate(f64);

impl LossRate {
    /// Notes that a heartbeat arrived, and that this many before it were lost.
    pub(super) fn heartbeat(&mut self, lost: u64) {
        for _ in 0..lost.min(GAP_MAX) {
            self.0 += GAIN * (1.0 - self.0);
        }
        self.0 -= GAIN * self.0;
    }

    /// What it is worth, in decades, that a relay has not reached a neighbour. Question and answer take four steps.
    pub(super) fn relay_evidence(self) -> f64 {
        let reach = (1.0 - self.0).powi(4).min(REACH_MAX);
        -(1.0 - reach).log10()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_more_is_lost_the_less_a_relay_is_worth() {
        let mut loss = LossRate::default();
        assert!((loss.relay_evidence() - 1.0).abs() < 1e-9, "{loss:?}");
        for _ in 0..300 {
            loss.heartbeat(0);
            loss.heartbeat(1);
        }
        // A third is lost, so a relay reaches a live node in one of five cases.
        assert!((0.05..0.13).contains(&loss.relay_evidence()), "{loss:?}");
        (0..600).for_each(|_| loss.heartbeat(0));
        assert!(loss.relay_evidence() > 0.99, "{loss:?}");
    }
}
