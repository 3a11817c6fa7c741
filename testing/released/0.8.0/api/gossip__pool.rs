//! Each public item of `gossip::pool`, used as programs may use it.

fn change_build_added() { let _ = |field_0: gossip::pool::Peer| -> gossip::pool::Change { gossip::pool::Change::Added(field_0) }; }
fn change_build_updated() { let _ = |before: gossip::pool::Peer, after: gossip::pool::Peer| -> gossip::pool::Change { gossip::pool::Change::Updated { before, after } }; }
fn change_build_removed() { let _ = |field_0: gossip::pool::Peer| -> gossip::pool::Change { gossip::pool::Change::Removed(field_0) }; }
fn change_match(it: &gossip::pool::Change) { match it {
    gossip::pool::Change::Added { .. } => {}
    gossip::pool::Change::Updated { .. } => {}
    gossip::pool::Change::Removed { .. } => {}
} }
fn change_peer<'it>(it: &'it gossip::pool::Change) -> &'it gossip::pool::Peer { <gossip::pool::Change>::peer(it) }
fn change_traits() where gossip::pool::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn change_stream_traits() where gossip::pool::ChangeStream: futures_core::stream::Stream<Item = gossip::pool::Change> + std::fmt::Debug + std::marker::Send + std::marker::Unpin {}

async fn changes_next(it: &mut gossip::pool::Changes) -> std::option::Option<gossip::pool::Change> { super::send(<gossip::pool::Changes>::next(it)).await }
fn changes_stream(it: gossip::pool::Changes) -> gossip::pool::ChangeStream { <gossip::pool::Changes>::stream(it) }
fn changes_traits() where gossip::pool::Changes: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn discover_traits<F>() { fn has<F>() where gossip::pool::Discover<F>: std::fmt::Debug + std::marker::Unpin {} has::<F>(); }
fn discover_traits_2<F>() where F: std::marker::Send { fn has<F>() where F: std::marker::Send, gossip::pool::Discover<F>: std::marker::Send {} has::<F>(); }
fn discover_traits_3<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() { fn has<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() where gossip::pool::Discover<F>: futures_core::stream::Stream<Item = std::result::Result<tower::discover::Change<gossip::NodeId, S>, gossip::error::Stopped>> {} has::<S, F>(); }

fn endpoint_traits<S: std::fmt::Debug>() { fn has<S: std::fmt::Debug>() where gossip::pool::Endpoint<S>: std::fmt::Debug {} has::<S>(); }
fn endpoint_traits_2<S: tower::Service<Request>, Request>() { fn has<S: tower::Service<Request>, Request>() where gossip::pool::Endpoint<S>: tower::Service<Request, Response = <S as tower::Service<Request>>::Response, Error = <S as tower::Service<Request>>::Error, Future = <S as tower::Service<Request>>::Future> {} has::<S, Request>(); }
fn endpoint_traits_3<S: tower::load::Load>() { fn has<S: tower::load::Load>() where gossip::pool::Endpoint<S>: tower::load::Load<Metric = <S as tower::load::Load>::Metric> {} has::<S>(); }
fn endpoint_traits_4<S>() { fn has<S>() where gossip::pool::Endpoint<S>: std::ops::Drop {} has::<S>(); }
fn endpoint_traits_5<S>() where S: std::marker::Send { fn has<S>() where S: std::marker::Send, gossip::pool::Endpoint<S>: std::marker::Send {} has::<S>(); }
fn endpoint_traits_6<S>() where S: std::marker::Sync { fn has<S>() where S: std::marker::Sync, gossip::pool::Endpoint<S>: std::marker::Sync {} has::<S>(); }
fn endpoint_traits_7<S>() where S: std::marker::Unpin { fn has<S>() where S: std::marker::Unpin, gossip::pool::Endpoint<S>: std::marker::Unpin {} has::<S>(); }

fn exclusion_build_partially_connected() { let _ = || -> gossip::pool::Exclusion { gossip::pool::Exclusion::PartiallyConnected }; }
fn exclusion_match(it: &gossip::pool::Exclusion) { match it {
    gossip::pool::Exclusion::PartiallyConnected { .. } => {}
    gossip::pool::Exclusion::Flapping { until: field_until, .. } => { let _: &std::option::Option<std::time::SystemTime> = field_until; }
    _ => {}
} }
fn exclusion_reason(it: gossip::pool::Exclusion) -> &'static str { <gossip::pool::Exclusion>::reason(it) }
fn exclusion_until(it: gossip::pool::Exclusion) -> std::option::Option<std::time::SystemTime> { <gossip::pool::Exclusion>::until(it) }
fn exclusion_traits() where gossip::pool::Exclusion: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn filter_with(it: gossip::pool::Filter, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::pool::Filter { <gossip::pool::Filter>::with(it, key, value) }
fn filter_with_key(it: gossip::pool::Filter, key: impl std::convert::Into<std::string::String>) -> gossip::pool::Filter { <gossip::pool::Filter>::with_key(it, key) }
fn filter_in_zone(it: gossip::pool::Filter, zone: impl std::convert::Into<std::string::String>) -> gossip::pool::Filter { <gossip::pool::Filter>::in_zone(it, zone) }
fn filter_include_unready(it: gossip::pool::Filter) -> gossip::pool::Filter { <gossip::pool::Filter>::include_unready(it) }
fn filter_check(it: &gossip::pool::Filter) -> std::result::Result<(), gossip::error::MetadataError> { <gossip::pool::Filter>::check(it) }
fn filter_matches(it: &gossip::pool::Filter, metadata: &gossip::Metadata) -> bool { <gossip::pool::Filter>::matches(it, metadata) }
fn filter_admits(it: &gossip::pool::Filter, member: &gossip::Member) -> bool { <gossip::pool::Filter>::admits(it, member) }
fn filter_traits() where gossip::pool::Filter: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: std::time::Duration = gossip::pool::HOLD_DEFAULT;

fn peer_id<'it>(it: &'it gossip::pool::Peer) -> &'it gossip::NodeId { <gossip::pool::Peer>::id(it) }
fn peer_identity<'it>(it: &'it gossip::pool::Peer) -> &'it gossip::Identity { <gossip::pool::Peer>::identity(it) }
fn peer_addr(it: &gossip::pool::Peer) -> std::net::SocketAddr { <gossip::pool::Peer>::addr(it) }
fn peer_metadata<'it>(it: &'it gossip::pool::Peer) -> &'it gossip::Metadata { <gossip::pool::Peer>::metadata(it) }
fn peer_value<'it>(it: &'it gossip::pool::Peer, key: &str) -> std::option::Option<&'it str> { <gossip::pool::Peer>::value(it, key) }
fn peer_traits() where gossip::pool::Peer: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::sync::Arc<gossip::Record>> + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn peer_traits_2() where gossip::pool::Snapshot: std::iter::FromIterator<gossip::pool::Peer> {}

fn pool_builder_with(it: gossip::pool::PoolBuilder, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::string::String>) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::with(it, key, value) }
fn pool_builder_with_key(it: gossip::pool::PoolBuilder, key: impl std::convert::Into<std::string::String>) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::with_key(it, key) }
fn pool_builder_in_zone(it: gossip::pool::PoolBuilder, zone: impl std::convert::Into<std::string::String>) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::in_zone(it, zone) }
fn pool_builder_include_unready(it: gossip::pool::PoolBuilder) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::include_unready(it) }
fn pool_builder_filter(it: gossip::pool::PoolBuilder, filter: gossip::pool::Filter) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::filter(it, filter) }
fn pool_builder_hold(it: gossip::pool::PoolBuilder, hold: std::time::Duration) -> gossip::pool::PoolBuilder { <gossip::pool::PoolBuilder>::hold(it, hold) }
async fn pool_builder_build(it: gossip::pool::PoolBuilder) -> std::result::Result<gossip::Pool, gossip::error::NodeError> { super::send(<gossip::pool::PoolBuilder>::build(it)).await }
fn pool_builder_traits() where gossip::pool::PoolBuilder: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn reconnecting_traits<F>() { fn has<F>() where gossip::pool::Reconnecting<F>: std::fmt::Debug + std::marker::Unpin {} has::<F>(); }
fn reconnecting_traits_2<F>() where F: std::marker::Send { fn has<F>() where F: std::marker::Send, gossip::pool::Reconnecting<F>: std::marker::Send {} has::<F>(); }
fn reconnecting_traits_3<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() { fn has<S, F: std::ops::FnMut(&gossip::pool::Peer) -> S>() where gossip::pool::Reconnecting<F>: futures_core::stream::Stream<Item = std::result::Result<tower::discover::Change<gossip::NodeId, gossip::pool::Endpoint<S>>, gossip::error::Stopped>> {} has::<S, F>(); }

fn snapshot_select(it: &gossip::pool::Snapshot, filter: &gossip::pool::Filter) -> gossip::pool::Snapshot { <gossip::pool::Snapshot>::select(it, filter) }
fn snapshot_len(it: &gossip::pool::Snapshot) -> usize { <gossip::pool::Snapshot>::len(it) }
fn snapshot_is_empty(it: &gossip::pool::Snapshot) -> bool { <gossip::pool::Snapshot>::is_empty(it) }
fn snapshot_iter<'it>(it: &'it gossip::pool::Snapshot) -> std::slice::Iter<'it, gossip::pool::Peer> { <gossip::pool::Snapshot>::iter(it) }
fn snapshot_as_slice<'it>(it: &'it gossip::pool::Snapshot) -> &'it [gossip::pool::Peer] { <gossip::pool::Snapshot>::as_slice(it) }
fn snapshot_get<'it>(it: &'it gossip::pool::Snapshot, id: &gossip::NodeId) -> std::option::Option<&'it gossip::pool::Peer> { <gossip::pool::Snapshot>::get(it, id) }
fn snapshot_rank(it: &gossip::pool::Snapshot) -> std::option::Option<usize> { <gossip::pool::Snapshot>::rank(it) }
fn snapshot_rank_of(it: &gossip::pool::Snapshot, id: &gossip::NodeId) -> std::option::Option<usize> { <gossip::pool::Snapshot>::rank_of(it, id) }
fn snapshot_changes_to(it: &gossip::pool::Snapshot, after: &gossip::pool::Snapshot) -> std::vec::Vec<gossip::pool::Change> { <gossip::pool::Snapshot>::changes_to(it, after) }
fn snapshot_owner<'it>(it: &'it gossip::pool::Snapshot, key: impl std::convert::AsRef<[u8]>) -> std::option::Option<&'it gossip::pool::Peer> { <gossip::pool::Snapshot>::owner(it, key) }
fn snapshot_owns(it: &gossip::pool::Snapshot, key: impl std::convert::AsRef<[u8]>) -> bool { <gossip::pool::Snapshot>::owns(it, key) }
fn snapshot_replicas<'it, K: std::convert::AsRef<[u8]>>(it: &'it gossip::pool::Snapshot, key: K) -> impl std::iter::Iterator<Item = &'it gossip::pool::Peer> + use<'_, K> { <gossip::pool::Snapshot>::replicas::<K>(it, key) }
fn snapshot_replicas_across_zones<'it, K: std::convert::AsRef<[u8]>>(it: &'it gossip::pool::Snapshot, key: K) -> impl std::iter::Iterator<Item = &'it gossip::pool::Peer> + use<'_, K> { <gossip::pool::Snapshot>::replicas_across_zones::<K>(it, key) }
fn snapshot_zone_count(it: &gossip::pool::Snapshot) -> usize { <gossip::pool::Snapshot>::zone_count(it) }
fn snapshot_traits<'a>() { fn has<'a>() where &'a gossip::pool::Snapshot: std::iter::IntoIterator<Item = &'a gossip::pool::Peer, IntoIter = std::slice::Iter<'a, gossip::pool::Peer>> {} has(); }
fn snapshot_traits_2() where gossip::pool::Snapshot: std::clone::Clone + std::default::Default + std::fmt::Debug + std::iter::FromIterator<gossip::pool::Peer> + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn tracker_new(local: gossip::NodeId, filter: gossip::pool::Filter, hold: std::time::Duration) -> gossip::pool::Tracker { <gossip::pool::Tracker>::new(local, filter, hold) }
fn tracker_with_default_hold(local: gossip::NodeId, filter: gossip::pool::Filter) -> gossip::pool::Tracker { <gossip::pool::Tracker>::with_default_hold(local, filter) }
fn tracker_snapshot<'it>(it: &'it gossip::pool::Tracker) -> &'it gossip::pool::Snapshot { <gossip::pool::Tracker>::snapshot(it) }
fn tracker_poll_timeout(it: &gossip::pool::Tracker) -> std::option::Option<std::time::Duration> { <gossip::pool::Tracker>::poll_timeout(it) }
fn tracker_update_from(it: &mut gossip::pool::Tracker, now: std::time::Duration, node: &gossip::core::Node) -> bool { <gossip::pool::Tracker>::update_from(it, now, node) }
fn tracker_update(it: &mut gossip::pool::Tracker, now: std::time::Duration, members: impl std::iter::IntoIterator<Item = gossip::Member>) -> bool { <gossip::pool::Tracker>::update(it, now, members) }
fn tracker_handle_rejoin(it: &mut gossip::pool::Tracker, now: std::time::Duration, grace: std::time::Duration) { <gossip::pool::Tracker>::handle_rejoin(it, now, grace) }
fn tracker_traits() where gossip::pool::Tracker: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
