//! Each public item of `gossip::crypto`, used as programs may use it.

fn keys_error_build_cluster() { let _ = |field_0: gossip::error::IdError| -> gossip::crypto::KeysError { gossip::crypto::KeysError::Cluster(field_0) }; }
fn keys_error_traits() where gossip::crypto::KeysError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<gossip::error::IdError> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn keys_in_use_fields(it: &gossip::crypto::KeysInUse) { let _: &std::vec::Vec<(gossip::crypto::Entry, std::vec::Vec<gossip::NodeId>)> = &it.entries; let _: &std::vec::Vec<gossip::NodeId> = &it.unheard; let _: &std::option::Option<gossip::error::KeyFileError> = &it.problem; }
fn keys_in_use_traits() where gossip::crypto::KeysInUse: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sealer_heard(it: &gossip::crypto::Sealer) -> impl std::iter::Iterator<Item = (gossip::core::InstanceId, gossip::crypto::Entry)> { <gossip::crypto::Sealer>::heard(it) }
fn sealer_open(it: &mut gossip::crypto::Sealer, datagram: &mut [u8]) -> std::result::Result<usize, gossip::core::Reject> { <gossip::crypto::Sealer>::open(it, datagram) }
