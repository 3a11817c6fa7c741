//! Each public item of `gossip::metrics`, used as programs may use it.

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
