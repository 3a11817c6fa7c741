//! The command line, and the steps of a run.

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, bail};
use clap::Parser;
use indicatif::{ProgressBar, ProgressStyle};
use rayon::prelude::*;

use super::answer::budget::Budget;
use super::answer::{Advice, Answer, Question, advice};
use super::bootstrap::Draws;
use super::detector::Spec;
use super::probing;
use super::registry::{self, ABLATIONS, DETECTORS};
use super::replay::Replay;
use super::report::{self, terminal};
use super::study::{BUDGETS, Effort, Study};
use super::synthetic;
use super::trace::{self, Calendar, Hints, Nature, Trace, Unit};
use crate::command_line::{command_line, exit_status};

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
/// Writes report.html, summary.md, four charts (SVG) and every figure (CSV) into --out.
#[derive(Debug, Parser)]
#[command(name = "accuracy", version)]
pub struct Arguments {
    /// Use every *.csv and *.csv.gz file in DIR instead of the traces that are built in; may be
    /// repeated
    #[arg(long, value_name = "DIR")]
    traces: Vec<PathBuf>,

    /// Use this recording; may be repeated. It is a log of ping (best from `LC_ALL=C ping -n -D`,
    /// or on macOS `ping -n --apple-time`) or fping, a ping as `tcpdump -tt` prints it, a table or
    /// one column of round trips, or a table of send and arrival times. May be gzipped
    #[arg(long, value_name = "FILE")]
    trace: Vec<PathBuf>,

    /// How far apart the heartbeats of a --trace were sent, if the file does not show it, such as
    /// 1s. The advice uses it if the file shows about the same
    #[arg(long, value_name = "TIME", value_parser = interval)]
    interval: Option<Duration>,

    /// The unit of the round trips or times in a --trace that does not state it: ns, us, ms or s
    #[arg(long, value_name = "UNIT")]
    unit: Option<Unit>,

    /// Compare only these detectors, by name, separated by commas. A name includes its tuned form.
    /// An unknown name prints the list [default: all]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    detectors: Vec<String>,

    /// Directory to write the report to
    #[arg(long, value_name = "DIR", default_value = "accuracy-report")]
    out: PathBuf,

    /// The rate of false suspicions that you accept: per time, such as 1/hour or 1/day, or per
    /// heartbeat, from 1e-9 to 0.5. The report advises settings for it [default: keep the default
    /// threshold, 5, which stands for 1e-5]
    #[arg(long, value_name = "RATE")]
    budget: Option<Budget>,

    /// The longest timeout of the advised settings, such as 30s [default: for the detector, twice
    /// the longest silence, from 5 to 50 intervals and at least 5s; for a cluster, 5s]
    #[arg(long, value_name = "TIME", value_parser = timeout)]
    timeout_max: Option<Duration>,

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
    #[arg(long, conflicts_with_all = ["ablations", "budget", "timeout_max"])]
    asking: bool,
}

impl Arguments {
    fn question(&self) -> Question {
        Question { budget: self.budget, timeout_max: self.timeout_max, interval: self.interval }
    }
}

/// The whole program `accuracy`, with more detectors beside those of the registry. It takes its
/// options from the command line.
pub fn main_with(added: &[Spec]) -> ExitCode {
    exit_status(run_with(&Arguments::parse(), added).map(|()| true))
}

/// Runs the chosen detectors on the chosen traces, writes the report, and prints its answers.
///
/// # Errors
///
/// A trace cannot be used, a detector is not known, or the report cannot be written.
pub fn run(arguments: &Arguments) -> anyhow::Result<()> {
    run_with(arguments, &[])
}

fn run_with(arguments: &Arguments, added: &[Spec]) -> anyhow::Result<()> {
    let specs = choose(&arguments.detectors, arguments.ablations, added)?;
    let (grid_points, crashes) = if arguments.quick { QUICK } else { FULL };
    if arguments.asking {
        return compare_probing(arguments, &specs, crashes);
    }
    let sources = sources(arguments)?.into_iter();
    let replays = sources.map(|source| replay(source, arguments, crashes));
    let replays = replays.collect::<anyhow::Result<Vec<Replay>>>()?;
    let context = report::Context {
        command: command(added),
        seed: arguments.seed,
        quick_rows: arguments.quick.then_some(QUICK_ROWS),
        advice_first: !arguments.trace.is_empty(),
        added: added.iter().map(|spec| spec.name).collect(),
    };

    let draws = Draws::new(arguments.seed);
    let budget = match arguments.budget {
        Some(Budget::PerHeartbeat(rate)) => rate,
        // A rate per time is another rate per heartbeat on each link, so the tables get no column.
        _ => BUDGETS[0],
    };
    let mut study = Study::new(replays, Effort { budget, grid_points, draws });

    // Each part is printed as soon as it is known, because all detectors together take long.
    if arguments.quick {
        print(&format!(
            "Quick run: only the first {QUICK_ROWS} heartbeats of each trace are used.\n"
        ))?;
    }
    let question = arguments.question();
    let answers = if context.advice_first {
        print_answers(&study, &question)?
    } else {
        let first = &study.replays[report::first_recording(&study, &context)];
        print(&terminal::measurement(first, &Advice::new(first, &question, &study.effort.draws)))?;
        let known: Vec<Spec> = specs.iter().copied().filter(registry::is_known).collect();
        compare(&mut study, &known);
        print(&terminal::known_detectors(&study))?;
        let answers = answers(&study, &question);
        if arguments.budget.is_some() || arguments.timeout_max.is_some() {
            print(&terminal::recordings(&study.replays, &answers))?;
        }
        answers
    };
    compare(&mut study, &specs);
    report::write(&study, &answers, &context, &arguments.out)?;
    if arguments.ablations || !added.is_empty() || !arguments.detectors.is_empty() {
        print(&report::comparison(&study))?;
    }
    print(&format!(
        "\nThe curves and all other detectors are in {}.\n",
        arguments.out.join("report.html").display()
    ))
}

/// Prints the table and the advice for each trace. With `--trace`, all traces are recorded.
fn print_answers(study: &Study, question: &Question) -> anyhow::Result<Vec<(usize, Answer)>> {
    let mut answers = Vec::new();
    for (trace, replay) in study.replays.iter().enumerate() {
        let advice = Advice::new(replay, question, &study.effort.draws);
        print(&(terminal::measurement(replay, &advice) + &terminal::settings(replay, &advice)))?;
        answers.push((trace, Answer::new(replay, advice, &study.effort.draws)));
    }
    Ok(answers)
}

/// The answer for each recorded trace.
fn answers(study: &Study, question: &Question) -> Vec<(usize, Answer)> {
    let draws = &study.effort.draws;
    let answer = |replay| Answer::new(replay, Advice::new(replay, question, draws), draws);
    let recorded =
        study.replays.par_iter().enumerate().filter(|(_, r)| r.nature == Nature::Recorded);
    recorded.map(|(trace, replay)| (trace, answer(replay))).collect()
}

/// Extends the study to `specs`, which include the detectors that it has already.
fn compare(study: &mut Study, specs: &[Spec]) {
    let bar = progress_bar(Study::steps(specs.len() - study.outcomes.len(), study.replays.len()));
    study.extend(specs, &|| bar.inc(1));
    bar.finish_and_clear();
}

/// Writes to standard output. Its reader may have gone, as `head` does; the files are still wanted.
fn print(text: &str) -> anyhow::Result<()> {
    match io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(error).context("cannot write to standard output")
        }
        _ => Ok(()),
    }
}

/// The command that repeats this run. A program with added detectors is in a package of its own.
fn command(added: &[Spec]) -> String {
    let program = if added.is_empty() { "-p benches --bin accuracy" } else { "-p PACKAGE" };
    let arguments = std::env::args_os().skip(1);
    command_line(program, arguments.map(|argument| argument.to_string_lossy().into_owned()))
}

/// Compares monitoring strategies at equal traffic and mistake rates, and writes and prints the
/// tables.
fn compare_probing(arguments: &Arguments, specs: &[Spec], crashes: usize) -> anyhow::Result<()> {
    let mut traces: Vec<Trace> =
        sources(arguments)?.into_iter().map(|source| source.trace).collect();
    let all = traces.len();
    traces.retain(|trace| trace.rows.len() >= probing::ROWS_MIN);
    let short = all - traces.len();
    let own = traces.len();
    if arguments.trace.is_empty() {
        traces.extend(
            [0.001, 0.01, 0.05].map(|loss| probing::local(loss, synthetic::ROWS, arguments.seed)),
        );
    }
    if traces.is_empty() {
        bail!("--asking needs recordings of at least {} heartbeats", probing::ROWS_MIN);
    }
    let ways = probing::compare(specs, &traces, crashes, arguments.seed)?;
    let of = |nature| (0..own).filter(|link| traces[*link].nature == nature).collect::<Vec<_>>();
    let groups = [
        ("Local networks that lose 0.1, 1 and 5 %", (own..traces.len()).collect()),
        ("Recorded links", of(Nature::Recorded)),
        ("Synthetic scenarios", of(Nature::Synthetic)),
    ];
    let mut text = format!(
        "# Asking when a heartbeat is late\n\n`{}`\n\nTimes are from crash to suspicion, in \
         intervals of the recording; datagrams and mistakes are counted for one such interval. \
         Each threshold is the one that keeps the mistakes on its link.\n",
        command(&[])
    );
    if short > 0 {
        text +=
            &format!("Left out: {short} links with fewer than {} heartbeats.\n", probing::ROWS_MIN);
    }
    for (title, links) in groups.iter().filter(|(_, links)| !links.is_empty()) {
        let many =
            if links.len() == 1 { String::new() } else { format!(" ({} links)", links.len()) };
        text += &format!("\n{}", probing::table(&format!("{title}{many}"), &ways, links));
    }
    let file = arguments.out.join("asking.md");
    std::fs::create_dir_all(&arguments.out)
        .with_context(|| format!("{}", arguments.out.display()))?;
    std::fs::write(&file, &text).with_context(|| format!("{}", file.display()))?;
    print(&format!("{text}\nWritten to {}\n", file.display()))
}

/// A trace, and where it is from.
struct Source {
    trace: Trace,
    /// How its file was read, if the user has named it with `--trace`.
    read_as: Option<String>,
    calendar: Option<Calendar>,
    shows_losses: bool,
}

/// Prepares a trace, and checks that it can be judged.
fn replay(source: Source, arguments: &Arguments, crashes: usize) -> anyhow::Result<Replay> {
    let Source { trace, read_as, calendar, shows_losses } = source;
    let prepare = if read_as.is_some() { Replay::of_recording } else { Replay::new };
    let mut replay = prepare(&trace, crashes, arguments.seed)?;
    (replay.read_as, replay.calendar, replay.shows_losses) = (read_as, calendar, shows_losses);
    let name = &replay.name;
    let interval = arguments.question().interval_for(&replay);
    if let Some(max) = arguments.timeout_max.filter(|max| *max <= interval) {
        bail!(
            "--timeout-max {max:?}: {name} has a heartbeat only every {interval:?}; give a longer time"
        );
    }
    if replay.judged_length() < replay.interval() {
        bail!("{name}: nearly all heartbeats arrive within one interval; check the arrival times");
    }
    Ok(replay)
}

/// Reads a recording for each host in the file.
fn read(file: &Path, arguments: &Arguments) -> anyhow::Result<Vec<Source>> {
    let hints = Hints { interval: arguments.interval, unit: arguments.unit };
    let has_namesake =
        arguments.trace.iter().any(|other| other != file && other.file_name() == file.file_name());
    let mut sources = Vec::new();
    for recording in trace::recordings(file, &hints)? {
        let outline = recording.outline();
        let trace::Recording { mut trace, mut how, calendar, shows_losses, .. } = recording;
        if let Some(given) = hints.interval
            && !advice::is_close(given, Duration::from_nanos(trace.interval_ns()))
        {
            how += &format!("; --interval {given:?} is not used, as the file shows another");
        }
        if let Some(folder) = file.parent().and_then(Path::file_name).filter(|_| has_namesake) {
            trace.name = format!("{}/{}", folder.to_string_lossy(), trace.name);
        }
        let line = format!("{}: {how}; {outline}", file.display());
        // The report repeats this, so it does not matter if nobody reads it.
        let _ = writeln!(io::stderr(), "{}", line.replace(char::is_control, "\u{fffd}"));
        sources.push(Source { trace, read_as: Some(how), calendar, shows_losses });
    }
    Ok(sources)
}

fn sources(arguments: &Arguments) -> anyhow::Result<Vec<Source>> {
    let unnamed = |trace| Source { trace, read_as: None, calendar: None, shows_losses: true };
    let mut sources = Vec::new();
    for directory in &arguments.traces {
        sources.extend(trace::directory(directory)?.into_iter().map(unnamed));
    }
    for file in &arguments.trace {
        sources.extend(read(file, arguments)?);
    }
    if sources.is_empty() {
        sources.extend(trace::own().into_iter().map(unnamed));
    }
    // If the user names files, leave out the synthetic scenarios.
    if arguments.trace.is_empty() {
        sources.extend(synthetic::scenarios(arguments.seed).into_iter().map(unnamed));
    }
    if arguments.quick {
        for source in &mut sources {
            source.trace.truncate(QUICK_ROWS);
        }
    }
    Ok(sources)
}

/// The detectors to compare. Those in `added` always are.
fn choose(names: &[String], ablations: bool, added: &[Spec]) -> anyhow::Result<Vec<Spec>> {
    let all = || DETECTORS.iter().chain(ABLATIONS).chain(added);
    for Spec { name, knob, .. } in added {
        if all().filter(|spec| spec.name == *name).count() > 1 {
            bail!("two detectors are named `{name}`; give yours another name");
        }
        if !(knob.min > 0.0 && knob.min < knob.max && knob.max.is_finite()) {
            bail!(
                "the knob of `{name}` ranges from {} to {}; give a rising range of positive \
                 numbers",
                knob.min,
                knob.max
            );
        }
    }
    let mut wanted: Vec<&Spec> = Vec::new();
    for name in names.iter().map(|name| name.trim()) {
        let Some(spec) = all().find(|spec| spec.name == name) else {
            let known: Vec<&str> = all().map(|spec| spec.name).collect();
            bail!("--detectors: no detector is named `{name}`; choose from {}", known.join(","));
        };
        wanted.extend(DETECTORS.iter().filter(|other| registry::shipped_name(other) == name));
        wanted.push(spec);
    }
    if names.is_empty() {
        wanted.extend(DETECTORS);
    }
    if ablations {
        wanted.extend(ABLATIONS);
    }
    let mut chosen: Vec<Spec> = Vec::new();
    for spec in wanted.into_iter().chain(added) {
        if !chosen.iter().any(|other| other.name == spec.name) {
            chosen.push(*spec);
        }
    }
    Ok(chosen)
}

fn interval(text: &str) -> Result<Duration, String> {
    let year = Duration::from_secs(365 * 86_400);
    match humantime::parse_duration(text) {
        Ok(interval) if (Duration::from_micros(1)..=year).contains(&interval) => Ok(interval),
        _ => Err("give the time between two heartbeats, 1us to 365days, such as 100ms".into()),
    }
}

fn timeout(text: &str) -> Result<Duration, String> {
    interval(text).map_err(|_| "give a time from 1us to 365days, such as 30s".into())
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
        let error = choose(&["phi".into()], false, &[]).unwrap_err().to_string();
        assert!(
            error.starts_with("--detectors: no detector is named `phi`; choose from fixed,chen"),
            "{error}"
        );
        let chosen =
            choose(&["normal".into(), " fixed".into(), "normal".into()], false, &[]).unwrap();
        assert_eq!(
            chosen.iter().map(|spec| spec.name).collect::<Vec<_>>(),
            ["normal-tuned", "normal", "fixed"]
        );
    }

    #[test]
    fn an_added_detector_always_runs_and_is_checked() {
        let fixed = DETECTORS[0];
        let mine = Spec { name: "mine", ..fixed };
        let chosen = choose(&["ours".into()], false, &[mine]).unwrap();
        assert_eq!(chosen.iter().map(|spec| spec.name).collect::<Vec<_>>(), ["ours", "mine"]);
        let refusal = |spec| choose(&[], false, &[spec]).unwrap_err().to_string();
        assert!(refusal(fixed).contains("two detectors are named `fixed`"));
        let knob = crate::accuracy::detector::Knob::new("s", 0.0..=1.0, 1.0);
        assert!(refusal(Spec { knob, ..mine }).contains("ranges from 0 to 1"));
    }

    #[test]
    fn intervals_out_of_range_are_refused() {
        assert_eq!(interval("100ms"), Ok(Duration::from_millis(100)));
        for text in ["0s", "100", "1ns", "2years", "x"] {
            assert!(interval(text).unwrap_err().contains("such as 100ms"), "{text}");
        }
    }
}
