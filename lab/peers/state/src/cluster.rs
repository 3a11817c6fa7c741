//! Starts the processes of one system, sends them commands, and collects their lines.

use std::io::{BufRead as _, BufReader, Write as _};
use std::net::SocketAddr;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};

use crate::network::{FAR, Far};
use crate::node::addr;

/// What older Linux kernels grant at most unless `net.core.rmem_max` is raised.
const BUFFER_DEFAULT: usize = 212_992;
pub const BUFFER_LARGE: usize = 4 << 20;
const ANSWER_MAX: Duration = Duration::from_secs(30);

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct System {
    pub name: &'static str,
    /// Chitchat's gossip interval in milliseconds, or `None` for gossip.
    pub chitchat: Option<u64>,
    /// The interval of chitchat's newcomers, if it is another.
    pub newcomer: Option<u64>,
    pub socket_buffer: usize,
}

pub const GOSSIP: System =
    System { name: "gossip", chitchat: None, newcomer: None, socket_buffer: BUFFER_LARGE };
pub const SYSTEMS: [System; 6] = [
    GOSSIP,
    System { name: "gossip, default buffers", socket_buffer: BUFFER_DEFAULT, ..GOSSIP },
    System { name: "chitchat, 1 s", chitchat: Some(1000), ..GOSSIP },
    System { name: "chitchat, 500 ms", chitchat: Some(500), ..GOSSIP },
    System { name: "chitchat, 100 ms", chitchat: Some(100), ..GOSSIP },
    // Chitchat visits all keys in each round, so 30 members at 100 ms can use up a small machine.
    // This newcomer makes about as many exchanges as one among such members, which start half of
    // them.
    System {
        name: "chitchat, newcomer at 50 ms",
        chitchat: Some(1000),
        newcomer: Some(50),
        ..GOSSIP
    },
];

/// A line of a node: its first word, its second, and the numbers that follow the first.
pub struct Line {
    pub node: usize,
    pub kind: String,
    pub subject: String,
    pub numbers: Vec<u64>,
}

/// What gossip's nodes have counted.
#[derive(Debug, Clone, Copy)]
pub struct Health {
    pub suspicions: u64,
    pub leases_lost: u64,
    pub least_left_ms: u64,
    pub transfers_failed: u64,
}

/// A cluster name that this program has not used yet.
///
/// All clusters have the same addresses, and the slow link can still deliver a heartbeat of one
/// when the next has started. Under the same name, a voter would then wait for the old cluster
/// instead of bootstrapping.
fn unused_name() -> String {
    static USED: AtomicUsize = AtomicUsize::new(0);
    format!("run{:02}", USED.fetch_add(1, Ordering::Relaxed))
}

/// Dropping it kills the processes.
pub struct Cluster {
    name: String,
    pub system: System,
    /// By index. The first `size` are the members, and later ones are newcomers.
    processes: Vec<Child>,
    pub size: usize,
    keys: usize,
    lines: (Sender<Line>, Receiver<Line>),
    data: tempfile::TempDir,
}

impl Cluster {
    /// Starts `size` nodes, of which `writers` have `keys` keys each, and waits until all have all
    /// of them.
    pub fn start(system: System, size: usize, writers: usize, keys: usize) -> Result<Self> {
        let (name, lines, data) = (unused_name(), channel(), tempfile::tempdir()?);
        let mut cluster =
            Self { name, system, processes: Vec::new(), size, keys: writers * keys, lines, data };
        for index in 0..size {
            let preload = if writers == size { size } else { 0 };
            cluster.spawn(
                Command::new(std::env::current_exe()?),
                addr(index),
                if index < writers { keys } else { 0 },
                preload,
            )?;
        }
        let full = cluster.collect("full", size, Duration::from_secs(240)).len();
        ensure!(
            full == size,
            "only {full} of {size} nodes of {} have got all keys in four minutes",
            system.name
        );
        // Failure detectors need some heartbeats of each neighbour, and chitchat some rounds to
        // know who is live.
        std::thread::sleep(Duration::from_secs(3));
        cluster.health()?;
        Ok(cluster)
    }

    /// Starts a node without keys, and returns its index.
    pub fn add_newcomer(&mut self, far: Option<&Far>) -> Result<usize> {
        let (index, program) = (self.processes.len(), std::env::current_exe()?);
        match far {
            Some(far) => {
                self.spawn(far.command(program), (FAR, addr(index).port()).into(), 0, 0)?
            }
            None => self.spawn(Command::new(program), addr(index), 0, 0)?,
        }
        Ok(index)
    }

    fn spawn(
        &mut self,
        mut command: Command,
        bind: SocketAddr,
        keys: usize,
        preload: usize,
    ) -> Result<()> {
        let node = self.processes.len();
        command
            .args(["node", "--cluster", &self.name, "--bind", &bind.to_string(), "--data"])
            .arg(self.data.path().join(node.to_string()));
        let numbers = [
            ("index", node),
            ("keys", keys),
            ("expect", self.keys),
            ("preload", preload),
            ("socket-buffer", self.system.socket_buffer),
        ];
        command.args(numbers.map(|(name, value)| format!("--{name}={value}")));
        let interval = self.system.newcomer.filter(|_| node >= self.size).or(self.system.chitchat);
        command.args(interval.map(|interval| format!("--chitchat={interval}")));
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let (output, sender) = (process.stdout.take().context("no output")?, self.lines.0.clone());
        self.processes.push(process);
        std::thread::spawn(move || {
            for line in BufReader::new(output).lines().map_while(Result::ok) {
                let word = |at| line.split(' ').nth(at).unwrap_or_default().to_owned();
                let numbers = line.split(' ').filter_map(|word| word.parse().ok()).collect();
                _ = sender.send(Line { node, kind: word(0), subject: word(1), numbers });
            }
        });
        Ok(())
    }

    pub fn tell(&mut self, node: usize, command: &str) -> Result<()> {
        let input = self.processes[node].stdin.as_mut().context("no input")?;
        input
            .write_all(format!("{command}\n").as_bytes())
            .with_context(|| format!("node {node} has ended"))
    }

    /// The share of all keys that a node holds.
    pub fn share_held(&mut self, node: usize) -> Result<f64> {
        self.tell(node, "keys")?;
        let line = self.collect("keys", 1, ANSWER_MAX).pop().context("a node does not answer")?;
        Ok(line.numbers[0] as f64 / self.keys as f64)
    }

    /// Ends a newcomer gracefully.
    pub fn remove(&mut self, node: usize) -> Result<()> {
        self.tell(node, "leave")?;
        self.processes[node].wait()?;
        Ok(())
    }

    /// Up to `count` lines of one kind, as many as arrive in time. Other lines are dropped.
    pub fn collect(&self, kind: &str, count: usize, time: Duration) -> Vec<Line> {
        let until = Instant::now() + time;
        let lines = std::iter::from_fn(|| {
            self.lines.1.recv_timeout(until.checked_duration_since(Instant::now())?).ok()
        });
        lines.filter(|line| line.kind == kind).take(count).collect()
    }

    /// What the members have counted since the last call. `None` for chitchat.
    pub fn health(&mut self) -> Result<Option<Health>> {
        self.health_of(&(0..self.size).collect::<Vec<_>>())
    }

    pub fn health_of(&mut self, nodes: &[usize]) -> Result<Option<Health>> {
        if self.system.chitchat.is_some() {
            return Ok(None);
        }
        nodes.iter().try_for_each(|&node| self.tell(node, "health"))?;
        let lines = self.collect("health", nodes.len(), ANSWER_MAX);
        ensure!(lines.len() == nodes.len(), "a node does not answer");
        let column = |at: usize| lines.iter().map(move |line| line.numbers[at]);
        Ok(Some(Health {
            suspicions: column(0).sum(),
            leases_lost: column(1).sum(),
            least_left_ms: column(2).min().unwrap_or(u64::MAX),
            transfers_failed: column(3).sum(),
        }))
    }

    /// The CPU time of all threads of the members.
    pub fn cpu(&self) -> Result<Duration> {
        let mut nanos = 0;
        for process in &self.processes[..self.size] {
            for task in std::fs::read_dir(format!("/proc/{}/task", process.id()))? {
                let statistics = std::fs::read_to_string(task?.path().join("schedstat"))?;
                nanos += statistics.split(' ').next().unwrap_or_default().parse::<u64>()?;
            }
        }
        Ok(Duration::from_nanos(nanos))
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // A process may have ended already.
        self.processes.iter_mut().for_each(|process| _ = process.kill());
        self.processes.iter_mut().for_each(|process| _ = process.wait());
    }
}
