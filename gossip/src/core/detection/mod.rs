//! Whom this node hears: its neighbours' heartbeats, their silences, and what it thinks of them.
//!
//! Lives here: one [`Peer`] for each node that this one exchanges heartbeats with, with its failure detector. Flows in:
//! heartbeats, the passing of time, and who is to be observed. Flows out: questions to relays, and changes of opinion
//! ([`Detection::poll`]). Never here: what other observers think, or what the voters decide.
//!
//! Taking a heartbeat and writing one must not allocate.

mod detector;
mod heartbeat_rate;
mod heartbeat_receipt;
mod heartbeat_schedule;
mod local_health;
mod loss_rate;
mod name_conflict_probe;
pub(crate) mod peer;
mod probe_budget;
mod probe_state;
mod probing;
pub(crate) mod reachability_check;
mod recent_lateness;
mod retired_peers;
mod suspicion;
mod suspicion_broadcast;
mod sweep;

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use self::detector::{Detector, Experience};
pub(crate) use self::heartbeat_receipt::{is_same_place, written_after};
use self::heartbeat_schedule::{Schedule, Turn};
use self::local_health::LocalHealth;
pub use self::local_health::between_looks;
use self::loss_rate::LossRate;
pub(crate) use self::name_conflict_probe::Liveness;
use self::name_conflict_probe::NameProbes;
use self::peer::{Peer, Peers};
use self::probe_budget::ProbeBudget;
use self::reachability_check::Checks;
use self::recent_lateness::RecentLateness;
use self::retired_peers::Retired;
use self::suspicion_broadcast::SuspicionBroadcast;
use self::sweep::Sweep;
use super::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::context::timers::Timer;
use crate::core::types::identity::{Incarnation, InstanceId, Key, Version};
use crate::core::types::opinion::{Doubts, Opinion, Opinions};
use crate::core::types::record::Record;
use crate::wire::Tag;

#[derive(Debug, Clone, Default)]
pub(crate) struct Detection {
    pub(crate) peers: Peers,
    pub(crate) schedule: Schedule,
    pub(crate) pauses: LocalHealth,
    lately: RecentLateness,
    loss: LossRate,
    budget: ProbeBudget,
    name_probes: NameProbes,
    checks: Checks,
    retired: Retired,
    sweep: Sweep,
    suspicions: SuspicionBroadcast,
    /// The interval in which it was last said with whom promises are exchanged.
    paced: u64,
    /// A version that another node believes this node's opinions have reached. The next set goes beyond it.
    floor: Option<Version>,
    said: VecDeque<OpinionChange>,
}

/// What this node has to say about a peer.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum OpinionChange {
    /// Its opinion, and the suspicion level behind it.
    Opinion { key: Key, incarnation: Incarnation, opinion: Opinion, phi: f64 },
    /// It no longer observes the peer, so its last opinion means nothing from now on.
    Unobserved { key: Key },
}

impl Detection {
    /// The next thing to report, if any.
    pub(crate) fn poll(&mut self) -> Option<OpinionChange> {
        self.said.pop_front()
    }

    /// Queues a heartbeat for every peer whose turn it is, looks who is late, and wakes this node up for the next turn. If there are
    /// `urgent` news, no heartbeat is left out.
    pub(crate) fn send_heartbeats(&mut self, cx: &mut Context, urgent: bool) {
        let interval = cx.config.interval;
        if let Some(turn) = self.schedule.take_turn(cx.now.into(), interval) {
            let (seq, spares) = (self.schedule.seq(), cx.config.heartbeats_spared());
            // Somebody has to expect a heartbeat in each interval, or a death would be noticed later.
            let few = self.trusted().count() < 2 * usize::from(spares);
            // Most guests have only called or answered a call. One that takes this node for a neighbour is soon heard.
            let waits = |peer: &Peer| peer.neighbour || peer.heard.is_some() || seq <= peer.met_at_beat + 1;
            for peer in self.peers.iter_mut().filter(|peer| peer.turn == turn && waits(peer)) {
                if few || peer.opinion != Opinion::Trust || peer.probe.is_some() {
                    peer.rate.hurry(seq);
                }
                let alike = spares > 0 && peer.detector.interval() == interval;
                if peer.rate.sends(seq, alike.then_some(spares), urgent) {
                    cx.outbox.push(Outgoing::Heartbeat(peer.instance, seq));
                }
            }
        }
        match self.schedule.next_turn(interval) {
            Some(due) => cx.timers.set(Timer::Turn, due),
            None => cx.timers.unset(Timer::Turn),
        }
        self.find_late_peers(cx);
    }

    /// Once an interval, after everything that was to be sent.
    pub(crate) fn tick(&mut self, cx: &mut Context) {
        self.pauses.recover();
        self.budget.renew(self.peers.len());
        self.dismiss_guests(cx);
        self.probe_claimed_names(cx);
        if self.schedule.is_milestone() {
            self.share_experience(cx.config.interval);
        }
    }

    /// Removes guests that have stopped sending, so that they are no longer answered.
    fn dismiss_guests(&mut self, cx: &Context) {
        let patience = 10 * cx.config.interval;
        let gone = |p: &Peer| !p.neighbour && cx.now.boot.saturating_sub(p.rested().max(p.met)) > patience;
        while let Some(key) = self.peers.iter().find(|p| gone(p)).map(|p| p.key) {
            self.peers.remove(key);
        }
    }

    /// Takes a pause of this process out of everybody's silence.
    pub(crate) fn handle_local_pause(&mut self, cx: &mut Context, late: Duration) {
        self.pauses.handle_local_pause(cx.now.boot, late, cx.config.interval);
        cx.counters.pauses += 1;
        let late_us = u64::try_from(late.as_micros()).unwrap_or(u64::MAX);
        cx.counters.paused_us = cx.counters.paused_us.saturating_add(late_us);
        for peer in self.peers.iter_mut() {
            peer.stall(late);
        }
        self.sweep.stall(late);
    }
}

/// Who is observed.
impl Detection {
    /// Makes neighbours of the `wanted` peers, which are sorted, and guests of the others.
    pub(crate) fn observe(&mut self, wanted: &[Key], now: Duration) {
        for peer in self.peers.iter_mut() {
            if peer.set_neighbour(wanted.binary_search(&peer.key).is_ok(), now) && peer.published {
                self.said.push_back(match peer.neighbour {
                    true => said(peer, 0.0),
                    false => OpinionChange::Unobserved { key: peer.key },
                });
            }
        }
    }

    /// Says with whom promises are exchanged, and spreads the heartbeats to all other neighbours evenly over time.
    pub(crate) fn pace(&mut self, cx: &Context, promises: impl Fn(Key) -> bool) {
        self.paced = self.schedule.seq();
        for peer in self.peers.iter_mut() {
            peer.rate.promises = promises(peer.key);
        }
        let mut calm: Vec<_> = self.peers.iter_mut().filter(|p| p.neighbour && !p.rate.promises).collect();
        calm.sort_by_key(|peer| peer.turn);
        for (peer, round) in calm.into_iter().zip((0..=cx.config.heartbeats_spared()).cycle()) {
            peer.rate.round = round;
        }
    }

    /// Whether promises are exchanged with anybody, and that was asked for long ago. Who has just had a lease may want it again.
    pub(crate) fn has_renewed_for_long(&self) -> bool {
        /// In intervals.
        const LONG: u64 = 100;

        self.schedule.seq() >= self.paced + LONG && self.peers.iter().any(|peer| peer.rate.promises)
    }

    /// Adds a peer. If there is no room, a guest is not added, and a neighbour takes the place of a guest.
    pub(crate) fn add_peer(&mut self, cx: &Context, record: &Record, neighbour: bool) {
        if self.peers.len() >= Peers::MAX {
            if !neighbour {
                return;
            }
            let guest = self.peers.iter().find(|peer| !peer.neighbour).map(|peer| peer.key);
            guest.and_then(|key| self.peers.remove(key));
        }
        let interval = cx.config.interval;
        let mut peer = self.retired.resume(cx, record, neighbour).unwrap_or_else(|| {
            let detector = Detector::new(interval, self.experience(interval).as_ref());
            Peer::new(record, neighbour, detector, cx.now.boot)
        });
        peer.met_at_beat = self.schedule.seq();
        peer.turn = Turn::rarest(self.peers.iter().map(|peer| peer.turn), interval);
        peer.rate.hurry(self.schedule.seq());
        peer.pausing(record, cx.config.pause_max, cx.now.boot);
        self.peers.add(peer);
    }

    /// What the detectors of all peers with this interval have learnt together.
    fn experience(&self, interval: Duration) -> Option<Experience> {
        Experience::of(self.peers.iter().map(|peer| &peer.detector), interval)
    }

    /// Shares experience among detectors that are all young. Together they have had far more heartbeats than each of
    /// them.
    fn share_experience(&mut self, interval: Duration) {
        let Some(experience) = self.experience(interval) else { return };
        for peer in self.peers.iter_mut().filter(|peer| peer.detector.interval() == interval) {
            if let Some(last) = peer.heard {
                peer.detector.learn_from(&experience, last);
            }
        }
    }

    /// The neighbour with this key.
    pub(crate) fn neighbour(&self, key: Key) -> Option<&Peer> {
        self.peers.iter().find(|peer| peer.neighbour && peer.key == key)
    }

    /// The address and tag for answering a peer.
    pub(crate) fn address(&self, instance: InstanceId) -> Option<(SocketAddr, Tag)> {
        self.peers.iter().find(|peer| peer.instance == instance).map(|peer| (peer.addr, instance.tag()))
    }

    /// The neighbours that this node hears and trusts.
    pub(crate) fn trusted(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| peer.neighbour && peer.opinion == Opinion::Trust)
    }

    /// Whether this node has lost nearly all its neighbours, so that news may not reach it.
    pub(crate) fn is_orphaned(&self) -> bool {
        self.trusted().count() < 2 && self.peers.iter().filter(|peer| peer.is_doubted()).count() >= 2
    }

    /// Whether this node trusts no neighbour, and has waited for one in vain.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.trusted().next().is_none() && self.has_doubts()
    }

    fn has_doubts(&self) -> bool {
        self.retired.doubts().next().is_some() || self.peers.iter().any(Peer::is_doubted)
    }

    /// Whether a life may be sent the views that it asks for. Peers always are, others within limits.
    pub(crate) fn may_serve(&mut self, instance: InstanceId) -> bool {
        self.peers.position(instance).is_some() || self.budget.may_serve()
    }

    /// Whether a member is a neighbour that is not trusted.
    pub(crate) fn doubts(&self, key: Key) -> bool {
        self.neighbour(key).is_some_and(|peer| peer.opinion != Opinion::Trust)
    }
}

/// Opinions on their way out.
impl Detection {
    /// Reports this node's opinion of a peer. A guest happens to be heard, but is not observed.
    fn say_opinion(&mut self, at: usize, phi: f64) {
        let peer = self.peers.at(at);
        if peer.neighbour {
            self.said.push_back(said(peer, phi));
        }
    }

    /// Notes that another node believes this node's opinions to have reached a version that they have not. Only their
    /// owner may have the newest version.
    pub(crate) fn exceed(&mut self, version: Version) {
        self.floor = Some(version);
    }

    /// The opinions to publish, if they differ from those that were published last.
    pub(crate) fn opinions(&mut self, cx: &Context, known: Option<&Opinions>) -> Option<Arc<Opinions>> {
        let floor = self.floor.take();
        let nothing_said = known.map_or(0, |known| known.doubts.iter().len()) == 0;
        if nothing_said && floor.is_none() && !self.has_doubts() {
            return None;
        }
        let observed = self.peers.iter().filter(|peer| peer.is_doubted()).map(Peer::doubt);
        let doubts = Doubts::sorted(observed.chain(self.retired.doubts()).collect());
        if floor.is_none() && known.is_some_and(|known| known.doubts == doubts) {
            return None;
        }
        let version = known.map(|known| known.version).max(floor).map_or(Version::FIRST, Version::next);
        let incarnation = cx.identity.incarnation;
        Some(Arc::new(Opinions { observer: cx.key, incarnation, version, doubts }))
    }
}

fn said(peer: &Peer, phi: f64) -> OpinionChange {
    OpinionChange::Opinion { key: peer.key, incarnation: peer.incarnation, opinion: peer.opinion, phi }
}

#[cfg(test)]
mod tests;
