//! The part of the member table that anti-entropy compares with one peer.
//!
//! It omits unreachable members, so that crashed members cost no traffic and a new node never
//! learns of them. It includes them for a peer below wire minor version 2, which keeps all members
//! in its digest. Only such a peer compares the versions of void opinions.

use super::digest::Digest;
use super::slot::Slot;
use super::trie::Trie;
use crate::core::types::identity::Key;
use crate::wire::{Bucket, Stamp, Sums};

pub(super) type Part<'a> = (&'a Trie<Slot>, &'a Digest);

#[derive(Debug, Clone, Copy)]
pub(crate) struct Table<'a> {
    reachable: Part<'a>,
    unreachable: Option<&'a Trie<Slot>>,
    /// What is added to the digest of the reachable members.
    addend: &'a Digest,
}

impl<'a> Table<'a> {
    /// `void` takes the void opinions out of the digest.
    pub(super) fn new(reachable: Part<'a>, void: &'a Digest) -> Self {
        Self { reachable, unreachable: None, addend: void }
    }

    pub(super) fn legacy(reachable: Part<'a>, (unreachable, addend): Part<'a>) -> Self {
        Self { reachable, unreachable: Some(unreachable), addend }
    }

    pub(crate) fn of(self, key: Key) -> Option<&'a Slot> {
        self.reachable.0.get(key.0).or_else(|| self.unreachable?.get(key.0))
    }

    /// The upper half of the root digest. [`Self::sums`] uses lower halves, so that collisions are
    /// independent.
    pub(crate) fn digest(self) -> u32 {
        let root = self.reachable.1.root().wrapping_add(self.addend.root());
        (root >> 32) as u32
    }

    /// Digests of the 64 buckets, or of the 64 parts of one bucket.
    pub(crate) fn sums(self, bucket: Option<Bucket>) -> Sums {
        Sums::from_fn(|index| {
            self.reachable.1.sum(bucket, index).wrapping_add(self.addend.sum(bucket, index)) as u32
        })
    }

    /// The members in a range of keys, in order.
    pub(super) fn range(self, first: Key, last: Key) -> impl Iterator<Item = (Key, &'a Slot)> {
        let within = move |slots: &'a Trie<Slot>| slots.range(first.0..=last.0);
        let mut reachable = within(self.reachable.0).peekable();
        let mut unreachable = self.unreachable.into_iter().flat_map(within).peekable();
        // Both parts are sorted and have no key in common, so merging them keeps the order.
        std::iter::from_fn(move || {
            let next = reachable.peek().map(|(key, _)| *key);
            let earlier = unreachable.next_if(|(key, _)| next.is_none_or(|next| *key < next));
            earlier.or_else(|| reachable.next()).map(|(key, slot)| (Key(key), slot))
        })
    }

    pub(crate) fn stamps(self, first: Key, last: Key) -> impl Iterator<Item = Stamp> {
        self.range(first, last).map(|(key, slot)| slot.stamp(key))
    }
}
