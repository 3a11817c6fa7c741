//! The opinions in the member table, and the counts that follow from them.
//!
//! A set of opinions is *void* if it doubts no reachable member. Anti-entropy ignores such sets, so
//! the removal of a member also settles all opinions about it, wherever they have or have not
//! arrived.

use std::sync::Arc;

use super::Members;
use crate::core::types::identity::Key;
use crate::core::types::opinion::{Doubt, Opinions};

impl Members {
    /// Merges a set of opinions if it is newer and from the observer's current incarnation. Returns
    /// `None` if it is rejected, and otherwise the set that it replaces, if any.
    pub(crate) fn learn_opinions(&mut self, set: &Arc<Opinions>) -> Option<Option<Arc<Opinions>>> {
        let key = set.observer;
        if self.unreachable.slot(key).is_some_and(|slot| slot.lacks(set)) {
            // They count only once the member is reachable again.
            self.unreachable.update(key, |slot| slot.opinions = Some(set.clone()));
        }
        if !self.of(key)?.lacks(set) {
            return None;
        }
        Some(self.replace_opinions(key, Some(set)))
    }

    /// The opinions that a reachable member has published.
    pub(crate) fn opinions_of(&self, observer: Key) -> Option<&Arc<Opinions>> {
        self.of(observer)?.opinions.as_ref()
    }

    /// The published sets that contain doubts, in the order of their observers.
    pub(super) fn doubting_sets(&self) -> impl Iterator<Item = &Arc<Opinions>> {
        self.doubters.iter().filter_map(|observer| self.opinions_of(*observer))
    }

    /// Whether a doubt concerns the current incarnation of a member, reachable or not.
    pub(crate) fn is_current(&self, doubt: &Doubt) -> bool {
        self.listed(doubt.target).is_some_and(|slot| slot.incarnation() == doubt.incarnation)
    }

    /// Returns the set that a reachable member had.
    pub(crate) fn replace_opinions(
        &mut self,
        key: Key,
        set: Option<&Arc<Opinions>>,
    ) -> Option<Arc<Opinions>> {
        debug_assert!(
            set.is_none_or(|set| set.observer == key),
            "a slot holds only its own member's opinions"
        );
        let slot = self.slots.get_mut(key.0)?;
        self.digest.remove(key, slot.hash(key));
        let before = std::mem::replace(&mut slot.opinions, set.cloned());
        self.digest.add(key, slot.hash(key));
        self.recount_after(key, before.as_deref(), set.map(Arc::as_ref));
        before
    }

    /// Updates the counts after an observer's set has changed from `before` to `after`.
    pub(super) fn recount_after(
        &mut self,
        observer: Key,
        before: Option<&Opinions>,
        after: Option<&Opinions>,
    ) {
        // Skip unchanged doubts: when many members fail, each set mostly repeats the previous one.
        self.count_difference(before, after, -1);
        self.count_difference(after, before, 1);
        if after.is_some_and(|set| set.doubts.iter().next().is_some()) {
            self.doubters.insert(observer);
        } else {
            self.doubters.remove(&observer);
        }
        self.update_void(observer);
    }

    /// Counts the doubts that are in `set` but not in `other`.
    fn count_difference(&mut self, set: Option<&Opinions>, other: Option<&Opinions>, change: i16) {
        let Some(set) = set else { return };
        for doubt in set.doubts.iter() {
            if let Some(other) = other
                && let Some(same) = other.of(doubt.target)
                && same.counts_like(doubt)
            {
                continue;
            }
            self.count(doubt, change);
        }
    }

    /// Recounts the observers that doubt a member, since opinions may arrive before the record of
    /// their target.
    pub(super) fn recount(&mut self, key: Key) {
        let mut doubters = 0;
        let mut accusers = 0;
        for set in self.doubting_sets() {
            if let Some(doubt) = set.of(key)
                && self.is_current(doubt)
            {
                doubters += 1;
                accusers += u16::from(doubt.is_suspicion());
            }
        }
        let Some(slot) = self.slots.get_mut(key.0) else { return };
        slot.suspected_by = accusers;
        slot.doubted_by = doubters;
        self.mark_dirty(key);
        self.note_doubted(key, doubters);
        if doubters > 0 {
            self.update_void_about(key);
        }
    }

    /// Adds `change` to the counters of a doubt's target, if the doubt concerns its current
    /// incarnation.
    fn count(&mut self, doubt: &Doubt, change: i16) {
        let Some(slot) = self.slots.get_mut(doubt.target.0) else { return };
        if slot.incarnation() != doubt.incarnation {
            return;
        }
        self.dirty.note(doubt.target, self.max);
        let before = slot.doubted_by;
        slot.doubted_by = before.saturating_add_signed(change);
        if doubt.is_suspicion() {
            slot.suspected_by = slot.suspected_by.saturating_add_signed(change);
            slot.accusations = slot.accusations.wrapping_add(u16::from(change > 0));
        }
        // Only in a larger table can the counters saturate.
        debug_assert!(
            slot.suspected_by <= slot.doubted_by || self.max > usize::from(u16::MAX),
            "each suspicion counts as a doubt"
        );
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

    /// The doubt that an observer has reported or published about a member's current incarnation,
    /// if any.
    pub(crate) fn doubt(&self, observer: Key, member: Key) -> Option<&Doubt> {
        if let Some(entry) = self.reports.of(member)
            && let Some(reported) = entry.doubt_of(observer)
        {
            return Some(reported);
        }
        self.published(observer, member)
    }

    pub(super) fn published(&self, observer: Key, member: Key) -> Option<&Doubt> {
        let set = self.opinions_of(observer)?;
        let doubt = set.of(member)?;
        (!self.is_refuted(set, member) && self.is_current(doubt)).then_some(doubt)
    }

    /// Whether newly merged `opinions` contain one of the `first` so many suspicions of some
    /// member, and `before` did not contain it.
    pub(crate) fn has_early_suspicion(
        &self,
        first: u16,
        before: Option<&Opinions>,
        opinions: &Opinions,
    ) -> bool {
        for doubt in opinions.doubts.iter() {
            if doubt.is_suspicion()
                && (1..=first).contains(&self.accusers(doubt.target))
                && !before.and_then(|set| set.of(doubt.target)).is_some_and(Doubt::is_suspicion)
            {
                return true;
            }
        }
        false
    }

    /// All doubts about a member's current incarnation. Linear in the number of members that
    /// publish doubts.
    pub(crate) fn doubts_about(&self, member: Key) -> impl Iterator<Item = (Key, &Doubt)> {
        let reported = self.reports.of(member).into_iter().flat_map(|entry| entry.suspicions());
        // An observer that has both published and reported must appear only once.
        let others = reported
            .map(|(observer, _)| observer)
            .filter(|observer| !self.doubters.contains(observer));
        self.doubters
            .iter()
            .chain(others)
            .filter_map(move |&observer| Some((observer, self.doubt(observer, member)?)))
    }

    /// The members whose current incarnation some observer doubts, in key order.
    pub(crate) fn doubt_targets(&self) -> impl ExactSizeIterator<Item = Key> {
        self.doubted.iter().copied()
    }
}

/// Void opinions.
impl Members {
    pub(crate) fn is_void(&self, set: &Opinions) -> bool {
        for doubt in set.doubts.iter() {
            if let Some(slot) = self.of(doubt.target)
                && slot.incarnation() == doubt.incarnation
            {
                return false;
            }
        }
        true
    }

    /// The void opinions of other observers than `own` that contain doubts.
    pub(crate) fn void_opinions(&self, own: Key) -> impl Iterator<Item = &Arc<Opinions>> {
        self.doubting_sets().filter(move |set| set.observer != own && self.is_void(set))
    }

    /// Brings a member's share of [`Members::void`] up to date.
    pub(super) fn update_void(&mut self, key: Key) {
        if let Some(share) = self.void_shares.remove(&key) {
            self.void.remove(key, share);
        }
        if let Some(slot) = self.of(key)
            && let Some(set) = &slot.opinions
            && self.is_void(set)
        {
            // Added to the digest, the share turns the slot's hash into that of a slot without
            // opinions.
            let share = slot.hash_without_opinions(key).wrapping_sub(slot.hash(key));
            self.void.add(key, share);
            self.void_shares.insert(key, share);
        }
    }

    /// The same for all observers that doubt a member, which has just become or ceased to be
    /// reachable.
    pub(super) fn update_void_about(&mut self, member: Key) {
        let sets = self.doubting_sets().filter(|set| set.of(member).is_some());
        let observers: Vec<Key> = sets.map(|set| set.observer).collect();
        for observer in observers {
            self.update_void(observer);
        }
    }
}
