//! The public items that this release added or extended, used as programs may use them.

fn send<T: Send>(it: T) -> T { it }

mod gossip {
async fn node_detectors(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::core::DetectorReading>, gossip::error::Stopped> { super::send(<gossip::Node>::detectors(it)).await }
fn node_spawn_on_host(it: &gossip::Node, task: impl std::future::Future<Output = ()> + std::marker::Send + 'static) { <gossip::Node>::spawn_on_host(it, task) }
fn node_report_caught_panic(it: &gossip::Node, panic: std::boxed::Box<dyn std::any::Any + std::marker::Send>) { <gossip::Node>::report_caught_panic(it, panic) }
}

mod gossip__core {
fn node_is_overloaded(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_overloaded(it) }
fn node_detectors(it: &gossip::core::Node, now: std::time::Duration) -> std::collections::BTreeMap<gossip::NodeId, gossip::core::DetectorReading> { <gossip::core::Node>::detectors(it, now) }
fn node_retry_write(it: &mut gossip::core::Node, now: gossip::core::Now) -> bool { <gossip::core::Node>::retry_write(it, now) }
}

mod gossip__metrics {
fn counters_fields(it: &gossip::metrics::Counters) { let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.strangers; let _: &u64 = &it.senseless; let _: &u64 = &it.members_refused; let _: &u64 = &it.conflicts; let _: &u64 = &it.syncs; let _: &u64 = &it.probes; let _: &u64 = &it.pauses; let _: &u64 = &it.paused_us; let _: &u64 = &it.overloaded_us; let _: &u64 = &it.news_dropped; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; }
}

mod gossip__report {
fn counters_fields(it: &gossip::report::Counters) { let _: &u64 = &it.conflicts; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.members_refused; let _: &u64 = &it.news_dropped; let _: &u64 = &it.paused_us; let _: &u64 = &it.pauses; let _: &u64 = &it.probes; let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.rejected; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.senseless; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.strangers; let _: &u64 = &it.syncs; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; let _: &u64 = &it.overloaded_us; }
}

mod gossip__testing {
fn fault_half_open_streams() -> gossip::testing::Fault { <gossip::testing::Fault>::half_open_streams() }
fn fault_two_way_stalls() -> gossip::testing::Fault { <gossip::testing::Fault>::two_way_stalls() }
fn fault_split_streams() -> gossip::testing::Fault { <gossip::testing::Fault>::split_streams() }
fn fault_until_takeover_ms(it: gossip::testing::Fault, ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::until_takeover_ms(it, ms) }

fn moment_build_worker_check() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::WorkerCheck }; }
fn moment_match(it: &gossip::testing::Moment) { match it {
    gossip::testing::Moment::WorkerCheck { .. } => {}
    _ => {}
} }
}

mod gossip_shards {
fn shards_has_joined(it: &gossip_shards::Shards) -> bool { <gossip_shards::Shards>::has_joined(it) }
}
