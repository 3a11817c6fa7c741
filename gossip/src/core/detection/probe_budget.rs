//! Rate limits on probes and suspicion broadcasts, so that a mass failure, such as a failed switch, causes no message storm.

/// The probes that a node may send per peer and interval. It may relay as many again.
const PROBES_PER_PEER: usize = 2;
/// The burst size, in intervals' worth of probes. It ensures that a single silent peer is always probed, at any interval.
const BURST_INTERVALS: usize = 8;
/// The burst size for suspicion broadcasts. The sustained rate is one per interval.
const BROADCAST_BURST: usize = 24;
/// The catch-up requests per interval that a node answers for members that are not its peers.
const CATCH_UPS_MAX: usize = 128;

#[derive(Debug, Clone, Default)]
pub(super) struct ProbeBudget {
    /// The probes recently sent and relayed.
    sent: usize,
    relayed: usize,
    /// The recent suspicion broadcasts.
    suspicions: usize,
    served: usize,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ProbeKind {
    /// A probe of the silent node itself.
    Direct,
    /// A probe through a relay. These are dropped first when the budget runs low.
    Indirect,
}

impl ProbeBudget {
    /// Refills the budget for an interval in which this node sends `heartbeats` heartbeats.
    pub(super) fn renew(&mut self, heartbeats: usize) {
        // A node that has lost most of its peers has a smaller limit, and its debt must not exceed that.
        let refill = PROBES_PER_PEER * heartbeats;
        let repay = |used: usize| used.min(BURST_INTERVALS * refill).saturating_sub(refill);
        (self.sent, self.relayed) = (repay(self.sent), repay(self.relayed));
        self.suspicions = self.suspicions.saturating_sub(1);
        self.served = 0;
    }

    /// Uses up one probe, if one is left. `heartbeats` is the number that this node sends per interval.
    pub(super) fn try_spend(&mut self, kind: ProbeKind, heartbeats: usize) -> bool {
        let reserved = usize::from(kind == ProbeKind::Indirect);
        add_one(&mut self.sent, (BURST_INTERVALS - reserved) * PROBES_PER_PEER * heartbeats)
    }

    /// Uses up one relayed probe, if one is left.
    pub(super) fn may_relay(&mut self, heartbeats: usize) -> bool {
        add_one(&mut self.relayed, BURST_INTERVALS * PROBES_PER_PEER * heartbeats)
    }

    /// Uses up one answer to a catch-up request, if one is left.
    pub(super) fn may_serve(&mut self) -> bool {
        add_one(&mut self.served, CATCH_UPS_MAX)
    }

    /// Uses up one suspicion broadcast, if one is left.
    pub(super) fn may_broadcast(&mut self) -> bool {
        add_one(&mut self.suspicions, BROADCAST_BURST)
    }
}

/// Increments `count` if it is below `most`, and returns whether it was.
fn add_one(count: &mut usize, most: usize) -> bool {
    let fits = *count < most;
    *count += usize::from(fits);
    fits
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_budget_refills_after_a_burst() {
        let (mut budget, heartbeats) = (ProbeBudget::default(), 6);
        let ask_all = |budget: &mut ProbeBudget, kind| {
            std::iter::repeat_with(|| budget.try_spend(kind, heartbeats)).take_while(|may| *may).count()
        };
        assert_eq!(ask_all(&mut budget, ProbeKind::Indirect), 7 * 2 * 6);
        assert_eq!(ask_all(&mut budget, ProbeKind::Direct), 2 * 6, "reserved for direct probes");
        budget.renew(heartbeats);
        assert_eq!(ask_all(&mut budget, ProbeKind::Direct), 2 * 6);
        (0..8).for_each(|_| budget.renew(heartbeats));
        assert_eq!(ask_all(&mut budget, ProbeKind::Direct), 8 * 2 * 6);
    }
}
