//! When silence becomes a suspicion.
//!
//! Punctual neighbours need no timer: the node looks for late ones whenever it sends heartbeats.
//! For a late one, the detector gives the time of the next relevant level. The node probes it
//! directly and then indirectly, so that a lost datagram or a bad link is not taken for a crash. At
//! the threshold, the node forms and publishes an opinion.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::failure_detection::heartbeats::local_health::read_delay_max;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::heartbeats::peer::detector::Detector;
use crate::core::failure_detection::heartbeats::peer::probe_rounds::ProbeRounds;
use crate::core::failure_detection::heartbeats::probes::schedule::{
    ProbeSchedule, first_probe_at, missed_at, shortest_silence, silence_limit,
};
use crate::core::failure_detection::heartbeats::{Detection, DetectorReading};
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;

/// The time after which a neighbour that has never been heard is reported. It must first learn of
/// this node or of the same ring change, which takes a few intervals.
const UNHEARD_INTERVALS: u32 = 10;
/// The level from which a neighbour is late and gets probed. One heartbeat in ten exceeds it, so
/// probes add little traffic, and their replies are back before the threshold.
const LATE_PHI: f64 = 1.0;
/// A peer that replies, or was not probed, is not doubted until a second heartbeat is half an
/// interval overdue, so one lost heartbeat is never enough.
const MIN_HALF_INTERVALS: u32 = 5;
/// How long a reply counts: a little more than two probe rounds of a doubted neighbour, so that one
/// lost reply changes no opinion.
const ECHO_VALID_INTERVALS: u32 = 10;
/// The time between two examinations of a doubted neighbour that is not probed.
const REEXAMINE_INTERVALS: u32 = 4;
/// A silence of this length restarts a recovery even if the detector has learnt to expect it. It is
/// an outage, and not the stall of a slow machine.
const RECOVERY_SILENCE_INTERVALS: u32 = 10;
/// The most examinations of one peer in a [`read_delay_max`]: twice as many as probe rounds. Time
/// must advance between two, and each wakes the process.
const EXAMINATIONS_PER_DELAY: u32 = 8;
/// The lateness allowed, in [`read_delay_max`], if two neighbours are late: twice the usual, as a
/// slow network is the likelier cause.
const SHARED_LATENESS_DELAYS: u32 = 6;

/// Scheduling.
impl Detection {
    /// Finds the late neighbours, and sets the time at which to examine each.
    pub(crate) fn find_late_peers(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        // A peer whose silence began after this time is not late.
        let recent = now.saturating_sub(interval);
        for peer in self.peers.iter_mut() {
            if !peer.neighbour || peer.examine_at != Duration::MAX {
                continue;
            }
            let pause_end = peer.silence.paused_until().unwrap_or_default();
            if !peer.is_heard() {
                peer.examine_at = peer.silence.reaches(UNHEARD_INTERVALS * interval).max(pause_end);
            } else if pause_end > Duration::ZERO {
                peer.examine_at = pause_end;
            } else if peer.silence.began_by(recent) && now >= first_probe_at(peer, interval) {
                let limit = silence_limit(cx, peer);
                peer.examine_at = peer.silence.detector.deadline(LATE_PHI).min(limit);
            }
        }
        self.set_timer(cx);
    }

    /// Sets the timer for the earliest examination, or the earliest end of a wait for relays.
    pub(crate) fn set_timer(&self, cx: &mut Context) {
        let mut first = Duration::MAX;
        for peer in self.peers.neighbours() {
            first =
                first.min(peer.examine_at).min(peer.refusals.deadline().unwrap_or(Duration::MAX));
        }
        if first == Duration::MAX {
            cx.timers.unset(Timer::Detection);
        } else {
            cx.timers
                .set(Timer::Detection, first.max(self.local_health.quiet_until()).max(cx.now.boot));
        }
    }

    /// Examines the neighbours that are due.
    pub(crate) fn on_timeout(&mut self, cx: &mut Context) {
        let now = cx.now.boot;
        if now >= self.local_health.quiet_until() {
            for at in 0..self.peers.len() {
                self.conclude_refusal_check(cx, at);
                if self.peers[at].neighbour && self.peers[at].examine_at <= now {
                    let next = self.examine(cx, at);
                    let gap_min = read_delay_max(cx.config.interval) / EXAMINATIONS_PER_DELAY;
                    self.peers[at].examine_at = next.max(now + gap_min);
                }
            }
        }
        self.set_timer(cx);
    }
}

/// Examining one neighbour. Each method returns when to examine it again.
impl Detection {
    fn examine(&mut self, cx: &mut Context, at: usize) -> Duration {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let peer = &mut self.peers[at];
        if let Some(until) = peer.silence.paused_until() {
            if now < until {
                return until;
            }
            peer.silence.end_pause(now);
        }
        if !peer.is_heard() {
            return self.examine_unheard(cx, at);
        }
        if peer.opinion() == Opinion::Suspect
            && peer.probes.as_ref().is_some_and(ProbeRounds::has_echo)
        {
            // The process runs, although its heartbeats do not arrive.
            self.form_opinion(cx, at, Opinion::Unsure);
        }

        let peer = &self.peers[at];
        let limit = silence_limit(cx, peer);
        if let Some(until) = ProbeSchedule::of(cx, peer).postponed_until() {
            // A doubted peer may be past the limit, and must not be probed all the time.
            let until = if peer.is_trusted() { until.min(limit) } else { until };
            if now < until {
                // The overload may end before that.
                return until.min(now + interval);
            }
        }
        let phi = peer.silence.detector.phi(now);
        let misses_heartbeat =
            now >= first_probe_at(peer, interval) && peer.silence.detector.unheard(now) >= LATE_PHI;
        let needs_probe = phi >= LATE_PHI || now >= limit;
        if !needs_probe && !misses_heartbeat {
            return Duration::MAX;
        }
        // A slow machine is always late. What is excused in a trusted peer must not keep it doubted.
        let excused_until = peer.silence.reaches(RECOVERY_SILENCE_INTERVALS * interval).min(limit);
        if now >= self.overdue_at(cx, peer, &peer.silence.detector).min(excused_until) {
            self.peers[at].judgement.interrupt_recovery(now);
        }

        let peer = &self.peers[at];
        let next_probe = if !needs_probe {
            // A peer that has just replied is late again an interval later.
            peer.silence.detector.deadline(LATE_PHI)
        } else if ProbeSchedule::of(cx, peer).has_ended() {
            now + REEXAMINE_INTERVALS * interval
        } else {
            match self.probe_silent_peer(cx, at, phi) {
                Some(next_probe) => next_probe,
                // A probe that was not sent is no evidence. The random wait lets peers take turns.
                None if now < limit => {
                    return (now + interval.mul_f64(0.5 + cx.rng.unit())).min(limit);
                }
                None => now,
            }
        };

        let due = self.judgement_due(cx, &self.peers[at], next_probe).min(limit);
        if now < due {
            return due.min(next_probe);
        }
        let Some(opinion) = self.judge(cx, &self.peers[at]) else {
            return now + read_delay_max(interval) / 2;
        };
        self.form_opinion(cx, at, opinion);
        now + ProbeSchedule::of(cx, &self.peers[at]).gap()
    }

    /// Reports, once, a neighbour that should have been heard by now and has not.
    fn examine_unheard(&mut self, cx: &Context, at: usize) -> Duration {
        let peer = &mut self.peers[at];
        // Local pauses do not count, because this node could not receive during them.
        let deadline = peer.silence.reaches(UNHEARD_INTERVALS * cx.config.interval);
        if cx.now.boot < deadline {
            return deadline;
        }
        if !peer.judgement.is_published() {
            peer.judgement.set_published(true);
            self.queue_opinion(at, 0.0);
        }
        cx.now.boot + REEXAMINE_INTERVALS * cx.config.interval
    }
}

/// Judging.
impl Detection {
    /// The threshold, raised while this process is often late itself.
    fn threshold(&self, cx: &Context) -> f64 {
        cx.config.threshold * self.local_health.threshold_factor()
    }

    /// When a silent peer's level has reached the threshold, and its probes have had their chance.
    fn judgement_due(&self, cx: &Context, peer: &Peer, next_probe: Duration) -> Duration {
        self.overdue_at(cx, peer, &peer.silence.detector)
            .max(self.probes_fail_at(cx, peer, next_probe))
    }

    /// When the level of `detector` has reached the threshold, and the peer is late enough.
    fn overdue_at(&self, cx: &Context, peer: &Peer, detector: &Detector) -> Duration {
        let threshold = self.threshold(cx);
        let at_threshold = detector.deadline(threshold).min(detector.unheard_at(threshold));
        // Whatever other observers report, the heartbeat must be late here too. A local pause may
        // have been too short to notice.
        let late_here = peer.silence.reaches(shortest_silence(cx.config.interval));
        let later_than_others = peer.next_due() + self.lateness.allows(cx.now.boot);
        at_threshold.max(late_here).max(later_than_others)
    }

    /// The state of a neighbour's detector. `None` if the neighbour has never been heard.
    pub(crate) fn reading(&self, cx: &Context, key: Key, now: Duration) -> Option<DetectorReading> {
        let peer = self.neighbour(key).filter(|peer| peer.is_heard())?;
        // An unanswered probe raises the level, so a copy is told of the probe that would be sent.
        let mut probed = peer.silence.detector.clone();
        // The node finds that the peer is late only when it next sends heartbeats.
        let interval = cx.config.interval;
        let found_at = self.schedule.turn_from(first_probe_at(peer, interval), interval);
        probed.on_probe_sent(found_at.max(probed.deadline(LATE_PHI)));
        let limit = silence_limit(cx, peer);
        let pause_end = peer.silence.paused_until().unwrap_or_default();
        let due = self.overdue_at(cx, peer, &probed).min(limit).max(pause_end);
        let heard_at = peer.silence.last_contact();
        Some(DetectorReading {
            opinion: peer.judgement.stated(),
            phi: peer.silence.level(now),
            threshold: self.threshold(cx),
            silence: now.saturating_sub(heard_at),
            timeout: due.saturating_sub(heard_at),
        })
    }

    /// The opinion for a silence beyond the threshold. `None` while the network may still be the
    /// cause.
    fn judge(&self, cx: &Context, peer: &Peer) -> Option<Opinion> {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        if let Some(probes) = &peer.probes
            && probes.show_alive(now, ECHO_VALID_INTERVALS * cx.budget.slowdown() * interval)
        {
            return Some(Opinion::Unsure);
        }
        if self.is_cut_off_from_many(peer.silence.reaches(interval)) {
            // The next heartbeat of another neighbour may still show that it is not.
            let expects_heartbeat = self.trusted().any(|other| now < missed_at(other, interval));
            return if expects_heartbeat { None } else { Some(Opinion::Unsure) };
        }
        let allowance = (interval + SHARED_LATENESS_DELAYS * read_delay_max(interval))
            .min(cx.config.silence_max);
        if !self.expects_failures && now < peer.silence.reaches(allowance) {
            for other in self.trusted() {
                if other.instance != peer.instance
                    && !other.silence.is_pausing(now)
                    && now >= missed_at(other, interval)
                {
                    return None;
                }
            }
        }
        Some(Opinion::Suspect)
    }

    /// Forms the opinion of a neighbour that has turned out to be unreachable. A node that hears no
    /// other may be cut off itself.
    pub(crate) fn give_up_on(&mut self, cx: &mut Context, key: Key) {
        let Some(at) = self.peers.position_of_key(key) else { return };
        let peer = &self.peers[at];
        // A refusal or an exit notice also shows that this node is not cut off.
        if !peer.neighbour || !peer.is_heard() || peer.judgement.reason().is_some() {
            return;
        }
        if !self.is_cut_off_from_many(peer.silence.reaches(2 * cx.config.interval)) {
            self.form_opinion(cx, at, Opinion::Suspect);
        } else if peer.is_trusted() {
            self.form_opinion(cx, at, Opinion::Unsure);
        }
    }

    /// The neighbours that have sent neither a heartbeat nor a reply for `length`, and are not
    /// trusted. Those count too whose suspicion level is above the threshold, and that are only
    /// trusted because their probes have not failed yet.
    pub(crate) fn silent_neighbours(
        &self,
        cx: &Context,
        length: Duration,
    ) -> impl Iterator<Item = Key> {
        let (now, threshold) = (cx.now.boot, self.threshold(cx));
        let since = now.saturating_sub(length);
        let silent = self.peers.neighbours().filter(move |peer| {
            // The first test is the cheap one, and rules out every punctual peer.
            peer.silence.began_by(since)
                && peer.is_silent(now, length)
                && (!peer.is_trusted() || peer.silence.detector.phi(now) >= threshold)
        });
        silent.map(|peer| peer.key)
    }

    /// When the probes of a silent peer count as having failed.
    fn probes_fail_at(&self, cx: &Context, peer: &Peer, next_probe: Duration) -> Duration {
        let interval = cx.config.interval;
        let probes = peer.probes.as_ref();
        let Some(since) = probes.and_then(ProbeRounds::unanswered_since) else {
            // No probe is outstanding, so only missing heartbeats count. The peer may have announced a
            // skip in a lost one.
            return peer
                .silence
                .reaches(MIN_HALF_INTERVALS * interval / 2 + peer.rate.skips_max() * interval);
        };
        let schedule = ProbeSchedule::of(cx, peer).beside(self.peers.neighbours());
        let direct_fail_at = since + schedule.direct_timeout();
        if let Some(rounds) = schedule.counted_rounds()
            && !peer.is_reported_twice()
        {
            // The budget stretches the rounds, so they are counted.
            if probes.map_or(0, ProbeRounds::unanswered) > self.probes_needed().max(rounds) {
                return direct_fail_at;
            }
            return next_probe.max(cx.now.boot + Duration::from_nanos(1));
        }
        if peer.is_reported() {
            // The relays of another observer have failed already.
            return direct_fail_at;
        }
        match probes.and_then(ProbeRounds::have_relays_failed) {
            Some(true) => direct_fail_at,
            // If only the link is bad, a relay will still reach the peer. So the time is never now.
            Some(false) => next_probe.max(cx.now.boot + Duration::from_nanos(1)),
            // The next round may still ask relays.
            None if self.has_relays(cx, peer.instance) => direct_fail_at.max(next_probe),
            // Direct probes alone have to rule out loss.
            None => direct_fail_at.max(since + self.probes_needed() * schedule.reply_timeout()),
        }
    }
}
