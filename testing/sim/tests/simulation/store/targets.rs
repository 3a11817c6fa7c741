//! What a cluster with a store promises with the default settings.

use std::time::Duration;

use gossip::Opinion;
use gossip_sim::pods::Pods;
use gossip_sim::pods::store::Access;
use gossip_sim::seeds::{first_seed, seed_count, seed_range};
use gossip_sim::{MS, Nanos, SECOND};

use super::{GRACE, cluster, defaults, has_holder_within, node, status, with_grace, within};

fn default_cluster(running: usize, hosts: usize, seed: u64) -> Pods {
    cluster(defaults().build().expect("valid"), running, hosts, seed)
}

fn slowest(what: &str, run: impl Fn(u64) -> Nanos) {
    let slowest = seed_range(0, 2).map(run).max().unwrap_or_default();
    println!("{what}: at most {:.2} s", slowest as f64 / 1e9);
}

#[test]
fn the_next_holder_runs_within_one_and_a_half_seconds() {
    for count in [3, 4, 20] {
        slowest(&format!("failover of {count} pods"), |seed| {
            let mut pods = default_cluster(count, count, seed);
            pods.run_for(10 * SECOND + seed * 37 * MS);
            pods.world.crash(pods.holder().expect("a holder"));
            has_holder_within(&mut pods, 1_500 * MS)
        });
    }
}

#[test]
fn an_idle_cluster_writes_nothing_and_only_its_voters_read() {
    idle_requests(&[(3, 3), (5, 5), (20, 5)]);
}

fn idle_requests(clusters: &[(usize, u64)]) {
    for (count, voters) in clusters.iter().copied() {
        let mut pods = default_cluster(count, count, 1);
        pods.run_for(10 * SECOND);
        (pods.store.reads, pods.store.writes) = (0, 0);
        pods.run_for(60 * SECOND);
        println!("{count} idle pods: {} reads a minute", pods.store.reads);
        assert_eq!(pods.store.writes, 0, "{count} pods");
        assert!(
            (10 * voters..=12 * voters).contains(&pods.store.reads),
            "{count} pods: {}",
            pods.store.reads
        );
    }
}

#[test]
fn no_lease_ends_and_detection_goes_on_while_the_store_is_away() {
    for (access, seed) in
        [Access::Refused, Access::Silent].into_iter().cycle().zip(0..2 * seed_count(2))
    {
        // The lease length of the manifest.
        let mut pods =
            cluster(defaults().lease(Duration::from_secs(5)).build().expect("valid"), 4, 4, seed);
        pods.run_for(6 * SECOND);
        let outage = if access == Access::Refused { 45 * SECOND } else { 35 * SECOND };
        // The outage begins at another point between two reads.
        pods.run_for(seed * 1_700 * MS % (6 * SECOND));
        let holder = pods.holder().expect("a holder");
        let victim =
            pods.voters().into_iter().find(|&voter| voter != holder).expect("three voters");
        let name = pods.world.hosts[victim].id.clone();
        pods.store.access = access;
        pods.run_for(20 * SECOND);
        pods.world.crash(victim);
        let suspected = |pods: &Pods| {
            node(pods, holder).member(&name).and_then(|m| m.opinion) == Some(Opinion::Suspect)
        };
        let took = within(&mut pods, SECOND, "the crash is detected", suspected);
        pods.run_for(outage - 20 * SECOND - took);
        pods.store.access = Access::Full;
        pods.run_for(35 * SECOND);
        assert_eq!(
            (pods.holder(), pods.grants, pods.losses, pods.takeovers),
            (Some(holder), 1, 0, 1)
        );
        assert!(
            node(&pods, holder).quorum().view().is_some_and(|view| view.tombstones.contains(&name))
        );
        assert_eq!(pods.voters().len(), 3);
    }
}

#[test]
fn a_slow_store_ends_no_lease_and_still_decides() {
    for (request, limit) in [(5 * SECOND, 30 * SECOND), (10 * SECOND, 90 * SECOND)] {
        slowest(&format!("failover with requests of {} s", request / SECOND), |seed| {
            let mut pods = default_cluster(3, 4, seed);
            pods.store.delay = (request / 2, request / 2 + 10 * MS);
            pods.run_for(75 * SECOND + seed * 1_300 * MS);
            assert_eq!(pods.losses, 0);
            pods.world.crash(pods.holder().expect("a holder"));
            pods.start(3);
            has_holder_within(&mut pods, limit)
        });
    }
}

#[test]
fn a_large_cluster_does_not_overload_a_store_that_is_away() {
    requests_in_an_outage(20);
}

fn requests_in_an_outage(count: usize) {
    let mut pods = cluster(with_grace(GRACE), count, count, 1);
    let requests =
        |pods: &Pods| (0..count).map(|host| status(pods, host).counters.reads).sum::<u64>();
    pods.store.access = Access::Refused;
    pods.run_for(2 * GRACE);
    let before = requests(&pods);
    pods.run_for(GRACE);
    let rate = (requests(&pods) - before) / (GRACE / SECOND);
    println!("{count} pods in an outage: {rate} requests a second");
    assert!(rate < 60, "{rate}");
    pods.store.access = Access::Full;
    has_holder_within(&mut pods, 5 * SECOND);
}

#[test]
fn the_cluster_heals_after_all_voters_or_all_pods_are_lost() {
    slowest("all voters lost", |seed| {
        let mut pods = default_cluster(7, 7, seed);
        pods.voters().into_iter().for_each(|voter| pods.world.crash(voter));
        pods.run_for(SECOND);
        SECOND + has_holder_within(&mut pods, 64 * SECOND)
    });
    slowest("all pods lost", |seed| {
        let mut pods = default_cluster(3, 6, seed);
        let cluster_id = node(&pods, 0).quorum().view().map(|view| view.cluster_id);
        (0..3).for_each(|host| pods.world.crash(host));
        (3..6).for_each(|host| pods.start(host));
        let took = has_holder_within(&mut pods, 65 * SECOND);
        within(&mut pods, 5 * SECOND, "there are three voters again", |pods| {
            pods.voters() == [3, 4, 5]
        });
        assert_eq!(
            (node(&pods, 3).quorum().view().map(|view| view.cluster_id), pods.takeovers),
            (cluster_id, 2)
        );
        took
    });
}

#[test]
fn one_or_two_pods_have_a_new_holder_within_the_grace_period_and_five_seconds() {
    for count in [1, 2] {
        slowest(&format!("the voter of {count} pods crashes, grace period 15 s"), |seed| {
            let mut pods = cluster(with_grace(15 * SECOND), count, count, seed);
            pods.world.crash(0);
            pods.run_for(SECOND);
            if count == 1 || seed % 2 == 1 {
                // The container restarts under its name.
                pods.start(0);
            }
            SECOND + has_holder_within(&mut pods, 19 * SECOND)
        });
    }
}

#[test]
fn a_first_start_and_a_start_from_zero_take_less_than_five_seconds() {
    for count in [1, 3, 6] {
        slowest(&format!("start of {count} pods"), |seed| {
            let mut pods = Pods::new(defaults().build().expect("valid"), 3 * count, seed);
            let mut slowest = 0;
            for (round, hosts) in
                [0..count, count..2 * count, 2 * count..3 * count].into_iter().enumerate()
            {
                hosts.clone().for_each(|host| pods.start(host));
                slowest = slowest.max(has_holder_within(&mut pods, 5 * SECOND));
                // The pods stop together or one after another, also in the middle of a change of
                // voters.
                pods.run_for(if round == 0 { 6 * SECOND } else { seed * 310 * MS % (4 * SECOND) });
                for host in hosts.clone() {
                    pods.leave(host);
                    pods.run_for(seed % 5 * 70 * MS);
                }
                let stopped =
                    |pods: &Pods| hosts.clone().all(|host| !pods.world.hosts[host].is_up());
                within(&mut pods, 12 * SECOND, "all pods have stopped", stopped);
            }
            slowest
        });
    }
}

/// The invariants include a fencing gate: every token must exceed all earlier ones.
#[test]
fn a_hundred_rolling_updates_need_no_takeover_and_end_no_lease() {
    rolling_updates(100);
}

fn rolling_updates(updates: usize) {
    let mut pods = default_cluster(3, 3 * (updates + 1), first_seed(0));
    let mut longest = 0;
    for old in 0..3 * updates {
        // Odd updates stop a pod before its successor runs. The next step does not always wait for
        // the old pod's end.
        let (new, surges) = (old + 3, (old / 3).is_multiple_of(2));
        if !surges {
            pods.leave(old);
            pods.run_for(300 * MS);
        }
        pods.start(new);
        within(&mut pods, 5 * SECOND, "the new pod is ready", |pods| node(pods, new).is_ready());
        if surges {
            pods.leave(old);
        }
        longest = longest.max(has_holder_within(&mut pods, 1_500 * MS));
        let wait = pods.world.rng.between(200 * MS, 2 * SECOND);
        pods.run_for(wait);
    }
    within(&mut pods, 15 * SECOND, "the last pods vote", |pods| {
        pods.voters() == [0, 1, 2].map(|pod| 3 * updates + pod)
    });
    let size = pods.store.content.record().map_or(0, |record| record.encode().len());
    println!(
        "{} grants, at most {:.2} s without a holder, a record of {size} B",
        pods.grants,
        longest as f64 / 1e9
    );
    assert!(pods.grants > updates as u64);
    assert_eq!((pods.takeovers, pods.losses), (1, 0));
}

/// Beyond 170 updates, the table of tombstones is full.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn rolling_updates_go_on_with_a_full_table_of_tombstones() {
    rolling_updates(300);
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn two_hundred_pods_do_not_overload_the_store() {
    // All want the lease, and a voter answers only 192.
    idle_requests(&[(200, 5)]);
    requests_in_an_outage(200);
}
