//! Connects the tables, the curve and the correction, and decides when to update each.
//!
//! Recomputing the curve costs as much as recording a few dozen heartbeats. The estimator therefore
//! recomputes it at every sixteenth heartbeat, and immediately after a heartbeat that the curve
//! rated improbable, since that one changes it most.

use super::correction::Correction;
use super::curve::{Curve, SlowShares};
use super::lateness::Position;
use super::life_table::LifeTable;

/// Heartbeats between two updates of the curve from the fast table.
const FAST_EVERY: u8 = 16;

/// Heartbeats between two updates of the slow table's shares.
const SLOW_EVERY: u16 = 256;

/// After this many heartbeats, a few hundred more barely change the slow table's shares.
const SLOW_STEADY: u16 = 1_024;

/// A heartbeat above the first uncorrected φ updates the curve at once. Above the second, it
/// updates the slow shares too.
const UPDATE_CURVE_PHI: f64 = 1.5;
const UPDATE_SLOW_PHI: f64 = 2.5;

/// The knot of the level 1.0.
const LEVEL_1: usize = 1;

/// The memory lengths of the two tables, in heartbeats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Memories {
    pub(crate) fast: u32,
    pub(crate) slow: u32,
}

/// The estimated distribution of one peer's lateness.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Estimator {
    memories: Memories,
    /// The bin below which nothing is suspected until there is data.
    cold_bin: u8,
    /// Heartbeats since the start (kept below `SLOW_STEADY + SLOW_EVERY`), and since the last
    /// update of the curve.
    heartbeats: u16,
    since_update: u8,
    fast: LifeTable,
    slow: LifeTable,
    slow_shares: SlowShares,
    curve: Curve,
    correction: Correction,
}

impl Estimator {
    /// Creates an estimator from tables and a correction that are either empty or learnt earlier.
    pub(crate) fn new(
        memories: Memories,
        cold_bin: usize,
        fast: LifeTable,
        slow: LifeTable,
        correction: Correction,
    ) -> Self {
        let slow_shares = SlowShares::new(&slow, cold_bin);
        let curve = Curve::new(&fast, &slow_shares);
        let cold_bin = cold_bin as u8; // Below BINS.
        Self {
            memories,
            cold_bin,
            heartbeats: 0,
            since_update: 0,
            fast,
            slow,
            slow_shares,
            curve,
            correction,
        }
    }

    /// φ at `position`.
    #[inline]
    pub(crate) fn phi(&self, position: Position) -> f64 {
        self.correction.apply(self.curve.phi(position))
    }

    /// Where φ reaches `threshold`, to within rounding.
    pub(crate) fn position(&self, threshold: f64) -> Position {
        self.curve.position(self.correction.invert(threshold))
    }

    /// Records that a heartbeat arrived at `position`. Returns φ at that moment if it was above 1.
    #[inline]
    pub(crate) fn learn(&mut self, position: Position) -> Option<f64> {
        let uncorrected = self.curve.phi(position);
        let above_one = !self.correction.at_most(LEVEL_1, uncorrected);
        let phi = above_one.then(|| self.correction.apply(uncorrected));
        self.correction.exceed(uncorrected);
        self.fast.add(position.bin);
        self.slow.add(position.bin);
        self.heartbeats += 1;
        if self.heartbeats == SLOW_STEADY + SLOW_EVERY {
            self.heartbeats = SLOW_STEADY;
        }
        self.since_update += 1;
        if uncorrected > UPDATE_CURVE_PHI || self.since_update == FAST_EVERY {
            // The slow table changes quickly at first, so it is always due. Later it is due for
            // `FAST_EVERY` heartbeats in a row, and at least one update falls among those, however
            // outliers have shifted the schedule.
            let slow_due = self.heartbeats % SLOW_EVERY < u16::from(FAST_EVERY)
                || self.heartbeats < SLOW_STEADY;
            self.update(slow_due || uncorrected > UPDATE_SLOW_PHI);
        }
        phi
    }

    /// Applies the decay for the heartbeats since the last update, and recomputes the curve.
    #[cold]
    fn update(&mut self, slow_too: bool) {
        let due = f32::from(self.since_update);
        self.since_update = 0;
        self.correction.decay(due);
        self.fast.fade(1.0 - due / self.memories.fast as f32);
        self.slow.fade(1.0 - due / self.memories.slow as f32);
        if slow_too {
            self.slow_shares = SlowShares::new(&self.slow, usize::from(self.cold_bin));
        }
        self.curve = Curve::new(&self.fast, &self.slow_shares);
    }

    /// A new estimator with the same memory lengths, whose only data is `slow`.
    pub(crate) fn reset(&self, cold_bin: usize, slow: LifeTable) -> Self {
        Self::new(self.memories, cold_bin, LifeTable::new(), slow, Correction::none())
    }

    pub(crate) fn fast(&self) -> &LifeTable {
        &self.fast
    }

    pub(crate) fn slow(&self) -> &LifeTable {
        &self.slow
    }

    pub(crate) fn correction(&self) -> &Correction {
        &self.correction
    }
}
