//! From which length on outages take a member out of the pools, or make it flapping.

use std::time::Duration;

use gossip::Metadata;
use gossip_sim::invariants::pools::pools_are_exact;
use gossip_sim::network::Rule;
use gossip_sim::pool_keeper::PoolKeeper;
use gossip_sim::seeds::seed_range;
use gossip_sim::world::World;

use crate::support::{default_cluster, run_under};

const MEMBER: usize = 3;

#[derive(Debug, Clone, Copy)]
enum Outage {
    Pause,
    Cut,
    Deaf,
    Mute,
}

/// Whether the member ever says that it flaps in so many outages, with about this gap after each.
fn flaps(mut world: World, outage: Outage, count: u32, length_ms: u64, gap_ms: u64) -> bool {
    let (length, all) = (Duration::from_millis(length_ms), Vec::from_iter(0..world.hosts.len()));
    (0..count).any(|_| {
        match outage {
            Outage::Pause => {
                world.pause(MEMBER);
                world.run_for(length);
                world.unpause(MEMBER);
            }
            Outage::Cut => run_under(&mut world, Rule::Partition(vec![MEMBER]), length),
            Outage::Deaf => run_under(&mut world, Rule::LossTo(MEMBER, 1.0), length),
            Outage::Mute => run_under(&mut world, Rule::OneWay(vec![MEMBER], all.clone()), length),
        }
        let gap = world.rng.between(gap_ms, gap_ms * 5 / 4);
        world.run_for(Duration::from_millis(gap));
        let node = world.hosts[MEMBER].node.as_ref().expect("it runs");
        node.record().metadata.value(Metadata::FLAPPING).is_some()
    })
}

fn assert_flaps(seeds: u64, count: u32, length_ms: u64, expected: bool) {
    let mut wrong = Vec::new();
    for seed in seed_range(1, seeds) {
        for (hosts, voters) in [(4, 0), (10, 0), (10, 3), (20, 0)] {
            let world = default_cluster(hosts, voters, seed);
            for outage in [Outage::Pause, Outage::Cut, Outage::Deaf, Outage::Mute] {
                if flaps(world.clone(), outage, count, length_ms, 6_000) != expected {
                    wrong.push((seed, hosts, voters, outage));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn outages_of_under_800_ms_never_count() {
    assert_flaps(1, 6, 790, false);
}

#[test]
fn outages_of_1500_ms_count() {
    assert_flaps(5, 2, 1_500, true);
}

#[test]
fn a_slow_machine_is_not_flapping() {
    for voters in [0, 3] {
        let world = default_cluster(10, voters, 1);
        for stall_ms in [350, 400, 600] {
            assert!(!flaps(world.clone(), Outage::Pause, 80, stall_ms, 25), "{voters}, {stall_ms}");
        }
    }
}

/// Its second stall is longer than the first excuses. It never sends two punctual heartbeats.
#[test]
fn a_slow_machine_that_was_suspected_twice_regains_trust() {
    for seed in 1..=3 {
        let mut world = default_cluster(10, 3, seed);
        let voter = 2;
        for stall_ms in [300, 450, 400, 400, 400, 400] {
            world.pause(voter);
            world.run_for(Duration::from_millis(stall_ms));
            world.unpause(voter);
            world.run_for(Duration::from_millis(30));
        }
        assert_eq!(pools_are_exact(&world), Ok(()), "seed {seed}");
    }
}

/// Whether another node's default pool changes if the member is cut off for so long.
fn leaves_a_pool(mut world: World, length_ms: u64) -> bool {
    const STEP_MS: u64 = 10;
    let mut pools = Vec::from_iter(world.hosts.iter().map(PoolKeeper::of));
    world.network.rules.push((0, Rule::Partition(vec![MEMBER])));
    for step in 0..2 * length_ms / STEP_MS {
        if step == length_ms / STEP_MS {
            world.network.rules.pop();
        }
        world.run_for(Duration::from_millis(STEP_MS));
        for (pool, host) in pools.iter_mut().zip(&world.hosts) {
            pool.update(host, world.now);
        }
    }
    pools.remove(MEMBER);
    pools.iter().any(|pool| pool.changes() > 0)
}

/// No suspicion comes within 150 ms, and each node probes the member within 100 ms of its return.
/// Withdrawn suspicions and the end of a suspension arrive later.
#[test]
fn an_outage_a_little_longer_than_the_hold_time_changes_no_pool() {
    for voters in [0, 3] {
        let mut cluster = default_cluster(20, voters, 1);
        for phase in 0..20 {
            cluster.run_for(Duration::from_millis(53));
            assert!(!leaves_a_pool(cluster.clone(), 550), "{voters} voters, phase {phase}");
        }
        assert!(leaves_a_pool(cluster, 1_000));
    }
}
