//! Counts the voters' votes on one subject: the answers that suspend or restore it, and the
//! certificates that evict it.

use super::rounds::SuspicionRound;
use crate::core::consensus::quorum::context::Context;
use crate::core::types::identity::StorageId;
use crate::core::types::opinion::Opinion;
use crate::core::types::view::{Epoch, View, majority};

impl SuspicionRound {
    /// Whether a majority of the voters gave this answer to queries that are still fresh (D1).
    pub(super) fn has_majority(&self, cx: &Context, view: &View, opinion: Opinion) -> bool {
        let since = cx.now.boot.saturating_sub(cx.settings.answer_max);
        majority(&view.voter_config.voters, |voter| {
            self.answers
                .get(voter)
                .is_some_and(|(answer, asked)| *answer == opinion && *asked >= since)
        })
    }

    /// Whether a majority of the voters has certified the suspension that began `since` then.
    pub(super) fn is_certified(&self, view: &View, since: Epoch) -> bool {
        // Silences at different times do not add up: a voter that has heard the subject since does
        // not count (D7).
        majority(&view.voter_config.voters, |voter| {
            self.certificates.get(voter) == Some(&since) && !self.is_heard_by(voter)
        })
    }

    /// Whether a voter's last answer is anything but *suspect*. Its age does not matter: a voter
    /// that has not answered since may be down, and the others can then certify without it.
    pub(super) fn is_heard_by(&self, voter: &StorageId) -> bool {
        self.answers.get(voter).is_some_and(|(answer, _)| *answer != Opinion::Suspect)
    }
}
