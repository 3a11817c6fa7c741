//! The quorum's part of a handover (H1): the leases that this incarnation holds, and the vouchers
//! that they rest on.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::machine::Quorum;
use super::vouchers::received::{Exported, Vouched};
use crate::core::consensus::paxos::Round;
use crate::core::types::identity::Identity;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::{Epoch, LeaseName, View};

/// What the next process needs of the quorum's volatile state. It loses the rest, as after any
/// restart.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct QuorumHandover {
    /// The stored view. A node without storage has no other copy of it.
    pub(crate) view: Arc<View>,
    leases: Vec<(LeaseName, Epoch)>,
    vouchers: Exported,
    /// The highest Paxos round so far. An incarnation must not use a ballot twice (P1).
    round: Round,
}

impl QuorumHandover {
    /// Whether the incarnation can continue from this view: it is no older than the one that the
    /// previous process has shown to others, and it still has a grant of that process. An eviction
    /// would have freed all of them.
    pub(crate) fn continues_in(&self, view: &View, own: &Identity) -> bool {
        view.cluster_id == self.view.cluster_id
            && view.epoch >= self.view.epoch
            && self.leases.iter().any(|(lease, token)| {
                view.leases
                    .get(lease)
                    .is_some_and(|grant| grant.owner == *own && grant.token == *token)
            })
    }
}

impl Quorum {
    /// `None` unless this node holds a lease now. `None` also with a store, where a vote ends with
    /// its process.
    pub(crate) fn handover(&self) -> Option<QuorumHandover> {
        let mut leases = Vec::new();
        for (lease, _) in self.leases() {
            if let Some(token) = self.holds(lease) {
                leases.push((lease.clone(), token));
            }
        }
        if leases.is_empty() || self.store.is_some() {
            return None;
        }
        let view = self.view()?.clone();
        let vouchers = self.vouchers.received().export();
        Some(QuorumHandover { view, leases, vouchers, round: self.register.round() })
    }

    /// Continues from the previous process. If the vouchers have expired meanwhile, the leases are
    /// released, as after a long pause.
    pub(crate) fn take_over(&mut self, handover: QuorumHandover) {
        let Some(view) = self.view().cloned() else { return };
        // The stored view is no older than that of the previous process, so it was not restored.
        self.cx.recovery.stop_listening();
        self.register.take_over(handover.round);
        self.vouchers.take_over(Vouched::import(handover.vouchers), &view);
        self.update_status();
        if self.quorum_status() == QuorumStatus::InQuorum {
            self.leases.take_over(handover.leases);
        }
        // This releases every grant of the view that was not taken over.
        self.leases.on_stored(&mut self.cx, &view, self.vouchers.quorum_status());
    }
}
