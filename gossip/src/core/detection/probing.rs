//! Direct and indirect probes of a silent neighbour.
//!
//! A relay is stateless: ping and pong name the prober, to which it forwards the reply. Each step sends one small datagram for one.

use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use super::local_health::read_delay_max;
use super::peer::Peer;
use super::probe_budget::ProbeKind;
use super::probe_state::Probe;
use crate::core::context::Context;
use crate::core::types::identity::InstanceId;
use crate::core::types::opinion::{Opinion, Opinions, SuspicionReason};
use crate::wire::{Head, Minor, Tag};

/// The time between two probe rounds for a neighbour that is already doubted.
const REPROBE_INTERVALS: u32 = 4;

/// The probe rounds that must time out before a suspicion, so that the first delay of a punctual node is not taken for a crash.
pub(super) const ROUNDS_MIN: u32 = 2;

/// The weight of another observer's suspicion, as a fraction of the threshold.
const SUSPICION_WEIGHT: f64 = 0.5;

/// How soon a live neighbour normally replies. It may wait for a CPU, and an older release reads datagrams only periodically.
pub(super) fn reply_timeout(peer: &Peer, interval: Duration) -> Duration {
    read_delay_max(interval).max(with_margin(peer.rtt.unwrap_or_default(), interval))
}

/// Three times a round trip, but at most one interval more than it: most of a long round trip is distance, which does not vary.
fn with_margin(round_trip: Duration, interval: Duration) -> Duration {
    round_trip + interval.min(2 * round_trip)
}

/// The earliest time at which to probe a peer.
pub(super) fn first_probe_at(peer: &Peer, interval: Duration) -> Duration {
    match peer.opinion {
        Opinion::Trust => peer.silent_for(interval + read_delay_max(interval) / 4),
        // Lateness resets the peer's recovery. With the tighter limit, a peer on a busy host would hardly ever regain trust.
        _ => missed_at(peer, interval),
    }
}

/// The time at which scheduling delay no longer explains a peer's late heartbeat.
pub(super) fn missed_at(peer: &Peer, interval: Duration) -> Duration {
    peer.silent_for(interval + read_delay_max(interval))
}

/// No peer is suspected after a shorter silence: its heartbeat is [missed](missed_at), and so are the replies to some probes.
pub(super) fn shortest_silence(interval: Duration) -> Duration {
    interval + (1 + ROUNDS_MIN) * read_delay_max(interval)
}

/// How soon a relay normally replies. Both the relay and the target may leave the datagram unread for a while.
pub(super) fn relay_timeout(peer: &Peer, interval: Duration) -> Duration {
    let rtt = peer.rtt.unwrap_or_default();
    2 * read_delay_max(interval) + 2 * rtt + rtt.min(interval)
}

impl Detection {
    /// Probes a silent peer if a round is due, also through relays if `indirect`. Returns when to check the peer again.
    pub(super) fn probe_peer(&mut self, cx: &mut Context, at: usize, indirect: bool) -> Duration {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        // The top bit avoids the nonces of observer polls, which voters number from one.
        let fresh = Tag(cx.rng.word() as u32 | 1 << 31);
        let (peers, evidence) = (self.peers.len(), self.loss.relay_evidence());
        let peer = self.peers.at(at);
        let wait = relay_timeout(peer, interval);
        // While the neighbour is trusted, the reply is urgent, unless two other observers have probed it in vain.
        let gap = match peer.opinion {
            Opinion::Trust if !peer.agreed => reply_timeout(peer, interval),
            _ => REPROBE_INTERVALS * interval,
        };
        let probe = peer.probe.get_or_insert_default();
        probe.count_failed_relays(now, wait, evidence);
        let look_at =
            |probe: &Probe, next: Duration| probe.relays_due(wait).map_or(next, |due| due.min(next));
        if !probe.is_due(now, gap) {
            return look_at(probe, probe.last_round() + gap);
        }
        // When many peers are silent at once, the budget runs out, and only heartbeats decide about the rest.
        if !self.budget.try_spend(ProbeKind::Direct, peers) {
            return look_at(probe, now + gap);
        }
        let nonce = probe.start_round(now, fresh);
        let indirect = indirect && !peer.reported && probe.relays_due(wait).is_none();
        peer.detector.on_probe_sent(now);
        let (addr, instance, target) = (peer.addr, peer.instance, peer.key);
        cx.counters.probes += 1;
        cx.send(addr, instance.tag(), &Head::Ping { nonce, origin: cx.key }, &[]);
        if indirect {
            let (relays, of) = self.pick_relays(cx, instance, |_| true);
            let relays = relays.into_iter();
            let asked: Vec<_> =
                relays.take_while(|_| self.budget.try_spend(ProbeKind::Indirect, peers)).collect();
            for (addr, relay, _) in &asked {
                cx.send(*addr, relay.tag(), &Head::Probe { nonce, target }, &[]);
            }
            let probe = self.peers.at(at).probe.get_or_insert_default();
            probe.on_indirect_probes(now, asked.len(), of);
        }
        self.peers.at(at).probe.as_ref().map_or(now + gap, |probe| look_at(probe, now + gap))
    }

    /// Picks relays among the other trusted peers, `preferred` and punctual ones first. Also returns the number of candidates.
    pub(super) fn pick_relays(
        &self,
        cx: &mut Context,
        about: InstanceId,
        preferred: impl Fn(&Peer) -> bool,
    ) -> (Vec<(SocketAddr, InstanceId, Minor)>, usize) {
        let eligible = |p: &&Peer| p.listens() && p.instance != about;
        let mut candidates: Vec<_> = self.peers.iter().filter(eligible).collect();
        let count = candidates.len();
        for i in 0..count {
            let j = i + cx.rng.below(count - i);
            candidates.swap(i, j);
        }
        let is_late = |p: &&Peer| cx.now.boot >= missed_at(p, cx.config.interval);
        candidates.sort_by_key(|p| (!preferred(p), is_late(p)));
        let wanted = candidates.into_iter().take(cx.config.indirect_probes);
        (wanted.map(|p| (p.addr, p.instance, p.reads)).collect(), count)
    }

    /// Whether the budget allows this node to relay another indirect probe.
    pub(crate) fn may_relay(&mut self) -> bool {
        self.budget.may_relay(self.peers.len())
    }

    /// Probes the trusted neighbours that another observer suspects, even if they are not late here.
    pub(crate) fn handle_suspicions(&mut self, cx: &mut Context, opinions: &Opinions) {
        let now = cx.now.boot;
        for doubt in opinions.doubts.iter().filter(|doubt| doubt.is_suspicion()) {
            let suspect = |p: &Peer| p.key == doubt.target && p.incarnation == doubt.incarnation;
            let Some(at) = self.peers.iter().position(suspect) else { continue };
            if doubt.level.reason() != SuspicionReason::Silence {
                // The peer may have been heard until now. But its silence must count from now on, also if this node gets no ICMP.
                self.peers.at(at).cut_skip(now);
                self.start_check(cx, at);
                continue;
            }
            let peer = self.peers.at(at);
            let judged = peer.neighbour && peer.heard.is_some() && !peer.is_pausing(now);
            if judged && peer.opinion == Opinion::Trust && now >= self.local_health.quiet_until {
                // The other observer has missed a heartbeat, probed and broadcast. The peer was silent that long, even if it skips here.
                let delay = cx.config.interval + (ROUNDS_MIN + 2) * read_delay_max(cx.config.interval);
                let missed = now.saturating_sub(delay);
                peer.skip_cut += peer.detector.shorten_skip(missed.saturating_sub(peer.last_contact()));
                peer.detector.on_probe_after_suspicion(now, SUSPICION_WEIGHT * cx.config.threshold);
                peer.check_at = now;
                self.arm(cx);
            }
        }
    }

    /// Records a silent neighbour's reply to a direct or indirect probe.
    pub(crate) fn on_answer(&mut self, cx: &mut Context, nonce: Tag, instance: InstanceId) {
        let Some(at) = self.peers.position(instance) else { return };
        self.on_check_reply(cx, at, nonce);
        let peer = self.peers.at(at);
        let late = peer.late_by(cx.arrived).saturating_sub(peer.skip_cut);
        if peer.probe.as_mut().is_some_and(|probe| probe.answer(cx.now.boot, nonce)) {
            peer.detector.answered(cx.arrived);
            peer.restore_skip();
            self.lateness.note(cx.now.boot, late, cx.config.interval);
            if peer.opinion == Opinion::Suspect {
                // A process that was only paused sends heartbeats in a moment. If none comes, the link is at fault.
                peer.check_at = peer.check_at.min(cx.now.boot + read_delay_max(cx.config.interval));
                self.arm(cx);
            }
            self.withdraw_reason(cx, at);
        }
    }
}
