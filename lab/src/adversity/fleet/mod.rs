//! The processes under test: starts them, breaks and restores them, and always cleans them up.
//!
//! The crate `fleet` runs them. What is here knows which program to run ([`System`]) and on which
//! network, gives the nodes disks, clocks and a common storage, and limits their CPU time. It
//! delivers the lines that the processes print, stamped with their arrival time, but does not
//! interpret them. All processes end with this one: they are told to do so (`--exit-with-parent`),
//! and dropping the fleet kills them.

mod bare_loop;
mod build;
mod cgroup;
mod disk;
mod helper;
mod peer;
mod proc_fs;
mod spool;
mod storage;
mod system;
mod wall_clock;

pub(crate) use ::fleet::{Heard, Printed, State, interrupt};
pub(crate) use build::{build_agent, find_gossipd, find_node};
pub(crate) use cgroup::{Cgroup, Throttling};
pub(crate) use disk::Write;
pub(crate) use helper::{Helper, Trouble, parse_helper, run_helper};
pub(crate) use peer::{PEERS, Peer};
pub(crate) use proc_fs::load;
pub(crate) use system::System;
pub(crate) use wall_clock::find_faketime;

use std::ffi::OsString;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, SystemTime};

use anyhow::Context;
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

use super::network::Network;
use super::observe::{Line, parse_write};
use disk::DiskWatch;
use spool::Spool;
use storage::Storage;
use wall_clock::WallClocks;

/// How the nodes of a scenario are started.
#[derive(Debug, Clone)]
pub(crate) struct Launch {
    pub(crate) nodes: usize,
    pub(crate) seeds: Seeds,
    /// Whether our nodes have a data directory even if they do not vote.
    pub(crate) disks: bool,
    /// How many nodes, from the first on, are voters, if the system has verdicts.
    pub(crate) voters: usize,
    /// The nice value, 0 to 19. A higher value means a lower priority.
    pub(crate) nice: u8,
    /// Whether holders of a lease write to a common storage.
    pub(crate) writes: bool,
    /// A node that keeps its state in another directory than usual, and that directory.
    pub(crate) data: Option<(usize, PathBuf)>,
    /// Nodes with a wall clock of their own, which can be stepped.
    pub(crate) own_clocks: Vec<usize>,
    /// Whether our nodes keep a file from which their exit can be reported.
    pub(crate) exit_notices: bool,
    /// How many of our nodes, from the first on, write their lines to a file. The log has those
    /// lines only once the scenario is over.
    pub(crate) spooled: usize,
    /// Whether our nodes print their pool whenever it changes.
    pub(crate) pools: bool,
    /// Further options for our nodes.
    pub(crate) options: &'static [&'static str],
}

/// The nodes through which a starting node joins.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Seeds {
    /// So many nodes, from the first on, whether they run or not.
    First(usize),
    /// So many running nodes with the highest numbers, as service discovery would name them.
    Newest(usize),
}

impl Launch {
    /// The usual way to start nodes.
    pub(crate) fn plain(nodes: usize, seeds: usize, voters: usize) -> Self {
        Self {
            nodes,
            seeds: Seeds::First(seeds),
            disks: true,
            voters,
            nice: 0,
            writes: false,
            data: None,
            own_clocks: Vec::new(),
            exit_notices: false,
            spooled: 0,
            pools: false,
            options: &["--opinions"],
        }
    }
}

/// All processes of a scenario.
#[derive(Debug)]
pub(crate) struct Fleet {
    system: System,
    network: Network,
    launch: Launch,
    processes: ::fleet::Fleet,
    clocks: Option<WallClocks>,
    /// When the processes' fleet was created, by the wall clock, which all processes can read.
    begun_wall: SystemTime,
    storage: Option<Storage>,
    disk: DiskWatch,
    spools: Vec<Spool>,
    /// The program that reports exits.
    gossipd: Option<PathBuf>,
    /// The nodes' data directories, removed when the fleet is dropped.
    data: TempDir,
}

impl Fleet {
    pub(crate) fn new(system: System, network: Network, launch: Launch) -> anyhow::Result<Self> {
        let data = tempfile::Builder::new()
            .prefix("adversity-")
            .tempdir()
            .context("cannot make a directory for the nodes' state")?;
        let clocks = match &launch.own_clocks[..] {
            [] => None,
            nodes => {
                let library = find_faketime().context("libfaketime is not installed")?;
                Some(WallClocks::new(library, data.path(), nodes)?)
            }
        };
        let storage =
            launch.writes.then(|| Storage::serve(data.path().join("storage"))).transpose()?;
        let gossipd = launch.exit_notices.then(find_gossipd).transpose()?;
        let (processes, begun_wall) = (::fleet::Fleet::new(launch.nodes), SystemTime::now());
        let disk = DiskWatch::begin(data.path(), processes.begun());
        let spools = Vec::new();
        Ok(Self {
            system,
            network,
            launch,
            processes,
            clocks,
            begun_wall,
            storage,
            disk,
            spools,
            gossipd,
            data,
        })
    }

    pub(crate) fn elapsed(&self) -> f64 {
        self.processes.begun().elapsed().as_secs_f64()
    }

    pub(crate) fn system(&self) -> &System {
        &self.system
    }

    pub(crate) fn network(&self) -> &Network {
        &self.network
    }

    /// The number of initial voters. These are the first nodes.
    pub(crate) fn voters(&self) -> usize {
        self.launch.voters.min(self.launch.nodes)
    }

    pub(crate) fn launch_mut(&mut self) -> &mut Launch {
        &mut self.launch
    }

    pub(crate) fn in_state(&self, state: State) -> Vec<usize> {
        self.processes.in_state(state)
    }

    pub(crate) fn pid(&self, node: usize) -> Option<u32> {
        self.processes.id(node)
    }

    /// Starts a node that is down.
    pub(crate) fn start(&mut self, node: usize) -> anyhow::Result<()> {
        let seeds: Vec<usize> = match self.launch.seeds {
            Seeds::First(count) => (0..count.min(self.launch.nodes)).collect(),
            Seeds::Newest(count) => {
                self.in_state(State::Running).into_iter().rev().take(count).collect()
            }
        };
        let seeds: Vec<String> = seeds
            .into_iter()
            .filter(|seed| *seed != node)
            .map(|seed| self.network.addr(seed).to_string())
            .collect();
        let mut words = self.network.enter(node);
        if self.launch.nice > 0 {
            words.extend(["nice".into(), "-n".into(), self.launch.nice.to_string()]);
        }
        words.extend(self.clocks.iter().flat_map(|clocks| clocks.enter(node)));
        if self.is_spooled(node) {
            let spool = Spool::new(self.data.path(), self.spools.len(), node);
            words.extend(spool.redirect());
            self.spools.push(spool);
        }
        let data = (self.launch.disks || node < self.voters()).then(|| self.data_of(node));
        words.extend(self.system.command(
            node,
            self.network.addr(node),
            &seeds,
            data.as_deref(),
            self.voters(),
        ));
        if self.system.is_ours() {
            words.extend(self.launch.options.iter().map(|option| (*option).to_owned()));
            words.extend(self.launch.pools.then(|| "--pool".to_owned()));
        }
        if let Some(storage) = &self.storage {
            words.extend(["--write-to".into(), storage.path().to_string_lossy().into_owned()]);
        }
        words.extend(self.launch.exit_notices.then(|| "--release-on-exit".to_owned()));
        self.processes.start(node, command(words))
    }

    /// Whether the lines of a node come from [`read_spools`](Self::read_spools), and not from
    /// [`hear`](Self::hear).
    pub(crate) fn is_spooled(&self, node: usize) -> bool {
        node < self.launch.spooled && self.system.is_ours()
    }

    /// All lines that nodes have written to files: the node, the time by this fleet's clock, and
    /// the text. If there are such files, all nodes are killed first, because they would compete
    /// with the reading for the CPU.
    pub(crate) fn read_spools(&mut self) -> anyhow::Result<Vec<(usize, f64, String)>> {
        if !self.spools.is_empty() {
            self.kill_all(&self.in_state(State::Running))?;
        }
        let mut all = Vec::new();
        for spool in &self.spools {
            all.extend(
                spool.lines(self.begun_wall)?.into_iter().map(|(at, line)| (spool.node, at, line)),
            );
        }
        Ok(all)
    }

    /// Sets the wall clock of a node that has its own to this many seconds ahead of the true time.
    pub(crate) fn step_clock(&mut self, node: usize, ahead_s: i64) -> anyhow::Result<()> {
        self.clocks.as_mut().context("no node has a clock of its own")?.step(node, ahead_s)
    }

    /// All writes of lease holders, in the order of their arrival: the node, the write, its time by
    /// this fleet's clock, and the original text.
    pub(crate) fn written(&self) -> anyhow::Result<Vec<(usize, Line, f64, String)>> {
        let written = self.storage.as_ref().map_or(Vec::new(), Storage::written);
        let write =
            |text: &String| self.write(text).with_context(|| format!("`{text}` is no write"));
        written.iter().map(write).collect()
    }

    /// The slow writes of this program to the disk that the nodes use.
    pub(crate) fn slow_writes(&self) -> Vec<Write> {
        self.disk.slow()
    }

    fn write(&self, text: &str) -> Option<(usize, Line, f64, String)> {
        let (shown, raw) = text.split_once(' ')?;
        let begun = self
            .begun_wall
            .duration_since(SystemTime::UNIX_EPOCH)
            .unwrap_or_default()
            .as_secs_f64();
        let shown = shown.parse::<u64>().ok()? as f64 / 1e6 - begun;
        let ahead = |node| match &self.clocks {
            Some(clocks) => clocks.ahead(node, shown, self.elapsed()),
            None => Some(0),
        };
        let (by, line) = parse_write(raw, self.launch.nodes, ahead)?;
        let Line::Wrote { ahead_s, .. } = line else { return None };
        Some((by, line, shown - ahead_s as f64, raw.to_owned()))
    }

    /// The data directory of a node.
    fn data_of(&self, node: usize) -> PathBuf {
        match &self.launch.data {
            Some((other, dir)) if *other == node => dir.clone(),
            _ => self.data.path().join(format!("n{}", node + 1)),
        }
    }

    /// Removes directories of this machine from a process's output.
    pub(crate) fn without_paths(&self, text: &str) -> String {
        let other = self.launch.data.iter().map(|(_, dir)| dir.as_path());
        let dirs = other.filter_map(|dir| dir.parent()).chain([self.data.path()]);
        dirs.fold(text.to_owned(), |text, dir| text.replace(&*dir.to_string_lossy(), "…"))
    }

    /// Removes the state of a node that is down.
    pub(crate) fn wipe(&mut self, node: usize) -> anyhow::Result<()> {
        std::fs::remove_dir_all(self.data_of(node))
            .with_context(|| format!("cannot wipe n{}", node + 1))
    }

    /// Sends SIGKILL, which also ends a stopped process, and waits until the process has ended.
    pub(crate) fn kill(&mut self, node: usize) -> anyhow::Result<()> {
        self.processes.kill(node)
    }

    /// Kills many nodes as nearly at once as possible.
    pub(crate) fn kill_all(&mut self, nodes: &[usize]) -> anyhow::Result<()> {
        // A process that exits takes the CPU from this one for longer than a process that stops,
        // and waiting for it takes longer still.
        nodes.iter().try_for_each(|&node| self.stop(node))?;
        for pid in nodes.iter().filter_map(|&node| Pid::from_raw(self.pid(node)?.cast_signed())) {
            kill_process(pid, Signal::KILL).context("cannot kill a node")?;
        }
        nodes.iter().try_for_each(|&node| self.kill(node))
    }

    /// Reports the exit of a node that was killed, from its host.
    pub(crate) fn notify_exit(&self, node: usize) -> anyhow::Result<()> {
        let gossipd = self.gossipd.clone().context("the nodes keep no exit files")?;
        let mut notify = Command::new(gossipd);
        let output =
            self.network.run_on(node, notify.arg("notify-exit").arg(self.data_of(node)))?;
        anyhow::ensure!(output.status.success(), "no exit notice was sent: {output:?}");
        Ok(())
    }

    /// Waits until a node that was asked to leave has gone, or kills it.
    pub(crate) fn await_end(&mut self, node: usize, longest: Duration) -> anyhow::Result<()> {
        self.processes.await_end(node, longest)
    }

    pub(crate) fn stop(&mut self, node: usize) -> anyhow::Result<()> {
        self.processes.pause(node).with_context(|| format!("cannot stop n{}", node + 1))
    }

    pub(crate) fn go_on(&mut self, node: usize) -> anyhow::Result<()> {
        self.processes.resume(node).with_context(|| format!("cannot continue n{}", node + 1))
    }

    /// Writes a command to a running node. A node that is down does not get it.
    pub(crate) fn tell(&mut self, node: usize, command: &str) {
        self.processes.tell(node, command);
    }

    /// Reads a process's current usage from outside.
    pub(crate) fn sample(&self, node: usize) -> Option<super::observe::Sample> {
        proc_fs::sample(self.pid(node)?, self.network.counts_apart())
    }

    /// How many datagrams to a node the system has dropped because the node's buffer was full.
    pub(crate) fn dropped(&self, node: usize) -> Option<u64> {
        proc_fs::dropped(self.pid(node)?, self.network.addr(node))
    }

    /// Whether a process is stopped, according to the system.
    pub(crate) fn is_stopped(&self, node: usize) -> bool {
        self.pid(node).is_some_and(proc_fs::is_stopped)
    }

    /// Starts a helper process of this program, on the host of this node if one is given.
    pub(crate) fn helper(&self, at: Option<usize>, helper: &Helper) -> anyhow::Result<Trouble> {
        let enter = at.map_or(Vec::new(), |node| self.network.enter(node));
        Trouble::start(enter, helper)
    }

    /// Starts a bare loop on the host of each of the first nodes, for at most this many seconds.
    pub(crate) fn bare_loops(&self, count: usize, seconds: f64) -> anyhow::Result<Vec<Trouble>> {
        let addrs: Vec<SocketAddr> =
            (0..count).map(|node| self.network.addr_beside(node)).collect();
        let others =
            |own: &SocketAddr| addrs.iter().copied().filter(|other| other != own).collect();
        let bare = |own: &SocketAddr| Helper::Bare { own: *own, others: others(own), seconds };
        addrs.iter().enumerate().map(|(node, own)| self.helper(Some(node), &bare(own))).collect()
    }

    /// Returns the next line, if one arrives within this time.
    pub(crate) fn hear(&mut self, within: Duration) -> Option<Heard> {
        self.processes.hear(within)
    }
}

/// The command that consists of these words, of which there is always one.
fn command<W: Into<OsString>>(words: impl IntoIterator<Item = W>) -> Command {
    let mut words = words.into_iter().map(Into::into);
    let mut command = Command::new(words.next().unwrap_or_default());
    command.args(words);
    command
}
