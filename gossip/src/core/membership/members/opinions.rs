//! The opinions in the member table, and the counts that follow from them.
//!
//! A set of opinions is *void* if it doubts no reachable member. Anti-entropy ignores such sets, so the removal of a member also settles
//! all opinions about it, wherever they have or have not arrived.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Members;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Doubt, Opinion, Opinions};

impl Members {
    /// Merges a set of opinions if it is newer and from the observer's current incarnation. Returns `None` if it is
    /// rejected, and otherwise the set that it replaces, if any.
    pub(crate) fn learn_opinions(&mut self, set: &Arc<Opinions>) -> Option<Option<Arc<Opinions>>> {
        let key = set.observer;
        if self.unreachable.slot(key).is_some_and(|slot| slot.lacks(set)) {
            // They are stored for anti-entropy with legacy members, and do not count.
            self.unreachable.update(key, |slot| slot.opinions = Some(set.clone()));
        }
        self.of(key).is_some_and(|slot| slot.lacks(set)).then(|| self.replace_opinions(key, Some(set)))
    }

    /// Returns the set that a reachable member had.
    pub(crate) fn replace_opinions(
        &mut self,
        key: Key,
        set: Option<&Arc<Opinions>>,
    ) -> Option<Arc<Opinions>> {
        let slot = self.slots.get_mut(key.0)?;
        self.digest.remove(key, slot.hash(key));
        let before = std::mem::replace(&mut slot.opinions, set.cloned());
        self.digest.add(key, slot.hash(key));
        self.recount_after(key, before.as_ref(), set);
        before
    }

    pub(super) fn recount_after(
        &mut self,
        observer: Key,
        before: Option<&Arc<Opinions>>,
        after: Option<&Arc<Opinions>>,
    ) {
        // Skip unchanged doubts: when many members fail, each set mostly repeats the previous one.
        let is_in = |set: Option<&Arc<Opinions>>, doubt: &Doubt| {
            set.and_then(|set| set.of(doubt.target)).is_some_and(|same| same.counts_like(doubt))
        };
        for doubt in before.iter().flat_map(|o| o.doubts.iter()).filter(|doubt| !is_in(after, doubt)) {
            self.count(doubt, |n| n.saturating_sub(1));
        }
        for doubt in after.iter().flat_map(|o| o.doubts.iter()).filter(|doubt| !is_in(before, doubt)) {
            self.count(doubt, |n| n.saturating_add(1));
        }
        if after.is_some_and(|o| o.doubts.iter().next().is_some()) {
            self.doubters.insert(observer);
        } else {
            self.doubters.remove(&observer);
        }
        self.update_void(observer);
    }

    /// Recounts the observers that doubt a member, since opinions may arrive before the record of their target.
    pub(super) fn recount(&mut self, key: Key) {
        let Some(slot) = self.slots.get(key.0) else { return };
        let incarnation = slot.record.identity.incarnation;
        let published = self.doubters.iter().filter_map(|o| self.slots.get(o.0)?.opinions.as_ref()?.of(key));
        let (mut doubters, mut accusers) = (0, 0);
        for doubt in published.filter(|doubt| doubt.incarnation == incarnation) {
            doubters += 1;
            accusers += u16::from(doubt.opinion == Opinion::Suspect);
        }
        if let Some(slot) = self.slots.get_mut(key.0) {
            (slot.suspected_by, slot.doubted_by) = (accusers, doubters);
        }
        self.dirty.note(key, self.max);
        self.note_doubted(key, doubters);
        if doubters > 0 {
            self.update_void_about(key);
        }
    }

    /// Applies `change` to the counters of a doubt's target, if the doubt concerns its current incarnation.
    fn count(&mut self, doubt: &Doubt, change: impl Fn(u16) -> u16) {
        let slot = self.slots.get_mut(doubt.target.0);
        let Some(slot) = slot.filter(|slot| slot.record.identity.incarnation == doubt.incarnation) else {
            return;
        };
        self.dirty.note(doubt.target, self.max);
        let before = slot.doubted_by;
        slot.doubted_by = change(before);
        if doubt.opinion == Opinion::Suspect {
            slot.suspected_by = change(slot.suspected_by);
        }
        let doubters = slot.doubted_by;
        if (before > 0) != (doubters > 0) {
            self.note_doubted(doubt.target, doubters);
        }
    }

    fn note_doubted(&mut self, key: Key, doubters: u16) {
        if doubters > 0 {
            self.doubted.insert(key);
        } else {
            self.doubted.remove(&key);
        }
    }

    /// The doubt that an observer has reported or published about a member's current incarnation, if any.
    pub(crate) fn doubt(&self, observer: Key, member: Key) -> Option<&Doubt> {
        let reported = self.reports.of(member).and_then(|entry| entry.doubt_of(observer));
        reported.or_else(|| self.published(observer, member))
    }

    pub(super) fn published(&self, observer: Key, member: Key) -> Option<&Doubt> {
        let set = self.slots.get(observer.0)?.opinions.as_ref()?;
        let doubt = set.of(member).filter(|_| !self.is_refuted(set, member))?;
        let incarnation = self.listed(member)?.record.identity.incarnation;
        (doubt.incarnation == incarnation).then_some(doubt)
    }

    /// Whether newly merged `opinions` contain the only suspicion of some member, and `before` did not contain it.
    pub(crate) fn has_first_suspicion(&self, before: Option<&Opinions>, opinions: &Opinions) -> bool {
        let repeated = |target| before.and_then(|before| before.of(target)).is_some_and(Doubt::is_suspicion);
        let alone = |target: Key| self.slots.get(target.0).is_some_and(|slot| slot.suspected_by == 1);
        let accused = opinions.doubts.iter().filter(|doubt| doubt.is_suspicion());
        accused.into_iter().any(|doubt| alone(doubt.target) && !repeated(doubt.target))
    }

    /// All doubts about a member's current incarnation. Linear in the number of members that publish doubts.
    pub(crate) fn doubts_about(&self, member: Key) -> impl Iterator<Item = (Key, &Doubt)> {
        let reported = self.reports.of(member).into_iter().flat_map(|entry| entry.suspicions());
        let others =
            reported.map(|(observer, _)| observer).filter(|observer| !self.doubters.contains(observer));
        self.doubters
            .iter()
            .chain(others)
            .filter_map(move |&observer| Some((observer, self.doubt(observer, member)?)))
    }

    /// How many observers publish that they suspect a reachable member.
    pub(crate) fn accusers(&self, member: Key) -> u16 {
        self.of(member).map_or(0, |slot| slot.suspected_by)
    }

    /// The members whose current incarnation some observer doubts, in key order.
    pub(crate) fn doubt_targets(&self) -> impl ExactSizeIterator<Item = Key> {
        self.doubted.iter().copied()
    }

    /// The members whose current incarnation at least `by_at_least` observers doubt, in key order.
    pub(crate) fn doubted(&self, by_at_least: usize) -> Vec<Key> {
        let tally = self.tally(|_| true, |_| true).into_iter();
        tally.filter(|&(key, by)| by >= by_at_least && self.of(key).is_some()).map(|(key, _)| key).collect()
    }

    /// For each member, how many `counted` observers suspect its current incarnation. Zero counts are omitted.
    pub(crate) fn suspicion_counts(&self, counted: impl Fn(Key) -> bool) -> BTreeMap<Key, usize> {
        let mut counts = self.tally(&counted, |doubt| doubt.opinion == Opinion::Suspect);
        let reported = self.reports.iter().flat_map(|(_, entry)| self.only_reported(entry));
        for (_, doubt) in reported.filter(|(observer, _)| counted(*observer)) {
            *counts.entry(doubt.target).or_default() += 1;
        }
        // An entry with two reports rejects further reports, so it stands even if one of its observers fails too.
        for (key, entry) in self.reports.iter().filter(|(_, entry)| entry.is_reported_twice()) {
            let count = counts.entry(key).or_default();
            *count = entry.suspicions().len().max(*count);
        }
        counts
    }

    /// Counts published doubts by target, in one pass over all of them.
    fn tally(&self, by: impl Fn(Key) -> bool, wanted: impl Fn(&Doubt) -> bool) -> BTreeMap<Key, usize> {
        let mut tally: BTreeMap<Key, usize> = BTreeMap::new();
        let observers = self.doubters.iter().filter(|&&observer| by(observer));
        let published = observers.filter_map(|observer| self.slots.get(observer.0)?.opinions.as_ref());
        let doubts =
            published.flat_map(|set| set.doubts.iter().filter(|doubt| !self.is_refuted(set, doubt.target)));
        for doubt in doubts.filter(|doubt| wanted(doubt)) {
            let known = self.listed(doubt.target).map(|slot| slot.record.identity.incarnation);
            if known == Some(doubt.incarnation) {
                *tally.entry(doubt.target).or_default() += 1;
            }
        }
        tally
    }
}

/// Void opinions.
impl Members {
    pub(crate) fn is_void(&self, set: &Opinions) -> bool {
        let is_current = |doubt: &Doubt| {
            self.of(doubt.target).is_some_and(|slot| slot.record.identity.incarnation == doubt.incarnation)
        };
        !set.doubts.iter().any(is_current)
    }

    /// The void opinions of other observers than `own` that contain doubts.
    pub(crate) fn void_opinions(&self, own: Key) -> impl Iterator<Item = &Arc<Opinions>> {
        let others = self.doubters.iter().filter(move |observer| **observer != own);
        others.filter_map(|observer| self.of(*observer)?.opinions.as_ref()).filter(|set| self.is_void(set))
    }

    /// Brings a member's share of [`Members::void`] up to date.
    pub(super) fn update_void(&mut self, key: Key) {
        let void = self.of(key).filter(|slot| slot.opinions.as_ref().is_some_and(|set| self.is_void(set)));
        let before = match void.map(|slot| slot.hash_without_opinions(key).wrapping_sub(slot.hash(key))) {
            Some(share) => {
                self.void.add(key, share);
                self.void_shares.insert(key, share)
            }
            None => self.void_shares.remove(&key),
        };
        before.into_iter().for_each(|share| self.void.remove(key, share));
    }

    /// The same for all observers that doubt a member, which has just become or ceased to be reachable.
    pub(super) fn update_void_about(&mut self, member: Key) {
        let doubts =
            |observer: &Key| self.of(*observer).and_then(|slot| slot.opinions.as_ref()?.of(member)).is_some();
        for observer in self.doubters.iter().copied().filter(doubts).collect::<Vec<_>>() {
            self.update_void(observer);
        }
    }
}
