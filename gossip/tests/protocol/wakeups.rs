//! Timers wake a quiet node for its own heartbeats, and for hardly anything else.

use std::time::Duration;

use crate::cluster::{Cluster, Perfect};
use crate::quiet::{self, NODES};
use gossip::Config;

const INTERVAL: Duration = Duration::from_millis(100);

#[test]
fn timers_ring_for_heartbeats_only() {
    let config = Config::builder("quiet").interval(INTERVAL).build().expect("valid");
    let mut cluster =
        Cluster::new(Perfect, (0..NODES).map(|index| quiet::node(index, config.clone())));
    cluster.run(300 * INTERVAL);
    let before = cluster.timeouts;
    cluster.run(600 * INTERVAL);
    let wakeups = cluster.timeouts - before;
    let own_heartbeats = 600 * u32::from(NODES);
    // Seeds are contacted only once in a few hundred intervals.
    let others = wakeups - own_heartbeats;
    assert!(others < own_heartbeats / 20, "{others} beside {own_heartbeats}");
}
