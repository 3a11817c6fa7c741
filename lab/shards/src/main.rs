//! Measures `gossip-shards` with twenty real processes and 4,096 shards.
//!
//!     cargo run --release --manifest-path lab/Cargo.toml --bin shards
//!
//! A *pause* runs from the old owner's last work on a shard to the new owner's first. For a process
//! that is frozen or killed, the last work is taken to be at the signal. A frozen process is as
//! silent as a crashed host.

mod participant;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::process::Command;
use std::time::{Duration, Instant};
use std::{env, fs};

use anyhow::{Result, bail, ensure};
use fleet::{Fleet, Printed};
use tempfile::TempDir;

use self::participant::now;

const SHARDS: usize = 4096;
const NODES: usize = 20;
const VOTERS: [&str; 3] = ["n0", "n1", "n2"];
const ROUNDS: usize = 5;
/// The cluster has settled once no process has printed for this long.
const QUIET: Duration = Duration::from_millis(700);
const PATIENCE: Duration = Duration::from_mins(1);

struct Cluster {
    fleet: Fleet,
    addrs: Vec<SocketAddr>,
    disks: TempDir,
    /// The process that works on each shard, and when the last one has stopped.
    owners: BTreeMap<usize, usize>,
    last_work: BTreeMap<usize, (usize, f64)>,
    /// Since they were last taken: the pauses of shards that have moved, and how often a shard has
    /// paused without moving.
    pauses: Vec<f64>,
    needless_pauses: usize,
    /// When the single lease was last granted.
    single: Option<f64>,
    /// The highest share of any settled cluster, relative to the mean.
    busiest: f64,
}

fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    if !arguments.is_empty() {
        return participant::run(&arguments);
    }
    fleet::interrupt::listen()?;
    let mut cluster = Cluster::start()?;
    for round in 0..ROUNDS {
        cluster.fail(3 + round, "silent host", Fleet::pause)?;
        cluster.fail(10 + round, "killed, exit notice", Fleet::kill)?;
    }
    cluster.needless_pauses = 0;
    let (mut drains, mut joins) = (Vec::new(), Vec::new());
    // A rolling update of all that do not vote. The voters' shards move in the same way.
    for place in VOTERS.len()..NODES {
        cluster.fleet.tell(place, "drain");
        cluster.settle(NODES - 1)?;
        drains.append(&mut cluster.pauses);
        cluster.fleet.await_end(place, PATIENCE)?;
        cluster.launch(place)?;
        cluster.settle(NODES)?;
        joins.append(&mut cluster.pauses);
    }
    let all = [&drains[..], &joins].concat();
    for (name, pauses) in [("drain", drains), ("join", joins), ("rolling update", all)] {
        println!("{name}: {}", describe(pauses));
    }
    println!("pauses of shards that did not move: {}", cluster.needless_pauses);
    println!("busiest node: {:.3} times the mean", cluster.busiest);
    cluster.fleet.tell(5, "acquire");
    cluster.fleet.tell(5, "time");
    cluster.settle(NODES)?;
    println!("load average: {}", fs::read_to_string("/proc/loadavg").unwrap_or_default().trim());
    Ok(())
}

fn describe(mut pauses: Vec<f64>) -> String {
    pauses.sort_by(f64::total_cmp);
    let [median, longest] =
        [pauses.get(pauses.len() / 2), pauses.last()].map(|it| it.unwrap_or(&f64::NAN));
    format!("{} shards, median {median:.3} s, longest {longest:.3} s", pauses.len())
}

impl Cluster {
    fn start() -> Result<Self> {
        let mut cluster = Self {
            fleet: Fleet::new(NODES),
            addrs: fleet::free_addrs(NODES)?,
            disks: tempfile::tempdir()?,
            owners: BTreeMap::new(),
            last_work: BTreeMap::new(),
            pauses: Vec::new(),
            needless_pauses: 0,
            single: None,
            busiest: 0.0,
        };
        (0..NODES).try_for_each(|place| cluster.launch(place))?;
        cluster.settle(NODES)?;
        Ok(cluster)
    }

    fn launch(&mut self, place: usize) -> Result<()> {
        let (mut command, name) = (Command::new(env::current_exe()?), format!("n{place}"));
        command.arg(&name).arg(self.disks.path().join(&name));
        command.args([self.addrs[place], self.addrs[0]].map(|addr| addr.to_string()));
        self.fleet.start(place, command)
    }

    /// Fails a process that also holds a single lease, for which another waits. Then replaces it.
    fn fail(
        &mut self,
        victim: usize,
        name: &str,
        fail: fn(&mut Fleet, usize) -> Result<()>,
    ) -> Result<()> {
        for place in [victim, NODES - 1] {
            self.fleet.tell(place, "acquire");
            self.settle(NODES)?;
        }
        (self.single, self.pauses) = (None, Vec::new());
        let failed = now();
        fail(&mut self.fleet, victim)?;
        // This sends nothing about a process that still exists.
        for file in gossip::exit::files(self.disks.path().join(format!("n{victim}")))? {
            gossip::exit::notify(file)?;
        }
        for (shard, _) in self.owners.extract_if(.., |_, owner| *owner == victim) {
            self.last_work.insert(shard, (victim, failed));
        }
        self.settle(NODES - 1)?;
        let Some(single) = self.single else { bail!("the single lease has not passed on") };
        let pauses = describe(std::mem::take(&mut self.pauses));
        println!("{name}: {pauses}; a single lease {:.3} s", single - failed);

        self.fleet.tell(NODES - 1, "release");
        self.launch(victim)?;
        self.settle(NODES)?;
        self.pauses.clear();
        Ok(())
    }

    /// Reads the processes' lines until so many of them serve all shards, and nothing changes.
    fn settle(&mut self, nodes: usize) -> Result<()> {
        let began = Instant::now();
        loop {
            // Two processes' lines may be read in another order than they were printed.
            let mut events = Vec::new();
            while let Some(heard) = self.fleet.hear(QUIET) {
                match heard.what {
                    Printed::Line(line) => events.extend(parse(&line, heard.by)?),
                    Printed::Complaint(line) => bail!("n{}: {line}", heard.by),
                    Printed::End => {}
                }
            }
            events.sort_by(|a, b| a.at.total_cmp(&b.at));
            events.iter().try_for_each(|event| self.note(event))?;

            let mut shares = BTreeMap::<usize, usize>::new();
            self.owners.values().for_each(|&owner| *shares.entry(owner).or_default() += 1);
            if self.owners.len() == SHARDS && shares.len() == nodes {
                let most = shares.into_values().max().unwrap_or_default();
                self.busiest = self.busiest.max((most * nodes) as f64 / SHARDS as f64);
                return Ok(());
            }
            fleet::interrupt::check()?;
            ensure!(began.elapsed() < PATIENCE, "the shards stay at {shares:?}");
        }
    }

    fn note(&mut self, &Event { kind, shard, by, at }: &Event) -> Result<()> {
        match kind {
            Kind::Single => self.single = Some(at),
            Kind::Last => {
                self.owners.remove(&shard);
                self.last_work.insert(shard, (by, at));
            }
            Kind::First => {
                ensure!(self.owners.insert(shard, by).is_none(), "shard {shard} has two owners");
                match self.last_work.get(&shard) {
                    Some(&(before, _)) if before == by => self.needless_pauses += 1,
                    Some(&(_, since)) => self.pauses.push(at - since),
                    None => {}
                }
            }
        }
        Ok(())
    }
}

struct Event {
    kind: Kind,
    shard: usize,
    by: usize,
    at: f64,
}

#[derive(Clone, Copy)]
enum Kind {
    First,
    Last,
    Single,
}

/// The time of a call is no event, and is printed at once.
fn parse(line: &str, by: usize) -> Result<Option<Event>> {
    let (kind, shard, at) = match line.split(' ').collect::<Vec<_>>()[..] {
        ["first", shard, at] => (Kind::First, shard, at),
        ["last", shard, at] => (Kind::Last, shard, at),
        ["single", shard, at] => (Kind::Single, shard, at),
        ["time", call, nanoseconds] => {
            println!("{call}: {nanoseconds} ns");
            return Ok(None);
        }
        _ => bail!("n{by} has printed {line:?}"),
    };
    Ok(Some(Event { kind, shard: shard.parse()?, by, at: at.parse()? }))
}
