//! The public items that this release added or extended, used as programs may use them.

fn send<T: Send>(it: T) -> T { it }

mod gossip {
fn event_build_clock_drifts() { let _ = |ppm: i64| -> gossip::Event { gossip::Event::ClockDrifts { ppm } }; }
fn event_match(it: &gossip::Event) { match it {
    gossip::Event::ClockDrifts { .. } => {}
    _ => {}
} }

async fn node_member_health(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::member::Health>, gossip::error::Stopped> { super::send(<gossip::Node>::member_health(it)).await }
}

mod gossip__core {
fn node_member_health(it: &gossip::core::Node) -> std::collections::BTreeMap<gossip::NodeId, gossip::member::Health> { <gossip::core::Node>::member_health(it) }
}

mod gossip__member {
fn health_build_healthy() { let _ = || -> gossip::member::Health { gossip::member::Health::Healthy }; }
fn health_build_unknown() { let _ = || -> gossip::member::Health { gossip::member::Health::Unknown }; }
fn health_build_pausing() { let _ = || -> gossip::member::Health { gossip::member::Health::Pausing }; }
fn health_build_partially_connected() { let _ = || -> gossip::member::Health { gossip::member::Health::PartiallyConnected }; }
fn health_build_unconfirmed() { let _ = || -> gossip::member::Health { gossip::member::Health::Unconfirmed }; }
fn health_build_accused() { let _ = || -> gossip::member::Health { gossip::member::Health::Accused }; }
fn health_build_suspected() { let _ = || -> gossip::member::Health { gossip::member::Health::Suspected }; }
fn health_build_suspended() { let _ = || -> gossip::member::Health { gossip::member::Health::Suspended }; }
fn health_build_partitioned() { let _ = || -> gossip::member::Health { gossip::member::Health::Partitioned }; }
fn health_build_unreachable() { let _ = || -> gossip::member::Health { gossip::member::Health::Unreachable }; }
fn health_match(it: &gossip::member::Health) { match it {
    gossip::member::Health::Healthy { .. } => {}
    gossip::member::Health::Unknown { .. } => {}
    gossip::member::Health::Pausing { .. } => {}
    gossip::member::Health::PartiallyConnected { .. } => {}
    gossip::member::Health::Unconfirmed { .. } => {}
    gossip::member::Health::Accused { .. } => {}
    gossip::member::Health::Suspected { .. } => {}
    gossip::member::Health::Suspended { .. } => {}
    gossip::member::Health::Partitioned { .. } => {}
    gossip::member::Health::Unreachable { .. } => {}
    _ => {}
} }
fn health_traits() where gossip::member::Health: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn health_traits_2() where gossip::report::Health: std::convert::From<gossip::member::Health> {}
}

mod gossip__report {
fn health_build_healthy() { let _ = || -> gossip::report::Health { gossip::report::Health::Healthy }; }
fn health_build_unknown() { let _ = || -> gossip::report::Health { gossip::report::Health::Unknown }; }
fn health_build_pausing() { let _ = || -> gossip::report::Health { gossip::report::Health::Pausing }; }
fn health_build_partially_connected() { let _ = || -> gossip::report::Health { gossip::report::Health::PartiallyConnected }; }
fn health_build_unconfirmed() { let _ = || -> gossip::report::Health { gossip::report::Health::Unconfirmed }; }
fn health_build_accused() { let _ = || -> gossip::report::Health { gossip::report::Health::Accused }; }
fn health_build_suspected() { let _ = || -> gossip::report::Health { gossip::report::Health::Suspected }; }
fn health_build_suspended() { let _ = || -> gossip::report::Health { gossip::report::Health::Suspended }; }
fn health_build_partitioned() { let _ = || -> gossip::report::Health { gossip::report::Health::Partitioned }; }
fn health_build_unreachable() { let _ = || -> gossip::report::Health { gossip::report::Health::Unreachable }; }
fn health_build_other() { let _ = || -> gossip::report::Health { gossip::report::Health::Other }; }
fn health_match(it: &gossip::report::Health) { match it {
    gossip::report::Health::Healthy { .. } => {}
    gossip::report::Health::Unknown { .. } => {}
    gossip::report::Health::Pausing { .. } => {}
    gossip::report::Health::PartiallyConnected { .. } => {}
    gossip::report::Health::Unconfirmed { .. } => {}
    gossip::report::Health::Accused { .. } => {}
    gossip::report::Health::Suspected { .. } => {}
    gossip::report::Health::Suspended { .. } => {}
    gossip::report::Health::Partitioned { .. } => {}
    gossip::report::Health::Unreachable { .. } => {}
    gossip::report::Health::Other { .. } => {}
    _ => {}
} }
fn health_traits() where gossip::report::Health: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::member::Health> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn health_traits_2<'de>() { fn has<'de>() where gossip::report::Health: serde::de::Deserialize<'de> {} has(); }

fn report_match(it: &gossip::report::Report) { match it {
    gossip::report::Report::ClockDrifts { rate: field_rate, message: field_message, .. } => { let _: &f64 = field_rate; let _: &std::string::String = field_message; }
    _ => {}
} }
}

mod phi_detector {
const fn config_recommended(interval: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::recommended(interval) }
}
