//! The invariants of the lasting faults hold, and each catches a mutant.

use gossip::wire::{Item, More};
use gossip_sim::fault::Scenario;
use gossip_sim::lasting::LastingFault;
use gossip_sim::mutants::forge;
use gossip_sim::run::Run;
use gossip_sim::world::World;

fn caught(fault: LastingFault, mutation: impl Fn(&mut World), as_what: &str) {
    let scenario = Scenario::calm(1, 6, 100);
    let mut run = Run::new(&scenario, false, &|world| world.write_state(&scenario));
    run.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    let mut mutant = run.clone();
    fault.play(&mut run, 1).unwrap_or_else(|failure| panic!("{}", failure.what));
    mutation(&mut mutant.world);
    let said = fault.play(&mut mutant, 1).err().map(|failure| failure.what).unwrap_or_default();
    assert!(said.starts_with(as_what), "{fault:?} was not caught as {as_what}: {said:?}");
}

/// Makes the network drop the items of datagrams that are `unwanted`.
fn drop_items(world: &mut World, unwanted: fn(&Item) -> bool) {
    let tamper = forge(&world.config, move |_, _, items| items.retain(|item| !unwanted(item)));
    world.mutants.tamper = Some(tamper);
}

#[test]
fn a_member_that_hides_its_partial_links_is_caught() {
    let says_so = |item: &Item| matches!(item, Item::Record(record) if record.metadata.is_partially_connected());
    caught(LastingFault::PartialLinks, |world| drop_items(world, says_so), "partial links");
}

#[test]
fn a_pool_that_forgets_flaps_is_caught() {
    caught(LastingFault::Flapping, |world| world.mutants.forgets_flaps = true, "flapping");
}

#[test]
fn a_node_that_does_not_learn_that_it_is_behind_is_caught() {
    let is_news = |item: &Item| matches!(item, Item::More(More::State(_) | More::StateSummary(_)));
    caught(LastingFault::NarrowPath, |world| drop_items(world, is_news), "state");
}

#[test]
fn a_driver_that_resolves_its_seeds_only_once_is_caught() {
    caught(LastingFault::LaggingName, |world| world.driver.refreshes_seeds = false, "lagging name");
}
