//! All that is known about all members, and digests of it.
//!
//! Lives here: the newest record and opinions of each member, and the last record of each that left. The owner's
//! counters alone decide which record is newer. Never here: where a record came from, or what follows from it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::digest::Digest;
use super::dirty_set::DirtySet;
use super::slot::Slot;
use super::table::Table;
use super::trie::Trie;
use super::unreachable::Unreachable;
use crate::core::types::identity::{BootId, Incarnation, InstanceId, Key};
use crate::core::types::opinion::{Doubt, Opinion, Opinions};
use crate::core::types::record::{Record, Status};
use crate::wire::Minor;

/// The members of the cluster, this node included. Unless a method says otherwise, it is about the reachable ones.
#[derive(Debug, Clone)]
pub(crate) struct Members {
    slots: Trie<Slot>,
    unreachable: Unreachable,
    /// Finds reachable and unreachable members alike.
    lives: Trie<Key>,
    /// How many of the `slots` are [legacy](Slot::is_legacy).
    legacy: usize,
    left: BTreeMap<Key, Departed>,
    /// When and who left, in the order in which this node learnt of it.
    left_since: VecDeque<(Duration, Key)>,
    /// Members that publish any doubts: few in a healthy cluster.
    doubters: BTreeSet<Key>,
    /// Members whose present life anybody doubts.
    doubted: BTreeSet<Key>,
    /// Members whose life has changed, or somebody's doubts about them.
    pub(crate) dirty: DirtySet,
    digest: Digest,
    max: usize,
}

/// The last record of a member that left. It protects against older news of that member.
#[derive(Debug, Clone)]
struct Departed {
    record: Arc<Record>,
    learnt: Duration,
}

/// What a record turned out to be.
#[derive(Debug)]
pub(crate) enum Merged {
    /// A new member.
    New,
    /// A new life of a known member, whose former record is returned.
    Reborn(Arc<Record>),
    /// Newer than the known record, which is returned.
    Newer(Arc<Record>),
    /// The farewell of a known member, whose former record is returned.
    Left(Arc<Record>),
    /// Known already, or a farewell of an unknown node.
    Known,
    /// Older than what is known.
    Older,
    /// From a life that is over. The next life of that name must be above `highest`.
    Over { highest: Incarnation },
    /// Another process with the same name and incarnation is known.
    Conflict { known: BootId },
    /// The incarnation has been forgotten, and hearsay does not bring it back.
    Forgotten,
    /// No room for another member.
    Full,
    /// The record has another name than the known one with the same key.
    Collision,
}

impl Members {
    pub(crate) fn new(max: usize) -> Self {
        Self {
            slots: Trie::default(),
            unreachable: Unreachable::default(),
            lives: Trie::default(),
            legacy: 0,
            left: BTreeMap::new(),
            left_since: VecDeque::new(),
            doubters: BTreeSet::new(),
            doubted: BTreeSet::new(),
            dirty: DirtySet::default(),
            digest: Digest::default(),
            max,
        }
    }

    /// Whether nothing has been learnt yet but this node's own record.
    pub(crate) fn is_untouched(&self) -> bool {
        let silent = || self.slots.iter().all(|(_, slot)| slot.opinions.is_none());
        self.len() <= 1 && self.left_since.is_empty() && self.unreachable.newest().is_none() && silent()
    }

    /// Replaces this table with a copy of `known`, and this node's own record.
    pub(crate) fn take_over(&mut self, known: &Self, own: Arc<Record>, now: Duration) {
        *self = Self { max: self.max, dirty: DirtySet::all(), ..known.clone() };
        let key = own.identity.id.key();
        if self.record(key) != Some(&own) {
            self.remove(key);
            self.learn(own, now);
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }

    pub(crate) fn of(&self, key: Key) -> Option<&Slot> {
        self.slots.get(key.0)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (Key, &Slot)> {
        self.slots.iter().map(|(key, slot)| (Key(key), slot))
    }

    pub(crate) fn keys(&self) -> impl DoubleEndedIterator<Item = Key> + Clone {
        self.slots.iter().map(|(key, _)| Key(key))
    }

    /// The last `count` keys, or all if there are fewer, in order.
    pub(crate) fn last_keys(&self, count: usize) -> Vec<Key> {
        let mut keys: Vec<Key> = self.keys().rev().take(count).collect();
        keys.reverse();
        keys
    }

    /// The first member at or after a key. After the last member comes the first.
    pub(crate) fn at_or_after(&self, key: Key) -> Option<(Key, &Slot)> {
        let found = self.slots.range(key.0..=u64::MAX).next().or_else(|| self.slots.iter().next());
        found.map(|(key, slot)| (Key(key), slot))
    }

    /// The record of a member, reachable or not, or the last record of a node that left.
    pub(crate) fn record(&self, key: Key) -> Option<&Arc<Record>> {
        let left = || self.left.get(&key).map(|farewell| &farewell.record);
        self.listed(key).map(|slot| &slot.record).or_else(left)
    }

    pub(crate) fn farewell(&self, key: Key) -> Option<&Arc<Record>> {
        self.left.get(&key).map(|farewell| &farewell.record)
    }

    /// Takes a record if it is newer than what is known.
    pub(crate) fn learn(&mut self, record: Arc<Record>, now: Duration) -> Merged {
        let key = record.identity.id.key();
        if let Some(verdict) = self.judge(key, &record) {
            return verdict;
        }
        if record.status == Status::Left {
            return self.retire(key, record, now);
        }
        let known = self.listed(key).map(|slot| slot.record.clone());
        if let Some(before) =
            known.clone().filter(|known| known.identity.incarnation == record.identity.incarnation)
        {
            match self.slots.get_mut(key.0) {
                Some(slot) => {
                    self.digest.remove(key, slot.hash(key));
                    slot.record = record;
                    self.digest.add(key, slot.hash(key));
                }
                None => self.unreachable.update(key, |slot| slot.record = record),
            }
            return Merged::Newer(before);
        }
        if known.is_none() && self.is_full() {
            return Merged::Full;
        }
        // A new incarnation starts out reachable and without opinions.
        self.remove(key);
        self.left.remove(&key);
        self.unreachable.lift(key);
        self.lives.insert(record.identity.instance_id().0, key);
        self.put(key, Slot::new(record));
        known.map_or(Merged::New, Merged::Reborn)
    }

    /// Why a record is not taken. None if it is.
    fn judge(&self, key: Key, record: &Record) -> Option<Merged> {
        let incarnation = record.identity.incarnation;
        if self.unreachable.tombstone(key).is_some_and(|forgotten| incarnation <= forgotten.incarnation) {
            return Some(if record.status == Status::Left { Merged::Known } else { Merged::Forgotten });
        }
        if let Some(known) = self.record(key) {
            if known.identity.id != record.identity.id {
                return Some(Merged::Collision);
            }
            if incarnation < known.identity.incarnation {
                return Some(Merged::Over { highest: known.identity.incarnation });
            }
            if incarnation == known.identity.incarnation {
                if known.identity.boot != record.identity.boot {
                    // The known life has ended, so this is no conflict: the newcomer's incarnation is merely too low.
                    let over = known.status == Status::Left;
                    let (highest, boot) = (incarnation, known.identity.boot);
                    return Some(if over {
                        Merged::Over { highest }
                    } else {
                        Merged::Conflict { known: boot }
                    });
                }
                if record.version < known.version {
                    return Some(Merged::Older);
                }
                if record.version == known.version {
                    return Some(Merged::Known);
                }
            }
        }
        None
    }

    fn retire(&mut self, key: Key, record: Arc<Record>, now: Duration) -> Merged {
        // A node that was never known was no member, so its farewell need not be kept.
        let Some(record_before) = self.remove(key) else { return Merged::Known };
        while self.left_since.len() >= self.max {
            self.forget_oldest();
        }
        self.left.insert(key, Departed { record, learnt: now });
        self.left_since.push_back((now, key));
        Merged::Left(record_before)
    }

    /// Removes a member, reachable or not, together with its opinions.
    pub(crate) fn remove(&mut self, key: Key) -> Option<Arc<Record>> {
        let slot = self.take(key).or_else(|| self.unreachable.remove(key))?;
        self.lives.remove(slot.record.identity.instance_id().0);
        Some(slot.record)
    }

    /// Forgets nodes that left at least `kept` ago. Each is forgotten once, so a call costs next to nothing.
    pub(crate) fn forget_left(&mut self, now: Duration, kept: Duration) {
        while self.left_since.front().is_some_and(|&(learnt, _)| now.saturating_sub(learnt) >= kept) {
            self.forget_oldest();
        }
    }

    fn forget_oldest(&mut self) {
        let Some((learnt, key)) = self.left_since.pop_front() else { return };
        // The node may have come back and left again since.
        if self.left.get(&key).is_some_and(|farewell| farewell.learnt == learnt) {
            self.left.remove(&key);
        }
    }

    /// Takes a set of opinions if it is newer than the known one and comes from the observer's present life. Returns
    /// `None` if it was not taken, else the set that it replaces, if any.
    pub(crate) fn learn_opinions(&mut self, set: &Arc<Opinions>) -> Option<Option<Arc<Opinions>>> {
        let key = set.observer;
        if self.unreachable.slot(key).is_some_and(|slot| slot.lacks(set)) {
            // They are stored for anti-entropy with legacy members, and do not count.
            self.unreachable.update(key, |slot| slot.opinions = Some(set.clone()));
        }
        let slot = self.slots.get_mut(key.0).filter(|slot| slot.lacks(set))?;
        self.digest.remove(key, slot.hash(key));
        let before = slot.opinions.replace(set.clone());
        self.digest.add(key, slot.hash(key));
        self.recount_after(key, before.as_ref(), Some(set));
        Some(before)
    }

    fn recount_after(
        &mut self,
        observer: Key,
        before: Option<&Arc<Opinions>>,
        after: Option<&Arc<Opinions>>,
    ) {
        // When thousands are doubted, each set mostly repeats the one before.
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
    }

    /// Counts anew how many observers doubt a member. Opinions may have arrived before the record they are about.
    fn recount(&mut self, key: Key) {
        let Some(slot) = self.slots.get(key.0) else { return };
        let incarnation = slot.record.identity.incarnation;
        let said = self.doubters.iter().filter_map(|o| self.slots.get(o.0)?.opinions.as_ref()?.of(key));
        let (mut doubters, mut accusers) = (0, 0);
        for doubt in said.filter(|doubt| doubt.incarnation == incarnation) {
            doubters += 1;
            accusers += u16::from(doubt.opinion == Opinion::Suspect);
        }
        if let Some(slot) = self.slots.get_mut(key.0) {
            (slot.accusers, slot.doubters) = (accusers, doubters);
        }
        self.dirty.note(key, self.max);
        self.note_doubted(key, doubters);
    }

    /// Applies a change to the counters that a doubt affects, if it is about a present life.
    fn count(&mut self, doubt: &Doubt, change: impl Fn(u16) -> u16) {
        let slot = self.slots.get_mut(doubt.target.0);
        let Some(slot) = slot.filter(|slot| slot.record.identity.incarnation == doubt.incarnation) else {
            return;
        };
        self.dirty.note(doubt.target, self.max);
        let before = slot.doubters;
        slot.doubters = change(before);
        if doubt.opinion == Opinion::Suspect {
            slot.accusers = change(slot.accusers);
        }
        let doubters = slot.doubters;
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

    /// The doubt that an observer publishes about a member's present life, if there is one.
    pub(crate) fn doubt(&self, observer: Key, member: Key) -> Option<&Doubt> {
        let doubt = self.slots.get(observer.0)?.opinions.as_ref()?.of(member)?;
        let incarnation = self.listed(member)?.record.identity.incarnation;
        (doubt.incarnation == incarnation).then_some(doubt)
    }

    /// Whether opinions that were just learnt accuse a member whom their observer did not accuse `before`, and nobody else
    /// does.
    pub(crate) fn accuses_first(&self, before: Option<&Opinions>, opinions: &Opinions) -> bool {
        let told = |target| before.and_then(|before| before.of(target)).is_some_and(Doubt::is_suspicion);
        let alone = |target: Key| self.slots.get(target.0).is_some_and(|slot| slot.accusers == 1);
        let accused = opinions.doubts.iter().filter(|doubt| doubt.is_suspicion());
        accused.into_iter().any(|doubt| alone(doubt.target) && !told(doubt.target))
    }

    /// All published doubts about a member's present life. This takes as many steps as there are members that publish
    /// doubts.
    pub(crate) fn doubts_about(&self, member: Key) -> impl Iterator<Item = (Key, &Doubt)> {
        self.doubters.iter().filter_map(move |&observer| Some((observer, self.doubt(observer, member)?)))
    }

    /// The members about whose present life anybody publishes a doubt, in order.
    pub(crate) fn doubt_targets(&self) -> impl ExactSizeIterator<Item = Key> {
        self.doubted.iter().copied()
    }

    /// The members about whose present life at least `by_at_least` observers publish a doubt, in order.
    pub(crate) fn doubted(&self, by_at_least: usize) -> Vec<Key> {
        let doubters = self.tally(|_| true, |_| true);
        doubters
            .into_iter()
            .filter(|&(key, by)| by >= by_at_least && self.of(key).is_some())
            .map(|(key, _)| key)
            .collect()
    }

    /// How many of the `credible` observers publish that they suspect the present life of each member. Members that none
    /// of them suspects are left out.
    pub(crate) fn accusers(&self, credible: impl Fn(Key) -> bool) -> BTreeMap<Key, usize> {
        self.tally(credible, |doubt| doubt.opinion == Opinion::Suspect)
    }

    /// Counts published doubts by target, in one pass over all of them.
    fn tally(&self, by: impl Fn(Key) -> bool, wanted: impl Fn(&Doubt) -> bool) -> BTreeMap<Key, usize> {
        let mut tally: BTreeMap<Key, usize> = BTreeMap::new();
        let observers = self.doubters.iter().filter(|&&observer| by(observer));
        let said = observers.filter_map(|observer| self.slots.get(observer.0)?.opinions.as_ref());
        for doubt in said.flat_map(|opinions| opinions.doubts.iter()).filter(|doubt| wanted(doubt)) {
            let known = self.listed(doubt.target).map(|slot| slot.record.identity.incarnation);
            if known == Some(doubt.incarnation) {
                *tally.entry(doubt.target).or_default() += 1;
            }
        }
        tally
    }

    /// The member that has this life.
    pub(crate) fn by_instance(&self, instance: InstanceId) -> Option<Key> {
        self.lives.get(instance.0).copied()
    }

    /// The members that a peer with this minor version compares with this node.
    pub(crate) fn table_for(&self, reads: Minor) -> Table<'_> {
        let unreachable = (reads < Minor::REACHABILITY).then(|| self.unreachable.table());
        Table::new((&self.slots, &self.digest), unreachable)
    }
}

/// Reachability.
impl Members {
    pub(crate) fn unreachable(&self) -> &Unreachable {
        &self.unreachable
    }

    /// A member, reachable or not.
    pub(crate) fn listed(&self, key: Key) -> Option<&Slot> {
        self.of(key).or_else(|| self.unreachable.slot(key))
    }

    /// All members, reachable or not, in the order of their keys.
    pub(crate) fn iter_listed(&self) -> impl Iterator<Item = (Key, &Slot)> {
        self.table_for(Minor::FIRST).range(Key(0), Key(u64::MAX))
    }

    /// Whether there is no room for another member.
    fn is_full(&self) -> bool {
        self.slots.len() + self.unreachable.len() >= self.max
    }

    /// Whether a reachable member runs a release that knows nothing of unreachable members.
    pub(crate) fn has_legacy(&self) -> bool {
        self.legacy > 0
    }

    /// Marks a member as unreachable, last heard at `addr`. Returns whether it was reachable.
    pub(super) fn mark_unreachable(&mut self, key: Key, addr: SocketAddr, now: Duration) -> bool {
        self.take(key).map(|slot| self.unreachable.insert(key, slot, addr, now)).is_some()
    }

    /// Marks a member as reachable. Returns whether it was unreachable.
    pub(super) fn mark_reachable(&mut self, key: Key) -> bool {
        self.unreachable.remove(key).map(|slot| self.put(key, slot)).is_some()
    }

    /// Replaces an unreachable member by a tombstone, and returns its last record.
    pub(super) fn forget(&mut self, key: Key) -> Option<Arc<Record>> {
        let record = self.unreachable.forget(key, self.max)?;
        self.lives.remove(record.identity.instance_id().0);
        Some(record)
    }

    /// Removes the tombstone of a forgotten member, so that its record is accepted again.
    pub(crate) fn lift_tombstone(&mut self, key: Key) {
        self.unreachable.lift(key);
    }

    /// Adds a slot to the reachable members, and counts the doubts from and about it.
    fn put(&mut self, key: Key, slot: Slot) {
        let opinions = slot.opinions.clone();
        self.legacy += usize::from(slot.is_legacy());
        self.digest.add(key, slot.hash(key));
        self.slots.insert(key.0, slot);
        self.recount(key);
        self.recount_after(key, None, opinions.as_ref());
    }

    /// Takes a slot out of the reachable members. Its doubts no longer count.
    fn take(&mut self, key: Key) -> Option<Slot> {
        let slot = self.slots.remove(key.0)?;
        self.legacy -= usize::from(slot.is_legacy());
        self.digest.remove(key, slot.hash(key));
        self.doubted.remove(&key);
        self.dirty.note(key, self.max);
        self.recount_after(key, slot.opinions.as_ref(), None);
        Some(slot)
    }
}
