//! Writes the report of a run.
//!
//! The input is outcomes, the output is files in one directory: summary.md, claims.csv, figures.csv
//! and verdicts.csv for the run; for each scenario played, its lines (gzip) and a timeline (SVG);
//! and for each scenario that several systems have played, a chart that compares them. No file
//! contains a path of this machine.

mod beside;
mod csv;
mod figures;
mod frontier;
mod markdown;
mod raw;
mod redraw;
mod timeline;
mod traffic;

pub(crate) use redraw::redraw;

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::anyhow;

use super::observe::Traffic;
use super::run::{End, Outcome};
use crate::out::write;

/// What the reader must know about the run beyond its outcomes.
#[derive(Debug, Clone)]
pub(crate) struct Context {
    /// The command line, as typed, without machine paths.
    pub(crate) command: String,
    pub(crate) seed: u64,
    /// The kinds of network that were used.
    pub(crate) network: String,
}

/// Up to this many nodes, timelines have a row for each pair. With more, they have one for each
/// node.
const PAIRS_MAX: usize = 6;

/// Writes the files about one outcome.
pub(crate) fn details(outcome: &Outcome, out: &Path) -> anyhow::Result<()> {
    let End::Played { log, .. } = &outcome.end else { return Ok(()) };
    let name = outcome.file_name();
    write(out, &format!("raw/{name}.jsonl.gz"), &raw::packed(log)?)?;
    let title = format!("{}: {}", outcome.scenario.name, outcome.system);
    let svg = timeline::draw(log, &title, outcome.scenario.about, log.nodes <= PAIRS_MAX)
        .map_err(|error| anyhow!("drawing {name}.svg: {error}"))?;
    write(out, &format!("{name}.svg"), svg.as_bytes())
}

/// Writes the files about all outcomes together.
pub(crate) fn summary(outcomes: &[Outcome], context: &Context, out: &Path) -> anyhow::Result<()> {
    write(out, "summary.md", markdown::summary(outcomes, context).as_bytes())?;
    write(out, "claims.csv", &csv::claims(outcomes))?;
    write(out, "verdicts.csv", &csv::verdicts(outcomes))?;
    let figures = csv::figures(outcomes);
    write(out, "figures.csv", &figures)?;
    traffic_charts(outcomes, out)?;
    redraw::charts(&figures, out)
}

/// Draws the first repetition of each scenario that has watched the traffic around a failure.
fn traffic_charts(outcomes: &[Outcome], out: &Path) -> anyhow::Result<()> {
    let mut scenarios: BTreeMap<&str, Vec<_>> = BTreeMap::new();
    for outcome in outcomes.iter().filter(|outcome| outcome.repeat == 1) {
        if let End::Played { log, .. } = &outcome.end
            && let Some(traffic) = Traffic::of(log)
        {
            let system = (outcome.system.as_str(), outcome.ours, traffic);
            scenarios.entry(outcome.scenario.name).or_default().push(system);
        }
    }
    for (name, systems) in scenarios {
        let svg =
            traffic::draw(name, &systems).map_err(|error| anyhow!("drawing {name}: {error}"))?;
        write(out, &format!("{name}.traffic.svg"), svg.as_bytes())?;
    }
    Ok(())
}
