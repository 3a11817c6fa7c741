//! Members that answer no probe, and tombstones of those that have been forgotten.
//!
//! An unreachable member is still listed, but is not on the rings, gets no heartbeats, and its
//! opinions do not count.

use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::slot::Slot;
use super::trie::Trie;
use crate::core::types::identity::{Incarnation, InstanceId, Key};
use crate::core::types::record::Record;

#[derive(Debug, Clone, Default)]
pub(crate) struct Unreachable {
    slots: Trie<Slot>,
    listed: Marks,
    forgotten: Marks,
}

/// Which incarnation of a member is unreachable, since when, and where to probe it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Mark {
    pub(crate) key: Key,
    pub(crate) instance: InstanceId,
    pub(crate) incarnation: Incarnation,
    pub(crate) addr: SocketAddr,
    pub(crate) since: Duration,
}

/// Marks by key, and from the oldest to the newest.
#[derive(Debug, Clone, Default)]
struct Marks {
    by_key: BTreeMap<Key, Mark>,
    by_age: VecDeque<(Duration, Key)>,
}

impl Marks {
    fn insert(&mut self, mark: Mark) {
        let entry = (mark.since, mark.key);
        self.by_age.insert(self.by_age.partition_point(|older| *older < entry), entry);
        self.by_key.insert(mark.key, mark);
        debug_assert_eq!(self.by_key.len(), self.by_age.len(), "a member has at most one mark");
    }

    fn remove(&mut self, key: Key) -> Option<Mark> {
        let mark = self.by_key.remove(&key)?;
        self.by_age.remove(self.by_age.binary_search(&(mark.since, key)).ok()?);
        Some(mark)
    }

    /// The mark that has `rank` newer ones.
    fn by_rank(&self, rank: usize) -> Option<&Mark> {
        self.by_key.get(&self.by_age.iter().nth_back(rank)?.1)
    }
}

impl Unreachable {
    /// How many members are unreachable. Tombstones do not count.
    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }

    /// Whether there is an unreachable member or a tombstone.
    pub(crate) fn has_marks(&self) -> bool {
        !self.listed.by_key.is_empty() || !self.forgotten.by_key.is_empty()
    }

    pub(crate) fn tombstones(&self) -> usize {
        self.forgotten.by_key.len()
    }

    pub(crate) fn slot(&self, key: Key) -> Option<&Slot> {
        self.slots.get(key.0)
    }

    pub(crate) fn mark(&self, key: Key) -> Option<&Mark> {
        self.listed.by_key.get(&key)
    }

    pub(crate) fn tombstone(&self, key: Key) -> Option<&Mark> {
        self.forgotten.by_key.get(&key)
    }

    /// The tombstones, beginning with the newest.
    pub(crate) fn forgotten(&self) -> impl Iterator<Item = &Mark> {
        self.forgotten.by_age.iter().rev().filter_map(|(_, key)| self.tombstone(*key))
    }

    pub(crate) fn mark_or_tombstone(&self, key: Key) -> Option<&Mark> {
        self.mark(key).or_else(|| self.tombstone(key))
    }

    /// The keys of the unreachable members, in ascending order.
    pub(crate) fn keys(&self) -> impl Iterator<Item = Key> {
        self.listed.by_key.keys().copied()
    }

    /// The unreachable members, beginning with the one that has been silent longest.
    pub(crate) fn oldest_first(&self) -> impl Iterator<Item = &Mark> {
        self.listed.by_age.iter().filter_map(|(_, key)| self.mark(*key))
    }

    /// Counts from the newest unreachable member to the oldest, and then through the tombstones.
    pub(crate) fn by_rank(&self, rank: usize) -> Option<&Mark> {
        self.listed.by_rank(rank).or_else(|| self.forgotten.by_rank(rank - self.len()))
    }

    pub(crate) fn newest(&self) -> Option<&Mark> {
        self.by_rank(0)
    }

    /// The unreachable members, in the order of their keys.
    pub(super) fn slots(&self) -> impl Iterator<Item = (u64, &Slot)> {
        self.slots.range(0..=u64::MAX)
    }

    pub(super) fn insert(&mut self, key: Key, slot: Slot, addr: SocketAddr, since: Duration) {
        self.listed.insert(Mark {
            key,
            instance: slot.record.identity.instance_id(),
            incarnation: slot.incarnation(),
            addr,
            since,
        });
        self.slots.insert(key.0, slot);
        debug_assert_eq!(
            self.len(),
            self.listed.by_key.len(),
            "each unreachable member has a mark"
        );
    }

    /// Changes the record or the opinions of a member. If the record names a new address, probes go
    /// there.
    pub(super) fn update(&mut self, key: Key, change: impl FnOnce(&mut Slot)) {
        let Some(slot) = self.slots.get_mut(key.0) else { return };
        let addr = slot.record.addr;
        change(slot);
        // While the record keeps its address, the one at which the member was last heard is the
        // better one.
        if slot.record.addr != addr
            && let Some(mark) = self.listed.by_key.get_mut(&key)
        {
            mark.addr = slot.record.addr;
        }
    }

    pub(super) fn remove(&mut self, key: Key) -> Option<Slot> {
        let slot = self.slots.remove(key.0)?;
        self.listed.remove(key);
        Some(slot)
    }

    /// Replaces a member by a tombstone. Beyond `max` tombstones, the oldest is dropped.
    pub(super) fn forget(&mut self, key: Key, max: usize) -> Option<Arc<Record>> {
        let mark = *self.mark(key)?;
        if self.tombstones() >= max
            && let Some(&(_, oldest)) = self.forgotten.by_age.front()
        {
            self.lift(oldest);
        }
        self.forgotten.insert(mark);
        debug_assert!(self.tombstones() <= max, "the tombstones never exceed their limit");
        self.remove(key).map(|slot| slot.record)
    }

    pub(super) fn lift(&mut self, key: Key) {
        self.forgotten.remove(key);
    }
}
