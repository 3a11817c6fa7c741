//! Receiving heartbeats: arrival times, loss, acknowledgements, round-trip time and the return of trust.

use std::net::SocketAddr;
use std::time::Duration;

use super::Detection;
use super::heartbeat_schedule::Turn;
use super::peer::Peer;
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::opinion::Opinion;
use crate::core::types::time::Moment;
use crate::wire::{Heartbeat, Pace};

impl Detection {
    /// Records a heartbeat of the peer at position `at`. Returns false if it is stale.
    pub(crate) fn record(
        &mut self,
        cx: &mut Context,
        at: usize,
        beat: &Heartbeat,
        pace: Option<Pace>,
    ) -> bool {
        let peer = self.peers.at(at);
        let steps = peer.heard.map_or(1, |(seq, _)| beat.seq.get().saturating_sub(seq));
        if steps == 0 || peer.exited {
            cx.counters.heartbeats_stale += 1;
            return false;
        }
        peer.end_skip(steps, cx.arrived);
        if peer.is_away(cx.arrived) {
            peer.returned = Some(cx.now.boot);
        }
        self.lateness.note(cx.now.boot, peer.late_by(cx.arrived), cx.config.interval);
        peer.on_heartbeat(beat, pace.map_or(0, Pace::skips), cx.arrived, cx.now.into());
        peer.slew = self.schedule.slew(cx.now.into());
        let lost = peer.rate.record(pace, steps);
        if lost > 0 {
            peer.rate.use_full_rate(self.schedule.seq());
        }
        self.loss.heartbeat(lost);
        cx.counters.heartbeats += 1;
        true
    }

    /// Whether a heartbeat acknowledges one that this node has not sent yet: its machine was then restored from a snapshot.
    pub(crate) fn is_rolled_back(&self, beat: &Heartbeat) -> bool {
        beat.ack.is_some_and(|ack| ack.seq.get() > self.schedule.seq())
    }

    /// Records the source address of a peer's newest heartbeat. Returns whether it has changed.
    pub(crate) fn follow(&mut self, at: usize, from: SocketAddr) -> bool {
        !is_same_addr(std::mem::replace(&mut self.peers.at(at).addr, from), from)
    }

    /// Records an acknowledgement and the round-trip time, less the hold time. Returns when the acknowledged heartbeat was sent.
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
        // An earlier entry for this peer may have sent that heartbeat in another turn, and no turn is earlier than the first (V4).
        if ack.seq.get() <= peer.added_at_seq {
            return self.schedule.sent_at(ack.seq.get(), Turn::default(), cx.config.interval);
        }
        Some(sent)
    }

    /// Ends a peer's silence. Returns whether the peer has regained trust, which the caller must publish.
    pub(crate) fn on_fresh_heartbeat(&mut self, cx: &mut Context, at: usize) -> bool {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        self.peers.at(at).probe = None;
        self.withdraw_reason(cx, at);
        // The next turn checks the new silence.
        let look_at = std::mem::replace(&mut self.peers.at(at).check_at, Duration::MAX);
        if cx.timers.at(Timer::Detection) == Some(look_at) {
            // The timer was set for this peer.
            self.arm(cx);
        }
        let peer = self.peers.at(at);
        if peer.opinion == Opinion::Trust {
            return false;
        }
        if peer.recovery_beats == 0 {
            peer.returned = Some(now);
        }
        peer.recovery_beats += 1;
        // The more often a peer was suspected recently, the more heartbeats it needs: 1, 2, 4, … 32.
        let wanted = 1 << peer.recent_suspicions(now, interval).saturating_sub(1).min(5);
        let trusted = peer.recovery_beats >= wanted;
        if trusted {
            let (key, was_doubted) = (peer.key, peer.is_doubted());
            if was_doubted {
                self.note_return(key);
            }
            self.form_opinion(cx, at, Opinion::Trust);
        }
        trusted
    }

    /// When this node sent the newest heartbeat that a peer has acknowledged.
    pub(crate) fn answered(&self, peer: &Peer, interval: Duration) -> Option<Duration> {
        Some(self.schedule.sent_at(peer.acked?, peer.turn, interval)?.boot)
    }
}

/// Compares IP address and port only. A received link-local address also has a host-specific scope id, which records lack.
pub(crate) fn is_same_addr(one: SocketAddr, other: SocketAddr) -> bool {
    (one.ip(), one.port()) == (other.ip(), other.port())
}

/// The earliest time at which the peer can have written `beat`, which acknowledges the heartbeat that this node `sent`.
pub(crate) fn written_after(cx: &Context, beat: &Heartbeat, sent: Moment) -> Duration {
    let held = Duration::from_micros(beat.ack.map_or(0, |ack| ack.held.into()));
    // The peer's clock measured the hold time, and both clocks may be slewed by a tenth.
    (sent.boot + held * 4 / 5).min(cx.arrived)
}
