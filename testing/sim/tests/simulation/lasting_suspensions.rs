//! A suspension that no majority can lift keeps a member out of the pools only until it answers.

use std::time::Duration;

use gossip::Verdict;
use gossip::core::mutant::Mutant;
use gossip_sim::invariants::pools::{pool, pools_are_exact};
use gossip_sim::network::Rule;
use gossip_sim::world::World;

use crate::support::{default_cluster, run_under, sends_work};

const WORKER: usize = 5;
const RETURN_TIME: Duration = Duration::from_secs(10);

fn is_suspended(world: &World) -> bool {
    let node = world.hosts[0].node.as_ref().expect("it runs");
    matches!(node.verdict(&world.hosts[WORKER].id), Verdict::Suspended { .. })
}

/// The worker stalls until it is suspended. Two of three voters crash before it goes on.
fn suspended_for_good(hosts: usize) -> World {
    let mut world = default_cluster(hosts, 3, 1);
    world.pause(WORKER);
    world.run_for(Duration::from_millis(700));
    assert!(is_suspended(&world));
    world.crash(1);
    world.crash(2);
    world.unpause(WORKER);
    world
}

#[test]
fn a_member_that_answers_returns_to_the_pools_and_stays_suspended() {
    for hosts in [6, 30] {
        let mut world = suspended_for_good(hosts);
        world.run_for(RETURN_TIME);
        assert_eq!(pools_are_exact(&world), Ok(()), "{hosts} hosts");
        assert!(is_suspended(&world) && !sends_work(&world, 0, WORKER));
        assert!(Mutant::IgnoresAnswers.during(|| pools_are_exact(&world)).is_err());
    }
}

#[test]
fn a_deaf_member_stays_out() {
    let mut world = suspended_for_good(6);
    for _ in 0..100 {
        run_under(&mut world, Rule::LossTo(WORKER, 1.0), RETURN_TIME / 100);
        assert!(!pool(&world.hosts[0]).contains(&world.hosts[WORKER].id));
    }
    world.run_for(RETURN_TIME);
    assert_eq!(pools_are_exact(&world), Ok(()));
}
