//! Measures the benefit of probing a peer whose heartbeat is late, instead of waiting for the next
//! one.
//!
//! Each trace is replayed with every heartbeat, and with only every second, fourth or eighth, so
//! that monitoring strategies can be compared at equal traffic. All strategies are allowed the same
//! number of mistakes per unit of time.

mod link;
mod observer;
mod table;

use rayon::prelude::*;

use self::link::Link;
pub use self::link::local;
use self::observer::Observer;
pub use self::table::table;
use super::detector::Spec;
use super::qos::{Detection, Segment};
use super::replay::{Replay, TooFewFresh};
use super::sweep;
use super::trace::{Row, Trace};
use super::tune::Tuning;

/// The thinning factors: one heartbeat in this many is sent.
pub const EVERY: [u64; 4] = [1, 2, 4, 8];
/// The accepted mistakes per interval of the recording.
pub const BUDGETS: [f64; 3] = [1e-2, 1e-3, 1e-4];
/// Shorter traces leave too few heartbeats if only every eighth is sent.
pub const ROWS_MIN: usize = 20_000;
/// Heartbeats that a detector learns from before it is judged.
const WARM_UP: usize = 500;
/// A level is evaluated only if it predicts at least this many mistakes.
const PREDICTED_MIN: f64 = 10.0;

/// The results of one strategy on one link.
#[derive(Debug, Clone, Copy)]
pub struct Watched {
    /// Datagrams per interval of the recording: heartbeats, probes and replies.
    pub datagrams: f64,
    /// For each of the [`BUDGETS`], the mean time from a crash to the suspicion, in intervals of
    /// the recording. `None` if no threshold keeps the budget.
    pub detection: [Option<f64>; BUDGETS.len()],
    /// The ratio of observed to predicted exceedances, for the worst level. `None` if the detector
    /// makes no such claim, or it is unknown.
    pub overconfident: Option<f64>,
}

/// A monitoring strategy, with its results on each link.
#[derive(Debug)]
pub struct Way {
    /// The detector.
    pub label: String,
    /// Whether it sends probes.
    pub asks: bool,
    /// One heartbeat in this many is sent.
    pub every: u64,
    /// Its results, in the order of the links.
    pub links: Vec<Watched>,
}

/// Compares our probing detector with passive detectors, on all traces that are long enough.
///
/// # Errors
///
/// [`TooFewFresh`] if hardly any heartbeats of a trace arrive in their order.
pub fn compare(
    specs: &[Spec],
    traces: &[Trace],
    crashes: usize,
    seed: u64,
) -> Result<Vec<Way>, TooFewFresh> {
    let mut ways = Vec::new();
    for every in EVERY {
        let replay = |trace| {
            let thin = thinned(trace, every);
            Replay::with_warm_up(&thin, WARM_UP, WARM_UP + 100, crashes, seed)
        };
        let replays = traces.par_iter().map(replay).collect::<Result<Vec<_>, _>>()?;
        for spec in specs.iter().filter(|spec| !spec.feedback) {
            let links = replays.par_iter().map(|replay| listen(spec, replay, every)).collect();
            ways.push(Way { label: spec.label.into(), asks: false, every, links });
        }
        let links = traces
            .par_iter()
            .zip(&replays)
            .map(|(trace, replay)| ask(trace, replay, every))
            .collect();
        ways.push(Way { label: "phi-detector (ours)".into(), asks: true, every, links });
    }
    Ok(ways)
}

/// The trace as if only one heartbeat in `every` had been sent.
fn thinned(trace: &Trace, every: u64) -> Trace {
    let first = trace.rows.first().map_or(0, |row| row.seq);
    let sent = trace.rows.iter().filter(|row| (row.seq - first).is_multiple_of(every));
    let rows = sent.map(|row| Row { seq: (row.seq - first) / every, ..*row }).collect();
    let nominal_ns = Some(trace.interval_ns() * every);
    Trace { name: trace.name.clone(), nature: trace.nature, rows, nominal_ns }
}

fn listen(spec: &Spec, replay: &Replay, every: u64) -> Watched {
    let scores = sweep::scores(spec, replay, spec.knob.default);
    let tuning = Tuning::from_scores(replay, &scores);
    let detection = BUDGETS.map(|budget| {
        let knob = tuning.knob(spec, replay, Segment::All, (budget * every as f64).min(1.0))?;
        let tally = sweep::run(spec, replay, &[knob]).pop()?;
        Some(tally.detection_mean() * every as f64)
    });
    let overconfident = spec.ours.then(|| overconfidence(&scores, scores.len())).flatten();
    Watched { datagrams: 1.0 / every as f64, detection, overconfident }
}

fn ask(trace: &Trace, replay: &Replay, every: u64) -> Watched {
    let link = Link::new(trace);
    let run = Observer::new(&link, replay).live();
    let gaps = replay.gaps().len() as f64 * every as f64;
    let mut scores = run.levels;
    let overconfident = overconfidence(&scores, replay.gaps().len());
    scores.sort_unstable_by(|a, b| b.total_cmp(a));
    // Slightly above the score of the first mistake over budget, so that rounding cannot bring that
    // mistake back.
    let thresholds =
        BUDGETS.map(|budget| scores.get((budget * gaps) as usize).map(|level| level + 1e-6));
    let noticed = Observer::new(&link, replay).die(&thresholds);
    let detection = std::array::from_fn(|which| {
        thresholds[which]?;
        let times: Vec<f32> = noticed.iter().map(|times| times[which] as f32).collect();
        Some(Detection::of(&times).mean * every as f64)
    });
    Watched {
        datagrams: 1.0 / every as f64 + run.datagrams as f64 / gaps,
        detection,
        overconfident,
    }
}

/// The worst ratio of observed to predicted exceedances among the levels 1 to 6, for this many
/// heartbeats.
fn overconfidence(levels: &[f64], heartbeats: usize) -> Option<f64> {
    let promised = |level: i32| heartbeats as f64 * 10_f64.powi(-level);
    let exceeded = |level: i32| levels.iter().filter(|phi| **phi > f64::from(level)).count() as f64;
    let judged = (1..=6).filter(|level| promised(*level) >= PREDICTED_MIN);
    judged.map(|level| exceeded(level) / promised(level)).max_by(f64::total_cmp)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accuracy::registry::DETECTORS;

    #[test]
    fn on_a_lossy_link_probing_saves_most_of_the_detection_time_at_equal_traffic() {
        let ours: Vec<Spec> =
            DETECTORS.iter().filter(|spec| spec.name == "ours").copied().collect();
        let ways = compare(&ours, &[local(0.01, 40_000, 1)], 500, 1).unwrap();
        let of = |asks, every| {
            ways.iter().find(|way| way.asks == asks && way.every == every).unwrap().links[0]
        };
        let (listens, asks) = (of(false, 4), of(true, 4));
        assert!(asks.datagrams < 1.1 * listens.datagrams, "{asks:?}");
        let time = |watched: Watched| watched.detection[1].unwrap();
        assert!(time(asks) < 0.6 * time(listens), "{asks:?} {listens:?}");
        assert!(asks.overconfident.unwrap() < 1.25, "{asks:?}");
    }

    #[test]
    fn a_thinned_trace_numbers_its_heartbeats_one_by_one() {
        let thin = thinned(&local(0.5, 100, 1), 8);
        assert!(thin.rows.iter().zip(0..).all(|(row, seq)| row.seq == seq));
        assert_eq!((thin.rows.len(), thin.interval_ns()), (13, 800_000_000));
    }
}
