//! Corrects the level by feedback, comparing the predicted rate of late heartbeats with the
//! observed rate.
//!
//! A level of k predicts that one heartbeat in 10^k exceeds it. Each level has a *knot*: the
//! uncorrected φ that is reported as that level. Every heartbeat moves the knot down by γ·10^-k,
//! and one that exceeds the knot also moves it up by a step γ. The knot is therefore stable only
//! where the prediction holds. Between knots, the correction is linear.
//!
//! This is adaptive conformal inference (Gibbs and Candès, *Adaptive Conformal Inference Under
//! Distribution Shift*, NeurIPS 2021), with one instance per level. Its guarantee needs no model of
//! the network and no independence:
//!
//! - Over n heartbeats, the knot moves by γ · (exceedances - n·10^-k), or ends higher if a floor or
//!   a neighbour stops it.
//! - It starts at k - ½ or higher.
//! - Only a heartbeat above the knot raises it, or one above the knot below, from which it keeps
//!   its distance. So it ends at most γ above M, the highest uncorrected level at which a heartbeat
//!   arrived, or k if that is higher.
//!
//! Hence level k is exceeded at most n·10^-k + (M - k + ½)/γ + 1 times. That follows from a
//! telescoping sum, not from a limit theorem. (The range of a knot is wide enough for M up to k +
//! 6.)

/// How many levels have a knot of their own: 0.5, 1.0 … 6.0.
pub(crate) const KNOTS: usize = 12;

/// Decades from one level to the next.
const SPACING: f64 = 0.5;

/// How far a knot may move from its level: up where the curve was overconfident, and down where it
/// was too cautious. The upper bound is needed only against corrupt saved state.
const UP_MAX: f32 = 6.0;
const DOWN_MAX: f32 = 0.5;

/// A [reserve](Correction::keep_reserve) grows by this many steps per predicted mistake, up to this
/// many decades.
const RESERVE_STEPS: f32 = 0.5;
const RESERVE_MAX: f32 = 0.2;

/// The minimum distance between neighbouring knots.
const GAP_MIN: f32 = 0.1;

/// The step γ of each level: 0.1 from level 3 on. Lower levels are exceeded so often that smaller
/// steps suffice and add less noise, so each half decade down divides the step by 10^¼.
const STEPS: [f32; KNOTS] = [
    0.005_623_413,
    0.01,
    0.017_782_794,
    0.031_622_78,
    0.056_234_132,
    0.1,
    0.1,
    0.1,
    0.1,
    0.1,
    0.1,
    0.1,
];

/// γ·10^-k of each level: how far each heartbeat moves the knot down.
const DECAYS: [f32; KNOTS] = [
    1.778_279_4e-3,
    1e-3,
    5.623_413e-4,
    3.162_277_6e-4,
    1.778_279_4e-4,
    1e-4,
    3.162_277_6e-5,
    1e-5,
    3.162_277_7e-6,
    1e-6,
    3.162_277_6e-7,
    1e-7,
];

/// The knots, each stored as its offset from its level. Offsets are small, so rounding does not
/// lose small steps.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Correction {
    offsets: [f32; KNOTS],
}

impl Correction {
    pub(crate) const fn none() -> Self {
        Self { offsets: [0.0; KNOTS] }
    }

    /// Creates knots with these offsets, clamped to their bounds and put in order. Each offset must
    /// be finite.
    #[cfg(any(feature = "serde", test))]
    pub(crate) fn from_offsets(offsets: [f32; KNOTS]) -> Self {
        let mut correction = Self { offsets };
        correction.decay(0.0);
        (1..KNOTS).for_each(|index| correction.put_in_order(index));
        correction
    }

    #[cfg(any(feature = "serde", test))]
    pub(crate) const fn offsets(&self) -> &[f32; KNOTS] {
        &self.offsets
    }

    #[inline]
    fn knot(&self, index: usize) -> f64 {
        level(index) + f64::from(self.offsets[index])
    }

    /// Whether the uncorrected `phi` is at most the level of the knot `index`.
    #[inline]
    pub(crate) fn at_most(&self, index: usize, phi: f64) -> bool {
        phi <= self.knot(index)
    }

    /// The corrected level for the uncorrected `phi`. It never decreases as `phi` grows.
    #[inline]
    pub(crate) fn apply(&self, phi: f64) -> f64 {
        let mut below = 0.0;
        for index in 0..KNOTS {
            let knot = self.knot(index);
            if phi <= knot {
                return SPACING * (index as f64 + (phi - below) / (knot - below));
            }
            below = knot;
        }
        level(KNOTS - 1) + (phi - below)
    }

    /// The uncorrected φ that is reported as `corrected`: the inverse of [`apply`](Self::apply), to
    /// within rounding.
    pub(crate) fn invert(&self, corrected: f64) -> f64 {
        let mut below = 0.0;
        for index in 0..KNOTS {
            let knot = self.knot(index);
            if corrected <= level(index) {
                return below + (corrected / SPACING - index as f64) * (knot - below);
            }
            below = knot;
        }
        below + (corrected - level(KNOTS - 1))
    }

    /// Records that a heartbeat arrived at the uncorrected level `phi`: every knot below `phi`
    /// moves up by its step.
    #[inline]
    pub(crate) fn exceed(&mut self, phi: f64) {
        let mut index = 0;
        while index < KNOTS && phi > self.knot(index) {
            self.offsets[index] = (self.offsets[index] + STEPS[index]).min(UP_MAX);
            index += 1;
        }
        // The moved knots stay in order, because no step is smaller than the one below it. The next
        // knot may have to move too.
        self.put_in_order(index.max(1));
    }

    /// Moves every knot down by one decay for each of the `heartbeats` since the last call.
    pub(crate) fn decay(&mut self, heartbeats: f32) {
        for (index, offset) in self.offsets.iter_mut().enumerate() {
            *offset = (*offset - heartbeats * DECAYS[index]).clamp(down_max(index), UP_MAX);
        }
        // The order holds: lower knots decay faster than higher ones, and their floors are at least
        // `GAP_MIN` apart.
    }

    /// Lifts every knot to at least its level plus the reserve that applies after this total of
    /// `heartbeats`.
    ///
    /// Feedback raises a knot only after more mistakes than predicted, and the reserve makes part
    /// of that rise in advance. It grows with the mistakes predicted so far, so it long stays near
    /// zero at high levels, where it would delay detection most.
    pub(crate) fn keep_reserve(&mut self, heartbeats: u64) {
        for (offset, decay) in self.offsets.iter_mut().zip(DECAYS) {
            *offset = offset.max((RESERVE_STEPS * heartbeats as f32 * decay).min(RESERVE_MAX));
        }
        // The order holds, since these floors are at least as far apart as the knots must be.
        const { assert!(RESERVE_MAX + GAP_MIN <= SPACING as f32) };
    }

    /// Pushes the knots from `first` upwards until each is [`GAP_MIN`] above the one below. Stops
    /// at the first that already is.
    #[inline]
    fn put_in_order(&mut self, first: usize) {
        for index in first..KNOTS {
            let least = self.offsets[index - 1] + GAP_MIN - SPACING as f32;
            if self.offsets[index] >= least {
                break;
            }
            self.offsets[index] = least;
        }
    }
}

/// The level of the knot `index`.
const fn level(index: usize) -> f64 {
    SPACING * (index as f64 + 1.0)
}

/// The lowest offset of the knot `index`. The first knot must stay well above zero.
fn down_max(index: usize) -> f32 {
    if index == 0 { -DOWN_MAX / 2.0 } else { -DOWN_MAX }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn a_new_correction_is_the_identity() {
        for phi in [0.0, 0.3, 0.5, 1.75, 6.0, 9.0, 1e6] {
            assert!((Correction::none().apply(phi) - phi).abs() < 1e-12, "{phi}");
        }
    }

    #[test]
    fn each_decay_is_its_step_times_the_predicted_rate() {
        for index in 0..KNOTS {
            let decay = f64::from(STEPS[index]) * libm::pow(10.0, -level(index));
            assert!(
                (f64::from(DECAYS[index]) / decay - 1.0).abs() < 1e-6,
                "level {}",
                level(index)
            );
        }
    }

    /// Feeds uncorrected levels to a correction. Returns it, with the share of heartbeats that
    /// exceeded each level.
    fn exceeded(levels: impl Iterator<Item = f64>) -> (Correction, [f64; KNOTS]) {
        let (mut correction, mut counts, mut n) = (Correction::none(), [0.0; KNOTS], 0.0);
        for phi in levels {
            let shown = correction.apply(phi);
            for (index, count) in counts.iter_mut().enumerate() {
                *count += f64::from(u8::from(shown > level(index)));
            }
            correction.exceed(phi);
            correction.decay(1.0);
            n += 1.0;
        }
        (correction, counts.map(|count| count / n))
    }

    /// The levels that a perfectly calibrated curve would give, times `scale`, from a fixed
    /// low-discrepancy sequence.
    fn exponential(n: u32, scale: f64) -> impl Iterator<Item = f64> {
        (0..n).map(move |i| {
            let uniform = (f64::from(i) * 0.618_033_988_749_895 + 0.5) % 1.0;
            -libm::log10(1.0 - uniform) * scale
        })
    }

    #[test]
    fn an_overconfident_curve_becomes_calibrated() {
        let n = 200_000;
        for scale in [0.9, 1.0, 1.3, 1.6] {
            let (_, shares) = exceeded(exponential(n, scale));
            // Only levels that are exceeded at least a few dozen times.
            for (index, share) in shares.iter().enumerate().take(6) {
                let ratio = share / libm::pow(10.0, -level(index));
                assert!(
                    (0.9..1.1).contains(&ratio),
                    "scale {scale}, level {}: {ratio}",
                    level(index)
                );
            }
        }
    }

    #[test]
    fn the_correction_is_bounded() {
        let (correction, _) = exceeded((0..10_000).map(|_| 20.0));
        assert!(correction.offsets().iter().all(|&offset| offset <= UP_MAX), "{correction:?}");
        let (stable, _) = exceeded((0..10_000_000).map(|_| 0.0));
        assert!(
            stable
                .offsets()
                .iter()
                .take(8)
                .all(|&offset| offset == -DOWN_MAX || offset == down_max(0)),
            "{stable:?}"
        );
    }

    proptest! {
        /// The bound holds for any sequence, with knots that decay in batches as in the estimator.
        #[test]
        fn no_sequence_exceeds_a_level_more_often_than_the_bound(
            levels in prop::collection::vec(
                prop_oneof![9 => 0.0..1.0_f64, 1 => 0.0..6.0_f64], 1..3_000
            ),
            batch in 1..17_usize,
        ) {
            let (mut correction, mut counts, mut highest) = (
                Correction::none(), [0.0; KNOTS], 0.0_f64
            );
            for (n, &phi) in levels.iter().enumerate() {
                for (index, count) in counts.iter_mut().enumerate() {
                    *count += f64::from(u8::from(correction.apply(phi) > level(index) + 1e-9));
                }
                highest = highest.max(phi);
                correction.exceed(phi);
                if n % batch == batch - 1 {
                    correction.decay(batch as f32);
                }
            }
            for (index, &count) in counts.iter().enumerate() {
                let rise = (
                    highest.max(level(index)) - level(index) + f64::from(DOWN_MAX)
                ) / f64::from(STEPS[index]);
                let bound = levels.len() as f64 * libm::pow(10.0, -level(index)) + rise + 1.0;
                prop_assert!(count <= bound, "level {}: {count} > {bound}", level(index));
            }
        }

        /// With a reserve, the tighter bound holds from any update of the knots on. Replies raise
        /// knots, but are not heartbeats.
        #[test]
        fn with_a_reserve_a_stable_period_allows_no_extra_mistakes(
            stable in prop_oneof![Just(0), 0..1_000_000_u64],
            arrivals in prop::collection::vec((0.0..6.0_f64, any::<bool>()), 1..1_000),
        ) {
            let (
                mut correction, mut counts, mut highest, mut n
            ) = (Correction::none(), [0.0; KNOTS], 0.0_f64, 0);
            correction.decay(stable as f32);
            correction.keep_reserve(stable);
            for (phi, heartbeat) in arrivals {
                prop_assert!(correction.apply(phi) <= phi + 1e-9);
                for (index, count) in counts.iter_mut().enumerate() {
                    *count += f64::from(u8::from(correction.apply(phi) > level(index) + 1e-9));
                }
                highest = highest.max(phi);
                correction.exceed(phi);
                n += u64::from(heartbeat);
                if heartbeat && n % 16 == 0 {
                    correction.decay(16.0);
                    correction.keep_reserve(stable + n);
                }
            }
            for (index, &count) in counts.iter().enumerate() {
                let (step, share) = (f64::from(STEPS[index]), libm::pow(10.0, -level(index)));
                let reserve = (0.5 * step * stable as f64 * share).min(0.2);
                let bound = n as f64 * share + (
                    highest - level(index) - reserve
                ).max(0.0) / step + 1.0;
                prop_assert!(count <= bound + 1e-3, "level {}: {count} > {bound}", level(index));
            }
        }

        #[test]
        fn knots_stay_ordered_for_any_input(
            levels in prop::collection::vec(
                prop_oneof![Just(0.8), 0.0..3.0_f64, 0.0..9.0_f64], 1..400
            ),
        ) {
            let mut correction = Correction::none();
            for &phi in &levels {
                correction.exceed(phi);
                correction.decay(3.0);
                for index in 1..KNOTS {
                    let gap = correction.knot(index) - correction.knot(index - 1);
                    prop_assert!(gap > f64::from(GAP_MIN) - 1e-5, "{gap} below {}", level(index));
                }
            }
        }

        #[test]
        fn apply_is_monotone_and_invert_undoes_it(
            offsets in prop::array::uniform12(-3.0..3.0_f32), phi in 0.0..9.0_f64, step in 0.0..1e-3_f64,
        ) {
            let correction = Correction::from_offsets(offsets);
            prop_assert!(correction.apply(phi) <= correction.apply(phi + step));
            prop_assert!(correction.apply(phi) >= 0.0);
            prop_assert!((correction.invert(correction.apply(phi)) - phi).abs() < 1e-9);
        }
    }
}
