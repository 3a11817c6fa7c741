//! When to probe a silent neighbour, and what its reply changes.

use std::time::Duration;

use super::Detection;
use super::local_health::read_delay_max;
use super::peer::Peer;
use super::peer::probe_rounds::ProbeRounds;
use crate::core::context::Context;
use crate::core::context::budget::Work;
use crate::core::failure_detection::probing::{Permit, Prober, Reply};
use crate::core::types::opinion::{Opinion, Opinions, SuspicionReason};

/// The time between two probe rounds for a neighbour that is already doubted. Its heartbeats show
/// at once if it is back, so the probes only have to tell a bad link from a crash, and can be rare.
const REPROBE_INTERVALS: u32 = 4;

/// The probe rounds that must time out before a suspicion, so that the first delay of a punctual
/// node is not taken for a crash. Each further round would add half a default interval to every
/// detection.
pub(super) const ROUNDS_MIN: u32 = 2;

/// An overloaded node asks relays only in so many rounds, which is enough to get around a burst of
/// loss on one link. Against random loss, direct probes are far cheaper.
pub(super) const OVERLOAD_RELAY_ROUNDS: u32 = 8;

/// The weight of another observer's suspicion, as a fraction of the threshold. It must stay well
/// below one, so that a single sick observer cannot make others suspect a node.
const SUSPICION_WEIGHT: f64 = 0.5;

/// How soon a live neighbour normally replies. It may wait for a CPU, and an older release reads
/// datagrams only periodically.
pub(super) fn reply_timeout(peer: &Peer, interval: Duration) -> Duration {
    read_delay_max(interval).max(with_margin(peer.acks.rtt().unwrap_or_default(), interval))
}

/// Three times a round trip, but at most one interval more than it: most of a long round trip is
/// distance, which does not vary.
fn with_margin(round_trip: Duration, interval: Duration) -> Duration {
    round_trip + interval.min(2 * round_trip)
}

/// The earliest time at which to probe a peer.
pub(super) fn first_probe_at(peer: &Peer, interval: Duration) -> Duration {
    match peer.opinion() {
        Opinion::Trust => peer.silence.reaches(interval + read_delay_max(interval) / 4),
        // The reply of a doubted peer is not urgent.
        _ => missed_at(peer, interval),
    }
}

/// The time at which scheduling delay no longer explains a peer's late heartbeat.
pub(crate) fn missed_at(peer: &Peer, interval: Duration) -> Duration {
    peer.silence.reaches(interval + read_delay_max(interval))
}

/// No peer is suspected after a shorter silence: its heartbeat is [missed](missed_at), and so are
/// the replies to some probes.
pub(crate) fn shortest_silence(interval: Duration) -> Duration {
    interval + (1 + ROUNDS_MIN) * read_delay_max(interval)
}

/// When a peer's silence is too long, whatever its level. Outages and congestion can explain a long
/// silence, but not one in which the peer's host refuses datagrams.
pub(super) fn silence_limit(cx: &Context, peer: &Peer) -> Duration {
    let longest = match peer.judgement.reason() {
        Some(_) => cx.config.lease.min(cx.config.silence_max),
        None => cx.config.silence_max,
    };
    peer.silence.reaches(longest)
}

/// How soon a relay normally replies. Both the relay and the target may leave the datagram unread
/// for a while.
pub(super) fn relay_timeout(peer: &Peer, interval: Duration) -> Duration {
    let rtt = peer.acks.rtt().unwrap_or_default();
    2 * read_delay_max(interval) + 2 * rtt + rtt.min(interval)
}

impl Detection {
    /// Sends a round of probes to a silent peer, if one is due. Returns when the next is, or when
    /// the relays time out. `None` if the budget postpones the round.
    pub(super) fn probe_silent_peer(
        &mut self,
        cx: &mut Context,
        at: usize,
        uses_relays: bool,
    ) -> Option<Duration> {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let fresh = Prober::random_nonce(cx);
        let peer = &mut self.peers[at];
        let relay_wait = relay_timeout(peer, interval);
        // While the neighbour is trusted, the reply is urgent, unless two other observers have
        // probed it in vain.
        let is_urgent = peer.is_trusted() && !peer.is_reported_twice();
        let gap =
            if is_urgent { reply_timeout(peer, interval) } else { REPROBE_INTERVALS * interval };
        let uses_relays = if cx.budget.is_overloaded() {
            let rounds = peer.probes.as_ref().map_or(0, ProbeRounds::unanswered);
            (1..OVERLOAD_RELAY_ROUNDS).contains(&rounds) && !peer.is_reported_twice()
        } else {
            uses_relays && !peer.is_reported()
        };
        let (route, instance, target) = (peer.route(), peer.instance, peer.key);

        let probes = peer.probes.get_or_insert_default();
        probes.count_failed_relays(now, relay_wait, self.loss.relay_evidence());
        let next_round = probes.next_round(gap);
        if now < next_round {
            return Some(next_round.min(probes.relays_due(relay_wait)));
        }
        let work = if peer.judgement.stated() == Opinion::Suspect {
            Work::LinkTests
        } else {
            Work::Probes
        };
        let permit = Permit::for_round(cx, work)?;
        let nonce = probes.start_round(now, fresh);
        let mut relays_due = probes.relays_due(relay_wait);
        peer.silence.detector.on_probe_sent(now);
        Prober::probe(cx, permit, route, nonce);

        // New relays are asked only after the previous ones have timed out.
        if uses_relays && relays_due == Duration::MAX {
            let (relays, candidates) = self.pick_relays(cx, instance, |_| true);
            let mut asked = 0;
            for relay in relays {
                Prober::probe_through(cx, permit, relay.route(), target, nonce);
                asked += 1;
            }
            let probes = self.peers[at].probes.get_or_insert_default();
            probes.on_indirect_probes(now, asked, candidates);
            relays_due = probes.relays_due(relay_wait);
        }
        Some((now + gap).min(relays_due))
    }

    /// Probes the trusted neighbours that another observer suspects, even if they are not late
    /// here.
    pub(crate) fn handle_suspicions(&mut self, cx: &mut Context, opinions: &Opinions) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        for doubt in opinions.doubts.iter() {
            let Some(at) = self.peers.position_of_key(doubt.target) else { continue };
            let peer = &mut self.peers[at];
            if !doubt.is_suspicion() || peer.incarnation != doubt.incarnation {
                continue;
            }
            if doubt.level.reason() != SuspicionReason::Silence {
                // The peer may have been heard until now. But its silence must count from now on,
                // also if this node gets no ICMP.
                peer.silence.cut_skip(now);
                self.start_refusal_check(cx, at);
                continue;
            }
            let is_judged = peer.neighbour && peer.is_heard() && !peer.silence.is_pausing(now);
            if is_judged && peer.is_trusted() && now >= self.local_health.quiet_until() {
                // The other observer has missed a heartbeat, probed and broadcast. The peer was
                // silent that long, even if it skips here.
                let delay = shortest_silence(interval) + read_delay_max(interval);
                peer.silence.cut_skip(now.saturating_sub(delay));
                peer.silence
                    .detector
                    .on_probe_after_suspicion(now, SUSPICION_WEIGHT * cx.config.threshold);
                peer.examine_at = now;
                self.set_timer(cx);
            }
        }
    }

    /// Records a peer's reply to a probe that its silence or a refusal has caused.
    pub(crate) fn on_probe_reply(&mut self, cx: &mut Context, reply: Reply) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let Some(at) = self.peers.position(reply.from) else { return };
        if self.peers[at].refusals.nonce() == Some(reply.nonce) {
            self.withdraw_reason(cx, at);
        }

        let peer = &mut self.peers[at];
        let late = peer.late_by(cx.arrived).saturating_sub(peer.silence.skip_cut());
        let Some(probes) = &mut peer.probes else { return };
        let is_fresh = probes.answer(now, reply.nonce);
        if !is_fresh {
            return;
        }
        peer.silence.detector.answered(cx.arrived);
        peer.silence.restore_skip();
        self.lateness.note(now, late, interval);
        if peer.opinion() == Opinion::Suspect {
            // A process that was only paused sends heartbeats in a moment. If none comes, the link
            // is at fault.
            peer.examine_at = peer.examine_at.min(now + read_delay_max(interval));
            self.set_timer(cx);
        }
        self.withdraw_reason(cx, at);
    }
}
