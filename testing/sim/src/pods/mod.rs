//! A cluster of processes without disks or seeds, whose views are decided in a simulated store.
//!
//! Each pod runs an application that wants one lease for as long as it runs. The invariants are
//! checked after every step.

pub mod store;

use std::collections::{BTreeMap, BTreeSet};

use gossip::lease::{LeaseName, LeaseState};
use gossip::member::BootId;
use gossip::store::{INITIAL_RECORD, Record, StoreReply, StoreRequest};
use gossip::wire::ExitNotice;
use gossip::{Config, Event};

use self::store::{Access, Content, Store, failure};
use crate::invariants::store::Invariants;
use crate::world::{Next, Step, World};
use crate::{MS, Nanos, SECOND};

/// A request or a reply on its way. The boot id identifies the process that made the request.
#[derive(Debug, Clone)]
enum Transit {
    /// With the delay of its reply, if that will be delivered.
    Request(usize, BootId, StoreRequest, Option<Nanos>),
    Reply(usize, BootId, StoreReply),
}

#[derive(Clone)]
pub struct Pods {
    pub world: World,
    pub store: Store,
    /// Another store, or another key, and the hosts that use it by mistake.
    pub wrong_store: Content,
    pub misconfigured: BTreeSet<usize>,
    /// A mutant: the wrong store answers a first read with the right store's record. The process
    /// then believes that it has seen its cluster there, as if it had no rule K8.
    pub wrong_store_shows_cluster: bool,
    /// The hosts whose access differs from the store's.
    pub access: BTreeMap<usize, Access>,
    /// The pending requests of the hosts whose access is scripted.
    pub scripted: BTreeMap<usize, StoreRequest>,
    /// A mutant: changes every record that the given host reads.
    pub tampers_reads: Option<(usize, ChangeRecord)>,
    pub lease: LeaseName,
    /// The hosts whose application does not want the lease.
    pub idle: Vec<usize>,
    /// How often the lease was granted, how often it expired or was lost, and how often a node took
    /// over.
    pub grants: u64,
    pub losses: u64,
    pub takeovers: u64,
    /// The first violation of an invariant.
    pub violation: Option<String>,
    invariants: Invariants,
    /// The `store_timeout` of each host's process.
    timeouts: Vec<Nanos>,
    in_transit: BTreeMap<usize, Transit>,
    marks: usize,
}

impl Pods {
    /// `hosts` hosts, none of which runs yet, and a store with the initial record.
    pub fn new(config: Config, hosts: usize, seed: u64) -> Self {
        let mut world = World::new(config, hosts, seed);
        world.observers.records_heartbeats = false;
        world.observers.log = std::env::var_os("SIM_LOG").map(|_| String::new());
        world.hosts.iter_mut().for_each(|host| host.has_store = true);
        let mut store = Store::default();
        store.content.put(INITIAL_RECORD.into());
        Self {
            world,
            store,
            wrong_store: Content::default(),
            misconfigured: BTreeSet::new(),
            wrong_store_shows_cluster: false,
            access: BTreeMap::new(),
            scripted: BTreeMap::new(),
            tampers_reads: None,
            lease: LeaseName::new("leader").expect("a short name"),
            idle: Vec::new(),
            grants: 0,
            losses: 0,
            takeovers: 0,
            violation: None,
            invariants: Invariants::default(),
            timeouts: vec![0; hosts],
            in_transit: BTreeMap::new(),
            marks: 0,
        }
    }

    /// Starts a new process, which is a new voter.
    pub fn start(&mut self, host: usize) {
        self.world.hosts[host].new_disk(&mut self.world.rng);
        self.start_with_same_id(host);
    }

    /// A mutant: starts a new process with the storage id of the previous one.
    pub fn start_with_same_id(&mut self, host: usize) {
        self.world.hosts[host].node = None;
        self.scripted.remove(&host);
        let config = self.world.own_configs.get(&host).unwrap_or(&self.world.config);
        self.timeouts[host] = config.store_timeout().as_nanos() as Nanos;
        self.world.start(host, self.world.hosts[host].wall(self.world.now) / MS);
        self.drain(host);
    }

    /// Makes a running node join through the other hosts, as if it had them as seeds.
    pub fn give_seeds(&mut self, host: usize) {
        let (seeds, now) = (
            self.world.hosts.iter().map(|host| host.addr).collect(),
            self.world.hosts[host].now(self.world.now),
        );
        self.world.hosts[host].node.as_mut().expect("it runs").set_seeds(now, seeds);
        self.drain(host);
    }

    /// Kills a pod's agent. A command goes on under its lease for as long as it was promised.
    /// Returns what the exit file proves.
    pub fn kill_agent(&mut self, host: usize) -> Option<ExitNotice> {
        let node = self.world.hosts[host].node.as_ref().filter(|node| !node.is_stopped())?;
        let holds = node.quorum().holds(&self.lease).is_some();
        if holds
            && node
                .quorum()
                .view()
                .is_some_and(|view| self.invariants.is_own_cluster(view.cluster_id))
        {
            self.invariants.note_command(host, node.quorum().lease_until());
        }
        let notice = ExitNotice::new(node.identity().clone(), !holds);
        self.world.crash(host);
        Some(notice)
    }

    /// Starts a new process that finds the exit file of the previous one.
    pub fn start_after(&mut self, host: usize, notice: &ExitNotice) {
        self.start(host);
        let now = self.world.hosts[host].now(self.world.now);
        self.world.hosts[host].node.as_mut().expect("it has just started").handle_exit(now, notice);
        self.drain(host);
    }

    /// Stops a pod gracefully.
    pub fn leave(&mut self, host: usize) {
        let host_state = &mut self.world.hosts[host];
        let now = host_state.now(self.world.now);
        host_state.leaving = host_state.node.as_mut().is_some_and(|node| node.leave(now).is_ok());
        self.drain(host);
    }

    pub fn unpause(&mut self, host: usize) {
        let events = self.world.unpause(host);
        self.after(host, events);
    }

    /// Handles the output of a node, for instance after a command.
    pub fn drain(&mut self, host: usize) {
        let events = self.world.drain(host);
        self.after(host, events);
    }

    pub fn holder(&self) -> Option<usize> {
        self.invariants.holders(&self.world, &self.lease).first().copied()
    }

    /// The running hosts that are voters in the store's view. Empty in a joint configuration.
    pub fn voters(&self) -> Vec<usize> {
        let view = self.store.content.record().and_then(|record| record.view);
        let Some(view) = view.filter(|view| view.voter_config.next.is_none()) else {
            return Vec::new();
        };
        let votes = |host: &usize| {
            self.world.hosts[*host].is_up()
                && view.voter_config.votes(&self.world.hosts[*host].disk)
        };
        (0..self.world.hosts.len()).filter(votes).collect()
    }

    pub fn run_for(&mut self, length: Nanos) {
        let until = self.world.now + length;
        while let Some(step) = self.world.step(until) {
            match step {
                Step::Host(host, events) => self.after(host, events),
                Step::Mark(mark) => self.arrive(mark),
                Step::Nothing => {}
            }
        }
    }

    /// Runs until `done` holds, which is checked every 10 ms, and returns how long that took.
    /// `None` after `limit`.
    pub fn run_until(&mut self, limit: Nanos, done: impl Fn(&Self) -> bool) -> Option<Nanos> {
        let begun = self.world.now;
        while !done(self) {
            if self.world.now - begun >= limit {
                return None;
            }
            self.run_for(10 * MS);
        }
        Some(self.world.now - begun)
    }

    fn after(&mut self, host: usize, events: Vec<Event>) {
        let mut wants = false;
        for event in events {
            let checked = self.invariants.on_event(&self.world, host, &event);
            self.note(checked);
            match event {
                Event::Started { .. } => wants = true,
                Event::Lease { state: LeaseState::Granted, .. } => self.grants += 1,
                Event::Lease { state: LeaseState::Expired | LeaseState::Lost, .. } => {
                    (self.losses, wants) = (self.losses + 1, true);
                }
                _ => {}
            }
        }
        let now = self.world.hosts[host].now(self.world.now);
        let Some(node) = &mut self.world.hosts[host].node else { return };
        if wants && !self.idle.contains(&host) && node.acquire(now, &self.lease).is_ok() {
            return self.drain(host);
        }
        if let Some(request) = node.poll_store() {
            let boot = node.identity().boot;
            self.send(host, boot, request);
        }
    }

    fn note(&mut self, checked: Result<(), String>) {
        if let Err(problem) = checked {
            self.world.log(|| format!("VIOLATION: {problem}"));
            self.violation.get_or_insert(problem);
        }
    }

    fn send(&mut self, host: usize, boot: BootId, request: StoreRequest) {
        let (timeout, delay) = (self.timeouts[host], self.delay());
        match (*self.access.get(&host).unwrap_or(&self.store.access), &request) {
            (Access::Scripted, _) => drop(self.scripted.insert(host, request)),
            (Access::Silent, _) => self.schedule(timeout, Transit::Reply(host, boot, failure())),
            (Access::Refused, _) | (Access::ReadOnly, StoreRequest::Swap { .. }) => {
                self.schedule(delay, Transit::Reply(host, boot, failure()));
            }
            (Access::Full | Access::ReadOnly, _) => {
                let is_read = request == StoreRequest::Read;
                let delay = if is_read { delay } else { delay + self.store.write_time };
                let late = self.world.rng.chance(self.store.serves_late);
                let lost = late || self.world.rng.chance(self.store.loses_replies);
                let answered = Some(self.delay()).filter(|back| !lost && delay + back < timeout);
                let delay =
                    if late { timeout + self.world.rng.between(0, 20 * SECOND) } else { delay };
                self.schedule(delay, Transit::Request(host, boot, request, answered));
                if answered.is_none() {
                    self.schedule(timeout, Transit::Reply(host, boot, failure()));
                }
            }
        }
    }

    fn delay(&mut self) -> Nanos {
        self.world.rng.between(self.store.delay.0, self.store.delay.1)
    }

    fn schedule(&mut self, delay: Nanos, transit: Transit) {
        self.marks += 1;
        self.in_transit.insert(self.marks, transit);
        self.world.schedule(self.world.now + delay, Next::Mark(self.marks));
    }

    fn arrive(&mut self, mark: usize) {
        match self.in_transit.remove(&mark).expect("every mark has its entry") {
            Transit::Request(host, boot, request, answered) => {
                let reply = self.serve(host, request);
                if let Some(delay) = answered {
                    self.schedule(delay, Transit::Reply(host, boot, reply));
                }
            }
            Transit::Reply(host, boot, reply) => match &self.world.hosts[host].node {
                Some(node) if node.identity().boot != boot => {}
                Some(_) if self.world.hosts[host].paused => {
                    self.schedule(10 * MS, Transit::Reply(host, boot, reply));
                }
                _ => self.answer(host, reply),
            },
        }
    }

    /// Lets a request take effect in the store.
    pub fn serve(&mut self, host: usize, request: StoreRequest) -> StoreReply {
        if self.misconfigured.contains(&host) {
            return self.serve_wrong_store(request);
        }
        if request == StoreRequest::Read {
            self.store.reads += 1;
            let mut reply = self.store.content.apply(request);
            if let (StoreReply::Read(Some((_, bytes))), Some((of, tamper))) =
                (&mut reply, self.tampers_reads)
                && of == host
            {
                let mut record = Record::decode(bytes).expect("nodes write valid records");
                tamper(&mut record);
                *bytes = record.encode();
            }
            return reply;
        }
        self.store.writes += 1;
        let before = self.store.content.record().map(|record| record.last_takeover);
        let reply = self.store.content.apply(request);
        if let (StoreReply::Swapped(Some(_)), Some(record)) = (&reply, self.store.content.record())
        {
            self.world.log(|| {
                format!("n{host} writes {:?}, {:?}", record.decisions.last(), record.claim)
            });
            if record.claim.is_none() && Some(record.last_takeover) != before {
                self.takeovers += 1;
                let checked = self.invariants.on_takeover(&self.world, &record);
                self.note(checked);
            }
        }
        reply
    }

    fn serve_wrong_store(&mut self, request: StoreRequest) -> StoreReply {
        if request == StoreRequest::Read && std::mem::take(&mut self.wrong_store_shows_cluster) {
            return self.store.content.apply(request);
        }
        let reply = self.wrong_store.apply(request);
        let cluster_id = |content: &Content| Some(content.record()?.view?.cluster_id);
        if cluster_id(&self.wrong_store).is_some_and(|id| self.invariants.is_own_cluster(id)) {
            self.note(Err("the cluster id is in the wrong store".to_owned()));
        }
        reply
    }

    /// Gives a node the outcome of its request.
    pub fn answer(&mut self, host: usize, reply: StoreReply) {
        self.world.read_inbox(host, self.world.now);
        let now = self.world.hosts[host].now(self.world.now);
        if let Some(node) = &mut self.world.hosts[host].node {
            node.handle_store(now, reply);
            self.drain(host);
        }
    }
}

/// Writes the log of a failed test to the file that `SIM_LOG` names.
impl Drop for Pods {
    fn drop(&mut self) {
        if let (true, Some(path), Some(log)) =
            (std::thread::panicking(), std::env::var_os("SIM_LOG"), &self.world.observers.log)
        {
            _ = std::fs::write(path, log);
        }
    }
}

/// A change that a mutant makes to a record.
pub type ChangeRecord = fn(&mut Record);
