//! The peers of a monitor in a dense table, and a binary heap of the trusted ones, ordered by
//! deadline.
//!
//! Heap entries carry their deadlines, and a separate table maps each peer to its heap position.
//! Moving an entry therefore touches two small arrays but not the peers, each of which takes a
//! cache line or more. A peer has at most one entry.

use alloc::vec::Vec;
use core::time::Duration;

/// One watched peer.
#[derive(Debug, Clone)]
pub(super) struct Peer<K, D> {
    pub(super) key: K,
    pub(super) detector: D,
    /// Since when the peer is suspected; `None` if it is trusted. The heap holds exactly the
    /// trusted peers.
    pub(super) suspected_since: Option<Duration>,
    /// The deadline by which the heap is ordered: never later than the detector's own.
    pub(super) due: Duration,
    /// Whether `due` is the detector's own deadline.
    pub(super) exact: bool,
}

/// A trusted peer in the heap.
#[derive(Debug, Clone, Copy)]
struct Entry {
    /// The peer's `due`.
    due: Duration,
    slot: usize,
}

/// The capacity that is kept even when no peer is watched.
const CAPACITY_MIN: usize = 32;

/// The table and the heap.
#[derive(Debug, Clone)]
pub(super) struct Peers<K, D> {
    table: Vec<Peer<K, D>>,
    heap: Vec<Entry>,
    /// The heap position of each peer of the table. Valid only while the peer is in the heap.
    places: Vec<usize>,
}

impl<K: Ord, D> Peers<K, D> {
    pub(super) fn new() -> Self {
        Self { table: Vec::new(), heap: Vec::new(), places: Vec::new() }
    }

    pub(super) fn len(&self) -> usize {
        self.table.len()
    }

    pub(super) fn get(&self, slot: usize) -> Option<&Peer<K, D>> {
        self.table.get(slot)
    }

    pub(super) fn get_mut(&mut self, slot: usize) -> Option<&mut Peer<K, D>> {
        self.table.get_mut(slot)
    }

    /// The trusted peer with the earliest deadline.
    pub(super) fn first(&self) -> Option<(usize, &Peer<K, D>)> {
        self.heap.first().map(|entry| (entry.slot, &self.table[entry.slot]))
    }

    /// Adds a trusted peer, and reserves heap capacity for all peers. Returns the new peer's slot.
    pub(super) fn push(&mut self, key: K, detector: D, due: Duration) -> usize {
        let slot = self.table.len();
        self.table.push(Peer { key, detector, suspected_since: Some(due), due, exact: true });
        self.places.push(0);
        self.heap.reserve(self.table.len() - self.heap.len());
        self.trust(slot, due);
        slot
    }

    /// Removes a peer. The last peer of the table takes over its slot, unless it was itself the one
    /// removed.
    pub(super) fn remove(&mut self, slot: usize) -> D {
        if self.table[slot].suspected_since.is_none() {
            self.remove_from_heap(slot);
        }
        let removed = self.table.swap_remove(slot);
        self.places.swap_remove(slot);
        if self.table.get(slot).is_some_and(|moved| moved.suspected_since.is_none()) {
            self.heap[self.places[slot]].slot = slot;
        }
        self.shrink();
        removed.detector
    }

    /// Shrinks the tables to twice the needed size once three quarters are unused. Removing a peer
    /// therefore takes amortised constant time, for any pattern of additions and removals.
    fn shrink(&mut self) {
        let needed = self.table.len().max(CAPACITY_MIN);
        if self.table.capacity() > 4 * needed {
            self.table.shrink_to(2 * needed);
            self.heap.shrink_to(2 * needed);
            self.places.shrink_to(2 * needed);
        }
    }

    /// Puts a suspected peer back into the heap.
    pub(super) fn trust(&mut self, slot: usize, due: Duration) {
        let peer = &mut self.table[slot];
        debug_assert!(peer.suspected_since.is_some(), "the peer is in the heap already");
        peer.suspected_since = None;
        (peer.due, peer.exact) = (due, true);
        let place = self.heap.len();
        self.heap.push(Entry { due, slot });
        self.places[slot] = place;
        self.sift_up(place);
    }

    /// Takes a trusted peer out of the heap, and marks it as suspected.
    pub(super) fn suspect(&mut self, slot: usize, since: Duration) {
        self.remove_from_heap(slot);
        self.table[slot].suspected_since = Some(since);
    }

    /// Sets the deadline of a trusted peer to that of its detector.
    pub(super) fn reschedule(&mut self, slot: usize, due: Duration) {
        let peer = &mut self.table[slot];
        debug_assert!(peer.suspected_since.is_none(), "the peer is not in the heap");
        (peer.due, peer.exact) = (due, true);
        let place = self.places[slot];
        self.heap[place].due = due;
        let place = self.sift_up(place);
        self.sift_down(place);
    }

    fn remove_from_heap(&mut self, slot: usize) {
        let place = self.places[slot];
        self.heap.swap_remove(place);
        if let Some(moved) = self.heap.get(place) {
            self.places[moved.slot] = place;
            let place = self.sift_up(place);
            self.sift_down(place);
        }
    }

    /// Moves an entry towards the root as long as it belongs before its parent. Returns its final
    /// position.
    fn sift_up(&mut self, mut place: usize) -> usize {
        while place > 0 {
            let parent = (place - 1) / 2;
            if !self.is_before(place, parent) {
                break;
            }
            self.swap(place, parent);
            place = parent;
        }
        place
    }

    /// Moves an entry away from the root as long as a child belongs before it.
    fn sift_down(&mut self, mut place: usize) {
        loop {
            let (left, right) = (2 * place + 1, 2 * place + 2);
            if left >= self.heap.len() {
                return;
            }
            let child =
                if right < self.heap.len() && self.is_before(right, left) { right } else { left };
            if !self.is_before(child, place) {
                return;
            }
            self.swap(place, child);
            place = child;
        }
    }

    fn is_before(&self, place: usize, other: usize) -> bool {
        let (a, b) = (self.heap[place], self.heap[other]);
        // Reading the keys may miss the cache, so they are compared only to break a tie.
        a.due < b.due || (a.due == b.due && self.table[a.slot].key < self.table[b.slot].key)
    }

    fn swap(&mut self, a: usize, b: usize) {
        self.heap.swap(a, b);
        self.places[self.heap[a].slot] = a;
        self.places[self.heap[b].slot] = b;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Checks that each trusted peer is in the heap once, at its place, and not before its parent,
    /// and that no other peer is.
    fn check(peers: &Peers<u8, ()>) {
        assert_eq!(peers.places.len(), peers.table.len());
        for (place, entry) in peers.heap.iter().enumerate() {
            let peer = &peers.table[entry.slot];
            assert_eq!(peers.places[entry.slot], place);
            assert_eq!(peer.due, entry.due);
            assert!(peer.suspected_since.is_none());
            assert!(place == 0 || !peers.is_before(place, (place - 1) / 2));
        }
        let trusted = peers.table.iter().filter(|peer| peer.suspected_since.is_none()).count();
        assert_eq!(peers.heap.len(), trusted);
        assert!(
            peers.heap.capacity() >= peers.table.len(),
            "the heap lacks capacity for all peers"
        );
    }

    proptest! {
        #[test]
        fn heap_invariants_hold_after_any_operations(
            operations in prop::collection::vec((0..4_u8, any::<u8>(), any::<u8>()), 0..200)
        ) {
            let mut peers = Peers::new();
            for (operation, which, due) in operations {
                let due = Duration::from_nanos(u64::from(due));
                let slot = usize::from(which).checked_rem(peers.len()).unwrap_or(0);
                let trusted = peers.get(slot).map(|peer| peer.suspected_since.is_none());
                match (operation, trusted) {
                    (0, _) | (_, None) => {
                        peers.push(which, (), due);
                    }
                    (1, Some(_)) => peers.remove(slot),
                    (2, Some(true)) => peers.suspect(slot, due),
                    (_, Some(true)) => peers.reschedule(slot, due),
                    (_, Some(false)) => peers.trust(slot, due),
                }
                check(&peers);
            }
        }
    }

    /// The memory of a hundred thousand peers is freed when they are removed.
    #[test]
    fn removing_peers_frees_memory() {
        let mut peers = Peers::new();
        for key in 0..100_000_u32 {
            peers.push(key, (), Duration::ZERO);
        }
        while peers.len() > 10 {
            peers.remove(peers.len() / 2);
        }
        for capacity in [peers.table.capacity(), peers.heap.capacity(), peers.places.capacity()] {
            assert!((10..=200).contains(&capacity), "capacity {capacity}");
        }
    }

    /// However often peers come, go, fall silent and return, no memory is held for those that are
    /// not watched.
    #[test]
    fn memory_is_bounded_by_the_peers_watched_at_once() {
        let mut peers = Peers::new();
        let capacity = |peers: &Peers<u8, ()>| {
            (peers.table.capacity(), peers.heap.capacity(), peers.places.capacity())
        };
        for key in 0..100 {
            peers.push(key, (), Duration::ZERO);
        }
        let before = capacity(&peers);
        for round in 0..10_000_u64 {
            let slot = (round % 100) as usize;
            peers.reschedule(slot, Duration::from_nanos(round));
            peers.suspect(slot, Duration::ZERO);
            peers.trust(slot, Duration::from_nanos(round * 7 % 1000));
            peers.remove(slot);
            peers.push(round as u8, (), Duration::ZERO);
            assert!(peers.heap.len() == 100 && peers.table.len() == 100);
        }
        assert_eq!(capacity(&peers), before);
    }
}
