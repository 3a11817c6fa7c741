//! The datagram loss rate, estimated from gaps in heartbeat numbers. One link gives too few
//! samples, so all links share one estimate.

/// The weight of one heartbeat in the moving average. With ten neighbours, the estimate follows a
/// change within a few seconds.
const GAIN: f64 = 1.0 / 64.0;
/// A longer gap is an outage rather than loss, and counts as this many lost heartbeats, so that one
/// outage raises the estimate by a fifth at most.
const GAP_MAX: u64 = 16;
/// The highest assumed probability that a relay reaches a live neighbour. The relay may have
/// crashed too. With this value, a failed relay counts as a factor of ten.
const REACH_MAX: f64 = 0.9;
/// From this rate on, a network is lossy: most exchanges of four datagrams fail.
const LOSSY_MIN: f64 = 0.2;
/// The probability that all of [`LossRate::probes_needed`] fail although their target runs. A
/// failed check makes every other node check too, so it must be far below one in the number of
/// members.
const ALL_LOST: f64 = 1e-4;
/// The most probes needed. They are enough for somewhat more than 50 % loss. With more, a crash
/// just after an outage, which raises the estimate, would be noticed later.
const PROBES_MAX: u32 = 40;

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct LossRate(f64);

impl LossRate {
    /// Records a heartbeat that arrived after `lost` lost ones.
    pub(crate) fn heartbeat(&mut self, lost: u64) {
        for _ in 0..lost.min(GAP_MAX) {
            self.0 += GAIN * (1.0 - self.0);
        }
        self.0 -= GAIN * self.0;
    }

    pub(crate) fn is_lossy(self) -> bool {
        self.0 >= LOSSY_MIN
    }

    /// How many direct probes must fail before loss no longer explains that.
    pub(crate) fn probes_needed(self) -> u32 {
        let fails = 1.0 - (1.0 - self.0) * (1.0 - self.0);
        let (mut probes, mut all_fail) = (1, fails);
        while all_fail > ALL_LOST && probes < PROBES_MAX {
            probes += 1;
            all_fail *= fails;
        }
        probes
    }

    /// The evidence, in units of φ, that one failed indirect probe gives. The probe and its reply
    /// take four datagrams.
    pub(crate) fn relay_evidence(self) -> f64 {
        let reach = (1.0 - self.0).powi(4).min(REACH_MAX);
        -(1.0 - reach).log10()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loss_weakens_the_evidence_of_a_failed_relay() {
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
