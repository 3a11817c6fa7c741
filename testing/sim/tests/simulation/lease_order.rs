//! Nodes that wait for a lease get it in the order in which they asked.

use std::time::Duration;

use gossip::lease::LeaseName;
use gossip_sim::world::{World, config};

const HOSTS: usize = 8;

/// With `crash`, a voter fails while all are waiting. Over the seeds, that is the one that gets the
/// requests first.
fn check(seed: u64, crash: bool) {
    let mut world =
        World::new(config(100).voters(["n0", "n1", "n2"]).build().expect("valid"), HOSTS, seed);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(5));
    let lease = LeaseName::new("lease").expect("a name");
    let mut order: Vec<usize> = (if crash { 3 } else { 0 }..HOSTS).collect();
    (1..order.len()).for_each(|at| order.swap(at, world.rng.index(at + 1)));
    for &host in &order {
        let now = world.hosts[host].now(world.now);
        world.hosts[host].node.as_mut().expect("it runs").acquire(now, &lease).expect("it runs");
        world.drain(host);
        world.run_for(Duration::from_millis(400));
    }
    if crash {
        world.crash(seed as usize % 3);
    }
    for &host in &order {
        world.run_for(Duration::from_secs(2));
        let now = world.hosts[host].now(world.now);
        let node = world.hosts[host].node.as_mut().expect("it runs");
        assert!(node.quorum().holds(&lease).is_some(), "seed {seed}: n{host} is next in {order:?}");
        node.release(now, &lease).expect("it runs");
        world.drain(host);
    }
}

#[test]
fn waiters_get_a_lease_in_order_of_arrival() {
    (0..5).for_each(|seed| check(seed, false));
}

#[test]
fn the_order_of_waiters_survives_the_failure_of_a_voter() {
    (0..9).for_each(|seed| check(seed, true));
}
