//! Healing of a partition in which no side had a majority (D6).

use gossip_sim::SECOND;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::Run;
use gossip_sim::seeds::seed_range;

fn run_until(scenario: &Scenario, until: u64) -> Run<'_> {
    let mut run = Run::new(scenario, false, &|_| {});
    while run.world.now < until {
        run.step().unwrap_or_else(|failure| panic!("seed {}: {}", scenario.seed, failure.what));
    }
    run
}

fn part(of: [usize; 2]) -> Rule {
    Rule::Partition((0..20).filter(|host| of.contains(&(host % 5))).collect())
}

/// Twenty hosts, too many for a full mesh, in parts of eight, eight and four, with two, two and one
/// voter.
fn three_parts(mut scenario: Scenario, from: u64, until: u64) -> Scenario {
    scenario.full_mesh_max = 8;
    scenario.with(from, until, Fault::Net(part([0, 1]))).with(from, until, Fault::Net(part([2, 3])))
}

/// When three sides reconnect, each has long suspected the others, and all vouchers have expired.
/// So an eviction can follow a suspicion within a few milliseconds. Without D6, or without either
/// half of it, nodes are evicted in most of these runs.
#[test]
fn no_node_is_dead_because_three_parts_meet_again() {
    let mut dead = 0;
    for seed in seed_range(1, 10) {
        let scenario = three_parts(Scenario::calm(seed, 20, 800).voters(5), 50, 80);
        let gone =
            crate::support::newest_view(&run_until(&scenario, 80 * SECOND).world).tombstones.len();
        if gone > 0 {
            println!("seed {seed}: {gone} dead");
        }
        dead += gone;
    }
    assert_eq!(dead, 0, "no node has crashed");
}

/// No voter counts a node as silent that it hears again, however often it was suspected (D4).
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_node_is_suspended_because_three_parts_meet_for_the_eighth_time() {
    for seed in seed_range(1, 10) {
        let often = (0..8).fold(Scenario::calm(seed, 20, 100).voters(5), |scenario, time| {
            three_parts(scenario, 60 + 90 * time, 90 + 90 * time)
        });
        let mut run = run_until(&often, 6 * SECOND);
        while run.world.now < 80 * SECOND {
            run.step().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
            let view = crate::support::newest_view(&run.world);
            let at_ms = run.world.now * 1000 / SECOND;
            assert!(view.suspended.is_empty(), "seed {seed}: {:?} at {at_ms} ms", view.suspended);
        }
        assert_eq!(
            crate::support::newest_view(&run.world).tombstones.len(),
            0,
            "seed {seed}: no node has crashed"
        );
    }
}

/// Two sides reconnect eight intervals before the third, and are a majority without it. One of
/// their voters restarted during the partition. It counts as reconnected, although its current
/// incarnation was never suspected.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_node_is_dead_because_one_that_meets_the_others_is_new() {
    for seed in seed_range(1, 10) {
        for restarts in [false, true] {
            let mut scenario = Scenario::calm(seed, 20, 800)
                .voters(5)
                .with(50, 120, Fault::Net(part([0, 1])))
                .with(50, 128, Fault::Net(part([2, 3])));
            scenario.full_mesh_max = 8;
            if restarts {
                scenario = scenario.with(52, 56, Fault::Crash { host: 4, disk: true });
            }
            let view = crate::support::newest_view(&run_until(&scenario, 130 * SECOND).world);
            let killed = gossip::NodeId::new("n4").expect("a name");
            let others = view.tombstones.iter().filter(|(node, _)| **node != killed).count();
            assert_eq!(others, 0, "seed {seed}, restarts: {restarts}: no other node has crashed");
        }
    }
}

/// D6 costs a delay. One of three voters has crashed, and the link between the others flaps. The
/// eviction follows soon after the link recovers, even if it has recovered before and does not stay
/// up for long.
#[test]
fn a_node_that_crashed_is_dead_soon_after_the_others_meet_though_not_for_long() {
    for seed in 1..=10 {
        let cut = |scenario: Scenario, outage: u64| {
            let (from, until) = (100 + 90 * outage, 160 + 90 * outage);
            let cut = |from: usize, to: usize| Fault::Net(Rule::OneWay(vec![from], vec![to]));
            scenario.with(from, until, cut(0, 1)).with(from, until, cut(1, 0))
        };
        // The voter crashes in the fifth outage, when the other two have become slow to trust each
        // other again.
        let scenario = (0..6).fold(Scenario::calm(seed, 3, 100).voters(3), cut).with(
            480,
            1200,
            Fault::Kill(2),
        );
        let run = run_until(&scenario, 54 * SECOND);
        let (view, killed) =
            (crate::support::newest_view(&run.world), gossip::NodeId::new("n2").expect("a name"));
        assert!(
            view.tombstones.contains(&killed),
            "seed {seed}: the outage ended at 52 s, and the next begins at 55"
        );
    }
}

/// One flapping voter out of five delays nothing: the others are a majority.
#[test]
fn a_voter_that_comes_and_goes_does_not_keep_others_from_a_verdict() {
    for seed in 1..=10 {
        let outages = (0..10).map(|outage| 100 + 10 * outage);
        let away = |scenario: Scenario, from| {
            scenario.with(from, from + 5, Fault::Net(Rule::Partition(vec![0])))
        };
        let scenario = outages.fold(Scenario::calm(seed, 12, 100).voters(5), away).with(
            103,
            900,
            Fault::Kill(2),
        );
        let run = run_until(&scenario, 12 * SECOND);
        let (view, killed) =
            (crate::support::newest_view(&run.world), gossip::NodeId::new("n2").expect("a name"));
        assert!(view.tombstones.contains(&killed), "seed {seed}: killed at 10.3 s");
    }
}
