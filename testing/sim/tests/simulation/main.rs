//! Runs the real core in a simulated world of hosts, networks and faults. The crate `gossip-sim` is
//! the simulator.
//!
//! `SIM_SEEDS=200000 cargo test --release -p gossip-sim --test simulation seeds` runs that many
//! random schedules. In each one with voters, the power may fail at some host's next write. More
//! variables:
//!
//! - `SIM_FIRST=n`: the first seed.
//! - `SIM_THREADS=n`: the number of threads.
//! - `SIM_HOSTS=n`: leave out seeds with more hosts. They have more writes, and longer runs from
//!   each.
//! - `SIM_RECORD=1`: leave out seeds that begin without tombstones.
//! - `SIM_WRITES=n`: for up to n writes of each seed, chosen at random, go on with a crash before
//!   the disk has the write, and with one right after, until the cluster has recovered.
//!   `SIM_WRITES=all` does so for every write.
//! - `SIM_LOG=file`: write the whole log of the last failed seed to this file. Otherwise only its
//!   end is printed.
//!
//! `fingerprint.rs` detects whether a code change alters the nodes' behaviour.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod address_changes;
mod broadcasts;
mod bursts;
mod checkers;
mod churn;
mod clocks;
mod cluster_version;
mod detection_time;
mod exits;
mod fingerprint;
mod full_tombstones;
mod handover;
mod heartbeat_rate;
mod held_leases;
mod joining;
mod lasting;
mod lease_fairness;
mod lease_order;
mod lease_traffic;
mod local_verdicts;
mod lone_founder;
mod lost_disks;
mod mass;
mod membership;
mod minimum_silence;
mod names;
mod partition_recovery;
mod pools;
mod reconfiguration;
mod refusals;
mod regions;
mod rejoin_backoff;
mod rollback;
mod scale;
mod sealed;
mod state;
mod store;
mod switch;
mod targets;
mod usable_members;
mod zone;

use gossip::wire::Head;
use gossip::{Event, Opinion, Verdict};
use gossip_sim::campaign::{Batch, Outcome, run_seeds, shrink};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::invariants::Check as _;
use gossip_sim::invariants::event_order::SameOrder;
use gossip_sim::invariants::large_clusters::SuspectedByObservers;
use gossip_sim::invariants::views::OneViewChain;
use gossip_sim::mutants;
use gossip_sim::network::Rule;
use gossip_sim::power_failures::{choose, crash_at_writes};
use gossip_sim::run::{Mutation, Run, env, run};
use gossip_sim::world::World;

/// Random schedules of faults, with 5 to 30 nodes each.
#[test]
fn seeds() {
    hold(Batch {
        first: env("SIM_FIRST", 1),
        // Half a minute on two slow cores.
        count: env("SIM_SEEDS", 60),
        hosts_max: env("SIM_HOSTS", u64::MAX),
        recorded: env("SIM_RECORD", 0) > 0,
        writes: writes(),
        threads: env("SIM_THREADS", 2),
    });
}

/// At how many of its writes each seed is to crash.
fn writes() -> u64 {
    match std::env::var("SIM_WRITES") {
        Ok(all) if all == "all" => u64::MAX,
        _ => env("SIM_WRITES", 0),
    }
}

/// Runs seeds, all of which must pass. Returns the number of writes at which there were crashes.
fn hold(batch: Batch) -> u64 {
    let Batch { first, count, .. } = batch;
    let Outcome { seeds, writes, failures } = run_seeds(batch);
    println!(
        "{seeds} of the seeds {first} to {}, with crashes before and after {writes} writes",
        first + count - 1
    );
    assert!(failures.is_empty(), "{} seeds failed, the first: {}", failures.len(), failures[0]);
    assert!(seeds > 0, "no seed is as wanted");
    writes
}

#[test]
fn twenty_healthy_nodes_find_and_trust_each_other() {
    if let Err(failure) = run(&Scenario::calm(1, 20, 100), true, &|_| {}) {
        panic!("{}: {}", failure.what, failure.log.unwrap_or_default());
    }
}

#[test]
fn voters_evict_a_dead_node() {
    let scenario = Scenario::calm(1, 5, 100).voters(5).with(50, 55, Fault::Kill(4));
    let world = run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    let view = newest_view(&world);
    assert_eq!(view.gone.keys().map(gossip::NodeId::as_str).collect::<Vec<_>>(), ["n4"]);
    assert_eq!(view.epoch.get(), 2, "suspended, and dead: nothing else was decided");
}

/// A node that started after an observer's crash has never heard that observer, and so does not
/// suspect it. Even so, the observer's last opinions do not count.
#[test]
fn a_dead_node_s_last_opinions_do_not_count_at_nodes_that_never_heard_it() {
    let restarts = |host| Fault::Crash { host, disk: false };
    let scenario = Scenario::calm(1, 5, 100)
        .with(40, 70, Fault::Net(Rule::Partition(vec![2, 3])))
        .with(60, 200, Fault::Net(Rule::Partition(vec![3])))
        .with(80, 199, Fault::Kill(3))
        .with(90, 110, restarts(4))
        .with(120, 140, restarts(1))
        .with(150, 170, restarts(2));
    let world = run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    let observer = world.hosts[4].node.as_ref().expect("it is up");
    let said = observer.suspicion(&world.hosts[0].id, world.hosts[4].now(world.now).boot);
    let accuses = |said: &gossip::Suspicion| {
        said.observer == world.hosts[3].id && said.opinion == Opinion::Suspect
    };
    assert!(!said.iter().any(accuses), "{said:?}");
    assert_eq!(observer.member(&world.hosts[0].id).map(|member| member.accusers), Some(0));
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

/// A scenario that gives nodes something to report, to learn and to get wrong.
fn eventful(seed: u64) -> Scenario {
    Scenario::calm(seed, 7, 100)
        .with(20, 60, Fault::Pause(2))
        .with(30, 31, Fault::Metadata(2))
        .with(70, 110, Fault::Net(Rule::Partition(vec![0, 1, 2])))
        .with(80, 81, Fault::Metadata(0))
        .with(120, 160, Fault::Pause(4))
        .with(170, 200, Fault::Crash { host: 5, disk: true })
}

/// Four nodes, three of them voters, and several kinds of decisions.
fn decisive(seed: u64) -> Scenario {
    Scenario::calm(seed, 4, 100)
        .voters(3)
        .with(15, 40, Fault::Lease(3, 0))
        .with(20, 150, Fault::Lease(0, 0))
        .with(60, 110, Fault::Pause(3))
        .with(130, 140, Fault::Voters(vec![0, 1, 3]))
        .with(160, 165, Fault::Crash { host: 1, disk: true })
}

/// At every write of a short run, the power fails once before the disk has the write, and once
/// right after.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_power_may_fail_at_every_write() {
    for seed in 1..4 {
        let scenario = decisive(seed);
        let mut whole = Run::new(&scenario, false, &|_| {});
        whole.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
        assert!(whole.writes.len() > 20, "only {} writes", whole.writes.len());
        println!("seed {seed}: {} writes", whole.writes.len());
        crash_at_writes(&scenario, &choose(&whole.writes, u64::MAX, seed)).unwrap_or_else(
            |crashed| {
                panic!(
                    "seed {seed}, write {}, after {}: {}",
                    crashed.write, crashed.after, crashed.failure.what
                )
            },
        );
    }
}

/// The same in random schedules with few hosts. With `SIM_WRITES=all`, `seeds` does it in any
/// number of schedules, of any size.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn the_power_may_fail_at_every_write_of_random_schedules() {
    let threads = env("SIM_THREADS", 2);
    let count = env("SIM_WRITE_SEEDS", 10);
    let writes =
        hold(Batch { first: 1, count, hosts_max: 7, recorded: false, writes: u64::MAX, threads });
    assert!(writes > 10 * count, "only {writes} writes");
}

/// A copy of a run continues exactly as the run itself would: if it crashes at a write, its log is
/// the same, byte for byte, as that of a run from the start that crashes there.
#[test]
fn a_copy_of_a_run_goes_on_in_the_same_way() {
    let scenario = Scenario::random(3);
    let mut whole = Run::new(&scenario, false, &|_| {});
    whole.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
    let chosen = choose(&whole.writes, 5, 1);
    assert!(!chosen.is_empty());
    for (write, step) in chosen {
        let mut copied = Run::new(&scenario, true, &|_| {});
        while copied.steps < step {
            copied.step().unwrap_or_else(|failure| panic!("{}", failure.what));
        }
        let mut copy = copied.clone();
        copied.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
        copy.world.disks.crash_at = Some((write, true));
        copy.finish().unwrap_or_else(|failure| panic!("{}", failure.what));
        let from_the_start =
            run(&scenario, true, &|world| world.disks.crash_at = Some((write, true)));
        let from_the_start = from_the_start.unwrap_or_else(|failure| panic!("{}", failure.what));
        assert_eq!(copy.world.observers.log, from_the_start.observers.log);
        assert_ne!(copy.world.observers.log, copied.world.observers.log, "nothing crashed");
    }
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

/// A scenario, a mutation, the rules that may catch it, and its name.
type Case<'a> = (&'a Scenario, Mutation<'a>, &'a [&'a str], &'a str);

/// Checks that each mutation is caught by one of the rules that it breaks. A failure names its rule
/// first.
fn all_caught(cases: &[Case<'_>]) {
    for (scenario, mutation, expected, name) in cases {
        let what = caught(scenario, mutation);
        println!("{name}: {what:.150}");
        let rule = what.split(':').next().unwrap_or_default();
        assert!(expected.contains(&rule), "{name} was not caught as {expected:?}: {what:?}");
    }
}

/// No node hears n4, for just long enough that it is suspended but not evicted.
fn silenced(seed: u64) -> Scenario {
    Scenario::calm(seed, 5, 100).voters(5).with(
        150,
        157,
        Fault::Net(Rule::OneWay(vec![4], vec![0, 1, 2, 3])),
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

/// The newest view that any host has.
fn newest_view(world: &World) -> std::sync::Arc<gossip::voters::View> {
    newest_view_if_any(world).expect("the cluster is bootstrapped")
}

fn newest_view_if_any(world: &World) -> Option<std::sync::Arc<gossip::voters::View>> {
    let views = (0..world.hosts.len()).filter_map(|host| world.view(host));
    views.max_by_key(|view| view.epoch).cloned()
}

/// The longest time, in ms, for which one of `guests` suspected n0 without a break before `until`,
/// sampled every 10 ms.
fn longest_suspicion_ms(
    run: &mut Run<'_>,
    guests: std::ops::Range<usize>,
    until: gossip_sim::Nanos,
) -> u64 {
    let name = gossip::NodeId::new("n0").expect("a name");
    let (mut lasting_ms, mut longest_ms) = (vec![0; guests.end], 0);
    while run.world.now < until {
        let next = run.world.now + 10 * gossip_sim::MS;
        while run.world.now < next {
            run.step().unwrap_or_else(|failure| panic!("{}", failure.what));
        }
        for guest in guests.clone() {
            let member = run.world.hosts[guest].node.as_ref().and_then(|node| node.member(&name));
            let suspects = member.is_some_and(|member| member.opinion == Some(Opinion::Suspect));
            lasting_ms[guest] = if suspects { lasting_ms[guest] + 10 } else { 0 };
            longest_ms = longest_ms.max(lasting_ms[guest]);
        }
    }
    longest_ms
}

/// A voter receives only one in five heartbeats from the nodes that want leases, and does not
/// observe them itself. It answers them all the same, so none of them suspects it for long.
///
/// The longest suspicion in a minute is a matter of chance, like the longest run of lost datagrams,
/// so the test looks at ten minutes. When the voter did not answer, it was 4.5 to 14.4 s, 7.8 on
/// average.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_voter_that_hears_little_of_its_guests_is_not_silent_to_them() {
    let (voters, hosts) = (5, 24);
    let longest_ms = |seed| {
        let mut scenario = Scenario::calm(seed, hosts, 100).voters(voters);
        for guest in voters..hosts {
            scenario = scenario.with(20, 700, Fault::Lease(guest, guest as u8));
        }
        scenario = scenario.with(80, 680, Fault::Net(Rule::LossTo(0, 0.8)));
        scenario.full_mesh_max = 8;
        let mut run = Run::new(&scenario, false, &|_| {});
        longest_suspicion_ms(&mut run, voters..hosts, 68_000 * gossip_sim::MS)
    };
    let all_ms = Vec::from_iter((1..11).map(longest_ms));
    println!("longest, in ms: {all_ms:?}");
    let mean_ms = all_ms.iter().sum::<u64>() / all_ms.len() as u64;
    assert!(mean_ms <= 2_000, "mean {mean_ms} of {all_ms:?}");
    assert!(all_ms.iter().all(|&longest_ms| longest_ms <= 4_000), "{all_ms:?}");
}

/// While every node is isolated, there is no majority. When the partition heals, no node has been
/// evicted.
#[test]
fn no_node_is_dead_after_all_were_cut_off_from_each_other() {
    for seed in 1..6 {
        let apart = (0..4).fold(Scenario::calm(seed, 5, 100).voters(5), |scenario, host| {
            scenario.with(100, 180, Fault::Net(Rule::Partition(vec![host])))
        });
        let world =
            run(&apart, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
        let view = newest_view(&world);
        assert!(view.gone.is_empty(), "seed {seed}: {:?}", view.gone);
    }
}

/// Removes the vouchers from all heartbeats with these sequence numbers.
fn loses_vouchers(world: &mut World, heartbeats: std::ops::Range<u64>) {
    let config = world.config.clone();
    world.mutants.tamper = Some(mutants::forge(&config, move |_, frame, _| {
        if let Head::Heartbeat(beat) = &mut frame.head
            && heartbeats.contains(&beat.seq.get())
        {
            beat.voucher = None;
        }
    }));
}

/// T4: every node is isolated for a long time, and learns that the others are too. A voter without
/// a majority does not count that against other nodes, although it could poll and vote. Otherwise
/// all would be suspended, and no node would get vouchers any more.
#[test]
fn no_node_is_suspended_while_all_are_isolated() {
    let mut scenario = Scenario::calm(1, 5, 100).voters(5);
    scenario.end = 40_000 * gossip_sim::MS;
    let world = run(&scenario, false, &|world| loses_vouchers(world, 100..200));
    let world = world.unwrap_or_else(|failure| panic!("{}", failure.what));
    assert_eq!(newest_view(&world).epoch, gossip::lease::Epoch::GENESIS);
}

/// E1: most of a cluster crashes together, including most observers of the crashed nodes. The
/// voters survive, and probe the nodes themselves. The end of the run checks that all crashed nodes
/// are evicted.
#[test]
fn a_node_that_dies_together_with_all_observers_is_found() {
    let mut scenario = Scenario::calm(2, 40, 100).voters(5);
    scenario.full_mesh_max = 8;
    let scenario =
        (10..40).fold(scenario, |scenario, host| scenario.with(120, 121, Fault::Kill(host)));
    let world = run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    assert_eq!(newest_view(&world).gone.len(), 30);
}

/// V1: voters acknowledge a suspended node's heartbeats, only without a voucher. So the node does
/// not look deaf, and is restored.
#[test]
fn a_node_that_is_suspended_by_mistake_is_restored() {
    let mut restored = 0;
    for seed in 1..21 {
        let world = run(&silenced(seed), false, &|_| {})
            .unwrap_or_else(|failure| panic!("{}", failure.what));
        let view = newest_view(&world);
        // Only this one suspension and its end can have been decided.
        restored += u32::from(view.gone.is_empty() && view.epoch.get() == 2);
    }
    assert_eq!(restored, 20, "each was suspended once, and restored once");
}

/// T4: a node that was isolated for a long time is heard again and restored. Its isolation until
/// then does not count against it, since it could get no vouchers while it was suspended.
#[test]
fn a_node_that_was_isolated_is_let_in_again_and_left_alone() {
    for seed in 1..21 {
        let scenario = Scenario::calm(seed, 6, 100).voters(4);
        let scenario = scenario.with(100, 170, Fault::Net(Rule::OneWay(vec![1, 2], vec![5])));
        let world =
            run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
        let view = newest_view(&world);
        assert!(
            view.gone.is_empty() && view.epoch.get() == 2,
            "suspended once, and restored: {view:?}"
        );
    }
}

/// S3, E1: a voter that has never heard an incarnation has no opinion of it. If that incarnation
/// does not reply to the voter's probe, the voter still counts among those that suspect it.
#[test]
fn a_voter_that_never_heard_an_incarnation_may_count_against_it() {
    let scenario = Scenario::calm(1, 5, 100)
        .voters(5)
        .with(50, 60, Fault::Crash { host: 4, disk: true })
        .with(55, 250, Fault::Net(Rule::OneWay(vec![4], vec![2])))
        .with(200, 250, Fault::Net(Rule::Partition(vec![3, 4])));
    let world = run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    let view = newest_view(&world);
    let gone = view.gone.get(&gossip::NodeId::new("n4").expect("a name")).expect("it died");
    assert_eq!(gone.incarnation.get(), 2, "n3 hears it all the time, but no majority does");
}

/// A change that one side of a partition has stopped disseminating by the time the partition heals.
fn estranged(seed: u64) -> Scenario {
    Scenario::calm(seed, 20, 100).with(20, 80, Fault::Net(Rule::Partition(vec![0, 1, 2]))).with(
        30,
        31,
        Fault::Metadata(0),
    )
}

fn caught(scenario: &Scenario, mutation: Mutation<'_>) -> String {
    assert!(run(scenario, false, &|_| {}).is_ok(), "the scenario is sound without the mutation");
    run(scenario, false, mutation).err().map(|failure| failure.what).unwrap_or_default()
}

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

#[test]
fn a_seed_replays_to_the_last_byte() {
    let log = |seed| {
        let world = run(&Scenario::random(seed), true, &|_| {});
        let world = world.unwrap_or_else(|failure| panic!("{}", failure.what));
        (world.observers.log, world.network.stats.bytes, world.network.stats.datagrams)
    };
    for seed in 1..6 {
        assert_eq!(log(seed), log(seed));
    }
    assert_ne!(log(1).0, log(2).0);
}

#[test]
fn shrinking_keeps_what_matters() {
    let scenario = eventful(3);
    let small = shrink(&scenario, &mutants::membership::hides_its_pauses);
    assert_eq!(small.faults.len(), 1, "{:#?}", small.faults);
    assert!(matches!(small.faults[0].fault, Fault::Pause(_)));
}

/// Datagrams that decode but have arbitrary content: nothing panics, and nothing grows without
/// bound.
#[test]
fn nonsense_with_good_checksums_is_survived() {
    for seed in 0..20 {
        let mut scenario = Scenario::calm(seed, 6, 100);
        scenario.end = scenario.calm;
        let outcome = run(&scenario, false, &mutants::membership::garbles_datagrams);
        // Such a cluster cannot be healthy, and the checkers may say so.
        let Ok(world) = outcome else { continue };
        assert!(
            world.hosts.iter().filter_map(|h| h.node.as_ref()).all(|n| n.members().count() < 1000)
        );
    }
}
