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
pub const SAME_DATAGRAM_MAX: bool = gossip::DATAGRAM_MAX == gossip::wire::DATAGRAM_MAX;