//! A table that is kept from `Event::Verdict` agrees with `Node::verdict`.

use gossip::Verdict;
use gossip::core::mutant::Mutant;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::run::run;

use crate::support::assert_caught;

#[test]
fn a_voter_that_leaves_and_a_majority_that_crashes_become_undecided() {
    let calm = || Scenario::calm(1, 3, 100).voters(3);
    let leaves = calm().with(50, 51, Fault::Leave(2));
    let crashes = calm().with(50, 51, Fault::Kill(1)).with(50, 51, Fault::Kill(2));
    for scenario in [leaves, Scenario { refuses: true, ..crashes }] {
        assert_caught(Mutant::SkipsAbsentMembers, &scenario, "verdict events");
    }
}

#[test]
fn the_table_stays_right_when_its_own_node_rejoins() {
    let scenario = Scenario::calm(1, 6, 100).voters(5).with(50, 150, Fault::Pause(5));
    let scenario = scenario.with(100, 101, Fault::Leave(1));
    assert_caught(Mutant::ForgetsReportedVerdicts, &scenario, "verdict events");
}

/// A voter's leave is not recorded, so the view keeps the tombstone of its first incarnation.
#[test]
fn the_death_of_an_earlier_incarnation_is_not_reported_again() {
    let scenario = Scenario::calm(1, 6, 100).voters(5).with(50, 100, Fault::Pause(1));
    let scenario = scenario.with(150, 151, Fault::Leave(1)).with(200, 250, Fault::Pause(5));
    let world = run(&scenario, false, &|_| {}).unwrap_or_else(|it| panic!("{}", it.what));
    let (rejoined, left) = (world.hosts[5].node.as_ref().expect("it runs"), &world.hosts[1].id);
    assert!(world.view(5).is_some_and(|view| view.tombstones.contains(left)));
    assert_eq!(rejoined.verdict(left), Verdict::Undecided);
}
