//! Doubts that other observers have withdrawn, and that this node has not reported as trust yet.
//!
//! An observer publishes only its doubts. It withdraws one when it hears the member again, but also
//! when it stops observing a crashed member. Both look the same on the wire.

use std::collections::{BTreeMap, BTreeSet};

use super::Membership;
use crate::core::context::Context;
use crate::core::events::event::Event;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;

#[derive(Debug, Clone, Default)]
pub(crate) struct Withdrawals {
    /// The observers, by target. An entry ends when the target's incarnation is no longer listed.
    waiting: BTreeMap<Key, Vec<Key>>,
    /// The targets that the node has to look at after this input, and in the next interval.
    due: BTreeSet<Key>,
    postponed: BTreeSet<Key>,
    /// The targets that are back, but have an observer that is unreachable.
    blocked: BTreeSet<Key>,
}

impl Withdrawals {
    pub(super) fn insert(&mut self, observer: Key, target: Key) {
        let observers = self.waiting.entry(target).or_default();
        if !observers.contains(&observer) {
            observers.push(observer);
        }
        self.due.insert(target);
    }

    pub(super) fn remove(&mut self, target: Key) {
        self.waiting.remove(&target);
        self.blocked.remove(&target);
    }

    /// Notes that a member is back, which may be a target or an observer.
    pub(super) fn on_reachable(&mut self, member: Key) {
        self.due.insert(member);
        self.postponed.append(&mut self.blocked);
    }

    pub(crate) fn contains(&self, observer: Key, target: Key) -> bool {
        self.waiting.get(&target).is_some_and(|observers| observers.contains(&observer))
    }

    pub(crate) fn pop_due(&mut self) -> Option<Key> {
        self.due.pop_first()
    }

    pub(crate) fn postpone(&mut self, target: Key) {
        self.postponed.insert(target);
    }

    /// Runs once per interval.
    pub(crate) fn tick(&mut self) {
        self.due.append(&mut self.postponed);
    }
}

impl Membership {
    /// Reports the withdrawn doubts about a member as trust.
    pub(crate) fn report_trust(&mut self, cx: &mut Context, key: Key) {
        let Some(observers) = self.withdrawals.waiting.remove(&key) else { return };
        let Some(target) = self.members.listed(key) else { return };
        for observer in observers {
            if self.is_unreachable(observer) {
                self.withdrawals.waiting.entry(key).or_default().push(observer);
                self.withdrawals.blocked.insert(key);
            } else if self.members.doubt(observer, key).is_none()
                && let Some(observer) = self.members.of(observer)
            {
                cx.events.push(Event::Opinion {
                    observer: observer.record.identity.id.clone(),
                    target: target.record.identity.id.clone(),
                    incarnation: target.incarnation(),
                    opinion: Opinion::Trust,
                    phi: 0.0,
                });
            }
        }
    }
}
