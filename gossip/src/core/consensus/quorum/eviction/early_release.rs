//! What a voter does about a process that has ended by its host's report: it releases the leases
//! first, and evicts the process afterwards.

use super::opinion::VoterEvidence;
use super::rounds::Eviction;
use crate::core::consensus::quorum::{context::Context, exits::subject_of};
use crate::core::types::identity::Identity;
use crate::core::types::view::{Delta, View};

impl Eviction {
    /// The release of a lease whose owner has ended, once it is this voter's turn (X2).
    pub(crate) fn next_release(
        cx: &mut Context,
        evidence: VoterEvidence<'_>,
        view: &View,
    ) -> Option<Delta> {
        let (release, noticed) = cx.exits.next_release(view)?;
        // All voters get the notice at about the same time, so they propose in rank order.
        let due = noticed + cx.rank_delay(cx.rank(view, evidence.observations));
        if cx.now.boot < due {
            cx.exits.set_due(Some(due));
            return None;
        }
        Some(release)
    }

    /// Delays the first query about a process whose leases are about to be released, by one ballot
    /// timeout. The two decisions of its eviction would otherwise come before the next grant (X4).
    pub(crate) fn defer_round(&mut self, cx: &Context, view: &View, process: &Identity) {
        if view.leases.iter().any(|(_, grant)| grant.owner == *process) {
            let round = self.round(&subject_of(process), cx.now.boot);
            // A round that has begun is not held up.
            if round.queries.is_empty() {
                round.opened = cx.now.boot + cx.settings.ballot_timeout;
            }
        }
    }
}
