//! State per peer incarnation: which key entries it supports, and which of its datagrams have been seen.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::window::Seen;
use crate::core::identity::Life;
use crate::wire::{Minor, Tag};

/// What a datagram reveals about its sender's keys and protocol version.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Shown {
    /// The entry that the datagram was sent with.
    pub(super) used: Entry,
    /// A newer entry that the datagram advertises.
    pub(super) named: Option<Entry>,
    pub(super) reads: Minor,
}

#[derive(Debug, Clone)]
pub(super) struct Peer {
    /// What the latest datagram addressed to this incarnation revealed, and (`said`) its count.
    pub(super) shown: Shown,
    said: u64,
    seen: Seen,
    /// When the peer last sent a datagram, on a logical clock that advances with each datagram received.
    heard: u64,
}

/// The peers that have addressed this node's current incarnation. Replaying traffic between other nodes adds no entry.
#[derive(Debug, Clone, Default)]
pub(super) struct Peers {
    lives: BTreeMap<u64, Peer>,
    heard: u64,
    /// The highest count that the previous process of this incarnation had from each peer. All counts up to it are replays.
    pub(super) floors: BTreeMap<u64, u64>,
}

impl Peers {
    /// The most peer incarnations that are tracked. Beyond that, the least recently heard is dropped, and its old datagrams could
    /// be replayed. A node has at most 192 peers at a time.
    pub(super) const MAX: usize = 4096;

    pub(super) fn is_new(&self, life: Life, count: u64) -> bool {
        count > self.floors.get(&life.0).copied().unwrap_or_default()
            && self.lives.get(&life.0).is_none_or(|peer| peer.seen.is_new(count))
    }

    /// The floors for the next process.
    #[cfg(feature = "tokio")]
    pub(super) fn next_floors(&self) -> BTreeMap<u64, u64> {
        let mut floors: BTreeMap<_, _> = self.lives.iter().map(|(&life, peer)| (life, peer.said)).collect();
        for (&life, &floor) in &self.floors {
            if floors.len() < Self::MAX || floors.contains_key(&life) {
                floors.entry(life).and_modify(|said| *said = floor.max(*said)).or_insert(floor);
            }
        }
        floors
    }

    /// Records a datagram addressed to this node's current incarnation. A plaintext datagram has no count.
    pub(super) fn record(&mut self, instance: Life, shown: Shown, count: Option<u64>) {
        if self.lives.len() >= Self::MAX && !self.lives.contains_key(&instance.0) {
            self.evict_least_recent();
        }
        self.heard += 1;
        let heard = self.heard;
        let new = || Peer { shown, said: 0, seen: Seen::new(), heard };
        let peer = self.lives.entry(instance.0).or_insert_with(new);
        peer.heard = heard;
        // A reordered datagram must not overwrite what a newer one revealed.
        if count.is_none_or(|count| count > peer.said) {
            (peer.shown, peer.said) = (shown, count.unwrap_or(peer.said));
        }
        count.into_iter().for_each(|count| peer.seen.mark(count));
    }

    /// Records a datagram that a known peer addressed to a different incarnation or node.
    pub(super) fn record_misaddressed(&mut self, instance: Life, count: u64) {
        if let Some(peer) = self.lives.get_mut(&instance.0) {
            peer.seen.mark(count);
        }
    }

    /// The peer whose instance id has this tag.
    pub(super) fn by_tag(&self, tag: Tag) -> Option<&Peer> {
        by_tag(&self.lives, tag)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (Life, &Peer)> {
        self.lives.iter().map(|(&instance, peer)| (Life(instance), peer))
    }

    fn evict_least_recent(&mut self) {
        let oldest = self.lives.iter().min_by_key(|(_, peer)| peer.heard).map(|(&instance, _)| instance);
        oldest.and_then(|instance| self.lives.remove(&instance));
    }
}

/// Looks up an instance id by its tag, which is its upper 32 bits.
pub(super) fn by_tag<T>(lives: &BTreeMap<u64, T>, tag: Tag) -> Option<&T> {
    let first = u64::from(tag.0) << 32;
    lives.range(first..=first | u64::from(u32::MAX)).next().map(|(_, value)| value)
}
