//! The steps of a run.

mod arguments;
mod input;

use std::io::{self, Write as _};
use std::process::ExitCode;

use anyhow::{Context as _, bail};
use clap::Parser;
use indicatif::{ProgressBar, ProgressStyle};
use rayon::prelude::*;

pub use self::arguments::Arguments;
use self::arguments::QUICK_ROWS;
use self::input::{Input, Source, input, replay};
use super::answer::budget::Budget;
use super::answer::{Advice, Answer, Question};
use super::bootstrap::Draws;
use super::clients;
use super::detector::Spec;
use super::probing;
use super::registry::{self, ABLATIONS, DETECTORS};
use super::replay::Replay;
use super::report::{self, terminal};
use super::study::{BUDGETS, Effort, Study};
use super::synthetic;
use super::trace::{ClientLog, Nature, Trace};
use crate::command_line::{command_line, exit_status};

/// Points of each detector's sweep, and crash moments in each trace.
const FULL: (usize, usize) = (48, 5_000);
const QUICK: (usize, usize) = (24, 2_000);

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
    if arguments.requests {
        return print(&input::requests(arguments)?);
    }
    let specs = choose(&arguments.detectors, arguments.ablations, added)?;
    let (grid_points, crashes) = if arguments.quick { QUICK } else { FULL };
    let (input, read) = input(arguments)?;
    print(&read)?;
    let sources = match input {
        Input::Links(sources) => sources,
        Input::Server(log) => return report_on_server(log, &read, arguments, added),
    };
    if arguments.asking {
        return compare_probing(sources, arguments, &specs, crashes);
    }
    let replays = sources.into_iter().map(|source| replay(source, arguments, crashes));
    let replays = replays.collect::<anyhow::Result<Vec<Replay>>>()?;
    let context = report::Context {
        command: command(added),
        read,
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
    let answers = if let ([replay], true) = (&study.replays[..], context.advice_first) {
        let advice = Advice::new(replay, &question, &study.effort.draws);
        print(&(terminal::measurement(replay, &advice) + &terminal::settings(replay, &advice)))?;
        vec![(0, Answer::new(replay, advice, &study.effort.draws))]
    } else if context.advice_first {
        let answers = answers(&study, &question);
        print(&terminal::recordings(&study.replays, &answers))?;
        answers
    } else {
        let pair = specs.iter().copied().filter(|spec| ["ours", "fixed"].contains(&spec.name));
        compare(&mut study, &Vec::from_iter(pair));
        print(&terminal::lead(&study))?;
        let first = &study.replays[report::example(&study)];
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
        "\nThe curves, all settings and the other detectors are in {}.\n",
        arguments.out.join("report.html").display()
    ))
}

/// Compares a `PeerSet` with fixed timeouts on the log of a server.
fn report_on_server(
    log: ClientLog,
    read: &str,
    arguments: &Arguments,
    added: &[Spec],
) -> anyhow::Result<()> {
    let answer = clients::answer::Answer::new(log, &arguments.question(), arguments.disconnects)?;
    if arguments.quick || arguments.ablations || !arguments.detectors.is_empty() {
        print("--quick, --ablations and --detectors have no effect on the log of a server.\n")?;
    }
    print(&report::clients::terminal(&answer))?;
    report::clients::write(&answer, read, &command(added), &arguments.out)?;
    print(&format!("\nThe curves are in {}.\n", arguments.out.join("report.html").display()))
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
fn compare_probing(
    sources: Vec<Source>,
    arguments: &Arguments,
    specs: &[Spec],
    crashes: usize,
) -> anyhow::Result<()> {
    let mut traces: Vec<Trace> = sources.into_iter().map(|source| source.trace).collect();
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
}
