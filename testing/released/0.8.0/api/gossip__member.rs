//! Each public item of `gossip::member`, used as programs may use it.

fn boot_id_build() { let _ = |field_0: [u8; 16]| -> gossip::member::BootId { gossip::member::BootId(field_0) }; }
fn boot_id_traits() where gossip::member::BootId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn boot_id_traits_2<'de>() { fn has<'de>() where gossip::member::BootId: serde::de::Deserialize<'de> {} has(); }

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

fn held_opinion_build() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, opinion: gossip::Opinion, phi: f64| -> gossip::member::HeldOpinion { gossip::member::HeldOpinion { observer, target, opinion, phi } }; }
fn held_opinion_traits() where gossip::member::HeldOpinion: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn held_opinion_traits_2() where for<'any> gossip::report::Suspicion: std::convert::From<&'any gossip::member::HeldOpinion> {}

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

fn link_build() { let _ = |rtt: std::option::Option<std::time::Duration>, ack_lag: u16| -> gossip::member::Link { gossip::member::Link { rtt, ack_lag } }; }
fn link_traits() where gossip::member::Link: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn metadata_change_fields(it: &gossip::member::MetadataChange) { let _: &std::boxed::Box<str> = &it.key; let _: &std::option::Option<std::boxed::Box<str>> = &it.before; let _: &std::option::Option<std::boxed::Box<str>> = &it.after; }
fn metadata_change_traits() where gossip::member::MetadataChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_change_traits_2() where for<'any> gossip::report::MetadataChange: std::convert::From<&'any gossip::member::MetadataChange> {}

fn pause_clamped(length: std::time::Duration) -> gossip::member::Pause { <gossip::member::Pause>::clamped(length) }
fn pause_get(it: gossip::member::Pause) -> std::time::Duration { <gossip::member::Pause>::get(it) }
fn pause_traits() where gossip::member::Pause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn pause_traits_2<'de>() { fn has<'de>() where gossip::member::Pause: serde::de::Deserialize<'de> {} has(); }
fn pause_traits_3() where u32: std::convert::From<gossip::member::Pause> {}

use gossip::member::Refusal as _;

fn storage_id_build() { let _ = |field_0: [u8; 16]| -> gossip::member::StorageId { gossip::member::StorageId(field_0) }; }
fn storage_id_traits() where gossip::member::StorageId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn storage_id_traits_2<'de>() { fn has<'de>() where gossip::member::StorageId: serde::de::Deserialize<'de> {} has(); }

fn suspicion_reason_build_silence() { let _ = || -> gossip::member::SuspicionReason { gossip::member::SuspicionReason::Silence }; }
fn suspicion_reason_build_refused() { let _ = || -> gossip::member::SuspicionReason { gossip::member::SuspicionReason::Refused }; }
fn suspicion_reason_build_exited() { let _ = || -> gossip::member::SuspicionReason { gossip::member::SuspicionReason::Exited }; }
fn suspicion_reason_match(it: &gossip::member::SuspicionReason) { match it {
    gossip::member::SuspicionReason::Silence { .. } => {}
    gossip::member::SuspicionReason::Refused { .. } => {}
    gossip::member::SuspicionReason::Exited { .. } => {}
    _ => {}
} }
fn suspicion_reason_traits() where gossip::member::SuspicionReason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspicion_reason_traits_2() where gossip::report::SuspicionReason: std::convert::From<gossip::member::SuspicionReason> {}

fn version_first() -> gossip::member::Version { const { <gossip::member::Version>::FIRST } }
fn version_max() -> gossip::member::Version { const { <gossip::member::Version>::MAX } }
fn version_new(value: u64) -> std::result::Result<gossip::member::Version, gossip::error::IdError> { <gossip::member::Version>::new(value) }
const fn version_get(it: gossip::member::Version) -> u64 { <gossip::member::Version>::get(it) }
fn version_next(it: gossip::member::Version) -> gossip::member::Version { <gossip::member::Version>::next(it) }
fn version_traits() where gossip::member::Version: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = gossip::error::IdError> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn version_traits_2<'de>() { fn has<'de>() where gossip::member::Version: serde::de::Deserialize<'de> {} has(); }
fn version_traits_3() where u64: std::convert::From<gossip::member::Version> {}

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
