//! Turns counts into a survival curve: the probability that a live peer's next heartbeat is later
//! than a given time.
//!
//! The curve is a product of conditional survival probabilities, one per bin: of the heartbeats at
//! least as late as the bin's lower edge, the share that is at least as late as its upper edge.
//! Each share is shrunk towards a prior, `(survived + strength · prior) / (at risk + strength)`, so
//! the prior matters only where data is scarce. There are three layers, and each is the prior of
//! the next:
//!
//! - the *shape*: each bin's share equals that of the bin below it, within bounds. Equal shares in
//!   bins of equal ratio form a Pareto tail, so the curve continues as one beyond the data, with an
//!   index fitted by the shrinkage;
//! - the *slow table*, which holds the link's long-term distribution, including rare events;
//! - the *fast table*, which holds the link's recent distribution.

use super::lateness::{BINS, FIRST_OCTAVE_BIN, LAST_BIN, Position};
use super::life_table::LifeTable;
use crate::estimator::math;
use core::f64::consts::LOG10_2;

/// The weight of the shape as the prior of the slow table, in heartbeats.
const SHAPE_STRENGTH: f32 = 5.0;

/// The weight of the slow table as the prior of the fast table, in heartbeats.
const SLOW_STRENGTH: f32 = 15.0;

/// The share that survives half an octave under a Pareto tail, 2^(-index/2). The shape starts at
/// index 1, which is also the heaviest tail allowed. The lightest has index 1.5.
///
/// Over eight octaves of lateness on 26 measured links, the index was mostly between 1 and 2, with
/// local clusters.
const SHAPE_FIRST: f32 = core::f32::consts::FRAC_1_SQRT_2;
const SHAPE_HEAVIEST: f32 = SHAPE_FIRST;
const SHAPE_LIGHTEST: f32 = 0.594_603_56;

/// The share that survives half an octave at a cold start, in the bins beyond the grace period:
/// index 3.
const COLD_SHARE: f32 = SHAPE_FIRST * SHAPE_FIRST * SHAPE_FIRST;

/// After this many heartbeats, the shape has the same weight as the cold-start prior.
const COLD_HEARTBEATS: f32 = 50.0;

/// The smallest share that is estimated, which limits one bin to six decades.
const SHARE_MIN: f32 = 1e-6;

/// The most that φ rises within a half-octave bin and within an octave bin: as fast as under a
/// Pareto tail of index 1. The rest is a jump at the bin's upper edge. If φ rose proportionally,
/// heartbeats that always arrive at the same point late in a bin would look improbable every time.
const CLIMB_HALF_MAX: f64 = LOG10_2 / 2.0;
const CLIMB_OCTAVE_MAX: f64 = LOG10_2;

/// How far φ climbs within `bin`, from the lower edge to just before the upper one, if it grows by
/// `growth` over the bin.
#[inline]
fn climb(bin: usize, growth: f64) -> f64 {
    growth.min(if bin < FIRST_OCTAVE_BIN { CLIMB_HALF_MAX } else { CLIMB_OCTAVE_MAX })
}

/// The slow table's estimate: for each bin, the share of the heartbeats at risk in it that survive
/// it.
#[derive(Debug, Clone, Copy)]
pub(super) struct SlowShares {
    shares: [f32; BINS],
}

impl SlowShares {
    /// Computes the shares from the slow table and its shape. Until some heartbeats have been seen,
    /// the shape alone causes no suspicion before the bin `cold_bin`.
    pub(super) fn new(table: &LifeTable, cold_bin: usize) -> Self {
        let at_risk = table.at_risk();
        let shape_weight = at_risk[0] / (at_risk[0] + COLD_HEARTBEATS);
        let (mut shape, mut heaviest, mut lightest) = (SHAPE_FIRST, SHAPE_HEAVIEST, SHAPE_LIGHTEST);
        let mut cold_share = COLD_SHARE;
        let mut shares = [1.0; BINS];
        for bin in 0..LAST_BIN {
            if bin == FIRST_OCTAVE_BIN {
                // Bins are twice as wide from here on, so the share that survives is the square.
                shape *= shape;
                heaviest *= heaviest;
                lightest *= lightest;
                cold_share *= cold_share;
            }
            let cold = if bin < cold_bin { 1.0 } else { cold_share };
            let prior = shape_weight * shape + (1.0 - shape_weight) * cold;
            let share =
                (at_risk[bin + 1] + SHAPE_STRENGTH * prior) / (at_risk[bin] + SHAPE_STRENGTH);
            shares[bin] = share;
            shape = share.clamp(lightest, heaviest);
        }
        shares[LAST_BIN] = shape_weight * shape + (1.0 - shape_weight) * cold_share;
        Self { shares }
    }

    /// The shares of `table` with these as its prior. This adds a layer for the
    /// [classes](super::classes) of a set.
    #[cfg(feature = "alloc")]
    pub(super) fn refined_by(mut self, table: &LifeTable) -> Self {
        let at_risk = table.at_risk();
        for bin in 0..LAST_BIN {
            self.shares[bin] = (at_risk[bin + 1] + SLOW_STRENGTH * self.shares[bin])
                / (at_risk[bin] + SLOW_STRENGTH);
        }
        self
    }
}

/// φ at the lower edge of every bin, in decades, before [`correction`](super::correction).
#[derive(Debug, Clone, Copy)]
pub(super) struct Curve {
    edges: [f32; BINS],
    /// Decades per octave in the last bin, which is unbounded.
    tail: f32,
}

impl Curve {
    pub(super) fn new(fast: &LifeTable, slow: &SlowShares) -> Self {
        let at_risk = fast.at_risk();
        let mut decades = [0.0; BINS];
        for bin in 0..LAST_BIN {
            let share = (at_risk[bin + 1] + SLOW_STRENGTH * slow.shares[bin])
                / (at_risk[bin] + SLOW_STRENGTH);
            decades[bin] = -math::log10_f32(share.clamp(SHARE_MIN, 1.0));
        }
        let mut edges = [0.0; BINS];
        for bin in 0..LAST_BIN {
            edges[bin + 1] = edges[bin] + decades[bin];
        }
        Self { edges, tail: -math::log10_f32(slow.shares[LAST_BIN].clamp(SHARE_MIN, 1.0)) }
    }

    /// The uncorrected φ at `position`. It never decreases as the position moves up.
    #[inline]
    pub(super) fn phi(&self, position: Position) -> f64 {
        let Position { bin, part } = position;
        let lower = f64::from(self.edges[bin]);
        if bin == LAST_BIN {
            return lower + part * f64::from(self.tail);
        }
        lower + part * climb(bin, f64::from(self.edges[bin + 1]) - lower)
    }

    /// The first position at which the uncorrected φ is at least `phi`, to within rounding.
    pub(super) fn position(&self, phi: f64) -> Position {
        for bin in 0..LAST_BIN {
            let (lower, upper) = (f64::from(self.edges[bin]), f64::from(self.edges[bin + 1]));
            if phi <= lower {
                return Position { bin, part: 0.0 };
            }
            let climb = climb(bin, upper - lower);
            if phi <= lower + climb {
                return Position { bin, part: (phi - lower) / climb };
            }
        }
        let beyond = (phi - f64::from(self.edges[LAST_BIN])).max(0.0);
        Position { bin: LAST_BIN, part: beyond / f64::from(self.tail).max(f64::MIN_POSITIVE) }
    }
}

/// A [`Curve`] in one byte for each bin, so that every peer of a set can keep a copy. Its edges are
/// rounded to a 32nd of a decade.
#[cfg(feature = "alloc")]
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct CoarseCurve {
    /// How much φ grows over each bin, or over an octave of the last one. A bin has at most six
    /// decades, so this fits.
    growth: [u8; BINS],
}

#[cfg(feature = "alloc")]
impl CoarseCurve {
    const STEPS_PER_DECADE: f32 = 32.0;

    pub(super) fn new(curve: &Curve) -> Self {
        let steps = |decades: f32| (decades * Self::STEPS_PER_DECADE + 0.5) as u16;
        let mut growth = [steps(curve.tail) as u8; BINS];
        for (growth, &[low, high]) in growth.iter_mut().zip(curve.edges.array_windows()) {
            *growth = steps(high).saturating_sub(steps(low)) as u8;
        }
        Self { growth }
    }

    /// φ at `position`. It never decreases as the position moves up.
    pub(crate) fn phi(&self, position: Position) -> f64 {
        let decades = |bin: usize| f32::from(self.growth[bin]) / Self::STEPS_PER_DECADE;
        let mut edges = [0.0; BINS];
        for bin in 0..LAST_BIN {
            edges[bin + 1] = edges[bin] + decades(bin);
        }
        Curve { edges, tail: decades(LAST_BIN) }.phi(position)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(counts: &[(usize, f32)]) -> LifeTable {
        let mut all = [0.0; BINS];
        for &(bin, count) in counts {
            all[bin] = count;
        }
        LifeTable::from_counts(all)
    }

    fn phi_at(curve: &Curve, bin: usize) -> f64 {
        curve.phi(Position { bin, part: 0.0 })
    }

    #[test]
    fn with_much_data_the_curve_is_the_empirical_distribution() {
        // One heartbeat in ten is a bin late, one in a hundred is three bins late.
        let counts = table(&[(0, 90_000.0), (1, 9_000.0), (3, 1_000.0)]);
        let curve = Curve::new(&counts, &SlowShares::new(&counts, 0));
        assert!((phi_at(&curve, 1) - 1.0).abs() < 1e-3, "{}", phi_at(&curve, 1));
        assert!((phi_at(&curve, 2) - 2.0).abs() < 1e-2, "{}", phi_at(&curve, 2));
        assert!((phi_at(&curve, 3) - 2.0).abs() < 2e-2, "{}", phi_at(&curve, 3));
        assert!(phi_at(&curve, 4) > 4.0);
    }

    #[test]
    fn the_fast_table_decides_where_it_has_data_and_the_slow_one_where_it_has_none() {
        let slow = table(&[(0, 99_000.0), (10, 1_000.0)]);
        let shares = SlowShares::new(&slow, 0);
        let stable = Curve::new(&table(&[(0, 400.0)]), &shares);
        let jittery = Curve::new(&table(&[(0, 300.0), (5, 100.0)]), &shares);
        assert!(phi_at(&stable, 5) > 2.0, "better than the slow table: {}", phi_at(&stable, 5));
        assert!(
            (phi_at(&jittery, 5) - 0.6).abs() < 0.02,
            "a quarter is late: {}",
            phi_at(&jittery, 5)
        );
        // Only the slow table has data beyond the tenth bin.
        let beyond = |curve: &Curve| phi_at(curve, 14) - phi_at(curve, 11);
        assert!((beyond(&stable) - beyond(&jittery)).abs() < 1e-5);
    }

    #[test]
    fn without_data_nothing_is_suspected_before_the_cold_bin() {
        let empty = LifeTable::new();
        let curve = Curve::new(&empty, &SlowShares::new(&empty, 12));
        assert_eq!(phi_at(&curve, 12), 0.0);
        assert!(phi_at(&curve, 14) > 0.5, "{}", phi_at(&curve, 14));
        assert!(phi_at(&curve, LAST_BIN) > 4.0, "{}", phi_at(&curve, LAST_BIN));
    }

    #[test]
    fn beyond_the_data_the_tail_is_pareto_within_its_bounds() {
        for (counts, what) in [
            (table(&[(0, 1e5), (15, 1e4)]), "all at one lateness"),
            (table(&[(0, 1e5), (LAST_BIN, 1e4)]), "all in the last bin"),
        ] {
            let curve = Curve::new(&counts, &SlowShares::new(&counts, 0));
            let per_octave =
                curve.phi(Position { bin: LAST_BIN, part: 1.0 }) - phi_at(&curve, LAST_BIN);
            let index = per_octave / LOG10_2;
            assert!((0.99..1.51).contains(&index), "{what}: {index}");
        }
    }

    #[cfg(feature = "alloc")]
    #[test]
    fn a_coarse_curve_is_within_a_twentieth_of_a_decade() {
        let counts = table(&[(0, 1e7), (2, 700.0), (9, 30.0), (17, 3.0)]);
        let curve = Curve::new(&counts, &SlowShares::new(&counts, 0));
        let coarse = CoarseCurve::new(&curve);
        for bin in 0..BINS {
            for part in [0.0, 0.5, 1.0] {
                let position = Position { bin, part };
                assert!((coarse.phi(position) - curve.phi(position)).abs() < 0.05, "{position:?}");
            }
        }
    }

    #[test]
    fn position_inverts_phi() {
        let counts = table(&[(0, 9_000.0), (2, 700.0), (9, 30.0), (17, 3.0)]);
        let curve = Curve::new(&counts, &SlowShares::new(&counts, 0));
        for tenths in 0..120 {
            let level = f64::from(tenths) / 10.0;
            let position = curve.position(level);
            assert!(curve.phi(position) >= level - 1e-9, "{level}");
            // Slightly earlier, the level has not been reached.
            if position.part > 1e-6 {
                let before = Position { part: position.part - 1e-6, ..position };
                assert!(curve.phi(before) < level, "{level}");
            }
        }
    }
}
