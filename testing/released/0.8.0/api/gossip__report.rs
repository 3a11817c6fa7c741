//! Each public item of `gossip::report`, used as programs may use it.

fn counters_fields(it: &gossip::report::Counters) { let _: &u64 = &it.conflicts; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.members_refused; let _: &u64 = &it.news_dropped; let _: &u64 = &it.paused_us; let _: &u64 = &it.pauses; let _: &u64 = &it.probes; let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.rejected; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.senseless; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.strangers; let _: &u64 = &it.syncs; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; let _: &u64 = &it.overloaded_us; }
fn counters_traits() where for<'any> gossip::report::Counters: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::metrics::Counters> + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn counters_traits_2<'de>() where gossip::report::Counters: std::default::Default { fn has<'de>() where gossip::report::Counters: std::default::Default, gossip::report::Counters: serde::de::Deserialize<'de> {} has(); }

fn denial_reason_build_full() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::Full }; }
fn denial_reason_build_earlier_life() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::EarlierLife }; }
fn denial_reason_build_voters() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::Voters }; }
fn denial_reason_build_unchanged() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::Unchanged }; }
fn denial_reason_build_overtaken() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::Overtaken }; }
fn denial_reason_build_lapsed() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::Lapsed }; }
fn denial_reason_build_other() { let _ = || -> gossip::report::DenialReason { gossip::report::DenialReason::Other }; }
fn denial_reason_match(it: &gossip::report::DenialReason) { match it {
    gossip::report::DenialReason::Full { .. } => {}
    gossip::report::DenialReason::EarlierLife { .. } => {}
    gossip::report::DenialReason::Voters { .. } => {}
    gossip::report::DenialReason::Unchanged { .. } => {}
    gossip::report::DenialReason::Overtaken { .. } => {}
    gossip::report::DenialReason::Lapsed { .. } => {}
    gossip::report::DenialReason::Other { .. } => {}
    _ => {}
} }
fn denial_reason_traits() where gossip::report::DenialReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::lease::Denial> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn denial_reason_traits_2<'de>() { fn has<'de>() where gossip::report::DenialReason: serde::de::Deserialize<'de> {} has(); }

fn grant_fields(it: &gossip::report::Grant) { let _: &gossip::lease::LeaseName = &it.name; let _: &gossip::NodeId = &it.owner; let _: &gossip::Incarnation = &it.incarnation; let _: &gossip::lease::Epoch = &it.token; }
fn grant_traits() where gossip::report::Grant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn grant_traits_2<'de>() { fn has<'de>() where gossip::report::Grant: serde::de::Deserialize<'de> {} has(); }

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

fn instance_fields(it: &gossip::report::Instance) { let _: &gossip::NodeId = &it.node; let _: &gossip::Incarnation = &it.incarnation; let _: &gossip::lease::Epoch = &it.epoch; }
fn instance_traits() where gossip::report::Instance: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn instance_traits_2<'de>() { fn has<'de>() where gossip::report::Instance: serde::de::Deserialize<'de> {} has(); }

fn key_use_fields(it: &gossip::report::KeyUse) { let _: &std::string::String = &it.key; let _: &std::vec::Vec<gossip::NodeId> = &it.members; }
fn key_use_traits() where gossip::report::KeyUse: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn key_use_traits_2<'de>() { fn has<'de>() where gossip::report::KeyUse: serde::de::Deserialize<'de> {} has(); }

fn lease_state_build_granted() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Granted }; }
fn lease_state_build_endangered() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Endangered }; }
fn lease_state_build_safe() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Safe }; }
fn lease_state_build_expired() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Expired }; }
fn lease_state_build_lost() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Lost }; }
fn lease_state_build_released() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Released }; }
fn lease_state_build_denied() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Denied }; }
fn lease_state_build_other() { let _ = || -> gossip::report::LeaseState { gossip::report::LeaseState::Other }; }
fn lease_state_match(it: &gossip::report::LeaseState) { match it {
    gossip::report::LeaseState::Granted { .. } => {}
    gossip::report::LeaseState::Endangered { .. } => {}
    gossip::report::LeaseState::Safe { .. } => {}
    gossip::report::LeaseState::Expired { .. } => {}
    gossip::report::LeaseState::Lost { .. } => {}
    gossip::report::LeaseState::Released { .. } => {}
    gossip::report::LeaseState::Denied { .. } => {}
    gossip::report::LeaseState::Other { .. } => {}
    _ => {}
} }
fn lease_state_traits() where gossip::report::LeaseState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::lease::LeaseState> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_state_traits_2<'de>() { fn has<'de>() where gossip::report::LeaseState: serde::de::Deserialize<'de> {} has(); }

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

fn line_fields(it: &gossip::report::Line) { let _: &f64 = &it.t; let _: &gossip::report::Report = &it.report; }
fn line_new(since_start: std::time::Duration, report: gossip::report::Report) -> gossip::report::Line { <gossip::report::Line>::new(since_start, report) }
fn line_traits() where gossip::report::Line: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn line_traits_2<'de>() { fn has<'de>() where gossip::report::Line: serde::de::Deserialize<'de> {} has(); }

fn member_fields(it: &gossip::report::Member) { let _: &gossip::NodeId = &it.node; let _: &gossip::Incarnation = &it.incarnation; let _: &std::net::SocketAddr = &it.addr; let _: &gossip::report::Status = &it.status; let _: &std::option::Option<gossip::report::Opinion> = &it.opinion; let _: &usize = &it.accusers; let _: &gossip::report::Verdict = &it.verdict; let _: &std::collections::BTreeMap<std::string::String, std::string::String> = &it.metadata; }
fn member_traits() where for<'any> gossip::report::Member: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::Member> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_traits_2<'de>() { fn has<'de>() where gossip::report::Member: serde::de::Deserialize<'de> {} has(); }

fn member_clock_fields(it: &gossip::report::MemberClock) { let _: &gossip::NodeId = &it.node; let _: &[f64; 2] = &it.ahead; let _: &std::option::Option<[f64; 2]> = &it.off; let _: &f64 = &it.age; }
fn member_clock_traits() where for<'any> gossip::report::MemberClock: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::clock::MemberClock> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_clock_traits_2<'de>() { fn has<'de>() where gossip::report::MemberClock: serde::de::Deserialize<'de> {} has(); }

fn metadata_change_fields(it: &gossip::report::MetadataChange) { let _: &std::string::String = &it.key; let _: &std::option::Option<std::string::String> = &it.before; let _: &std::option::Option<std::string::String> = &it.after; }
fn metadata_change_traits() where for<'any> gossip::report::MetadataChange: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::member::MetadataChange> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_change_traits_2<'de>() { fn has<'de>() where gossip::report::MetadataChange: serde::de::Deserialize<'de> {} has(); }

fn opinion_build_trust() { let _ = || -> gossip::report::Opinion { gossip::report::Opinion::Trust }; }
fn opinion_build_suspect() { let _ = || -> gossip::report::Opinion { gossip::report::Opinion::Suspect }; }
fn opinion_build_unsure() { let _ = || -> gossip::report::Opinion { gossip::report::Opinion::Unsure }; }
fn opinion_build_other() { let _ = || -> gossip::report::Opinion { gossip::report::Opinion::Other }; }
fn opinion_match(it: &gossip::report::Opinion) { match it {
    gossip::report::Opinion::Trust { .. } => {}
    gossip::report::Opinion::Suspect { .. } => {}
    gossip::report::Opinion::Unsure { .. } => {}
    gossip::report::Opinion::Other { .. } => {}
    _ => {}
} }
fn opinion_traits() where gossip::report::Opinion: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Opinion> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn opinion_traits_2<'de>() { fn has<'de>() where gossip::report::Opinion: serde::de::Deserialize<'de> {} has(); }

fn quorum_status_build_unvoted() { let _ = || -> gossip::report::QuorumStatus { gossip::report::QuorumStatus::Unvoted }; }
fn quorum_status_build_in_quorum() { let _ = || -> gossip::report::QuorumStatus { gossip::report::QuorumStatus::InQuorum }; }
fn quorum_status_build_isolated() { let _ = || -> gossip::report::QuorumStatus { gossip::report::QuorumStatus::Isolated }; }
fn quorum_status_build_evicted() { let _ = || -> gossip::report::QuorumStatus { gossip::report::QuorumStatus::Evicted }; }
fn quorum_status_build_other() { let _ = || -> gossip::report::QuorumStatus { gossip::report::QuorumStatus::Other }; }
fn quorum_status_match(it: &gossip::report::QuorumStatus) { match it {
    gossip::report::QuorumStatus::Unvoted { .. } => {}
    gossip::report::QuorumStatus::InQuorum { .. } => {}
    gossip::report::QuorumStatus::Isolated { .. } => {}
    gossip::report::QuorumStatus::Evicted { .. } => {}
    gossip::report::QuorumStatus::Other { .. } => {}
    _ => {}
} }
fn quorum_status_traits() where gossip::report::QuorumStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::voters::QuorumStatus> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn quorum_status_traits_2<'de>() { fn has<'de>() where gossip::report::QuorumStatus: serde::de::Deserialize<'de> {} has(); }

fn refusal_reason_build_incarnation() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::Incarnation }; }
fn refusal_reason_build_name_conflict() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::NameConflict }; }
fn refusal_reason_build_rewound() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::Rewound }; }
fn refusal_reason_build_below_floor() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::BelowFloor }; }
fn refusal_reason_build_full() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::Full }; }
fn refusal_reason_build_other_cluster() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::OtherCluster }; }
fn refusal_reason_build_other() { let _ = || -> gossip::report::RefusalReason { gossip::report::RefusalReason::Other }; }
fn refusal_reason_match(it: &gossip::report::RefusalReason) { match it {
    gossip::report::RefusalReason::Incarnation { .. } => {}
    gossip::report::RefusalReason::NameConflict { .. } => {}
    gossip::report::RefusalReason::Rewound { .. } => {}
    gossip::report::RefusalReason::BelowFloor { .. } => {}
    gossip::report::RefusalReason::Full { .. } => {}
    gossip::report::RefusalReason::OtherCluster { .. } => {}
    gossip::report::RefusalReason::Other { .. } => {}
    _ => {}
} }
fn refusal_reason_traits() where gossip::report::RefusalReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn refusal_reason_traits_2<'de>() { fn has<'de>() where gossip::report::RefusalReason: serde::de::Deserialize<'de> {} has(); }

fn report_build_view() { let _ = |field_0: gossip::report::View| -> gossip::report::Report { gossip::report::Report::View(field_0) }; }
fn report_build_history_abandoned() { let _ = |field_0: gossip::report::View| -> gossip::report::Report { gossip::report::Report::HistoryAbandoned(field_0) }; }
fn report_build_clocks_agree() { let _ = || -> gossip::report::Report { gossip::report::Report::ClocksAgree {  } }; }
fn report_build_counters() { let _ = |field_0: gossip::report::Counters| -> gossip::report::Report { gossip::report::Report::Counters(field_0) }; }
fn report_build_unknown() { let _ = || -> gossip::report::Report { gossip::report::Report::Unknown }; }
fn report_match(it: &gossip::report::Report) { match it {
    gossip::report::Report::Started { node: field_node, incarnation: field_incarnation, addr: field_addr, pid: field_pid, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &std::net::SocketAddr = field_addr; let _: &u32 = field_pid; }
    gossip::report::Report::Ready { node: field_node, members: field_members, .. } => { let _: &gossip::NodeId = field_node; let _: &usize = field_members; }
    gossip::report::Report::Joined { node: field_node, incarnation: field_incarnation, addr: field_addr, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &std::net::SocketAddr = field_addr; }
    gossip::report::Report::Left { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Unreachable { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Reachable { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Forgotten { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Unobserved { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Suspected { node: field_node, incarnation: field_incarnation, phi: field_phi, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &f64 = field_phi; }
    gossip::report::Report::Trusted { node: field_node, incarnation: field_incarnation, phi: field_phi, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &f64 = field_phi; }
    gossip::report::Report::Unsure { node: field_node, incarnation: field_incarnation, phi: field_phi, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &f64 = field_phi; }
    gossip::report::Report::SuspicionReason { observer: field_observer, node: field_node, incarnation: field_incarnation, reason: field_reason, .. } => { let _: &gossip::NodeId = field_observer; let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &gossip::report::SuspicionReason = field_reason; }
    gossip::report::Report::Opinion { observer: field_observer, node: field_node, incarnation: field_incarnation, opinion: field_opinion, phi: field_phi, .. } => { let _: &gossip::NodeId = field_observer; let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &gossip::report::Opinion = field_opinion; let _: &f64 = field_phi; }
    gossip::report::Report::Metadata { node: field_node, status: field_status, metadata: field_metadata, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::report::Status = field_status; let _: &std::collections::BTreeMap<std::string::String, std::string::String> = field_metadata; }
    gossip::report::Report::MetadataChanged { node: field_node, changes: field_changes, .. } => { let _: &gossip::NodeId = field_node; let _: &std::vec::Vec<gossip::report::MetadataChange> = field_changes; }
    gossip::report::Report::Told { node: field_node, topic: field_topic, body: field_body, .. } => { let _: &gossip::NodeId = field_node; let _: &std::string::String = field_topic; let _: &std::string::String = field_body; }
    gossip::report::Report::Moved { node: field_node, addr: field_addr, .. } => { let _: &gossip::NodeId = field_node; let _: &std::net::SocketAddr = field_addr; }
    gossip::report::Report::Paused { node: field_node, seconds: field_seconds, .. } => { let _: &gossip::NodeId = field_node; let _: &f64 = field_seconds; }
    gossip::report::Report::SeedsSilent { rounds: field_rounds, .. } => { let _: &u32 = field_rounds; }
    gossip::report::Report::SeedOfOtherCluster { addr: field_addr, .. } => { let _: &std::net::SocketAddr = field_addr; }
    gossip::report::Report::Refused { by: field_by, reason: field_reason, highest: field_highest, .. } => { let _: &std::net::SocketAddr = field_by; let _: &gossip::report::RefusalReason = field_reason; let _: &std::option::Option<gossip::Incarnation> = field_highest; }
    gossip::report::Report::Conflict { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Superseded { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Verdict { node: field_node, incarnation: field_incarnation, verdict: field_verdict, epoch: field_epoch, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &gossip::report::Verdict = field_verdict; let _: &std::option::Option<gossip::lease::Epoch> = field_epoch; }
    gossip::report::Report::View { .. } => {}
    gossip::report::Report::Standing { node: field_node, standing: field_standing, epoch: field_epoch, storage: field_storage, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::report::QuorumStatus = field_standing; let _: &std::option::Option<gossip::lease::Epoch> = field_epoch; let _: &std::option::Option<gossip::report::Storage> = field_storage; }
    gossip::report::Report::Lease { name: field_name, token: field_token, state: field_state, remaining: field_remaining, reason: field_reason, .. } => { let _: &gossip::lease::LeaseName = field_name; let _: &std::option::Option<gossip::lease::Epoch> = field_token; let _: &gossip::report::LeaseState = field_state; let _: &std::option::Option<f64> = field_remaining; let _: &std::option::Option<gossip::report::DenialReason> = field_reason; }
    gossip::report::Report::FoundersMissing { names: field_names, message: field_message, .. } => { let _: &std::vec::Vec<gossip::NodeId> = field_names; let _: &std::string::String = field_message; }
    gossip::report::Report::Votes { voters: field_voters, may_fail: field_may_fail, lost: field_lost, message: field_message, .. } => { let _: &std::vec::Vec<gossip::report::Voter> = field_voters; let _: &std::option::Option<usize> = field_may_fail; let _: &bool = field_lost; let _: &std::string::String = field_message; }
    gossip::report::Report::HistoryAbandoned { .. } => {}
    gossip::report::Report::HistoryAwaited { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::DuplicateCluster { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::StoreFailed { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::StoreRecovered { .. } => {  }
    gossip::report::Report::TakeoverPending { node: field_node, wait: field_wait, record_lost: field_record_lost, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &std::option::Option<f64> = field_wait; let _: &bool = field_record_lost; let _: &std::string::String = field_message; }
    gossip::report::Report::TakeoverCancelled { node: field_node, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &std::string::String = field_message; }
    gossip::report::Report::TakenOver { epoch: field_epoch, .. } => { let _: &gossip::lease::Epoch = field_epoch; }
    gossip::report::Report::VoteNotHandedOver { has_store: field_has_store, message: field_message, .. } => { let _: &bool = field_has_store; let _: &std::string::String = field_message; }
    gossip::report::Report::StateNotHandedOver { version: field_version, message: field_message, .. } => { let _: &u64 = field_version; let _: &std::string::String = field_message; }
    gossip::report::Report::Outdated { node: field_node, reads: field_reads, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &u8 = field_reads; let _: &std::string::String = field_message; }
    gossip::report::Report::Level { level: field_level, next: field_next, behind: field_behind, .. } => { let _: &u8 = field_level; let _: &std::option::Option<u8> = field_next; let _: &std::vec::Vec<gossip::NodeId> = field_behind; }
    gossip::report::Report::VotersAwaited { names: field_names, message: field_message, .. } => { let _: &std::vec::Vec<gossip::NodeId> = field_names; let _: &std::string::String = field_message; }
    gossip::report::Report::FoundersDiffer { by: field_by, theirs: field_theirs, ours: field_ours, their_lease: field_their_lease, our_lease: field_our_lease, message: field_message, .. } => { let _: &std::string::String = field_by; let _: &std::vec::Vec<gossip::NodeId> = field_theirs; let _: &std::vec::Vec<gossip::NodeId> = field_ours; let _: &std::option::Option<f64> = field_their_lease; let _: &f64 = field_our_lease; let _: &std::string::String = field_message; }
    gossip::report::Report::LeaseLengthUnfit { length: field_length, message: field_message, .. } => { let _: &f64 = field_length; let _: &std::string::String = field_message; }
    gossip::report::Report::ClockOff { node: field_node, ahead: field_ahead, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &[f64; 2] = field_ahead; let _: &std::string::String = field_message; }
    gossip::report::Report::ClockGood { node: field_node, .. } => { let _: &gossip::NodeId = field_node; }
    gossip::report::Report::ClockStepped { node: field_node, by: field_by, .. } => { let _: &gossip::NodeId = field_node; let _: &f64 = field_by; }
    gossip::report::Report::ClockDrifts { rate: field_rate, message: field_message, .. } => { let _: &f64 = field_rate; let _: &std::string::String = field_message; }
    gossip::report::Report::ClocksDisagree { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::ClocksAgree { .. } => {}
    gossip::report::Report::RequestDenied { reason: field_reason, .. } => { let _: &gossip::report::DenialReason = field_reason; }
    gossip::report::Report::StorageFailed { node: field_node, .. } => { let _: &gossip::NodeId = field_node; }
    gossip::report::Report::Lagged { lost: field_lost, .. } => { let _: &u64 = field_lost; }
    gossip::report::Report::Members { members: field_members, .. } => { let _: &std::vec::Vec<gossip::report::Member> = field_members; }
    gossip::report::Report::Suspicions { suspicions: field_suspicions, .. } => { let _: &std::vec::Vec<gossip::report::Suspicion> = field_suspicions; }
    gossip::report::Report::KeyUnknown { from: field_from, key: field_key, message: field_message, .. } => { let _: &std::net::SocketAddr = field_from; let _: &std::string::String = field_key; let _: &std::string::String = field_message; }
    gossip::report::Report::Keys { keys: field_keys, unheard: field_unheard, problem: field_problem, .. } => { let _: &std::vec::Vec<gossip::report::KeyUse> = field_keys; let _: &std::vec::Vec<gossip::NodeId> = field_unheard; let _: &std::option::Option<std::string::String> = field_problem; }
    gossip::report::Report::Clocks { time: field_time, ahead: field_ahead, members: field_members, .. } => { let _: &std::option::Option<[f64; 2]> = field_time; let _: &std::option::Option<[f64; 2]> = field_ahead; let _: &std::vec::Vec<gossip::report::MemberClock> = field_members; }
    gossip::report::Report::Counters { .. } => {}
    gossip::report::Report::Fault { fault: field_fault, .. } => { let _: &std::string::String = field_fault; }
    gossip::report::Report::Help { commands: field_commands, .. } => { let _: &std::vec::Vec<std::string::String> = field_commands; }
    gossip::report::Report::Error { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::Stopped { node: field_node, reason: field_reason, .. } => { let _: &gossip::NodeId = field_node; let _: &std::string::String = field_reason; }
    gossip::report::Report::Unknown { .. } => {}
    _ => {}
} }
fn report_of(own: &gossip::NodeId, event: &gossip::Event, advise: impl std::ops::FnOnce(&gossip::Event) -> std::string::String) -> std::option::Option<gossip::report::Report> { <gossip::report::Report>::of(own, event, advise) }
fn report_started(own: &gossip::NodeId, incarnation: gossip::Incarnation, addr: std::net::SocketAddr, pid: u32) -> gossip::report::Report { <gossip::report::Report>::started(own, incarnation, addr, pid) }
fn report_ready(own: &gossip::NodeId, members: usize) -> gossip::report::Report { <gossip::report::Report>::ready(own, members) }
fn report_metadata(member: &gossip::Member) -> gossip::report::Report { <gossip::report::Report>::metadata(member) }
fn report_lagged(lost: u64) -> gossip::report::Report { <gossip::report::Report>::lagged(lost) }
fn report_stopped(own: &gossip::NodeId, reason: &gossip::error::StopReason) -> gossip::report::Report { <gossip::report::Report>::stopped(own, reason) }
fn report_members(members: &[gossip::Member]) -> gossip::report::Report { <gossip::report::Report>::members(members) }
fn report_suspicions(matrix: &[gossip::member::HeldOpinion]) -> gossip::report::Report { <gossip::report::Report>::suspicions(matrix) }
fn report_keys(in_use: &gossip::crypto::KeysInUse) -> gossip::report::Report { <gossip::report::Report>::keys(in_use) }
fn report_clocks(clock: &gossip::clock::Clock, members: &[gossip::clock::MemberClock]) -> gossip::report::Report { <gossip::report::Report>::clocks(clock, members) }
fn report_counters(counters: &gossip::metrics::Counters) -> gossip::report::Report { <gossip::report::Report>::counters(counters) }
fn report_view(view: &gossip::voters::View) -> gossip::report::Report { <gossip::report::Report>::view(view) }
fn report_level(level: &gossip::voters::ClusterVersion) -> gossip::report::Report { <gossip::report::Report>::level(level) }
fn report_votes(votes: &gossip::voters::VoterHealth) -> gossip::report::Report { <gossip::report::Report>::votes(votes) }
fn report_standing(own: &gossip::NodeId, standing: gossip::voters::QuorumStatus, epoch: std::option::Option<gossip::lease::Epoch>, storage: gossip::voters::StorageState) -> gossip::report::Report { <gossip::report::Report>::standing(own, standing, epoch, storage) }
fn report_fault(fault: impl std::convert::Into<std::string::String>) -> gossip::report::Report { <gossip::report::Report>::fault(fault) }
fn report_help(commands: &[&str]) -> gossip::report::Report { <gossip::report::Report>::help(commands) }
fn report_error(message: impl std::convert::Into<std::string::String>) -> gossip::report::Report { <gossip::report::Report>::error(message) }
fn report_traits() where gossip::report::Report: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn report_traits_2<'de>() { fn has<'de>() where gossip::report::Report: serde::de::Deserialize<'de> {} has(); }

fn status_build_running() { let _ = || -> gossip::report::Status { gossip::report::Status::Running }; }
fn status_build_pausing() { let _ = || -> gossip::report::Status { gossip::report::Status::Pausing }; }
fn status_build_left() { let _ = || -> gossip::report::Status { gossip::report::Status::Left }; }
fn status_build_other() { let _ = || -> gossip::report::Status { gossip::report::Status::Other }; }
fn status_match(it: &gossip::report::Status) { match it {
    gossip::report::Status::Running { .. } => {}
    gossip::report::Status::Pausing { .. } => {}
    gossip::report::Status::Left { .. } => {}
    gossip::report::Status::Other { .. } => {}
    _ => {}
} }
fn status_traits() where gossip::report::Status: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Status> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn status_traits_2<'de>() { fn has<'de>() where gossip::report::Status: serde::de::Deserialize<'de> {} has(); }

fn storage_build_good() { let _ = || -> gossip::report::Storage { gossip::report::Storage::Good }; }
fn storage_build_failed() { let _ = || -> gossip::report::Storage { gossip::report::Storage::Failed }; }
fn storage_build_none() { let _ = || -> gossip::report::Storage { gossip::report::Storage::None }; }
fn storage_build_other() { let _ = || -> gossip::report::Storage { gossip::report::Storage::Other }; }
fn storage_match(it: &gossip::report::Storage) { match it {
    gossip::report::Storage::Good { .. } => {}
    gossip::report::Storage::Failed { .. } => {}
    gossip::report::Storage::None { .. } => {}
    gossip::report::Storage::Other { .. } => {}
    _ => {}
} }
fn storage_traits() where gossip::report::Storage: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::voters::StorageState> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn storage_traits_2<'de>() { fn has<'de>() where gossip::report::Storage: serde::de::Deserialize<'de> {} has(); }

fn suspicion_fields(it: &gossip::report::Suspicion) { let _: &gossip::NodeId = &it.observer; let _: &gossip::NodeId = &it.node; let _: &gossip::report::Opinion = &it.opinion; let _: &f64 = &it.phi; }
fn suspicion_traits() where for<'any> gossip::report::Suspicion: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::member::HeldOpinion> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspicion_traits_2<'de>() { fn has<'de>() where gossip::report::Suspicion: serde::de::Deserialize<'de> {} has(); }

fn suspicion_reason_build_silence() { let _ = || -> gossip::report::SuspicionReason { gossip::report::SuspicionReason::Silence }; }
fn suspicion_reason_build_refused() { let _ = || -> gossip::report::SuspicionReason { gossip::report::SuspicionReason::Refused }; }
fn suspicion_reason_build_exited() { let _ = || -> gossip::report::SuspicionReason { gossip::report::SuspicionReason::Exited }; }
fn suspicion_reason_build_other() { let _ = || -> gossip::report::SuspicionReason { gossip::report::SuspicionReason::Other }; }
fn suspicion_reason_match(it: &gossip::report::SuspicionReason) { match it {
    gossip::report::SuspicionReason::Silence { .. } => {}
    gossip::report::SuspicionReason::Refused { .. } => {}
    gossip::report::SuspicionReason::Exited { .. } => {}
    gossip::report::SuspicionReason::Other { .. } => {}
    _ => {}
} }
fn suspicion_reason_traits() where gossip::report::SuspicionReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::member::SuspicionReason> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspicion_reason_traits_2<'de>() { fn has<'de>() where gossip::report::SuspicionReason: serde::de::Deserialize<'de> {} has(); }

fn verdict_build_alive() { let _ = || -> gossip::report::Verdict { gossip::report::Verdict::Alive }; }
fn verdict_build_suspended() { let _ = || -> gossip::report::Verdict { gossip::report::Verdict::Suspended }; }
fn verdict_build_dead() { let _ = || -> gossip::report::Verdict { gossip::report::Verdict::Dead }; }
fn verdict_build_left() { let _ = || -> gossip::report::Verdict { gossip::report::Verdict::Left }; }
fn verdict_build_undecided() { let _ = || -> gossip::report::Verdict { gossip::report::Verdict::Undecided }; }
fn verdict_build_other() { let _ = || -> gossip::report::Verdict { gossip::report::Verdict::Other }; }
fn verdict_match(it: &gossip::report::Verdict) { match it {
    gossip::report::Verdict::Alive { .. } => {}
    gossip::report::Verdict::Suspended { .. } => {}
    gossip::report::Verdict::Dead { .. } => {}
    gossip::report::Verdict::Left { .. } => {}
    gossip::report::Verdict::Undecided { .. } => {}
    gossip::report::Verdict::Other { .. } => {}
    _ => {}
} }
fn verdict_traits() where gossip::report::Verdict: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Verdict> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn verdict_traits_2<'de>() { fn has<'de>() where gossip::report::Verdict: serde::de::Deserialize<'de> {} has(); }

fn view_fields(it: &gossip::report::View) { let _: &gossip::lease::Epoch = &it.epoch; let _: &gossip::lease::ClusterId = &it.genesis; let _: &std::vec::Vec<gossip::NodeId> = &it.voters; let _: &std::option::Option<std::vec::Vec<gossip::NodeId>> = &it.next; let _: &f64 = &it.lease; let _: &u8 = &it.level; let _: &std::vec::Vec<gossip::report::Instance> = &it.suspended; let _: &std::vec::Vec<gossip::report::Instance> = &it.dead; let _: &std::vec::Vec<gossip::report::Instance> = &it.left; let _: &std::vec::Vec<gossip::report::Grant> = &it.leases; }
fn view_traits() where for<'any> gossip::report::View: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::voters::View> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn view_traits_2<'de>() { fn has<'de>() where gossip::report::View: serde::de::Deserialize<'de> {} has(); }

fn voter_fields(it: &gossip::report::Voter) { let _: &gossip::NodeId = &it.node; let _: &gossip::report::VoterCondition = &it.condition; }
fn voter_traits() where gossip::report::Voter: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voter_traits_2<'de>() { fn has<'de>() where gossip::report::Voter: serde::de::Deserialize<'de> {} has(); }

fn voter_condition_build_well() { let _ = || -> gossip::report::VoterCondition { gossip::report::VoterCondition::Well }; }
fn voter_condition_build_silent() { let _ = || -> gossip::report::VoterCondition { gossip::report::VoterCondition::Silent }; }
fn voter_condition_build_disk_lost() { let _ = || -> gossip::report::VoterCondition { gossip::report::VoterCondition::DiskLost }; }
fn voter_condition_build_disk_failed() { let _ = || -> gossip::report::VoterCondition { gossip::report::VoterCondition::DiskFailed }; }
fn voter_condition_build_other() { let _ = || -> gossip::report::VoterCondition { gossip::report::VoterCondition::Other }; }
fn voter_condition_match(it: &gossip::report::VoterCondition) { match it {
    gossip::report::VoterCondition::Well { .. } => {}
    gossip::report::VoterCondition::Silent { .. } => {}
    gossip::report::VoterCondition::DiskLost { .. } => {}
    gossip::report::VoterCondition::DiskFailed { .. } => {}
    gossip::report::VoterCondition::Other { .. } => {}
    _ => {}
} }
fn voter_condition_traits() where gossip::report::VoterCondition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::voters::VoterCondition> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voter_condition_traits_2<'de>() { fn has<'de>() where gossip::report::VoterCondition: serde::de::Deserialize<'de> {} has(); }
