//! Clusters whose crashed members get no verdict, and what many such members cost.

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use gossip::core::Node;
use gossip::{Config, ConfigBuilder, NodeId};

use crate::host::Host;
use crate::invariants::pools::{pool, pools_are_exact};
use crate::world::World;
use crate::{MS, Nanos};

use super::require;

/// How many short-lived nodes start and crash together.
const BATCH: usize = 20;

/// Whether a cluster has voters, and whether they can decide.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Voters {
    None,
    Up,
    MajorityDown,
}

pub fn cluster(config: ConfigBuilder, nodes: usize, voters: Voters, seed: u64) -> World {
    let initial_voters = (0..if voters == Voters::None { 0 } else { 3 }).map(|n| format!("n{n}"));
    let mut world = World::new(config.voters(initial_voters).build().expect("valid"), nodes, seed);
    (world.driver.refreshes_seeds, world.observers.records_heartbeats) = (true, false);
    if voters != Voters::None {
        world.give_disks();
    }
    world.start_all();
    world.run_for(Duration::from_secs(15));
    if voters == Voters::MajorityDown {
        world.crash(1);
        world.crash(2);
        world.run_for(Duration::from_secs(5));
    }
    pools_are_exact(&world).expect("the cluster has formed");
    world
}

pub fn node(world: &World, host: usize) -> &Node {
    world.hosts[host].node.as_ref().expect("it runs")
}

pub fn running(world: &World) -> Vec<usize> {
    (0..world.hosts.len()).filter(|&host| world.hosts[host].is_up()).collect()
}

/// Starts a node under a new name, and returns its host.
pub fn add_node(world: &mut World) -> usize {
    let index = world.hosts.len();
    let host = Host::new(index, &mut world.rng);
    world.addrs.insert(host.addr, index);
    world.hosts.push(host);
    world.observers.pauses.push(Vec::new());
    world.start(index, 1);
    world.drain(index);
    index
}

/// Kills hosts and runs for `length`. Returns the last time, from the kill on, at which a pool had
/// one of them.
pub fn offered_for(world: &mut World, victims: &[usize], length: Nanos, step: Nanos) -> Nanos {
    victims.iter().for_each(|&host| world.crash(host));
    let dead: BTreeSet<NodeId> = victims.iter().map(|&host| world.hosts[host].id.clone()).collect();
    let (survivors, mut last) = (running(world), 0);
    for elapsed in (step..=length).step_by(step as usize) {
        world.run_for(Duration::from_nanos(step));
        if survivors.iter().any(|&host| !pool(&world.hosts[host]).is_disjoint(&dead)) {
            last = elapsed;
        }
    }
    last
}

/// Bytes a second that a running node sends, with IP and UDP headers.
pub fn idle_traffic(world: &mut World) -> u64 {
    let sent = |world: &World| world.network.stats.bytes + 28 * world.network.stats.datagrams;
    let before = sent(world);
    world.run_for(Duration::from_secs(20));
    (sent(world) - before) / 20 / running(world).len() as u64
}

/// The bytes a second that a node sends, and the milliseconds until a crash is noticed, before and
/// after many nodes have come and crashed.
#[derive(Debug)]
pub struct CrashedNames {
    nodes: usize,
    names: usize,
    fresh: (u64, u64),
    after: (u64, u64),
}

impl CrashedNames {
    /// Half of the names fit into the member list, or 16,384 if there are more than that.
    pub fn measure(nodes: usize, names: usize) -> Self {
        let names = names - names % BATCH;
        let members_max = if names > 16_384 { 16_384 } else { names / 2 };
        let settings =
            Config::builder("sim").members_max(members_max).forget_after(Duration::from_hours(24));
        let mut world = cluster(settings, nodes, Voters::None, 1);
        world.run_for(Duration::from_secs(30));
        let measure = |world: &World| {
            let traffic = idle_traffic(&mut world.clone());
            let noticed = |host: usize| {
                let mut world = world.clone();
                world.run_for(Duration::from_millis(137 * host as u64));
                offered_for(&mut world, &[host], 600 * MS, 10 * MS)
            };
            (traffic, (1..nodes).map(noticed).sum::<Nanos>() / (nodes as u64 - 1) / MS)
        };
        let fresh = measure(&world);
        for _ in 0..names / BATCH {
            let pods: Vec<usize> = (0..BATCH).map(|_| add_node(&mut world)).collect();
            world.run_for(Duration::from_secs(2));
            pods.into_iter().for_each(|host| world.crash(host));
        }
        world.run_for(Duration::from_secs(30));
        assert_eq!(pools_are_exact(&world), Ok(()));
        let listed = node(&world, 0).members().count();
        assert_eq!((listed, node(&world, 0).counters().members_refused), (members_max, 0));
        let (oldest, newest) = (&world.hosts[nodes].id, &world.hosts[world.hosts.len() - 1].id);
        assert!(
            node(&world, 0).member(oldest).is_none() && node(&world, 0).member(newest).is_some()
        );
        let after = measure(&world);
        Self { nodes, names, fresh, after }
    }

    pub fn check(&self) -> Result<(), String> {
        require(2 * self.after.0 <= 3 * self.fresh.0, "the traffic has grown by over half", self)?;
        require(4 * self.after.1 <= 5 * self.fresh.1, "detection is over a quarter slower", self)
    }
}

impl fmt::Display for CrashedNames {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { nodes, names, fresh, after } = self;
        write!(
            f,
            "{nodes} nodes, (bytes/s, ms until noticed): {fresh:?} when fresh, {after:?} after \
             {names} crashed names"
        )
    }
}
