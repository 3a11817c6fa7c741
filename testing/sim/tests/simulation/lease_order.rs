//! Nodes that wait for a lease get it in the order in which they asked.

use std::collections::BTreeMap;
use std::time::Duration;

use gossip::Event;
use gossip::lease::{LeaseName, LeaseState};
use gossip_sim::SECOND;
use gossip_sim::world::{Step, World, config};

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

const CONTENDERS: usize = 12;

/// Fairness: many nodes want one lease, and each releases it as soon as it has it, and requests it
/// again at once.
///
/// The first hosts vote and contend too: a request of a voter to itself is the first to arrive.
#[test]
fn each_contender_gets_its_turn() {
    for seed in 1..6 {
        let config = config(100).voters(["n0", "n1", "n2"]).build().expect("valid");
        let mut world = World::new(config, CONTENDERS, seed);
        world.give_disks();
        world.start_all();
        world.run_for(Duration::from_secs(10));
        let lease = LeaseName::new("lease").expect("a name");
        let ask = |world: &mut World, host: usize, gives_back: bool| {
            let now = world.hosts[host].now(world.now);
            if let Some(node) = &mut world.hosts[host].node {
                if gives_back {
                    node.release(now, &lease).expect("it runs");
                }
                node.acquire(now, &lease).expect("it runs");
            }
            world.drain(host)
        };
        (0..CONTENDERS).for_each(|host| drop(ask(&mut world, host, false)));
        let mut granted: Vec<usize> = Vec::new();
        let until = world.now + 60 * SECOND;
        while granted.len() < 10 * CONTENDERS {
            let Some(step) = world.step(until) else {
                panic!("seed {seed}: {} grants in a minute", granted.len())
            };
            let Step::Host(host, events) = step else { continue };
            let has_it =
                |event: &Event| matches!(event, Event::Lease { state: LeaseState::Granted, .. });
            if events.iter().any(has_it) {
                granted.push(host);
                ask(&mut world, host, true);
            }
        }
        // In every window of twice twelve grants, each contender has a turn.
        for stretch in granted.windows(2 * CONTENDERS) {
            let mut turns: BTreeMap<usize, usize> = BTreeMap::new();
            stretch.iter().for_each(|host| *turns.entry(*host).or_default() += 1);
            assert_eq!(turns.len(), CONTENDERS, "seed {seed}: {stretch:?}");
        }
    }
}
