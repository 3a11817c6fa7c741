//! Each public item of `gossip::exit`, used as programs may use it.

const _: &str = gossip::exit::DIR_VARIABLE;

fn handover_into_bytes(it: gossip::exit::Handover) -> std::vec::Vec<u8> { <gossip::exit::Handover>::into_bytes(it) }
fn handover_from_bytes(bytes: &[u8]) -> std::result::Result<gossip::exit::Handover, gossip::error::HandoverError> { <gossip::exit::Handover>::from_bytes(bytes) }
fn handover_traits() where gossip::exit::Handover: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn notify_error_build_keys() { let _ = |field_0: gossip::error::KeyFileError| -> gossip::exit::NotifyError { gossip::exit::NotifyError::Keys(field_0) }; }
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
