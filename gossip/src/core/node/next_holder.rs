//! Sending a decision about a lease directly to the nodes that wait for it.

use super::Node;
use crate::core::quorum::View;

impl Node {
    /// On the voter that has decided `view`: sends it to the guests that it grants a lease, or that
    /// wait for one that it frees. They would otherwise get it from their neighbours, with a write
    /// at each hop.
    pub(super) fn inform_next_holders(&mut self, view: &View, before: Option<&View>) {
        let Some(before) = before else { return };
        if before.leases == view.leases {
            return;
        }
        let Some(decision) = self.quorum.newest_decision() else { return };
        let version = view.cluster_version().max(decision.cluster_version());
        for at in 0..self.detection.peers().len() {
            let peer = &self.detection.peers()[at];
            if !peer.neighbour
                && peer.reads >= version
                && let Some(guest) = self.membership.identity(peer.key)
                && self.quorum.concerns(&guest.id, before, view)
            {
                self.send_quorum_to_peer(at, decision.clone());
            }
        }
    }
}
