//! When another observer's withdrawn doubt is reported as trust.

use super::Node;

impl Node {
    /// An observer that withdraws its doubt about a missing member has more likely stopped observing
    /// it than heard it. So the report waits until the member is back.
    pub(super) fn report_withdrawals(&mut self) {
        while let Some(key) = self.membership.withdrawals.pop_due() {
            if self.membership.members.of(key).is_none() {
                // It is due again if it becomes reachable.
                continue;
            }
            // Without relays, this node would never learn that a silent neighbour is heard elsewhere.
            let is_beyond_probes = self.cx.config.indirect_probes == 0
                && self.detection.neighbour(key).is_some_and(|it| it.judgement.reason().is_none())
                && !self.known_cluster().is_suspended(key);
            if self.health.is_missing(key) && !is_beyond_probes {
                self.membership.withdrawals.postpone(key);
            } else {
                self.membership.report_trust(&mut self.cx, key);
            }
        }
    }
}
