//! The verdicts that nodes derive locally for members that no view mentions (E3), in clusters
//! beyond a full mesh.

use std::assert_matches;
use std::time::Duration;

use gossip::{ConfigBuilder, Event, Verdict};

use gossip_sim::network::Rule;
use gossip_sim::scale::acquainted::acquainted_by;
use gossip_sim::world::{Step, World, config};
use gossip_sim::{Nanos, SECOND};

const VOTERS: usize = 5;

/// A cluster on rings, after some time without faults.
fn cluster(config: ConfigBuilder, nodes: usize) -> World {
    let config = config.voters((0..VOTERS).map(|n| format!("n{n}")));
    let mut world = World::new(config.build().expect("valid"), nodes, 7);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(10));
    world
}

/// One host's verdict about another.
fn reads(world: &World, host: usize, of: usize) -> Verdict {
    world.hosts[host].node.as_ref().expect("it runs").verdict(&world.hosts[of].id)
}

fn assert_all_read(world: &World, hosts: impl Iterator<Item = usize>, wanted: Verdict) {
    let up = || (0..world.hosts.len()).filter(|&host| world.hosts[host].node.is_some());
    for host in hosts {
        for of in up() {
            assert_eq!(reads(world, host, of), wanted, "n{host} of n{of}");
        }
    }
}

/// How many verdicts all nodes together report within this time.
fn verdict_events(world: &mut World, length: Duration) -> usize {
    let until = world.now + length.as_nanos() as Nanos;
    let mut verdict_events = 0;
    while let Some(step) = world.step(until) {
        if let Step::Host(_, events) = step {
            verdict_events +=
                events.iter().filter(|event| matches!(event, Event::Verdict { .. })).count();
        }
    }
    verdict_events
}

#[test]
fn followers_on_rings_read_all_as_alive_and_go_on_doing_so() {
    let mut world = cluster(config(100), 60);
    assert_all_read(&world, 0..60, Verdict::Alive);
    assert_eq!(verdict_events(&mut world, Duration::from_secs(30)), 0);
}

/// There are more members than the node's event queue holds. It reports the newest events, and how
/// many were lost. All verdicts can still be queried.
#[test]
fn what_is_read_of_more_members_than_there_is_room_for_events_is_counted() {
    let config = config(100).events_max(16).voters((0..VOTERS).map(|n| format!("n{n}")));
    let mut world = acquainted_by(config, 60, 7, &mut |_, _| {});
    let (until, mut verdict_events, mut lost) = (world.now + 10 * SECOND, 0, 0);
    while let Some(step) = world.step(until) {
        let Step::Host(59, events) = step else { continue };
        for event in events {
            match event {
                Event::Verdict { .. } => verdict_events += 1,
                Event::Lagged { lost: more } => lost += more,
                _ => {}
            }
        }
    }
    // Each member is reported as undecided at first, and as alive once the voters are known to be
    // healthy.
    assert!(verdict_events <= 2 * 16, "{verdict_events}");
    assert!(
        (120..=130).contains(&(verdict_events + lost)),
        "{lost} lost, and {verdict_events} reported"
    );
    assert_all_read(&world, 0..60, Verdict::Alive);
}

#[test]
fn nor_do_readings_flicker_where_a_third_of_all_datagrams_is_lost() {
    let mut world = cluster(config(100), 60);
    world.network.rules.push((0, Rule::Loss(0.3)));
    world.run_for(Duration::from_secs(10));
    assert_eq!(verdict_events(&mut world, Duration::from_secs(30)), 0);
}

#[test]
fn a_node_that_cannot_reach_the_voters_reports_no_member_as_alive_or_dead() {
    let mut world = cluster(config(100), 60);
    let apart = 20..60;
    world.network.rules.push((0, Rule::Partition((0..20).collect())));
    // What these nodes know of the voters is at most 2 s old when it no longer counts. A verdict
    // changes two intervals later.
    world.run_for(Duration::from_millis(2_400));
    assert_all_read(&world, apart.clone(), Verdict::Undecided);
    world.run_for(Duration::from_secs(20));
    assert_all_read(&world, apart, Verdict::Undecided);
    // The other part has decided meanwhile.
    assert_matches!(reads(&world, 19, 59), Verdict::Dead { .. });
    assert_eq!(reads(&world, 19, 0), Verdict::Alive);
    world.network.rules.clear();
    world.run_for(Duration::from_secs(20));
    assert_all_read(&world, 0..60, Verdict::Alive);
}

#[test]
fn a_majority_of_voters_is_enough_and_less_is_not() {
    let mut world = cluster(config(100), 40);
    for voter in 0..2 {
        world.crash(voter);
    }
    world.run_for(Duration::from_secs(10));
    for host in 2..40 {
        for of in 0..40 {
            let verdict = reads(&world, host, of);
            let right = if of < 2 {
                matches!(verdict, Verdict::Dead { .. })
            } else {
                verdict == Verdict::Alive
            };
            assert!(right, "n{host} reads {verdict:?} of n{of}");
        }
    }
    world.crash(2);
    world.run_for(Duration::from_secs(5));
    for host in 3..40 {
        for of in 2..40 {
            assert_eq!(reads(&world, host, of), Verdict::Undecided, "n{host} of n{of}");
        }
    }
}

/// I3: a vote belongs to a storage id. A node with a voter's name and another storage id does not
/// count as a voter.
#[test]
fn a_node_that_has_the_name_of_a_voter_and_another_disk_does_not_count_as_one() {
    let mut world = cluster(config(100), 40);
    world.crash(0);
    world.run_for(Duration::from_secs(10));
    world.replace_disk(0);
    let incarnation = world.hosts[0].stored + 1;
    world.start(0, incarnation);
    world.run_for(Duration::from_secs(20));
    assert_all_read(&world, 0..40, Verdict::Alive);
    for voter in 1..3 {
        world.crash(voter);
    }
    world.run_for(Duration::from_secs(5));
    for host in (3..40).chain([0]) {
        for of in 0..40 {
            assert_eq!(reads(&world, host, of), Verdict::Undecided, "n{host} of n{of}");
        }
    }
}

/// The same in the economy profile, which has longer intervals and fewer rings.
#[test]
fn so_do_followers_that_are_set_for_economy() {
    let mut world = cluster(config(100).economy(), 60);
    world.run_for(Duration::from_mins(1));
    assert_all_read(&world, 0..60, Verdict::Alive);
    assert_eq!(verdict_events(&mut world, Duration::from_mins(1)), 0);
}
