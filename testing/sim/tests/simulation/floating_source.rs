//! Hosts send from another address than the one that they advertise.

use std::net::SocketAddr;
use std::time::Duration;

use gossip::Event;
use gossip::lease::LeaseName;
use gossip_sim::SECOND;
use gossip_sim::world::{Step, World, config};

/// The first of three voters has crashed, so a lease needs both of the others.
fn cluster(hosts: usize, seed: u64) -> World {
    let config = config(100).voters(["n0", "n1", "n2"]).build().expect("valid");
    let mut world = World::new(config, hosts, seed);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(5));
    world.crash(0);
    world.run_for(Duration::from_secs(3));
    world
}

fn lease() -> LeaseName {
    LeaseName::new("leader").expect("a name")
}

fn acquire(world: &mut World, host: usize) {
    assert!(world.command(host, |node, now| node.acquire(now, &lease()).is_ok()));
    world.run_for(Duration::from_secs(2));
}

/// Runs for some seconds, throughout which `holder` must have the lease. Returns the new addresses
/// that it reports.
#[track_caller]
fn moves_while_held(world: &mut World, holder: usize) -> Vec<SocketAddr> {
    let (until, mut moves) = (world.now + 6 * SECOND, Vec::new());
    while let Some(step) = world.step(until) {
        let node = world.hosts[holder].node.as_ref().expect("it runs");
        assert!(node.quorum().holds(&lease()).is_some() && world.in_quorum(holder));
        let Step::Host(host, events) = step else { continue };
        for event in events {
            if let Event::AddrChanged { addr, .. } = event
                && host == holder
            {
                moves.push(addr);
            }
        }
    }
    moves
}

#[test]
fn a_floating_source_does_not_replace_an_address_that_works() {
    for seed in 0..10 {
        let mut world = cluster(3, seed);
        acquire(&mut world, 2);
        world.float(1, seed % 2 == 0);
        assert_eq!(moves_while_held(&mut world, 2), []);
    }
}

#[test]
fn a_lease_is_granted_although_no_source_leads_back() {
    for hosts in [3, 30] {
        let (mut world, holder) = (cluster(hosts, 1), hosts - 1);
        (1..hosts).for_each(|host| world.float(host, false));
        world.run_for(Duration::from_secs(1));
        acquire(&mut world, holder);
        assert_eq!(moves_while_held(&mut world, holder), []);
    }
}

#[test]
fn the_advertised_address_is_tried_again_when_round_trips_stop() {
    for seed in 0..10 {
        let mut world = cluster(3, seed);
        acquire(&mut world, 2);
        // Only the source works, as behind a NAT.
        let advertised = world.hosts[1].addr;
        world.addrs.remove(&advertised);
        world.float(1, true);
        let (source, _) = world.faults.floating[&1];
        assert_eq!(moves_while_held(&mut world, 2), [source]);

        world.addrs.insert(advertised, 1);
        world.float(1, false);
        assert_eq!(moves_while_held(&mut world, 2), [advertised]);
    }
}
