//! Which peers get a heartbeat in each turn.

use std::time::Duration;

use super::rounds;
use crate::core::context::Context;
use crate::core::context::outbox::Outgoing;
use crate::core::context::timers::Timer;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::heartbeats::schedule::Turn;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;

/// The time between two heartbeats to a neighbour that was never heard, and that two observers have
/// reported. If it is alive after all, it gets one before it would report this node as never heard,
/// after ten intervals.
const REPORTED_GAP_INTERVALS: u64 = 8;
/// A heartbeat is overdue after one interval and this part of another. The margin keeps ordinary
/// jitter from causing extra heartbeats.
const OVERDUE_DIVISOR: u32 = 50;
/// How often the rounds follow the wall clock. At every tick, a tick close to the start of a round
/// would shift them back and forth. Clocks drift apart far more slowly than this.
const ALIGN_INTERVALS: u64 = 32;
/// For how long a link keeps the full rate after the node has stopped relying on vouchers. That is
/// ten default lease lengths, because a node that has held a lease may soon want it again.
const VOUCHER_LINK_KEPT_INTERVALS: u64 = 100;
/// One heartbeat in so many goes ahead of other traffic, so that a rate limiter does not drop all.
/// The number shares no factor with the four rounds of the reduced rate.
const FIRST_ONE_IN: u64 = 3;

/// What waits to be piggybacked, so that no heartbeat should be skipped.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Waiting {
    pub(crate) updates: bool,
    pub(crate) broadcasts: bool,
}

impl Detection {
    /// Queues the heartbeats of the current turn, finds late peers and schedules the next turn.
    pub(crate) fn send_heartbeats(&mut self, cx: &mut Context, waiting: Waiting) {
        if let Some(turn) = self.schedule.take_turn(cx.now.into(), cx.config.interval) {
            self.send_turn(cx, turn, waiting);
        }
        match self.schedule.next_turn(cx.config.interval) {
            Some(due) => cx.timers.set(Timer::Heartbeats, due),
            None => cx.timers.unset(Timer::Heartbeats),
        }
        self.find_late_peers(cx);
    }

    fn send_turn(&mut self, cx: &mut Context, turn: Turn, waiting: Waiting) {
        let (seq, interval) = (self.schedule.seq(), cx.config.interval);
        let skips_max = cx.config.heartbeats_spared();
        let has_few_links = self.has_few_links(skips_max);
        let may_throttle = cx.budget.is_overloaded() && self.idle_skips(cx) > 0;
        // Without ICMP errors, an early heartbeat would reveal nothing.
        let overdue_since = if cx.config.icmp {
            cx.now.boot.checked_sub(interval + interval / OVERDUE_DIVISOR)
        } else {
            None
        };

        for peer in self.peers.iter_mut() {
            if peer.turn != turn || !gets_heartbeats(peer, seq) {
                continue;
            }
            choose_rate(peer, seq, has_few_links, self.expects_failures);
            // Skips are counted in intervals, so both ends must have the same.
            let may_skip = skips_max > 0 && peer.silence.detector.interval() == interval;
            peer.rate.set_throttled(may_throttle && !needs_full_rate(peer));
            let is_early = !may_throttle && (waiting.updates || is_overdue(peer, overdue_since));
            // Broadcasts have their own limit.
            let is_metered = !waiting.broadcasts || peer.rate.is_due(seq);
            let must_send = is_early || waiting.broadcasts;
            let is_due =
                peer.rate.schedule(seq, self.wall_offset, may_skip.then_some(skips_max), must_send);
            if is_due {
                queue_heartbeat(cx, peer, seq);
                if is_metered {
                    cx.budget.meter_heartbeat();
                }
            }
        }
    }

    /// The heartbeats that this node would send in an interval if all its peers were healthy.
    pub(crate) fn idle_heartbeats(&self, cx: &Context) -> f64 {
        let reduced = 1.0 / f64::from(self.idle_skips(cx) + 1);
        let mut heartbeats = 0.0;
        for peer in self.peers.iter() {
            if needs_full_rate(peer) {
                heartbeats += 1.0;
            } else if peer.neighbour {
                heartbeats += reduced;
            }
        }
        heartbeats
    }

    /// How many heartbeats in a row it would skip then.
    fn idle_skips(&self, cx: &Context) -> u8 {
        let skips = cx.config.heartbeats_spared();
        if self.peers.neighbours().count() < 2 * usize::from(skips) { 0 } else { skips }
    }

    /// Whether this node has too few healthy links to skip heartbeats on them.
    fn has_few_links(&self, skips_max: u8) -> bool {
        // Some neighbour must expect a heartbeat in every interval, or a crash would be detected
        // later. That is given up while many members fail, when the full rate would be a large part
        // of the traffic.
        let links_per_skip = if self.expects_failures { 1 } else { 2 };
        self.trusted().count() < links_per_skip * usize::from(skips_max)
    }

    /// Shifts the rounds of the reduced rate so that they match those of the other nodes.
    pub(crate) fn align_rounds(&mut self, cx: &Context) {
        let seq = self.schedule.seq();
        if let Some(wall) = cx.now.wall
            && seq % ALIGN_INTERVALS == 1
        {
            self.wall_offset = rounds::wall_offset(seq, wall, cx.config.interval);
        }
    }

    /// Marks the links that carry vouchers, and staggers the reduced-rate heartbeats to all other
    /// neighbours by their `place` on the rings.
    pub(crate) fn assign_rates(
        &mut self,
        cx: &Context,
        carries_vouchers: impl Fn(Key) -> bool,
        place: impl Fn(Key) -> Option<usize>,
    ) {
        self.rates_seq = self.schedule.seq();
        let mut reduced = Vec::new();
        for peer in self.peers.iter_mut() {
            peer.rate.set_carries_vouchers(carries_vouchers(peer.key));
            if peer.neighbour && !peer.rate.carries_vouchers() {
                reduced.push((place(peer.key), peer));
            }
        }
        reduced.sort_by_key(|(place, peer)| (peer.turn, *place));
        for turn in reduced.chunk_by_mut(|(_, one), (_, other)| one.turn == other.turn) {
            let places: Vec<_> = turn.iter().map(|(place, _)| *place).collect();
            let rounds = rounds::assign(&places, usize::from(cx.config.heartbeats_spared()) + 1);
            for ((_, peer), round) in turn.iter_mut().zip(rounds) {
                peer.rate.set_round(round);
            }
        }
    }

    /// Whether a link was marked for vouchers long ago.
    pub(crate) fn has_old_voucher_links(&self) -> bool {
        self.schedule.seq() >= self.rates_seq + VOUCHER_LINK_KEPT_INTERVALS
            && self.peers.iter().any(|peer| peer.rate.carries_vouchers())
    }
}

/// A rate limiter drops the end of a burst, and only lost heartbeats reveal that. So most of those
/// on which no lease depends go last.
fn queue_heartbeat(cx: &mut Context, peer: &mut Peer, seq: u64) {
    let heartbeat = Outgoing::Heartbeat(peer.instance, seq);
    if needs_full_rate(peer) || seq.is_multiple_of(FIRST_ONE_IN) {
        cx.outbox.push(heartbeat);
    } else {
        cx.outbox.push_last(heartbeat);
    }
    peer.acks.note_sent(seq);
}

/// Whether a lease may depend on each heartbeat of this link.
fn needs_full_rate(peer: &Peer) -> bool {
    peer.rate.carries_vouchers() || (peer.is_heard() && peer.rate.wants_vouchers())
}

/// Whether a peer is considered for heartbeat `seq` at all.
fn gets_heartbeats(peer: &Peer, seq: u64) -> bool {
    if peer.is_heard() {
        return true;
    }
    // A new neighbour that is reported already would never agree to the reduced rate. It gets a
    // heartbeat now and then.
    if peer.is_reported_twice()
        && !peer.rate.carries_vouchers()
        && !seq.is_multiple_of(REPORTED_GAP_INTERVALS)
    {
        return false;
    }
    // Most guests have only sent or answered a join request. One that regards this node as a
    // neighbour soon sends heartbeats.
    peer.neighbour || seq <= peer.acks.added_at_seq() + 1
}

/// Puts a link at the full rate if it is in trouble, unless other observers have already found its
/// peer to be down.
fn choose_rate(peer: &mut Peer, seq: u64, has_few_links: bool, expects_failures: bool) {
    if has_few_links {
        peer.rate.use_full_rate(seq);
    } else if peer.is_reported_twice() {
        peer.rate.end_full_rate();
    } else if expects_failures && !peer.is_heard() {
        // The link is new. It is not trusted yet, but that is no trouble.
    } else if !peer.is_trusted() || peer.probes.is_some() {
        peer.rate.use_full_rate(seq);
    }
}

/// Whether a trusted peer has been silent `since` then. If its process has ended, a heartbeat is
/// refused, which shows that at once. A probe would wait until the lateness is unusual.
fn is_overdue(peer: &Peer, since: Option<Duration>) -> bool {
    let Some(since) = since else { return false };
    peer.silence.began_by(since) && peer.judgement.stated() == Opinion::Trust && !peer.is_reported()
}
