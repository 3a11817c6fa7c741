//! The world: the hosts, the network between them, and the schedule.

mod addrs;
mod agenda;
mod applications;
mod datagrams;
mod disks;
mod driver;
mod encryption;
mod exits;
mod faults;
mod inbox;
mod processes;
mod queries;
pub mod refusals;
mod run_queue;
pub mod snapshot;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::net::SocketAddr;
use std::time::Duration;

use gossip::core::quorum::Durable;
use gossip::crypto::Keys;
use gossip::member::StorageId;
use gossip::{Config, Event, NodeId};

pub use self::addrs::Addrs;
use self::agenda::Agenda;
use crate::cpu::Cpu;
use crate::eavesdropper::Eavesdropper;
use crate::exits::Exits;
use crate::fingerprint::WorldFingerprint;
use crate::host::{Host, Packet};
use crate::mutants::Tamper;
use crate::network::Network;
use crate::rng::Rng;
use crate::traffic::Traffic;
use crate::writers::Writers;
use crate::{MS, Nanos};

/// A scheduled event.
#[derive(Debug, Clone)]
pub enum Next {
    Deliver(Packet),
    /// An ICMP "port unreachable" arrives.
    Refuse(refusals::Refusal),
    Wake(usize),
    /// A process reads its socket's buffer.
    ReadSocket(usize),
    /// This machine has CPU time for its next process.
    Dispatch(usize),
    /// A host's disk has completed the write that this run of its node requested.
    Written(usize, u64),
    /// A host that crashed at a write starts again.
    Restart(usize),
    /// An evicted node rejoins in this incarnation, unless it has done so already.
    Rejoin(usize, u64, u64),
    /// A number whose meaning is up to the caller of `World::step`.
    Mark(usize),
}

/// What a wiped disk keeps.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kept {
    Nothing,
    Id,
    /// Its storage id, and the number of starts.
    IdAndCount,
}

/// The result of a step.
#[derive(Debug)]
pub enum Step {
    /// A host ran, and produced these events.
    Host(usize, Vec<Event>),
    /// The time for this mark has come.
    Mark(usize),
    /// Nothing that any node could notice.
    Nothing,
}

/// The whole simulated world. A clone continues independently, and in exactly the same way.
#[derive(Clone)]
pub struct World {
    pub now: Nanos,
    pub config: Config,
    /// The hosts that start with another configuration.
    pub own_configs: BTreeMap<usize, Config>,
    pub hosts: Vec<Host>,
    pub network: Network,
    pub rng: Rng,
    /// The heartbeats that each host has received from each other, if `records_heartbeats` is set.
    heard: Vec<Vec<Heard>>,
    pub records_heartbeats: bool,
    /// Every address that a host has ever had.
    pub addrs: Addrs,
    /// Changes every datagram as it leaves, for tests of the checkers.
    pub tamper: Option<Tamper>,
    pub log: Option<String>,
    /// The hash of all that the nodes do, if enabled.
    pub fingerprint: Option<WorldFingerprint>,
    /// Processes leave heartbeats unread for a while, as the driver does when no peer waits for a
    /// reply.
    pub defers_reads: bool,
    /// Limits the CPU time and the sockets of the hosts, if set.
    pub cpu: Option<Cpu>,
    /// Counts what all hosts send, if set.
    pub traffic: Option<Traffic>,
    /// A mutant: drivers catch up on missed timers one by one before they read their sockets.
    pub replays_timers: bool,
    /// A mutant: drivers read the clocks before they receive, and may be paused in between.
    pub early_clock_reads: bool,
    /// How long a write takes, at least and at most.
    pub write_latency: (Nanos, Nanos),
    /// A mutant: disks report writes as done before they are.
    pub early_write_acks: bool,
    /// What wiped disks keep. Anything but `Kept::Nothing` is a mutant.
    pub wiping_keeps: Kept,
    /// A mutant: every node returns each datagram that it receives to its sender.
    pub echoes_datagrams: bool,
    /// A mutant: probes to a crashed process are answered in its name.
    pub answers_for_dead: bool,
    /// How many writes have begun; and the write at which its host is to crash, with whether that
    /// write is durable by then.
    pub writes: u64,
    pub crash_at: Option<(u64, bool)>,
    /// How many hosts without power wait for it to return.
    pub powerless: usize,
    /// How many faults are active, and when a host or the network was last disturbed.
    pub faults_on: usize,
    pub disturbed: Nanos,
    /// How often a node was told that its storage had been rolled back.
    pub rewound: u64,
    /// Disks that were replaced, with their contents.
    pub old_disks: BTreeMap<StorageId, Durable>,
    /// Whether a process whose seeds are silent looks up their names again, as the driver does.
    pub refreshes_seeds: bool,
    /// Whether that name gives each host only a part of the cluster.
    pub name_lags: bool,
    /// A mutant: pools do not count flaps.
    pub forgets_flaps: bool,
    /// Whether an evicted node backs off before it rejoins, as the driver does. Random schedules
    /// are too short for that.
    pub backs_off: bool,
    /// The largest cluster in which all members observe each other.
    pub full_mesh_max: usize,
    /// The cluster's keys, and the attacker who records datagrams without them.
    pub keys: Option<Keys>,
    pub eavesdropper: Option<Eavesdropper>,
    /// When each host was paused, from and until.
    pub pauses: Vec<Vec<(Nanos, Nanos)>>,
    pub exits: Exits,
    /// The applications that write key/value state, if there are any.
    pub writers: Option<Writers>,
    /// Whether the hosts of scheduled crashes stay up, and so refuse datagrams.
    pub crashes_refuse: bool,
    refusal_limits: refusals::RateLimits,
    agenda: Agenda<Next>,
    steps_at_same_time: usize,
}

/// When the newest heartbeat from another host arrived, and when it was sent; and when the first
/// one of that host's current incarnation arrived.
#[derive(Debug, Clone, Copy, Default)]
struct Heard {
    at: Nanos,
    sent: Nanos,
    first: Nanos,
}

impl World {
    pub fn new(config: Config, count: usize, seed: u64) -> Self {
        let mut rng = Rng::new(seed);
        let hosts: Vec<Host> = (0..count).map(|index| Host::new(index, &mut rng)).collect();
        let addrs = hosts.iter().enumerate().map(|(index, host)| (host.addr, index)).collect();
        Self {
            now: 0,
            config,
            own_configs: Default::default(),
            hosts,
            network: Network::default(),
            rng,
            heard: vec![Vec::new(); count],
            records_heartbeats: true,
            addrs,
            tamper: None,
            log: None,
            fingerprint: WorldFingerprint::from_environment(),
            defers_reads: false,
            cpu: None,
            traffic: None,
            replays_timers: false,
            early_clock_reads: false,
            write_latency: (MS / 2, 5 * MS),
            early_write_acks: false,
            wiping_keeps: Kept::Nothing,
            echoes_datagrams: false,
            answers_for_dead: false,
            writes: 0,
            crash_at: None,
            powerless: 0,
            faults_on: 0,
            disturbed: 0,
            rewound: 0,
            old_disks: BTreeMap::new(),
            refreshes_seeds: false,
            name_lags: false,
            forgets_flaps: false,
            backs_off: false,
            full_mesh_max: 32,
            keys: None,
            eavesdropper: None,
            pauses: vec![Vec::new(); count],
            exits: Exits::default(),
            writers: None,
            crashes_refuse: false,
            refusal_limits: refusals::RateLimits::default(),
            agenda: Agenda::default(),
            steps_at_same_time: 0,
        }
    }

    pub fn schedule(&mut self, at: Nanos, next: Next) {
        self.agenda.push(at.max(self.now), next);
    }

    pub fn log(&mut self, what: impl FnOnce() -> String) {
        let now = self.now;
        if let Some(log) = &mut self.log {
            let _ = writeln!(log, "{:>10.3} s  {}", now as f64 / 1e9, what());
        }
    }

    /// The host with this name.
    pub fn host_called(&self, id: &NodeId) -> Option<&Host> {
        let index: usize = id.as_str().strip_prefix('n')?.parse().ok()?;
        self.hosts.get(index).filter(|host| host.id == *id)
    }

    /// The addresses of the first three hosts, as a deployment would list them.
    pub fn seeds(&self) -> Vec<SocketAddr> {
        self.hosts.iter().take(3).map(|host| host.addr).collect()
    }

    /// What a name that lags gives a host: the first of its group of three, unless that is itself.
    fn lagging_seeds(&self, index: usize) -> Option<Vec<SocketAddr>> {
        let first = Some(index - index % 3).filter(|&first| first != index);
        self.name_lags.then(|| first.map(|first| self.hosts[first].addr).into_iter().collect())
    }

    /// Runs the next scheduled event. Returns `None` if there is none before `until`.
    pub fn step(&mut self, until: Nanos) -> Option<Step> {
        let Some((at, next)) = self.agenda.pop(until) else {
            self.now = until;
            return None;
        };
        // A node that keeps asking to be woken at the same moment would stop the simulated time.
        self.steps_at_same_time = if at == self.now { self.steps_at_same_time + 1 } else { 0 };
        // But many nodes may start at the same moment.
        let most = 100_000 + 100 * self.hosts.len();
        assert!(self.steps_at_same_time < most, "time stands still at {} ns: {next:?}", self.now);
        self.now = at;
        Some(match next {
            Next::Mark(mark) => Step::Mark(mark),
            Next::Wake(index) => self.wake(index, at),
            Next::ReadSocket(index) => self.read_socket(index, at),
            Next::Dispatch(machine) => self.dispatch(machine),
            Next::Written(index, starts) => self.written(index, starts),
            Next::Restart(index) => self.restart(index),
            Next::Rejoin(index, starts, incarnation) => {
                if self.hosts[index].starts != starts || !self.hosts[index].is_up() {
                    return Some(Step::Nothing);
                }
                self.start(index, incarnation);
                Step::Host(index, self.drain(index))
            }
            Next::Deliver(packet) => self.deliver(packet),
            Next::Refuse(refusal) => self.deliver_refusal(refusal),
        })
    }

    /// When one host last got a fresh heartbeat from another; zero if it never did.
    pub fn heard(&self, host: usize, from: usize) -> Nanos {
        self.heard_of(host, from).at
    }

    /// Whether a host, at the time `then`, had received no heartbeat from another's current
    /// incarnation.
    pub fn had_not_heard(&self, host: usize, from: usize, then: Nanos) -> bool {
        let heard = self.heard_of(host, from);
        heard.sent < self.hosts[from].started || heard.first > then
    }

    fn heard_of(&self, host: usize, from: usize) -> Heard {
        self.heard.get(host).and_then(|heard| heard.get(from)).copied().unwrap_or_default()
    }

    /// Runs without scheduled faults or checkers.
    pub fn run_for(&mut self, length: Duration) {
        let until = self.now + length.as_nanos() as Nanos;
        while self.step(until).is_some() {}
    }

    /// Starts all hosts now.
    pub fn start_all(&mut self) {
        for index in 0..self.hosts.len() {
            self.start(index, 1);
            self.drain(index);
        }
    }

    pub fn interval(&self) -> Nanos {
        self.config.interval().as_nanos() as Nanos
    }
}

/// A configuration for simulations. Nodes retry silent seeds soon, so that healing does not take
/// virtual hours.
pub fn config(interval_ms: u64) -> gossip::ConfigBuilder {
    let interval = Duration::from_nanos(interval_ms * MS);
    Config::builder("sim").interval(interval).seed_retry_max(20 * interval)
}
