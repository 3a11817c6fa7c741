//! A full table of tombstones, which every cluster has permanently once it has lost enough names.
//! Each new tombstone drops an earlier one, and the low-water mark rises past healthy incarnations.

use gossip::core::quorum::TOMBSTONES_MAX;
use gossip::lease::Epoch;

use gossip_sim::MS;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::record::Record;
use gossip_sim::run::{Run, run};

const VOTERS: usize = 5;

/// A run with no faults except those that the test adds. The table is full of incarnations that are
/// higher than those of all hosts here.
fn calm(seed: u64, hosts: usize) -> Scenario {
    let record = Some(Record { room: 0, lowest: 1_000 });
    Scenario { record, ..Scenario::calm(seed, hosts, 100).voters(VOTERS) }
}

/// In which incarnation each host is at the end.
fn incarnations_after(scenario: &Scenario) -> Vec<u64> {
    let world = run(scenario, false, &|_| {})
        .unwrap_or_else(|failure| panic!("seed {}: {}", scenario.seed, failure.what));
    let newest = crate::support::newest_view(&world);
    assert!(
        newest.low_water_mark.is_some() && newest.tombstones.len() == TOMBSTONES_MAX,
        "{:?}",
        newest.low_water_mark
    );
    world.hosts.iter().map(|host| host.stored).collect()
}

/// S2, S4: several nodes are cut off together and evicted in one view, with incarnations lower than
/// all tombstones. Each of them learns of its eviction.
#[test]
fn a_node_that_is_evicted_together_with_others_does_not_go_on_as_before() {
    let hosts = 14;
    for seed in 1..6 {
        // They reconnect right after that. If they stayed away for longer, a node without a
        // tombstone would be evicted once more.
        let apart = Fault::Net(Rule::Partition(Vec::from_iter(VOTERS..hosts)));
        let scenario = calm(seed, hosts).with(50, 68, apart);
        let incarnations = incarnations_after(&scenario);
        assert!(
            incarnations[VOTERS..].iter().filter(|&&incarnation| incarnation > 1).count() > 1,
            "seed {seed}: {incarnations:?}"
        );
        assert_eq!(incarnations[..VOTERS], [1; VOTERS], "seed {seed}");
    }
}

/// L2: a node that has just started knows few names, which must not make its neighbours stop.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_restart_does_not_end_neighbours_that_the_low_water_mark_has_passed() {
    let (hosts, restarted) = (200, 10);
    let mut scenario = calm(1, hosts).with(50, 51, Fault::Kill(20));
    scenario = scenario.with(100, 110, Fault::Crash { host: restarted, disk: true });
    scenario.full_mesh_max = 8;
    scenario.end = 20_000 * MS;
    let incarnations = incarnations_after(&scenario);
    let over: Vec<usize> = (0..hosts).filter(|&host| incarnations[host] > 1).collect();
    assert_eq!(over, [restarted]);
}

/// L2, V2: each graceful leave raises the low-water mark, faster than heartbeats can show that
/// their senders have seen it. No holder loses its lease because of that.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn a_lease_is_kept_while_many_leave() {
    let (hosts, holder, leaving) = (70, 5, 6..68);
    for seed in 1..4 {
        let mut scenario = calm(seed, hosts).with(20, 400, Fault::Lease(holder, 0));
        // This eviction raises the low-water mark above all incarnations here.
        scenario = scenario.with(30, 31, Fault::Kill(hosts - 1));
        for host in leaving.clone() {
            let at = 80 + (host as u64 - 6) / 2;
            scenario = scenario.with(at, at + 1, Fault::Leave(host));
        }
        let mut run = Run::new(&scenario, false, &|_| {});
        while run.world.now < 15_000 * MS {
            run.step().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
        }
        let newest = crate::support::newest_view(&run.world);
        let gone = leaving
            .clone()
            .filter(|&host| newest.tombstones.contains(&run.world.hosts[host].id))
            .count();
        let (_, grant) = newest.leases.iter().next().expect("it is still held");
        println!("seed {seed}: view {}, token {}, {gone} on record", newest.epoch, grant.token);
        assert!(newest.epoch.get() > 60, "seed {seed}: {}", newest.epoch);
        assert_eq!(grant.token, Epoch::FIRST.next(), "seed {seed}: it was lost, and granted again");
    }
}

/// L4: the only nodes that know all others may restart together, and then know no members. To them
/// the others are unknown nodes at or below the stored low-water mark. An incarnation that has
/// survived the mark says so; otherwise both sides would stay partitioned for ever.
#[test]
fn nodes_that_restart_at_once_meet_the_others_again() {
    for seed in 1..6 {
        let mut scenario = calm(seed, 5).voters(3).with(30, 31, Fault::Kill(4));
        // These are the only seeds.
        for host in 0..3 {
            scenario = scenario.with(100, 104, Fault::Crash { host, disk: true });
        }
        let mut run = Run::new(&scenario, false, &|_| {});
        // Looking up the seeds' names gives no other addresses.
        run.world.driver.refreshes_seeds = false;
        run.finish().unwrap_or_else(|failure| panic!("seed {seed}: {}", failure.what));
        assert_eq!(run.world.hosts[3].stored, 1, "seed {seed}: it keeps its incarnation");
    }
}
