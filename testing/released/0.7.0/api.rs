//! The public items that this release added or extended, used as programs may use them.

fn send<T: Send>(it: T) -> T { it }

mod gossip {
async fn node_suspicion_level(it: &gossip::Node, member: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::SuspicionLevel>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion_level(it, member)).await }
async fn node_suspicion_levels(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::SuspicionLevel>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion_levels(it)).await }
async fn node_wait_for_suspicion(it: &gossip::Node, member: &gossip::NodeId, threshold: f64) -> std::result::Result<gossip::member::WaitOutcome, gossip::error::NodeError> { super::send(<gossip::Node>::wait_for_suspicion(it, member, threshold)).await }

fn suspicion_level_fields(it: &gossip::SuspicionLevel) { let _: &f64 = &it.value; let _: &gossip::member::LevelSource = &it.source; let _: &gossip::Incarnation = &it.incarnation; }
fn suspicion_level_traits() where gossip::SuspicionLevel: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__core {
fn node_suspicion_level(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::option::Option<gossip::SuspicionLevel> { <gossip::core::Node>::suspicion_level(it, id, now) }
fn node_suspicion_levels(it: &gossip::core::Node, now: std::time::Duration) -> std::collections::BTreeMap<gossip::NodeId, gossip::SuspicionLevel> { <gossip::core::Node>::suspicion_levels(it, now) }
}

mod gossip__error {
fn node_error_build_threshold() { let _ = |threshold: f64| -> gossip::error::NodeError { gossip::error::NodeError::Threshold { threshold } }; }
fn node_error_match(it: &gossip::error::NodeError) { match it {
    gossip::error::NodeError::Threshold { .. } => {}
    _ => {}
} }
}

mod gossip__member {
fn level_source_build_detector() { let _ = || -> gossip::member::LevelSource { gossip::member::LevelSource::Detector }; }
fn level_source_build_reports() { let _ = || -> gossip::member::LevelSource { gossip::member::LevelSource::Reports }; }
fn level_source_build_extrapolated() { let _ = || -> gossip::member::LevelSource { gossip::member::LevelSource::Extrapolated }; }
fn level_source_match(it: &gossip::member::LevelSource) { match it {
    gossip::member::LevelSource::Detector { .. } => {}
    gossip::member::LevelSource::Reports { .. } => {}
    gossip::member::LevelSource::Extrapolated { .. } => {}
    _ => {}
} }
fn level_source_traits() where gossip::member::LevelSource: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn level_source_traits_2() where gossip::report::LevelSource: std::convert::From<gossip::member::LevelSource> {}

fn wait_outcome_build_reached() { let _ = |field_0: gossip::SuspicionLevel| -> gossip::member::WaitOutcome { gossip::member::WaitOutcome::Reached(field_0) }; }
fn wait_outcome_build_left() { let _ = || -> gossip::member::WaitOutcome { gossip::member::WaitOutcome::Left }; }
fn wait_outcome_build_restarted() { let _ = |field_0: gossip::Incarnation| -> gossip::member::WaitOutcome { gossip::member::WaitOutcome::Restarted(field_0) }; }
fn wait_outcome_build_forgotten() { let _ = || -> gossip::member::WaitOutcome { gossip::member::WaitOutcome::Forgotten }; }
fn wait_outcome_build_unknown() { let _ = || -> gossip::member::WaitOutcome { gossip::member::WaitOutcome::Unknown }; }
fn wait_outcome_match(it: &gossip::member::WaitOutcome) { match it {
    gossip::member::WaitOutcome::Reached { .. } => {}
    gossip::member::WaitOutcome::Left { .. } => {}
    gossip::member::WaitOutcome::Restarted { .. } => {}
    gossip::member::WaitOutcome::Forgotten { .. } => {}
    gossip::member::WaitOutcome::Unknown { .. } => {}
    _ => {}
} }
fn wait_outcome_traits() where gossip::member::WaitOutcome: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__report {
fn level_source_build_detector() { let _ = || -> gossip::report::LevelSource { gossip::report::LevelSource::Detector }; }
fn level_source_build_reports() { let _ = || -> gossip::report::LevelSource { gossip::report::LevelSource::Reports }; }
fn level_source_build_extrapolated() { let _ = || -> gossip::report::LevelSource { gossip::report::LevelSource::Extrapolated }; }
fn level_source_build_other() { let _ = || -> gossip::report::LevelSource { gossip::report::LevelSource::Other }; }
fn level_source_match(it: &gossip::report::LevelSource) { match it {
    gossip::report::LevelSource::Detector { .. } => {}
    gossip::report::LevelSource::Reports { .. } => {}
    gossip::report::LevelSource::Extrapolated { .. } => {}
    gossip::report::LevelSource::Other { .. } => {}
    _ => {}
} }
fn level_source_traits() where gossip::report::LevelSource: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::member::LevelSource> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn level_source_traits_2<'de>() { fn has<'de>() where gossip::report::LevelSource: serde::de::Deserialize<'de> {} has(); }
}
