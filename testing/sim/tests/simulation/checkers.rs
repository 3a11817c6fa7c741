//! Tests that the checkers of decisions catch violations, rule by rule.
//!
//! Each mutant breaks one rule before any other. Where no message could break a rule, the test
//! edits disks and events directly.

use std::sync::Arc;

use gossip::core::quorum::{Delta, Durable, Grant, Table};
use gossip::core::register::Acceptor;
use gossip::lease::{Epoch, LeaseName, LeaseState};
use gossip::voters::View;
use gossip::{Event, Incarnation, NodeId};

use crate::support::{Case, all_caught, loses_vouchers, newest_view, silenced};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::invariants::Check as _;
use gossip_sim::invariants::leases::NoTwoInQuorum;
use gossip_sim::invariants::membership::{OwnerWrites, converged, suspicions_are_withdrawn};
use gossip_sim::invariants::views::OneViewChain;
use gossip_sim::mutants::quorum as broken;
use gossip_sim::network::Rule;
use gossip_sim::run::{Mutation, Run, run};
use gossip_sim::world::{Next, World};

/// Turns the newest view into the one that is put on the disks.
type Change<'a> = &'a dyn Fn(&View) -> View;

/// The result of a run in which all hosts crash, and find a changed view on their disks when they
/// restart. By then the second incarnation of n4 has been evicted, and n3 holds a lease.
fn with_disks_changed(change: Change<'_>) -> Result<(), String> {
    let scenario = Scenario::calm(3, 5, 100)
        .voters(3)
        .with(15, 400, Fault::Lease(3, 0))
        .with(30, 40, Fault::Crash { host: 4, disk: true })
        .with(120, 121, Fault::Kill(4));
    let mut run = Run::new(&scenario, false, &|_| {});
    let interval = run.world.interval();
    while run.world.now < 250 * interval {
        run.step().unwrap_or_else(|failure| panic!("{}", failure.what));
    }
    let newest = newest_view(&run.world);
    assert!(
        newest.has_tombstone(&name("n4"), second_incarnation()) && newest.leases.len() == 1,
        "{newest:?}"
    );
    let changed = Arc::new(change(&newest));
    for host in 0..4 {
        run.world.crash(host);
        let disk = &mut run.world.hosts[host].durable;
        let (view, ballots) = (Some(changed.clone()), Acceptor::default());
        *disk = Durable { view, acceptor: ballots, ..std::mem::take(disk) };
        run.world.faults.hosts_without_power += 1;
        run.world.schedule(run.world.now + 20 * interval, Next::Restart(host));
    }
    run.end = run.world.now + 60 * interval;
    while run.step().map_err(|failure| failure.what)? {}
    Ok(())
}

fn name(name: &str) -> NodeId {
    NodeId::new(name).expect("a name")
}

fn second_incarnation() -> Incarnation {
    Incarnation::FIRST.next()
}

/// The next view, if nothing is decided in it.
fn next(view: &View) -> View {
    View { epoch: view.epoch.next(), ..view.clone() }
}

/// The next view, if this lease is granted in it to the owner of n3's lease.
fn granting(view: &View, lease: &LeaseName, token: Epoch) -> View {
    let mut next = next(view);
    let (_, grant) = view.leases.iter().next().expect("n3 has one");
    let grant = Grant { token, ..grant.clone() };
    assert!(next.leases.insert(lease.clone(), grant));
    next
}

/// S2, S5 and S9: views that do not follow from the one before. No delta leads to such a view, so
/// the test puts them on the disks.
#[test]
fn a_view_that_does_not_follow_from_the_one_before_is_caught() {
    let held = |view: &View| view.leases.iter().next().expect("n3 has one").0.clone();
    let sound: [(&str, Change<'_>); 3] = [
        ("the same", &View::clone),
        ("gives the lease back", &|view| {
            let (lease, grant) = view.leases.iter().next().expect("n3 has one");
            let (lease, owner, token) = (lease.clone(), grant.owner.clone(), grant.token);
            View::clone(&view.after(&Delta::Release { lease, owner, token }).expect("it holds it"))
        }),
        ("forgets a death for a floor", &|view| View {
            tombstones: Table::default(),
            low_water_mark: Some(second_incarnation()),
            ..next(view)
        }),
    ];
    for (what, change) in sound {
        assert_eq!(with_disks_changed(change), Ok(()), "{what}");
    }
    let broken: [(&str, &str, Change<'_>); 6] = [
        ("S2", "forgets a death", &|view| View { tombstones: Table::default(), ..next(view) }),
        ("S2", "forgets one above the floor", &|view| View {
            tombstones: Table::default(),
            low_water_mark: Some(Incarnation::FIRST),
            ..next(view)
        }),
        ("S2", "puts it down for the previous incarnation", &|view| {
            let mut next = next(view);
            let mut gone = *next.tombstones.get(&name("n4")).expect("it is dead");
            gone.incarnation = Incarnation::FIRST;
            assert!(next.tombstones.insert(name("n4"), gone));
            next
        }),
        ("S5", "grants what is held", &|view| granting(view, &held(view), view.epoch.next())),
        ("S5", "grants with an old token", &|view| granting(view, &name("another"), view.epoch)),
        ("S9", "leaves a number out", &|view| next(&next(view))),
    ];
    for (rule, what, change) in broken {
        let said = with_disks_changed(change).err().unwrap_or_default();
        println!("{what}: {said:.150}");
        assert!(
            said.starts_with(&format!("{rule}: ")),
            "{what} was not caught as {rule}: {said:?}"
        );
    }
}

/// S1: within one incarnation, a node never goes back to an earlier view.
#[test]
fn a_view_after_a_later_one_is_caught() {
    let scenario = one_dies();
    let mut run = Run::new(&scenario, false, &|_| {});
    let mut until = |epoch: u64| {
        while run.world.view(0).is_none_or(|view| view.epoch.get() < epoch) {
            assert!(
                run.step().unwrap_or_else(|failure| panic!("{}", failure.what)),
                "it is decided"
            );
        }
        run.world.clone()
    };
    let (founded, suspended) = (until(0), until(1));
    let holds = |worlds: &[&World]| {
        let mut checker = OneViewChain::default();
        worlds.iter().try_for_each(|world| checker.after(world, 0, &[]))
    };
    assert_eq!(holds(&[&founded, &suspended]), Ok(()));
    let said = holds(&[&founded, &suspended, &founded]).err().unwrap_or_default();
    assert!(said.starts_with("S1: n0 went back"), "{said:?}");
}

/// S5, as owners see it: each token of a lease is higher than all that were granted before.
#[test]
fn a_token_that_does_not_grow_is_caught() {
    let world = run(&Scenario::calm(1, 5, 100).voters(3), false, &|_| {})
        .unwrap_or_else(|f| panic!("{}", f.what));
    let granted = |(lease, token): (&str, u64)| Event::Lease {
        lease: name(lease),
        token: Some(Epoch::try_from(token).expect("small")),
        state: LeaseState::Granted,
    };
    let holds = |grants: [(usize, (&str, u64)); 2]| {
        let mut checker = NoTwoInQuorum::default();
        grants
            .into_iter()
            .try_for_each(|(host, grant)| checker.after(&world, host, &[granted(grant)]))
    };
    assert_eq!(holds([(3, ("one", 4)), (4, ("one", 5))]), Ok(()));
    assert_eq!(holds([(3, ("one", 5)), (4, ("another", 4))]), Ok(()), "each lease has its own");
    for broken in [
        [(3, ("one", 5)), (4, ("one", 4))],
        [(3, ("one", 5)), (4, ("one", 5))],
        [(3, ("one", 5)), (3, ("one", 5))],
    ] {
        let said = holds(broken).err().unwrap_or_default();
        println!("{broken:?}: {said}");
        assert!(said.starts_with("S5: ") && said.contains("with token"), "{broken:?}: {said}");
    }
}

/// S6: a record that goes back, and a different record with a version that is already taken.
#[test]
fn records_that_are_undone_are_caught() {
    let scenario = Scenario::calm(3, 5, 100).with(50, 51, Fault::Metadata(2));
    let mut run = Run::new(&scenario, false, &|_| {});
    let mut checker = OwnerWrites::default();
    let mut until = |intervals: u64| {
        while run.world.now < intervals * run.world.interval() {
            run.step().unwrap_or_else(|failure| panic!("{}", failure.what));
            let all = (0..5).try_for_each(|host| checker.after(&run.world, host, &[]));
            assert_eq!(all, Ok(()));
        }
        (run.world.clone(), checker.clone())
    };
    let (before, _) = until(45);
    let (mut world, mut checker) = until(60);
    let undone = checker.clone().after(&before, 0, &[]).err().unwrap_or_default();
    assert!(undone.starts_with("S6: at n0 the record of n2 went back"), "{undone:?}");
    // The first version of its record had no metadata.
    world.rejoin(2, Incarnation::FIRST);
    let rewritten = checker.after(&world, 2, &[]).err().unwrap_or_default();
    assert!(rewritten.starts_with("S6: n2 wrote two records of the same version"), "{rewritten:?}");
}

/// Clusters that have not recovered at the end, each because of one host.
#[test]
fn a_cluster_that_has_not_recovered_is_caught() {
    let world =
        run(&Scenario::calm(1, 5, 100), false, &|_| {}).unwrap_or_else(|f| panic!("{}", f.what));
    let cases: [(&str, Mutation<'_>); 4] = [
        ("n0 does not know n1", &|world| world.start(0, 2)),
        ("n0 has a ghost: n4", &|world| world.hosts.truncate(4)),
        ("n0 has not noticed that n4 left", &|world| {
            (world.hosts[4].left, world.hosts[4].node) = (true, None);
        }),
        ("n0 still trusts n4, which is dead", &|world| world.hosts[4].node = None),
    ];
    for (expected, change) in cases {
        let mut world = world.clone();
        change(&mut world);
        assert_eq!(converged(&world), Err(expected.to_owned()));
    }
}

#[test]
fn a_suspicion_that_is_never_withdrawn_is_caught() {
    let mut world =
        run(&Scenario::calm(1, 5, 100), false, &|_| {}).unwrap_or_else(|f| panic!("{}", f.what));
    let (own, target) = (world.hosts[0].id.clone(), world.hosts[1].id.clone());
    let (incarnation, opinion) = (Incarnation::FIRST, gossip::Opinion::Suspect);
    let event = Event::Opinion { observer: own.clone(), target, incarnation, opinion, phi: 9.0 };
    world.hosts[0].suspicions.apply(&own, &event);
    assert!(suspicions_are_withdrawn(&world).is_err_and(|what| what.starts_with("L6: n0")));
}

/// A follower dies, and another one is there to learn of it.
fn one_dies() -> Scenario {
    Scenario::calm(3, 5, 100).voters(3).with(50, 51, Fault::Kill(3))
}

/// Two of three voters do not hear n4.
fn heard_by_one_of_three() -> Scenario {
    Scenario::calm(3, 5, 100).voters(3).with(
        150,
        250,
        Fault::Net(Rule::OneWay(vec![4], vec![0, 1])),
    )
}

/// A follower waits for the lease of another.
fn waited_for() -> Scenario {
    Scenario::calm(3, 5, 100).voters(3).with(20, 190, Fault::Lease(4, 0)).with(
        40,
        190,
        Fault::Lease(3, 0),
    )
}

/// No node hears n11, for just long enough that it is suspended but not evicted. Beyond a full
/// mesh, nodes need not be in quorum. So at the end only the verdicts that nodes report about n11
/// show whether it was restored.
fn silenced_by_all() -> Scenario {
    let silence = Rule::OneWay(vec![11], Vec::from_iter(0..11));
    let mut scenario = Scenario::calm(3, 12, 100).voters(5).with(150, 157, Fault::Net(silence));
    scenario.full_mesh_max = 8;
    scenario
}

/// The owner of a lease crashes, and then all nodes that knew it restart.
fn owner_forgotten() -> Scenario {
    let scenario = Scenario::calm(3, 5, 100).voters(3).with(20, 1000, Fault::Lease(4, 0));
    let scenario = scenario.with(50, 51, Fault::Kill(4));
    (0..4).fold(scenario, |scenario, host| scenario.with(55, 60, Fault::Crash { host, disk: true }))
}

/// n0 and n1 decide something without n2. Then n1 loses its disk, and is alone with n2.
fn wiped() -> Scenario {
    Scenario::calm(3, 3, 100)
        .voters(3)
        // For less than a lease before the crash, so that n2 is not dead by then.
        .with(23, 32, Fault::Net(Rule::Partition(vec![2])))
        .with(24, 200, Fault::Lease(0, 0))
        .with(30, 32, Fault::Crash { host: 1, disk: false })
        .with(30, 120, Fault::Net(Rule::Partition(vec![0])))
}

/// Each mutant breaks one rule before any other, so that no other checker can stand in for one that
/// sees nothing.
#[test]
fn rules_that_nothing_else_breaks_are_caught() {
    let killed = Scenario::calm(3, 5, 100).voters(3).with(50, 51, Fault::Kill(4));
    let isolates = |world: &mut World| loses_vouchers(world, 100..u64::MAX);
    let cases: [Case<'_>; 10] = [
        (&killed, &broken::never_bootstraps, &["L3"], "never bootstraps"),
        (&killed, &broken::trusts_all, &["L1"], "trusts all nodes"),
        (
            &owner_forgotten(),
            &broken::trusts_all,
            &["L1"],
            "trusts an owner that no node remembers",
        ),
        (&silenced(3), &isolates, &["L2"], "isolates all nodes"),
        (&silenced_by_all(), &broken::restores_no_node, &["L2"], "restores no node"),
        (&one_dies(), &broken::keeps_decisions_from_one, &["L4"], "keeps decisions from one"),
        (&heard_by_one_of_three(), &broken::are_two_faced, &["flapping"], "are two-faced"),
        (&waited_for(), &broken::gives_back_for_another, &["S5"], "gives back for another"),
        // S7: a disk has lost its promises but kept its storage id, so two different views can
        // follow the same one. If its number of starts is lost too, the nodes detect the rollback,
        // and that voter stops voting.
        (&wiped(), &broken::forgets_promises, &["S1"], "forgets promises"),
        (&wiped(), &broken::forgets_promises_and_starts, &["I3"], "forgets promises and starts"),
    ];
    all_caught(&cases);
}

/// Three voters hear a member that does not hear them, and then the reverse. At the change they
/// vouch for its last heartbeat, so they are lost only from then on.
#[test]
fn a_voter_is_not_lost_while_it_can_vouch_for_a_heartbeat() {
    let scenario = Scenario::calm(1, 6, 100)
        .voters(5)
        .with(100, 125, Fault::Net(Rule::OneWay(vec![0, 1, 2], vec![5])))
        .with(124, 160, Fault::Net(Rule::OneWay(vec![5], vec![0, 1, 2])));
    run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
}

/// The loss teaches a node long timeouts, and then it subtracts its own lateness from every silence.
/// So it still trusts two crashed members when the others have long forgotten them.
#[test]
fn a_node_that_is_short_of_cpu_time_may_pass_on_a_forgotten_member() {
    for seed in [1, 3] {
        let mut scenario = Scenario::calm(seed, 11, 200)
            .with(0, 40, Fault::Net(Rule::Loss(0.5)))
            .with(50, 119, Fault::Starve(9, 600 * gossip_sim::MS))
            .with(53, 133, Fault::Pause(8))
            .with(54, 113, Fault::Replace { host: 4, spare: 11, same_addr: false })
            .with(55, 134, Fault::Kill(7));
        (scenario.spares, scenario.forget_after) = (1, 20);
        run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    }
}

/// The same if the nodes are late because they share a CPU. A partition teaches the long timeouts.
#[test]
fn a_node_that_waits_for_a_shared_cpu_may_pass_on_a_forgotten_member() {
    for seed in 1..=6 {
        let mut scenario = Scenario::calm(seed, 10, 1_000)
            .with(14, 17, Fault::Net(Rule::Partition(vec![1, 2])))
            .with(30, 170, Fault::SharedCpu(2 * gossip_sim::MS))
            .with(90, 160, Fault::Replace { host: 4, spare: 10, same_addr: false });
        (scenario.spares, scenario.forget_after) = (1, 20);
        run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{}", failure.what));
    }
}
