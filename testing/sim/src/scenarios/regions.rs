//! A cluster in three distant regions, with one voter in each and default settings.

use std::time::Duration;

use gossip::lease::LeaseName;

use crate::network::Rule;
use crate::world::{World, config};
use crate::{MS, Nanos};

/// The longest that a failover may take.
pub const FAILOVER_MAX_MS: u64 = 3_500;
const HOSTS: usize = 24;
/// The delay in one direction between each pair of regions. The round trips are 80, 150 and 230 ms.
const DELAYS: [(usize, usize, Nanos); 3] = [(0, 1, 40 * MS), (0, 2, 75 * MS), (1, 2, 115 * MS)];

fn hosts_in(region: usize) -> Vec<usize> {
    (region..HOSTS).step_by(3).collect()
}

fn lease() -> LeaseName {
    LeaseName::new("leader").expect("a name")
}

fn three_regions(seed: u64) -> World {
    let mut world =
        World::new(config(100).voters(["n0", "n1", "n2"]).build().expect("valid"), HOSTS, seed);
    for (from, to, delay) in
        DELAYS.into_iter().flat_map(|(a, b, delay)| [(a, b, delay), (b, a, delay)])
    {
        world.network.rules.push((0, Rule::Slow(hosts_in(from), hosts_in(to), delay)));
    }
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(10));
    world
}

fn acquire(world: &mut World, host: usize) {
    let now = world.hosts[host].now(world.now);
    world.hosts[host].node.as_mut().expect("it runs").acquire(now, &lease()).expect("it runs");
    world.drain(host);
    world.run_for(Duration::from_secs(3));
}

fn holds(world: &World, host: usize) -> bool {
    world.hosts[host].node.as_ref().is_some_and(|node| node.quorum().holds(&lease()).is_some())
}

/// The milliseconds from the loss of the holder's region until a node of the next region holds the
/// lease.
pub fn failover_ms(seed: u64, region: usize) -> u64 {
    let mut world = three_regions(seed);
    let (holder, waiter) = (3 + region, 3 + (region + 1) % 3);
    acquire(&mut world, holder);
    acquire(&mut world, waiter);
    assert!(holds(&world, holder), "seed {seed}");
    assert!(
        world.view(0).expect("a view").tombstones.is_empty(),
        "seed {seed}: distance alone evicts no node"
    );

    let lost_at = world.now;
    hosts_in(region).into_iter().for_each(|host| world.crash(host));
    while !holds(&world, waiter) {
        world.step(lost_at + 30_000 * MS).expect("the lease passes on");
    }
    let view = world.view(waiter).expect("a view");
    assert!(
        view.tombstones.keys().all(|id| !world.host_called(id).expect("a host").is_up()),
        "seed {seed}"
    );
    (world.now - lost_at) / MS
}
