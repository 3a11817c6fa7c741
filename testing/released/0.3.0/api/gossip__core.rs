//! Each public item of `gossip::core`, used as programs may use it.

fn clock_unknown() -> gossip::core::Clock { const { <gossip::core::Clock>::UNKNOWN } }
fn clock_now(it: &gossip::core::Clock, now: gossip::Now) -> std::option::Option<gossip::Bounds> { <gossip::core::Clock>::now(it, now) }
fn clock_ahead(it: &gossip::core::Clock, now: gossip::Now) -> std::option::Option<gossip::Ahead> { <gossip::core::Clock>::ahead(it, now) }
fn clock_traits() where gossip::core::Clock: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::RejoinBackoff as _;
fn comebacks_note(it: &mut gossip::core::Comebacks, now: std::time::Duration, healthy: bool) { <gossip::core::Comebacks>::note(it, now, healthy) }
fn comebacks_wait(it: &mut gossip::core::Comebacks, why: gossip::core::Why) -> std::time::Duration { <gossip::core::Comebacks>::wait(it, why) }
fn comebacks_traits() where gossip::core::Comebacks: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn end_build_superseded() { let _ = |incarnation: gossip::Incarnation| -> gossip::core::End { gossip::core::End::Superseded { incarnation } }; }
fn end_build_left() { let _ = |acknowledged: usize, told: usize| -> gossip::core::End { gossip::core::End::Left { acknowledged, told } }; }
fn end_build_store_replaced() { let _ = |cluster_id: gossip::ClusterId| -> gossip::core::End { gossip::core::End::StoreReplaced { cluster_id } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::Superseded { .. } => {}
    gossip::core::End::Left { .. } => {}
    gossip::core::End::StoreReplaced { .. } => {}
    _ => {}
} }
fn end_traits() where gossip::core::End: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn handover_identity<'it>(it: &'it gossip::core::Handover) -> &'it gossip::Identity { <gossip::core::Handover>::identity(it) }
fn handover_continues_from(it: &gossip::core::Handover, stored: std::option::Option<&gossip::View>) -> bool { <gossip::core::Handover>::continues_from(it, stored) }
fn handover_traits() where gossip::core::Handover: serde::ser::Serialize + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn handover_traits_2<'de>() { fn has<'de>() where gossip::core::Handover: serde::de::Deserialize<'de> {} has(); }

fn node_set_metadata(it: &mut gossip::core::Node, now: gossip::Now, key: &str, value: &str) -> std::result::Result<bool, gossip::SetError> { <gossip::core::Node>::set_metadata(it, now, key, value) }
fn node_remove_metadata(it: &mut gossip::core::Node, now: gossip::Now, key: &str) -> std::result::Result<bool, gossip::CommandError> { <gossip::core::Node>::remove_metadata(it, now, key) }
fn node_broadcast(it: &mut gossip::core::Node, now: gossip::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::TellError> { <gossip::core::Node>::broadcast(it, now, topic, body) }
fn node_tell_all(it: &mut gossip::core::Node, now: gossip::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::TellError> { <gossip::core::Node>::tell_all(it, now, topic, body) }
fn node_set_addr(it: &mut gossip::core::Node, now: gossip::Now, addr: std::net::SocketAddr) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::set_addr(it, now, addr) }
fn node_set_seeds(it: &mut gossip::core::Node, now: gossip::Now, seeds: std::vec::Vec<std::net::SocketAddr>) { <gossip::core::Node>::set_seeds(it, now, seeds) }
fn node_takes_seeds(it: &mut gossip::core::Node) -> bool { <gossip::core::Node>::takes_seeds(it) }
fn node_follow_place(it: &mut gossip::core::Node) { <gossip::core::Node>::follow_place(it) }
fn node_follows_place(it: &gossip::core::Node) -> bool { <gossip::core::Node>::follows_place(it) }
fn node_introduce(it: &mut gossip::core::Node, now: gossip::Now, records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) { <gossip::core::Node>::introduce(it, now, records) }
fn node_introduce_all(it: &mut gossip::core::Node, now: gossip::Now, roster: &gossip::core::Roster) { <gossip::core::Node>::introduce_all(it, now, roster) }
fn node_announce_pause(it: &mut gossip::core::Node, now: gossip::Now, max: std::time::Duration) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::announce_pause(it, now, max) }
fn node_resume(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::resume(it, now) }
fn node_leave(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::leave(it, now) }
fn node_acquire(it: &mut gossip::core::Node, now: gossip::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::CommandError> { <gossip::core::Node>::acquire(it, now, lease) }
fn node_release(it: &mut gossip::core::Node, now: gossip::Now, lease: &gossip::NodeId) -> std::result::Result<bool, gossip::CommandError> { <gossip::core::Node>::release(it, now, lease) }
fn node_change_voters(it: &mut gossip::core::Node, now: gossip::Now, names: &[gossip::NodeId]) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::change_voters(it, now, names) }
fn node_change_lease_length(it: &mut gossip::core::Node, now: gossip::Now, length: std::time::Duration) -> std::result::Result<(), gossip::SetError> { <gossip::core::Node>::change_lease_length(it, now, length) }
fn node_raise_level(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::raise_level(it, now) }
fn node_exit_recipients(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = std::net::SocketAddr> { <gossip::core::Node>::exit_recipients(it) }
fn node_handle_exit(it: &mut gossip::core::Node, now: gossip::Now, notice: &gossip::exit::ExitNotice) { <gossip::core::Node>::handle_exit(it, now, notice) }
fn node_handover(it: &mut gossip::core::Node, now: gossip::Now) -> std::option::Option<gossip::core::Handover> { <gossip::core::Node>::handover(it, now) }
fn node_take_over(now: gossip::Now, setup: gossip::core::Setup, handover: gossip::core::Handover) -> std::option::Option<gossip::core::Node> { <gossip::core::Node>::take_over(now, setup, handover) }
fn node_identity<'it>(it: &'it gossip::core::Node) -> &'it gossip::Identity { <gossip::core::Node>::identity(it) }
fn node_config<'it>(it: &'it gossip::core::Node) -> &'it gossip::Config { <gossip::core::Node>::config(it) }
fn node_record<'it>(it: &'it gossip::core::Node) -> &'it std::sync::Arc<gossip::Record> { <gossip::core::Node>::record(it) }
fn node_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::members(it) }
fn node_reachable_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::reachable_members(it) }
fn node_member(it: &gossip::core::Node, id: &gossip::NodeId) -> std::option::Option<gossip::Member> { <gossip::core::Node>::member(it, id) }
fn node_suspicion(it: &gossip::core::Node, id: &gossip::NodeId, now: std::time::Duration) -> std::vec::Vec<gossip::Suspicion> { <gossip::core::Node>::suspicion(it, id, now) }
fn node_opinions(it: &gossip::core::Node, observer: &gossip::NodeId, now: std::time::Duration) -> std::vec::Vec<(gossip::NodeId, gossip::Suspicion)> { <gossip::core::Node>::opinions(it, observer, now) }
fn node_heartbeats_can_wait(it: &gossip::core::Node, now: std::time::Duration) -> bool { <gossip::core::Node>::heartbeats_can_wait(it, now) }
fn node_can_wait(it: &gossip::core::Node, now: std::time::Duration) -> bool { <gossip::core::Node>::can_wait(it, now) }
fn node_revision(it: &gossip::core::Node) -> u64 { <gossip::core::Node>::revision(it) }
fn node_counters(it: &gossip::core::Node) -> gossip::Counters { <gossip::core::Node>::counters(it) }
fn node_count_on(it: &mut gossip::core::Node, earlier: gossip::Counters) { <gossip::core::Node>::count_on(it, earlier) }
fn node_verdict(it: &gossip::core::Node, id: &gossip::NodeId) -> gossip::Verdict { <gossip::core::Node>::verdict(it, id) }
fn node_is_ready(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_ready(it) }
fn node_is_stopped(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_stopped(it) }
fn node_end(it: &gossip::core::Node) -> std::option::Option<gossip::core::End> { <gossip::core::Node>::end(it) }
fn node_clock(it: &gossip::core::Node) -> gossip::core::Clock { <gossip::core::Node>::clock(it) }
fn node_member_clocks(it: &gossip::core::Node, now: gossip::Now) -> std::vec::Vec<gossip::MemberClock> { <gossip::core::Node>::member_clocks(it, now) }
fn node_is_clock_off(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_clock_off(it) }
fn node_is_well(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_well(it) }
fn node_over(it: &gossip::core::Node) -> std::option::Option<gossip::core::Over> { <gossip::core::Node>::over(it) }
fn node_is_rewound(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_rewound(it) }
fn node_is_leaving(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_leaving(it) }
fn node_votes(it: &gossip::core::Node) -> std::option::Option<gossip::Votes> { <gossip::core::Node>::votes(it) }
fn node_level(it: &gossip::core::Node) -> std::option::Option<gossip::ClusterVersion> { <gossip::core::Node>::level(it) }
fn node_quorum<'it>(it: &'it gossip::core::Node) -> &'it gossip::core::quorum::Quorum { <gossip::core::Node>::quorum(it) }
fn node_poll_write<'it>(it: &'it mut gossip::core::Node) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::Node>::poll_write(it) }
fn node_handle_written(it: &mut gossip::core::Node, now: gossip::Now, good: bool) { <gossip::core::Node>::handle_written(it, now, good) }
fn node_forget(it: &mut gossip::core::Node, now: gossip::Now, id: &gossip::NodeId) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::forget(it, now, id) }
fn node_handle_port_unreachable(it: &mut gossip::core::Node, now: gossip::Now, to: std::net::SocketAddr, sent: std::time::Duration) { <gossip::core::Node>::handle_port_unreachable(it, now, to, sent) }
fn node_write_state(it: &mut gossip::core::Node, now: gossip::Now, batch: &gossip::state::Batch) -> std::result::Result<u64, gossip::state::WriteError> { <gossip::core::Node>::write_state(it, now, batch) }
fn node_state<'it>(it: &'it gossip::core::Node) -> std::option::Option<&'it gossip::state::Snapshot> { <gossip::core::Node>::state(it) }
fn node_state_stats(it: &gossip::core::Node) -> gossip::state::Stats { <gossip::core::Node>::state_stats(it) }
fn node_is_state_caught_up(it: &gossip::core::Node) -> bool { <gossip::core::Node>::is_state_caught_up(it) }
fn node_set_cookie_secret(it: &mut gossip::core::Node, secret: [u64; 2]) { <gossip::core::Node>::set_cookie_secret(it, secret) }
fn node_set_receive_capacity(it: &mut gossip::core::Node, datagrams: usize) { <gossip::core::Node>::set_receive_capacity(it, datagrams) }
fn node_inherit_state(it: &mut gossip::core::Node, previous: &mut gossip::core::Node) { <gossip::core::Node>::inherit_state(it, previous) }
fn node_with_store(now: gossip::Now, setup: gossip::core::Setup, previous: std::option::Option<&gossip::core::Node>) -> gossip::core::Node { <gossip::core::Node>::with_store(now, setup, previous) }
fn node_poll_store(it: &mut gossip::core::Node) -> std::option::Option<gossip::store::StoreRequest> { <gossip::core::Node>::poll_store(it) }
fn node_handle_store(it: &mut gossip::core::Node, now: gossip::Now, reply: gossip::store::StoreReply) { <gossip::core::Node>::handle_store(it, now, reply) }
fn node_store_status(it: &gossip::core::Node, now: gossip::Now) -> std::option::Option<gossip::store::StoreStatus> { <gossip::core::Node>::store_status(it, now) }
fn node_force_takeover(it: &mut gossip::core::Node, now: gossip::Now) -> std::result::Result<(), gossip::CommandError> { <gossip::core::Node>::force_takeover(it, now) }
fn node_poll_transmit(it: &mut gossip::core::Node, buf: &mut [u8; 1200]) -> std::option::Option<gossip::core::Transmit> { <gossip::core::Node>::poll_transmit(it, buf) }
fn node_new(now: gossip::Now, setup: gossip::core::Setup) -> gossip::core::Node { <gossip::core::Node>::new(now, setup) }
fn node_handle_datagram(it: &mut gossip::core::Node, now: gossip::Now, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_datagram(it, now, from, bytes) }
fn node_handle_arrived(it: &mut gossip::core::Node, now: gossip::Now, arrived: std::time::Duration, from: std::net::SocketAddr, bytes: &[u8]) { <gossip::core::Node>::handle_arrived(it, now, arrived, from, bytes) }
fn node_handle_timeout(it: &mut gossip::core::Node, now: gossip::Now) { <gossip::core::Node>::handle_timeout(it, now) }
fn node_poll_timeout(it: &gossip::core::Node) -> std::option::Option<std::time::Duration> { <gossip::core::Node>::poll_timeout(it) }
fn node_poll_event(it: &mut gossip::core::Node) -> std::option::Option<gossip::Event> { <gossip::core::Node>::poll_event(it) }
fn node_holder(it: &gossip::core::Node, lease: &gossip::LeaseName) -> std::option::Option<gossip::Holder> { <gossip::core::Node>::holder(it, lease) }
fn node_why_waiting(it: &gossip::core::Node, now: gossip::Now, lease: &gossip::LeaseName) -> std::option::Option<gossip::LeaseWait> { <gossip::core::Node>::why_waiting(it, now, lease) }
fn node_metrics(it: &gossip::core::Node, now: gossip::Now) -> gossip::metrics::Metrics { <gossip::core::Node>::metrics(it, now) }
fn node_traits() where gossip::core::Node: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn over_build() { let _ = |highest: gossip::Incarnation, why: gossip::core::Why| -> gossip::core::Over { gossip::core::Over { highest, why } }; }
fn over_traits() where gossip::core::Over: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn roster_new(records: impl std::iter::IntoIterator<Item = std::sync::Arc<gossip::Record>>) -> gossip::core::Roster { <gossip::core::Roster>::new(records) }
fn roster_len(it: &gossip::core::Roster) -> usize { <gossip::core::Roster>::len(it) }
fn roster_is_empty(it: &gossip::core::Roster) -> bool { <gossip::core::Roster>::is_empty(it) }
fn roster_traits() where gossip::core::Roster: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn setup_build() { let _ = |config: gossip::Config, identity: gossip::Identity, addr: std::net::SocketAddr, seeds: std::vec::Vec<std::net::SocketAddr>, metadata: gossip::Metadata, durable: gossip::core::quorum::Durable, rng_seed: u64| -> gossip::core::Setup { gossip::core::Setup { config, identity, addr, seeds, metadata, durable, rng_seed } }; }
fn setup_traits() where gossip::core::Setup: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn transmit_build() { let _ = |to: std::net::SocketAddr, len: usize| -> gossip::core::Transmit { gossip::core::Transmit { to, len } }; }
fn transmit_traits() where gossip::core::Transmit: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn why_build_evicted() { let _ = |epoch: std::option::Option<gossip::Epoch>| -> gossip::core::Why { gossip::core::Why::Evicted { epoch } }; }
fn why_build_too_low() { let _ = || -> gossip::core::Why { gossip::core::Why::TooLow }; }
fn why_build_below_floor() { let _ = || -> gossip::core::Why { gossip::core::Why::BelowFloor }; }
fn why_build_rewound() { let _ = || -> gossip::core::Why { gossip::core::Why::Rewound }; }
fn why_match(it: &gossip::core::Why) { match it {
    gossip::core::Why::Evicted { .. } => {}
    gossip::core::Why::TooLow { .. } => {}
    gossip::core::Why::BelowFloor { .. } => {}
    gossip::core::Why::Rewound { .. } => {}
    _ => {}
} }
fn why_traits() where gossip::core::Why: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn call_between_looks(interval: std::time::Duration) -> std::time::Duration { gossip::core::between_looks(interval) }
