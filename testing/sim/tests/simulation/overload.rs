//! Nodes lack bandwidth or CPU time: what they do about it must not keep them overloaded.

use std::time::Duration;

use gossip::Metadata;
use gossip_sim::Nanos;
use gossip_sim::cpu::{Costs, Cpu};
use gossip_sim::invariants::membership::converged;
use gossip_sim::network::Rule;
use gossip_sim::scale::zone::Zone;
use gossip_sim::scenarios::overload::{Bottleneck, IdleCluster, Shape, Trigger};
use gossip_sim::seeds::seed_range;
use gossip_sim::world::World;

fn slower(times: u32) -> Costs {
    Costs::MEASURED.times(times.into())
}

fn cpu(world: &mut World) -> &mut Cpu {
    world.cpu.as_mut().expect("the nodes share a machine")
}

/// Runs for two seconds, and returns the share of the machine that the nodes have used.
fn busy(world: &mut World) -> f64 {
    let (length, before) = (Duration::from_secs(2), cpu(world).used);
    world.run_for(length);
    let cpu = cpu(world);
    (cpu.used - before) as f64 / cpu.capacity(length.as_nanos() as Nanos) as f64
}

fn assert_idle_again(world: &mut World, idle: f64) {
    let busy = busy(world);
    assert!(busy <= 1.1 * idle, "the nodes use {busy:.2} of the machine, and {idle:.2} if idle");
    assert_eq!(converged(world), Ok(()));
}

/// The probes overflow the sockets, which looks like a further partial partition.
#[test]
fn link_tests_that_overload_the_machine_end() {
    let mut world = Zone { cores: 2, costs: slower(16), ..Zone::new(60, 0) }.cluster();
    cpu(&mut world).socket_buffer = 24;
    let idle = busy(&mut world);
    world.network.rules.push((0, Rule::OneWay((10..13).collect(), (30..60).collect())));
    world.run_for(Duration::from_secs(6));
    assert!(cpu(&mut world).dropped > 0, "the sockets overflow");
    world.network.rules.clear();
    world.run_for(Duration::from_secs(15));
    assert_idle_again(&mut world, idle);
}

/// All nodes have outages, and say that they are flapping. They take that back after 30 s.
#[test]
fn the_nodes_recover_after_their_machine_was_ten_times_slower() {
    let mut world = Zone { cores: 2, costs: slower(10), ..Zone::new(100, 0) }.cluster();
    let idle = busy(&mut world);
    cpu(&mut world).costs = slower(100);
    world.run_for(Duration::from_secs(6));
    cpu(&mut world).costs = slower(10);
    world.run_for(Duration::from_secs(50));
    assert_idle_again(&mut world, idle);
}

#[test]
fn a_node_that_hardly_runs_stays_excluded_without_changing_its_record() {
    let (starved, observer) = (5, 1);
    let mut world = Zone { voters: 0, ..Zone::new(8, 0) }.cluster();
    let id = world.hosts[starved].id.clone();
    let mut versions = Vec::new();
    for round in 0..40 {
        world.pause(starved);
        world.run_for(Duration::from_millis(1_200 + 10 * round));
        world.unpause(starved);
        world.run_for(Duration::from_millis(50));
        if round >= 5 {
            let node = |host: usize| world.hosts[host].node.as_ref().expect("it runs");
            let member = node(observer).member(&id).expect("it is a member");
            assert!(member.record.metadata.value(Metadata::FLAPPING).is_some(), "round {round}");
            // A member that is suspected takes no work anyway, and is not listed as excluded.
            let is_excluded = node(observer).exclusions().contains_key(&id);
            assert!(is_excluded || !member.takes_work(), "round {round}");
            versions.push(node(starved).record().version);
        }
    }
    assert_eq!(versions.first(), versions.last());
}

/// All members probe it after its stall. The replies take it longer than a lease.
#[test]
fn the_probes_of_a_large_cluster_do_not_keep_a_throttled_node_from_its_heartbeats() {
    // Without voters, each member waits for a reply of its own.
    for (voters, seconds) in [(3, 1), (0, 3)] {
        let (throttled, mut world) = (9, Zone { voters, ..Zone::new(200, 0) }.cluster());
        let identity = world.hosts[throttled].node.as_ref().expect("it runs").identity().clone();
        world.pause(throttled);
        world.run_for(Duration::from_millis(500));
        world.run_throttled(throttled, Duration::from_millis(3), Duration::from_secs(seconds));
        for node in world.hosts.iter().filter_map(|host| host.node.as_ref()) {
            let member = node.member(&identity.id).filter(|it| it.record.identity == identity);
            assert!(member.is_some_and(|it| it.takes_work()), "{voters} voters");
        }
    }
}

/// It answers a backlog of probes, and its peers are slow, as on a busy host.
#[test]
fn a_node_that_resumes_into_an_overload_is_still_flapping() {
    let (paused, mut world) = (5, Zone { voters: 0, ..Zone::new(6, 0) }.cluster());
    for delay in [0, 50 * gossip_sim::MS] {
        world.pause(paused);
        world.run_for(Duration::from_secs(2));
        world.network.rules.push((0, Rule::Late(delay)));
        world.unpause(paused);
        world.run_for(Duration::from_secs(2));
    }
    assert!(ever_overloaded(&world).contains(&paused));
    let node = world.hosts[paused].node.as_ref().expect("it runs");
    assert!(node.record().metadata.value(Metadata::FLAPPING).is_some());
}

#[test]
fn a_partially_connected_node_returns_after_the_repair_although_it_is_starved() {
    let (starved, lacked) = (7, Vec::from_iter(1..7));
    let mut world = Zone { voters: 0, ..Zone::new(8, 0) }.cluster();
    let says_partial = |world: &World| {
        let node = world.hosts[starved].node.as_ref().expect("it runs");
        node.record().metadata.value(Metadata::CONNECTED).is_some()
    };
    let starve = |world: &mut World, rounds| {
        for _ in 0..rounds {
            world.pause(starved);
            world.run_for(Duration::from_millis(190));
            world.unpause(starved);
            world.run_for(Duration::from_millis(10));
        }
    };
    world.network.rules.push((0, Rule::OneWay(vec![starved], lacked.clone())));
    world.network.rules.push((0, Rule::OneWay(lacked, vec![starved])));
    world.run_for(Duration::from_secs(5));
    starve(&mut world, 10);
    assert!(says_partial(&world));
    world.network.rules.clear();
    starve(&mut world, 50);
    assert!(!says_partial(&world));
}

fn assert_recovers(nodes: usize, economy: bool, bottlenecks: &[Bottleneck], triggers: &[Trigger]) {
    for voters in [0, 3] {
        let cluster = IdleCluster::new(Shape { nodes, voters, economy, seed: 1 });
        for &bottleneck in bottlenecks {
            for &trigger in triggers {
                let recovery = cluster.recovery(bottleneck, 3.0, trigger);
                assert_eq!((recovery.check(), recovery.wrongly_dead), (Ok(()), 0), "{recovery}");
            }
        }
    }
}

#[test]
fn thirty_nodes_recover_with_three_times_their_idle_need() {
    assert_recovers(30, false, &Bottleneck::USUAL, &[Trigger::Partition, Trigger::Crash]);
}

/// Nodes that end their overloads too early start link tests, which overload the others again.
#[test]
fn fifty_nodes_with_a_limited_packet_rate_do_not_relapse() {
    for seed in seed_range(1, 3) {
        let cluster = IdleCluster::new(Shape { nodes: 50, voters: 0, economy: false, seed });
        for trigger in [Trigger::Partition, Trigger::Crash] {
            assert_eq!(cluster.recovery(Bottleneck::Packets, 3.0, trigger).check(), Ok(()));
        }
    }
}

/// With these seeds, the lease is lost if the voters' neighbours keep probing at their usual pace.
#[test]
fn the_replies_of_voters_behind_rate_limiters_do_not_crowd_out_their_vouchers() {
    for seed in [4, 11, 27] {
        let cluster = IdleCluster::new(Shape { nodes: 50, voters: 3, economy: false, seed });
        assert_eq!(cluster.recovery(Bottleneck::Packets, 3.0, Trigger::Pause).check(), Ok(()));
    }
}

/// If the sweep probed all members at once, the limiters would drop most of its probes, and both
/// runs would evict healthy members (M1). `simulate rate-limit` tries more seeds.
#[test]
fn voters_behind_rate_limiters_evict_no_healthy_member_of_a_large_cluster() {
    for (economy, capacity) in [(true, 3.0), (false, 6.0)] {
        let cluster = IdleCluster::new(Shape { nodes: 200, voters: 3, economy, seed: 1 });
        let recovery = cluster.recovery(Bottleneck::Packets, capacity, Trigger::Crash);
        assert_eq!((recovery.check(), recovery.wrongly_dead), (Ok(()), 0), "{recovery}");
    }
}

#[test]
#[ignore = "slow: .ci/slow runs it"]
fn other_clusters_recover_with_three_times_their_idle_need() {
    for economy in [false, true] {
        assert_recovers(5, economy, &Bottleneck::USUAL, &Trigger::FAULTS);
        assert_recovers(50, economy, &Bottleneck::USUAL, &Trigger::FAULTS);
    }
    assert_recovers(200, false, &[Bottleneck::Link], &Trigger::FAULTS);
    assert_recovers(200, false, &[Bottleneck::Cpu], &[Trigger::Start]);
}

/// Single runs vary widely, so this checks the mean. Its standard error is about 0.6 s.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_nearly_full_link_recovers_from_a_partition_within_18_s_on_average() {
    let mut seconds = 0;
    for seed in 0..120 {
        let cluster = IdleCluster::new(Shape { nodes: 20, voters: 0, economy: false, seed });
        let recovery = cluster.recovery(Bottleneck::Link, 1.5, Trigger::Partition);
        seconds += recovery.periods.unwrap_or_else(|| panic!("{recovery}"));
    }
    assert!(seconds <= 18 * 120, "{seconds} s in 120 runs");
}

/// The seeds with which the holder loses its lease, behind a bottleneck of twice the idle need.
fn lost_leases(nodes: usize, bottleneck: Bottleneck, trigger: Trigger, runs: u64) -> Vec<u64> {
    let loses_lease = |&seed: &u64| {
        let cluster = IdleCluster::new(Shape { nodes, voters: 3, economy: false, seed });
        cluster.recovery(bottleneck, 2.0, trigger).has_lost_lease
    };
    (0..runs).filter(loses_lease).collect()
}

/// If the nodes notice lost heartbeats two intervals later, a sixth of the runs lose the lease.
/// That is close to the bound of a tenth, so it takes many runs to tell them apart.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_partition_behind_tight_rate_limiters_seldom_costs_the_lease() {
    let lost = lost_leases(50, Bottleneck::Packets, Trigger::Partition, 120);
    assert!(lost.len() <= 12, "seeds {lost:?}");
}

/// If a full queue did not bring the alarm forward, two runs in five would lose the lease.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_pause_in_a_small_cluster_on_a_nearly_full_link_seldom_costs_the_lease() {
    let lost = lost_leases(10, Bottleneck::Link, Trigger::Pause, 50);
    assert!(lost.len() <= 5, "seeds {lost:?}");
}

/// Twenty nodes that are old enough to take loss for congestion.
fn settled() -> World {
    let mut world = Zone::new(20, 0).cluster();
    world.run_for(Duration::from_secs(11));
    world
}

fn ever_overloaded(world: &World) -> Vec<usize> {
    let was_overloaded = |&host: &usize| {
        world.hosts[host].node.as_ref().is_some_and(|node| node.counters().overloaded_us > 0)
    };
    (0..world.hosts.len()).filter(was_overloaded).collect()
}

#[test]
fn a_partition_without_a_bottleneck_overloads_no_node() {
    let healthy = settled();
    for cut_ms in [300, 800, 2_000] {
        let mut world = healthy.clone();
        world.network.rules.push((0, Rule::Partition((13..20).collect())));
        world.run_for(Duration::from_millis(cut_ms));
        world.network.rules.clear();
        world.run_for(Duration::from_secs(3));
        assert_eq!(ever_overloaded(&world), [0; 0], "{cut_ms} ms");
    }
}

#[test]
fn a_member_behind_a_bad_link_is_the_only_one_to_be_overloaded() {
    let mut world = settled();
    world.network.rules.push((0, Rule::LossTo(10, 0.4)));
    world.network.rules.push((0, Rule::Slow(vec![10], (0..20).collect(), 150 * gossip_sim::MS)));
    world.run_for(Duration::from_secs(2));
    world.crash(19);
    world.run_for(Duration::from_secs(5));
    assert_eq!(ever_overloaded(&world), [10]);
}

/// Milder loss is no overload, and puts the links at the full heartbeat rate.
#[test]
fn the_traffic_under_heavy_loss_is_bounded() {
    let sent = |world: &mut World| {
        let before = world.network.stats.datagrams;
        world.run_for(Duration::from_secs(5));
        world.network.stats.datagrams - before
    };
    let mut world = settled();
    let idle = sent(&mut world);
    for (loss, factor_max) in [(0.3, 2.8), (0.4, 2.0)] {
        let mut world = world.clone();
        world.network.rules.push((0, Rule::Loss(loss)));
        world.run_for(Duration::from_secs(5));
        let factor = sent(&mut world) as f64 / idle as f64;
        assert!(factor < factor_max, "{factor} times the idle traffic at a loss of {loss}");
        assert!(world.view(0).is_some_and(|view| view.tombstones.is_empty()));
    }
}

/// The rate limiters drop bursts of probes but hardly any heartbeat, so few nodes see congestion.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn link_tests_behind_a_rate_limiter_end() {
    let cluster = IdleCluster::new(Shape { nodes: 200, voters: 0, economy: true, seed: 1 });
    assert_eq!(cluster.recovery(Bottleneck::Packets, 3.0, Trigger::Crash).check(), Ok(()));
}

/// With these seeds, the cluster relapses for minutes if nodes test all links right after an
/// overload.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_hundred_nodes_behind_rate_limiters_do_not_keep_relapsing() {
    for seed in [26, 46, 56] {
        let cluster = IdleCluster::new(Shape { nodes: 100, voters: 0, economy: false, seed });
        let recovery = cluster.recovery(Bottleneck::Packets, 3.0, Trigger::Partition);
        assert!(recovery.periods.is_some(), "{recovery}");
    }
}

/// The cluster is calm only when the voters have probed the members of the other side. That takes
/// 15 to 25 s without the sweep's extra budget for large clusters. With it, about one run in seven
/// still takes over 10 s, so a single run says little.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn overloaded_voters_sweep_a_hundred_members_in_seconds() {
    let mut seconds = 0;
    for seed in 1..=10 {
        let cluster = IdleCluster::new(Shape { nodes: 100, voters: 3, economy: false, seed });
        let recovery = cluster.recovery(Bottleneck::Packets, 3.0, Trigger::Partition);
        seconds += recovery.periods.unwrap_or_else(|| panic!("{recovery}"));
    }
    assert!(seconds <= 10 * 10, "{seconds} s in 10 runs");
}
