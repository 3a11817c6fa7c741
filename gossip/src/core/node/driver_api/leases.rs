//! Questions about leases and the voters.

use std::sync::Arc;

use crate::core::consensus::quorum::{StorageState, Wanted};
use crate::core::node::Node;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::time::{Moment, Now};
use crate::core::types::view::{LeaseName, Subject, View};
use crate::core::voting::status::currency::VoterContact;

/// What this node may rely on, as of the last call that took a time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Standing {
    pub(crate) quorum_status: QuorumStatus,
    /// Until when its leases may be used, unless they are renewed.
    pub(crate) lease_until: Moment,
    pub(crate) storage: StorageState,
    pub(crate) contact: VoterContact,
    /// Whether it has a store, and that does not record that this process has given up its vote.
    pub(crate) may_vote_in_store: bool,
}

impl Node {
    pub(crate) fn standing(&self) -> Standing {
        Standing {
            quorum_status: self.quorum().quorum_status(),
            lease_until: self.quorum().lease_until(),
            storage: self.quorum().storage(),
            contact: self.voting.voter_contact(&self.cx, &self.membership),
            may_vote_in_store: self.voting.has_store() && !self.quorum().has_retired(),
        }
    }

    /// The [`view`](Self::view), for sharing with other threads.
    pub(crate) fn shared_view(&self) -> Option<&Arc<View>> {
        self.quorum().view()
    }

    /// The leases that this node holds, requests or is releasing.
    pub(crate) fn own_leases(&self) -> impl Iterator<Item = (&LeaseName, Wanted)> {
        self.quorum().leases()
    }

    /// Whether this node is deciding its own release of a lease, and so has sent no request for it.
    pub(crate) fn is_releasing_here(&self, lease: &LeaseName) -> bool {
        self.quorum().is_releasing_here(lease)
    }

    /// Ends the handle of a held lease, but lets the lease expire instead of releasing it. Call
    /// [`leave`](Self::leave) next.
    pub(crate) fn abandon(&mut self, now: Now, lease: &LeaseName) {
        self.advance(now);
        self.voting.abandon(lease);
        self.drain_voting();
    }

    /// Asks the voters for a verdict on an incarnation whose name they may not list. The request may
    /// be lost, so repeat it until the view has a tombstone.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(crate) fn request_verdict(&mut self, now: Now, subject: &Subject) {
        if self.begin_command(now).is_ok() {
            self.with_voting(|voting, env| voting.request_verdict(env, subject));
        }
    }
}
