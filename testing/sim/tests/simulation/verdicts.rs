//! Whom the voters suspend, restore and evict in directed scenarios.

use gossip::Opinion;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::{Run, run};

use crate::support::{loses_vouchers, newest_view, silenced};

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
    assert_eq!(view.tombstones.keys().map(gossip::NodeId::as_str).collect::<Vec<_>>(), ["n4"]);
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
        assert!(view.tombstones.is_empty(), "seed {seed}: {:?}", view.tombstones);
    }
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
    assert_eq!(newest_view(&world).epoch, gossip::lease::Epoch::FIRST);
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
    assert_eq!(newest_view(&world).tombstones.len(), 30);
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
        restored += u32::from(view.tombstones.is_empty() && view.epoch.get() == 2);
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
            view.tombstones.is_empty() && view.epoch.get() == 2,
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
    let gone = view.tombstones.get(&gossip::NodeId::new("n4").expect("a name")).expect("it died");
    assert_eq!(gone.incarnation.get(), 2, "n3 hears it all the time, but no majority does");
}
