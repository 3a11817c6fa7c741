//! A majority that answers decides, however slow its disks are.

use std::ops::Range;
use std::time::Duration;

use gossip::lease::LeaseName;
use gossip_sim::seeds::seed_range;
use gossip_sim::world::{World, config};
use gossip_sim::{MS, Nanos, SECOND};

/// A decision needs three writes in sequence: promise, acceptance and view.
const GRANT_WRITES: u64 = 3;
/// A failover needs three decisions: suspension, eviction and grant.
const FAILOVER_WRITES: u64 = 9;
/// With fast disks.
const USUAL_GRANT: Nanos = 50 * MS;
const USUAL_FAILOVER: Nanos = 1_400 * MS;
/// A write has two fsyncs.
const WRITE_TIMES: [Nanos; 4] = [100 * MS, 500 * MS, 2 * SECOND, 10 * SECOND];

/// The voters, and two other nodes after them.
fn hosts(voters: usize, seed: u64) -> World {
    let config = config(100).voters((0..voters).map(|host| format!("n{host}")));
    let mut world = World::new(config.build().expect("valid"), voters + 2, seed);
    world.give_disks();
    world
}

fn cluster(voters: usize, seed: u64) -> World {
    let mut world = hosts(voters, seed);
    world.start_all();
    world.run_for(Duration::from_secs(5));
    world
}

fn slow_down(world: &mut World, hosts: Range<usize>, write: Nanos) {
    world.disks.slow = hosts.map(|host| (host, write)).collect();
}

fn lease() -> LeaseName {
    LeaseName::new("lease").expect("a name")
}

fn request(world: &mut World, host: usize) {
    let now = world.hosts[host].now(world.now);
    world.hosts[host].node.as_mut().expect("it runs").acquire(now, &lease()).expect("it runs");
    world.drain(host);
}

#[track_caller]
fn time_to(world: &mut World, is_done: impl Fn(&World) -> bool) -> Nanos {
    let start = world.now;
    while !is_done(world) {
        assert!(world.step(start + 600 * SECOND).is_some(), "{:?}", world.disks.slow);
    }
    world.now - start
}

fn time_to_grant(world: &mut World, host: usize) -> Nanos {
    time_to(world, |world| {
        world.hosts[host].node.as_ref().expect("it runs").quorum().holds(&lease()).is_some()
    })
}

/// The times of a grant to `holder`, and of the failover to the last host.
fn grant_and_failover(world: &mut World, holder: usize) -> (Nanos, Nanos) {
    let waiter = world.hosts.len() - 1;
    request(world, holder);
    let grant = time_to_grant(world, holder);
    time_to(world, |world| world.view(waiter) == world.view(holder));
    request(world, waiter);
    world.run_for(Duration::from_secs(1));
    world.crash(holder);
    (grant, time_to_grant(world, waiter))
}

/// Returns the most writes that a grant and a failover have taken beyond the usual time.
fn writes_taken(voters: usize, slow: Range<usize>, holder: usize) -> (f64, f64) {
    let mut worst = (0.0, 0.0);
    for write in WRITE_TIMES {
        for seed in seed_range(0, 2) {
            let mut world = cluster(voters, seed);
            slow_down(&mut world, slow.clone(), write);
            let (grant, failover) = grant_and_failover(&mut world, holder);
            let writes = |time: Nanos, usual| time.saturating_sub(usual) as f64 / write as f64;
            let taken = (writes(grant, USUAL_GRANT), writes(failover, USUAL_FAILOVER));
            worst = (taken.0.max(worst.0), taken.1.max(worst.1));
        }
        println!("{slow:?} of {voters}, holder {holder}, up to {} ms: {worst:.1?}", write / MS);
    }
    worst
}

#[test]
fn grants_and_failovers_take_little_more_than_their_writes() {
    let cases = [(1, 0..1, 1), (3, 0..3, 3), (3, 0..3, 0), (3, 0..2, 3), (5, 0..5, 5)];
    for (grant, failover) in cases.map(|(voters, slow, holder)| writes_taken(voters, slow, holder))
    {
        assert!(grant <= 1.5 * GRANT_WRITES as f64 && failover <= 1.5 * FAILOVER_WRITES as f64);
    }
}

/// Neither fast voter knows the latency at first, so each beats a ballot.
#[test]
fn two_fast_voters_of_five_delay_only_the_first_decision() {
    let (grant, failover) = writes_taken(5, 0..3, 5);
    assert!(grant <= (GRANT_WRITES + 2) as f64 && failover <= 1.5 * FAILOVER_WRITES as f64);
}

#[test]
fn one_slow_voter_does_not_hold_up_the_others() {
    for slow in 0..3 {
        let mut world = cluster(3, 1);
        slow_down(&mut world, slow..slow + 1, 10 * SECOND);
        let (grant, failover) = grant_and_failover(&mut world, 3);
        assert!(grant < SECOND && failover < USUAL_FAILOVER + SECOND, "{grant} {failover}");
    }
}

#[test]
fn disks_that_are_fast_again_have_the_usual_failover() {
    for holder in 0..4 {
        let mut world = cluster(3, 1);
        slow_down(&mut world, 0..3, 10 * SECOND);
        request(&mut world, holder);
        time_to_grant(&mut world, holder);
        world.disks.slow.clear();
        request(&mut world, 4);
        world.run_for(Duration::from_secs(11));
        world.crash(holder);
        let failover = time_to_grant(&mut world, 4);
        assert!(failover <= USUAL_FAILOVER, "n{holder}: {failover}");
    }
}

#[test]
fn slow_voters_bootstrap_a_cluster_and_can_be_replaced() {
    for write in WRITE_TIMES {
        let mut world = hosts(3, 1);
        slow_down(&mut world, 0..3, write);
        world.start_all();
        let bootstrap = time_to(&mut world, |world| (0..5).all(|host| world.in_quorum(host)));
        // The first voter writes the list, then the others do, and then all write the first view.
        assert!(bootstrap <= 2 * SECOND + 3 * write * 3 / 2, "{write}: {bootstrap}");

        let (names, now) = ([world.hosts[4].id.clone()], world.hosts[4].now(world.now));
        world.hosts[4].node.as_mut().expect("it runs").change_voters(now, &names).expect("valid");
        world.drain(4);
        time_to(&mut world, |world| {
            world.view(4).is_some_and(|view| view.voter_config.voters.len() == 1)
        });
    }
}
