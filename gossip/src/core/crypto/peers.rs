//! State per peer incarnation: which key entries it supports, and which of its datagrams have been
//! seen.

use std::collections::BTreeMap;

use super::entry::Entry;
use super::window::{BULK_FROM, ReplayWindow};
use crate::core::types::identity::InstanceId;
use crate::wire::Tag;

/// What a datagram reveals about its sender's keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct KeyOffer {
    /// The entry that the datagram was sent with.
    pub(super) used: Entry,
    /// A newer entry that the datagram advertises.
    pub(super) advertised: Option<Entry>,
}

#[derive(Debug, Clone)]
pub(super) struct Peer {
    /// What the latest datagram addressed to this incarnation revealed, and its count.
    pub(super) offer: KeyOffer,
    latest: u64,
    window: ReplayWindow,
    /// When the peer last sent a datagram, on a logical clock that advances with each datagram
    /// received.
    heard: u64,
}

/// The peers that have addressed this node's current incarnation. Replaying traffic between other
/// nodes adds no entry.
#[derive(Debug, Clone, Default)]
pub(super) struct Peers {
    by_id: BTreeMap<u64, Peer>,
    heard: u64,
    /// The highest count that the previous process of this incarnation had from each peer. All
    /// counts up to it are replays.
    floors: BTreeMap<u64, u64>,
}

impl Peers {
    /// The most peer incarnations that are tracked. Beyond that, the least recently heard is
    /// dropped, and its old datagrams could be replayed. A node has at most 192 peers at a time.
    /// The limit leaves room for each of them to restart about twenty times, and takes about two
    /// megabytes.
    pub(super) const MAX: usize = 4096;

    pub(super) fn is_new(&self, id: InstanceId, count: u64) -> bool {
        let floor = self.floors.get(&id.0).copied().unwrap_or_default();
        count > floor && self.by_id.get(&id.0).is_none_or(|peer| peer.window.is_new(count))
    }

    /// Takes the floors from the previous process.
    pub(super) fn continue_after(&mut self, floors: BTreeMap<u64, u64>) {
        self.floors = floors;
    }

    /// The floors for the next process.
    pub(super) fn next_floors(&self) -> BTreeMap<u64, u64> {
        let mut floors: BTreeMap<_, _> =
            self.by_id.iter().map(|(&id, peer)| (id, peer.latest)).collect();
        // A peer that this process has not heard keeps the floor from the process before.
        for (&id, &floor) in &self.floors {
            if floors.len() < Self::MAX || floors.contains_key(&id) {
                let latest = floors.entry(id).or_default();
                *latest = floor.max(*latest);
            }
        }
        floors
    }

    /// Records a datagram addressed to this node's current incarnation. A plaintext datagram has no
    /// count.
    pub(super) fn record(&mut self, id: InstanceId, offer: KeyOffer, count: Option<u64>) {
        if self.by_id.len() >= Self::MAX && !self.by_id.contains_key(&id.0) {
            self.evict_least_recent();
        }
        self.heard += 1;
        let heard = self.heard;
        let peer = self.by_id.entry(id.0).or_insert_with(|| Peer {
            offer,
            latest: 0,
            window: ReplayWindow::new(),
            heard,
        });
        peer.heard = heard;
        let Some(count) = count else {
            peer.offer = offer;
            return;
        };
        // A reordered datagram must not overwrite what a newer one revealed. Bulk counts are not in
        // order with the others.
        if count > peer.latest && count < BULK_FROM {
            peer.offer = offer;
            peer.latest = count;
        }
        peer.window.mark(count);
    }

    /// Records a datagram that a known peer addressed to a different incarnation or node.
    pub(super) fn record_misaddressed(&mut self, id: InstanceId, count: u64) {
        if let Some(peer) = self.by_id.get_mut(&id.0) {
            peer.window.mark(count);
        }
    }

    /// The peer whose instance id has this tag.
    pub(super) fn by_tag(&self, tag: Tag) -> Option<&Peer> {
        by_tag(&self.by_id, tag)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (InstanceId, &Peer)> {
        self.by_id.iter().map(|(&id, peer)| (InstanceId(id), peer))
    }

    fn evict_least_recent(&mut self) {
        if let Some((&oldest, _)) = self.by_id.iter().min_by_key(|(_, peer)| peer.heard) {
            self.by_id.remove(&oldest);
        }
    }
}

/// Looks up an instance id by its tag, which is its upper 32 bits.
pub(super) fn by_tag<T>(by_id: &BTreeMap<u64, T>, tag: Tag) -> Option<&T> {
    let first = u64::from(tag.0) << 32;
    by_id.range(first..=first | u64::from(u32::MAX)).next().map(|(_, value)| value)
}
