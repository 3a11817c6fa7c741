//! The nodes of the cluster: processes of this program that each run a node, as the `node` example
//! does.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::Context;
use fleet::{Fleet, Heard, Printed, State, interrupt};
use tempfile::TempDir;

/// The lease for which all nodes compete.
pub(crate) const LEASE: &str = "lead";
/// How long to wait for the error message of a node that did not start.
const CAUSE_WAIT: Duration = Duration::from_millis(500);

/// The settings that all nodes share.
#[derive(Debug, Clone)]
pub(crate) struct Plan {
    pub(crate) count: usize,
    pub(crate) interval: Duration,
    pub(crate) threshold: f64,
    /// Whether each node also reports the opinions of other observers.
    pub(crate) opinions: bool,
}

impl Plan {
    /// How many nodes vote, the first ones by name: all of a small cluster, three of a larger one.
    pub(crate) fn voters(&self) -> usize {
        if self.count <= 5 { self.count } else { 3 }
    }
}

/// All nodes of the cluster. Dropping them kills their processes.
pub(crate) struct Nodes {
    program: PathBuf,
    /// The subcommand that makes the program run a node. `None` if it needs none.
    role: Option<&'static str>,
    plan: Plan,
    addrs: Vec<SocketAddr>,
    fleet: Fleet,
    /// Whether each node has ever printed an event.
    has_started: Vec<bool>,
    /// The first error of a node that had not.
    start_error: Option<String>,
    /// The deadline of the whole run.
    end: Option<Instant>,
    /// The nodes' data directories, removed when the nodes are dropped.
    data: TempDir,
}

/// The time given with `--seconds` has elapsed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the time limit has been reached")]
pub(crate) struct TimeIsOver;

impl Nodes {
    /// Finds a free address for each node. Starts no node yet.
    pub(crate) fn new(plan: Plan, longest: Option<Duration>) -> anyhow::Result<Self> {
        Ok(Self {
            program: std::env::current_exe()
                .context("cannot determine the path of this executable")?,
            role: Some(crate::NODE),
            addrs: fleet::free_addrs(plan.count)?,
            fleet: Fleet::new(plan.count),
            has_started: vec![false; plan.count],
            start_error: None,
            plan,
            end: longest.and_then(|longest| Instant::now().checked_add(longest)),
            data: tempfile::Builder::new()
                .prefix("gossip-cluster-")
                .tempdir()
                .context("cannot make a directory for the nodes' state")?,
        })
    }

    /// Runs the nodes from another executable.
    #[cfg(all(test, unix))]
    pub(crate) fn of_program(mut self, program: PathBuf) -> Self {
        (self.program, self.role) = (program, None);
        self
    }

    pub(crate) fn len(&self) -> usize {
        self.fleet.len()
    }

    pub(crate) fn plan(&self) -> &Plan {
        &self.plan
    }

    pub(crate) fn name(index: usize) -> String {
        format!("n{}", index + 1)
    }

    /// The time since the cluster was created, which is also the origin of event timestamps.
    pub(crate) fn elapsed(&self) -> Duration {
        self.fleet.begun().elapsed()
    }

    pub(crate) fn state(&self, index: usize) -> State {
        self.fleet.state(index)
    }

    pub(crate) fn in_state(&self, state: State) -> Vec<usize> {
        self.fleet.in_state(state)
    }

    /// Starts a node that is down. All other nodes are its seeds, so that the nodes can start in
    /// any order.
    pub(crate) fn start(&mut self, index: usize) -> anyhow::Result<()> {
        let others = self.addrs.iter().enumerate().filter(|(other, _)| *other != index);
        let seeds: Vec<String> = others.map(|(_, addr)| addr.to_string()).collect();
        let voters: Vec<String> = (0..self.plan.voters()).map(Self::name).collect();
        let name = Self::name(index);
        let mut command = Command::new(&self.program);
        command
            .args(self.role)
            .args(["--cluster", "cluster-example", "--name", &name, "--exit-with-parent"])
            .args(["--bind", &self.addrs[index].to_string()])
            .args(["--seed", &seeds.join(",")])
            .args(["--interval", &format!("{}ms", self.plan.interval.as_millis())])
            .args(["--threshold", &self.plan.threshold.to_string()])
            .args(["--voters", &voters.join(",")])
            .args(["--lead", LEASE])
            .arg("--data")
            .arg(self.data.path().join(&name))
            .args(self.plan.opinions.then_some("--opinions"));
        self.fleet.start(index, command).with_context(|| format!("cannot start {name}"))
    }

    /// Sends SIGKILL, which also ends a paused process.
    pub(crate) fn kill(&mut self, index: usize) -> anyhow::Result<()> {
        self.fleet.kill(index)
    }

    pub(crate) fn pause(&mut self, index: usize) -> anyhow::Result<()> {
        self.fleet.pause(index)
    }

    pub(crate) fn resume(&mut self, index: usize) -> anyhow::Result<()> {
        self.fleet.resume(index)
    }

    /// Sends a command to a node. A paused node reads it once it is resumed. A node that is down
    /// never gets it.
    pub(crate) fn command(&mut self, index: usize, command: &str) {
        self.fleet.tell(index, command);
    }

    /// Cuts the link between two nodes at both ends, or restores it.
    pub(crate) fn cut(&mut self, a: usize, b: usize, cut: bool) {
        let verb = if cut { "cut" } else { "heal" };
        for (from, to) in [(a, b), (b, a)] {
            self.fleet.tell(from, &format!("fault {verb} {}", self.addrs[to]));
        }
    }

    /// Waits for the next output of any node. Returns `None` on timeout.
    ///
    /// Returns an error if a signal has arrived or a node did not start, or [`TimeIsOver`]. The
    /// program must then exit.
    pub(crate) fn hear(&mut self, until: Instant) -> anyhow::Result<Option<Heard>> {
        let soonest = self.end.map_or(until, |end| end.min(until));
        let left = soonest.saturating_duration_since(Instant::now());
        // Honour the deadline even if more output is always waiting.
        let heard = if left.is_zero() { None } else { self.fleet.hear(left) };
        interrupt::check()?;
        if self.end.is_some_and(|end| Instant::now() >= end) {
            return Err(TimeIsOver.into());
        }
        if let Some(heard) = &heard {
            self.check_start(heard)?;
        }
        Ok(heard)
    }

    fn check_start(&mut self, Heard { by, what, .. }: &Heard) -> anyhow::Result<()> {
        match what {
            _ if self.has_started[*by] => {}
            Printed::Line(_) => self.has_started[*by] = true,
            Printed::Complaint(line) => self.note_start_error(line),
            Printed::End => {
                // Another thread reads standard error, so the cause may still be under way.
                let until = Instant::now() + CAUSE_WAIT;
                while self.start_error.is_none() && Instant::now() < until {
                    if let Some(Heard { what: Printed::Complaint(line), .. }) =
                        self.fleet.hear(CAUSE_WAIT)
                    {
                        self.note_start_error(&line);
                    }
                }
                let cause = self.start_error.as_deref().unwrap_or("it ended without a message");
                anyhow::bail!("{} did not start: {cause}", Self::name(*by));
            }
        }
        Ok(())
    }

    fn note_start_error(&mut self, line: &str) {
        if let Some(cause) = line.strip_prefix("error: ") {
            self.start_error.get_or_insert_with(|| cause.to_owned());
        }
    }
}
