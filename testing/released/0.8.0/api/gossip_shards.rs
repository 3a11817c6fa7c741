//! Each public item of `gossip_shards`, used as programs may use it.

fn builder_deadlines(it: gossip_shards::Builder, deadlines: gossip_shards::Deadlines) -> gossip_shards::Builder { <gossip_shards::Builder>::deadlines(it, deadlines) }
fn builder_spawn_with(it: gossip_shards::Builder, spawn: impl std::ops::Fn(gossip_shards::Task) + std::marker::Send + std::marker::Sync + 'static) -> gossip_shards::Builder { <gossip_shards::Builder>::spawn_with(it, spawn) }
async fn builder_start(it: gossip_shards::Builder, node: &gossip::Node) -> std::result::Result<gossip_shards::Shards, gossip_shards::Error> { super::send(<gossip_shards::Builder>::start(it, node)).await }
fn builder_traits() where gossip_shards::Builder: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn deadlines_fields(it: &gossip_shards::Deadlines) { let _: &std::time::Duration = &it.prepare; let _: &std::time::Duration = &it.stop; let _: &std::time::Duration = &it.stall; }
fn deadlines_traits() where gossip_shards::Deadlines: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn error_build_name() { let _ = |field_0: std::string::String| -> gossip_shards::Error { gossip_shards::Error::Name(field_0) }; }
fn error_build_count() { let _ = |field_0: usize| -> gossip_shards::Error { gossip_shards::Error::Count(field_0) }; }
fn error_build_deadline() { let _ = |name: &'static str, value: std::time::Duration| -> gossip_shards::Error { gossip_shards::Error::Deadline { name, value } }; }
fn error_build_other_count() { let _ = |ours: usize, theirs: usize, by: gossip::NodeId| -> gossip_shards::Error { gossip_shards::Error::OtherCount { ours, theirs, by } }; }
fn error_build_full() { let _ = || -> gossip_shards::Error { gossip_shards::Error::Full }; }
fn error_build_no_voters() { let _ = || -> gossip_shards::Error { gossip_shards::Error::NoVoters }; }
fn error_build_already_participating() { let _ = || -> gossip_shards::Error { gossip_shards::Error::AlreadyParticipating }; }
fn error_build_node() { let _ = |field_0: gossip::error::NodeError| -> gossip_shards::Error { gossip_shards::Error::Node(field_0) }; }
fn error_match(it: &gossip_shards::Error) { match it {
    gossip_shards::Error::Name { .. } => {}
    gossip_shards::Error::Count { .. } => {}
    gossip_shards::Error::Deadline { .. } => {}
    gossip_shards::Error::OtherCount { .. } => {}
    gossip_shards::Error::Full { .. } => {}
    gossip_shards::Error::NoVoters { .. } => {}
    gossip_shards::Error::AlreadyParticipating { .. } => {}
    gossip_shards::Error::Node { .. } => {}
    _ => {}
} }
fn error_traits() where gossip_shards::Error: std::clone::Clone + std::convert::From<gossip::error::NodeError> + std::convert::From<gossip::error::Stopped> + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn handler_prepare<This: gossip_shards::Handler>(it: &This, shard: gossip_shards::ShardId) -> impl std::future::Future<Output = This::Prepared> + std::marker::Send { <This as gossip_shards::Handler>::prepare(it, shard) }
fn handler_serve<This: gossip_shards::Handler>(it: &This, shard: gossip_shards::Shard, prepared: std::option::Option<This::Prepared>) -> impl std::future::Future<Output = ()> + std::marker::Send { <This as gossip_shards::Handler>::serve(it, shard, prepared) }
struct OwnHandler<This>(This);
impl<This: std::marker::Send + 'static> gossip_shards::Handler for OwnHandler<This> where Self: std::marker::Send + std::marker::Sync + 'static {
    type Prepared = This;
    fn prepare(self: &Self, shard: gossip_shards::ShardId) -> impl std::future::Future<Output = Self::Prepared> + std::marker::Send { async { loop {} } }
    fn serve(self: &Self, shard: gossip_shards::Shard, prepared: std::option::Option<Self::Prepared>) -> impl std::future::Future<Output = ()> + std::marker::Send { async { loop {} } }
}

fn not_owner_fields(it: &gossip_shards::NotOwner) { let _: &gossip_shards::ShardId = &it.shard; let _: &gossip::lease::Epoch = &it.token; }
fn not_owner_traits() where gossip_shards::NotOwner: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn owner_id<'it>(it: &'it gossip_shards::Owner) -> &'it gossip::NodeId { <gossip_shards::Owner>::id(it) }
fn owner_identity<'it>(it: &'it gossip_shards::Owner) -> &'it gossip::Identity { <gossip_shards::Owner>::identity(it) }
fn owner_traits() where gossip_shards::Owner: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn permit_token(it: &gossip_shards::Permit<'_>) -> gossip::lease::Epoch { <gossip_shards::Permit<'_>>::token(it) }
fn permit_traits<'a>() { fn has<'a>() where gossip_shards::Permit<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }

fn shard_check<'it>(it: &'it gossip_shards::Shard) -> std::result::Result<gossip_shards::Permit<'it>, gossip_shards::NotOwner> { <gossip_shards::Shard>::check(it) }
fn shard_id(it: &gossip_shards::Shard) -> gossip_shards::ShardId { <gossip_shards::Shard>::id(it) }
fn shard_token(it: &gossip_shards::Shard) -> gossip::lease::Epoch { <gossip_shards::Shard>::token(it) }
fn shard_group<'it>(it: &'it gossip_shards::Shard) -> &'it str { <gossip_shards::Shard>::group(it) }
fn shard_cluster_id(it: &gossip_shards::Shard) -> gossip::lease::ClusterId { <gossip_shards::Shard>::cluster_id(it) }
async fn shard_stopped(it: &gossip_shards::Shard) { super::send(<gossip_shards::Shard>::stopped(it)).await }
async fn shard_until_stopped<T>(it: &gossip_shards::Shard, future: impl std::future::Future<Output = T>) -> std::option::Option<T> { <gossip_shards::Shard>::until_stopped::<T>(it, future).await }
fn shard_traits() where gossip_shards::Shard: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn shard_id_index(it: gossip_shards::ShardId) -> usize { <gossip_shards::ShardId>::index(it) }
fn shard_id_traits() where gossip_shards::ShardId: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn shards_new(node: &gossip::Node, name: impl std::convert::Into<std::string::String>, count: usize) -> std::result::Result<gossip_shards::Shards, gossip_shards::Error> { <gossip_shards::Shards>::new(node, name, count).await }
fn shards_builder(name: impl std::convert::Into<std::string::String>, count: usize) -> gossip_shards::Builder { <gossip_shards::Shards>::builder(name, count) }
fn shards_ids(it: &gossip_shards::Shards) -> impl std::iter::ExactSizeIterator<Item = gossip_shards::ShardId> + use<> { <gossip_shards::Shards>::ids(it) }
fn shards_shard_of(it: &gossip_shards::Shards, key: impl std::convert::AsRef<[u8]>) -> gossip_shards::ShardId { <gossip_shards::Shards>::shard_of(it, key) }
fn shards_owner(it: &gossip_shards::Shards, key: impl std::convert::AsRef<[u8]>) -> std::option::Option<gossip_shards::Owner> { <gossip_shards::Shards>::owner(it, key) }
fn shards_owner_of(it: &gossip_shards::Shards, shard: gossip_shards::ShardId) -> std::option::Option<gossip_shards::Owner> { <gossip_shards::Shards>::owner_of(it, shard) }
fn shards_participate<H: gossip_shards::Handler>(it: &gossip_shards::Shards, handler: H) -> impl std::future::Future<Output = std::result::Result<(), gossip_shards::Error>> + std::marker::Send + use<H> { <gossip_shards::Shards>::participate::<H>(it, handler) }
fn shards_has_joined(it: &gossip_shards::Shards) -> bool { <gossip_shards::Shards>::has_joined(it) }
async fn shards_drain(it: &gossip_shards::Shards) { super::send(<gossip_shards::Shards>::drain(it)).await }
fn shards_traits() where gossip_shards::Shards: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn task_alias(it: gossip_shards::Task) { let _: std::pin::Pin<std::boxed::Box<dyn std::future::Future<Output = ()> + std::marker::Send>> = it; }
