//! The quorum's part of a handover (H1): the leases that this incarnation holds, and the vouchers that they rest on.

use std::sync::Arc;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::leases::Wanted;
use super::machine::Quorum;
use super::vouchers::Vouched;
use crate::core::chain::{Electorate, Epoch, LeaseName, View};
use crate::core::identity::{Identity, StorageId};
use crate::core::paxos::Round;
use crate::core::standing::Standing;

/// What the next process needs of the quorum's volatile state. It loses the rest, as after any restart.
#[derive(Debug, Serialize, Deserialize)]
pub(in crate::core) struct QuorumHandover {
    /// The stored view. A node without storage has no other copy of it.
    pub(in crate::core) view: Arc<View>,
    leases: Vec<(LeaseName, Epoch)>,
    electorates: Vec<Electorate>,
    /// Voter and electorate, the end on the `boot` and `raw` clocks, and the length.
    vouchers: Vec<((StorageId, Epoch), [Duration; 3])>,
    /// The highest Paxos round so far. An incarnation must not use a ballot twice (P1).
    round: Round,
}

impl QuorumHandover {
    /// Whether the incarnation can continue from this view: it is no older than the one that the previous process has shown to others,
    /// and it still has a grant of that process. An eviction would have freed all of them.
    pub(in crate::core) fn continues_in(&self, view: &View, own: &Identity) -> bool {
        view.genesis == self.view.genesis
            && view.epoch >= self.view.epoch
            && self.leases.iter().any(|(lease, token)| {
                view.leases.get(lease).is_some_and(|grant| grant.owner == *own && grant.token == *token)
            })
    }
}

impl Quorum {
    /// `None` unless this node holds a lease now.
    pub(in crate::core) fn handover(&self) -> Option<QuorumHandover> {
        let leases: Vec<_> =
            self.leases().filter_map(|(lease, _)| Some((lease.clone(), self.holds(lease)?))).collect();
        let view = self.view().filter(|_| !leases.is_empty())?.clone();
        let (electorates, vouchers) = (self.vouched.electorates().to_vec(), self.vouched.export().collect());
        Some(QuorumHandover { view, leases, electorates, vouchers, round: self.register.round })
    }

    /// Continues from the previous process. If the vouchers have run out meanwhile, the leases are given back, as after a long pause.
    pub(in crate::core) fn take_over(&mut self, handover: QuorumHandover) {
        let Some(view) = self.view().cloned() else { return };
        self.register.round = handover.round;
        self.was_in_quorum = true;
        self.vouched = Vouched::import(handover.electorates, handover.vouchers);
        self.vouched.adopt(&view);
        self.update_standing();
        if self.standing() == Standing::InQuorum {
            let held = handover.leases.into_iter().map(|(lease, token)| (lease, Wanted::Held { token }));
            self.leases.wanted.extend(held);
        }
        self.settle_leases(&view);
    }
}
