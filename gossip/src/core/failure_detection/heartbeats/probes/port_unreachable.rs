//! Refusals: ICMP "port unreachable" as evidence that a neighbour's process has ended.
//!
//! An observer whose datagram is refused makes one *check*: a direct probe, and indirect probes
//! through relays that report their own refusals. If the probes are refused and none is answered,
//! it suspects the neighbour at once. Firewalls also refuse datagrams for live nodes, so the check
//! has a nonce of its own and does not change [`Peer::opinion`]: the voters act only on silence.
//! But it ends a skip of heartbeats, and limits the tolerated silence to a lease length.

use std::net::SocketAddr;
use std::time::Duration;

use super::schedule::ProbeSchedule;
use crate::core::context::{Context, is_same_addr};
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::probing::{Permit, Prober, Purpose};
use crate::core::types::identity::InstanceId;
use crate::core::types::opinion::{Opinion, SuspicionReason};
use crate::wire::Tag;

impl Detection {
    /// Handles the refusal of a datagram that this node `sent` to `to`. Returns false if refusals
    /// from there are not believed.
    pub(crate) fn on_refusal(&mut self, cx: &mut Context, to: SocketAddr, sent: Duration) -> bool {
        let mut is_believed = true;
        // A process that was replaced at its address stays a peer until it is evicted, so there may
        // be several.
        for at in 0..self.peers.len() {
            let peer = &mut self.peers[at];
            if !is_same_addr(peer.addr, to) {
                continue;
            }
            if peer.refusals.are_ignored(cx.now.boot) {
                // A firewall that keeps refusing is not believed again.
                peer.refusals.ignore_from_now(cx);
                is_believed = false;
            } else if sent >= peer.silence.last_contact() {
                let is_first = peer.refusals.nonce().is_none();
                self.start_refusal_check(cx, at);
                self.peers[at].refusals.note_refusal(sent, is_first);
                self.conclude_refusal_check(cx, at);
            }
        }
        is_believed
    }

    /// Probes a neighbour directly and through relays, unless that was done in this
    /// silence.
    pub(crate) fn start_refusal_check(&mut self, cx: &mut Context, at: usize) {
        let (now, peer) = (cx.now.boot, &self.peers[at]);
        if !cx.config.icmp
            || peer.is_reported_twice()
            || peer.refusals.nonce().is_some()
            || !heeds_refusals(peer, now)
        {
            return;
        }
        // A link that has never worked may have a firewall, so a relay must confirm its refusals.
        if !peer.is_heard() && !self.trusted().any(can_report) {
            return;
        }
        let Some(permit) = Permit::for_round(cx, Purpose::ClosedPort) else { return };
        let nonce = Prober::random_nonce(cx);
        Prober::probe(cx, permit, peer.route(), nonce);

        // The relays of the observer that reported the peer have been refused already.
        let relays = if peer.is_reported() {
            Vec::new()
        } else {
            self.pick_relays(cx, peer.instance, can_report).0
        };
        let needs_relay = !relays.is_empty();
        let mut pending = Vec::new();
        for relay in relays {
            Prober::probe_port_through(cx, permit, relay.route(), peer.key, nonce);
            pending.push(relay.instance);
        }
        let deadline = now + ProbeSchedule::of(cx, peer).relay_timeout_max();
        self.peers[at].refusals.start(nonce, now, needs_relay, pending, deadline);
        self.set_timer(cx);
    }

    /// Suspects a neighbour if its check has confirmed the refusal.
    pub(crate) fn conclude_refusal_check(&mut self, cx: &mut Context, at: usize) {
        let (now, peer) = (cx.now.boot, &mut self.peers[at]);
        let is_confirmed = peer.refusals.conclude(now);
        if is_confirmed && heeds_refusals(peer, now) {
            peer.silence.cut_skip(now);
            self.suspect_for(cx, at, SuspicionReason::Refused);
        }
    }

    /// Records a relay's report that its probe was refused.
    pub(crate) fn on_probe_refused(&mut self, cx: &mut Context, relay: InstanceId, nonce: Tag) {
        for at in 0..self.peers.len() {
            let was_awaited = self.peers[at].refusals.note_relay_refusal(relay, nonce);
            if was_awaited {
                self.conclude_refusal_check(cx, at);
            }
        }
    }
}

/// Whether this node's refusals from a peer can lead to a suspicion. They also can for a neighbour
/// that was never heard: under churn, it may have no other observers.
fn heeds_refusals(peer: &Peer, now: Duration) -> bool {
    let stated = peer.judgement.stated();
    let is_new = stated == Opinion::Unsure && !peer.is_heard();
    let may_run = peer.neighbour && (stated == Opinion::Trust || is_new);
    may_run && !peer.silence.is_pausing(now) && !peer.refusals.are_ignored(now)
}

/// Whether a relay is likely to report a refusal: its own process does not seem to have ended.
fn can_report(relay: &Peer) -> bool {
    relay.refusals.nonce().is_none()
}
