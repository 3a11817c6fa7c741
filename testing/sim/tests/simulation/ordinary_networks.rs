//! Networks with loss and delay, but with room for all traffic. The rules that end an overload must
//! not slow them down. `simulate networks` is the long form.

use std::time::Duration;

use gossip_sim::ordinary::OrdinaryNetwork;
use gossip_sim::scenarios::lossy_pools::{
    changes_by_flapping, changes_in_partial_partition, drain_time,
};
use gossip_sim::scenarios::ordinary::Case;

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

/// The nodes are overloaded, and other updates wait for many seconds.
#[test]
fn a_drain_overtakes_other_updates() {
    assert!(drain_time(0.4, 1) <= Duration::from_secs(2));
}
