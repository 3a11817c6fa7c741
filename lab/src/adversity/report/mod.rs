//! Writes the report of a run.
//!
//! The input is outcomes, the output is files in one directory: summary.md, claims.csv, figures.csv
//! and verdicts.csv for the run; for each scenario played, its lines (gzip) and a timeline (SVG);
//! and for the scenario `frontier`, a chart that compares the systems. No file contains a path of
//! this machine.

mod csv;
mod figures;
mod frontier;
mod markdown;
mod raw;
mod redraw;
mod timeline;

pub(crate) use redraw::redraw;

use std::fs;
use std::path::Path;

use anyhow::{Context as _, anyhow};

use super::run::{End, Outcome};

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
    redraw::chart(&figures, out)
}

/// Writes a file below the directory `out`, which is created if necessary.
fn write(out: &Path, name: &str, content: &[u8]) -> anyhow::Result<()> {
    let path = out.join(name);
    let advice = || format!("{}; give a directory that can be written with --out", path.display());
    fs::create_dir_all(path.parent().unwrap_or(out)).with_context(advice)?;
    fs::write(&path, content).with_context(advice)
}
