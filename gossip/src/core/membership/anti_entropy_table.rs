//! The part of the member table that anti-entropy compares.
//!
//! It omits unreachable members, so that crashed members cost no traffic and a new node never
//! learns of them. It also omits the versions of void opinions.

use super::digest::Digest;
use super::slot::Slot;
use super::trie::Trie;
use crate::core::types::identity::Key;
use crate::wire::{Bucket, Stamp, Sums};

#[derive(Debug, Clone, Copy)]
pub(crate) struct Table<'a> {
    slots: &'a Trie<Slot>,
    digest: &'a Digest,
    /// Added to `digest`, this takes the void opinions out of it.
    void: &'a Digest,
}

impl<'a> Table<'a> {
    pub(super) fn new(slots: &'a Trie<Slot>, digest: &'a Digest, void: &'a Digest) -> Self {
        Self { slots, digest, void }
    }

    pub(crate) fn of(self, key: Key) -> Option<&'a Slot> {
        self.slots.get(key.0)
    }

    /// The upper half of the root digest. [`Self::sums`] uses lower halves, so that collisions are
    /// independent.
    pub(crate) fn digest(self) -> u32 {
        let root = self.digest.root().wrapping_add(self.void.root());
        (root >> 32) as u32
    }

    /// Digests of the 64 buckets, or of the 64 parts of one bucket.
    pub(crate) fn sums(self, bucket: Option<Bucket>) -> Sums {
        Sums::from_fn(|index| {
            self.digest.sum(bucket, index).wrapping_add(self.void.sum(bucket, index)) as u32
        })
    }

    /// The members in a range of keys, in order.
    pub(super) fn range(self, first: Key, last: Key) -> impl Iterator<Item = (Key, &'a Slot)> {
        self.slots.range(first.0..=last.0).map(|(key, slot)| (Key(key), slot))
    }

    pub(crate) fn stamps(self, first: Key, last: Key) -> impl Iterator<Item = Stamp> {
        self.range(first, last).map(|(key, slot)| slot.stamp(key))
    }
}
