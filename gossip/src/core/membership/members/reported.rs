//! The [reports](crate::core::membership::reports) in the member table, beside the published
//! opinions.

use std::time::Duration;

use super::Members;
use crate::core::membership::reports::{Entry, Reports};
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Doubt, Opinions};

impl Members {
    pub(crate) fn reports(&self) -> &Reports {
        &self.reports
    }

    /// The reachable members with reports that are not refuted.
    pub(crate) fn reported(&self) -> impl Iterator<Item = (Key, &Entry)> {
        self.reports.iter().filter(|(key, entry)| !entry.is_refuted() && self.of(*key).is_some())
    }

    /// Those whose latest report is at least `age` old.
    pub(crate) fn reported_for(
        &self,
        age: Duration,
        now: Duration,
    ) -> impl Iterator<Item = (Key, &Entry)> {
        self.reported().filter(move |(_, entry)| now >= entry.since() + age)
    }

    /// Adds a report about a member's current incarnation, and returns whether it was accepted.
    pub(crate) fn add_report(
        &mut self,
        observer: Key,
        doubt: Doubt,
        now: Duration,
        blocked: Duration,
    ) -> bool {
        if !self.is_current(&doubt) {
            return false;
        }
        let is_accepted = self.reports.add(observer, doubt, now, blocked);
        if is_accepted {
            if let Some(slot) = self.slots.get_mut(doubt.target.0) {
                slot.accusations = slot.accusations.wrapping_add(1);
            }
            self.mark_dirty(doubt.target);
        }
        is_accepted
    }

    pub(crate) fn remove_reports(&mut self, member: Key) -> Option<Entry> {
        self.reports.remove(member)
    }

    pub(crate) fn expire_refuted_opinions(&mut self, now: Duration, kept: Duration) -> Vec<Key> {
        self.reports.expire_outdated(now, kept)
    }

    /// Refutes the reports about a member, and what other observers than `own` have published about
    /// it so far. Returns the reported suspicions, or `None` if they were refuted already.
    pub(crate) fn refute(
        &mut self,
        member: Key,
        own: Key,
        now: Duration,
    ) -> Option<Vec<(Key, Doubt)>> {
        if self.listed(member).is_none() || self.reports.is_refuted(member) {
            return None;
        }
        let mut outdated = Vec::new();
        for set in self.doubting_sets() {
            if set.observer != own && set.of(member).is_some() {
                outdated.push((set.observer, set.version));
            }
        }
        self.reports.refute(member, outdated, now)
    }

    pub(super) fn is_refuted(&self, set: &Opinions, member: Key) -> bool {
        self.reports.is_outdated(member, (set.observer, set.version))
    }

    pub(crate) fn mark_dirty(&mut self, key: Key) {
        self.dirty.note(key, self.max);
    }
}
