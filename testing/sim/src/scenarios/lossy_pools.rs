//! The promises of pools, on links that also lose datagrams at random.

use std::ops::Range;
use std::time::Duration;

use gossip::{Config, Metadata};

use crate::network::Rule;
use crate::pool_keeper::PoolKeeper;
use crate::world::World;
use crate::{MS, Nanos, SECOND};

const STEP: Nanos = 50 * MS;
const ZONE_SIZE: usize = 4;
const DRAIN_MAX: Nanos = 30 * SECOND;

/// How long a drain takes to reach all pools of twenty members, each of which has 150 bytes of
/// metadata and changes an entry every 5 s.
pub fn drain_time(loss: f64, seed: u64) -> Duration {
    let (nodes, draining) = (20, 10);
    let mut cluster = Cluster::new(nodes, 3, loss, seed);
    for host in 0..nodes {
        cluster.set(host, "about", &"x".repeat(150));
    }
    let change_next = |cluster: &mut Cluster| {
        let number = cluster.world.now / (250 * MS);
        cluster.set(number as usize % nodes, "load", &number.to_string());
        cluster.run(250 * MS);
    };
    for _ in 0..60 {
        change_next(&mut cluster);
    }
    let start = cluster.world.now;
    cluster.set(draining, Metadata::DRAINING, "true");
    while (0..nodes).any(|host| cluster.has(host, draining))
        && cluster.world.now < start + DRAIN_MAX
    {
        change_next(&mut cluster);
    }
    Duration::from_nanos(cluster.world.now - start)
}

/// How often a healthy node's pool changes while one of eight is cut off for 2 s, eight times.
pub fn changes_by_flapping(loss: f64, seed: u64) -> u32 {
    let mut cluster = Cluster::new(8, 0, loss, seed);
    let before = cluster.pools[0].changes();
    for _ in 0..8 {
        cluster.world.network.rules.push((1, Rule::Partition(vec![7])));
        cluster.run(2 * SECOND);
        cluster.world.network.rules.pop();
        cluster.run(5 * SECOND);
    }
    cluster.pools[0].changes() - before
}

/// How often the pools of two zones change from 10 to 55 s after the link between them has failed.
/// One member reaches both.
pub fn changes_in_partial_partition(loss: f64, seed: u64) -> u32 {
    let mut cluster = Cluster::new(2 * ZONE_SIZE + 1, 0, loss, seed);
    let (one, other) = (0..ZONE_SIZE, ZONE_SIZE..2 * ZONE_SIZE);
    cluster.cut(one.clone(), other.clone());
    cluster.cut(other, one);
    let changes = |cluster: &Cluster| -> u32 {
        cluster.pools[..2 * ZONE_SIZE].iter().map(PoolKeeper::changes).sum()
    };
    cluster.run(10 * SECOND);
    let before = changes(&cluster);
    cluster.run(45 * SECOND);
    changes(&cluster) - before
}

struct Cluster {
    world: World,
    pools: Vec<PoolKeeper>,
}

impl Cluster {
    fn new(nodes: usize, voters: usize, loss: f64, seed: u64) -> Self {
        let config = Config::builder("sim").voters((0..voters).map(|n| format!("n{n}")));
        let mut world = World::new(config.build().expect("valid"), nodes, seed);
        world.give_disks();
        world.observers.records_heartbeats = false;
        world.start_all();
        let mut cluster = Self { pools: world.hosts.iter().map(PoolKeeper::of).collect(), world };
        cluster.run(12 * SECOND);
        cluster.world.network.rules.push((0, Rule::Loss(loss)));
        cluster.run(10 * SECOND);
        cluster
    }

    fn run(&mut self, length: Nanos) {
        for _ in 0..length / STEP {
            self.world.run_for(Duration::from_nanos(STEP));
            for (pool, host) in self.pools.iter_mut().zip(&self.world.hosts) {
                pool.update(host, self.world.now);
            }
        }
    }

    fn set(&mut self, host: usize, key: &str, value: &str) {
        self.world.command(host, |node, now| node.set_metadata(now, key, value).is_ok());
    }

    fn cut(&mut self, from: Range<usize>, to: Range<usize>) {
        self.world.network.rules.push((1, Rule::OneWay(from.collect(), to.collect())));
    }

    fn has(&self, host: usize, member: usize) -> bool {
        self.pools[host].names().contains(&self.world.hosts[member].id)
    }
}
