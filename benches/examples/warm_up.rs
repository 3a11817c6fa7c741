//! Measures how well a new detector is calibrated during its first 1,000 heartbeats.
//!
//!     cargo run --release -p benches --example warm_up [DIR]
//!
//! It uses the traces in `DIR`, or else the built-in recordings, and the synthetic scenarios.

use benches::accuracy::detector::Heartbeat;
use benches::accuracy::replay::Replay;
use benches::accuracy::synthetic;
use benches::accuracy::trace::{self, Trace};
use phi_detector::{Config, PhiDetector};
use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

/// How many heartbeats a detector counts as new for, after the one that starts it.
const FIRST_HEARTBEATS: usize = 1_000;

/// Heartbeats between the starts of two detectors. The runs overlap, so that each late heartbeat
/// meets ten detectors of different ages.
const START_EVERY: usize = 100;

/// How many times each synthetic scenario is drawn.
const SEEDS: u64 = 10;

const THRESHOLDS: [f64; 4] = [2.0, 3.0, 4.0, 5.0];

fn main() -> anyhow::Result<()> {
    let recorded = match std::env::args_os().nth(1) {
        Some(directory) => trace::directory(Path::new(&directory))?,
        None => trace::own(),
    };
    let synthetic: Vec<Trace> = (1..=SEEDS).flat_map(synthetic::scenarios).collect();
    report("recorded", &recorded)?;
    report("synthetic", &synthetic)
}

/// The false suspicions at one threshold, over all traces.
#[derive(Debug, Default)]
struct Mistakes {
    /// Of the new detectors.
    new: usize,
    /// How many different heartbeats caused those, in each trace.
    events_by_trace: Vec<usize>,
    /// Of one detector per trace, after its first heartbeats.
    later: usize,
}

/// Prints a table of the mistakes on `traces`, relative to those that each threshold predicts.
fn report(kind: &str, traces: &[Trace]) -> anyhow::Result<()> {
    let mut mistakes = THRESHOLDS.map(|_| Mistakes::default());
    let (mut detectors, mut later_heartbeats) = (0, 0);
    for trace in traces {
        let arrivals = Replay::new(trace, 1, 0)?.arrivals;
        let config = Config::unbounded(Duration::from_nanos(trace.interval_ns()));
        let mut events = THRESHOLDS.map(|_| BTreeSet::new());
        for run in arrivals.windows(FIRST_HEARTBEATS + 1).step_by(START_EVERY) {
            detectors += 1;
            for (heartbeat, level) in run.iter().zip(levels(config, run)?) {
                for index in reached(level) {
                    mistakes[index].new += 1;
                    events[index].insert(heartbeat.seq);
                }
            }
        }
        for (mistakes, events) in mistakes.iter_mut().zip(events) {
            mistakes.events_by_trace.push(events.len());
        }
        for level in levels(config, &arrivals)?.into_iter().skip(FIRST_HEARTBEATS + 1) {
            later_heartbeats += 1;
            for index in reached(level) {
                mistakes[index].later += 1;
            }
        }
    }

    let mut out = io::stdout().lock();
    writeln!(out, "## {} {kind} traces, {detectors} new detectors\n", traces.len())?;
    writeln!(
        out,
        "| threshold | mistakes | predicted | ratio | different heartbeats | traces with any \
         | most in one trace | later: mistakes | later: ratio |\n|{}",
        " --- |".repeat(9)
    )?;
    for (threshold, Mistakes { new, events_by_trace, later }) in THRESHOLDS.iter().zip(mistakes) {
        let share = 10_f64.powf(-threshold);
        let predicted = (detectors * FIRST_HEARTBEATS) as f64 * share;
        writeln!(
            out,
            "| {threshold} | {new} | {predicted:.0} | {:.2} | {} | {} | {} | {later} | {:.2} |",
            new as f64 / predicted,
            events_by_trace.iter().sum::<usize>(),
            events_by_trace.iter().filter(|&&events| events > 0).count(),
            events_by_trace.iter().max().unwrap_or(&0),
            later as f64 / (f64::from(later_heartbeats) * share),
        )?;
    }
    Ok(writeln!(out)?)
}

/// The level at which each heartbeat arrives at a detector that starts with the first.
fn levels(config: Config, arrivals: &[Heartbeat]) -> anyhow::Result<Vec<f64>> {
    let mut detector = PhiDetector::new(config)?;
    let mut levels = Vec::with_capacity(arrivals.len());
    for heartbeat in arrivals {
        let now = Duration::from_nanos(heartbeat.received_ns);
        levels.push(detector.phi(now));
        detector.heartbeat(heartbeat.seq, now);
    }
    Ok(levels)
}

/// The indices of the thresholds that `level` reaches.
fn reached(level: f64) -> impl Iterator<Item = usize> {
    (0..THRESHOLDS.len()).filter(move |&index| level >= THRESHOLDS[index])
}
