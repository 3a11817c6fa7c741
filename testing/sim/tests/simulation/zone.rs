//! A zone fails: what that costs the survivors, also if they share a CPU.

use std::time::Duration;

use gossip::lease::LeaseName;
use gossip_sim::cpu::Costs;
use gossip_sim::invariants::membership::converged;
use gossip_sim::invariants::pools::{pool, pools_are_exact};
use gossip_sim::network::Rule;
use gossip_sim::scale::zone::{Outcome, Zone};
use gossip_sim::seeds::seed_range;
use gossip_sim::world::World;
use gossip_sim::{MS, SECOND};

fn harmless(zone: Zone) -> Outcome {
    let outcome = zone.measure().unwrap_or_else(|error| panic!("{zone:?}: {error}"));
    println!(
        "{} of {}, {} voters, seed {}:\n{outcome}",
        zone.victims, zone.nodes, zone.voters, zone.seed
    );
    assert!(outcome.harmed.is_empty(), "{zone:?}: {:?}", outcome.harmed);
    outcome
}

#[test]
fn any_zone_is_removed_and_no_survivor_is_harmed() {
    for seed in seed_range(1, 1) {
        harmless(Zone { seed, ..Zone::new(60, 20) });
    }
}

#[test]
fn when_a_third_fails_the_survivors_stay_within_their_traffic_limits() {
    for (voters, killed) in [(3, false), (3, true), (0, false), (0, true)] {
        let outcome = harmless(Zone { voters, killed, ..Zone::new(200, 66) });
        assert!(outcome.times_idle() <= 8.0 && outcome.bytes <= 60e3 && outcome.all <= 2 * SECOND);
        // The voters send their views in bursts, but not the last ones.
        assert!(voters == 0 || outcome.all - outcome.first <= 100 * MS);
    }
}

/// The nodes take a third of the machine while they are idle, and all of it after the failure.
#[test]
fn a_saturated_cpu_hardly_delays_the_verdicts() {
    let Costs { wakeup, datagram, byte } = Costs::MEASURED;
    let costs = Costs { wakeup: 12 * wakeup, datagram: 12 * datagram, byte: 12 * byte };
    let outcome = harmless(Zone { cores: 2, costs, ..Zone::new(100, 33) });
    assert!(outcome.busy.1 > 0.8 && outcome.all <= 3 * SECOND);
}

#[test]
fn cluster_version_2_evicts_many_members_in_one_view() {
    let [small, large] =
        [false, true].map(|raised| harmless(Zone { raised, ..Zone::new(120, 60) }).views);
    assert!(small >= 2 * 60 / 8 && large < small, "{small} views, then {large}");
}

/// The voters hold other views back meanwhile, also from the waiters that are their ring
/// neighbours.
#[test]
fn the_next_holder_learns_of_its_grant_at_once_during_a_mass_failure() {
    let (cluster, lease) = (Zone::new(80, 0).cluster(), LeaseName::new("lease3").expect("a name"));
    let first_voter = cluster.hosts[0].node.as_ref().expect("it runs");
    let is_neighbour = |host: &usize| {
        first_voter.member(&cluster.hosts[*host].id).is_some_and(|member| member.opinion.is_some())
    };
    let waiters = Vec::from_iter((10..50).filter(is_neighbour));
    assert!(!waiters.is_empty());
    for waiter in waiters {
        let mut world = cluster.clone();
        let now = world.hosts[waiter].now(world.now);
        world.hosts[waiter].node.as_mut().expect("it runs").acquire(now, &lease).expect("it runs");
        world.drain(waiter);
        world.run_for(Duration::from_millis(500));
        (50..58).chain([3]).for_each(|host| world.crash(host));
        world.run_for(Duration::from_millis(600));
        // These still await their verdicts when the lease passes on.
        (58..80).for_each(|host| world.crash(host));
        let (limit, id) = (world.now + 3 * SECOND, world.hosts[waiter].id.clone());
        let has_grant = |world: &World, host| {
            world.view(host).is_some_and(|view| {
                view.leases.get(&lease).is_some_and(|grant| grant.owner.id == id)
            })
        };
        while !has_grant(&world, 0) {
            world.step(limit).expect("the lease passes on");
        }
        world.run_for(Duration::from_millis(20));
        assert!(has_grant(&world, waiter), "{id}");
    }
}

/// The members on the other side are reported, and the reports are refuted when it comes back.
#[test]
fn a_zone_that_is_cut_off_for_a_moment_is_back_in_service_at_once() {
    for (seed, voters) in seed_range(1, 2).flat_map(|seed| [(seed, 3), (seed, 0)]) {
        let cluster = Zone { voters, seed, ..Zone::new(60, 0) }.cluster();
        for cut_ms in [300, 500, 800] {
            let (mut world, case) =
                (cluster.clone(), format!("seed {seed}, {voters} voters, {cut_ms} ms"));
            world.network.rules.push((0, Rule::Partition((40..60).collect())));
            world.run_for(Duration::from_nanos(cut_ms * MS));
            assert!(pools_are_exact(&world).is_err(), "{case}: the zone is out of service");
            world.network.rules.clear();
            world.run_for(Duration::from_secs(1));
            assert_eq!(pools_are_exact(&world), Ok(()), "{case}");
            world.run_for(Duration::from_secs(5));
            assert_eq!(converged(&world), Ok(()), "{case}");
            assert!(
                world
                    .view(0)
                    .is_none_or(|view| view.tombstones.is_empty() && view.suspended.is_empty()),
                "{case}"
            );
        }
    }
}

/// A member stalls during a mass failure, so that its reports are refuted, and crashes while the
/// refutation rejects new ones.
#[test]
fn a_member_that_crashes_after_a_refutation_leaves_the_pools_in_time() {
    let mut world = Zone { voters: 0, ..Zone::new(60, 0) }.cluster();
    (40..48).for_each(|host| world.crash(host));
    world.pause(39);
    world.run_for(Duration::from_millis(500));
    world.unpause(39);
    world.run_for(Duration::from_millis(400));
    assert!(pool(&world.hosts[0]).contains(&world.hosts[39].id));
    world.crash(39);
    world.run_for(Duration::from_millis(1_500));
    assert_eq!(pools_are_exact(&world), Ok(()));
}

/// Some healthy members stall and are refuted, and two more fail shortly before the others get
/// their verdicts.
#[test]
fn a_mass_failure_lasts_until_its_last_verdicts() {
    let mut world = Zone { raised: true, ..Zone::new(200, 0) }.cluster();
    let before = world.network.stats.bytes;
    (136..200).for_each(|host| world.crash(host));
    (20..25).for_each(|host| world.pause(host));
    world.run_for(Duration::from_millis(600));
    (20..25).for_each(|host| _ = world.unpause(host));
    world.run_for(Duration::from_millis(400));
    (134..136).for_each(|host| world.crash(host));
    world.run_for(Duration::from_secs(4));
    assert_eq!(world.view(0).map(|view| view.tombstones.len()), Some(66));
    let bytes = (world.network.stats.bytes - before) / 134;
    assert!(bytes <= 50_000, "{bytes} bytes of payload for each survivor");
}

/// The voters are already probing all members when a second zone is cut off for less than a lease
/// length (D7).
#[test]
fn a_short_outage_during_a_sweep_evicts_no_member() {
    let cluster = Zone::new(60, 0).cluster();
    for later_ms in (400..1_400).step_by(170) {
        let mut world = cluster.clone();
        (10..18).for_each(|host| world.crash(host));
        world.run_for(Duration::from_millis(later_ms));
        world.network.rules.push((0, Rule::Partition((30..60).collect())));
        world.run_for(Duration::from_millis(750));
        world.network.rules.clear();
        world.run_for(Duration::from_secs(3));
        assert_eq!(
            world.view(0).map(|view| view.tombstones.len()),
            Some(8),
            "cut off after {later_ms} ms"
        );
    }
}

#[test]
fn a_zone_is_removed_despite_loss() {
    for voters in [3, 0] {
        let outcome = harmless(Zone { voters, loss: 0.1, ..Zone::new(100, 33) });
        assert!(outcome.all <= 3 * SECOND);
    }
}
