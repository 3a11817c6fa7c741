//! The list of upstreams, with an index by strikes, so that choosing one needs no search.

use super::status::UpstreamStatus;
use super::upstream::{STRIKES_MAX, Upstream};
use core::hash::Hash;
use std::collections::HashMap;
use std::vec::Vec;

/// Refers to an upstream, which a new list may move or remove.
#[derive(Clone, Copy)]
pub(super) struct Handle {
    id: u64,
    place: usize,
}

struct Row<C> {
    /// Stays the same for as long as the key is in the list, and is never used again.
    id: u64,
    upstream: Upstream,
    client: C,
    /// Where this row is in its group of `by_strikes`.
    position: usize,
}

pub(super) struct Table<K, C> {
    /// The place of each key in `rows`.
    places: HashMap<K, usize>,
    rows: Vec<Row<C>>,
    /// For each number of strikes, the places of the upstreams that have so many.
    by_strikes: [Vec<usize>; STRIKES_MAX as usize + 1],
    next_id: u64,
}

impl<K, C> Table<K, C> {
    pub(super) fn new() -> Self {
        let by_strikes = Default::default();
        Self { places: HashMap::new(), rows: Vec::new(), by_strikes, next_id: 0 }
    }

    /// Replaces the upstreams, and returns the old ones for the caller to drop. A repeated key gets
    /// its last client.
    pub(super) fn replace(&mut self, pairs: Vec<(K, C)>) -> Self
    where
        K: Eq + Hash,
    {
        let latencies = self.rows.iter().map(|row| row.upstream.latency());
        let usual_latency = latencies.sum::<f64>() / self.rows.len().max(1) as f64;
        let mut table = Self { next_id: self.next_id, ..Self::new() };
        for (key, client) in pairs {
            if let Some(&place) = table.places.get(&key) {
                table.rows[place].client = client;
            } else if let Some(&place) = self.places.get(&key) {
                table.push(key, self.rows[place].id, self.rows[place].upstream.clone(), client);
            } else {
                table.push(key, table.next_id, Upstream::new(usual_latency), client);
                table.next_id += 1;
            }
        }
        core::mem::replace(self, table)
    }

    fn push(&mut self, key: K, id: u64, upstream: Upstream, client: C)
    where
        K: Eq + Hash,
    {
        let group = &mut self.by_strikes[usize::from(upstream.strikes())];
        self.places.insert(key, self.rows.len());
        self.rows.push(Row { id, upstream, client, position: group.len() });
        group.push(self.rows.len() - 1);
    }

    pub(super) const fn len(&self) -> usize {
        self.rows.len()
    }

    pub(super) fn get(&self, place: usize) -> &Upstream {
        &self.rows[place].upstream
    }

    pub(super) fn client(&self, place: usize) -> &C {
        &self.rows[place].client
    }

    pub(super) fn handle(&self, place: usize) -> Handle {
        Handle { id: self.rows[place].id, place }
    }

    /// The present place of an upstream, unless it has been removed.
    pub(super) fn find(&self, handle: Handle) -> Option<usize> {
        let mut places = [handle.place].into_iter().chain(0..self.rows.len());
        places.find(|&place| self.is_at(handle, place))
    }

    pub(super) fn is_at(&self, handle: Handle, place: usize) -> bool {
        self.rows.get(place).is_some_and(|row| row.id == handle.id)
    }

    /// The places of the upstreams, in groups with equally many strikes, from the fewest on.
    pub(super) fn groups(&self) -> impl Iterator<Item = &[usize]> {
        self.by_strikes.iter().map(Vec::as_slice).filter(|group| !group.is_empty())
    }

    /// Changes an upstream, and moves it to the group of its new number of strikes.
    pub(super) fn update(&mut self, place: usize, change: impl FnOnce(&mut Upstream)) {
        let row = &mut self.rows[place];
        let before = usize::from(row.upstream.strikes());
        change(&mut row.upstream);
        let after = usize::from(row.upstream.strikes());
        if after == before {
            return;
        }
        let vacated = core::mem::replace(&mut row.position, self.by_strikes[after].len());
        self.by_strikes[after].push(place);
        self.by_strikes[before].swap_remove(vacated);
        if let Some(&moved) = self.by_strikes[before].get(vacated) {
            self.rows[moved].position = vacated;
        }
    }

    /// The upstreams in the order of their list.
    pub(super) fn statuses(&self) -> impl Iterator<Item = (&K, UpstreamStatus)> {
        let mut places = Vec::from_iter(&self.places);
        places.sort_unstable_by_key(|(_, place)| **place);
        places.into_iter().map(|(key, &place)| (key, self.get(place).status()))
    }
}
