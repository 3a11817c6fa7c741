//! Each public item of `gossip::metrics`, used as programs may use it.

fn counters_fields(it: &gossip::metrics::Counters) { let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.strangers; let _: &u64 = &it.senseless; let _: &u64 = &it.members_refused; let _: &u64 = &it.conflicts; let _: &u64 = &it.syncs; let _: &u64 = &it.probes; let _: &u64 = &it.pauses; let _: &u64 = &it.paused_us; let _: &u64 = &it.overloaded_us; let _: &u64 = &it.news_dropped; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; }
fn counters_rejected(it: &gossip::metrics::Counters, reason: gossip::core::Reject) -> u64 { <gossip::metrics::Counters>::rejected(it, reason) }
fn counters_rejected_all(it: &gossip::metrics::Counters) -> u64 { <gossip::metrics::Counters>::rejected_all(it) }
fn counters_traits() where gossip::metrics::Counters: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn counters_traits_2() where for<'any> gossip::report::Counters: std::convert::From<&'any gossip::metrics::Counters> {}

fn kind_build_counter() { let _ = || -> gossip::metrics::Kind { gossip::metrics::Kind::Counter }; }
fn kind_build_gauge() { let _ = || -> gossip::metrics::Kind { gossip::metrics::Kind::Gauge }; }
fn kind_match(it: &gossip::metrics::Kind) { match it {
    gossip::metrics::Kind::Counter { .. } => {}
    gossip::metrics::Kind::Gauge { .. } => {}
} }
fn kind_traits() where gossip::metrics::Kind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn metric_fields(it: &gossip::metrics::Metric) { let _: &&'static str = &it.name; let _: &&'static str = &it.help; let _: &gossip::metrics::Kind = &it.kind; let _: &std::vec::Vec<(&'static str, std::string::String)> = &it.labels; let _: &f64 = &it.value; }
fn metric_traits() where gossip::metrics::Metric: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn metrics_iter<'it>(it: &'it gossip::metrics::Metrics) -> std::slice::Iter<'it, gossip::metrics::Metric> { <gossip::metrics::Metrics>::iter(it) }
fn metrics_traits<'a>() { fn has<'a>() where &'a gossip::metrics::Metrics: std::iter::IntoIterator<Item = &'a gossip::metrics::Metric, IntoIter = std::slice::Iter<'a, gossip::metrics::Metric>> {} has(); }
fn metrics_traits_2() where gossip::metrics::Metrics: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::iter::IntoIterator<Item = gossip::metrics::Metric, IntoIter = std::vec::IntoIter<gossip::metrics::Metric>> + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
