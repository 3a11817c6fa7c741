//! The child processes of the `fencing` and `leader` demos.

use std::collections::VecDeque;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use fleet::{Fleet, Heard, Printed, interrupt};

use super::say;

/// The timeout for each expected reaction, long enough for a busy machine.
const LIMIT: Duration = Duration::from_secs(20);

/// One child process of this program for each name. Dropping this value kills all of them.
#[derive(Debug)]
pub struct Cast {
    program: PathBuf,
    names: Vec<&'static str>,
    /// The processes, in the order of the names.
    pub fleet: Fleet,
    /// Lines that arrived while the caller was waiting for another process.
    pending: VecDeque<(usize, String)>,
}

impl Cast {
    /// Creates the set without starting any process.
    ///
    /// # Errors
    ///
    /// The path of this executable cannot be determined.
    pub fn new(names: &[&'static str]) -> anyhow::Result<Self> {
        let program =
            std::env::current_exe().context("cannot determine the path of this executable")?;
        let (names, fleet) = (names.to_vec(), Fleet::new(names.len()));
        Ok(Self { program, names, fleet, pending: VecDeque::new() })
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
    /// A process has exited unexpectedly, or a signal has arrived.
    pub fn next(&mut self, until: Instant) -> anyhow::Result<Option<(usize, String)>> {
        if let Some(line) = self.pending.pop_front() {
            return Ok(Some(line));
        }
        self.arrival(until)
    }

    /// Waits until a process prints a line that begins with `beginning`, and returns the rest of
    /// that line.
    ///
    /// # Errors
    ///
    /// The wait times out, a process has exited unexpectedly, or a signal has arrived.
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
        others.append(&mut self.pending);
        self.pending = others;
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
