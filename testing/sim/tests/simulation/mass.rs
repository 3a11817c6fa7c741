//! Many nodes fail at once: a rack without power, a batch job that ends, a zone that is gone.

use std::collections::BTreeSet;
use std::time::Duration;

use gossip::NodeId;
use gossip_sim::rng::Rng;
use gossip_sim::run::Mutation;
use gossip_sim::scale::acquainted::acquainted;
use gossip_sim::scenarios::mass_failure::{MassFailure, evicted_within};
use gossip_sim::scenarios::switch::{RACK, crash_together};
use gossip_sim::seeds::seed_range;
use gossip_sim::world::World;
use gossip_sim::{SECOND, mutants};

#[test]
fn however_many_die_together_they_are_on_record_within_five_seconds() {
    let mut rng = Rng::new(1);
    let sizes = [(153, 148), (60, 40 + rng.index(15)), (153, 20 + rng.index(120)), (200, 100)];
    for (seed, (nodes, count)) in (1..).zip(sizes) {
        let failure = MassFailure::measure(nodes, count, seed, &mut rng);
        assert_eq!(failure.and_then(|failure| failure.check()), Ok(()), "{count} of {nodes}");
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
    for seed in seed_range(0, 1) {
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
    assert!(view.tombstones.is_empty() && !view.suspended.is_empty(), "{view:?}");
}

#[test]
fn in_the_economy_profile_most_are_on_record_soon_after_their_leases() {
    let failure = MassFailure::measure_economy(200, 100, &mut Rng::new(2));
    assert_eq!(failure.and_then(|failure| failure.check()), Ok(()));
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

/// A switch fails, and all nodes behind it are gone at once: how soon all others know, and what
/// they send meanwhile.
#[test]
fn when_a_switch_fails_all_know_who_is_gone_within_half_a_second() {
    for count in [1, RACK] {
        assert_eq!(crash_together(300, count, 1).check(), Ok(()));
    }
}
