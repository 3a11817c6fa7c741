//! The invariants of the lasting faults hold, and each catches a mutant.

use gossip::Metadata;
use gossip::core::mutant::Mutant;
use gossip::wire::{Extension, Head, Item, Tag};
use gossip_sim::SECOND;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::lasting::LastingFault;
use gossip_sim::lasting::pools::SecondEvent;
use gossip_sim::mutants::{PoolBug, forge};
use gossip_sim::run::{Failure, Run};
use gossip_sim::seeds::seed_range;
use gossip_sim::world::{World, config};

const POOL_FAULTS: [LastingFault; 6] = [
    LastingFault::OneLink,
    LastingFault::PartialLinks,
    LastingFault::TwoZones,
    LastingFault::IdleSubnet,
    LastingFault::Flapping,
    LastingFault::Stalls,
];

fn calm(seed: u64, hosts: usize, voters: usize) -> Scenario {
    Scenario { voters, full_mesh_max: 16, ..Scenario::calm(seed, hosts, 100) }
}

fn caught(fault: LastingFault, mutation: impl Fn(&mut World), as_what: &str) {
    caught_in(&calm(1, 6, 0), fault, mutation, as_what);
}

fn caught_in(
    scenario: &Scenario,
    fault: LastingFault,
    mutation: impl Fn(&mut World),
    as_what: &str,
) {
    let mut run = Run::new(scenario, false, &|world| world.write_state(scenario));
    run.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    let mut mutant = run.clone();
    fault.play(&mut run, 1).unwrap_or_else(|failure| panic!("{}", failure.what));
    mutation(&mut mutant.world);
    let said = fault.play(&mut mutant, 1).err().map(|failure| failure.what).unwrap_or_default();
    assert!(said.contains(as_what), "{fault:?} was not caught as {as_what}: {said:?}");
}

/// Makes the network drop the items of datagrams that are `unwanted`.
fn drop_items(world: &mut World, unwanted: impl Fn(&Item) -> bool + Clone + Send + 'static) {
    let tamper = forge(&world.config, move |_, _, items| items.retain(|item| !unwanted(item)));
    world.mutants.tamper = Some(tamper);
}

/// Makes the network drop the records that have this entry.
fn hide(world: &mut World, key: &'static str) {
    let has_it = move |item: &Item| match item {
        Item::Record(record) => record.metadata.value(key).is_some(),
        _ => false,
    };
    drop_items(world, has_it);
}

#[test]
fn a_member_that_hides_its_partial_links_is_caught() {
    caught(LastingFault::PartialLinks, |world| hide(world, Metadata::CONNECTED), "one path");
}

#[test]
fn a_member_that_hides_its_flaps_is_caught() {
    caught(LastingFault::Flapping, |world| hide(world, Metadata::FLAPPING), "flapping");
}

#[test]
fn a_member_that_is_still_flapping_30_s_after_a_repair_is_caught() {
    let scenario = calm(1, 6, 0).with(30, 50, Fault::Pause(4)).with(70, 90, Fault::Pause(4));
    let failure = || {
        let mut run = Run::new(&scenario, false, &|_| {});
        run.run_for(10 * SECOND).unwrap_or_else(|failure| panic!("{}", failure.what));
        // Its second event restarts no node, which would end the flapping.
        LastingFault::OneLink
            .play(&mut run, SecondEvent::BrokenLink as u64)
            .err()
            .map(|failure| failure.what)
    };
    assert_eq!(failure(), None);
    let what = Mutant::StaysFlapping.during(failure).unwrap_or_default();
    assert!(what.contains("return: n4 is still flapping"), "{what}");
}

#[test]
fn a_pool_with_a_private_history_disagrees_and_cannot_say_why() {
    for rule in ["agreement:", "reason:"] {
        let mutation = |world: &mut World| world.mutants.pools = Some(PoolBug::PrivateHistory);
        caught(LastingFault::Stalls, mutation, rule);
    }
}

#[test]
fn a_pool_without_the_limit_of_half_is_caught() {
    caught(LastingFault::Stalls, |world| world.mutants.pools = Some(PoolBug::NoLimit), "half:");
}

#[test]
fn a_node_that_counts_members_without_work_is_caught() {
    // The members that take no work keep that to themselves.
    let is_idle = |item: &Item| match item {
        Item::Record(record) => !record.metadata.is_ready() || record.metadata.weight() == 0,
        _ => false,
    };
    caught(LastingFault::IdleSubnet, |world| drop_items(world, is_idle), "idle members:");
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_bridge_that_is_not_told_of_a_partial_partition_is_caught() {
    let mutation = |world: &mut World| {
        let tamper = forge(&world.config, |_, frame, _| {
            if let Head::Ping { nonce: nonce @ Tag(0x7fff_fffe | 0x7fff_ffff), .. } =
                &mut frame.head
            {
                *nonce = Tag(0);
            }
        });
        world.mutants.tamper = Some(tamper);
    };
    caught_in(&calm(1, 40, 0), LastingFault::TwoZones, mutation, "one side:");
}

#[test]
fn a_node_that_rejoins_while_it_is_cut_off_is_caught() {
    let mutation = |world: &mut World| world.mutants.skips_backoff = true;
    caught_in(&calm(1, 9, 3), LastingFault::TwoZones, mutation, "return:");
}

/// The rules for pools hold in clusters of these sizes, with and without voters.
fn pool_rules_hold(sizes: &[usize], seeds: u64, is_economy: bool) {
    let mut failures = Vec::new();
    for seed in seed_range(0, seeds) {
        for &hosts in sizes {
            for voters in [0, 3] {
                let mut scenario = calm(seed, hosts, voters);
                if is_economy {
                    scenario = Scenario { voters, ..Scenario::calm(seed, hosts, 800) };
                }
                let mut run = Run::new(&scenario, false, &|world| {
                    if is_economy {
                        let names = (0..voters).map(|number| format!("n{number}"));
                        world.config = config(800).economy().voters(names).build().expect("valid");
                        world.full_mesh_max = 8;
                    }
                });
                run.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
                for (at, fault) in POOL_FAULTS.into_iter().enumerate() {
                    // So each size meets other second events.
                    let seed = seed + (at + hosts) as u64;
                    let event = SecondEvent::ALL[seed as usize % SecondEvent::ALL.len()];
                    if let Err(Failure { what, .. }) = fault.play(&mut run.clone(), seed) {
                        failures.push(format!(
                            "{fault:?} and {event:?}, {hosts} nodes, {voters} voters, seed {seed}: {what}"
                        ));
                    }
                }
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_rules_for_pools_hold_in_small_clusters() {
    pool_rules_hold(&[3, 4, 6], 1, false);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_rules_for_pools_hold_after_each_second_event() {
    pool_rules_hold(&[8], SecondEvent::ALL.len() as u64, false);
}

#[test]
fn the_rules_for_pools_hold_in_the_economy_profile() {
    pool_rules_hold(&[3, 6], 1, true);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_rules_for_pools_hold_in_large_clusters() {
    pool_rules_hold(&[4, 6, 9, 20], SecondEvent::ALL.len() as u64, false);
    pool_rules_hold(&[12, 40], 1, true);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_rules_for_pools_hold_among_forty_nodes() {
    pool_rules_hold(&[40], 1, false);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_rules_for_pools_hold_among_a_hundred_nodes() {
    pool_rules_hold(&[100], 1, false);
}

#[test]
fn a_node_that_does_not_learn_that_it_is_behind_is_caught() {
    let is_news = |item: &Item| {
        matches!(item, Item::Extension(Extension::State(_) | Extension::StateSummary(_)))
    };
    caught(LastingFault::NarrowPath, |world| drop_items(world, is_news), "state");
}

#[test]
fn a_driver_that_resolves_its_seeds_only_once_is_caught() {
    caught(LastingFault::LaggingName, |world| world.driver.refreshes_seeds = false, "lagging name");
}
