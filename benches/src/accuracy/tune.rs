//! Finds the smallest knob that keeps the mistakes on a trace within a budget.

use crate::accuracy::detector::Spec;
use crate::accuracy::qos::{Segment, Tally};
use crate::accuracy::replay::Replay;
use crate::accuracy::sweep;

/// How often the interval between two points of the grid is halved, for detectors that need a
/// replay for each setting.
const BISECTIONS: u32 = 6;

/// What is needed to choose a detector's knob for a trace.
#[derive(Debug, Clone)]
pub struct Tuning {
    all: Curve,
    first: Curve,
}

/// How the number of mistakes falls as the knob grows, on some part of a trace.
#[derive(Debug, Clone)]
enum Curve {
    /// The score at each arrival, the highest first. A knob makes as many mistakes as there are
    /// scores above it.
    Scores(Vec<f64>),
    /// The mistakes at each knob of a grid.
    Grid { knobs: Vec<f64>, mistakes: Vec<usize>, gaps: usize },
}

impl Tuning {
    /// From the [scores](sweep::scores) of a detector whose knob does not influence what it learns.
    pub fn from_scores(replay: &Replay, scores: &[f64]) -> Self {
        let first = &scores[..replay.middle_gap - replay.first_gap];
        Self { all: Curve::of_scores(scores), first: Curve::of_scores(first) }
    }

    /// From the [runs](sweep::run) at each knob of a grid, for any detector.
    pub fn from_grid(replay: &Replay, knobs: &[f64], tallies: &[Tally]) -> Self {
        let curve = |segment, gaps| Curve::Grid {
            knobs: knobs.to_vec(),
            mistakes: tallies.iter().map(|tally| tally.mistakes(segment) as usize).collect(),
            gaps,
        };
        let half = replay.middle_gap - replay.first_gap;
        Self { all: curve(Segment::All, replay.gaps().len()), first: curve(Segment::First, half) }
    }

    /// The smallest knob from which on there are at most `budget` mistakes per gap in `segment`, or
    /// `None` if no finite knob achieves that. The second half is never used for tuning, so
    /// [`Segment::Second`] gives the result for the first half.
    pub fn knob(&self, spec: &Spec, replay: &Replay, segment: Segment, budget: f64) -> Option<f64> {
        let (curve, gaps) = match segment {
            Segment::All => (&self.all, replay.gaps().len()),
            Segment::First | Segment::Second => (&self.first, replay.middle_gap - replay.first_gap),
        };
        let within = |knob: f64, allowed: usize| {
            let mut detector = (spec.build)(&replay.link, knob);
            sweep::is_within(&mut *detector, replay, (spec.knob.level)(knob), gaps, allowed)
        };
        curve.knob(budget, within)
    }
}

impl Curve {
    fn of_scores(scores: &[f64]) -> Self {
        let mut sorted = scores.to_vec();
        sorted.sort_unstable_by(|a, b| b.total_cmp(a));
        Curve::Scores(sorted)
    }

    fn knob(&self, budget: f64, within: impl Fn(f64, usize) -> bool) -> Option<f64> {
        match self {
            Curve::Scores(sorted) => {
                let score = *sorted.get(allowed(budget, sorted.len()))?;
                // Slightly higher, so that rounding of the deadline cannot bring the mistake back.
                score.is_finite().then_some(score + 1e-6 * score.abs().max(1e-3))
            }
            Curve::Grid { knobs, mistakes, gaps } => {
                let allowed = allowed(budget, *gaps);
                let Some(last_bad) = mistakes.iter().rposition(|m| *m > allowed) else {
                    return knobs.first().copied();
                };
                let mut bad = knobs[last_bad];
                let mut good = *knobs.get(last_bad + 1)?;
                for _ in 0..BISECTIONS {
                    let middle = (bad * good).sqrt();
                    if within(middle, allowed) { good = middle } else { bad = middle }
                }
                Some(good)
            }
        }
    }
}

/// The number of whole mistakes that a rate allows, rounded down. The small addition keeps the
/// rounding error of the product from losing one.
pub fn allowed(budget: f64, gaps: usize) -> usize {
    (budget * gaps as f64 + 1e-9) as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::baselines::fixed;
    use crate::accuracy::trace::{Nature, Row, Trace};

    /// Ten gaps: eight of 10 ns, then 50 and 30.
    fn replay() -> Replay {
        let arrivals = [0u64, 10, 20, 30, 40, 50, 60, 70, 80, 130, 160];
        let rows = (0..)
            .zip(arrivals)
            .map(|(seq, at)| Row { seq, sent_ns: at, received_ns: Some(at) })
            .collect();
        let trace = Trace { name: "hand".into(), nature: Nature::Recorded, rows, nominal_ns: None };
        Replay::with_warm_up(&trace, 1, 2, 0, 1).unwrap()
    }

    fn from_grid(replay: &Replay, knobs: &[f64]) -> Tuning {
        Tuning::from_grid(replay, knobs, &sweep::run(&fixed::SPEC, replay, knobs))
    }

    #[test]
    fn both_ways_find_the_score_of_the_first_mistake_too_many() {
        let replay = replay();
        let spec = fixed::SPEC;
        let by_scores = Tuning::from_scores(&replay, &sweep::scores(&spec, &replay, 1.0));
        let by_grid = from_grid(&replay, &spec.knob.grid(20));
        for (budget, wanted) in [(0.0, 5.0), (0.1, 3.0), (0.2, 1.0)] {
            let exact = by_scores.knob(&spec, &replay, Segment::All, budget).unwrap();
            assert!((exact / wanted - 1.0).abs() < 1e-5, "{budget}: {exact}");
            let found = by_grid.knob(&spec, &replay, Segment::All, budget).unwrap();
            assert!((found / wanted - 1.0).abs() < 0.01 && found >= wanted, "{budget}: {found}");
        }
        let first = by_scores.knob(&spec, &replay, Segment::First, 0.0).unwrap();
        assert!((first - 1.0).abs() < 1e-5, "the first five gaps are all of one interval");
    }

    #[test]
    fn an_unreachable_budget_gives_no_knob() {
        let replay = replay();
        let spec = fixed::SPEC;
        assert_eq!(from_grid(&replay, &[1.0, 2.0]).knob(&spec, &replay, Segment::All, 0.0), None);
        let endless = Tuning::from_scores(&replay, &[f64::INFINITY; 10]);
        assert_eq!(endless.knob(&spec, &replay, Segment::All, 0.0), None);
        assert_eq!(
            endless.knob(&spec, &replay, Segment::All, 1.0),
            None,
            "every gap may be a mistake: no knob needed"
        );
    }

    #[test]
    fn budgets_are_whole_mistakes() {
        assert_eq!(allowed(1e-3, 1_000), 1);
        assert_eq!(allowed(1e-3, 999), 0);
        assert_eq!(allowed(0.1, 30), 3);
    }
}
