//! Each public item of `gossip::store`, used as programs may use it.

const _: &str = gossip::store::INITIAL_RECORD;

const _: std::time::Duration = gossip::store::REQUEST_TIMEOUT;

fn record_fields(it: &gossip::store::Record) { let _: &std::option::Option<gossip::NodeId> = &it.cluster; let _: &std::option::Option<std::sync::Arc<gossip::voters::View>> = &it.view; let _: &gossip::lease::Epoch = &it.last_takeover; let _: &std::vec::Vec<(u64, gossip::core::quorum::Delta)> = &it.decisions; let _: &gossip::voters::Table<gossip::member::StorageId, gossip::store::Registration, _> = &it.voters; let _: &std::option::Option<gossip::store::Claim> = &it.claim; }

fn resolver_new(name: impl std::convert::Into<std::string::String>) -> gossip::store::Resolver { <gossip::store::Resolver>::new(name) }
async fn resolver_addrs(it: &mut gossip::store::Resolver) -> std::vec::Vec<std::net::SocketAddr> { super::send(<gossip::store::Resolver>::addrs(it)).await }
fn resolver_traits() where gossip::store::Resolver: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn store_set_timeout<This: gossip::store::Store>(it: &mut This, timeout: std::time::Duration) { <This as gossip::store::Store>::set_timeout(it, timeout) }
struct OwnStore<This>(This);
impl<This> gossip::store::Store for OwnStore<This> where Self: std::marker::Send + 'static {
    fn read(self: &mut Self) -> impl std::future::Future<Output = std::result::Result<std::option::Option<(gossip::store::Version, std::vec::Vec<u8>)>, gossip::store::StoreError>> + std::marker::Send { async { loop {} } }
    fn swap(self: &mut Self, expected: std::option::Option<&gossip::store::Version>, record: &[u8]) -> impl std::future::Future<Output = std::result::Result<std::option::Option<gossip::store::Version>, gossip::store::StoreError>> + std::marker::Send { async { loop {} } }
}

fn store_status_fields(it: &gossip::store::StoreStatus) { let _: &std::option::Option<std::time::Duration> = &it.grace; let _: &std::option::Option<gossip::store::StoreError> = &it.error; let _: &std::option::Option<std::time::Duration> = &it.last_success; let _: &bool = &it.voter; let _: &std::option::Option<std::time::Duration> = &it.vouches_for; let _: &std::option::Option<gossip::store::PendingTakeover> = &it.takeover; let _: &bool = &it.voters_unheard; let _: &bool = &it.voters_lost; let _: &usize = &it.record_len; let _: &gossip::store::StoreCounters = &it.counters; }
