//! Each public item of `gossip::exit`, used as programs may use it.

const _: &str = gossip::exit::DIR_VARIABLE;

fn exit_notice_fields(it: &gossip::exit::ExitNotice) { let _: &gossip::Identity = &it.process; let _: &bool = &it.frees_leases; }
fn exit_notice_new(process: gossip::Identity, frees_leases: bool) -> gossip::exit::ExitNotice { <gossip::exit::ExitNotice>::new(process, frees_leases) }
fn exit_notice_traits() where gossip::exit::ExitNotice: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn external_work_finish(it: gossip::exit::ExternalWork) { <gossip::exit::ExternalWork>::finish(it) }
fn external_work_traits() where gossip::exit::ExternalWork: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn handover_into_bytes(it: gossip::exit::Handover) -> std::vec::Vec<u8> { <gossip::exit::Handover>::into_bytes(it) }
fn handover_from_bytes(bytes: &[u8]) -> std::result::Result<gossip::exit::Handover, gossip::error::HandoverError> { <gossip::exit::Handover>::from_bytes(bytes) }
fn handover_traits() where gossip::exit::Handover: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn notify_error_build_read() { let _ = |path: std::path::PathBuf, source: std::io::Error| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Read { path, source } }; }
fn notify_error_build_foreign() { let _ = |path: std::path::PathBuf| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Foreign { path } }; }
fn notify_error_build_damaged() { let _ = |path: std::path::PathBuf| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Damaged { path } }; }
fn notify_error_build_keys() { let _ = |field_0: gossip::error::KeyFileError| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Keys(field_0) }; }
fn notify_error_build_send() { let _ = |from: std::string::String, source: std::io::Error| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Send { from, source } }; }
fn notify_error_build_remote() { let _ = |path: std::path::PathBuf| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Remote { path } }; }
fn notify_error_match(it: &gossip::exit::NotifyError) { match it {
    gossip::exit::NotifyError::Read { .. } => {}
    gossip::exit::NotifyError::Foreign { .. } => {}
    gossip::exit::NotifyError::Damaged { .. } => {}
    gossip::exit::NotifyError::Keys { .. } => {}
    gossip::exit::NotifyError::Send { .. } => {}
    gossip::exit::NotifyError::Remote { .. } => {}
    _ => {}
} }
fn notify_error_traits() where gossip::exit::NotifyError: std::convert::From<gossip::error::KeyFileError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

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
