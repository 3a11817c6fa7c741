//! Fairness: many nodes want one lease, and each releases it as soon as it has it, and requests it
//! again at once.

use std::collections::BTreeMap;

use gossip::Event;
use gossip::lease::{LeaseName, LeaseState};
use gossip_sim::SECOND;
use gossip_sim::world::{Step, World, config};

const CONTENDERS: usize = 12;

/// The first hosts vote and contend too: a request of a voter to itself is the first to arrive.
#[test]
fn each_contender_gets_its_turn() {
    for seed in 1..6 {
        let config = config(100).voters(["n0", "n1", "n2"]).build().expect("valid");
        let mut world = World::new(config, CONTENDERS, seed);
        world.give_disks();
        world.start_all();
        world.run_for(std::time::Duration::from_secs(10));
        let lease = LeaseName::new("lease").expect("a name");
        let ask = |world: &mut World, host: usize, gives_back: bool| {
            let now = world.hosts[host].now(world.now);
            if let Some(node) = &mut world.hosts[host].node {
                if gives_back {
                    node.release(now, &lease).expect("it runs");
                }
                node.acquire(now, &lease).expect("it runs");
            }
            world.drain(host)
        };
        (0..CONTENDERS).for_each(|host| drop(ask(&mut world, host, false)));
        let mut granted: Vec<usize> = Vec::new();
        let until = world.now + 60 * SECOND;
        while granted.len() < 10 * CONTENDERS {
            let Some(step) = world.step(until) else {
                panic!("seed {seed}: {} grants in a minute", granted.len())
            };
            let Step::Host(host, events) = step else { continue };
            let has_it =
                |event: &Event| matches!(event, Event::Lease { state: LeaseState::Granted, .. });
            if events.iter().any(has_it) {
                granted.push(host);
                ask(&mut world, host, true);
            }
        }
        // In every window of twice twelve grants, each contender has a turn.
        for stretch in granted.windows(2 * CONTENDERS) {
            let mut turns: BTreeMap<usize, usize> = BTreeMap::new();
            stretch.iter().for_each(|host| *turns.entry(*host).or_default() += 1);
            assert_eq!(turns.len(), CONTENDERS, "seed {seed}: {stretch:?}");
        }
    }
}
