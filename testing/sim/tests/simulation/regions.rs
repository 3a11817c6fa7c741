//! A cluster in three distant regions, with one voter in each and default settings.

use gossip_sim::scenarios::regions::{FAILOVER_MAX_MS, failover_ms};

/// Without region 0, the two remaining voters are 230 ms apart, which is more than the default
/// ballot timeout.
#[test]
fn the_lease_passes_on_when_the_holder_s_region_is_lost() {
    for region in 0..3 {
        let took = Vec::from_iter((0..3).map(|seed| failover_ms(seed, region)));
        assert!(took.iter().all(|&ms| ms <= FAILOVER_MAX_MS), "region {region}: {took:?} ms");
    }
}
