//! Each public item of `gossip::core`, used as programs may use it.

fn clock_now(it: &gossip::core::Clock, now: gossip::core::Now) -> std::option::Option<gossip::clock::Bounds> { <gossip::core::Clock>::now(it, now) }
fn clock_ahead(it: &gossip::core::Clock, now: gossip::core::Now) -> std::option::Option<gossip::clock::ClockOffset> { <gossip::core::Clock>::ahead(it, now) }

use gossip::transport::DATAGRAM_MAX as _;
const _: usize = gossip::core::DATAGRAM_MAX;

fn end_build_store_replaced() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::core::End { gossip::core::End::StoreReplaced { cluster_id } }; }
fn end_build_wrong_store() { let _ = |cluster_id: gossip::lease::ClusterId| -> gossip::core::End { gossip::core::End::WrongStore { cluster_id } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::Superseded { .. } => {}
    gossip::core::End::Left { .. } => {}
    gossip::core::End::StoreReplaced { .. } => {}
    gossip::core::End::WrongStore { .. } => {}
    _ => {}
} }

fn handover_continues_from(it: &gossip::core::Handover, stored: std::option::Option<&gossip::voters::View>) -> bool { <gossip::core::Handover>::continues_from(it, stored) }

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

fn node_holder(it: &gossip::core::Node, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::Holder> { <gossip::core::Node>::holder(it, lease) }
fn node_why_waiting(it: &gossip::core::Node, now: gossip::core::Now, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::LeaseWait> { <gossip::core::Node>::why_waiting(it, now, lease) }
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
fn node_handle_exit(it: &mut gossip::core::Node, now: gossip::core::Now, notice: &gossip::exit::ExitNotice) { <gossip::core::Node>::handle_exit(it, now, notice) }
fn node_handover(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::option::Option<gossip::core::Handover> { <gossip::core::Node>::handover(it, now) }
fn node_take_over(now: gossip::core::Now, setup: gossip::core::Setup, handover: gossip::core::Handover) -> std::option::Option<gossip::core::Node> { <gossip::core::Node>::take_over(now, setup, handover) }
fn node_handle_port_unreachable(it: &mut gossip::core::Node, now: gossip::core::Now, to: std::net::SocketAddr, sent: std::time::Duration) { <gossip::core::Node>::handle_port_unreachable(it, now, to, sent) }
fn node_counters(it: &gossip::core::Node) -> gossip::metrics::Counters { <gossip::core::Node>::counters(it) }
fn node_inherit_counters(it: &mut gossip::core::Node, earlier: gossip::metrics::Counters) { <gossip::core::Node>::inherit_counters(it, earlier) }
fn node_member_clocks(it: &gossip::core::Node, now: gossip::core::Now) -> std::vec::Vec<gossip::clock::MemberClock> { <gossip::core::Node>::member_clocks(it, now) }
fn node_must_rejoin(it: &gossip::core::Node) -> std::option::Option<gossip::core::Rejoin> { <gossip::core::Node>::must_rejoin(it) }
fn node_is_rolled_back(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_rolled_back(it) }
fn node_voter_health(it: &gossip::core::Node) -> std::option::Option<gossip::voters::VoterHealth> { <gossip::core::Node>::voter_health(it) }
fn node_cluster_version(it: &gossip::core::Node) -> std::option::Option<gossip::voters::ClusterVersion> { <gossip::core::Node>::cluster_version(it) }
fn node_handle_written(it: &mut gossip::core::Node, now: gossip::core::Now, good: bool) { <gossip::core::Node>::handle_written(it, now, good) }
fn node_forget(it: &mut gossip::core::Node, now: gossip::core::Now, id: &gossip::NodeId) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::forget(it, now, id) }
fn node_write_state(it: &mut gossip::core::Node, now: gossip::core::Now, batch: &gossip::state::Batch) -> std::result::Result<u64, gossip::state::WriteError> { <gossip::core::Node>::write_state(it, now, batch) }
fn node_flush_state(it: &mut gossip::core::Node, now: gossip::core::Now) -> u64 { <gossip::core::Node>::flush_state(it, now) }
fn node_flushed_state_version(it: &gossip::core::Node) -> u64 { <gossip::core::Node>::flushed_state_version(it) }
fn node_with_store(now: gossip::core::Now, setup: gossip::core::Setup, previous: std::option::Option<&gossip::core::Node>) -> gossip::core::Node { <gossip::core::Node>::with_store(now, setup, previous) }
fn node_handle_store(it: &mut gossip::core::Node, now: gossip::core::Now, reply: gossip::store::StoreReply) { <gossip::core::Node>::handle_store(it, now, reply) }
fn node_store_status(it: &gossip::core::Node, now: gossip::core::Now) -> std::option::Option<gossip::store::StoreStatus> { <gossip::core::Node>::store_status(it, now) }
fn node_force_takeover(it: &mut gossip::core::Node, now: gossip::core::Now) -> std::result::Result<(), gossip::error::CommandError> { <gossip::core::Node>::force_takeover(it, now) }
fn node_new(now: gossip::core::Now, setup: gossip::core::Setup) -> gossip::core::Node { <gossip::core::Node>::new(now, setup) }
fn node_handle_datagram(it: &mut gossip::core::Node, now: gossip::core::Now, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_datagram(it, now, from, bytes) }
fn node_handle_arrived(it: &mut gossip::core::Node, now: gossip::core::Now, arrived: std::time::Duration, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_arrived(it, now, arrived, from, bytes) }
fn node_handle_timeout(it: &mut gossip::core::Node, now: gossip::core::Now) { <gossip::core::Node>::handle_timeout(it, now) }
fn node_metrics(it: &gossip::core::Node, now: gossip::core::Now) -> gossip::metrics::Metrics { <gossip::core::Node>::metrics(it, now) }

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

use gossip::core::looks_like_heartbeat as _;

fn call_read_delay_max(interval: std::time::Duration) -> std::time::Duration { gossip::core::read_delay_max(interval) }
