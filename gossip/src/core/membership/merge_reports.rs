//! Changes the [reports](super::reports) in the member table, and emits the resulting events.

use std::time::Duration;

use super::Membership;
use crate::core::context::Context;
use crate::core::types::identity::{Key, Version};
use crate::core::types::opinion::{Doubt, Doubts, Opinions};

impl Membership {
    /// Adds an observer's report, and returns whether it was accepted. A refutation rejects it for
    /// the time `blocked`.
    pub(crate) fn add_report(
        &mut self,
        cx: &mut Context,
        observer: Key,
        doubt: Doubt,
        blocked: Duration,
    ) -> bool {
        let is_accepted = self.members.add_report(observer, doubt, cx.now.boot, blocked);
        if is_accepted {
            cx.note_change();
        }
        is_accepted
    }

    /// Notes that a member has been heard since it was reported. Returns false if that was known.
    pub(crate) fn refute_reports(&mut self, cx: &mut Context, member: Key) -> bool {
        let Some(suspicions) = self.members.refute(member, self.own, cx.now.boot) else {
            return false;
        };
        self.on_withdrawn(cx, member, &suspicions);
        true
    }

    /// Drops the reports about a member, or their refutation. Returns whether it was a refutation.
    pub(crate) fn drop_reports(&mut self, cx: &mut Context, member: Key) -> bool {
        let Some(entry) = self.members.remove_reports(member) else { return false };
        self.on_withdrawn(cx, member, entry.suspicions());
        entry.is_refuted()
    }

    /// Lets the published opinions count again that were refuted, along with the reports, `kept`
    /// ago.
    pub(crate) fn expire_refuted_opinions(&mut self, cx: &mut Context, kept: Duration) {
        for member in self.members.expire_refuted_opinions(cx.now.boot, kept) {
            self.on_withdrawn(cx, member, &[]);
        }
    }

    fn on_withdrawn(&mut self, cx: &mut Context, subject: Key, suspicions: &[(Key, Doubt)]) {
        self.members.mark_dirty(subject);
        cx.note_change();
        for &(observer, doubt) in suspicions {
            // What the observer has published applies again. This node's own opinion has not
            // changed.
            if observer != self.own {
                self.emit_doubt(
                    cx,
                    observer,
                    Some(doubt),
                    self.members.doubt(observer, subject).copied(),
                );
            }
        }
    }

    /// Emits the events for a change in another observer's opinion of one member. Returns the new
    /// opinion as a set.
    pub(crate) fn emit_doubt(
        &mut self,
        cx: &mut Context,
        observer: Key,
        before: Option<Doubt>,
        after: Option<Doubt>,
    ) -> Option<Opinions> {
        let target = before.or(after)?.target;
        let incarnation = self.members.of(observer)?.incarnation();
        // Wrapped in sets of their own, reports cause the same events as published opinions. The
        // version is not read.
        let [before, after] = [before, after].map(|doubt| Opinions {
            observer,
            incarnation,
            version: Version::FIRST,
            doubts: Doubts::sorted(Vec::from_iter(doubt)),
        });
        self.emit_opinion(cx, Some(&before), &after, target);
        self.emit_reason(cx, Some(&before), &after, target);
        Some(after)
    }
}
