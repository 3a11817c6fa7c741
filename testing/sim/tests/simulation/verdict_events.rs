//! A table that is kept from `Event::Verdict` agrees with `Node::verdict`.

use std::assert_matches;

use gossip::core::mutant::Mutant;
use gossip::{Incarnation, Verdict};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::{Failure, Run, run};
use gossip_sim::{MS, SECOND};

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

/// n5 restarts while n3 is paused, and the voters fail after they have suspended it. Then n4 rejoins
/// beside n3 alone, and gets the record of the incarnation before.
#[test]
fn an_old_record_does_not_bring_back_a_suspension() {
    let scenario = Scenario::calm(1, 6, 100).voters(3);
    let verdict = |run: &Run<'_>| {
        run.world.hosts[4].node.as_ref().expect("it runs").verdict(&run.world.hosts[5].id)
    };
    let play = || {
        let mut run = Run::new(&scenario, false, &|_| {});
        run.run_for(5 * SECOND)?;
        let pause = run.begin(Fault::Pause(3))?;
        let cut = run.begin(Fault::Net(Rule::Partition(vec![3])))?;
        let crash = run.begin(Fault::Crash { host: 5, disk: true })?;
        run.run_for(600 * MS)?;
        assert_matches!(verdict(&run), Verdict::Suspended { .. });
        run.begin(Fault::Kill(1))?;
        run.begin(Fault::Kill(2))?;
        run.end(&crash)?;
        run.run_for(SECOND)?;
        assert_matches!(verdict(&run), Verdict::Alive | Verdict::Undecided);

        run.begin(Fault::Net(Rule::Partition(vec![3, 4])))?;
        run.end(&cut)?;
        let incarnation = run.world.hosts[4].node.as_ref().expect("it runs").identity().incarnation;
        run.world.rejoin(4, incarnation.next());
        run.world.drain(4);
        run.end(&pause)?;
        let id = run.world.hosts[5].id.clone();
        let member = |run: &Run<'_>| run.world.hosts[4].node.as_ref()?.member(&id);
        for _ in 0..200 {
            if member(&run).is_none() {
                run.run_for(10 * MS)?;
            }
        }
        let old = member(&run).expect("n3 has passed its record on");
        assert_eq!(old.record.identity.incarnation, Incarnation::FIRST);
        run.run_for(200 * MS)?;
        assert_eq!(verdict(&run), Verdict::Undecided);
        Ok::<_, Failure>(())
    };
    let failure = || play().err().map(|failure| failure.what);
    assert_eq!(failure(), None);
    let what = Mutant::BelievesOldRecord.during(failure).unwrap_or_default();
    assert!(what.starts_with("S1"), "{what}");
}
