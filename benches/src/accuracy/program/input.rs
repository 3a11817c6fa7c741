//! Reads the recordings that the command line names.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail, ensure};
use recordings::readable::printable;

use super::arguments::{Arguments, QUICK_ROWS};
use crate::accuracy::answer::advice;
use crate::accuracy::replay::Replay;
use crate::accuracy::trace::{
    self, Calendar, ClientLog, Loaded, Reading, Recording, Trace, TraceError,
};
use crate::accuracy::{report, synthetic};
use crate::command_line::shell_word;
use crate::number::seconds;

/// A trace, and where it is from.
pub(super) struct Source {
    pub(super) trace: Trace,
    /// How its file was read, if the user has named it with `--trace`.
    read_as: Option<String>,
    calendar: Option<Calendar>,
    shows_losses: bool,
}

/// Prepares a trace, and checks that it can be judged.
pub(super) fn replay(
    source: Source,
    arguments: &Arguments,
    crashes: usize,
) -> anyhow::Result<Replay> {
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

/// What the arguments name.
pub(super) enum Input {
    Links(Vec<Source>),
    Server(ClientLog),
}

/// Prepares the recordings of the hosts in a file.
fn hosts(
    file: &Path,
    recordings: Vec<Recording>,
    arguments: &Arguments,
) -> anyhow::Result<Vec<Source>> {
    let has_namesake =
        arguments.trace.iter().any(|other| other != file && other.file_name() == file.file_name());
    let mut sources = Vec::new();
    for recording in recordings {
        let Recording { mut trace, mut how, file_how, calendar, shows_losses, .. } = recording;
        if file_how.is_some() {
            how = format!("recording of several hosts; {how}");
        }
        if let Some(given) = arguments.interval {
            let found = Duration::from_nanos(trace.interval_ns());
            ensure!(
                advice::is_close(given, found),
                "--interval {given:?}: {} has a heartbeat every {}; leave the option out",
                trace.name,
                seconds(found.as_secs_f64())
            );
        }
        if let Some(folder) = file.parent().and_then(Path::file_name).filter(|_| has_namesake) {
            trace.name = format!("{}/{}", printable(&folder.to_string_lossy()), trace.name);
        }
        sources.push(Source { trace, read_as: Some(how), calendar, shows_losses });
    }
    Ok(sources)
}

/// Says what was read from a file: a line with its name, and indented lines below it.
fn described(file: &Path, how: Option<String>, reading: Reading) -> String {
    let Reading { first_rows, totals, may_be_requests } = reading;
    let name = printable(&file.file_name().unwrap_or_default().to_string_lossy());
    let caution = "The advice is for heartbeats. For the timeout of a request, give --requests.";
    let caution = may_be_requests.then(|| caution.to_owned());
    let lines = first_rows.into_iter().chain([totals]).chain(how).chain(caution);
    format!("Read from {name}:\n{}", String::from_iter(lines.map(|line| format!("  {line}\n"))))
}

fn how(loaded: &Loaded) -> Option<String> {
    match loaded {
        Loaded::Clients(log) => Some(log.how.clone()),
        Loaded::Hosts(all) => all.first().map(|first| {
            first.file_how.clone().unwrap_or_else(|| format!("{}; {}", first.how, first.outline()))
        }),
    }
}

/// For each log of requests, how it was read and its report.
pub(super) fn requests(arguments: &Arguments) -> anyhow::Result<String> {
    let mut parts = Vec::new();
    for file in &arguments.trace {
        let (log, reading) =
            recordings::load_requests(file, &arguments.hints()).map_err(with_command)?;
        let answer = crate::requests::Answer::new(log.requests, log.failed, &arguments.question())
            .with_context(|| printable(&file.to_string_lossy()))?;
        parts.push(described(file, Some(log.how), reading) + &report::requests::terminal(&answer));
    }
    Ok(parts.join("\n"))
}

/// Adds to a refusal the command with which the file can be read.
fn with_command(error: TraceError) -> anyhow::Error {
    let Some(options) = error.options() else { return error.into() };
    anyhow!("{error}.\nComplete this command, and run it:\n  {}", command_with(&options))
}

/// The command of this run, with `options` in place of those that have the same names.
fn command_with(options: &str) -> String {
    let names = Vec::from_iter(options.split(' ').filter(|word| word.starts_with("--")));
    let mut words = std::env::args_os().map(|word| word.to_string_lossy().into_owned());
    let mut command = Vec::new();
    while let Some(word) = words.next() {
        if names.contains(&word.as_str()) {
            words.next();
        } else if !word.split_once('=').is_some_and(|(name, _)| names.contains(&name)) {
            command.push(shell_word(&word));
        }
    }
    format!("{} {options}", command.join(" "))
}

/// Returns what the arguments name, and a description of each file that `--trace` names.
pub(super) fn input(arguments: &Arguments) -> anyhow::Result<(Input, String)> {
    let mut read = String::new();
    let unnamed = |trace| Source { trace, read_as: None, calendar: None, shows_losses: true };
    let mut sources = Vec::new();
    for directory in &arguments.traces {
        sources.extend(trace::directory(directory)?.into_iter().map(unnamed));
    }
    for file in &arguments.trace {
        let (loaded, reading) = trace::load(file, &arguments.hints()).map_err(with_command)?;
        read += &described(file, how(&loaded), reading);
        match loaded {
            Loaded::Hosts(recordings) => sources.extend(hosts(file, recordings, arguments)?),
            Loaded::Clients(_)
                if arguments.trace.len() + arguments.traces.len() > 1 || arguments.asking =>
            {
                bail!(
                    "{} is the log of a server with many clients, which gets a report of its own; give it \
                 without other recordings and without --asking",
                    printable(&file.to_string_lossy())
                )
            }
            Loaded::Clients(log) => return Ok((Input::Server(log), read)),
        }
    }
    ensure!(
        arguments.timeout_min.is_none(),
        "--timeout-min is for the log of a server, and these are separate links; leave it out"
    );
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
    Ok((Input::Links(sources), read))
}
