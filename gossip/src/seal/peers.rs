//! What is known of the lives that have been heard: which entries they show, and what they have sent.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::window::Seen;
use crate::core::identity::Life;
use crate::wire::{Minor, Tag};

/// What a datagram shows about its sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Shown {
    /// The entry that it was spoken in.
    pub(super) used: Entry,
    /// A newer entry that it names.
    pub(super) named: Option<Entry>,
    pub(super) reads: Minor,
}

#[derive(Debug, Clone)]
pub(super) struct Peer {
    /// What the latest datagram that was said to this life shows, and its count.
    pub(super) shown: Shown,
    said: u64,
    seen: Seen,
    /// When it was last heard, as a number that goes up with each datagram.
    heard: u64,
}

/// The lives that have spoken to this very life. Nobody gets in here with old copies of what was said to others.
#[derive(Debug, Clone, Default)]
pub(super) struct Peers {
    lives: BTreeMap<u64, Peer>,
    heard: u64,
    /// The highest count that the previous process of this incarnation had from each peer. All counts up to it are replays.
    pub(super) floors: BTreeMap<u64, u64>,
}

impl Peers {
    /// How many lives are remembered. Of more, those that were silent longest are forgotten, and old copies of what they said may pass
    /// again. No node has more than 192 peers at a time.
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

    /// Notes a datagram that was said to this life. Plain text has no count.
    pub(super) fn hear(&mut self, life: Life, shown: Shown, count: Option<u64>) {
        if self.lives.len() >= Self::MAX && !self.lives.contains_key(&life.0) {
            self.forget_oldest();
        }
        self.heard += 1;
        let heard = self.heard;
        let new = || Peer { shown, said: 0, seen: Seen::new(), heard };
        let peer = self.lives.entry(life.0).or_insert_with(new);
        peer.heard = heard;
        // What was overtaken on the way says nothing about the present.
        if count.is_none_or(|count| count > peer.said) {
            (peer.shown, peer.said) = (shown, count.unwrap_or(peer.said));
        }
        count.into_iter().for_each(|count| peer.seen.note(count));
    }

    /// Notes a datagram that a known life has said to somebody else.
    pub(super) fn overhear(&mut self, life: Life, count: u64) {
        if let Some(peer) = self.lives.get_mut(&life.0) {
            peer.seen.note(count);
        }
    }

    /// The life with this tag.
    pub(super) fn by_tag(&self, tag: Tag) -> Option<&Peer> {
        by_tag(&self.lives, tag)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (Life, &Peer)> {
        self.lives.iter().map(|(&life, peer)| (Life(life), peer))
    }

    fn forget_oldest(&mut self) {
        let oldest = self.lives.iter().min_by_key(|(_, peer)| peer.heard).map(|(&life, _)| life);
        oldest.and_then(|life| self.lives.remove(&life));
    }
}

/// The value of the life with this tag, which is the upper half of a life.
pub(super) fn by_tag<T>(lives: &BTreeMap<u64, T>, tag: Tag) -> Option<&T> {
    let first = u64::from(tag.0) << 32;
    lives.range(first..=first | u64::from(u32::MAX)).next().map(|(_, value)| value)
}
