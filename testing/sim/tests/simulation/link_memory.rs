//! What a node has learnt about a link outlasts evictions, and does not make a good network slow.

use std::time::Duration;

use gossip::{Config, Event, Verdict};
use gossip_sim::network::Rule;
use gossip_sim::world::World;
use gossip_sim::{MS, Nanos, SECOND};

use crate::support::{default_cluster, run_under, suspects, time_until};

const MEMBER: usize = 4;

fn cluster(seed: u64) -> World {
    let config = Config::builder("sim").voters(["n0", "n1", "n2"]).build().expect("valid");
    let mut world = World::new(config, MEMBER + 1, seed);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(30));
    world
}

fn suffer(world: &mut World, rule: Rule, seconds: u64) {
    run_under(world, rule, Duration::from_secs(seconds));
}

/// How soon the observer would suspect the target, if that went silent now.
fn detection_time(world: &World, observer: usize, target: usize) -> Nanos {
    let mut world = world.clone();
    world.crash(target);
    time_until(&mut world, observer, |event| suspects(event, observer, target))
}

fn eviction_time(world: &World) -> Nanos {
    let mut world = world.clone();
    world.crash(MEMBER);
    time_until(&mut world, 0, |event| {
        matches!(event, Event::Verdict { verdict: Verdict::Dead { .. }, .. })
    })
}

fn restart(world: &mut World) {
    world.crash(MEMBER);
    world.run_for(Duration::from_secs(3));
    world.start(MEMBER, world.hosts[MEMBER].stored + 1);
    world.drain(MEMBER);
    world.run_for(Duration::from_secs(10));
}

/// A cluster in which eight outages have hit one member.
fn after_outages() -> World {
    let mut world = cluster(1);
    for _ in 0..8 {
        suffer(&mut world, Rule::Partition(vec![MEMBER]), 7);
        world.run_for(Duration::from_secs(10));
    }
    assert!(world.hosts[MEMBER].stored > 8, "each outage has evicted the member");
    world
}

#[test]
fn both_ends_learn_the_outages_that_cause_evictions() {
    let world = after_outages();
    let timeouts = [(0, MEMBER), (MEMBER, 0), (0, 3)].map(|(by, of)| timeout_ms(&world, by, of));
    let [bad_links @ .., good_link] = timeouts;
    assert!(bad_links.iter().all(|&ms| ms > 2_000) && good_link < 600, "{timeouts:?}");
}

#[test]
fn a_restarted_member_has_the_same_link_unless_it_has_moved() {
    let mut stayed = after_outages();
    let mut moved = stayed.clone();
    moved.displace(MEMBER, "10.9.9.9:7000".parse().unwrap());
    restart(&mut stayed);
    restart(&mut moved);
    let times = [&stayed, &moved].map(|world| detection_time(world, 0, MEMBER));
    assert!(times[0] > SECOND && times[1] < 400 * MS, "{times:?}");
}

#[test]
fn the_time_for_which_a_process_was_down_is_not_learnt() {
    let mut world = cluster(1);
    for _ in 0..8 {
        restart(&mut world);
    }
    let time = detection_time(&world, 0, MEMBER);
    assert!(time < 300 * MS, "{time}");
}

#[test]
fn one_partition_does_not_leave_a_good_network_slow() {
    // The sums over ten moments of the crash, which cover one heartbeat interval.
    let times = |mut world: World| {
        world.run_for(Duration::from_mins(2));
        let mut sums = [0; 3];
        for _ in 0..10 {
            world.run_for(Duration::from_millis(10));
            sums[0] += detection_time(&world, 0, MEMBER);
            sums[1] += detection_time(&world, MEMBER, 0);
            sums[2] += eviction_time(&world);
        }
        sums
    };
    for (seed, seconds, side) in [(1, 10, vec![4]), (2, 600, vec![4]), (3, 10, vec![2, 4])] {
        let mut world = cluster(seed);
        let usual = times(world.clone());
        suffer(&mut world, Rule::Partition(side), seconds);
        let after = times(world);
        println!("{seconds} s: {:?} ms, not {:?}", after.map(mean_ms), usual.map(mean_ms));
        assert!(after.iter().zip(usual).all(|(after, usual)| 2 * after <= 3 * usual));
    }
}

#[test]
fn one_outage_on_each_host_leaves_the_timeouts_short() {
    let (newcomer, mut world) = (6, default_cluster(7, 3, 1));
    world.network.rules.push((1, Rule::HeavyTail(MS / 2)));
    world.crash(newcomer);
    world.run_for(Duration::from_secs(20));
    for host in 0..newcomer {
        suffer(&mut world, Rule::Partition(vec![host]), 3);
        world.run_for(Duration::from_secs(7));
    }
    world.run_for(Duration::from_secs(143));
    world.displace(newcomer, "10.9.9.9:7000".parse().unwrap());
    world.start(newcomer, 2);
    world.drain(newcomer);
    world.run_for(Duration::from_secs(5));
    for target in [4, 5, newcomer] {
        let mut timeouts = [0, 1, 2].map(|voter| timeout_ms(&world, voter, target));
        timeouts.sort_unstable();
        // A verdict waits for two of the three voters.
        assert!(timeouts[1] < 1_000, "{target}: {timeouts:?}");
    }
}

fn timeout_ms(world: &World, observer: usize, target: usize) -> u128 {
    let (host, id) = (&world.hosts[observer], &world.hosts[target].id);
    let reading = host.node.as_ref().and_then(|node| node.detector(id, host.now(world.now).boot));
    reading.expect("a neighbour").timeout.as_millis()
}

fn mean_ms(sum_of_ten: Nanos) -> u64 {
    sum_of_ten / 10 / MS
}
