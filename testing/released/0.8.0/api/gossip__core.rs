//! Each public item of `gossip::core`, used as programs may use it.

fn clock_unknown() -> gossip::core::Clock { const { <gossip::core::Clock>::UNKNOWN } }
fn clock_now(it: &gossip::core::Clock, now: gossip::core::Now) -> std::option::Option<gossip::clock::Bounds> { <gossip::core::Clock>::now(it, now) }
fn clock_ahead(it: &gossip::core::Clock, now: gossip::core::Now) -> std::option::Option<gossip::clock::ClockOffset> { <gossip::core::Clock>::ahead(it, now) }
fn clock_traits() where gossip::core::Clock: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::transport::DATAGRAM_MAX as _;
const _: usize = gossip::core::DATAGRAM_MAX;

use gossip::member::DetectorReading as _;
fn detector_reading_fields(it: &gossip::core::DetectorReading) { let _: &gossip::Opinion = &it.opinion; let _: &f64 = &it.phi; let _: &f64 = &it.threshold; let _: &std::time::Duration = &it.silence; let _: &std::time::Duration = &it.timeout; }
fn detector_reading_traits() where gossip::core::DetectorReading: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn end_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::core::End { gossip::core::End::Superseded { incarnation } }; }
fn end_build_left() { let _ = |acknowledged: usize, told: usize| -> gossip::core::End { gossip::core::End::Left { acknowledged, told } }; }
fn end_build_store_replaced() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::core::End { gossip::core::End::StoreReplaced { cluster_id } }; }
fn end_build_wrong_store() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::core::End { gossip::core::End::WrongStore { cluster_id } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::Superseded { .. } => {}
    gossip::core::End::Left { .. } => {}
    gossip::core::End::StoreReplaced { .. } => {}
    gossip::core::End::WrongStore { .. } => {}
    _ => {}
} }
fn end_traits() where gossip::core::End: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn handover_identity<'it>(it: &'it gossip::core::Handover) -> &'it gossip::Identity { <gossip::core::Handover>::identity(it) }
fn handover_continues_from(it: &gossip::core::Handover, stored: std::option::Option<&gossip::voters::View>) -> bool { <gossip::core::Handover>::continues_from(it, stored) }
fn handover_traits() where gossip::core::Handover: serde::ser::Serialize + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn handover_traits_2<'de>() { fn has<'de>() where gossip::core::Handover: serde::de::Deserialize<'de> {} has(); }

fn instance_id_build() { let _ = |field_0: u64| -> gossip::core::InstanceId { gossip::core::InstanceId(field_0) }; }
fn instance_id_tag(it: gossip::core::InstanceId) -> gossip::wire::Tag { <gossip::core::InstanceId>::tag(it) }
fn instance_id_traits() where gossip::core::InstanceId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn instance_id_traits_2<'de>() { fn has<'de>() where gossip::core::InstanceId: serde::de::Deserialize<'de> {} has(); }

fn minor_first() -> gossip::core::Minor { const { <gossip::core::Minor>::FIRST } }
fn minor_more() -> gossip::core::Minor { const { <gossip::core::Minor>::MORE } }
fn minor_reachability() -> gossip::core::Minor { const { <gossip::core::Minor>::REACHABILITY } }
fn minor_refusals() -> gossip::core::Minor { const { <gossip::core::Minor>::REFUSALS } }
fn minor_ours() -> gossip::core::Minor { const { <gossip::core::Minor>::OURS } }
fn minor_level() -> gossip::core::Minor { const { <gossip::core::Minor>::LEVEL } }
const fn minor_get(it: gossip::core::Minor) -> u8 { <gossip::core::Minor>::get(it) }
const fn minor_new(number: u8) -> std::option::Option<gossip::core::Minor> { <gossip::core::Minor>::new(number) }
fn minor_announce(random: [u8; 11]) -> gossip::member::BootId { <gossip::core::Minor>::announce(random) }
fn minor_announced(boot: gossip::member::BootId) -> gossip::core::Minor { <gossip::core::Minor>::announced(boot) }
fn minor_traits() where gossip::core::Minor: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn node_is_overloaded(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_overloaded(it) }
fn node_set_metadata(it: &mut gossip::core::Node, now: gossip::core::Now, key: &str, value: &str) -> std::result::Result<bool, gossip::error::SetError> { <gossip::core::Node>::set_metadata(it, now, key, value) }
fn node_remove_metadata(it: &mut gossip::core::Node, now: gossip::core::Now, key: &str) -> std::result::Result<bool, gossip::error::CommandError> { <gossip::core::Node>::remove_metadata(it, now, key) }
fn node_broadcast(it: &mut gossip::core::Node, now: gossip::core::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::error::BroadcastError> { <gossip::core::Node>::broadcast(it, now, topic, body) }
fn node_set_addr(it: &mut gossip::core::Node, now: gossip::core::Now, addr: std::net::SocketAddr) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::set_addr(it, now, addr) }
fn node_set_seeds(it: &mut gossip::core::Node, now: gossip::core::Now, seeds: std::vec::Vec<std::net::SocketAddr>) { <gossip::core::Node>::set_seeds(it, now, seeds) }
fn node_poll_seed_refresh(it: &mut gossip::core::Node) -> bool { <gossip::core::Node>::poll_seed_refresh(it) }
fn node_set_address_learnt(it: &mut gossip::core::Node) { <gossip::core::Node>::set_address_learnt(it) }
fn node_is_address_learnt(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_address_learnt(it) }
fn node_introduce(it: &mut gossip::core::Node, now: gossip::core::Now, records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) { <gossip::core::Node>::introduce(it, now, records) }
fn node_introduce_all(it: &mut gossip::core::Node, now: gossip::core::Now, roster: &gossip::core::Roster) { <gossip::core::Node>::introduce_all(it, now, roster) }
fn node_announce_pause(it: &mut gossip::core::Node, now: gossip::core::Now, max: std::time::Duration) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::announce_pause(it, now, max) }
fn node_resume(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::resume(it, now) }
fn node_leave(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::leave(it, now) }
fn node_acquire(it: &mut gossip::core::Node, now: gossip::core::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::error::CommandError> { <gossip::core::Node>::acquire(it, now, lease) }
fn node_release(it: &mut gossip::core::Node, now: gossip::core::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::error::CommandError> { <gossip::core::Node>::release(it, now, lease) }
fn node_change_voters(it: &mut gossip::core::Node, now: gossip::core::Now, names: &[gossip::NodeId]) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::change_voters(it, now, names) }
fn node_change_lease_length(it: &mut gossip::core::Node, now: gossip::core::Now, length: std::time::Duration) -> std::result::Result<(), gossip::error::SetError> { <gossip::core::Node>::change_lease_length(it, now, length) }
fn node_raise_cluster_version(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::raise_cluster_version(it, now) }
fn node_heartbeats_can_wait(it: &gossip::core::Node, now: std::time::Duration) -> bool { <gossip::core::Node>::heartbeats_can_wait(it, now) }
fn node_can_wait(it: &gossip::core::Node, now: std::time::Duration) -> bool { <gossip::core::Node>::can_wait(it, now) }
fn node_exclusions(it: &gossip::core::Node) -> std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion> { <gossip::core::Node>::exclusions(it) }
fn node_exclusions_with_hold(it: &gossip::core::Node, hold: std::time::Duration) -> std::collections::BTreeMap<gossip::NodeId, gossip::pool::Exclusion> { <gossip::core::Node>::exclusions_with_hold(it, hold) }
fn node_exit_recipients(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = std::net::SocketAddr> { <gossip::core::Node>::exit_recipients(it) }
fn node_handle_exit(it: &mut gossip::core::Node, now: gossip::core::Now, notice: &gossip::exit::ExitNotice) { <gossip::core::Node>::handle_exit(it, now, notice) }
fn node_handover(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::option::Option<gossip::core::Handover> { <gossip::core::Node>::handover(it, now) }
fn node_take_over(now: gossip::core::Now, setup: gossip::core::Setup, handover: gossip::core::Handover) -> std::option::Option<gossip::core::Node> { <gossip::core::Node>::take_over(now, setup, handover) }
fn node_holder(it: &gossip::core::Node, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::Holder> { <gossip::core::Node>::holder(it, lease) }
fn node_why_waiting(it: &gossip::core::Node, now: gossip::core::Now, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::LeaseWait> { <gossip::core::Node>::why_waiting(it, now, lease) }
fn node_suspicion_level(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::option::Option<gossip::SuspicionLevel> { <gossip::core::Node>::suspicion_level(it, id, now) }
fn node_suspicion_levels(it: &gossip::core::Node, now: std::time::Duration) -> std::collections::BTreeMap<gossip::NodeId, gossip::SuspicionLevel> { <gossip::core::Node>::suspicion_levels(it, now) }
fn node_handle_port_unreachable(it: &mut gossip::core::Node, now: gossip::core::Now, to: std::net::SocketAddr, sent: std::time::Duration) { <gossip::core::Node>::handle_port_unreachable(it, now, to, sent) }
fn node_identity<'it>(it: &'it gossip::core::Node) -> &'it gossip::Identity { <gossip::core::Node>::identity(it) }
fn node_config<'it>(it: &'it gossip::core::Node) -> &'it gossip::Config { <gossip::core::Node>::config(it) }
fn node_record<'it>(it: &'it gossip::core::Node) -> &'it std::sync::Arc<gossip::Record> { <gossip::core::Node>::record(it) }
fn node_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::members(it) }
fn node_reachable_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::reachable_members(it) }
fn node_member(it: &gossip::core::Node, id: &gossip::NodeId) -> std::option::Option<gossip::Member> { <gossip::core::Node>::member(it, id) }
fn node_member_health(it: &gossip::core::Node) -> std::collections::BTreeMap<gossip::NodeId, gossip::member::Health> { <gossip::core::Node>::member_health(it) }
fn node_suspicion(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::vec::Vec<gossip::Suspicion> { <gossip::core::Node>::suspicion(it, id, now) }
fn node_detector(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::option::Option<gossip::core::DetectorReading> { <gossip::core::Node>::detector(it, id, now) }
fn node_detectors(it: &gossip::core::Node, now: std::time::Duration) -> std::collections::BTreeMap<gossip::NodeId, gossip::core::DetectorReading> { <gossip::core::Node>::detectors(it, now) }
fn node_opinions(it: &gossip::core::Node, observer: &gossip::NodeId, now: std::time::Duration) -> std::vec::Vec<(gossip::NodeId, gossip::Suspicion)> { <gossip::core::Node>::opinions(it, observer, now) }
fn node_revision(it: &gossip::core::Node) -> u64 { <gossip::core::Node>::revision(it) }
fn node_counters(it: &gossip::core::Node) -> gossip::metrics::Counters { <gossip::core::Node>::counters(it) }
fn node_inherit_counters(it: &mut gossip::core::Node, earlier: gossip::metrics::Counters) { <gossip::core::Node>::inherit_counters(it, earlier) }
fn node_verdict(it: &gossip::core::Node, id: &gossip::NodeId) -> gossip::Verdict { <gossip::core::Node>::verdict(it, id) }
fn node_is_ready(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_ready(it) }
fn node_is_stopped(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_stopped(it) }
fn node_end(it: &gossip::core::Node) -> std::option::Option<gossip::core::End> { <gossip::core::Node>::end(it) }
fn node_clock(it: &gossip::core::Node) -> gossip::core::Clock { <gossip::core::Node>::clock(it) }
fn node_member_clocks(it: &gossip::core::Node, now: gossip::core::Now) -> std::vec::Vec<gossip::clock::MemberClock> { <gossip::core::Node>::member_clocks(it, now) }
fn node_is_clock_off(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_clock_off(it) }
fn node_is_well(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_well(it) }
fn node_must_rejoin(it: &gossip::core::Node) -> std::option::Option<gossip::core::Rejoin> { <gossip::core::Node>::must_rejoin(it) }
fn node_is_rolled_back(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_rolled_back(it) }
fn node_is_leaving(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_leaving(it) }
fn node_voter_health(it: &gossip::core::Node) -> std::option::Option<gossip::voters::VoterHealth> { <gossip::core::Node>::voter_health(it) }
fn node_cluster_version(it: &gossip::core::Node) -> std::option::Option<gossip::voters::ClusterVersion> { <gossip::core::Node>::cluster_version(it) }
fn node_quorum<'it>(it: &'it gossip::core::Node) -> &'it gossip::core::quorum::Quorum { <gossip::core::Node>::quorum(it) }
fn node_forget(it: &mut gossip::core::Node, now: gossip::core::Now, id: &gossip::NodeId) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::forget(it, now, id) }
fn node_poll_rejoin(it: &mut gossip::core::Node, now: std::time::Duration) -> std::option::Option<gossip::core::Rejoin> { <gossip::core::Node>::poll_rejoin(it, now) }
fn node_rejoin_due(it: &gossip::core::Node) -> std::option::Option<std::time::Duration> { <gossip::core::Node>::rejoin_due(it) }
fn node_rejoin(it: &mut gossip::core::Node, now: gossip::core::Now, setup: gossip::core::RejoinSetup) { <gossip::core::Node>::rejoin(it, now, setup) }
fn node_write_state(it: &mut gossip::core::Node, now: gossip::core::Now, batch: &gossip::state::Batch) -> std::result::Result<u64, gossip::state::WriteError> { <gossip::core::Node>::write_state(it, now, batch) }
fn node_state<'it>(it: &'it gossip::core::Node) -> std::option::Option<&'it gossip::state::Snapshot> { <gossip::core::Node>::state(it) }
fn node_state_stats(it: &gossip::core::Node) -> gossip::state::Stats { <gossip::core::Node>::state_stats(it) }
fn node_is_state_caught_up(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_state_caught_up(it) }
fn node_set_cookie_secret(it: &mut gossip::core::Node, secret: [u64; 2]) { <gossip::core::Node>::set_cookie_secret(it, secret) }
fn node_set_receive_capacity(it: &mut gossip::core::Node, datagrams: usize) { <gossip::core::Node>::set_receive_capacity(it, datagrams) }
fn node_inherit_state(it: &mut gossip::core::Node, previous: &mut gossip::core::Node) { <gossip::core::Node>::inherit_state(it, previous) }
fn node_flush_state(it: &mut gossip::core::Node, now: gossip::core::Now) -> u64 { <gossip::core::Node>::flush_state(it, now) }
fn node_flush_outcome(it: &gossip::core::Node, version: u64) -> std::option::Option<gossip::state::FlushOutcome> { <gossip::core::Node>::flush_outcome(it, version) }
fn node_flushed_state_version(it: &gossip::core::Node) -> u64 { <gossip::core::Node>::flushed_state_version(it) }
fn node_with_store(now: gossip::core::Now, setup: gossip::core::Setup, previous: std::option::Option<&gossip::core::Node>) -> gossip::core::Node { <gossip::core::Node>::with_store(now, setup, previous) }
fn node_poll_store(it: &mut gossip::core::Node) -> std::option::Option<gossip::store::StoreRequest> { <gossip::core::Node>::poll_store(it) }
fn node_handle_store(it: &mut gossip::core::Node, now: gossip::core::Now, reply: gossip::store::StoreReply) { <gossip::core::Node>::handle_store(it, now, reply) }
fn node_store_status(it: &gossip::core::Node, now: gossip::core::Now) -> std::option::Option<gossip::store::StoreStatus> { <gossip::core::Node>::store_status(it, now) }
fn node_force_takeover(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::force_takeover(it, now) }
fn node_poll_transmit(it: &mut gossip::core::Node, buf: &mut [u8; 1200]) -> std::option::Option<gossip::core::Transmit> { <gossip::core::Node>::poll_transmit(it, buf) }
fn node_poll_write<'it>(it: &'it mut gossip::core::Node) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::Node>::poll_write(it) }
fn node_handle_written(it: &mut gossip::core::Node, now: gossip::core::Now, good: bool) { <gossip::core::Node>::handle_written(it, now, good) }
fn node_retry_write(it: &mut gossip::core::Node, now: gossip::core::Now) -> bool { <gossip::core::Node>::retry_write(it, now) }
fn node_new(now: gossip::core::Now, setup: gossip::core::Setup) -> gossip::core::Node { <gossip::core::Node>::new(now, setup) }
fn node_handle_datagram(it: &mut gossip::core::Node, now: gossip::core::Now, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_datagram(it, now, from, bytes) }
fn node_handle_arrived(it: &mut gossip::core::Node, now: gossip::core::Now, arrived: std::time::Duration, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_arrived(it, now, arrived, from, bytes) }
fn node_handle_timeout(it: &mut gossip::core::Node, now: gossip::core::Now) { <gossip::core::Node>::handle_timeout(it, now) }
fn node_poll_timeout(it: &gossip::core::Node) -> std::option::Option<std::time::Duration> { <gossip::core::Node>::poll_timeout(it) }
fn node_poll_event(it: &mut gossip::core::Node) -> std::option::Option<gossip::Event> { <gossip::core::Node>::poll_event(it) }
fn node_metrics(it: &gossip::core::Node, now: gossip::core::Now) -> gossip::metrics::Metrics { <gossip::core::Node>::metrics(it, now) }
fn node_traits() where gossip::core::Node: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn now_build() { let _ = |boot: std::time::Duration, raw: std::time::Duration, wall: std::option::Option<std::time::Duration>| -> gossip::core::Now { gossip::core::Now { boot, raw, wall } }; }
fn now_traits() where gossip::core::Now: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::convert::From<std::time::Duration> + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn now_traits_2() where gossip::core::quorum::Moment: std::convert::From<gossip::core::Now> {}

use gossip::core::Reject as _;

fn rejoin_build() { let _ = |highest: gossip::Incarnation, why: gossip::core::RejoinReason| -> gossip::core::Rejoin { gossip::core::Rejoin { highest, why } }; }
fn rejoin_traits() where gossip::core::Rejoin: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn rejoin_backoff_note(it: &mut gossip::core::RejoinBackoff, now: std::time::Duration, healthy: bool) { <gossip::core::RejoinBackoff>::note(it, now, healthy) }
fn rejoin_backoff_wait(it: &mut gossip::core::RejoinBackoff, why: gossip::core::RejoinReason) -> std::time::Duration { <gossip::core::RejoinBackoff>::wait(it, why) }
fn rejoin_backoff_traits() where gossip::core::RejoinBackoff: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn rejoin_reason_build_evicted() { let _ = |epoch: std::option::Option<gossip::lease::Epoch>| -> gossip::core::RejoinReason { gossip::core::RejoinReason::Evicted { epoch } }; }
fn rejoin_reason_build_too_low() { let _ = || -> gossip::core::RejoinReason { gossip::core::RejoinReason::TooLow }; }
fn rejoin_reason_build_below_floor() { let _ = || -> gossip::core::RejoinReason { gossip::core::RejoinReason::BelowFloor }; }
fn rejoin_reason_build_rewound() { let _ = || -> gossip::core::RejoinReason { gossip::core::RejoinReason::Rewound }; }
fn rejoin_reason_match(it: &gossip::core::RejoinReason) { match it {
    gossip::core::RejoinReason::Evicted { .. } => {}
    gossip::core::RejoinReason::TooLow { .. } => {}
    gossip::core::RejoinReason::BelowFloor { .. } => {}
    gossip::core::RejoinReason::Rewound { .. } => {}
    _ => {}
} }
fn rejoin_reason_traits() where gossip::core::RejoinReason: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn rejoin_setup_build() { let _ = |incarnation: gossip::Incarnation, storage: gossip::member::StorageId, durable: gossip::core::quorum::Durable| -> gossip::core::RejoinSetup { gossip::core::RejoinSetup { incarnation, storage, durable } }; }
fn rejoin_setup_traits() where gossip::core::RejoinSetup: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn roster_new(records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) -> gossip::core::Roster { <gossip::core::Roster>::new(records) }
fn roster_len(it: &gossip::core::Roster) -> usize { <gossip::core::Roster>::len(it) }
fn roster_is_empty(it: &gossip::core::Roster) -> bool { <gossip::core::Roster>::is_empty(it) }
fn roster_traits() where gossip::core::Roster: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn setup_build() { let _ = |config: gossip::Config, identity: gossip::Identity, addr: std::net::SocketAddr, seeds: std::vec::Vec<std::net::SocketAddr>, metadata: gossip::Metadata, durable: gossip::core::quorum::Durable, rng_seed: u64| -> gossip::core::Setup { gossip::core::Setup { config, identity, addr, seeds, metadata, durable, rng_seed } }; }
fn setup_traits() where gossip::core::Setup: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn transmit_build() { let _ = |to: std::net::SocketAddr, len: usize| -> gossip::core::Transmit { gossip::core::Transmit { to, len } }; }
fn transmit_traits() where gossip::core::Transmit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::looks_like_heartbeat as _;

fn call_read_delay_max(interval: std::time::Duration) -> std::time::Duration { gossip::core::read_delay_max(interval) }
