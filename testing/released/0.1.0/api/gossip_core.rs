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
