//! Suspicion levels under single faults, and the mutants of their checkers.

use gossip::core::mutant::Mutant;
use gossip::member::LevelSource;
use gossip::{Event, Opinion};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::invariants::levels::{THRESHOLD, level};
use gossip_sim::lasting::LastingFault;
use gossip_sim::network::Rule;
use gossip_sim::run::{Failure, Run};
use gossip_sim::world::{Step, World};
use gossip_sim::{MS, Nanos, SECOND};

fn cluster(hosts: usize, voters: usize) -> Scenario {
    Scenario { full_mesh_max: 16, ..Scenario::calm(3, hosts, 100).voters(voters) }
}

fn started(scenario: &Scenario) -> Result<Run<'_>, Failure> {
    let mut run = Run::new(scenario, false, &|_| {});
    run.run_for(20 * SECOND)?;
    Ok(run)
}

fn value(run: &Run<'_>, host: usize, target: usize) -> f64 {
    level(&run.world, host, target).expect("a level").value
}

#[test]
fn a_crash_raises_the_level_in_time_and_a_bad_observer_raises_none() -> Result<(), Failure> {
    for (hosts, voters) in [(3, 3), (5, 0), (24, 0), (24, 3)] {
        for refuses in [false, true] {
            let scenario = Scenario { refuses, ..cluster(hosts, voters) };
            let run = started(&scenario)?;
            for seed in 1..3 {
                LastingFault::Crash.play(&mut run.clone(), seed)?;
            }
            LastingFault::BadObserver.play(&mut run.clone(), 1)?;
        }
    }
    Ok(())
}

/// Plays a script, which must pass, and then with a bug, which must break this rule.
fn catches(
    scenario: &Scenario,
    (bug, rule): (Mutant, &str),
    script: impl Fn(&mut Run<'_>) -> Result<(), Failure>,
) -> Result<(), Failure> {
    let mut run = started(scenario)?;
    script(&mut run.clone())?;
    let what = bug.during(|| script(&mut run)).err().map(|it| it.what).unwrap_or_default();
    assert!(what.starts_with(rule), "{bug:?}: {what}");
    Ok(())
}

/// Plays a fault for so long, and then five calm seconds.
fn play(run: &mut Run<'_>, fault: Fault, length: Nanos) -> Result<(), Failure> {
    let fault = run.begin(fault)?;
    run.run_for(length)?;
    run.end(&fault)?;
    run.run_for(5 * SECOND)
}

#[test]
fn the_lasting_faults_catch_their_mutants() -> Result<(), Failure> {
    for (fault, mutant) in [
        (LastingFault::Crash, (Mutant::RestartsRamp, "accrues: the level falls")),
        (LastingFault::Crash, (Mutant::StopsRamp, "accrues")),
        (LastingFault::Crash, (Mutant::IgnoresDeaths, "accrues: there is no level")),
        (LastingFault::BadObserver, (Mutant::BelievesOneObserver, "lowered: n")),
    ] {
        // Whether a bad observer suspects anybody depends on which member it is.
        let script = |run: &mut Run<'_>| {
            // The rule *replies* would catch that mutant before the fault's own check does.
            run.unchecked = fault == LastingFault::BadObserver;
            (1..4).try_for_each(|seed| fault.play(&mut run.clone(), seed))
        };
        catches(&cluster(24, 3), mutant, script)?;
    }
    Ok(())
}

#[test]
fn the_level_of_a_crashed_member_agrees_with_its_health_its_work_and_its_verdict()
-> Result<(), Failure> {
    for mutant in [
        (Mutant::OverlooksSuspicion, "agrees: the member is suspected"),
        (Mutant::ZeroesDead, "agrees: the member is dead"),
    ] {
        catches(&cluster(5, 3), mutant, |run| play(run, Fault::Kill(4), SECOND))?;
    }
    // With this mutant, the level follows the work within three seconds.
    catches(&cluster(24, 3), (Mutant::WaitsForDeath, "raised"), |run| {
        for voter in 0..3 {
            run.begin(Fault::SlowDisk(voter, 400 * MS))?;
        }
        play(run, Fault::Kill(23), SECOND)
    })
}

#[test]
fn a_level_does_not_fall_while_other_links_lose_datagrams() -> Result<(), Failure> {
    catches(&cluster(6, 3), (Mutant::RestartsRamp, "accrues: the level falls"), |run| {
        run.begin(Fault::Net(Rule::LossTo(4, 0.1)))?;
        play(run, Fault::Kill(5), SECOND)
    })
}

#[test]
fn a_reply_lowers_the_level_at_once() -> Result<(), Failure> {
    catches(&cluster(24, 3), (Mutant::IgnoresReplies, "replies"), |run| {
        play(run, Fault::Pause(21), 500 * MS)
    })
}

#[test]
fn a_member_that_is_back_at_work_is_low_on_all_nodes() -> Result<(), Failure> {
    let mutant = (Mutant::ChecksNoClearedMember, "lowered: the member takes work");
    catches(&cluster(24, 3), mutant, |run| {
        // A fault elsewhere is no excuse.
        run.begin(Fault::Net(Rule::LossTo(10, 0.01)))?;
        play(run, Fault::Pause(21), 500 * MS)?;
        play(run, Fault::Net(Rule::Partition(vec![22])), 600 * MS)?;
        // This outage ends after the last probe within the pools' hold time.
        play(run, Fault::Net(Rule::Partition(vec![20])), 850 * MS)?;
        play(run, Fault::Net(Rule::Partition(vec![23])), 10 * SECOND)
    })
}

#[test]
fn the_level_of_a_deaf_member_does_not_oscillate() -> Result<(), Failure> {
    let mutant = (Mutant::TakesAnyDatagramForAnswer, "raised");
    catches(&cluster(5, 0), mutant, |run| {
        run.begin(Fault::Net(Rule::OneWay(vec![0, 1, 2, 3], vec![4])))?;
        run.run_for(10 * SECOND)?;
        assert!(value(run, 0, 4) > 8.0);
        Ok(())
    })
}

#[test]
fn a_throttled_node_reads_5_within_five_seconds_and_8_within_twenty() -> Result<(), Failure> {
    let throttle = |run: &mut Run<'_>, length: Nanos| {
        (0..length / (400 * MS)).try_for_each(|_| {
            let pause = run.begin(Fault::Pause(0))?;
            run.run_for(395 * MS)?;
            run.end(&pause)?;
            run.run_for(5 * MS)
        })
    };
    catches(&cluster(5, 0), (Mutant::TakesTrustForAnswer, "raised"), |run| {
        throttle(run, 20 * SECOND)?;
        run.begin(Fault::Kill(4))?;
        for (length, least) in [(5 * SECOND, THRESHOLD), (15 * SECOND, 8.0)] {
            throttle(run, length)?;
            assert!(value(run, 0, 1) < THRESHOLD);
            if value(run, 0, 4) < least {
                return Err(run.failed(format!("raised: the level is below {least}")));
            }
        }
        Ok(())
    })
}

#[test]
fn a_node_that_hears_nobody_doubts_the_others_slowly() -> Result<(), Failure> {
    let script = |run: &mut Run<'_>| play(run, Fault::Net(Rule::Partition(vec![0])), 4 * SECOND);
    script(&mut started(&cluster(6, 3))?)?;
    catches(&cluster(3, 3), (Mutant::HeedsPhiWhileCutOff, "slow"), script)
}

/// As in a live migration. Heartbeats that waited in its socket do not show that its links work.
#[test]
fn a_node_that_stalls_and_then_hears_nothing_suspects_nobody() -> Result<(), Failure> {
    let scenario = Scenario { defers_reads: true, ..cluster(6, 0) };
    let calm = started(&scenario)?;
    for phase in 0..40 {
        let mut run = calm.clone();
        run.run_for(phase * 3 * MS)?;
        let deaf = run.begin(Fault::Net(Rule::OneWay(vec![1, 2, 3, 4, 5], vec![0])))?;
        run.run_for(20 * MS)?;
        let pause = run.begin(Fault::Pause(0))?;
        run.run_for(500 * MS)?;
        run.end(&pause)?;
        run.run_for(400 * MS + phase * 15 * MS)?;
        run.end(&deaf)?;
        run.run_for(2 * SECOND)?;
        assert_eq!(
            run.world.hosts[0].node.as_ref().expect("runs").counters().suspicions,
            0,
            "{phase}"
        );
    }
    Ok(())
}

#[test]
fn a_new_process_gives_no_level_from_tombstones_until_it_has_joined() -> Result<(), Failure> {
    catches(&cluster(6, 3), (Mutant::BelievesOldTombstones, "start"), |run| {
        run.begin(Fault::Kill(5))?;
        play(run, Fault::Crash { host: 4, disk: true }, 5 * SECOND)?;
        play(run, Fault::Crash { host: 1, disk: true }, SECOND)?;
        assert!(value(run, 1, 4) < THRESHOLD && value(run, 1, 5) > THRESHOLD);

        run.begin(Fault::Net(Rule::Partition(vec![1])))?;
        let crash = run.begin(Fault::Crash { host: 1, disk: true })?;
        run.end(&crash)?;
        run.run_for(SECOND)?;
        assert_eq!(level(&run.world, 1, 5), None);
        run.run_for(2 * SECOND)?;
        assert!(value(run, 1, 5) > THRESHOLD);
        Ok(())
    })
}

#[test]
fn only_the_levels_of_neighbours_are_measured() -> Result<(), Failure> {
    let scenario = cluster(24, 0);
    let world = started(&scenario)?.world;
    let (node, now) = (world.hosts[0].node.as_ref().expect("runs"), world.hosts[0].now(world.now));
    let (levels, detectors) = (node.suspicion_levels(now.boot), node.detectors(now.boot));
    assert!(levels.len() == 23 && detectors.len() < 23);
    for (id, level) in levels {
        match detectors.contains_key(&id) {
            true => assert_eq!(level.source, LevelSource::Detector),
            false => assert_eq!((level.source, level.value), (LevelSource::Reports, 0.0)),
        }
    }
    Ok(())
}

#[test]
fn neither_an_own_nor_an_announced_pause_counts() -> Result<(), Failure> {
    let scenario = cluster(5, 0);
    let mut run = started(&scenario)?;
    run.begin(Fault::Kill(4))?;
    run.run_for(5 * SECOND)?;
    let before = value(&run, 0, 4);
    let length = std::time::Duration::from_secs(10);
    assert!(run.world.command(0, |node, now| node.announce_pause(now, length).is_ok()));
    // The checkers do not see a command.
    run.unchecked = true;
    let pause = run.begin(Fault::Pause(0))?;
    run.run_for(9 * SECOND)?;
    assert_eq!(value(&run, 1, 0), 0.0);
    run.run_for(6 * SECOND)?;
    assert!(value(&run, 1, 0) > 8.0);

    // A query may come before the node has noticed its pause.
    assert!(value(&run, 0, 1) < THRESHOLD && value(&run, 0, 4) < before + 0.2);
    run.end(&pause)?;
    assert!(value(&run, 0, 1) < THRESHOLD && (before..before + 0.2).contains(&value(&run, 0, 4)));
    Ok(())
}

#[test]
fn a_member_behind_a_cut_link_stays_low() -> Result<(), Failure> {
    let scenario = cluster(5, 0);
    let mut run = started(&scenario)?;
    run.begin(Fault::Net(Rule::OneWay(vec![4], vec![0])))?;
    for _ in 0..1000 {
        run.run_for(30 * MS)?;
        assert!(value(&run, 0, 4) < THRESHOLD);
    }
    Ok(())
}

#[test]
fn a_level_outlasts_the_rejoin_of_its_observer() -> Result<(), Failure> {
    for voters in [0, 3] {
        let scenario = cluster(6, voters);
        let mut run = started(&scenario)?;
        run.begin(Fault::Kill(5))?;
        run.run_for(5 * SECOND)?;
        let before = value(&run, 4, 5);
        let incarnation = run.world.hosts[4].node.as_ref().expect("runs").identity().incarnation;
        run.world.rejoin(4, incarnation.next());
        run.world.drain(4);
        assert_eq!(value(&run, 4, 5), before);
        run.run_for(5 * SECOND)?;
        assert!(value(&run, 4, 5) > before + 4.9);
    }
    Ok(())
}

/// The observers whose trust in `n5` the node `n0` reports within this time.
fn trusting(world: &mut World, length: Nanos) -> Vec<String> {
    let (until, mut observers) = (world.now + length, Vec::new());
    while let Some(step) = world.step(until) {
        let Step::Host(0, events) = step else { continue };
        for event in events {
            if let Event::Opinion { observer, target, opinion: Opinion::Trust, .. } = event
                && target.as_str() == "n5"
            {
                observers.push(observer.to_string());
            }
        }
    }
    observers.sort();
    observers
}

#[test]
fn withdrawn_doubts_are_trust_only_once_the_member_is_back() -> Result<(), Failure> {
    let scenario = cluster(6, 0);
    let mut run = started(&scenario)?;
    let cut = run.begin(Fault::Net(Rule::Partition(vec![5])))?;
    assert_eq!(trusting(&mut run.world, 20 * SECOND), [""; 0]);
    run.end(&cut)?;
    assert_eq!(trusting(&mut run.world, 5 * SECOND), ["n0", "n1", "n2", "n3", "n4"]);

    // This node learns of the verdict after the others have withdrawn their doubts.
    let scenario = Scenario { refuses: true, ..cluster(6, 3) };
    let mut run = started(&scenario)?;
    run.begin(Fault::SlowDisk(0, 500 * MS))?;
    run.begin(Fault::Kill(5))?;
    assert_eq!(trusting(&mut run.world, 20 * SECOND), [""; 0]);
    Ok(())
}
