//! Pools with their hold time, between a clean crash and a clean partition: members that only some
//! can reach, members that flap, and killed processes.

use std::time::Duration;

use gossip::Metadata;
use gossip::pool::{Filter, HOLD_DEFAULT, Tracker};
use gossip_sim::invariants::pool_rules::PoolRules;
use gossip_sim::network::Rule;
use gossip_sim::pool_keeper::PoolKeeper;
use gossip_sim::scenarios::pools::{
    Cluster, cut, flap, keep_one_path, keep_one_path_one_way, kill,
};
use gossip_sim::seeds::seed_range;
use gossip_sim::{MS, Nanos, SECOND};

/// Runs a test on clusters of 6 and 20 nodes, with and without voters.
fn for_each_cluster(test: impl Fn(Cluster)) {
    for seed in seed_range(0, 1) {
        for nodes in [6, 20] {
            for voters in [0, 3] {
                test(Cluster::new(nodes, voters, seed));
            }
        }
    }
}

#[test]
fn a_member_with_a_path_to_one_other_leaves_all_pools_and_returns_with_its_links() {
    for_each_cluster(|cluster| _ = keep_one_path(cluster));
}

#[test]
fn a_member_that_hears_one_other_or_is_heard_by_one_leaves_all_pools() {
    for_each_cluster(|cluster| _ = keep_one_path_one_way(&cluster));
}

#[test]
fn one_bad_link_moves_no_key() {
    for_each_cluster(|cluster| {
        let last = cluster.last();
        let rejects = [Rule::Reject(vec![3], vec![last]), Rule::Reject(vec![last], vec![3])];
        for rules in [cut(vec![3], vec![last]), rejects] {
            let mut cluster = cluster.clone();
            cluster.set_rules(rules);
            cluster.run_for(10 * SECOND);
            assert_eq!(cluster.changes(), 0, "{}", cluster.name);
        }
    });
}

#[test]
fn loss_partitions_and_crashes_make_no_member_partially_connected() {
    for_each_cluster(|cluster| {
        let most: Vec<usize> = (2..cluster.last()).collect();
        let mut faults = [cluster.clone(), cluster.clone(), cluster];
        faults[0].set_rules([Rule::Loss(0.5)]);
        faults[1].set_rules([Rule::Partition(most.clone())]);
        for host in most {
            faults[2].world.crash(host);
        }
        for (number, Cluster { world, name, .. }) in faults.iter_mut().enumerate() {
            for second in 0..20 {
                if second == 15 {
                    world.network.rules.clear();
                }
                world.run_for(Duration::from_secs(1));
                for node in world.hosts.iter().filter_map(|host| host.node.as_ref()) {
                    let is_partial = node.record().metadata.is_partially_connected();
                    assert!(!is_partial, "{name}, fault {number}, after {second} s");
                }
            }
        }
    });
}

#[test]
fn partially_connected_members_stay_if_they_are_half_or_more() {
    let mut cluster = Cluster::new(6, 0, 0);
    // Only the links of the first host work.
    let spokes: Vec<usize> = (1..6).collect();
    cluster.set_rules([Rule::OneWay(spokes.clone(), spokes)]);
    cluster.run_for(45 * SECOND);
    let members = cluster.world.hosts[0].node.as_ref().expect("it runs").members();
    assert_eq!(members.filter(|member| member.record.metadata.is_partially_connected()).count(), 5);
    assert_eq!(cluster.pools[0].names().len(), 6);
}

/// Crashes the last of three partially connected members. After `delay`, two of the four others
/// drain, so that the three would be more than half. Returns how long after its crash the member
/// was last in a pool.
fn crash_before_the_limit_of_half(seed: u64, delay: Nanos) -> Option<Nanos> {
    let mut cluster = Cluster::new(7, 0, seed);
    let last = cluster.last();
    // The last three hosts reach only the first.
    cluster.set_rules(cut((4..=last).collect(), (1..=last).collect()));
    cluster.run_for(15 * SECOND);
    assert!(cluster.pools[..4].iter().all(|pool| pool.names().len() == 4), "{}", cluster.name);

    let mut rules = PoolRules::new(&cluster.world);
    let (crashed, id) = (cluster.world.now, cluster.world.hosts[last].id.clone());
    cluster.world.crash(last);
    let mut offered = None;
    while cluster.world.now < crashed + 15 * SECOND {
        if cluster.world.now == crashed + delay {
            for host in [1, 2] {
                cluster.world.command(host, |node, now| {
                    node.set_metadata(now, Metadata::DRAINING, "true").is_ok()
                });
            }
        }
        cluster.run_for(10 * MS);
        assert_eq!(rules.update(&cluster.world), None, "{}", cluster.name);
        if cluster.pools[..last].iter().any(|pool| pool.names().contains(&id)) {
            offered = Some(cluster.world.now - crashed);
        }
    }
    // The two that still run are only half, so they are kept out.
    assert_eq!(cluster.pools[0].names().len(), 2, "{}", cluster.name);
    offered
}

#[test]
fn the_limit_of_half_admits_a_crashed_member_only_while_its_record_is_valid() {
    const VALID: Nanos = 10 * SECOND;
    for seed in seed_range(0, 3) {
        let until = crash_before_the_limit_of_half(seed, SECOND).expect("a pool has admitted it");
        assert!(until <= VALID + HOLD_DEFAULT.as_nanos() as Nanos, "seed {seed}: {until} ns");
        assert_eq!(crash_before_the_limit_of_half(seed, VALID), None, "seed {seed}");
    }
}

#[test]
fn a_flapping_member_stays_out_until_it_has_settled() {
    for_each_cluster(|cluster| _ = flap(cluster));
}

#[test]
fn damping_does_not_empty_a_pool() {
    let mut cluster = Cluster::new(6, 0, 0);
    let last = cluster.last();
    let now = cluster.world.hosts[last].now(cluster.world.now);
    let node = cluster.world.hosts[last].node.as_mut().expect("it runs");
    node.set_metadata(now, "role", "db").expect("fits");
    let first = cluster.world.hosts[0].id.clone();
    let tracker = Tracker::with_default_hold(first, Filter::default().with_key("role"));
    cluster.pools[0] = PoolKeeper::with(&cluster.world.hosts[0], tracker);
    for _ in 0..3 {
        cluster.run_for(3 * SECOND);
        assert_eq!(cluster.pools[0].names().len(), 1);
        cluster.set_rules([Rule::Partition(vec![last])]);
        cluster.run_for(2 * SECOND);
        assert!(cluster.pools[0].names().is_empty());
        cluster.set_rules([]);
    }
}

#[test]
fn a_partially_connected_member_can_still_drain() {
    let mut cluster = Cluster::new(6, 0, 0);
    let last = cluster.last();
    let set = |cluster: &mut Cluster, key: &str| {
        let now = cluster.world.hosts[last].now(cluster.world.now);
        cluster.world.hosts[last].node.as_mut().expect("it runs").set_metadata(now, key, "true")
    };
    // No more entries fit.
    for number in 0..13 {
        set(&mut cluster, &format!("k{number}")).expect("fits");
    }
    cluster.set_rules(cut(vec![last], (1..last).collect()));
    cluster.run_for(5 * SECOND);
    assert!(set(&mut cluster, Metadata::DRAINING).is_ok());
}

#[test]
fn a_process_that_is_killed_again_and_again_returns_at_once() {
    for_each_cluster(|mut cluster| {
        let last = cluster.last();
        for _ in 0..3 {
            cluster.world.kill(last);
            cluster.run_for(2 * SECOND);
            let incarnation = cluster.world.hosts[last].stored + 1;
            cluster.world.start(last, incarnation);
            cluster.world.drain(last);
            cluster.run_for(3 * SECOND);
            assert_eq!(cluster.pools_with_last(), last, "{}", cluster.name);
        }
    });
}

#[test]
fn a_killed_process_skips_the_default_hold_time_but_not_a_longer_one() {
    for_each_cluster(|cluster| _ = kill(cluster));
}

#[test]
fn flapping_members_do_not_let_a_partially_connected_one_back_in() {
    let mut cluster = Cluster::new(8, 0, 0);
    let last = cluster.last();
    cluster.set_rules(cut(vec![last], (1..last).collect()));
    cluster.run_for(5 * SECOND);
    for pair in [[1, 2], [3, 4], [1, 2], [3, 4]] {
        pair.iter().for_each(|&host| cluster.world.pause(host));
        cluster.run_for(SECOND);
        pair.iter().for_each(|&host| _ = cluster.world.unpause(host));
        cluster.run_for(4 * SECOND);
    }
    let nodes = cluster.world.hosts.iter().filter_map(|host| host.node.as_ref());
    let flapping = nodes.filter(|node| node.record().metadata.value(Metadata::FLAPPING).is_some());
    assert_eq!((flapping.count(), cluster.pools_with_last()), (4, 0));
}

#[test]
fn the_survivors_of_repeated_crashes_are_not_flapping() {
    let mut cluster = Cluster::new(9, 3, 0);
    for _ in 0..2 {
        (4..9).for_each(|host| cluster.world.crash(host));
        cluster.run_for(4 * SECOND);
        for host in 4..9 {
            cluster.world.start(host, cluster.world.hosts[host].stored + 1);
            cluster.world.drain(host);
        }
        cluster.run_for(4 * SECOND);
    }
    assert_eq!(cluster.pools_with_last(), 8);
}

#[test]
fn outages_of_all_links_in_quick_succession_make_no_member_flapping() {
    let mut cluster = Cluster::new(8, 0, 0);
    for _ in 0..3 {
        cluster.set_rules([Rule::Loss(1.0)]);
        cluster.run_for(900 * MS);
        cluster.set_rules([]);
        cluster.run_for(500 * MS);
    }
    cluster.run_for(3 * SECOND);
    for node in cluster.world.hosts.iter().filter_map(|host| host.node.as_ref()) {
        assert_eq!(node.record().metadata.value(Metadata::FLAPPING), None);
    }
}

#[test]
fn one_pause_is_one_outage_although_the_member_learns_late_of_its_eviction() {
    let mut cluster = Cluster::new(6, 3, 0);
    let last = cluster.last();
    cluster.world.pause(last);
    cluster.run_for(2 * SECOND);
    cluster.set_rules([Rule::Partition(vec![last])]);
    cluster.world.unpause(last);
    cluster.run_for(2 * SECOND);
    cluster.set_rules([]);
    cluster.run_for(5 * SECOND);
    assert_eq!(cluster.pools_with_last(), last);
}
