//! Weighted rendezvous hashing.
//!
//! For each key, each member draws a number u in (0, 1) from a hash, and has the cost −ln(u) /
//! weight. The lowest cost wins. Costs are exponentially distributed, so a member wins in
//! proportion to its weight.
//!
//! **The result must never change**: nodes of different releases, and clients in other languages,
//! have to agree on it. `placement.py` is its definition. The logarithm is `libm`'s, because the
//! standard library's differs between platforms.

use std::collections::BTreeMap;
use std::iter;

use super::Peer;
use crate::hash;

/// How many replicas are found in one pass, without sorting or allocating. Three is the usual
/// replication factor. Each further one would slow down that pass for all callers.
const REPLICAS_USUAL: usize = 3;

/// The members that have a weight, prepared for placing keys. Results are indices into the list
/// that it was made from.
#[derive(Debug, Default)]
pub(super) struct Placement {
    all: Vec<Candidate>,
    /// The same candidates by zone. Those without a zone form one group.
    zones: Vec<Vec<Candidate>>,
}

#[derive(Debug, Clone, Copy)]
struct Candidate {
    name_hash: u64,
    weight: f64,
    index: usize,
}

/// A candidate's cost for one key. The index breaks ties.
#[derive(Debug, Clone, Copy)]
struct Score {
    cost: f64,
    index: usize,
}

impl Placement {
    /// `peers` must be sorted by name.
    pub(super) fn new(peers: &[Peer]) -> Self {
        let mut all = Vec::with_capacity(peers.len());
        let mut zones: BTreeMap<Option<&str>, Vec<Candidate>> = BTreeMap::new();
        for (index, peer) in peers.iter().enumerate() {
            let weight = peer.metadata().weight();
            if weight > 0 {
                let name_hash = hash::bytes(peer.id().as_str().as_bytes());
                let candidate = Candidate { name_hash, weight: weight.into(), index };
                all.push(candidate);
                zones.entry(peer.metadata().zone()).or_default().push(candidate);
            }
        }
        Self { all, zones: zones.into_values().collect() }
    }

    pub(super) fn zone_count(&self) -> usize {
        self.zones.len()
    }

    pub(super) fn owner(&self, key: &[u8]) -> Option<usize> {
        lowest::<1>(&self.all, hash::bytes(key)).next().map(|score| score.index)
    }

    pub(super) fn replicas(&self, key: &[u8]) -> impl Iterator<Item = usize> + use<'_> {
        let key = hash::bytes(key);
        // All candidates are sorted only if the caller reads beyond the usual replicas.
        let rest = iter::once_with(move || sorted(&self.all, key).into_iter().skip(REPLICAS_USUAL));
        lowest::<REPLICAS_USUAL>(&self.all, key).chain(rest.flatten()).map(|score| score.index)
    }

    /// The best candidate of each zone, then the second best of each, and so on. Each round is in
    /// the order of cost.
    pub(super) fn replicas_across_zones(
        &self,
        key: &[u8],
    ) -> impl Iterator<Item = usize> + use<'_> {
        let key = hash::bytes(key);
        let mut first: Vec<Score> =
            self.zones.iter().flat_map(|zone| lowest::<1>(zone, key)).collect();
        first.sort_unstable_by_key(Score::order);
        // The later rounds are computed only if the caller reads beyond the first.
        let rest = iter::once_with(move || {
            let rounds = self
                .zones
                .iter()
                .flat_map(|zone| sorted(zone, key).into_iter().enumerate().skip(1));
            let mut rounds: Vec<(usize, Score)> = rounds.collect();
            rounds.sort_unstable_by_key(|(round, score)| (*round, score.order()));
            rounds.into_iter().map(|(_, score)| score)
        });
        first.into_iter().chain(rest.flatten()).map(|score| score.index)
    }
}

impl Candidate {
    /// A number in (0, 1). It has 53 significant bits, so both it and its distance from 1 are
    /// exact.
    fn draw(&self, key: u64) -> f64 {
        ((hash::mix(key ^ self.name_hash) >> 12) as f64 + 0.5) / (1_u64 << 52) as f64
    }

    /// A lower bound of the cost.
    fn bound(&self, key: u64) -> f64 {
        (1.0 - self.draw(key)) / self.weight
    }

    fn score(&self, key: u64) -> Score {
        Score { cost: -libm::log(self.draw(key)) / self.weight, index: self.index }
    }
}

impl Score {
    const NONE: Self = Self { cost: f64::INFINITY, index: 0 };

    /// Costs are positive, so their bits are in the order of their values.
    fn order(&self) -> (u64, usize) {
        (self.cost.to_bits(), self.index)
    }
}

/// The `N` lowest scores, in order.
///
/// Since −ln(u) ≥ 1 − u, a candidate's cost has a lower bound that needs no logarithm, and that is
/// close for the winners. One pass without branches finds the `N` lowest bounds. Usually no other
/// bound is below the costs of those candidates, and they are the result.
fn lowest<const N: usize>(
    candidates: &[Candidate],
    key: u64,
) -> impl Iterator<Item = Score> + use<N> {
    // A bound's lowest bits are replaced by the candidate's position.
    let position_mask = candidates.len().next_power_of_two() as u64 - 1;
    let mut bounds = [u64::MAX; N];
    let mut others_bound = u64::MAX;
    for (position, candidate) in candidates.iter().enumerate() {
        let mut bound = (candidate.bound(key).to_bits() & !position_mask) | position as u64;
        for kept in &mut bounds {
            // The lower bound stays, and the higher one moves on to the next place.
            let higher = bound.max(*kept);
            *kept = bound.min(*kept);
            bound = higher;
        }
        others_bound = others_bound.min(bound);
    }
    let mut best = [Score::NONE; N];
    for bound in bounds.into_iter().take(candidates.len()) {
        insert(&mut best, candidates[(bound & position_mask) as usize].score(key));
    }
    let limit = best[N - 1].cost;
    // Another candidate may still cost less, so all that could are scored exactly.
    if others_bound & !position_mask <= limit.to_bits() {
        best = [Score::NONE; N];
        for candidate in candidates {
            if candidate.bound(key) <= limit {
                insert(&mut best, candidate.score(key));
            }
        }
    }
    best.into_iter().take(candidates.len())
}

/// Inserts a score into sorted scores, and drops the highest.
fn insert(best: &mut [Score], mut score: Score) {
    for kept in best {
        if score.order() < kept.order() {
            std::mem::swap(kept, &mut score);
        }
    }
}

fn sorted(candidates: &[Candidate], key: u64) -> Vec<Score> {
    let mut scores: Vec<Score> = candidates.iter().map(|candidate| candidate.score(key)).collect();
    scores.sort_unstable_by_key(Score::order);
    scores
}
