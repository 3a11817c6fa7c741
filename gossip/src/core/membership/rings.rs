//! Observer assignment in a large cluster: each node observes its two neighbours on each of several
//! hash rings.
//!
//! Nodes with the same member list compute the same rings, so the relation is symmetric and needs
//! no messages. The union of a few random rings is an expander: it has no small cut, and updates
//! cross it in O(log n) hops.

use crate::core::types::identity::Key;
use crate::hash;

/// This node's two neighbours on each ring, updated as members join and leave.
#[derive(Debug, Clone)]
pub(crate) struct Rings {
    rings: Vec<Ring>,
}

#[derive(Debug, Clone)]
struct Ring {
    seed: u64,
    own: u64,
    /// The clockwise distance and key of the nearest member in each direction.
    next: Option<(u64, Key)>,
    previous: Option<(u64, Key)>,
}

impl Ring {
    /// The ring around the member `own`, without any others yet.
    fn new(seed: u64, own: Key) -> Self {
        Self { seed, own: position(seed, own), next: None, previous: None }
    }

    fn neighbours(&self) -> [Option<Key>; 2] {
        [self.next, self.previous].map(|near| Some(near?.1))
    }

    fn add(&mut self, key: Key) {
        // Distances are clockwise, so the farthest member is the nearest in the other direction.
        let found = (position(self.seed, key).wrapping_sub(self.own), key);
        self.next = Some(self.next.unwrap_or(found).min(found));
        self.previous = self.previous.max(Some(found));
    }
}

fn position(seed: u64, key: Key) -> u64 {
    hash::mix(key.0 ^ seed)
}

impl Rings {
    pub(crate) fn new(cluster: u64, count: usize, own: Key) -> Self {
        let rings = (0..count as u64).map(|index| Ring::new(hash::words(&[cluster, index]), own));
        Self { rings: rings.collect() }
    }

    /// Adds a member. Never called for this node itself.
    pub(crate) fn add(&mut self, key: Key) {
        for ring in &mut self.rings {
            ring.add(key);
        }
    }

    /// Removes a member. `others`, the remaining members without this node, are scanned only if it
    /// was a neighbour.
    pub(crate) fn remove(&mut self, key: Key, others: &(impl Iterator<Item = Key> + Clone)) {
        for ring in &mut self.rings {
            if ring.neighbours().contains(&Some(key)) {
                ring.next = None;
                ring.previous = None;
                for other in others.clone() {
                    ring.add(other);
                }
            }
        }
    }

    /// The neighbours, sorted and deduplicated.
    pub(crate) fn neighbours(&self) -> Vec<Key> {
        let mut keys: Vec<Key> = self.rings.iter().flat_map(Ring::neighbours).flatten().collect();
        keys.sort_unstable();
        keys.dedup();
        keys
    }

    /// The first place that a neighbour has: 0 and 1 are the two sides on the first ring, 2 and 3
    /// those on the second, and so on.
    pub(crate) fn place_of(&self, key: Key) -> Option<usize> {
        self.rings.iter().flat_map(Ring::neighbours).position(|near| near == Some(key))
    }

    /// The neighbours of another node. Linear in the number of members.
    pub(crate) fn neighbours_of(&self, key: Key, members: impl Iterator<Item = Key>) -> Vec<Key> {
        let mut theirs =
            Self { rings: self.rings.iter().map(|ring| Ring::new(ring.seed, key)).collect() };
        for other in members {
            if other != key {
                theirs.add(other);
            }
        }
        theirs.neighbours()
    }

    /// The same for several of the `members`, by sorting each ring once.
    pub(crate) fn neighbours_of_each(
        &self,
        keys: &[Key],
        members: &(impl Iterator<Item = Key> + Clone),
    ) -> Vec<Vec<Key>> {
        let mut all = vec![Vec::new(); keys.len()];
        for Ring { seed, .. } in &self.rings {
            let mut ring: Vec<(u64, Key)> =
                members.clone().map(|key| (position(*seed, key), key)).collect();
            ring.sort_unstable();
            for (key, neighbours) in keys.iter().zip(&mut all) {
                let Ok(at) = ring.binary_search(&(position(*seed, *key), *key)) else { continue };
                for near in [at + 1, at + ring.len() - 1] {
                    neighbours.push(ring[near % ring.len()].1);
                }
            }
        }
        for neighbours in &mut all {
            neighbours.sort_unstable();
            neighbours.dedup();
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(n: u64) -> Vec<Key> {
        (0..n).map(|i| Key(hash::mix(i))).collect()
    }

    fn rings_of(own: Key, all: &[Key]) -> Rings {
        let mut rings = Rings::new(7, 5, own);
        all.iter().filter(|&&k| k != own).for_each(|&k| rings.add(k));
        rings
    }

    #[test]
    fn neighbourhood_is_symmetric_and_of_constant_size() {
        let all = keys(200);
        for &a in &all {
            let near = rings_of(a, &all).neighbours();
            assert!((6..=10).contains(&near.len()), "{}", near.len());
            for b in near {
                assert!(rings_of(b, &all).neighbours().contains(&a));
            }
        }
    }

    #[test]
    fn removing_a_member_undoes_adding_it() {
        let all = keys(60);
        let (own, rest) = (all[0], &all[1..]);
        for gone in rest {
            let mut rings = rings_of(own, &all);
            let remaining: Vec<Key> = rest.iter().copied().filter(|k| k != gone).collect();
            rings.remove(*gone, &remaining.iter().copied());
            assert_eq!(rings.neighbours(), rings_of(own, &remaining).neighbours());
        }
    }

    #[test]
    fn neighbours_of_agrees_with_the_other_node() {
        let all = keys(100);
        let rings = rings_of(all[0], &all);
        assert_eq!(
            rings.neighbours_of(all[9], all.iter().copied()),
            rings_of(all[9], &all).neighbours()
        );
        let each: Vec<Vec<Key>> = all.iter().map(|key| rings_of(*key, &all).neighbours()).collect();
        assert_eq!(rings.neighbours_of_each(&all, &all.iter().copied()), each);
    }
}
