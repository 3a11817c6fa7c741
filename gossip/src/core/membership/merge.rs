//! Merges other nodes' records and opinions, and emits the resulting events and updates.

use std::sync::Arc;

use super::members::Merged;
use super::{Membership, Removal};
use crate::core::context::Context;
use crate::core::events::event::Event;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Opinions, SuspicionReason};
use crate::core::types::record::Record;
use crate::core::types::view::View;

impl Membership {
    /// Merges another node's record if it is newer than the known one, and emits the resulting
    /// events.
    pub(crate) fn learn(
        &mut self,
        cx: &mut Context,
        view: Option<&View>,
        record: &Arc<Record>,
    ) -> Merged {
        let key = record.identity.id.key();
        let mut merged = self.members.learn(record.clone(), cx.now.boot);
        // Without voters nothing else removes crashed members, so the oldest of them makes room.
        if matches!(merged, Merged::Full)
            && let Some(oldest) = self.due_to_forget(cx, true)
        {
            self.forget(cx, oldest, false);
            merged = self.members.learn(record.clone(), cx.now.boot);
        }
        match &merged {
            Merged::New => self.on_joined(cx, key, record),
            Merged::NewIncarnation(previous) => {
                self.note_voter_storage(view, &previous.identity);
                self.withdrawals.remove(key);
                self.note_superseded(view, &previous.identity);
                self.on_joined(cx, key, record);
            }
            Merged::Newer(before) => emit_change(cx, before, record),
            Merged::Left(before) => {
                self.note_voter_storage(view, &before.identity);
                let identity = &before.identity;
                cx.events.push(Event::Left {
                    id: identity.id.clone(),
                    incarnation: identity.incarnation,
                });
                self.withdrawals.remove(key);
                self.leave_rings(key);
                self.note_removal(Removal::Left);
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
        self.anti_entropy.note_new_member(cx);
    }

    /// Notes that a record was merged, and queues it for dissemination if `forward` is set.
    pub(crate) fn disseminate(&mut self, cx: &mut Context, record: &Record, forward: bool) {
        self.changed(cx);
        if forward {
            self.queue_record(record);
        }
    }

    /// Merges another observer's opinions if they are newer, emits the resulting events, and queues
    /// them for dissemination if `forward` is set. Returns `None` if they are not newer, and
    /// otherwise the set that they replace, if any.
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
        // A doubt that is only in the previous set is withdrawn.
        if let Some(before) = &before {
            targets.extend(before.doubts.iter().map(|doubt| doubt.target));
        }
        targets.sort_unstable();
        targets.dedup();
        for target in targets {
            self.emit_opinion(cx, before.as_deref(), opinions, target);
            self.emit_reason(cx, before.as_deref(), opinions, target);
        }
        Some(before)
    }

    /// Emits an event for another observer's new reason, other than silence, to suspect one target.
    pub(super) fn emit_reason(
        &self,
        cx: &mut Context,
        before: Option<&Opinions>,
        after: &Opinions,
        target: Key,
    ) {
        let Some(doubt) = after.of(target) else { return };
        let incarnation = doubt.incarnation;
        let reason = doubt.level.reason();
        if !doubt.is_suspicion() || reason == SuspicionReason::Silence {
            return;
        }
        // Each new set repeats the suspicions that still hold.
        if let Some(before) = before
            && let Some(known) = before.of(target)
            && known.is_suspicion()
            && known.incarnation == incarnation
            && known.level.reason() == reason
        {
            return;
        }
        if let Some(observer) = self.members.of(after.observer)
            && let Some(subject) = self.members.of(target)
            && subject.incarnation() == incarnation
        {
            cx.events.push(Event::SuspicionReason {
                observer: observer.record.identity.id.clone(),
                target: subject.record.identity.id.clone(),
                incarnation,
                reason,
            });
        }
    }

    /// Emits an event for a change in another observer's opinion of one target.
    pub(super) fn emit_opinion(
        &mut self,
        cx: &mut Context,
        before: Option<&Opinions>,
        after: &Opinions,
        target: Key,
    ) {
        let before = before.and_then(|set| set.of(target));
        let doubt = match (before, after.of(target)) {
            (None, None) => return,
            (Some(old), Some(new)) if old.counts_like(new) => return,
            (_, Some(new)) => new,
            (Some(old), None) => {
                if self.members.is_current(old) {
                    self.withdrawals.insert(after.observer, target);
                }
                return;
            }
        };
        // A doubt about an unreachable member is no news.
        if let Some(subject) = self.members.of(target)
            && subject.incarnation() == doubt.incarnation
            && let Some(observer) = self.members.of(after.observer)
        {
            cx.events.push(Event::Opinion {
                observer: observer.record.identity.id.clone(),
                target: subject.record.identity.id.clone(),
                incarnation: doubt.incarnation,
                opinion: doubt.opinion,
                phi: doubt.level.phi(),
            });
        }
    }
}

fn emit_change(cx: &mut Context, before: &Record, record: &Record) {
    let id = &record.identity.id;
    if before.addr != record.addr {
        cx.events.push(Event::AddrChanged { id: id.clone(), addr: record.addr });
    }
    if before.metadata != record.metadata || before.status != record.status {
        cx.events.push(Event::Updated { id: id.clone() });
    }
    if before.metadata != record.metadata {
        let changes = before.metadata.changes_to(&record.metadata).into();
        cx.events.push(Event::MetadataChanged { id: id.clone(), changes });
    }
}
