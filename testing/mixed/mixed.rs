//! Nodes of the latest release among those of today, in the random schedules of the simulator. Each start
//! of a process chooses a version anew.
//!
//! All invariants are checked, and no undamaged datagram may be refused. `SIM_FIRST` and
//! `SIM_SEEDS` choose the seeds, as in `testing/sim/tests/simulation`.

use std::ops::Range;

use gossip::mix::Version::{Released, Today};
use gossip::mix::{self, Version};
use gossip_sim::SECOND;
use gossip_sim::campaign::{Batch, run_seeds};
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::pods::Pods;
use gossip_sim::run::run;
use gossip_sim::seeds::{first_seed, seed_count};
use gossip_sim::world::World;

#[test]
fn random_schedules() {
    let batch = Batch {
        first: first_seed(1),
        count: seed_count(12),
        hosts_max: u64::MAX,
        recorded: false,
        writes: 0,
        threads: 2,
    };
    let outcome = mix::with(&[Today, Released], || run_seeds(batch));
    println!("{} seeds", outcome.seeds);
    assert!(
        outcome.failures.is_empty(),
        "{} seeds failed: {}",
        outcome.failures.len(),
        outcome.failures[0]
    );
    assert!(outcome.seeds > 0, "no seed is as wanted");
}

fn play(scenario: &Scenario) -> World {
    let world = mix::with(&[Today, Released], || run(scenario, false, &|_| {}));
    world.unwrap_or_else(|failure| panic!("seed {}: {}", scenario.seed, failure.what))
}

/// How many of these hosts run this version.
fn count(world: &World, hosts: Range<usize>, version: Version) -> usize {
    let nodes = world.hosts[hosts].iter().filter_map(|host| host.node.as_ref());
    nodes.filter(|node| node.version() == version).count()
}

/// The run itself checks that all know and trust each other in the end, and that they have one
/// view.
#[test]
fn the_release_meets_today_and_decides() {
    let world = play(&Scenario::calm(2, 9, 100).voters(5).with(60, 61, Fault::Raise(0)));
    let (voters, others) = (count(&world, 0..5, Released), count(&world, 5..9, Released));
    assert!((1..5).contains(&voters), "{voters} of 5 voters run the release");
    assert!((1..4).contains(&others), "{others} of 4 others run the release");
    for host in 0..9 {
        let version = world.view(host).map(|view| view.cluster_version().get());
        assert_eq!(version, Some(2), "n{host}");
    }
}

/// Each new pod starts before an old one stops, as in a Deployment. The holder's lease ends only
/// when its own pod leaves.
#[test]
fn a_rolling_update_with_a_store_keeps_a_leader_in_both_directions() {
    const PODS: usize = 3;
    for (from, to) in [(&[Released], &[Today]), (&[Today], &[Released])] {
        for seed in 1..3 {
            let mut pods =
                Pods::new(gossip::Config::builder("sim").build().expect("valid"), 2 * PODS, seed);
            for host in 0..PODS {
                mix::with(from, || pods.start(host));
                pods.run_for(3 * SECOND);
            }
            for old in 0..PODS {
                mix::with(to, || pods.start(PODS + old));
                pods.run_for(3 * SECOND);
                pods.leave(old);
                let passed_on = pods.run_until(2 * SECOND, |pods| {
                    pods.holder().is_some_and(|holder| holder != old)
                });
                assert!(
                    passed_on.is_some(),
                    "{from:?} to {to:?}, seed {seed}: no leader after n{old}"
                );
                pods.run_for(5 * SECOND);
            }
            assert_eq!(count(&pods.world, PODS..2 * PODS, to[0]), PODS);
            assert_eq!(
                (pods.voters(), pods.takeovers, &pods.violation),
                (vec![3, 4, 5], 1, &None),
                "seed {seed}"
            );
        }
    }
}
