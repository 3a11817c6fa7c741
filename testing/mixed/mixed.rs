//! Nodes of the first release among those of today, in the random schedules of the simulator. Each start of a process chooses anew.
//!
//! All invariants are checked, and no undamaged datagram may be refused. `SIM_FIRST`, `SIM_SEEDS`, `SIM_THREADS` and the other
//! variables are those of `gossip/tests/simulation`.

use gossip::core::Node;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::run::{Batch, env, run, run_seeds};

#[test]
fn seeds() {
    let outcome = run_seeds(Batch {
        first: env("SIM_FIRST", 1),
        count: env("SIM_SEEDS", 12),
        hosts_max: env("SIM_HOSTS", u64::MAX),
        recorded: false,
        writes: env("SIM_WRITES", 0),
        threads: env("SIM_THREADS", 2),
    });
    println!("{} seeds with nodes of both kinds", outcome.seeds);
    assert!(outcome.failures.is_empty(), "{} seeds failed: {}", outcome.failures.len(), outcome.failures[0]);
    assert!(outcome.seeds > 0, "no seed is as wanted");
}

/// An old node that does not vote does not keep the operator from raising the level. It stays a member, trusted by all, without views.
#[test]
fn old_nodes_stay_members_when_the_level_is_raised() {
    let mut left_over = 0;
    for seed in 1..9 {
        let scenario = Scenario::calm(seed, 5, 100).voters(1).with(60, 61, Fault::Raise(0));
        let world = run(&scenario, false, &|_| {}).unwrap_or_else(|failure| panic!("{seed}: {}", failure.what));
        let level = |host| world.view(host).map_or(0, |view: &std::sync::Arc<gossip::View>| view.level().get());
        let old = |host: &usize| matches!(world.hosts[*host].node, Some(Node::Old(_)));
        let raised = !old(&0);
        left_over += (1..5).filter(|host| raised && old(host)).count();
        for host in 0..5 {
            assert_eq!(level(host), u8::from(raised && !old(&host)), "n{host} of seed {seed}");
        }
    }
    assert!(left_over > 2, "{left_over}");
}

/// The run itself checks that all know and trust each other in the end, and that they have one view.
#[test]
fn both_kinds_meet_and_decide() {
    let world = run(&Scenario::calm(2, 9, 100).voters(5), false, &|_| {});
    let world = world.unwrap_or_else(|failure| panic!("{}", failure.what));
    let old = |of: std::ops::Range<usize>| {
        world.hosts[of].iter().filter(|host| matches!(host.node, Some(Node::Old(_)))).count()
    };
    assert!((1..5).contains(&old(0..5)), "{} of 5 voters are of the release", old(0..5));
    assert!((1..4).contains(&old(5..9)), "{} of 4 others are of the release", old(5..9));
    assert!((0..9).all(|host| world.view(host).is_some()), "everybody follows the history");
}
