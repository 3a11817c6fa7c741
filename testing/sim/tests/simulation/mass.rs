//! Many nodes fail at once: a rack without power, a batch job that ends, a zone that is gone.
//!
//! `SIM_MASS=1000 cargo test -p gossip-sim --test simulation together -- --nocapture` kills half of
//! that many nodes, and prints how long it takes until all of them are evicted.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::NodeId;
use gossip::core::quorum::GONE_MAX;
use gossip_sim::host::Host;
use gossip_sim::rng::Rng;
use gossip_sim::run::{Mutation, env};
use gossip_sim::scale::acquainted::{acquainted, acquainted_by};
use gossip_sim::world::{World, config};
use gossip_sim::{Nanos, SECOND, mutants};

/// How long the simulation runs between two checks.
const STEP: Nanos = SECOND / 100;

/// Kills these hosts together. Returns how long it takes until all are evicted, or an error after
/// `longest`.
fn evicted_within(
    longest: Nanos,
    mut world: World,
    killed: &BTreeSet<usize>,
) -> Result<Nanos, String> {
    // Let the detectors learn the normal arrival times.
    world.run_for(50 * world.config.interval());
    killed.iter().for_each(|&host| world.crash(host));
    let (began, observer) =
        (world.now, (0..).find(|host| !killed.contains(host)).expect("somebody lives"));
    loop {
        let view = world.view(observer).expect("a history");
        let after = world.now - began;
        let runs = |id: &&NodeId| world.host_called(id).is_some_and(Host::is_up);
        if let Some(id) = view.gone.keys().chain(view.suspended.keys()).find(runs) {
            return Err(format!(
                "{id} is alive, and suspended or dead for others after {after} ns: {}",
                grounds(&world, id)
            ));
        }
        // The table of tombstones may have room for only some of them. All that had a tombstone are
        // no longer members.
        let full = view.gone.len() >= killed.len().min(GONE_MAX) && view.suspended.is_empty();
        let members =
            || world.hosts[observer].node.as_ref().map_or(0, |node| node.members().count());
        if full && members() < world.hosts.len() - killed.len() {
            return Ok(after);
        }
        if after % SECOND < STEP {
            let voters = world.hosts[..5].iter().filter_map(|host| host.node.as_ref());
            let dropped: u64 = voters.map(|voter| voter.counters().sends_dropped).sum();
            println!(
                "  {} s: {} are still members; voters had to drop {dropped} datagrams",
                after / SECOND,
                members()
            );
        }
        if after > longest {
            return Err(format!(
                "{} of {} are on record after {after} ns",
                view.gone.len(),
                killed.len()
            ));
        }
        world.run_for(Duration::from_nanos(STEP));
    }
}

/// Diagnostics for a live node that was suspected: the nodes' opinions of it, and the health of the
/// voters.
fn grounds(world: &World, id: &NodeId) -> String {
    let mut text = String::new();
    for host in &world.hosts[..5] {
        let Some(voter) = &host.node else { continue };
        let said = voter.suspicion(id, host.now(world.now).boot);
        text += &format!("\n{}: {said:?}, {:?}", host.id, voter.counters());
    }
    let own = world.host_called(id).and_then(|host| host.node.as_ref());
    text + &format!(
        "\nitself: {:?}",
        own.map(|node| (node.quorum().quorum_status(), node.counters()))
    )
}

/// The timeout. It is far beyond the allowed time, so that a failing run still reports a figure.
fn longest(killed: usize) -> Nanos {
    (40 + killed as u64 / 50) * SECOND
}

/// Of the five voters, at most two die.
fn random_hosts(nodes: usize, count: usize, rng: &mut Rng) -> BTreeSet<usize> {
    let mut killed: BTreeSet<usize> = (0..rng.index(3)).map(|_| rng.index(5)).collect();
    while killed.len() < count {
        killed.insert(5 + rng.index(nodes - 5));
    }
    killed
}

#[test]
fn however_many_die_together_they_are_on_record_within_five_seconds() {
    let mut rng = Rng::new(1);
    let half = env("SIM_MASS", 200) as usize / 2;
    let sizes =
        [(153, 148), (60, 40 + rng.index(15)), (153, 20 + rng.index(120)), (2 * half, half)];
    for (seed, (nodes, count)) in (1..).zip(sizes) {
        let killed = random_hosts(nodes, count, &mut rng);
        let took = evicted_within(longest(count), acquainted(nodes, seed, &mut |_, _| ()), &killed);
        println!("{count} of {nodes}: {:.2?} s", took.as_ref().map(|took| *took as f64 / 1e9));
        // At cluster version 0, one decision evicts at most eight nodes, so beyond five hundred the
        // time grows with their number.
        assert!(
            took.is_ok_and(|took| took <= count.max(500) as u64 * SECOND / 100),
            "{count} of {nodes}, seed {seed}"
        );
    }
}

fn observers(world: &World, host: usize) -> BTreeSet<usize> {
    let said = world.hosts[0]
        .node
        .as_ref()
        .expect("it runs")
        .suspicion(&world.hosts[host].id, Duration::ZERO);
    let at = |id: &NodeId| world.hosts.iter().position(|host| host.id == *id).expect("a host");
    said.iter().map(|said| at(&said.observer)).collect()
}

/// Some nodes survive all their observers. None of them is evicted, however many other nodes the
/// voters have to examine first.
#[test]
fn a_node_that_survives_all_its_observers_is_left_alone() {
    for seed in 0..env("SIM_ORPHANS", 1) {
        let mut world = acquainted(300, seed, &mut |_, _| ());
        world.run_for(10 * world.config.interval());
        let mut rng = Rng::new(seed);
        let (mut orphans, mut killed) = (BTreeSet::new(), BTreeSet::new());
        while killed.len() < 140 {
            let orphan = 5 + rng.index(295);
            let observers = observers(&world, orphan);
            if !killed.contains(&orphan)
                && observers.iter().all(|at| *at >= 5 && !orphans.contains(at))
            {
                orphans.insert(orphan);
                killed.extend(observers);
            }
        }
        let took = evicted_within(12 * SECOND, world, &killed);
        assert!(took.is_ok(), "seed {seed}: {} of {orphans:?}", took.unwrap_err());
    }
}

/// Otherwise, after thousands of evictions, it could not know whether it has been evicted itself.
#[test]
fn a_node_that_hears_no_neighbour_learns_of_views_from_the_voters() {
    let mut world = acquainted(100, 1, &mut |_, _| ());
    world.run_for(50 * world.config.interval());
    let far_from_voters =
        |host: &usize| observers(&world, *host).iter().all(|observer| *observer >= 5);
    let orphan = (5..100).find(far_from_voters).expect("most are");
    observers(&world, orphan).into_iter().for_each(|host| world.crash(host));
    // Until they are evicted, it gets no other neighbours.
    world.run_for(8 * world.config.interval());
    let view = world.view(orphan).expect("a history");
    assert!(view.gone.is_empty() && !view.suspended.is_empty(), "{view:?}");
}

/// With a heartbeat every 800 ms and leases of eight seconds. To simulate thousands of nodes is far
/// less work than in the default profile.
#[test]
fn in_the_economy_profile_most_are_on_record_soon_after_their_leases() {
    let (half, mut rng) = (env("SIM_MASS", 200) as usize / 2, Rng::new(2));
    let config = config(100).economy().members_max(20_000);
    let killed = random_hosts(2 * half, half, &mut rng);
    let world = acquainted_by(config, 2 * half, 1, &mut |_, _| ());
    let took = evicted_within(longest(half), world, &killed);
    println!("{half} of {}: {:.2?} s", 2 * half, took.as_ref().map(|took| *took as f64 / 1e9));
    assert!(took.is_ok_and(|took| took <= (15 + half as u64 / 100) * SECOND));
}

/// Tests the check itself: it catches voters that never issue a certificate, and voters that evict
/// live nodes.
#[test]
fn voters_that_evict_no_node_or_a_running_one_are_caught() {
    let caught = |mutation: Mutation<'_>| {
        let mut world = acquainted(60, 1, &mut |_, _| ());
        mutation(&mut world);
        evicted_within(8 * SECOND, world, &(20..60).collect()).expect_err("a mutant")
    };
    assert!(caught(&mutants::quorum::certifies_nothing).starts_with("0 of 40"));
    assert!(caught(&mutants::quorum::hears_no_answer).contains("is alive"));
}
