//! The opinion that a voter or an observer gives about a subject, from its local observations.

use std::time::Duration;

use crate::core::consensus::quorum::context::Context;
use crate::core::consensus::quorum::message::{Message, Recipient};
use crate::core::consensus::quorum::observations::Observations;
use crate::core::consensus::quorum::vouchers::Vouchers;
use crate::core::types::identity::StorageId;
use crate::core::types::opinion::Opinion;
use crate::core::types::view::{Epoch, Subject, View, majority};

/// For this many intervals after its return, a voter counts as having only just come back (D6).
/// With fewer, nodes that were cut off with it might not be heard again in time, and be evicted.
/// Each one more delays the verdicts that need it.
const RECOVERY_INTERVALS: u32 = 10;

/// What the rules of eviction read from outside: the local observations and the vouchers.
#[derive(Clone, Copy)]
pub(crate) struct VoterEvidence<'a> {
    pub(crate) observations: &'a dyn Observations,
    pub(crate) vouchers: &'a Vouchers,
}

impl VoterEvidence<'_> {
    /// This voter's answer about a subject. `None` if it must poll the observers first.
    pub(super) fn opinion(self, cx: &Context, view: &View, subject: &Subject) -> Option<Opinion> {
        if subject.id == cx.identity.id {
            // A node that answers is alive. Without its own answer, one of two voters could never
            // be restored. It also knows that its previous incarnations have ended.
            let ended = subject.incarnation < cx.identity.incarnation;
            return Some(if ended { Opinion::Suspect } else { Opinion::Trust });
        }
        if cx.exits.covers(subject, self.observations) {
            return Some(Opinion::Suspect);
        }
        let observed = self.observations.sight(subject)?;
        // A suspended node is isolated through no fault of its own, and so is every node while this
        // voter has no quorum either (T4).
        let zombie = observed.isolated
            && subject.suspended_since(view).is_none()
            && self.vouchers.in_quorum_for(cx, cx.deaf_after());
        let is_silent = match observed.opinion {
            _ if observed.outlived => return Some(Opinion::Suspect),
            Opinion::Trust => observed.deaf || zombie,
            // Other nodes may still reach the subject, or this voter may be cut off itself. But a
            // majority of voters that has not heard the subject for so long does not vouch for it
            // either, and its leases must be freed (T4).
            Opinion::Unsure => cx.now.boot >= observed.heard + cx.deaf_after(),
            Opinion::Suspect => true,
        };
        if !is_silent {
            return Some(observed.opinion);
        }
        Some(if self.is_recovering(cx, view) { Opinion::Unsure } else { Opinion::Suspect })
    }

    /// Whether this voter's own opinion, if it has one, is `opinion`.
    pub(super) fn allows(
        self,
        cx: &Context,
        view: &View,
        subject: &Subject,
        opinion: Opinion,
    ) -> bool {
        self.opinion(cx, view, subject).is_none_or(|own| own == opinion)
    }

    /// Whether the subject may seem silent only because of a partition (D6).
    ///
    /// That is so if this voter does not yet hear the querying voter, or is recovering. It is never
    /// so for a suspended subject, or for an incarnation that is known to have ended.
    pub(super) fn is_cut_off(
        self,
        cx: &Context,
        view: &View,
        asker: &StorageId,
        subject: &Subject,
    ) -> bool {
        let ended = subject.id == cx.identity.id
            || self.observations.sight(subject).is_some_and(|observed| observed.outlived);
        let name = view.voter_config.voters.get(asker);
        let heard = name.is_some_and(|name| self.observations.heard_since(asker, name).is_some());
        let cut = (!heard && *asker != cx.identity.storage) || self.is_recovering(cx, view);
        cut && !ended
            && !cx.exits.covers(subject, self.observations)
            && subject.suspended_since(view).is_none()
    }

    /// Whether this voter is recovering from a partition (D6): some voters have only just come
    /// back, and there is no majority without them. Other nodes may not have been heard again yet.
    pub(super) fn is_recovering(self, cx: &Context, view: &View) -> bool {
        let voters = &view.voter_config.voters;
        let since = |voter: &StorageId| self.observations.heard_since(voter, voters.get(voter)?);
        let recent =
            |since: Duration| cx.now.boot < since + RECOVERY_INTERVALS * cx.settings.interval;
        let stable =
            |id: &StorageId| *id == cx.identity.storage || since(id).is_some_and(|at| !recent(at));
        voters.keys().any(|voter| since(voter).is_some_and(recent)) && !majority(voters, stable)
    }

    /// On an observer: replies to a poll with this node's own observation, and nothing else.
    ///
    /// If it hears the subject, but the subject has long reported itself isolated, the reply is
    /// *unsure*. This node cannot tell whether the voters reach the subject. They find out when
    /// they probe it (T4).
    pub(crate) fn answer_poll(
        self,
        cx: &mut Context,
        voter: Recipient,
        question: u32,
        subject: &Subject,
    ) {
        // An observer that has never heard the subject does not reply (E2).
        let Some(observed) = self.observations.sight(subject) else { return };
        let opinion = match observed.opinion {
            _ if observed.outlived => Opinion::Suspect,
            Opinion::Trust if observed.deaf => Opinion::Suspect,
            Opinion::Trust if observed.isolated => Opinion::Unsure,
            opinion => opinion,
        };
        let silent = match opinion {
            // Deafness and a later incarnation count at once, so the voter need not wait for a
            // minimum silence (D7).
            Opinion::Suspect if !observed.is_only_silent() => Duration::MAX,
            Opinion::Suspect => cx.now.boot.saturating_sub(observed.heard),
            _ => Duration::ZERO,
        };
        let silent_ms = u32::try_from(silent.as_millis()).unwrap_or(u32::MAX);
        cx.send(voter, Message::ObserverReply { question, opinion, silent_ms });
    }
}

impl Subject {
    /// The epoch since which `view` suspends this incarnation, or a higher one.
    pub(super) fn suspended_since(&self, view: &View) -> Option<Epoch> {
        Some(view.suspension(&self.id, self.incarnation)?.since)
    }

    /// The epoch since which `view` suspends exactly this incarnation.
    pub(super) fn suspended_exactly(&self, view: &View) -> Option<Epoch> {
        let suspension = view.suspended.get(&self.id)?;
        (suspension.incarnation == self.incarnation).then_some(suspension.since)
    }
}

/// The subjects that a view suspends, each with the epoch of its suspension.
pub(super) fn suspended(view: &View) -> impl Iterator<Item = (Subject, Epoch)> {
    view.suspended
        .iter()
        .map(|(id, s)| (Subject { id: id.clone(), incarnation: s.incarnation }, s.since))
}
