//! Sending a decision about a lease directly to the nodes that wait for it.

use super::Node;
use crate::core::quorum::{Recipient, View};

impl Node {
    /// On the voter that has decided `view`: sends it to the guests that it grants a lease, or that wait for one that it frees.
    /// They would otherwise get it from their neighbours, with a write at each hop.
    pub(super) fn inform_next_holders(&mut self, view: &View, before: Option<&View>) {
        let Some(before) = before.filter(|before| before.leases != view.leases) else { return };
        let Some(decision) = self.quorum.newest_decision() else { return };
        let level = view.cluster_version().max(decision.cluster_version());
        let guests = self.detection.peers().iter().filter(|peer| !peer.neighbour && peer.reads >= level);
        let concerned = guests.filter(|peer| {
            let record = self.membership.members.record(peer.key);
            record.is_some_and(|record| self.quorum.concerns(&record.identity.id, before, view))
        });
        for to in concerned.map(|peer| Recipient::Sender(peer.addr, peer.instance.tag())).collect::<Vec<_>>()
        {
            self.send_quorum(to, decision.clone());
        }
    }
}
