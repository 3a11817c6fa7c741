//! Turns silence into opinions.
//!
//! Punctual neighbours need no timer: the node checks for late ones whenever it sends heartbeats. For a late one, the detector gives
//! the time of the next relevant level. The node probes it directly and then indirectly, so that a lost datagram or a bad link is not
//! taken for a crash. At the threshold, the node forms and publishes an opinion.

use std::time::Duration;

use super::local_health::read_delay_max;
use super::peer::Peer;
use super::probe_state::Probe;
use super::probing::{ROUNDS_MIN, first_probe_at, missed_at, reply_timeout, shortest_silence};
use super::{Detection, OpinionChange};
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::opinion::{Level, Opinion, SuspicionReason};

/// The time after which a neighbour that has never been heard is reported.
const UNHEARD_INTERVALS: u32 = 10;
/// The level from which a neighbour is late and gets probed. One heartbeat in ten exceeds it.
const LATE_PHI: f64 = 1.0;
/// A peer that replies, or was not probed, is not doubted until a second heartbeat is half an interval overdue.
const MIN_HALF_INTERVALS: u32 = 5;
/// How long a reply counts: a little more than two probe rounds of a doubted neighbour.
const REPLY_VALID_INTERVALS: u32 = 10;
/// The time between two checks of a doubted neighbour.
const RECHECK_INTERVALS: u32 = 4;
/// The lateness allowed, in [`read_delay_max`], if two neighbours are late: twice the usual, as a slow network is the likelier cause.
const SHARED_LATENESS_LOOKS: u32 = 6;

impl Detection {
    /// Finds the late neighbours and schedules their checks.
    pub(super) fn find_late_peers(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let horizon = now + interval;
        // Neither test below holds for a peer whose silence began after this time.
        let recent = now.saturating_sub(interval).max(horizon.saturating_sub(cx.config.silence_max));
        for peer in self.peers.iter_mut().filter(|peer| peer.neighbour && peer.check_at == Duration::MAX) {
            let excused = peer.paused_until.unwrap_or_default();
            if peer.heard.is_none() {
                peer.check_at = peer.silent_for(UNHEARD_INTERVALS * interval).max(excused);
            } else if excused > Duration::ZERO {
                peer.check_at = excused;
            } else if peer.was_silent_at(recent) {
                let overdue = peer.silent_for(cx.config.silence_max);
                if now >= first_probe_at(peer, interval) {
                    peer.check_at = peer.detector.deadline(LATE_PHI).min(overdue);
                } else if overdue <= horizon {
                    peer.check_at = overdue;
                }
            }
        }
        self.arm(cx);
    }

    /// Sets the timer for the earliest check.
    pub(super) fn arm(&self, cx: &mut Context) {
        let due = |peer: &Peer| peer.check_at.min(peer.refusals.deadline().unwrap_or(Duration::MAX));
        let first = self.peers.iter().filter(|peer| peer.neighbour).map(due).min();
        match first.filter(|&first| first < Duration::MAX) {
            Some(first) => {
                cx.timers.set(Timer::Detection, first.max(self.local_health.quiet_until).max(cx.now.boot));
            }
            None => cx.timers.unset(Timer::Detection),
        }
    }

    /// Runs the checks that are due.
    pub(crate) fn on_timeout(&mut self, cx: &mut Context) {
        let now = cx.now.boot;
        if now >= self.local_health.quiet_until {
            for at in 0..self.peers.len() {
                self.conclude_check(cx, at);
                if self.peers.at(at).neighbour && self.peers.at(at).check_at <= now {
                    let next = self.check_peer(cx, at);
                    // Time must advance between two checks.
                    self.peers.at(at).check_at = next.max(now + cx.config.interval / 16);
                }
            }
        }
        self.arm(cx);
    }

    /// Checks one neighbour and returns when to check it again. `Duration::MAX` leaves that to the next turn.
    fn check_peer(&mut self, cx: &mut Context, at: usize) -> Duration {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let peer = self.peers.at(at);
        if let Some(until) = peer.paused_until {
            if now < until {
                return until;
            }
            peer.end_pause(now);
        }
        if peer.heard.is_none() {
            // Local pauses do not count, because this node could not receive during them.
            let deadline = peer.silent_for(UNHEARD_INTERVALS * interval);
            if now < deadline {
                return deadline;
            }
            self.report_never_heard(at);
            return now + RECHECK_INTERVALS * interval;
        }
        let reached = |probe: &Probe| probe.answered().is_some() && probe.unanswered_since().is_none();
        if peer.opinion == Opinion::Suspect && peer.probe.as_ref().is_some_and(reached) {
            self.form_opinion(cx, at, Opinion::Unsure);
        }
        let peer = self.peers.at(at);
        let overdue = peer.silent_for(cx.config.silence_max);
        let late = now >= first_probe_at(peer, interval) && peer.detector.unheard(now) >= LATE_PHI;
        if now < overdue && !late && peer.detector.phi(now) < LATE_PHI {
            return Duration::MAX;
        }
        if std::mem::take(&mut peer.recovery_beats) > 0 && peer.opinion == Opinion::Suspect {
            // The peer was heard again, but did not regain trust. This is a new suspicion, though no change of opinion.
            peer.suspected_at = now;
        }
        let level = peer.detector.phi(now);
        // A doubted peer may be reachable only through relays.
        let indirect = level >= cx.config.probe_threshold || peer.opinion != Opinion::Trust;
        // A peer that has just replied is late again an interval later.
        let again = match level >= LATE_PHI || now >= overdue {
            // Hundreds of nodes would probe in vain until the verdict. If the peer is alive, its heartbeats refute the reports.
            true if peer.agreed && peer.opinion == Opinion::Suspect => now + RECHECK_INTERVALS * interval,
            true => self.probe_peer(cx, at, indirect),
            false => peer.detector.deadline(LATE_PHI),
        };
        let threshold = cx.config.threshold * self.local_health.threshold_factor();
        let allowance = self.lateness.allows(now);
        let peer = self.peers.at(at);
        let (probe, round) = (peer.probe.as_ref(), reply_timeout(peer, interval));
        let earliest = match (probe.and_then(Probe::unanswered_since), probe.and_then(Probe::is_out_of_reach))
        {
            (None, _) => {
                peer.silent_for(MIN_HALF_INTERVALS * interval / 2 + peer.rate.skips_max() * interval)
            }
            // The relays of another observer have failed already.
            (Some(since), _) if peer.reported => since + ROUNDS_MIN * round,
            // If only the link is bad, a relay will still reach the peer.
            (Some(_), Some(false)) => again.max(now + Duration::from_nanos(1)),
            (Some(since), Some(true)) => since + ROUNDS_MIN * round,
            (Some(since), None) => (since + ROUNDS_MIN * round).max(again),
        };
        // Whatever other observers report, the heartbeat must be late here too. A local pause may have been too short to notice.
        let silent = peer.silent_for(shortest_silence(interval));
        let earliest = earliest.max(silent).max(peer.next_due() + allowance);
        let at_threshold = peer.detector.deadline(threshold).min(peer.detector.unheard_at(threshold));
        let due = at_threshold.max(earliest).min(overdue);
        if now < due {
            return due.min(again);
        }
        let Some(opinion) = self.judge(cx, at) else { return now + read_delay_max(interval) / 2 };
        self.form_opinion(cx, at, opinion);
        now + RECHECK_INTERVALS * interval
    }

    /// Reports, once, a neighbour that should have been heard by now and has not.
    fn report_never_heard(&mut self, at: usize) {
        let peer = self.peers.at(at);
        if !std::mem::replace(&mut peer.published, true) {
            self.queue_opinion(at, 0.0);
        }
    }

    /// The opinion for a silence beyond the threshold. `None` while the network may still be the cause.
    fn judge(&mut self, cx: &Context, at: usize) -> Option<Opinion> {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let valid_for = REPLY_VALID_INTERVALS * interval;
        let peer = self.peers.at(at);
        if peer.probe.as_ref().is_some_and(|probe| probe.shows_alive(now, valid_for)) {
            return Some(Opinion::Unsure);
        }
        let (instance, silent_since) = (peer.instance, peer.silent_for(interval));
        let allowance = interval + SHARED_LATENESS_LOOKS * read_delay_max(interval);
        let allowed_until = peer.silent_for(allowance.min(cx.config.silence_max));
        if self.seems_cut_off(silent_since) {
            let expected = self.trusted().any(|p| now < missed_at(p, interval));
            return (!expected).then_some(Opinion::Unsure);
        }
        let is_late = |p: &Peer| p.neighbour && !p.is_pausing(now) && now >= missed_at(p, interval);
        let waits = now < allowed_until && self.trusted().any(|p| p.instance != instance && is_late(p));
        // During a mass failure, other late neighbours are to be expected.
        (!waits || self.mass_failure).then_some(Opinion::Suspect)
    }

    /// Whether all neighbours have been silent `since` then, so that this node may be cut off itself. One or two are too few to tell.
    pub(super) fn seems_cut_off(&self, since: Duration) -> bool {
        let heard = || self.peers.iter().filter(|p| p.neighbour && p.heard.is_some());
        heard().all(|p| p.last_contact() <= since) && heard().count() + self.retired.doubts().count() > 2
    }

    /// Changes this node's opinion of a peer, and reports it.
    pub(super) fn form_opinion(&mut self, cx: &mut Context, at: usize, opinion: Opinion) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let peer = self.peers.at(at);
        let opinion = if peer.exited { Opinion::Suspect } else { opinion };
        if peer.opinion == opinion {
            return;
        }
        let phi = peer.level(now);
        peer.opinion = opinion;
        // Silence adds nothing to a suspicion that has another reason, but any other opinion replaces it.
        peer.reason.take_if(|_| opinion != Opinion::Suspect);
        let is_new = peer.reason.is_none();
        if is_new {
            peer.level = Level::of(phi);
        }
        peer.published = true;
        cx.revision += 1;
        let peer = self.peers.at(at);
        if opinion == Opinion::Suspect {
            peer.suspicions = peer.recent_suspicions(now, interval).saturating_add(1);
            peer.suspected_at = now;
            peer.recovery_beats = 0;
        }
        if is_new {
            self.queue_opinion(at, phi);
        }
    }

    /// Suspects a neighbour at once, for a reason other than silence. What the quorum sees does not change.
    pub(crate) fn suspect_for(&mut self, cx: &mut Context, at: usize, reason: SuspicionReason) {
        let peer = self.peers.at(at);
        if !peer.neighbour || peer.reason == Some(reason) {
            return;
        }
        let is_new = peer.stated_opinion() != Opinion::Suspect;
        let (key, incarnation, phi) =
            (peer.key, peer.incarnation, peer.level(cx.now.boot).max(cx.config.threshold));
        (peer.reason, peer.level, peer.published) = (Some(reason), Level::of(phi), true);
        cx.revision += 1;
        if is_new {
            self.queue_opinion(at, phi);
        }
        self.changes.push_back(OpinionChange::Reason { key, incarnation, reason });
    }

    /// Drops all evidence but silence against a peer that has proved to be alive.
    pub(super) fn withdraw_reason(&mut self, cx: &mut Context, at: usize) {
        let peer = self.peers.at(at);
        if peer.exited {
            return;
        }
        peer.refusals.refute(cx);
        peer.restore_skip();
        if peer.reason.take().is_some() {
            cx.revision += 1;
            if peer.opinion != Opinion::Suspect {
                let phi = peer.level(cx.now.boot);
                self.queue_opinion(at, phi);
            }
        }
    }
}
