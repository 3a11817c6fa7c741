//! The life tables that the peers of a [`PeerSet`](crate::PeerSet) share.
//!
//! One peer needs hours to show how rare its rare delays are, while a thousand peers show it in
//! seconds. But peers differ, so each silence is counted for the [`Class`] that its peer was in
//! before it. Each class thus learns what happens next to such peers.
//!
//! A class with little data falls back on its rank, and a rank on all peers of that rank or a
//! better one. Worse ranks are left out, so that bad peers do not lengthen the timeouts of good
//! ones.

use super::curve::{CoarseCurve, Curve, SlowShares};
use super::lateness::{FIRST_OCTAVE_BIN, LAST_BIN, Scale};
use super::life_table::LifeTable;
use alloc::vec;
use alloc::vec::Vec;

/// The first bin of rank 1, which begins at a quarter of an interval. Each rank is an octave wide.
const FIRST_LATE_BIN: usize = 9;
const RANKS: usize = rank_of(LAST_BIN) as usize + 1;

/// Ages are grouped in powers of four, up to this one.
const AGE_MAX: u16 = 4_095;
const AGES: usize = 7;

/// After so many heartbeats without a similar lateness, a peer's rank falls by one.
const FALL_AFTER: u16 = 2_048;

/// Heartbeats between two decays of a table.
const FADE_EVERY: u16 = 256;

/// A forecast is computed again when the heartbeats so far have grown by one part in so many, or by
/// `STALE_AFTER`. Computing one costs as much as recording a dozen heartbeats.
const STALE_PARTS: u64 = 32;
const STALE_AFTER: u64 = 2_048;

/// A silence that reaches this level changes the tails so much that all forecasts are stale.
const SURPRISE_PHI: f64 = 3.0;

const fn rank_of(bin: usize) -> u8 {
    let half_octaves = if bin < FIRST_OCTAVE_BIN { bin } else { 2 * bin - FIRST_OCTAVE_BIN };
    ((half_octaves + 2).saturating_sub(FIRST_LATE_BIN) / 2) as u8
}

/// A peer's worst recent lateness, and how many heartbeats ago that was.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Class {
    rank: u8,
    age: u16,
}

impl Class {
    /// The class after a heartbeat whose lateness falls into `bin`.
    #[inline]
    pub(crate) fn after(self, bin: usize) -> Self {
        let rank = rank_of(bin);
        if rank > 0 && rank + 1 >= self.rank {
            Self { rank: self.rank.max(rank), age: 0 }
        } else if self.rank > 0 && self.age + 1 >= FALL_AFTER {
            Self { rank: self.rank - 1, age: 0 }
        } else {
            Self { rank: self.rank, age: (self.age + 1).min(AGE_MAX) }
        }
    }

    #[inline]
    fn index(self) -> usize {
        usize::from(self.rank) * AGES + (self.age + 1).ilog2() as usize / 2
    }
}

/// What a class predicts for the next silence of its peers.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Forecast {
    pub(crate) curve: CoarseCurve,
    /// The silence at which the level reaches the threshold.
    pub(crate) timeout_ns: u64,
    /// The bin in which it reaches [`SURPRISE_PHI`].
    surprise_bin: u8,
    /// The count of heartbeats at which this forecast is stale.
    expires: u64,
}

/// The tables of all ranks and classes, and the forecasts that were last computed from them.
#[derive(Debug, Clone)]
pub(crate) struct Classes {
    scale: Scale,
    cold_bin: usize,
    threshold: f64,
    /// The factor by which a table decays in [`FADE_EVERY`] heartbeats.
    keep: f32,
    ranks: Vec<FadingTable>,
    classes: Vec<FadingTable>,
    forecasts: Vec<Forecast>,
    /// The heartbeats so far. A surprise counts as [`STALE_AFTER`] of them.
    heartbeats: u64,
}

impl Classes {
    /// Creates empty tables that each remember `memory` heartbeats. Until they have data, nothing
    /// is suspected before `cold_bin`.
    pub(crate) fn new(scale: Scale, cold_bin: usize, memory: u32, threshold: f64) -> Self {
        let empty = FadingTable { table: LifeTable::new(), since_fade: 0 };
        Self {
            scale,
            cold_bin,
            threshold,
            keep: 1.0 - f32::from(FADE_EVERY) / memory as f32,
            ranks: vec![empty; RANKS],
            classes: vec![empty; RANKS * AGES],
            forecasts: vec![Forecast::default(); RANKS * AGES],
            heartbeats: 0,
        }
    }

    /// Counts `weight` silences in `bin` for peers that were in `class` before them.
    #[inline]
    pub(crate) fn count(&mut self, class: Class, bin: usize, weight: f32) {
        let index = class.index();
        self.ranks[usize::from(class.rank)].add(bin, weight, self.keep);
        self.classes[index].add(bin, weight, self.keep);
        let is_surprise = bin > usize::from(self.forecasts[index].surprise_bin) || weight > 1.0;
        self.heartbeats += if is_surprise { STALE_AFTER } else { 1 };
    }

    #[inline]
    pub(crate) fn forecast(&mut self, class: Class) -> &Forecast {
        let index = class.index();
        if self.forecasts[index].expires <= self.heartbeats {
            self.forecasts[index] = self.compute(class);
        }
        &self.forecasts[index]
    }

    #[cold]
    fn compute(&self, class: Class) -> Forecast {
        let ranks = &self.ranks[..=usize::from(class.rank)];
        let no_worse = ranks.iter().fold(LifeTable::new(), |sum, rank| sum.with(&rank.table));
        let shares = SlowShares::new(&no_worse, self.cold_bin)
            .refined_by(&self.ranks[usize::from(class.rank)].table);
        let curve = Curve::new(&self.classes[class.index()].table, &shares);
        let counted = no_worse.at_risk()[0] as u64;
        Forecast {
            curve: CoarseCurve::new(&curve),
            timeout_ns: self.scale.silence_ns(curve.position(self.threshold)) as u64,
            surprise_bin: curve.position(SURPRISE_PHI).bin as u8,
            expires: self.heartbeats + (counted / STALE_PARTS).clamp(1, STALE_AFTER),
        }
    }
}

/// A life table that decays with its own heartbeats, so that a rare class keeps its data.
#[derive(Debug, Clone, Copy)]
struct FadingTable {
    table: LifeTable,
    since_fade: u16,
}

impl FadingTable {
    #[inline]
    fn add(&mut self, bin: usize, weight: f32, keep: f32) {
        self.table.add_weighted(bin, weight);
        self.since_fade += 1;
        if self.since_fade == FADE_EVERY {
            self.since_fade = 0;
            self.table.fade(keep);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use core::time::Duration;

    fn bin(late_ms: u64) -> usize {
        Scale::new(Duration::from_secs(1)).position((1_000 + late_ms) * 1_000_000).bin
    }

    #[test]
    fn ranks_are_octaves_from_a_quarter_of_an_interval() {
        let cases = [(0, 0), (249, 0), (251, 1), (499, 1), (501, 2), (7_999, 5), (8_001, 6)];
        for (late_ms, rank) in cases.into_iter().chain([(16_001, 7), (9_000_000, 12)]) {
            assert_eq!(rank_of(bin(late_ms)), rank, "{late_ms} ms late");
        }
    }

    #[test]
    fn a_rank_rises_at_once_is_renewed_by_a_similar_lateness_and_falls_slowly() {
        let late = Class::default().after(bin(3_000));
        assert_eq!(late, Class { rank: 4, age: 0 });
        assert_eq!(late.after(0).after(bin(600)), Class { rank: 4, age: 2 });
        assert_eq!(late.after(0).after(bin(1_200)), late);
        let punctual = |heartbeats| (0..heartbeats).fold(late, |class, _| class.after(0));
        assert_eq!(punctual(2_048), Class { rank: 3, age: 0 });
        assert_eq!(punctual(100_000).index(), AGES - 1);
    }
}
