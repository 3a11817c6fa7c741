//! A cluster behind a bottleneck has one fault: how soon it is calm again.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::time::Duration;

use gossip::lease::{LeaseName, LeaseState};
use gossip::{Config, Event, Incarnation, NodeId, Verdict};

use super::require;
use crate::Nanos;
use crate::cpu::{Costs, Cpu};
use crate::invariants::pools::pools_are_exact;
use crate::network::Rule;
use crate::scale::acquainted::introduced;
use crate::traffic::HEADERS;
use crate::world::{Step, World};

/// Times are counted in periods of ten intervals, which are seconds in the default profile.
const PERIOD_INTERVALS: u64 = 10;
/// The length of a short fault, and of a partition after which each side has given up the other.
const SHORT_PERIODS: u64 = 2;
const LONG_PERIODS: u64 = 40;
/// For how long a cluster is watched after it should have recovered.
const WATCHED_PERIODS: u64 = 15;
/// One that has not been calm for so long by then is watched further, up to the limit.
const CALM_PERIODS: u64 = 5;
const PERIODS_MAX: u64 = 120;
/// A cluster is calm below this multiple of its idle traffic.
const CALM_MAX: f64 = 1.5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bottleneck {
    /// All nodes share one link, whose queue holds two intervals' worth.
    Link,
    /// The same with a tenth of that queue. It looks like random loss, so the traffic need not settle.
    ShallowLink,
    /// Each node has a packet rate, relative to that of the busiest idle node.
    Packets,
    /// All nodes share one CPU.
    Cpu,
}

impl Bottleneck {
    pub const USUAL: [Self; 3] = [Self::Link, Self::Packets, Self::Cpu];
}

/// What starts the overload. A fault hits a third of the nodes, but no voter or holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trigger {
    Partition,
    LongPartition,
    /// Only one node is paused.
    Pause,
    Crash,
    /// All nodes start at once, and know only their seeds.
    Start,
}

impl Trigger {
    pub const FAULTS: [Self; 4] = [Self::Partition, Self::LongPartition, Self::Pause, Self::Crash];

    /// The periods in which a cluster has to recover.
    fn allowed(self) -> u64 {
        match self {
            Self::Partition | Self::Pause | Self::Crash => 15,
            Self::LongPartition => 30,
            Self::Start => 60,
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub struct Shape {
    pub nodes: usize,
    pub voters: usize,
    pub economy: bool,
    pub seed: u64,
}

/// What the nodes use in a period, including what a bottleneck then drops.
#[derive(Debug, Clone, Copy)]
struct Usage {
    bytes: f64,
    datagrams: f64,
    /// The datagrams of the node that sends most.
    busiest: f64,
    cpu: f64,
}

/// A cluster without a bottleneck or a fault. If it has voters, one node holds a lease.
pub struct IdleCluster {
    shape: Shape,
    world: World,
    idle: Usage,
    /// The higher usage of before and after the crash of a third. A full mesh can send more than a
    /// larger cluster.
    idle_with_crash: Usage,
}

#[derive(Debug)]
pub struct Recovery {
    case: String,
    allowed: u64,
    /// The periods from the end of the fault until the traffic is low, the pools are right and no
    /// running node is declared dead any more. `None` if that was not seen.
    pub periods: Option<u64>,
    /// The incarnations that were declared dead although the fault did not hit them.
    pub wrongly_dead: usize,
    pub has_lost_lease: bool,
}

impl Shape {
    fn victims(self) -> Range<usize> {
        self.nodes - (self.nodes + 1) / 3..self.nodes
    }

    fn hosts(self) -> World {
        let config = Config::builder("sim").voters((0..self.voters).map(|n| format!("n{n}")));
        let config = if self.economy { config.economy() } else { config };
        let mut world = World::new(config.build().expect("valid"), self.nodes, self.seed);
        world.driver.defers_reads = true;
        world.give_disks();
        world.observers.records_heartbeats = false;
        world
    }

    fn start(self) -> World {
        let mut world = introduced(self.hosts(), self.nodes, 1, &mut |_, _| ());
        run(&mut world, 3, &mut |_| ());
        if self.voters > 0 {
            let (holder, lease) = (self.victims().start - 1, LeaseName::new("a").expect("a name"));
            world.command(holder, |node, now| node.acquire(now, &lease).is_ok());
        }
        run(&mut world, 12, &mut |_| ());
        assert!(self.voters == 0 || world.view(0).is_some_and(|view| view.leases.len() == 1));
        world
    }
}

impl IdleCluster {
    pub fn new(shape: Shape) -> Self {
        let world = shape.start();
        let idle = idle_usage(world.clone());
        let after = idle_usage(Shape { nodes: shape.victims().start, ..shape }.start());
        let idle_with_crash = Usage {
            bytes: idle.bytes.max(after.bytes),
            datagrams: idle.datagrams.max(after.datagrams),
            busiest: idle.busiest.max(after.busiest),
            cpu: idle.cpu.max(after.cpu),
        };
        Self { shape, world, idle, idle_with_crash }
    }

    /// Plays one fault on a copy, behind a bottleneck with `capacity` times the idle need.
    pub fn recovery(&self, bottleneck: Bottleneck, capacity: f64, trigger: Trigger) -> Recovery {
        let Shape { nodes, voters, seed, .. } = self.shape;
        let idle = if trigger == Trigger::Crash { self.idle_with_crash } else { self.idle };
        let mut world =
            if trigger == Trigger::Start { self.shape.hosts() } else { self.world.clone() };
        limit(&mut world, bottleneck, capacity, idle);
        let mut harm = Harm::default();
        run(&mut world, 2, &mut |event| harm.note(event));
        let victims = match trigger {
            Trigger::Start => 0..0,
            Trigger::Pause => nodes - 1..nodes,
            _ => self.shape.victims(),
        };
        play(&mut world, trigger, victims.clone(), &mut harm);

        let (watched, mut last_bad) = (trigger.allowed() + WATCHED_PERIODS, 0);
        for period in 1..=PERIODS_MAX {
            if period > watched.max(last_bad + CALM_PERIODS) {
                break;
            }
            let dead_before = harm.running_dead(&world);
            let usage = run(&mut world, 1, &mut |event| harm.note(event));
            let is_calm = match bottleneck {
                Bottleneck::Link => usage.bytes < CALM_MAX * idle.bytes,
                Bottleneck::ShallowLink => true,
                Bottleneck::Packets | Bottleneck::Cpu => {
                    usage.datagrams < CALM_MAX * idle.datagrams
                }
            };
            if !is_calm || harm.running_dead(&world) > dead_before || !all_take_work(&world) {
                last_bad = period;
            }
        }
        for host in &world.hosts[victims] {
            harm.dead.remove(&(host.id.clone(), Incarnation::FIRST));
        }
        Recovery {
            case: format!(
                "{nodes} nodes, {voters} voters, seed {seed}, {bottleneck:?}, {trigger:?}"
            ),
            allowed: trigger.allowed(),
            periods: (last_bad + CALM_PERIODS <= PERIODS_MAX).then_some(last_bad),
            wrongly_dead: harm.dead.len(),
            has_lost_lease: harm.has_lost_lease,
        }
    }
}

#[derive(Default)]
struct Harm {
    dead: BTreeSet<(NodeId, Incarnation)>,
    has_lost_lease: bool,
}

impl Harm {
    fn note(&mut self, event: Event) {
        match event {
            Event::Verdict { id, incarnation, verdict: Verdict::Dead { .. } } => {
                self.dead.insert((id, incarnation));
            }
            Event::Lease { state: LeaseState::Expired | LeaseState::Lost, .. } => {
                self.has_lost_lease = true;
            }
            _ => {}
        }
    }

    fn running_dead(&self, world: &World) -> usize {
        let runs = |id| world.host_called(id).is_some_and(|host| host.node.is_some());
        self.dead.iter().filter(|(id, _)| runs(id)).count()
    }
}

fn limit(world: &mut World, bottleneck: Bottleneck, capacity: f64, idle: Usage) {
    let (interval, hosts) = (world.interval(), world.hosts.len());
    let period = PERIOD_INTERVALS * interval;
    let rate = |idle: f64| capacity * idle / Duration::from_nanos(period).as_secs_f64();
    let rule = match bottleneck {
        Bottleneck::Link => Rule::SharedLink { rate: rate(idle.bytes), queue: 2 * interval },
        Bottleneck::ShallowLink => Rule::SharedLink { rate: rate(idle.bytes), queue: interval / 5 },
        Bottleneck::Packets => Rule::PacketRate { rate: rate(idle.busiest), burst: period / 4 },
        Bottleneck::Cpu => {
            let costs = Costs::MEASURED.times(period as f64 / (capacity * idle.cpu));
            world.cpu = Some(Cpu::new(hosts, hosts, 1, costs));
            return;
        }
    };
    world.network.rules.push((0, rule));
}

fn play(world: &mut World, trigger: Trigger, victims: Range<usize>, harm: &mut Harm) {
    let periods = if trigger == Trigger::LongPartition { LONG_PERIODS } else { SHORT_PERIODS };
    match trigger {
        Trigger::Partition | Trigger::LongPartition => {
            world.network.rules.push((1, Rule::Partition(victims.collect())));
            run(world, periods, &mut |event| harm.note(event));
            world.network.rules.pop();
        }
        Trigger::Pause => {
            world.pause(victims.start);
            run(world, periods, &mut |event| harm.note(event));
            world.unpause(victims.start);
        }
        Trigger::Start => world.start_all(),
        Trigger::Crash => victims.for_each(|host| world.crash(host)),
    }
}

fn all_take_work(world: &World) -> bool {
    let mut nodes = world.hosts.iter().filter_map(|host| host.node.as_ref());
    nodes.all(|node| node.must_rejoin().is_none() && node.exclusions().is_empty())
        && pools_are_exact(world).is_ok()
}

fn idle_usage(mut world: World) -> Usage {
    world.cpu = Some(Cpu::new(world.hosts.len(), 1, 1, Costs::MEASURED));
    run(&mut world, 4, &mut |_| ())
}

/// Returns the mean usage of these periods.
fn run(world: &mut World, periods: u64, on_event: &mut dyn FnMut(Event)) -> Usage {
    let cpu = |world: &World| -> Nanos { world.cpu.as_ref().map_or(0, |cpu| cpu.used) };
    let (before, cpu_before) = (world.network.stats, cpu(world));
    let sent_before = Vec::from_iter(world.hosts.iter().map(|host| host.sent));
    let end = world.now + periods * PERIOD_INTERVALS * world.interval();
    while let Some(step) = world.step(end) {
        if let Step::Host(_, events) = step {
            events.into_iter().for_each(&mut *on_event);
        }
    }
    let mean = |total: u64| total as f64 / periods as f64;
    let datagrams = world.network.stats.datagrams - before.datagrams;
    let sent = world.hosts.iter().zip(sent_before).map(|(host, before)| host.sent - before);
    Usage {
        bytes: mean(world.network.stats.bytes - before.bytes + HEADERS * datagrams),
        datagrams: mean(datagrams),
        busiest: mean(sent.max().unwrap_or_default()),
        cpu: mean(cpu(world) - cpu_before),
    }
}

impl Recovery {
    pub fn is_in_time(&self) -> bool {
        self.periods.is_some_and(|periods| periods <= self.allowed)
    }

    pub fn check(&self) -> Result<(), String> {
        require(self.is_in_time(), "the cluster recovers too late", self)?;
        require(!self.has_lost_lease, "the holder loses its lease", self)
    }
}

impl fmt::Display for Recovery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.periods {
            Some(periods) => {
                write!(f, "{}: recovers in {} intervals", self.case, PERIOD_INTERVALS * periods)?;
            }
            None => write!(f, "{}: does not recover", self.case)?,
        }
        write!(f, ", {} wrongly declared dead", self.wrongly_dead)?;
        f.write_str(if self.has_lost_lease { ", the lease is lost" } else { "" })
    }
}
