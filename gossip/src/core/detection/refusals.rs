//! Refusals: ICMP "port unreachable" as evidence that a neighbour's process has ended.
//!
//! An observer whose datagram is refused makes one *check*: a direct probe, and indirect probes through relays that report their own
//! refusals. If the probes are refused and none is answered, it suspects the neighbour at once. Firewalls also refuse datagrams for live
//! nodes, so the check has a nonce of its own and does not change [`Peer::opinion`]: the voters act only on silence. Its one
//! effect on that is to end a skip of heartbeats, and links that carry vouchers have none.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::time::Duration;

use super::peer::Peer;
use super::probe_budget::ProbeKind;
use super::probing::relay_timeout;
use super::refusal_state::Check;
use super::{Detection, is_same_addr};
use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::core::types::opinion::{Opinion, SuspicionReason};
use crate::wire::{Head, Item, Minor, More, Tag};

/// The most relayed probes whose refusal can be reported. A reply takes one round trip, so few are outstanding.
const RELAYED_MAX: usize = 32;

/// The latest probes that this node has relayed for a check, oldest first.
#[derive(Debug, Clone, Default)]
pub(super) struct RelayedProbes(VecDeque<RelayedProbe>);

#[derive(Debug, Clone)]
pub(crate) struct RelayedProbe {
    pub(crate) nonce: Tag,
    pub(crate) target: SocketAddr,
    pub(crate) prober: (SocketAddr, Tag),
    pub(crate) sent: Duration,
}

/// Whether this node's refusals from a peer can lead to a suspicion.
fn is_checked(peer: &Peer, now: Duration) -> bool {
    let trusted = peer.neighbour && peer.stated_opinion() == Opinion::Trust;
    trusted && !peer.is_pausing(now) && !peer.refusals.are_ignored(now)
}

impl Detection {
    /// Handles the refusal of a datagram that this node `sent` to `to`.
    pub(crate) fn on_refusal(&mut self, cx: &mut Context, to: SocketAddr, sent: Duration) {
        let (now, mut believed) = (cx.now.boot, true);
        // A process that was replaced at its address stays a peer until it is evicted, so there may be several.
        for at in 0..self.peers.len() {
            let peer = self.peers.at(at);
            if !is_same_addr(peer.addr, to) {
                continue;
            }
            if peer.refusals.are_ignored(now) {
                // A firewall that keeps refusing is not believed again.
                peer.refusals.ignored_until = now + peer.refusals.ignored_for(cx.config.interval);
                believed = false;
            } else if sent >= peer.last_contact() {
                let was_open = peer.refusals.check.is_some();
                self.start_check(cx, at);
                if let Some(check) = &mut self.peers.at(at).refusals.check {
                    check.refused_again |= was_open && sent >= check.started;
                    check.refused = true;
                }
                self.conclude_check(cx, at);
            }
        }
        self.relayed.0.retain(|probe| {
            let refused = is_same_addr(probe.target, to) && sent >= probe.sent;
            if refused && believed {
                let (addr, tag) = probe.prober;
                cx.send_newest(addr, tag, &Head::Delta, &[Item::More(More::ProbeRefused(probe.nonce))]);
            }
            !refused
        });
    }

    /// Probes a trusted neighbour directly and through relays, unless that was done in this silence.
    pub(super) fn start_check(&mut self, cx: &mut Context, at: usize) {
        let (now, peers) = (cx.now.boot, self.peers.len());
        let peer = self.peers.at(at);
        let wanted = cx.config.icmp && !peer.agreed && peer.refusals.check.is_none() && is_checked(peer, now);
        if !wanted || !self.budget.try_spend(ProbeKind::Direct, peers) {
            return;
        }
        let (addr, instance, target) = (peer.addr, peer.instance, peer.key);
        let deadline = Some(now + relay_timeout(peer, cx.config.interval));
        // The top bit avoids the nonces of observer polls, which voters number from one.
        let nonce = Tag(cx.rng.word() as u32 | 1 << 31);
        cx.counters.probes += 1;
        cx.send(addr, instance.tag(), &Head::Ping { nonce, origin: cx.key }, &[]);
        let reports = |relay: &Peer| relay.reads >= Minor::REFUSALS && relay.refusals.check.is_none();
        // The relays of the observer that reported the peer have been refused already.
        let relays =
            if self.peers.at(at).reported { Vec::new() } else { self.pick_relays(cx, instance, reports).0 };
        let (needs_relay, mut pending) = (!relays.is_empty(), Vec::new());
        for (addr, relay, reads) in relays {
            if self.budget.try_spend(ProbeKind::Indirect, peers) {
                let request = Item::More(More::ReportRefusal);
                cx.write(addr, relay.tag(), reads, &Head::Probe { nonce, target }, |to| to.push(&request));
                pending.push(relay);
            }
        }
        let check = Check {
            nonce,
            started: now,
            refused: false,
            refused_again: false,
            needs_relay,
            pending,
            deadline,
        };
        self.peers.at(at).refusals.check = Some(Box::new(check));
        self.arm(cx);
    }

    /// Suspects a neighbour if its check has confirmed the refusal, and no relay may still reach it.
    pub(super) fn conclude_check(&mut self, cx: &mut Context, at: usize) {
        let now = cx.now.boot;
        let peer = self.peers.at(at);
        let Some(check) = &mut peer.refusals.check else { return };
        check.deadline.take_if(|deadline| check.pending.is_empty() || now >= *deadline);
        if check.refused_again && !check.needs_relay && check.deadline.is_none() && is_checked(peer, now) {
            peer.cut_skip(now);
            self.suspect_for(cx, at, SuspicionReason::Refused);
        }
    }

    /// Records a relay's report that its probe was refused.
    pub(crate) fn on_probe_refused(&mut self, cx: &mut Context, relay: InstanceId, nonce: Tag) {
        for at in 0..self.peers.len() {
            if let Some(check) = &mut self.peers.at(at).refusals.check
                && check.nonce == nonce
                && check.pending.contains(&relay)
            {
                check.pending.retain(|pending| *pending != relay);
                check.needs_relay = false;
                self.conclude_check(cx, at);
            }
        }
    }

    /// Handles a reply to a probe, if it belongs to a check.
    pub(super) fn on_check_reply(&mut self, cx: &mut Context, at: usize, nonce: Tag) {
        if self.peers.at(at).refusals.check.as_ref().is_some_and(|check| check.nonce == nonce) {
            self.withdraw_reason(cx, at);
        }
    }

    /// Remembers a relayed probe, in order to report its refusal.
    pub(crate) fn note_relayed(&mut self, probe: RelayedProbe) {
        if self.relayed.0.len() >= RELAYED_MAX {
            self.relayed.0.pop_front();
        }
        self.relayed.0.push_back(probe);
    }

    /// Forgets a relayed probe that was answered.
    pub(crate) fn forget_relayed(&mut self, nonce: Tag) {
        self.relayed.0.retain(|probe| probe.nonce != nonce);
    }
}
