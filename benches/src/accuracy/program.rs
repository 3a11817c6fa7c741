//! The command line, and the steps of a run.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::Parser;
use indicatif::{ProgressBar, ProgressStyle};

use super::asking;
use super::bootstrap::Draws;
use super::detector::Spec;
use super::registry::{ABLATIONS, DETECTORS};
use super::replay::Replay;
use super::report;
use super::study::{Effort, Study};
use super::synthetic;
use super::trace::{self, Hints, Trace, Unit};
use crate::command_line::command_line;

/// Heartbeats of each trace in a quick run.
const QUICK_ROWS: usize = 20_000;
/// Points of each detector's sweep, and crash moments in each trace.
const FULL: (usize, usize) = (48, 5_000);
const QUICK: (usize, usize) = (24, 2_000);

/// Replays heartbeat traces to failure detectors, and reports how often each is wrong and how soon
/// it notices a crash
///
/// Without --traces or --trace, uses nine recorded traces that are built in. Adds synthetic ones
/// unless --trace is given.
///
/// Writes summary.md, four charts (SVG) and every figure (CSV) into --out.
#[derive(Debug, Parser)]
#[command(name = "accuracy", version)]
pub struct Arguments {
    /// Use every *.csv and *.csv.gz file in DIR instead of the traces that are built in; may be
    /// repeated
    #[arg(long, value_name = "DIR")]
    traces: Vec<PathBuf>,

    /// Use this recording; may be repeated. It is a log of `ping -D`, a ping as `tcpdump -tt`
    /// prints it, or a table like those of the `record` example, with columns for sequence number,
    /// send time and arrival time, and any separator. May be gzipped
    #[arg(long, value_name = "FILE")]
    trace: Vec<PathBuf>,

    /// The heartbeat interval of a --trace that has only arrival times, such as 100ms
    #[arg(long, value_name = "TIME", value_parser = interval)]
    interval: Option<Duration>,

    /// The unit of the times in a --trace that does not name one: ns, us, ms or s
    #[arg(long, value_name = "UNIT")]
    unit: Option<Unit>,

    /// Run only these detectors, by name, separated by commas. An unknown name prints the list
    /// [default: all]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    detectors: Vec<String>,

    /// Directory to write the report to
    #[arg(long, value_name = "DIR", default_value = "accuracy-report")]
    out: PathBuf,

    /// The rate of false suspicions that you accept, per heartbeat, from 1e-9 to 0.5. The report
    /// recommends a threshold for it
    #[arg(long, value_name = "RATE", default_value = "1e-3", value_parser = budget)]
    budget: f64,

    /// Seed for all random draws: scenarios, crash moments, confidence intervals. The same seed
    /// gives the same report
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,

    /// Finish faster with less precision: use only the first 20,000 heartbeats of each trace, and
    /// fewer settings
    #[arg(long)]
    quick: bool,

    /// Also run variants of this project's detector with one part changed, to show the effect of
    /// each part
    #[arg(long)]
    ablations: bool,

    /// Instead, compare monitoring strategies: fewer heartbeats, and a probe when one is late.
    /// Writes asking.md
    #[arg(long, conflicts_with_all = ["ablations", "budget"])]
    asking: bool,
}

/// Runs the chosen detectors on the chosen traces, writes the report, and prints its headline.
///
/// # Errors
///
/// A trace cannot be used, a detector is not known, or the report cannot be written.
pub fn run(arguments: &Arguments) -> anyhow::Result<()> {
    let specs = choose(&arguments.detectors, arguments.ablations)?;
    let (grid_points, crashes) = if arguments.quick { QUICK } else { FULL };
    if arguments.asking {
        return compare_asking(arguments, &specs, crashes);
    }
    let replays = traces(arguments)?
        .iter()
        .map(|trace| Replay::new(trace, crashes, arguments.seed))
        .collect::<Result<Vec<_>, _>>()?;
    let effort =
        Effort { budget: arguments.budget, grid_points, draws: Draws::new(arguments.seed) };
    let bar = progress_bar(Study::steps(specs.len(), replays.len()));
    let study = Study::run(&specs, replays, effort, &|| bar.inc(1));
    bar.finish_and_clear();
    let context = report::Context {
        command: command_line("-p benches --bin accuracy", std::env::args().skip(1)),
        seed: arguments.seed,
        quick_rows: arguments.quick.then_some(QUICK_ROWS),
        for_gossip: !(arguments.trace.is_empty() && arguments.traces.is_empty()),
    };
    let files = report::write(&study, &context, &arguments.out)?;
    let summary = arguments.out.join("summary.md");
    let text =
        std::fs::read_to_string(&summary).with_context(|| format!("{}", summary.display()))?;
    // Print only the headline and the advice. The rest is in the file.
    let end = text.find("\n## Calibration").unwrap_or(text.len());
    println!("{}\nWritten to {}: {}", &text[..end], arguments.out.display(), files.join(", "));
    Ok(())
}

/// Compares monitoring strategies at equal traffic and mistake rates, and writes and prints the
/// tables.
fn compare_asking(arguments: &Arguments, specs: &[Spec], crashes: usize) -> anyhow::Result<()> {
    let mut traces = traces(arguments)?;
    let all = traces.len();
    traces.retain(|trace| trace.rows.len() >= asking::ROWS_MIN);
    let short = all - traces.len();
    let own = traces.len();
    if arguments.trace.is_empty() {
        traces.extend(
            [0.001, 0.01, 0.05].map(|loss| asking::local(loss, synthetic::ROWS, arguments.seed)),
        );
    }
    if traces.is_empty() {
        bail!("--asking needs recordings of at least {} heartbeats", asking::ROWS_MIN);
    }
    let ways = asking::compare(specs, &traces, crashes, arguments.seed)?;
    let of = |nature| (0..own).filter(|link| traces[*link].nature == nature).collect::<Vec<_>>();
    let groups = [
        ("Local networks that lose 0.1, 1 and 5 %", (own..traces.len()).collect()),
        ("Recorded links", of(trace::Nature::Recorded)),
        ("Synthetic scenarios", of(trace::Nature::Synthetic)),
    ];
    let mut text = format!(
        "# Asking when a heartbeat is late\n\n`{}`\n\nTimes are from crash to suspicion, in \
         intervals of the recording; datagrams and mistakes are counted for one such interval. \
         Each threshold is the one that keeps the mistakes on its link.\n",
        command_line("-p benches --bin accuracy", std::env::args().skip(1))
    );
    if short > 0 {
        text +=
            &format!("Left out: {short} links with fewer than {} heartbeats.\n", asking::ROWS_MIN);
    }
    for (title, links) in groups.iter().filter(|(_, links)| !links.is_empty()) {
        let many =
            if links.len() == 1 { String::new() } else { format!(" ({} links)", links.len()) };
        text += &format!("\n{}", asking::table(&format!("{title}{many}"), &ways, links));
    }
    let file = arguments.out.join("asking.md");
    std::fs::create_dir_all(&arguments.out)
        .with_context(|| format!("{}", arguments.out.display()))?;
    std::fs::write(&file, &text).with_context(|| format!("{}", file.display()))?;
    println!("{text}\nWritten to {}", file.display());
    Ok(())
}

fn traces(arguments: &Arguments) -> anyhow::Result<Vec<Trace>> {
    let mut traces = Vec::new();
    for directory in &arguments.traces {
        traces.extend(trace::directory(directory)?);
    }
    let hints = Hints { interval: arguments.interval, unit: arguments.unit };
    for file in &arguments.trace {
        let (trace, how) = trace::read(file, &hints)?;
        eprintln!("{}: {how}; {}", file.display(), trace.outline());
        traces.push(trace);
    }
    if traces.is_empty() {
        traces.extend(trace::own());
    }
    // If the user names files, leave out the synthetic scenarios.
    if arguments.trace.is_empty() {
        traces.extend(synthetic::scenarios(arguments.seed));
    }
    if arguments.quick {
        for trace in &mut traces {
            trace.truncate(QUICK_ROWS);
        }
    }
    Ok(traces)
}

fn choose(names: &[String], ablations: bool) -> anyhow::Result<Vec<Spec>> {
    let all = || DETECTORS.iter().chain(ABLATIONS);
    if names.is_empty() {
        let extra = if ablations { ABLATIONS } else { &[] };
        return Ok(DETECTORS.iter().chain(extra).copied().collect());
    }
    let mut chosen: Vec<Spec> = Vec::new();
    for name in names.iter().map(|name| name.trim()) {
        let Some(spec) = all().find(|spec| spec.name == name) else {
            let known: Vec<&str> = all().map(|spec| spec.name).collect();
            bail!("--detectors: no detector is named `{name}`; choose from {}", known.join(","));
        };
        if !chosen.iter().any(|other| other.name == name) {
            chosen.push(*spec);
        }
    }
    if ablations {
        chosen.extend(ABLATIONS);
    }
    Ok(chosen)
}

fn budget(text: &str) -> Result<f64, String> {
    match text.parse::<f64>() {
        Ok(rate) if (1e-9..=0.5).contains(&rate) => Ok(rate),
        _ => Err("give mistakes per gap between 1e-9 and 0.5, such as 1e-4".into()),
    }
}

fn interval(text: &str) -> Result<Duration, String> {
    let year = Duration::from_secs(365 * 86_400);
    match humantime::parse_duration(text) {
        Ok(interval) if (Duration::from_micros(1)..=year).contains(&interval) => Ok(interval),
        _ => Err("give the time between two heartbeats, 1us to 365days, such as 100ms".into()),
    }
}

/// A progress bar on standard error. Invisible if that is not a terminal.
fn progress_bar(steps: u64) -> ProgressBar {
    let bar = ProgressBar::new(steps);
    if let Ok(style) =
        ProgressStyle::with_template("{bar:40} {pos}/{len} detector passes, {elapsed}, {eta} to go")
    {
        bar.set_style(style);
    }
    bar.tick();
    bar
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_are_well_formed() {
        use clap::CommandFactory;
        Arguments::command().debug_assert();
    }

    #[test]
    fn the_error_for_an_unknown_detector_lists_the_known_ones() {
        let error = choose(&["phi".into()], false).unwrap_err().to_string();
        assert!(
            error.starts_with("--detectors: no detector is named `phi`; choose from fixed,chen,"),
            "{error}"
        );
        let chosen = choose(&["normal".into(), " fixed".into(), "normal".into()], false).unwrap();
        assert_eq!(chosen.iter().map(|spec| spec.name).collect::<Vec<_>>(), ["normal", "fixed"]);
    }

    #[test]
    fn budgets_out_of_range_are_refused() {
        assert_eq!(budget("1e-4"), Ok(1e-4));
        for text in ["0", "-1", "1", "nan", "x"] {
            assert!(budget(text).unwrap_err().contains("between 1e-9 and 0.5"), "{text}");
        }
        assert_eq!(interval("100ms"), Ok(Duration::from_millis(100)));
        for text in ["0s", "100", "1ns", "2years", "x"] {
            assert!(interval(text).unwrap_err().contains("such as 100ms"), "{text}");
        }
    }
}
