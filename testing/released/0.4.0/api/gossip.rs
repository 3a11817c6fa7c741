//! Each public item of `gossip`, used as programs may use it.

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
    gossip::Event::VoteNotHandedOver { .. } => {}
    gossip::Event::Lagged { .. } => {}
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
fn metadata_is_partially_connected(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_partially_connected(it) }

async fn node_ready(it: &gossip::Node) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::Node>::ready(it)).await }
async fn node_rejoined(it: &gossip::Node, before: gossip::Incarnation) -> std::result::Result<gossip::Incarnation, gossip::error::Stopped> { super::send(<gossip::Node>::rejoined(it, before)).await }
async fn node_leave(it: &gossip::Node) -> std::result::Result<gossip::LeaveOutcome, gossip::error::Stopped> { super::send(<gossip::Node>::leave(it)).await }
async fn node_shutdown(it: &gossip::Node) -> gossip::error::StopReason { super::send(<gossip::Node>::shutdown(it)).await }
async fn node_stopped(it: &gossip::Node) -> gossip::error::StopReason { super::send(<gossip::Node>::stopped(it)).await }
async fn node_members(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::members(it)).await }
async fn node_member(it: &gossip::Node, id: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::member(it, id)).await }
fn node_pool(it: &gossip::Node) -> gossip::pool::PoolBuilder { <gossip::Node>::pool(it) }
async fn node_workers(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::workers(it)).await }
async fn node_forget(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::forget(it, name).await }
async fn node_set_seeds(it: &gossip::Node, seeds: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::set_seeds(it, seeds).await }
async fn node_suspicion(it: &gossip::Node, target: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::Suspicion>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion(it, target)).await }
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
