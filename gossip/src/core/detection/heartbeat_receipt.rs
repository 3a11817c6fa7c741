//! Taking heartbeats: what each shows of its sender, of the way between, and of the sender's hearing.

use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;
use crate::core::types::time::Moment;
use crate::wire::{Heartbeat, Pace};

impl Detection {
    /// Takes a heartbeat of the peer at this position. Returns false if it is not newer than all earlier ones.
    pub(crate) fn hear(&mut self, cx: &mut Context, at: usize, beat: &Heartbeat, pace: Option<Pace>) -> bool {
        let peer = self.peers.at(at);
        let steps = peer.heard.map_or(1, |(seq, _)| beat.seq.get().saturating_sub(seq));
        if steps == 0 {
            cx.counters.heartbeats_stale += 1;
            return false;
        }
        peer.end_rest(steps, cx.arrived);
        if peer.is_away(cx.arrived) {
            peer.returned = Some(cx.now.boot);
        }
        self.lately.note(cx.now.boot, peer.late_by(cx.arrived), cx.config.interval);
        peer.beat(beat, pace.map_or(0, Pace::skips), cx.arrived, cx.now.into());
        peer.gained = self.schedule.gained(cx.now.into());
        let lost = peer.rate.hear(pace, steps);
        if lost > 0 {
            peer.rate.hurry(self.schedule.seq());
        }
        self.loss.heartbeat(lost);
        cx.counters.heartbeats += 1;
        true
    }

    /// Whether a heartbeat acknowledges one that this life has yet to send. Then this process goes on from an old state of its
    /// memory: its machine was set back to a snapshot.
    pub(crate) fn is_set_back(&self, beat: &Heartbeat) -> bool {
        beat.ack.is_some_and(|ack| ack.seq.get() > self.schedule.seq())
    }

    /// Notes the address that a peer's newest heartbeat came from. Returns whether the peer has moved.
    pub(crate) fn follow(&mut self, at: usize, from: SocketAddr) -> bool {
        !is_same_place(std::mem::replace(&mut self.peers.at(at).addr, from), from)
    }

    /// Takes the acknowledgement in a heartbeat, and with it the round-trip time, without the time for which the peer held
    /// it. Returns when the acknowledged heartbeat was sent.
    pub(crate) fn acknowledged(&mut self, cx: &Context, at: usize, beat: &Heartbeat) -> Option<Moment> {
        let peer = self.peers.at(at);
        peer.ack_lag = beat.ack_lag;
        let ack = beat.ack?;
        let sent = self.schedule.sent_at(ack.seq.get(), peer.turn, cx.config.interval)?;
        if peer.acked.is_none_or(|acked| acked < ack.seq.get()) {
            peer.acked = Some(ack.seq.get());
            let held = Duration::from_micros(u64::from(ack.held));
            let sample = cx.arrived.saturating_sub(sent.boot).saturating_sub(held);
            peer.rtt = Some(peer.rtt.map_or(sample, |rtt| (7 * rtt + sample) / 8));
        }
        Some(sent)
    }

    /// Handles a fresh heartbeat from a peer that may not have been trusted. Returns whether it is trusted again, which has
    /// to be published.
    pub(crate) fn on_fresh_heartbeat(&mut self, cx: &mut Context, at: usize) -> bool {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        self.peers.at(at).probe = None;
        // The next turn looks whether the new silence matters.
        let look_at = std::mem::replace(&mut self.peers.at(at).look_at, Duration::MAX);
        if cx.timers.at(Timer::Detection) == Some(look_at) {
            // The node was to be woken for this peer first. That is no longer necessary.
            self.arm(cx);
        }
        let peer = self.peers.at(at);
        if peer.opinion == Opinion::Trust {
            return false;
        }
        if peer.shown == 0 {
            peer.returned = Some(now);
        }
        peer.shown += 1;
        // A peer that was suspected often lately has to show more heartbeats: 1, 2, 4, … 32.
        let wanted = 1 << peer.lapses_lately(now, interval).saturating_sub(1).min(5);
        let trusted = peer.shown >= wanted;
        if trusted {
            self.form_opinion(cx, at, Opinion::Trust);
        }
        trusted
    }

    /// When this node sent the newest heartbeat that a peer has acknowledged.
    pub(crate) fn answered(&self, key: Key, interval: Duration) -> Option<Duration> {
        let peer = self.peers.iter().find(|peer| peer.key == key)?;
        Some(self.schedule.sent_at(peer.acked?, peer.turn, interval)?.boot)
    }
}

/// Whether two addresses lead to the same socket. A link-local address that is received names the interface that it came in by. One
/// in a record does not, since other hosts count their interfaces differently.
pub(crate) fn is_same_place(one: SocketAddr, other: SocketAddr) -> bool {
    (one.ip(), one.port()) == (other.ip(), other.port())
}

/// The earliest moment at which a heartbeat can have been written that acknowledges one which was `sent` then.
pub(crate) fn written_after(cx: &Context, beat: &Heartbeat, sent: Moment) -> Duration {
    let held = Duration::from_micros(beat.ack.map_or(0, |ack| ack.held.into()));
    // It was held by another clock, and both may be slewed by a tenth.
    (sent.boot + held * 4 / 5).min(cx.arrived)
}
