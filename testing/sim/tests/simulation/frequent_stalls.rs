//! In a large cluster, some member stalls at any time. The suspicions must not overload the others.

use std::time::Duration;

use gossip_sim::invariants::pools::pools_are_exact;
use gossip_sim::scale::zone::Zone;
use gossip_sim::world::World;

const SECONDS: usize = 10;
const STALL: Duration = Duration::from_millis(350);
/// A node raises its alarm at this multiple of its idle traffic.
const LOAD_MAX: f64 = 7.0;

/// The datagrams that all nodes send, while so many stall in each second.
fn datagrams(world: &mut World, stalls: usize) -> f64 {
    let before = world.network.stats.datagrams;
    for second in 0..SECONDS {
        let hosts = (0..stalls).map(|at| 10 + second * stalls + at);
        hosts.clone().for_each(|host| world.pause(host));
        world.run_for(STALL);
        hosts.for_each(|host| drop(world.unpause(host)));
        world.run_for(Duration::from_secs(1).saturating_sub(STALL));
    }
    (world.network.stats.datagrams - before) as f64
}

fn stays_calm(nodes: usize) {
    let mut world = Zone::new(nodes, 0).cluster();
    let idle = datagrams(&mut world, 0);
    let load = datagrams(&mut world, 2) / idle;
    world.run_for(Duration::from_secs(3));
    println!("{nodes} nodes send {load:.2} times their idle datagrams");
    assert!(load < LOAD_MAX, "{load}");
    assert_eq!(pools_are_exact(&world), Ok(()));
    for node in world.hosts.iter().flat_map(|host| &host.node) {
        assert_eq!(node.counters().overloaded_us, 0, "{}", node.identity().id);
    }
}

#[test]
fn two_hundred_nodes_stay_calm() {
    stays_calm(200);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_thousand_nodes_stay_calm() {
    stays_calm(1_000);
}
