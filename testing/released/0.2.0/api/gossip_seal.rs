//! Each public item of `gossip::seal`, used as programs may use it.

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
