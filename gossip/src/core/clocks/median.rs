//! Bounds on the median of the voters' clocks, of which some are bounded, some unknown, and one may
//! be this node's own.

use crate::core::clock_estimation::offset::ClockOffset;
use crate::core::types::view::VOTERS_MAX;

/// The bounds of an unknown clock: negative and positive infinity.
const NEG_INFINITY: i64 = i64::MIN;
const INFINITY: i64 = i64::MAX;

/// Bounds on the median as a function of this node's clock: its reading clamped to `least` (lower
/// bound) and to `most` (upper bound).
///
/// That clock is read at the time of use, so a recent step is accounted for. On a non-voter, both
/// ends of each range are equal.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Middle {
    least: (i64, i64),
    most: (i64, i64),
}

impl Middle {
    /// Nothing is known.
    pub(super) const UNKNOWN: Self =
        Self { least: (NEG_INFINITY, NEG_INFINITY), most: (INFINITY, INFINITY) };

    /// The median of the other voters' clocks, and of this node's own if it `votes`. For an even
    /// count, it is the lower median.
    pub(super) fn of(others: impl Iterator<Item = Option<ClockOffset>>, votes: bool) -> Self {
        // The median grows with each clock, so the medians of the lower and of the upper bounds
        // enclose it.
        let mut least = [NEG_INFINITY; VOTERS_MAX];
        let mut most = [INFINITY; VOTERS_MAX];
        let mut count = 0;
        for (at, ahead) in others.take(VOTERS_MAX).enumerate() {
            if let Some(ahead) = ahead {
                least[at] = ahead.at_least;
                most[at] = ahead.at_most;
            }
            count = at + 1;
        }
        if count == 0 && !votes {
            return Self::UNKNOWN;
        }
        Self { least: range(&mut least[..count], votes), most: range(&mut most[..count], votes) }
    }

    /// Bounds that a neighbour has relayed.
    pub(super) fn relayed(ahead: ClockOffset) -> Self {
        Self { least: (ahead.at_least, ahead.at_least), most: (ahead.at_most, ahead.at_most) }
    }

    /// The bounds, given this node's `own` clock and a drift of the others of up to `by`. `None`
    /// unless a majority is known.
    pub(super) fn with(self, own: Option<ClockOffset>, by: i64) -> Option<ClockOffset> {
        let own = own.unwrap_or(ClockOffset { at_least: NEG_INFINITY, at_most: INFINITY });
        let Self { least, most } = self;
        let at_least = own.at_least.clamp(moved(least.0, -by), moved(least.1, -by));
        let at_most = own.at_most.clamp(moved(most.0, by), moved(most.1, by));
        (at_least != NEG_INFINITY && at_most != INFINITY)
            .then_some(ClockOffset { at_least, at_most })
    }
}

/// Moves a bound. An infinite one stays infinite.
fn moved(bound: i64, by: i64) -> i64 {
    match bound {
        NEG_INFINITY | INFINITY => bound,
        _ => bound.saturating_add(by),
    }
}

/// The range in which the median lies, for any value of one more clock if `one_more` is set. There
/// must be at least one clock.
fn range(others: &mut [i64], one_more: bool) -> (i64, i64) {
    others.sort_unstable();
    let count = others.len() + usize::from(one_more);
    let middle = (count - 1) / 2;
    let upper = others.get(middle).copied().unwrap_or(INFINITY);
    if !one_more {
        return (upper, upper);
    }
    // The additional clock is the median if it lies between these two. Otherwise the nearer of them
    // is.
    let lower = if middle == 0 { NEG_INFINITY } else { others[middle - 1] };
    (lower, upper)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::context::rng::Rng;

    /// The lower median of all clocks, by sorting them.
    fn median(mut clocks: Vec<i64>) -> i64 {
        clocks.sort_unstable();
        clocks[(clocks.len() - 1) / 2]
    }

    /// What one observer knows of each clock: bounds that contain the true value, or nothing.
    fn observed(
        rng: &mut Rng,
        clocks: &[i64],
        own: Option<usize>,
        heard: f64,
    ) -> (Middle, Option<ClockOffset>) {
        let mut bounds = |clock: i64| ClockOffset {
            at_least: clock - (rng.unit() * 50.0) as i64,
            at_most: clock + (rng.unit() * 50.0) as i64,
        };
        let bounds: Vec<ClockOffset> = clocks.iter().map(|&clock| bounds(clock)).collect();
        let others = (0..clocks.len()).filter(|&at| Some(at) != own);
        let others =
            others.map(|at| (rng.unit() < heard).then_some(bounds[at])).collect::<Vec<_>>();
        let known = own.map(|own| ClockOffset { at_least: clocks[own], at_most: clocks[own] });
        (Middle::of(others.into_iter(), own.is_some()), known)
    }

    /// Some clocks are arbitrarily wrong, and some unknown. All observers' bounds contain the
    /// median, so any two overlap.
    #[test]
    fn the_median_is_always_inside() {
        let (mut rng, mut known, mut unknown) = (Rng::new(1), 0, 0);
        for _ in 0..20_000 {
            let voters = 1 + (rng.unit() * VOTERS_MAX as f64) as usize;
            let mut clocks: Vec<i64> = (0..voters).map(|_| (rng.unit() * 100.0) as i64).collect();
            if rng.unit() < 0.5 {
                clocks[0] = if rng.unit() < 0.5 { -1_000_000 } else { 1_000_000 };
            }
            let truth = median(clocks.clone());
            for own in [None, Some(0), Some(voters - 1)] {
                let heard = [1.0, 0.85, 0.5][(rng.unit() * 3.0) as usize];
                let (middle, reading) = observed(&mut rng, &clocks, own, heard);
                match middle.with(reading, 0) {
                    Some(ahead) => {
                        assert!(
                            ahead.at_least <= truth && truth <= ahead.at_most,
                            "{clocks:?}: {ahead:?}"
                        );
                        known += 1;
                    }
                    None => unknown += 1,
                }
            }
        }
        assert!(known > 20_000 && unknown > 5_000, "{known} {unknown}");
    }

    /// Without a majority, the bounds could be those of a single wrong clock.
    #[test]
    fn there_is_a_median_exactly_if_a_majority_is_known() {
        let known = |clock| Some(ClockOffset { at_least: clock, at_most: clock });
        for voters in 1..=VOTERS_MAX {
            for heard in 0..=voters {
                let clocks = (0..voters).map(|at| if at < heard { known(7) } else { None });
                assert_eq!(Middle::of(clocks, false).with(None, 0).is_some(), heard > voters / 2);
                let others = (1..voters).map(|at| if at < heard { known(7) } else { None });
                let with_own = Middle::of(others, true).with(known(7), 0);
                assert_eq!(with_own.is_some(), heard.max(1) > voters / 2, "{heard} of {voters}");
            }
        }
        assert_eq!(
            Middle::of(std::iter::empty(), false).with(known(7), 0),
            None,
            "there are no voters"
        );
        assert_eq!(Middle::UNKNOWN.with(known(7), 0), None);
    }

    /// If one of five clocks is wrong by a year, the median moves by less than the spread of the
    /// others.
    #[test]
    fn one_wrong_clock_moves_the_median_no_further_than_the_next() {
        let at = |clocks: [i64; 5]| {
            let clocks = clocks.map(|clock| Some(ClockOffset { at_least: clock, at_most: clock }));
            Middle::of(clocks.into_iter(), false).with(None, 0).expect("all are known").at_least
        };
        let year = 365 * 86_400 * 1_000_000;
        assert_eq!(at([0, 10, 20, 30, 40]), 20);
        assert_eq!(at([0, 10, 20 + year, 30, 40]), 30);
        assert_eq!(at([0, 10, 20, 30, 40 - year]), 10);
    }
}
