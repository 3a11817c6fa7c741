//! A seed that leaves and returns knows no member, so the members have to find it.

use std::time::Duration;

use gossip_sim::world::World;

use crate::support::{default_cluster, sends_work};

/// Returns the number of seeds.
fn stop_seeds(world: &mut World) -> usize {
    let seeds = world.seeds().len();
    for seed in 0..seeds {
        assert!(world.command(seed, |node, now| node.leave(now).is_ok()));
    }
    world.run_for(Duration::from_secs(1));
    (0..seeds).for_each(|seed| world.crash(seed));
    seeds
}

#[test]
fn seeds_that_restart_together_are_found_within_a_second() {
    for (hosts, seconds) in [(5, 1), (5, 13), (5, 295), (40, 3)] {
        let mut world = default_cluster(hosts, 0, 1);
        let seeds = stop_seeds(&mut world);
        world.run_for(Duration::from_secs(seconds));
        for seed in 0..seeds {
            world.start(seed, world.hosts[seed].stored + 1);
            world.drain(seed);
        }
        world.run_for(Duration::from_secs(1));
        for seed in 0..seeds {
            assert!((seeds..hosts).any(|to| sends_work(&world, seed, to)), "{hosts}, {seconds} s");
        }
        world.run_for(Duration::from_secs(2));
        assert!((0..hosts).all(|host| sends_work(&world, host, 0) && sends_work(&world, 0, host)));
    }
}

#[test]
fn the_probes_of_a_seed_do_not_grow_with_the_cluster_and_end() {
    let probes = |world: &World| -> u64 {
        world.hosts.iter().flat_map(|host| &host.node).map(|node| node.counters().probes).sum()
    };
    for (hosts, seconds, expected) in [(12, 5, 10..25), (60, 5, 10..25), (5, 300, 0..1)] {
        let mut world = default_cluster(hosts, 0, 1);
        let seeds = stop_seeds(&mut world) as u64;
        world.run_for(Duration::from_secs(seconds));
        let before = probes(&world);
        world.run_for(Duration::from_secs(10));
        let per_second = (probes(&world) - before).div_ceil(10 * seeds);
        assert!(expected.contains(&per_second), "{hosts}: {per_second}");
    }
}
