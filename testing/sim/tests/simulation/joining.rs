//! A process that starts at a used address or under a used name.

use std::time::Duration;

use gossip::{Config, Event};
use gossip_sim::SECOND;
use gossip_sim::network::Rule;
use gossip_sim::pools::{pool, pools_are_exact};
use gossip_sim::world::{World, config};

use crate::membership::events;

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
            let founders = (first..first + if has_voters { 3 } else { 0 }).map(|n| format!("n{n}"));
            Config::builder("sim").voters(founders).build().expect("valid")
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
        world.run_for(Duration::from_secs(60));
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
    for (seed, pause_ms) in (0..6).zip([0, 300, 3_000].into_iter().cycle()) {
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
    let mut world = World::new(config(100).build().expect("valid"), 6, 1);
    world.start_all();
    world.run_for(Duration::from_secs(5));
    (0..3).for_each(|host| world.crash(host));
    world.start(0, 2);
    world.drain(0);
    world.run_for(Duration::from_secs(10));
    assert_eq!(pools_are_exact(&world), Ok(()));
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
