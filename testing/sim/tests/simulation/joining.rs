//! Joining under heavy loss, with seeds that are down, appear late or restart, and at a used
//! address or under a used name.

use std::time::Duration;

use gossip::pool::{Filter, HOLD_DEFAULT, Tracker};
use gossip::{Config, Event};
use gossip_sim::invariants::pools::{pool, pools_are_exact};
use gossip_sim::network::Rule;
use gossip_sim::seeds::{seed_count, seed_range};
use gossip_sim::world::{World, config};
use gossip_sim::{MS, Nanos, SECOND};

use crate::membership::events;
use crate::support::{default_cluster, sends_work};

fn start(world: &mut World, host: usize, config: &Config, seeds: &[usize]) {
    let seeds = seeds.iter().map(|&seed| world.hosts[seed].addr).collect();
    world.hosts[host].start(world.now, config, seeds, 1, &mut world.rng);
    world.drain(host);
}

/// Two clusters have one name: hosts 0 to 3, and hosts 4 to 6. Host 3 crashes, and host 7 of the
/// second cluster gets its address while its own seeds are out of reach.
#[test]
fn a_node_at_the_address_of_another_clusters_member_joins_its_own_seeds() {
    for case in 0..8 {
        let [has_voters, same_name, was_seed] = [1, 2, 4].map(|bit| case & bit != 0);
        let settings = |first: usize| {
            let initial_voters =
                (first..first + if has_voters { 3 } else { 0 }).map(|n| format!("n{n}"));
            Config::builder("sim").voters(initial_voters).build().expect("valid")
        };
        let mut world = World::new(settings(0), 8, case);
        if has_voters {
            world.hosts[..7].iter_mut().for_each(|host| host.new_disk(&mut world.rng));
        }
        (0..4).for_each(|host| {
            start(
                &mut world,
                host,
                &settings(0),
                if was_seed { &[0, 1, 2, 3] } else { &[0, 1, 2] },
            );
        });
        (4..7).for_each(|host| start(&mut world, host, &settings(4), &[4, 5, 6]));
        world.run_for(Duration::from_secs(10));
        world.crash(3);
        world.displace(7, world.hosts[3].addr);
        if same_name {
            world.hosts[7].id = world.hosts[3].id.clone();
        }
        world.network.rules.push((0, Rule::OneWay(vec![7], vec![4, 5, 6])));
        let seeds = world.hosts[4..7].iter().map(|host| host.addr).collect();
        let follower = Config::builder("sim").build().expect("valid");
        world.hosts[7].start(world.now, &follower, seeds, 5, &mut world.rng);
        world.drain(7);
        world.run_for(Duration::from_secs(15));
        let sizes = |world: &World| [0, 4, 7].map(|host| pool(&world.hosts[host]).len());
        assert_eq!(sizes(&world), [3, 3, 1], "case {case}");
        world.network.rules.clear();
        world.run_for(Duration::from_mins(1));
        // Without voters or keys, a seed's address or a member's name and address together make the
        // two clusters one.
        if has_voters || !(same_name || was_seed) {
            assert_eq!(sizes(&world), [3, 4, 4], "case {case}");
        }
    }
}

/// Two clusters without voters use the same names. The second one's n4 gets the address of the
/// first one's crashed n3.
#[test]
fn clusters_with_the_same_member_names_do_not_disturb_each_other() {
    for (seed, pause_ms) in seed_range(0, 40).zip([0, 300, 3_000].into_iter().cycle()) {
        let config = Config::builder("sim").build().expect("valid");
        let mut world = World::new(config.clone(), 9, seed);
        (0..5).for_each(|host| start(&mut world, host, &config, &[0, 1, 2]));
        let start_second = |world: &mut World, host: usize, name: usize| {
            world.hosts[host].id = world.hosts[name].id.clone();
            let seeds = world.hosts[5..8].iter().map(|host| host.addr).collect();
            world.hosts[host].start(world.now, &config, seeds, 7, &mut world.rng);
            world.drain(host);
        };
        (0..3).for_each(|name| start_second(&mut world, 5 + name, name));
        world.run_for(Duration::from_secs(5));
        (3..5).for_each(|host| world.crash(host));
        world.run_for(Duration::from_millis(pause_ms));
        world.displace(8, world.hosts[3].addr);
        start_second(&mut world, 8, 4);
        let said = events(&mut world, 60 * SECOND);
        let is_alarm = |event: &Event| {
            matches!(
                event,
                Event::NameConflict { .. } | Event::Refused { .. } | Event::Superseded { .. }
            )
        };
        assert_eq!(said.iter().find(|(_, event)| is_alarm(event)), None, "seed {seed}");
        assert_eq!(
            [0, 1, 2, 5, 8].map(|host| pool(&world.hosts[host]).len()),
            [3, 3, 3, 4, 4],
            "seed {seed}"
        );
    }
}

/// The seed has lost its state, and its own seeds are gone for good.
#[test]
fn a_seed_whose_own_seeds_are_silent_is_taken_in_after_a_while() {
    for seed in seed_range(0, 40) {
        let mut world = World::new(config(100).build().expect("valid"), 6, seed);
        world.start_all();
        world.run_for(Duration::from_secs(5));
        (0..3).for_each(|host| world.crash(host));
        world.start(0, 2);
        world.drain(0);
        world.run_for(Duration::from_secs(10));
        assert_eq!(pools_are_exact(&world), Ok(()), "seed {seed}");
    }
}

#[test]
fn a_restart_at_another_address_raises_no_alarm() {
    for (seed, hosts) in (0..8).zip([4, 30].into_iter().cycle()) {
        let mut world = World::new(config(100).build().expect("valid"), hosts, seed);
        world.start_all();
        world.run_for(Duration::from_millis(10_000 + 37 * seed));
        let victim = hosts - 1;
        world.crash(victim);
        world.displace(victim, ([10, 9, 9, 9], 7000).into());
        world.start(victim, 2);
        world.drain(victim);
        let said = events(&mut world, 5 * SECOND);
        let is_alarm = |event: &Event| {
            matches!(
                event,
                Event::NameConflict { .. } | Event::Refused { .. } | Event::SeedsSilent { .. }
            )
        };
        assert_eq!(said.iter().find(|(_, event)| is_alarm(event)), None, "seed {seed}");
        assert_eq!(pools_are_exact(&world), Ok(()), "seed {seed}");
    }
}

/// Hosts with the default settings, none of which has started.
fn default_world(hosts: usize, voters: usize, seed: u64) -> World {
    let config = Config::builder("sim").voters((0..voters).map(|n| format!("n{n}")));
    let mut world = World::new(config.build().expect("valid"), hosts, seed);
    world.observers.records_heartbeats = false;
    if voters > 0 {
        world.give_disks();
    }
    world
}

/// Runs until the pools of all running nodes are whole at once, or for a minute. Returns how long
/// that took.
fn time_until_whole(world: &mut World) -> Nanos {
    let running: Vec<usize> =
        (0..world.hosts.len()).filter(|&host| world.hosts[host].is_up()).collect();
    let tracker =
        |&host: &usize| Tracker::new(world.hosts[host].id.clone(), Filter::default(), HOLD_DEFAULT);
    let (began, mut pools) = (world.now, Vec::from_iter(running.iter().map(tracker)));
    while world.now < began + 60 * SECOND
        && pools.iter().any(|pool| pool.snapshot().len() < running.len())
    {
        world.run_for(Duration::from_millis(100));
        for (&host, pool) in running.iter().zip(&mut pools) {
            let members = world.hosts[host].node.iter().flat_map(|node| node.members());
            pool.update(Duration::from_nanos(world.now), members);
        }
    }
    world.now - began
}

/// Prints the distribution of the times, and checks that at most one in a hundred exceeds `limit`.
/// With random loss, no limit holds for all.
fn assert_within(case: &str, mut times: Vec<(Nanos, u64)>, limit: Nanos) {
    times.sort_unstable();
    let late = times.iter().filter(|(time, _)| *time > limit).count();
    let (median, (longest, seed)) = (times[times.len() / 2].0, times[times.len() - 1]);
    let summary = format!(
        "{case}: median {} ms, longest {} ms (seed {seed}), {late} of {} late",
        median / MS,
        longest / MS,
        times.len()
    );
    println!("{summary}");
    assert!(100 * late <= times.len(), "{summary}");
}

fn form_at_half_loss(hosts: usize, seeds: u64, limit: Nanos) {
    for voters in [0, 3] {
        let mut times = Vec::new();
        for seed in 0..seeds {
            let mut world = default_world(hosts, voters, seed);
            world.network.rules.push((0, Rule::Loss(0.5)));
            let config = world.config.clone();
            // A single seed is the bottleneck. Of three, each may gather a cluster of its own.
            let list = 0..[1, 3][(seed as usize + voters) % 2];
            for host in 0..hosts {
                let others = Vec::from_iter(list.clone().filter(|&other| other != host));
                start(&mut world, host, &config, &others);
            }
            times.push((time_until_whole(&mut world), seed));
        }
        assert_within(&format!("{hosts} nodes, {voters} voters"), times, limit);
    }
}

#[test]
fn ten_nodes_form_a_cluster_in_five_seconds_at_half_loss() {
    form_at_half_loss(10, seed_count(10), 5 * SECOND);
}

#[test]
fn a_hundred_nodes_form_a_cluster_in_fifteen_seconds_at_half_loss() {
    form_at_half_loss(100, seed_count(10).div_ceil(10), 15 * SECOND);
}

/// The running seed waits for the other one, and meanwhile ignores nodes that have joined a
/// cluster.
#[test]
fn a_seed_whose_own_seed_is_down_admits_new_nodes_at_half_loss() {
    let mut times = Vec::new();
    for seed in seed_range(0, 10) {
        let mut world = default_world(5, 0, seed);
        world.network.rules.push((0, Rule::Loss(0.5)));
        let config = world.config.clone();
        start(&mut world, 0, &config, &[4]);
        (1..4).for_each(|host| start(&mut world, host, &config, &[0, 4]));
        times.push((time_until_whole(&mut world), seed));
    }
    assert_within("one of two seeds is down", times, 10 * SECOND);
}

fn probes(world: &World) -> u64 {
    world.hosts.iter().flat_map(|host| &host.node).map(|node| node.counters().probes).sum()
}

#[test]
fn seeds_that_are_down_get_few_requests() {
    for (seeds, first_max, later_max) in [(&[1][..], 100, 70), (&[1, 2, 3], 130, 200)] {
        let mut world = default_world(4, 0, 1);
        let config = world.config.clone();
        start(&mut world, 0, &config, seeds);
        let [first, _, later] = [60, 120, 600].map(|seconds| {
            let before = (world.hosts[0].sent, probes(&world));
            world.run_for(Duration::from_secs(seconds));
            let probes = probes(&world) - before.1;
            assert!(probes <= seconds * seeds.len() as u64 * 5 / 2, "{probes} probes");
            world.hosts[0].sent - before.0 - probes
        });
        println!(
            "seeds {seeds:?}: {first} requests in the first minute, {later} in ten later ones"
        );
        assert!(first <= first_max && later <= later_max, "{first}, {later}");
    }
}

/// At first the name gives each pod only itself and the first of its group of three. Later it gives
/// all pods, but only to a node that looks it up again.
#[test]
fn pods_behind_a_lagging_name_merge_within_ten_seconds() {
    let mut times = Vec::new();
    for seed in seed_range(0, 10) {
        let (hosts, voters) = ([6, 20][seed as usize % 2], [0, 0, 5][seed as usize % 3]);
        let mut world = default_world(hosts, voters, seed);
        let config = world.config.clone();
        for host in 0..hosts {
            let first = Vec::from_iter(Some(host - host % 3).filter(|&first| first != host));
            start(&mut world, host, &config, &first);
        }
        world.run_for(Duration::from_millis(1_000 + 7_919 * seed % 40_000));
        assert_eq!(pool(&world.hosts[0]).len(), 3);
        // The driver consumes each request for a lookup at once.
        for node in world.hosts.iter_mut().flat_map(|host| &mut host.node) {
            node.poll_seed_refresh();
        }
        world.driver.refreshes_seeds = true;
        times.push((time_until_whole(&mut world), seed));
    }
    assert_within("a lagging name", times, 10 * SECOND);
}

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

/// A seed that leaves and returns knows no member, so the members have to find it.
#[test]
fn seeds_that_restart_together_are_found_within_a_second() {
    for (hosts, seconds) in [(5, 1), (5, 13), (5, 313), (40, 3)] {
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
fn the_probes_of_a_seed_do_not_grow_with_the_cluster() {
    for (hosts, seconds, expected) in [(12, 5, 10..25), (60, 5, 10..25), (5, 300, 4..6)] {
        let mut world = default_cluster(hosts, 0, 1);
        let seeds = stop_seeds(&mut world) as u64;
        world.run_for(Duration::from_secs(seconds));
        let before = probes(&world);
        world.run_for(Duration::from_secs(10));
        let per_second = (probes(&world) - before).div_ceil(10 * seeds);
        assert!(expected.contains(&per_second), "{hosts}: {per_second}");
    }
}
