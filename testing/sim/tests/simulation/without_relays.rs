//! A node that has no relay to ask judges a silent neighbour by direct probes.

use std::time::Duration;

use gossip::Config;
use gossip_sim::network::Rule;
use gossip_sim::world::{Step, World};
use gossip_sim::{MS, SECOND};

use crate::support::{suspects, time_until};

fn cluster(hosts: usize, voters: usize, indirect_probes: usize, seed: u64) -> World {
    let voters = (0..voters).map(|host| format!("n{host}"));
    let config = Config::builder("sim").voters(voters).indirect_probes(indirect_probes);
    let mut world = World::new(config.build().expect("valid"), hosts, seed);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_millis(10_000 + 37 * seed));
    world
}

#[track_caller]
fn assert_suspected_soon(mut world: World) {
    world.crash(1);
    let time = time_until(&mut world, 0, |event| suspects(event, 0, 1));
    assert!(time <= 500 * MS, "{} ms with {:?}", time / MS, world.config);
}

#[test]
fn a_silent_host_is_suspected_within_half_a_second() {
    for seed in 0..10 {
        for voters in [0, 1] {
            assert_suspected_soon(cluster(2, voters, 3, seed));
            assert_suspected_soon(cluster(2, voters, 0, seed));
            assert_suspected_soon(cluster(5, voters, 0, seed));
        }
    }
}

#[test]
fn so_is_one_of_the_last_two_survivors() {
    for seed in 0..5 {
        for voters in [0, 1, 3, 5] {
            let mut world = cluster(6, voters, 3, seed);
            (2..6).for_each(|host| world.crash(host));
            world.run_for(Duration::from_secs(3 + 4 * seed));
            assert_suspected_soon(world);
        }
    }
}

#[test]
fn a_pair_that_loses_30_percent_errs_at_most_once_in_ten_minutes() {
    let mistakes = |seed: u64| {
        let mut world = cluster(2, seed as usize % 2, 3, seed);
        world.network.rules.push((0, Rule::Loss(0.3)));
        let (until, mut count) = (world.now + 600 * SECOND, 0);
        while let Some(step) = world.step(until) {
            if let Step::Host(host, events) = step {
                count += events.iter().filter(|event| suspects(event, host, 1 - host)).count();
            }
        }
        count
    };
    let counts: Vec<usize> = (0..20).map(mistakes).collect();
    println!("{counts:?}");
    assert!(counts.iter().all(|&count| count <= 1));
}
