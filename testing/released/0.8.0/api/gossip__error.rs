//! Each public item of `gossip::error`, used as programs may use it.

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
fn node_error_build_threshold() { let _ = |threshold: f64| -> gossip::error::NodeError { gossip::error::NodeError::Threshold { threshold } }; }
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
    gossip::error::NodeError::Threshold { .. } => {}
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
