//! The rate limit on probes, so that the failure of many members, as behind one switch, causes no
//! message storm.
//!
//! The limit is relative to the node's heartbeats, so it bounds the factor by which probes can
//! raise its traffic.

/// The probes that a node may send per peer and interval, and may relay as many again. A silent
/// peer is probed twice in a default interval, so this is enough for direct probes of all peers at
/// once.
const PROBES_PER_PEER: usize = 2;
/// The burst size, in intervals' worth of probes. It ensures that a single silent peer is always
/// probed, directly and through relays, at any interval.
const BURST_INTERVALS: usize = 8;
/// The part of the burst that indirect probes cannot use. Without it they would crowd out the
/// direct ones, which cost half as many datagrams.
const DIRECT_ONLY_INTERVALS: usize = 1;

/// The probes that were recently sent and relayed. Each `spend` method uses up one probe, or
/// returns false if none is left.
#[derive(Debug, Clone, Default)]
pub(super) struct Budget {
    sent: usize,
    relayed: usize,
}

impl Budget {
    pub(super) fn refill(&mut self, peers: usize) {
        let refill = PROBES_PER_PEER * peers;
        for used in [&mut self.sent, &mut self.relayed] {
            // A node that has lost most of its peers has a smaller limit, and its debt must not
            // exceed that.
            *used = (*used).min(BURST_INTERVALS * refill).saturating_sub(refill);
        }
    }

    pub(super) fn spend_direct(&mut self, peers: usize) -> bool {
        spend(&mut self.sent, BURST_INTERVALS, peers)
    }

    pub(super) fn spend_indirect(&mut self, peers: usize) -> bool {
        spend(&mut self.sent, BURST_INTERVALS - DIRECT_ONLY_INTERVALS, peers)
    }

    pub(super) fn spend_relayed(&mut self, peers: usize) -> bool {
        spend(&mut self.relayed, BURST_INTERVALS, peers)
    }
}

fn spend(used: &mut usize, intervals: usize, peers: usize) -> bool {
    if *used >= intervals * PROBES_PER_PEER * peers {
        return false;
    }
    *used += 1;
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_budget_refills_after_a_burst() {
        let (mut budget, peers) = (Budget::default(), 6);
        let spend_all = |budget: &mut Budget, spend: fn(&mut Budget, usize) -> bool| {
            std::iter::repeat_with(|| spend(budget, peers)).take_while(|may| *may).count()
        };
        assert_eq!(spend_all(&mut budget, Budget::spend_indirect), 7 * 2 * 6);
        assert_eq!(
            spend_all(&mut budget, Budget::spend_direct),
            2 * 6,
            "reserved for direct probes"
        );
        budget.refill(peers);
        assert_eq!(spend_all(&mut budget, Budget::spend_direct), 2 * 6);
        (0..8).for_each(|_| budget.refill(peers));
        assert_eq!(spend_all(&mut budget, Budget::spend_direct), 8 * 2 * 6);
    }
}
