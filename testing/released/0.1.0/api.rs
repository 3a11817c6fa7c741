//! Uses every public item of the three crates at least once, as programs may do: builds and takes apart each struct whose fields
//! are public, matches each enum as exhaustively as is allowed, calls each function with arguments of exactly its types, and
//! asks each type for its traits. It is only compiled, never run.

mod fencing_gate {
//! Each public item of `fencing_gate`, used once as programs may use it.

use fencing_gate::{FencingGate, GateError, LeaseName, NameError, PersistentGate, Refused, Token};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::path::Path;

pub fn fencing_gate_new(genesis: u64, lease: &str) -> Result<FencingGate, NameError> { FencingGate::new(genesis, lease) }
pub fn fencing_gate_resume(genesis: u64, lease: &str, highest: Option<Token>) -> Result<FencingGate, NameError> { FencingGate::resume(genesis, lease, highest) }
pub fn fencing_gate_admit(it: &mut FencingGate, genesis: u64, lease: &str, token: Token) -> Result<(), Refused> { FencingGate::admit(it, genesis, lease, token) }
pub fn fencing_gate_check(it: &FencingGate, genesis: u64, lease: &str, token: Token) -> Result<(), Refused> { FencingGate::check(it, genesis, lease, token) }
pub fn fencing_gate_highest(it: &FencingGate) -> Option<Token> { FencingGate::highest(it) }
pub fn fencing_gate_genesis(it: &FencingGate) -> u64 { FencingGate::genesis(it) }
pub fn fencing_gate_lease(it: &FencingGate) -> &str { FencingGate::lease(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq>() {} has::<FencingGate>(); };

pub fn refused(it: Refused) -> Refused { match it { Refused::Genesis { gate, given } => Refused::Genesis { gate, given }, Refused::Lease { gate } => Refused::Lease { gate }, Refused::Stale { highest, given } => Refused::Stale { highest, given }, other => other, } }
pub fn gate_error_from_refused(it: Refused) -> GateError { GateError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<Refused>(); };

pub const LEASE_NAME_LEN_MAX: usize = LeaseName::LEN_MAX;
pub fn lease_name_new(name: &str) -> Result<LeaseName, NameError> { LeaseName::new(name) }
pub fn lease_name_as_str(it: &LeaseName) -> &str { LeaseName::as_str(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Hash + PartialEq>() {} has::<LeaseName>(); };

pub fn name_error(it: NameError) -> NameError { let NameError { len } = it; NameError { len } }
pub fn gate_error_from_name_error(it: NameError) -> GateError { GateError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<NameError>(); };

pub fn gate_error(it: GateError) -> GateError { match it { GateError::Refused(x0) => GateError::Refused(x0), GateError::Name(x0) => GateError::Name(x0), GateError::Io { action, path, source } => GateError::Io { action, path, source }, GateError::Missing { path } => GateError::Missing { path }, GateError::Exists { path } => GateError::Exists { path }, GateError::Link { path } => GateError::Link { path }, GateError::Locked { path } => GateError::Locked { path }, GateError::Magic { path } => GateError::Magic { path }, GateError::Version { path, found, known } => GateError::Version { path, found, known }, GateError::Length { path, found } => GateError::Length { path, found }, GateError::Checksum { path } => GateError::Checksum { path }, GateError::Foreign { path, found, wanted } => GateError::Foreign { path, found, wanted }, GateError::Broken { path } => GateError::Broken { path }, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Debug + Display + Error + From<NameError> + From<Refused>>() {} has::<GateError>(); };

pub fn persistent_gate_create(path: impl AsRef<Path>, genesis: u64, lease: &str) -> Result<PersistentGate, GateError> { PersistentGate::create(path, genesis, lease) }
pub fn persistent_gate_open(path: impl AsRef<Path>, genesis: u64, lease: &str) -> Result<PersistentGate, GateError> { PersistentGate::open(path, genesis, lease) }
pub fn persistent_gate_admit(it: &mut PersistentGate, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> { PersistentGate::admit(it, genesis, lease, token) }
pub fn persistent_gate_check(it: &PersistentGate, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> { PersistentGate::check(it, genesis, lease, token) }
pub fn persistent_gate_highest(it: &PersistentGate) -> Option<Token> { PersistentGate::highest(it) }
const _: fn() = || { fn has<T: Send + Sync + Debug>() {} has::<PersistentGate>(); };

pub const fn token_new(number: u64) -> Token { Token::new(number) }
pub const fn token_get(it: Token) -> u64 { Token::get(it) }
pub fn u64_from_token(it: Token) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + From<u64> + Hash + Ord + PartialEq + PartialOrd>() {} has::<Token>(); };
}

mod gossip {
//! Each public item of `gossip`, used once as programs may use it.

use gossip::{BootId, Builder, CommandError, Config, ConfigBuilder, ConfigError, Counters, Epoch, Event,
    Events, Expired, Farewell, GenesisId, HeldOpinion, IdError, Identity, Incarnation, Lease, LeaseName,
    Member, Metadata, MetadataError, Node, NodeError, NodeId, Now, OnEviction, Opinion, Pause, Permit,
    Record, Refusal, SetError, Standing, StartError, Status, StopReason, Stopped, StorageError, StorageId,
    StorageState, Suspicion, Verdict, Version, View, Watch};
use gossip::core::quorum::Moment;
use gossip::faults::LinkFaults;
use gossip::wire::{Key, Life, Reject};
use serde::{Deserialize, Serialize};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

pub fn config_builder(cluster: impl Into<String>) -> ConfigBuilder { Config::builder(cluster) }
pub fn config_voters(it: &Config) -> &[NodeId] { Config::voters(it) }
pub fn config_cluster(it: &Config) -> &str { Config::cluster(it) }
pub fn config_interval(it: &Config) -> Duration { Config::interval(it) }
pub fn config_threshold(it: &Config) -> f64 { Config::threshold(it) }
pub fn config_full_mesh_max(it: &Config) -> usize { Config::full_mesh_max(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Config>(); };

pub fn config_builder_interval(it: ConfigBuilder, interval: Duration) -> ConfigBuilder { ConfigBuilder::interval(it, interval) }
pub fn config_builder_threshold(it: ConfigBuilder, phi: f64) -> ConfigBuilder { ConfigBuilder::threshold(it, phi) }
pub fn config_builder_probe_threshold(it: ConfigBuilder, phi: f64) -> ConfigBuilder { ConfigBuilder::probe_threshold(it, phi) }
pub fn config_builder_silence_max(it: ConfigBuilder, longest: Duration) -> ConfigBuilder { ConfigBuilder::silence_max(it, longest) }
pub fn config_builder_probe_relays(it: ConfigBuilder, relays: usize) -> ConfigBuilder { ConfigBuilder::probe_relays(it, relays) }
pub fn config_builder_full_mesh_max(it: ConfigBuilder, members: usize) -> ConfigBuilder { ConfigBuilder::full_mesh_max(it, members) }
pub fn config_builder_rings(it: ConfigBuilder, rings: usize) -> ConfigBuilder { ConfigBuilder::rings(it, rings) }
pub fn config_builder_retransmit(it: ConfigBuilder, factor: u32) -> ConfigBuilder { ConfigBuilder::retransmit(it, factor) }
pub fn config_builder_members_max(it: ConfigBuilder, members: usize) -> ConfigBuilder { ConfigBuilder::members_max(it, members) }
pub fn config_builder_events_max(it: ConfigBuilder, events: usize) -> ConfigBuilder { ConfigBuilder::events_max(it, events) }
pub fn config_builder_pause_max(it: ConfigBuilder, longest: Duration) -> ConfigBuilder { ConfigBuilder::pause_max(it, longest) }
pub fn config_builder_pause_reported(it: ConfigBuilder, shortest: Duration) -> ConfigBuilder { ConfigBuilder::pause_reported(it, shortest) }
pub fn config_builder_seed_retry_max(it: ConfigBuilder, longest: Duration) -> ConfigBuilder { ConfigBuilder::seed_retry_max(it, longest) }
pub fn config_builder_leave_timeout(it: ConfigBuilder, longest: Duration) -> ConfigBuilder { ConfigBuilder::leave_timeout(it, longest) }
pub fn config_builder_left_kept(it: ConfigBuilder, kept: Duration) -> ConfigBuilder { ConfigBuilder::left_kept(it, kept) }
pub fn config_builder_economy(it: ConfigBuilder) -> ConfigBuilder { ConfigBuilder::economy(it) }
pub fn config_builder_voters(it: ConfigBuilder, names: impl IntoIterator<Item = impl Into<String>>) -> ConfigBuilder { ConfigBuilder::voters(it, names) }
pub fn config_builder_lease(it: ConfigBuilder, length: Duration) -> ConfigBuilder { ConfigBuilder::lease(it, length) }
pub fn config_builder_clock_drift_max(it: ConfigBuilder, rate: f64) -> ConfigBuilder { ConfigBuilder::clock_drift_max(it, rate) }
pub fn config_builder_lease_margin(it: ConfigBuilder, margin: Duration) -> ConfigBuilder { ConfigBuilder::lease_margin(it, margin) }
pub fn config_builder_ballot_timeout(it: ConfigBuilder, length: Duration) -> ConfigBuilder { ConfigBuilder::ballot_timeout(it, length) }
pub fn config_builder_deaf_after(it: ConfigBuilder, length: Duration) -> ConfigBuilder { ConfigBuilder::deaf_after(it, length) }
pub fn config_builder_build(it: ConfigBuilder) -> Result<Config, ConfigError> { ConfigBuilder::build(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<ConfigBuilder>(); };

pub fn command_error(it: CommandError) -> CommandError { match it { CommandError::Left => CommandError::Left, CommandError::Superseded => CommandError::Superseded, CommandError::Voters => CommandError::Voters, other => other, } }
pub fn set_error_from_command_error(it: CommandError) -> SetError { SetError::from(it) }
pub fn node_error_from_command_error(it: CommandError) -> NodeError { NodeError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<CommandError>(); };

pub fn config_error(it: ConfigError) -> ConfigError { match it { ConfigError::Cluster(x0) => ConfigError::Cluster(x0), ConfigError::Voter(x0) => ConfigError::Voter(x0), ConfigError::VoterTwice => ConfigError::VoterTwice, ConfigError::Duration { field, value, min, max } => ConfigError::Duration { field, value, min, max }, ConfigError::Number { field, value, min, max } => ConfigError::Number { field, value, min, max }, ConfigError::Millis { field, value } => ConfigError::Millis { field, value }, ConfigError::Relation { field, value, relation, other, bound } => ConfigError::Relation { field, value, relation, other, bound }, other => other, } }
pub fn start_error_from_config_error(it: ConfigError) -> StartError { StartError::from(it) }
pub fn set_error_from_config_error(it: ConfigError) -> SetError { SetError::from(it) }
pub fn node_error_from_config_error(it: ConfigError) -> NodeError { NodeError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Error + From<IdError> + PartialEq>() {} has::<ConfigError>(); };

pub fn id_error(it: IdError) -> IdError { match it { IdError::Length { len } => IdError::Length { len }, IdError::Control => IdError::Control, IdError::Counter { value } => IdError::Counter { value }, other => other, } }
pub fn start_error_from_id_error(it: IdError) -> StartError { StartError::from(it) }
pub fn config_error_from_id_error(it: IdError) -> ConfigError { ConfigError::from(it) }
pub fn node_error_from_id_error(it: IdError) -> NodeError { NodeError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Eq + Error + PartialEq>() {} has::<IdError>(); };

pub fn metadata_error(it: MetadataError) -> MetadataError { match it { MetadataError::Key { len } => MetadataError::Key { len }, MetadataError::Value { len } => MetadataError::Value { len }, MetadataError::Count => MetadataError::Count, MetadataError::Total { len } => MetadataError::Total { len }, MetadataError::Order => MetadataError::Order, other => other, } }
pub fn start_error_from_metadata_error(it: MetadataError) -> StartError { StartError::from(it) }
pub fn set_error_from_metadata_error(it: MetadataError) -> SetError { SetError::from(it) }
pub fn node_error_from_metadata_error(it: MetadataError) -> NodeError { NodeError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Eq + Error + PartialEq>() {} has::<MetadataError>(); };

pub fn set_error(it: SetError) -> SetError { match it { SetError::Metadata(x0) => SetError::Metadata(x0), SetError::Config(x0) => SetError::Config(x0), SetError::Command(x0) => SetError::Command(x0), other => other, } }
pub fn node_error_from_set_error(it: SetError) -> NodeError { NodeError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Error + From<CommandError> + From<ConfigError> + From<MetadataError> + PartialEq>() {} has::<SetError>(); };

pub fn on_eviction(it: OnEviction) -> OnEviction { match it { OnEviction::Return => OnEviction::Return, OnEviction::Stop => OnEviction::Stop, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq>() {} has::<OnEviction>(); };

pub fn start_error(it: StartError) -> StartError { match it { StartError::Config(x0) => StartError::Config(x0), StartError::Name(x0) => StartError::Name(x0), StartError::Metadata(x0) => StartError::Metadata(x0), StartError::Seed { seed } => StartError::Seed { seed }, StartError::SeedFamily { seed, bound, family } => StartError::SeedFamily { seed, bound, family }, StartError::Advertise { addr } => StartError::Advertise { addr }, StartError::Insecure { addr } => StartError::Insecure { addr }, StartError::SocketBuffer { bytes, min, max } => StartError::SocketBuffer { bytes, min, max }, StartError::Socket { action, addr, source } => StartError::Socket { action, addr, source }, StartError::Voter { name } => StartError::Voter { name }, StartError::Storage(x0) => StartError::Storage(x0), StartError::Random(x0) => StartError::Random(x0), StartError::Runtime => StartError::Runtime, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Debug + Display + Error + From<ConfigError> + From<IdError> + From<MetadataError> + From<StorageError>>() {} has::<StartError>(); };

pub fn stop_reason(it: StopReason) -> StopReason { match it { StopReason::Left { acknowledged, told } => StopReason::Left { acknowledged, told }, StopReason::Shutdown => StopReason::Shutdown, StopReason::Superseded { incarnation } => StopReason::Superseded { incarnation }, StopReason::Evicted { epoch } => StopReason::Evicted { epoch }, StopReason::Socket(x0) => StopReason::Socket(x0), StopReason::Storage(x0) => StopReason::Storage(x0), StopReason::Lost => StopReason::Lost, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Error>() {} has::<StopReason>(); };

pub fn stopped(it: Stopped) -> Stopped { let Stopped(x0) = it; Stopped(x0) }
pub fn node_error_from_stopped(it: Stopped) -> NodeError { NodeError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Error>() {} has::<Stopped>(); };

pub fn storage_error(it: StorageError) -> StorageError { match it { StorageError::Io { action, path, source } => StorageError::Io { action, path, source }, StorageError::Locked { path } => StorageError::Locked { path }, StorageError::Magic { path } => StorageError::Magic { path }, StorageError::Version { path, found, known } => StorageError::Version { path, found, known }, StorageError::Length { path, found } => StorageError::Length { path, found }, StorageError::Checksum { path } => StorageError::Checksum { path }, StorageError::Foreign { path, what, found, wanted } => StorageError::Foreign { path, what, found, wanted }, StorageError::Founded { path } => StorageError::Founded { path }, StorageError::Exhausted { path, incarnation } => StorageError::Exhausted { path, incarnation }, other => other, } }
pub fn start_error_from_storage_error(it: StorageError) -> StartError { StartError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Debug + Display + Error>() {} has::<StorageError>(); };

pub fn builder_configure(it: Builder, choose: impl FnOnce(ConfigBuilder) -> ConfigBuilder) -> Builder { Builder::configure(it, choose) }
pub fn builder_bind(it: Builder, addr: SocketAddr) -> Builder { Builder::bind(it, addr) }
pub fn builder_advertise(it: Builder, addr: SocketAddr) -> Builder { Builder::advertise(it, addr) }
pub fn builder_seed(it: Builder, seed: impl Into<String>) -> Builder { Builder::seed(it, seed) }
pub fn builder_seeds(it: Builder, seeds: impl IntoIterator<Item = impl Into<String>>) -> Builder { Builder::seeds(it, seeds) }
pub fn builder_voters(it: Builder, names: impl IntoIterator<Item = impl Into<String>>) -> Builder { Builder::voters(it, names) }
pub fn builder_lease(it: Builder, length: Duration) -> Builder { Builder::lease(it, length) }
pub fn builder_data_dir(it: Builder, dir: impl Into<PathBuf>) -> Builder { Builder::data_dir(it, dir) }
pub fn builder_metadata(it: Builder, key: impl Into<String>, value: impl Into<String>) -> Builder { Builder::metadata(it, key, value) }
pub fn builder_insecure(it: Builder, allowed: bool) -> Builder { Builder::insecure(it, allowed) }
pub fn builder_socket_buffer(it: Builder, bytes: usize) -> Builder { Builder::socket_buffer(it, bytes) }
pub fn builder_dscp(it: Builder, code_point: u8) -> Builder { Builder::dscp(it, code_point) }
pub fn builder_event_buffer(it: Builder, events: usize) -> Builder { Builder::event_buffer(it, events) }
pub fn builder_abandon_founding(it: Builder, abandon: bool) -> Builder { Builder::abandon_founding(it, abandon) }
pub fn builder_on_eviction(it: Builder, what: OnEviction) -> Builder { Builder::on_eviction(it, what) }
pub fn builder_faults(it: Builder, faults: LinkFaults) -> Builder { Builder::faults(it, faults) }
pub async fn builder_start(it: Builder) -> Result<Node, StartError> { Builder::start(it).await }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<Builder>(); };

pub async fn events_next(it: &mut Events) -> Option<Event> { Events::next(it).await }
const _: fn() = || { fn has<T: Send + Sync + Debug>() {} has::<Events>(); };

pub fn expired(it: Expired) -> Expired { let Expired { lease, token } = it; Expired { lease, token } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Eq + Error + PartialEq>() {} has::<Expired>(); };

pub fn farewell(it: Farewell) -> Farewell { let Farewell { acknowledged, told } = it; Farewell { acknowledged, told } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Farewell>(); };

pub fn held_opinion(it: HeldOpinion) -> HeldOpinion { let HeldOpinion { observer, target, opinion, phi } = it; HeldOpinion { observer, target, opinion, phi } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<HeldOpinion>(); };

pub fn lease_check(it: &Lease) -> Result<Permit<'_>, Expired> { Lease::check(it) }
pub async fn lease_expired(it: &Lease) -> Expired { Lease::expired(it).await }
pub fn lease_token(it: &Lease) -> Epoch { Lease::token(it) }
pub fn lease_name(it: &Lease) -> &LeaseName { Lease::name(it) }
pub fn lease_genesis(it: &Lease) -> GenesisId { Lease::genesis(it) }
pub async fn lease_release(it: Lease) { Lease::release(it).await }
const _: fn() = || { fn has<T: Send + Sync + Debug>() {} has::<Lease>(); };

pub fn node_standing(it: &Node) -> Standing { Node::standing(it) }
pub fn node_storage(it: &Node) -> StorageState { Node::storage(it) }
pub async fn node_view(it: &Node) -> Result<Option<Arc<View>>, Stopped> { Node::view(it).await }
pub async fn node_genesis(it: &Node) -> Result<GenesisId, Stopped> { Node::genesis(it).await }
pub async fn node_verdict(it: &Node, id: &NodeId) -> Result<Verdict, Stopped> { Node::verdict(it, id).await }
pub async fn node_reborn(it: &Node, before: Incarnation) -> Result<Incarnation, Stopped> { Node::reborn(it, before).await }
pub async fn node_acquire(it: &Node, name: impl AsRef<str>) -> Result<Lease, NodeError> { Node::acquire(it, name).await }
pub async fn node_release(it: &Node, name: impl AsRef<str>) -> Result<bool, NodeError> { Node::release(it, name).await }
pub async fn node_change_voters(it: &Node, names: impl IntoIterator<Item = impl AsRef<str>>) -> Result<(), NodeError> { Node::change_voters(it, names).await }
pub async fn node_change_lease_length(it: &Node, length: Duration) -> Result<(), NodeError> { Node::change_lease_length(it, length).await }
pub fn node_builder(cluster: impl Into<String>, name: impl Into<String>) -> Builder { Node::builder(cluster, name) }
pub fn node_id(it: &Node) -> &NodeId { Node::id(it) }
pub fn node_addr(it: &Node) -> SocketAddr { Node::addr(it) }
pub async fn node_identity(it: &Node) -> Result<Identity, Stopped> { Node::identity(it).await }
pub async fn node_members(it: &Node) -> Result<Vec<Member>, Stopped> { Node::members(it).await }
pub async fn node_member(it: &Node, id: &NodeId) -> Result<Option<Member>, Stopped> { Node::member(it, id).await }
pub async fn node_suspicion(it: &Node, target: &NodeId) -> Result<Vec<Suspicion>, Stopped> { Node::suspicion(it, target).await }
pub async fn node_opinions(it: &Node, observer: &NodeId) -> Result<Vec<HeldOpinion>, Stopped> { Node::opinions(it, observer).await }
pub async fn node_matrix(it: &Node) -> Result<Vec<HeldOpinion>, Stopped> { Node::matrix(it).await }
pub async fn node_counters(it: &Node) -> Result<Counters, Stopped> { Node::counters(it).await }
pub async fn node_ready(it: &Node) -> Result<(), Stopped> { Node::ready(it).await }
pub async fn node_stopped(it: &Node) -> StopReason { Node::stopped(it).await }
pub fn node_events(it: &Node) -> Events { Node::events(it) }
pub fn node_watch(it: &Node) -> Watch { Node::watch(it) }
pub async fn node_set_metadata(it: &Node, key: impl Into<String>, value: impl Into<String>) -> Result<bool, NodeError> { Node::set_metadata(it, key, value).await }
pub async fn node_remove_metadata(it: &Node, key: impl Into<String>) -> Result<bool, NodeError> { Node::remove_metadata(it, key).await }
pub async fn node_announce_pause(it: &Node, max: Duration) -> Result<(), NodeError> { Node::announce_pause(it, max).await }
pub async fn node_resume(it: &Node) -> Result<(), NodeError> { Node::resume(it).await }
pub async fn node_leave(it: &Node) -> Result<Farewell, Stopped> { Node::leave(it).await }
pub async fn node_shutdown(it: &Node) -> StopReason { Node::shutdown(it).await }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<Node>(); };

pub fn node_error(it: NodeError) -> NodeError { match it { NodeError::Metadata(x0) => NodeError::Metadata(x0), NodeError::Config(x0) => NodeError::Config(x0), NodeError::Command(x0) => NodeError::Command(x0), NodeError::Name(x0) => NodeError::Name(x0), NodeError::Held { lease } => NodeError::Held { lease }, NodeError::Leases { max } => NodeError::Leases { max }, NodeError::Denied { lease, reason } => NodeError::Denied { lease, reason }, NodeError::Released { lease } => NodeError::Released { lease }, NodeError::Stopped(x0) => NodeError::Stopped(x0), other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Error + From<CommandError> + From<ConfigError> + From<IdError> + From<MetadataError> + From<SetError> + From<Stopped>>() {} has::<NodeError>(); };

pub fn permit_token(it: &Permit<'_>) -> Epoch { Permit::token(it) }
pub fn permit_genesis(it: &Permit<'_>) -> GenesisId { Permit::genesis(it) }
pub fn permit_lease<'a>(it: &'a Permit<'_>) -> &'a LeaseName { Permit::lease(it) }
pub fn permit_good_for(it: &Permit<'_>) -> Duration { Permit::good_for(it) }

pub async fn watch_next(it: &mut Watch) -> Result<Vec<Member>, Stopped> { Watch::next(it).await }
const _: fn() = || { fn has<T: Send + Sync + Debug>() {} has::<Watch>(); };

pub fn now(it: Now) -> Now { let Now { boot, raw, wall } = it; Now { boot, raw, wall } }
pub fn moment_from_now(it: Now) -> Moment { Moment::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + From<Duration> + PartialEq>() {} has::<Now>(); };

pub fn counters(it: &Counters) { let _: &u64 = &it.received; let _: &u64 = &it.received_bytes; let _: &u64 = &it.sent; let _: &u64 = &it.sent_bytes; let _: &u64 = &it.heartbeats; let _: &u64 = &it.heartbeats_stale; let _: &u64 = &it.strangers; let _: &u64 = &it.senseless; let _: &u64 = &it.members_refused; let _: &u64 = &it.conflicts; let _: &u64 = &it.syncs; let _: &u64 = &it.probes; let _: &u64 = &it.pauses; let _: &u64 = &it.paused_us; let _: &u64 = &it.news_dropped; let _: &u64 = &it.sends_dropped; }
pub fn counters_rejected(it: &Counters, reason: Reject) -> u64 { Counters::rejected(it, reason) }
pub fn counters_rejected_all(it: &Counters) -> u64 { Counters::rejected_all(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + PartialEq>() {} has::<Counters>(); };

pub fn event(it: Event) -> Event { match it { Event::Started { incarnation } => Event::Started { incarnation }, Event::Ready => Event::Ready, Event::Joined { id, incarnation, addr } => Event::Joined { id, incarnation, addr }, Event::Updated { id } => Event::Updated { id }, Event::AddrChanged { id, addr } => Event::AddrChanged { id, addr }, Event::Left { id, incarnation } => Event::Left { id, incarnation }, Event::Opinion { observer, target, incarnation, opinion, phi } => Event::Opinion { observer, target, incarnation, opinion, phi }, Event::Unobserved { id, incarnation } => Event::Unobserved { id, incarnation }, Event::ProcessPaused { length } => Event::ProcessPaused { length }, Event::SeedsSilent { rounds } => Event::SeedsSilent { rounds }, Event::Refused { by, reason } => Event::Refused { by, reason }, Event::NameConflict { id, incarnation, known, other } => Event::NameConflict { id, incarnation, known, other }, Event::Superseded { incarnation } => Event::Superseded { incarnation }, Event::LeaveDone { acknowledged, told } => Event::LeaveDone { acknowledged, told }, Event::Verdict { id, incarnation, verdict } => Event::Verdict { id, incarnation, verdict }, Event::View { view } => Event::View { view }, Event::Standing { standing, epoch } => Event::Standing { standing, epoch }, Event::Lease { lease, token, state } => Event::Lease { lease, token, state }, Event::FoundersMissing { names } => Event::FoundersMissing { names }, Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease } => Event::FoundersDiffer { by, theirs, ours, their_lease, our_lease }, Event::LeaseLengthUnfit { length, problem } => Event::LeaseLengthUnfit { length, problem }, Event::RequestDenied { reason } => Event::RequestDenied { reason }, Event::StorageFailed => Event::StorageFailed, Event::Lagged { lost } => Event::Lagged { lost }, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Event>(); };

pub fn refusal(it: Refusal) -> Refusal { match it { Refusal::Incarnation { highest } => Refusal::Incarnation { highest }, Refusal::NameConflict => Refusal::NameConflict, Refusal::Full => Refusal::Full, Refusal::Rewound { highest } => Refusal::Rewound { highest }, Refusal::BelowFloor { highest } => Refusal::BelowFloor { highest }, other => other, } }
pub fn refusal_highest(it: &Refusal) -> Option<Incarnation> { Refusal::highest(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Refusal>(); };

pub fn boot_id(it: BootId) -> BootId { let BootId(x0) = it; BootId(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<BootId>(); };

pub fn identity(it: Identity) -> Identity { let Identity { id, storage, incarnation, boot } = it; Identity { id, storage, incarnation, boot } }
pub fn identity_life(it: &Identity) -> Life { Identity::life(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Identity>(); };

pub const INCARNATION_FIRST: Incarnation = Incarnation::FIRST;
pub const INCARNATION_MAX: Incarnation = Incarnation::MAX;
pub fn incarnation_new(value: u64) -> Result<Incarnation, IdError> { Incarnation::new(value) }
pub const fn incarnation_get(it: Incarnation) -> u64 { Incarnation::get(it) }
pub fn incarnation_next(it: Incarnation) -> Incarnation { Incarnation::next(it) }
pub fn u64_from_incarnation(it: Incarnation) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Incarnation>(); };

pub const NODE_ID_LEN_MAX: usize = NodeId::LEN_MAX;
pub fn node_id_new(name: impl AsRef<str>) -> Result<NodeId, IdError> { NodeId::new(name) }
pub fn node_id_as_str(it: &NodeId) -> &str { NodeId::as_str(it) }
pub fn node_id_key(it: &NodeId) -> Key { NodeId::key(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Display + Eq + FromStr + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<NodeId>(); };

pub fn storage_id(it: StorageId) -> StorageId { let StorageId(x0) = it; StorageId(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<StorageId>(); };

pub const VERSION_FIRST: Version = Version::FIRST;
pub const VERSION_MAX: Version = Version::MAX;
pub fn version_new(value: u64) -> Result<Version, IdError> { Version::new(value) }
pub const fn version_get(it: Version) -> u64 { Version::get(it) }
pub fn version_next(it: Version) -> Version { Version::next(it) }
pub fn u64_from_version(it: Version) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Version>(); };

pub fn opinion(it: Opinion) -> Opinion { match it { Opinion::Trust => Opinion::Trust, Opinion::Suspect => Opinion::Suspect, Opinion::Unsure => Opinion::Unsure, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Opinion>(); };

pub fn suspicion(it: Suspicion) -> Suspicion { let Suspicion { observer, opinion, phi } = it; Suspicion { observer, opinion, phi } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Suspicion>(); };

pub const METADATA_COUNT_MAX: usize = Metadata::COUNT_MAX;
pub const METADATA_KEY_LEN_MAX: usize = Metadata::KEY_LEN_MAX;
pub const METADATA_VALUE_LEN_MAX: usize = Metadata::VALUE_LEN_MAX;
pub const METADATA_TOTAL_LEN_MAX: usize = Metadata::TOTAL_LEN_MAX;
pub fn metadata_value<'a>(it: &'a Metadata, key: &str) -> Option<&'a str> { Metadata::value(it, key) }
pub fn metadata_iter(it: &Metadata) -> impl ExactSizeIterator<Item = (&str, &str)> { Metadata::iter(it) }
pub fn metadata_set(it: &mut Metadata, key: &str, value: &str) -> Result<bool, MetadataError> { Metadata::set(it, key, value) }
pub fn metadata_remove(it: &mut Metadata, key: &str) -> bool { Metadata::remove(it, key) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Metadata>(); };

pub fn pause_clamped(length: Duration) -> Pause { Pause::clamped(length) }
pub fn pause_get(it: Pause) -> Duration { Pause::get(it) }
pub fn u32_from_pause(it: Pause) -> u32 { u32::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + TryFrom<u32> + for<'de> Deserialize<'de>>() {} has::<Pause>(); };

pub fn record(it: Record) -> Record { let Record { identity, version, addr, status, metadata } = it; Record { identity, version, addr, status, metadata } }
pub fn record_stamp(it: &Record) -> (Incarnation, Version) { Record::stamp(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Record>(); };

pub fn status(it: Status) -> Status { match it { Status::Running => Status::Running, Status::Pausing { max } => Status::Pausing { max }, Status::Left => Status::Left, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Status>(); };

pub fn verdict(it: Verdict) -> Verdict { match it { Verdict::Alive => Verdict::Alive, Verdict::Suspended { epoch } => Verdict::Suspended { epoch }, Verdict::Dead { epoch } => Verdict::Dead { epoch }, Verdict::Left { epoch } => Verdict::Left { epoch }, Verdict::Undecided => Verdict::Undecided, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Verdict>(); };

pub fn same_wire_envelope(it: gossip::wire::Envelope) -> gossip::core::quorum::Envelope { it }
pub fn same_wire_message(it: gossip::wire::Message) -> gossip::core::quorum::Message { it }
pub fn same_wire_standing(it: gossip::wire::Standing) -> gossip::core::quorum::Standing { it }
pub fn same_wire_ballot(it: gossip::wire::Ballot) -> gossip::core::register::Ballot { it }
pub fn same_wire_register_message(it: gossip::wire::RegisterMessage) -> gossip::core::register::RegisterMessage { it }
pub fn same_wire_round(it: gossip::wire::Round) -> gossip::core::register::Round { it }
pub fn same_denial(it: gossip::Denial) -> gossip::core::quorum::Denial { it }
pub fn same_epoch(it: gossip::Epoch) -> gossip::core::quorum::Epoch { it }
pub fn same_genesis_id(it: gossip::GenesisId) -> gossip::core::quorum::GenesisId { it }
pub use gossip::LeaseName as SameLeaseName;
pub fn same_lease_state(it: gossip::LeaseState) -> gossip::core::quorum::LeaseState { it }
pub fn same_standing(it: gossip::Standing) -> gossip::core::quorum::Standing { it }
pub fn same_storage_state(it: gossip::StorageState) -> gossip::core::quorum::StorageState { it }
pub fn same_view(it: gossip::View) -> gossip::core::quorum::View { it }
pub fn same_link(it: gossip::Link) -> gossip::core::Link { it }
pub fn same_member(it: gossip::Member) -> gossip::core::Member { it }
pub const SAME_DATAGRAM_MAX: bool = gossip::DATAGRAM_MAX == gossip::wire::DATAGRAM_MAX;}

mod gossip_core {
//! Each public item of `gossip::core`, used once as programs may use it.

use gossip::{CommandError, Counters, Event, Identity, Link, Member, NodeId, Now, Record, SetError,
    Suspicion, Verdict};
use gossip::core::{End, Node, Over, Roster, Setup, Transmit, Why};
use gossip::core::quorum::{Durable, Quorum};
use std::fmt::Debug;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

pub fn roster_new(records: impl IntoIterator<Item = Arc<Record>>) -> Roster { Roster::new(records) }
pub fn roster_len(it: &Roster) -> usize { Roster::len(it) }
pub fn roster_is_empty(it: &Roster) -> bool { Roster::is_empty(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<Roster>(); };

pub fn end(it: End) -> End { match it { End::Superseded { incarnation } => End::Superseded { incarnation }, End::Left { acknowledged, told } => End::Left { acknowledged, told }, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<End>(); };

pub fn over(it: Over) -> Over { let Over { highest, why } = it; Over { highest, why } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Over>(); };

pub fn why(it: Why) -> Why { match it { Why::Evicted { epoch } => Why::Evicted { epoch }, Why::TooLow => Why::TooLow, Why::BelowFloor => Why::BelowFloor, Why::Rewound => Why::Rewound, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Why>(); };

pub fn transmit(it: Transmit) -> Transmit { let Transmit { to, len } = it; Transmit { to, len } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Transmit>(); };

pub fn link(it: Link) -> Link { let Link { rtt, ack_lag } = it; Link { rtt, ack_lag } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Link>(); };

pub fn member(it: Member) -> Member { let Member { record, opinion, accusers, link, verdict } = it; Member { record, opinion, accusers, link, verdict } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<Member>(); };

pub fn call_between_looks(interval: Duration) -> Duration { gossip::core::between_looks(interval) }
pub fn setup(it: Setup) -> Setup { let Setup { config, identity, addr, seeds, metadata, durable, rng_seed } = it; Setup { config, identity, addr, seeds, metadata, durable, rng_seed } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<Setup>(); };

pub fn node_set_metadata(it: &mut Node, now: Now, key: &str, value: &str) -> Result<bool, SetError> { Node::set_metadata(it, now, key, value) }
pub fn node_remove_metadata(it: &mut Node, now: Now, key: &str) -> Result<bool, CommandError> { Node::remove_metadata(it, now, key) }
pub fn node_set_addr(it: &mut Node, now: Now, addr: SocketAddr) -> Result<(), CommandError> { Node::set_addr(it, now, addr) }
pub fn node_set_seeds(it: &mut Node, now: Now, seeds: Vec<SocketAddr>) { Node::set_seeds(it, now, seeds) }
pub fn node_introduce(it: &mut Node, now: Now, records: impl IntoIterator<Item = Arc<Record>>) { Node::introduce(it, now, records) }
pub fn node_introduce_all(it: &mut Node, now: Now, roster: &Roster) { Node::introduce_all(it, now, roster) }
pub fn node_announce_pause(it: &mut Node, now: Now, max: Duration) -> Result<(), CommandError> { Node::announce_pause(it, now, max) }
pub fn node_resume(it: &mut Node, now: Now) -> Result<(), CommandError> { Node::resume(it, now) }
pub fn node_leave(it: &mut Node, now: Now) -> Result<(), CommandError> { Node::leave(it, now) }
pub fn node_end(it: &Node) -> Option<End> { Node::end(it) }
pub fn node_is_ready(it: &Node) -> bool { Node::is_ready(it) }
pub fn node_over(it: &Node) -> Option<Over> { Node::over(it) }
pub fn node_is_rewound(it: &Node) -> bool { Node::is_rewound(it) }
pub fn node_identity(it: &Node) -> &Identity { Node::identity(it) }
pub fn node_record(it: &Node) -> &Arc<Record> { Node::record(it) }
pub fn node_members(it: &Node) -> impl Iterator<Item = Member> { Node::members(it) }
pub fn node_member(it: &Node, id: &NodeId) -> Option<Member> { Node::member(it, id) }
pub fn node_suspicion(it: &Node, id: &NodeId, now: Duration) -> Vec<Suspicion> { Node::suspicion(it, id, now) }
pub fn node_opinions(it: &Node, observer: &NodeId, now: Duration) -> Vec<(NodeId, Suspicion)> { Node::opinions(it, observer, now) }
pub fn node_can_wait(it: &Node, now: Duration) -> bool { Node::can_wait(it, now) }
pub fn node_revision(it: &Node) -> u64 { Node::revision(it) }
pub fn node_counters(it: &Node) -> Counters { Node::counters(it) }
pub fn node_count_on(it: &mut Node, earlier: Counters) { Node::count_on(it, earlier) }
pub fn node_is_stopped(it: &Node) -> bool { Node::is_stopped(it) }
pub fn node_verdict(it: &Node, id: &NodeId) -> Verdict { Node::verdict(it, id) }
pub fn node_acquire(it: &mut Node, now: Now, lease: &NodeId) -> Result<bool, CommandError> { Node::acquire(it, now, lease) }
pub fn node_release(it: &mut Node, now: Now, lease: &NodeId) -> Result<bool, CommandError> { Node::release(it, now, lease) }
pub fn node_change_voters(it: &mut Node, now: Now, names: &[NodeId]) -> Result<(), CommandError> { Node::change_voters(it, now, names) }
pub fn node_change_lease_length(it: &mut Node, now: Now, length: Duration) -> Result<(), SetError> { Node::change_lease_length(it, now, length) }
pub fn node_is_leaving(it: &Node) -> bool { Node::is_leaving(it) }
pub fn node_quorum(it: &Node) -> &Quorum { Node::quorum(it) }
pub fn node_handle_written(it: &mut Node, now: Now, good: bool) { Node::handle_written(it, now, good) }
pub fn node_poll_write(it: &mut Node) -> Option<&Durable> { Node::poll_write(it) }
pub fn node_new(now: Now, setup: Setup) -> Node { Node::new(now, setup) }
pub fn node_handle_datagram(it: &mut Node, now: Now, from: SocketAddr, bytes: &[u8]) { Node::handle_datagram(it, now, from, bytes) }
pub fn node_handle_arrived(it: &mut Node, now: Now, arrived: Duration, from: SocketAddr, bytes: &[u8]) { Node::handle_arrived(it, now, arrived, from, bytes) }
pub fn node_handle_timeout(it: &mut Node, now: Now) { Node::handle_timeout(it, now) }
pub fn node_poll_transmit(it: &mut Node, buf: &mut [u8; 1200]) -> Option<Transmit> { Node::poll_transmit(it, buf) }
pub fn node_poll_timeout(it: &Node) -> Option<Duration> { Node::poll_timeout(it) }
pub fn node_poll_event(it: &mut Node) -> Option<Event> { Node::poll_event(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug>() {} has::<Node>(); };
}

mod gossip_core_quorum {
//! Each public item of `gossip::core::quorum`, used once as programs may use it.

use gossip::{ConfigError, Denial, Epoch, GenesisId, Identity, Incarnation, LeaseName, LeaseState, NodeId,
    Now, Standing, StorageId, StorageState, View};
use gossip::core::quorum::{Cause, Delta, Durable, Electorate, Founders, Gone, Grant, Inapplicable, Journal,
    Load, Moment, Names, Output, Outputs, Quorum, Recipient, Settings, Sighting, Start, Subject, Suspension,
    Table, VOTERS_MAX, Voters, VouchFor, Vouched, Vouching, Wanted, Wish, Witness};
use gossip::core::register::{Ballots, Register};
use gossip::wire::{Envelope, Key, Message, RegisterMessage};
use serde::{Deserialize, Serialize};
use std::fmt::{Debug, Display};
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

pub fn moment(it: Moment) -> Moment { let Moment { boot, raw } = it; Moment { boot, raw } }
pub fn moment_plus(it: Moment, length: Duration) -> Moment { Moment::plus(it, length) }
pub fn moment_latest(it: Moment, other: Moment) -> Moment { Moment::latest(it, other) }
pub fn moment_passed_on_either(it: Moment, now: Moment) -> bool { Moment::passed_on_either(it, now) }
pub fn moment_passed_on_both(it: Moment, now: Moment) -> bool { Moment::passed_on_both(it, now) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + From<Now> + Hash + Ord + PartialEq + PartialOrd>() {} has::<Moment>(); };

pub fn delta(it: Delta) -> Delta { match it { Delta::Suspend(x0) => Delta::Suspend(x0), Delta::Restore(x0) => Delta::Restore(x0), Delta::Evict(x0) => Delta::Evict(x0), Delta::Acquire { lease, owner, request } => Delta::Acquire { lease, owner, request }, Delta::Release { lease, owner, token } => Delta::Release { lease, owner, token }, Delta::Leave(x0) => Delta::Leave(x0), Delta::Seal(x0) => Delta::Seal(x0), Delta::Unseal => Delta::Unseal, Delta::Change => Delta::Change, Delta::SetVouch(x0) => Delta::SetVouch(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Delta>(); };

pub fn subject(it: Subject) -> Subject { let Subject { id, incarnation } = it; Subject { id, incarnation } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Subject>(); };

pub fn alias_subjects(it: gossip::core::quorum::Subjects) -> Table<NodeId, Incarnation, 8> { it }
pub fn founders(it: Founders) -> Founders { let Founders { voters, vouch_for } = it; Founders { voters, vouch_for } }
pub fn founders_id(it: &Founders) -> GenesisId { Founders::id(it) }
pub fn founders_view(it: &Founders) -> View { Founders::view(it) }
pub fn founders_names(it: &Founders) -> Vec<NodeId> { Founders::names(it) }
pub fn founders_has(it: &Founders, storage: &StorageId) -> bool { Founders::has(it, storage) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Founders>(); };

pub fn durable(it: Durable) -> Durable { let Durable { founders, view, ballots, vouch_for_max } = it; Durable { founders, view, ballots, vouch_for_max } }
pub fn durable_begins_at(it: &Durable, next: Incarnation) -> Incarnation { Durable::begins_at(it, next) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Durable>(); };

pub fn journal_new(found: Durable, disk: bool) -> Journal { Journal::new(found, disk) }
pub fn journal_stored(it: &Journal) -> &Durable { Journal::stored(it) }
pub fn journal_newest(it: &Journal) -> &Durable { Journal::newest(it) }
pub fn journal_is_settled(it: &Journal) -> bool { Journal::is_settled(it) }
pub fn journal_is_broken(it: &Journal) -> bool { Journal::is_broken(it) }
pub fn journal_storage(it: &Journal) -> StorageState { Journal::storage(it) }
pub fn journal_version(it: &Journal) -> u64 { Journal::version(it) }
pub fn journal_written_version(it: &Journal) -> u64 { Journal::written_version(it) }
pub fn journal_ballots(it: &Journal) -> &Ballots { Journal::ballots(it) }
pub fn journal_change<R>(it: &mut Journal, change: impl FnOnce(&mut Durable) -> R) -> R { Journal::change(it, change) }
pub fn journal_change_ballots(it: &mut Journal, act: impl FnOnce(&mut Ballots) -> RegisterMessage) -> RegisterMessage { Journal::change_ballots(it, act) }
pub fn journal_poll_write(it: &mut Journal) -> Option<&Durable> { Journal::poll_write(it) }
pub fn journal_writing(it: &Journal) -> Option<&Durable> { Journal::writing(it) }
pub fn journal_on_written(it: &mut Journal, good: bool) { Journal::on_written(it, good) }
pub fn journal_give_up(it: &mut Journal) { Journal::give_up(it) }
pub fn journal_view(it: &Journal) -> Option<&Arc<View>> { Journal::view(it) }
pub fn journal_newest_epoch(it: &Journal) -> Option<Epoch> { Journal::newest_epoch(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq>() {} has::<Journal>(); };

pub fn output(it: Output) -> Output { match it { Output::Send { to, message } => Output::Send { to, message }, Output::Adopted { view, before, decided_here } => Output::Adopted { view, before, decided_here }, Output::Call { member, question } => Output::Call { member, question }, Output::BelowFloor { floor } => Output::BelowFloor { floor }, Output::Event(x0) => Output::Event(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Output>(); };

pub fn outputs_push(it: &mut Outputs, output: Output, version: u64) { Outputs::push(it, output, version) }
pub fn outputs_pop(it: &mut Outputs, written: u64) -> Option<Output> { Outputs::pop(it, written) }
pub fn outputs_forget_unwritten(it: &mut Outputs, written: u64) { Outputs::forget_unwritten(it, written) }
pub fn outputs_len(it: &Outputs) -> usize { Outputs::len(it) }
pub fn outputs_is_empty(it: &Outputs) -> bool { Outputs::is_empty(it) }
pub fn outputs_adopted(it: &Outputs) -> usize { Outputs::adopted(it) }
pub fn outputs_dropped(it: &Outputs) -> u64 { Outputs::dropped(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + PartialEq>() {} has::<Outputs>(); };

pub fn storage_state(it: StorageState) -> StorageState { match it { StorageState::None => StorageState::None, StorageState::Good => StorageState::Good, StorageState::Failed => StorageState::Failed, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq>() {} has::<StorageState>(); };

pub fn lease_state(it: LeaseState) -> LeaseState { match it { LeaseState::Granted => LeaseState::Granted, LeaseState::Endangered { remaining } => LeaseState::Endangered { remaining }, LeaseState::Expired => LeaseState::Expired, LeaseState::Lost => LeaseState::Lost, LeaseState::Released => LeaseState::Released, LeaseState::Denied(x0) => LeaseState::Denied(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<LeaseState>(); };

pub fn wanted(it: Wanted) -> Wanted { match it { Wanted::Grant { request } => Wanted::Grant { request }, Wanted::Held { token } => Wanted::Held { token }, Wanted::Return { token, again } => Wanted::Return { token, again }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Wanted>(); };

pub fn load(it: Load) -> Load { let Load { outputs, adopted, cases, inquiries, requests, steps, snapshots } = it; Load { outputs, adopted, cases, inquiries, requests, steps, snapshots } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Load>(); };

pub fn denial(it: Denial) -> Denial { match it { Denial::Full => Denial::Full, Denial::EarlierLife => Denial::EarlierLife, Denial::Voters => Denial::Voters, Denial::Unchanged => Denial::Unchanged, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Denial>(); };

pub fn envelope(it: Envelope) -> Envelope { let Envelope { genesis, from, message } = it; Envelope { genesis, from, message } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Envelope>(); };

pub fn message(it: Message) -> Message { match it { Message::Founding { founders, complete } => Message::Founding { founders, complete }, Message::Misfounded { names } => Message::Misfounded { names }, Message::Register { base, hash, message } => Message::Register { base, hash, message }, Message::Ask { question, subject } => Message::Ask { question, subject }, Message::Answer { question, subject, opinion } => Message::Answer { question, subject, opinion }, Message::Certificate { subject, since } => Message::Certificate { subject, since }, Message::Inquire { question, subject } => Message::Inquire { question, subject }, Message::Testimony { question, opinion, silent_ms } => Message::Testimony { question, opinion, silent_ms }, Message::Sealed { epoch, certified } => Message::Sealed { epoch, certified }, Message::Enlist => Message::Enlist, Message::Enlisted { name } => Message::Enlisted { name }, Message::Fetch { after, snapshot } => Message::Fetch { after, snapshot }, Message::Decided { epoch, before, delta } => Message::Decided { epoch, before, delta }, Message::Snapshot { epoch, hash, len, at, part } => Message::Snapshot { epoch, hash, len, at, part }, Message::Request { owner, number, wish } => Message::Request { owner, number, wish }, Message::Denied { number, reason } => Message::Denied { number, reason }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Message>(); };

pub fn alias_names(it: gossip::core::quorum::Names) -> Table<NodeId, (), { VOTERS_MAX }> { it }
pub fn recipient(it: Recipient) -> Recipient { match it { Recipient::Voter(x0) => Recipient::Voter(x0), Recipient::Sender(x0, x1) => Recipient::Sender(x0, x1), Recipient::Member(x0) => Recipient::Member(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Recipient>(); };

pub fn wish(it: Wish) -> Wish { match it { Wish::Acquire { lease } => Wish::Acquire { lease }, Wish::Release { lease, token } => Wish::Release { lease, token }, Wish::Leave => Wish::Leave, Wish::Change { voters, since } => Wish::Change { voters, since }, Wish::SetVouch { length } => Wish::SetVouch { length }, Wish::Unseal { since } => Wish::Unseal { since }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Wish>(); };

pub fn standing(it: Standing) -> Standing { match it { Standing::Unvoted => Standing::Unvoted, Standing::InQuorum => Standing::InQuorum, Standing::Isolated => Standing::Isolated, Standing::Evicted => Standing::Evicted, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Standing>(); };

pub fn table_len<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> usize { <Table<K, V, MAX>>::len(it) }
pub fn table_is_empty<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> bool { <Table<K, V, MAX>>::is_empty(it) }
pub fn table_is_full<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> bool { <Table<K, V, MAX>>::is_full(it) }
pub fn table_get<'a, K: Ord, V, const MAX: usize>(it: &'a Table<K, V, MAX>, key: &K) -> Option<&'a V> { <Table<K, V, MAX>>::get(it, key) }
pub fn table_contains<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>, key: &K) -> bool { <Table<K, V, MAX>>::contains(it, key) }
pub fn table_insert<K: Ord, V, const MAX: usize>(it: &mut Table<K, V, MAX>, key: K, value: V) -> bool { <Table<K, V, MAX>>::insert(it, key, value) }
pub fn table_remove<K: Ord, V, const MAX: usize>(it: &mut Table<K, V, MAX>, key: &K) -> Option<V> { <Table<K, V, MAX>>::remove(it, key) }
pub fn table_retain<K: Ord, V, const MAX: usize>(it: &mut Table<K, V, MAX>, wanted: impl FnMut(&K, &V) -> bool) { <Table<K, V, MAX>>::retain(it, wanted) }
pub fn table_iter<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> impl ExactSizeIterator<Item = (&K, &V)> + DoubleEndedIterator + Clone { <Table<K, V, MAX>>::iter(it) }
pub fn table_keys<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> impl ExactSizeIterator<Item = &K> + DoubleEndedIterator + Clone { <Table<K, V, MAX>>::keys(it) }

pub fn cause(it: Cause) -> Cause { match it { Cause::Dead => Cause::Dead, Cause::Left => Cause::Left, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Cause>(); };

pub fn electorate(it: Electorate) -> Electorate { let Electorate { since, voters, next } = it; Electorate { since, voters, next } }
pub fn electorate_votes(it: &Electorate, storage: &StorageId) -> bool { Electorate::votes(it, storage) }
pub fn electorate_vouches(it: &Electorate, storage: &StorageId) -> bool { Electorate::vouches(it, storage) }
pub fn electorate_majority(it: &Electorate, says: impl Fn(&StorageId) -> bool) -> bool { Electorate::majority(it, says) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Electorate>(); };

pub const EPOCH_GENESIS: Epoch = Epoch::GENESIS;
pub const EPOCH_MAX: Epoch = Epoch::MAX;
pub const fn epoch_get(it: Epoch) -> u64 { Epoch::get(it) }
pub fn epoch_next(it: Epoch) -> Epoch { Epoch::next(it) }
pub fn u64_from_epoch(it: Epoch) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Epoch>(); };

pub const THE_GONE_MAX: usize = gossip::core::quorum::GONE_MAX;
pub fn genesis_id(it: GenesisId) -> GenesisId { let GenesisId(x0) = it; GenesisId(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<GenesisId>(); };

pub fn gone(it: Gone) -> Gone { let Gone { incarnation, cause, epoch } = it; Gone { incarnation, cause, epoch } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Gone>(); };

pub fn grant(it: Grant) -> Grant { let Grant { owner, request, token } = it; Grant { owner, request, token } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Grant>(); };

pub fn inapplicable(it: Inapplicable) -> Inapplicable { match it { Inapplicable::Moot => Inapplicable::Moot, Inapplicable::Barred => Inapplicable::Barred, Inapplicable::Held => Inapplicable::Held, Inapplicable::EarlierLife => Inapplicable::EarlierLife, Inapplicable::Votes => Inapplicable::Votes, Inapplicable::Full => Inapplicable::Full, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Inapplicable>(); };

pub const THE_LEASES_MAX: usize = gossip::core::quorum::LEASES_MAX;
pub fn alias_lease_name(it: gossip::LeaseName) -> NodeId { it }
pub const THE_SUSPENDED_MAX: usize = gossip::core::quorum::SUSPENDED_MAX;
pub fn suspension(it: Suspension) -> Suspension { let Suspension { incarnation, since } = it; Suspension { incarnation, since } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Suspension>(); };

pub const THE_VOTERS_MAX: usize = gossip::core::quorum::VOTERS_MAX;
pub fn view(it: View) -> View { let View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } = it; View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }
pub fn view_genesis(id: GenesisId, voters: Voters, vouch_for: VouchFor) -> View { View::genesis(id, voters, vouch_for) }
pub fn view_is_gone(it: &View, id: &NodeId, incarnation: Incarnation) -> bool { View::is_gone(it, id, incarnation) }
pub fn view_suspension(it: &View, id: &NodeId, incarnation: Incarnation) -> Option<Suspension> { View::suspension(it, id, incarnation) }
pub fn view_is_good(it: &View, id: &NodeId, incarnation: Incarnation) -> bool { View::is_good(it, id, incarnation) }
pub fn view_outranks<'a>(it: &'a View, whom: &Identity) -> Option<&'a Identity> { View::outranks(it, whom) }
pub fn view_hash(it: &View) -> u64 { View::hash(it) }
pub fn view_after(it: &View, delta: &Delta) -> Result<Arc<View>, Inapplicable> { View::after(it, delta) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<View>(); };

pub fn alias_voters(it: gossip::core::quorum::Voters) -> Table<StorageId, NodeId, { VOTERS_MAX }> { it }
pub const VOUCH_FOR_MIN: Duration = VouchFor::MIN;
pub const VOUCH_FOR_MAX: Duration = VouchFor::MAX;
pub fn vouch_for_clamped(length: Duration) -> VouchFor { VouchFor::clamped(length) }
pub fn vouch_for_get(it: VouchFor) -> Duration { VouchFor::get(it) }
pub fn u32_from_vouch_for(it: VouchFor) -> u32 { u32::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u32> + for<'de> Deserialize<'de>>() {} has::<VouchFor>(); };

pub fn call_majority(voters: &Voters, says: impl Fn(&StorageId) -> bool) -> bool { gossip::core::quorum::majority(voters, says) }
pub fn vouched_adopt(it: &mut Vouched, view: &View) { Vouched::adopt(it, view) }
pub fn vouched_count(it: &mut Vouched, voter: StorageId, electorate: Epoch, sent: Moment, lease: Duration) { Vouched::count(it, voter, electorate, sent, lease) }
pub fn vouched_until(it: &Vouched) -> Moment { Vouched::until(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + Hash + PartialEq>() {} has::<Vouched>(); };

pub fn call_lease_of(voucher: VouchFor, rho: f64, margin: Duration) -> Duration { gossip::core::quorum::lease_of(voucher, rho, margin) }
pub fn vouching_new(start: Moment, longest: Option<Duration>) -> Vouching { Vouching::new(start, longest) }
pub fn vouching_vouch(it: &mut Vouching, view: &View, own: &StorageId, whom: &Identity, receipt: Moment) -> bool { Vouching::vouch(it, view, own, whom, receipt) }
pub fn vouching_until(it: &Vouching, subject: &Subject) -> Moment { Vouching::until(it, subject) }
pub fn vouching_last(it: &Vouching) -> Moment { Vouching::last(it) }
pub fn vouching_forget(it: &mut Vouching, now: Moment) { Vouching::forget(it, now) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq>() {} has::<Vouching>(); };

pub fn sighting(it: Sighting) -> Sighting { let Sighting { opinion, heard, outlived, deaf, isolated } = it; Sighting { opinion, heard, outlived, deaf, isolated } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Sighting>(); };

pub struct OwnWitness;
impl Witness for OwnWitness { fn sight(&self, _: &Subject) -> Option<Sighting> { unimplemented!() } fn suspects(&self) -> Vec<Subject> { unimplemented!() } fn trusts(&self, _: &StorageId, _: &NodeId) -> bool { unimplemented!() } fn heard_since(&self, _: &StorageId, _: &NodeId) -> Option<Duration> { unimplemented!() } fn identity(&self, _: &NodeId) -> Option<Identity> { unimplemented!() } fn observers(&self, _: &Subject) -> Vec<Key> { unimplemented!() } }

pub fn settings(it: Settings) -> Settings { let Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } = it; Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } }
pub fn settings_check_vouch(it: &Settings, length: Duration) -> Result<(), ConfigError> { Settings::check_vouch(it, length) }
pub fn settings_check_lease(it: &Settings, length: Duration) -> Result<(), ConfigError> { Settings::check_lease(it, length) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Settings>(); };

pub fn quorum_hear_of_history<R: Register>(it: &mut Quorum<R>, epoch: Option<Epoch>) { <Quorum<R>>::hear_of_history(it, epoch) }
pub fn quorum_handle_epoch<R: Register>(it: &mut Quorum<R>, from: Recipient, epoch: Option<Epoch>) { <Quorum<R>>::handle_epoch(it, from, epoch) }
pub fn quorum_newest_step<R: Register>(it: &Quorum<R>) -> Option<Message> { <Quorum<R>>::newest_step(it) }
pub fn quorum_spared_by_floor<R: Register>(it: &mut Quorum<R>, floor: Incarnation) -> bool { <Quorum<R>>::spared_by_floor(it, floor) }
pub fn quorum_handle_pong<R: Register>(it: &mut Quorum<R>, now: Now, question: u32, id: &NodeId, incarnation: Incarnation) { <Quorum<R>>::handle_pong(it, now, question, id, incarnation) }
pub fn quorum_handle_uncallable<R: Register>(it: &mut Quorum<R>, question: u32) { <Quorum<R>>::handle_uncallable(it, question) }
pub fn quorum_set_waiting<R: Register>(it: &mut Quorum<R>, waits: bool) { <Quorum<R>>::set_waiting(it, waits) }
pub fn quorum_gist<R: Register + Hash>(it: &Quorum<R>, into: &mut impl Hasher) { <Quorum<R>>::gist(it, into) }
pub fn quorum_register<R: Register + Hash>(it: &Quorum<R>) -> &R { <Quorum<R>>::register(it) }
pub fn quorum_stored<R: Register + Hash>(it: &Quorum<R>) -> &Durable { <Quorum<R>>::stored(it) }
pub fn quorum_writing<R: Register + Hash>(it: &Quorum<R>) -> Option<&Durable> { <Quorum<R>>::writing(it) }
pub fn quorum_acquire<R: Register>(it: &mut Quorum<R>, lease: &LeaseName) -> bool { <Quorum<R>>::acquire(it, lease) }
pub fn quorum_release<R: Register>(it: &mut Quorum<R>, lease: &LeaseName) -> bool { <Quorum<R>>::release(it, lease) }
pub fn quorum_leave<R: Register>(it: &mut Quorum<R>, on_record: bool) { <Quorum<R>>::leave(it, on_record) }
pub fn quorum_change_voters<R: Register>(it: &mut Quorum<R>, voters: Names) { <Quorum<R>>::change_voters(it, voters) }
pub fn quorum_set_vouch<R: Register>(it: &mut Quorum<R>, length: Duration) -> Result<(), ConfigError> { <Quorum<R>>::set_vouch(it, length) }
pub fn quorum_unseal<R: Register>(it: &mut Quorum<R>) { <Quorum<R>>::unseal(it) }
pub fn quorum_holds<R: Register>(it: &Quorum<R>, lease: &LeaseName) -> Option<Epoch> { <Quorum<R>>::holds(it, lease) }
pub fn quorum_leases<R: Register>(it: &Quorum<R>) -> impl Iterator<Item = (&LeaseName, Wanted)> { <Quorum<R>>::leases(it) }
pub fn quorum_owes_nothing<R: Register>(it: &Quorum<R>) -> bool { <Quorum<R>>::owes_nothing(it) }
pub fn quorum_wants_vouchers<R: Register>(it: &Quorum<R>) -> bool { <Quorum<R>>::wants_vouchers(it) }
pub fn quorum_load<R: Register>(it: &Quorum<R>) -> Load { <Quorum<R>>::load(it) }
pub fn quorum_set_renewing<R: Register>(it: &mut Quorum<R>, renews: bool) { <Quorum<R>>::set_renewing(it, renews) }
pub fn quorum_hear_of_own_end<R: Register>(it: &mut Quorum<R>) { <Quorum<R>>::hear_of_own_end(it) }
pub fn quorum_has_seen_floor<R: Register>(it: &Quorum<R>, whom: &Identity, shown: Option<Epoch>) -> bool { <Quorum<R>>::has_seen_floor(it, whom, shown) }
pub fn quorum_outlives_floor<R: Register>(it: &Quorum<R>, floor: Incarnation) -> bool { <Quorum<R>>::outlives_floor(it, floor) }
pub fn quorum_standing<R: Register>(it: &Quorum<R>) -> Standing { <Quorum<R>>::standing(it) }
pub fn quorum_lease_until<R: Register>(it: &Quorum<R>) -> Moment { <Quorum<R>>::lease_until(it) }
pub fn quorum_handle_voucher<R: Register>(it: &mut Quorum<R>, voter: StorageId, electorate: Epoch, length: VouchFor, sent: Moment) { <Quorum<R>>::handle_voucher(it, voter, electorate, length, sent) }
pub fn quorum_vouch<R: Register>(it: &mut Quorum<R>, whom: &Identity, receipt: Moment) -> Option<(Epoch, VouchFor)> { <Quorum<R>>::vouch(it, whom, receipt) }
pub fn quorum_vouch_for_self<R: Register>(it: &mut Quorum<R>, sent: Moment) { <Quorum<R>>::vouch_for_self(it, sent) }
pub fn quorum_new<R: Register>(now: Now, start: Start<R>) -> Quorum<R> { <Quorum<R>>::new(now, start) }
pub fn quorum_handle_message<R: Register>(it: &mut Quorum<R>, now: Now, witness: &dyn Witness, sender: Recipient, envelope: &Envelope) { <Quorum<R>>::handle_message(it, now, witness, sender, envelope) }
pub fn quorum_handle_timeout<R: Register>(it: &mut Quorum<R>, now: Now, witness: &dyn Witness) { <Quorum<R>>::handle_timeout(it, now, witness) }
pub fn quorum_handle_written<R: Register>(it: &mut Quorum<R>, now: Now, witness: &dyn Witness, good: bool) { <Quorum<R>>::handle_written(it, now, witness, good) }
pub fn quorum_distrust_disk<R: Register>(it: &mut Quorum<R>) { <Quorum<R>>::distrust_disk(it) }
pub fn quorum_advance<R: Register>(it: &mut Quorum<R>, now: Now) { <Quorum<R>>::advance(it, now) }
pub fn quorum_stalled<R: Register>(it: &mut Quorum<R>, length: Duration) { <Quorum<R>>::stalled(it, length) }
pub fn quorum_poll_output<R: Register>(it: &mut Quorum<R>) -> Option<Output> { <Quorum<R>>::poll_output(it) }
pub fn quorum_poll_write<R: Register>(it: &mut Quorum<R>) -> Option<&Durable> { <Quorum<R>>::poll_write(it) }
pub fn quorum_poll_timeout<R: Register>(it: &Quorum<R>) -> Option<Duration> { <Quorum<R>>::poll_timeout(it) }
pub fn quorum_view<R: Register>(it: &Quorum<R>) -> Option<&Arc<View>> { <Quorum<R>>::view(it) }
pub fn quorum_refused<R: Register>(it: &Quorum<R>) -> u64 { <Quorum<R>>::refused(it) }
pub fn quorum_is_broken<R: Register>(it: &Quorum<R>) -> bool { <Quorum<R>>::is_broken(it) }
pub fn quorum_storage<R: Register>(it: &Quorum<R>) -> StorageState { <Quorum<R>>::storage(it) }
pub fn quorum_envelope<R: Register>(it: &Quorum<R>, message: Message) -> Envelope { <Quorum<R>>::envelope(it, message) }

pub fn start<R>(it: Start<R>) -> Start<R> { let Start { identity, settings, found, register, rng_seed } = it; Start { identity, settings, found, register, rng_seed } }
}

mod gossip_core_register {
//! Each public item of `gossip::core::register`, used once as programs may use it.

use gossip::StorageId;
use gossip::core::quorum::Delta;
use gossip::core::register::{Ballots, Desk, Paxos, Register};
use gossip::wire::{Ballot, RegisterMessage, Round};
use serde::{Deserialize, Serialize};
use std::fmt::Debug;
use std::hash::Hash;
use std::time::Duration;

pub fn ballots(it: Ballots) -> Ballots { let Ballots { promised, accepted } = it; Ballots { promised, accepted } }
pub fn ballots_prepare(it: &mut Ballots, ballot: Ballot) -> RegisterMessage { Ballots::prepare(it, ballot) }
pub fn ballots_accept(it: &mut Ballots, ballot: Ballot, delta: &Delta) -> RegisterMessage { Ballots::accept(it, ballot, delta) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Ballots>(); };

pub fn paxos_new(timeout: Duration) -> Paxos { Paxos::new(timeout) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Register>() {} has::<Paxos>(); };

pub fn desk<'a>(it: Desk<'a>) -> Desk<'a> { let Desk { now, view, hash, own, incarnation, journal, outputs, rng } = it; Desk { now, view, hash, own, incarnation, journal, outputs, rng } }

#[derive(Debug)]
pub struct OwnRegister;
impl Register for OwnRegister { fn rebase(&mut self, _: Duration) { unimplemented!() } fn propose(&mut self, _: &mut Desk<'_>, _: Delta) -> Option<Delta> { unimplemented!() } fn handle_message(&mut self, _: &mut Desk<'_>, _: StorageId, _: &RegisterMessage) -> Option<Delta> { unimplemented!() } fn handle_timeout(&mut self, _: &mut Desk<'_>) -> Option<Delta> { unimplemented!() } fn poll_timeout(&self) -> Option<Duration> { unimplemented!() } fn is_busy(&self, _: Duration) -> bool { unimplemented!() } }

pub fn ballot(it: Ballot) -> Ballot { let Ballot { round, proposer, incarnation } = it; Ballot { round, proposer, incarnation } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Ballot>(); };

pub fn round_next(it: Round) -> Option<Round> { Round::next(it) }
pub fn round_is_absurd_after(it: Round, known: Round) -> bool { Round::is_absurd_after(it, known) }
pub fn round_towards(it: Round, heard: Round) -> Round { Round::towards(it, heard) }
pub fn u64_from_round(it: Round) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Round>(); };

pub fn register_message(it: RegisterMessage) -> RegisterMessage { match it { RegisterMessage::Prepare { ballot } => RegisterMessage::Prepare { ballot }, RegisterMessage::Promise { ballot, accepted } => RegisterMessage::Promise { ballot, accepted }, RegisterMessage::Accept { ballot, delta } => RegisterMessage::Accept { ballot, delta }, RegisterMessage::Accepted { ballot } => RegisterMessage::Accepted { ballot }, RegisterMessage::Beaten { ballot, promised } => RegisterMessage::Beaten { ballot, promised }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<RegisterMessage>(); };
}

mod gossip_faults {
//! Each public item of `gossip::faults`, used once as programs may use it.

use gossip::faults::{Direction, Fault, FaultyLink, LinkFaults};
use std::fmt::Debug;
use std::hash::Hash;
use std::net::SocketAddr;
use std::time::Instant;

pub fn direction(it: Direction) -> Direction { match it { Direction::In => Direction::In, Direction::Out => Direction::Out, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Direction>(); };

pub fn link_faults_new(seed: u64) -> LinkFaults { LinkFaults::new(seed) }
pub fn link_faults_set(it: &LinkFaults, direction: Direction, peer: Option<SocketAddr>, fault: Fault) { LinkFaults::set(it, direction, peer, fault) }
pub fn link_faults_heal_peer(it: &LinkFaults, peer: SocketAddr) { LinkFaults::heal_peer(it, peer) }
pub fn link_faults_heal(it: &LinkFaults) { LinkFaults::heal(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default>() {} has::<LinkFaults>(); };

pub fn fault(it: Fault) -> Fault { let Fault { loss, burst, duplicate, delay, jitter, overtake } = it; Fault { loss, burst, duplicate, delay, jitter, overtake } }
pub const FAULT_CUT: Fault = Fault::CUT;
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + PartialEq>() {} has::<Fault>(); };

pub fn faulty_link_new<T: Clone + AsRef<[u8]>>(fault: &Fault, seed: u64) -> FaultyLink<T> { <FaultyLink<T>>::new(fault, seed) }
pub fn faulty_link_put<T: Clone + AsRef<[u8]>>(it: &mut FaultyLink<T>, now: Instant, datagram: T) { <FaultyLink<T>>::put(it, now, datagram) }
pub fn faulty_link_poll<T: Clone + AsRef<[u8]>>(it: &mut FaultyLink<T>, now: Instant) -> Option<T> { <FaultyLink<T>>::poll(it, now) }
pub fn faulty_link_due<T: Clone + AsRef<[u8]>>(it: &FaultyLink<T>) -> Option<Instant> { <FaultyLink<T>>::due(it) }
pub fn faulty_link_under_way<T: Clone + AsRef<[u8]>>(it: &FaultyLink<T>) -> usize { <FaultyLink<T>>::under_way(it) }
}

mod gossip_wire {
//! Each public item of `gossip::wire`, used once as programs may use it.
//!
//! Its documentation says that its types change with the wire version. So no enum is matched exhaustively here, and no struct built.

use gossip::{Config, Epoch, Incarnation, Opinion, Standing, Version};
use gossip::core::quorum::VouchFor;
use gossip::wire::{Ack, Age, Bucket, Bytes, Contact, Count, Doubt, Doubts, Encoder, Frame, Head, Heartbeat,
    HeartbeatInterval, Item, Key, Level, Life, Micros, Opinions, Padding, Reject, Stamp, Sums, Survey, Tag,
    UnpackError, Voucher};
use serde::{Deserialize, Serialize};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::time::Duration;

pub fn encoder_new<'a>(config: &'a Config, buf: &'a mut [u8; 1200], from: Life, to: Tag, head: &Head) -> Encoder<'a> { <Encoder<'a>>::new(config, buf, from, to, head) }
pub fn encoder_within<'a>(it: Encoder<'a>, len: usize) -> Encoder<'a> { <Encoder<'a>>::within(it, len) }
pub fn encoder_push<'a>(it: &mut Encoder<'a>, item: &Item) -> bool { <Encoder<'a>>::push(it, item) }
pub fn encoder_room<'a>(it: &Encoder<'a>) -> usize { <Encoder<'a>>::room(it) }
pub fn encoder_finish<'a>(it: Encoder<'a>) -> usize { <Encoder<'a>>::finish(it) }

pub fn frame(it: &Frame) { let _: &Life = &it.from; let _: &Tag = &it.to; let _: &Head = &it.head; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Frame>(); };

pub fn reject(it: Reject) -> Reject { match it { Reject::Size => Reject::Size, Reject::Magic => Reject::Magic, Reject::Version => Reject::Version, Reject::Newer => Reject::Newer, Reject::Flags => Reject::Flags, Reject::Cluster => Reject::Cluster, Reject::Checksum => Reject::Checksum, Reject::Malformed => Reject::Malformed, Reject::Range => Reject::Range, Reject::Misplaced => Reject::Misplaced, other => other, } }
pub const REJECT_ALL: [Reject; 10] = Reject::ALL;
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd>() {} has::<Reject>(); };

pub fn call_decode(config: &Config, bytes: &[u8], items: &mut Vec<Item>) -> Result<Frame, Reject> { gossip::wire::decode(config, bytes, items) }
pub fn call_reseal(config: &Config, bytes: &mut [u8]) { gossip::wire::reseal(config, bytes) }
pub fn age_at_least(age: Option<Duration>, interval: Duration) -> Age { Age::at_least(age, interval) }
pub fn age_get(it: Age, interval: Duration) -> Option<Duration> { Age::get(it, interval) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Age>(); };

pub const BYTES_LEN_MAX: usize = Bytes::LEN_MAX;
pub fn bytes_of(bytes: &[u8]) -> Bytes { Bytes::of(bytes) }
pub fn bytes_get(it: &Bytes) -> &[u8] { Bytes::get(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Bytes>(); };

pub fn count_clamped(value: u64) -> Count { Count::clamped(value) }
pub fn count_get(it: Count) -> u64 { Count::get(it) }
pub fn u64_from_count(it: Count) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Count>(); };

pub fn heartbeat_interval_clamped(interval: Duration) -> HeartbeatInterval { HeartbeatInterval::clamped(interval) }
pub fn heartbeat_interval_get(it: HeartbeatInterval) -> Duration { HeartbeatInterval::get(it) }
pub fn u16_from_heartbeat_interval(it: HeartbeatInterval) -> u16 { u16::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + TryFrom<u16> + for<'de> Deserialize<'de>>() {} has::<HeartbeatInterval>(); };

pub fn micros_of(time: Duration) -> Micros { Micros::of(time) }
pub fn micros_get(it: Micros) -> Duration { Micros::get(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Micros>(); };

pub fn padding_of(len: usize) -> Padding { Padding::of(len) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Padding>(); };

pub fn tag(it: Tag) -> Tag { let Tag(x0) = it; Tag(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Tag>(); };

pub fn ack(it: &Ack) { let _: &Count = &it.seq; let _: &u32 = &it.held; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Ack>(); };

pub fn bucket_of(index: usize) -> Bucket { Bucket::of(index) }
pub fn bucket_index(it: Bucket) -> usize { Bucket::index(it) }
pub fn u8_from_bucket(it: Bucket) -> u8 { u8::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + TryFrom<u8> + for<'de> Deserialize<'de>>() {} has::<Bucket>(); };

pub fn contact(it: &Contact) { let _: &Epoch = &it.electorate; let _: &[Age; 9] = &it.ages; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Contact>(); };

pub fn head(it: Head) -> Head { match it { Head::Heartbeat(x0) => Head::Heartbeat(x0), Head::Hello { reply } => Head::Hello { reply }, Head::Welcome { observed } => Head::Welcome { observed }, Head::Refused(x0) => Head::Refused(x0), Head::Who => Head::Who, Head::Probe { nonce, target } => Head::Probe { nonce, target }, Head::Ping { nonce, origin } => Head::Ping { nonce, origin }, Head::Pong { nonce, origin } => Head::Pong { nonce, origin }, Head::Alive { nonce, life } => Head::Alive { nonce, life }, Head::Summary { bucket, sums } => Head::Summary { bucket, sums }, Head::Versions { first, last } => Head::Versions { first, last }, Head::Want => Head::Want, Head::Delta => Head::Delta, Head::Leave => Head::Leave, Head::LeaveAck { version } => Head::LeaveAck { version }, Head::Quorum(x0) => Head::Quorum(x0), other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Head>(); };

pub fn heartbeat(it: &Heartbeat) { let _: &Count = &it.seq; let _: &Micros = &it.sent; let _: &HeartbeatInterval = &it.interval; let _: &Option<Ack> = &it.ack; let _: &u16 = &it.ack_lag; let _: &Standing = &it.standing; let _: &Option<Epoch> = &it.epoch; let _: &bool = &it.returning; let _: &Option<Voucher> = &it.voucher; let _: &Option<Survey> = &it.survey; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Heartbeat>(); };

pub fn item(it: Item) -> Item { match it { Item::Record(x0) => Item::Record(x0), Item::Opinions(x0) => Item::Opinions(x0), Item::Stamp(x0) => Item::Stamp(x0), Item::Want(x0) => Item::Want(x0), Item::Padding(x0) => Item::Padding(x0), other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Item>(); };

pub fn stamp(it: &Stamp) { let _: &Key = &it.key; let _: &(Incarnation, Version) = &it.record; let _: &Option<(Incarnation, Version)> = &it.opinions; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Stamp>(); };

pub fn sums_from_fn(digest: impl FnMut(usize) -> u32) -> Sums { Sums::from_fn(digest) }
pub fn sums_iter(it: &Sums) -> impl Iterator<Item = u32> { Sums::iter(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Sums>(); };

pub fn survey(it: &Survey) { let _: &Tag = &it.digest; let _: &Option<u64> = &it.wall; let _: &Option<Contact> = &it.contact; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Survey>(); };

pub fn voucher(it: &Voucher) { let _: &Key = &it.bond; let _: &Epoch = &it.electorate; let _: &VouchFor = &it.length; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Voucher>(); };

const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<UnpackError>(); };

pub fn call_pack(value: &impl Serialize) -> Vec<u8> { gossip::wire::pack(value) }
pub fn call_unpack<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, UnpackError> { gossip::wire::unpack(bytes) }
pub fn key(it: Key) -> Key { let Key(x0) = it; Key(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Key>(); };

pub fn life(it: Life) -> Life { let Life(x0) = it; Life(x0) }
pub fn life_tag(it: Life) -> Tag { Life::tag(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Life>(); };

pub fn doubt(it: &Doubt) { let _: &Key = &it.target; let _: &Incarnation = &it.incarnation; let _: &Opinion = &it.opinion; let _: &Level = &it.level; }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Doubt>(); };

pub const DOUBTS_COUNT_MAX: usize = Doubts::COUNT_MAX;
pub fn doubts_sorted(doubts: Vec<Doubt>) -> Doubts { Doubts::sorted(doubts) }
pub fn doubts_iter(it: &Doubts) -> std::slice::Iter<'_, Doubt> { Doubts::iter(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Doubts>(); };

pub fn level_of(phi: f64) -> Level { Level::of(phi) }
pub fn level_phi(it: Level) -> f64 { Level::phi(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Level>(); };

pub fn opinions(it: &Opinions) { let _: &Key = &it.observer; let _: &Incarnation = &it.incarnation; let _: &Version = &it.version; let _: &Doubts = &it.doubts; }
pub fn opinions_stamp(it: &Opinions) -> (Incarnation, Version) { Opinions::stamp(it) }
pub fn opinions_of(it: &Opinions, target: Key) -> Option<&Doubt> { Opinions::of(it, target) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Opinions>(); };

pub const THE_DATAGRAM_MAX: usize = gossip::DATAGRAM_MAX;}

mod phi_detector {
//! Each public item of `phi_detector`, used once as programs may use it.

use phi_detector::{AccrualDetector, Arrival, Calibration, Config, ConfigError, Exponential,
    ExponentialConfig, Heard, InstantClock, Learnt, Monitor, Normal, NormalConfig, PhiDetector, Status,
    Suspicion};
use serde::{Deserialize, Serialize};
use std::borrow::Borrow;
use std::error::Error;
use std::fmt::{Debug, Display};
use std::time::{Duration, Instant};

pub struct OwnAccrualDetector;
impl AccrualDetector for OwnAccrualDetector { fn heartbeat(&mut self, _: u64, _: Duration) -> Arrival { unimplemented!() } fn phi(&self, _: Duration) -> f64 { unimplemented!() } fn deadline(&self, _: f64) -> Duration { unimplemented!() } }

pub fn arrival(it: Arrival) -> Arrival { match it { Arrival::Fresh => Arrival::Fresh, Arrival::Stale => Arrival::Stale, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Arrival>(); };

pub const CALIBRATION_LEVELS: usize = Calibration::LEVELS;
pub const fn calibration_heartbeats(it: &Calibration) -> u64 { Calibration::heartbeats(it) }
pub const fn calibration_exceeded(it: &Calibration, level: usize) -> Option<u32> { Calibration::exceeded(it, level) }
pub fn calibration_expected(it: &Calibration, level: usize) -> f64 { Calibration::expected(it, level) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + PartialEq>() {} has::<Calibration>(); };

pub const fn config_new(interval: Duration) -> Config { Config::new(interval) }
pub const fn config_learning() -> Config { Config::learning() }
pub const fn config_first_interval(it: Config, first_interval: Duration) -> Config { Config::first_interval(it, first_interval) }
pub const fn config_fast_memory(it: Config, heartbeats: u32) -> Config { Config::fast_memory(it, heartbeats) }
pub const fn config_slow_memory(it: Config, heartbeats: u32) -> Config { Config::slow_memory(it, heartbeats) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Config>(); };

pub fn phi_detector_new(config: Config) -> Result<PhiDetector, ConfigError> { PhiDetector::new(config) }
pub fn phi_detector_with_prior(config: Config, prior: &Learnt) -> Result<PhiDetector, ConfigError> { PhiDetector::with_prior(config, prior) }
pub fn phi_detector_restore(config: Config, learnt: &Learnt) -> Result<PhiDetector, ConfigError> { PhiDetector::restore(config, learnt) }
pub fn phi_detector_heartbeat(it: &mut PhiDetector, seq: u64, now: Duration) -> Arrival { PhiDetector::heartbeat(it, seq, now) }
pub fn phi_detector_heartbeat_sent(it: &mut PhiDetector, seq: u64, sent: Duration, now: Duration) -> Arrival { PhiDetector::heartbeat_sent(it, seq, sent, now) }
pub fn phi_detector_phi(it: &PhiDetector, now: Duration) -> f64 { PhiDetector::phi(it, now) }
pub fn phi_detector_deadline(it: &PhiDetector, threshold: f64) -> Duration { PhiDetector::deadline(it, threshold) }
pub fn phi_detector_stalled(it: &mut PhiDetector, length: Duration) { PhiDetector::stalled(it, length) }
pub const fn phi_detector_calibration(it: &PhiDetector) -> Calibration { PhiDetector::calibration(it) }
pub fn phi_detector_learnt(it: &PhiDetector) -> Learnt { PhiDetector::learnt(it) }
pub fn phi_detector_interval(it: &PhiDetector) -> Option<Duration> { PhiDetector::interval(it) }
pub const fn phi_detector_backwards(it: &PhiDetector) -> u64 { PhiDetector::backwards(it) }
const _: fn() = || { fn has<T: Send + Sync + AccrualDetector + Clone + Debug>() {} has::<PhiDetector>(); };

pub fn config_error(it: ConfigError) -> ConfigError { match it { ConfigError::Duration { field, value, min, max } => ConfigError::Duration { field, value, min, max }, ConfigError::Number { field, value, min, max } => ConfigError::Number { field, value, min, max }, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Error + PartialEq>() {} has::<ConfigError>(); };

pub fn exponential_new(config: ExponentialConfig) -> Result<Exponential, ConfigError> { Exponential::new(config) }
pub fn exponential_with_window<const WINDOW: usize>(config: ExponentialConfig) -> Result<Exponential<WINDOW>, ConfigError> { <Exponential<WINDOW>>::with_window(config) }
pub fn exponential_mean<const WINDOW: usize>(it: &Exponential<WINDOW>) -> Duration { <Exponential<WINDOW>>::mean(it) }
pub fn exponential_backwards<const WINDOW: usize>(it: &Exponential<WINDOW>) -> u64 { <Exponential<WINDOW>>::backwards(it) }

pub const fn exponential_config_new(first_interval: Duration) -> ExponentialConfig { ExponentialConfig::new(first_interval) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<ExponentialConfig>(); };

pub fn instant_clock_new() -> InstantClock { InstantClock::new() }
pub const fn instant_clock_since(origin: Instant) -> InstantClock { InstantClock::since(origin) }
pub fn instant_clock_now(it: &InstantClock) -> Duration { InstantClock::now(it) }
pub fn instant_clock_at(it: &InstantClock, instant: Instant) -> Duration { InstantClock::at(it, instant) }
pub fn instant_clock_instant(it: &InstantClock, time: Duration) -> Option<Instant> { InstantClock::instant(it, time) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + PartialEq>() {} has::<InstantClock>(); };

pub const fn learnt_interval(it: &Learnt) -> Option<Duration> { Learnt::interval(it) }
pub const fn learnt_calibration(it: &Learnt) -> Calibration { Learnt::calibration(it) }
pub fn learnt_pool(it: &mut Learnt, other: &Learnt) { Learnt::pool(it, other) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Learnt>(); };

pub fn heard(it: Heard) -> Heard { match it { Heard::Fresh => Heard::Fresh, Heard::Stale => Heard::Stale, Heard::TrustedAgain { suspected_since } => Heard::TrustedAgain { suspected_since }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Heard>(); };

pub fn monitor_new<K: Ord + Clone, D: AccrualDetector>(threshold: f64) -> Result<Monitor<K, D>, ConfigError> { <Monitor<K, D>>::new(threshold) }
pub fn monitor_watch<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>, peer: K, detector: D) -> Option<D> { <Monitor<K, D>>::watch(it, peer, detector) }
pub fn monitor_unwatch<K: Ord + Clone, D: AccrualDetector, Q>(it: &mut Monitor<K, D>, peer: &Q) -> Option<D> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::unwatch(it, peer) }
pub fn monitor_heartbeat<K: Ord + Clone, D: AccrualDetector, Q>(it: &mut Monitor<K, D>, peer: &Q, seq: u64, now: Duration) -> Option<Heard> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::heartbeat(it, peer, seq, now) }
pub fn monitor_arrive<K: Ord + Clone, D: AccrualDetector, Q>(it: &mut Monitor<K, D>, peer: &Q, arrival: impl FnOnce(&mut D) -> Arrival) -> Option<Heard> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::arrive(it, peer, arrival) }
pub fn monitor_poll<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>, now: Duration) -> Option<Suspicion<K>> { <Monitor<K, D>>::poll(it, now) }
pub fn monitor_next_deadline<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>) -> Option<Duration> { <Monitor<K, D>>::next_deadline(it) }
pub fn monitor_adjust<K: Ord + Clone, D: AccrualDetector, Q, R>(it: &mut Monitor<K, D>, peer: &Q, change: impl FnOnce(&mut D) -> R) -> Option<R> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::adjust(it, peer, change) }
pub fn monitor_adjust_all<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>, change: impl FnMut(&K, &mut D)) { <Monitor<K, D>>::adjust_all(it, change) }
pub fn monitor_detector<'a, K: Ord + Clone, D: AccrualDetector, Q>(it: &'a Monitor<K, D>, peer: &Q) -> Option<&'a D> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::detector(it, peer) }
pub fn monitor_status<K: Ord + Clone, D: AccrualDetector, Q>(it: &Monitor<K, D>, peer: &Q) -> Option<Status> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::status(it, peer) }
pub fn monitor_iter<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> impl Iterator<Item = (&K, Status, &D)> { <Monitor<K, D>>::iter(it) }
pub fn monitor_threshold<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> f64 { <Monitor<K, D>>::threshold(it) }
pub fn monitor_len<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> usize { <Monitor<K, D>>::len(it) }
pub fn monitor_is_empty<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> bool { <Monitor<K, D>>::is_empty(it) }

pub fn status(it: Status) -> Status { match it { Status::Trusted => Status::Trusted, Status::Suspected { since } => Status::Suspected { since }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Status>(); };

pub fn suspicion<K>(it: Suspicion<K>) -> Suspicion<K> { let Suspicion { peer, since } = it; Suspicion { peer, since } }

pub fn normal_new(config: NormalConfig) -> Result<Normal, ConfigError> { Normal::new(config) }
pub fn normal_with_window<const WINDOW: usize>(config: NormalConfig) -> Result<Normal<WINDOW>, ConfigError> { <Normal<WINDOW>>::with_window(config) }
pub fn normal_mean<const WINDOW: usize>(it: &Normal<WINDOW>) -> Duration { <Normal<WINDOW>>::mean(it) }
pub fn normal_std_dev<const WINDOW: usize>(it: &Normal<WINDOW>) -> Duration { <Normal<WINDOW>>::std_dev(it) }
pub fn normal_backwards<const WINDOW: usize>(it: &Normal<WINDOW>) -> u64 { <Normal<WINDOW>>::backwards(it) }

pub const fn normal_config_new(first_interval: Duration) -> NormalConfig { NormalConfig::new(first_interval) }
pub const fn normal_config_min_std_dev(it: NormalConfig, min_std_dev: Duration) -> NormalConfig { NormalConfig::min_std_dev(it, min_std_dev) }
pub const fn normal_config_acceptable_pause(it: NormalConfig, acceptable_pause: Duration) -> NormalConfig { NormalConfig::acceptable_pause(it, acceptable_pause) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<NormalConfig>(); };
}
