//! This node's part as a relay of other nodes' indirect probes.
//!
//! Ping and pong name the prober, so a relay needs no state to forward a reply. Each step sends one
//! small datagram for the one that it got, which rules out amplification. A relay remembers only
//! the probes for which it is to report an ICMP error.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use crate::core::context::{Context, Route, is_same_addr, route_to};
use crate::core::membership::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::record::{Record, Status};
use crate::wire::{Head, Item, More, Tag};

/// The most relayed probes whose refusal can be reported. A reply takes one round trip, so far
/// fewer are outstanding. Beyond this, the prober detects the crash by silence.
const REMEMBERED_MAX: usize = 32;

/// What a relay must know about the nodes with which it exchanges heartbeats.
pub(crate) trait PeerTable {
    fn len(&self) -> usize;

    /// The address at which a peer was last heard, which may be newer than the one in its record.
    fn addr_of(&self, key: Key) -> Option<SocketAddr>;
}

/// The latest relayed probes whose refusal is to be reported, oldest first.
#[derive(Debug, Clone, Default)]
pub(super) struct RelayedProbes(VecDeque<RelayedProbe>);

#[derive(Debug, Clone)]
struct RelayedProbe {
    nonce: Tag,
    target: SocketAddr,
    prober: Route,
    sent: Duration,
}

impl RelayedProbes {
    /// Pings `target` for the member `origin`, whose request came from `prober` with these `items`.
    pub(super) fn relay(
        &mut self,
        cx: &mut Context,
        (origin, prober): (Key, Route),
        target: &Record,
        nonce: Tag,
        items: &[Item],
    ) {
        let (addr, tag) = route_to(target);
        cx.send(addr, tag, &Head::Ping { nonce, origin }, &[]);

        // A process that hands over to another closes its port during an announced pause, so its
        // refusal would mislead.
        let reports_refusal = items.contains(&Item::More(More::ReportRefusal))
            && cx.config.icmp
            && target.status == Status::Running;
        if reports_refusal {
            if self.0.len() >= REMEMBERED_MAX {
                self.0.pop_front();
            }
            self.0.push_back(RelayedProbe { nonce, target: addr, prober, sent: cx.now.boot });
        }
    }

    /// Forwards the reply of `target` to the prober `origin`, which must be a member.
    pub(super) fn forward_reply(
        &mut self,
        cx: &mut Context,
        (members, peers): (&Members, &impl PeerTable),
        origin: Key,
        target: InstanceId,
        nonce: Tag,
    ) {
        let Some(slot) = members.listed(origin) else { return };
        self.0.retain(|probe| probe.nonce != nonce);
        let (recorded, tag) = route_to(&slot.record);
        let addr = peers.addr_of(origin).unwrap_or(recorded);
        cx.send(addr, tag, &Head::Alive { nonce, life: target }, &[]);
    }

    /// Ends the probes that a refusal concerns. Their probers are told, unless this link has
    /// refused datagrams for a live node before.
    pub(super) fn on_refusal(
        &mut self,
        cx: &mut Context,
        to: SocketAddr,
        sent: Duration,
        is_believed: bool,
    ) {
        self.0.retain(|probe| {
            let is_refused = is_same_addr(probe.target, to) && sent >= probe.sent;
            if is_refused && is_believed {
                let (addr, tag) = probe.prober;
                cx.send_newest(
                    addr,
                    tag,
                    &Head::Delta,
                    &[Item::More(More::ProbeRefused(probe.nonce))],
                );
            }
            !is_refused
        });
    }
}
