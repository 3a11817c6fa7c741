//! Each public item of `fencing_gate`, used as programs may use it.

fn fencing_gate_new(cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::new(cluster_id, lease) }
fn fencing_gate_resume(cluster_id: u64, lease: &str, highest: std::option::Option<fencing_gate::Token>) -> std::result::Result<fencing_gate::FencingGate, fencing_gate::NameError> { <fencing_gate::FencingGate>::resume(cluster_id, lease, highest) }
fn fencing_gate_admit(it: &mut fencing_gate::FencingGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::admit(it, cluster_id, lease, token) }
fn fencing_gate_check(it: &fencing_gate::FencingGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::Refused> { <fencing_gate::FencingGate>::check(it, cluster_id, lease, token) }
fn fencing_gate_highest(it: &fencing_gate::FencingGate) -> std::option::Option<fencing_gate::Token> { <fencing_gate::FencingGate>::highest(it) }
fn fencing_gate_cluster_id(it: &fencing_gate::FencingGate) -> u64 { <fencing_gate::FencingGate>::cluster_id(it) }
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

fn persistent_gate_create(path: impl std::convert::AsRef<std::path::Path>, cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::create(path, cluster_id, lease) }
fn persistent_gate_open(path: impl std::convert::AsRef<std::path::Path>, cluster_id: u64, lease: &str) -> std::result::Result<fencing_gate::PersistentGate, fencing_gate::GateError> { <fencing_gate::PersistentGate>::open(path, cluster_id, lease) }
fn persistent_gate_admit(it: &mut fencing_gate::PersistentGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::admit(it, cluster_id, lease, token) }
fn persistent_gate_check(it: &fencing_gate::PersistentGate, cluster_id: u64, lease: &str, token: fencing_gate::Token) -> std::result::Result<(), fencing_gate::GateError> { <fencing_gate::PersistentGate>::check(it, cluster_id, lease, token) }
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
