//! The verdicts on members, and which voters are in touch.

use std::sync::Arc;

use super::{Surroundings, Voting};
use crate::core::context::Context;
use crate::core::events::event::Verdict;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::known_cluster::KnownCluster;
use crate::core::membership::Membership;
use crate::core::types::identity::{Key, NodeId};
use crate::core::types::view::View;

impl Voting {
    /// What follows from the member list, this node's opinions and the view together.
    pub(crate) fn known_cluster<'a>(
        &'a self,
        cx: &Context,
        membership: &'a Membership,
        detection: &'a Detection,
    ) -> KnownCluster<'a> {
        KnownCluster {
            own: cx.key,
            membership,
            detection,
            view: self.view(),
            in_touch: self.verdicts.in_touch,
        }
    }

    /// The verdict on a member, or on a former member.
    pub(crate) fn verdict(&self, membership: &Membership, id: &NodeId) -> Verdict {
        self.verdicts.verdict(membership, self.view(), id)
    }

    /// Forgets the estimated verdict on a member, so that the next one is reported.
    pub(crate) fn reset_estimate(&mut self, key: Key) {
        self.verdicts.reset_estimate(key);
    }

    /// Reports the verdicts that are new in `view`.
    pub(crate) fn report_decided(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        view: &View,
        before: Option<&View>,
    ) {
        self.verdicts.report_decided(cx, membership, view, before);
    }

    /// Once an interval: updates and reports the verdicts on the members that have changed.
    pub(crate) fn update_verdicts(&mut self, env: &mut Surroundings<'_>) {
        let dirty = env.membership.members.take_dirty();
        let sources = (&*env.membership, &*env.detection);
        let view = self.quorum.view().map(Arc::as_ref);
        self.verdicts.update(env.cx, sources, dirty, view, self.quorum.quorum_status());
    }

    /// Reports how the verdicts differ from those of the previous incarnation, which had these
    /// `members`.
    pub(crate) fn inherit_verdicts(
        &mut self,
        env: &mut Surroundings<'_>,
        previous: Self,
        members: &mut Membership,
    ) {
        self.verdicts.inherit(env.cx, previous.verdicts, members);
        let view = self.quorum.view().map(Arc::as_ref);
        if let Some(view) = view {
            // The disk is ahead of the previous incarnation if a write was under way. It is behind
            // if writes have failed, and then its decisions are in effect again.
            let before = previous.quorum.view().filter(|before| before.epoch <= view.epoch);
            self.verdicts.report_decided(env.cx, env.membership, view, before.map(Arc::as_ref));
        }
        self.verdicts.report_changes(env.cx, env.membership, view);
    }
}
