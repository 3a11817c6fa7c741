//! The cluster version is raised once all nodes have supported the higher one for long enough, and
//! not before.

use std::time::Duration;

use gossip::ConfigBuilder;
use gossip_sim::world::{World, config};

fn cluster(config: ConfigBuilder) -> World {
    let config = config.voters(["n0", "n1", "n2"]).build().expect("valid");
    let mut world = World::new(config, 5, 1);
    world.give_disks();
    world.start_all();
    world
}

/// Whether all nodes have a view with the higher cluster version. They must agree.
fn is_raised(world: &World) -> bool {
    let raised: Vec<bool> = (0..5)
        .filter_map(|host| world.view(host))
        .map(|view| view.cluster_version().get() == 2)
        .collect();
    assert!(!raised.is_empty() && raised.array_windows().all(|[a, b]| a == b), "{raised:?}");
    raised[0]
}

#[test]
fn a_new_cluster_raises_the_version_at_once() {
    let mut world = cluster(config(100));
    world.run_for(Duration::from_secs(3));
    assert!(is_raised(&world));
}

#[test]
fn the_version_is_raised_once_nobody_was_away_for_long_enough() {
    let mut world = cluster(config(100).raise_after(Duration::MAX));
    world.run_for(Duration::from_secs(5));
    let config = config(100).raise_after(Duration::from_secs(20)).voters(["n0", "n1", "n2"]);
    world.config = config.build().expect("valid");
    for voter in 0..3 {
        world.crash(voter);
        world.start(voter, 2);
        world.drain(voter);
        world.run_for(Duration::from_secs(5));
    }
    assert!(!is_raised(&world));
    // The other voters cannot know which version a voter that is down will support.
    world.crash(2);
    world.run_for(Duration::from_secs(10));
    assert!(!is_raised(&world));
    world.start(2, 3);
    world.drain(2);
    world.run_for(Duration::from_secs(19));
    assert!(!is_raised(&world));
    world.run_for(Duration::from_secs(4));
    assert!(is_raised(&world));
}

#[test]
fn a_level_that_is_held_is_raised_when_somebody_asks() {
    let mut world = cluster(config(100).raise_after(Duration::MAX));
    world.run_for(Duration::from_mins(1));
    assert!(!is_raised(&world));
    let now = world.hosts[4].now(world.now);
    let node = world.hosts[4].node.as_mut().expect("it runs");
    assert_eq!(
        node.cluster_version().map(|level| (level.next.is_some(), level.behind)),
        Some((true, Vec::new()))
    );
    node.raise_cluster_version(now).expect("all can follow");
    world.drain(4);
    world.run_for(Duration::from_secs(1));
    assert!(is_raised(&world));
}
