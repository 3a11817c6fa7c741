//! A cluster with the default settings on an ordinary network: how fast it is, and how often wrong.
//!
//! [`overload`](super::overload) is the counterpart: what ends an overload must not slow this down.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use gossip::core::Node;
use gossip::lease::{LeaseName, LeaseState};
use gossip::{Config, Event, Incarnation, Metadata, NodeId, Opinion, Verdict};

use super::require;
use crate::network::Rule;
use crate::ordinary::OrdinaryNetwork;
use crate::traffic::HEADERS;
use crate::world::{Step, World};
use crate::{MS, Nanos, SECOND};

const WARM_UP: Duration = Duration::from_mins(1);
/// The mean time between two samples. For each, a host goes silent in a copy of the cluster, and
/// drains in another.
const SAMPLE_GAP: Nanos = 4 * SECOND;
/// The mean time between two pauses of a process, where there are any.
const PAUSE_GAP: Nanos = 60 * SECOND;
/// The resolution of a sample, and the most that it waits.
const STEP: Duration = Duration::from_millis(10);
const WAIT_MAX: Nanos = 30 * SECOND;

#[derive(Debug, Clone, Copy)]
pub struct Case {
    pub network: OrdinaryNetwork,
    pub nodes: usize,
    /// If there are any, the last node asks for a lease.
    pub voters: usize,
}

/// The sums and samples of all seeds.
#[derive(Debug)]
pub struct Figures {
    case: Case,
    length: Duration,
    bytes: u64,
    overloaded: Duration,
    /// Suspicions of one member that are less than a second apart count once.
    pub false_suspicions: usize,
    pub false_deaths: usize,
    pub lost_leases: usize,
    /// Until a silent host takes work nowhere.
    pub detection: Samples,
    /// Until it is dead everywhere.
    pub verdict: Samples,
    /// Until all know that a member drains.
    pub drain: Samples,
}

/// Times in seconds.
#[derive(Debug, Default)]
pub struct Samples(Vec<f64>);

#[derive(Default)]
struct Mistakes {
    suspected_at: BTreeMap<NodeId, Nanos>,
    suspicions: usize,
    dead: BTreeSet<(NodeId, Incarnation)>,
    lost_leases: usize,
}

impl Case {
    /// Takes so many `samples` with each seed.
    pub fn measure(self, seeds: u64, samples: usize) -> Figures {
        let mut figures = Figures {
            case: self,
            length: Duration::ZERO,
            bytes: 0,
            overloaded: Duration::ZERO,
            false_suspicions: 0,
            false_deaths: 0,
            lost_leases: 0,
            detection: Samples::default(),
            verdict: Samples::default(),
            drain: Samples::default(),
        };
        for seed in 1..=seeds {
            figures.add_run(self.cluster(seed), samples);
        }
        figures
    }

    fn cluster(self, seed: u64) -> World {
        let config = Config::builder("sim").voters((0..self.voters).map(|n| format!("n{n}")));
        let mut world = World::new(config.build().expect("valid"), self.nodes, seed);
        world.give_disks();
        world.observers.records_heartbeats = false;
        world.network.rules.push((0, Rule::Ordinary(self.network)));
        // The intervals of the nodes are out of step.
        for host in 0..self.nodes {
            let wait = world.rng.between(0, 100 * MS);
            world.run_for(Duration::from_nanos(wait));
            world.start(host, 1);
            world.drain(host);
        }
        world.run_for(WARM_UP);
        if self.voters > 0 {
            let lease = LeaseName::new("a").expect("a name");
            world.command(self.nodes - 1, |node, now| node.acquire(now, &lease).is_ok());
        }
        world
    }
}

impl Figures {
    /// The head of the Markdown table of which these figures are a row.
    pub const HEADER: &str = "\
        | network | nodes | voters | detection | p90 | verdict | drain | longest \
        | false suspicions an hour | false deaths | lost leases | kB/s | overloaded |\n\
        | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- | --- |";

    fn add_run(&mut self, mut world: World, samples: usize) {
        let (start, bytes, overloaded) = (world.now, bytes_sent(&world), time_overloaded(&world));
        let mut mistakes = Mistakes::default();
        for sample in 0..samples {
            let end = world.now + world.rng.between(SAMPLE_GAP / 2, 3 * SAMPLE_GAP / 2);
            if let Some(mean) = self.case.network.pause {
                mistakes.watch_pauses(&mut world, mean);
            }
            mistakes.watch(&mut world, end);
            self.add_crash(world.clone(), sample % self.case.nodes);
            self.add_drain(world.clone(), sample % self.case.nodes);
        }
        self.length += Duration::from_nanos(world.now - start);
        self.bytes += bytes_sent(&world) - bytes;
        self.overloaded += time_overloaded(&world).saturating_sub(overloaded);
        self.false_suspicions += mistakes.suspicions;
        self.false_deaths += mistakes.dead.len();
        self.lost_leases += mistakes.lost_leases;
    }

    fn add_crash(&mut self, mut world: World, host: usize) {
        let (start, id) = (world.now, world.hosts[host].id.clone());
        world.crash(host);
        self.detection.time(&mut world, start, |node| {
            node.member(&id).is_none_or(|member| !member.takes_work())
        });
        if self.case.voters > 0 {
            let is_dead = |node: &Node| matches!(node.verdict(&id), Verdict::Dead { .. });
            self.verdict.time(&mut world, start, is_dead);
        }
    }

    fn add_drain(&mut self, mut world: World, host: usize) {
        let (start, id) = (world.now, world.hosts[host].id.clone());
        world.command(host, |node, now| node.set_metadata(now, Metadata::DRAINING, "true").is_ok());
        self.drain.time(&mut world, start, |node| {
            node.member(&id).is_none_or(|member| member.record.metadata.is_draining())
        });
    }

    /// What a node sends in a second, with headers.
    pub fn kilobytes(&self) -> f64 {
        self.bytes as f64 / 1e3 / self.length.as_secs_f64() / self.case.nodes as f64
    }

    fn share_overloaded(&self) -> f64 {
        self.overloaded.div_duration_f64(self.length) / self.case.nodes as f64
    }

    pub fn check(&self) -> Result<(), String> {
        let share_max = if self.case.network.saves_power() { 0.1 } else { 0.03 };
        let is_excused = self.case.network.has_heavy_loss();
        require(
            is_excused || self.share_overloaded() <= share_max,
            "the nodes are overloaded",
            self,
        )?;
        require(self.false_deaths == 0, "running nodes are declared dead", self)
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Case { network, nodes, voters } = self.case;
        write!(f, "| {} | {nodes} | {voters} |", network.name)?;
        for time in [
            self.detection.quantile(0.5),
            self.detection.quantile(0.9),
            self.verdict.quantile(0.5),
            self.drain.quantile(0.5),
            self.drain.quantile(1.0),
        ] {
            match time {
                Some(time) => write!(f, " {time:.2} s |")?,
                None => write!(f, " |")?,
            }
        }
        write!(
            f,
            " {:.0} | {} | {} | {:.1} | {:.1} % |",
            self.false_suspicions as f64 * 3600.0 / self.length.as_secs_f64(),
            self.false_deaths,
            self.lost_leases,
            self.kilobytes(),
            100.0 * self.share_overloaded()
        )
    }
}

impl Samples {
    /// Adds the time from `start` until each running node `knows` something.
    fn time(&mut self, world: &mut World, start: Nanos, knows: impl Fn(&Node) -> bool) {
        while !running(world).all(&knows) && world.now < start + WAIT_MAX {
            world.run_for(STEP);
        }
        let time = Duration::from_nanos(world.now - start).as_secs_f64();
        self.0.insert(self.0.partition_point(|&other| other < time), time);
    }

    pub fn quantile(&self, share: f64) -> Option<f64> {
        let last = self.0.len().checked_sub(1)?;
        Some(self.0[(share * last as f64).round() as usize])
    }
}

impl Mistakes {
    /// Plays the pauses between two samples, one after the other.
    fn watch_pauses(&mut self, world: &mut World, mean: Nanos) {
        for host in 0..world.hosts.len() {
            if world.rng.chance(SAMPLE_GAP as f64 / PAUSE_GAP as f64) {
                let length = (-(1.0 - world.rng.unit()).ln() * mean as f64) as Nanos;
                world.pause(host);
                self.watch(world, world.now + length);
                for event in world.unpause(host) {
                    self.note(&world.hosts[host].id, event, world.now);
                }
            }
        }
    }

    fn watch(&mut self, world: &mut World, until: Nanos) {
        while let Some(step) = world.step(until) {
            let Step::Host(host, events) = step else { continue };
            for event in events {
                self.note(&world.hosts[host].id, event, world.now);
            }
        }
    }

    fn note(&mut self, node: &NodeId, event: Event, now: Nanos) {
        match event {
            Event::Opinion { observer, target, opinion: Opinion::Suspect, .. }
                if observer == *node =>
            {
                let before = self.suspected_at.insert(target, now);
                self.suspicions += usize::from(before.is_none_or(|at| now > at + SECOND));
            }
            Event::Verdict { id, incarnation, verdict: Verdict::Dead { .. } } => {
                self.dead.insert((id, incarnation));
            }
            Event::Lease { state: LeaseState::Expired | LeaseState::Lost, .. } => {
                self.lost_leases += 1;
            }
            _ => {}
        }
    }
}

fn running(world: &World) -> impl Iterator<Item = &Node> {
    world.hosts.iter().filter_map(|host| host.node.as_ref())
}

fn bytes_sent(world: &World) -> u64 {
    world.network.stats.bytes + HEADERS * world.network.stats.datagrams
}

fn time_overloaded(world: &World) -> Duration {
    Duration::from_micros(running(world).map(|node| node.counters().overloaded_us).sum())
}
