//! Each public item of `gossip::store`, used as programs may use it.

fn claim_fields(it: &gossip::store::Claim) { let _: &u64 = &it.id; let _: &gossip::NodeId = &it.by; let _: &std::net::SocketAddr = &it.addr; let _: &std::time::Duration = &it.grace; let _: &bool = &it.record_lost; }
fn claim_traits() where gossip::store::Claim: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn claim_traits_2<'de>() { fn has<'de>() where gossip::store::Claim: serde::de::Deserialize<'de> {} has(); }

const _: &str = gossip::store::INITIAL_RECORD;

fn pending_takeover_fields(it: &gossip::store::PendingTakeover) { let _: &gossip::NodeId = &it.by; let _: &std::option::Option<std::time::Duration> = &it.remaining; let _: &bool = &it.record_lost; }
fn pending_takeover_traits() where gossip::store::PendingTakeover: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: std::time::Duration = gossip::store::REQUEST_TIMEOUT;

fn record_fields(it: &gossip::store::Record) { let _: &std::option::Option<gossip::NodeId> = &it.cluster; let _: &std::option::Option<std::sync::Arc<gossip::voters::View>> = &it.view; let _: &gossip::lease::Epoch = &it.last_takeover; let _: &std::vec::Vec<(u64, gossip::core::quorum::Delta)> = &it.decisions; let _: &gossip::voters::Table<gossip::member::StorageId, gossip::store::Registration, _> = &it.voters; let _: &std::option::Option<gossip::store::Claim> = &it.claim; }
fn record_encode(it: &gossip::store::Record) -> std::vec::Vec<u8> { <gossip::store::Record>::encode(it) }
fn record_decode(bytes: &[u8]) -> std::result::Result<gossip::store::Record, gossip::store::RecordError> { <gossip::store::Record>::decode(bytes) }
fn record_traits() where gossip::store::Record: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn record_traits_2<'de>() { fn has<'de>() where gossip::store::Record: serde::de::Deserialize<'de> {} has(); }

fn record_error_build_foreign() { let _ = || -> gossip::store::RecordError { gossip::store::RecordError::Foreign }; }
fn record_error_build_newer() { let _ = || -> gossip::store::RecordError { gossip::store::RecordError::Newer }; }
fn record_error_build_corrupt() { let _ = || -> gossip::store::RecordError { gossip::store::RecordError::Corrupt }; }
fn record_error_match(it: &gossip::store::RecordError) { match it {
    gossip::store::RecordError::Foreign { .. } => {}
    gossip::store::RecordError::Newer { .. } => {}
    gossip::store::RecordError::Corrupt { .. } => {}
    _ => {}
} }
fn record_error_traits() where gossip::store::RecordError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn registration_fields(it: &gossip::store::Registration) { let _: &std::net::SocketAddr = &it.addr; let _: &std::time::Duration = &it.grace; let _: &bool = &it.retired; }
fn registration_traits() where gossip::store::Registration: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn registration_traits_2<'de>() { fn has<'de>() where gossip::store::Registration: serde::de::Deserialize<'de> {} has(); }

fn resolver_new(name: impl std::convert::Into<std::string::String>) -> gossip::store::Resolver { <gossip::store::Resolver>::new(name) }
async fn resolver_addrs(it: &mut gossip::store::Resolver) -> std::vec::Vec<std::net::SocketAddr> { super::send(<gossip::store::Resolver>::addrs(it)).await }
fn resolver_traits() where gossip::store::Resolver: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_read<This: gossip::store::Store>(it: &mut This) -> impl std::future::Future<Output = std::result::Result<std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>, gossip::store::StoreError>> + std::marker::Send { <This as gossip::store::Store>::read(it) }
fn store_swap<This: gossip::store::Store>(it: &mut This, expected: std::option::Option<&gossip::store::Version>, record: &[u8]) -> impl std::future::Future<Output = std::result::Result<std::option::Option<gossip::store::Version>, gossip::store::StoreError>> + std::marker::Send { <This as gossip::store::Store>::swap(it, expected, record) }
fn store_set_timeout<This: gossip::store::Store>(it: &mut This, timeout: std::time::Duration) { <This as gossip::store::Store>::set_timeout(it, timeout) }
struct OwnStore<This>(This);
impl<This> gossip::store::Store for OwnStore<This> where Self: std::marker::Send + 'static {
    fn read(self: &mut Self) -> impl std::future::Future<Output = std::result::Result<std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>, gossip::store::StoreError>> + std::marker::Send { async { loop {} } }
    fn swap(self: &mut Self, expected: std::option::Option<&gossip::store::Version>, record: &[u8]) -> impl std::future::Future<Output = std::result::Result<std::option::Option<gossip::store::Version>, gossip::store::StoreError>> + std::marker::Send { async { loop {} } }
}

fn store_counters_fields(it: &gossip::store::StoreCounters) { let _: &u64 = &it.reads; let _: &u64 = &it.writes; let _: &u64 = &it.conflicts; let _: &u64 = &it.errors; let _: &u64 = &it.claims_removed; let _: &u64 = &it.takeovers; }
fn store_counters_traits() where gossip::store::StoreCounters: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_error_new(message: impl std::fmt::Display) -> gossip::store::StoreError { <gossip::store::StoreError>::new(message) }
fn store_error_with_retry_after(it: gossip::store::StoreError, delay: std::time::Duration) -> gossip::store::StoreError { <gossip::store::StoreError>::with_retry_after(it, delay) }
fn store_error_retry_after(it: &gossip::store::StoreError) -> std::option::Option<std::time::Duration> { <gossip::store::StoreError>::retry_after(it) }
fn store_error_traits() where gossip::store::StoreError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_reply_build_read() { let _ = |field_0: std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>| -> gossip::store::StoreReply { gossip::store::StoreReply::Read(field_0) }; }
fn store_reply_build_swapped() { let _ = |field_0: std::option::Option<gossip::store::Version>| -> gossip::store::StoreReply { gossip::store::StoreReply::Swapped(field_0) }; }
fn store_reply_build_failed() { let _ = |field_0: gossip::store::StoreError| -> gossip::store::StoreReply { gossip::store::StoreReply::Failed(field_0) }; }
fn store_reply_match(it: &gossip::store::StoreReply) { match it {
    gossip::store::StoreReply::Read { .. } => {}
    gossip::store::StoreReply::Swapped { .. } => {}
    gossip::store::StoreReply::Failed { .. } => {}
    _ => {}
} }
fn store_reply_traits() where gossip::store::StoreReply: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_request_build_read() { let _ = || -> gossip::store::StoreRequest { gossip::store::StoreRequest::Read }; }
fn store_request_build_swap() { let _ = |expected: std::option::Option<gossip::store::Version>, record: std::vec::Vec<u8>| -> gossip::store::StoreRequest { gossip::store::StoreRequest::Swap { expected, record } }; }
fn store_request_match(it: &gossip::store::StoreRequest) { match it {
    gossip::store::StoreRequest::Read { .. } => {}
    gossip::store::StoreRequest::Swap { .. } => {}
    _ => {}
} }
fn store_request_traits() where gossip::store::StoreRequest: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_status_fields(it: &gossip::store::StoreStatus) { let _: &std::option::Option<std::time::Duration> = &it.grace; let _: &std::option::Option<gossip::store::StoreError> = &it.error; let _: &std::option::Option<std::time::Duration> = &it.last_success; let _: &bool = &it.voter; let _: &std::option::Option<std::time::Duration> = &it.vouches_for; let _: &std::option::Option<gossip::store::PendingTakeover> = &it.takeover; let _: &bool = &it.voters_unheard; let _: &bool = &it.voters_lost; let _: &usize = &it.record_len; let _: &gossip::store::StoreCounters = &it.counters; }
fn store_status_traits() where gossip::store::StoreStatus: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn version_new(text: impl std::convert::Into<std::sync::Arc<str>>) -> gossip::store::Version { <gossip::store::Version>::new(text) }
fn version_as_str<'it>(it: &'it gossip::store::Version) -> &'it str { <gossip::store::Version>::as_str(it) }
fn version_traits() where gossip::store::Version: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
