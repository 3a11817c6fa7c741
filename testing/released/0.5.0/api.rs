//! The public items that this release added or extended, used as programs may use them.

fn send<T: Send>(it: T) -> T { it }

mod fencing_gate {
fn fencing_gate_new(cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::new(cluster_id, lease) }
fn fencing_gate_resume(cluster_id: u64, lease: &str, highest: std::option::Option<fencing_gate::Token>) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::resume(cluster_id, lease, highest) }
fn fencing_gate_admit(it: &mut fencing_gate::FencingGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::admit(it, cluster_id, lease, token) }
fn fencing_gate_check(it: &fencing_gate::FencingGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::check(it, cluster_id, lease, token) }
fn fencing_gate_cluster_id(it: &fencing_gate::FencingGate) -> u64 { <fencing_gate::FencingGate>::cluster_id(it) }

fn persistent_gate_create(path: impl std::convert::AsRef<std::path::Path>, cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::create(path, cluster_id, lease) }
fn persistent_gate_open(path: impl std::convert::AsRef<std::path::Path>, cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::open(path, cluster_id, lease) }
fn persistent_gate_admit(it: &mut fencing_gate::PersistentGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::admit(it, cluster_id, lease, token) }
fn persistent_gate_check(it: &fencing_gate::PersistentGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::check(it, cluster_id, lease, token) }
}

mod gossip {
async fn builder_start(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::error::StartError> { super::send(<gossip::Builder>::start(it)).await }
async fn builder_start_on_thread(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::error::StartError> { super::send(<gossip::Builder>::start_on_thread(it)).await }
async fn builder_start_from(it: gossip::Builder, handover: gossip::exit::Handover) -> std::result::Result<gossip::Node, gossip::error::StartError> { super::send(<gossip::Builder>::start_from(it, handover)).await }
fn builder_transport(it: gossip::Builder, transport: impl gossip::transport::Transport) -> gossip::Builder { <gossip::Builder>::transport(it, transport) }
fn builder_on_eviction(it: gossip::Builder, what: gossip::voters::OnEviction) -> gossip::Builder { <gossip::Builder>::on_eviction(it, what) }
fn builder_on_wrong_clock(it: gossip::Builder, what: gossip::clock::OnWrongClock) -> gossip::Builder { <gossip::Builder>::on_wrong_clock(it, what) }

fn config_store_timeout(it: &gossip::Config) -> std::time::Duration { <gossip::Config>::store_timeout(it) }

fn config_builder_abandon_history(it: gossip::ConfigBuilder, cluster_id: gossip::lease::ClusterId) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::abandon_history(it, cluster_id) }
fn config_builder_build(it: gossip::ConfigBuilder) -> std::result::Result<gossip::Config, gossip::error::ConfigError> { <gossip::ConfigBuilder>::build(it) }
fn config_builder_indirect_probes(it: gossip::ConfigBuilder, indirect_probes: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::indirect_probes(it, indirect_probes) }
fn config_builder_store_timeout(it: gossip::ConfigBuilder, store_timeout: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::store_timeout(it, store_timeout) }

fn event_build_metadata_changed() { let _ = |id: gossip::NodeId, changes: std::sync::Arc<[gossip::member::MetadataChange]>| -> gossip::Event { gossip::Event::MetadataChanged { id, changes } }; }
fn event_build_suspicion_reason() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, incarnation: gossip::Incarnation, reason: gossip::member::SuspicionReason| -> gossip::Event { gossip::Event::SuspicionReason { observer, target, incarnation, reason } }; }
fn event_build_refused() { let _ = |by: std::net::SocketAddr, reason: gossip::member::Refusal| -> gossip::Event { gossip::Event::Refused { by, reason } }; }
fn event_build_name_conflict() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, known: gossip::member::BootId, other: gossip::member::BootId| -> gossip::Event { gossip::Event::NameConflict { id, incarnation, known, other } }; }
fn event_build_view() { let _ = |view: std::sync::Arc<gossip::voters::View>| -> gossip::Event { gossip::Event::View { view } }; }
fn event_build_standing() { let _ = |standing: gossip::voters::QuorumStatus, epoch: gossip::lease::Epoch| -> gossip::Event { gossip::Event::Standing { standing, epoch } }; }
fn event_build_lease() { let _ = |lease: gossip::lease::LeaseName, token: std::option::Option<gossip::lease::Epoch>, state: gossip::lease::LeaseState| -> gossip::Event { gossip::Event::Lease { lease, token, state } }; }
fn event_build_lease_safe() { let _ = |lease: gossip::lease::LeaseName, token: gossip::lease::Epoch| -> gossip::Event { gossip::Event::LeaseSafe { lease, token } }; }
fn event_build_votes() { let _ = |votes: std::sync::Arc<gossip::voters::VoterHealth>| -> gossip::Event { gossip::Event::Votes { votes } }; }
fn event_build_history_abandoned() { let _ = |view: std::sync::Arc<gossip::voters::View>| -> gossip::Event { gossip::Event::HistoryAbandoned { view } }; }
fn event_build_duplicate_cluster() { let _ = |genesis: gossip::lease::ClusterId| -> gossip::Event { gossip::Event::DuplicateCluster { genesis } }; }
fn event_build_outdated() { let _ = |id: gossip::NodeId, reads: gossip::core::Minor| -> gossip::Event { gossip::Event::Outdated { id, reads } }; }
fn event_build_founders_differ() { let _ = |by: gossip::member::StorageId, theirs: std::vec::Vec<gossip::NodeId>, ours: std::vec::Vec<gossip::NodeId>, their_lease: std::option::Option<std::time::Duration>, our_lease: std::time::Duration| -> gossip::Event { gossip::Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } }; }
fn event_build_lease_length_unfit() { let _ = |length: std::time::Duration, problem: gossip::error::ConfigError| -> gossip::Event { gossip::Event::LeaseLengthUnfit { length, problem } }; }
fn event_build_request_denied() { let _ = |reason: gossip::lease::Denial| -> gossip::Event { gossip::Event::RequestDenied { reason } }; }
fn event_build_clock_off() { let _ = |id: gossip::NodeId, ahead: gossip::clock::ClockOffset| -> gossip::Event { gossip::Event::ClockOff { id, ahead } }; }
fn event_build_taken_over() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Event { gossip::Event::TakenOver { epoch } }; }
fn event_build_vote_not_handed_over() { let _ = |has_store: bool| -> gossip::Event { gossip::Event::VoteNotHandedOver { has_store } }; }
fn event_build_state_not_handed_over() { let _ = |version: u64| -> gossip::Event { gossip::Event::StateNotHandedOver { version } }; }
fn event_match(it: &gossip::Event) { match it {
    gossip::Event::VoteNotHandedOver { .. } => {}
    gossip::Event::StateNotHandedOver { .. } => {}
    _ => {}
} }

fn identity_build() { let _ = |id: gossip::NodeId, storage: gossip::member::StorageId, incarnation: gossip::Incarnation, boot: gossip::member::BootId| -> gossip::Identity { gossip::Identity { id, storage, incarnation, boot } }; }
fn identity_instance_id(it: &gossip::Identity) -> gossip::core::InstanceId { <gossip::Identity>::instance_id(it) }

fn incarnation_new(value: u64) -> std::result::Result<gossip::Incarnation, gossip::error::IdError> { <gossip::Incarnation>::new(value) }
fn incarnation_traits() where gossip::Incarnation: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = gossip::error::IdError> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn leave_outcome_build() { let _ = |acknowledged: usize, told: usize| -> gossip::LeaveOutcome { gossip::LeaveOutcome { acknowledged, told } }; }
fn leave_outcome_traits() where gossip::LeaveOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn member_build() { let _ = |record: std::sync::Arc<gossip::Record>, opinion: std::option::Option<gossip::Opinion>, accusers: usize, link: std::option::Option<gossip::member::Link>, verdict: gossip::Verdict| -> gossip::Member { gossip::Member { record, opinion, accusers, link, verdict } }; }

fn metadata_set(it: &mut gossip::Metadata, key: &str, value: &str) -> std::result::Result<bool, gossip::error::MetadataError> { <gossip::Metadata>::set(it, key, value) }
fn metadata_changes_to(it: &gossip::Metadata, after: &gossip::Metadata) -> std::vec::Vec<gossip::member::MetadataChange> { <gossip::Metadata>::changes_to(it, after) }
fn metadata_connected() -> &'static str { const { <gossip::Metadata>::CONNECTED } }
fn metadata_flapping() -> &'static str { const { <gossip::Metadata>::FLAPPING } }
fn metadata_is_partially_connected(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_partially_connected(it) }

async fn node_ready(it: &gossip::Node) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::Node>::ready(it)).await }
async fn node_rejoined(it: &gossip::Node, before: gossip::Incarnation) -> std::result::Result<gossip::Incarnation, gossip::error::Stopped> { super::send(<gossip::Node>::rejoined(it, before)).await }
async fn node_leave(it: &gossip::Node) -> std::result::Result<gossip::LeaveOutcome, gossip::error::Stopped> { super::send(<gossip::Node>::leave(it)).await }
async fn node_shutdown(it: &gossip::Node) -> gossip::error::StopReason { super::send(<gossip::Node>::shutdown(it)).await }
async fn node_stopped(it: &gossip::Node) -> gossip::error::StopReason { super::send(<gossip::Node>::stopped(it)).await }
async fn node_members(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::members(it)).await }
async fn node_member(it: &gossip::Node, id: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::member(it, id)).await }
fn node_pool(it: &gossip::Node) -> gossip::pool::PoolBuilder { <gossip::Node>::pool(it) }
async fn node_exclusions(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion>, gossip::error::Stopped> { super::send(<gossip::Node>::exclusions(it)).await }
async fn node_exclusions_with_hold(it: &gossip::Node, hold: std::time::Duration) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion>, gossip::error::Stopped> { super::send(<gossip::Node>::exclusions_with_hold(it, hold)).await }
async fn node_workers(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::workers(it)).await }
async fn node_forget(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::forget(it, name).await }
async fn node_set_seeds(it: &gossip::Node, seeds: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::set_seeds(it, seeds).await }
async fn node_suspicion(it: &gossip::Node, target: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::Suspicion>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion(it, target)).await }
async fn node_detector(it: &gossip::Node, target: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::core::DetectorReading>, gossip::error::Stopped> { super::send(<gossip::Node>::detector(it, target)).await }
async fn node_opinions(it: &gossip::Node, observer: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::member::HeldOpinion>, gossip::error::Stopped> { super::send(<gossip::Node>::opinions(it, observer)).await }
async fn node_matrix(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::member::HeldOpinion>, gossip::error::Stopped> { super::send(<gossip::Node>::matrix(it)).await }
async fn node_announce_pause(it: &gossip::Node, max: std::time::Duration) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::announce_pause(it, max)).await }
async fn node_resume(it: &gossip::Node) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::resume(it)).await }
async fn node_identity(it: &gossip::Node) -> std::result::Result<gossip::Identity, gossip::error::Stopped> { super::send(<gossip::Node>::identity(it)).await }
async fn node_set_metadata(it: &gossip::Node, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> std::result::Result<bool, gossip::error::NodeError> { <gossip::Node>::set_metadata(it, key, value).await }
async fn node_remove_metadata(it: &gossip::Node, key: impl std::convert::Into<std::string::String>) -> std::result::Result<bool, gossip::error::NodeError> { <gossip::Node>::remove_metadata(it, key).await }
async fn node_set_ready(it: &gossip::Node, ready: bool) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_ready(it, ready)).await }
async fn node_set_ready_for(it: &gossip::Node, ttl: std::time::Duration) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_ready_for(it, ttl)).await }
async fn node_set_draining(it: &gossip::Node, draining: bool) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_draining(it, draining)).await }
async fn node_set_weight(it: &gossip::Node, weight: u32) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_weight(it, weight)).await }
async fn node_broadcast(it: &gossip::Node, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::broadcast(it, topic, body)).await }
async fn node_acquire(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::lease::Lease, gossip::error::NodeError> { <gossip::Node>::acquire(it, name).await }
async fn node_release(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<bool, gossip::error::NodeError> { <gossip::Node>::release(it, name).await }
async fn node_why_waiting(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<std::option::Option<gossip::lease::LeaseWait>, gossip::error::NodeError> { <gossip::Node>::why_waiting(it, name).await }
async fn node_holder(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<std::option::Option<gossip::lease::Holder>, gossip::error::NodeError> { <gossip::Node>::holder(it, name).await }
async fn node_watch_holder(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::lease::HolderWatch, gossip::error::NodeError> { <gossip::Node>::watch_holder(it, name).await }
async fn node_view(it: &gossip::Node) -> std::result::Result<std::option::Option<std::sync::Arc<gossip::voters::View>>, gossip::error::Stopped> { super::send(<gossip::Node>::view(it)).await }
async fn node_watch_view(it: &gossip::Node) -> std::result::Result<gossip::voters::ViewWatch, gossip::error::Stopped> { super::send(<gossip::Node>::watch_view(it)).await }
async fn node_verdict(it: &gossip::Node, id: &gossip::NodeId) -> std::result::Result<gossip::Verdict, gossip::error::Stopped> { super::send(<gossip::Node>::verdict(it, id)).await }
async fn node_cluster_id(it: &gossip::Node) -> std::result::Result<gossip::lease::ClusterId, gossip::error::Stopped> { super::send(<gossip::Node>::cluster_id(it)).await }
fn node_quorum_status(it: &gossip::Node) -> gossip::voters::QuorumStatus { <gossip::Node>::quorum_status(it) }
async fn node_voter_health(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::voters::VoterHealth>, gossip::error::Stopped> { super::send(<gossip::Node>::voter_health(it)).await }
fn node_storage(it: &gossip::Node) -> gossip::voters::StorageState { <gossip::Node>::storage(it) }
async fn node_change_voters(it: &gossip::Node, names: impl std::iter::IntoIterator<Item = impl std::convert::AsRef<str>>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::change_voters(it, names).await }
async fn node_change_lease_length(it: &gossip::Node, length: std::time::Duration) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::change_lease_length(it, length)).await }
async fn node_cluster_version(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::voters::ClusterVersion>, gossip::error::Stopped> { super::send(<gossip::Node>::cluster_version(it)).await }
async fn node_raise_cluster_version(it: &gossip::Node) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::raise_cluster_version(it)).await }
async fn node_store_status(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::store::StoreStatus>, gossip::error::Stopped> { super::send(<gossip::Node>::store_status(it)).await }
async fn node_force_takeover(it: &gossip::Node) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::force_takeover(it)).await }
async fn node_hand_over(it: &gossip::Node, pause: std::time::Duration) -> std::result::Result<std::option::Option<gossip::exit::Handover>, gossip::error::Stopped> { super::send(<gossip::Node>::hand_over(it, pause)).await }
async fn node_inherited_leases(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::lease::Lease>, gossip::error::Stopped> { super::send(<gossip::Node>::inherited_leases(it)).await }
fn node_clock(it: &gossip::Node) -> gossip::clock::Clock { <gossip::Node>::clock(it) }
async fn node_keys(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::crypto::KeysInUse>, gossip::error::Stopped> { super::send(<gossip::Node>::keys(it)).await }
async fn node_reload_keys(it: &gossip::Node) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::reload_keys(it)).await }
async fn node_metrics(it: &gossip::Node) -> std::result::Result<gossip::metrics::Metrics, gossip::error::Stopped> { super::send(<gossip::Node>::metrics(it)).await }
async fn node_counters(it: &gossip::Node) -> std::result::Result<gossip::metrics::Counters, gossip::error::Stopped> { super::send(<gossip::Node>::counters(it)).await }
async fn node_report(it: &gossip::Node, event: &gossip::Event) -> std::result::Result<std::option::Option<gossip::report::Report>, gossip::error::Stopped> { super::send(<gossip::Node>::report(it, event)).await }

fn node_id_new(name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::NodeId, gossip::error::IdError> { <gossip::NodeId>::new(name) }
fn node_id_traits() where gossip::NodeId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::error::IdError> {}

fn pool_changes(it: &gossip::Pool) -> gossip::pool::Changes { <gossip::Pool>::changes(it) }
async fn pool_wait_for(it: &gossip::Pool, condition: impl std::ops::FnMut(&gossip::pool::Snapshot) -> bool) -> std::result::Result<gossip::pool::Snapshot, gossip::error::Stopped> { <gossip::Pool>::wait_for(it, condition).await }
fn pool_discover<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>(it: &gossip::Pool, connect: F) -> gossip::pool::Discover<F> { <gossip::Pool>::discover::<S, F>(it, connect) }
fn pool_discover_reconnecting<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>(it: &gossip::Pool, connect: F) -> gossip::pool::Reconnecting<F> { <gossip::Pool>::discover_reconnecting::<S, F>(it, connect) }

fn record_build() { let _ = |identity: gossip::Identity, version: gossip::member::Version, addr: std::net::SocketAddr, status: gossip::Status, metadata: gossip::Metadata| -> gossip::Record { gossip::Record { identity, version, addr, status, metadata } }; }
fn record_stamp(it: &gossip::Record) -> (gossip::Incarnation, gossip::member::Version) { <gossip::Record>::stamp(it) }

fn status_build_pausing() { let _ = |max: gossip::member::Pause| -> gossip::Status { gossip::Status::Pausing { max } }; }

fn verdict_build_suspended() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Verdict { gossip::Verdict::Suspended { epoch } }; }
fn verdict_build_dead() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Verdict { gossip::Verdict::Dead { epoch } }; }
fn verdict_build_left() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Verdict { gossip::Verdict::Left { epoch } }; }

async fn watch_next(it: &mut gossip::Watch) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Watch>::next(it)).await }
}

mod gossip__clock {
fn bounds_build() { let _ = |earliest: std::time::Duration, latest: std::time::Duration| -> gossip::clock::Bounds { gossip::clock::Bounds { earliest, latest } }; }
fn bounds_order(it: gossip::clock::Bounds, other: gossip::clock::Bounds) -> gossip::clock::Order { <gossip::clock::Bounds>::order(it, other) }
fn bounds_width(it: gossip::clock::Bounds) -> std::time::Duration { <gossip::clock::Bounds>::width(it) }
fn bounds_traits() where gossip::clock::Bounds: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bounds_traits_2<'de>() { fn has<'de>() where gossip::clock::Bounds: serde::de::Deserialize<'de> {} has(); }

fn clock_now(it: &gossip::clock::Clock) -> std::option::Option<gossip::clock::Bounds> { <gossip::clock::Clock>::now(it) }
fn clock_ahead(it: &gossip::clock::Clock) -> std::option::Option<gossip::clock::ClockOffset> { <gossip::clock::Clock>::ahead(it) }
async fn clock_members(it: &gossip::clock::Clock) -> std::result::Result<std::vec::Vec<gossip::clock::MemberClock>, gossip::error::Stopped> { super::send(<gossip::clock::Clock>::members(it)).await }
async fn clock_wait_past(it: &gossip::clock::Clock, moment: gossip::clock::Bounds) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::clock::Clock>::wait_past(it, moment)).await }
fn clock_traits() where gossip::clock::Clock: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn clock_offset_build() { let _ = |at_least: i64, at_most: i64| -> gossip::clock::ClockOffset { gossip::clock::ClockOffset { at_least, at_most } }; }
fn clock_offset_width(it: gossip::clock::ClockOffset) -> std::time::Duration { <gossip::clock::ClockOffset>::width(it) }
fn clock_offset_is_beyond(it: gossip::clock::ClockOffset, limit: std::time::Duration) -> bool { <gossip::clock::ClockOffset>::is_beyond(it, limit) }
fn clock_offset_is_within(it: gossip::clock::ClockOffset, limit: std::time::Duration) -> bool { <gossip::clock::ClockOffset>::is_within(it, limit) }
fn clock_offset_traits() where gossip::clock::ClockOffset: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn clock_offset_traits_2<'de>() { fn has<'de>() where gossip::clock::ClockOffset: serde::de::Deserialize<'de> {} has(); }

fn member_clock_build() { let _ = |id: gossip::NodeId, ahead: gossip::clock::ClockOffset, off: std::option::Option<gossip::clock::ClockOffset>, age: std::time::Duration| -> gossip::clock::MemberClock { gossip::clock::MemberClock { id, ahead, off, age } }; }
fn member_clock_traits() where gossip::clock::MemberClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_clock_traits_2() where for<'any> gossip::report::MemberClock: std::convert::From<&'any gossip::clock::MemberClock> {}

fn on_wrong_clock_build_report() { let _ = || -> gossip::clock::OnWrongClock { gossip::clock::OnWrongClock::Report }; }
fn on_wrong_clock_build_step_down() { let _ = || -> gossip::clock::OnWrongClock { gossip::clock::OnWrongClock::StepDown }; }
fn on_wrong_clock_match(it: &gossip::clock::OnWrongClock) { match it {
    gossip::clock::OnWrongClock::Report { .. } => {}
    gossip::clock::OnWrongClock::StepDown { .. } => {}
    _ => {}
} }
fn on_wrong_clock_traits() where gossip::clock::OnWrongClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn order_build_before() { let _ = || -> gossip::clock::Order { gossip::clock::Order::Before }; }
fn order_build_after() { let _ = || -> gossip::clock::Order { gossip::clock::Order::After }; }
fn order_build_unknown() { let _ = || -> gossip::clock::Order { gossip::clock::Order::Unknown }; }
fn order_match(it: &gossip::clock::Order) { match it {
    gossip::clock::Order::Before { .. } => {}
    gossip::clock::Order::After { .. } => {}
    gossip::clock::Order::Unknown { .. } => {}
} }
fn order_traits() where gossip::clock::Order: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__core {
fn clock_now(it: &gossip::core::Clock, now: gossip::core::Now) -> std::option::Option<gossip::clock::Bounds> { <gossip::core::Clock>::now(it, now) }
fn clock_ahead(it: &gossip::core::Clock, now: gossip::core::Now) -> std::option::Option<gossip::clock::ClockOffset> { <gossip::core::Clock>::ahead(it, now) }

use gossip::transport::DATAGRAM_MAX as _;
const _: usize = gossip::core::DATAGRAM_MAX;

use gossip::member::DetectorReading as _;
fn detector_reading_fields(it: &gossip::core::DetectorReading) { let _: &gossip::Opinion = &it.opinion; let _: &f64 = &it.phi; let _: &f64 = &it.threshold; let _: &std::time::Duration = &it.silence; let _: &std::time::Duration = &it.timeout; }
fn detector_reading_traits() where gossip::core::DetectorReading: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn end_build_store_replaced() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::core::End { gossip::core::End::StoreReplaced { cluster_id } }; }
fn end_build_wrong_store() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::core::End { gossip::core::End::WrongStore { cluster_id } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::WrongStore { .. } => {}
    _ => {}
} }

fn handover_continues_from(it: &gossip::core::Handover, stored: std::option::Option<&gossip::voters::View>) -> bool { <gossip::core::Handover>::continues_from(it, stored) }

fn instance_id_build() { let _ = |field_0: u64| -> gossip::core::InstanceId { gossip::core::InstanceId(field_0) }; }
fn instance_id_tag(it: gossip::core::InstanceId) -> gossip::wire::Tag { <gossip::core::InstanceId>::tag(it) }
fn instance_id_traits() where gossip::core::InstanceId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn instance_id_traits_2<'de>() { fn has<'de>() where gossip::core::InstanceId: serde::de::Deserialize<'de> {} has(); }

fn minor_first() -> gossip::core::Minor { const { <gossip::core::Minor>::FIRST } }
fn minor_more() -> gossip::core::Minor { const { <gossip::core::Minor>::MORE } }
fn minor_reachability() -> gossip::core::Minor { const { <gossip::core::Minor>::REACHABILITY } }
fn minor_refusals() -> gossip::core::Minor { const { <gossip::core::Minor>::REFUSALS } }
fn minor_ours() -> gossip::core::Minor { const { <gossip::core::Minor>::OURS } }
fn minor_level() -> gossip::core::Minor { const { <gossip::core::Minor>::LEVEL } }
const fn minor_get(it: gossip::core::Minor) -> u8 { <gossip::core::Minor>::get(it) }
const fn minor_new(number: u8) -> std::option::Option<gossip::core::Minor> { <gossip::core::Minor>::new(number) }
fn minor_announce(random: [u8; 11]) -> gossip::member::BootId { <gossip::core::Minor>::announce(random) }
fn minor_announced(boot: gossip::member::BootId) -> gossip::core::Minor { <gossip::core::Minor>::announced(boot) }
fn minor_traits() where gossip::core::Minor: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn node_holder(it: &gossip::core::Node, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::Holder> { <gossip::core::Node>::holder(it, lease) }
fn node_why_waiting(it: &gossip::core::Node, now: gossip::core::Now, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::LeaseWait> { <gossip::core::Node>::why_waiting(it, now, lease) }
fn node_set_metadata(it: &mut gossip::core::Node, now: gossip::core::Now, key: &str, value: &str) -> std::result::Result<bool, gossip::error::SetError> { <gossip::core::Node>::set_metadata(it, now, key, value) }
fn node_remove_metadata(it: &mut gossip::core::Node, now: gossip::core::Now, key: &str) -> std::result::Result<bool, gossip::error::CommandError> { <gossip::core::Node>::remove_metadata(it, now, key) }
fn node_broadcast(it: &mut gossip::core::Node, now: gossip::core::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::error::BroadcastError> { <gossip::core::Node>::broadcast(it, now, topic, body) }
fn node_set_addr(it: &mut gossip::core::Node, now: gossip::core::Now, addr: std::net::SocketAddr) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::set_addr(it, now, addr) }
fn node_set_seeds(it: &mut gossip::core::Node, now: gossip::core::Now, seeds: std::vec::Vec<std::net::SocketAddr>) { <gossip::core::Node>::set_seeds(it, now, seeds) }
fn node_poll_seed_refresh(it: &mut gossip::core::Node) -> bool { <gossip::core::Node>::poll_seed_refresh(it) }
fn node_set_address_learnt(it: &mut gossip::core::Node) { <gossip::core::Node>::set_address_learnt(it) }
fn node_is_address_learnt(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_address_learnt(it) }
fn node_introduce(it: &mut gossip::core::Node, now: gossip::core::Now, records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) { <gossip::core::Node>::introduce(it, now, records) }
fn node_introduce_all(it: &mut gossip::core::Node, now: gossip::core::Now, roster: &gossip::core::Roster) { <gossip::core::Node>::introduce_all(it, now, roster) }
fn node_announce_pause(it: &mut gossip::core::Node, now: gossip::core::Now, max: std::time::Duration) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::announce_pause(it, now, max) }
fn node_resume(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::resume(it, now) }
fn node_leave(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::leave(it, now) }
fn node_acquire(it: &mut gossip::core::Node, now: gossip::core::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::error::CommandError> { <gossip::core::Node>::acquire(it, now, lease) }
fn node_release(it: &mut gossip::core::Node, now: gossip::core::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::error::CommandError> { <gossip::core::Node>::release(it, now, lease) }
fn node_change_voters(it: &mut gossip::core::Node, now: gossip::core::Now, names: &[gossip::NodeId]) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::change_voters(it, now, names) }
fn node_change_lease_length(it: &mut gossip::core::Node, now: gossip::core::Now, length: std::time::Duration) -> std::result::Result<(), gossip::error::SetError> { <gossip::core::Node>::change_lease_length(it, now, length) }
fn node_raise_cluster_version(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::raise_cluster_version(it, now) }
fn node_exclusions(it: &gossip::core::Node) -> std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion> { <gossip::core::Node>::exclusions(it) }
fn node_exclusions_with_hold(it: &gossip::core::Node, hold: std::time::Duration) -> std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion> { <gossip::core::Node>::exclusions_with_hold(it, hold) }
fn node_handle_exit(it: &mut gossip::core::Node, now: gossip::core::Now, notice: &gossip::exit::ExitNotice) { <gossip::core::Node>::handle_exit(it, now, notice) }
fn node_handover(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::option::Option<gossip::core::Handover> { <gossip::core::Node>::handover(it, now) }
fn node_take_over(now: gossip::core::Now, setup: gossip::core::Setup, handover: gossip::core::Handover) -> std::option::Option<gossip::core::Node> { <gossip::core::Node>::take_over(now, setup, handover) }
fn node_handle_port_unreachable(it: &mut gossip::core::Node, now: gossip::core::Now, to: std::net::SocketAddr, sent: std::time::Duration) { <gossip::core::Node>::handle_port_unreachable(it, now, to, sent) }
fn node_detector(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::option::Option<gossip::core::DetectorReading> { <gossip::core::Node>::detector(it, id, now) }
fn node_counters(it: &gossip::core::Node) -> gossip::metrics::Counters { <gossip::core::Node>::counters(it) }
fn node_inherit_counters(it: &mut gossip::core::Node, earlier: gossip::metrics::Counters) { <gossip::core::Node>::inherit_counters(it, earlier) }
fn node_member_clocks(it: &gossip::core::Node, now: gossip::core::Now) -> std::vec::Vec<gossip::clock::MemberClock> { <gossip::core::Node>::member_clocks(it, now) }
fn node_must_rejoin(it: &gossip::core::Node) -> std::option::Option<gossip::core::Rejoin> { <gossip::core::Node>::must_rejoin(it) }
fn node_is_rolled_back(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_rolled_back(it) }
fn node_voter_health(it: &gossip::core::Node) -> std::option::Option<gossip::voters::VoterHealth> { <gossip::core::Node>::voter_health(it) }
fn node_cluster_version(it: &gossip::core::Node) -> std::option::Option<gossip::voters::ClusterVersion> { <gossip::core::Node>::cluster_version(it) }
fn node_forget(it: &mut gossip::core::Node, now: gossip::core::Now, id: &gossip::NodeId) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::forget(it, now, id) }
fn node_poll_rejoin(it: &mut gossip::core::Node, now: std::time::Duration) -> std::option::Option<gossip::core::Rejoin> { <gossip::core::Node>::poll_rejoin(it, now) }
fn node_rejoin_due(it: &gossip::core::Node) -> std::option::Option<std::time::Duration> { <gossip::core::Node>::rejoin_due(it) }
fn node_rejoin(it: &mut gossip::core::Node, now: gossip::core::Now, setup: gossip::core::RejoinSetup) { <gossip::core::Node>::rejoin(it, now, setup) }
fn node_write_state(it: &mut gossip::core::Node, now: gossip::core::Now, batch: &gossip::state::Batch) -> std::result::Result<u64, gossip::state::WriteError> { <gossip::core::Node>::write_state(it, now, batch) }
fn node_flush_state(it: &mut gossip::core::Node, now: gossip::core::Now) -> u64 { <gossip::core::Node>::flush_state(it, now) }
fn node_flush_outcome(it: &gossip::core::Node, version: u64) -> std::option::Option<gossip::state::FlushOutcome> { <gossip::core::Node>::flush_outcome(it, version) }
fn node_flushed_state_version(it: &gossip::core::Node) -> u64 { <gossip::core::Node>::flushed_state_version(it) }
fn node_with_store(now: gossip::core::Now, setup: gossip::core::Setup, previous: std::option::Option<&gossip::core::Node>) -> gossip::core::Node { <gossip::core::Node>::with_store(now, setup, previous) }
fn node_handle_store(it: &mut gossip::core::Node, now: gossip::core::Now, reply: gossip::store::StoreReply) { <gossip::core::Node>::handle_store(it, now, reply) }
fn node_store_status(it: &gossip::core::Node, now: gossip::core::Now) -> std::option::Option<gossip::store::StoreStatus> { <gossip::core::Node>::store_status(it, now) }
fn node_force_takeover(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::force_takeover(it, now) }
fn node_handle_written(it: &mut gossip::core::Node, now: gossip::core::Now, good: bool) { <gossip::core::Node>::handle_written(it, now, good) }
fn node_new(now: gossip::core::Now, setup: gossip::core::Setup) -> gossip::core::Node { <gossip::core::Node>::new(now, setup) }
fn node_handle_datagram(it: &mut gossip::core::Node, now: gossip::core::Now, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_datagram(it, now, from, bytes) }
fn node_handle_arrived(it: &mut gossip::core::Node, now: gossip::core::Now, arrived: std::time::Duration, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_arrived(it, now, arrived, from, bytes) }
fn node_handle_timeout(it: &mut gossip::core::Node, now: gossip::core::Now) { <gossip::core::Node>::handle_timeout(it, now) }
fn node_metrics(it: &gossip::core::Node, now: gossip::core::Now) -> gossip::metrics::Metrics { <gossip::core::Node>::metrics(it, now) }

fn now_build() { let _ = |boot: std::time::Duration, raw: std::time::Duration, wall: std::option::Option<std::time::Duration>| -> gossip::core::Now { gossip::core::Now { boot, raw, wall } }; }
fn now_traits() where gossip::core::Now: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::time::Duration> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn now_traits_2() where gossip::core::quorum::Moment: std::convert::From<gossip::core::Now> {}

use gossip::core::Reject as _;

fn rejoin_build() { let _ = |highest: gossip::Incarnation, why: gossip::core::RejoinReason| -> gossip::core::Rejoin { gossip::core::Rejoin { highest, why } }; }
fn rejoin_traits() where gossip::core::Rejoin: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn rejoin_backoff_note(it: &mut gossip::core::RejoinBackoff, now: std::time::Duration, healthy: bool) { <gossip::core::RejoinBackoff>::note(it, now, healthy) }
fn rejoin_backoff_wait(it: &mut gossip::core::RejoinBackoff, why: gossip::core::RejoinReason) -> std::time::Duration { <gossip::core::RejoinBackoff>::wait(it, why) }
fn rejoin_backoff_traits() where gossip::core::RejoinBackoff: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn rejoin_reason_build_evicted() { let _ = |epoch: std::option::Option<gossip::lease::Epoch>| -> gossip::core::RejoinReason { gossip::core::RejoinReason::Evicted { epoch } }; }
fn rejoin_reason_build_too_low() { let _ = || -> gossip::core::RejoinReason { gossip::core::RejoinReason::TooLow }; }
fn rejoin_reason_build_below_floor() { let _ = || -> gossip::core::RejoinReason { gossip::core::RejoinReason::BelowFloor }; }
fn rejoin_reason_build_rewound() { let _ = || -> gossip::core::RejoinReason { gossip::core::RejoinReason::Rewound }; }
fn rejoin_reason_match(it: &gossip::core::RejoinReason) { match it {
    gossip::core::RejoinReason::Evicted { .. } => {}
    gossip::core::RejoinReason::TooLow { .. } => {}
    gossip::core::RejoinReason::BelowFloor { .. } => {}
    gossip::core::RejoinReason::Rewound { .. } => {}
    _ => {}
} }
fn rejoin_reason_traits() where gossip::core::RejoinReason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn rejoin_setup_build() { let _ = |incarnation: gossip::Incarnation, storage: gossip::member::StorageId, durable: gossip::core::quorum::Durable| -> gossip::core::RejoinSetup { gossip::core::RejoinSetup { incarnation, storage, durable } }; }
fn rejoin_setup_traits() where gossip::core::RejoinSetup: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::looks_like_heartbeat as _;

fn call_read_delay_max(interval: std::time::Duration) -> std::time::Duration { gossip::core::read_delay_max(interval) }
}

mod gossip__core__quorum {
fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::voters::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::voters::LeaseLength>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }

fn moment_traits() where gossip::core::quorum::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::core::Now> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_view<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it std::sync::Arc<gossip::voters::View>> { <gossip::core::quorum::Quorum<R>>::view(it) }
fn quorum_storage<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::voters::StorageState { <gossip::core::quorum::Quorum<R>>::storage(it) }
fn quorum_quorum_status<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::voters::QuorumStatus { <gossip::core::quorum::Quorum<R>>::quorum_status(it) }
fn quorum_holds<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::Epoch> { <gossip::core::quorum::Quorum<R>>::holds(it, lease) }
fn quorum_leases<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> impl std::iter::Iterator<Item = (&'it gossip::lease::LeaseName, gossip::core::quorum::Wanted)> { <gossip::core::quorum::Quorum<R>>::leases(it) }

fn wanted_build_held() { let _ = |token: gossip::lease::Epoch| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Held { token } }; }
fn wanted_build_return() { let _ = |token: gossip::lease::Epoch, again: bool| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Return { token, again } }; }
}

mod gossip__crypto {
fn keys_error_build_cluster() { let _ = |field_0: gossip::error::IdError| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Cluster(field_0) }; }
fn keys_error_traits() where gossip::crypto::KeysError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::error::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_in_use_fields(it: &gossip::crypto::KeysInUse) { let _: &std::vec::Vec<(gossip::crypto::Entry, std::vec::Vec<gossip::NodeId>)> = &it.entries; let _: &std::vec::Vec<gossip::NodeId> = &it.unheard; let _: &std::option::Option<gossip::error::KeyFileError> = &it.problem; }
fn keys_in_use_traits() where gossip::crypto::KeysInUse: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sealer_heard(it: &gossip::crypto::Sealer) -> impl std::iter::Iterator<Item = (gossip::core::InstanceId, gossip::crypto::Entry)> { <gossip::crypto::Sealer>::heard(it) }
fn sealer_open(it: &mut gossip::crypto::Sealer, datagram: &mut [u8]) -> std::result::Result<usize, gossip::core::Reject> { <gossip::crypto::Sealer>::open(it, datagram) }
}

mod gossip__error {
fn broadcast_error_build_topic() { let _ = |len: usize| -> gossip::error::BroadcastError { gossip::error::BroadcastError::Topic { len } }; }
fn broadcast_error_build_length() { let _ = |len: usize| -> gossip::error::BroadcastError { gossip::error::BroadcastError::Length { len } }; }
fn broadcast_error_build_rate() { let _ = |max: usize| -> gossip::error::BroadcastError { gossip::error::BroadcastError::Rate { max } }; }
fn broadcast_error_build_command() { let _ = |field_0: gossip::error::CommandError| -> gossip::error::BroadcastError { gossip::error::BroadcastError::Command(field_0) }; }
fn broadcast_error_match(it: &gossip::error::BroadcastError) { match it {
    gossip::error::BroadcastError::Topic { .. } => {}
    gossip::error::BroadcastError::Length { .. } => {}
    gossip::error::BroadcastError::Rate { .. } => {}
    gossip::error::BroadcastError::Command { .. } => {}
    _ => {}
} }
fn broadcast_error_traits() where gossip::error::BroadcastError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::error::CommandError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn broadcast_error_traits_2() where gossip::error::NodeError: std::convert::From<gossip::error::BroadcastError> {}

fn command_error_build_left() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::Left }; }
fn command_error_build_superseded() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::Superseded }; }
fn command_error_build_voters() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::Voters }; }
fn command_error_build_behind() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::Behind }; }
fn command_error_build_no_such_member() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::NoSuchMember }; }
fn command_error_build_has_voters() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::HasVoters }; }
fn command_error_build_legacy_member() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::LegacyMember }; }
fn command_error_build_no_store() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::NoStore }; }
fn command_error_build_voters_alive() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::VotersAlive }; }
fn command_error_build_unwilling() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::Unwilling }; }
fn command_error_build_store_replaced() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::StoreReplaced }; }
fn command_error_build_wrong_store() { let _ = || -> gossip::error::CommandError { gossip::error::CommandError::WrongStore }; }
fn command_error_match(it: &gossip::error::CommandError) { match it {
    gossip::error::CommandError::Left { .. } => {}
    gossip::error::CommandError::Superseded { .. } => {}
    gossip::error::CommandError::Voters { .. } => {}
    gossip::error::CommandError::Behind { .. } => {}
    gossip::error::CommandError::NoSuchMember { .. } => {}
    gossip::error::CommandError::HasVoters { .. } => {}
    gossip::error::CommandError::LegacyMember { .. } => {}
    gossip::error::CommandError::NoStore { .. } => {}
    gossip::error::CommandError::VotersAlive { .. } => {}
    gossip::error::CommandError::Unwilling { .. } => {}
    gossip::error::CommandError::StoreReplaced { .. } => {}
    gossip::error::CommandError::WrongStore { .. } => {}
    _ => {}
} }
fn command_error_traits() where gossip::error::BroadcastError: std::convert::From<gossip::error::CommandError> {}
fn command_error_traits_2() where gossip::error::CommandError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn command_error_traits_3() where gossip::error::NodeError: std::convert::From<gossip::error::CommandError> {}
fn command_error_traits_4() where gossip::error::SetError: std::convert::From<gossip::error::CommandError> {}

fn config_error_build_cluster() { let _ = |field_0: gossip::error::IdError| -> gossip::error::ConfigError { gossip::error::ConfigError::Cluster(field_0) }; }
fn config_error_build_voter() { let _ = |field_0: gossip::error::IdError| -> gossip::error::ConfigError { gossip::error::ConfigError::Voter(field_0) }; }
fn config_error_build_voter_twice() { let _ = || -> gossip::error::ConfigError { gossip::error::ConfigError::VoterTwice }; }
fn config_error_build_duration() { let _ = |field: &'static str, value: std::time::Duration, min: std::time::Duration, max: std::time::Duration| -> gossip::error::ConfigError { gossip::error::ConfigError::Duration { field, value, min, max } }; }
fn config_error_build_number() { let _ = |field: &'static str, value: f64, min: f64, max: f64| -> gossip::error::ConfigError { gossip::error::ConfigError::Number { field, value, min, max } }; }
fn config_error_build_millis() { let _ = |field: &'static str, value: std::time::Duration| -> gossip::error::ConfigError { gossip::error::ConfigError::Millis { field, value } }; }
fn config_error_build_relation() { let _ = |field: &'static str, value: std::string::String, relation: &'static str, other: &'static str, bound: std::string::String| -> gossip::error::ConfigError { gossip::error::ConfigError::Relation { field, value, relation, other, bound } }; }
fn config_error_match(it: &gossip::error::ConfigError) { match it {
    gossip::error::ConfigError::Cluster { .. } => {}
    gossip::error::ConfigError::Voter { .. } => {}
    gossip::error::ConfigError::VoterTwice { .. } => {}
    gossip::error::ConfigError::Duration { .. } => {}
    gossip::error::ConfigError::Number { .. } => {}
    gossip::error::ConfigError::Millis { .. } => {}
    gossip::error::ConfigError::Relation { .. } => {}
    _ => {}
} }
fn config_error_traits() where gossip::error::ConfigError: std::clone::Clone + std::cmp::PartialEq + std::convert::From<gossip::error::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn config_error_traits_2() where gossip::error::NodeError: std::convert::From<gossip::error::ConfigError> {}
fn config_error_traits_3() where gossip::error::SetError: std::convert::From<gossip::error::ConfigError> {}
fn config_error_traits_4() where gossip::error::StartError: std::convert::From<gossip::error::ConfigError> {}

fn handover_error_traits() where gossip::error::HandoverError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn id_error_build_length() { let _ = |len: usize| -> gossip::error::IdError { gossip::error::IdError::Length { len } }; }
fn id_error_build_control() { let _ = || -> gossip::error::IdError { gossip::error::IdError::Control }; }
fn id_error_build_history() { let _ = |text: std::string::String| -> gossip::error::IdError { gossip::error::IdError::History { text } }; }
fn id_error_build_counter() { let _ = |value: u64| -> gossip::error::IdError { gossip::error::IdError::Counter { value } }; }
fn id_error_match(it: &gossip::error::IdError) { match it {
    gossip::error::IdError::Length { .. } => {}
    gossip::error::IdError::Control { .. } => {}
    gossip::error::IdError::History { .. } => {}
    gossip::error::IdError::Counter { .. } => {}
    _ => {}
} }
fn id_error_traits() where gossip::crypto::KeysError: std::convert::From<gossip::error::IdError> {}
fn id_error_traits_2() where gossip::error::ConfigError: std::convert::From<gossip::error::IdError> {}
fn id_error_traits_3() where gossip::error::IdError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn id_error_traits_4() where gossip::error::NodeError: std::convert::From<gossip::error::IdError> {}
fn id_error_traits_5() where gossip::error::StartError: std::convert::From<gossip::error::IdError> {}

fn key_file_error_build_io() { let _ = |path: std::path::PathBuf, source: std::sync::Arc<std::io::Error>| -> gossip::error::KeyFileError { gossip::error::KeyFileError::Io { path, source } }; }
fn key_file_error_build_keys() { let _ = |path: std::path::PathBuf, source: gossip::crypto::KeysError| -> gossip::error::KeyFileError { gossip::error::KeyFileError::Keys { path, source } }; }
fn key_file_error_build_length() { let _ = |path: std::path::PathBuf, max: usize| -> gossip::error::KeyFileError { gossip::error::KeyFileError::Length { path, max } }; }
fn key_file_error_build_plain() { let _ = |path: std::path::PathBuf, addr: std::net::SocketAddr| -> gossip::error::KeyFileError { gossip::error::KeyFileError::Plain { path, addr } }; }
fn key_file_error_build_none() { let _ = || -> gossip::error::KeyFileError { gossip::error::KeyFileError::None }; }
fn key_file_error_match(it: &gossip::error::KeyFileError) { match it {
    gossip::error::KeyFileError::Io { .. } => {}
    gossip::error::KeyFileError::Keys { .. } => {}
    gossip::error::KeyFileError::Length { .. } => {}
    gossip::error::KeyFileError::Plain { .. } => {}
    gossip::error::KeyFileError::None { .. } => {}
    _ => {}
} }
fn key_file_error_traits() where gossip::error::KeyFileError: std::clone::Clone + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn key_file_error_traits_2() where gossip::error::NodeError: std::convert::From<gossip::error::KeyFileError> {}
fn key_file_error_traits_3() where gossip::error::StartError: std::convert::From<gossip::error::KeyFileError> {}
fn key_file_error_traits_4() where gossip::exit::NotifyError: std::convert::From<gossip::error::KeyFileError> {}

fn metadata_error_build_key() { let _ = |len: usize| -> gossip::error::MetadataError { gossip::error::MetadataError::Key { len } }; }
fn metadata_error_build_value() { let _ = |len: usize| -> gossip::error::MetadataError { gossip::error::MetadataError::Value { len } }; }
fn metadata_error_build_count() { let _ = || -> gossip::error::MetadataError { gossip::error::MetadataError::Count }; }
fn metadata_error_build_total() { let _ = |len: usize| -> gossip::error::MetadataError { gossip::error::MetadataError::Total { len } }; }
fn metadata_error_build_order() { let _ = || -> gossip::error::MetadataError { gossip::error::MetadataError::Order }; }
fn metadata_error_match(it: &gossip::error::MetadataError) { match it {
    gossip::error::MetadataError::Key { .. } => {}
    gossip::error::MetadataError::Value { .. } => {}
    gossip::error::MetadataError::Count { .. } => {}
    gossip::error::MetadataError::Total { .. } => {}
    gossip::error::MetadataError::Order { .. } => {}
    _ => {}
} }
fn metadata_error_traits() where gossip::error::MetadataError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_error_traits_2() where gossip::error::NodeError: std::convert::From<gossip::error::MetadataError> {}
fn metadata_error_traits_3() where gossip::error::SetError: std::convert::From<gossip::error::MetadataError> {}
fn metadata_error_traits_4() where gossip::error::StartError: std::convert::From<gossip::error::MetadataError> {}

fn node_error_build_metadata() { let _ = |field_0: gossip::error::MetadataError| -> gossip::error::NodeError { gossip::error::NodeError::Metadata(field_0) }; }
fn node_error_build_config() { let _ = |field_0: gossip::error::ConfigError| -> gossip::error::NodeError { gossip::error::NodeError::Config(field_0) }; }
fn node_error_build_command() { let _ = |field_0: gossip::error::CommandError| -> gossip::error::NodeError { gossip::error::NodeError::Command(field_0) }; }
fn node_error_build_keys() { let _ = |field_0: gossip::error::KeyFileError| -> gossip::error::NodeError { gossip::error::NodeError::Keys(field_0) }; }
fn node_error_build_seed() { let _ = |field_0: std::sync::Arc<gossip::error::StartError>| -> gossip::error::NodeError { gossip::error::NodeError::Seed(field_0) }; }
fn node_error_build_tell() { let _ = |field_0: gossip::error::BroadcastError| -> gossip::error::NodeError { gossip::error::NodeError::Tell(field_0) }; }
fn node_error_build_name() { let _ = |field_0: gossip::error::IdError| -> gossip::error::NodeError { gossip::error::NodeError::Name(field_0) }; }
fn node_error_build_held() { let _ = |lease: gossip::lease::LeaseName| -> gossip::error::NodeError { gossip::error::NodeError::Held { lease } }; }
fn node_error_build_leases() { let _ = |max: usize| -> gossip::error::NodeError { gossip::error::NodeError::Leases { max } }; }
fn node_error_build_denied() { let _ = |lease: gossip::lease::LeaseName, reason: gossip::lease::Denial| -> gossip::error::NodeError { gossip::error::NodeError::Denied { lease, reason } }; }
fn node_error_build_released() { let _ = |lease: gossip::lease::LeaseName| -> gossip::error::NodeError { gossip::error::NodeError::Released { lease } }; }
fn node_error_build_state() { let _ = |field_0: gossip::state::WriteError| -> gossip::error::NodeError { gossip::error::NodeError::State(field_0) }; }
fn node_error_build_stopped() { let _ = |field_0: gossip::error::Stopped| -> gossip::error::NodeError { gossip::error::NodeError::Stopped(field_0) }; }
fn node_error_match(it: &gossip::error::NodeError) { match it {
    gossip::error::NodeError::Metadata { .. } => {}
    gossip::error::NodeError::Config { .. } => {}
    gossip::error::NodeError::Command { .. } => {}
    gossip::error::NodeError::Keys { .. } => {}
    gossip::error::NodeError::Seed { .. } => {}
    gossip::error::NodeError::Tell { .. } => {}
    gossip::error::NodeError::Name { .. } => {}
    gossip::error::NodeError::Held { .. } => {}
    gossip::error::NodeError::Leases { .. } => {}
    gossip::error::NodeError::Denied { .. } => {}
    gossip::error::NodeError::Released { .. } => {}
    gossip::error::NodeError::State { .. } => {}
    gossip::error::NodeError::Stopped { .. } => {}
    _ => {}
} }
fn node_error_traits() where gossip::error::NodeError: std::clone::Clone + std::convert::From<gossip::error::BroadcastError> + std::convert::From<gossip::error::CommandError> + std::convert::From<gossip::error::ConfigError> + std::convert::From<gossip::error::IdError> + std::convert::From<gossip::error::KeyFileError> + std::convert::From<gossip::error::MetadataError> + std::convert::From<gossip::error::SetError> + std::convert::From<gossip::error::Stopped> + std::convert::From<gossip::state::WriteError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn set_error_build_metadata() { let _ = |field_0: gossip::error::MetadataError| -> gossip::error::SetError { gossip::error::SetError::Metadata(field_0) }; }
fn set_error_build_config() { let _ = |field_0: gossip::error::ConfigError| -> gossip::error::SetError { gossip::error::SetError::Config(field_0) }; }
fn set_error_build_command() { let _ = |field_0: gossip::error::CommandError| -> gossip::error::SetError { gossip::error::SetError::Command(field_0) }; }
fn set_error_match(it: &gossip::error::SetError) { match it {
    gossip::error::SetError::Metadata { .. } => {}
    gossip::error::SetError::Config { .. } => {}
    gossip::error::SetError::Command { .. } => {}
    _ => {}
} }
fn set_error_traits() where gossip::error::NodeError: std::convert::From<gossip::error::SetError> {}
fn set_error_traits_2() where gossip::error::SetError: std::clone::Clone + std::cmp::PartialEq + std::convert::From<gossip::error::CommandError> + std::convert::From<gossip::error::ConfigError> + std::convert::From<gossip::error::MetadataError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn start_error_build_config() { let _ = |field_0: gossip::error::ConfigError| -> gossip::error::StartError { gossip::error::StartError::Config(field_0) }; }
fn start_error_build_name() { let _ = |field_0: gossip::error::IdError| -> gossip::error::StartError { gossip::error::StartError::Name(field_0) }; }
fn start_error_build_metadata() { let _ = |field_0: gossip::error::MetadataError| -> gossip::error::StartError { gossip::error::StartError::Metadata(field_0) }; }
fn start_error_build_store() { let _ = |problem: &'static str| -> gossip::error::StartError { gossip::error::StartError::Store { problem } }; }
fn start_error_build_seed() { let _ = |seed: std::string::String| -> gossip::error::StartError { gossip::error::StartError::Seed { seed } }; }
fn start_error_build_seed_family() { let _ = |seed: std::net::SocketAddr, bound: std::net::SocketAddr, family: &'static str| -> gossip::error::StartError { gossip::error::StartError::SeedFamily { seed, bound, family } }; }
fn start_error_build_seed_name_family() { let _ = |seed: std::string::String, found: std::net::SocketAddr, theirs: &'static str, bound: std::net::SocketAddr, ours: &'static str| -> gossip::error::StartError { gossip::error::StartError::SeedNameFamily { seed, found, theirs, bound, ours } }; }
fn start_error_build_advertise() { let _ = |addr: std::net::SocketAddr| -> gossip::error::StartError { gossip::error::StartError::Advertise { addr } }; }
fn start_error_build_insecure() { let _ = |addr: std::net::SocketAddr| -> gossip::error::StartError { gossip::error::StartError::Insecure { addr } }; }
fn start_error_build_socket_buffer() { let _ = |bytes: usize, min: usize, max: usize| -> gossip::error::StartError { gossip::error::StartError::SocketBuffer { bytes, min, max } }; }
fn start_error_build_socket() { let _ = |action: &'static str, addr: std::net::SocketAddr, source: std::io::Error| -> gossip::error::StartError { gossip::error::StartError::Socket { action, addr, source } }; }
fn start_error_build_voter() { let _ = |name: gossip::NodeId| -> gossip::error::StartError { gossip::error::StartError::Voter { name } }; }
fn start_error_build_keys() { let _ = |field_0: gossip::error::KeyFileError| -> gossip::error::StartError { gossip::error::StartError::Keys(field_0) }; }
fn start_error_build_storage() { let _ = |field_0: gossip::error::StorageError| -> gossip::error::StartError { gossip::error::StartError::Storage(field_0) }; }
fn start_error_build_random() { let _ = |field_0: std::io::Error| -> gossip::error::StartError { gossip::error::StartError::Random(field_0) }; }
fn start_error_build_thread() { let _ = |purpose: &'static str, source: std::io::Error| -> gossip::error::StartError { gossip::error::StartError::Thread { purpose, source } }; }
fn start_error_build_runtime() { let _ = || -> gossip::error::StartError { gossip::error::StartError::Runtime }; }
fn start_error_build_transport() { let _ = |problem: &'static str| -> gossip::error::StartError { gossip::error::StartError::Transport { problem } }; }
fn start_error_match(it: &gossip::error::StartError) { match it {
    gossip::error::StartError::Config { .. } => {}
    gossip::error::StartError::Name { .. } => {}
    gossip::error::StartError::Metadata { .. } => {}
    gossip::error::StartError::Store { .. } => {}
    gossip::error::StartError::Seed { .. } => {}
    gossip::error::StartError::SeedFamily { .. } => {}
    gossip::error::StartError::SeedNameFamily { .. } => {}
    gossip::error::StartError::Advertise { .. } => {}
    gossip::error::StartError::Insecure { .. } => {}
    gossip::error::StartError::SocketBuffer { .. } => {}
    gossip::error::StartError::Socket { .. } => {}
    gossip::error::StartError::Voter { .. } => {}
    gossip::error::StartError::Keys { .. } => {}
    gossip::error::StartError::Storage { .. } => {}
    gossip::error::StartError::Random { .. } => {}
    gossip::error::StartError::Thread { .. } => {}
    gossip::error::StartError::Runtime { .. } => {}
    gossip::error::StartError::Transport { .. } => {}
    _ => {}
} }
fn start_error_traits() where gossip::error::StartError: std::convert::From<gossip::error::ConfigError> + std::convert::From<gossip::error::IdError> + std::convert::From<gossip::error::KeyFileError> + std::convert::From<gossip::error::MetadataError> + std::convert::From<gossip::error::StorageError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn stop_reason_build_left() { let _ = |acknowledged: usize, told: usize| -> gossip::error::StopReason { gossip::error::StopReason::Left { acknowledged, told } }; }
fn stop_reason_build_shutdown() { let _ = || -> gossip::error::StopReason { gossip::error::StopReason::Shutdown }; }
fn stop_reason_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::error::StopReason { gossip::error::StopReason::Superseded { incarnation } }; }
fn stop_reason_build_evicted() { let _ = |epoch: std::option::Option<gossip::lease::Epoch>| -> gossip::error::StopReason { gossip::error::StopReason::Evicted { epoch } }; }
fn stop_reason_build_store_replaced() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::error::StopReason { gossip::error::StopReason::StoreReplaced { cluster_id } }; }
fn stop_reason_build_wrong_store() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::error::StopReason { gossip::error::StopReason::WrongStore { cluster_id } }; }
fn stop_reason_build_socket() { let _ = |field_0: std::sync::Arc<std::io::Error>| -> gossip::error::StopReason { gossip::error::StopReason::Socket(field_0) }; }
fn stop_reason_build_storage() { let _ = |field_0: std::sync::Arc<gossip::error::StorageError>| -> gossip::error::StopReason { gossip::error::StopReason::Storage(field_0) }; }
fn stop_reason_build_lost() { let _ = || -> gossip::error::StopReason { gossip::error::StopReason::Lost }; }
fn stop_reason_build_peers_lost() { let _ = || -> gossip::error::StopReason { gossip::error::StopReason::PeersLost }; }
fn stop_reason_match(it: &gossip::error::StopReason) { match it {
    gossip::error::StopReason::Left { .. } => {}
    gossip::error::StopReason::Shutdown { .. } => {}
    gossip::error::StopReason::Superseded { .. } => {}
    gossip::error::StopReason::Evicted { .. } => {}
    gossip::error::StopReason::StoreReplaced { .. } => {}
    gossip::error::StopReason::WrongStore { .. } => {}
    gossip::error::StopReason::Socket { .. } => {}
    gossip::error::StopReason::Storage { .. } => {}
    gossip::error::StopReason::Lost { .. } => {}
    gossip::error::StopReason::PeersLost { .. } => {}
    _ => {}
} }
fn stop_reason_traits() where gossip::error::StopReason: std::clone::Clone + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn stopped_build() { let _ = |field_0: gossip::error::StopReason| -> gossip::error::Stopped { gossip::error::Stopped(field_0) }; }
fn stopped_traits() where gossip::error::NodeError: std::convert::From<gossip::error::Stopped> {}
fn stopped_traits_2() where gossip::error::Stopped: std::clone::Clone + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn storage_error_build_io() { let _ = |action: &'static str, path: std::path::PathBuf, source: std::io::Error| -> gossip::error::StorageError { gossip::error::StorageError::Io { action, path, source } }; }
fn storage_error_build_locked() { let _ = |path: std::path::PathBuf| -> gossip::error::StorageError { gossip::error::StorageError::Locked { path } }; }
fn storage_error_build_magic() { let _ = |path: std::path::PathBuf| -> gossip::error::StorageError { gossip::error::StorageError::Magic { path } }; }
fn storage_error_build_version() { let _ = |path: std::path::PathBuf, found: u16, known: u16| -> gossip::error::StorageError { gossip::error::StorageError::Version { path, found, known } }; }
fn storage_error_build_length() { let _ = |path: std::path::PathBuf, found: u64| -> gossip::error::StorageError { gossip::error::StorageError::Length { path, found } }; }
fn storage_error_build_checksum() { let _ = |path: std::path::PathBuf| -> gossip::error::StorageError { gossip::error::StorageError::Checksum { path } }; }
fn storage_error_build_unknown() { let _ = |path: std::path::PathBuf| -> gossip::error::StorageError { gossip::error::StorageError::Unknown { path } }; }
fn storage_error_build_foreign() { let _ = |path: std::path::PathBuf, what: &'static str, found: std::string::String, wanted: std::string::String| -> gossip::error::StorageError { gossip::error::StorageError::Foreign { path, what, found, wanted } }; }
fn storage_error_build_founded() { let _ = |path: std::path::PathBuf| -> gossip::error::StorageError { gossip::error::StorageError::Founded { path } }; }
fn storage_error_build_exhausted() { let _ = |path: std::path::PathBuf, incarnation: u64| -> gossip::error::StorageError { gossip::error::StorageError::Exhausted { path, incarnation } }; }
fn storage_error_match(it: &gossip::error::StorageError) { match it {
    gossip::error::StorageError::Io { .. } => {}
    gossip::error::StorageError::Locked { .. } => {}
    gossip::error::StorageError::Magic { .. } => {}
    gossip::error::StorageError::Version { .. } => {}
    gossip::error::StorageError::Length { .. } => {}
    gossip::error::StorageError::Checksum { .. } => {}
    gossip::error::StorageError::Unknown { .. } => {}
    gossip::error::StorageError::Foreign { .. } => {}
    gossip::error::StorageError::Founded { .. } => {}
    gossip::error::StorageError::Exhausted { .. } => {}
    _ => {}
} }
fn storage_error_traits() where gossip::error::StartError: std::convert::From<gossip::error::StorageError> {}
fn storage_error_traits_2() where gossip::error::StorageError: std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__exit {
fn handover_into_bytes(it: gossip::exit::Handover) -> std::vec::Vec<u8> { <gossip::exit::Handover>::into_bytes(it) }
fn handover_from_bytes(bytes: &[u8]) -> std::result::Result<gossip::exit::Handover, gossip::error::HandoverError> { <gossip::exit::Handover>::from_bytes(bytes) }
fn handover_traits() where gossip::exit::Handover: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn notify_error_build_keys() { let _ = |field_0: gossip::error::KeyFileError| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Keys(field_0) }; }
fn notify_error_build_remote() { let _ = |path: std::path::PathBuf| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Remote { path } }; }
fn notify_error_match(it: &gossip::exit::NotifyError) { match it {
    gossip::exit::NotifyError::Remote { .. } => {}
    _ => {}
} }
fn notify_error_traits() where gossip::exit::NotifyError: std::convert::From<gossip::error::KeyFileError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__lease {
fn cluster_id_build() { let _ = |field_0: u64| -> gossip::lease::ClusterId { gossip::lease::ClusterId(field_0) }; }
fn cluster_id_traits() where gossip::lease::ClusterId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::error::IdError> {}
fn cluster_id_traits_2<'de>() { fn has<'de>() where gossip::lease::ClusterId: serde::de::Deserialize<'de> {} has(); }

fn denial_build_full() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Full }; }
fn denial_build_earlier_life() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::EarlierLife }; }
fn denial_build_voters() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Voters }; }
fn denial_build_unchanged() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Unchanged }; }
fn denial_build_overtaken() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Overtaken }; }
fn denial_build_lapsed() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Lapsed }; }
fn denial_match(it: &gossip::lease::Denial) { match it {
    gossip::lease::Denial::Full { .. } => {}
    gossip::lease::Denial::EarlierLife { .. } => {}
    gossip::lease::Denial::Voters { .. } => {}
    gossip::lease::Denial::Unchanged { .. } => {}
    gossip::lease::Denial::Overtaken { .. } => {}
    gossip::lease::Denial::Lapsed { .. } => {}
    _ => {}
} }
fn denial_traits() where gossip::lease::Denial: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn denial_traits_2<'de>() { fn has<'de>() where gossip::lease::Denial: serde::de::Deserialize<'de> {} has(); }
fn denial_traits_3() where gossip::report::DenialReason: std::convert::From<gossip::lease::Denial> {}

fn epoch_genesis() -> gossip::lease::Epoch { const { <gossip::lease::Epoch>::GENESIS } }
fn epoch_max() -> gossip::lease::Epoch { const { <gossip::lease::Epoch>::MAX } }
const fn epoch_get(it: gossip::lease::Epoch) -> u64 { <gossip::lease::Epoch>::get(it) }
fn epoch_next(it: gossip::lease::Epoch) -> gossip::lease::Epoch { <gossip::lease::Epoch>::next(it) }
fn epoch_traits() where fencing_gate::Token: std::convert::From<gossip::lease::Epoch> {}
fn epoch_traits_2() where gossip::lease::Epoch: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn epoch_traits_3<'de>() { fn has<'de>() where gossip::lease::Epoch: serde::de::Deserialize<'de> {} has(); }
fn epoch_traits_4() where u64: std::convert::From<gossip::lease::Epoch> {}

fn expired_build() { let _ = |lease: gossip::lease::LeaseName, token: gossip::lease::Epoch| -> gossip::lease::Expired { gossip::lease::Expired { lease, token } }; }
fn expired_traits() where gossip::lease::Expired: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn holder_fields(it: &gossip::lease::Holder) { let _: &gossip::Identity = &it.identity; let _: &gossip::lease::Epoch = &it.token; let _: &gossip::lease::ClusterId = &it.genesis; let _: &std::option::Option<gossip::pool::Peer> = &it.peer; }
fn holder_id<'it>(it: &'it gossip::lease::Holder) -> &'it gossip::NodeId { <gossip::lease::Holder>::id(it) }
fn holder_traits() where gossip::lease::Holder: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn holder_watch_current(it: &gossip::lease::HolderWatch) -> std::option::Option<gossip::lease::Holder> { <gossip::lease::HolderWatch>::current(it) }
async fn holder_watch_next(it: &mut gossip::lease::HolderWatch) -> std::result::Result<std::option::Option<gossip::lease::Holder>, gossip::error::Stopped> { super::send(<gossip::lease::HolderWatch>::next(it)).await }
fn holder_watch_traits() where gossip::lease::HolderWatch: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn lease_check<'it>(it: &'it gossip::lease::Lease) -> std::result::Result<gossip::lease::Permit<'it>, gossip::lease::Expired> { <gossip::lease::Lease>::check(it) }
fn lease_peek<'it>(it: &'it gossip::lease::Lease) -> std::option::Option<gossip::lease::Permit<'it>> { <gossip::lease::Lease>::peek(it) }
fn lease_end_unless_checked(it: &gossip::lease::Lease, within: std::time::Duration) { <gossip::lease::Lease>::end_unless_checked(it, within) }
async fn lease_expired(it: &gossip::lease::Lease) -> gossip::lease::Expired { super::send(<gossip::lease::Lease>::expired(it)).await }
fn lease_token(it: &gossip::lease::Lease) -> gossip::lease::Epoch { <gossip::lease::Lease>::token(it) }
fn lease_name<'it>(it: &'it gossip::lease::Lease) -> &'it gossip::lease::LeaseName { <gossip::lease::Lease>::name(it) }
fn lease_cluster_id(it: &gossip::lease::Lease) -> gossip::lease::ClusterId { <gossip::lease::Lease>::cluster_id(it) }
async fn lease_release(it: gossip::lease::Lease) { super::send(<gossip::lease::Lease>::release(it)).await }
fn lease_traits() where gossip::lease::Lease: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn lease_name_alias(it: gossip::lease::LeaseName) { let _: gossip::NodeId = it; }

fn lease_state_build_granted() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Granted }; }
fn lease_state_build_endangered() { let _ = |remaining: std::time::Duration| -> gossip::lease::LeaseState { gossip::lease::LeaseState::Endangered { remaining } }; }
fn lease_state_build_expired() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Expired }; }
fn lease_state_build_lost() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Lost }; }
fn lease_state_build_released() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Released }; }
fn lease_state_build_denied() { let _ = |field_0: gossip::lease::Denial| -> gossip::lease::LeaseState { gossip::lease::LeaseState::Denied(field_0) }; }
fn lease_state_match(it: &gossip::lease::LeaseState) { match it {
    gossip::lease::LeaseState::Granted { .. } => {}
    gossip::lease::LeaseState::Endangered { .. } => {}
    gossip::lease::LeaseState::Expired { .. } => {}
    gossip::lease::LeaseState::Lost { .. } => {}
    gossip::lease::LeaseState::Released { .. } => {}
    gossip::lease::LeaseState::Denied { .. } => {}
} }
fn lease_state_traits() where gossip::lease::LeaseState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_state_traits_2() where gossip::report::LeaseState: std::convert::From<gossip::lease::LeaseState> {}

fn lease_wait_build_joining() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Joining }; }
fn lease_wait_build_no_voters() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::NoVoters }; }
fn lease_wait_build_bootstrapping() { let _ = |founders: std::vec::Vec<gossip::NodeId>| -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Bootstrapping { founders } }; }
fn lease_wait_build_no_quorum() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::NoQuorum }; }
fn lease_wait_build_held() { let _ = |field_0: gossip::lease::Holder| -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Held(field_0) }; }
fn lease_wait_build_store() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Store }; }
fn lease_wait_build_full() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Full }; }
fn lease_wait_match(it: &gossip::lease::LeaseWait) { match it {
    gossip::lease::LeaseWait::Joining { .. } => {}
    gossip::lease::LeaseWait::NoVoters { .. } => {}
    gossip::lease::LeaseWait::Bootstrapping { .. } => {}
    gossip::lease::LeaseWait::NoQuorum { .. } => {}
    gossip::lease::LeaseWait::Held { .. } => {}
    gossip::lease::LeaseWait::Store { .. } => {}
    gossip::lease::LeaseWait::Full { .. } => {}
    _ => {}
} }
fn lease_wait_traits() where gossip::lease::LeaseWait: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn permit_token(it: &gossip::lease::Permit<'_>) -> gossip::lease::Epoch { <gossip::lease::Permit<'_>>::token(it) }
fn permit_cluster_id(it: &gossip::lease::Permit<'_>) -> gossip::lease::ClusterId { <gossip::lease::Permit<'_>>::cluster_id(it) }
fn permit_lease<'it>(it: &'it gossip::lease::Permit<'_>) -> &'it gossip::lease::LeaseName { <gossip::lease::Permit<'_>>::lease(it) }
fn permit_good_for(it: &gossip::lease::Permit<'_>) -> std::time::Duration { <gossip::lease::Permit<'_>>::good_for(it) }
fn permit_traits<'a>() { fn has<'a>() where gossip::lease::Permit<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }
fn permit_traits_2() where for<'any> gossip::lease::Permit<'any>: std::fmt::Display {}
}

mod gossip__member {
fn boot_id_build() { let _ = |field_0: [u8; 16]| -> gossip::member::BootId { gossip::member::BootId(field_0) }; }
fn boot_id_traits() where gossip::member::BootId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn boot_id_traits_2<'de>() { fn has<'de>() where gossip::member::BootId: serde::de::Deserialize<'de> {} has(); }

fn held_opinion_build() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, opinion: gossip::Opinion, phi: f64| -> gossip::member::HeldOpinion { gossip::member::HeldOpinion { observer, target, opinion, phi } }; }
fn held_opinion_traits() where gossip::member::HeldOpinion: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn held_opinion_traits_2() where for<'any> gossip::report::Suspicion: std::convert::From<&'any gossip::member::HeldOpinion> {}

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
}

mod gossip__metrics {
fn counters_fields(it: &gossip::metrics::Counters) { let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.strangers; let _: &u64 = &it.senseless; let _: &u64 = &it.members_refused; let _: &u64 = &it.conflicts; let _: &u64 = &it.syncs; let _: &u64 = &it.probes; let _: &u64 = &it.pauses; let _: &u64 = &it.paused_us; let _: &u64 = &it.news_dropped; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.send_errors; let _: &u64 = &it.sends_throttled; let _: &u64 = &it.refusals; let _: &u64 = &it.refusals_wrong; let _: &u64 = &it.refusals_unmatched; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; }
fn counters_rejected(it: &gossip::metrics::Counters, reason: gossip::core::Reject) -> u64 { <gossip::metrics::Counters>::rejected(it, reason) }
fn counters_rejected_all(it: &gossip::metrics::Counters) -> u64 { <gossip::metrics::Counters>::rejected_all(it) }
fn counters_traits() where gossip::metrics::Counters: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn counters_traits_2() where for<'any> gossip::report::Counters: std::convert::From<&'any gossip::metrics::Counters> {}
}

mod gossip__pool {
fn change_stream_traits() where gossip::pool::ChangeStream: futures_core::stream::Stream<Item = gossip::pool::Change> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

async fn changes_next(it: &mut gossip::pool::Changes) -> std::option::Option<gossip::pool::Change> { super::send(<gossip::pool::Changes>::next(it)).await }
fn changes_stream(it: gossip::pool::Changes) -> gossip::pool::ChangeStream { <gossip::pool::Changes>::stream(it) }
fn changes_traits() where gossip::pool::Changes: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn discover_traits<F>() { fn has<F>() where gossip::pool::Discover<F>: std::fmt::Debug + std::marker::Unpin {} has::<F>(); }
fn discover_traits_2<F>() where F: std::marker::Send { fn has<F>() where F: std::marker::Send, gossip::pool::Discover<F>: std::marker::Send {} has::<F>(); }
fn discover_traits_3<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() { fn has<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() where gossip::pool::Discover<F>: futures_core::stream::Stream<Item = std::result::Result<tower::discover::Change<gossip::NodeId, S>, gossip::error::Stopped>> {} has::<S, F>(); }

fn endpoint_traits<S: std::fmt::Debug>() { fn has<S: std::fmt::Debug>() where gossip::pool::Endpoint<S>: std::fmt::Debug {} has::<S>(); }
fn endpoint_traits_2<S: tower::Service<Request>, Request>() { fn has<S: tower::Service<Request>, Request>() where gossip::pool::Endpoint<S>: tower::Service<Request, Response = <S as tower::Service<Request>>::Response, Error = <S as tower::Service<Request>>::Error, Future = <S as tower::Service<Request>>::Future> {} has::<S, Request>(); }
fn endpoint_traits_3<S: tower::load::Load>() { fn has<S: tower::load::Load>() where gossip::pool::Endpoint<S>: tower::load::Load<Metric = <S as tower::load::Load>::Metric> {} has::<S>(); }
fn endpoint_traits_4<S>() { fn has<S>() where gossip::pool::Endpoint<S>: std::ops::Drop {} has::<S>(); }
fn endpoint_traits_5<S>() where S: std::marker::Send { fn has<S>() where S: std::marker::Send, gossip::pool::Endpoint<S>: std::marker::Send {} has::<S>(); }
fn endpoint_traits_6<S>() where S: std::marker::Sync { fn has<S>() where S: std::marker::Sync, gossip::pool::Endpoint<S>: std::marker::Sync {} has::<S>(); }
fn endpoint_traits_7<S>() where S: std::marker::Unpin { fn has<S>() where S: std::marker::Unpin, gossip::pool::Endpoint<S>: std::marker::Unpin {} has::<S>(); }

fn exclusion_build_partially_connected() { let _ = || -> gossip::pool::Exclusion { gossip::pool::Exclusion::PartiallyConnected }; }
fn exclusion_match(it: &gossip::pool::Exclusion) { match it {
    gossip::pool::Exclusion::PartiallyConnected { .. } => {}
    gossip::pool::Exclusion::Flapping { until: field_until, .. } => { let _: &std::option::Option<std::time::SystemTime> = field_until; }
    _ => {}
} }
fn exclusion_reason(it: gossip::pool::Exclusion) -> &'static str { <gossip::pool::Exclusion>::reason(it) }
fn exclusion_until(it: gossip::pool::Exclusion) -> std::option::Option<std::time::SystemTime> { <gossip::pool::Exclusion>::until(it) }
fn exclusion_traits() where gossip::pool::Exclusion: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn filter_check(it: &gossip::pool::Filter) -> std::result::Result<(), gossip::error::MetadataError> { <gossip::pool::Filter>::check(it) }

fn pool_builder_with(it: gossip::pool::PoolBuilder, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::with(it, key, value) }
fn pool_builder_with_key(it: gossip::pool::PoolBuilder, key: impl std::convert::Into<std::string::String>) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::with_key(it, key) }
fn pool_builder_in_zone(it: gossip::pool::PoolBuilder, zone: impl std::convert::Into<std::string::String>) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::in_zone(it, zone) }
fn pool_builder_include_unready(it: gossip::pool::PoolBuilder) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::include_unready(it) }
fn pool_builder_filter(it: gossip::pool::PoolBuilder, filter: gossip::pool::Filter) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::filter(it, filter) }
fn pool_builder_hold(it: gossip::pool::PoolBuilder, hold: std::time::Duration) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::hold(it, hold) }
async fn pool_builder_build(it: gossip::pool::PoolBuilder) -> std::result::Result<gossip::Pool, gossip::error::NodeError> { super::send(<gossip::pool::PoolBuilder>::build(it)).await }
fn pool_builder_traits() where gossip::pool::PoolBuilder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn reconnecting_traits<F>() { fn has<F>() where gossip::pool::Reconnecting<F>: std::fmt::Debug + std::marker::Unpin {} has::<F>(); }
fn reconnecting_traits_2<F>() where F: std::marker::Send { fn has<F>() where F: std::marker::Send, gossip::pool::Reconnecting<F>: std::marker::Send {} has::<F>(); }
fn reconnecting_traits_3<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() { fn has<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() where gossip::pool::Reconnecting<F>: futures_core::stream::Stream<Item = std::result::Result<tower::discover::Change<gossip::NodeId, gossip::pool::Endpoint<S>>, gossip::error::Stopped>> {} has::<S, F>(); }

fn snapshot_select(it: &gossip::pool::Snapshot, filter: &gossip::pool::Filter) -> gossip::pool::Snapshot { <gossip::pool::Snapshot>::select(it, filter) }

fn tracker_with_default_hold(local: gossip::NodeId, filter: gossip::pool::Filter) -> gossip::pool::Tracker { <gossip::pool::Tracker>::with_default_hold(local, filter) }
fn tracker_update_from(it: &mut gossip::pool::Tracker, now: std::time::Duration, node: &gossip::core::Node) -> bool { <gossip::pool::Tracker>::update_from(it, now, node) }
}

mod gossip__report {
fn counters_traits() where for<'any> gossip::report::Counters: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::metrics::Counters> + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn denial_reason_traits() where gossip::report::DenialReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::lease::Denial> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn grant_fields(it: &gossip::report::Grant) { let _: &gossip::lease::LeaseName = &it.name; let _: &gossip::NodeId = &it.owner; let _: &gossip::Incarnation = &it.incarnation; let _: &gossip::lease::Epoch = &it.token; }

fn instance_fields(it: &gossip::report::Instance) { let _: &gossip::NodeId = &it.node; let _: &gossip::Incarnation = &it.incarnation; let _: &gossip::lease::Epoch = &it.epoch; }
fn instance_traits() where gossip::report::Instance: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn instance_traits_2<'de>() { fn has<'de>() where gossip::report::Instance: serde::de::Deserialize<'de> {} has(); }

fn lease_state_traits() where gossip::report::LeaseState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::lease::LeaseState> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn member_clock_traits() where for<'any> gossip::report::MemberClock: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::clock::MemberClock> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn metadata_change_traits() where for<'any> gossip::report::MetadataChange: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::member::MetadataChange> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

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

fn refusal_reason_traits() where gossip::report::RefusalReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn report_match(it: &gossip::report::Report) { match it {
    gossip::report::Report::Verdict { node: field_node, incarnation: field_incarnation, verdict: field_verdict, epoch: field_epoch, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &gossip::report::Verdict = field_verdict; let _: &std::option::Option<gossip::lease::Epoch> = field_epoch; }
    gossip::report::Report::Standing { node: field_node, standing: field_standing, epoch: field_epoch, storage: field_storage, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::report::QuorumStatus = field_standing; let _: &std::option::Option<gossip::lease::Epoch> = field_epoch; let _: &std::option::Option<gossip::report::Storage> = field_storage; }
    gossip::report::Report::Lease { name: field_name, token: field_token, state: field_state, remaining: field_remaining, reason: field_reason, .. } => { let _: &gossip::lease::LeaseName = field_name; let _: &std::option::Option<gossip::lease::Epoch> = field_token; let _: &gossip::report::LeaseState = field_state; let _: &std::option::Option<f64> = field_remaining; let _: &std::option::Option<gossip::report::DenialReason> = field_reason; }
    gossip::report::Report::TakenOver { epoch: field_epoch, .. } => { let _: &gossip::lease::Epoch = field_epoch; }
    gossip::report::Report::VoteNotHandedOver { has_store: field_has_store, message: field_message, .. } => { let _: &bool = field_has_store; let _: &std::string::String = field_message; }
    gossip::report::Report::StateNotHandedOver { version: field_version, message: field_message, .. } => { let _: &u64 = field_version; let _: &std::string::String = field_message; }
    _ => {}
} }
fn report_stopped(own: &gossip::NodeId, reason: &gossip::error::StopReason) -> gossip::report::Report { <gossip::report::Report>::stopped(own, reason) }
fn report_suspicions(matrix: &[gossip::member::HeldOpinion]) -> gossip::report::Report { <gossip::report::Report>::suspicions(matrix) }
fn report_keys(in_use: &gossip::crypto::KeysInUse) -> gossip::report::Report { <gossip::report::Report>::keys(in_use) }
fn report_clocks(clock: &gossip::clock::Clock, members: &[gossip::clock::MemberClock]) -> gossip::report::Report { <gossip::report::Report>::clocks(clock, members) }
fn report_counters(counters: &gossip::metrics::Counters) -> gossip::report::Report { <gossip::report::Report>::counters(counters) }
fn report_view(view: &gossip::voters::View) -> gossip::report::Report { <gossip::report::Report>::view(view) }
fn report_level(level: &gossip::voters::ClusterVersion) -> gossip::report::Report { <gossip::report::Report>::level(level) }
fn report_votes(votes: &gossip::voters::VoterHealth) -> gossip::report::Report { <gossip::report::Report>::votes(votes) }
fn report_standing(own: &gossip::NodeId, standing: gossip::voters::QuorumStatus, epoch: std::option::Option<gossip::lease::Epoch>, storage: gossip::voters::StorageState) -> gossip::report::Report { <gossip::report::Report>::standing(own, standing, epoch, storage) }

fn storage_traits() where gossip::report::Storage: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::voters::StorageState> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspicion_traits() where for<'any> gossip::report::Suspicion: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::member::HeldOpinion> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspicion_reason_traits() where gossip::report::SuspicionReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::member::SuspicionReason> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn view_fields(it: &gossip::report::View) { let _: &gossip::lease::Epoch = &it.epoch; let _: &gossip::lease::ClusterId = &it.genesis; let _: &std::vec::Vec<gossip::NodeId> = &it.voters; let _: &std::option::Option<std::vec::Vec<gossip::NodeId>> = &it.next; let _: &f64 = &it.lease; let _: &u8 = &it.level; let _: &std::vec::Vec<gossip::report::Instance> = &it.suspended; let _: &std::vec::Vec<gossip::report::Instance> = &it.dead; let _: &std::vec::Vec<gossip::report::Instance> = &it.left; let _: &std::vec::Vec<gossip::report::Grant> = &it.leases; }
fn view_traits() where for<'any> gossip::report::View: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::voters::View> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voter_condition_traits() where gossip::report::VoterCondition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::voters::VoterCondition> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__state {
fn flush_outcome_build_copied() { let _ = || -> gossip::state::FlushOutcome { gossip::state::FlushOutcome::Copied }; }
fn flush_outcome_build_only_member() { let _ = || -> gossip::state::FlushOutcome { gossip::state::FlushOutcome::OnlyMember }; }
fn flush_outcome_build_peers_lost() { let _ = || -> gossip::state::FlushOutcome { gossip::state::FlushOutcome::PeersLost }; }
fn flush_outcome_match(it: &gossip::state::FlushOutcome) { match it {
    gossip::state::FlushOutcome::Copied { .. } => {}
    gossip::state::FlushOutcome::OnlyMember { .. } => {}
    gossip::state::FlushOutcome::PeersLost { .. } => {}
    _ => {}
} }
fn flush_outcome_traits() where gossip::state::FlushOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn member_state_versions_behind(it: &gossip::state::MemberState) -> u64 { <gossip::state::MemberState>::versions_behind(it) }
fn member_state_behind_for(it: &gossip::state::MemberState) -> std::time::Duration { <gossip::state::MemberState>::behind_for(it) }
fn member_state_exceeds_limits(it: &gossip::state::MemberState) -> bool { <gossip::state::MemberState>::exceeds_limits(it) }

async fn state_write(it: &gossip::state::State, batch: gossip::state::Batch) -> std::result::Result<u64, gossip::error::NodeError> { super::send(<gossip::state::State>::write(it, batch)).await }
async fn state_set(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::set(it, key, value).await }
async fn state_set_with_ttl(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>, ttl: std::time::Duration) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::set_with_ttl(it, key, value, ttl).await }
async fn state_remove(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::remove(it, key).await }
async fn state_flush(it: &gossip::state::State) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::state::State>::flush(it)).await }
async fn state_flush_with_outcome(it: &gossip::state::State) -> std::result::Result<gossip::state::FlushOutcome, gossip::error::Stopped> { super::send(<gossip::state::State>::flush_with_outcome(it)).await }
async fn state_caught_up(it: &gossip::state::State) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::state::State>::caught_up(it)).await }
async fn state_wait_for(it: &gossip::state::State, condition: impl std::ops::FnMut(&gossip::state::Snapshot) -> bool) -> std::result::Result<gossip::state::Snapshot, gossip::error::Stopped> { <gossip::state::State>::wait_for(it, condition).await }
async fn state_stats(it: &gossip::state::State) -> std::result::Result<gossip::state::Stats, gossip::error::Stopped> { super::send(<gossip::state::State>::stats(it)).await }

fn write_error_traits() where gossip::error::NodeError: std::convert::From<gossip::state::WriteError> {}
}

mod gossip__store {
fn record_fields(it: &gossip::store::Record) { let _: &std::option::Option<gossip::NodeId> = &it.cluster; let _: &std::option::Option<std::sync::Arc<gossip::voters::View>> = &it.view; let _: &gossip::lease::Epoch = &it.last_takeover; let _: &std::vec::Vec<(u64, gossip::core::quorum::Delta)> = &it.decisions; let _: &gossip::voters::Table<gossip::member::StorageId, gossip::store::Registration, _> = &it.voters; let _: &std::option::Option<gossip::store::Claim> = &it.claim; }

fn resolver_new(name: impl std::convert::Into<std::string::String>) -> gossip::store::Resolver { <gossip::store::Resolver>::new(name) }
async fn resolver_addrs(it: &mut gossip::store::Resolver) -> std::vec::Vec<std::net::SocketAddr> { super::send(<gossip::store::Resolver>::addrs(it)).await }
fn resolver_traits() where gossip::store::Resolver: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_set_timeout<This: gossip::store::Store>(it: &mut This, timeout: std::time::Duration) { <This as gossip::store::Store>::set_timeout(it, timeout) }

fn store_status_fields(it: &gossip::store::StoreStatus) { let _: &std::option::Option<std::time::Duration> = &it.grace; let _: &std::option::Option<gossip::store::StoreError> = &it.error; let _: &std::option::Option<std::time::Duration> = &it.last_success; let _: &bool = &it.voter; let _: &std::option::Option<std::time::Duration> = &it.vouches_for; let _: &std::option::Option<gossip::store::PendingTakeover> = &it.takeover; let _: &bool = &it.voters_unheard; let _: &bool = &it.voters_lost; let _: &usize = &it.record_len; let _: &gossip::store::StoreCounters = &it.counters; }
}

mod gossip__testing {
fn failure_fields(it: &gossip::testing::Failure) { let _: &u64 = &it.seed; let _: &std::string::String = &it.reason; let _: &std::vec::Vec<std::string::String> = &it.timeline; let _: &std::vec::Vec<gossip::testing::Fault> = &it.faults; let _: &std::option::Option<std::string::String> = &it.replay; }
fn failure_traits() where gossip::testing::Failure: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn fault_pause(host: impl std::convert::Into<gossip::testing::Target>) -> gossip::testing::Fault { <gossip::testing::Fault>::pause(host) }
fn fault_crash(host: impl std::convert::Into<gossip::testing::Target>) -> gossip::testing::Fault { <gossip::testing::Fault>::crash(host) }
fn fault_isolate(host: impl std::convert::Into<gossip::testing::Target>) -> gossip::testing::Fault { <gossip::testing::Fault>::isolate(host) }
fn fault_partition(side: &[&str]) -> gossip::testing::Fault { <gossip::testing::Fault>::partition(side) }
fn fault_cut(from: impl std::convert::Into<gossip::testing::Target>, to: &str) -> gossip::testing::Fault { <gossip::testing::Fault>::cut(from, to) }
fn fault_loss(percent: u8) -> gossip::testing::Fault { <gossip::testing::Fault>::loss(percent) }
fn fault_delay(max_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::delay(max_ms) }
fn fault_clock_step(host: impl std::convert::Into<gossip::testing::Target>, ms: i32) -> gossip::testing::Fault { <gossip::testing::Fault>::clock_step(host, ms) }
fn fault_clock_drift(host: impl std::convert::Into<gossip::testing::Target>, ppm: i32) -> gossip::testing::Fault { <gossip::testing::Fault>::clock_drift(host, ppm) }
fn fault_store_outage() -> gossip::testing::Fault { <gossip::testing::Fault>::store_outage() }
fn fault_at_ms(it: gossip::testing::Fault, at_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::at_ms(it, at_ms) }
fn fault_after(it: gossip::testing::Fault, moment: gossip::testing::Moment) -> gossip::testing::Fault { <gossip::testing::Fault>::after(it, moment) }
fn fault_delay_ms(it: gossip::testing::Fault, delay_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::delay_ms(it, delay_ms) }
fn fault_for_ms(it: gossip::testing::Fault, for_ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::for_ms(it, for_ms) }
fn fault_until_grant_ms(it: gossip::testing::Fault, ms: u64) -> gossip::testing::Fault { <gossip::testing::Fault>::until_grant_ms(it, ms) }
fn fault_traits() where gossip::testing::Fault: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn fault_kind_build_pause() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Pause }; }
fn fault_kind_build_crash() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Crash }; }
fn fault_kind_build_partition() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Partition }; }
fn fault_kind_build_cut() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Cut }; }
fn fault_kind_build_loss() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Loss }; }
fn fault_kind_build_delay() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::Delay }; }
fn fault_kind_build_clock_step() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::ClockStep }; }
fn fault_kind_build_clock_drift() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::ClockDrift }; }
fn fault_kind_build_store_outage() { let _ = || -> gossip::testing::FaultKind { gossip::testing::FaultKind::StoreOutage }; }
fn fault_kind_match(it: &gossip::testing::FaultKind) { match it {
    gossip::testing::FaultKind::Pause { .. } => {}
    gossip::testing::FaultKind::Crash { .. } => {}
    gossip::testing::FaultKind::Partition { .. } => {}
    gossip::testing::FaultKind::Cut { .. } => {}
    gossip::testing::FaultKind::Loss { .. } => {}
    gossip::testing::FaultKind::Delay { .. } => {}
    gossip::testing::FaultKind::ClockStep { .. } => {}
    gossip::testing::FaultKind::ClockDrift { .. } => {}
    gossip::testing::FaultKind::StoreOutage { .. } => {}
    _ => {}
} }
fn fault_kind_all() -> &'static [gossip::testing::FaultKind] { const { <gossip::testing::FaultKind>::ALL } }
fn fault_kind_traits() where gossip::testing::FaultKind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn host_name<'it>(it: &'it gossip::testing::Host) -> &'it str { <gossip::testing::Host>::name(it) }
fn host_ip(it: &gossip::testing::Host) -> std::net::IpAddr { <gossip::testing::Host>::ip(it) }
fn host_builder(it: &gossip::testing::Host) -> gossip::Builder { <gossip::testing::Host>::builder(it) }
fn host_attach(it: &gossip::testing::Host, builder: gossip::Builder) -> gossip::Builder { <gossip::testing::Host>::attach(it, builder) }
fn host_run<F>(it: &gossip::testing::Host, program: impl std::ops::Fn(gossip::testing::Host) -> F + std::marker::Send + std::marker::Sync + 'static) where F: std::future::Future<Output = gossip::testing::Outcome> + std::marker::Send + 'static { <gossip::testing::Host>::run::<F>(it, program) }
fn host_spawn(it: &gossip::testing::Host, task: impl std::future::Future<Output = gossip::testing::Outcome> + std::marker::Send + 'static) -> gossip::testing::TaskHandle { <gossip::testing::Host>::spawn(it, task) }
fn host_random(it: &gossip::testing::Host) -> u64 { <gossip::testing::Host>::random(it) }
fn host_note(it: &gossip::testing::Host, what: impl std::fmt::Display) { <gossip::testing::Host>::note(it, what) }
fn host_tcp_listen(it: &gossip::testing::Host, port: u16) -> std::io::Result<gossip::testing::TcpListener> { <gossip::testing::Host>::tcp_listen(it, port) }
async fn host_tcp_connect(it: &gossip::testing::Host, to: impl std::fmt::Display) -> std::io::Result<gossip::testing::TcpStream> { <gossip::testing::Host>::tcp_connect(it, to).await }
fn host_udp_bind(it: &gossip::testing::Host, port: u16) -> std::io::Result<gossip::testing::UdpSocket> { <gossip::testing::Host>::udp_bind(it, port) }
fn host_spare(it: &gossip::testing::Host) { <gossip::testing::Host>::spare(it) }
fn host_pause(it: &gossip::testing::Host) { <gossip::testing::Host>::pause(it) }
fn host_resume(it: &gossip::testing::Host) { <gossip::testing::Host>::resume(it) }
fn host_crash(it: &gossip::testing::Host) { <gossip::testing::Host>::crash(it) }
fn host_restart(it: &gossip::testing::Host) { <gossip::testing::Host>::restart(it) }
fn host_restart_with_empty_disk(it: &gossip::testing::Host) { <gossip::testing::Host>::restart_with_empty_disk(it) }
fn host_wall_clock(it: &gossip::testing::Host) -> std::time::SystemTime { <gossip::testing::Host>::wall_clock(it) }
fn host_set_wall_clock(it: &gossip::testing::Host, time: std::time::SystemTime) { <gossip::testing::Host>::set_wall_clock(it, time) }
fn host_set_clock_drift(it: &gossip::testing::Host, ppm: i32) { <gossip::testing::Host>::set_clock_drift(it, ppm) }
fn host_traits() where gossip::testing::Host: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn memory_store_traits() where gossip::testing::MemoryStore: gossip::store::Store + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn moment_build_grant() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Grant }; }
fn moment_build_check() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Check }; }
fn moment_build_send() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Send }; }
fn moment_build_receive() { let _ = || -> gossip::testing::Moment { gossip::testing::Moment::Receive }; }
fn moment_match(it: &gossip::testing::Moment) { match it {
    gossip::testing::Moment::Grant { .. } => {}
    gossip::testing::Moment::Check { .. } => {}
    gossip::testing::Moment::Send { .. } => {}
    gossip::testing::Moment::Receive { .. } => {}
    _ => {}
} }
fn moment_traits() where gossip::testing::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn network_new(seed: u64) -> gossip::testing::Network { <gossip::testing::Network>::new(seed) }
fn network_host(it: &gossip::testing::Network, name: &str) -> gossip::testing::Host { <gossip::testing::Network>::host(it, name) }
fn network_hosts(it: &gossip::testing::Network, count: usize) -> std::vec::Vec<gossip::testing::Host> { <gossip::testing::Network>::hosts(it, count) }
async fn network_start_cluster(it: &gossip::testing::Network, count: usize) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { super::send(<gossip::testing::Network>::start_cluster(it, count)).await }
async fn network_start_cluster_with(it: &gossip::testing::Network, count: usize, adjust: impl std::ops::FnMut(&gossip::testing::Host, gossip::Builder) -> gossip::Builder) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { <gossip::testing::Network>::start_cluster_with(it, count, adjust).await }
async fn network_start_cluster_without_voters(it: &gossip::testing::Network, count: usize) -> std::result::Result<std::vec::Vec<gossip::Node>, std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> { super::send(<gossip::testing::Network>::start_cluster_without_voters(it, count)).await }
fn network_store(it: &gossip::testing::Network) -> gossip::testing::MemoryStore { <gossip::testing::Network>::store(it) }
fn network_set_time_limit(it: &gossip::testing::Network, limit: std::time::Duration) { <gossip::testing::Network>::set_time_limit(it, limit) }
fn network_partition(it: &gossip::testing::Network, side: &[&str]) { <gossip::testing::Network>::partition(it, side) }
fn network_cut(it: &gossip::testing::Network, from: &str, to: &str) { <gossip::testing::Network>::cut(it, from, to) }
fn network_repair(it: &gossip::testing::Network, from: &str, to: &str) { <gossip::testing::Network>::repair(it, from, to) }
fn network_is_cut(it: &gossip::testing::Network, from: &str, to: &str) -> bool { <gossip::testing::Network>::is_cut(it, from, to) }
fn network_set_loss(it: &gossip::testing::Network, share: f64) { <gossip::testing::Network>::set_loss(it, share) }
fn network_set_delay(it: &gossip::testing::Network, delay: std::ops::RangeInclusive<std::time::Duration>) { <gossip::testing::Network>::set_delay(it, delay) }
fn network_set_store_available(it: &gossip::testing::Network, is_available: bool) { <gossip::testing::Network>::set_store_available(it, is_available) }
fn network_heal(it: &gossip::testing::Network) { <gossip::testing::Network>::heal(it) }
async fn network_play(it: &gossip::testing::Network, length: std::time::Duration, faults: impl std::iter::IntoIterator<Item = gossip::testing::Fault>) { <gossip::testing::Network>::play(it, length, faults).await }
async fn network_random_faults(it: &gossip::testing::Network, kinds: &[gossip::testing::FaultKind], length: std::time::Duration) { super::send(<gossip::testing::Network>::random_faults(it, kinds, length)).await }
async fn network_explore(it: &gossip::testing::Network, kinds: &[gossip::testing::FaultKind], length: std::time::Duration) { super::send(<gossip::testing::Network>::explore(it, kinds, length)).await }
fn network_traits() where gossip::testing::Network: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop {}

fn outcome_alias(it: gossip::testing::Outcome) { let _: std::result::Result<(), std::boxed::Box<dyn std::error::Error + std::marker::Send + std::marker::Sync>> = it; }

const _: u16 = gossip::testing::PORT;

fn target_build_host() { let _ = |field_0: std::string::String| -> gossip::testing::Target { gossip::testing::Target::Host(field_0) }; }
fn target_build_holder() { let _ = || -> gossip::testing::Target { gossip::testing::Target::Holder }; }
fn target_match(it: &gossip::testing::Target) { match it {
    gossip::testing::Target::Host { .. } => {}
    gossip::testing::Target::Holder { .. } => {}
    _ => {}
} }
fn target_traits() where for<'any> gossip::testing::Target: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any str> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn task_handle_finished(it: gossip::testing::TaskHandle) -> bool { super::send(<gossip::testing::TaskHandle>::finished(it)).await }
fn task_handle_traits() where gossip::testing::TaskHandle: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tcp_listener_local_addr(it: &gossip::testing::TcpListener) -> std::net::SocketAddr { <gossip::testing::TcpListener>::local_addr(it) }
async fn tcp_listener_accept(it: &mut gossip::testing::TcpListener) -> std::io::Result<(gossip::testing::TcpStream, std::net::SocketAddr)> { super::send(<gossip::testing::TcpListener>::accept(it)).await }
fn tcp_listener_poll_accept(it: &mut gossip::testing::TcpListener, cx: &mut std::task::Context<'_>) -> std::task::Poll<std::io::Result<(gossip::testing::TcpStream, std::net::SocketAddr)>> { <gossip::testing::TcpListener>::poll_accept(it, cx) }
fn tcp_listener_traits() where gossip::testing::TcpListener: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop {}

fn tcp_stream_local_addr(it: &gossip::testing::TcpStream) -> std::net::SocketAddr { <gossip::testing::TcpStream>::local_addr(it) }
fn tcp_stream_peer_addr(it: &gossip::testing::TcpStream) -> std::net::SocketAddr { <gossip::testing::TcpStream>::peer_addr(it) }
fn tcp_stream_traits() where gossip::testing::TcpStream: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::ops::Drop + tokio::io::AsyncRead + tokio::io::AsyncWrite {}

fn udp_socket_local_addr(it: &gossip::testing::UdpSocket) -> std::net::SocketAddr { <gossip::testing::UdpSocket>::local_addr(it) }
async fn udp_socket_send_to(it: &gossip::testing::UdpSocket, bytes: &[u8], to: impl std::fmt::Display) -> std::io::Result<usize> { <gossip::testing::UdpSocket>::send_to(it, bytes, to).await }
async fn udp_socket_recv_from(it: &gossip::testing::UdpSocket, buffer: &mut [u8]) -> std::io::Result<(usize, std::net::SocketAddr)> { super::send(<gossip::testing::UdpSocket>::recv_from(it, buffer)).await }
fn udp_socket_traits() where gossip::testing::UdpSocket: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn call_check_seeds(seeds: impl std::iter::IntoIterator<Item = u64>, test: impl std::ops::AsyncFn(&gossip::testing::Network) -> gossip::testing::Outcome) -> std::result::Result<(), gossip::testing::Failure> { gossip::testing::check_seeds(seeds, test).await }

async fn call_search(seeds: impl std::iter::IntoIterator<Item = u64>, test: impl std::ops::AsyncFn(&gossip::testing::Network) -> gossip::testing::Outcome) -> std::result::Result<(), gossip::testing::Failure> { gossip::testing::search(seeds, test).await }
}

mod gossip__testing__turmoil {
fn turmoil_host_new(name: impl std::convert::Into<std::string::String>, seed: u64) -> gossip::testing::turmoil::TurmoilHost { <gossip::testing::turmoil::TurmoilHost>::new(name, seed) }
fn turmoil_host_attach(it: &gossip::testing::turmoil::TurmoilHost, builder: gossip::Builder) -> gossip::Builder { <gossip::testing::turmoil::TurmoilHost>::attach(it, builder) }
fn turmoil_host_erase_disk(it: &gossip::testing::turmoil::TurmoilHost) { <gossip::testing::turmoil::TurmoilHost>::erase_disk(it) }
fn turmoil_host_traits() where gossip::testing::turmoil::TurmoilHost: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__transport {
fn transport_local_addr<This: gossip::transport::Transport>(it: &This) -> std::net::SocketAddr { <This as gossip::transport::Transport>::local_addr(it) }
fn transport_send<This: gossip::transport::Transport>(it: &mut This, to: std::net::SocketAddr, datagram: &[u8]) -> std::io::Result<()> { <This as gossip::transport::Transport>::send(it, to, datagram) }
fn transport_poll_receive<This: gossip::transport::Transport>(it: &mut This, cx: &mut std::task::Context<'_>, buffer: &mut [u8]) -> std::task::Poll<std::io::Result<(usize, std::net::SocketAddr)>> { <This as gossip::transport::Transport>::poll_receive(it, cx, buffer) }
fn transport_dyn(it: &dyn gossip::transport::Transport) {  }
struct OwnTransport<This>(This);
impl<This> gossip::transport::Transport for OwnTransport<This> where Self: std::marker::Send + 'static {
    fn local_addr(self: &Self) -> std::net::SocketAddr { loop {} }
    fn send(self: &mut Self, to: std::net::SocketAddr, datagram: &[u8]) -> std::io::Result<()> { loop {} }
    fn poll_receive(self: &mut Self, cx: &mut std::task::Context<'_>, buffer: &mut [u8]) -> std::task::Poll<std::io::Result<(usize, std::net::SocketAddr)>> { loop {} }
}
}

mod gossip__voters {
fn cause_build_dead() { let _ = || -> gossip::voters::Cause { gossip::voters::Cause::Dead }; }
fn cause_build_left() { let _ = || -> gossip::voters::Cause { gossip::voters::Cause::Left }; }
fn cause_match(it: &gossip::voters::Cause) { match it {
    gossip::voters::Cause::Dead { .. } => {}
    gossip::voters::Cause::Left { .. } => {}
} }
fn cause_traits() where gossip::voters::Cause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn cause_traits_2<'de>() { fn has<'de>() where gossip::voters::Cause: serde::de::Deserialize<'de> {} has(); }

fn cluster_version_fields(it: &gossip::voters::ClusterVersion) { let _: &gossip::core::Minor = &it.decided; let _: &std::option::Option<gossip::core::Minor> = &it.next; let _: &std::vec::Vec<gossip::NodeId> = &it.behind; }
fn cluster_version_traits() where gossip::voters::ClusterVersion: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn grant_build() { let _ = |owner: gossip::Identity, request: u64, token: gossip::lease::Epoch| -> gossip::voters::Grant { gossip::voters::Grant { owner, request, token } }; }
fn grant_traits() where gossip::voters::Grant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn grant_traits_2<'de>() { fn has<'de>() where gossip::voters::Grant: serde::de::Deserialize<'de> {} has(); }

fn lease_length_min() -> std::time::Duration { const { <gossip::voters::LeaseLength>::MIN } }
fn lease_length_max() -> std::time::Duration { const { <gossip::voters::LeaseLength>::MAX } }
fn lease_length_clamped(length: std::time::Duration) -> gossip::voters::LeaseLength { <gossip::voters::LeaseLength>::clamped(length) }
fn lease_length_get(it: gossip::voters::LeaseLength) -> std::time::Duration { <gossip::voters::LeaseLength>::get(it) }
fn lease_length_traits() where gossip::voters::LeaseLength: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_length_traits_2<'de>() { fn has<'de>() where gossip::voters::LeaseLength: serde::de::Deserialize<'de> {} has(); }
fn lease_length_traits_3() where u32: std::convert::From<gossip::voters::LeaseLength> {}

fn on_eviction_build_return() { let _ = || -> gossip::voters::OnEviction { gossip::voters::OnEviction::Return }; }
fn on_eviction_build_stop() { let _ = || -> gossip::voters::OnEviction { gossip::voters::OnEviction::Stop }; }
fn on_eviction_match(it: &gossip::voters::OnEviction) { match it {
    gossip::voters::OnEviction::Return { .. } => {}
    gossip::voters::OnEviction::Stop { .. } => {}
} }
fn on_eviction_traits() where gossip::voters::OnEviction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_status_build_unvoted() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::Unvoted }; }
fn quorum_status_build_in_quorum() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::InQuorum }; }
fn quorum_status_build_isolated() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::Isolated }; }
fn quorum_status_build_evicted() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::Evicted }; }
fn quorum_status_match(it: &gossip::voters::QuorumStatus) { match it {
    gossip::voters::QuorumStatus::Unvoted { .. } => {}
    gossip::voters::QuorumStatus::InQuorum { .. } => {}
    gossip::voters::QuorumStatus::Isolated { .. } => {}
    gossip::voters::QuorumStatus::Evicted { .. } => {}
} }
fn quorum_status_traits() where gossip::report::QuorumStatus: std::convert::From<gossip::voters::QuorumStatus> {}
fn quorum_status_traits_2() where gossip::voters::QuorumStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn quorum_status_traits_3<'de>() { fn has<'de>() where gossip::voters::QuorumStatus: serde::de::Deserialize<'de> {} has(); }

fn storage_state_build_none() { let _ = || -> gossip::voters::StorageState { gossip::voters::StorageState::None }; }
fn storage_state_build_good() { let _ = || -> gossip::voters::StorageState { gossip::voters::StorageState::Good }; }
fn storage_state_build_failed() { let _ = || -> gossip::voters::StorageState { gossip::voters::StorageState::Failed }; }
fn storage_state_match(it: &gossip::voters::StorageState) { match it {
    gossip::voters::StorageState::None { .. } => {}
    gossip::voters::StorageState::Good { .. } => {}
    gossip::voters::StorageState::Failed { .. } => {}
} }
fn storage_state_traits() where gossip::report::Storage: std::convert::From<gossip::voters::StorageState> {}
fn storage_state_traits_2() where gossip::voters::StorageState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspension_build() { let _ = |incarnation: gossip::Incarnation, since: gossip::lease::Epoch| -> gossip::voters::Suspension { gossip::voters::Suspension { incarnation, since } }; }
fn suspension_traits() where gossip::voters::Suspension: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspension_traits_2<'de>() { fn has<'de>() where gossip::voters::Suspension: serde::de::Deserialize<'de> {} has(); }

fn table_len<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>) -> usize { <gossip::voters::Table<K, V, MAX>>::len(it) }
fn table_is_empty<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>) -> bool { <gossip::voters::Table<K, V, MAX>>::is_empty(it) }
fn table_is_full<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>) -> bool { <gossip::voters::Table<K, V, MAX>>::is_full(it) }
fn table_get<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::voters::Table<K, V, MAX>, key: &K) -> std::option::Option<&'it V> { <gossip::voters::Table<K, V, MAX>>::get(it, key) }
fn table_contains<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>, key: &K) -> bool { <gossip::voters::Table<K, V, MAX>>::contains(it, key) }
fn table_insert<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::voters::Table<K, V, MAX>, key: K, value: V) -> bool { <gossip::voters::Table<K, V, MAX>>::insert(it, key, value) }
fn table_remove<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::voters::Table<K, V, MAX>, key: &K) -> std::option::Option<V> { <gossip::voters::Table<K, V, MAX>>::remove(it, key) }
fn table_retain<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::voters::Table<K, V, MAX>, wanted: impl std::ops::FnMut(&K, &V) -> bool) { <gossip::voters::Table<K, V, MAX>>::retain(it, wanted) }
fn table_iter<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::voters::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = (&'it K, &'it V)> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::voters::Table<K, V, MAX>>::iter(it) }
fn table_keys<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::voters::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = &'it K> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::voters::Table<K, V, MAX>>::keys(it) }
fn table_traits<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de> { fn has<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de>, gossip::voters::Table<K, V, MAX>: serde::de::Deserialize<'de> {} has::<K, V, MAX>(); }
fn table_traits_2<K, V, const MAX: usize>() { fn has<K, V, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::default::Default {} has::<K, V, MAX>(); }
fn table_traits_3<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send { fn has<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send, gossip::voters::Table<K, V, MAX>: std::marker::Send {} has::<K, V, MAX>(); }
fn table_traits_4<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync { fn has<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync, gossip::voters::Table<K, V, MAX>: std::marker::Sync {} has::<K, V, MAX>(); }
fn table_traits_5<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin { fn has<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin, gossip::voters::Table<K, V, MAX>: std::marker::Unpin {} has::<K, V, MAX>(); }
fn table_traits_6<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() { fn has<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: serde::ser::Serialize {} has::<K, V, MAX>(); }
fn table_traits_7<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() { fn has<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::clone::Clone {} has::<K, V, MAX>(); }
fn table_traits_8<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() { fn has<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::Eq {} has::<K, V, MAX>(); }
fn table_traits_9<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() { fn has<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::Ord {} has::<K, V, MAX>(); }
fn table_traits_10<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() { fn has<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::PartialEq {} has::<K, V, MAX>(); }
fn table_traits_11<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() { fn has<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::PartialOrd {} has::<K, V, MAX>(); }
fn table_traits_12<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() { fn has<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::fmt::Debug {} has::<K, V, MAX>(); }
fn table_traits_13<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() { fn has<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::hash::Hash {} has::<K, V, MAX>(); }

fn tombstone_build() { let _ = |incarnation: gossip::Incarnation, cause: gossip::voters::Cause, epoch: gossip::lease::Epoch| -> gossip::voters::Tombstone { gossip::voters::Tombstone { incarnation, cause, epoch } }; }
fn tombstone_traits() where gossip::voters::Tombstone: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn tombstone_traits_2<'de>() { fn has<'de>() where gossip::voters::Tombstone: serde::de::Deserialize<'de> {} has(); }

fn view_build() { let _ = |epoch: gossip::lease::Epoch, genesis: gossip::lease::ClusterId, electorate: gossip::voters::VoterConfig, vouch_for: gossip::voters::LeaseLength, gone: gossip::voters::Table<gossip::NodeId, gossip::voters::Tombstone, _>, floor: std::option::Option<gossip::Incarnation>, suspended: gossip::voters::Table<gossip::NodeId, gossip::voters::Suspension, _>, leases: gossip::voters::Table<gossip::lease::LeaseName, gossip::voters::Grant, _>| -> gossip::voters::View { gossip::voters::View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }; }
fn view_genesis(id: gossip::lease::ClusterId, voters: gossip::voters::Voters, lease_length: gossip::voters::LeaseLength) -> gossip::voters::View { <gossip::voters::View>::genesis(id, voters, lease_length) }
fn view_cluster_version(it: &gossip::voters::View) -> gossip::core::Minor { <gossip::voters::View>::cluster_version(it) }
fn view_is_gone(it: &gossip::voters::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> bool { <gossip::voters::View>::is_gone(it, id, incarnation) }
fn view_suspension(it: &gossip::voters::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> std::option::Option<gossip::voters::Suspension> { <gossip::voters::View>::suspension(it, id, incarnation) }
fn view_is_good(it: &gossip::voters::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> bool { <gossip::voters::View>::is_good(it, id, incarnation) }
fn view_outranks<'it>(it: &'it gossip::voters::View, node: &gossip::Identity) -> std::option::Option<&'it gossip::Identity> { <gossip::voters::View>::outranks(it, node) }
fn view_hash(it: &gossip::voters::View) -> u64 { <gossip::voters::View>::hash(it) }
fn view_traits() where for<'any> gossip::report::View: std::convert::From<&'any gossip::voters::View> {}
fn view_traits_2() where gossip::voters::View: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn view_traits_3<'de>() { fn has<'de>() where gossip::voters::View: serde::de::Deserialize<'de> {} has(); }

fn view_watch_current(it: &gossip::voters::ViewWatch) -> std::option::Option<std::sync::Arc<gossip::voters::View>> { <gossip::voters::ViewWatch>::current(it) }
async fn view_watch_next(it: &mut gossip::voters::ViewWatch) -> std::result::Result<std::sync::Arc<gossip::voters::View>, gossip::error::Stopped> { super::send(<gossip::voters::ViewWatch>::next(it)).await }
fn view_watch_traits() where gossip::voters::ViewWatch: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voter_condition_build_well() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::Well }; }
fn voter_condition_build_silent() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::Silent }; }
fn voter_condition_build_disk_lost() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::DiskLost }; }
fn voter_condition_build_disk_failed() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::DiskFailed }; }
fn voter_condition_match(it: &gossip::voters::VoterCondition) { match it {
    gossip::voters::VoterCondition::Well { .. } => {}
    gossip::voters::VoterCondition::Silent { .. } => {}
    gossip::voters::VoterCondition::DiskLost { .. } => {}
    gossip::voters::VoterCondition::DiskFailed { .. } => {}
    _ => {}
} }
fn voter_condition_traits() where gossip::report::VoterCondition: std::convert::From<gossip::voters::VoterCondition> {}
fn voter_condition_traits_2() where gossip::voters::VoterCondition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voter_config_build() { let _ = |since: gossip::lease::Epoch, voters: gossip::voters::Voters, next: std::option::Option<gossip::voters::Voters>| -> gossip::voters::VoterConfig { gossip::voters::VoterConfig { since, voters, next } }; }
fn voter_config_votes(it: &gossip::voters::VoterConfig, storage: &gossip::member::StorageId) -> bool { <gossip::voters::VoterConfig>::votes(it, storage) }
fn voter_config_vouches(it: &gossip::voters::VoterConfig, storage: &gossip::member::StorageId) -> bool { <gossip::voters::VoterConfig>::vouches(it, storage) }
fn voter_config_majority(it: &gossip::voters::VoterConfig, agrees: impl std::ops::Fn(&gossip::member::StorageId) -> bool) -> bool { <gossip::voters::VoterConfig>::majority(it, agrees) }
fn voter_config_traits() where gossip::voters::VoterConfig: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voter_config_traits_2<'de>() { fn has<'de>() where gossip::voters::VoterConfig: serde::de::Deserialize<'de> {} has(); }

fn voter_health_fields(it: &gossip::voters::VoterHealth) { let _: &gossip::lease::ClusterId = &it.genesis; let _: &std::vec::Vec<(gossip::NodeId, gossip::voters::VoterCondition)> = &it.voters; }
fn voter_health_may_fail(it: &gossip::voters::VoterHealth) -> std::option::Option<usize> { <gossip::voters::VoterHealth>::may_fail(it) }
fn voter_health_is_lost(it: &gossip::voters::VoterHealth) -> bool { <gossip::voters::VoterHealth>::is_lost(it) }
fn voter_health_all_well(it: &gossip::voters::VoterHealth) -> bool { <gossip::voters::VoterHealth>::all_well(it) }
fn voter_health_traits() where gossip::voters::VoterHealth: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voters_alias(it: gossip::voters::Voters) { let _: gossip::voters::Table<gossip::member::StorageId, gossip::NodeId, _> = it; }
}

mod gossip_shards {
fn builder_deadlines(it: gossip_shards::Builder, deadlines: gossip_shards::Deadlines) -> gossip_shards::Builder { <gossip_shards::Builder>::deadlines(it, deadlines) }
fn builder_spawn_with(it: gossip_shards::Builder, spawn: impl std::ops::Fn(gossip_shards::Task) + std::marker::Send + std::marker::Sync + 'static) -> gossip_shards::Builder { <gossip_shards::Builder>::spawn_with(it, spawn) }
async fn builder_start(it: gossip_shards::Builder, node: &gossip::Node) -> std::result::Result<gossip_shards::Shards, gossip_shards::Error> { super::send(<gossip_shards::Builder>::start(it, node)).await }
fn builder_traits() where gossip_shards::Builder: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn deadlines_fields(it: &gossip_shards::Deadlines) { let _: &std::time::Duration = &it.prepare; let _: &std::time::Duration = &it.stop; let _: &std::time::Duration = &it.stall; }
fn deadlines_traits() where gossip_shards::Deadlines: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn error_build_name() { let _ = |field_0: std::string::String| -> gossip_shards::Error { gossip_shards::Error::Name(field_0) }; }
fn error_build_count() { let _ = |field_0: usize| -> gossip_shards::Error { gossip_shards::Error::Count(field_0) }; }
fn error_build_deadline() { let _ = |name: &'static str, value: std::time::Duration| -> gossip_shards::Error { gossip_shards::Error::Deadline { name, value } }; }
fn error_build_other_count() { let _ = |ours: usize, theirs: usize, by: gossip::NodeId| -> gossip_shards::Error { gossip_shards::Error::OtherCount { ours, theirs, by } }; }
fn error_build_full() { let _ = || -> gossip_shards::Error { gossip_shards::Error::Full }; }
fn error_build_no_voters() { let _ = || -> gossip_shards::Error { gossip_shards::Error::NoVoters }; }
fn error_build_already_participating() { let _ = || -> gossip_shards::Error { gossip_shards::Error::AlreadyParticipating }; }
fn error_build_node() { let _ = |field_0: gossip::error::NodeError| -> gossip_shards::Error { gossip_shards::Error::Node(field_0) }; }
fn error_match(it: &gossip_shards::Error) { match it {
    gossip_shards::Error::Name { .. } => {}
    gossip_shards::Error::Count { .. } => {}
    gossip_shards::Error::Deadline { .. } => {}
    gossip_shards::Error::OtherCount { .. } => {}
    gossip_shards::Error::Full { .. } => {}
    gossip_shards::Error::NoVoters { .. } => {}
    gossip_shards::Error::AlreadyParticipating { .. } => {}
    gossip_shards::Error::Node { .. } => {}
    _ => {}
} }
fn error_traits() where gossip_shards::Error: std::clone::Clone + std::convert::From<gossip::error::NodeError> + std::convert::From<gossip::error::Stopped> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn handler_prepare<This: gossip_shards::Handler>(it: &This, shard: gossip_shards::ShardId) -> impl std::future::Future<Output = This::Prepared> + std::marker::Send { <This as gossip_shards::Handler>::prepare(it, shard) }
fn handler_serve<This: gossip_shards::Handler>(it: &This, shard: gossip_shards::Shard, prepared: std::option::Option<This::Prepared>) -> impl std::future::Future<Output = ()> + std::marker::Send { <This as gossip_shards::Handler>::serve(it, shard, prepared) }
struct OwnHandler<This>(This);
impl<This: std::marker::Send + 'static> gossip_shards::Handler for OwnHandler<This> where Self: std::marker::Send + std::marker::Sync + 'static {
    type Prepared = This;
    fn prepare(self: &Self, shard: gossip_shards::ShardId) -> impl std::future::Future<Output = Self::Prepared> + std::marker::Send { async { loop {} } }
    fn serve(self: &Self, shard: gossip_shards::Shard, prepared: std::option::Option<Self::Prepared>) -> impl std::future::Future<Output = ()> + std::marker::Send { async { loop {} } }
}

fn not_owner_fields(it: &gossip_shards::NotOwner) { let _: &gossip_shards::ShardId = &it.shard; let _: &gossip::lease::Epoch = &it.token; }
fn not_owner_traits() where gossip_shards::NotOwner: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn owner_id<'it>(it: &'it gossip_shards::Owner) -> &'it gossip::NodeId { <gossip_shards::Owner>::id(it) }
fn owner_identity<'it>(it: &'it gossip_shards::Owner) -> &'it gossip::Identity { <gossip_shards::Owner>::identity(it) }
fn owner_traits() where gossip_shards::Owner: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn permit_token(it: &gossip_shards::Permit<'_>) -> gossip::lease::Epoch { <gossip_shards::Permit<'_>>::token(it) }
fn permit_traits<'a>() { fn has<'a>() where gossip_shards::Permit<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }

fn shard_check<'it>(it: &'it gossip_shards::Shard) -> std::result::Result<gossip_shards::Permit<'it>, gossip_shards::NotOwner> { <gossip_shards::Shard>::check(it) }
fn shard_id(it: &gossip_shards::Shard) -> gossip_shards::ShardId { <gossip_shards::Shard>::id(it) }
fn shard_token(it: &gossip_shards::Shard) -> gossip::lease::Epoch { <gossip_shards::Shard>::token(it) }
fn shard_group<'it>(it: &'it gossip_shards::Shard) -> &'it str { <gossip_shards::Shard>::group(it) }
fn shard_cluster_id(it: &gossip_shards::Shard) -> gossip::lease::ClusterId { <gossip_shards::Shard>::cluster_id(it) }
async fn shard_stopped(it: &gossip_shards::Shard) { super::send(<gossip_shards::Shard>::stopped(it)).await }
async fn shard_until_stopped<T>(it: &gossip_shards::Shard, future: impl std::future::Future<Output = T>) -> std::option::Option<T> { <gossip_shards::Shard>::until_stopped::<T>(it, future).await }
fn shard_traits() where gossip_shards::Shard: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn shard_id_index(it: gossip_shards::ShardId) -> usize { <gossip_shards::ShardId>::index(it) }
fn shard_id_traits() where gossip_shards::ShardId: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn shards_new(node: &gossip::Node, name: impl std::convert::Into<std::string::String>, count: usize) -> std::result::Result<gossip_shards::Shards, gossip_shards::Error> { <gossip_shards::Shards>::new(node, name, count).await }
fn shards_builder(name: impl std::convert::Into<std::string::String>, count: usize) -> gossip_shards::Builder { <gossip_shards::Shards>::builder(name, count) }
fn shards_ids(it: &gossip_shards::Shards) -> impl std::iter::ExactSizeIterator<Item = gossip_shards::ShardId> + use<> { <gossip_shards::Shards>::ids(it) }
fn shards_shard_of(it: &gossip_shards::Shards, key: impl std::convert::AsRef<[u8]>) -> gossip_shards::ShardId { <gossip_shards::Shards>::shard_of(it, key) }
fn shards_owner(it: &gossip_shards::Shards, key: impl std::convert::AsRef<[u8]>) -> std::option::Option<gossip_shards::Owner> { <gossip_shards::Shards>::owner(it, key) }
fn shards_owner_of(it: &gossip_shards::Shards, shard: gossip_shards::ShardId) -> std::option::Option<gossip_shards::Owner> { <gossip_shards::Shards>::owner_of(it, shard) }
fn shards_participate<H: gossip_shards::Handler>(it: &gossip_shards::Shards, handler: H) -> impl std::future::Future<Output = std::result::Result<(), gossip_shards::Error>> + std::marker::Send + use<H> { <gossip_shards::Shards>::participate::<H>(it, handler) }
async fn shards_drain(it: &gossip_shards::Shards) { super::send(<gossip_shards::Shards>::drain(it)).await }
fn shards_traits() where gossip_shards::Shards: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn task_alias(it: gossip_shards::Task) { let _: std::pin::Pin<std::boxed::Box<dyn std::future::Future<Output = ()> + std::marker::Send>> = it; }
}

mod gossip_store {
fn kubernetes_show_holder_of(it: gossip_store::Kubernetes, lease: impl std::convert::Into<std::string::String>) -> gossip_store::Kubernetes { <gossip_store::Kubernetes>::show_holder_of(it, lease) }
}

mod phi_detector {
const fn config_timeout_min(it: phi_detector::Config, timeout: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::timeout_min(it, timeout) }
const fn config_timeout_max(it: phi_detector::Config, timeout: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::timeout_max(it, timeout) }
fn config_traits() where phi_detector::Config: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn config_traits_2<'de>() { fn has<'de>() where phi_detector::Config: serde::de::Deserialize<'de> {} has(); }

fn phi_detector_heartbeat_unnumbered(it: &mut phi_detector::PhiDetector, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::PhiDetector>::heartbeat_unnumbered(it, now) }
fn phi_detector_start_watching(it: &mut phi_detector::PhiDetector, now: std::time::Duration) { <phi_detector::PhiDetector>::start_watching(it, now) }

fn probing_detector_new(config: phi_detector::Config, first_answer: std::time::Duration) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::new(config, first_answer) }
fn probing_detector_with_prior(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::with_prior(config, first_answer, heartbeats, answers) }
fn probing_detector_restore(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::restore(config, first_answer, heartbeats, answers) }
fn probing_detector_heartbeat(it: &mut phi_detector::ProbingDetector, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat(it, seq, now) }
fn probing_detector_heartbeat_sent(it: &mut phi_detector::ProbingDetector, seq: u64, sent: std::time::Duration, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat_sent(it, seq, sent, now) }
fn probing_detector_heartbeat_unnumbered(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat_unnumbered(it, now) }
fn probing_detector_start_watching(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::start_watching(it, now) }
fn probing_detector_asked(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::asked(it, now) }
fn probing_detector_asked_on_suspicion(it: &mut phi_detector::ProbingDetector, now: std::time::Duration, level: f64) { <phi_detector::ProbingDetector>::asked_on_suspicion(it, now, level) }
fn probing_detector_answered(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::answered(it, now) }
fn probing_detector_phi(it: &phi_detector::ProbingDetector, now: std::time::Duration) -> f64 { <phi_detector::ProbingDetector>::phi(it, now) }
fn probing_detector_deadline(it: &phi_detector::ProbingDetector, threshold: f64) -> std::time::Duration { <phi_detector::ProbingDetector>::deadline(it, threshold) }
fn probing_detector_probe_deadline(it: &phi_detector::ProbingDetector, level: f64) -> std::time::Duration { <phi_detector::ProbingDetector>::probe_deadline(it, level) }
fn probing_detector_stalled(it: &mut phi_detector::ProbingDetector, length: std::time::Duration) { <phi_detector::ProbingDetector>::stalled(it, length) }
const fn probing_detector_calibration(it: &phi_detector::ProbingDetector) -> phi_detector::Calibration { <phi_detector::ProbingDetector>::calibration(it) }
const fn probing_detector_heartbeats<'it>(it: &'it phi_detector::ProbingDetector) -> &'it phi_detector::PhiDetector { <phi_detector::ProbingDetector>::heartbeats(it) }
fn probing_detector_learnt_answers(it: &phi_detector::ProbingDetector) -> phi_detector::LearntAnswers { <phi_detector::ProbingDetector>::learnt_answers(it) }
fn probing_detector_traits() where phi_detector::ProbingDetector: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn seq_extender_new(bits: u32) -> std::result::Result<phi_detector::SeqExtender, phi_detector::ConfigError> { <phi_detector::SeqExtender>::new(bits) }
fn seq_extender_extend(it: &mut phi_detector::SeqExtender, seq: u32) -> u64 { <phi_detector::SeqExtender>::extend(it, seq) }
fn seq_extender_traits() where phi_detector::SeqExtender: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}
