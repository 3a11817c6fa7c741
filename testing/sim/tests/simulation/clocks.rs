//! Bounds on clock offsets under clock and network faults. After every step, the bounds contain the
//! true value.

use std::collections::BTreeSet;

use gossip::clock::ClockOffset;
use gossip::core::mutant::Mutant;
use gossip::{Event, NodeId};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::invariants::Check as _;
use gossip_sim::invariants::clocks::ClockBounds;
use gossip_sim::mutants::clocks as broken;
use gossip_sim::network::Rule;
use gossip_sim::run::{Mutation, Run, run};
use gossip_sim::scenarios::clocks::{CheckedBounds, check, scenario};
use gossip_sim::seeds::seed_range;
use gossip_sim::world::World;
use gossip_sim::{MS, Nanos};

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_truth_is_inside_every_bound_after_every_step() {
    let bounds = CheckedBounds::measure(seed_range(1, 40));
    bounds.and_then(|bounds| bounds.check()).unwrap_or_else(|what| panic!("{what}"));
}

/// In this schedule, a heartbeat lies unread while its receiver's clock is slewed, and is
/// acknowledged afterwards.
#[test]
fn the_time_in_the_socket_counts_by_the_slower_clock() {
    assert_eq!(check(&scenario(55), &|_| {}).err(), None);
}

/// In this schedule, the clock of one of two voters is set while the other is stopped.
#[test]
fn a_voter_whose_clock_was_set_ignores_older_reports_of_the_time() {
    assert_eq!(check(&scenario(328), &|_| {}).err(), None);
}

/// Each of these mutants would give better estimates, but invalid bounds.
#[test]
fn nodes_that_claim_to_know_more_are_caught() {
    let calm = || Scenario::calm(3, 5, 100).voters(3);
    let slow = calm().with(20, 100, Fault::Net(Rule::Slow(vec![1], vec![0, 2], 10 * MS)));
    let silent = calm().with(50, 60, Fault::Kill(1));
    let set = calm().with(50, 51, Fault::WallSet(1, 20_000));
    let large = Scenario { full_mesh_max: 4, ..Scenario::calm(3, 20, 100).voters(3) };
    let cases: [(&Scenario, Mutation<'_>, &str, &str); 4] = [
        (&slow, &broken::halves_round_trips, "C1", "halves round trips"),
        (&silent, &broken::forgets_drift, "C1", "forgets that clocks drift"),
        (&set, &broken::keeps_old_measurements, "C1", "keeps old measurements"),
        (&large, &broken::tells_an_exact_time, "C2", "tells an exact time"),
    ];
    for (scenario, mutation, rule, name) in cases {
        assert!(check(scenario, &|_| {}).is_ok(), "{name}: the others are right");
        let said = check(scenario, mutation).err().unwrap_or_default();
        println!("{name}: {said:.150}");
        assert!(said.starts_with(rule), "{name} was not caught: {said:?}");
    }
}

/// No correct clock is reported as wrong.
#[test]
fn a_wrong_accusation_is_caught() {
    let scenario = Scenario::calm(1, 5, 100).voters(3);
    let mut run = Run::new(&scenario, false, &|_| {});
    while run.advance().is_some() {}
    let ahead = ClockOffset { at_least: 300_000, at_most: 400_000 };
    let accuses = [Event::ClockOff { id: run.world.hosts[1].id.clone(), ahead }];
    let check_once = |world: &World| ClockBounds::default().after(world, 0, &accuses);
    assert!(check_once(&run.world).is_err_and(|what| what.starts_with("C3")));
    run.world.hosts[1].wall_ahead += 350 * MS.cast_signed();
    assert_eq!(check_once(&run.world).err().filter(|what| what.starts_with("C3")), None);
}

/// The clock events of a run: when (in intervals), on which host, and which.
fn said(scenario: &Scenario) -> Vec<(Nanos, usize, Event)> {
    let mut run = Run::new(scenario, false, &|_| {});
    let (mut said, interval) = (Vec::new(), run.world.interval());
    while let Some(touched) = run.advance() {
        for (host, events) in touched {
            let about_clocks = events.into_iter().filter(|event| {
                matches!(
                    event,
                    Event::ClockOff { .. }
                        | Event::ClockGood { .. }
                        | Event::ClockStepped { .. }
                        | Event::ClockDrifts { .. }
                        | Event::ClocksDisagree
                        | Event::ClocksAgree
                )
            });
            said.extend(about_clocks.map(|event| (run.world.now / interval, host, event)));
        }
    }
    said
}

fn who(said: &[(Nanos, usize, Event)], wanted: impl Fn(&Event) -> bool) -> BTreeSet<usize> {
    said.iter().filter(|(_, _, event)| wanted(event)).map(|(_, host, _)| *host).collect()
}

/// When a clock is set wrong by a second, its own host and all others report that within two
/// seconds, and likewise when it is corrected. No other clock is reported.
#[test]
fn a_wrong_clock_is_reported_by_all_nodes_until_it_is_good_again() {
    let scenario = Scenario::calm(1, 7, 100).voters(5).with(100, 101, Fault::WallJump(2, 1)).with(
        200,
        201,
        Fault::WallJump(2, -1),
    );
    let (said, all) = (said(&scenario), (0..7).collect::<BTreeSet<_>>());
    let third = |id: &NodeId| id.as_str() == "n2";
    let off = |event: &Event| {
        matches!(
            event, Event::ClockOff { id, ahead } if third(id) && ahead.at_least > 900_000
        )
    };
    let good = |event: &Event| matches!(event, Event::ClockGood { id } if third(id));
    let set = |event: &Event| {
        matches!(
            event, Event::ClockStepped { id, by } if third(id) && by.abs() >= 990_000
        )
    };
    assert_eq!(
        (who(&said, off), who(&said, good), who(&said, set)),
        (all.clone(), all.clone(), all)
    );
    assert!(said.iter().all(|(_, _, event)| off(event) || good(event) || set(event)), "{said:?}");
    assert!(
        said.iter().filter(|(_, _, event)| off(event)).all(|(at, _, _)| (100..120).contains(at)),
        "{said:?}"
    );
}

/// The clocks of two of three voters are set to different times. No node can tell which is right.
#[test]
fn no_clock_is_reported_if_all_differ() {
    let scenario = Scenario::calm(1, 5, 100)
        .voters(3)
        .with(100, 101, Fault::WallJump(1, 5))
        .with(100, 101, Fault::WallJump(2, 10))
        .with(200, 201, Fault::WallJump(2, -5));
    let (said, all) = (said(&scenario), (0..5).collect::<BTreeSet<_>>());
    assert_eq!(who(&said, |event| *event == Event::ClocksDisagree), all);
    assert_eq!(who(&said, |event| *event == Event::ClocksAgree), all);
    // From then on two voters agree, so all others are five seconds behind.
    let early = |(at, _, event): &(Nanos, usize, Event)| {
        matches!(event, Event::ClockOff { .. }) && *at < 200
    };
    assert!(!said.iter().any(early), "{said:?}");
    assert_eq!(
        who(&said, |event| matches!(event, Event::ClockOff { id, .. } if id.as_str() == "n0")),
        all
    );
}

/// Without a majority there is no cluster time, and dead nodes have no clock offset.
#[test]
fn the_dead_have_no_clock_and_without_most_of_the_voters_there_is_no_time() {
    let mut scenario = Scenario::calm(1, 5, 100).voters(5);
    for host in [1, 2, 3] {
        scenario = scenario.with(100, 101, Fault::Kill(host));
    }
    let mut run = Run::new(&scenario, false, &|_| {});
    let known = |run: &Run<'_>| {
        let host = &run.world.hosts[0];
        let (node, now) = (host.node.as_ref().expect("it is up"), host.now(run.world.now));
        (node.clock().now(now).is_some(), node.member_clocks(now).len())
    };
    run.end = 99 * run.world.interval();
    while run.advance().is_some() {}
    assert_eq!(known(&run), (true, 4));
    run.end = 125 * run.world.interval();
    while run.advance().is_some() {}
    assert_eq!(known(&run), (false, 1));
}

/// Adds the same fault for every host.
fn on_all(scenario: Scenario, from: u64, until: u64, fault: impl Fn(usize) -> Fault) -> Scenario {
    (0..scenario.hosts).fold(scenario, |scenario, host| scenario.with(from, until, fault(host)))
}

/// All wall clocks gain alike, as on one virtual machine.
fn drifting(hosts: usize, ppm: i32) -> Scenario {
    let calm = Scenario { full_mesh_max: 8, ..Scenario::calm(1, hosts, 100).voters(5) };
    on_all(calm, 0, 900, |host| Fault::WallDrift(host, ppm))
}

#[test]
fn a_drift_of_all_wall_clocks_is_one_event_and_widens_the_bounds() {
    for (hosts, gain) in [(5, 5_000), (5, -5_000), (5, 1_500), (20, 5_000)] {
        let scenario = drifting(hosts, gain).with(200, 300, Fault::Net(Rule::Partition(vec![1])));
        let said = said(&scenario);
        let drifts = |event: &Event| matches!(event, Event::ClockDrifts { ppm } if (ppm - i64::from(gain)).abs() < 100);
        assert_eq!((said.len(), who(&said, drifts).len()), (hosts, hosts), "{said:?}");
        let checked = check(&scenario, &|_| {}).unwrap_or_else(|what| panic!("{gain}: {what}"));
        assert!(checked.times > 500 * hosts as u64, "the time is still known");
    }
    let broken = Mutant::IgnoresWallDrift.during(|| check(&drifting(5, 5_000), &|_| {}));
    assert!(broken.is_err_and(|what| what.starts_with('C')));
}

#[test]
fn a_step_during_a_drift_is_reported_at_once() {
    let said = said(&drifting(5, 5_000).with(200, 201, Fault::WallJump(2, 1)));
    let until = |end| said.iter().filter(|(at, ..)| *at < end).cloned().collect::<Vec<_>>();
    let stepped = |event: &Event| matches!(event, Event::ClockStepped { by, .. } if *by > 990_000);
    let off = |event: &Event| matches!(event, Event::ClockOff { id, .. } if id.as_str() == "n2");
    assert_eq!((who(&until(206), stepped).len(), who(&until(220), off).len()), (5, 5), "{said:?}");
}

/// Its neighbours need four surveys to measure the drift.
#[test]
fn one_drifting_clock_causes_few_events_and_is_reported_once_it_is_off() {
    let scenario = Scenario::calm(1, 5, 100).voters(5).with(100, 900, Fault::WallDrift(2, 5_000));
    let said = said(&scenario);
    assert!(said.len() <= 3 * 5, "{said:?}");
    assert_eq!(who(&said, |event| matches!(event, Event::ClockDrifts { .. })), [2].into());
    assert_eq!(who(&said, |event| matches!(event, Event::ClockOff { .. })).len(), 5);

    let mut run = Run::new(&scenario, false, &|_| {});
    while run.world.now < 117 * run.world.interval() {
        run.advance();
    }
    let mut checker = ClockBounds::default();
    while let Some(touched) = run.advance() {
        for (host, events) in touched {
            assert_eq!(checker.after(&run.world, host, &events), Ok(()));
        }
    }
}

#[test]
fn clocks_that_are_all_stepped_each_half_minute_are_never_wrong() {
    let mut scenario = Scenario::calm(1, 5, 100).voters(5);
    for at in [300, 600, 900, 1_200] {
        scenario = on_all(scenario, at, at + 1, |host| Fault::WallJump(host, 1));
    }
    let said = said(&scenario);
    assert!(said.iter().all(|(.., event)| matches!(event, Event::ClockStepped { .. })), "{said:?}");
    assert_eq!(said.len(), 4 * 5 * 5, "each node reports each step of each clock");
    assert_eq!(check(&scenario, &|_| {}).err(), None);
}

/// As when a laptop sleeps.
#[test]
fn a_minute_in_which_all_are_stopped_causes_no_clock_event_and_no_verdict() {
    for gain in [0, 5_000] {
        let scenario = on_all(drifting(5, gain), 200, 800, Fault::Pause);
        let said = said(&scenario);
        assert!(said.iter().all(|(at, ..)| *at < 200), "{said:?}");
        let world = run(&scenario, false, &|_| {}).unwrap_or_else(|it| panic!("{}", it.what));
        assert!(world.view(0).is_some_and(|view| view.tombstones.is_empty()));
    }
}
