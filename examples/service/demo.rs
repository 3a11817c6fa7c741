//! A demonstration that checks itself. It starts the ledger and five nodes, and sends requests
//! while it restarts, kills and pauses them.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::process::Command;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use examples::stage::{Checks, say};
use fleet::{Fleet, Heard, Printed, State, free_addrs, interrupt};
use tempfile::TempDir;
use tokio::runtime::Runtime;

use crate::requests;
use crate::scheduler::JOBS;

const NAMES: [&str; 6] = ["n1", "n2", "n3", "n4", "n5", "ledger"];
const NODES: usize = 5;
const VOTERS: usize = 3;
const LEDGER: usize = 5;
/// The timeout for each expected reaction, long enough for a busy machine.
const LIMIT: Duration = Duration::from_secs(30);

pub(crate) fn play() -> anyhow::Result<bool> {
    interrupt::listen()?;
    let mut demo = Demo::new()?;
    say("Five nodes serve requests and run six jobs. n1, n2 and n3 are the voters.");
    demo.start_nodes()?;
    demo.create_ledger()?;
    demo.is_open = true;
    demo.expect_jobs("each job runs once")?;

    demo.restart_all()?;
    demo.crash()?;
    demo.power_cut()?;
    if cfg!(unix) {
        demo.pause(demo.leader.context("there is no leader")?, "the leader")?;
        demo.pause(demo.busiest(), "which has the most jobs")?;
    }
    demo.checks.check("no node has worked on a job that had moved", demo.late_steps == 0);
    let summary = format!("{} of {} requests failed", demo.failures, demo.requests);
    demo.checks.check(&summary, demo.failures == 0);
    Ok(demo.checks.conclude())
}

struct Demo {
    // The processes must end before their directory is removed.
    fleet: Fleet,
    dir: TempDir,
    runtime: Runtime,
    gossip: Vec<SocketAddr>,
    api: Vec<SocketAddr>,
    checks: Checks,
    /// What the nodes have printed: who runs which job, and who has acquired the lease last.
    jobs: BTreeSet<(usize, String)>,
    leader: Option<usize>,
    /// The jobs that have moved away from a paused node, until that stops them, and its steps on
    /// them.
    moved: BTreeSet<(usize, String)>,
    late_steps: usize,
    cluster_id: String,
    /// Whether the client sends requests, and the node that its load balancer avoids.
    is_open: bool,
    avoided: Option<usize>,
    requests: usize,
    failures: usize,
}

/// The stages of the demonstration.
impl Demo {
    fn start_nodes(&mut self) -> anyhow::Result<()> {
        (0..NODES).rev().try_for_each(|node| self.start(node))?;
        (0..NODES).try_for_each(|node| self.wait_for_voters(node))
    }

    fn create_ledger(&mut self) -> anyhow::Result<()> {
        self.cluster_id = self.runtime.block_on(requests::cluster_id(self.api[0]))?;
        let mut create = Command::new(std::env::current_exe()?);
        create.args(["create-ledger", "--cluster-id", &self.cluster_id, "--data"]);
        ensure!(create.arg(self.dir.path().join(NAMES[LEDGER])).status()?.success(), "no ledger");
        self.start(LEDGER)
    }

    fn power_cut(&mut self) -> anyhow::Result<()> {
        say("\n  … Everything is killed and started again. n4 and n5 have no data directory.");
        self.is_open = false;
        (0..NAMES.len()).try_for_each(|process| self.fleet.kill(process))?;
        self.start(LEDGER)?;
        self.start_nodes()?;
        self.expect_jobs("no job is lost")?;
        self.is_open = true;
        Ok(())
    }

    fn restart_all(&mut self) -> anyhow::Result<()> {
        for node in (0..NODES).filter(|_| cfg!(unix)) {
            say(&format!("\n  … {} gets SIGTERM, and is started again.", NAMES[node]));
            self.avoided = Some(node);
            self.fleet.terminate(node)?;
            self.until("the exit", |demo| demo.fleet.state(node) == State::Down)?;
            self.start(node)?;
            self.wait_for_voters(node)?;
            self.expect_jobs("all voters are well, and each job runs once")?;
        }
        Ok(())
    }

    fn crash(&mut self) -> anyhow::Result<()> {
        let node = self.busiest();
        say(&format!(
            "\n  … {} and the ledger are killed, and started again at once.",
            NAMES[node]
        ));
        self.avoided = Some(node);
        self.start(LEDGER)?;
        self.start(node)?;
        self.wait_for_voters(node)?;
        self.expect_jobs("its jobs were reassigned")
    }

    fn pause(&mut self, node: usize, role: &str) -> anyhow::Result<()> {
        say(&format!("\n  … {}, {role}, is paused.", NAMES[node]));
        self.avoided = Some(node);
        self.fleet.pause(node)?;
        self.until("another leader", |demo| demo.leader != Some(node))?;
        self.expect_jobs("another node leads, and the other nodes run all jobs")?;
        say(&format!("\n  … {} resumes.", NAMES[node]));
        self.moved = self.jobs.iter().filter(|(by, _)| *by == node).cloned().collect();
        self.fleet.resume(node)?;
        self.wait_for_voters(node)?;
        self.expect_jobs("it has rejoined, and each job runs once")
    }
}

/// Helpers that the stages share.
impl Demo {
    fn new() -> anyhow::Result<Self> {
        let mut gossip = free_addrs(NODES + NAMES.len())?;
        Ok(Self {
            fleet: Fleet::new(NAMES.len()),
            dir: tempfile::Builder::new().prefix("gossip-service-").tempdir()?,
            runtime: tokio::runtime::Builder::new_current_thread().enable_all().build()?,
            api: gossip.split_off(NODES),
            gossip,
            checks: Checks::default(),
            jobs: BTreeSet::new(),
            leader: None,
            moved: BTreeSet::new(),
            late_steps: 0,
            cluster_id: String::new(),
            is_open: false,
            avoided: None,
            requests: 0,
            failures: 0,
        })
    }

    /// Starts a process, after killing the one that has its name.
    fn start(&mut self, process: usize) -> anyhow::Result<()> {
        let (name, api) = (NAMES[process], self.api[process].to_string());
        let mut command = Command::new(std::env::current_exe()?);
        command.arg("--exit-with-parent");
        if process == LEDGER {
            command.args(["ledger", "--listen", &api, "--cluster-id", &self.cluster_id]);
        } else {
            let seeds = Vec::from_iter(self.gossip.iter().map(SocketAddr::to_string));
            command.args(["node", "--name", name, "--voters", "n1,n2,n3", "--drain-ms", "500"]);
            command.args(["--bind", &seeds[process], "--seeds", &seeds.join(",")]);
            command.args(["--api", &api, "--ledger", &self.api[LEDGER].to_string()]);
        }
        if process < VOTERS || process == LEDGER {
            command.arg("--data").arg(self.dir.path().join(name));
        }
        self.jobs.retain(|(node, _)| *node != process);
        self.fleet.start(process, command)
    }

    fn busiest(&self) -> usize {
        let load = |node: &usize| self.jobs.iter().filter(|(by, _)| by == node).count();
        (0..NODES).max_by_key(load).unwrap_or_default()
    }

    /// The check that a rolling restart needs before it stops the next node.
    fn wait_for_voters(&mut self, node: usize) -> anyhow::Result<()> {
        let is_well = |demo: &Self| demo.runtime.block_on(requests::check(demo.api[node])).is_ok();
        self.until("healthy voters", is_well)
    }

    /// Waits until the nodes that are not paused run each job exactly once.
    fn expect_jobs(&mut self, what: &str) -> anyhow::Result<()> {
        self.until(what, |demo| {
            let running =
                demo.jobs.iter().filter(|(by, _)| demo.fleet.state(*by) == State::Running);
            let mut jobs = Vec::from_iter(running.map(|(_, job)| job.as_str()));
            jobs.sort_unstable();
            jobs == JOBS
        })?;
        say(&format!("  ✓ {what}"));
        Ok(())
    }

    /// Reads the processes' output and sends requests until a condition holds.
    fn until(&mut self, what: &str, holds: impl Fn(&Self) -> bool) -> anyhow::Result<()> {
        let deadline = Instant::now() + LIMIT;
        while !holds(self) {
            interrupt::check()?;
            ensure!(Instant::now() < deadline, "timed out after {LIMIT:?} waiting for: {what}");
            while let Some(heard) = self.fleet.hear(Duration::from_millis(5)) {
                self.note(heard);
            }
            if self.is_open {
                self.send_request();
            }
        }
        Ok(())
    }

    fn note(&mut self, Heard { by, what, .. }: Heard) {
        let line = match what {
            Printed::Line(line) => line,
            // The nodes' logs are long, so only their errors are shown.
            Printed::Complaint(line) if line.to_lowercase().contains("error") => line,
            Printed::Complaint(_) | Printed::End => return,
        };
        if let Some(job) = line.strip_prefix("works on ") {
            self.late_steps += usize::from(self.moved.contains(&(by, job.to_owned())));
            return;
        }
        say(&format!("    {:>6}: {line}", NAMES[by]));
        match line.split_once(' ') {
            Some(("starts", job)) => _ = self.jobs.insert((by, job.to_owned())),
            Some(("stops", job)) => {
                self.jobs.remove(&(by, job.to_owned()));
                self.moved.remove(&(by, job.to_owned()));
            }
            Some(("leads", _)) => self.leader = Some(by),
            _ => {}
        }
    }

    fn send_request(&mut self) {
        let entries = Vec::from_iter((0..NODES).filter(|node| Some(*node) != self.avoided));
        let entry = self.api[entries[self.requests % entries.len()]];
        self.requests += 1;
        let key = format!("key-{}", self.requests);
        if let Err(error) = self.runtime.block_on(requests::get(entry, key)) {
            self.failures += 1;
            say(&format!("    a request failed: {error:#}"));
        }
    }
}
