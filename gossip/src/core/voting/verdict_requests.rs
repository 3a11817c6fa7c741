//! Requests for a verdict on an incarnation that the voters do not list, for example because they
//! have all restarted since it was last heard (D8).
//!
//! A request only makes its subject a suspect. The ordinary rules then suspend and evict it.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{Surroundings, Voting};
use crate::core::consensus::quorum::{Envelope, Message, Recipient, Subject};
use crate::core::context::Context;
use crate::core::membership::Membership;
use crate::core::types::identity::Incarnation;
use crate::core::types::view::{SUSPENDED_MAX, View};

/// A request is a `Query` with this number from a node that does not vote. Voters that know no
/// requests ignore it.
const REQUEST: u32 = 0;
/// The most requests that a voter keeps. No more subjects can be suspended at once.
pub(crate) const REQUESTS_MAX: usize = SUSPENDED_MAX;
/// For how many intervals a voter keeps a request. A node that still waits has repeated it by then.
const KEPT_INTERVALS: u32 = 30;
/// For how many intervals a voter must have had a current view before it acts on requests. Running
/// members find restarted voters within that time.
const SETTLED_INTERVALS: u32 = 50;

/// The requests that this voter has received.
#[derive(Debug, Clone, Default)]
pub(super) struct VerdictRequests {
    /// The subjects, each with the time at which its request lapses.
    open: BTreeMap<Subject, Duration>,
    /// Since when this node's view has been current without a break.
    current_since: Option<Duration>,
}

impl VerdictRequests {
    fn note(&mut self, cx: &Context, membership: &Membership, view: &View, subject: &Subject) {
        let has_room = self.open.len() < REQUESTS_MAX || self.open.contains_key(subject);
        if has_room && needs_verdict(membership, view, subject) {
            self.open.insert(subject.clone(), cx.now.boot + KEPT_INTERVALS * cx.config.interval);
        }
    }

    /// The subjects that this voter suspects because it was asked to.
    pub(super) fn suspects(&self, cx: &Context, membership: &Membership) -> Vec<Subject> {
        let settled_at = self.current_since.map(|at| at + SETTLED_INTERVALS * cx.config.interval);
        if settled_at.is_none_or(|at| cx.now.boot < at) {
            return Vec::new();
        }
        // A member may have joined since the last interval.
        self.open.keys().filter(|subject| !is_listed(membership, subject)).cloned().collect()
    }
}

/// A tombstone near the highest incarnation would bar its name for ever.
fn is_plausible(subject: &Subject) -> bool {
    subject.incarnation.get() < Incarnation::MAX.get() / 2
}

/// Whether any incarnation of the subject's name is listed. A tombstone covers all lower
/// incarnations, so a wrong number could otherwise end a running member.
fn is_listed(membership: &Membership, subject: &Subject) -> bool {
    membership.members.listed(subject.id.key()).is_some()
}

fn needs_verdict(membership: &Membership, view: &View, subject: &Subject) -> bool {
    is_plausible(subject)
        && !is_listed(membership, subject)
        && !view.has_tombstone(&subject.id, subject.incarnation)
}

impl Voting {
    /// Whether there are voters, and a request would make them decide on this subject.
    pub(crate) fn can_request_verdict(&self, subject: &Subject) -> bool {
        self.view().is_some() && is_plausible(subject)
    }

    /// Asks the voters for a verdict. A voter asks only itself, and then queries the others as usual.
    pub(crate) fn request_verdict(&mut self, env: &mut Surroundings<'_>, subject: &Subject) {
        let Some(view) = self.quorum.view().cloned() else { return };
        if view.voter_config.votes(&env.cx.identity.storage) {
            return self.verdict_requests.note(env.cx, env.membership, &view, subject);
        }
        for &voter in view.voter_config.voters.keys() {
            let request = Message::Query { question: REQUEST, subject: subject.clone() };
            self.send_quorum(env, Recipient::Voter(voter), request);
        }
    }

    /// Notes a message if it is a request for a verdict. The quorum ignores those.
    pub(super) fn note_verdict_request(&mut self, env: &Surroundings<'_>, envelope: &Envelope) {
        if let Message::Query { question: REQUEST, subject } = &envelope.message
            && let Some(view) = self.quorum.view()
            && view.cluster_id == envelope.cluster_id
            && view.voter_config.votes(&env.cx.identity.storage)
            && !view.voter_config.votes(&envelope.from)
        {
            self.verdict_requests.note(env.cx, env.membership, view, subject);
        }
    }

    /// Runs once per interval.
    pub(super) fn tick_verdict_requests(&mut self, env: &Surroundings<'_>) {
        let (now, requests) = (env.cx.now.boot, &mut self.verdict_requests);
        let since = requests.current_since.unwrap_or(now);
        requests.current_since = self.currency.is_current(now).then_some(since);
        let Some(view) = self.quorum.view() else { return };
        requests.open.retain(|subject, lapses| {
            now < *lapses && needs_verdict(env.membership, view, subject)
        });
    }
}
