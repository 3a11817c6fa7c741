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
/// The weight of one gap in the mean length of gaps.
const GAP_GAIN: f64 = 1.0 / 8.0;
/// The most by which bursts of loss divide the evidence of a relay. With more, a crash just after a
/// neighbour's short outage would be noticed much later.
const BURST_RATIO_MAX: f64 = 3.0;

#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct LossRate {
    rate: f64,
    /// How many heartbeats are lost after the first of a gap, on average. Outages do not count.
    further_losses: f64,
}

impl LossRate {
    /// Records a heartbeat that arrived after `lost` lost ones.
    pub(crate) fn heartbeat(&mut self, lost: u64) {
        for _ in 0..lost.min(GAP_MAX) {
            self.rate += GAIN * (1.0 - self.rate);
        }
        self.rate -= GAIN * self.rate;
        if (1..GAP_MAX).contains(&lost) {
            self.further_losses += GAP_GAIN * ((lost - 1) as f64 - self.further_losses);
        }
    }

    pub(crate) fn is_lossy(self) -> bool {
        self.rate >= LOSSY_MIN
    }

    /// How many direct probes must fail before loss no longer explains that.
    pub(crate) fn probes_needed(self) -> u32 {
        let fails = 1.0 - (1.0 - self.rate) * (1.0 - self.rate);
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
        let reach = (1.0 - self.rate).powi(4);
        if reach >= REACH_MAX {
            return -(1.0 - REACH_MAX).log10();
        }
        // Probes that meet the same burst do not fail independently.
        -(1.0 - reach).log10() / self.burst_ratio().clamp(1.0, BURST_RATIO_MAX)
    }

    /// How many times longer the gaps are than with independent losses at the same rate.
    fn burst_ratio(self) -> f64 {
        (1.0 + self.further_losses) * (1.0 - self.rate)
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

    #[test]
    fn bursts_weaken_the_evidence_and_outages_do_not() {
        for (lost, divisor) in [(1, 1.0), (8, 3.0), (GAP_MAX, 1.0)] {
            let mut loss = LossRate::default();
            for _ in 0..100 {
                loss.heartbeat(lost);
                (0..4 * lost).for_each(|_| loss.heartbeat(0));
            }
            let independent = LossRate { further_losses: 0.0, ..loss };
            assert_eq!(loss.relay_evidence(), independent.relay_evidence() / divisor, "{lost}");
        }
    }
}
