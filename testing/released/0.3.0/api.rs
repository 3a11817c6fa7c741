//! The public items that this release added or extended, used as programs may use them.

fn send<T: Send>(it: T) -> T { it }

mod gossip {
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

fn discover_traits<F>() { fn has<F>() where gossip::Discover<F>: std::fmt::Debug + std::marker::Unpin {} has::<F>(); }
fn discover_traits_2<F>() where F: std::marker::Send { fn has<F>() where F: std::marker::Send, gossip::Discover<F>: std::marker::Send {} has::<F>(); }
fn discover_traits_3<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() { fn has<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() where gossip::Discover<F>: futures_core::stream::Stream<Item = std::result::Result<tower::discover::Change<gossip::NodeId, S>, gossip::Stopped>> {} has::<S, F>(); }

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
    gossip::Event::Unreachable { .. } => {}
    gossip::Event::Reachable { .. } => {}
    gossip::Event::Forgotten { .. } => {}
    gossip::Event::SuspicionReason { .. } => {}
    gossip::Event::DuplicateCluster { .. } => {}
    gossip::Event::StoreFailed { .. } => {}
    gossip::Event::StoreRecovered { .. } => {}
    gossip::Event::TakeoverPending { .. } => {}
    gossip::Event::TakeoverCancelled { .. } => {}
    gossip::Event::TakenOver { .. } => {}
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

fn lease_name_alias(it: gossip::LeaseName) { let _: gossip::NodeId = it; }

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
    gossip::NodeError::State { .. } => {}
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
use gossip::core::quorum::QuorumStatus as _;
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
    gossip::StartError::Store { .. } => {}
    _ => {}
} }

fn stop_reason_build_store_replaced() { let _ = |cluster_id: gossip::ClusterId| -> gossip::StopReason { gossip::StopReason::StoreReplaced { cluster_id } }; }
fn stop_reason_match(it: &gossip::StopReason) { match it {
    gossip::StopReason::StoreReplaced { .. } => {}
    _ => {}
} }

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

fn view_build() { let _ = |epoch: gossip::Epoch, genesis: gossip::ClusterId, electorate: gossip::core::quorum::Electorate, vouch_for: gossip::core::quorum::LeaseLength, gone: gossip::core::quorum::Table<gossip::NodeId, gossip::core::quorum::Gone, { gossip::core::quorum::GONE_MAX }>, floor: std::option::Option<gossip::Incarnation>, suspended: gossip::core::quorum::Table<gossip::NodeId, gossip::core::quorum::Suspension, { gossip::core::quorum::SUSPENDED_MAX }>, leases: gossip::core::quorum::Table<gossip::LeaseName, gossip::core::quorum::Grant, { gossip::core::quorum::LEASES_MAX }>| -> gossip::View { gossip::View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }; }
fn view_genesis(id: gossip::ClusterId, voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::LeaseLength) -> gossip::View { <gossip::View>::genesis(id, voters, vouch_for) }
fn view_outranks<'it>(it: &'it gossip::View, node: &gossip::Identity) -> std::option::Option<&'it gossip::Identity> { <gossip::View>::outranks(it, node) }

fn votes_fields(it: &gossip::Votes) { let _: &gossip::ClusterId = &it.genesis; let _: &std::vec::Vec<(gossip::NodeId, gossip::VoterCondition)> = &it.voters; }
}

mod gossip__core {
use gossip::core::RejoinBackoff as _;
fn comebacks_note(it: &mut gossip::core::Comebacks, now: std::time::Duration, healthy: bool) { <gossip::core::Comebacks>::note(it, now, healthy) }

fn end_build_store_replaced() { let _ = |cluster_id: gossip::ClusterId| -> gossip::core::End { gossip::core::End::StoreReplaced { cluster_id } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::StoreReplaced { .. } => {}
    _ => {}
} }

fn handover_identity<'it>(it: &'it gossip::core::Handover) -> &'it gossip::Identity { <gossip::core::Handover>::identity(it) }
fn handover_continues_from(it: &gossip::core::Handover, stored: std::option::Option<&gossip::View>) -> bool { <gossip::core::Handover>::continues_from(it, stored) }
fn handover_traits() where gossip::core::Handover: serde::ser::Serialize + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn handover_traits_2<'de>() { fn has<'de>() where gossip::core::Handover: serde::de::Deserialize<'de> {} has(); }

fn node_broadcast(it: &mut gossip::core::Node, now: gossip::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::TellError> { <gossip::core::Node>::broadcast(it, now, topic, body) }
fn node_exit_recipients(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = std::net::SocketAddr> { <gossip::core::Node>::exit_recipients(it) }
fn node_handle_exit(it: &mut gossip::core::Node, now: gossip::Now, notice: &gossip::exit::ExitNotice) { <gossip::core::Node>::handle_exit(it, now, notice) }
fn node_handover(it: &mut gossip::core::Node, now: gossip::Now) -> std::option::Option<gossip::core::Handover> { <gossip::core::Node>::handover(it, now) }
fn node_take_over(now: gossip::Now, setup: gossip::core::Setup, handover: gossip::core::Handover) -> std::option::Option<gossip::core::Node> { <gossip::core::Node>::take_over(now, setup, handover) }
fn node_reachable_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::reachable_members(it) }
fn node_level(it: &gossip::core::Node) -> std::option::Option<gossip::ClusterVersion> { <gossip::core::Node>::level(it) }
fn node_forget(it: &mut gossip::core::Node, now: gossip::Now, id: &gossip::NodeId) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::forget(it, now, id) }
fn node_handle_port_unreachable(it: &mut gossip::core::Node, now: gossip::Now, to: std::net::SocketAddr, sent: std::time::Duration) { <gossip::core::Node>::handle_port_unreachable(it, now, to, sent) }
fn node_write_state(it: &mut gossip::core::Node, now: gossip::Now, batch: &gossip::state::Batch) -> std::result::Result<u64, gossip::state::WriteError> { <gossip::core::Node>::write_state(it, now, batch) }
fn node_state<'it>(it: &'it gossip::core::Node) -> std::option::Option<&'it gossip::state::Snapshot> { <gossip::core::Node>::state(it) }
fn node_state_stats(it: &gossip::core::Node) -> gossip::state::Stats { <gossip::core::Node>::state_stats(it) }
fn node_is_state_caught_up(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_state_caught_up(it) }
fn node_set_cookie_secret(it: &mut gossip::core::Node, secret: [u64; 2]) { <gossip::core::Node>::set_cookie_secret(it, secret) }
fn node_set_receive_capacity(it: &mut gossip::core::Node, datagrams: usize) { <gossip::core::Node>::set_receive_capacity(it, datagrams) }
fn node_inherit_state(it: &mut gossip::core::Node, previous: &mut gossip::core::Node) { <gossip::core::Node>::inherit_state(it, previous) }
fn node_with_store(now: gossip::Now, setup: gossip::core::Setup, previous: std::option::Option<&gossip::core::Node>) -> gossip::core::Node { <gossip::core::Node>::with_store(now, setup, previous) }
fn node_poll_store(it: &mut gossip::core::Node) -> std::option::Option<gossip::store::StoreRequest> { <gossip::core::Node>::poll_store(it) }
fn node_handle_store(it: &mut gossip::core::Node, now: gossip::Now, reply: gossip::store::StoreReply) { <gossip::core::Node>::handle_store(it, now, reply) }
fn node_store_status(it: &gossip::core::Node, now: gossip::Now) -> std::option::Option<gossip::store::StoreStatus> { <gossip::core::Node>::store_status(it, now) }
fn node_force_takeover(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::force_takeover(it, now) }
fn node_holder(it: &gossip::core::Node, lease: &gossip::LeaseName) -> std::option::Option<gossip::Holder> { <gossip::core::Node>::holder(it, lease) }
fn node_why_waiting(it: &gossip::core::Node, now: gossip::Now, lease: &gossip::LeaseName) -> std::option::Option<gossip::LeaseWait> { <gossip::core::Node>::why_waiting(it, now, lease) }
}

mod gossip__core__quorum {
fn delta_build_set_vouch() { let _ = |field_0: gossip::core::quorum::LeaseLength| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::SetVouch(field_0) }; }

use gossip::core::quorum::RegisterContext as _;
fn desk_build<'a>() { let _ = |now: std::time::Duration, view: &'a gossip::View, hash: u64, own: gossip::StorageId, incarnation: gossip::Incarnation, journal: &'a mut gossip::core::quorum::HardState, outputs: &'a mut gossip::core::quorum::Outputs, rng: &'a mut _| -> gossip::core::quorum::Desk<'a> { gossip::core::quorum::Desk { now, view, hash, own, incarnation, journal, outputs, rng } }; }

fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::core::quorum::LeaseLength>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }

use gossip::core::quorum::VoterConfig as _;
fn electorate_majority(it: &gossip::core::quorum::Electorate, agrees: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { <gossip::core::quorum::Electorate>::majority(it, agrees) }

fn founders_build() { let _ = |voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::LeaseLength| -> gossip::core::quorum::Founders { gossip::core::quorum::Founders { voters, vouch_for } }; }
fn founders_id(it: &gossip::core::quorum::Founders) -> gossip::ClusterId { <gossip::core::quorum::Founders>::id(it) }

use gossip::core::quorum::Tombstone as _;

use gossip::core::quorum::Journal as _;
fn journal_new(found: gossip::core::quorum::Durable, disk: bool) -> gossip::core::quorum::HardState { <gossip::core::quorum::HardState>::new(found, disk) }
fn journal_stored<'it>(it: &'it gossip::core::quorum::HardState) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::HardState>::stored(it) }
fn journal_newest<'it>(it: &'it gossip::core::quorum::HardState) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::HardState>::newest(it) }
fn journal_is_settled(it: &gossip::core::quorum::HardState) -> bool { <gossip::core::quorum::HardState>::is_settled(it) }
fn journal_is_broken(it: &gossip::core::quorum::HardState) -> bool { <gossip::core::quorum::HardState>::is_broken(it) }
fn journal_storage(it: &gossip::core::quorum::HardState) -> gossip::StorageState { <gossip::core::quorum::HardState>::storage(it) }
fn journal_version(it: &gossip::core::quorum::HardState) -> u64 { <gossip::core::quorum::HardState>::version(it) }
fn journal_written_version(it: &gossip::core::quorum::HardState) -> u64 { <gossip::core::quorum::HardState>::written_version(it) }
fn journal_ballots<'it>(it: &'it gossip::core::quorum::HardState) -> &'it gossip::core::register::Ballots { <gossip::core::quorum::HardState>::ballots(it) }
fn journal_change<R>(it: &mut gossip::core::quorum::HardState, change: impl std::ops::FnOnce(&mut gossip::core::quorum::Durable) -> R) -> R { <gossip::core::quorum::HardState>::change::<R>(it, change) }
fn journal_change_ballots(it: &mut gossip::core::quorum::HardState, act: impl std::ops::FnOnce(&mut gossip::core::register::Ballots) -> gossip::wire::RegisterMessage) -> gossip::wire::RegisterMessage { <gossip::core::quorum::HardState>::change_ballots(it, act) }
fn journal_poll_write<'it>(it: &'it mut gossip::core::quorum::HardState) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::HardState>::poll_write(it) }
fn journal_writing<'it>(it: &'it gossip::core::quorum::HardState) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::HardState>::writing(it) }
fn journal_on_written(it: &mut gossip::core::quorum::HardState, good: bool) { <gossip::core::quorum::HardState>::on_written(it, good) }
fn journal_give_up(it: &mut gossip::core::quorum::HardState) { <gossip::core::quorum::HardState>::give_up(it) }
fn journal_view<'it>(it: &'it gossip::core::quorum::HardState) -> std::option::Option<&'it std::sync::Arc<gossip::View>> { <gossip::core::quorum::HardState>::view(it) }
fn journal_newest_epoch(it: &gossip::core::quorum::HardState) -> std::option::Option<gossip::Epoch> { <gossip::core::quorum::HardState>::newest_epoch(it) }
fn journal_traits() where gossip::core::quorum::HardState: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::quorum::VouchFor as _;
fn vouch_for_min() -> std::time::Duration { const { <gossip::core::quorum::LeaseLength>::MIN } }
fn vouch_for_max() -> std::time::Duration { const { <gossip::core::quorum::LeaseLength>::MAX } }
fn vouch_for_clamped(length: std::time::Duration) -> gossip::core::quorum::LeaseLength { <gossip::core::quorum::LeaseLength>::clamped(length) }
fn vouch_for_get(it: gossip::core::quorum::LeaseLength) -> std::time::Duration { <gossip::core::quorum::LeaseLength>::get(it) }
fn vouch_for_traits() where gossip::core::quorum::LeaseLength: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn vouch_for_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::LeaseLength: serde::de::Deserialize<'de> {} has(); }
fn vouch_for_traits_3() where u32: std::convert::From<gossip::core::quorum::LeaseLength> {}

fn names_alias(it: gossip::core::quorum::Names) { let _: gossip::core::quorum::Table<gossip::NodeId, (), { gossip::core::quorum::VOTERS_MAX }> = it; }

use gossip::core::quorum::Sighting as _;
fn sighting_build() { let _ = |opinion: gossip::Opinion, heard: std::time::Duration, outlived: bool, deaf: bool, isolated: bool| -> gossip::core::quorum::Observation { gossip::core::quorum::Observation { opinion, heard, outlived, deaf, isolated } }; }
fn sighting_traits() where gossip::core::quorum::Observation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::quorum::Witness as _;
fn witness_sight<This: gossip::core::quorum::Observations>(it: &This, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Observation> { <This as gossip::core::quorum::Observations>::sight(it, subject) }
fn witness_suspects<This: gossip::core::quorum::Observations>(it: &This) -> std::vec::Vec<gossip::core::quorum::Subject> { <This as gossip::core::quorum::Observations>::suspects(it) }
fn witness_trusts<This: gossip::core::quorum::Observations>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { <This as gossip::core::quorum::Observations>::trusts(it, voter, name) }
fn witness_heard_since<This: gossip::core::quorum::Observations>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Observations>::heard_since(it, voter, name) }
fn witness_round_trip<This: gossip::core::quorum::Observations>(it: &This, _voter: &gossip::StorageId, _name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Observations>::round_trip(it, _voter, _name) }
fn witness_identity<This: gossip::core::quorum::Observations>(it: &This, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { <This as gossip::core::quorum::Observations>::identity(it, name) }
fn witness_absent_since<This: gossip::core::quorum::Observations>(it: &This, _subject: &gossip::core::quorum::Subject) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Observations>::absent_since(it, _subject) }
fn witness_observers<This: gossip::core::quorum::Observations>(it: &This, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { <This as gossip::core::quorum::Observations>::observers(it, subject) }
fn witness_dyn(it: &dyn gossip::core::quorum::Observations) {  }
struct OwnWitness<This>(This);
impl<This> gossip::core::quorum::Observations for OwnWitness<This> {
    fn sight(self: &Self, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Observation> { loop {} }
    fn suspects(self: &Self) -> std::vec::Vec<gossip::core::quorum::Subject> { loop {} }
    fn trusts(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { loop {} }
    fn heard_since(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { loop {} }
    fn identity(self: &Self, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { loop {} }
    fn observers(self: &Self, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { loop {} }
}

fn quorum_storage_failed<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::storage_failed(it) }
fn quorum_set_awaiting_seeds<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, waits: bool) { <gossip::core::quorum::Quorum<R>>::set_awaiting_seeds(it, waits) }
fn quorum_note_cluster_epoch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, epoch: std::option::Option<gossip::Epoch>) { <gossip::core::quorum::Quorum<R>>::note_cluster_epoch(it, epoch) }
fn quorum_newest_decision<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> std::option::Option<gossip::wire::Message> { <gossip::core::quorum::Quorum<R>>::newest_decision(it) }
fn quorum_handle_probe_reply<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, question: u32, id: &gossip::NodeId, incarnation: gossip::Incarnation) { <gossip::core::quorum::Quorum<R>>::handle_probe_reply(it, now, question, id, incarnation) }
fn quorum_handle_address_unknown<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, question: u32) { <gossip::core::quorum::Quorum<R>>::handle_address_unknown(it, question) }
fn quorum_handle_local_pause<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) { <gossip::core::quorum::Quorum<R>>::handle_local_pause(it, length) }
fn quorum_standing<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::QuorumStatus { <gossip::core::quorum::Quorum<R>>::standing(it) }
fn quorum_vouch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, whom: &gossip::Identity, receipt: gossip::core::quorum::Moment) -> std::option::Option<(gossip::Epoch, gossip::core::quorum::LeaseLength)> { <gossip::core::quorum::Quorum<R>>::vouch(it, whom, receipt) }
fn quorum_handle_voucher<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, voter: gossip::StorageId, electorate: gossip::Epoch, length: gossip::core::quorum::LeaseLength, sent: gossip::core::quorum::Moment) { <gossip::core::quorum::Quorum<R>>::handle_voucher(it, voter, electorate, length, sent) }
fn quorum_handle_own_refusal<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::handle_own_refusal(it) }
fn quorum_ignores_floor_refusal<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, floor: gossip::Incarnation) -> bool { <gossip::core::quorum::Quorum<R>>::ignores_floor_refusal(it, floor) }
fn quorum_set_lease_length<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Quorum<R>>::set_lease_length(it, length) }
fn quorum_raise_cluster_version<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, level: gossip::wire::Minor) { <gossip::core::quorum::Quorum<R>>::raise_cluster_version(it, level) }
fn quorum_abort_reconfig<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::abort_reconfig(it) }
fn quorum_is_idle<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::is_idle(it) }
fn quorum_handle_message<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations), sender: gossip::core::quorum::Recipient, envelope: &gossip::wire::Envelope) { <gossip::core::quorum::Quorum<R>>::handle_message(it, now, seen, sender, envelope) }
fn quorum_handle_timeout<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations)) { <gossip::core::quorum::Quorum<R>>::handle_timeout(it, now, seen) }
fn quorum_handle_exit<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations), notice: &gossip::exit::ExitNotice) { <gossip::core::quorum::Quorum<R>>::handle_exit(it, now, seen, notice) }
fn quorum_handle_written<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations), good: bool) { <gossip::core::quorum::Quorum<R>>::handle_written(it, now, seen, good) }
fn quorum_disable_storage<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::disable_storage(it) }

fn register_propose<This: gossip::core::quorum::Register>(it: &mut This, cx: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::propose(it, cx, delta) }
fn register_handle_message<This: gossip::core::quorum::Register>(it: &mut This, cx: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_message(it, cx, from, message) }
fn register_handle_timeout<This: gossip::core::quorum::Register>(it: &mut This, cx: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_timeout(it, cx) }
struct OwnRegister<This>(This);
impl<This> gossip::core::quorum::Register for OwnRegister<This> where Self: std::fmt::Debug {
    fn rebase(self: &mut Self, now: std::time::Duration) { loop {} }
    fn propose(self: &mut Self, cx: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_message(self: &mut Self, cx: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_timeout(self: &mut Self, cx: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn poll_timeout(self: &Self) -> std::option::Option<std::time::Duration> { loop {} }
    fn is_busy(self: &Self, now: std::time::Duration) -> bool { loop {} }
}

use gossip::core::quorum::Wish as _;
fn wish_build_acquire() { let _ = |lease: gossip::LeaseName| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Acquire { lease } }; }
fn wish_build_release() { let _ = |lease: gossip::LeaseName, token: gossip::Epoch| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Release { lease, token } }; }
fn wish_build_leave() { let _ = || -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Leave }; }
fn wish_build_change() { let _ = |voters: gossip::core::quorum::Names, since: gossip::Epoch| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Change { voters, since } }; }
fn wish_build_set_vouch() { let _ = |length: gossip::core::quorum::LeaseLength| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::SetVouch { length } }; }
fn wish_build_unseal() { let _ = |since: gossip::Epoch| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Unseal { since } }; }
fn wish_match(it: &gossip::core::quorum::RequestKind) { match it {
    gossip::core::quorum::RequestKind::Acquire { .. } => {}
    gossip::core::quorum::RequestKind::Release { .. } => {}
    gossip::core::quorum::RequestKind::Leave { .. } => {}
    gossip::core::quorum::RequestKind::Change { .. } => {}
    gossip::core::quorum::RequestKind::SetVouch { .. } => {}
    gossip::core::quorum::RequestKind::Unseal { .. } => {}
} }
fn wish_traits() where gossip::core::quorum::RequestKind: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn wish_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::RequestKind: serde::de::Deserialize<'de> {} has(); }

fn settings_build() { let _ = |founders: std::vec::Vec<gossip::NodeId>, vouch_for: gossip::core::quorum::LeaseLength, rho: f64, margin: std::time::Duration, interval: std::time::Duration, ballot_timeout: std::time::Duration, answer_max: std::time::Duration, deaf_after: std::time::Duration| -> gossip::core::quorum::Settings { gossip::core::quorum::Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } }; }

fn subjects_alias(it: gossip::core::quorum::Subjects) { let _: gossip::core::quorum::Table<gossip::NodeId, gossip::Incarnation, _> = it; }

fn voters_alias(it: gossip::core::quorum::Voters) { let _: gossip::core::quorum::Table<gossip::StorageId, gossip::NodeId, { gossip::core::quorum::VOTERS_MAX }> = it; }

fn call_lease_of(voucher: gossip::core::quorum::LeaseLength, rho: f64, margin: std::time::Duration) -> std::time::Duration { gossip::core::quorum::lease_of(voucher, rho, margin) }

fn call_majority(voters: &gossip::core::quorum::Voters, agrees: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { gossip::core::quorum::majority(voters, agrees) }
}

mod gossip__crypto {
use gossip::seal::Entry as _;
fn entry_build_plain() { let _ = || -> gossip::crypto::Entry { gossip::crypto::Entry::Plain }; }
fn entry_build_key() { let _ = |field_0: [u8; 4]| -> gossip::crypto::Entry { gossip::crypto::Entry::Key(field_0) }; }
fn entry_match(it: &gossip::crypto::Entry) { match it {
    gossip::crypto::Entry::Plain { .. } => {}
    gossip::crypto::Entry::Key { .. } => {}
} }
fn entry_traits() where gossip::crypto::Entry: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::seal::Keys as _;
fn keys_max() -> usize { const { <gossip::crypto::Keys>::MAX } }
fn keys_entries(it: &gossip::crypto::Keys) -> impl std::iter::DoubleEndedIterator<Item = gossip::crypto::Entry> { <gossip::crypto::Keys>::entries(it) }
fn keys_is_closed(it: &gossip::crypto::Keys) -> bool { <gossip::crypto::Keys>::is_closed(it) }
fn keys_parse(text: &[u8], cluster: &str) -> std::result::Result<gossip::crypto::Keys, gossip::crypto::KeysError> { <gossip::crypto::Keys>::parse(text, cluster) }
fn keys_traits() where gossip::crypto::Keys: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::seal::KeysError as _;
fn keys_error_build_empty() { let _ = || -> gossip::crypto::KeysError { gossip::crypto::KeysError::Empty }; }
fn keys_error_build_encoding() { let _ = |wide: bool| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Encoding { wide } }; }
fn keys_error_build_word() { let _ = |line: usize, found: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Word { line, found } }; }
fn keys_error_build_words() { let _ = |line: usize, found: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Words { line, found } }; }
fn keys_error_build_length() { let _ = |line: usize, found: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Length { line, found } }; }
fn keys_error_build_base64() { let _ = |line: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Base64 { line } }; }
fn keys_error_build_twice() { let _ = |line: usize, first: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Twice { line, first } }; }
fn keys_error_build_tag() { let _ = |line: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Tag { line } }; }
fn keys_error_build_many() { let _ = |line: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Many { line } }; }
fn keys_error_build_cluster() { let _ = |field_0: gossip::IdError| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Cluster(field_0) }; }
fn keys_error_match(it: &gossip::crypto::KeysError) { match it {
    gossip::crypto::KeysError::Empty { .. } => {}
    gossip::crypto::KeysError::Encoding { .. } => {}
    gossip::crypto::KeysError::Word { .. } => {}
    gossip::crypto::KeysError::Words { .. } => {}
    gossip::crypto::KeysError::Length { .. } => {}
    gossip::crypto::KeysError::Base64 { .. } => {}
    gossip::crypto::KeysError::Twice { .. } => {}
    gossip::crypto::KeysError::Tag { .. } => {}
    gossip::crypto::KeysError::Many { .. } => {}
    gossip::crypto::KeysError::Cluster { .. } => {}
    _ => {}
} }
fn keys_error_traits() where gossip::crypto::KeysError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::seal::Sealer as _;
fn sealer_new(config: &gossip::Config, keys: gossip::crypto::Keys, identity: &gossip::Identity) -> gossip::crypto::Sealer { <gossip::crypto::Sealer>::new(config, keys, identity) }
fn sealer_begin(it: &mut gossip::crypto::Sealer, identity: &gossip::Identity) { <gossip::crypto::Sealer>::begin(it, identity) }
fn sealer_keys<'it>(it: &'it gossip::crypto::Sealer) -> &'it gossip::crypto::Keys { <gossip::crypto::Sealer>::keys(it) }
fn sealer_set_keys(it: &mut gossip::crypto::Sealer, keys: gossip::crypto::Keys) { <gossip::crypto::Sealer>::set_keys(it, keys) }
fn sealer_heard(it: &gossip::crypto::Sealer) -> impl std::iter::Iterator<Item = (gossip::InstanceId, gossip::crypto::Entry)> { <gossip::crypto::Sealer>::heard(it) }
fn sealer_entry_of(datagram: &[u8]) -> std::option::Option<gossip::crypto::Entry> { <gossip::crypto::Sealer>::entry_of(datagram) }
fn sealer_open(it: &mut gossip::crypto::Sealer, datagram: &mut [u8]) -> std::result::Result<usize, gossip::wire::Reject> { <gossip::crypto::Sealer>::open(it, datagram) }
fn sealer_seal(it: &mut gossip::crypto::Sealer, plain: &[u8], send: impl std::ops::FnMut(&[u8])) { <gossip::crypto::Sealer>::seal(it, plain, send) }
fn sealer_answered(it: &mut gossip::crypto::Sealer) { <gossip::crypto::Sealer>::answered(it) }
fn sealer_traits() where gossip::crypto::Sealer: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__exit {
const _: &str = gossip::exit::DIR_VARIABLE;

use gossip::wire::ExitNotice as _;
fn exit_notice_fields(it: &gossip::exit::ExitNotice) { let _: &gossip::Identity = &it.process; let _: &bool = &it.frees_leases; }
fn exit_notice_new(process: gossip::Identity, frees_leases: bool) -> gossip::exit::ExitNotice { <gossip::exit::ExitNotice>::new(process, frees_leases) }
fn exit_notice_traits() where gossip::exit::ExitNotice: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn external_work_finish(it: gossip::exit::ExternalWork) { <gossip::exit::ExternalWork>::finish(it) }
fn external_work_traits() where gossip::exit::ExternalWork: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn notify_error_build_read() { let _ = |path: std::path::PathBuf, source: std::io::Error| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Read { path, source } }; }
fn notify_error_build_foreign() { let _ = |path: std::path::PathBuf| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Foreign { path } }; }
fn notify_error_build_damaged() { let _ = |path: std::path::PathBuf| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Damaged { path } }; }
fn notify_error_build_keys() { let _ = |field_0: gossip::KeyFileError| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Keys(field_0) }; }
fn notify_error_build_send() { let _ = |from: std::string::String, source: std::io::Error| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Send { from, source } }; }
fn notify_error_match(it: &gossip::exit::NotifyError) { match it {
    gossip::exit::NotifyError::Read { .. } => {}
    gossip::exit::NotifyError::Foreign { .. } => {}
    gossip::exit::NotifyError::Damaged { .. } => {}
    gossip::exit::NotifyError::Keys { .. } => {}
    gossip::exit::NotifyError::Send { .. } => {}
    _ => {}
} }
fn notify_error_traits() where gossip::exit::NotifyError: std::convert::From<gossip::KeyFileError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn outcome_build_running() { let _ = || -> gossip::exit::Outcome { gossip::exit::Outcome::Running }; }
fn outcome_build_no_crash() { let _ = || -> gossip::exit::Outcome { gossip::exit::Outcome::NoCrash }; }
fn outcome_build_elsewhere() { let _ = || -> gossip::exit::Outcome { gossip::exit::Outcome::Elsewhere }; }
fn outcome_match(it: &gossip::exit::Outcome) { match it {
    gossip::exit::Outcome::Sent { notice: field_notice, recipients: field_recipients, .. } => { let _: &gossip::exit::ExitNotice = field_notice; let _: &usize = field_recipients; }
    gossip::exit::Outcome::Running { .. } => {}
    gossip::exit::Outcome::NoCrash { .. } => {}
    gossip::exit::Outcome::Elsewhere { .. } => {}
    _ => {}
} }
fn outcome_traits() where gossip::exit::Outcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn call_files(dir: impl std::convert::AsRef<std::path::Path>) -> std::result::Result<std::vec::Vec<std::path::PathBuf>, gossip::exit::NotifyError> { gossip::exit::files(dir) }

fn call_notify(file: impl std::convert::AsRef<std::path::Path>) -> std::result::Result<gossip::exit::Outcome, gossip::exit::NotifyError> { gossip::exit::notify(file) }
}

mod gossip__pool {
fn change_build_added() { let _ = |field_0: gossip::pool::Peer| -> gossip::pool::Change { gossip::pool::Change::Added(field_0) }; }
fn change_build_updated() { let _ = |before: gossip::pool::Peer, after: gossip::pool::Peer| -> gossip::pool::Change { gossip::pool::Change::Updated { before, after } }; }
fn change_build_removed() { let _ = |field_0: gossip::pool::Peer| -> gossip::pool::Change { gossip::pool::Change::Removed(field_0) }; }
fn change_match(it: &gossip::pool::Change) { match it {
    gossip::pool::Change::Added { .. } => {}
    gossip::pool::Change::Updated { .. } => {}
    gossip::pool::Change::Removed { .. } => {}
} }
fn change_peer<'it>(it: &'it gossip::pool::Change) -> &'it gossip::pool::Peer { <gossip::pool::Change>::peer(it) }
fn change_traits() where gossip::pool::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn filter_with(it: gossip::pool::Filter, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::pool::Filter { <gossip::pool::Filter>::with(it, key, value) }
fn filter_with_key(it: gossip::pool::Filter, key: impl std::convert::Into<std::string::String>) -> gossip::pool::Filter { <gossip::pool::Filter>::with_key(it, key) }
fn filter_in_zone(it: gossip::pool::Filter, zone: impl std::convert::Into<std::string::String>) -> gossip::pool::Filter { <gossip::pool::Filter>::in_zone(it, zone) }
fn filter_include_unready(it: gossip::pool::Filter) -> gossip::pool::Filter { <gossip::pool::Filter>::include_unready(it) }
fn filter_check(it: &gossip::pool::Filter) -> std::result::Result<(), gossip::MetadataError> { <gossip::pool::Filter>::check(it) }
fn filter_matches(it: &gossip::pool::Filter, metadata: &gossip::Metadata) -> bool { <gossip::pool::Filter>::matches(it, metadata) }
fn filter_admits(it: &gossip::pool::Filter, member: &gossip::Member) -> bool { <gossip::pool::Filter>::admits(it, member) }
fn filter_traits() where gossip::pool::Filter: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: std::time::Duration = gossip::pool::HOLD_DEFAULT;

fn peer_id<'it>(it: &'it gossip::pool::Peer) -> &'it gossip::NodeId { <gossip::pool::Peer>::id(it) }
fn peer_identity<'it>(it: &'it gossip::pool::Peer) -> &'it gossip::Identity { <gossip::pool::Peer>::identity(it) }
fn peer_addr(it: &gossip::pool::Peer) -> std::net::SocketAddr { <gossip::pool::Peer>::addr(it) }
fn peer_metadata<'it>(it: &'it gossip::pool::Peer) -> &'it gossip::Metadata { <gossip::pool::Peer>::metadata(it) }
fn peer_value<'it>(it: &'it gossip::pool::Peer, key: &str) -> std::option::Option<&'it str> { <gossip::pool::Peer>::value(it, key) }
fn peer_traits() where gossip::pool::Peer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::sync::Arc<gossip::Record>> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn peer_traits_2() where gossip::pool::Snapshot: std::iter::FromIterator<gossip::pool::Peer> {}

fn snapshot_len(it: &gossip::pool::Snapshot) -> usize { <gossip::pool::Snapshot>::len(it) }
fn snapshot_is_empty(it: &gossip::pool::Snapshot) -> bool { <gossip::pool::Snapshot>::is_empty(it) }
fn snapshot_iter<'it>(it: &'it gossip::pool::Snapshot) -> std::slice::Iter<'it, gossip::pool::Peer> { <gossip::pool::Snapshot>::iter(it) }
fn snapshot_as_slice<'it>(it: &'it gossip::pool::Snapshot) -> &'it [gossip::pool::Peer] { <gossip::pool::Snapshot>::as_slice(it) }
fn snapshot_get<'it>(it: &'it gossip::pool::Snapshot, id: &gossip::NodeId) -> std::option::Option<&'it gossip::pool::Peer> { <gossip::pool::Snapshot>::get(it, id) }
fn snapshot_rank(it: &gossip::pool::Snapshot) -> std::option::Option<usize> { <gossip::pool::Snapshot>::rank(it) }
fn snapshot_rank_of(it: &gossip::pool::Snapshot, id: &gossip::NodeId) -> std::option::Option<usize> { <gossip::pool::Snapshot>::rank_of(it, id) }
fn snapshot_changes_to(it: &gossip::pool::Snapshot, after: &gossip::pool::Snapshot) -> std::vec::Vec<gossip::pool::Change> { <gossip::pool::Snapshot>::changes_to(it, after) }
fn snapshot_owner<'it>(it: &'it gossip::pool::Snapshot, key: impl std::convert::AsRef<[u8]>) -> std::option::Option<&'it gossip::pool::Peer> { <gossip::pool::Snapshot>::owner(it, key) }
fn snapshot_owns(it: &gossip::pool::Snapshot, key: impl std::convert::AsRef<[u8]>) -> bool { <gossip::pool::Snapshot>::owns(it, key) }
fn snapshot_replicas<'it, K: std::convert::AsRef<[u8]>>(it: &'it gossip::pool::Snapshot, key: K) -> impl std::iter::Iterator<Item = &'it gossip::pool::Peer> + use<'_, K> { <gossip::pool::Snapshot>::replicas::<K>(it, key) }
fn snapshot_replicas_across_zones<'it, K: std::convert::AsRef<[u8]>>(it: &'it gossip::pool::Snapshot, key: K) -> impl std::iter::Iterator<Item = &'it gossip::pool::Peer> + use<'_, K> { <gossip::pool::Snapshot>::replicas_across_zones::<K>(it, key) }
fn snapshot_zone_count(it: &gossip::pool::Snapshot) -> usize { <gossip::pool::Snapshot>::zone_count(it) }
fn snapshot_traits<'a>() { fn has<'a>() where &'a gossip::pool::Snapshot: std::iter::IntoIterator<Item = &'a gossip::pool::Peer, IntoIter = std::slice::Iter<'a, gossip::pool::Peer>> {} has(); }
fn snapshot_traits_2() where gossip::pool::Snapshot: std::clone::Clone + std::default::Default + std::fmt::Debug + std::iter::FromIterator<gossip::pool::Peer> + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tracker_new(local: gossip::NodeId, filter: gossip::pool::Filter, hold: std::time::Duration) -> gossip::pool::Tracker { <gossip::pool::Tracker>::new(local, filter, hold) }
fn tracker_snapshot<'it>(it: &'it gossip::pool::Tracker) -> &'it gossip::pool::Snapshot { <gossip::pool::Tracker>::snapshot(it) }
fn tracker_poll_timeout(it: &gossip::pool::Tracker) -> std::option::Option<std::time::Duration> { <gossip::pool::Tracker>::poll_timeout(it) }
fn tracker_update(it: &mut gossip::pool::Tracker, now: std::time::Duration, members: impl std::iter::IntoIterator<Item = gossip::Member>) -> bool { <gossip::pool::Tracker>::update(it, now, members) }
fn tracker_handle_rejoin(it: &mut gossip::pool::Tracker, now: std::time::Duration, grace: std::time::Duration) { <gossip::pool::Tracker>::handle_rejoin(it, now, grace) }
fn tracker_traits() where gossip::pool::Tracker: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__report {
fn counters_fields(it: &gossip::report::Counters) { let _: &u64 = &it.conflicts; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.members_refused; let _: &u64 = &it.news_dropped; let _: &u64 = &it.paused_us; let _: &u64 = &it.pauses; let _: &u64 = &it.probes; let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.rejected; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.senseless; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.strangers; let _: &u64 = &it.syncs; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; }

fn report_match(it: &gossip::report::Report) { match it {
    gossip::report::Report::Unreachable { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Reachable { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Forgotten { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::SuspicionReason { observer: field_observer, node: field_node, incarnation: field_incarnation, reason: field_reason, .. } => { let _: &gossip::NodeId = field_observer; let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &gossip::report::SuspicionReason = field_reason; }
    gossip::report::Report::DuplicateCluster { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::StoreFailed { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::StoreRecovered { .. } => {  }
    gossip::report::Report::TakeoverPending { node: field_node, wait: field_wait, record_lost: field_record_lost, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &std::option::Option<f64> = field_wait; let _: &bool = field_record_lost; let _: &std::string::String = field_message; }
    gossip::report::Report::TakeoverCancelled { node: field_node, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &std::string::String = field_message; }
    gossip::report::Report::TakenOver { epoch: field_epoch, .. } => { let _: &gossip::Epoch = field_epoch; }
    _ => {}
} }
fn report_level(level: &gossip::ClusterVersion) -> gossip::report::Report { <gossip::report::Report>::level(level) }
fn report_standing(own: &gossip::NodeId, standing: gossip::QuorumStatus, epoch: std::option::Option<gossip::Epoch>, storage: gossip::StorageState) -> gossip::report::Report { <gossip::report::Report>::standing(own, standing, epoch, storage) }

fn standing_traits() where gossip::report::Standing: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::QuorumStatus> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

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
fn suspicion_reason_traits() where gossip::report::SuspicionReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::SuspicionReason> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspicion_reason_traits_2<'de>() { fn has<'de>() where gossip::report::SuspicionReason: serde::de::Deserialize<'de> {} has(); }

fn view_fields(it: &gossip::report::View) { let _: &gossip::Epoch = &it.epoch; let _: &gossip::ClusterId = &it.genesis; let _: &std::vec::Vec<gossip::NodeId> = &it.voters; let _: &std::option::Option<std::vec::Vec<gossip::NodeId>> = &it.next; let _: &f64 = &it.lease; let _: &u8 = &it.level; let _: &std::vec::Vec<gossip::report::Life> = &it.suspended; let _: &std::vec::Vec<gossip::report::Life> = &it.dead; let _: &std::vec::Vec<gossip::report::Life> = &it.left; let _: &std::vec::Vec<gossip::report::Grant> = &it.leases; }
}

mod gossip__state {
fn batch_new() -> gossip::state::Batch { <gossip::state::Batch>::new() }
fn batch_set(it: gossip::state::Batch, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>) -> gossip::state::Batch { <gossip::state::Batch>::set(it, key, value) }
fn batch_set_with_ttl(it: gossip::state::Batch, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>, ttl: std::time::Duration) -> gossip::state::Batch { <gossip::state::Batch>::set_with_ttl(it, key, value, ttl) }
fn batch_remove(it: gossip::state::Batch, key: impl std::convert::Into<std::string::String>) -> gossip::state::Batch { <gossip::state::Batch>::remove(it, key) }
fn batch_is_empty(it: &gossip::state::Batch) -> bool { <gossip::state::Batch>::is_empty(it) }
fn batch_traits() where gossip::state::Batch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn change_match(it: &gossip::state::Change) { match it {
    gossip::state::Change::Set { member: field_member, key: field_key, value: field_value, .. } => { let _: &gossip::NodeId = field_member; let _: &std::string::String = field_key; let _: &std::sync::Arc<[u8]> = field_value; }
    gossip::state::Change::Removed { member: field_member, key: field_key, .. } => { let _: &gossip::NodeId = field_member; let _: &std::string::String = field_key; }
    gossip::state::Change::Status { member: field_member, status: field_status, .. } => { let _: &gossip::NodeId = field_member; let _: &gossip::state::Status = field_status; }
    _ => {}
} }
fn change_traits() where gossip::state::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn cursor_new(prefix: impl std::convert::Into<std::string::String>) -> gossip::state::Cursor { <gossip::state::Cursor>::new(prefix) }
fn cursor_next(it: &mut gossip::state::Cursor, latest: &gossip::state::Snapshot) -> std::option::Option<gossip::state::Change> { <gossip::state::Cursor>::next(it, latest) }
fn cursor_traits() where gossip::state::Cursor: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::state::KEY_MAX;

const _: usize = gossip::state::KEY_OVERHEAD;

fn member_state_get<'it>(it: &'it gossip::state::MemberState, key: &str) -> std::option::Option<&'it [u8]> { <gossip::state::MemberState>::get(it, key) }
fn member_state_get_str<'it>(it: &'it gossip::state::MemberState, key: &str) -> std::option::Option<&'it str> { <gossip::state::MemberState>::get_str(it, key) }
fn member_state_iter<'it>(it: &'it gossip::state::MemberState) -> impl std::iter::Iterator<Item = (&'it str, &'it [u8])> { <gossip::state::MemberState>::iter(it) }
fn member_state_with_prefix<'a>(it: &'a gossip::state::MemberState, prefix: &str) -> impl std::iter::Iterator<Item = (&'a str, &'a [u8])> { <gossip::state::MemberState>::with_prefix(it, prefix) }
fn member_state_len(it: &gossip::state::MemberState) -> usize { <gossip::state::MemberState>::len(it) }
fn member_state_is_empty(it: &gossip::state::MemberState) -> bool { <gossip::state::MemberState>::is_empty(it) }
fn member_state_size(it: &gossip::state::MemberState) -> usize { <gossip::state::MemberState>::size(it) }
fn member_state_version(it: &gossip::state::MemberState) -> u64 { <gossip::state::MemberState>::version(it) }
fn member_state_status(it: &gossip::state::MemberState) -> gossip::state::Status { <gossip::state::MemberState>::status(it) }
fn member_state_traits() where gossip::state::MemberState: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn snapshot_of<'it>(it: &'it gossip::state::Snapshot, member: &gossip::NodeId) -> std::option::Option<&'it gossip::state::MemberState> { <gossip::state::Snapshot>::of(it, member) }
fn snapshot_iter<'it>(it: &'it gossip::state::Snapshot) -> impl std::iter::ExactSizeIterator<Item = (&'it gossip::NodeId, &'it gossip::state::MemberState)> { <gossip::state::Snapshot>::iter(it) }
fn snapshot_with_prefix<'a>(it: &'a gossip::state::Snapshot, prefix: &str) -> impl std::iter::Iterator<Item = (&'a gossip::NodeId, &'a str, &'a [u8])> { <gossip::state::Snapshot>::with_prefix(it, prefix) }
fn snapshot_traits() where gossip::state::Snapshot: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn state_write(it: &gossip::state::State, batch: gossip::state::Batch) -> std::result::Result<u64, gossip::NodeError> { super::send(<gossip::state::State>::write(it, batch)).await }
async fn state_set(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>) -> std::result::Result<u64, gossip::NodeError> { <gossip::state::State>::set(it, key, value).await }
async fn state_set_with_ttl(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>, ttl: std::time::Duration) -> std::result::Result<u64, gossip::NodeError> { <gossip::state::State>::set_with_ttl(it, key, value, ttl).await }
async fn state_remove(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>) -> std::result::Result<u64, gossip::NodeError> { <gossip::state::State>::remove(it, key).await }
fn state_snapshot(it: &gossip::state::State) -> gossip::state::Snapshot { <gossip::state::State>::snapshot(it) }
fn state_of(it: &gossip::state::State, member: &gossip::NodeId) -> std::option::Option<gossip::state::MemberState> { <gossip::state::State>::of(it, member) }
fn state_subscribe(it: &gossip::state::State, prefix: impl std::convert::Into<std::string::String>) -> gossip::state::Subscription { <gossip::state::State>::subscribe(it, prefix) }
async fn state_caught_up(it: &gossip::state::State) -> std::result::Result<(), gossip::Stopped> { super::send(<gossip::state::State>::caught_up(it)).await }
async fn state_wait_for(it: &gossip::state::State, condition: impl std::ops::FnMut(&gossip::state::Snapshot) -> bool) -> std::result::Result<gossip::state::Snapshot, gossip::Stopped> { <gossip::state::State>::wait_for(it, condition).await }
async fn state_stats(it: &gossip::state::State) -> std::result::Result<gossip::state::Stats, gossip::Stopped> { super::send(<gossip::state::State>::stats(it)).await }
fn state_traits() where gossip::state::State: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn stats_fields(it: &gossip::state::Stats) { let _: &u64 = &it.sent_bytes; let _: &u64 = &it.received_bytes; let _: &u64 = &it.pieces_lost; let _: &u64 = &it.backoffs; let _: &u64 = &it.transfers_failed; }
fn stats_traits() where gossip::state::Stats: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn status_build_live() { let _ = || -> gossip::state::Status { gossip::state::Status::Live }; }
fn status_build_stale() { let _ = || -> gossip::state::Status { gossip::state::Status::Stale }; }
fn status_build_gone() { let _ = || -> gossip::state::Status { gossip::state::Status::Gone }; }
fn status_match(it: &gossip::state::Status) { match it {
    gossip::state::Status::Live { .. } => {}
    gossip::state::Status::Stale { .. } => {}
    gossip::state::Status::Gone { .. } => {}
    _ => {}
} }
fn status_traits() where gossip::state::Status: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn subscription_next(it: &mut gossip::state::Subscription) -> std::option::Option<gossip::state::Change> { super::send(<gossip::state::Subscription>::next(it)).await }
fn subscription_traits() where gossip::state::Subscription: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::state::VALUE_MAX;

fn write_error_build_key() { let _ = |len: usize| -> gossip::state::WriteError { gossip::state::WriteError::Key { len } }; }
fn write_error_build_value() { let _ = |key: std::string::String, len: usize| -> gossip::state::WriteError { gossip::state::WriteError::Value { key, len } }; }
fn write_error_build_full() { let _ = |size: usize, max: usize| -> gossip::state::WriteError { gossip::state::WriteError::Full { size, max } }; }
fn write_error_build_not_running() { let _ = || -> gossip::state::WriteError { gossip::state::WriteError::NotRunning }; }
fn write_error_match(it: &gossip::state::WriteError) { match it {
    gossip::state::WriteError::Key { .. } => {}
    gossip::state::WriteError::Value { .. } => {}
    gossip::state::WriteError::Full { .. } => {}
    gossip::state::WriteError::NotRunning { .. } => {}
    _ => {}
} }
fn write_error_traits() where gossip::NodeError: std::convert::From<gossip::state::WriteError> {}
fn write_error_traits_2() where gossip::state::WriteError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__store {
fn claim_fields(it: &gossip::store::Claim) { let _: &u64 = &it.id; let _: &gossip::NodeId = &it.by; let _: &std::net::SocketAddr = &it.addr; let _: &std::time::Duration = &it.grace; let _: &bool = &it.record_lost; }
fn claim_traits() where gossip::store::Claim: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn claim_traits_2<'de>() { fn has<'de>() where gossip::store::Claim: serde::de::Deserialize<'de> {} has(); }

const _: &str = gossip::store::INITIAL_RECORD;

fn pending_takeover_fields(it: &gossip::store::PendingTakeover) { let _: &gossip::NodeId = &it.by; let _: &std::option::Option<std::time::Duration> = &it.remaining; let _: &bool = &it.record_lost; }
fn pending_takeover_traits() where gossip::store::PendingTakeover: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: std::time::Duration = gossip::store::REQUEST_TIMEOUT;

fn record_fields(it: &gossip::store::Record) { let _: &std::option::Option<gossip::NodeId> = &it.cluster; let _: &std::option::Option<std::sync::Arc<gossip::View>> = &it.view; let _: &gossip::Epoch = &it.last_takeover; let _: &std::vec::Vec<(u64, gossip::core::quorum::Delta)> = &it.decisions; let _: &gossip::core::quorum::Table<gossip::StorageId, gossip::store::Registration, _> = &it.voters; let _: &std::option::Option<gossip::store::Claim> = &it.claim; }
fn record_encode(it: &gossip::store::Record) -> std::vec::Vec<u8> { <gossip::store::Record>::encode(it) }
fn record_decode(bytes: &[u8]) -> std::result::Result<gossip::store::Record, gossip::store::RecordError> { <gossip::store::Record>::decode(bytes) }
fn record_traits() where gossip::store::Record: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn record_traits_2<'de>() { fn has<'de>() where gossip::store::Record: serde::de::Deserialize<'de> {} has(); }

fn record_error_build_foreign() { let _ = || -> gossip::store::RecordError { gossip::store::RecordError::Foreign }; }
fn record_error_build_newer() { let _ = || -> gossip::store::RecordError { gossip::store::RecordError::Newer }; }
fn record_error_build_corrupt() { let _ = || -> gossip::store::RecordError { gossip::store::RecordError::Corrupt }; }
fn record_error_match(it: &gossip::store::RecordError) { match it {
    gossip::store::RecordError::Foreign { .. } => {}
    gossip::store::RecordError::Newer { .. } => {}
    gossip::store::RecordError::Corrupt { .. } => {}
    _ => {}
} }
fn record_error_traits() where gossip::store::RecordError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn registration_fields(it: &gossip::store::Registration) { let _: &std::net::SocketAddr = &it.addr; let _: &std::time::Duration = &it.grace; let _: &bool = &it.retired; }
fn registration_traits() where gossip::store::Registration: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn registration_traits_2<'de>() { fn has<'de>() where gossip::store::Registration: serde::de::Deserialize<'de> {} has(); }

fn store_read<This: gossip::store::Store>(it: &mut This) -> impl std::future::Future<Output = std::result::Result<std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>, gossip::store::StoreError>> + std::marker::Send { <This as gossip::store::Store>::read(it) }
fn store_swap<This: gossip::store::Store>(it: &mut This, expected: std::option::Option<&gossip::store::Version>, record: &[u8]) -> impl std::future::Future<Output = std::result::Result<std::option::Option<gossip::store::Version>, gossip::store::StoreError>> + std::marker::Send { <This as gossip::store::Store>::swap(it, expected, record) }
struct OwnStore<This>(This);
impl<This> gossip::store::Store for OwnStore<This> where Self: std::marker::Send + 'static {
    fn read(self: &mut Self) -> impl std::future::Future<Output = std::result::Result<std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>, gossip::store::StoreError>> + std::marker::Send { async { loop {} } }
    fn swap(self: &mut Self, expected: std::option::Option<&gossip::store::Version>, record: &[u8]) -> impl std::future::Future<Output = std::result::Result<std::option::Option<gossip::store::Version>, gossip::store::StoreError>> + std::marker::Send { async { loop {} } }
}

fn store_counters_fields(it: &gossip::store::StoreCounters) { let _: &u64 = &it.reads; let _: &u64 = &it.writes; let _: &u64 = &it.conflicts; let _: &u64 = &it.errors; let _: &u64 = &it.claims_removed; let _: &u64 = &it.takeovers; }
fn store_counters_traits() where gossip::store::StoreCounters: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_error_new(message: impl std::fmt::Display) -> gossip::store::StoreError { <gossip::store::StoreError>::new(message) }
fn store_error_with_retry_after(it: gossip::store::StoreError, delay: std::time::Duration) -> gossip::store::StoreError { <gossip::store::StoreError>::with_retry_after(it, delay) }
fn store_error_retry_after(it: &gossip::store::StoreError) -> std::option::Option<std::time::Duration> { <gossip::store::StoreError>::retry_after(it) }
fn store_error_traits() where gossip::store::StoreError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_reply_build_read() { let _ = |field_0: std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>| -> gossip::store::StoreReply { gossip::store::StoreReply::Read(field_0) }; }
fn store_reply_build_swapped() { let _ = |field_0: std::option::Option<gossip::store::Version>| -> gossip::store::StoreReply { gossip::store::StoreReply::Swapped(field_0) }; }
fn store_reply_build_failed() { let _ = |field_0: gossip::store::StoreError| -> gossip::store::StoreReply { gossip::store::StoreReply::Failed(field_0) }; }
fn store_reply_match(it: &gossip::store::StoreReply) { match it {
    gossip::store::StoreReply::Read { .. } => {}
    gossip::store::StoreReply::Swapped { .. } => {}
    gossip::store::StoreReply::Failed { .. } => {}
    _ => {}
} }
fn store_reply_traits() where gossip::store::StoreReply: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_request_build_read() { let _ = || -> gossip::store::StoreRequest { gossip::store::StoreRequest::Read }; }
fn store_request_build_swap() { let _ = |expected: std::option::Option<gossip::store::Version>, record: std::vec::Vec<u8>| -> gossip::store::StoreRequest { gossip::store::StoreRequest::Swap { expected, record } }; }
fn store_request_match(it: &gossip::store::StoreRequest) { match it {
    gossip::store::StoreRequest::Read { .. } => {}
    gossip::store::StoreRequest::Swap { .. } => {}
    _ => {}
} }
fn store_request_traits() where gossip::store::StoreRequest: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_status_fields(it: &gossip::store::StoreStatus) { let _: &std::option::Option<std::time::Duration> = &it.grace; let _: &std::option::Option<gossip::store::StoreError> = &it.error; let _: &std::option::Option<std::time::Duration> = &it.last_success; let _: &bool = &it.voter; let _: &std::option::Option<std::time::Duration> = &it.vouches_for; let _: &std::option::Option<gossip::store::PendingTakeover> = &it.takeover; let _: &usize = &it.record_len; let _: &gossip::store::StoreCounters = &it.counters; }
fn store_status_traits() where gossip::store::StoreStatus: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn version_new(text: impl std::convert::Into<std::sync::Arc<str>>) -> gossip::store::Version { <gossip::store::Version>::new(text) }
fn version_as_str<'it>(it: &'it gossip::store::Version) -> &'it str { <gossip::store::Version>::as_str(it) }
fn version_traits() where gossip::store::Version: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__wire {
fn batch_fields(it: &gossip::wire::Batch) { let _: &std::vec::Vec<gossip::wire::Message> = &it.messages; }
fn batch_traits() where gossip::wire::Batch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn caller_build() { let _ = |joined: bool, addressee: std::option::Option<gossip::wire::Key>| -> gossip::wire::Caller { gossip::wire::Caller { joined, addressee } }; }
fn caller_traits() where gossip::wire::Caller: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn encoder_new<'a>(config: &'a gossip::Config, buf: &'a mut [u8; 1200], from: gossip::InstanceId, to: gossip::wire::Tag, head: &gossip::wire::Head) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::new(config, buf, from, to, head) }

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

fn state_message_traits() where gossip::wire::StateMessage: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn state_rounds_traits() where gossip::wire::StateRounds: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn state_summary_fields(it: &gossip::wire::StateSummary) { let _: &u64 = &it.latest; let _: &u64 = &it.digest; }
fn state_summary_traits() where gossip::wire::StateSummary: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voucher_build() { let _ = |bond: gossip::wire::Key, electorate: gossip::Epoch, length: gossip::core::quorum::LeaseLength| -> gossip::wire::Voucher { gossip::wire::Voucher { bond, electorate, length } }; }
}

mod gossip_store {
fn etcd_new(endpoints: impl std::iter::IntoIterator<Item = impl std::convert::AsRef<str>>, key: &str) -> std::result::Result<gossip_store::Etcd, gossip_store::SetupError> { <gossip_store::Etcd>::new(endpoints, key) }
fn etcd_with_tls(it: gossip_store::Etcd, tls: gossip_store::Tls) -> std::result::Result<gossip_store::Etcd, gossip_store::SetupError> { <gossip_store::Etcd>::with_tls(it, tls) }
fn etcd_with_user(it: gossip_store::Etcd, name: &str, password_file: impl std::convert::Into<std::path::PathBuf>) -> std::result::Result<gossip_store::Etcd, gossip_store::SetupError> { <gossip_store::Etcd>::with_user(it, name, password_file) }
fn etcd_traits() where gossip_store::Etcd: gossip::store::Store + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn kubernetes_in_cluster(lease: &str) -> std::result::Result<gossip_store::Kubernetes, gossip_store::SetupError> { <gossip_store::Kubernetes>::in_cluster(lease) }
fn kubernetes_new(server: &str, account: impl std::convert::Into<std::path::PathBuf>, lease: &str) -> std::result::Result<gossip_store::Kubernetes, gossip_store::SetupError> { <gossip_store::Kubernetes>::new(server, account, lease) }
fn kubernetes_traits() where gossip_store::Kubernetes: gossip::store::Store + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn setup_error_traits() where gossip_store::SetupError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tls_new(ca_file: impl std::convert::Into<std::path::PathBuf>) -> gossip_store::Tls { <gossip_store::Tls>::new(ca_file) }
fn tls_with_client_certificate(it: gossip_store::Tls, cert_file: impl std::convert::Into<std::path::PathBuf>, key_file: impl std::convert::Into<std::path::PathBuf>) -> gossip_store::Tls { <gossip_store::Tls>::with_client_certificate(it, cert_file, key_file) }
fn tls_traits() where gossip_store::Tls: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}
