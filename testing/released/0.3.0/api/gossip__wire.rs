//! Each public item of `gossip::wire`, used as programs may use it.

use gossip::core::register::Ballot as _;

fn batch_fields(it: &gossip::wire::Batch) { let _: &std::vec::Vec<gossip::wire::Message> = &it.messages; }
fn batch_traits() where gossip::wire::Batch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn caller_build() { let _ = |joined: bool, addressee: std::option::Option<gossip::wire::Key>| -> gossip::wire::Caller { gossip::wire::Caller { joined, addressee } }; }
fn caller_traits() where gossip::wire::Caller: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn encoder_new<'a>(config: &'a gossip::Config, buf: &'a mut [u8; 1200], from: gossip::InstanceId, to: gossip::wire::Tag, head: &gossip::wire::Head) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::new(config, buf, from, to, head) }

use gossip::core::quorum::Envelope as _;
fn envelope_build() { let _ = |genesis: gossip::ClusterId, from: gossip::StorageId, message: gossip::wire::Message| -> gossip::wire::Envelope { gossip::wire::Envelope { genesis, from, message } }; }

fn failure_report_fields(it: &gossip::wire::FailureReport) { let _: &gossip::wire::Tag = &it.subject; let _: &std::option::Option<(gossip::wire::Tag, gossip::wire::Level)> = &it.suspicion; }
fn failure_report_traits() where gossip::wire::FailureReport: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn failure_report_traits_2<'de>() { fn has<'de>() where gossip::wire::FailureReport: serde::de::Deserialize<'de> {} has(); }

fn frame_build() { let _ = |from: gossip::InstanceId, to: gossip::wire::Tag, reads: gossip::wire::Minor, head: gossip::wire::Head| -> gossip::wire::Frame { gossip::wire::Frame { from, to, reads, head } }; }

fn head_build_alive() { let _ = |nonce: gossip::wire::Tag, life: gossip::InstanceId| -> gossip::wire::Head { gossip::wire::Head::Alive { nonce, life } }; }

fn heartbeat_build() { let _ = |seq: gossip::wire::Count, sent: gossip::wire::Micros, interval: gossip::wire::HeartbeatInterval, ack: std::option::Option<gossip::wire::Ack>, ack_lag: u16, standing: gossip::QuorumStatus, epoch: std::option::Option<gossip::Epoch>, returning: bool, voucher: std::option::Option<gossip::wire::Voucher>, survey: std::option::Option<gossip::wire::Survey>| -> gossip::wire::Heartbeat { gossip::wire::Heartbeat { seq, sent, interval, ack, ack_lag, standing, epoch, returning, voucher, survey } }; }

fn hint_new(instance: gossip::InstanceId, number: u32, topic: &str, body: &[u8]) -> std::result::Result<gossip::wire::Hint, gossip::TellError> { <gossip::wire::Hint>::new(instance, number, topic, body) }
fn hint_instance_id(it: &gossip::wire::Hint) -> gossip::InstanceId { <gossip::wire::Hint>::instance_id(it) }
fn hint_life(it: &gossip::wire::Hint) -> gossip::InstanceId { <gossip::wire::Hint>::life(it) }

fn history_build() { let _ = |genesis: std::option::Option<gossip::ClusterId>, unknown: bool| -> gossip::wire::History { gossip::wire::History { genesis, unknown } }; }

fn level_with_reason(it: gossip::wire::Level, reason: gossip::SuspicionReason) -> gossip::wire::Level { <gossip::wire::Level>::with_reason(it, reason) }
fn level_reason(it: gossip::wire::Level) -> gossip::SuspicionReason { <gossip::wire::Level>::reason(it) }

use gossip::core::quorum::Message as _;
fn message_build_request() { let _ = |owner: gossip::Identity, number: u64, wish: gossip::core::quorum::RequestKind| -> gossip::wire::Message { gossip::wire::Message::Request { owner, number, wish } }; }

fn minor_reachability() -> gossip::wire::Minor { const { <gossip::wire::Minor>::REACHABILITY } }
fn minor_refusals() -> gossip::wire::Minor { const { <gossip::wire::Minor>::REFUSALS } }

fn more_build_reachability() { let _ = |field_0: gossip::wire::Reachability| -> gossip::wire::More { gossip::wire::More::Reachability(field_0) }; }
fn more_build_caller() { let _ = |field_0: gossip::wire::Caller| -> gossip::wire::More { gossip::wire::More::Caller(field_0) }; }
fn more_build_exit() { let _ = |field_0: std::boxed::Box<gossip::exit::ExitNotice>| -> gossip::wire::More { gossip::wire::More::Exit(field_0) }; }
fn more_build_state_summary() { let _ = |field_0: gossip::wire::StateSummary| -> gossip::wire::More { gossip::wire::More::StateSummary(field_0) }; }
fn more_build_state_rounds() { let _ = |field_0: gossip::wire::StateRounds| -> gossip::wire::More { gossip::wire::More::StateRounds(field_0) }; }
fn more_build_state() { let _ = |field_0: gossip::wire::StateMessage| -> gossip::wire::More { gossip::wire::More::State(field_0) }; }
fn more_build_report_refusal() { let _ = || -> gossip::wire::More { gossip::wire::More::ReportRefusal }; }
fn more_build_probe_refused() { let _ = |field_0: gossip::wire::Tag| -> gossip::wire::More { gossip::wire::More::ProbeRefused(field_0) }; }
fn more_build_failure_reports() { let _ = |field_0: std::boxed::Box<[gossip::wire::FailureReport]>| -> gossip::wire::More { gossip::wire::More::FailureReports(field_0) }; }
fn more_build_batch() { let _ = |field_0: gossip::wire::Batch| -> gossip::wire::More { gossip::wire::More::Batch(field_0) }; }
fn more_match(it: &gossip::wire::More) { match it {
    gossip::wire::More::History { .. } => {}
    gossip::wire::More::Hint { .. } => {}
    gossip::wire::More::Time { .. } => {}
    gossip::wire::More::Pace { .. } => {}
    gossip::wire::More::Reachability { .. } => {}
    gossip::wire::More::Caller { .. } => {}
    gossip::wire::More::Exit { .. } => {}
    gossip::wire::More::StateSummary { .. } => {}
    gossip::wire::More::StateRounds { .. } => {}
    gossip::wire::More::State { .. } => {}
    gossip::wire::More::ReportRefusal { .. } => {}
    gossip::wire::More::ProbeRefused { .. } => {}
    gossip::wire::More::FailureReports { .. } => {}
    gossip::wire::More::Batch { .. } => {}
    gossip::wire::More::Unknown { .. } => {}
    _ => {}
} }

fn reach_build_reachable() { let _ = || -> gossip::wire::Reach { gossip::wire::Reach::Reachable }; }
fn reach_build_unreachable() { let _ = || -> gossip::wire::Reach { gossip::wire::Reach::Unreachable }; }
fn reach_build_forgotten() { let _ = || -> gossip::wire::Reach { gossip::wire::Reach::Forgotten }; }
fn reach_match(it: &gossip::wire::Reach) { match it {
    gossip::wire::Reach::Reachable { .. } => {}
    gossip::wire::Reach::Unreachable { .. } => {}
    gossip::wire::Reach::Forgotten { .. } => {}
    _ => {}
} }
fn reach_traits() where gossip::wire::Reach: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn reachability_build() { let _ = |key: gossip::wire::Key, incarnation: gossip::Incarnation, reach: gossip::wire::Reach| -> gossip::wire::Reachability { gossip::wire::Reachability { key, incarnation, reach } }; }
fn reachability_traits() where gossip::wire::Reachability: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::register::RegisterMessage as _;

use gossip::core::register::Round as _;

fn state_message_traits() where gossip::wire::StateMessage: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn state_rounds_traits() where gossip::wire::StateRounds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn state_summary_fields(it: &gossip::wire::StateSummary) { let _: &u64 = &it.latest; let _: &u64 = &it.digest; }
fn state_summary_traits() where gossip::wire::StateSummary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voucher_build() { let _ = |bond: gossip::wire::Key, electorate: gossip::Epoch, length: gossip::core::quorum::LeaseLength| -> gossip::wire::Voucher { gossip::wire::Voucher { bond, electorate, length } }; }
