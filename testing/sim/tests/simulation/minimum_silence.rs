//! Minimum silence (D7): no node is evicted for a silence shorter than the lease length, whether or
//! not it has vouchers.

use gossip_sim::SECOND;
use gossip_sim::fault::{Fault, Scenario};
use gossip_sim::network::Rule;
use gossip_sim::run::Run;

/// How many nodes have been evicted at `until`, and whether anything was decided by then.
fn dead(scenario: &Scenario, until: u64) -> (usize, bool) {
    let mut run = Run::new(scenario, false, &|_| {});
    while run.world.now < until {
        run.step().unwrap_or_else(|failure| panic!("seed {}: {}", scenario.seed, failure.what));
    }
    let view = crate::support::newest_view(&run.world);
    (view.tombstones.len(), view.epoch > gossip::lease::Epoch::FIRST)
}

/// A node that neither votes nor holds a lease gets vouchers only from voters that happen to
/// observe it. So its eviction depends on its observers' opinions.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_node_is_dead_after_a_pause_shorter_than_a_lease_length() {
    let mut suspensions = 0;
    for seed in 1..=10 {
        for length in 5..=9 {
            let stopped = 5 + (seed as usize * 5 + length as usize) % 19;
            let mut scenario = Scenario::calm(seed, 24, 100).voters(5).with(
                150,
                150 + length,
                Fault::Pause(stopped),
            );
            scenario.full_mesh_max = 8;
            let (dead, decided) = dead(&scenario, 25 * SECOND);
            assert_eq!(dead, 0, "seed {seed}, n{stopped}, {length} intervals");
            suspensions += usize::from(decided);
        }
    }
    assert!(suspensions > 25, "{suspensions}: most of those that were stopped were suspended");
}

/// Observers that were cut off say that they do not hear a node until its next heartbeat arrives,
/// although all others hear it.
#[test]
#[ignore = "slow: .ci/slow runs it"]
fn no_node_is_dead_because_its_observers_were_cut_off_for_a_moment() {
    let mut suspensions = 0;
    for seed in 1..=10 {
        for length in 3..=7 {
            let away = Rule::Partition((0..20).filter(|host| host % 5 >= 3).collect());
            let mut scenario =
                Scenario::calm(seed, 20, 800).voters(5).with(50, 50 + length, Fault::Net(away));
            scenario.full_mesh_max = 8;
            let (dead, decided) = dead(&scenario, 60 * SECOND);
            assert_eq!(dead, 0, "seed {seed}, {length} intervals");
            suspensions += usize::from(decided);
        }
    }
    assert!(suspensions > 25, "{suspensions}: in most of the partitions a node was suspended");
}
