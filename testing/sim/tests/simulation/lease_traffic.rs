//! How heavy lease traffic affects the time to an eviction (D2).

use std::time::Duration;

use gossip::lease::LeaseName;
use gossip_sim::MS;
use gossip_sim::world::{World, config};

const HOSTS: usize = 12;
const VOTERS: usize = 5;

/// Makes one host request or release a lease, and runs for 10 ms.
fn turn(world: &mut World, held: &mut [bool; HOSTS]) {
    let host = world.rng.index(HOSTS);
    let now = world.hosts[host].now(world.now);
    let lease = LeaseName::new(format!("lease-{host}")).expect("a short name");
    if let Some(node) = &mut world.hosts[host].node {
        let done = if held[host] { node.release(now, &lease) } else { node.acquire(now, &lease) };
        held[host] ^= done.is_ok();
        world.drain(host);
    }
    world.run_for(Duration::from_millis(10));
}

/// The time from a node's crash to its eviction, in milliseconds.
fn dead_after(seed: u64) -> u64 {
    let voters = (0..VOTERS).map(|n| format!("n{n}"));
    let mut world = World::new(config(100).voters(voters).build().expect("valid"), HOSTS, seed);
    world.disks.write_latency = (MS, 21 * MS);
    world.give_disks();
    world.start_all();
    world.run_for(Duration::from_secs(20));
    let (mut held, killed) = ([false; HOSTS], HOSTS - 1);
    for _ in 0..300 + world.rng.index(10) {
        turn(&mut world, &mut held);
    }
    let (crashed, name) = (world.now, world.hosts[killed].id.clone());
    world.crash(killed);
    while !world.view(0).expect("a view").tombstones.contains(&name) {
        assert!(world.now < crashed + 60_000 * MS, "seed {seed}: it is dead after a minute");
        turn(&mut world, &mut held);
    }
    (world.now - crashed) / MS
}

/// Leases are requested or released a hundred times a second. Grants wait while a verdict is
/// pending, so an eviction takes about as long as without them: a median of 1.04 s. If they did not
/// wait, it would take 1.34 s.
#[test]
fn a_death_does_not_wait_for_leases() {
    let mut after = Vec::from_iter((1..=20).map(dead_after));
    after.sort_unstable();
    println!("dead after {after:?} ms");
    assert!(after[after.len() / 2] < 1200, "{after:?} ms");
}
