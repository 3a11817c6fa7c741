//! Each public item of `gossip::pool`, used as programs may use it.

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

fn filter_check(it: &gossip::pool::Filter) -> std::result::Result<(), gossip::error::MetadataError> { <gossip::pool::Filter>::check(it) }

const _: std::time::Duration = gossip::pool::HOLD_DEFAULT;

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

fn tracker_with_default_hold(local: gossip::NodeId, filter: gossip::pool::Filter) -> gossip::pool::Tracker { <gossip::pool::Tracker>::with_default_hold(local, filter) }
fn tracker_update_from(it: &mut gossip::pool::Tracker, now: std::time::Duration, node: &gossip::core::Node) -> bool { <gossip::pool::Tracker>::update_from(it, now, node) }
