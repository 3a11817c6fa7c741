//! The prober: the one component that sends probes, and relays them for other nodes.
//!
//! A probe asks a member whether it runs. It goes to the member directly, or indirectly through a
//! *relay*, which tells a crashed member from a bad link:
//!
//! ```text
//! direct     prober ──Ping──► target ──Pong──► prober
//! indirect   prober ──Probe──► relay ──Ping──► target ──Pong──► relay ──Alive──► prober
//! ```
//!
//! The prober never decides that a member is down. Its callers choose when to probe and through
//! which relays, and compare the nonces of the replies.

mod backlog;
pub(crate) mod name_conflict;
mod notice;
mod permit;
mod relay;

use std::net::SocketAddr;
use std::time::Duration;

pub(crate) use self::backlog::{Backlog, Unanswered};
pub(crate) use self::notice::Notice;
pub(crate) use self::permit::{Permit, Purpose};
pub(crate) use self::relay::PeerTable;
use self::relay::RelayedProbes;
use crate::core::budget::Work;
use crate::core::context::{Context, Route};
use crate::core::membership::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::record::Record;
use crate::wire::{Extension, Frame, Head, Item, Tag};

/// The nonce of a probe to which any reply will do, however old.
pub(crate) const NO_NONCE: Tag = Tag(0);

/// Set in every random nonce. Voters number their polls from one, so the two kinds never collide.
const RANDOM_BIT: u32 = 1 << 31;

#[derive(Debug, Clone, Default)]
pub(crate) struct Prober {
    relayed: RelayedProbes,
    pub(crate) backlog: Backlog,
}

/// A member's reply to one of this node's probes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Reply {
    pub(crate) from: InstanceId,
    pub(crate) nonce: Tag,
    /// The relay that forwarded it, unless it came from the member itself.
    pub(crate) relay: Option<Route>,
}

/// Sending.
impl Prober {
    /// A nonce that tells the replies to one series of probes from replays and from older replies.
    pub(crate) fn random_nonce(cx: &mut Context) -> Tag {
        Tag(cx.rng.word() as u32 | RANDOM_BIT)
    }

    /// Whether a nonce is such a one. Those of polls, sweeps, link tests and notices are not.
    pub(crate) fn is_random(nonce: Tag) -> bool {
        nonce.0 & RANDOM_BIT != 0
    }

    /// The nonce of the voter's poll with this number.
    pub(crate) fn poll_nonce(number: u32) -> Tag {
        Tag(number)
    }

    /// Sends a direct probe, and counts it.
    pub(crate) fn probe(cx: &mut Context, permit: Permit, (addr, tag): Route, nonce: Tag) {
        permit.charge(cx);
        cx.counters.probes += 1;
        cx.send(addr, tag, &Head::Ping { nonce, origin: cx.key }, &[]);
    }

    /// Asks a relay to probe `target`.
    pub(crate) fn probe_through(
        cx: &mut Context,
        permit: Permit,
        (addr, tag): Route,
        target: Key,
        nonce: Tag,
    ) {
        permit.charge(cx);
        cx.send(addr, tag, &Head::Probe { nonce, target }, &[]);
    }

    /// The same, and the relay is also to report an ICMP error.
    pub(crate) fn probe_port_through(
        cx: &mut Context,
        permit: Permit,
        (addr, tag): Route,
        target: Key,
        nonce: Tag,
    ) {
        permit.charge(cx);
        let request = Item::Extension(Extension::ReportRefusal);
        cx.send(addr, tag, &Head::Probe { nonce, target }, &[request]);
    }
}

/// Receiving.
impl Prober {
    /// Handles a message for a prober or a relay. Returns the reply if the message is one for this
    /// node.
    pub(crate) fn on_message(
        &mut self,
        cx: &mut Context,
        (members, peers): (&Members, &impl PeerTable),
        from: SocketAddr,
        frame: &Frame,
        items: &[Item],
    ) -> Option<Reply> {
        let sender = (from, frame.from.tag());
        match frame.head {
            // This node is the prober.
            Head::Pong { nonce, origin } if origin == cx.key => {
                return Some(Reply { from: frame.from, nonce, relay: None });
            }
            Head::Alive { nonce, instance_id: life } => {
                return Some(Reply { from: life, nonce, relay: Some(sender) });
            }
            // This node is the relay.
            Head::Probe { nonce, target } => {
                // Only members are served, so that strangers cannot direct this node's traffic.
                let origin = members.by_instance(frame.from)?;
                let target = &members.listed(target)?.record;
                cx.within_budget(Work::Relaying, |cx| {
                    self.relayed.relay(cx, (origin, sender), target, nonce, items);
                });
            }
            Head::Pong { nonce, origin } => {
                self.relayed.forward_reply(cx, (members, peers), origin, frame.from, nonce);
            }
            _ => {}
        }
        None
    }

    /// Relays a probe of a former member, which asks whether the voters run before it rejoins. The
    /// only relay between two zones may have used up its budget for the probes of members.
    pub(crate) fn relay_for_evicted(
        &mut self,
        cx: &mut Context,
        prober: (SocketAddr, InstanceId),
        target: &Record,
    ) {
        cx.within_budget(Work::Joins, |cx| {
            self.relayed.relay_for_evicted(cx, prober, target, NO_NONCE);
        });
    }

    /// Handles an ICMP "port unreachable" for a datagram that this node `sent` to `to`, in case
    /// that was a relayed probe.
    pub(crate) fn on_refusal(
        &mut self,
        cx: &mut Context,
        to: SocketAddr,
        sent: Duration,
        is_believed: bool,
    ) {
        self.relayed.on_refusal(cx, to, sent, is_believed);
    }
}
