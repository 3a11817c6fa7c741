//! Each public item of `gossip::crypto`, used as programs may use it.

fn entry_build_plain() { let _ = || -> gossip::crypto::Entry { gossip::crypto::Entry::Plain }; }
fn entry_build_key() { let _ = |field_0: [u8; 4]| -> gossip::crypto::Entry { gossip::crypto::Entry::Key(field_0) }; }
fn entry_match(it: &gossip::crypto::Entry) { match it {
    gossip::crypto::Entry::Plain { .. } => {}
    gossip::crypto::Entry::Key { .. } => {}
} }
fn entry_traits() where gossip::crypto::Entry: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_max() -> usize { const { <gossip::crypto::Keys>::MAX } }
fn keys_entries(it: &gossip::crypto::Keys) -> impl std::iter::DoubleEndedIterator<Item = gossip::crypto::Entry> { <gossip::crypto::Keys>::entries(it) }
fn keys_is_closed(it: &gossip::crypto::Keys) -> bool { <gossip::crypto::Keys>::is_closed(it) }
fn keys_parse(text: &[u8], cluster: &str) -> std::result::Result<gossip::crypto::Keys, gossip::crypto::KeysError> { <gossip::crypto::Keys>::parse(text, cluster) }
fn keys_traits() where gossip::crypto::Keys: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_error_build_empty() { let _ = || -> gossip::crypto::KeysError { gossip::crypto::KeysError::Empty }; }
fn keys_error_build_encoding() { let _ = |wide: bool| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Encoding { wide } }; }
fn keys_error_build_word() { let _ = |line: usize, found: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Word { line, found } }; }
fn keys_error_build_words() { let _ = |line: usize, found: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Words { line, found } }; }
fn keys_error_build_length() { let _ = |line: usize, found: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Length { line, found } }; }
fn keys_error_build_base64() { let _ = |line: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Base64 { line } }; }
fn keys_error_build_twice() { let _ = |line: usize, first: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Twice { line, first } }; }
fn keys_error_build_tag() { let _ = |line: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Tag { line } }; }
fn keys_error_build_many() { let _ = |line: usize| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Many { line } }; }
fn keys_error_build_cluster() { let _ = |field_0: gossip::error::IdError| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Cluster(field_0) }; }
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
fn keys_error_traits() where gossip::crypto::KeysError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::error::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_in_use_fields(it: &gossip::crypto::KeysInUse) { let _: &std::vec::Vec<(gossip::crypto::Entry, std::vec::Vec<gossip::NodeId>)> = &it.entries; let _: &std::vec::Vec<gossip::NodeId> = &it.unheard; let _: &std::option::Option<gossip::error::KeyFileError> = &it.problem; }
fn keys_in_use_traits() where gossip::crypto::KeysInUse: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sealer_new(config: &gossip::Config, keys: gossip::crypto::Keys, identity: &gossip::Identity) -> gossip::crypto::Sealer { <gossip::crypto::Sealer>::new(config, keys, identity) }
fn sealer_begin(it: &mut gossip::crypto::Sealer, identity: &gossip::Identity) { <gossip::crypto::Sealer>::begin(it, identity) }
fn sealer_keys<'it>(it: &'it gossip::crypto::Sealer) -> &'it gossip::crypto::Keys { <gossip::crypto::Sealer>::keys(it) }
fn sealer_set_keys(it: &mut gossip::crypto::Sealer, keys: gossip::crypto::Keys) { <gossip::crypto::Sealer>::set_keys(it, keys) }
fn sealer_heard(it: &gossip::crypto::Sealer) -> impl std::iter::Iterator<Item = (gossip::core::InstanceId, gossip::crypto::Entry)> { <gossip::crypto::Sealer>::heard(it) }
fn sealer_entry_of(datagram: &[u8]) -> std::option::Option<gossip::crypto::Entry> { <gossip::crypto::Sealer>::entry_of(datagram) }
fn sealer_open(it: &mut gossip::crypto::Sealer, datagram: &mut [u8]) -> std::result::Result<usize, gossip::core::Reject> { <gossip::crypto::Sealer>::open(it, datagram) }
fn sealer_seal(it: &mut gossip::crypto::Sealer, plain: &[u8], send: impl std::ops::FnMut(&[u8])) { <gossip::crypto::Sealer>::seal(it, plain, send) }
fn sealer_answered(it: &mut gossip::crypto::Sealer) { <gossip::crypto::Sealer>::answered(it) }
fn sealer_traits() where gossip::crypto::Sealer: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
