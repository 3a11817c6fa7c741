//! Networks with loss and delay, but with room for all traffic. The rules that end an overload must
//! not slow them down. `simulate networks` is the long form.

use std::time::Duration;

use gossip_sim::MS;
use gossip_sim::network::Rule;
use gossip_sim::ordinary::{OrdinaryNetwork, SLEEPING_HOSTS};
use gossip_sim::scenarios::lossy_pools::{
    changes_by_flapping, changes_in_partial_partition, drain_time,
};
use gossip_sim::scenarios::ordinary::Case;
use gossip_sim::seeds::seed_range;
use gossip_sim::world::World;

use crate::support::{default_cluster, run_under, sends_work};

/// An overloaded node would take about two seconds.
#[test]
fn a_silent_host_is_detected_in_time() {
    for (name, p90_max, kilobytes_max) in
        [("loss10", 0.9, 13.0), ("wifi", 0.95, 8.0), ("route", 1.0, 8.0)]
    {
        let network = OrdinaryNetwork::named(name).expect("a network");
        let figures = Case { network, nodes: 14, voters: 3 }.measure(1, 14);
        println!("{figures}");
        assert_eq!(figures.check(), Ok(()));
        assert!(figures.detection.quantile(0.9) < Some(p90_max), "{figures}");
        assert!(figures.drain.quantile(1.0) < Some(0.4), "{figures}");
        assert!(figures.kilobytes() < kilobytes_max, "{figures}");
        assert_eq!((figures.false_suspicions, figures.lost_leases), (0, 0), "{figures}");
    }
}

#[test]
fn a_silent_host_loses_its_work_within_the_published_medians() {
    for (name, median_max) in [("lan", 0.28), ("loss10", 0.5), ("distant", 0.58), ("lte", 1.3)] {
        let network = OrdinaryNetwork::named(name).expect("a network");
        let figures = Case { network, nodes: 20, voters: 5 }.measure(1, 15);
        assert!(figures.detection.quantile(0.5) <= Some(median_max), "{figures}");
    }
}

/// For half a minute, the longer round trips look like a queue.
#[test]
fn a_crash_after_a_route_has_become_longer_is_detected_in_time() {
    let (site, other_site): (Vec<_>, Vec<_>) = (0..10).partition(|host| host % 2 == 0);
    for rule in [Rule::Late(75 * MS), Rule::Slow(site, other_site, 150 * MS)] {
        let mut world = default_cluster(10, 0, 1);
        world.run_for(Duration::from_secs(20));
        world.network.rules.push((0, rule.clone()));
        for seconds in (3..=30).step_by(3) {
            world.run_for(Duration::from_secs(3));
            let mut world = world.clone();
            world.crash(9);
            world.run_for(Duration::from_millis(1200));
            let gets_work = (0..9).any(|host| sends_work(&world, host, 9));
            assert!(!gets_work, "a crash {seconds} s after {rule:?}");
        }
    }
}

fn time_overloaded(world: &World, host: usize) -> Duration {
    let node = world.hosts[host].node.as_ref().expect("it runs");
    Duration::from_micros(node.counters().overloaded_us)
}

#[test]
fn a_crash_that_makes_a_route_longer_causes_no_lasting_overload() {
    for seed in seed_range(0, 3) {
        let mut world = default_cluster(14, 0, seed);
        world.run_for(Duration::from_secs(20));
        world.crash(13);
        world.network.rules.push((0, Rule::Late(75 * MS)));
        world.run_for(Duration::from_secs(15));
        world.crash(12);
        world.run_for(Duration::from_millis(1200));
        assert!(!(0..12).any(|host| sends_work(&world, host, 12)), "seed {seed}");
    }
}

#[test]
fn two_members_on_wifi_overload_no_wired_one() {
    for seed in seed_range(0, 4) {
        let mut world = default_cluster(10, if seed % 2 == 0 { 3 } else { 0 }, seed);
        let network = OrdinaryNetwork::named("powersave").expect("a network");
        world.network.rules.push((0, Rule::Ordinary(network)));
        for (seconds, crashed) in [(45, 9), (8, 8)] {
            world.run_for(Duration::from_secs(seconds));
            world.crash(crashed);
        }
        world.run_for(Duration::from_secs(8));
        for host in (0..8).filter(|host| !SLEEPING_HOSTS.contains(host)) {
            assert_eq!(time_overloaded(&world, host), Duration::ZERO, "n{host}, seed {seed}");
        }
    }
}

/// Such a member may miss a beacon just after its heartbeat is lost. If the wait for relays ignored
/// jitter, there would be about six suspicions an hour.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn members_on_wifi_are_hardly_ever_suspected() {
    let suspicions = |world: &World| -> u64 {
        world.hosts.iter().flat_map(|host| &host.node).map(|node| node.counters().suspicions).sum()
    };
    let mut total = 0;
    for seed in 0..30 {
        let mut world = default_cluster(14, 0, seed);
        let network = OrdinaryNetwork::named("powersave").expect("a network");
        world.network.rules.push((0, Rule::Ordinary(network)));
        world.run_for(Duration::from_mins(1));
        let before = suspicions(&world);
        world.run_for(Duration::from_mins(4));
        total += suspicions(&world) - before;
    }
    assert!(total <= 2, "{total} in two hours");
}

#[test]
fn absent_voters_do_not_turn_mild_loss_into_an_overload() {
    for seed in seed_range(0, 3) {
        let mut world = default_cluster(7, 5, seed);
        (0..3).for_each(|voter| world.crash(voter));
        world.run_for(Duration::from_secs(4));
        run_under(&mut world, Rule::Loss(0.15), Duration::from_secs(80));
        for host in 3..7 {
            // That leaves room for the trials.
            let time = time_overloaded(&world, host);
            assert!(time < Duration::from_secs(20), "n{host}, seed {seed}: {time:?}");
        }
    }
}

#[test]
fn a_stall_of_the_link_causes_only_a_short_overload() {
    let network = OrdinaryNetwork::named("stalls").expect("a network");
    assert_eq!(Case { network, nodes: 14, voters: 0 }.measure(1, 14).check(), Ok(()));
}

#[test]
fn pools_keep_their_promises_at_ten_percent_loss() {
    assert!(drain_time(0.1, 1) <= Duration::from_millis(500));
    assert_eq!(changes_by_flapping(0.1, 1), 3);
    assert_eq!(changes_in_partial_partition(0.1, 1), 0);
}

/// With these seeds, a node becomes overloaded before its link test starts, and just after.
#[test]
fn an_overloaded_node_tests_its_links_when_told_of_a_partial_partition() {
    assert_eq!([175, 25].map(|seed| changes_in_partial_partition(0.1, seed)), [0, 0]);
}

/// With this seed, an overloaded node gets no notice and hardly any relayed reply for a long time.
#[test]
fn a_long_overload_does_not_end_a_link_test() {
    assert_eq!(changes_in_partial_partition(0.1, 1076), 0);
}

/// The nodes are overloaded, and other updates wait for many seconds.
#[test]
fn a_drain_overtakes_other_updates() {
    assert!(drain_time(0.4, 1) <= Duration::from_secs(2));
}
