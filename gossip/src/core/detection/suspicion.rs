//! Turns silences into opinions.
//!
//! Punctual neighbours need no timer: the node looks who is late whenever it sends heartbeats. From then on the detector says when the
//! silence will reach the next level that matters. A late neighbour is asked whether it lives, and a little later
//! others are asked to ask it, so that neither a lost datagram nor a bad link is taken for a dead node. At the threshold, an
//! opinion is formed and published.

use std::time::Duration;

use super::Detection;
use super::local_health::between_looks;
use super::peer::Peer;
use super::probe_state::Probe;
use super::probing::{ROUNDS, answered_in, asked_at, missed_at};
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::opinion::{Level, Opinion};

/// A neighbour that has never been heard is reported after this many intervals.
const FIRST_SIGN: u32 = 10;
/// The level from which a neighbour counts as late, and is asked. One heartbeat in ten comes later.
const LATE: f64 = 1.0;
/// In half intervals: whoever answers or was not asked is not doubted before a second heartbeat is overdue by half an interval.
const SILENCE_MIN: u32 = 5;
/// For how many intervals an answer is good: twice the time until a doubted neighbour is asked again, and some more.
const REACHED_LATELY: u32 = 10;
/// A neighbour that is already doubted is looked at again after this many intervals.
const LOOK_AGAIN: u32 = 4;
/// In times [`between_looks`]: how late a neighbour may be while another is late too, twice as much as alone. A network that
/// becomes slow is more common than two deaths at once.
const LATE_TOGETHER: u32 = 6;

impl Detection {
    /// Finds the neighbours that are late, and works out when their silences matter.
    pub(super) fn find_late_peers(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let horizon = now + interval;
        for peer in self.peers.iter_mut().filter(|peer| peer.neighbour && peer.look_at == Duration::MAX) {
            let excused = peer.excused.unwrap_or_default();
            if peer.heard.is_none() {
                peer.look_at = peer.silent_for(FIRST_SIGN * interval).max(excused);
            } else if excused > Duration::ZERO {
                peer.look_at = excused;
            } else {
                let overdue = peer.silent_for(cx.config.silence_max);
                if now >= asked_at(peer, interval) {
                    peer.look_at = peer.detector.deadline(LATE).min(overdue);
                } else if overdue <= horizon {
                    peer.look_at = overdue;
                }
            }
        }
        self.arm(cx);
    }

    /// Wakes the node up for the first neighbour that has to be looked at.
    pub(super) fn arm(&self, cx: &mut Context) {
        let first = self.peers.iter().filter(|peer| peer.neighbour).map(|peer| peer.look_at).min();
        match first.filter(|&first| first < Duration::MAX) {
            Some(first) => {
                cx.timers.set(Timer::Detection, first.max(self.pauses.quiet_until).max(cx.now.boot))
            }
            None => cx.timers.unset(Timer::Detection),
        }
    }

    /// Looks at the neighbours whose silence may matter now.
    pub(crate) fn on_timeout(&mut self, cx: &mut Context) {
        let now = cx.now.boot;
        if now >= self.pauses.quiet_until {
            for at in 0..self.peers.len() {
                if self.peers.at(at).neighbour && self.peers.at(at).look_at <= now {
                    let next = self.look_at(cx, at);
                    // The next look is never at this same moment, so that time moves on between two looks.
                    self.peers.at(at).look_at = next.max(now + cx.config.interval / 16);
                }
            }
        }
        self.arm(cx);
    }

    /// Looks at one neighbour, and returns when to look again. `Duration::MAX` leaves that to the next turn.
    fn look_at(&mut self, cx: &mut Context, at: usize) -> Duration {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let peer = self.peers.at(at);
        if let Some(until) = peer.excused {
            if now < until {
                return until;
            }
            peer.excuse_ends(now);
        }
        if peer.heard.is_none() {
            // Pauses of this process do not count: it could not have heard anybody then.
            let first_sign = peer.silent_for(FIRST_SIGN * interval);
            if now < first_sign {
                return first_sign;
            }
            self.report_never_heard(at);
            return now + LOOK_AGAIN * interval;
        }
        let reached = |probe: &Probe| probe.answered().is_some() && probe.unanswered_since().is_none();
        if peer.opinion == Opinion::Suspect && peer.probe.as_ref().is_some_and(reached) {
            self.form_opinion(cx, at, Opinion::Unsure);
        }
        let peer = self.peers.at(at);
        let overdue = peer.silent_for(cx.config.silence_max);
        let late = now >= asked_at(peer, interval) && peer.detector.unheard(now) >= LATE;
        if now < overdue && !late && peer.detector.phi(now) < LATE {
            return Duration::MAX;
        }
        if std::mem::take(&mut peer.shown) > 0 && peer.opinion == Opinion::Suspect {
            // It was heard again, but not for long enough to be trusted. This is a new suspicion, though nothing to report.
            peer.lapsed = now;
        }
        let level = peer.detector.phi(now);
        // Whoever is doubted may have answered others only.
        let others = level >= cx.config.probe_threshold || peer.opinion != Opinion::Trust;
        // Whoever has just answered is late again an interval later.
        let again = match level >= LATE || now >= overdue {
            true => self.ask(cx, at, others),
            false => peer.detector.deadline(LATE),
        };
        // A process that is hardly ever scheduled in time needs more evidence against others.
        let threshold = cx.config.threshold * self.pauses.caution();
        let lately = self.lately.allows(now);
        let peer = self.peers.at(at);
        let (probe, round) = (peer.probe.as_ref(), answered_in(peer, interval));
        let earliest = match (probe.and_then(Probe::unanswered_since), probe.and_then(Probe::is_out_of_reach))
        {
            (None, _) => peer.silent_for(SILENCE_MIN * interval / 2 + peer.rate.skips_max() * interval),
            // If only the way between is bad, somebody else knows.
            (Some(_), Some(false)) => again.max(now + Duration::from_nanos(1)),
            (Some(since), Some(true)) => since + ROUNDS * round,
            (Some(since), None) => (since + ROUNDS * round).max(again),
        };
        // Whatever others say: whose heartbeat is not late has not been silent. A pause of this process may have been too short to be noticed.
        let silent = missed_at(peer, interval) + ROUNDS * between_looks(interval);
        let earliest = earliest.max(silent).max(peer.sign_due() + lately);
        let due = peer
            .detector
            .deadline(threshold)
            .min(peer.detector.unheard_at(threshold))
            .max(earliest)
            .min(overdue);
        if now < due {
            return due.min(again);
        }
        let Some(opinion) = self.judge(cx, at) else { return now + between_looks(interval) / 2 };
        self.form_opinion(cx, at, opinion);
        now + LOOK_AGAIN * interval
    }

    /// Reports, once, a neighbour that should have been heard by now and has not.
    fn report_never_heard(&mut self, at: usize) {
        let peer = self.peers.at(at);
        if !std::mem::replace(&mut peer.published, true) {
            self.say_opinion(at, 0.0);
        }
    }

    /// The opinion that follows from a silence beyond the threshold. None while it is open whether the network is to blame.
    fn judge(&mut self, cx: &Context, at: usize) -> Option<Opinion> {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let lately = REACHED_LATELY * interval;
        let peer = self.peers.at(at);
        if peer.probe.as_ref().is_some_and(|probe| probe.vouches(now, lately)) {
            return Some(Opinion::Unsure);
        }
        let (instance, silent_since) = (peer.instance, peer.silent_for(interval));
        let patience = interval + LATE_TOGETHER * between_looks(interval);
        let patient_until = peer.silent_for(patience.min(cx.config.silence_max));
        let others = |p: &&Peer| p.neighbour && p.heard.is_some();
        let heard_others = self.peers.iter().filter(others).any(|p| p.last_sign() > silent_since);
        // If all neighbours are silent at once, this node has to assume that it is cut off itself. With only one or two
        // neighbours, "all" says nothing.
        if !heard_others && self.peers.iter().filter(others).count() > 2 {
            let expected = self.trusted().any(|p| now < missed_at(p, interval));
            return (!expected).then_some(Opinion::Unsure);
        }
        let is_late = |p: &Peer| p.neighbour && !p.waits_for_pause(now) && now >= missed_at(p, interval);
        let waits = now < patient_until && self.trusted().any(|p| p.instance != instance && is_late(p));
        (!waits).then_some(Opinion::Suspect)
    }

    /// Changes this node's opinion of a peer, and reports it.
    pub(super) fn form_opinion(&mut self, cx: &mut Context, at: usize, opinion: Opinion) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let peer = self.peers.at(at);
        if peer.opinion == opinion {
            return;
        }
        let phi = peer.level(now);
        peer.opinion = opinion;
        peer.level = Level::of(phi);
        peer.published = true;
        cx.revision += 1;
        let peer = self.peers.at(at);
        if opinion == Opinion::Suspect {
            peer.lapses = peer.lapses_lately(now, interval).saturating_add(1);
            peer.lapsed = now;
            peer.shown = 0;
        }
        self.say_opinion(at, phi);
    }
}
