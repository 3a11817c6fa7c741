//! Each public item of `gossip`, used as programs may use it.

async fn builder_start(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::error::StartError> { super::send(<gossip::Builder>::start(it)).await }
async fn builder_start_on_thread(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::error::StartError> { super::send(<gossip::Builder>::start_on_thread(it)).await }
async fn builder_start_from(it: gossip::Builder, handover: gossip::exit::Handover) -> std::result::Result<gossip::Node, gossip::error::StartError> { super::send(<gossip::Builder>::start_from(it, handover)).await }
fn builder_bind(it: gossip::Builder, addr: std::net::SocketAddr) -> gossip::Builder { <gossip::Builder>::bind(it, addr) }
fn builder_advertise(it: gossip::Builder, addr: std::net::SocketAddr) -> gossip::Builder { <gossip::Builder>::advertise(it, addr) }
fn builder_transport(it: gossip::Builder, transport: impl gossip::transport::Transport) -> gossip::Builder { <gossip::Builder>::transport(it, transport) }
fn builder_seed(it: gossip::Builder, seed: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::seed(it, seed) }
fn builder_seeds(it: gossip::Builder, seeds: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::Builder { <gossip::Builder>::seeds(it, seeds) }
fn builder_metadata(it: gossip::Builder, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::metadata(it, key, value) }
fn builder_ready(it: gossip::Builder, ready: bool) -> gossip::Builder { <gossip::Builder>::ready(it, ready) }
fn builder_zone(it: gossip::Builder, zone: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::zone(it, zone) }
fn builder_host(it: gossip::Builder, host: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::host(it, host) }
fn builder_weight(it: gossip::Builder, weight: u32) -> gossip::Builder { <gossip::Builder>::weight(it, weight) }
fn builder_key_file(it: gossip::Builder, path: impl std::convert::Into<std::path::PathBuf>) -> gossip::Builder { <gossip::Builder>::key_file(it, path) }
fn builder_insecure(it: gossip::Builder, allowed: bool) -> gossip::Builder { <gossip::Builder>::insecure(it, allowed) }
fn builder_voters(it: gossip::Builder, names: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::Builder { <gossip::Builder>::voters(it, names) }
fn builder_data_dir(it: gossip::Builder, dir: impl std::convert::Into<std::path::PathBuf>) -> gossip::Builder { <gossip::Builder>::data_dir(it, dir) }
fn builder_store(it: gossip::Builder, store: impl gossip::store::Store) -> gossip::Builder { <gossip::Builder>::store(it, store) }
fn builder_lease(it: gossip::Builder, length: std::time::Duration) -> gossip::Builder { <gossip::Builder>::lease(it, length) }
fn builder_on_eviction(it: gossip::Builder, what: gossip::voters::OnEviction) -> gossip::Builder { <gossip::Builder>::on_eviction(it, what) }
fn builder_on_wrong_clock(it: gossip::Builder, what: gossip::clock::OnWrongClock) -> gossip::Builder { <gossip::Builder>::on_wrong_clock(it, what) }
fn builder_abandon_founding(it: gossip::Builder, abandon: bool) -> gossip::Builder { <gossip::Builder>::abandon_founding(it, abandon) }
fn builder_release_on_exit(it: gossip::Builder, release: bool) -> gossip::Builder { <gossip::Builder>::release_on_exit(it, release) }
fn builder_exit_dir(it: gossip::Builder, dir: impl std::convert::Into<std::path::PathBuf>) -> gossip::Builder { <gossip::Builder>::exit_dir(it, dir) }
fn builder_configure(it: gossip::Builder, choose: impl std::ops::FnOnce(gossip::ConfigBuilder) -> gossip::ConfigBuilder) -> gossip::Builder { <gossip::Builder>::configure(it, choose) }
fn builder_event_buffer(it: gossip::Builder, events: usize) -> gossip::Builder { <gossip::Builder>::event_buffer(it, events) }
fn builder_socket_buffer(it: gossip::Builder, bytes: usize) -> gossip::Builder { <gossip::Builder>::socket_buffer(it, bytes) }
fn builder_dscp(it: gossip::Builder, code_point: u8) -> gossip::Builder { <gossip::Builder>::dscp(it, code_point) }
fn builder_faults(it: gossip::Builder, faults: gossip::faults::LinkFaults) -> gossip::Builder { <gossip::Builder>::faults(it, faults) }
fn builder_traits() where gossip::Builder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn config_builder(cluster: impl std::convert::Into<std::string::String>) -> gossip::ConfigBuilder { <gossip::Config>::builder(cluster) }
fn config_voters<'it>(it: &'it gossip::Config) -> &'it [gossip::NodeId] { <gossip::Config>::voters(it) }
fn config_cluster<'it>(it: &'it gossip::Config) -> &'it str { <gossip::Config>::cluster(it) }
fn config_interval(it: &gossip::Config) -> std::time::Duration { <gossip::Config>::interval(it) }
fn config_store_timeout(it: &gossip::Config) -> std::time::Duration { <gossip::Config>::store_timeout(it) }
fn config_threshold(it: &gossip::Config) -> f64 { <gossip::Config>::threshold(it) }
fn config_full_mesh_max(it: &gossip::Config) -> usize { <gossip::Config>::full_mesh_max(it) }
fn config_traits() where gossip::Config: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn config_builder_economy(it: gossip::ConfigBuilder) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::economy(it) }
fn config_builder_fast(it: gossip::ConfigBuilder) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::fast(it) }
fn config_builder_voters(it: gossip::ConfigBuilder, names: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::voters(it, names) }
fn config_builder_abandon_history(it: gossip::ConfigBuilder, cluster_id: gossip::lease::ClusterId) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::abandon_history(it, cluster_id) }
fn config_builder_build(it: gossip::ConfigBuilder) -> std::result::Result<gossip::Config, gossip::error::ConfigError> { <gossip::ConfigBuilder>::build(it) }
fn config_builder_interval(it: gossip::ConfigBuilder, interval: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::interval(it, interval) }
fn config_builder_watch_interval(it: gossip::ConfigBuilder, watch_interval: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::watch_interval(it, watch_interval) }
fn config_builder_threshold(it: gossip::ConfigBuilder, threshold: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::threshold(it, threshold) }
fn config_builder_probe_threshold(it: gossip::ConfigBuilder, probe_threshold: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::probe_threshold(it, probe_threshold) }
fn config_builder_silence_max(it: gossip::ConfigBuilder, silence_max: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::silence_max(it, silence_max) }
fn config_builder_indirect_probes(it: gossip::ConfigBuilder, indirect_probes: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::indirect_probes(it, indirect_probes) }
fn config_builder_icmp(it: gossip::ConfigBuilder, icmp: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::icmp(it, icmp) }
fn config_builder_full_mesh_max(it: gossip::ConfigBuilder, full_mesh_max: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::full_mesh_max(it, full_mesh_max) }
fn config_builder_rings(it: gossip::ConfigBuilder, rings: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::rings(it, rings) }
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
fn config_builder_store_timeout(it: gossip::ConfigBuilder, store_timeout: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::store_timeout(it, store_timeout) }
fn config_builder_raise_after(it: gossip::ConfigBuilder, raise_after: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::raise_after(it, raise_after) }
fn config_builder_sealed(it: gossip::ConfigBuilder, sealed: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::sealed(it, sealed) }
fn config_builder_traits() where gossip::ConfigBuilder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn config_builder_traits_2<'de>() { fn has<'de>() where gossip::ConfigBuilder: serde::de::Deserialize<'de> {} has(); }

fn event_build_started() { let _ = |incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Started { incarnation } }; }
fn event_build_ready() { let _ = || -> gossip::Event { gossip::Event::Ready }; }
fn event_build_joined() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, addr: std::net::SocketAddr| -> gossip::Event { gossip::Event::Joined { id, incarnation, addr } }; }
fn event_build_updated() { let _ = |id: gossip::NodeId| -> gossip::Event { gossip::Event::Updated { id } }; }
fn event_build_metadata_changed() { let _ = |id: gossip::NodeId, changes: std::sync::Arc<[gossip::member::MetadataChange]>| -> gossip::Event { gossip::Event::MetadataChanged { id, changes } }; }
fn event_build_told() { let _ = |from: gossip::NodeId, topic: std::boxed::Box<str>, body: std::sync::Arc<[u8]>| -> gossip::Event { gossip::Event::Told { from, topic, body } }; }
fn event_build_addr_changed() { let _ = |id: gossip::NodeId, addr: std::net::SocketAddr| -> gossip::Event { gossip::Event::AddrChanged { id, addr } }; }
fn event_build_left() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Left { id, incarnation } }; }
fn event_build_unreachable() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Unreachable { id, incarnation } }; }
fn event_build_reachable() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Reachable { id, incarnation } }; }
fn event_build_forgotten() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Forgotten { id, incarnation } }; }
fn event_build_opinion() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, incarnation: gossip::Incarnation, opinion: gossip::Opinion, phi: f64| -> gossip::Event { gossip::Event::Opinion { observer, target, incarnation, opinion, phi } }; }
fn event_build_suspicion_reason() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, incarnation: gossip::Incarnation, reason: gossip::member::SuspicionReason| -> gossip::Event { gossip::Event::SuspicionReason { observer, target, incarnation, reason } }; }
fn event_build_unobserved() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Unobserved { id, incarnation } }; }
fn event_build_process_paused() { let _ = |length: std::time::Duration| -> gossip::Event { gossip::Event::ProcessPaused { length } }; }
fn event_build_seeds_silent() { let _ = |rounds: u32| -> gossip::Event { gossip::Event::SeedsSilent { rounds } }; }
fn event_build_seed_of_other_cluster() { let _ = |addr: std::net::SocketAddr| -> gossip::Event { gossip::Event::SeedOfOtherCluster { addr } }; }
fn event_build_refused() { let _ = |by: std::net::SocketAddr, reason: gossip::member::Refusal| -> gossip::Event { gossip::Event::Refused { by, reason } }; }
fn event_build_name_conflict() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, known: gossip::member::BootId, other: gossip::member::BootId| -> gossip::Event { gossip::Event::NameConflict { id, incarnation, known, other } }; }
fn event_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Superseded { incarnation } }; }
fn event_build_leave_done() { let _ = |acknowledged: usize, told: usize| -> gossip::Event { gossip::Event::LeaveDone { acknowledged, told } }; }
fn event_build_verdict() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, verdict: gossip::Verdict| -> gossip::Event { gossip::Event::Verdict { id, incarnation, verdict } }; }
fn event_build_view() { let _ = |view: std::sync::Arc<gossip::voters::View>| -> gossip::Event { gossip::Event::View { view } }; }
fn event_build_standing() { let _ = |standing: gossip::voters::QuorumStatus, epoch: gossip::lease::Epoch| -> gossip::Event { gossip::Event::Standing { standing, epoch } }; }
fn event_build_lease() { let _ = |lease: gossip::lease::LeaseName, token: std::option::Option<gossip::lease::Epoch>, state: gossip::lease::LeaseState| -> gossip::Event { gossip::Event::Lease { lease, token, state } }; }
fn event_build_lease_safe() { let _ = |lease: gossip::lease::LeaseName, token: gossip::lease::Epoch| -> gossip::Event { gossip::Event::LeaseSafe { lease, token } }; }
fn event_build_votes() { let _ = |votes: std::sync::Arc<gossip::voters::VoterHealth>| -> gossip::Event { gossip::Event::Votes { votes } }; }
fn event_build_history_abandoned() { let _ = |view: std::sync::Arc<gossip::voters::View>| -> gossip::Event { gossip::Event::HistoryAbandoned { view } }; }
fn event_build_key_unknown() { let _ = |from: std::net::SocketAddr, entry: gossip::crypto::Entry| -> gossip::Event { gossip::Event::KeyUnknown { from, entry } }; }
fn event_build_voters_awaited() { let _ = |names: std::vec::Vec<gossip::NodeId>| -> gossip::Event { gossip::Event::VotersAwaited { names } }; }
fn event_build_history_awaited() { let _ = || -> gossip::Event { gossip::Event::HistoryAwaited }; }
fn event_build_duplicate_cluster() { let _ = |genesis: gossip::lease::ClusterId| -> gossip::Event { gossip::Event::DuplicateCluster { genesis } }; }
fn event_build_outdated() { let _ = |id: gossip::NodeId, reads: gossip::core::Minor| -> gossip::Event { gossip::Event::Outdated { id, reads } }; }
fn event_build_founders_missing() { let _ = |names: std::vec::Vec<gossip::NodeId>| -> gossip::Event { gossip::Event::FoundersMissing { names } }; }
fn event_build_founders_differ() { let _ = |by: gossip::member::StorageId, theirs: std::vec::Vec<gossip::NodeId>, ours: std::vec::Vec<gossip::NodeId>, their_lease: std::option::Option<std::time::Duration>, our_lease: std::time::Duration| -> gossip::Event { gossip::Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } }; }
fn event_build_lease_length_unfit() { let _ = |length: std::time::Duration, problem: gossip::error::ConfigError| -> gossip::Event { gossip::Event::LeaseLengthUnfit { length, problem } }; }
fn event_build_request_denied() { let _ = |reason: gossip::lease::Denial| -> gossip::Event { gossip::Event::RequestDenied { reason } }; }
fn event_build_storage_failed() { let _ = || -> gossip::Event { gossip::Event::StorageFailed }; }
fn event_build_clock_off() { let _ = |id: gossip::NodeId, ahead: gossip::clock::ClockOffset| -> gossip::Event { gossip::Event::ClockOff { id, ahead } }; }
fn event_build_clock_good() { let _ = |id: gossip::NodeId| -> gossip::Event { gossip::Event::ClockGood { id } }; }
fn event_build_clock_stepped() { let _ = |id: gossip::NodeId, by: i64| -> gossip::Event { gossip::Event::ClockStepped { id, by } }; }
fn event_build_clocks_disagree() { let _ = || -> gossip::Event { gossip::Event::ClocksDisagree }; }
fn event_build_clocks_agree() { let _ = || -> gossip::Event { gossip::Event::ClocksAgree }; }
fn event_build_store_failed() { let _ = |error: gossip::store::StoreError| -> gossip::Event { gossip::Event::StoreFailed { error } }; }
fn event_build_store_recovered() { let _ = || -> gossip::Event { gossip::Event::StoreRecovered }; }
fn event_build_takeover_pending() { let _ = |by: gossip::NodeId, wait: std::option::Option<std::time::Duration>, record_lost: bool| -> gossip::Event { gossip::Event::TakeoverPending { by, wait, record_lost } }; }
fn event_build_takeover_cancelled() { let _ = |by: gossip::NodeId| -> gossip::Event { gossip::Event::TakeoverCancelled { by } }; }
fn event_build_taken_over() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Event { gossip::Event::TakenOver { epoch } }; }
fn event_build_vote_not_handed_over() { let _ = |has_store: bool| -> gossip::Event { gossip::Event::VoteNotHandedOver { has_store } }; }
fn event_build_lagged() { let _ = |lost: u64| -> gossip::Event { gossip::Event::Lagged { lost } }; }
fn event_build_state_not_handed_over() { let _ = |version: u64| -> gossip::Event { gossip::Event::StateNotHandedOver { version } }; }
fn event_build_clock_drifts() { let _ = |ppm: i64| -> gossip::Event { gossip::Event::ClockDrifts { ppm } }; }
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
    gossip::Event::ClockDrifts { .. } => {}
    _ => {}
} }
fn event_traits() where gossip::Event: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn event_stream_traits() where gossip::EventStream: futures_core::stream::Stream<Item = gossip::Event> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

async fn events_next(it: &mut gossip::Events) -> std::option::Option<gossip::Event> { super::send(<gossip::Events>::next(it)).await }
fn events_stream(it: gossip::Events) -> gossip::EventStream { <gossip::Events>::stream(it) }
fn events_traits() where gossip::Events: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn identity_build() { let _ = |id: gossip::NodeId, storage: gossip::member::StorageId, incarnation: gossip::Incarnation, boot: gossip::member::BootId| -> gossip::Identity { gossip::Identity { id, storage, incarnation, boot } }; }
fn identity_instance_id(it: &gossip::Identity) -> gossip::core::InstanceId { <gossip::Identity>::instance_id(it) }
fn identity_traits() where gossip::Identity: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn identity_traits_2<'de>() { fn has<'de>() where gossip::Identity: serde::de::Deserialize<'de> {} has(); }

fn incarnation_first() -> gossip::Incarnation { const { <gossip::Incarnation>::FIRST } }
fn incarnation_max() -> gossip::Incarnation { const { <gossip::Incarnation>::MAX } }
fn incarnation_new(value: u64) -> std::result::Result<gossip::Incarnation, gossip::error::IdError> { <gossip::Incarnation>::new(value) }
const fn incarnation_get(it: gossip::Incarnation) -> u64 { <gossip::Incarnation>::get(it) }
fn incarnation_next(it: gossip::Incarnation) -> gossip::Incarnation { <gossip::Incarnation>::next(it) }
fn incarnation_traits() where gossip::Incarnation: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = gossip::error::IdError> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn incarnation_traits_2<'de>() { fn has<'de>() where gossip::Incarnation: serde::de::Deserialize<'de> {} has(); }
fn incarnation_traits_3() where u64: std::convert::From<gossip::Incarnation> {}

fn leave_outcome_build() { let _ = |acknowledged: usize, told: usize| -> gossip::LeaveOutcome { gossip::LeaveOutcome { acknowledged, told } }; }
fn leave_outcome_traits() where gossip::LeaveOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn member_build() { let _ = |record: std::sync::Arc<gossip::Record>, opinion: std::option::Option<gossip::Opinion>, accusers: usize, link: std::option::Option<gossip::member::Link>, verdict: gossip::Verdict| -> gossip::Member { gossip::Member { record, opinion, accusers, link, verdict } }; }
fn member_takes_work(it: &gossip::Member) -> bool { <gossip::Member>::takes_work(it) }
fn member_traits() where gossip::Member: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_traits_2() where for<'any> gossip::report::Member: std::convert::From<&'any gossip::Member> {}

fn member_stream_traits() where gossip::MemberStream: futures_core::stream::Stream<Item = std::vec::Vec<gossip::Member>> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

fn metadata_count_max() -> usize { const { <gossip::Metadata>::COUNT_MAX } }
fn metadata_key_len_max() -> usize { const { <gossip::Metadata>::KEY_LEN_MAX } }
fn metadata_value_len_max() -> usize { const { <gossip::Metadata>::VALUE_LEN_MAX } }
fn metadata_total_len_max() -> usize { const { <gossip::Metadata>::TOTAL_LEN_MAX } }
fn metadata_value<'it>(it: &'it gossip::Metadata, key: &str) -> std::option::Option<&'it str> { <gossip::Metadata>::value(it, key) }
fn metadata_iter<'it>(it: &'it gossip::Metadata) -> impl std::iter::ExactSizeIterator<Item = (&'it str, &'it str)> { <gossip::Metadata>::iter(it) }
fn metadata_set(it: &mut gossip::Metadata, key: &str, value: &str) -> std::result::Result<bool, gossip::error::MetadataError> { <gossip::Metadata>::set(it, key, value) }
fn metadata_remove(it: &mut gossip::Metadata, key: &str) -> bool { <gossip::Metadata>::remove(it, key) }
fn metadata_changes_to(it: &gossip::Metadata, after: &gossip::Metadata) -> std::vec::Vec<gossip::member::MetadataChange> { <gossip::Metadata>::changes_to(it, after) }
fn metadata_ready() -> &'static str { const { <gossip::Metadata>::READY } }
fn metadata_draining() -> &'static str { const { <gossip::Metadata>::DRAINING } }
fn metadata_connected() -> &'static str { const { <gossip::Metadata>::CONNECTED } }
fn metadata_flapping() -> &'static str { const { <gossip::Metadata>::FLAPPING } }
fn metadata_zone() -> &'static str { const { <gossip::Metadata>::ZONE } }
fn metadata_host() -> &'static str { const { <gossip::Metadata>::HOST } }
fn metadata_voter() -> &'static str { const { <gossip::Metadata>::VOTER } }
fn metadata_weight() -> &'static str { const { <gossip::Metadata>::WEIGHT } }
fn metadata_is_ready(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_ready(it) }
fn metadata_is_draining(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_draining(it) }
fn metadata_is_partially_connected(it: &gossip::Metadata) -> bool { <gossip::Metadata>::is_partially_connected(it) }
fn metadata_zone_2<'it>(it: &'it gossip::Metadata) -> std::option::Option<&'it str> { <gossip::Metadata>::zone(it) }
fn metadata_host_2<'it>(it: &'it gossip::Metadata) -> std::option::Option<&'it str> { <gossip::Metadata>::host(it) }
fn metadata_weight_2(it: &gossip::Metadata) -> u32 { <gossip::Metadata>::weight(it) }
fn metadata_traits() where gossip::Metadata: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_traits_2<'de>() { fn has<'de>() where gossip::Metadata: serde::de::Deserialize<'de> {} has(); }

fn node_builder(cluster: impl std::convert::Into<std::string::String>, name: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Node>::builder(cluster, name) }
async fn node_ready(it: &gossip::Node) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::Node>::ready(it)).await }
async fn node_rejoined(it: &gossip::Node, before: gossip::Incarnation) -> std::result::Result<gossip::Incarnation, gossip::error::Stopped> { super::send(<gossip::Node>::rejoined(it, before)).await }
async fn node_leave(it: &gossip::Node) -> std::result::Result<gossip::LeaveOutcome, gossip::error::Stopped> { super::send(<gossip::Node>::leave(it)).await }
async fn node_shutdown(it: &gossip::Node) -> gossip::error::StopReason { super::send(<gossip::Node>::shutdown(it)).await }
async fn node_stopped(it: &gossip::Node) -> gossip::error::StopReason { super::send(<gossip::Node>::stopped(it)).await }
async fn node_members(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::members(it)).await }
async fn node_member(it: &gossip::Node, id: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::member(it, id)).await }
fn node_watch(it: &gossip::Node) -> gossip::Watch { <gossip::Node>::watch(it) }
fn node_pool(it: &gossip::Node) -> gossip::pool::PoolBuilder { <gossip::Node>::pool(it) }
async fn node_exclusions(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion>, gossip::error::Stopped> { super::send(<gossip::Node>::exclusions(it)).await }
async fn node_exclusions_with_hold(it: &gossip::Node, hold: std::time::Duration) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion>, gossip::error::Stopped> { super::send(<gossip::Node>::exclusions_with_hold(it, hold)).await }
async fn node_member_health(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::member::Health>, gossip::error::Stopped> { super::send(<gossip::Node>::member_health(it)).await }
async fn node_workers(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Node>::workers(it)).await }
async fn node_forget(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::forget(it, name).await }
async fn node_set_seeds(it: &gossip::Node, seeds: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> std::result::Result<(), gossip::error::NodeError> { <gossip::Node>::set_seeds(it, seeds).await }
fn node_events(it: &gossip::Node) -> gossip::Events { <gossip::Node>::events(it) }
async fn node_suspicion_level(it: &gossip::Node, member: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::SuspicionLevel>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion_level(it, member)).await }
async fn node_suspicion_levels(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::SuspicionLevel>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion_levels(it)).await }
async fn node_wait_for_suspicion(it: &gossip::Node, member: &gossip::NodeId, threshold: f64) -> std::result::Result<gossip::member::WaitOutcome, gossip::error::NodeError> { super::send(<gossip::Node>::wait_for_suspicion(it, member, threshold)).await }
async fn node_announce_pause(it: &gossip::Node, max: std::time::Duration) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::announce_pause(it, max)).await }
async fn node_resume(it: &gossip::Node) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::resume(it)).await }
async fn node_suspicion(it: &gossip::Node, target: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::Suspicion>, gossip::error::Stopped> { super::send(<gossip::Node>::suspicion(it, target)).await }
async fn node_detector(it: &gossip::Node, target: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::core::DetectorReading>, gossip::error::Stopped> { super::send(<gossip::Node>::detector(it, target)).await }
async fn node_detectors(it: &gossip::Node) -> std::result::Result<std::collections::BTreeMap<gossip::NodeId, gossip::core::DetectorReading>, gossip::error::Stopped> { super::send(<gossip::Node>::detectors(it)).await }
async fn node_opinions(it: &gossip::Node, observer: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::member::HeldOpinion>, gossip::error::Stopped> { super::send(<gossip::Node>::opinions(it, observer)).await }
async fn node_matrix(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::member::HeldOpinion>, gossip::error::Stopped> { super::send(<gossip::Node>::matrix(it)).await }
fn node_id<'it>(it: &'it gossip::Node) -> &'it gossip::NodeId { <gossip::Node>::id(it) }
fn node_addr(it: &gossip::Node) -> std::net::SocketAddr { <gossip::Node>::addr(it) }
async fn node_identity(it: &gossip::Node) -> std::result::Result<gossip::Identity, gossip::error::Stopped> { super::send(<gossip::Node>::identity(it)).await }
async fn node_set_metadata(it: &gossip::Node, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> std::result::Result<bool, gossip::error::NodeError> { <gossip::Node>::set_metadata(it, key, value).await }
async fn node_remove_metadata(it: &gossip::Node, key: impl std::convert::Into<std::string::String>) -> std::result::Result<bool, gossip::error::NodeError> { <gossip::Node>::remove_metadata(it, key).await }
async fn node_set_ready(it: &gossip::Node, ready: bool) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_ready(it, ready)).await }
async fn node_set_ready_for(it: &gossip::Node, ttl: std::time::Duration) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_ready_for(it, ttl)).await }
async fn node_set_draining(it: &gossip::Node, draining: bool) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_draining(it, draining)).await }
async fn node_set_weight(it: &gossip::Node, weight: u32) -> std::result::Result<bool, gossip::error::NodeError> { super::send(<gossip::Node>::set_weight(it, weight)).await }
fn node_state(it: &gossip::Node) -> gossip::state::State { <gossip::Node>::state(it) }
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
fn node_quorum_left(it: &gossip::Node) -> std::option::Option<std::time::Duration> { <gossip::Node>::quorum_left(it) }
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
async fn node_begin_external_work(it: &gossip::Node) -> std::io::Result<gossip::exit::ExternalWork> { super::send(<gossip::Node>::begin_external_work(it)).await }
fn node_clock(it: &gossip::Node) -> gossip::clock::Clock { <gossip::Node>::clock(it) }
async fn node_keys(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::crypto::KeysInUse>, gossip::error::Stopped> { super::send(<gossip::Node>::keys(it)).await }
async fn node_reload_keys(it: &gossip::Node) -> std::result::Result<(), gossip::error::NodeError> { super::send(<gossip::Node>::reload_keys(it)).await }
async fn node_metrics(it: &gossip::Node) -> std::result::Result<gossip::metrics::Metrics, gossip::error::Stopped> { super::send(<gossip::Node>::metrics(it)).await }
async fn node_counters(it: &gossip::Node) -> std::result::Result<gossip::metrics::Counters, gossip::error::Stopped> { super::send(<gossip::Node>::counters(it)).await }
async fn node_report(it: &gossip::Node, event: &gossip::Event) -> std::result::Result<std::option::Option<gossip::report::Report>, gossip::error::Stopped> { super::send(<gossip::Node>::report(it, event)).await }
fn node_spawn_on_host(it: &gossip::Node, task: impl std::future::Future<Output = ()> + std::marker::Send + 'static) { <gossip::Node>::spawn_on_host(it, task) }
fn node_report_caught_panic(it: &gossip::Node, panic: std::boxed::Box<dyn std::any::Any + std::marker::Send>) { <gossip::Node>::report_caught_panic(it, panic) }
fn node_traits() where gossip::Node: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn node_id_len_max() -> usize { const { <gossip::NodeId>::LEN_MAX } }
fn node_id_new(name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::NodeId, gossip::error::IdError> { <gossip::NodeId>::new(name) }
fn node_id_as_str<'it>(it: &'it gossip::NodeId) -> &'it str { <gossip::NodeId>::as_str(it) }
fn node_id_key(it: &gossip::NodeId) -> gossip::wire::Key { <gossip::NodeId>::key(it) }
fn node_id_traits() where gossip::NodeId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::error::IdError> {}
fn node_id_traits_2<'de>() { fn has<'de>() where gossip::NodeId: serde::de::Deserialize<'de> {} has(); }

fn opinion_build_trust() { let _ = || -> gossip::Opinion { gossip::Opinion::Trust }; }
fn opinion_build_suspect() { let _ = || -> gossip::Opinion { gossip::Opinion::Suspect }; }
fn opinion_build_unsure() { let _ = || -> gossip::Opinion { gossip::Opinion::Unsure }; }
fn opinion_match(it: &gossip::Opinion) { match it {
    gossip::Opinion::Trust { .. } => {}
    gossip::Opinion::Suspect { .. } => {}
    gossip::Opinion::Unsure { .. } => {}
} }
fn opinion_traits() where gossip::Opinion: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn opinion_traits_2<'de>() { fn has<'de>() where gossip::Opinion: serde::de::Deserialize<'de> {} has(); }
fn opinion_traits_3() where gossip::report::Opinion: std::convert::From<gossip::Opinion> {}

fn pool_snapshot(it: &gossip::Pool) -> gossip::pool::Snapshot { <gossip::Pool>::snapshot(it) }
fn pool_changes(it: &gossip::Pool) -> gossip::pool::Changes { <gossip::Pool>::changes(it) }
async fn pool_wait_for(it: &gossip::Pool, condition: impl std::ops::FnMut(&gossip::pool::Snapshot) -> bool) -> std::result::Result<gossip::pool::Snapshot, gossip::error::Stopped> { <gossip::Pool>::wait_for(it, condition).await }
fn pool_node<'it>(it: &'it gossip::Pool) -> &'it gossip::Node { <gossip::Pool>::node(it) }
fn pool_discover<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>(it: &gossip::Pool, connect: F) -> gossip::pool::Discover<F> { <gossip::Pool>::discover::<S, F>(it, connect) }
fn pool_discover_reconnecting<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>(it: &gossip::Pool, connect: F) -> gossip::pool::Reconnecting<F> { <gossip::Pool>::discover_reconnecting::<S, F>(it, connect) }
fn pool_traits() where gossip::Pool: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn record_build() { let _ = |identity: gossip::Identity, version: gossip::member::Version, addr: std::net::SocketAddr, status: gossip::Status, metadata: gossip::Metadata| -> gossip::Record { gossip::Record { identity, version, addr, status, metadata } }; }
fn record_stamp(it: &gossip::Record) -> (gossip::Incarnation, gossip::member::Version) { <gossip::Record>::stamp(it) }
fn record_traits() where gossip::Record: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn record_traits_2<'de>() { fn has<'de>() where gossip::Record: serde::de::Deserialize<'de> {} has(); }

fn status_build_running() { let _ = || -> gossip::Status { gossip::Status::Running }; }
fn status_build_pausing() { let _ = |max: gossip::member::Pause| -> gossip::Status { gossip::Status::Pausing { max } }; }
fn status_build_left() { let _ = || -> gossip::Status { gossip::Status::Left }; }
fn status_match(it: &gossip::Status) { match it {
    gossip::Status::Running { .. } => {}
    gossip::Status::Pausing { .. } => {}
    gossip::Status::Left { .. } => {}
    _ => {}
} }
fn status_traits() where gossip::Status: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn status_traits_2<'de>() { fn has<'de>() where gossip::Status: serde::de::Deserialize<'de> {} has(); }
fn status_traits_3() where gossip::report::Status: std::convert::From<gossip::Status> {}

fn suspicion_build() { let _ = |observer: gossip::NodeId, opinion: gossip::Opinion, phi: f64| -> gossip::Suspicion { gossip::Suspicion { observer, opinion, phi } }; }
fn suspicion_traits() where gossip::Suspicion: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspicion_level_fields(it: &gossip::SuspicionLevel) { let _: &f64 = &it.value; let _: &gossip::member::LevelSource = &it.source; let _: &gossip::Incarnation = &it.incarnation; }
fn suspicion_level_traits() where gossip::SuspicionLevel: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn verdict_build_alive() { let _ = || -> gossip::Verdict { gossip::Verdict::Alive }; }
fn verdict_build_suspended() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Verdict { gossip::Verdict::Suspended { epoch } }; }
fn verdict_build_dead() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Verdict { gossip::Verdict::Dead { epoch } }; }
fn verdict_build_left() { let _ = |epoch: gossip::lease::Epoch| -> gossip::Verdict { gossip::Verdict::Left { epoch } }; }
fn verdict_build_undecided() { let _ = || -> gossip::Verdict { gossip::Verdict::Undecided }; }
fn verdict_match(it: &gossip::Verdict) { match it {
    gossip::Verdict::Alive { .. } => {}
    gossip::Verdict::Suspended { .. } => {}
    gossip::Verdict::Dead { .. } => {}
    gossip::Verdict::Left { .. } => {}
    gossip::Verdict::Undecided { .. } => {}
} }
fn verdict_traits() where gossip::Verdict: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn verdict_traits_2() where gossip::report::Verdict: std::convert::From<gossip::Verdict> {}

async fn watch_next(it: &mut gossip::Watch) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::error::Stopped> { super::send(<gossip::Watch>::next(it)).await }
fn watch_stream(it: gossip::Watch) -> gossip::MemberStream { <gossip::Watch>::stream(it) }
fn watch_traits() where gossip::Watch: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
