//! Rejoin backoff: a node whose datagrams reach hardly any other node.

use std::time::Duration;

use gossip_sim::network::Rule;
use gossip_sim::rng::Rng;
use gossip_sim::world::{World, config};

/// A cluster with or without rejoin backoff. In a large one, nodes that want no lease get no
/// vouchers.
fn cluster(hosts: usize, large: bool, backs_off: bool, seed: u64) -> World {
    let config = config(200).voters(["n0", "n1", "n2"]).full_mesh_max(if large { 4 } else { 16 });
    let mut world = World::new(config.build().expect("valid"), hosts, seed);
    world.give_disks();
    (world.driver.refreshes_seeds, world.mutants.skips_backoff) = (true, !backs_off);
    world.start_all();
    world.run_for(Duration::from_secs(20));
    world
}

/// For an hour, one node hears the others but is hardly heard itself. Returns how many incarnations
/// it has had, and whether it is healthy five minutes after the fault ends.
fn incarnations(seed: u64, large: bool, backs_off: bool) -> (u64, bool) {
    let mut rng = Rng::new(seed);
    let hosts = if large { 12 } else { 5 + rng.index(3) };
    let mut world = cluster(hosts, large, backs_off, seed);
    let lonely = 3 + rng.index(hosts - 3);
    // Voters that hear it keep it alive, and so do observers.
    let hears = rng.index(3);
    let deaf = (0..hosts).filter(|&host| host != lonely && host != hears && (large || host < 3));
    world.network.rules.push((0, Rule::OneWay(vec![lonely], deaf.collect())));
    world.run_for(Duration::from_hours(1));
    let incarnations = world.hosts[lonely].starts;
    world.network.rules.clear();
    world.run_for(Duration::from_secs(310));
    (incarnations, gossip_sim::invariants::membership::converged(&world).is_ok())
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_node_that_few_others_hear_rejoins_with_backoff() {
    for (seed, large) in [(1, false), (2, false), (3, false), (1, true), (2, true)] {
        let (waiting, recovered) = incarnations(seed, large, true);
        println!("{waiting} incarnations in an hour");
        assert!(
            waiting <= 25 && recovered,
            "seed {seed}: {waiting} incarnations, and recovered again: {recovered}"
        );
    }
}

/// The same node without backoff.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_node_that_comes_back_at_once_is_caught() {
    for (seed, large) in [(1, false), (2, true)] {
        let (without_backoff, _) = incarnations(seed, large, false);
        assert!(without_backoff > 100, "{without_backoff} incarnations");
    }
}

/// A node that is repeatedly paused for long enough to be evicted, and is healthy in between.
#[test]
fn a_node_that_was_healthy_rejoins_at_once_however_often_it_was_evicted() {
    for large in [false, true] {
        let mut world = cluster(12, large, true, 1);
        for round in 1..7 {
            world.pause(9);
            // Longer than `silence_max`, since the detectors learn to tolerate shorter pauses.
            world.run_for(Duration::from_secs(12));
            world.unpause(9);
            world.run_for(Duration::from_secs(2));
            assert_eq!(world.hosts[9].starts, 1 + round, "large: {large}");
            world.run_for(Duration::from_secs(20));
        }
    }
}
