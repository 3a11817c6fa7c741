//! Each public item of `gossip`, used as programs may use it.

fn ahead_build() { let _ = |at_least: i64, at_most: i64| -> gossip::Ahead { gossip::Ahead { at_least, at_most } }; }
fn ahead_width(it: gossip::Ahead) -> std::time::Duration { <gossip::Ahead>::width(it) }
fn ahead_is_beyond(it: gossip::Ahead, limit: std::time::Duration) -> bool { <gossip::Ahead>::is_beyond(it, limit) }
fn ahead_is_within(it: gossip::Ahead, limit: std::time::Duration) -> bool { <gossip::Ahead>::is_within(it, limit) }
fn ahead_traits() where gossip::Ahead: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ahead_traits_2<'de>() { fn has<'de>() where gossip::Ahead: serde::de::Deserialize<'de> {} has(); }

fn boot_id_build() { let _ = |field_0: [u8; 16]| -> gossip::BootId { gossip::BootId(field_0) }; }
fn boot_id_traits() where gossip::BootId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn boot_id_traits_2<'de>() { fn has<'de>() where gossip::BootId: serde::de::Deserialize<'de> {} has(); }

fn bounds_build() { let _ = |earliest: std::time::Duration, latest: std::time::Duration| -> gossip::Bounds { gossip::Bounds { earliest, latest } }; }
fn bounds_order(it: gossip::Bounds, other: gossip::Bounds) -> gossip::Order { <gossip::Bounds>::order(it, other) }
fn bounds_width(it: gossip::Bounds) -> std::time::Duration { <gossip::Bounds>::width(it) }
fn bounds_traits() where gossip::Bounds: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bounds_traits_2<'de>() { fn has<'de>() where gossip::Bounds: serde::de::Deserialize<'de> {} has(); }

fn builder_configure(it: gossip::Builder, choose: impl std::ops::FnOnce(gossip::ConfigBuilder) -> gossip::ConfigBuilder) -> gossip::Builder { <gossip::Builder>::configure(it, choose) }
fn builder_bind(it: gossip::Builder, addr: std::net::SocketAddr) -> gossip::Builder { <gossip::Builder>::bind(it, addr) }
fn builder_advertise(it: gossip::Builder, addr: std::net::SocketAddr) -> gossip::Builder { <gossip::Builder>::advertise(it, addr) }
fn builder_seed(it: gossip::Builder, seed: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::seed(it, seed) }
fn builder_seeds(it: gossip::Builder, seeds: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::Builder { <gossip::Builder>::seeds(it, seeds) }
fn builder_founders(it: gossip::Builder, names: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::Builder { <gossip::Builder>::founders(it, names) }
fn builder_voters(it: gossip::Builder, names: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::Builder { <gossip::Builder>::voters(it, names) }
fn builder_lease(it: gossip::Builder, length: std::time::Duration) -> gossip::Builder { <gossip::Builder>::lease(it, length) }
fn builder_data_dir(it: gossip::Builder, dir: impl std::convert::Into<std::path::PathBuf>) -> gossip::Builder { <gossip::Builder>::data_dir(it, dir) }
fn builder_metadata(it: gossip::Builder, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Builder>::metadata(it, key, value) }
fn builder_key_file(it: gossip::Builder, path: impl std::convert::Into<std::path::PathBuf>) -> gossip::Builder { <gossip::Builder>::key_file(it, path) }
fn builder_insecure(it: gossip::Builder, allowed: bool) -> gossip::Builder { <gossip::Builder>::insecure(it, allowed) }
fn builder_socket_buffer(it: gossip::Builder, bytes: usize) -> gossip::Builder { <gossip::Builder>::socket_buffer(it, bytes) }
fn builder_dscp(it: gossip::Builder, code_point: u8) -> gossip::Builder { <gossip::Builder>::dscp(it, code_point) }
fn builder_event_buffer(it: gossip::Builder, events: usize) -> gossip::Builder { <gossip::Builder>::event_buffer(it, events) }
fn builder_abandon_founding(it: gossip::Builder, abandon: bool) -> gossip::Builder { <gossip::Builder>::abandon_founding(it, abandon) }
fn builder_on_eviction(it: gossip::Builder, what: gossip::OnEviction) -> gossip::Builder { <gossip::Builder>::on_eviction(it, what) }
fn builder_on_wrong_clock(it: gossip::Builder, what: gossip::OnWrongClock) -> gossip::Builder { <gossip::Builder>::on_wrong_clock(it, what) }
fn builder_faults(it: gossip::Builder, faults: gossip::faults::LinkFaults) -> gossip::Builder { <gossip::Builder>::faults(it, faults) }
async fn builder_start(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::StartError> { super::send(<gossip::Builder>::start(it)).await }
async fn builder_start_apart(it: gossip::Builder) -> std::result::Result<gossip::Node, gossip::StartError> { super::send(<gossip::Builder>::start_apart(it)).await }
fn builder_traits() where gossip::Builder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn clock_now(it: &gossip::Clock) -> std::option::Option<gossip::Bounds> { <gossip::Clock>::now(it) }
fn clock_ahead(it: &gossip::Clock) -> std::option::Option<gossip::Ahead> { <gossip::Clock>::ahead(it) }
async fn clock_members(it: &gossip::Clock) -> std::result::Result<std::vec::Vec<gossip::MemberClock>, gossip::Stopped> { super::send(<gossip::Clock>::members(it)).await }
async fn clock_wait_past(it: &gossip::Clock, moment: gossip::Bounds) -> std::result::Result<(), gossip::Stopped> { super::send(<gossip::Clock>::wait_past(it, moment)).await }
fn clock_traits() where gossip::Clock: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn command_error_build_left() { let _ = || -> gossip::CommandError { gossip::CommandError::Left }; }
fn command_error_build_superseded() { let _ = || -> gossip::CommandError { gossip::CommandError::Superseded }; }
fn command_error_build_voters() { let _ = || -> gossip::CommandError { gossip::CommandError::Voters }; }
fn command_error_build_behind() { let _ = || -> gossip::CommandError { gossip::CommandError::Behind }; }
fn command_error_match(it: &gossip::CommandError) { match it {
    gossip::CommandError::Left { .. } => {}
    gossip::CommandError::Superseded { .. } => {}
    gossip::CommandError::Voters { .. } => {}
    gossip::CommandError::Behind { .. } => {}
    _ => {}
} }
fn command_error_traits() where gossip::CommandError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn command_error_traits_2() where gossip::NodeError: std::convert::From<gossip::CommandError> {}
fn command_error_traits_3() where gossip::SetError: std::convert::From<gossip::CommandError> {}
fn command_error_traits_4() where gossip::TellError: std::convert::From<gossip::CommandError> {}

fn config_builder(cluster: impl std::convert::Into<std::string::String>) -> gossip::ConfigBuilder { <gossip::Config>::builder(cluster) }
fn config_founders<'it>(it: &'it gossip::Config) -> &'it [gossip::NodeId] { <gossip::Config>::founders(it) }
fn config_voters<'it>(it: &'it gossip::Config) -> &'it [gossip::NodeId] { <gossip::Config>::voters(it) }
fn config_cluster<'it>(it: &'it gossip::Config) -> &'it str { <gossip::Config>::cluster(it) }
fn config_interval(it: &gossip::Config) -> std::time::Duration { <gossip::Config>::interval(it) }
fn config_threshold(it: &gossip::Config) -> f64 { <gossip::Config>::threshold(it) }
fn config_full_mesh_max(it: &gossip::Config) -> usize { <gossip::Config>::full_mesh_max(it) }
fn config_traits() where gossip::Config: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn config_builder_interval(it: gossip::ConfigBuilder, interval: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::interval(it, interval) }
fn config_builder_watch_interval(it: gossip::ConfigBuilder, longest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::watch_interval(it, longest) }
fn config_builder_threshold(it: gossip::ConfigBuilder, phi: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::threshold(it, phi) }
fn config_builder_probe_threshold(it: gossip::ConfigBuilder, phi: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::probe_threshold(it, phi) }
fn config_builder_silence_max(it: gossip::ConfigBuilder, longest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::silence_max(it, longest) }
fn config_builder_probe_relays(it: gossip::ConfigBuilder, relays: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::probe_relays(it, relays) }
fn config_builder_full_mesh_max(it: gossip::ConfigBuilder, members: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::full_mesh_max(it, members) }
fn config_builder_rings(it: gossip::ConfigBuilder, rings: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::rings(it, rings) }
fn config_builder_retransmit(it: gossip::ConfigBuilder, factor: u32) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::retransmit(it, factor) }
fn config_builder_members_max(it: gossip::ConfigBuilder, members: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::members_max(it, members) }
fn config_builder_events_max(it: gossip::ConfigBuilder, events: usize) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::events_max(it, events) }
fn config_builder_pause_max(it: gossip::ConfigBuilder, longest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::pause_max(it, longest) }
fn config_builder_pause_reported(it: gossip::ConfigBuilder, shortest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::pause_reported(it, shortest) }
fn config_builder_seed_retry_max(it: gossip::ConfigBuilder, longest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::seed_retry_max(it, longest) }
fn config_builder_leave_timeout(it: gossip::ConfigBuilder, longest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::leave_timeout(it, longest) }
fn config_builder_left_kept(it: gossip::ConfigBuilder, kept: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::left_kept(it, kept) }
fn config_builder_economy(it: gossip::ConfigBuilder) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::economy(it) }
fn config_builder_fast(it: gossip::ConfigBuilder) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::fast(it) }
fn config_builder_founders(it: gossip::ConfigBuilder, names: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::founders(it, names) }
fn config_builder_voters(it: gossip::ConfigBuilder, names: impl std::iter::IntoIterator<Item = impl std::convert::Into<std::string::String>>) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::voters(it, names) }
fn config_builder_lease(it: gossip::ConfigBuilder, length: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::lease(it, length) }
fn config_builder_clock_drift_max(it: gossip::ConfigBuilder, rate: f64) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::clock_drift_max(it, rate) }
fn config_builder_clock_offset_max(it: gossip::ConfigBuilder, longest: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::clock_offset_max(it, longest) }
fn config_builder_lease_margin(it: gossip::ConfigBuilder, margin: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::lease_margin(it, margin) }
fn config_builder_readmit_voters(it: gossip::ConfigBuilder, readmit: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::readmit_voters(it, readmit) }
fn config_builder_raise_after(it: gossip::ConfigBuilder, time: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::raise_after(it, time) }
fn config_builder_abandon_history(it: gossip::ConfigBuilder, genesis: gossip::GenesisId) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::abandon_history(it, genesis) }
fn config_builder_ballot_timeout(it: gossip::ConfigBuilder, length: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::ballot_timeout(it, length) }
fn config_builder_deaf_after(it: gossip::ConfigBuilder, length: std::time::Duration) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::deaf_after(it, length) }
fn config_builder_sealed(it: gossip::ConfigBuilder, sealed: bool) -> gossip::ConfigBuilder { <gossip::ConfigBuilder>::sealed(it, sealed) }
fn config_builder_build(it: gossip::ConfigBuilder) -> std::result::Result<gossip::Config, gossip::ConfigError> { <gossip::ConfigBuilder>::build(it) }
fn config_builder_traits() where gossip::ConfigBuilder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn config_builder_traits_2<'de>() { fn has<'de>() where gossip::ConfigBuilder: serde::de::Deserialize<'de> {} has(); }

fn config_error_build_cluster() { let _ = |field_0: gossip::IdError| -> gossip::ConfigError { gossip::ConfigError::Cluster(field_0) }; }
fn config_error_build_voter() { let _ = |field_0: gossip::IdError| -> gossip::ConfigError { gossip::ConfigError::Voter(field_0) }; }
fn config_error_build_voter_twice() { let _ = || -> gossip::ConfigError { gossip::ConfigError::VoterTwice }; }
fn config_error_build_duration() { let _ = |field: &'static str, value: std::time::Duration, min: std::time::Duration, max: std::time::Duration| -> gossip::ConfigError { gossip::ConfigError::Duration { field, value, min, max } }; }
fn config_error_build_number() { let _ = |field: &'static str, value: f64, min: f64, max: f64| -> gossip::ConfigError { gossip::ConfigError::Number { field, value, min, max } }; }
fn config_error_build_millis() { let _ = |field: &'static str, value: std::time::Duration| -> gossip::ConfigError { gossip::ConfigError::Millis { field, value } }; }
fn config_error_build_relation() { let _ = |field: &'static str, value: std::string::String, relation: &'static str, other: &'static str, bound: std::string::String| -> gossip::ConfigError { gossip::ConfigError::Relation { field, value, relation, other, bound } }; }
fn config_error_match(it: &gossip::ConfigError) { match it {
    gossip::ConfigError::Cluster { .. } => {}
    gossip::ConfigError::Voter { .. } => {}
    gossip::ConfigError::VoterTwice { .. } => {}
    gossip::ConfigError::Duration { .. } => {}
    gossip::ConfigError::Number { .. } => {}
    gossip::ConfigError::Millis { .. } => {}
    gossip::ConfigError::Relation { .. } => {}
    _ => {}
} }
fn config_error_traits() where gossip::ConfigError: std::clone::Clone + std::cmp::PartialEq + std::convert::From<gossip::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn config_error_traits_2() where gossip::NodeError: std::convert::From<gossip::ConfigError> {}
fn config_error_traits_3() where gossip::SetError: std::convert::From<gossip::ConfigError> {}
fn config_error_traits_4() where gossip::StartError: std::convert::From<gossip::ConfigError> {}

fn counters_fields(it: &gossip::Counters) { let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.strangers; let _: &u64 = &it.senseless; let _: &u64 = &it.members_refused; let _: &u64 = &it.conflicts; let _: &u64 = &it.syncs; let _: &u64 = &it.probes; let _: &u64 = &it.pauses; let _: &u64 = &it.paused_us; let _: &u64 = &it.news_dropped; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; }
fn counters_rejected(it: &gossip::Counters, reason: gossip::wire::Reject) -> u64 { <gossip::Counters>::rejected(it, reason) }
fn counters_rejected_all(it: &gossip::Counters) -> u64 { <gossip::Counters>::rejected_all(it) }
fn counters_traits() where gossip::Counters: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn counters_traits_2() where for<'any> gossip::report::Counters: std::convert::From<&'any gossip::Counters> {}

use gossip::wire::DATAGRAM_MAX as _;
const _: usize = gossip::DATAGRAM_MAX;

use gossip::core::quorum::Denial as _;
fn denial_build_full() { let _ = || -> gossip::Denial { gossip::Denial::Full }; }
fn denial_build_earlier_life() { let _ = || -> gossip::Denial { gossip::Denial::EarlierLife }; }
fn denial_build_voters() { let _ = || -> gossip::Denial { gossip::Denial::Voters }; }
fn denial_build_unchanged() { let _ = || -> gossip::Denial { gossip::Denial::Unchanged }; }
fn denial_build_overtaken() { let _ = || -> gossip::Denial { gossip::Denial::Overtaken }; }
fn denial_build_lapsed() { let _ = || -> gossip::Denial { gossip::Denial::Lapsed }; }
fn denial_match(it: &gossip::Denial) { match it {
    gossip::Denial::Full { .. } => {}
    gossip::Denial::EarlierLife { .. } => {}
    gossip::Denial::Voters { .. } => {}
    gossip::Denial::Unchanged { .. } => {}
    gossip::Denial::Overtaken { .. } => {}
    gossip::Denial::Lapsed { .. } => {}
    _ => {}
} }
fn denial_traits() where gossip::Denial: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn denial_traits_2<'de>() { fn has<'de>() where gossip::Denial: serde::de::Deserialize<'de> {} has(); }
fn denial_traits_3() where gossip::report::DenialReason: std::convert::From<gossip::Denial> {}

use gossip::core::quorum::Epoch as _;
fn epoch_genesis() -> gossip::Epoch { const { <gossip::Epoch>::GENESIS } }
fn epoch_max() -> gossip::Epoch { const { <gossip::Epoch>::MAX } }
const fn epoch_get(it: gossip::Epoch) -> u64 { <gossip::Epoch>::get(it) }
fn epoch_next(it: gossip::Epoch) -> gossip::Epoch { <gossip::Epoch>::next(it) }
fn epoch_traits() where fencing_gate::Token: std::convert::From<gossip::Epoch> {}
fn epoch_traits_2() where gossip::Epoch: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn epoch_traits_3<'de>() { fn has<'de>() where gossip::Epoch: serde::de::Deserialize<'de> {} has(); }
fn epoch_traits_4() where u64: std::convert::From<gossip::Epoch> {}

fn event_build_started() { let _ = |incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Started { incarnation } }; }
fn event_build_ready() { let _ = || -> gossip::Event { gossip::Event::Ready }; }
fn event_build_joined() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, addr: std::net::SocketAddr| -> gossip::Event { gossip::Event::Joined { id, incarnation, addr } }; }
fn event_build_updated() { let _ = |id: gossip::NodeId| -> gossip::Event { gossip::Event::Updated { id } }; }
fn event_build_metadata_changed() { let _ = |id: gossip::NodeId, changes: std::sync::Arc<[gossip::MetadataChange]>| -> gossip::Event { gossip::Event::MetadataChanged { id, changes } }; }
fn event_build_told() { let _ = |from: gossip::NodeId, topic: std::boxed::Box<str>, body: std::sync::Arc<[u8]>| -> gossip::Event { gossip::Event::Told { from, topic, body } }; }
fn event_build_addr_changed() { let _ = |id: gossip::NodeId, addr: std::net::SocketAddr| -> gossip::Event { gossip::Event::AddrChanged { id, addr } }; }
fn event_build_left() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Left { id, incarnation } }; }
fn event_build_opinion() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, incarnation: gossip::Incarnation, opinion: gossip::Opinion, phi: f64| -> gossip::Event { gossip::Event::Opinion { observer, target, incarnation, opinion, phi } }; }
fn event_build_unobserved() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Unobserved { id, incarnation } }; }
fn event_build_process_paused() { let _ = |length: std::time::Duration| -> gossip::Event { gossip::Event::ProcessPaused { length } }; }
fn event_build_seeds_silent() { let _ = |rounds: u32| -> gossip::Event { gossip::Event::SeedsSilent { rounds } }; }
fn event_build_seed_of_other_cluster() { let _ = |addr: std::net::SocketAddr| -> gossip::Event { gossip::Event::SeedOfOtherCluster { addr } }; }
fn event_build_refused() { let _ = |by: std::net::SocketAddr, reason: gossip::Refusal| -> gossip::Event { gossip::Event::Refused { by, reason } }; }
fn event_build_name_conflict() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, known: gossip::BootId, other: gossip::BootId| -> gossip::Event { gossip::Event::NameConflict { id, incarnation, known, other } }; }
fn event_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::Event { gossip::Event::Superseded { incarnation } }; }
fn event_build_leave_done() { let _ = |acknowledged: usize, told: usize| -> gossip::Event { gossip::Event::LeaveDone { acknowledged, told } }; }
fn event_build_verdict() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation, verdict: gossip::Verdict| -> gossip::Event { gossip::Event::Verdict { id, incarnation, verdict } }; }
fn event_build_view() { let _ = |view: std::sync::Arc<gossip::View>| -> gossip::Event { gossip::Event::View { view } }; }
fn event_build_standing() { let _ = |standing: gossip::Standing, epoch: gossip::Epoch| -> gossip::Event { gossip::Event::Standing { standing, epoch } }; }
fn event_build_lease() { let _ = |lease: gossip::LeaseName, token: std::option::Option<gossip::Epoch>, state: gossip::LeaseState| -> gossip::Event { gossip::Event::Lease { lease, token, state } }; }
fn event_build_lease_safe() { let _ = |lease: gossip::LeaseName, token: gossip::Epoch| -> gossip::Event { gossip::Event::LeaseSafe { lease, token } }; }
fn event_build_votes() { let _ = |votes: std::sync::Arc<gossip::Votes>| -> gossip::Event { gossip::Event::Votes { votes } }; }
fn event_build_history_abandoned() { let _ = |view: std::sync::Arc<gossip::View>| -> gossip::Event { gossip::Event::HistoryAbandoned { view } }; }
fn event_build_key_unknown() { let _ = |from: std::net::SocketAddr, entry: gossip::seal::Entry| -> gossip::Event { gossip::Event::KeyUnknown { from, entry } }; }
fn event_build_voters_awaited() { let _ = |names: std::vec::Vec<gossip::NodeId>| -> gossip::Event { gossip::Event::VotersAwaited { names } }; }
fn event_build_history_awaited() { let _ = || -> gossip::Event { gossip::Event::HistoryAwaited }; }
fn event_build_outdated() { let _ = |id: gossip::NodeId, reads: gossip::wire::Minor| -> gossip::Event { gossip::Event::Outdated { id, reads } }; }
fn event_build_founders_missing() { let _ = |names: std::vec::Vec<gossip::NodeId>| -> gossip::Event { gossip::Event::FoundersMissing { names } }; }
fn event_build_founders_differ() { let _ = |by: gossip::StorageId, theirs: std::vec::Vec<gossip::NodeId>, ours: std::vec::Vec<gossip::NodeId>, their_lease: std::option::Option<std::time::Duration>, our_lease: std::time::Duration| -> gossip::Event { gossip::Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } }; }
fn event_build_lease_length_unfit() { let _ = |length: std::time::Duration, problem: gossip::ConfigError| -> gossip::Event { gossip::Event::LeaseLengthUnfit { length, problem } }; }
fn event_build_request_denied() { let _ = |reason: gossip::Denial| -> gossip::Event { gossip::Event::RequestDenied { reason } }; }
fn event_build_storage_failed() { let _ = || -> gossip::Event { gossip::Event::StorageFailed }; }
fn event_build_clock_off() { let _ = |id: gossip::NodeId, ahead: gossip::Ahead| -> gossip::Event { gossip::Event::ClockOff { id, ahead } }; }
fn event_build_clock_good() { let _ = |id: gossip::NodeId| -> gossip::Event { gossip::Event::ClockGood { id } }; }
fn event_build_clock_stepped() { let _ = |id: gossip::NodeId, by: i64| -> gossip::Event { gossip::Event::ClockStepped { id, by } }; }
fn event_build_clocks_disagree() { let _ = || -> gossip::Event { gossip::Event::ClocksDisagree }; }
fn event_build_clocks_agree() { let _ = || -> gossip::Event { gossip::Event::ClocksAgree }; }
fn event_build_lagged() { let _ = |lost: u64| -> gossip::Event { gossip::Event::Lagged { lost } }; }
fn event_match(it: &gossip::Event) { match it {
    gossip::Event::Started { .. } => {}
    gossip::Event::Ready { .. } => {}
    gossip::Event::Joined { .. } => {}
    gossip::Event::Updated { .. } => {}
    gossip::Event::MetadataChanged { .. } => {}
    gossip::Event::Told { .. } => {}
    gossip::Event::AddrChanged { .. } => {}
    gossip::Event::Left { .. } => {}
    gossip::Event::Opinion { .. } => {}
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
    gossip::Event::Lagged { .. } => {}
    _ => {}
} }
fn event_traits() where gossip::Event: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn event_stream_traits() where gossip::EventStream: futures_core::stream::Stream<Item = gossip::Event> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

fn events_stream(it: gossip::Events) -> gossip::EventStream { <gossip::Events>::stream(it) }
async fn events_next(it: &mut gossip::Events) -> std::option::Option<gossip::Event> { super::send(<gossip::Events>::next(it)).await }
fn events_traits() where gossip::Events: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn expired_build() { let _ = |lease: gossip::LeaseName, token: gossip::Epoch| -> gossip::Expired { gossip::Expired { lease, token } }; }
fn expired_traits() where gossip::Expired: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn farewell_build() { let _ = |acknowledged: usize, told: usize| -> gossip::Farewell { gossip::Farewell { acknowledged, told } }; }
fn farewell_traits() where gossip::Farewell: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::quorum::GenesisId as _;
fn genesis_id_build() { let _ = |field_0: u64| -> gossip::GenesisId { gossip::GenesisId(field_0) }; }
fn genesis_id_traits() where gossip::GenesisId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::IdError> {}
fn genesis_id_traits_2<'de>() { fn has<'de>() where gossip::GenesisId: serde::de::Deserialize<'de> {} has(); }

fn held_opinion_build() { let _ = |observer: gossip::NodeId, target: gossip::NodeId, opinion: gossip::Opinion, phi: f64| -> gossip::HeldOpinion { gossip::HeldOpinion { observer, target, opinion, phi } }; }
fn held_opinion_traits() where gossip::HeldOpinion: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn held_opinion_traits_2() where for<'any> gossip::report::Suspicion: std::convert::From<&'any gossip::HeldOpinion> {}

fn id_error_build_length() { let _ = |len: usize| -> gossip::IdError { gossip::IdError::Length { len } }; }
fn id_error_build_control() { let _ = || -> gossip::IdError { gossip::IdError::Control }; }
fn id_error_build_history() { let _ = |text: std::string::String| -> gossip::IdError { gossip::IdError::History { text } }; }
fn id_error_build_counter() { let _ = |value: u64| -> gossip::IdError { gossip::IdError::Counter { value } }; }
fn id_error_match(it: &gossip::IdError) { match it {
    gossip::IdError::Length { .. } => {}
    gossip::IdError::Control { .. } => {}
    gossip::IdError::History { .. } => {}
    gossip::IdError::Counter { .. } => {}
    _ => {}
} }
fn id_error_traits() where gossip::ConfigError: std::convert::From<gossip::IdError> {}
fn id_error_traits_2() where gossip::IdError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn id_error_traits_3() where gossip::NodeError: std::convert::From<gossip::IdError> {}
fn id_error_traits_4() where gossip::StartError: std::convert::From<gossip::IdError> {}
fn id_error_traits_5() where gossip::seal::KeysError: std::convert::From<gossip::IdError> {}

fn identity_build() { let _ = |id: gossip::NodeId, storage: gossip::StorageId, incarnation: gossip::Incarnation, boot: gossip::BootId| -> gossip::Identity { gossip::Identity { id, storage, incarnation, boot } }; }
fn identity_life(it: &gossip::Identity) -> gossip::wire::Life { <gossip::Identity>::life(it) }
fn identity_traits() where gossip::Identity: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn identity_traits_2<'de>() { fn has<'de>() where gossip::Identity: serde::de::Deserialize<'de> {} has(); }

fn incarnation_first() -> gossip::Incarnation { const { <gossip::Incarnation>::FIRST } }
fn incarnation_max() -> gossip::Incarnation { const { <gossip::Incarnation>::MAX } }
fn incarnation_new(value: u64) -> std::result::Result<gossip::Incarnation, gossip::IdError> { <gossip::Incarnation>::new(value) }
const fn incarnation_get(it: gossip::Incarnation) -> u64 { <gossip::Incarnation>::get(it) }
fn incarnation_next(it: gossip::Incarnation) -> gossip::Incarnation { <gossip::Incarnation>::next(it) }
fn incarnation_traits() where gossip::Incarnation: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = gossip::IdError> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn incarnation_traits_2<'de>() { fn has<'de>() where gossip::Incarnation: serde::de::Deserialize<'de> {} has(); }
fn incarnation_traits_3() where u64: std::convert::From<gossip::Incarnation> {}

fn key_file_error_build_io() { let _ = |path: std::path::PathBuf, source: std::sync::Arc<std::io::Error>| -> gossip::KeyFileError { gossip::KeyFileError::Io { path, source } }; }
fn key_file_error_build_keys() { let _ = |path: std::path::PathBuf, source: gossip::seal::KeysError| -> gossip::KeyFileError { gossip::KeyFileError::Keys { path, source } }; }
fn key_file_error_build_length() { let _ = |path: std::path::PathBuf, max: usize| -> gossip::KeyFileError { gossip::KeyFileError::Length { path, max } }; }
fn key_file_error_build_plain() { let _ = |path: std::path::PathBuf, addr: std::net::SocketAddr| -> gossip::KeyFileError { gossip::KeyFileError::Plain { path, addr } }; }
fn key_file_error_build_none() { let _ = || -> gossip::KeyFileError { gossip::KeyFileError::None }; }
fn key_file_error_match(it: &gossip::KeyFileError) { match it {
    gossip::KeyFileError::Io { .. } => {}
    gossip::KeyFileError::Keys { .. } => {}
    gossip::KeyFileError::Length { .. } => {}
    gossip::KeyFileError::Plain { .. } => {}
    gossip::KeyFileError::None { .. } => {}
    _ => {}
} }
fn key_file_error_traits() where gossip::KeyFileError: std::clone::Clone + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn key_file_error_traits_2() where gossip::NodeError: std::convert::From<gossip::KeyFileError> {}
fn key_file_error_traits_3() where gossip::StartError: std::convert::From<gossip::KeyFileError> {}

fn keys_in_use_fields(it: &gossip::KeysInUse) { let _: &std::vec::Vec<(gossip::seal::Entry, std::vec::Vec<gossip::NodeId>)> = &it.entries; let _: &std::vec::Vec<gossip::NodeId> = &it.unheard; let _: &std::option::Option<gossip::KeyFileError> = &it.problem; }
fn keys_in_use_traits() where gossip::KeysInUse: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn lease_check<'it>(it: &'it gossip::Lease) -> std::result::Result<gossip::Permit<'it>, gossip::Expired> { <gossip::Lease>::check(it) }
fn lease_end_unless_checked(it: &gossip::Lease, within: std::time::Duration) { <gossip::Lease>::end_unless_checked(it, within) }
async fn lease_expired(it: &gossip::Lease) -> gossip::Expired { super::send(<gossip::Lease>::expired(it)).await }
fn lease_token(it: &gossip::Lease) -> gossip::Epoch { <gossip::Lease>::token(it) }
fn lease_name<'it>(it: &'it gossip::Lease) -> &'it gossip::LeaseName { <gossip::Lease>::name(it) }
fn lease_genesis(it: &gossip::Lease) -> gossip::GenesisId { <gossip::Lease>::genesis(it) }
async fn lease_release(it: gossip::Lease) { super::send(<gossip::Lease>::release(it)).await }
fn lease_traits() where gossip::Lease: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::quorum::LeaseName as _;
fn lease_name_alias(it: gossip::LeaseName) -> gossip::NodeId { it }

use gossip::core::quorum::LeaseState as _;
fn lease_state_build_granted() { let _ = || -> gossip::LeaseState { gossip::LeaseState::Granted }; }
fn lease_state_build_endangered() { let _ = |remaining: std::time::Duration| -> gossip::LeaseState { gossip::LeaseState::Endangered { remaining } }; }
fn lease_state_build_expired() { let _ = || -> gossip::LeaseState { gossip::LeaseState::Expired }; }
fn lease_state_build_lost() { let _ = || -> gossip::LeaseState { gossip::LeaseState::Lost }; }
fn lease_state_build_released() { let _ = || -> gossip::LeaseState { gossip::LeaseState::Released }; }
fn lease_state_build_denied() { let _ = |field_0: gossip::Denial| -> gossip::LeaseState { gossip::LeaseState::Denied(field_0) }; }
fn lease_state_match(it: &gossip::LeaseState) { match it {
    gossip::LeaseState::Granted { .. } => {}
    gossip::LeaseState::Endangered { .. } => {}
    gossip::LeaseState::Expired { .. } => {}
    gossip::LeaseState::Lost { .. } => {}
    gossip::LeaseState::Released { .. } => {}
    gossip::LeaseState::Denied { .. } => {}
} }
fn lease_state_traits() where gossip::LeaseState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_state_traits_2() where gossip::report::LeaseState: std::convert::From<gossip::LeaseState> {}

use gossip::core::Link as _;
fn link_build() { let _ = |rtt: std::option::Option<std::time::Duration>, ack_lag: u16| -> gossip::Link { gossip::Link { rtt, ack_lag } }; }
fn link_traits() where gossip::Link: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::Member as _;
fn member_build() { let _ = |record: std::sync::Arc<gossip::Record>, opinion: std::option::Option<gossip::Opinion>, accusers: usize, link: std::option::Option<gossip::Link>, verdict: gossip::Verdict| -> gossip::Member { gossip::Member { record, opinion, accusers, link, verdict } }; }
fn member_takes_work(it: &gossip::Member) -> bool { <gossip::Member>::takes_work(it) }
fn member_traits() where gossip::Member: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_traits_2() where for<'any> gossip::report::Member: std::convert::From<&'any gossip::Member> {}

fn member_clock_build() { let _ = |id: gossip::NodeId, ahead: gossip::Ahead, off: std::option::Option<gossip::Ahead>, age: std::time::Duration| -> gossip::MemberClock { gossip::MemberClock { id, ahead, off, age } }; }
fn member_clock_traits() where gossip::MemberClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_clock_traits_2() where for<'any> gossip::report::MemberClock: std::convert::From<&'any gossip::MemberClock> {}

fn member_stream_traits() where gossip::MemberStream: futures_core::stream::Stream<Item = std::vec::Vec<gossip::Member>> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

fn metadata_count_max() -> usize { const { <gossip::Metadata>::COUNT_MAX } }
fn metadata_key_len_max() -> usize { const { <gossip::Metadata>::KEY_LEN_MAX } }
fn metadata_value_len_max() -> usize { const { <gossip::Metadata>::VALUE_LEN_MAX } }
fn metadata_total_len_max() -> usize { const { <gossip::Metadata>::TOTAL_LEN_MAX } }
fn metadata_value<'it>(it: &'it gossip::Metadata, key: &str) -> std::option::Option<&'it str> { <gossip::Metadata>::value(it, key) }
fn metadata_iter<'it>(it: &'it gossip::Metadata) -> impl std::iter::ExactSizeIterator<Item = (&'it str, &'it str)> { <gossip::Metadata>::iter(it) }
fn metadata_set(it: &mut gossip::Metadata, key: &str, value: &str) -> std::result::Result<bool, gossip::MetadataError> { <gossip::Metadata>::set(it, key, value) }
fn metadata_remove(it: &mut gossip::Metadata, key: &str) -> bool { <gossip::Metadata>::remove(it, key) }
fn metadata_changes_to(it: &gossip::Metadata, after: &gossip::Metadata) -> std::vec::Vec<gossip::MetadataChange> { <gossip::Metadata>::changes_to(it, after) }
fn metadata_traits() where gossip::Metadata: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_traits_2<'de>() { fn has<'de>() where gossip::Metadata: serde::de::Deserialize<'de> {} has(); }

fn metadata_change_fields(it: &gossip::MetadataChange) { let _: &std::boxed::Box<str> = &it.key; let _: &std::option::Option<std::boxed::Box<str>> = &it.before; let _: &std::option::Option<std::boxed::Box<str>> = &it.after; }
fn metadata_change_traits() where gossip::MetadataChange: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_change_traits_2() where for<'any> gossip::report::MetadataChange: std::convert::From<&'any gossip::MetadataChange> {}

fn metadata_error_build_key() { let _ = |len: usize| -> gossip::MetadataError { gossip::MetadataError::Key { len } }; }
fn metadata_error_build_value() { let _ = |len: usize| -> gossip::MetadataError { gossip::MetadataError::Value { len } }; }
fn metadata_error_build_count() { let _ = || -> gossip::MetadataError { gossip::MetadataError::Count }; }
fn metadata_error_build_total() { let _ = |len: usize| -> gossip::MetadataError { gossip::MetadataError::Total { len } }; }
fn metadata_error_build_order() { let _ = || -> gossip::MetadataError { gossip::MetadataError::Order }; }
fn metadata_error_match(it: &gossip::MetadataError) { match it {
    gossip::MetadataError::Key { .. } => {}
    gossip::MetadataError::Value { .. } => {}
    gossip::MetadataError::Count { .. } => {}
    gossip::MetadataError::Total { .. } => {}
    gossip::MetadataError::Order { .. } => {}
    _ => {}
} }
fn metadata_error_traits() where gossip::MetadataError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn metadata_error_traits_2() where gossip::NodeError: std::convert::From<gossip::MetadataError> {}
fn metadata_error_traits_3() where gossip::SetError: std::convert::From<gossip::MetadataError> {}
fn metadata_error_traits_4() where gossip::StartError: std::convert::From<gossip::MetadataError> {}

fn node_clock(it: &gossip::Node) -> gossip::Clock { <gossip::Node>::clock(it) }
async fn node_keys(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::KeysInUse>, gossip::Stopped> { super::send(<gossip::Node>::keys(it)).await }
async fn node_reload_keys(it: &gossip::Node) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::reload_keys(it)).await }
fn node_standing(it: &gossip::Node) -> gossip::Standing { <gossip::Node>::standing(it) }
fn node_quorum_left(it: &gossip::Node) -> std::option::Option<std::time::Duration> { <gossip::Node>::quorum_left(it) }
fn node_storage(it: &gossip::Node) -> gossip::StorageState { <gossip::Node>::storage(it) }
async fn node_votes(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::Votes>, gossip::Stopped> { super::send(<gossip::Node>::votes(it)).await }
async fn node_view(it: &gossip::Node) -> std::result::Result<std::option::Option<std::sync::Arc<gossip::View>>, gossip::Stopped> { super::send(<gossip::Node>::view(it)).await }
async fn node_genesis(it: &gossip::Node) -> std::result::Result<gossip::GenesisId, gossip::Stopped> { super::send(<gossip::Node>::genesis(it)).await }
async fn node_level(it: &gossip::Node) -> std::result::Result<std::option::Option<gossip::ViewLevel>, gossip::Stopped> { super::send(<gossip::Node>::level(it)).await }
async fn node_verdict(it: &gossip::Node, id: &gossip::NodeId) -> std::result::Result<gossip::Verdict, gossip::Stopped> { super::send(<gossip::Node>::verdict(it, id)).await }
async fn node_reborn(it: &gossip::Node, before: gossip::Incarnation) -> std::result::Result<gossip::Incarnation, gossip::Stopped> { super::send(<gossip::Node>::reborn(it, before)).await }
async fn node_acquire(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::Lease, gossip::NodeError> { <gossip::Node>::acquire(it, name).await }
async fn node_release(it: &gossip::Node, name: impl std::convert::AsRef<str>) -> std::result::Result<bool, gossip::NodeError> { <gossip::Node>::release(it, name).await }
async fn node_change_voters(it: &gossip::Node, names: impl std::iter::IntoIterator<Item = impl std::convert::AsRef<str>>) -> std::result::Result<(), gossip::NodeError> { <gossip::Node>::change_voters(it, names).await }
async fn node_change_lease_length(it: &gossip::Node, length: std::time::Duration) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::change_lease_length(it, length)).await }
async fn node_raise_level(it: &gossip::Node) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::raise_level(it)).await }
fn node_builder(cluster: impl std::convert::Into<std::string::String>, name: impl std::convert::Into<std::string::String>) -> gossip::Builder { <gossip::Node>::builder(cluster, name) }
fn node_id<'it>(it: &'it gossip::Node) -> &'it gossip::NodeId { <gossip::Node>::id(it) }
fn node_addr(it: &gossip::Node) -> std::net::SocketAddr { <gossip::Node>::addr(it) }
async fn node_identity(it: &gossip::Node) -> std::result::Result<gossip::Identity, gossip::Stopped> { super::send(<gossip::Node>::identity(it)).await }
async fn node_members(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::Stopped> { super::send(<gossip::Node>::members(it)).await }
async fn node_workers(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::Stopped> { super::send(<gossip::Node>::workers(it)).await }
async fn node_member(it: &gossip::Node, id: &gossip::NodeId) -> std::result::Result<std::option::Option<gossip::Member>, gossip::Stopped> { super::send(<gossip::Node>::member(it, id)).await }
async fn node_suspicion(it: &gossip::Node, target: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::Suspicion>, gossip::Stopped> { super::send(<gossip::Node>::suspicion(it, target)).await }
async fn node_opinions(it: &gossip::Node, observer: &gossip::NodeId) -> std::result::Result<std::vec::Vec<gossip::HeldOpinion>, gossip::Stopped> { super::send(<gossip::Node>::opinions(it, observer)).await }
async fn node_matrix(it: &gossip::Node) -> std::result::Result<std::vec::Vec<gossip::HeldOpinion>, gossip::Stopped> { super::send(<gossip::Node>::matrix(it)).await }
async fn node_counters(it: &gossip::Node) -> std::result::Result<gossip::Counters, gossip::Stopped> { super::send(<gossip::Node>::counters(it)).await }
async fn node_metrics(it: &gossip::Node) -> std::result::Result<gossip::metrics::Metrics, gossip::Stopped> { super::send(<gossip::Node>::metrics(it)).await }
async fn node_report(it: &gossip::Node, event: &gossip::Event) -> std::result::Result<std::option::Option<gossip::report::Report>, gossip::Stopped> { super::send(<gossip::Node>::report(it, event)).await }
async fn node_ready(it: &gossip::Node) -> std::result::Result<(), gossip::Stopped> { super::send(<gossip::Node>::ready(it)).await }
async fn node_stopped(it: &gossip::Node) -> gossip::StopReason { super::send(<gossip::Node>::stopped(it)).await }
fn node_events(it: &gossip::Node) -> gossip::Events { <gossip::Node>::events(it) }
fn node_watch(it: &gossip::Node) -> gossip::Watch { <gossip::Node>::watch(it) }
async fn node_set_metadata(it: &gossip::Node, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> std::result::Result<bool, gossip::NodeError> { <gossip::Node>::set_metadata(it, key, value).await }
async fn node_remove_metadata(it: &gossip::Node, key: impl std::convert::Into<std::string::String>) -> std::result::Result<bool, gossip::NodeError> { <gossip::Node>::remove_metadata(it, key).await }
async fn node_tell_all(it: &gossip::Node, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::tell_all(it, topic, body)).await }
async fn node_announce_pause(it: &gossip::Node, max: std::time::Duration) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::announce_pause(it, max)).await }
async fn node_resume(it: &gossip::Node) -> std::result::Result<(), gossip::NodeError> { super::send(<gossip::Node>::resume(it)).await }
async fn node_leave(it: &gossip::Node) -> std::result::Result<gossip::Farewell, gossip::Stopped> { super::send(<gossip::Node>::leave(it)).await }
async fn node_shutdown(it: &gossip::Node) -> gossip::StopReason { super::send(<gossip::Node>::shutdown(it)).await }
fn node_traits() where gossip::Node: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn node_error_build_metadata() { let _ = |field_0: gossip::MetadataError| -> gossip::NodeError { gossip::NodeError::Metadata(field_0) }; }
fn node_error_build_config() { let _ = |field_0: gossip::ConfigError| -> gossip::NodeError { gossip::NodeError::Config(field_0) }; }
fn node_error_build_command() { let _ = |field_0: gossip::CommandError| -> gossip::NodeError { gossip::NodeError::Command(field_0) }; }
fn node_error_build_keys() { let _ = |field_0: gossip::KeyFileError| -> gossip::NodeError { gossip::NodeError::Keys(field_0) }; }
fn node_error_build_tell() { let _ = |field_0: gossip::TellError| -> gossip::NodeError { gossip::NodeError::Tell(field_0) }; }
fn node_error_build_name() { let _ = |field_0: gossip::IdError| -> gossip::NodeError { gossip::NodeError::Name(field_0) }; }
fn node_error_build_held() { let _ = |lease: gossip::LeaseName| -> gossip::NodeError { gossip::NodeError::Held { lease } }; }
fn node_error_build_leases() { let _ = |max: usize| -> gossip::NodeError { gossip::NodeError::Leases { max } }; }
fn node_error_build_denied() { let _ = |lease: gossip::LeaseName, reason: gossip::Denial| -> gossip::NodeError { gossip::NodeError::Denied { lease, reason } }; }
fn node_error_build_released() { let _ = |lease: gossip::LeaseName| -> gossip::NodeError { gossip::NodeError::Released { lease } }; }
fn node_error_build_stopped() { let _ = |field_0: gossip::Stopped| -> gossip::NodeError { gossip::NodeError::Stopped(field_0) }; }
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
    gossip::NodeError::Stopped { .. } => {}
    _ => {}
} }
fn node_error_traits() where gossip::NodeError: std::clone::Clone + std::convert::From<gossip::CommandError> + std::convert::From<gossip::ConfigError> + std::convert::From<gossip::IdError> + std::convert::From<gossip::KeyFileError> + std::convert::From<gossip::MetadataError> + std::convert::From<gossip::SetError> + std::convert::From<gossip::Stopped> + std::convert::From<gossip::TellError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn node_id_len_max() -> usize { const { <gossip::NodeId>::LEN_MAX } }
fn node_id_new(name: impl std::convert::AsRef<str>) -> std::result::Result<gossip::NodeId, gossip::IdError> { <gossip::NodeId>::new(name) }
fn node_id_as_str<'it>(it: &'it gossip::NodeId) -> &'it str { <gossip::NodeId>::as_str(it) }
fn node_id_key(it: &gossip::NodeId) -> gossip::wire::Key { <gossip::NodeId>::key(it) }
fn node_id_traits() where gossip::NodeId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::IdError> {}
fn node_id_traits_2<'de>() { fn has<'de>() where gossip::NodeId: serde::de::Deserialize<'de> {} has(); }

fn now_build() { let _ = |boot: std::time::Duration, raw: std::time::Duration, wall: std::option::Option<std::time::Duration>| -> gossip::Now { gossip::Now { boot, raw, wall } }; }
fn now_traits() where gossip::Now: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::time::Duration> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn now_traits_2() where gossip::core::quorum::Moment: std::convert::From<gossip::Now> {}

fn on_eviction_build_return() { let _ = || -> gossip::OnEviction { gossip::OnEviction::Return }; }
fn on_eviction_build_stop() { let _ = || -> gossip::OnEviction { gossip::OnEviction::Stop }; }
fn on_eviction_match(it: &gossip::OnEviction) { match it {
    gossip::OnEviction::Return { .. } => {}
    gossip::OnEviction::Stop { .. } => {}
} }
fn on_eviction_traits() where gossip::OnEviction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn on_wrong_clock_build_report() { let _ = || -> gossip::OnWrongClock { gossip::OnWrongClock::Report }; }
fn on_wrong_clock_build_step_down() { let _ = || -> gossip::OnWrongClock { gossip::OnWrongClock::StepDown }; }
fn on_wrong_clock_match(it: &gossip::OnWrongClock) { match it {
    gossip::OnWrongClock::Report { .. } => {}
    gossip::OnWrongClock::StepDown { .. } => {}
    _ => {}
} }
fn on_wrong_clock_traits() where gossip::OnWrongClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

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

fn order_build_before() { let _ = || -> gossip::Order { gossip::Order::Before }; }
fn order_build_after() { let _ = || -> gossip::Order { gossip::Order::After }; }
fn order_build_unknown() { let _ = || -> gossip::Order { gossip::Order::Unknown }; }
fn order_match(it: &gossip::Order) { match it {
    gossip::Order::Before { .. } => {}
    gossip::Order::After { .. } => {}
    gossip::Order::Unknown { .. } => {}
} }
fn order_traits() where gossip::Order: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn pause_clamped(length: std::time::Duration) -> gossip::Pause { <gossip::Pause>::clamped(length) }
fn pause_get(it: gossip::Pause) -> std::time::Duration { <gossip::Pause>::get(it) }
fn pause_traits() where gossip::Pause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn pause_traits_2<'de>() { fn has<'de>() where gossip::Pause: serde::de::Deserialize<'de> {} has(); }
fn pause_traits_3() where u32: std::convert::From<gossip::Pause> {}

fn permit_token(it: &gossip::Permit<'_>) -> gossip::Epoch { <gossip::Permit<'_>>::token(it) }
fn permit_genesis(it: &gossip::Permit<'_>) -> gossip::GenesisId { <gossip::Permit<'_>>::genesis(it) }
fn permit_lease<'it>(it: &'it gossip::Permit<'_>) -> &'it gossip::LeaseName { <gossip::Permit<'_>>::lease(it) }
fn permit_good_for(it: &gossip::Permit<'_>) -> std::time::Duration { <gossip::Permit<'_>>::good_for(it) }
fn permit_traits<'a>() { fn has<'a>() where gossip::Permit<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }
fn permit_traits_2() where for<'any> gossip::Permit<'any>: std::fmt::Display {}

fn record_build() { let _ = |identity: gossip::Identity, version: gossip::Version, addr: std::net::SocketAddr, status: gossip::Status, metadata: gossip::Metadata| -> gossip::Record { gossip::Record { identity, version, addr, status, metadata } }; }
fn record_stamp(it: &gossip::Record) -> (gossip::Incarnation, gossip::Version) { <gossip::Record>::stamp(it) }
fn record_traits() where gossip::Record: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn record_traits_2<'de>() { fn has<'de>() where gossip::Record: serde::de::Deserialize<'de> {} has(); }

fn refusal_build_incarnation() { let _ = |highest: gossip::Incarnation| -> gossip::Refusal { gossip::Refusal::Incarnation { highest } }; }
fn refusal_build_name_conflict() { let _ = || -> gossip::Refusal { gossip::Refusal::NameConflict }; }
fn refusal_build_full() { let _ = || -> gossip::Refusal { gossip::Refusal::Full }; }
fn refusal_build_rewound() { let _ = |highest: gossip::Incarnation| -> gossip::Refusal { gossip::Refusal::Rewound { highest } }; }
fn refusal_build_below_floor() { let _ = |highest: gossip::Incarnation| -> gossip::Refusal { gossip::Refusal::BelowFloor { highest } }; }
fn refusal_build_other_cluster() { let _ = |genesis: gossip::GenesisId| -> gossip::Refusal { gossip::Refusal::OtherCluster { genesis } }; }
fn refusal_match(it: &gossip::Refusal) { match it {
    gossip::Refusal::Incarnation { .. } => {}
    gossip::Refusal::NameConflict { .. } => {}
    gossip::Refusal::Full { .. } => {}
    gossip::Refusal::Rewound { .. } => {}
    gossip::Refusal::BelowFloor { .. } => {}
    gossip::Refusal::OtherCluster { .. } => {}
    _ => {}
} }
fn refusal_highest(it: &gossip::Refusal) -> std::option::Option<gossip::Incarnation> { <gossip::Refusal>::highest(it) }
fn refusal_traits() where gossip::Refusal: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn refusal_traits_2<'de>() { fn has<'de>() where gossip::Refusal: serde::de::Deserialize<'de> {} has(); }
fn refusal_traits_3() where gossip::report::RefusalReason: std::convert::From<gossip::Refusal> {}

fn set_error_build_metadata() { let _ = |field_0: gossip::MetadataError| -> gossip::SetError { gossip::SetError::Metadata(field_0) }; }
fn set_error_build_config() { let _ = |field_0: gossip::ConfigError| -> gossip::SetError { gossip::SetError::Config(field_0) }; }
fn set_error_build_command() { let _ = |field_0: gossip::CommandError| -> gossip::SetError { gossip::SetError::Command(field_0) }; }
fn set_error_match(it: &gossip::SetError) { match it {
    gossip::SetError::Metadata { .. } => {}
    gossip::SetError::Config { .. } => {}
    gossip::SetError::Command { .. } => {}
    _ => {}
} }
fn set_error_traits() where gossip::NodeError: std::convert::From<gossip::SetError> {}
fn set_error_traits_2() where gossip::SetError: std::clone::Clone + std::cmp::PartialEq + std::convert::From<gossip::CommandError> + std::convert::From<gossip::ConfigError> + std::convert::From<gossip::MetadataError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::wire::Standing as _;
use gossip::core::quorum::Standing as _;
fn standing_build_unvoted() { let _ = || -> gossip::Standing { gossip::Standing::Unvoted }; }
fn standing_build_in_quorum() { let _ = || -> gossip::Standing { gossip::Standing::InQuorum }; }
fn standing_build_isolated() { let _ = || -> gossip::Standing { gossip::Standing::Isolated }; }
fn standing_build_evicted() { let _ = || -> gossip::Standing { gossip::Standing::Evicted }; }
fn standing_match(it: &gossip::Standing) { match it {
    gossip::Standing::Unvoted { .. } => {}
    gossip::Standing::InQuorum { .. } => {}
    gossip::Standing::Isolated { .. } => {}
    gossip::Standing::Evicted { .. } => {}
} }
fn standing_traits() where gossip::Standing: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn standing_traits_2<'de>() { fn has<'de>() where gossip::Standing: serde::de::Deserialize<'de> {} has(); }
fn standing_traits_3() where gossip::report::Standing: std::convert::From<gossip::Standing> {}

fn start_error_build_config() { let _ = |field_0: gossip::ConfigError| -> gossip::StartError { gossip::StartError::Config(field_0) }; }
fn start_error_build_name() { let _ = |field_0: gossip::IdError| -> gossip::StartError { gossip::StartError::Name(field_0) }; }
fn start_error_build_metadata() { let _ = |field_0: gossip::MetadataError| -> gossip::StartError { gossip::StartError::Metadata(field_0) }; }
fn start_error_build_seed() { let _ = |seed: std::string::String| -> gossip::StartError { gossip::StartError::Seed { seed } }; }
fn start_error_build_seed_family() { let _ = |seed: std::net::SocketAddr, bound: std::net::SocketAddr, family: &'static str| -> gossip::StartError { gossip::StartError::SeedFamily { seed, bound, family } }; }
fn start_error_build_seed_name_family() { let _ = |seed: std::string::String, found: std::net::SocketAddr, theirs: &'static str, bound: std::net::SocketAddr, ours: &'static str| -> gossip::StartError { gossip::StartError::SeedNameFamily { seed, found, theirs, bound, ours } }; }
fn start_error_build_advertise() { let _ = |addr: std::net::SocketAddr| -> gossip::StartError { gossip::StartError::Advertise { addr } }; }
fn start_error_build_insecure() { let _ = |addr: std::net::SocketAddr| -> gossip::StartError { gossip::StartError::Insecure { addr } }; }
fn start_error_build_socket_buffer() { let _ = |bytes: usize, min: usize, max: usize| -> gossip::StartError { gossip::StartError::SocketBuffer { bytes, min, max } }; }
fn start_error_build_socket() { let _ = |action: &'static str, addr: std::net::SocketAddr, source: std::io::Error| -> gossip::StartError { gossip::StartError::Socket { action, addr, source } }; }
fn start_error_build_voter() { let _ = |name: gossip::NodeId| -> gossip::StartError { gossip::StartError::Voter { name } }; }
fn start_error_build_keys() { let _ = |field_0: gossip::KeyFileError| -> gossip::StartError { gossip::StartError::Keys(field_0) }; }
fn start_error_build_storage() { let _ = |field_0: gossip::StorageError| -> gossip::StartError { gossip::StartError::Storage(field_0) }; }
fn start_error_build_random() { let _ = |field_0: std::io::Error| -> gossip::StartError { gossip::StartError::Random(field_0) }; }
fn start_error_build_thread() { let _ = |purpose: &'static str, source: std::io::Error| -> gossip::StartError { gossip::StartError::Thread { purpose, source } }; }
fn start_error_build_runtime() { let _ = || -> gossip::StartError { gossip::StartError::Runtime }; }
fn start_error_match(it: &gossip::StartError) { match it {
    gossip::StartError::Config { .. } => {}
    gossip::StartError::Name { .. } => {}
    gossip::StartError::Metadata { .. } => {}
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
fn start_error_traits() where gossip::StartError: std::convert::From<gossip::ConfigError> + std::convert::From<gossip::IdError> + std::convert::From<gossip::KeyFileError> + std::convert::From<gossip::MetadataError> + std::convert::From<gossip::StorageError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn status_build_running() { let _ = || -> gossip::Status { gossip::Status::Running }; }
fn status_build_pausing() { let _ = |max: gossip::Pause| -> gossip::Status { gossip::Status::Pausing { max } }; }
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

fn stop_reason_build_left() { let _ = |acknowledged: usize, told: usize| -> gossip::StopReason { gossip::StopReason::Left { acknowledged, told } }; }
fn stop_reason_build_shutdown() { let _ = || -> gossip::StopReason { gossip::StopReason::Shutdown }; }
fn stop_reason_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::StopReason { gossip::StopReason::Superseded { incarnation } }; }
fn stop_reason_build_evicted() { let _ = |epoch: std::option::Option<gossip::Epoch>| -> gossip::StopReason { gossip::StopReason::Evicted { epoch } }; }
fn stop_reason_build_socket() { let _ = |field_0: std::sync::Arc<std::io::Error>| -> gossip::StopReason { gossip::StopReason::Socket(field_0) }; }
fn stop_reason_build_storage() { let _ = |field_0: std::sync::Arc<gossip::StorageError>| -> gossip::StopReason { gossip::StopReason::Storage(field_0) }; }
fn stop_reason_build_lost() { let _ = || -> gossip::StopReason { gossip::StopReason::Lost }; }
fn stop_reason_match(it: &gossip::StopReason) { match it {
    gossip::StopReason::Left { .. } => {}
    gossip::StopReason::Shutdown { .. } => {}
    gossip::StopReason::Superseded { .. } => {}
    gossip::StopReason::Evicted { .. } => {}
    gossip::StopReason::Socket { .. } => {}
    gossip::StopReason::Storage { .. } => {}
    gossip::StopReason::Lost { .. } => {}
    _ => {}
} }
fn stop_reason_traits() where gossip::StopReason: std::clone::Clone + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn stopped_build() { let _ = |field_0: gossip::StopReason| -> gossip::Stopped { gossip::Stopped(field_0) }; }
fn stopped_traits() where gossip::NodeError: std::convert::From<gossip::Stopped> {}
fn stopped_traits_2() where gossip::Stopped: std::clone::Clone + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn storage_error_build_io() { let _ = |action: &'static str, path: std::path::PathBuf, source: std::io::Error| -> gossip::StorageError { gossip::StorageError::Io { action, path, source } }; }
fn storage_error_build_locked() { let _ = |path: std::path::PathBuf| -> gossip::StorageError { gossip::StorageError::Locked { path } }; }
fn storage_error_build_magic() { let _ = |path: std::path::PathBuf| -> gossip::StorageError { gossip::StorageError::Magic { path } }; }
fn storage_error_build_version() { let _ = |path: std::path::PathBuf, found: u16, known: u16| -> gossip::StorageError { gossip::StorageError::Version { path, found, known } }; }
fn storage_error_build_length() { let _ = |path: std::path::PathBuf, found: u64| -> gossip::StorageError { gossip::StorageError::Length { path, found } }; }
fn storage_error_build_checksum() { let _ = |path: std::path::PathBuf| -> gossip::StorageError { gossip::StorageError::Checksum { path } }; }
fn storage_error_build_unknown() { let _ = |path: std::path::PathBuf| -> gossip::StorageError { gossip::StorageError::Unknown { path } }; }
fn storage_error_build_foreign() { let _ = |path: std::path::PathBuf, what: &'static str, found: std::string::String, wanted: std::string::String| -> gossip::StorageError { gossip::StorageError::Foreign { path, what, found, wanted } }; }
fn storage_error_build_founded() { let _ = |path: std::path::PathBuf| -> gossip::StorageError { gossip::StorageError::Founded { path } }; }
fn storage_error_build_exhausted() { let _ = |path: std::path::PathBuf, incarnation: u64| -> gossip::StorageError { gossip::StorageError::Exhausted { path, incarnation } }; }
fn storage_error_match(it: &gossip::StorageError) { match it {
    gossip::StorageError::Io { .. } => {}
    gossip::StorageError::Locked { .. } => {}
    gossip::StorageError::Magic { .. } => {}
    gossip::StorageError::Version { .. } => {}
    gossip::StorageError::Length { .. } => {}
    gossip::StorageError::Checksum { .. } => {}
    gossip::StorageError::Unknown { .. } => {}
    gossip::StorageError::Foreign { .. } => {}
    gossip::StorageError::Founded { .. } => {}
    gossip::StorageError::Exhausted { .. } => {}
    _ => {}
} }
fn storage_error_traits() where gossip::StartError: std::convert::From<gossip::StorageError> {}
fn storage_error_traits_2() where gossip::StorageError: std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn storage_id_build() { let _ = |field_0: [u8; 16]| -> gossip::StorageId { gossip::StorageId(field_0) }; }
fn storage_id_traits() where gossip::StorageId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn storage_id_traits_2<'de>() { fn has<'de>() where gossip::StorageId: serde::de::Deserialize<'de> {} has(); }

use gossip::core::quorum::StorageState as _;
fn storage_state_build_none() { let _ = || -> gossip::StorageState { gossip::StorageState::None }; }
fn storage_state_build_good() { let _ = || -> gossip::StorageState { gossip::StorageState::Good }; }
fn storage_state_build_failed() { let _ = || -> gossip::StorageState { gossip::StorageState::Failed }; }
fn storage_state_match(it: &gossip::StorageState) { match it {
    gossip::StorageState::None { .. } => {}
    gossip::StorageState::Good { .. } => {}
    gossip::StorageState::Failed { .. } => {}
} }
fn storage_state_traits() where gossip::StorageState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn storage_state_traits_2() where gossip::report::Storage: std::convert::From<gossip::StorageState> {}

fn suspicion_build() { let _ = |observer: gossip::NodeId, opinion: gossip::Opinion, phi: f64| -> gossip::Suspicion { gossip::Suspicion { observer, opinion, phi } }; }
fn suspicion_traits() where gossip::Suspicion: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tell_error_build_topic() { let _ = |len: usize| -> gossip::TellError { gossip::TellError::Topic { len } }; }
fn tell_error_build_length() { let _ = |len: usize| -> gossip::TellError { gossip::TellError::Length { len } }; }
fn tell_error_build_rate() { let _ = |max: usize| -> gossip::TellError { gossip::TellError::Rate { max } }; }
fn tell_error_build_command() { let _ = |field_0: gossip::CommandError| -> gossip::TellError { gossip::TellError::Command(field_0) }; }
fn tell_error_match(it: &gossip::TellError) { match it {
    gossip::TellError::Topic { .. } => {}
    gossip::TellError::Length { .. } => {}
    gossip::TellError::Rate { .. } => {}
    gossip::TellError::Command { .. } => {}
    _ => {}
} }
fn tell_error_traits() where gossip::NodeError: std::convert::From<gossip::TellError> {}
fn tell_error_traits_2() where gossip::TellError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::CommandError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn verdict_build_alive() { let _ = || -> gossip::Verdict { gossip::Verdict::Alive }; }
fn verdict_build_suspended() { let _ = |epoch: gossip::Epoch| -> gossip::Verdict { gossip::Verdict::Suspended { epoch } }; }
fn verdict_build_dead() { let _ = |epoch: gossip::Epoch| -> gossip::Verdict { gossip::Verdict::Dead { epoch } }; }
fn verdict_build_left() { let _ = |epoch: gossip::Epoch| -> gossip::Verdict { gossip::Verdict::Left { epoch } }; }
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

fn version_first() -> gossip::Version { const { <gossip::Version>::FIRST } }
fn version_max() -> gossip::Version { const { <gossip::Version>::MAX } }
fn version_new(value: u64) -> std::result::Result<gossip::Version, gossip::IdError> { <gossip::Version>::new(value) }
const fn version_get(it: gossip::Version) -> u64 { <gossip::Version>::get(it) }
fn version_next(it: gossip::Version) -> gossip::Version { <gossip::Version>::next(it) }
fn version_traits() where gossip::Version: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = gossip::IdError> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn version_traits_2<'de>() { fn has<'de>() where gossip::Version: serde::de::Deserialize<'de> {} has(); }
fn version_traits_3() where u64: std::convert::From<gossip::Version> {}

use gossip::core::quorum::View as _;
fn view_build() { let _ = |epoch: gossip::Epoch, genesis: gossip::GenesisId, electorate: gossip::core::quorum::Electorate, vouch_for: gossip::core::quorum::VouchFor, gone: gossip::core::quorum::Table<gossip::NodeId, gossip::core::quorum::Gone, { gossip::core::quorum::GONE_MAX }>, floor: std::option::Option<gossip::Incarnation>, suspended: gossip::core::quorum::Table<gossip::NodeId, gossip::core::quorum::Suspension, { gossip::core::quorum::SUSPENDED_MAX }>, leases: gossip::core::quorum::Table<gossip::LeaseName, gossip::core::quorum::Grant, { gossip::core::quorum::LEASES_MAX }>| -> gossip::View { gossip::View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }; }
fn view_genesis(id: gossip::GenesisId, voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::VouchFor) -> gossip::View { <gossip::View>::genesis(id, voters, vouch_for) }
fn view_level(it: &gossip::View) -> gossip::wire::Minor { <gossip::View>::level(it) }
fn view_is_gone(it: &gossip::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> bool { <gossip::View>::is_gone(it, id, incarnation) }
fn view_suspension(it: &gossip::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> std::option::Option<gossip::core::quorum::Suspension> { <gossip::View>::suspension(it, id, incarnation) }
fn view_is_good(it: &gossip::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> bool { <gossip::View>::is_good(it, id, incarnation) }
fn view_outranks<'it>(it: &'it gossip::View, whom: &gossip::Identity) -> std::option::Option<&'it gossip::Identity> { <gossip::View>::outranks(it, whom) }
fn view_hash(it: &gossip::View) -> u64 { <gossip::View>::hash(it) }
fn view_after(it: &gossip::View, delta: &gossip::core::quorum::Delta) -> std::result::Result<std::sync::Arc<gossip::View>, gossip::core::quorum::Inapplicable> { <gossip::View>::after(it, delta) }
fn view_traits() where gossip::View: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn view_traits_2<'de>() { fn has<'de>() where gossip::View: serde::de::Deserialize<'de> {} has(); }
fn view_traits_3() where for<'any> gossip::report::View: std::convert::From<&'any gossip::View> {}

fn view_level_fields(it: &gossip::ViewLevel) { let _: &gossip::wire::Minor = &it.decided; let _: &std::option::Option<gossip::wire::Minor> = &it.next; let _: &std::vec::Vec<gossip::NodeId> = &it.behind; }
fn view_level_traits() where gossip::ViewLevel: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voter_condition_build_well() { let _ = || -> gossip::VoterCondition { gossip::VoterCondition::Well }; }
fn voter_condition_build_silent() { let _ = || -> gossip::VoterCondition { gossip::VoterCondition::Silent }; }
fn voter_condition_build_disk_lost() { let _ = || -> gossip::VoterCondition { gossip::VoterCondition::DiskLost }; }
fn voter_condition_build_disk_failed() { let _ = || -> gossip::VoterCondition { gossip::VoterCondition::DiskFailed }; }
fn voter_condition_match(it: &gossip::VoterCondition) { match it {
    gossip::VoterCondition::Well { .. } => {}
    gossip::VoterCondition::Silent { .. } => {}
    gossip::VoterCondition::DiskLost { .. } => {}
    gossip::VoterCondition::DiskFailed { .. } => {}
    _ => {}
} }
fn voter_condition_traits() where gossip::VoterCondition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voter_condition_traits_2() where gossip::report::VoterCondition: std::convert::From<gossip::VoterCondition> {}

fn votes_fields(it: &gossip::Votes) { let _: &gossip::GenesisId = &it.genesis; let _: &std::vec::Vec<(gossip::NodeId, gossip::VoterCondition)> = &it.voters; }
fn votes_may_fail(it: &gossip::Votes) -> std::option::Option<usize> { <gossip::Votes>::may_fail(it) }
fn votes_is_lost(it: &gossip::Votes) -> bool { <gossip::Votes>::is_lost(it) }
fn votes_all_well(it: &gossip::Votes) -> bool { <gossip::Votes>::all_well(it) }
fn votes_traits() where gossip::Votes: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn watch_stream(it: gossip::Watch) -> gossip::MemberStream { <gossip::Watch>::stream(it) }
async fn watch_next(it: &mut gossip::Watch) -> std::result::Result<std::vec::Vec<gossip::Member>, gossip::Stopped> { super::send(<gossip::Watch>::next(it)).await }
fn watch_traits() where gossip::Watch: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
