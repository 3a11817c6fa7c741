//! The public items that this release added or extended, used as programs may use them.

fn send<T: Send>(it: T) -> T { it }

mod fencing_gate {
fn fencing_gate_new(genesis: u64, lease: &str) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::new(genesis, lease) }
fn fencing_gate_resume(genesis: u64, lease: &str, highest: std::option::Option<fencing_gate::Token>) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::resume(genesis, lease, highest) }
fn fencing_gate_admit(it: &mut fencing_gate::FencingGate, genesis: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::admit(it, genesis, lease, token) }
fn fencing_gate_check(it: &fencing_gate::FencingGate, genesis: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::check(it, genesis, lease, token) }
fn fencing_gate_highest(it: &fencing_gate::FencingGate) -> std::option::Option<fencing_gate::Token> { <fencing_gate::FencingGate>::highest(it) }
fn fencing_gate_genesis(it: &fencing_gate::FencingGate) -> u64 { <fencing_gate::FencingGate>::genesis(it) }
fn fencing_gate_lease<'it>(it: &'it fencing_gate::FencingGate) -> &'it str { <fencing_gate::FencingGate>::lease(it) }
fn fencing_gate_traits() where fencing_gate::FencingGate: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn gate_error_build_refused() { let _ = |field_0: fencing_gate::Refused| -> fencing_gate::GateError { fencing_gate::GateError::Refused(field_0) }; }
fn gate_error_build_name() { let _ = |field_0: fencing_gate::NameError| -> fencing_gate::GateError { fencing_gate::GateError::Name(field_0) }; }
fn gate_error_build_io() { let _ = |action: &'static str, path: std::path::PathBuf, source: std::io::Error| -> fencing_gate::GateError { fencing_gate::GateError::Io { action, path, source } }; }
fn gate_error_build_missing() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Missing { path } }; }
fn gate_error_build_exists() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Exists { path } }; }
fn gate_error_build_link() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Link { path } }; }
fn gate_error_build_locked() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Locked { path } }; }
fn gate_error_build_magic() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Magic { path } }; }
fn gate_error_build_version() { let _ = |path: std::path::PathBuf, found: u16, known: u16| -> fencing_gate::GateError { fencing_gate::GateError::Version { path, found, known } }; }
fn gate_error_build_length() { let _ = |path: std::path::PathBuf, found: usize| -> fencing_gate::GateError { fencing_gate::GateError::Length { path, found } }; }
fn gate_error_build_checksum() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Checksum { path } }; }
fn gate_error_build_foreign() { let _ = |path: std::path::PathBuf, found: std::string::String, wanted: std::string::String| -> fencing_gate::GateError { fencing_gate::GateError::Foreign { path, found, wanted } }; }
fn gate_error_build_broken() { let _ = |path: std::path::PathBuf| -> fencing_gate::GateError { fencing_gate::GateError::Broken { path } }; }
fn gate_error_match(it: &fencing_gate::GateError) { match it {
    fencing_gate::GateError::Refused { .. } => {}
    fencing_gate::GateError::Name { .. } => {}
    fencing_gate::GateError::Io { .. } => {}
    fencing_gate::GateError::Missing { .. } => {}
    fencing_gate::GateError::Exists { .. } => {}
    fencing_gate::GateError::Link { .. } => {}
    fencing_gate::GateError::Locked { .. } => {}
    fencing_gate::GateError::Magic { .. } => {}
    fencing_gate::GateError::Version { .. } => {}
    fencing_gate::GateError::Length { .. } => {}
    fencing_gate::GateError::Checksum { .. } => {}
    fencing_gate::GateError::Foreign { .. } => {}
    fencing_gate::GateError::Broken { .. } => {}
    _ => {}
} }
fn gate_error_traits() where fencing_gate::GateError: std::convert::From<fencing_gate::NameError> + std::convert::From<fencing_gate::Refused> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn lease_name_len_max() -> usize { const { <fencing_gate::LeaseName>::LEN_MAX } }
fn lease_name_new(name: &str) -> std::result::Result<fencing_gate::LeaseName, fencing_gate::NameError> { <fencing_gate::LeaseName>::new(name) }
fn lease_name_as_str<'it>(it: &'it fencing_gate::LeaseName) -> &'it str { <fencing_gate::LeaseName>::as_str(it) }
fn lease_name_traits() where fencing_gate::LeaseName: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn name_error_build() { let _ = |len: usize| -> fencing_gate::NameError { fencing_gate::NameError { len } }; }
fn name_error_traits() where fencing_gate::GateError: std::convert::From<fencing_gate::NameError> {}
fn name_error_traits_2() where fencing_gate::NameError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn persistent_gate_create(path: impl std::convert::AsRef<std::path::Path>, genesis: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::create(path, genesis, lease) }
fn persistent_gate_open(path: impl std::convert::AsRef<std::path::Path>, genesis: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::open(path, genesis, lease) }
fn persistent_gate_admit(it: &mut fencing_gate::PersistentGate, genesis: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::admit(it, genesis, lease, token) }
fn persistent_gate_check(it: &fencing_gate::PersistentGate, genesis: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::check(it, genesis, lease, token) }
fn persistent_gate_highest(it: &fencing_gate::PersistentGate) -> std::option::Option<fencing_gate::Token> { <fencing_gate::PersistentGate>::highest(it) }
fn persistent_gate_traits() where fencing_gate::PersistentGate: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn refused_build_genesis() { let _ = |gate: u64, given: u64| -> fencing_gate::Refused { fencing_gate::Refused::Genesis { gate, given } }; }
fn refused_build_lease() { let _ = |gate: fencing_gate::LeaseName| -> fencing_gate::Refused { fencing_gate::Refused::Lease { gate } }; }
fn refused_build_stale() { let _ = |highest: fencing_gate::Token, given: fencing_gate::Token| -> fencing_gate::Refused { fencing_gate::Refused::Stale { highest, given } }; }
fn refused_match(it: &fencing_gate::Refused) { match it {
    fencing_gate::Refused::Genesis { .. } => {}
    fencing_gate::Refused::Lease { .. } => {}
    fencing_gate::Refused::Stale { .. } => {}
    _ => {}
} }
fn refused_traits() where fencing_gate::GateError: std::convert::From<fencing_gate::Refused> {}
fn refused_traits_2() where fencing_gate::Refused: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const fn token_new(number: u64) -> fencing_gate::Token { <fencing_gate::Token>::new(number) }
const fn token_get(it: fencing_gate::Token) -> u64 { <fencing_gate::Token>::get(it) }
fn token_traits() where fencing_gate::Token: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<u64> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn token_traits_2() where u64: std::convert::From<fencing_gate::Token> {}
}

mod gossip {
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
}

mod gossip__core {
fn clock_unknown() -> gossip::core::Clock { const { <gossip::core::Clock>::UNKNOWN } }
fn clock_now(it: &gossip::core::Clock, now: gossip::Now) -> std::option::Option<gossip::Bounds> { <gossip::core::Clock>::now(it, now) }
fn clock_ahead(it: &gossip::core::Clock, now: gossip::Now) -> std::option::Option<gossip::Ahead> { <gossip::core::Clock>::ahead(it, now) }
fn clock_traits() where gossip::core::Clock: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn comebacks_note(it: &mut gossip::core::Comebacks, now: std::time::Duration, well: bool) { <gossip::core::Comebacks>::note(it, now, well) }
fn comebacks_wait(it: &mut gossip::core::Comebacks, why: gossip::core::Why) -> std::time::Duration { <gossip::core::Comebacks>::wait(it, why) }
fn comebacks_traits() where gossip::core::Comebacks: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn end_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::core::End { gossip::core::End::Superseded { incarnation } }; }
fn end_build_left() { let _ = |acknowledged: usize, told: usize| -> gossip::core::End { gossip::core::End::Left { acknowledged, told } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::Superseded { .. } => {}
    gossip::core::End::Left { .. } => {}
    _ => {}
} }
fn end_traits() where gossip::core::End: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn node_set_metadata(it: &mut gossip::core::Node, now: gossip::Now, key: &str, value: &str) -> std::result::Result<bool, gossip::SetError> { <gossip::core::Node>::set_metadata(it, now, key, value) }
fn node_remove_metadata(it: &mut gossip::core::Node, now: gossip::Now, key: &str) -> std::result::Result<bool, gossip::CommandError> { <gossip::core::Node>::remove_metadata(it, now, key) }
fn node_tell_all(it: &mut gossip::core::Node, now: gossip::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::TellError> { <gossip::core::Node>::tell_all(it, now, topic, body) }
fn node_set_addr(it: &mut gossip::core::Node, now: gossip::Now, addr: std::net::SocketAddr) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::set_addr(it, now, addr) }
fn node_set_seeds(it: &mut gossip::core::Node, now: gossip::Now, seeds: std::vec::Vec<std::net::SocketAddr>) { <gossip::core::Node>::set_seeds(it, now, seeds) }
fn node_takes_seeds(it: &mut gossip::core::Node) -> bool { <gossip::core::Node>::takes_seeds(it) }
fn node_follow_place(it: &mut gossip::core::Node) { <gossip::core::Node>::follow_place(it) }
fn node_follows_place(it: &gossip::core::Node) -> bool { <gossip::core::Node>::follows_place(it) }
fn node_introduce(it: &mut gossip::core::Node, now: gossip::Now, records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) { <gossip::core::Node>::introduce(it, now, records) }
fn node_introduce_all(it: &mut gossip::core::Node, now: gossip::Now, roster: &gossip::core::Roster) { <gossip::core::Node>::introduce_all(it, now, roster) }
fn node_announce_pause(it: &mut gossip::core::Node, now: gossip::Now, max: std::time::Duration) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::announce_pause(it, now, max) }
fn node_resume(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::resume(it, now) }
fn node_leave(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::leave(it, now) }
fn node_acquire(it: &mut gossip::core::Node, now: gossip::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::CommandError> { <gossip::core::Node>::acquire(it, now, lease) }
fn node_release(it: &mut gossip::core::Node, now: gossip::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::CommandError> { <gossip::core::Node>::release(it, now, lease) }
fn node_change_voters(it: &mut gossip::core::Node, now: gossip::Now, names: &[gossip::NodeId]) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::change_voters(it, now, names) }
fn node_change_lease_length(it: &mut gossip::core::Node, now: gossip::Now, length: std::time::Duration) -> std::result::Result<(), gossip::SetError> { <gossip::core::Node>::change_lease_length(it, now, length) }
fn node_raise_level(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::raise_level(it, now) }
fn node_is_leaving(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_leaving(it) }
fn node_votes(it: &gossip::core::Node) -> std::option::Option<gossip::Votes> { <gossip::core::Node>::votes(it) }
fn node_level(it: &gossip::core::Node) -> std::option::Option<gossip::ViewLevel> { <gossip::core::Node>::level(it) }
fn node_quorum<'it>(it: &'it gossip::core::Node) -> &'it gossip::core::quorum::Quorum { <gossip::core::Node>::quorum(it) }
fn node_identity<'it>(it: &'it gossip::core::Node) -> &'it gossip::Identity { <gossip::core::Node>::identity(it) }
fn node_config<'it>(it: &'it gossip::core::Node) -> &'it gossip::Config { <gossip::core::Node>::config(it) }
fn node_record<'it>(it: &'it gossip::core::Node) -> &'it std::sync::Arc<gossip::Record> { <gossip::core::Node>::record(it) }
fn node_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::members(it) }
fn node_member(it: &gossip::core::Node, id: &gossip::NodeId) -> std::option::Option<gossip::Member> { <gossip::core::Node>::member(it, id) }
fn node_suspicion(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::vec::Vec<gossip::Suspicion> { <gossip::core::Node>::suspicion(it, id, now) }
fn node_opinions(it: &gossip::core::Node, observer: &gossip::NodeId, now: std::time::Duration) -> std::vec::Vec<(gossip::NodeId, gossip::Suspicion)> { <gossip::core::Node>::opinions(it, observer, now) }
fn node_heartbeats_can_wait(it: &gossip::core::Node, now: std::time::Duration) -> bool { <gossip::core::Node>::heartbeats_can_wait(it, now) }
fn node_can_wait(it: &gossip::core::Node, now: std::time::Duration) -> bool { <gossip::core::Node>::can_wait(it, now) }
fn node_revision(it: &gossip::core::Node) -> u64 { <gossip::core::Node>::revision(it) }
fn node_counters(it: &gossip::core::Node) -> gossip::Counters { <gossip::core::Node>::counters(it) }
fn node_count_on(it: &mut gossip::core::Node, earlier: gossip::Counters) { <gossip::core::Node>::count_on(it, earlier) }
fn node_verdict(it: &gossip::core::Node, id: &gossip::NodeId) -> gossip::Verdict { <gossip::core::Node>::verdict(it, id) }
fn node_is_ready(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_ready(it) }
fn node_is_stopped(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_stopped(it) }
fn node_end(it: &gossip::core::Node) -> std::option::Option<gossip::core::End> { <gossip::core::Node>::end(it) }
fn node_clock(it: &gossip::core::Node) -> gossip::core::Clock { <gossip::core::Node>::clock(it) }
fn node_member_clocks(it: &gossip::core::Node, now: gossip::Now) -> std::vec::Vec<gossip::MemberClock> { <gossip::core::Node>::member_clocks(it, now) }
fn node_is_clock_off(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_clock_off(it) }
fn node_is_well(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_well(it) }
fn node_over(it: &gossip::core::Node) -> std::option::Option<gossip::core::Over> { <gossip::core::Node>::over(it) }
fn node_is_rewound(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_rewound(it) }
fn node_poll_write<'it>(it: &'it mut gossip::core::Node) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::Node>::poll_write(it) }
fn node_handle_written(it: &mut gossip::core::Node, now: gossip::Now, good: bool) { <gossip::core::Node>::handle_written(it, now, good) }
fn node_new(now: gossip::Now, setup: gossip::core::Setup) -> gossip::core::Node { <gossip::core::Node>::new(now, setup) }
fn node_handle_datagram(it: &mut gossip::core::Node, now: gossip::Now, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_datagram(it, now, from, bytes) }
fn node_handle_arrived(it: &mut gossip::core::Node, now: gossip::Now, arrived: std::time::Duration, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_arrived(it, now, arrived, from, bytes) }
fn node_handle_timeout(it: &mut gossip::core::Node, now: gossip::Now) { <gossip::core::Node>::handle_timeout(it, now) }
fn node_poll_transmit(it: &mut gossip::core::Node, buf: &mut [u8; 1200]) -> std::option::Option<gossip::core::Transmit> { <gossip::core::Node>::poll_transmit(it, buf) }
fn node_poll_timeout(it: &gossip::core::Node) -> std::option::Option<std::time::Duration> { <gossip::core::Node>::poll_timeout(it) }
fn node_poll_event(it: &mut gossip::core::Node) -> std::option::Option<gossip::Event> { <gossip::core::Node>::poll_event(it) }
fn node_metrics(it: &gossip::core::Node, now: gossip::Now) -> gossip::metrics::Metrics { <gossip::core::Node>::metrics(it, now) }
fn node_traits() where gossip::core::Node: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn over_build() { let _ = |highest: gossip::Incarnation, why: gossip::core::Why| -> gossip::core::Over { gossip::core::Over { highest, why } }; }
fn over_traits() where gossip::core::Over: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn roster_new(records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) -> gossip::core::Roster { <gossip::core::Roster>::new(records) }
fn roster_len(it: &gossip::core::Roster) -> usize { <gossip::core::Roster>::len(it) }
fn roster_is_empty(it: &gossip::core::Roster) -> bool { <gossip::core::Roster>::is_empty(it) }
fn roster_traits() where gossip::core::Roster: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn setup_build() { let _ = |config: gossip::Config, identity: gossip::Identity, addr: std::net::SocketAddr, seeds: std::vec::Vec<std::net::SocketAddr>, metadata: gossip::Metadata, durable: gossip::core::quorum::Durable, rng_seed: u64| -> gossip::core::Setup { gossip::core::Setup { config, identity, addr, seeds, metadata, durable, rng_seed } }; }
fn setup_traits() where gossip::core::Setup: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn transmit_build() { let _ = |to: std::net::SocketAddr, len: usize| -> gossip::core::Transmit { gossip::core::Transmit { to, len } }; }
fn transmit_traits() where gossip::core::Transmit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn why_build_evicted() { let _ = |epoch: std::option::Option<gossip::Epoch>| -> gossip::core::Why { gossip::core::Why::Evicted { epoch } }; }
fn why_build_too_low() { let _ = || -> gossip::core::Why { gossip::core::Why::TooLow }; }
fn why_build_below_floor() { let _ = || -> gossip::core::Why { gossip::core::Why::BelowFloor }; }
fn why_build_rewound() { let _ = || -> gossip::core::Why { gossip::core::Why::Rewound }; }
fn why_match(it: &gossip::core::Why) { match it {
    gossip::core::Why::Evicted { .. } => {}
    gossip::core::Why::TooLow { .. } => {}
    gossip::core::Why::BelowFloor { .. } => {}
    gossip::core::Why::Rewound { .. } => {}
    _ => {}
} }
fn why_traits() where gossip::core::Why: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn call_between_looks(interval: std::time::Duration) -> std::time::Duration { gossip::core::between_looks(interval) }
}

mod gossip__core__quorum {
fn cause_build_dead() { let _ = || -> gossip::core::quorum::Cause { gossip::core::quorum::Cause::Dead }; }
fn cause_build_left() { let _ = || -> gossip::core::quorum::Cause { gossip::core::quorum::Cause::Left }; }
fn cause_match(it: &gossip::core::quorum::Cause) { match it {
    gossip::core::quorum::Cause::Dead { .. } => {}
    gossip::core::quorum::Cause::Left { .. } => {}
} }
fn cause_traits() where gossip::core::quorum::Cause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn cause_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Cause: serde::de::Deserialize<'de> {} has(); }

fn delta_build_suspend() { let _ = |field_0: gossip::core::quorum::Subjects| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Suspend(field_0) }; }
fn delta_build_restore() { let _ = |field_0: gossip::core::quorum::Subject| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Restore(field_0) }; }
fn delta_build_evict() { let _ = |field_0: gossip::core::quorum::Subjects| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Evict(field_0) }; }
fn delta_build_acquire() { let _ = |lease: gossip::LeaseName, owner: gossip::Identity, request: u64| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Acquire { lease, owner, request } }; }
fn delta_build_release() { let _ = |lease: gossip::LeaseName, owner: gossip::Identity, token: gossip::Epoch| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Release { lease, owner, token } }; }
fn delta_build_leave() { let _ = |field_0: gossip::core::quorum::Subject| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Leave(field_0) }; }
fn delta_build_seal() { let _ = |field_0: gossip::core::quorum::Voters| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Seal(field_0) }; }
fn delta_build_unseal() { let _ = || -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Unseal }; }
fn delta_build_change() { let _ = || -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Change }; }
fn delta_build_set_vouch() { let _ = |field_0: gossip::core::quorum::VouchFor| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::SetVouch(field_0) }; }
fn delta_match(it: &gossip::core::quorum::Delta) { match it {
    gossip::core::quorum::Delta::Suspend { .. } => {}
    gossip::core::quorum::Delta::Restore { .. } => {}
    gossip::core::quorum::Delta::Evict { .. } => {}
    gossip::core::quorum::Delta::Acquire { .. } => {}
    gossip::core::quorum::Delta::Release { .. } => {}
    gossip::core::quorum::Delta::Leave { .. } => {}
    gossip::core::quorum::Delta::Seal { .. } => {}
    gossip::core::quorum::Delta::Unseal { .. } => {}
    gossip::core::quorum::Delta::Change { .. } => {}
    gossip::core::quorum::Delta::SetVouch { .. } => {}
} }
fn delta_traits() where gossip::core::quorum::Delta: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn delta_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Delta: serde::de::Deserialize<'de> {} has(); }

use gossip::core::register::Desk as _;
fn desk_build<'a>() { let _ = |now: std::time::Duration, view: &'a gossip::View, hash: u64, own: gossip::StorageId, incarnation: gossip::Incarnation, journal: &'a mut gossip::core::quorum::Journal, outputs: &'a mut gossip::core::quorum::Outputs, rng: &'a mut _| -> gossip::core::quorum::Desk<'a> { gossip::core::quorum::Desk { now, view, hash, own, incarnation, journal, outputs, rng } }; }
fn desk_traits<'a>() { fn has<'a>() where gossip::core::quorum::Desk<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }

fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::core::quorum::VouchFor>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }
fn durable_begins_at(it: &gossip::core::quorum::Durable, next: gossip::Incarnation) -> gossip::Incarnation { <gossip::core::quorum::Durable>::begins_at(it, next) }
fn durable_traits() where gossip::core::quorum::Durable: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn durable_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Durable: serde::de::Deserialize<'de> {} has(); }

fn electorate_build() { let _ = |since: gossip::Epoch, voters: gossip::core::quorum::Voters, next: std::option::Option<gossip::core::quorum::Voters>| -> gossip::core::quorum::Electorate { gossip::core::quorum::Electorate { since, voters, next } }; }
fn electorate_votes(it: &gossip::core::quorum::Electorate, storage: &gossip::StorageId) -> bool { <gossip::core::quorum::Electorate>::votes(it, storage) }
fn electorate_vouches(it: &gossip::core::quorum::Electorate, storage: &gossip::StorageId) -> bool { <gossip::core::quorum::Electorate>::vouches(it, storage) }
fn electorate_majority(it: &gossip::core::quorum::Electorate, says: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { <gossip::core::quorum::Electorate>::majority(it, says) }
fn electorate_traits() where gossip::core::quorum::Electorate: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn electorate_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Electorate: serde::de::Deserialize<'de> {} has(); }

fn founders_build() { let _ = |voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::VouchFor| -> gossip::core::quorum::Founders { gossip::core::quorum::Founders { voters, vouch_for } }; }
fn founders_id(it: &gossip::core::quorum::Founders) -> gossip::GenesisId { <gossip::core::quorum::Founders>::id(it) }
fn founders_view(it: &gossip::core::quorum::Founders) -> gossip::View { <gossip::core::quorum::Founders>::view(it) }
fn founders_names(it: &gossip::core::quorum::Founders) -> std::vec::Vec<gossip::NodeId> { <gossip::core::quorum::Founders>::names(it) }
fn founders_has(it: &gossip::core::quorum::Founders, storage: &gossip::StorageId) -> bool { <gossip::core::quorum::Founders>::has(it, storage) }
fn founders_traits() where gossip::core::quorum::Founders: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn founders_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Founders: serde::de::Deserialize<'de> {} has(); }

const _: usize = gossip::core::quorum::GONE_MAX;

fn gone_build() { let _ = |incarnation: gossip::Incarnation, cause: gossip::core::quorum::Cause, epoch: gossip::Epoch| -> gossip::core::quorum::Gone { gossip::core::quorum::Gone { incarnation, cause, epoch } }; }
fn gone_traits() where gossip::core::quorum::Gone: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn gone_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Gone: serde::de::Deserialize<'de> {} has(); }

fn grant_build() { let _ = |owner: gossip::Identity, request: u64, token: gossip::Epoch| -> gossip::core::quorum::Grant { gossip::core::quorum::Grant { owner, request, token } }; }
fn grant_traits() where gossip::core::quorum::Grant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn grant_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Grant: serde::de::Deserialize<'de> {} has(); }

fn inapplicable_build_moot() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Moot }; }
fn inapplicable_build_barred() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Barred }; }
fn inapplicable_build_held() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Held }; }
fn inapplicable_build_earlier_life() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::EarlierLife }; }
fn inapplicable_build_votes() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Votes }; }
fn inapplicable_build_full() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Full }; }
fn inapplicable_build_sealed() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Sealed }; }
fn inapplicable_match(it: &gossip::core::quorum::Inapplicable) { match it {
    gossip::core::quorum::Inapplicable::Moot { .. } => {}
    gossip::core::quorum::Inapplicable::Barred { .. } => {}
    gossip::core::quorum::Inapplicable::Held { .. } => {}
    gossip::core::quorum::Inapplicable::EarlierLife { .. } => {}
    gossip::core::quorum::Inapplicable::Votes { .. } => {}
    gossip::core::quorum::Inapplicable::Full { .. } => {}
    gossip::core::quorum::Inapplicable::Sealed { .. } => {}
    _ => {}
} }
fn inapplicable_traits() where gossip::core::quorum::Inapplicable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn journal_new(found: gossip::core::quorum::Durable, disk: bool) -> gossip::core::quorum::Journal { <gossip::core::quorum::Journal>::new(found, disk) }
fn journal_stored<'it>(it: &'it gossip::core::quorum::Journal) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::Journal>::stored(it) }
fn journal_newest<'it>(it: &'it gossip::core::quorum::Journal) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::Journal>::newest(it) }
fn journal_is_settled(it: &gossip::core::quorum::Journal) -> bool { <gossip::core::quorum::Journal>::is_settled(it) }
fn journal_is_broken(it: &gossip::core::quorum::Journal) -> bool { <gossip::core::quorum::Journal>::is_broken(it) }
fn journal_storage(it: &gossip::core::quorum::Journal) -> gossip::StorageState { <gossip::core::quorum::Journal>::storage(it) }
fn journal_version(it: &gossip::core::quorum::Journal) -> u64 { <gossip::core::quorum::Journal>::version(it) }
fn journal_written_version(it: &gossip::core::quorum::Journal) -> u64 { <gossip::core::quorum::Journal>::written_version(it) }
fn journal_ballots<'it>(it: &'it gossip::core::quorum::Journal) -> &'it gossip::core::register::Ballots { <gossip::core::quorum::Journal>::ballots(it) }
fn journal_change<R>(it: &mut gossip::core::quorum::Journal, change: impl std::ops::FnOnce(&mut gossip::core::quorum::Durable) -> R) -> R { <gossip::core::quorum::Journal>::change::<R>(it, change) }
fn journal_change_ballots(it: &mut gossip::core::quorum::Journal, act: impl std::ops::FnOnce(&mut gossip::core::register::Ballots) -> gossip::wire::RegisterMessage) -> gossip::wire::RegisterMessage { <gossip::core::quorum::Journal>::change_ballots(it, act) }
fn journal_poll_write<'it>(it: &'it mut gossip::core::quorum::Journal) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Journal>::poll_write(it) }
fn journal_writing<'it>(it: &'it gossip::core::quorum::Journal) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Journal>::writing(it) }
fn journal_on_written(it: &mut gossip::core::quorum::Journal, good: bool) { <gossip::core::quorum::Journal>::on_written(it, good) }
fn journal_give_up(it: &mut gossip::core::quorum::Journal) { <gossip::core::quorum::Journal>::give_up(it) }
fn journal_view<'it>(it: &'it gossip::core::quorum::Journal) -> std::option::Option<&'it std::sync::Arc<gossip::View>> { <gossip::core::quorum::Journal>::view(it) }
fn journal_newest_epoch(it: &gossip::core::quorum::Journal) -> std::option::Option<gossip::Epoch> { <gossip::core::quorum::Journal>::newest_epoch(it) }
fn journal_traits() where gossip::core::quorum::Journal: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::core::quorum::LEASES_MAX;

fn load_build() { let _ = |outputs: usize, adopted: usize, cases: usize, inquiries: usize, requests: usize, steps: usize, snapshots: usize| -> gossip::core::quorum::Load { gossip::core::quorum::Load { outputs, adopted, cases, inquiries, requests, steps, snapshots } }; }
fn load_traits() where gossip::core::quorum::Load: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn moment_build() { let _ = |boot: std::time::Duration, raw: std::time::Duration| -> gossip::core::quorum::Moment { gossip::core::quorum::Moment { boot, raw } }; }
fn moment_plus(it: gossip::core::quorum::Moment, length: std::time::Duration) -> gossip::core::quorum::Moment { <gossip::core::quorum::Moment>::plus(it, length) }
fn moment_latest(it: gossip::core::quorum::Moment, other: gossip::core::quorum::Moment) -> gossip::core::quorum::Moment { <gossip::core::quorum::Moment>::latest(it, other) }
fn moment_passed_on_either(it: gossip::core::quorum::Moment, now: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Moment>::passed_on_either(it, now) }
fn moment_passed_on_both(it: gossip::core::quorum::Moment, now: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Moment>::passed_on_both(it, now) }
fn moment_traits() where gossip::core::quorum::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Now> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn names_alias(it: gossip::core::quorum::Names) -> gossip::core::quorum::Table<gossip::NodeId, (), { gossip::core::quorum::VOTERS_MAX }> { it }

fn output_build_send() { let _ = |to: gossip::core::quorum::Recipient, message: gossip::wire::Message| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Send { to, message } }; }
fn output_build_adopted() { let _ = |view: std::sync::Arc<gossip::View>, before: std::option::Option<std::sync::Arc<gossip::View>>, decided_here: bool| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Adopted { view, before, decided_here } }; }
fn output_build_call() { let _ = |member: gossip::wire::Key, question: u32| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Call { member, question } }; }
fn output_build_below_floor() { let _ = |floor: gossip::Incarnation| -> gossip::core::quorum::Output { gossip::core::quorum::Output::BelowFloor { floor } }; }
fn output_build_event() { let _ = |field_0: gossip::Event| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Event(field_0) }; }
fn output_match(it: &gossip::core::quorum::Output) { match it {
    gossip::core::quorum::Output::Send { .. } => {}
    gossip::core::quorum::Output::Adopted { .. } => {}
    gossip::core::quorum::Output::Call { .. } => {}
    gossip::core::quorum::Output::BelowFloor { .. } => {}
    gossip::core::quorum::Output::Event { .. } => {}
} }
fn output_traits() where gossip::core::quorum::Output: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn outputs_push(it: &mut gossip::core::quorum::Outputs, output: gossip::core::quorum::Output, version: u64) { <gossip::core::quorum::Outputs>::push(it, output, version) }
fn outputs_pop(it: &mut gossip::core::quorum::Outputs, written: u64) -> std::option::Option<gossip::core::quorum::Output> { <gossip::core::quorum::Outputs>::pop(it, written) }
fn outputs_forget_unwritten(it: &mut gossip::core::quorum::Outputs, written: u64) { <gossip::core::quorum::Outputs>::forget_unwritten(it, written) }
fn outputs_len(it: &gossip::core::quorum::Outputs) -> usize { <gossip::core::quorum::Outputs>::len(it) }
fn outputs_is_empty(it: &gossip::core::quorum::Outputs) -> bool { <gossip::core::quorum::Outputs>::is_empty(it) }
fn outputs_adopted(it: &gossip::core::quorum::Outputs) -> usize { <gossip::core::quorum::Outputs>::adopted(it) }
fn outputs_dropped(it: &gossip::core::quorum::Outputs) -> u64 { <gossip::core::quorum::Outputs>::dropped(it) }
fn outputs_traits() where gossip::core::quorum::Outputs: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_hear_of_history<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, epoch: std::option::Option<gossip::Epoch>) { <gossip::core::quorum::Quorum<R>>::hear_of_history(it, epoch) }
fn quorum_handle_epoch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, from: gossip::core::quorum::Recipient, epoch: std::option::Option<gossip::Epoch>) { <gossip::core::quorum::Quorum<R>>::handle_epoch(it, from, epoch) }
fn quorum_newest_step<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> std::option::Option<gossip::wire::Message> { <gossip::core::quorum::Quorum<R>>::newest_step(it) }
fn quorum_spared_by_floor<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, floor: gossip::Incarnation) -> bool { <gossip::core::quorum::Quorum<R>>::spared_by_floor(it, floor) }
fn quorum_handle_pong<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, question: u32, id: &gossip::NodeId, incarnation: gossip::Incarnation) { <gossip::core::quorum::Quorum<R>>::handle_pong(it, now, question, id, incarnation) }
fn quorum_handle_uncallable<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, question: u32) { <gossip::core::quorum::Quorum<R>>::handle_uncallable(it, question) }
fn quorum_set_waiting<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, waits: bool) { <gossip::core::quorum::Quorum<R>>::set_waiting(it, waits) }
fn quorum_gist<R: gossip::core::quorum::Register + std::hash::Hash>(it: &gossip::core::quorum::Quorum<R>, into: &mut (impl std::hash::Hasher)) { <gossip::core::quorum::Quorum<R>>::gist(it, into) }
fn quorum_register<'it, R: gossip::core::quorum::Register + std::hash::Hash>(it: &'it gossip::core::quorum::Quorum<R>) -> &'it R { <gossip::core::quorum::Quorum<R>>::register(it) }
fn quorum_stored<'it, R: gossip::core::quorum::Register + std::hash::Hash>(it: &'it gossip::core::quorum::Quorum<R>) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::Quorum<R>>::stored(it) }
fn quorum_writing<'it, R: gossip::core::quorum::Register + std::hash::Hash>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Quorum<R>>::writing(it) }
fn quorum_acquire<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, lease: &gossip::LeaseName) -> bool { <gossip::core::quorum::Quorum<R>>::acquire(it, lease) }
fn quorum_release<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, lease: &gossip::LeaseName) -> bool { <gossip::core::quorum::Quorum<R>>::release(it, lease) }
fn quorum_leave<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, on_record: bool) { <gossip::core::quorum::Quorum<R>>::leave(it, on_record) }
fn quorum_change_voters<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, voters: gossip::core::quorum::Names) { <gossip::core::quorum::Quorum<R>>::change_voters(it, voters) }
fn quorum_set_vouch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Quorum<R>>::set_vouch(it, length) }
fn quorum_raise_level<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, level: gossip::wire::Minor) { <gossip::core::quorum::Quorum<R>>::raise_level(it, level) }
fn quorum_unseal<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::unseal(it) }
fn quorum_holds<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, lease: &gossip::LeaseName) -> std::option::Option<gossip::Epoch> { <gossip::core::quorum::Quorum<R>>::holds(it, lease) }
fn quorum_leases<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> impl std::iter::Iterator<Item = (&'it gossip::LeaseName, gossip::core::quorum::Wanted)> { <gossip::core::quorum::Quorum<R>>::leases(it) }
fn quorum_owes_nothing<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::owes_nothing(it) }
fn quorum_wants_vouchers<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::wants_vouchers(it) }
fn quorum_load<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::core::quorum::Load { <gossip::core::quorum::Quorum<R>>::load(it) }
fn quorum_new<R: gossip::core::quorum::Register>(now: gossip::Now, start: gossip::core::quorum::Start<R>) -> gossip::core::quorum::Quorum<R> { <gossip::core::quorum::Quorum<R>>::new(now, start) }
fn quorum_handle_message<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, witness: &(dyn gossip::core::quorum::Witness), sender: gossip::core::quorum::Recipient, envelope: &gossip::wire::Envelope) { <gossip::core::quorum::Quorum<R>>::handle_message(it, now, witness, sender, envelope) }
fn quorum_handle_timeout<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, witness: &(dyn gossip::core::quorum::Witness)) { <gossip::core::quorum::Quorum<R>>::handle_timeout(it, now, witness) }
fn quorum_handle_written<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, witness: &(dyn gossip::core::quorum::Witness), good: bool) { <gossip::core::quorum::Quorum<R>>::handle_written(it, now, witness, good) }
fn quorum_distrust_disk<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::distrust_disk(it) }
fn quorum_advance<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now) { <gossip::core::quorum::Quorum<R>>::advance(it, now) }
fn quorum_stalled<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) { <gossip::core::quorum::Quorum<R>>::stalled(it, length) }
fn quorum_poll_output<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) -> std::option::Option<gossip::core::quorum::Output> { <gossip::core::quorum::Quorum<R>>::poll_output(it) }
fn quorum_poll_write<'it, R: gossip::core::quorum::Register>(it: &'it mut gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Quorum<R>>::poll_write(it) }
fn quorum_poll_timeout<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> std::option::Option<std::time::Duration> { <gossip::core::quorum::Quorum<R>>::poll_timeout(it) }
fn quorum_view<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it std::sync::Arc<gossip::View>> { <gossip::core::quorum::Quorum<R>>::view(it) }
fn quorum_refused<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> u64 { <gossip::core::quorum::Quorum<R>>::refused(it) }
fn quorum_is_broken<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::is_broken(it) }
fn quorum_storage<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::StorageState { <gossip::core::quorum::Quorum<R>>::storage(it) }
fn quorum_envelope<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, message: gossip::wire::Message) -> gossip::wire::Envelope { <gossip::core::quorum::Quorum<R>>::envelope(it, message) }
fn quorum_set_renewing<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, renews: bool) { <gossip::core::quorum::Quorum<R>>::set_renewing(it, renews) }
fn quorum_hear_of_own_end<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::hear_of_own_end(it) }
fn quorum_has_seen_floor<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, whom: &gossip::Identity, shown: std::option::Option<gossip::Epoch>) -> bool { <gossip::core::quorum::Quorum<R>>::has_seen_floor(it, whom, shown) }
fn quorum_outlives_floor<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, floor: gossip::Incarnation) -> bool { <gossip::core::quorum::Quorum<R>>::outlives_floor(it, floor) }
fn quorum_standing<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::Standing { <gossip::core::quorum::Quorum<R>>::standing(it) }
fn quorum_lease_until<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::core::quorum::Moment { <gossip::core::quorum::Quorum<R>>::lease_until(it) }
fn quorum_handle_voucher<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, voter: gossip::StorageId, electorate: gossip::Epoch, length: gossip::core::quorum::VouchFor, sent: gossip::core::quorum::Moment) { <gossip::core::quorum::Quorum<R>>::handle_voucher(it, voter, electorate, length, sent) }
fn quorum_vouch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, whom: &gossip::Identity, receipt: gossip::core::quorum::Moment) -> std::option::Option<(gossip::Epoch, gossip::core::quorum::VouchFor)> { <gossip::core::quorum::Quorum<R>>::vouch(it, whom, receipt) }
fn quorum_vouch_for_self<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, sent: gossip::core::quorum::Moment) { <gossip::core::quorum::Quorum<R>>::vouch_for_self(it, sent) }
fn quorum_traits<R: std::clone::Clone>() { fn has<R: std::clone::Clone>() where gossip::core::quorum::Quorum<R>: std::clone::Clone {} has::<R>(); }
fn quorum_traits_2<R: std::fmt::Debug>() { fn has<R: std::fmt::Debug>() where gossip::core::quorum::Quorum<R>: std::fmt::Debug {} has::<R>(); }
fn quorum_traits_3<R>() where R: std::marker::Send { fn has<R>() where R: std::marker::Send, gossip::core::quorum::Quorum<R>: std::marker::Send {} has::<R>(); }
fn quorum_traits_4<R>() where R: std::marker::Sync { fn has<R>() where R: std::marker::Sync, gossip::core::quorum::Quorum<R>: std::marker::Sync {} has::<R>(); }
fn quorum_traits_5<R>() where R: std::marker::Unpin { fn has<R>() where R: std::marker::Unpin, gossip::core::quorum::Quorum<R>: std::marker::Unpin {} has::<R>(); }

fn recipient_build_voter() { let _ = |field_0: gossip::StorageId| -> gossip::core::quorum::Recipient { gossip::core::quorum::Recipient::Voter(field_0) }; }
fn recipient_build_sender() { let _ = |field_0: std::net::SocketAddr, field_1: gossip::wire::Tag| -> gossip::core::quorum::Recipient { gossip::core::quorum::Recipient::Sender(field_0, field_1) }; }
fn recipient_build_member() { let _ = |field_0: gossip::wire::Key| -> gossip::core::quorum::Recipient { gossip::core::quorum::Recipient::Member(field_0) }; }
fn recipient_match(it: &gossip::core::quorum::Recipient) { match it {
    gossip::core::quorum::Recipient::Voter { .. } => {}
    gossip::core::quorum::Recipient::Sender { .. } => {}
    gossip::core::quorum::Recipient::Member { .. } => {}
} }
fn recipient_traits() where gossip::core::quorum::Recipient: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::register::Register as _;
fn register_rebase<This: gossip::core::quorum::Register>(it: &mut This, now: std::time::Duration) { <This as gossip::core::quorum::Register>::rebase(it, now) }
fn register_propose<This: gossip::core::quorum::Register>(it: &mut This, desk: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::propose(it, desk, delta) }
fn register_handle_message<This: gossip::core::quorum::Register>(it: &mut This, desk: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_message(it, desk, from, message) }
fn register_handle_timeout<This: gossip::core::quorum::Register>(it: &mut This, desk: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_timeout(it, desk) }
fn register_poll_timeout<This: gossip::core::quorum::Register>(it: &This) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Register>::poll_timeout(it) }
fn register_is_busy<This: gossip::core::quorum::Register>(it: &This, now: std::time::Duration) -> bool { <This as gossip::core::quorum::Register>::is_busy(it, now) }
fn register_dyn(it: &dyn gossip::core::quorum::Register) {  }
struct OwnRegister<This>(This);
impl<This> gossip::core::quorum::Register for OwnRegister<This> where Self: std::fmt::Debug {
    fn rebase(self: &mut Self, now: std::time::Duration) { loop {} }
    fn propose(self: &mut Self, desk: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_message(self: &mut Self, desk: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_timeout(self: &mut Self, desk: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn poll_timeout(self: &Self) -> std::option::Option<std::time::Duration> { loop {} }
    fn is_busy(self: &Self, now: std::time::Duration) -> bool { loop {} }
}

const _: usize = gossip::core::quorum::SUSPENDED_MAX;

fn settings_build() { let _ = |founders: std::vec::Vec<gossip::NodeId>, vouch_for: gossip::core::quorum::VouchFor, rho: f64, margin: std::time::Duration, interval: std::time::Duration, ballot_timeout: std::time::Duration, answer_max: std::time::Duration, deaf_after: std::time::Duration| -> gossip::core::quorum::Settings { gossip::core::quorum::Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } }; }
fn settings_check_vouch(it: &gossip::core::quorum::Settings, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Settings>::check_vouch(it, length) }
fn settings_check_lease(it: &gossip::core::quorum::Settings, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Settings>::check_lease(it, length) }
fn settings_traits() where gossip::core::quorum::Settings: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sighting_build() { let _ = |opinion: gossip::Opinion, heard: std::time::Duration, outlived: bool, deaf: bool, isolated: bool| -> gossip::core::quorum::Sighting { gossip::core::quorum::Sighting { opinion, heard, outlived, deaf, isolated } }; }
fn sighting_traits() where gossip::core::quorum::Sighting: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn start_build<R>() { let _ = |identity: gossip::Identity, settings: gossip::core::quorum::Settings, found: gossip::core::quorum::Durable, register: R, rng_seed: u64| -> gossip::core::quorum::Start<R> { gossip::core::quorum::Start { identity, settings, found, register, rng_seed } }; }
fn start_traits<R: std::fmt::Debug>() { fn has<R: std::fmt::Debug>() where gossip::core::quorum::Start<R>: std::fmt::Debug {} has::<R>(); }
fn start_traits_2<R>() where R: std::marker::Send { fn has<R>() where R: std::marker::Send, gossip::core::quorum::Start<R>: std::marker::Send {} has::<R>(); }
fn start_traits_3<R>() where R: std::marker::Sync { fn has<R>() where R: std::marker::Sync, gossip::core::quorum::Start<R>: std::marker::Sync {} has::<R>(); }
fn start_traits_4<R>() where R: std::marker::Unpin { fn has<R>() where R: std::marker::Unpin, gossip::core::quorum::Start<R>: std::marker::Unpin {} has::<R>(); }

fn subject_build() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::core::quorum::Subject { gossip::core::quorum::Subject { id, incarnation } }; }
fn subject_traits() where gossip::core::quorum::Subject: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn subject_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Subject: serde::de::Deserialize<'de> {} has(); }

fn subjects_alias(it: gossip::core::quorum::Subjects) -> gossip::core::quorum::Table<gossip::NodeId, gossip::Incarnation, 8> { it }

fn suspension_build() { let _ = |incarnation: gossip::Incarnation, since: gossip::Epoch| -> gossip::core::quorum::Suspension { gossip::core::quorum::Suspension { incarnation, since } }; }
fn suspension_traits() where gossip::core::quorum::Suspension: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspension_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Suspension: serde::de::Deserialize<'de> {} has(); }

fn table_len<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>) -> usize { <gossip::core::quorum::Table<K, V, MAX>>::len(it) }
fn table_is_empty<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::is_empty(it) }
fn table_is_full<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::is_full(it) }
fn table_get<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::core::quorum::Table<K, V, MAX>, key: &K) -> std::option::Option<&'it V> { <gossip::core::quorum::Table<K, V, MAX>>::get(it, key) }
fn table_contains<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>, key: &K) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::contains(it, key) }
fn table_insert<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::core::quorum::Table<K, V, MAX>, key: K, value: V) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::insert(it, key, value) }
fn table_remove<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::core::quorum::Table<K, V, MAX>, key: &K) -> std::option::Option<V> { <gossip::core::quorum::Table<K, V, MAX>>::remove(it, key) }
fn table_retain<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::core::quorum::Table<K, V, MAX>, wanted: impl std::ops::FnMut(&K, &V) -> bool) { <gossip::core::quorum::Table<K, V, MAX>>::retain(it, wanted) }
fn table_iter<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::core::quorum::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = (&'it K, &'it V)> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::core::quorum::Table<K, V, MAX>>::iter(it) }
fn table_keys<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::core::quorum::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = &'it K> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::core::quorum::Table<K, V, MAX>>::keys(it) }
fn table_traits<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de> { fn has<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de>, gossip::core::quorum::Table<K, V, MAX>: serde::de::Deserialize<'de> {} has::<K, V, MAX>(); }
fn table_traits_2<K, V, const MAX: usize>() { fn has<K, V, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::default::Default {} has::<K, V, MAX>(); }
fn table_traits_3<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send { fn has<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send, gossip::core::quorum::Table<K, V, MAX>: std::marker::Send {} has::<K, V, MAX>(); }
fn table_traits_4<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync { fn has<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync, gossip::core::quorum::Table<K, V, MAX>: std::marker::Sync {} has::<K, V, MAX>(); }
fn table_traits_5<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin { fn has<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin, gossip::core::quorum::Table<K, V, MAX>: std::marker::Unpin {} has::<K, V, MAX>(); }
fn table_traits_6<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() { fn has<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: serde::ser::Serialize {} has::<K, V, MAX>(); }
fn table_traits_7<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() { fn has<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::clone::Clone {} has::<K, V, MAX>(); }
fn table_traits_8<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() { fn has<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::Eq {} has::<K, V, MAX>(); }
fn table_traits_9<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() { fn has<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::Ord {} has::<K, V, MAX>(); }
fn table_traits_10<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() { fn has<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::PartialEq {} has::<K, V, MAX>(); }
fn table_traits_11<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() { fn has<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::PartialOrd {} has::<K, V, MAX>(); }
fn table_traits_12<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() { fn has<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::fmt::Debug {} has::<K, V, MAX>(); }
fn table_traits_13<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() { fn has<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::hash::Hash {} has::<K, V, MAX>(); }

const _: usize = gossip::core::quorum::VOTERS_MAX;

fn voters_alias(it: gossip::core::quorum::Voters) -> gossip::core::quorum::Table<gossip::StorageId, gossip::NodeId, { gossip::core::quorum::VOTERS_MAX }> { it }

fn vouch_for_min() -> std::time::Duration { const { <gossip::core::quorum::VouchFor>::MIN } }
fn vouch_for_max() -> std::time::Duration { const { <gossip::core::quorum::VouchFor>::MAX } }
fn vouch_for_clamped(length: std::time::Duration) -> gossip::core::quorum::VouchFor { <gossip::core::quorum::VouchFor>::clamped(length) }
fn vouch_for_get(it: gossip::core::quorum::VouchFor) -> std::time::Duration { <gossip::core::quorum::VouchFor>::get(it) }
fn vouch_for_traits() where gossip::core::quorum::VouchFor: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn vouch_for_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::VouchFor: serde::de::Deserialize<'de> {} has(); }
fn vouch_for_traits_3() where u32: std::convert::From<gossip::core::quorum::VouchFor> {}

fn vouched_adopt(it: &mut gossip::core::quorum::Vouched, view: &gossip::View) { <gossip::core::quorum::Vouched>::adopt(it, view) }
fn vouched_count(it: &mut gossip::core::quorum::Vouched, voter: gossip::StorageId, electorate: gossip::Epoch, sent: gossip::core::quorum::Moment, lease: std::time::Duration) { <gossip::core::quorum::Vouched>::count(it, voter, electorate, sent, lease) }
fn vouched_until(it: &gossip::core::quorum::Vouched) -> gossip::core::quorum::Moment { <gossip::core::quorum::Vouched>::until(it) }
fn vouched_traits() where gossip::core::quorum::Vouched: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn vouching_new(start: gossip::core::quorum::Moment, longest: std::option::Option<std::time::Duration>) -> gossip::core::quorum::Vouching { <gossip::core::quorum::Vouching>::new(start, longest) }
fn vouching_vouch(it: &mut gossip::core::quorum::Vouching, view: &gossip::View, own: &gossip::StorageId, whom: &gossip::Identity, receipt: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Vouching>::vouch(it, view, own, whom, receipt) }
fn vouching_until(it: &gossip::core::quorum::Vouching, subject: &gossip::core::quorum::Subject) -> gossip::core::quorum::Moment { <gossip::core::quorum::Vouching>::until(it, subject) }
fn vouching_last(it: &gossip::core::quorum::Vouching) -> gossip::core::quorum::Moment { <gossip::core::quorum::Vouching>::last(it) }
fn vouching_forget(it: &mut gossip::core::quorum::Vouching, now: gossip::core::quorum::Moment) { <gossip::core::quorum::Vouching>::forget(it, now) }
fn vouching_traits() where gossip::core::quorum::Vouching: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn wanted_build_grant() { let _ = |request: u64| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Grant { request } }; }
fn wanted_build_held() { let _ = |token: gossip::Epoch| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Held { token } }; }
fn wanted_build_return() { let _ = |token: gossip::Epoch, again: bool| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Return { token, again } }; }
fn wanted_match(it: &gossip::core::quorum::Wanted) { match it {
    gossip::core::quorum::Wanted::Grant { .. } => {}
    gossip::core::quorum::Wanted::Held { .. } => {}
    gossip::core::quorum::Wanted::Return { .. } => {}
} }
fn wanted_traits() where gossip::core::quorum::Wanted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn wish_build_acquire() { let _ = |lease: gossip::LeaseName| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Acquire { lease } }; }
fn wish_build_release() { let _ = |lease: gossip::LeaseName, token: gossip::Epoch| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Release { lease, token } }; }
fn wish_build_leave() { let _ = || -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Leave }; }
fn wish_build_change() { let _ = |voters: gossip::core::quorum::Names, since: gossip::Epoch| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Change { voters, since } }; }
fn wish_build_set_vouch() { let _ = |length: gossip::core::quorum::VouchFor| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::SetVouch { length } }; }
fn wish_build_unseal() { let _ = |since: gossip::Epoch| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Unseal { since } }; }
fn wish_match(it: &gossip::core::quorum::Wish) { match it {
    gossip::core::quorum::Wish::Acquire { .. } => {}
    gossip::core::quorum::Wish::Release { .. } => {}
    gossip::core::quorum::Wish::Leave { .. } => {}
    gossip::core::quorum::Wish::Change { .. } => {}
    gossip::core::quorum::Wish::SetVouch { .. } => {}
    gossip::core::quorum::Wish::Unseal { .. } => {}
} }
fn wish_traits() where gossip::core::quorum::Wish: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn wish_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Wish: serde::de::Deserialize<'de> {} has(); }

fn witness_sight<This: gossip::core::quorum::Witness>(it: &This, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Sighting> { <This as gossip::core::quorum::Witness>::sight(it, subject) }
fn witness_suspects<This: gossip::core::quorum::Witness>(it: &This) -> std::vec::Vec<gossip::core::quorum::Subject> { <This as gossip::core::quorum::Witness>::suspects(it) }
fn witness_trusts<This: gossip::core::quorum::Witness>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { <This as gossip::core::quorum::Witness>::trusts(it, voter, name) }
fn witness_heard_since<This: gossip::core::quorum::Witness>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Witness>::heard_since(it, voter, name) }
fn witness_identity<This: gossip::core::quorum::Witness>(it: &This, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { <This as gossip::core::quorum::Witness>::identity(it, name) }
fn witness_absent_since<This: gossip::core::quorum::Witness>(it: &This, _subject: &gossip::core::quorum::Subject) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Witness>::absent_since(it, _subject) }
fn witness_observers<This: gossip::core::quorum::Witness>(it: &This, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { <This as gossip::core::quorum::Witness>::observers(it, subject) }
fn witness_dyn(it: &dyn gossip::core::quorum::Witness) {  }
struct OwnWitness<This>(This);
impl<This> gossip::core::quorum::Witness for OwnWitness<This> {
    fn sight(self: &Self, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Sighting> { loop {} }
    fn suspects(self: &Self) -> std::vec::Vec<gossip::core::quorum::Subject> { loop {} }
    fn trusts(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { loop {} }
    fn heard_since(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { loop {} }
    fn identity(self: &Self, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { loop {} }
    fn observers(self: &Self, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { loop {} }
}

fn call_lease_of(voucher: gossip::core::quorum::VouchFor, rho: f64, margin: std::time::Duration) -> std::time::Duration { gossip::core::quorum::lease_of(voucher, rho, margin) }

fn call_majority(voters: &gossip::core::quorum::Voters, says: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { gossip::core::quorum::majority(voters, says) }
}

mod gossip__core__register {
fn ballots_build() { let _ = |promised: std::option::Option<gossip::wire::Ballot>, accepted: std::option::Option<(gossip::wire::Ballot, gossip::core::quorum::Delta)>| -> gossip::core::register::Ballots { gossip::core::register::Ballots { promised, accepted } }; }
fn ballots_prepare(it: &mut gossip::core::register::Ballots, ballot: gossip::wire::Ballot) -> gossip::wire::RegisterMessage { <gossip::core::register::Ballots>::prepare(it, ballot) }
fn ballots_accept(it: &mut gossip::core::register::Ballots, ballot: gossip::wire::Ballot, delta: &gossip::core::quorum::Delta) -> gossip::wire::RegisterMessage { <gossip::core::register::Ballots>::accept(it, ballot, delta) }
fn ballots_traits() where gossip::core::register::Ballots: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ballots_traits_2<'de>() { fn has<'de>() where gossip::core::register::Ballots: serde::de::Deserialize<'de> {} has(); }

fn paxos_new(timeout: std::time::Duration) -> gossip::core::register::Paxos { <gossip::core::register::Paxos>::new(timeout) }
fn paxos_traits() where gossip::core::register::Paxos: gossip::core::quorum::Register + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__faults {
fn direction_build_in() { let _ = || -> gossip::faults::Direction { gossip::faults::Direction::In }; }
fn direction_build_out() { let _ = || -> gossip::faults::Direction { gossip::faults::Direction::Out }; }
fn direction_match(it: &gossip::faults::Direction) { match it {
    gossip::faults::Direction::In { .. } => {}
    gossip::faults::Direction::Out { .. } => {}
} }
fn direction_traits() where gossip::faults::Direction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn fault_build() { let _ = |loss: f64, burst: f64, duplicate: f64, delay: std::time::Duration, jitter: std::time::Duration, overtake: u32| -> gossip::faults::Fault { gossip::faults::Fault { loss, burst, duplicate, delay, jitter, overtake } }; }
fn fault_cut() -> gossip::faults::Fault { const { <gossip::faults::Fault>::CUT } }
fn fault_traits() where gossip::faults::Fault: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn faulty_link_new<T: std::clone::Clone + std::convert::AsRef<[u8]>>(fault: &gossip::faults::Fault, seed: u64) -> gossip::faults::FaultyLink<T> { <gossip::faults::FaultyLink<T>>::new(fault, seed) }
fn faulty_link_put<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &mut gossip::faults::FaultyLink<T>, now: std::time::Instant, datagram: T) { <gossip::faults::FaultyLink<T>>::put(it, now, datagram) }
fn faulty_link_poll<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &mut gossip::faults::FaultyLink<T>, now: std::time::Instant) -> std::option::Option<T> { <gossip::faults::FaultyLink<T>>::poll(it, now) }
fn faulty_link_due<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &gossip::faults::FaultyLink<T>) -> std::option::Option<std::time::Instant> { <gossip::faults::FaultyLink<T>>::due(it) }
fn faulty_link_under_way<T: std::clone::Clone + std::convert::AsRef<[u8]>>(it: &gossip::faults::FaultyLink<T>) -> usize { <gossip::faults::FaultyLink<T>>::under_way(it) }
fn faulty_link_traits<T>() { fn has<T>() where gossip::faults::FaultyLink<T>: std::fmt::Debug {} has::<T>(); }
fn faulty_link_traits_2<T>() where T: std::marker::Send { fn has<T>() where T: std::marker::Send, gossip::faults::FaultyLink<T>: std::marker::Send {} has::<T>(); }
fn faulty_link_traits_3<T>() where T: std::marker::Sync { fn has<T>() where T: std::marker::Sync, gossip::faults::FaultyLink<T>: std::marker::Sync {} has::<T>(); }
fn faulty_link_traits_4<T>() where T: std::marker::Unpin { fn has<T>() where T: std::marker::Unpin, gossip::faults::FaultyLink<T>: std::marker::Unpin {} has::<T>(); }

fn link_faults_new(seed: u64) -> gossip::faults::LinkFaults { <gossip::faults::LinkFaults>::new(seed) }
fn link_faults_set(it: &gossip::faults::LinkFaults, direction: gossip::faults::Direction, peer: std::option::Option<std::net::SocketAddr>, fault: gossip::faults::Fault) { <gossip::faults::LinkFaults>::set(it, direction, peer, fault) }
fn link_faults_heal_peer(it: &gossip::faults::LinkFaults, peer: std::net::SocketAddr) { <gossip::faults::LinkFaults>::heal_peer(it, peer) }
fn link_faults_set_clock(it: &gossip::faults::LinkFaults, ahead: i64) { <gossip::faults::LinkFaults>::set_clock(it, ahead) }
fn link_faults_heal(it: &gossip::faults::LinkFaults) { <gossip::faults::LinkFaults>::heal(it) }
fn link_faults_traits() where gossip::faults::LinkFaults: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__metrics {
fn kind_build_counter() { let _ = || -> gossip::metrics::Kind { gossip::metrics::Kind::Counter }; }
fn kind_build_gauge() { let _ = || -> gossip::metrics::Kind { gossip::metrics::Kind::Gauge }; }
fn kind_match(it: &gossip::metrics::Kind) { match it {
    gossip::metrics::Kind::Counter { .. } => {}
    gossip::metrics::Kind::Gauge { .. } => {}
} }
fn kind_traits() where gossip::metrics::Kind: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn metric_fields(it: &gossip::metrics::Metric) { let _: &&'static str = &it.name; let _: &&'static str = &it.help; let _: &gossip::metrics::Kind = &it.kind; let _: &std::vec::Vec<(&'static str, std::string::String)> = &it.labels; let _: &f64 = &it.value; }
fn metric_traits() where gossip::metrics::Metric: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn metrics_iter<'it>(it: &'it gossip::metrics::Metrics) -> std::slice::Iter<'it, gossip::metrics::Metric> { <gossip::metrics::Metrics>::iter(it) }
fn metrics_traits<'a>() { fn has<'a>() where &'a gossip::metrics::Metrics: std::iter::IntoIterator<Item = &'a gossip::metrics::Metric, IntoIter = std::slice::Iter<'a, gossip::metrics::Metric>> {} has(); }
fn metrics_traits_2() where gossip::metrics::Metrics: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::iter::IntoIterator<Item = gossip::metrics::Metric, IntoIter = std::vec::IntoIter<gossip::metrics::Metric>> + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__report {
fn counters_fields(it: &gossip::report::Counters) { let _: &u64 = &it.conflicts; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.members_refused; let _: &u64 = &it.news_dropped; let _: &u64 = &it.paused_us; let _: &u64 = &it.pauses; let _: &u64 = &it.probes; let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.rejected; let _: &u64 = &it.sends_dropped; let _: &u64 = &it.senseless; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.strangers; let _: &u64 = &it.syncs; let _: &u64 = &it.suspicions; let _: &u64 = &it.evictions; let _: &u64 = &it.leases_lost; }
fn counters_traits() where for<'any> gossip::report::Counters: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::Counters> + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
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
fn denial_reason_traits() where gossip::report::DenialReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Denial> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn denial_reason_traits_2<'de>() { fn has<'de>() where gossip::report::DenialReason: serde::de::Deserialize<'de> {} has(); }

fn grant_fields(it: &gossip::report::Grant) { let _: &gossip::LeaseName = &it.name; let _: &gossip::NodeId = &it.owner; let _: &gossip::Incarnation = &it.incarnation; let _: &gossip::Epoch = &it.token; }
fn grant_traits() where gossip::report::Grant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn grant_traits_2<'de>() { fn has<'de>() where gossip::report::Grant: serde::de::Deserialize<'de> {} has(); }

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
fn lease_state_traits() where gossip::report::LeaseState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::LeaseState> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_state_traits_2<'de>() { fn has<'de>() where gossip::report::LeaseState: serde::de::Deserialize<'de> {} has(); }

fn life_fields(it: &gossip::report::Life) { let _: &gossip::NodeId = &it.node; let _: &gossip::Incarnation = &it.incarnation; let _: &gossip::Epoch = &it.epoch; }
fn life_traits() where gossip::report::Life: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn life_traits_2<'de>() { fn has<'de>() where gossip::report::Life: serde::de::Deserialize<'de> {} has(); }

fn line_fields(it: &gossip::report::Line) { let _: &f64 = &it.t; let _: &gossip::report::Report = &it.report; }
fn line_new(since_start: std::time::Duration, report: gossip::report::Report) -> gossip::report::Line { <gossip::report::Line>::new(since_start, report) }
fn line_traits() where gossip::report::Line: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn line_traits_2<'de>() { fn has<'de>() where gossip::report::Line: serde::de::Deserialize<'de> {} has(); }

fn member_fields(it: &gossip::report::Member) { let _: &gossip::NodeId = &it.node; let _: &gossip::Incarnation = &it.incarnation; let _: &std::net::SocketAddr = &it.addr; let _: &gossip::report::Status = &it.status; let _: &std::option::Option<gossip::report::Opinion> = &it.opinion; let _: &usize = &it.accusers; let _: &gossip::report::Verdict = &it.verdict; let _: &std::collections::BTreeMap<std::string::String, std::string::String> = &it.metadata; }
fn member_traits() where for<'any> gossip::report::Member: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::Member> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_traits_2<'de>() { fn has<'de>() where gossip::report::Member: serde::de::Deserialize<'de> {} has(); }

fn member_clock_fields(it: &gossip::report::MemberClock) { let _: &gossip::NodeId = &it.node; let _: &[f64; 2] = &it.ahead; let _: &std::option::Option<[f64; 2]> = &it.off; let _: &f64 = &it.age; }
fn member_clock_traits() where for<'any> gossip::report::MemberClock: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::MemberClock> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn member_clock_traits_2<'de>() { fn has<'de>() where gossip::report::MemberClock: serde::de::Deserialize<'de> {} has(); }

fn metadata_change_fields(it: &gossip::report::MetadataChange) { let _: &std::string::String = &it.key; let _: &std::option::Option<std::string::String> = &it.before; let _: &std::option::Option<std::string::String> = &it.after; }
fn metadata_change_traits() where for<'any> gossip::report::MetadataChange: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<&'any gossip::MetadataChange> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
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
fn refusal_reason_traits() where gossip::report::RefusalReason: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Refusal> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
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
    gossip::report::Report::Unobserved { node: field_node, incarnation: field_incarnation, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; }
    gossip::report::Report::Suspected { node: field_node, incarnation: field_incarnation, phi: field_phi, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &f64 = field_phi; }
    gossip::report::Report::Trusted { node: field_node, incarnation: field_incarnation, phi: field_phi, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &f64 = field_phi; }
    gossip::report::Report::Unsure { node: field_node, incarnation: field_incarnation, phi: field_phi, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &f64 = field_phi; }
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
    gossip::report::Report::Verdict { node: field_node, incarnation: field_incarnation, verdict: field_verdict, epoch: field_epoch, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::Incarnation = field_incarnation; let _: &gossip::report::Verdict = field_verdict; let _: &std::option::Option<gossip::Epoch> = field_epoch; }
    gossip::report::Report::View { .. } => {}
    gossip::report::Report::Standing { node: field_node, standing: field_standing, epoch: field_epoch, storage: field_storage, .. } => { let _: &gossip::NodeId = field_node; let _: &gossip::report::Standing = field_standing; let _: &std::option::Option<gossip::Epoch> = field_epoch; let _: &std::option::Option<gossip::report::Storage> = field_storage; }
    gossip::report::Report::Lease { name: field_name, token: field_token, state: field_state, remaining: field_remaining, reason: field_reason, .. } => { let _: &gossip::LeaseName = field_name; let _: &std::option::Option<gossip::Epoch> = field_token; let _: &gossip::report::LeaseState = field_state; let _: &std::option::Option<f64> = field_remaining; let _: &std::option::Option<gossip::report::DenialReason> = field_reason; }
    gossip::report::Report::FoundersMissing { names: field_names, message: field_message, .. } => { let _: &std::vec::Vec<gossip::NodeId> = field_names; let _: &std::string::String = field_message; }
    gossip::report::Report::Votes { voters: field_voters, may_fail: field_may_fail, lost: field_lost, message: field_message, .. } => { let _: &std::vec::Vec<gossip::report::Voter> = field_voters; let _: &std::option::Option<usize> = field_may_fail; let _: &bool = field_lost; let _: &std::string::String = field_message; }
    gossip::report::Report::HistoryAbandoned { .. } => {}
    gossip::report::Report::HistoryAwaited { message: field_message, .. } => { let _: &std::string::String = field_message; }
    gossip::report::Report::Outdated { node: field_node, reads: field_reads, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &u8 = field_reads; let _: &std::string::String = field_message; }
    gossip::report::Report::Level { level: field_level, next: field_next, behind: field_behind, .. } => { let _: &u8 = field_level; let _: &std::option::Option<u8> = field_next; let _: &std::vec::Vec<gossip::NodeId> = field_behind; }
    gossip::report::Report::VotersAwaited { names: field_names, message: field_message, .. } => { let _: &std::vec::Vec<gossip::NodeId> = field_names; let _: &std::string::String = field_message; }
    gossip::report::Report::FoundersDiffer { by: field_by, theirs: field_theirs, ours: field_ours, their_lease: field_their_lease, our_lease: field_our_lease, message: field_message, .. } => { let _: &std::string::String = field_by; let _: &std::vec::Vec<gossip::NodeId> = field_theirs; let _: &std::vec::Vec<gossip::NodeId> = field_ours; let _: &std::option::Option<f64> = field_their_lease; let _: &f64 = field_our_lease; let _: &std::string::String = field_message; }
    gossip::report::Report::LeaseLengthUnfit { length: field_length, message: field_message, .. } => { let _: &f64 = field_length; let _: &std::string::String = field_message; }
    gossip::report::Report::ClockOff { node: field_node, ahead: field_ahead, message: field_message, .. } => { let _: &gossip::NodeId = field_node; let _: &[f64; 2] = field_ahead; let _: &std::string::String = field_message; }
    gossip::report::Report::ClockGood { node: field_node, .. } => { let _: &gossip::NodeId = field_node; }
    gossip::report::Report::ClockStepped { node: field_node, by: field_by, .. } => { let _: &gossip::NodeId = field_node; let _: &f64 = field_by; }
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
fn report_stopped(own: &gossip::NodeId, reason: &gossip::StopReason) -> gossip::report::Report { <gossip::report::Report>::stopped(own, reason) }
fn report_members(members: &[gossip::Member]) -> gossip::report::Report { <gossip::report::Report>::members(members) }
fn report_suspicions(matrix: &[gossip::HeldOpinion]) -> gossip::report::Report { <gossip::report::Report>::suspicions(matrix) }
fn report_keys(in_use: &gossip::KeysInUse) -> gossip::report::Report { <gossip::report::Report>::keys(in_use) }
fn report_clocks(clock: &gossip::Clock, members: &[gossip::MemberClock]) -> gossip::report::Report { <gossip::report::Report>::clocks(clock, members) }
fn report_counters(counters: &gossip::Counters) -> gossip::report::Report { <gossip::report::Report>::counters(counters) }
fn report_view(view: &gossip::View) -> gossip::report::Report { <gossip::report::Report>::view(view) }
fn report_level(level: &gossip::ViewLevel) -> gossip::report::Report { <gossip::report::Report>::level(level) }
fn report_votes(votes: &gossip::Votes) -> gossip::report::Report { <gossip::report::Report>::votes(votes) }
fn report_standing(own: &gossip::NodeId, standing: gossip::Standing, epoch: std::option::Option<gossip::Epoch>, storage: gossip::StorageState) -> gossip::report::Report { <gossip::report::Report>::standing(own, standing, epoch, storage) }
fn report_fault(fault: impl std::convert::Into<std::string::String>) -> gossip::report::Report { <gossip::report::Report>::fault(fault) }
fn report_help(commands: &[&str]) -> gossip::report::Report { <gossip::report::Report>::help(commands) }
fn report_error(message: impl std::convert::Into<std::string::String>) -> gossip::report::Report { <gossip::report::Report>::error(message) }
fn report_traits() where gossip::report::Report: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn report_traits_2<'de>() { fn has<'de>() where gossip::report::Report: serde::de::Deserialize<'de> {} has(); }

fn standing_build_unvoted() { let _ = || -> gossip::report::Standing { gossip::report::Standing::Unvoted }; }
fn standing_build_in_quorum() { let _ = || -> gossip::report::Standing { gossip::report::Standing::InQuorum }; }
fn standing_build_isolated() { let _ = || -> gossip::report::Standing { gossip::report::Standing::Isolated }; }
fn standing_build_evicted() { let _ = || -> gossip::report::Standing { gossip::report::Standing::Evicted }; }
fn standing_build_other() { let _ = || -> gossip::report::Standing { gossip::report::Standing::Other }; }
fn standing_match(it: &gossip::report::Standing) { match it {
    gossip::report::Standing::Unvoted { .. } => {}
    gossip::report::Standing::InQuorum { .. } => {}
    gossip::report::Standing::Isolated { .. } => {}
    gossip::report::Standing::Evicted { .. } => {}
    gossip::report::Standing::Other { .. } => {}
    _ => {}
} }
fn standing_traits() where gossip::report::Standing: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Standing> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn standing_traits_2<'de>() { fn has<'de>() where gossip::report::Standing: serde::de::Deserialize<'de> {} has(); }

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
fn storage_traits() where gossip::report::Storage: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::StorageState> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn storage_traits_2<'de>() { fn has<'de>() where gossip::report::Storage: serde::de::Deserialize<'de> {} has(); }

fn suspicion_fields(it: &gossip::report::Suspicion) { let _: &gossip::NodeId = &it.observer; let _: &gossip::NodeId = &it.node; let _: &gossip::report::Opinion = &it.opinion; let _: &f64 = &it.phi; }
fn suspicion_traits() where for<'any> gossip::report::Suspicion: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::HeldOpinion> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspicion_traits_2<'de>() { fn has<'de>() where gossip::report::Suspicion: serde::de::Deserialize<'de> {} has(); }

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

fn view_fields(it: &gossip::report::View) { let _: &gossip::Epoch = &it.epoch; let _: &gossip::GenesisId = &it.genesis; let _: &std::vec::Vec<gossip::NodeId> = &it.voters; let _: &std::option::Option<std::vec::Vec<gossip::NodeId>> = &it.next; let _: &f64 = &it.lease; let _: &u8 = &it.level; let _: &std::vec::Vec<gossip::report::Life> = &it.suspended; let _: &std::vec::Vec<gossip::report::Life> = &it.dead; let _: &std::vec::Vec<gossip::report::Life> = &it.left; let _: &std::vec::Vec<gossip::report::Grant> = &it.leases; }
fn view_traits() where for<'any> gossip::report::View: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::convert::From<&'any gossip::View> + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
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
fn voter_condition_traits() where gossip::report::VoterCondition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::VoterCondition> + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voter_condition_traits_2<'de>() { fn has<'de>() where gossip::report::VoterCondition: serde::de::Deserialize<'de> {} has(); }
}

mod gossip__seal {
fn entry_build_plain() { let _ = || -> gossip::seal::Entry { gossip::seal::Entry::Plain }; }
fn entry_build_key() { let _ = |field_0: [u8; 4]| -> gossip::seal::Entry { gossip::seal::Entry::Key(field_0) }; }
fn entry_match(it: &gossip::seal::Entry) { match it {
    gossip::seal::Entry::Plain { .. } => {}
    gossip::seal::Entry::Key { .. } => {}
} }
fn entry_traits() where gossip::seal::Entry: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_max() -> usize { const { <gossip::seal::Keys>::MAX } }
fn keys_entries(it: &gossip::seal::Keys) -> impl std::iter::DoubleEndedIterator<Item = gossip::seal::Entry> { <gossip::seal::Keys>::entries(it) }
fn keys_is_closed(it: &gossip::seal::Keys) -> bool { <gossip::seal::Keys>::is_closed(it) }
fn keys_parse(text: &[u8], cluster: &str) -> std::result::Result<gossip::seal::Keys, gossip::seal::KeysError> { <gossip::seal::Keys>::parse(text, cluster) }
fn keys_traits() where gossip::seal::Keys: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_error_build_empty() { let _ = || -> gossip::seal::KeysError { gossip::seal::KeysError::Empty }; }
fn keys_error_build_encoding() { let _ = |wide: bool| -> gossip::seal::KeysError { gossip::seal::KeysError::Encoding { wide } }; }
fn keys_error_build_word() { let _ = |line: usize, found: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Word { line, found } }; }
fn keys_error_build_words() { let _ = |line: usize, found: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Words { line, found } }; }
fn keys_error_build_length() { let _ = |line: usize, found: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Length { line, found } }; }
fn keys_error_build_base64() { let _ = |line: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Base64 { line } }; }
fn keys_error_build_twice() { let _ = |line: usize, first: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Twice { line, first } }; }
fn keys_error_build_tag() { let _ = |line: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Tag { line } }; }
fn keys_error_build_many() { let _ = |line: usize| -> gossip::seal::KeysError { gossip::seal::KeysError::Many { line } }; }
fn keys_error_build_cluster() { let _ = |field_0: gossip::IdError| -> gossip::seal::KeysError { gossip::seal::KeysError::Cluster(field_0) }; }
fn keys_error_match(it: &gossip::seal::KeysError) { match it {
    gossip::seal::KeysError::Empty { .. } => {}
    gossip::seal::KeysError::Encoding { .. } => {}
    gossip::seal::KeysError::Word { .. } => {}
    gossip::seal::KeysError::Words { .. } => {}
    gossip::seal::KeysError::Length { .. } => {}
    gossip::seal::KeysError::Base64 { .. } => {}
    gossip::seal::KeysError::Twice { .. } => {}
    gossip::seal::KeysError::Tag { .. } => {}
    gossip::seal::KeysError::Many { .. } => {}
    gossip::seal::KeysError::Cluster { .. } => {}
    _ => {}
} }
fn keys_error_traits() where gossip::seal::KeysError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sealer_new(config: &gossip::Config, keys: gossip::seal::Keys, identity: &gossip::Identity) -> gossip::seal::Sealer { <gossip::seal::Sealer>::new(config, keys, identity) }
fn sealer_begin(it: &mut gossip::seal::Sealer, identity: &gossip::Identity) { <gossip::seal::Sealer>::begin(it, identity) }
fn sealer_keys<'it>(it: &'it gossip::seal::Sealer) -> &'it gossip::seal::Keys { <gossip::seal::Sealer>::keys(it) }
fn sealer_set_keys(it: &mut gossip::seal::Sealer, keys: gossip::seal::Keys) { <gossip::seal::Sealer>::set_keys(it, keys) }
fn sealer_heard(it: &gossip::seal::Sealer) -> impl std::iter::Iterator<Item = (gossip::wire::Life, gossip::seal::Entry)> { <gossip::seal::Sealer>::heard(it) }
fn sealer_entry_of(datagram: &[u8]) -> std::option::Option<gossip::seal::Entry> { <gossip::seal::Sealer>::entry_of(datagram) }
fn sealer_open(it: &mut gossip::seal::Sealer, datagram: &mut [u8]) -> std::result::Result<usize, gossip::wire::Reject> { <gossip::seal::Sealer>::open(it, datagram) }
fn sealer_seal(it: &mut gossip::seal::Sealer, plain: &[u8], send: impl std::ops::FnMut(&[u8])) { <gossip::seal::Sealer>::seal(it, plain, send) }
fn sealer_answered(it: &mut gossip::seal::Sealer) { <gossip::seal::Sealer>::answered(it) }
fn sealer_traits() where gossip::seal::Sealer: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
}

mod gossip__wire {
fn ack_build() { let _ = |seq: gossip::wire::Count, held: u32| -> gossip::wire::Ack { gossip::wire::Ack { seq, held } }; }
fn ack_traits() where gossip::wire::Ack: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ack_traits_2<'de>() { fn has<'de>() where gossip::wire::Ack: serde::de::Deserialize<'de> {} has(); }

fn age_at_least(age: std::option::Option<std::time::Duration>, interval: std::time::Duration) -> gossip::wire::Age { <gossip::wire::Age>::at_least(age, interval) }
fn age_get(it: gossip::wire::Age, interval: std::time::Duration) -> std::option::Option<std::time::Duration> { <gossip::wire::Age>::get(it, interval) }
fn age_traits() where gossip::wire::Age: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn age_traits_2<'de>() { fn has<'de>() where gossip::wire::Age: serde::de::Deserialize<'de> {} has(); }

use gossip::core::register::Ballot as _;
fn ballot_build() { let _ = |round: gossip::wire::Round, proposer: gossip::StorageId, incarnation: gossip::Incarnation| -> gossip::wire::Ballot { gossip::wire::Ballot { round, proposer, incarnation } }; }
fn ballot_traits() where gossip::wire::Ballot: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ballot_traits_2<'de>() { fn has<'de>() where gossip::wire::Ballot: serde::de::Deserialize<'de> {} has(); }

fn bucket_of(index: usize) -> gossip::wire::Bucket { <gossip::wire::Bucket>::of(index) }
fn bucket_index(it: gossip::wire::Bucket) -> usize { <gossip::wire::Bucket>::index(it) }
fn bucket_traits() where gossip::wire::Bucket: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<u8, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bucket_traits_2<'de>() { fn has<'de>() where gossip::wire::Bucket: serde::de::Deserialize<'de> {} has(); }
fn bucket_traits_3() where u8: std::convert::From<gossip::wire::Bucket> {}

fn bytes_len_max() -> usize { const { <gossip::wire::Bytes>::LEN_MAX } }
fn bytes_of(bytes: &[u8]) -> gossip::wire::Bytes { <gossip::wire::Bytes>::of(bytes) }
fn bytes_get<'it>(it: &'it gossip::wire::Bytes) -> &'it [u8] { <gossip::wire::Bytes>::get(it) }
fn bytes_traits() where gossip::wire::Bytes: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn bytes_traits_2<'de>() { fn has<'de>() where gossip::wire::Bytes: serde::de::Deserialize<'de> {} has(); }

fn contact_build() { let _ = |electorate: gossip::Epoch, ages: [gossip::wire::Age; 9]| -> gossip::wire::Contact { gossip::wire::Contact { electorate, ages } }; }
fn contact_traits() where gossip::wire::Contact: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn contact_traits_2<'de>() { fn has<'de>() where gossip::wire::Contact: serde::de::Deserialize<'de> {} has(); }

fn count_clamped(value: u64) -> gossip::wire::Count { <gossip::wire::Count>::clamped(value) }
fn count_get(it: gossip::wire::Count) -> u64 { <gossip::wire::Count>::get(it) }
fn count_traits() where gossip::wire::Count: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn count_traits_2<'de>() { fn has<'de>() where gossip::wire::Count: serde::de::Deserialize<'de> {} has(); }
fn count_traits_3() where u64: std::convert::From<gossip::wire::Count> {}

fn doubt_build() { let _ = |target: gossip::wire::Key, incarnation: gossip::Incarnation, opinion: gossip::Opinion, level: gossip::wire::Level| -> gossip::wire::Doubt { gossip::wire::Doubt { target, incarnation, opinion, level } }; }
fn doubt_traits() where gossip::wire::Doubt: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn doubt_traits_2<'de>() { fn has<'de>() where gossip::wire::Doubt: serde::de::Deserialize<'de> {} has(); }

fn doubts_count_max() -> usize { const { <gossip::wire::Doubts>::COUNT_MAX } }
fn doubts_sorted(doubts: std::vec::Vec<gossip::wire::Doubt>) -> gossip::wire::Doubts { <gossip::wire::Doubts>::sorted(doubts) }
fn doubts_iter<'it>(it: &'it gossip::wire::Doubts) -> std::slice::Iter<'it, gossip::wire::Doubt> { <gossip::wire::Doubts>::iter(it) }
fn doubts_traits() where gossip::wire::Doubts: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn doubts_traits_2<'de>() { fn has<'de>() where gossip::wire::Doubts: serde::de::Deserialize<'de> {} has(); }

fn encoder_new<'a>(config: &'a gossip::Config, buf: &'a mut [u8; 1200], from: gossip::wire::Life, to: gossip::wire::Tag, head: &gossip::wire::Head) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::new(config, buf, from, to, head) }
fn encoder_within<'a>(it: gossip::wire::Encoder<'a>, len: usize) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::within(it, len) }
fn encoder_to_reader<'a>(it: gossip::wire::Encoder<'a>, reads: gossip::wire::Minor) -> gossip::wire::Encoder<'a> { <gossip::wire::Encoder<'a>>::to_reader(it, reads) }
fn encoder_push<'a>(it: &mut gossip::wire::Encoder<'a>, item: &gossip::wire::Item) -> bool { <gossip::wire::Encoder<'a>>::push(it, item) }
fn encoder_room<'a>(it: &gossip::wire::Encoder<'a>) -> usize { <gossip::wire::Encoder<'a>>::room(it) }
fn encoder_finish<'a>(it: gossip::wire::Encoder<'a>) -> usize { <gossip::wire::Encoder<'a>>::finish(it) }
fn encoder_traits<'a>() { fn has<'a>() where gossip::wire::Encoder<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }

use gossip::core::quorum::Envelope as _;
fn envelope_build() { let _ = |genesis: gossip::GenesisId, from: gossip::StorageId, message: gossip::wire::Message| -> gossip::wire::Envelope { gossip::wire::Envelope { genesis, from, message } }; }
fn envelope_traits() where gossip::wire::Envelope: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn envelope_traits_2<'de>() { fn has<'de>() where gossip::wire::Envelope: serde::de::Deserialize<'de> {} has(); }

fn frame_build() { let _ = |from: gossip::wire::Life, to: gossip::wire::Tag, reads: gossip::wire::Minor, head: gossip::wire::Head| -> gossip::wire::Frame { gossip::wire::Frame { from, to, reads, head } }; }
fn frame_traits() where gossip::wire::Frame: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn head_build_heartbeat() { let _ = |field_0: gossip::wire::Heartbeat| -> gossip::wire::Head { gossip::wire::Head::Heartbeat(field_0) }; }
fn head_build_hello() { let _ = |reply: bool| -> gossip::wire::Head { gossip::wire::Head::Hello { reply } }; }
fn head_build_welcome() { let _ = |observed: std::net::SocketAddr| -> gossip::wire::Head { gossip::wire::Head::Welcome { observed } }; }
fn head_build_refused() { let _ = |field_0: gossip::Refusal| -> gossip::wire::Head { gossip::wire::Head::Refused(field_0) }; }
fn head_build_who() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Who }; }
fn head_build_probe() { let _ = |nonce: gossip::wire::Tag, target: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Probe { nonce, target } }; }
fn head_build_ping() { let _ = |nonce: gossip::wire::Tag, origin: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Ping { nonce, origin } }; }
fn head_build_pong() { let _ = |nonce: gossip::wire::Tag, origin: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Pong { nonce, origin } }; }
fn head_build_alive() { let _ = |nonce: gossip::wire::Tag, life: gossip::wire::Life| -> gossip::wire::Head { gossip::wire::Head::Alive { nonce, life } }; }
fn head_build_summary() { let _ = |bucket: std::option::Option<gossip::wire::Bucket>, sums: gossip::wire::Sums| -> gossip::wire::Head { gossip::wire::Head::Summary { bucket, sums } }; }
fn head_build_versions() { let _ = |first: gossip::wire::Key, last: gossip::wire::Key| -> gossip::wire::Head { gossip::wire::Head::Versions { first, last } }; }
fn head_build_want() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Want }; }
fn head_build_delta() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Delta }; }
fn head_build_leave() { let _ = || -> gossip::wire::Head { gossip::wire::Head::Leave }; }
fn head_build_leave_ack() { let _ = |version: gossip::Version| -> gossip::wire::Head { gossip::wire::Head::LeaveAck { version } }; }
fn head_build_quorum() { let _ = |field_0: std::boxed::Box<gossip::wire::Envelope>| -> gossip::wire::Head { gossip::wire::Head::Quorum(field_0) }; }
fn head_match(it: &gossip::wire::Head) { match it {
    gossip::wire::Head::Heartbeat { .. } => {}
    gossip::wire::Head::Hello { .. } => {}
    gossip::wire::Head::Welcome { .. } => {}
    gossip::wire::Head::Refused { .. } => {}
    gossip::wire::Head::Who { .. } => {}
    gossip::wire::Head::Probe { .. } => {}
    gossip::wire::Head::Ping { .. } => {}
    gossip::wire::Head::Pong { .. } => {}
    gossip::wire::Head::Alive { .. } => {}
    gossip::wire::Head::Summary { .. } => {}
    gossip::wire::Head::Versions { .. } => {}
    gossip::wire::Head::Want { .. } => {}
    gossip::wire::Head::Delta { .. } => {}
    gossip::wire::Head::Leave { .. } => {}
    gossip::wire::Head::LeaveAck { .. } => {}
    gossip::wire::Head::Quorum { .. } => {}
} }
fn head_traits() where gossip::wire::Head: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn head_traits_2<'de>() { fn has<'de>() where gossip::wire::Head: serde::de::Deserialize<'de> {} has(); }

fn heartbeat_build() { let _ = |seq: gossip::wire::Count, sent: gossip::wire::Micros, interval: gossip::wire::HeartbeatInterval, ack: std::option::Option<gossip::wire::Ack>, ack_lag: u16, standing: gossip::Standing, epoch: std::option::Option<gossip::Epoch>, returning: bool, voucher: std::option::Option<gossip::wire::Voucher>, survey: std::option::Option<gossip::wire::Survey>| -> gossip::wire::Heartbeat { gossip::wire::Heartbeat { seq, sent, interval, ack, ack_lag, standing, epoch, returning, voucher, survey } }; }
fn heartbeat_traits() where gossip::wire::Heartbeat: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn heartbeat_traits_2<'de>() { fn has<'de>() where gossip::wire::Heartbeat: serde::de::Deserialize<'de> {} has(); }

fn heartbeat_interval_clamped(interval: std::time::Duration) -> gossip::wire::HeartbeatInterval { <gossip::wire::HeartbeatInterval>::clamped(interval) }
fn heartbeat_interval_get(it: gossip::wire::HeartbeatInterval) -> std::time::Duration { <gossip::wire::HeartbeatInterval>::get(it) }
fn heartbeat_interval_traits() where gossip::wire::HeartbeatInterval: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::TryFrom<u16, Error = &'static str> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn heartbeat_interval_traits_2<'de>() { fn has<'de>() where gossip::wire::HeartbeatInterval: serde::de::Deserialize<'de> {} has(); }
fn heartbeat_interval_traits_3() where u16: std::convert::From<gossip::wire::HeartbeatInterval> {}

fn hint_topic_len_max() -> usize { const { <gossip::wire::Hint>::TOPIC_LEN_MAX } }
fn hint_len_max() -> usize { const { <gossip::wire::Hint>::LEN_MAX } }
fn hint_new(life: gossip::wire::Life, number: u32, topic: &str, body: &[u8]) -> std::result::Result<gossip::wire::Hint, gossip::TellError> { <gossip::wire::Hint>::new(life, number, topic, body) }
fn hint_life(it: &gossip::wire::Hint) -> gossip::wire::Life { <gossip::wire::Hint>::life(it) }
fn hint_number(it: &gossip::wire::Hint) -> u32 { <gossip::wire::Hint>::number(it) }
fn hint_topic<'it>(it: &'it gossip::wire::Hint) -> &'it str { <gossip::wire::Hint>::topic(it) }
fn hint_body<'it>(it: &'it gossip::wire::Hint) -> &'it [u8] { <gossip::wire::Hint>::body(it) }
fn hint_traits() where gossip::wire::Hint: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn history_build() { let _ = |genesis: std::option::Option<gossip::GenesisId>, unknown: bool| -> gossip::wire::History { gossip::wire::History { genesis, unknown } }; }
fn history_traits() where gossip::wire::History: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn item_build_record() { let _ = |field_0: std::sync::Arc<gossip::Record>| -> gossip::wire::Item { gossip::wire::Item::Record(field_0) }; }
fn item_build_opinions() { let _ = |field_0: std::sync::Arc<gossip::wire::Opinions>| -> gossip::wire::Item { gossip::wire::Item::Opinions(field_0) }; }
fn item_build_stamp() { let _ = |field_0: gossip::wire::Stamp| -> gossip::wire::Item { gossip::wire::Item::Stamp(field_0) }; }
fn item_build_want() { let _ = |field_0: gossip::wire::Key| -> gossip::wire::Item { gossip::wire::Item::Want(field_0) }; }
fn item_build_padding() { let _ = |field_0: gossip::wire::Padding| -> gossip::wire::Item { gossip::wire::Item::Padding(field_0) }; }
fn item_build_more() { let _ = |field_0: gossip::wire::More| -> gossip::wire::Item { gossip::wire::Item::More(field_0) }; }
fn item_match(it: &gossip::wire::Item) { match it {
    gossip::wire::Item::Record { .. } => {}
    gossip::wire::Item::Opinions { .. } => {}
    gossip::wire::Item::Stamp { .. } => {}
    gossip::wire::Item::Want { .. } => {}
    gossip::wire::Item::Padding { .. } => {}
    gossip::wire::Item::More { .. } => {}
} }
fn item_traits() where gossip::wire::Item: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn item_traits_2<'de>() { fn has<'de>() where gossip::wire::Item: serde::de::Deserialize<'de> {} has(); }

fn key_build() { let _ = |field_0: u64| -> gossip::wire::Key { gossip::wire::Key(field_0) }; }
fn key_traits() where gossip::wire::Key: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn key_traits_2<'de>() { fn has<'de>() where gossip::wire::Key: serde::de::Deserialize<'de> {} has(); }

fn level_of(phi: f64) -> gossip::wire::Level { <gossip::wire::Level>::of(phi) }
fn level_phi(it: gossip::wire::Level) -> f64 { <gossip::wire::Level>::phi(it) }
fn level_traits() where gossip::wire::Level: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn level_traits_2<'de>() { fn has<'de>() where gossip::wire::Level: serde::de::Deserialize<'de> {} has(); }

fn life_build() { let _ = |field_0: u64| -> gossip::wire::Life { gossip::wire::Life(field_0) }; }
fn life_tag(it: gossip::wire::Life) -> gossip::wire::Tag { <gossip::wire::Life>::tag(it) }
fn life_traits() where gossip::wire::Life: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn life_traits_2<'de>() { fn has<'de>() where gossip::wire::Life: serde::de::Deserialize<'de> {} has(); }

use gossip::core::quorum::Message as _;
fn message_build_founding() { let _ = |founders: gossip::core::quorum::Founders, complete: bool| -> gossip::wire::Message { gossip::wire::Message::Founding { founders, complete } }; }
fn message_build_misfounded() { let _ = |names: gossip::core::quorum::Names| -> gossip::wire::Message { gossip::wire::Message::Misfounded { names } }; }
fn message_build_register() { let _ = |base: gossip::Epoch, hash: u64, message: gossip::wire::RegisterMessage| -> gossip::wire::Message { gossip::wire::Message::Register { base, hash, message } }; }
fn message_build_ask() { let _ = |question: u32, subject: gossip::core::quorum::Subject| -> gossip::wire::Message { gossip::wire::Message::Ask { question, subject } }; }
fn message_build_answer() { let _ = |question: u32, subject: gossip::core::quorum::Subject, opinion: gossip::Opinion| -> gossip::wire::Message { gossip::wire::Message::Answer { question, subject, opinion } }; }
fn message_build_certificate() { let _ = |subject: gossip::core::quorum::Subject, since: gossip::Epoch| -> gossip::wire::Message { gossip::wire::Message::Certificate { subject, since } }; }
fn message_build_inquire() { let _ = |question: u32, subject: gossip::core::quorum::Subject| -> gossip::wire::Message { gossip::wire::Message::Inquire { question, subject } }; }
fn message_build_testimony() { let _ = |question: u32, opinion: gossip::Opinion, silent_ms: u32| -> gossip::wire::Message { gossip::wire::Message::Testimony { question, opinion, silent_ms } }; }
fn message_build_sealed() { let _ = |epoch: gossip::Epoch, certified: std::option::Option<gossip::Epoch>| -> gossip::wire::Message { gossip::wire::Message::Sealed { epoch, certified } }; }
fn message_build_enlist() { let _ = || -> gossip::wire::Message { gossip::wire::Message::Enlist }; }
fn message_build_enlisted() { let _ = |name: gossip::NodeId| -> gossip::wire::Message { gossip::wire::Message::Enlisted { name } }; }
fn message_build_fetch() { let _ = |after: std::option::Option<gossip::Epoch>, snapshot: std::option::Option<(gossip::Epoch, u32)>| -> gossip::wire::Message { gossip::wire::Message::Fetch { after, snapshot } }; }
fn message_build_decided() { let _ = |epoch: gossip::Epoch, before: u64, delta: gossip::core::quorum::Delta| -> gossip::wire::Message { gossip::wire::Message::Decided { epoch, before, delta } }; }
fn message_build_snapshot() { let _ = |epoch: gossip::Epoch, hash: u64, len: u32, at: u32, part: gossip::wire::Bytes| -> gossip::wire::Message { gossip::wire::Message::Snapshot { epoch, hash, len, at, part } }; }
fn message_build_request() { let _ = |owner: gossip::Identity, number: u64, wish: gossip::core::quorum::Wish| -> gossip::wire::Message { gossip::wire::Message::Request { owner, number, wish } }; }
fn message_build_denied() { let _ = |number: u64, reason: gossip::Denial| -> gossip::wire::Message { gossip::wire::Message::Denied { number, reason } }; }
fn message_match(it: &gossip::wire::Message) { match it {
    gossip::wire::Message::Founding { .. } => {}
    gossip::wire::Message::Misfounded { .. } => {}
    gossip::wire::Message::Register { .. } => {}
    gossip::wire::Message::Ask { .. } => {}
    gossip::wire::Message::Answer { .. } => {}
    gossip::wire::Message::Certificate { .. } => {}
    gossip::wire::Message::Inquire { .. } => {}
    gossip::wire::Message::Testimony { .. } => {}
    gossip::wire::Message::Sealed { .. } => {}
    gossip::wire::Message::Enlist { .. } => {}
    gossip::wire::Message::Enlisted { .. } => {}
    gossip::wire::Message::Fetch { .. } => {}
    gossip::wire::Message::Decided { .. } => {}
    gossip::wire::Message::Snapshot { .. } => {}
    gossip::wire::Message::Request { .. } => {}
    gossip::wire::Message::Denied { .. } => {}
} }
fn message_traits() where gossip::wire::Message: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn message_traits_2<'de>() { fn has<'de>() where gossip::wire::Message: serde::de::Deserialize<'de> {} has(); }

fn micros_of(time: std::time::Duration) -> gossip::wire::Micros { <gossip::wire::Micros>::of(time) }
fn micros_get(it: gossip::wire::Micros) -> std::time::Duration { <gossip::wire::Micros>::get(it) }
fn micros_traits() where gossip::wire::Micros: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn micros_traits_2<'de>() { fn has<'de>() where gossip::wire::Micros: serde::de::Deserialize<'de> {} has(); }

fn minor_first() -> gossip::wire::Minor { const { <gossip::wire::Minor>::FIRST } }
fn minor_more() -> gossip::wire::Minor { const { <gossip::wire::Minor>::MORE } }
fn minor_ours() -> gossip::wire::Minor { const { <gossip::wire::Minor>::OURS } }
fn minor_level() -> gossip::wire::Minor { const { <gossip::wire::Minor>::LEVEL } }
const fn minor_get(it: gossip::wire::Minor) -> u8 { <gossip::wire::Minor>::get(it) }
const fn minor_new(number: u8) -> std::option::Option<gossip::wire::Minor> { <gossip::wire::Minor>::new(number) }
fn minor_announce(random: [u8; 11]) -> gossip::BootId { <gossip::wire::Minor>::announce(random) }
fn minor_announced(boot: gossip::BootId) -> gossip::wire::Minor { <gossip::wire::Minor>::announced(boot) }
fn minor_traits() where gossip::wire::Minor: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn more_build_history() { let _ = |field_0: gossip::wire::History| -> gossip::wire::More { gossip::wire::More::History(field_0) }; }
fn more_build_hint() { let _ = |field_0: gossip::wire::Hint| -> gossip::wire::More { gossip::wire::More::Hint(field_0) }; }
fn more_build_time() { let _ = |field_0: gossip::wire::Time| -> gossip::wire::More { gossip::wire::More::Time(field_0) }; }
fn more_build_pace() { let _ = |field_0: gossip::wire::Pace| -> gossip::wire::More { gossip::wire::More::Pace(field_0) }; }
fn more_build_unknown() { let _ = |kind: u16, len: u16| -> gossip::wire::More { gossip::wire::More::Unknown { kind, len } }; }
fn more_match(it: &gossip::wire::More) { match it {
    gossip::wire::More::History { .. } => {}
    gossip::wire::More::Hint { .. } => {}
    gossip::wire::More::Time { .. } => {}
    gossip::wire::More::Pace { .. } => {}
    gossip::wire::More::Unknown { .. } => {}
    _ => {}
} }
fn more_traits() where gossip::wire::More: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn more_traits_2<'de>() { fn has<'de>() where gossip::wire::More: serde::de::Deserialize<'de> {} has(); }

fn opinions_build() { let _ = |observer: gossip::wire::Key, incarnation: gossip::Incarnation, version: gossip::Version, doubts: gossip::wire::Doubts| -> gossip::wire::Opinions { gossip::wire::Opinions { observer, incarnation, version, doubts } }; }
fn opinions_stamp(it: &gossip::wire::Opinions) -> (gossip::Incarnation, gossip::Version) { <gossip::wire::Opinions>::stamp(it) }
fn opinions_of<'it>(it: &'it gossip::wire::Opinions, target: gossip::wire::Key) -> std::option::Option<&'it gossip::wire::Doubt> { <gossip::wire::Opinions>::of(it, target) }
fn opinions_traits() where gossip::wire::Opinions: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn opinions_traits_2<'de>() { fn has<'de>() where gossip::wire::Opinions: serde::de::Deserialize<'de> {} has(); }

fn pace_skips_max() -> u8 { const { <gossip::wire::Pace>::SKIPS_MAX } }
fn pace_new(skips: u8, spares: u8) -> gossip::wire::Pace { <gossip::wire::Pace>::new(skips, spares) }
fn pace_skips(it: gossip::wire::Pace) -> u8 { <gossip::wire::Pace>::skips(it) }
fn pace_spares(it: gossip::wire::Pace) -> u8 { <gossip::wire::Pace>::spares(it) }
fn pace_traits() where gossip::wire::Pace: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn padding_of(len: usize) -> gossip::wire::Padding { <gossip::wire::Padding>::of(len) }
fn padding_traits() where gossip::wire::Padding: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn padding_traits_2<'de>() { fn has<'de>() where gossip::wire::Padding: serde::de::Deserialize<'de> {} has(); }

use gossip::core::register::RegisterMessage as _;
fn register_message_build_prepare() { let _ = |ballot: gossip::wire::Ballot| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Prepare { ballot } }; }
fn register_message_build_promise() { let _ = |ballot: gossip::wire::Ballot, accepted: std::option::Option<(gossip::wire::Ballot, gossip::core::quorum::Delta)>| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Promise { ballot, accepted } }; }
fn register_message_build_accept() { let _ = |ballot: gossip::wire::Ballot, delta: gossip::core::quorum::Delta| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Accept { ballot, delta } }; }
fn register_message_build_accepted() { let _ = |ballot: gossip::wire::Ballot| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Accepted { ballot } }; }
fn register_message_build_beaten() { let _ = |ballot: gossip::wire::Ballot, promised: gossip::wire::Ballot| -> gossip::wire::RegisterMessage { gossip::wire::RegisterMessage::Beaten { ballot, promised } }; }
fn register_message_match(it: &gossip::wire::RegisterMessage) { match it {
    gossip::wire::RegisterMessage::Prepare { .. } => {}
    gossip::wire::RegisterMessage::Promise { .. } => {}
    gossip::wire::RegisterMessage::Accept { .. } => {}
    gossip::wire::RegisterMessage::Accepted { .. } => {}
    gossip::wire::RegisterMessage::Beaten { .. } => {}
} }
fn register_message_traits() where gossip::wire::RegisterMessage: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn register_message_traits_2<'de>() { fn has<'de>() where gossip::wire::RegisterMessage: serde::de::Deserialize<'de> {} has(); }

fn reject_build_size() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Size }; }
fn reject_build_magic() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Magic }; }
fn reject_build_version() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Version }; }
fn reject_build_newer() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Newer }; }
fn reject_build_flags() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Flags }; }
fn reject_build_cluster() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Cluster }; }
fn reject_build_checksum() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Checksum }; }
fn reject_build_malformed() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Malformed }; }
fn reject_build_range() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Range }; }
fn reject_build_misplaced() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Misplaced }; }
fn reject_build_key() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Key }; }
fn reject_build_replay() { let _ = || -> gossip::wire::Reject { gossip::wire::Reject::Replay }; }
fn reject_match(it: &gossip::wire::Reject) { match it {
    gossip::wire::Reject::Size { .. } => {}
    gossip::wire::Reject::Magic { .. } => {}
    gossip::wire::Reject::Version { .. } => {}
    gossip::wire::Reject::Newer { .. } => {}
    gossip::wire::Reject::Flags { .. } => {}
    gossip::wire::Reject::Cluster { .. } => {}
    gossip::wire::Reject::Checksum { .. } => {}
    gossip::wire::Reject::Malformed { .. } => {}
    gossip::wire::Reject::Range { .. } => {}
    gossip::wire::Reject::Misplaced { .. } => {}
    gossip::wire::Reject::Key { .. } => {}
    gossip::wire::Reject::Replay { .. } => {}
    _ => {}
} }
fn reject_all() -> [gossip::wire::Reject; 10] { const { <gossip::wire::Reject>::ALL } }
fn reject_traits() where gossip::wire::Reject: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::register::Round as _;
fn round_next(it: gossip::wire::Round) -> std::option::Option<gossip::wire::Round> { <gossip::wire::Round>::next(it) }
fn round_is_absurd_after(it: gossip::wire::Round, known: gossip::wire::Round) -> bool { <gossip::wire::Round>::is_absurd_after(it, known) }
fn round_towards(it: gossip::wire::Round, heard: gossip::wire::Round) -> gossip::wire::Round { <gossip::wire::Round>::towards(it, heard) }
fn round_traits() where gossip::wire::Round: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn round_traits_2<'de>() { fn has<'de>() where gossip::wire::Round: serde::de::Deserialize<'de> {} has(); }
fn round_traits_3() where u64: std::convert::From<gossip::wire::Round> {}

fn stamp_build() { let _ = |key: gossip::wire::Key, record: (gossip::Incarnation, gossip::Version), opinions: std::option::Option<(gossip::Incarnation, gossip::Version)>| -> gossip::wire::Stamp { gossip::wire::Stamp { key, record, opinions } }; }
fn stamp_traits() where gossip::wire::Stamp: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn stamp_traits_2<'de>() { fn has<'de>() where gossip::wire::Stamp: serde::de::Deserialize<'de> {} has(); }

fn sums_from_fn(digest: impl std::ops::FnMut(usize) -> u32) -> gossip::wire::Sums { <gossip::wire::Sums>::from_fn(digest) }
fn sums_iter(it: &gossip::wire::Sums) -> impl std::iter::Iterator<Item = u32> { <gossip::wire::Sums>::iter(it) }
fn sums_traits() where gossip::wire::Sums: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn sums_traits_2<'de>() { fn has<'de>() where gossip::wire::Sums: serde::de::Deserialize<'de> {} has(); }

fn survey_build() { let _ = |digest: gossip::wire::Tag, wall: std::option::Option<u64>, contact: std::option::Option<gossip::wire::Contact>| -> gossip::wire::Survey { gossip::wire::Survey { digest, wall, contact } }; }
fn survey_traits() where gossip::wire::Survey: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn survey_traits_2<'de>() { fn has<'de>() where gossip::wire::Survey: serde::de::Deserialize<'de> {} has(); }

fn tag_build() { let _ = |field_0: u32| -> gossip::wire::Tag { gossip::wire::Tag(field_0) }; }
fn tag_traits() where gossip::wire::Tag: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn tag_traits_2<'de>() { fn has<'de>() where gossip::wire::Tag: serde::de::Deserialize<'de> {} has(); }

fn time_build() { let _ = |earliest: i64, width: u32, age: gossip::wire::Age| -> gossip::wire::Time { gossip::wire::Time { earliest, width, age } }; }
fn time_traits() where gossip::wire::Time: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn unpack_error_build() { let _ = || -> gossip::wire::UnpackError { gossip::wire::UnpackError }; }
fn unpack_error_traits() where gossip::wire::UnpackError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voucher_build() { let _ = |bond: gossip::wire::Key, electorate: gossip::Epoch, length: gossip::core::quorum::VouchFor| -> gossip::wire::Voucher { gossip::wire::Voucher { bond, electorate, length } }; }
fn voucher_traits() where gossip::wire::Voucher: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voucher_traits_2<'de>() { fn has<'de>() where gossip::wire::Voucher: serde::de::Deserialize<'de> {} has(); }

fn call_decode(config: &gossip::Config, bytes: &[u8], items: &mut std::vec::Vec<gossip::wire::Item>) -> std::result::Result<gossip::wire::Frame, gossip::wire::Reject> { gossip::wire::decode(config, bytes, items) }

fn call_looks_like_heartbeat(bytes: &[u8]) -> bool { gossip::wire::looks_like_heartbeat(bytes) }

fn call_pack(value: &(impl serde::ser::Serialize)) -> std::vec::Vec<u8> { gossip::wire::pack(value) }

fn call_reseal(config: &gossip::Config, bytes: &mut [u8]) { gossip::wire::reseal(config, bytes) }

fn call_unpack<'a, T: serde::de::Deserialize<'a>>(bytes: &'a [u8]) -> std::result::Result<T, gossip::wire::UnpackError> { gossip::wire::unpack::<T>(bytes) }
}

mod phi_detector {
fn accrual_detector_heartbeat<This: phi_detector::AccrualDetector>(it: &mut This, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <This as phi_detector::AccrualDetector>::heartbeat(it, seq, now) }
fn accrual_detector_phi<This: phi_detector::AccrualDetector>(it: &This, now: std::time::Duration) -> f64 { <This as phi_detector::AccrualDetector>::phi(it, now) }
fn accrual_detector_deadline<This: phi_detector::AccrualDetector>(it: &This, threshold: f64) -> std::time::Duration { <This as phi_detector::AccrualDetector>::deadline(it, threshold) }
fn accrual_detector_dyn(it: &dyn phi_detector::AccrualDetector) {  }
struct OwnAccrualDetector<This>(This);
impl<This> phi_detector::AccrualDetector for OwnAccrualDetector<This> {
    fn heartbeat(self: &mut Self, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { loop {} }
    fn phi(self: &Self, now: std::time::Duration) -> f64 { loop {} }
    fn deadline(self: &Self, threshold: f64) -> std::time::Duration { loop {} }
}

fn arrival_build_fresh() { let _ = || -> phi_detector::Arrival { phi_detector::Arrival::Fresh }; }
fn arrival_build_stale() { let _ = || -> phi_detector::Arrival { phi_detector::Arrival::Stale }; }
fn arrival_match(it: &phi_detector::Arrival) { match it {
    phi_detector::Arrival::Fresh { .. } => {}
    phi_detector::Arrival::Stale { .. } => {}
} }
fn arrival_traits() where phi_detector::Arrival: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn asking_detector_new(config: phi_detector::Config, first_answer: std::time::Duration) -> std::result::Result<phi_detector::AskingDetector, phi_detector::ConfigError> { <phi_detector::AskingDetector>::new(config, first_answer) }
fn asking_detector_with_prior(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::AskingDetector, phi_detector::ConfigError> { <phi_detector::AskingDetector>::with_prior(config, first_answer, heartbeats, answers) }
fn asking_detector_restore(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::AskingDetector, phi_detector::ConfigError> { <phi_detector::AskingDetector>::restore(config, first_answer, heartbeats, answers) }
fn asking_detector_heartbeat(it: &mut phi_detector::AskingDetector, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::AskingDetector>::heartbeat(it, seq, now) }
fn asking_detector_heartbeat_sent(it: &mut phi_detector::AskingDetector, seq: u64, sent: std::time::Duration, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::AskingDetector>::heartbeat_sent(it, seq, sent, now) }
fn asking_detector_asked(it: &mut phi_detector::AskingDetector, now: std::time::Duration) { <phi_detector::AskingDetector>::asked(it, now) }
fn asking_detector_asked_on_suspicion(it: &mut phi_detector::AskingDetector, now: std::time::Duration, level: f64) { <phi_detector::AskingDetector>::asked_on_suspicion(it, now, level) }
fn asking_detector_answered(it: &mut phi_detector::AskingDetector, now: std::time::Duration) { <phi_detector::AskingDetector>::answered(it, now) }
fn asking_detector_phi(it: &phi_detector::AskingDetector, now: std::time::Duration) -> f64 { <phi_detector::AskingDetector>::phi(it, now) }
fn asking_detector_deadline(it: &phi_detector::AskingDetector, threshold: f64) -> std::time::Duration { <phi_detector::AskingDetector>::deadline(it, threshold) }
fn asking_detector_stalled(it: &mut phi_detector::AskingDetector, length: std::time::Duration) { <phi_detector::AskingDetector>::stalled(it, length) }
const fn asking_detector_calibration(it: &phi_detector::AskingDetector) -> phi_detector::Calibration { <phi_detector::AskingDetector>::calibration(it) }
const fn asking_detector_heartbeats<'it>(it: &'it phi_detector::AskingDetector) -> &'it phi_detector::PhiDetector { <phi_detector::AskingDetector>::heartbeats(it) }
fn asking_detector_learnt_answers(it: &phi_detector::AskingDetector) -> phi_detector::LearntAnswers { <phi_detector::AskingDetector>::learnt_answers(it) }
fn asking_detector_traits() where phi_detector::AskingDetector: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn calibration_levels() -> usize { const { <phi_detector::Calibration>::LEVELS } }
const fn calibration_heartbeats(it: &phi_detector::Calibration) -> u64 { <phi_detector::Calibration>::heartbeats(it) }
const fn calibration_exceeded(it: &phi_detector::Calibration, level: usize) -> std::option::Option<u32> { <phi_detector::Calibration>::exceeded(it, level) }
fn calibration_expected(it: &phi_detector::Calibration, level: usize) -> f64 { <phi_detector::Calibration>::expected(it, level) }
fn calibration_traits() where phi_detector::Calibration: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const fn config_new(interval: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::new(interval) }
const fn config_learning() -> phi_detector::Config { <phi_detector::Config>::learning() }
const fn config_first_interval(it: phi_detector::Config, first_interval: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::first_interval(it, first_interval) }
const fn config_fast_memory(it: phi_detector::Config, heartbeats: u32) -> phi_detector::Config { <phi_detector::Config>::fast_memory(it, heartbeats) }
const fn config_slow_memory(it: phi_detector::Config, heartbeats: u32) -> phi_detector::Config { <phi_detector::Config>::slow_memory(it, heartbeats) }
fn config_traits() where phi_detector::Config: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn config_error_build_duration() { let _ = |field: &'static str, value: std::time::Duration, min: std::time::Duration, max: std::time::Duration| -> phi_detector::ConfigError { phi_detector::ConfigError::Duration { field, value, min, max } }; }
fn config_error_build_number() { let _ = |field: &'static str, value: f64, min: f64, max: f64| -> phi_detector::ConfigError { phi_detector::ConfigError::Number { field, value, min, max } }; }
fn config_error_match(it: &phi_detector::ConfigError) { match it {
    phi_detector::ConfigError::Duration { .. } => {}
    phi_detector::ConfigError::Number { .. } => {}
    _ => {}
} }
fn config_error_traits() where phi_detector::ConfigError: std::clone::Clone + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn exponential_new(config: phi_detector::ExponentialConfig) -> std::result::Result<phi_detector::Exponential, phi_detector::ConfigError> { <phi_detector::Exponential>::new(config) }
fn exponential_with_window<const WINDOW: usize>(config: phi_detector::ExponentialConfig) -> std::result::Result<phi_detector::Exponential<WINDOW>, phi_detector::ConfigError> { <phi_detector::Exponential<WINDOW>>::with_window(config) }
fn exponential_mean<const WINDOW: usize>(it: &phi_detector::Exponential<WINDOW>) -> std::time::Duration { <phi_detector::Exponential<WINDOW>>::mean(it) }
fn exponential_backwards<const WINDOW: usize>(it: &phi_detector::Exponential<WINDOW>) -> u64 { <phi_detector::Exponential<WINDOW>>::backwards(it) }
fn exponential_traits<const WINDOW: usize>() { fn has<const WINDOW: usize>() where phi_detector::Exponential<WINDOW>: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has::<WINDOW>(); }

const fn exponential_config_new(first_interval: std::time::Duration) -> phi_detector::ExponentialConfig { <phi_detector::ExponentialConfig>::new(first_interval) }
fn exponential_config_traits() where phi_detector::ExponentialConfig: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn heard_build_fresh() { let _ = || -> phi_detector::Heard { phi_detector::Heard::Fresh }; }
fn heard_build_stale() { let _ = || -> phi_detector::Heard { phi_detector::Heard::Stale }; }
fn heard_build_trusted_again() { let _ = |suspected_since: std::time::Duration| -> phi_detector::Heard { phi_detector::Heard::TrustedAgain { suspected_since } }; }
fn heard_match(it: &phi_detector::Heard) { match it {
    phi_detector::Heard::Fresh { .. } => {}
    phi_detector::Heard::Stale { .. } => {}
    phi_detector::Heard::TrustedAgain { .. } => {}
} }
fn heard_traits() where phi_detector::Heard: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn instant_clock_new() -> phi_detector::InstantClock { <phi_detector::InstantClock>::new() }
const fn instant_clock_since(origin: std::time::Instant) -> phi_detector::InstantClock { <phi_detector::InstantClock>::since(origin) }
fn instant_clock_now(it: &phi_detector::InstantClock) -> std::time::Duration { <phi_detector::InstantClock>::now(it) }
fn instant_clock_at(it: &phi_detector::InstantClock, instant: std::time::Instant) -> std::time::Duration { <phi_detector::InstantClock>::at(it, instant) }
fn instant_clock_instant(it: &phi_detector::InstantClock, time: std::time::Duration) -> std::option::Option<std::time::Instant> { <phi_detector::InstantClock>::instant(it, time) }
fn instant_clock_traits() where phi_detector::InstantClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const fn learnt_interval(it: &phi_detector::Learnt) -> std::option::Option<std::time::Duration> { <phi_detector::Learnt>::interval(it) }
const fn learnt_calibration(it: &phi_detector::Learnt) -> phi_detector::Calibration { <phi_detector::Learnt>::calibration(it) }
fn learnt_pool(it: &mut phi_detector::Learnt, other: &phi_detector::Learnt) { <phi_detector::Learnt>::pool(it, other) }
fn learnt_traits() where phi_detector::Learnt: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn learnt_traits_2<'de>() { fn has<'de>() where phi_detector::Learnt: serde::de::Deserialize<'de> {} has(); }

const fn learnt_answers_first_answer(it: &phi_detector::LearntAnswers) -> std::time::Duration { <phi_detector::LearntAnswers>::first_answer(it) }
const fn learnt_answers_calibration(it: &phi_detector::LearntAnswers) -> phi_detector::Calibration { <phi_detector::LearntAnswers>::calibration(it) }
fn learnt_answers_pool(it: &mut phi_detector::LearntAnswers, other: &phi_detector::LearntAnswers) { <phi_detector::LearntAnswers>::pool(it, other) }
fn learnt_answers_traits() where phi_detector::LearntAnswers: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn learnt_answers_traits_2<'de>() { fn has<'de>() where phi_detector::LearntAnswers: serde::de::Deserialize<'de> {} has(); }

fn monitor_new<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(threshold: f64) -> std::result::Result<phi_detector::Monitor<K, D>, phi_detector::ConfigError> { <phi_detector::Monitor<K, D>>::new(threshold) }
fn monitor_watch<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>, peer: K, detector: D) -> std::option::Option<D> { <phi_detector::Monitor<K, D>>::watch(it, peer, detector) }
fn monitor_unwatch<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &mut phi_detector::Monitor<K, D>, peer: &Q) -> std::option::Option<D> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::unwatch::<Q>(it, peer) }
fn monitor_heartbeat<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &mut phi_detector::Monitor<K, D>, peer: &Q, seq: u64, now: std::time::Duration) -> std::option::Option<phi_detector::Heard> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::heartbeat::<Q>(it, peer, seq, now) }
fn monitor_arrive<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &mut phi_detector::Monitor<K, D>, peer: &Q, arrival: impl std::ops::FnOnce(&mut D) -> phi_detector::Arrival) -> std::option::Option<phi_detector::Heard> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::arrive::<Q>(it, peer, arrival) }
fn monitor_poll<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>, now: std::time::Duration) -> std::option::Option<phi_detector::Suspicion<K>> { <phi_detector::Monitor<K, D>>::poll(it, now) }
fn monitor_next_deadline<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>) -> std::option::Option<std::time::Duration> { <phi_detector::Monitor<K, D>>::next_deadline(it) }
fn monitor_adjust<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q, R>(it: &mut phi_detector::Monitor<K, D>, peer: &Q, change: impl std::ops::FnOnce(&mut D) -> R) -> std::option::Option<R> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::adjust::<Q, R>(it, peer, change) }
fn monitor_adjust_all<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>, change: impl std::ops::FnMut(&K, &mut D)) { <phi_detector::Monitor<K, D>>::adjust_all(it, change) }
fn monitor_detector<'it, K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &'it phi_detector::Monitor<K, D>, peer: &Q) -> std::option::Option<&'it D> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::detector::<Q>(it, peer) }
fn monitor_status<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &phi_detector::Monitor<K, D>, peer: &Q) -> std::option::Option<phi_detector::Status> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::status::<Q>(it, peer) }
fn monitor_iter<'it, K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &'it phi_detector::Monitor<K, D>) -> impl std::iter::Iterator<Item = (&'it K, phi_detector::Status, &'it D)> { <phi_detector::Monitor<K, D>>::iter(it) }
fn monitor_threshold<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &phi_detector::Monitor<K, D>) -> f64 { <phi_detector::Monitor<K, D>>::threshold(it) }
fn monitor_len<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &phi_detector::Monitor<K, D>) -> usize { <phi_detector::Monitor<K, D>>::len(it) }
fn monitor_is_empty<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &phi_detector::Monitor<K, D>) -> bool { <phi_detector::Monitor<K, D>>::is_empty(it) }
fn monitor_traits<K, D>() where K: std::marker::Send, D: std::marker::Send { fn has<K, D>() where K: std::marker::Send, D: std::marker::Send, phi_detector::Monitor<K, D>: std::marker::Send {} has::<K, D>(); }
fn monitor_traits_2<K, D>() where K: std::marker::Sync, D: std::marker::Sync { fn has<K, D>() where K: std::marker::Sync, D: std::marker::Sync, phi_detector::Monitor<K, D>: std::marker::Sync {} has::<K, D>(); }
fn monitor_traits_3<K, D>() where K: std::marker::Unpin, D: std::marker::Unpin { fn has<K, D>() where K: std::marker::Unpin, D: std::marker::Unpin, phi_detector::Monitor<K, D>: std::marker::Unpin {} has::<K, D>(); }
fn monitor_traits_4<K: std::clone::Clone, D: std::clone::Clone>() { fn has<K: std::clone::Clone, D: std::clone::Clone>() where phi_detector::Monitor<K, D>: std::clone::Clone {} has::<K, D>(); }
fn monitor_traits_5<K: std::fmt::Debug, D: std::fmt::Debug>() { fn has<K: std::fmt::Debug, D: std::fmt::Debug>() where phi_detector::Monitor<K, D>: std::fmt::Debug {} has::<K, D>(); }

fn normal_new(config: phi_detector::NormalConfig) -> std::result::Result<phi_detector::Normal, phi_detector::ConfigError> { <phi_detector::Normal>::new(config) }
fn normal_with_window<const WINDOW: usize>(config: phi_detector::NormalConfig) -> std::result::Result<phi_detector::Normal<WINDOW>, phi_detector::ConfigError> { <phi_detector::Normal<WINDOW>>::with_window(config) }
fn normal_mean<const WINDOW: usize>(it: &phi_detector::Normal<WINDOW>) -> std::time::Duration { <phi_detector::Normal<WINDOW>>::mean(it) }
fn normal_std_dev<const WINDOW: usize>(it: &phi_detector::Normal<WINDOW>) -> std::time::Duration { <phi_detector::Normal<WINDOW>>::std_dev(it) }
fn normal_backwards<const WINDOW: usize>(it: &phi_detector::Normal<WINDOW>) -> u64 { <phi_detector::Normal<WINDOW>>::backwards(it) }
fn normal_traits<const WINDOW: usize>() { fn has<const WINDOW: usize>() where phi_detector::Normal<WINDOW>: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has::<WINDOW>(); }

const fn normal_config_new(first_interval: std::time::Duration) -> phi_detector::NormalConfig { <phi_detector::NormalConfig>::new(first_interval) }
const fn normal_config_min_std_dev(it: phi_detector::NormalConfig, min_std_dev: std::time::Duration) -> phi_detector::NormalConfig { <phi_detector::NormalConfig>::min_std_dev(it, min_std_dev) }
const fn normal_config_acceptable_pause(it: phi_detector::NormalConfig, acceptable_pause: std::time::Duration) -> phi_detector::NormalConfig { <phi_detector::NormalConfig>::acceptable_pause(it, acceptable_pause) }
fn normal_config_traits() where phi_detector::NormalConfig: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn phi_detector_new(config: phi_detector::Config) -> std::result::Result<phi_detector::PhiDetector, phi_detector::ConfigError> { <phi_detector::PhiDetector>::new(config) }
fn phi_detector_with_prior(config: phi_detector::Config, prior: &phi_detector::Learnt) -> std::result::Result<phi_detector::PhiDetector, phi_detector::ConfigError> { <phi_detector::PhiDetector>::with_prior(config, prior) }
fn phi_detector_restore(config: phi_detector::Config, learnt: &phi_detector::Learnt) -> std::result::Result<phi_detector::PhiDetector, phi_detector::ConfigError> { <phi_detector::PhiDetector>::restore(config, learnt) }
fn phi_detector_heartbeat(it: &mut phi_detector::PhiDetector, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::PhiDetector>::heartbeat(it, seq, now) }
fn phi_detector_heartbeat_sent(it: &mut phi_detector::PhiDetector, seq: u64, sent: std::time::Duration, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::PhiDetector>::heartbeat_sent(it, seq, sent, now) }
fn phi_detector_phi(it: &phi_detector::PhiDetector, now: std::time::Duration) -> f64 { <phi_detector::PhiDetector>::phi(it, now) }
fn phi_detector_deadline(it: &phi_detector::PhiDetector, threshold: f64) -> std::time::Duration { <phi_detector::PhiDetector>::deadline(it, threshold) }
fn phi_detector_stalled(it: &mut phi_detector::PhiDetector, length: std::time::Duration) { <phi_detector::PhiDetector>::stalled(it, length) }
const fn phi_detector_calibration(it: &phi_detector::PhiDetector) -> phi_detector::Calibration { <phi_detector::PhiDetector>::calibration(it) }
fn phi_detector_learnt(it: &phi_detector::PhiDetector) -> phi_detector::Learnt { <phi_detector::PhiDetector>::learnt(it) }
fn phi_detector_interval(it: &phi_detector::PhiDetector) -> std::option::Option<std::time::Duration> { <phi_detector::PhiDetector>::interval(it) }
const fn phi_detector_backwards(it: &phi_detector::PhiDetector) -> u64 { <phi_detector::PhiDetector>::backwards(it) }
fn phi_detector_traits() where phi_detector::PhiDetector: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn status_build_trusted() { let _ = || -> phi_detector::Status { phi_detector::Status::Trusted }; }
fn status_build_suspected() { let _ = |since: std::time::Duration| -> phi_detector::Status { phi_detector::Status::Suspected { since } }; }
fn status_match(it: &phi_detector::Status) { match it {
    phi_detector::Status::Trusted { .. } => {}
    phi_detector::Status::Suspected { .. } => {}
} }
fn status_traits() where phi_detector::Status: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspicion_build<K>() { let _ = |peer: K, since: std::time::Duration| -> phi_detector::Suspicion<K> { phi_detector::Suspicion { peer, since } }; }
fn suspicion_traits<K: std::clone::Clone>() { fn has<K: std::clone::Clone>() where phi_detector::Suspicion<K>: std::clone::Clone {} has::<K>(); }
fn suspicion_traits_2<K: std::cmp::Eq>() { fn has<K: std::cmp::Eq>() where phi_detector::Suspicion<K>: std::cmp::Eq {} has::<K>(); }
fn suspicion_traits_3<K: std::cmp::PartialEq>() { fn has<K: std::cmp::PartialEq>() where phi_detector::Suspicion<K>: std::cmp::PartialEq {} has::<K>(); }
fn suspicion_traits_4<K: std::fmt::Debug>() { fn has<K: std::fmt::Debug>() where phi_detector::Suspicion<K>: std::fmt::Debug {} has::<K>(); }
fn suspicion_traits_5<K: std::marker::Copy>() { fn has<K: std::marker::Copy>() where phi_detector::Suspicion<K>: std::marker::Copy {} has::<K>(); }
fn suspicion_traits_6<K>() where K: std::marker::Send { fn has<K>() where K: std::marker::Send, phi_detector::Suspicion<K>: std::marker::Send {} has::<K>(); }
fn suspicion_traits_7<K>() where K: std::marker::Sync { fn has<K>() where K: std::marker::Sync, phi_detector::Suspicion<K>: std::marker::Sync {} has::<K>(); }
fn suspicion_traits_8<K>() where K: std::marker::Unpin { fn has<K>() where K: std::marker::Unpin, phi_detector::Suspicion<K>: std::marker::Unpin {} has::<K>(); }
}
