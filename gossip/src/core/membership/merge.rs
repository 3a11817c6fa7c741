//! Merges other nodes' records and opinions, and emits the resulting events and updates.

use std::sync::Arc;

use super::Membership;
use super::members::Merged;
use super::retransmit_queue::{Kind, Topic};
use crate::core::context::Context;
use crate::core::events::event::Event;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Doubt, Opinion, Opinions, SuspicionReason};
use crate::core::types::record::Record;
use crate::core::view::View;

impl Membership {
    /// Merges another node's record if it is newer than the known one, and reports the changes.
    pub(crate) fn learn(&mut self, cx: &mut Context, view: Option<&View>, record: &Arc<Record>) -> Merged {
        let key = record.identity.id.key();
        let mut merged = self.members.learn(record.clone(), cx.now.boot);
        if let Some(oldest) = self.due_to_forget(cx, true).filter(|_| matches!(merged, Merged::Full)) {
            self.forget(cx, oldest, false);
            merged = self.members.learn(record.clone(), cx.now.boot);
        }
        match &merged {
            Merged::New => self.on_joined(cx, key, record),
            Merged::NewIncarnation(previous) => {
                self.note_voter_storage(view, &previous.identity);
                self.note_superseded(view, &previous.identity);
                self.on_joined(cx, key, record);
            }
            Merged::Newer(before) => report_change(cx, before, record),
            Merged::Left(before) => {
                self.note_voter_storage(view, &before.identity);
                let identity = &before.identity;
                cx.events.push(Event::Left { id: identity.id.clone(), incarnation: identity.incarnation });
                self.leave_rings(key);
            }
            Merged::Collision => cx.counters.conflicts += 1,
            Merged::Full => cx.counters.members_refused += 1,
            Merged::Conflict { .. }
            | Merged::Forgotten
            | Merged::Known
            | Merged::Older
            | Merged::Ended { .. } => {}
        }
        merged
    }

    fn on_joined(&mut self, cx: &mut Context, key: Key, record: &Record) {
        let identity = &record.identity;
        cx.events.push(Event::Joined {
            id: identity.id.clone(),
            incarnation: identity.incarnation,
            addr: record.addr,
        });
        self.rings.add(key);
    }

    /// Notes that a record was merged, and queues it for dissemination if `forward` is set.
    pub(crate) fn disseminate(&mut self, cx: &mut Context, record: &Record, forward: bool) {
        self.changed(cx);
        if forward {
            let key = record.identity.id.key();
            self.updates.push(Topic { key, kind: Kind::Record, stamp: record.stamp() });
        }
    }

    /// Merges another observer's opinions if they are newer, reports the changes, and queues them for dissemination if
    /// `forward` is set. Returns `None` if they are not newer, and otherwise the set that they replace, if any.
    pub(crate) fn learn_opinions(
        &mut self,
        cx: &mut Context,
        opinions: &Arc<Opinions>,
        forward: bool,
    ) -> Option<Option<Arc<Opinions>>> {
        let before = self.members.learn_opinions(opinions)?;
        self.changed(cx);
        if forward {
            self.disseminate_opinions(opinions);
        }
        let mut targets: Vec<Key> = opinions.doubts.iter().map(|doubt| doubt.target).collect();
        targets.extend(before.iter().flat_map(|set| set.doubts.iter()).map(|doubt| doubt.target));
        targets.sort_unstable();
        targets.dedup();
        for target in targets {
            self.report_opinion(cx, before.as_deref(), opinions, target);
            self.report_reason(cx, before.as_deref(), opinions, target);
        }
        Some(before)
    }

    /// Reports another observer's new reason, other than silence, to suspect one target.
    pub(super) fn report_reason(
        &self,
        cx: &mut Context,
        before: Option<&Opinions>,
        after: &Opinions,
        target: Key,
    ) {
        let of = |set: &Opinions| {
            set.of(target).filter(|d| d.is_suspicion()).map(|d| (d.incarnation, d.level.reason()))
        };
        if let Some((incarnation, reason)) = of(after).filter(|new| before.and_then(of) != Some(*new))
            && reason != SuspicionReason::Silence
            && let Some((observer, target)) = self.members.of(after.observer).zip(self.members.of(target))
            && target.record.identity.incarnation == incarnation
        {
            let [observer, target] = [observer, target].map(|slot| slot.record.identity.id.clone());
            cx.events.push(Event::SuspicionReason { observer, target, incarnation, reason });
        }
    }

    /// Reports a change in another observer's opinion of one target.
    pub(super) fn report_opinion(
        &self,
        cx: &mut Context,
        before: Option<&Opinions>,
        after: &Opinions,
        target: Key,
    ) {
        let before = before.and_then(|set| set.of(target));
        let after_doubt = after.of(target);
        let summary = |doubt: Option<&Doubt>| doubt.map(|d| (d.incarnation, d.opinion));
        // A doubt about an unreachable member is no news, but its withdrawal is.
        let subject =
            if after_doubt.is_some() { self.members.of(target) } else { self.members.listed(target) };
        let (Some(subject), true) = (subject, summary(before) != summary(after_doubt)) else {
            return;
        };
        let Some(observer) = self.members.of(after.observer) else { return };
        let incarnation = subject.record.identity.incarnation;
        if after_doubt.or(before).is_none_or(|doubt| doubt.incarnation != incarnation) {
            return;
        }
        cx.events.push(Event::Opinion {
            observer: observer.record.identity.id.clone(),
            target: subject.record.identity.id.clone(),
            incarnation,
            opinion: after_doubt.map_or(Opinion::Trust, |doubt| doubt.opinion),
            phi: after_doubt.map_or(0.0, |doubt| doubt.level.phi()),
        });
    }
}

fn report_change(cx: &mut Context, before: &Record, record: &Record) {
    let id = || record.identity.id.clone();
    if before.addr != record.addr {
        cx.events.push(Event::AddrChanged { id: id(), addr: record.addr });
    }
    if before.metadata != record.metadata || before.status != record.status {
        cx.events.push(Event::Updated { id: id() });
    }
    if before.metadata != record.metadata {
        let changes = before.metadata.changes_to(&record.metadata).into();
        cx.events.push(Event::MetadataChanged { id: id(), changes });
    }
}
