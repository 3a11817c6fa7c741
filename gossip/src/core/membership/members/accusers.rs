//! Who suspects a member. It is *accused* if two observers do, in their opinions or in reports.

use std::collections::{BTreeMap, BTreeSet};

use super::Members;
use crate::core::membership::reports::ACCUSERS_MIN;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Doubt, SuspicionReason};

impl Members {
    /// Whether [`suspicion_counts`](Self::suspicion_counts) has enough for a reachable member.
    pub(crate) fn is_accused(&self, member: Key, counted: impl Fn(Key) -> bool) -> bool {
        if self.of(member).is_none() || !self.may_be_accused(member) {
            return false;
        }
        let mut accusers =
            self.doubts_about(member).filter(|(by, doubt)| doubt.is_suspicion() && counted(*by));
        self.reports.is_reported_twice(member) || accusers.nth(ACCUSERS_MIN - 1).is_some()
    }

    /// The part of that test which takes no scan. Refuted suspicions count, and one may count twice.
    pub(crate) fn may_be_accused(&self, member: Key) -> bool {
        usize::from(self.accusers(member)) + usize::from(self.reports.count(member)) >= ACCUSERS_MIN
    }

    /// The members whose process has ended, by an exit notice or by the refusals of two `counted`
    /// observers. One refusal may come from a firewall.
    pub(crate) fn ended(&self, counted: impl Fn(Key) -> bool) -> BTreeSet<Key> {
        let mut ended = BTreeSet::new();
        for (reason, observers_min) in [(SuspicionReason::Exited, 1), (SuspicionReason::Refused, 2)]
        {
            for (key, observers) in self.tally(&counted, |doubt| doubt.level.reason() == reason) {
                if observers >= observers_min {
                    ended.insert(key);
                }
            }
        }
        ended
    }

    /// How many observers publish that they suspect a reachable member.
    pub(crate) fn accusers(&self, member: Key) -> u16 {
        self.of(member).map_or(0, |slot| slot.suspected_by)
    }

    /// The members whose current incarnation at least `by_at_least` observers doubt, in key order.
    pub(crate) fn doubted(&self, by_at_least: usize) -> Vec<Key> {
        let mut doubted = Vec::new();
        for (key, observers) in self.tally(|_| true, |_| true) {
            if observers >= by_at_least && self.of(key).is_some() {
                doubted.push(key);
            }
        }
        doubted
    }

    /// For each member, how many `counted` observers suspect its current incarnation. Zero counts
    /// are omitted.
    pub(crate) fn suspicion_counts(&self, counted: impl Fn(Key) -> bool) -> BTreeMap<Key, usize> {
        let mut counts = self.published_counts(&counted);
        for (key, _) in self.reports.iter() {
            let published = counts.get(&key).copied().unwrap_or_default();
            let count = self.suspicion_count(key, published, &counted);
            if count > 0 {
                counts.insert(key, count);
            }
        }
        counts
    }

    /// The same without reports.
    pub(crate) fn published_counts(&self, counted: impl Fn(Key) -> bool) -> BTreeMap<Key, usize> {
        self.tally(counted, Doubt::is_suspicion)
    }

    /// Adds the reports about one member to its [`published`](Self::published_counts) count.
    pub(crate) fn suspicion_count(
        &self,
        member: Key,
        published: usize,
        counted: impl Fn(Key) -> bool,
    ) -> usize {
        let Some(entry) = self.reports.of(member) else { return published };
        let mut count = published;
        for &(observer, _) in entry.suspicions() {
            // A suspicion that is published as well has been counted already.
            if counted(observer)
                && !self.published(observer, member).is_some_and(Doubt::is_suspicion)
            {
                count += 1;
            }
        }
        // An entry with two reports rejects further reports, so it stands even if one of its
        // observers fails too.
        if entry.is_reported_twice() { count.max(ACCUSERS_MIN) } else { count }
    }

    /// Counts published doubts by target, in one pass over all of them.
    fn tally(
        &self,
        by: impl Fn(Key) -> bool,
        wanted: impl Fn(&Doubt) -> bool,
    ) -> BTreeMap<Key, usize> {
        let mut tally = BTreeMap::new();
        for set in self.doubting_sets().filter(|set| by(set.observer)) {
            for doubt in set.doubts.iter() {
                if !self.is_refuted(set, doubt.target) && wanted(doubt) && self.is_current(doubt) {
                    *tally.entry(doubt.target).or_default() += 1;
                }
            }
        }
        tally
    }
}
