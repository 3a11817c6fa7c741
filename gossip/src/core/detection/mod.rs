//! Failure detection: heartbeats, direct and indirect probes, and this node's opinion of each neighbour.
//!
//! [`Detection`] keeps a [`Peer`] with a φ detector for each node with which this node exchanges heartbeats, and outputs changes of
//! opinion ([`Detection::poll`]). It holds neither other observers' opinions nor verdicts. Handling a heartbeat must not allocate.

mod detector;
mod exit;
mod heartbeat_rate;
mod heartbeat_receipt;
mod heartbeat_rounds;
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
mod refusal_state;
mod refusals;
mod retired_peers;
mod suspicion;
mod suspicion_broadcast;
pub(crate) mod sweep;

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use self::detector::{Detector, Prior};
pub(crate) use self::heartbeat_receipt::{is_same_addr, written_after};
use self::heartbeat_schedule::{Schedule, Turn};
use self::local_health::LocalHealth;
pub use self::local_health::read_delay_max;
use self::loss_rate::LossRate;
pub(crate) use self::name_conflict_probe::Liveness;
use self::name_conflict_probe::NameProbes;
use self::peer::{Peer, Peers};
use self::probe_budget::ProbeBudget;
use self::reachability_check::Checks;
use self::recent_lateness::RecentLateness;
pub(crate) use self::refusals::RelayedProbe;
use self::refusals::RelayedProbes;
use self::retired_peers::Retired;
use self::suspicion_broadcast::SuspicionBroadcast;
use self::sweep::Sweep;
use super::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::context::timers::Timer;
use crate::core::types::identity::{Incarnation, InstanceId, Key, Version};
use crate::core::types::opinion::{Doubts, Opinion, Opinions, SuspicionReason};
use crate::core::types::record::Record;
use crate::wire::Tag;

/// The time between two heartbeats to a neighbour that was never heard, and that two observers have reported.
const REPORTED_GAP_INTERVALS: u64 = 8;

#[derive(Debug, Clone, Default)]
pub(crate) struct Detection {
    pub(crate) peers: Peers,
    pub(crate) schedule: Schedule,
    pub(crate) local_health: LocalHealth,
    lateness: RecentLateness,
    loss: LossRate,
    budget: ProbeBudget,
    name_probes: NameProbes,
    checks: Checks,
    relayed: RelayedProbes,
    retired: Retired,
    sweep: Sweep,
    /// Whether a mass failure is under way.
    pub(crate) mass_failure: bool,
    suspicions: SuspicionBroadcast,
    /// The heartbeat number at the last call of [`assign_rates`](Self::assign_rates).
    rates_seq: u64,
    /// What aligns the rounds of the reduced heartbeat rate with the wall clock.
    wall_offset: u8,
    /// A version of this node's opinions that another node claims to have. The next published version exceeds it.
    claimed: Option<Version>,
    changes: VecDeque<OpinionChange>,
}

/// A change in this node's assessment of a peer.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum OpinionChange {
    /// The new opinion, and the suspicion level behind it.
    Opinion { key: Key, incarnation: Incarnation, opinion: Opinion, phi: f64 },
    /// The reason for a suspicion that does not rest on silence.
    Reason { key: Key, incarnation: Incarnation, reason: SuspicionReason },
    /// This node no longer observes the peer, so its last opinion is void.
    Unobserved { key: Key },
}

impl Detection {
    pub(crate) fn poll(&mut self) -> Option<OpinionChange> {
        let change = self.changes.pop_front()?;
        if let OpinionChange::Opinion { key, .. } | OpinionChange::Unobserved { key } = change {
            self.retired.stale_opinions.remove(&key);
        }
        Some(change)
    }

    pub(crate) fn has_changes(&self) -> bool {
        !self.changes.is_empty()
    }

    /// Queues the heartbeats of the current turn, finds late peers and schedules the next turn. If `urgent`, it skips no heartbeat.
    pub(crate) fn send_heartbeats(&mut self, cx: &mut Context, urgent: bool) {
        let interval = cx.config.interval;
        if let Some(turn) = self.schedule.take_turn(cx.now.into(), interval) {
            let (seq, skips_max) = (self.schedule.seq(), cx.config.heartbeats_spared());
            // Some neighbour must expect a heartbeat in every interval, or a crash would be detected later.
            // That is given up during a mass failure, when the full rate would be a large part of the traffic.
            let few = self.trusted().count() < if self.mass_failure { 1 } else { 2 } * usize::from(skips_max);
            // Most guests have only sent or answered a join request. One that regards this node as a neighbour soon sends heartbeats.
            // A new neighbour that is reported already would never agree to the reduced rate. It gets a heartbeat now and then.
            let waits = |peer: &Peer| {
                let is_spared =
                    peer.agreed && !peer.rate.vouchers && !seq.is_multiple_of(REPORTED_GAP_INTERVALS);
                peer.heard.is_some() || (!is_spared && (peer.neighbour || seq <= peer.added_at_seq + 1))
            };
            let overdue_if_silent_at =
                cx.now.boot.checked_sub(interval + interval / 50).filter(|_| cx.config.icmp);
            for peer in self.peers.iter_mut().filter(|peer| peer.turn == turn && waits(peer)) {
                let is_new = self.mass_failure && peer.heard.is_none();
                let is_in_trouble = !is_new && (peer.opinion != Opinion::Trust || peer.probe.is_some());
                if peer.agreed && !few {
                    peer.rate.end_full_rate();
                } else if few || is_in_trouble {
                    peer.rate.use_full_rate(seq);
                }
                let same_interval = skips_max > 0 && peer.detector.interval() == interval;
                // If the peer's process has ended, this heartbeat is refused. A probe would wait until lateness is unusual.
                let overdue = overdue_if_silent_at.is_some_and(|time| peer.was_silent_at(time))
                    && peer.stated_opinion() == Opinion::Trust
                    && !peer.reported;
                if peer.rate.sends(
                    seq,
                    self.wall_offset,
                    same_interval.then_some(skips_max),
                    urgent || overdue,
                ) {
                    cx.outbox.push(Outgoing::Heartbeat(peer.instance, seq));
                }
            }
        }
        match self.schedule.next_turn(interval) {
            Some(due) => cx.timers.set(Timer::Heartbeats, due),
            None => cx.timers.unset(Timer::Heartbeats),
        }
        self.find_late_peers(cx);
    }

    /// Runs once per interval, after the heartbeats have been queued.
    pub(crate) fn tick(&mut self, cx: &mut Context) {
        self.local_health.recover();
        self.budget.renew(self.peers.len());
        self.expire_guests(cx);
        self.align_rounds(cx);
        self.probe_claimed_names(cx);
        if self.schedule.is_pooling_due() {
            self.share_prior(cx.config.interval);
        }
    }

    /// Follows the wall clock now and then. At every tick, a tick close to the start of a round would shift the rounds back and forth.
    fn align_rounds(&mut self, cx: &Context) {
        const EVERY_INTERVALS: u64 = 32;

        let seq = self.schedule.seq();
        if let Some(wall) = cx.now.wall.filter(|_| seq % EVERY_INTERVALS == 1) {
            self.wall_offset = heartbeat_rounds::wall_offset(seq, wall, cx.config.interval);
        }
    }

    /// Removes guests that have stopped sending, so that this node stops answering them.
    fn expire_guests(&mut self, cx: &Context) {
        let limit = 10 * cx.config.interval;
        let expired =
            |p: &Peer| !p.neighbour && cx.now.boot.saturating_sub(p.skip_end().max(p.added_at)) > limit;
        while let Some(key) = self.peers.iter().find(|p| expired(p)).map(|p| p.key) {
            self.peers.remove(key);
        }
    }

    /// Subtracts a local pause from every peer's silence.
    pub(crate) fn handle_local_pause(&mut self, cx: &mut Context, late: Duration) {
        self.local_health.handle_local_pause(cx.now.boot, late, cx.config.interval);
        cx.counters.pauses += 1;
        let late_us = u64::try_from(late.as_micros()).unwrap_or(u64::MAX);
        cx.counters.paused_us = cx.counters.paused_us.saturating_add(late_us);
        for peer in self.peers.iter_mut() {
            peer.stall(late);
        }
        self.sweep.stall(late);
    }
}

impl Detection {
    /// Makes the `wanted` peers (sorted) neighbours, and all others guests.
    pub(crate) fn observe(&mut self, wanted: &[Key], now: Duration) {
        for peer in self.peers.iter_mut() {
            if peer.set_neighbour(wanted.binary_search(&peer.key).is_ok(), now) && peer.published {
                self.changes.push_back(match peer.neighbour {
                    true => change_of(peer, 0.0),
                    false => OpinionChange::Unobserved { key: peer.key },
                });
            }
        }
    }

    /// Marks the links that carry vouchers, and staggers the reduced-rate heartbeats to all other neighbours by their `place` on the rings.
    pub(crate) fn assign_rates(
        &mut self,
        cx: &Context,
        vouchers: impl Fn(Key) -> bool,
        place: impl Fn(Key) -> Option<usize>,
    ) {
        self.rates_seq = self.schedule.seq();
        for peer in self.peers.iter_mut() {
            peer.rate.vouchers = vouchers(peer.key);
        }
        let mut reduced: Vec<_> = self.peers.iter_mut().filter(|p| p.neighbour && !p.rate.vouchers).collect();
        reduced.sort_by_cached_key(|peer| (peer.turn, place(peer.key)));
        for turn in reduced.chunk_by_mut(|a, b| a.turn == b.turn) {
            let places: Vec<_> = turn.iter().map(|peer| place(peer.key)).collect();
            let rounds = heartbeat_rounds::assign(&places, usize::from(cx.config.heartbeats_spared()) + 1);
            turn.iter_mut().zip(rounds).for_each(|(peer, round)| peer.rate.round = round);
        }
    }

    /// Whether a link was marked for vouchers long ago. The mark outlasts a lease, because the node may soon want the lease again.
    pub(crate) fn has_old_voucher_links(&self) -> bool {
        const KEPT_INTERVALS: u64 = 100;

        self.schedule.seq() >= self.rates_seq + KEPT_INTERVALS
            && self.peers.iter().any(|peer| peer.rate.vouchers)
    }

    /// Adds a peer. If the table is full, a neighbour replaces a guest, and a guest is not added.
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
            let detector = Detector::new(interval, self.prior(interval).as_ref());
            Peer::new(record, neighbour, detector, cx.now.boot)
        });
        peer.added_at_seq = self.schedule.seq();
        peer.turn = Turn::rarest(self.peers.iter().map(|peer| peer.turn), interval);
        // In a mass failure every node gets several new links. Their detectors then rely on the pooled statistics.
        if !self.mass_failure {
            peer.rate.use_full_rate(self.schedule.seq());
        }
        peer.start_pause(record, cx.config.pause_max, cx.now.boot);
        self.peers.add(peer);
    }

    /// The pooled statistics of all detectors with this interval.
    fn prior(&self, interval: Duration) -> Option<Prior> {
        Prior::of(self.peers.iter().map(|peer| &peer.detector), interval)
    }

    /// Gives new detectors the pooled statistics, which rest on far more heartbeats than their own.
    fn share_prior(&mut self, interval: Duration) {
        let Some(prior) = self.prior(interval) else { return };
        for peer in self.peers.iter_mut().filter(|peer| peer.detector.interval() == interval) {
            if let Some(last) = peer.heard {
                peer.detector.learn_from(&prior, last);
            }
        }
    }

    pub(crate) fn neighbour(&self, key: Key) -> Option<&Peer> {
        self.peers.get(key).filter(|peer| peer.neighbour)
    }

    pub(crate) fn address(&self, instance: InstanceId) -> Option<(SocketAddr, Tag)> {
        self.peers.iter().find(|peer| peer.instance == instance).map(|peer| (peer.addr, instance.tag()))
    }

    /// The neighbours that this node hears and trusts.
    pub(crate) fn trusted(&self) -> impl Iterator<Item = &Peer> {
        self.peers.iter().filter(|peer| peer.neighbour && peer.opinion == Opinion::Trust)
    }

    /// Whether this node has lost nearly all its neighbours, so that updates may not reach it.
    pub(crate) fn lacks_neighbours(&self) -> bool {
        self.trusted().count() < 2 && self.peers.iter().filter(|peer| peer.is_doubted()).count() >= 2
    }

    /// Whether this node trusts no neighbour and has timed out on at least one.
    pub(crate) fn is_cut_off(&self) -> bool {
        self.trusted().next().is_none() && self.has_doubts()
    }

    fn has_doubts(&self) -> bool {
        self.retired.doubts().next().is_some() || self.peers.iter().any(Peer::is_doubted)
    }

    /// Whether to answer a catch-up request. Peers are always answered, and other nodes are rate-limited.
    pub(crate) fn may_serve(&mut self, instance: InstanceId) -> bool {
        self.peers.position(instance).is_some() || self.budget.may_serve()
    }

    /// Whether a member is a neighbour that is not trusted.
    pub(crate) fn doubts(&self, key: Key) -> bool {
        self.neighbour(key).is_some_and(|peer| peer.opinion != Opinion::Trust)
    }
}

impl Detection {
    /// Queues this node's opinion of a peer, unless the peer is a guest: guests are not observed.
    fn queue_opinion(&mut self, at: usize, phi: f64) {
        let peer = self.peers.at(at);
        if peer.neighbour {
            self.changes.push_back(change_of(peer, phi));
        }
    }

    /// Makes the next version of this node's opinions exceed one that another node claims to have: the owner must have the newest.
    pub(crate) fn exceed(&mut self, version: Version) {
        self.claimed = Some(version);
    }

    /// The opinions to publish, if they differ from the last published ones.
    pub(crate) fn opinions(&mut self, cx: &Context, known: Option<&Opinions>) -> Option<Arc<Opinions>> {
        let claimed = self.claimed.take();
        let none_published = known.map_or(0, |known| known.doubts.iter().len()) == 0;
        if none_published && claimed.is_none() && !self.has_doubts() {
            return None;
        }
        let observed = self.peers.iter().filter(|peer| peer.is_doubted()).map(Peer::doubt);
        let doubts = Doubts::sorted(observed.chain(self.retired.doubts()).collect());
        if claimed.is_none() && known.is_some_and(|known| known.doubts == doubts) {
            return None;
        }
        let version = known.map(|known| known.version).max(claimed).map_or(Version::FIRST, Version::next);
        let incarnation = cx.identity.incarnation;
        Some(Arc::new(Opinions { observer: cx.key, incarnation, version, doubts }))
    }
}

fn change_of(peer: &Peer, phi: f64) -> OpinionChange {
    OpinionChange::Opinion {
        key: peer.key,
        incarnation: peer.incarnation,
        opinion: peer.stated_opinion(),
        phi,
    }
}

#[cfg(test)]
mod tests;
