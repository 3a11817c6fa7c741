//! The hosts of one case: a network namespace and a directory for each, and their processes.

use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use fleet::{Fleet, Heard, Printed, interrupt};
use tempfile::TempDir;

use crate::adversity::network::{Backend, Network};

/// The first hosts are the voters.
pub(super) const VOTERS: usize = 3;
/// Nothing here takes that long.
const WAIT_MAX: Duration = Duration::from_secs(40);

pub(super) struct Site {
    /// First, so that the processes end before their network and their files.
    pub(super) fleet: Fleet,
    pub(super) network: Network,
    dir: TempDir,
}

impl Site {
    pub(super) fn new(hosts: usize, processes: usize) -> anyhow::Result<Self> {
        let dir = tempfile::Builder::new()
            .prefix("adversity-")
            .tempdir()
            .context("cannot make a directory")?;
        Ok(Self {
            fleet: Fleet::new(processes),
            network: Network::new(Backend::Namespaces, hosts, 0)?,
            dir,
        })
    }

    pub(super) fn path(&self, host: usize, extension: &str) -> PathBuf {
        self.dir.path().join(format!("{}.{extension}", name(host)))
    }

    /// The start of a command on a host. `ip netns exec` would hide the control groups.
    pub(super) fn on(&self, host: usize) -> Command {
        let mut command = Command::new("nsenter");
        command.args(
            self.network
                .enter(host)
                .last()
                .map(|namespace| format!("--net=/run/netns/{namespace}")),
        );
        command
    }

    /// The options that `node` and `gossipd run` share.
    pub(super) fn node_options(&self, command: &mut Command, host: usize, lease_s: u64) {
        let list = |of: &dyn Fn(usize) -> String| (0..VOTERS).map(of).collect::<Vec<_>>().join(",");
        command.args([
            "--cluster",
            "failover",
            "--insecure",
            "--name",
            &name(host),
            "--voters",
            &list(&name),
        ]);
        command.args([
            "--bind",
            &self.network.addr(host).to_string(),
            "--lease",
            &format!("{lease_s}s"),
        ]);
        command.args(["--seeds", &list(&|seed| self.network.addr(seed).to_string())]);
        command.arg("--data").arg(self.path(host, "data"));
    }

    /// The time on the clock of [`Heard::at`].
    pub(super) fn now(&self) -> Duration {
        self.fleet.begun().elapsed()
    }

    /// Passes each line of standard output to `done`, with its process and its time, until that
    /// returns true.
    pub(super) fn until(
        &mut self,
        what: &str,
        mut done: impl FnMut(usize, Duration, &str) -> bool,
    ) -> anyhow::Result<()> {
        let (deadline, mut complaint) = (Instant::now() + WAIT_MAX, String::new());
        while let Some(Heard { at, by, what }) =
            self.fleet.hear(deadline.saturating_duration_since(Instant::now()))
        {
            match what {
                Printed::Line(line) if done(by, at, &line) => return Ok(()),
                Printed::Complaint(line) => complaint = line,
                Printed::Line(_) | Printed::End => {}
            }
            if interrupt::happened() || Instant::now() >= deadline {
                break;
            }
        }
        bail!("gave up waiting for {what}; the last line on standard error was: {complaint}")
    }
}

pub(super) fn name(host: usize) -> String {
    format!("n{}", host + 1)
}

/// A pause of 300 to 400 ms, in which a waiter queues up. It varies, so that kills fall on all
/// phases of a heartbeat.
pub(super) fn pause(kill: usize) {
    std::thread::sleep(Duration::from_millis(300 + kill as u64 * 37 % 100));
}
