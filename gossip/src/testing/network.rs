//! The network: its hosts, and the faults between them.

use std::net::IpAddr;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use tokio::task::JoinHandle;

use super::host::Host;
use super::lock::lock;
use super::mistakes::{check_runtime, watch_panics};
use super::net::Conditions;
use super::ports::PORT;
use super::schedule::Schedule;
use super::store::MemoryStore;
use super::world::{Mode, World};
use crate::{Builder, Node};

/// How many of the first hosts are seeds.
const SEEDS: usize = 3;

/// Hosts, and the links between them. A datagram takes 1 ms. Dropping the network ends all its
/// tasks.
///
/// If the test panics, the network prints the seed and a timeline.
///
/// # Panics
///
/// When it is dropped, if a task of a host has failed, or if the test has exceeded its [time
/// limit](Self::set_time_limit). All hosts crash at that failure, so calls to their nodes fail.
/// Only [`search`](super::search()) and [`check_seeds`](super::check_seeds) also end a test that
/// waits for something else.
#[derive(Debug)]
pub struct Network {
    pub(super) world: Arc<World>,
    hosts: Mutex<Vec<Host>>,
    seeds: Arc<Mutex<Vec<String>>>,
    store: MemoryStore,
    pub(super) schedule: Mutex<Schedule>,
    runner: JoinHandle<()>,
}

/// # Hosts
impl Network {
    /// A network without hosts, whose random choices follow from `seed`.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn new(seed: u64) -> Self {
        Self::in_mode(seed, Mode::Plain)
    }

    pub(super) fn in_mode(seed: u64, mode: Mode) -> Self {
        let world = Arc::new(World::new(seed, mode));
        if let Err(mistake) = check_runtime() {
            world.report_mistake(mistake);
        }
        let runner = tokio::spawn(world.clone().run());
        let watcher = Arc::downgrade(&world);
        let on_panic = move |message: &str| {
            if let Some(world) = watcher.upgrade() {
                world
                    .report_mistake(&format!("a task from `tokio::spawn` has panicked: {message}"));
            }
        };
        watch_panics(Arc::new(on_panic), runner.id());
        let (hosts, seeds, schedule) = Default::default();
        Self { world, hosts, seeds, store: MemoryStore::new(), schedule, runner }
    }

    /// The host with this name. The first call adds it.
    pub fn host(&self, name: &str) -> Host {
        let mut hosts = lock(&self.hosts);
        if let Some(host) = hosts.iter().find(|host| host.name() == name) {
            return host.clone();
        }
        if hosts.len() < SEEDS {
            lock(&self.seeds).push(format!("{name}:{PORT}"));
        }
        let host = Host::new(self.world.clone(), name, self.seeds.clone());
        hosts.push(host.clone());
        host
    }

    /// The hosts `n1`, `n2` and so on, which are added if necessary.
    pub fn hosts(&self, count: usize) -> Vec<Host> {
        (1..=count).map(|number| self.host(&format!("n{number}"))).collect()
    }

    /// Starts a node on each of [`hosts(count)`](Self::hosts), and waits until they have formed a
    /// cluster and none is [cut off](Node::is_cut_off). All are voters, so `count` is at most 9.
    ///
    /// These nodes do not return after a crash. For that, start them in a [program](Host::run).
    ///
    /// # Errors
    ///
    /// If a node does not start, or stops.
    pub async fn start_cluster(
        &self,
        count: usize,
    ) -> Result<Vec<Node>, Box<dyn std::error::Error + Send + Sync>> {
        self.start_cluster_with(count, |_, builder| builder).await
    }

    /// Like [`start_cluster`](Self::start_cluster), but lets you change each node's options.
    ///
    /// # Errors
    ///
    /// If a node does not start, or stops.
    pub async fn start_cluster_with(
        &self,
        count: usize,
        mut adjust: impl FnMut(&Host, Builder) -> Builder,
    ) -> Result<Vec<Node>, Box<dyn std::error::Error + Send + Sync>> {
        let hosts = self.hosts(count);
        let mut nodes = Vec::new();
        for host in &hosts {
            let builder = host.builder().voters(hosts.iter().map(Host::name)).data_dir("data");
            nodes.push(adjust(host, builder).start().await?);
        }
        for node in &nodes {
            node.cluster_id().await?;
        }
        for node in &nodes {
            // No event reports the contact with the voters. The request fails if the node stops.
            while node.is_cut_off() {
                node.identity().await?;
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
        }
        Ok(nodes)
    }

    /// Starts a node on each of [`hosts(count)`](Self::hosts), without voters, and waits until each
    /// would send work to all the others. Such a cluster has members, pools and state, but no leases.
    ///
    /// # Errors
    ///
    /// If a node does not start, or stops.
    pub async fn start_cluster_without_voters(
        &self,
        count: usize,
    ) -> Result<Vec<Node>, Box<dyn std::error::Error + Send + Sync>> {
        let mut nodes = Vec::new();
        for host in self.hosts(count) {
            nodes.push(host.builder().start().await?);
        }
        for node in &nodes {
            node.pool().build().await?.wait_for(|members| members.len() >= count).await?;
        }
        Ok(nodes)
    }

    /// The network's store, for [`Builder::store`](crate::Builder::store).
    pub fn store(&self) -> MemoryStore {
        self.store.clone()
    }

    /// Sets after how much simulated time the test fails, because it seems to hang. Default: ten
    /// minutes.
    pub fn set_time_limit(&self, limit: Duration) {
        self.world.set_time_limit(limit);
    }

    pub(super) fn all_hosts(&self) -> Vec<Host> {
        lock(&self.hosts).clone()
    }
}

/// # Faults
///
/// These affect what is sent from now on, by nodes and through [sockets](Host::tcp_connect).
///
/// # Panics
///
/// If a name is that of no host.
impl Network {
    /// Cuts all links between these hosts and the present others, in both directions.
    #[track_caller]
    pub fn partition(&self, side: &[&str]) {
        self.world.note_fault(format_args!("{} cut off from the others", side.join(", ")));
        self.set_partition(side, true);
    }

    /// Cuts the link from one host to another. The other direction still works.
    #[track_caller]
    pub fn cut(&self, from: &str, to: &str) {
        self.world.note_fault(format_args!("link from {from} to {to} cut"));
        self.set_cut(from, to, true);
    }

    /// Repairs the link from one host to another.
    #[track_caller]
    pub fn repair(&self, from: &str, to: &str) {
        self.world.note_fault(format_args!("link from {from} to {to} repaired"));
        self.set_cut(from, to, false);
    }

    /// Whether the link from one host to another is cut.
    #[track_caller]
    pub fn is_cut(&self, from: &str, to: &str) -> bool {
        let (from, to) = (self.assert_exists(from), self.assert_exists(to));
        lock(&self.world.links).conditions().is_cut(from, to)
    }

    /// Loses this share of all datagrams, from 0 to 1.
    #[track_caller]
    pub fn set_loss(&self, share: f64) {
        assert!((0.0..=1.0).contains(&share), "a loss of {share} is outside 0..=1");
        self.world.note_fault(format_args!("loss of {:.0} %", 100.0 * share));
        self.world.change_conditions(|it| it.set_loss(share));
    }

    /// Delays each datagram by a random time within this range, which also reorders them.
    pub fn set_delay(&self, delay: RangeInclusive<Duration>) {
        self.world.note_fault(format_args!(
            "delay of {:.0?} to {:.0?}",
            delay.start(),
            delay.end()
        ));
        self.world.change_conditions(|it| it.set_delay(Some(delay)));
    }

    pub(super) fn end_delay(&self) {
        self.world.note_fault("delay ends");
        self.world.change_conditions(|it| it.set_delay(None));
    }

    /// Begins or ends an outage of the [store](Self::store), during which it answers nothing.
    pub fn set_store_available(&self, is_available: bool) {
        self.world.note_fault(if is_available { "store is back" } else { "store is down" });
        self.store.set_available(is_available);
    }

    /// Ends all cuts, loss and delay, and an outage of the store. Hosts stay as they are.
    pub fn heal(&self) {
        self.world.note_fault("network healed");
        self.world.change_conditions(Conditions::heal);
        self.store.set_available(true);
    }

    #[track_caller]
    pub(super) fn set_partition(&self, side: &[&str], is_cut: bool) {
        for outside in self.all_hosts().iter().filter(|host| !side.contains(&host.name())) {
            for inside in side {
                self.set_cut(inside, outside.name(), is_cut);
                self.set_cut(outside.name(), inside, is_cut);
            }
        }
    }

    #[track_caller]
    fn set_cut(&self, from: &str, to: &str, is_cut: bool) {
        let (from, to) = (self.assert_exists(from), self.assert_exists(to));
        self.world.change_conditions(|it| it.set_cut(from, to, is_cut));
    }

    /// Returns the host's address.
    #[track_caller]
    pub(super) fn assert_exists(&self, name: &str) -> IpAddr {
        let found = lock(&self.hosts).iter().find(|host| host.name() == name).map(Host::ip);
        let Some(ip) = found else { panic!("no host is called {name:?}") };
        ip
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        let failure = self.world.take_failure();
        self.runner.abort();
        self.world.close();
        if thread::panicking() {
            eprintln!("{}", failure.unwrap_or_else(|| self.world.report("the test has panicked")));
        } else if let Some(failure) = failure {
            panic!("{failure}");
        }
    }
}
