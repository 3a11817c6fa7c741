//! Each public item of `gossip`, used as programs may use it.

fn builder_store(it: gossip::Builder, store: impl gossip::store::Store) -> gossip::Builder { <gossip::Builder>::store(it, store) }
fn builder_release_on_exit(it: gossip::Builder, release: bool) -> gossip::Builder { <gossip::Builder>::release_on_exit(it, release) }
fn builder_exit_dir(it: gossip::Builder, dir: impl std::convert::Into<std::path::PathBuf>) -> gossip::Builder { <gossip::Builder>::exit_dir(it, dir) }
async fn builder_start_from(it: gossip::Builder, handover: gossip::Handover) -> std::result::Result<gossip::Node, gossip::StartError> { super::send(<gossip::Builder>::start_from(it, handover)).await }
fn builder_ready(it: gossip::Builder, ready: bool) -> gossip::Builder { <gossip::Builder>::ready(it, ready) }
fn builder_zone(it: gossip::Builder, zone: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::zone(it, zone) }
fn builder_host(it: gossip::Builder, host: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::host(it, host) }
fn builder_weight(it: gossip::Builder, weight: u32) -> gossip::Builder { <gossip::Builder>::weight(it, weight) }
async fn builder_start_on_thread(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::StartError> { super::send(<gossip::Builder>::start_on_thread(it)).await }

fn change_stream_traits() where gossip::ChangeStream: futures_core::stream::Stream<Item = gossip::pool::Change> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

async fn changes_next(it: &mut gossip::Changes) -> std::option::Option<gossip::pool::Change> { super::send(<gossip::Changes>::next(it)).await }
fn changes_stream(it: gossip::Changes) -> gossip::ChangeStream { <gossip::Changes>::stream(it) }
fn changes_traits() where gossip::Changes: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::GenesisId as _;
use gossip::core::quorum::ClusterId as _;
use gossip::core::quorum::GenesisId as _;
fn genesis_id_build() { let _ = |field_0: u64| -> gossip::ClusterId { gossip::ClusterId(field_0) }; }
fn genesis_id_traits() where gossip::ClusterId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::IdError> {}
fn genesis_id_traits_2<'de>() { fn has<'de>() where gossip::ClusterId: serde::de::Deserialize<'de> {} has(); }

use gossip::ViewLevel as _;
fn view_level_fields(it: &gossip::ClusterVersion) { let _: &gossip::wire::Minor = &it.decided; let _: &std::option::Option<gossip::wire::Minor> = &it.next; let _: &std::vec::Vec<gossip::NodeId> = &it.behind; }
fn view_level_traits() where gossip::ClusterVersion: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn command_error_build_no_such_member() { let _ = || -> gossip::CommandError { gossip::CommandError::NoSuchMember }; }
fn command_error_build_has_voters() { let _ = || -> gossip::CommandError { gossip::CommandError::HasVoters }; }
fn command_error_build_legacy_member() { let _ = || -> gossip::CommandError { gossip::CommandError::LegacyMember }; }
fn command_error_build_no_store() { let _ = || -> gossip::CommandError { gossip::CommandError::NoStore }; }
fn command_error_build_voters_alive() { let _ = || -> gossip::CommandError { gossip::CommandError::VotersAlive }; }
fn command_error_build_unwilling() { let _ = || -> gossip::CommandError { gossip::CommandError::Unwilling }; }
fn command_error_build_store_replaced() { let _ = || -> gossip::CommandError { gossip::CommandError::StoreReplaced }; }
fn command_error_match(it: &gossip::CommandError) { match it {
    gossip::CommandError::Left { .. } => {}
    gossip::CommandError::Superseded { .. } => {}
    gossip::CommandError::Voters { .. } => {}
    gossip::CommandError::Behind { .. } => {}
    gossip::CommandError::NoSuchMember { .. } => {}
    gossip::CommandError::HasVoters { .. } => {}
    gossip::CommandError::LegacyMember { .. } => {}
    gossip::CommandError::NoStore { .. } => {}
    gossip::CommandError::VotersAlive { .. } => {}
    gossip::CommandError::Unwilling { .. } => {}
    gossip::CommandError::StoreReplaced { .. } => {}
    _ => {}
} }

fn config_builder_indirect_probes(it: gossip::ConfigBuilder, count: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::indirect_probes(it, count) }
fn config_builder_abandon_history(it: gossip::ConfigBuilder, genesis: gossip::ClusterId) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::abandon_history(it, genesis) }
fn config_builder_watch_interval(it: gossip::ConfigBuilder, watch_interval: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::watch_interval(it, watch_interval) }
fn config_builder_threshold(it: gossip::ConfigBuilder, threshold: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::threshold(it, threshold) }
fn config_builder_probe_threshold(it: gossip::ConfigBuilder, probe_threshold: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::probe_threshold(it, probe_threshold) }
fn config_builder_silence_max(it: gossip::ConfigBuilder, silence_max: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::silence_max(it, silence_max) }
fn config_builder_probe_relays(it: gossip::ConfigBuilder, probe_relays: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::probe_relays(it, probe_relays) }
fn config_builder_icmp(it: gossip::ConfigBuilder, icmp: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::icmp(it, icmp) }
fn config_builder_full_mesh_max(it: gossip::ConfigBuilder, full_mesh_max: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::full_mesh_max(it, full_mesh_max) }
fn config_builder_retransmit(it: gossip::ConfigBuilder, retransmit: u32) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::retransmit(it, retransmit) }
fn config_builder_members_max(it: gossip::ConfigBuilder, members_max: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::members_max(it, members_max) }
fn config_builder_events_max(it: gossip::ConfigBuilder, events_max: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::events_max(it, events_max) }
fn config_builder_pause_max(it: gossip::ConfigBuilder, pause_max: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::pause_max(it, pause_max) }
fn config_builder_pause_reported(it: gossip::ConfigBuilder, pause_reported: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::pause_reported(it, pause_reported) }
fn config_builder_seed_retry_max(it: gossip::ConfigBuilder, seed_retry_max: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::seed_retry_max(it, seed_retry_max) }
fn config_builder_leave_timeout(it: gossip::ConfigBuilder, leave_timeout: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::leave_timeout(it, leave_timeout) }
fn config_builder_left_kept(it: gossip::ConfigBuilder, left_kept: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::left_kept(it, left_kept) }
fn config_builder_forget_after(it: gossip::ConfigBuilder, forget_after: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::forget_after(it, forget_after) }
fn config_builder_state_member_max(it: gossip::ConfigBuilder, state_member_max: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::state_member_max(it, state_member_max) }
fn config_builder_state_total_max(it: gossip::ConfigBuilder, state_total_max: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::state_total_max(it, state_total_max) }
fn config_builder_state_kept(it: gossip::ConfigBuilder, state_kept: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::state_kept(it, state_kept) }
fn config_builder_state_rate(it: gossip::ConfigBuilder, state_rate: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::state_rate(it, state_rate) }
fn config_builder_lease(it: gossip::ConfigBuilder, lease: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::lease(it, lease) }
fn config_builder_clock_drift_max(it: gossip::ConfigBuilder, clock_drift_max: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::clock_drift_max(it, clock_drift_max) }
fn config_builder_clock_offset_max(it: gossip::ConfigBuilder, clock_offset_max: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::clock_offset_max(it, clock_offset_max) }
fn config_builder_lease_margin(it: gossip::ConfigBuilder, lease_margin: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::lease_margin(it, lease_margin) }
fn config_builder_ballot_timeout(it: gossip::ConfigBuilder, ballot_timeout: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::ballot_timeout(it, ballot_timeout) }
fn config_builder_deaf_after(it: gossip::ConfigBuilder, deaf_after: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::deaf_after(it, deaf_after) }
fn config_builder_readmit_voters(it: gossip::ConfigBuilder, readmit_voters: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::readmit_voters(it, readmit_voters) }
fn config_builder_auto_voters(it: gossip::ConfigBuilder, auto_voters: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::auto_voters(it, auto_voters) }
fn config_builder_replace_voter_after(it: gossip::ConfigBuilder, replace_voter_after: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::replace_voter_after(it, replace_voter_after) }
fn config_builder_store_grace(it: gossip::ConfigBuilder, store_grace: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::store_grace(it, store_grace) }
fn config_builder_raise_after(it: gossip::ConfigBuilder, raise_after: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::raise_after(it, raise_after) }

fn counters_fields(it: &gossip::Counters) { let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.strangers; let _: &u64 = &it.senseless; let _: &u64 = &it.members_refused; let _: &u64 = &it.conflicts; let _: &u64 = &it.syncs; let _: &u64 = &it.probes; let _: &u64 = &it.pauses; let _: &u64 = &it.paused_us; let _: &u64 = &it.news_dropped; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; }

use gossip::wire::DATAGRAM_MAX as _;
const _: usize = gossip::DATAGRAM_MAX;

use gossip::core::quorum::Denial as _;

fn discover_traits<F>() { fn has<F>() where gossip::Discover<F>: std::fmt::Debug + std::marker::Unpin {} has::<F>(); }
fn discover_traits_2<F>() where F: std::marker::Send { fn has<F>() where F: std::marker::Send, gossip::Discover<F>: std::marker::Send {} has::<F>(); }
fn discover_traits_3<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() { fn has<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() where gossip::Discover<F>: futures_core::stream::Stream<Item = std::result::Result<tower::discover::Change<gossip::NodeId, S>, gossip::Stopped>> {} has::<S, F>(); }

use gossip::core::quorum::Epoch as _;

fn event_build_unreachable() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Unreachable { id, incarnation } }; }
fn event_build_reachable() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Reachable { id, incarnation } }; }
fn event_build_forgotten() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Forgotten { id, incarnation } }; }
fn event_build_suspicion_reason() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, incarnation: gossip::Incarnation, reason: gossip::SuspicionReason| -> gossip::Event { gossip::Event::SuspicionReason { observer, target, incarnation, reason } }; }
fn event_build_standing() { let _ = |standing: gossip::QuorumStatus, epoch: gossip::Epoch| -> gossip::Event { gossip::Event::Standing { standing, epoch } }; }
fn event_build_key_unknown() { let _ = |from: std::net::SocketAddr, entry: gossip::crypto::Entry| -> gossip::Event { gossip::Event::KeyUnknown { from, entry } }; }
fn event_build_duplicate_cluster() { let _ = |genesis: gossip::ClusterId| -> gossip::Event { gossip::Event::DuplicateCluster { genesis } }; }
fn event_build_store_failed() { let _ = |error: gossip::store::StoreError| -> gossip::Event { gossip::Event::StoreFailed { error } }; }
fn event_build_store_recovered() { let _ = || -> gossip::Event { gossip::Event::StoreRecovered }; }
fn event_build_takeover_pending() { let _ = |by: gossip::NodeId, wait: std::option::Option<std::time::Duration>, record_lost: bool| -> gossip::Event { gossip::Event::TakeoverPending { by, wait, record_lost } }; }
fn event_build_takeover_cancelled() { let _ = |by: gossip::NodeId| -> gossip::Event { gossip::Event::TakeoverCancelled { by } }; }
fn event_build_taken_over() { let _ = |epoch: gossip::Epoch| -> gossip::Event { gossip::Event::TakenOver { epoch } }; }
fn event_match(it: &gossip::Event) { match it {
    gossip::Event::Started { .. } => {}
    gossip::Event::Ready { .. } => {}
    gossip::Event::Joined { .. } => {}
    gossip::Event::Updated { .. } => {}
    gossip::Event::MetadataChanged { .. } => {}
    gossip::Event::Told { .. } => {}
    gossip::Event::AddrChanged { .. } => {}
    gossip::Event::Left { .. } => {}
    gossip::Event::Unreachable { .. } => {}
    gossip::Event::Reachable { .. } => {}
    gossip::Event::Forgotten { .. } => {}
    gossip::Event::Opinion { .. } => {}
    gossip::Event::SuspicionReason { .. } => {}
    gossip::Event::Unobserved { .. } => {}
    gossip::Event::ProcessPaused { .. } => {}
    gossip::Event::SeedsSilent { .. } => {}
    gossip::Event::SeedOfOtherCluster { .. } => {}
    gossip::Event::Refused { .. } => {}
    gossip::Event::NameConflict { .. } => {}
    gossip::Event::Superseded { .. } => {}
    gossip::Event::LeaveDone { .. } => {}
    gossip::Event::Verdict { .. } => {}
    gossip::Event::View { .. } => {}
    gossip::Event::Standing { .. } => {}
    gossip::Event::Lease { .. } => {}
    gossip::Event::LeaseSafe { .. } => {}
    gossip::Event::Votes { .. } => {}
    gossip::Event::HistoryAbandoned { .. } => {}
    gossip::Event::KeyUnknown { .. } => {}
    gossip::Event::VotersAwaited { .. } => {}
    gossip::Event::HistoryAwaited { .. } => {}
    gossip::Event::DuplicateCluster { .. } => {}
    gossip::Event::Outdated { .. } => {}
    gossip::Event::FoundersMissing { .. } => {}
    gossip::Event::FoundersDiffer { .. } => {}
    gossip::Event::LeaseLengthUnfit { .. } => {}
    gossip::Event::RequestDenied { .. } => {}
    gossip::Event::StorageFailed { .. } => {}
    gossip::Event::ClockOff { .. } => {}
    gossip::Event::ClockGood { .. } => {}
    gossip::Event::ClockStepped { .. } => {}
    gossip::Event::ClocksDisagree { .. } => {}
    gossip::Event::ClocksAgree { .. } => {}
    gossip::Event::StoreFailed { .. } => {}
    gossip::Event::StoreRecovered { .. } => {}
    gossip::Event::TakeoverPending { .. } => {}
    gossip::Event::TakeoverCancelled { .. } => {}
    gossip::Event::TakenOver { .. } => {}
    gossip::Event::Lagged { .. } => {}
    _ => {}
} }

fn handover_into_bytes(it: gossip::Handover) -> std::vec::Vec<u8> { <gossip::Handover>::into_bytes(it) }
fn handover_from_bytes(bytes: &[u8]) -> std::result::Result<gossip::Handover, gossip::HandoverError> { <gossip::Handover>::from_bytes(bytes) }
fn handover_traits() where gossip::Handover: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn handover_error_traits() where gossip::HandoverError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn holder_fields(it: &gossip::Holder) { let _: &gossip::Identity = &it.identity; let _: &gossip::Epoch = &it.token; let _: &gossip::ClusterId = &it.genesis; let _: &std::option::Option<gossip::pool::Peer> = &it.peer; }
fn holder_id<'it>(it: &'it gossip::Holder) -> &'it gossip::NodeId { <gossip::Holder>::id(it) }
fn holder_traits() where gossip::Holder: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn holder_watch_current(it: &gossip::HolderWatch) -> std::option::Option<gossip::Holder> { <gossip::HolderWatch>::current(it) }
async fn holder_watch_next(it: &mut gossip::HolderWatch) -> std::result::Result<std::option::Option<gossip::Holder>, gossip::Stopped> { super::send(<gossip::HolderWatch>::next(it)).await }
fn holder_watch_traits() where gossip::HolderWatch: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn id_error_traits_5() where gossip::crypto::KeysError: std::convert::From<gossip::IdError> {}

fn identity_instance_id(it: &gossip::Identity) -> gossip::InstanceId { <gossip::Identity>::instance_id(it) }
fn identity_life(it: &gossip::Identity) -> gossip::InstanceId { <gossip::Identity>::life(it) }

use gossip::wire::InstanceId as _;
use gossip::wire::Life as _;
fn life_build() { let _ = |field_0: u64| -> gossip::InstanceId { gossip::InstanceId(field_0) }; }
fn life_tag(it: gossip::InstanceId) -> gossip::wire::Tag { <gossip::InstanceId>::tag(it) }
fn life_traits() where gossip::InstanceId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn life_traits_2<'de>() { fn has<'de>() where gossip::InstanceId: serde::de::Deserialize<'de> {} has(); }

fn key_file_error_build_keys() { let _ = |path: std::path::PathBuf, source: gossip::crypto::KeysError| -> gossip::KeyFileError { gossip::KeyFileError::Keys { path, source } }; }
fn key_file_error_traits_4() where gossip::exit::NotifyError: std::convert::From<gossip::KeyFileError> {}

fn keys_in_use_fields(it: &gossip::KeysInUse) { let _: &std::vec::Vec<(gossip::crypto::Entry, std::vec::Vec<gossip::NodeId>)> = &it.entries; let _: &std::vec::Vec<gossip::NodeId> = &it.unheard; let _: &std::option::Option<gossip::KeyFileError> = &it.problem; }

fn lease_genesis(it: &gossip::Lease) -> gossip::ClusterId { <gossip::Lease>::genesis(it) }

use gossip::core::quorum::LeaseName as _;
fn lease_name_alias(it: gossip::LeaseName) { let _: gossip::NodeId = it; }

use gossip::core::quorum::LeaseState as _;

fn lease_wait_build_joining() { let _ = || -> gossip::LeaseWait { gossip::LeaseWait::Joining }; }
fn lease_wait_build_no_voters() { let _ = || -> gossip::LeaseWait { gossip::LeaseWait::NoVoters }; }
fn lease_wait_build_bootstrapping() { let _ = |founders: std::vec::Vec<gossip::NodeId>| -> gossip::LeaseWait { gossip::LeaseWait::Bootstrapping { founders } }; }
fn lease_wait_build_no_quorum() { let _ = || -> gossip::LeaseWait { gossip::LeaseWait::NoQuorum }; }
fn lease_wait_build_held() { let _ = |field_0: gossip::Holder| -> gossip::LeaseWait { gossip::LeaseWait::Held(field_0) }; }
fn lease_wait_build_store() { let _ = || -> gossip::LeaseWait { gossip::LeaseWait::Store }; }
fn lease_wait_match(it: &gossip::LeaseWait) { match it {
    gossip::LeaseWait::Joining { .. } => {}
    gossip::LeaseWait::NoVoters { .. } => {}
    gossip::LeaseWait::Bootstrapping { .. } => {}
    gossip::LeaseWait::NoQuorum { .. } => {}
    gossip::LeaseWait::Held { .. } => {}
    gossip::LeaseWait::Store { .. } => {}
    _ => {}
} }
fn lease_wait_traits() where gossip::LeaseWait: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::Link as _;

use gossip::core::Member as _;

fn metadata_ready() -> &'static str { const { <gossip::Metadata>::READY } }
fn metadata_draining() -> &'static str { const { <gossip::Metadata>::DRAINING } }
fn metadata_zone() -> &'static str { const { <gossip::Metadata>::ZONE } }
fn metadata_host() -> &'static str { const { <gossip::Metadata>::HOST } }
fn metadata_voter() -> &'static str { const { <gossip::Metadata>::VOTER } }
fn metadata_weight() -> &'static str { const { <gossip::Metadata>::WEIGHT } }
fn metadata_is_ready(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_ready(it) }
fn metadata_is_draining(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_draining(it) }
fn metadata_zone_2<'it>(it: &'it gossip::Metadata) -> std::option::Option<&'it str> { <gossip::Metadata>::zone(it) }
fn metadata_host_2<'it>(it: &'it gossip::Metadata) -> std::option::Option<&'it str> { <gossip::Metadata>::host(it) }
fn metadata_weight_2(it: &gossip::Metadata) -> u32 { <gossip::Metadata>::weight(it) }

async fn node_begin_external_work(it: &gossip::Node) -> std::io::Result<gossip::exit::ExternalWork> { super::send(<gossip::Node>::begin_external_work(it)).await }
async fn node_hand_over(it: &gossip::Node, pause: std::time::Duration) -> std::result::Result<std::option::Option<gossip::Handover>, gossip::Stopped> { super::send(<gossip::Node>::hand_over(it, pause)).await }
async fn node_inherited_leases(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Lease>, gossip::Stopped> { super::send(<gossip::Node>::inherited_leases(it)).await }
async fn node_holder(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<std::option::Option<gossip::Holder>, gossip::NodeError> { <gossip::Node>::holder(it, name).await }
async fn node_watch_holder(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::HolderWatch, gossip::NodeError> { <gossip::Node>::watch_holder(it, name).await }
async fn node_why_waiting(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<std::option::Option<gossip::LeaseWait>, gossip::NodeError> { <gossip::Node>::why_waiting(it, name).await }
fn node_pool(it: &gossip::Node) -> gossip::PoolBuilder { <gossip::Node>::pool(it) }
fn node_standing(it: &gossip::Node) -> gossip::QuorumStatus { <gossip::Node>::standing(it) }
async fn node_genesis(it: &gossip::Node) -> std::result::Result<gossip::ClusterId, gossip::Stopped> { super::send(<gossip::Node>::genesis(it)).await }
async fn node_level(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::ClusterVersion>, gossip::Stopped> { super::send(<gossip::Node>::level(it)).await }
async fn node_store_status(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::store::StoreStatus>, gossip::Stopped> { super::send(<gossip::Node>::store_status(it)).await }
async fn node_force_takeover(it: &gossip::Node) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::force_takeover(it)).await }
async fn node_set_ready(it: &gossip::Node, ready: bool) -> std::result::Result<bool, gossip::NodeError> { super::send(<gossip::Node>::set_ready(it, ready)).await }
async fn node_set_draining(it: &gossip::Node, draining: bool) -> std::result::Result<bool, gossip::NodeError> { super::send(<gossip::Node>::set_draining(it, draining)).await }
async fn node_set_weight(it: &gossip::Node, weight: u32) -> std::result::Result<bool, gossip::NodeError> { super::send(<gossip::Node>::set_weight(it, weight)).await }
fn node_state(it: &gossip::Node) -> gossip::state::State { <gossip::Node>::state(it) }
async fn node_forget(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<(), gossip::NodeError> { <gossip::Node>::forget(it, name).await }
async fn node_broadcast(it: &gossip::Node, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::broadcast(it, topic, body)).await }

fn node_error_build_state() { let _ = |field_0: gossip::state::WriteError| -> gossip::NodeError { gossip::NodeError::State(field_0) }; }
fn node_error_match(it: &gossip::NodeError) { match it {
    gossip::NodeError::Metadata { .. } => {}
    gossip::NodeError::Config { .. } => {}
    gossip::NodeError::Command { .. } => {}
    gossip::NodeError::Keys { .. } => {}
    gossip::NodeError::Tell { .. } => {}
    gossip::NodeError::Name { .. } => {}
    gossip::NodeError::Held { .. } => {}
    gossip::NodeError::Leases { .. } => {}
    gossip::NodeError::Denied { .. } => {}
    gossip::NodeError::Released { .. } => {}
    gossip::NodeError::State { .. } => {}
    gossip::NodeError::Stopped { .. } => {}
    _ => {}
} }
fn node_error_traits() where gossip::NodeError: std::clone::Clone + std::convert::From<gossip::CommandError> + std::convert::From<gossip::ConfigError> + std::convert::From<gossip::IdError> + std::convert::From<gossip::KeyFileError> + std::convert::From<gossip::MetadataError> + std::convert::From<gossip::SetError> + std::convert::From<gossip::Stopped> + std::convert::From<gossip::TellError> + std::convert::From<gossip::state::WriteError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn permit_genesis(it: &gossip::Permit<'_>) -> gossip::ClusterId { <gossip::Permit<'_>>::genesis(it) }

fn pool_discover<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>(it: &gossip::Pool, connect: F) -> gossip::Discover<F> { <gossip::Pool>::discover::<S, F>(it, connect) }
fn pool_snapshot(it: &gossip::Pool) -> gossip::pool::Snapshot { <gossip::Pool>::snapshot(it) }
fn pool_changes(it: &gossip::Pool) -> gossip::Changes { <gossip::Pool>::changes(it) }
async fn pool_wait_for(it: &gossip::Pool, condition: impl std::ops::FnMut(&gossip::pool::Snapshot) -> bool) -> std::result::Result<gossip::pool::Snapshot, gossip::Stopped> { <gossip::Pool>::wait_for(it, condition).await }
fn pool_node<'it>(it: &'it gossip::Pool) -> &'it gossip::Node { <gossip::Pool>::node(it) }
fn pool_traits() where gossip::Pool: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn pool_builder_with(it: gossip::PoolBuilder, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::PoolBuilder { <gossip::PoolBuilder>::with(it, key, value) }
fn pool_builder_with_key(it: gossip::PoolBuilder, key: impl std::convert::Into<std::string::String>) -> gossip::PoolBuilder { <gossip::PoolBuilder>::with_key(it, key) }
fn pool_builder_in_zone(it: gossip::PoolBuilder, zone: impl std::convert::Into<std::string::String>) -> gossip::PoolBuilder { <gossip::PoolBuilder>::in_zone(it, zone) }
fn pool_builder_include_unready(it: gossip::PoolBuilder) -> gossip::PoolBuilder { <gossip::PoolBuilder>::include_unready(it) }
fn pool_builder_filter(it: gossip::PoolBuilder, filter: gossip::pool::Filter) -> gossip::PoolBuilder { <gossip::PoolBuilder>::filter(it, filter) }
fn pool_builder_hold(it: gossip::PoolBuilder, hold: std::time::Duration) -> gossip::PoolBuilder { <gossip::PoolBuilder>::hold(it, hold) }
async fn pool_builder_build(it: gossip::PoolBuilder) -> std::result::Result<gossip::Pool, gossip::NodeError> { super::send(<gossip::PoolBuilder>::build(it)).await }
fn pool_builder_traits() where gossip::PoolBuilder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::Standing as _;
use gossip::wire::Standing as _;
use gossip::core::quorum::QuorumStatus as _;
use gossip::core::quorum::Standing as _;
fn standing_build_unvoted() { let _ = || -> gossip::QuorumStatus { gossip::QuorumStatus::Unvoted }; }
fn standing_build_in_quorum() { let _ = || -> gossip::QuorumStatus { gossip::QuorumStatus::InQuorum }; }
fn standing_build_isolated() { let _ = || -> gossip::QuorumStatus { gossip::QuorumStatus::Isolated }; }
fn standing_build_evicted() { let _ = || -> gossip::QuorumStatus { gossip::QuorumStatus::Evicted }; }
fn standing_match(it: &gossip::QuorumStatus) { match it {
    gossip::QuorumStatus::Unvoted { .. } => {}
    gossip::QuorumStatus::InQuorum { .. } => {}
    gossip::QuorumStatus::Isolated { .. } => {}
    gossip::QuorumStatus::Evicted { .. } => {}
} }
fn standing_traits() where gossip::QuorumStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn standing_traits_2<'de>() { fn has<'de>() where gossip::QuorumStatus: serde::de::Deserialize<'de> {} has(); }
fn standing_traits_3() where gossip::report::Standing: std::convert::From<gossip::QuorumStatus> {}

fn refusal_build_other_cluster() { let _ = |genesis: gossip::ClusterId| -> gossip::Refusal { gossip::Refusal::OtherCluster { genesis } }; }

fn start_error_build_store() { let _ = |problem: &'static str| -> gossip::StartError { gossip::StartError::Store { problem } }; }
fn start_error_match(it: &gossip::StartError) { match it {
    gossip::StartError::Config { .. } => {}
    gossip::StartError::Name { .. } => {}
    gossip::StartError::Metadata { .. } => {}
    gossip::StartError::Store { .. } => {}
    gossip::StartError::Seed { .. } => {}
    gossip::StartError::SeedFamily { .. } => {}
    gossip::StartError::SeedNameFamily { .. } => {}
    gossip::StartError::Advertise { .. } => {}
    gossip::StartError::Insecure { .. } => {}
    gossip::StartError::SocketBuffer { .. } => {}
    gossip::StartError::Socket { .. } => {}
    gossip::StartError::Voter { .. } => {}
    gossip::StartError::Keys { .. } => {}
    gossip::StartError::Storage { .. } => {}
    gossip::StartError::Random { .. } => {}
    gossip::StartError::Thread { .. } => {}
    gossip::StartError::Runtime { .. } => {}
    _ => {}
} }

fn stop_reason_build_store_replaced() { let _ = |cluster_id: gossip::ClusterId| -> gossip::StopReason { gossip::StopReason::StoreReplaced { cluster_id } }; }
fn stop_reason_match(it: &gossip::StopReason) { match it {
    gossip::StopReason::Left { .. } => {}
    gossip::StopReason::Shutdown { .. } => {}
    gossip::StopReason::Superseded { .. } => {}
    gossip::StopReason::Evicted { .. } => {}
    gossip::StopReason::StoreReplaced { .. } => {}
    gossip::StopReason::Socket { .. } => {}
    gossip::StopReason::Storage { .. } => {}
    gossip::StopReason::Lost { .. } => {}
    _ => {}
} }

use gossip::core::quorum::StorageState as _;

fn suspicion_reason_build_silence() { let _ = || -> gossip::SuspicionReason { gossip::SuspicionReason::Silence }; }
fn suspicion_reason_build_refused() { let _ = || -> gossip::SuspicionReason { gossip::SuspicionReason::Refused }; }
fn suspicion_reason_build_exited() { let _ = || -> gossip::SuspicionReason { gossip::SuspicionReason::Exited }; }
fn suspicion_reason_match(it: &gossip::SuspicionReason) { match it {
    gossip::SuspicionReason::Silence { .. } => {}
    gossip::SuspicionReason::Refused { .. } => {}
    gossip::SuspicionReason::Exited { .. } => {}
    _ => {}
} }
fn suspicion_reason_traits() where gossip::SuspicionReason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspicion_reason_traits_2() where gossip::report::SuspicionReason: std::convert::From<gossip::SuspicionReason> {}

use gossip::core::quorum::View as _;
fn view_build() { let _ = |epoch: gossip::Epoch, genesis: gossip::ClusterId, electorate: gossip::core::quorum::Electorate, vouch_for: gossip::core::quorum::LeaseLength, gone: gossip::core::quorum::Table<gossip::NodeId, gossip::core::quorum::Gone, { gossip::core::quorum::GONE_MAX }>, floor: std::option::Option<gossip::Incarnation>, suspended: gossip::core::quorum::Table<gossip::NodeId, gossip::core::quorum::Suspension, { gossip::core::quorum::SUSPENDED_MAX }>, leases: gossip::core::quorum::Table<gossip::LeaseName, gossip::core::quorum::Grant, { gossip::core::quorum::LEASES_MAX }>| -> gossip::View { gossip::View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }; }
fn view_genesis(id: gossip::ClusterId, voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::LeaseLength) -> gossip::View { <gossip::View>::genesis(id, voters, vouch_for) }
fn view_outranks<'it>(it: &'it gossip::View, node: &gossip::Identity) -> std::option::Option<&'it gossip::Identity> { <gossip::View>::outranks(it, node) }

fn votes_fields(it: &gossip::Votes) { let _: &gossip::ClusterId = &it.genesis; let _: &std::vec::Vec<(gossip::NodeId, gossip::VoterCondition)> = &it.voters; }
