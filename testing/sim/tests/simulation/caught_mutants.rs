//! Deliberate bugs, each of which its checker must catch.

use gossip::{Event, Opinion, Verdict};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::invariants::Check as _;
use gossip_sim::invariants::event_order::SameOrder;
use gossip_sim::invariants::large_clusters::SuspectedByObservers;
use gossip_sim::invariants::views::OneViewChain;
use gossip_sim::mutants;
use gossip_sim::network::Rule;
use gossip_sim::run::{Mutation, Run, run};
use gossip_sim::world::World;

use crate::support::{all_caught, caught, decisive, eventful, newest_view, newest_view_if_any};

#[test]
fn mutants_are_caught_by_the_checker_they_are_meant_for() {
    let cases: [(Mutation<'_>, &str, &str); 10] = [
        (&mutants::membership::edits_records, "S6", "edits others' records"),
        (&mutants::membership::writes_for_others, "S6", "writes for others"),
        (&mutants::membership::invents_accusations, "S6", "invents accusations"),
        (&mutants::membership::hides_its_pauses, "S8", "hides its pauses"),
        (&mutants::membership::answers_answers, "storm", "answers answers"),
        (&mutants::membership::speaks_another_version, "refused", "speaks another version"),
        (&mutants::membership::passes_no_change_on, "old record", "passes no change on"),
        (&mutants::membership::stays_cut, "published suspicion", "stays cut"),
        (&mutants::membership::stays_deaf, "does not trust", "stays deaf"),
        (&mutants::membership::stutters, "S8", "stutters"),
    ];
    for (mutation, expected, name) in cases {
        let what = caught(&eventful(3), mutation);
        println!("{name}: {what:.150}");
        assert!(
            !what.is_empty() && what.contains(expected),
            "{name} was not caught as {expected:?}: {what:?}"
        );
    }
    let what = caught(&estranged(3), &mutants::membership::digests_agree_always);
    assert!(what.contains("old record"), "what is not compared was repaired all the same: {what}");
}

/// A change that one side of a partition has stopped disseminating by the time the partition heals.
fn estranged(seed: u64) -> Scenario {
    Scenario::calm(seed, 20, 100).with(20, 80, Fault::Net(Rule::Partition(vec![0, 1, 2]))).with(
        30,
        31,
        Fault::Metadata(0),
    )
}

#[test]
fn broken_quorums_are_caught_by_the_checker_they_are_meant_for() {
    use gossip_sim::mutants::quorum as broken;
    let one_bad_link = Scenario::calm(3, 5, 100).voters(5).with(
        150,
        250,
        Fault::Net(Rule::OneWay(vec![4], vec![0])),
    );
    // With loss, requests reach several voters, and ballots overlap, though not in every schedule
    // in a way that matters.
    let overlapping = |seed| contended(seed).with(12, 150, Fault::Net(Rule::Loss(0.4)));
    let harmful = |rivals: &Scenario| !caught(rivals, &broken::accepts_everything).is_empty();
    let rivals =
        (1..30).map(overlapping).find(harmful).expect("it matters in one of thirty schedules");
    // A follower asks for a lease, and still wants it at the end.
    let mut asking = Scenario::calm(3, 5, 100).voters(3).with(50, 1000, Fault::Lease(4, 7));
    asking.end = 20_000 * gossip_sim::MS;
    let killed = Scenario::calm(3, 5, 100).voters(3).with(50, 51, Fault::Kill(4));
    all_caught(&[
        (&decisive(3), &broken::promises_before_writing, &["S9"], "promises before writing"),
        (&rivals, &broken::accepts_everything, &["S1", "S9"], "accepts everything"),
        (&holder_cut_off(3), &broken::stretches_vouchers, &["S4"], "stretches vouchers"),
        (&one_bad_link, &broken::suspects_all, &["S3"], "suspects all nodes"),
        (&contended(3), &broken::invents_decisions, &["S1", "S9"], "invents decisions"),
        (&killed, &broken::certifies_nothing, &["L1, L2"], "certifies nothing"),
        (&asking, &broken::asks_for_nothing, &["L3"], "asks for nothing"),
        (&killed, &broken::keeps_decisions_back, &["L4"], "keeps decisions back"),
    ]);
}

/// All five voters ask for leases at the same time, again and again.
fn contended(seed: u64) -> Scenario {
    (0..12).fold(Scenario::calm(seed, 5, 100).voters(5), |scenario, n| {
        let at = 15 + 10 * n;
        let lease = |host| Fault::Lease(host, host as u8);
        (0..5).fold(scenario, |scenario, host| scenario.with(at, at + 5, lease(host)))
    })
}

/// The holder of a lease is cut off for long, while another node waits for the lease.
fn holder_cut_off(seed: u64) -> Scenario {
    Scenario::calm(seed, 5, 100)
        .voters(5)
        .with(20, 190, Fault::Lease(4, 0))
        .with(30, 190, Fault::Lease(1, 0))
        .with(60, 120, Fault::Net(Rule::Partition(vec![4])))
}

/// A driver that reads the clocks, is paused, and then receives makes its voter's vouchers expire
/// too early (V6; `vouchers.rs` tests the rule in the core). S4 still holds, since a voter also
/// waits until the silence has lasted for L_v, and does not count its own pause (D7).
#[test]
fn a_voter_whose_clocks_were_read_too_early_waits_for_the_silence() {
    // Two of three voters receive a holder's last heartbeat only after a pause that is longer than
    // a voucher lasts.
    let stopped =
        [0, 1].into_iter().fold(Scenario::calm(3, 4, 100).voters(3), |scenario, voter| {
            scenario.with(50, 62, Fault::Pause(voter))
        });
    let stopped = stopped.with(62, 80, Fault::Net(Rule::OneWay(vec![3], vec![0, 1, 2])));
    let stopped = stopped.with(64, 80, Fault::Net(Rule::Partition(vec![3])));
    let early: Mutation<'_> = &mutants::quorum::reads_the_clocks_too_early;
    assert_eq!(caught(&stopped, early), "", "and without D7: S4");
}

/// S7: a second cluster id is an error while any node remembers the first. If all disks that stored
/// the first are lost, no node can know of it (I1).
#[test]
fn a_second_cluster_is_caught_unless_all_state_of_the_first_is_lost() {
    let founded = |seed| {
        run(&Scenario::calm(seed, 5, 100).voters(1), false, &|_| {}).expect("nothing happens")
    };
    let (first, mut second) = (founded(1), founded(2));
    let check = |second: &World| {
        let mut checker = OneViewChain::default();
        checker.after(&first, 0, &[]).expect("the first one");
        checker.after(second, 1, &[])
    };
    assert_eq!(check(&second), Ok(()));
    second.hosts[4].durable = first.hosts[4].durable.clone();
    assert!(check(&second).is_err_and(|what| what.starts_with("S7")), "one disk remembers");
}

/// S1, as subscribers see it: none receives an earlier view after a later one, and all receive the
/// same verdicts.
#[test]
fn verdicts_told_in_another_order_or_otherwise_are_caught() {
    let world = run(&Scenario::calm(1, 5, 100).voters(3), false, &|_| {})
        .unwrap_or_else(|f| panic!("{}", f.what));
    let reported = |epoch: u64, name: &str, incarnation: u64| Event::Verdict {
        id: gossip::NodeId::new(name).expect("a name"),
        incarnation: gossip::Incarnation::try_from(incarnation).expect("not 0"),
        verdict: Verdict::Dead { epoch: gossip::lease::Epoch::try_from(epoch).expect("small") },
    };
    let holds = |reports: &[(usize, Event)]| {
        let mut checker = SameOrder::default();
        reports
            .iter()
            .try_for_each(|(host, event)| checker.after(&world, *host, std::slice::from_ref(event)))
    };
    assert_eq!(
        holds(&[(0, reported(4, "n1", 1)), (0, reported(4, "n2", 1)), (1, reported(4, "n2", 1))]),
        Ok(())
    );
    let again = Event::Started { incarnation: gossip::Incarnation::FIRST };
    assert_eq!(
        holds(&[(0, reported(5, "n1", 1)), (0, again), (0, reported(4, "n2", 1))]),
        Ok(()),
        "another incarnation"
    );
    for broken in [
        [(0, reported(5, "n1", 1)), (0, reported(4, "n2", 1))],
        [(0, reported(4, "n2", 1)), (0, reported(4, "n1", 1))],
        [(0, reported(4, "n1", 1)), (0, reported(4, "n1", 1))],
        [(0, reported(4, "n1", 1)), (1, reported(4, "n1", 2))],
    ] {
        assert!(holds(&broken).is_err_and(|what| what.starts_with("S1")), "{broken:?}");
    }
}

/// S3 beyond a full mesh: while no fault is active, only a node that an observer suspected is
/// suspended.
#[test]
fn a_suspension_that_no_observer_can_explain_is_caught() {
    let mut scenario = Scenario::calm(1, 24, 100).voters(5).with(150, 190, Fault::Pause(20));
    scenario.full_mesh_max = 8;
    let mut run = Run::new(&scenario, false, &|_| {});
    while newest_view_if_any(&run.world).is_none_or(|view| view.suspended.is_empty()) {
        assert!(run.step().unwrap_or_else(|failure| panic!("{}", failure.what)), "it is suspended");
    }
    let mut world = run.world;
    let newest = newest_view(&world).epoch;
    let reported = (0..24).find(|&host| world.view(host).is_some_and(|view| view.epoch == newest));
    let reported = reported.expect("some host has it");
    let judged = |world: &World, suspects: Option<Opinion>| {
        let mut checker = SuspectedByObservers::default();
        let (observer, target) = (world.hosts[3].id.clone(), world.hosts[20].id.clone());
        let said = |opinion| Event::Opinion {
            observer,
            target,
            incarnation: gossip::Incarnation::FIRST,
            opinion,
            phi: 9.0,
        };
        checker
            .after(world, 3, suspects.map(said).as_slice())
            .and_then(|()| checker.after(world, reported, &[]))
    };
    assert_eq!(judged(&world, None), Ok(()), "a pause is going on");
    (world.faults.active, world.faults.last_disturbance) = (0, 0);
    assert!(judged(&world, None).is_err_and(|what| what.starts_with("S3")));
    assert_eq!(judged(&world, Some(Opinion::Suspect)), Ok(()));
}
