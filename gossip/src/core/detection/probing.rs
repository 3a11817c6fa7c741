//! Asking a silent neighbour whether it lives, and others to ask it.
//!
//! A relay keeps no state: the ping names the prober, the pong repeats that name, and the relay passes the answer on to
//! the node of that name. Each step sends one small datagram in return for one.

use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use super::local_health::between_looks;
use super::peer::Peer;
use super::probe_budget::Whom;
use super::probe_state::Probe;
use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::core::types::opinion::{Opinion, Opinions};
use crate::wire::{Head, Tag};

/// In intervals: the time between two rounds of questions about a neighbour that is already doubted.
const ASK_AGAIN: u32 = 4;

/// Nobody is suspected before so many rounds of questions could be answered. However punctual a node has been, its first delay
/// does not mean that it is dead.
pub(super) const ROUNDS: u32 = 2;

/// What the suspicion of another observer is worth, as a share of the threshold.
const ACCUSED: f64 = 0.5;

/// How soon a live neighbour answers as a rule. It may have to wait for a processor, and an older one leaves datagrams unread
/// for a while.
pub(super) fn answered_in(peer: &Peer, interval: Duration) -> Duration {
    between_looks(interval).max(3 * peer.rtt.unwrap_or_default())
}

/// The earliest time at which a peer is asked.
pub(super) fn asked_at(peer: &Peer, interval: Duration) -> Duration {
    match peer.opinion {
        Opinion::Trust => peer.silent_for(interval + between_looks(interval) / 4),
        // Whoever is late has to show its heartbeats anew. On a busy host, it would hardly ever be trusted again.
        _ => missed_at(peer, interval),
    }
}

/// When a peer's heartbeat is later than a scheduler makes it.
pub(super) fn missed_at(peer: &Peer, interval: Duration) -> Duration {
    peer.silent_for(interval + between_looks(interval))
}

/// How soon relays do. They may wait as long before they look, and so may the neighbour that they ask.
pub(super) fn relayed_in(peer: &Peer, interval: Duration) -> Duration {
    2 * between_looks(interval) + 3 * peer.rtt.unwrap_or_default()
}

impl Detection {
    /// Asks a silent peer whether it lives, if that is due, and also `others` to ask it. Returns when to look again.
    pub(super) fn ask(&mut self, cx: &mut Context, at: usize, others: bool) -> Duration {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        // Voters number the questions of their inquiries from one.
        let fresh = Tag(cx.rng.word() as u32 | 1 << 31);
        let (peers, worth) = (self.peers.len(), self.loss.relay_evidence());
        let peer = self.peers.at(at);
        let wait = relayed_in(peer, interval);
        // While the neighbour is trusted, the answer is urgent.
        let gap = match peer.opinion {
            Opinion::Trust => answered_in(peer, interval),
            _ => ASK_AGAIN * interval,
        };
        let probe = peer.probe.get_or_insert_default();
        probe.count_failed_relays(now, wait, worth);
        let look_at =
            |probe: &Probe, next: Duration| probe.relays_due(wait).map_or(next, |due| due.min(next));
        if !probe.is_due(now, gap) {
            return look_at(probe, probe.asked() + gap);
        }
        // If many are silent at once, not all can be asked all the time. Those that are not are only listened to.
        if !self.budget.may_ask(Whom::Silent, peers) {
            return look_at(probe, now + gap);
        }
        let nonce = probe.ask(now, fresh);
        let others = others && probe.relays_due(wait).is_none();
        peer.detector.asked(now);
        let (addr, instance, target) = (peer.addr, peer.instance, peer.key);
        cx.counters.probes += 1;
        cx.send(addr, instance.tag(), &Head::Ping { nonce, origin: cx.key }, &[]);
        if others {
            let (relays, of) = self.pick_relays(cx, instance);
            let relays = relays.into_iter();
            let asked: Vec<_> = relays.take_while(|_| self.budget.may_ask(Whom::Relay, peers)).collect();
            for (addr, tag) in &asked {
                cx.send(*addr, *tag, &Head::Probe { nonce, target }, &[]);
            }
            let probe = self.peers.at(at).probe.get_or_insert_default();
            probe.ask_relays(now, asked.len(), of);
        }
        self.peers.at(at).probe.as_ref().map_or(now + gap, |probe| look_at(probe, now + gap))
    }

    /// A few trusted peers, other than the one in question, and how many of them there are. Those that are heard well are asked first.
    fn pick_relays(&self, cx: &mut Context, about: InstanceId) -> (Vec<(SocketAddr, Tag)>, usize) {
        let fit = |p: &&Peer| p.listens() && p.instance != about;
        let mut fitting: Vec<_> = self.peers.iter().filter(fit).collect();
        let count = fitting.len();
        for i in 0..count {
            let j = i + cx.rng.below(count - i);
            fitting.swap(i, j);
        }
        let is_late = |p: &&Peer| cx.now.boot >= missed_at(p, cx.config.interval);
        fitting.sort_by_key(is_late);
        let wanted = fitting.into_iter().take(cx.config.probe_relays);
        (wanted.map(|p| (p.addr, p.instance.tag())).collect(), count)
    }

    /// As a relay: whether another question may be passed on in this interval.
    pub(crate) fn may_relay(&mut self) -> bool {
        self.budget.may_relay(self.peers.len())
    }

    /// Asks the neighbours that somebody else suspects, and that have not been late here.
    pub(crate) fn handle_suspicions(&mut self, cx: &mut Context, opinions: &Opinions) {
        let now = cx.now.boot;
        for doubt in opinions.doubts.iter().filter(|doubt| doubt.is_suspicion()) {
            let suspect = |p: &Peer| p.key == doubt.target && p.incarnation == doubt.incarnation;
            let Some(at) = self.peers.iter().position(suspect) else { continue };
            let peer = self.peers.at(at);
            let judged = peer.neighbour && peer.heard.is_some() && !peer.waits_for_pause(now);
            if judged && peer.opinion == Opinion::Trust && now >= self.pauses.quiet_until {
                // The accuser has missed a heartbeat, asked in vain, and told others. So the peer has been silent for that long, also if it
                // rests here.
                let missed =
                    now.saturating_sub(cx.config.interval + (ROUNDS + 2) * between_looks(cx.config.interval));
                peer.rest_cut += peer.detector.cut_rest(missed.saturating_sub(peer.last_sign()));
                peer.detector.asked_on_suspicion(now, ACCUSED * cx.config.threshold);
                peer.look_at = now;
                self.arm(cx);
            }
        }
    }

    /// As the prober: notes that a silent neighbour has answered, here or to a relay.
    pub(crate) fn on_answer(&mut self, cx: &mut Context, nonce: Tag, instance: InstanceId) {
        let Some(peer) = self.peers.by_instance(instance) else { return };
        let late = peer.late_by(cx.arrived).saturating_sub(peer.rest_cut);
        if peer.probe.as_mut().is_some_and(|probe| probe.answer(cx.now.boot, nonce)) {
            peer.detector.answered(cx.arrived);
            peer.restore_rest();
            self.lately.note(cx.now.boot, late, cx.config.interval);
            if peer.opinion == Opinion::Suspect {
                // A process that was stopped sends heartbeats too, in a moment. Otherwise the way between is bad.
                peer.look_at = peer.look_at.min(cx.now.boot + between_looks(cx.config.interval));
                self.arm(cx);
            }
        }
    }
}
