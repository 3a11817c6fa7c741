//! A voter that is cut off neither keeps an operator's request nor holds up the others.

use std::time::Duration;

use gossip::Event;
use gossip::lease::LeaseName;
use gossip_sim::SECOND;
use gossip_sim::network::Rule;
use gossip_sim::world::World;

use crate::support::{default_cluster, newest_view, run_under, time_until};

fn ask_to_vote_alone(world: &mut World, host: usize) {
    let names = [world.hosts[host].id.clone()];
    assert!(world.command(host, |node, now| node.change_voters(now, &names).is_ok()));
}

fn acquire(world: &mut World, host: usize, lease: &str) {
    let lease = LeaseName::new(lease).expect("a name");
    assert!(world.command(host, |node, now| node.acquire(now, &lease).is_ok()));
}

/// A cluster in which an outage has interrupted a decision, which passes for a latency of 20 s.
fn after_interrupted_decision(seed: u64) -> World {
    let mut world = default_cluster(4, 3, seed);
    acquire(&mut world, 3, "first");
    while world.hosts[..3]
        .iter()
        .any(|host| host.writing.as_ref().unwrap_or(&host.durable).acceptor.accepted.is_none())
    {
        world.step(30 * SECOND).expect("all voters accept the grant");
    }
    run_under(&mut world, Rule::Loss(1.0), Duration::from_secs(20));
    world.run_for(Duration::from_secs(10));
    world
}

#[test]
fn a_change_of_voters_that_has_lapsed_does_not_take_effect() {
    for mut world in [default_cluster(3, 3, 1), after_interrupted_decision(1)] {
        for seconds_to_repair in [12, 12, 0] {
            world.network.rules.push((0, Rule::Loss(1.0)));
            world.run_for(Duration::from_secs(1));
            ask_to_vote_alone(&mut world, 0);
            time_until(&mut world, 0, |event| matches!(event, Event::RequestDenied { .. }));
            world.run_for(Duration::from_secs(seconds_to_repair));
            world.network.rules.clear();
            world.run_for(Duration::from_secs(6));
            assert_eq!(newest_view(&world).voter_config.voters.len(), 3);
        }
    }
}

#[test]
fn a_lapsed_request_does_not_leave_after_a_slow_write() {
    let (requester, candidate, mut world) = (3, 4, default_cluster(5, 3, 1));
    world.disks.slow.insert(requester, 70 * SECOND);
    world.crash(candidate);
    let names = [world.hosts[candidate].id.clone()];
    assert!(world.command(requester, |node, now| node.change_voters(now, &names).is_ok()));
    time_until(&mut world, requester, |event| matches!(event, Event::RequestDenied { .. }));
    world.disks.slow.clear();
    world.start(candidate, 2);
    world.drain(candidate);
    world.run_for(Duration::from_secs(20));
    assert_eq!(newest_view(&world).voter_config.voters.len(), 3);
}

#[test]
fn a_proposer_that_hears_nothing_does_not_hold_off_its_rivals() {
    let mut slow_before = default_cluster(4, 3, 1);
    slow_before.disks.slow = (0..3).map(|host| (host, 10 * SECOND)).collect();
    acquire(&mut slow_before, 3, "first");
    slow_before.run_for(Duration::from_mins(1));
    slow_before.disks.slow.clear();
    for world in [default_cluster(4, 3, 1), after_interrupted_decision(1), slow_before] {
        for deaf in 0..3 {
            let mut world = world.clone();
            world.network.rules.push((0, Rule::LossTo(deaf, 1.0)));
            ask_to_vote_alone(&mut world, deaf);
            world.run_for(Duration::from_millis(600));
            acquire(&mut world, 3, "second");
            let time = time_until(&mut world, 3, |event| matches!(event, Event::View { .. }));
            // It counts as deaf after 4 s.
            assert!(time < 4 * SECOND, "n{deaf}: {time}");
        }
    }
}
