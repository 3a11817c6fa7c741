//! Each public item of `gossip::core`, used as programs may use it.

use gossip::core::RejoinBackoff as _;
fn comebacks_note(it: &mut gossip::core::Comebacks, now: std::time::Duration, healthy: bool) { <gossip::core::Comebacks>::note(it, now, healthy) }

fn end_build_store_replaced() { let _ = |cluster_id: gossip::ClusterId| -> gossip::core::End { gossip::core::End::StoreReplaced { cluster_id } }; }
fn end_match(it: &gossip::core::End) { match it {
    gossip::core::End::Superseded { .. } => {}
    gossip::core::End::Left { .. } => {}
    gossip::core::End::StoreReplaced { .. } => {}
    _ => {}
} }

fn handover_identity<'it>(it: &'it gossip::core::Handover) -> &'it gossip::Identity { <gossip::core::Handover>::identity(it) }
fn handover_continues_from(it: &gossip::core::Handover, stored: std::option::Option<&gossip::View>) -> bool { <gossip::core::Handover>::continues_from(it, stored) }
fn handover_traits() where gossip::core::Handover: serde::ser::Serialize + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn handover_traits_2<'de>() { fn has<'de>() where gossip::core::Handover: serde::de::Deserialize<'de> {} has(); }

fn node_broadcast(it: &mut gossip::core::Node, now: gossip::Now, topic: &str, body: &[u8]) -> std::result::Result<(), gossip::TellError> { <gossip::core::Node>::broadcast(it, now, topic, body) }
fn node_exit_recipients(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = std::net::SocketAddr> { <gossip::core::Node>::exit_recipients(it) }
fn node_handle_exit(it: &mut gossip::core::Node, now: gossip::Now, notice: &gossip::exit::ExitNotice) { <gossip::core::Node>::handle_exit(it, now, notice) }
fn node_handover(it: &mut gossip::core::Node, now: gossip::Now) -> std::option::Option<gossip::core::Handover> { <gossip::core::Node>::handover(it, now) }
fn node_take_over(now: gossip::Now, setup: gossip::core::Setup, handover: gossip::core::Handover) -> std::option::Option<gossip::core::Node> { <gossip::core::Node>::take_over(now, setup, handover) }
fn node_reachable_members(it: &gossip::core::Node) -> impl std::iter::Iterator<Item = gossip::Member> { <gossip::core::Node>::reachable_members(it) }
fn node_level(it: &gossip::core::Node) -> std::option::Option<gossip::ClusterVersion> { <gossip::core::Node>::level(it) }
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
fn node_holder(it: &gossip::core::Node, lease: &gossip::LeaseName) -> std::option::Option<gossip::Holder> { <gossip::core::Node>::holder(it, lease) }
fn node_why_waiting(it: &gossip::core::Node, now: gossip::Now, lease: &gossip::LeaseName) -> std::option::Option<gossip::LeaseWait> { <gossip::core::Node>::why_waiting(it, now, lease) }
