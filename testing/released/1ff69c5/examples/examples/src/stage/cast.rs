//! The processes that play the roles of `fencing` or `leader`.

use std::collections::VecDeque;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use crate::fleet::{Fleet, Heard, Printed, interrupt};

use super::say;

/// How long each expected reaction may take, generous enough for a busy machine.
const LIMIT: Duration = Duration::from_secs(20);

/// This program, started once more for each name. Dropping the cast kills all of them.
#[derive(Debug)]
pub struct Cast {
    program: PathBuf,
    names: Vec<&'static str>,
    /// The processes, in the order of the names.
    pub fleet: Fleet,
    /// Lines that arrived while somebody else was listened to.
    unheard: VecDeque<(usize, String)>,
}

impl Cast {
    /// A cast of which nobody has started yet.
    ///
    /// # Errors
    ///
    /// The system does not say where this program is.
    pub fn new(names: &[&'static str]) -> anyhow::Result<Self> {
        let program = std::env::current_exe().context("cannot find out where this program is")?;
        let (names, fleet) = (names.to_vec(), Fleet::new(names.len()));
        Ok(Self { program, names, fleet, unheard: VecDeque::new() })
    }

    /// Starts a process with these arguments.
    ///
    /// # Errors
    ///
    /// The program cannot be started.
    pub fn start(&mut self, index: usize, args: &[String]) -> anyhow::Result<()> {
        let mut command = Command::new(&self.program);
        command.args(args);
        self.fleet.start(index, command)
    }

    /// Waits for the next line that any process prints. `None` if there is none in time.
    ///
    /// # Errors
    ///
    /// A process has ended by itself, or a signal has arrived.
    pub fn next(&mut self, until: Instant) -> anyhow::Result<Option<(usize, String)>> {
        if let Some(line) = self.unheard.pop_front() {
            return Ok(Some(line));
        }
        self.arrival(until)
    }

    /// Waits until a process prints a line that begins with `beginning`, and returns the rest of that line.
    ///
    /// # Errors
    ///
    /// It does not come in time, a process has ended by itself, or a signal has arrived.
    pub fn says(&mut self, index: usize, beginning: &str) -> anyhow::Result<String> {
        let (name, until) = (self.names[index], Instant::now() + LIMIT);
        let mut others = VecDeque::new();
        let line = loop {
            match self.next(until)? {
                Some((by, line)) if by != index => others.push_back((by, line)),
                Some((_, line)) if line.starts_with(beginning) => break line,
                Some(_) => {}
                None => bail!("{name} did not print \"{beginning}\" within {LIMIT:?}"),
            }
        };
        others.append(&mut self.unheard);
        self.unheard = others;
        say(&format!("    {name:>8}: {line}"));
        Ok(line[beginning.len()..].trim().to_owned())
    }

    fn arrival(&mut self, until: Instant) -> anyhow::Result<Option<(usize, String)>> {
        loop {
            let heard = self.fleet.hear(until.saturating_duration_since(Instant::now()));
            interrupt::check()?;
            let Some(Heard { by, what, .. }) = heard else { return Ok(None) };
            match what {
                Printed::Line(line) => return Ok(Some((by, line))),
                Printed::Complaint(line) => eprintln!("{}: {line}", self.names[by]),
                Printed::End => bail!("{} has ended unexpectedly", self.names[by]),
            }
        }
    }
}
