//! The probe sweep, by which a voter forms its own opinion of members that it does not observe.
//!
//! A voter probes each reported member until it gives a sign of life or is removed, which is
//! cheaper than polling its observers again and again. When many members are missing it probes all
//! others too, because a member may have crashed together with all its observers.
//!
//! Missed probes are not enough for a suspicion. Either two observers have reported the member too,
//! or none is left that could object, because each suspects the member or is down itself.
//!
//! An eviction needs a full lease length of silence (rule D7 of `docs/design/protocol.md`). So the
//! sweep also measures the silence, and counts only the time between probes that were missed.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use super::{MassFailure, thresholds};
use crate::core::context::timers::Timer;
use crate::core::context::{Context, route_to};
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::heartbeats::probes::schedule::shortest_silence;
use crate::core::failure_detection::probing::{NO_NONCE, Permit, Prober, Purpose};
use crate::core::membership::Membership;
use crate::core::membership::members::Members;
use crate::core::membership::reports::Entry;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::opinion::{Doubt, Opinion};

/// For how long all members are probed after too many were last missing. That is a few passes, so
/// that a member whose observers fail late is found too.
const PROBE_ALL_INTERVALS: u32 = 40;
/// The time between the starts of two passes through the member list. At the rate below, that is
/// what a pass through 10,000 members takes.
const PASS_INTERVALS: u32 = 10;
/// Probes leave in several small steps per interval, so that the replies to one step fit in the
/// socket's buffer.
const STEPS_PER_INTERVAL: u32 = 8;
const PROBES_PER_STEP_MAX: usize = 128;
/// In a larger cluster, a rate limiter would drop most of a burst of probes. A healthy member and
/// its observers then all look silent, often before the voter notices an overload.
const UNPACED_MEMBERS_MAX: usize = 128;
/// So a step there has one probe for so many members, so that a pass takes no longer as the
/// cluster grows. The minimum, 32 probes in an interval, is what link tests may send too.
const MEMBERS_PER_PROBE: usize = 50;
const PROBES_PER_STEP_MIN: usize = 4;
/// The time between two probes of a member that gives no sign of life. A short burst of loss then
/// takes only one of them, and three still fit in a default lease length.
const GAP_INTERVALS: u32 = 2;
/// A member that two observers have reported for its silence is suspected once it has missed this
/// many probes. The observers have probed it too, so one repetition is enough.
const MISSES_IF_REPORTED: u32 = 2;
/// Any member that has missed this many is silent. Reports of refusals come sooner than those of
/// silence, so they need this many too.
const MISSES_IF_SILENT: u32 = 3;

#[derive(Debug, Clone, Default)]
pub(super) struct Sweep {
    /// Until when all members are probed.
    all_until: Duration,
    /// The key at which the current pass continues, and when the next pass may begin.
    pass: Option<Key>,
    next_pass: Duration,
    /// Members that have given no sign of life since they were probed.
    probed: BTreeMap<Key, Probed>,
    /// The same in the order of their last probes. An entry is stale if the member was heard
    /// since.
    by_last_probe: VecDeque<(Duration, Key)>,
    /// When next to look for silent members without observers.
    next_search: Duration,
}

#[derive(Debug, Clone)]
struct Probed {
    instance: InstanceId,
    /// When the first and the last unanswered probe were sent.
    since: Duration,
    last: Duration,
    /// Whether the last probe has yet to time out, and how many have.
    is_pending: bool,
    misses: u32,
    /// For how long the member had been silent at the time `counted` (D7).
    silence: Duration,
    counted: Duration,
    /// Whether the member's reports were refuted at the last step. `None` if it has had none.
    was_refuted: Option<bool>,
    is_suspected: bool,
}

/// Inputs.
impl MassFailure {
    /// Starts or prolongs the sweep if members are missing. For a voter in a large cluster.
    pub(crate) fn review_sweep(
        &mut self,
        cx: &mut Context,
        members: &Members,
        detection: &Detection,
    ) {
        let now = cx.now.boot;
        if thresholds::voter_must_probe_all(cx, members, detection.peers()) {
            self.sweep.all_until = now + PROBE_ALL_INTERVALS * cx.config.interval;
        }
        if self.sweep.is_needed(now, members)
            && cx.timers.at(Timer::Sweep).is_none()
            && !cx.timers.are_stopped()
        {
            cx.timers.set(Timer::Sweep, now);
        }
    }

    pub(crate) fn end_sweep(&mut self) {
        self.sweep = Sweep::default();
    }

    /// Takes one step, at [`Timer::Sweep`]. Returns whether the quorum has news: a member is newly
    /// suspected, or a suspect's silence has grown.
    pub(crate) fn advance_sweep(
        &mut self,
        cx: &mut Context,
        membership: &Membership,
        detection: &Detection,
    ) -> bool {
        let members = &membership.members;
        if !self.sweep.is_needed(cx.now.boot, members) {
            self.end_sweep();
            return false;
        }
        cx.timers.set(Timer::Sweep, cx.now.boot + cx.config.interval / STEPS_PER_INTERVAL);
        self.sweep.drop_settled(cx.now.boot, members);
        let has_longer_silence = self.sweep.count_misses(cx);
        self.sweep.send_probes(cx, members, detection);
        let suspects_reported = self.sweep.judge_reported(cx, members);
        let suspects_unobserved = self.sweep.judge_unobserved(cx, membership, detection);
        has_longer_silence || suspects_reported || suspects_unobserved
    }

    /// Subtracts a local pause from every member's silence.
    pub(crate) fn handle_local_pause(&mut self, length: Duration) {
        for probed in self.sweep.probed.values_mut() {
            probed.since += length;
            probed.last += length;
            probed.counted += length;
        }
        for (last, _) in &mut self.sweep.by_last_probe {
            *last += length;
        }
    }
}

/// Results.
impl MassFailure {
    /// The voter's opinion of a member without a sign of life, and since when that counts as
    /// silent. `None` if its observers have to be polled.
    pub(crate) fn sweep_opinion(&self, cx: &Context, key: Key) -> Option<(Opinion, Duration)> {
        let (now, probed) = (cx.now.boot, self.sweep.probed.get(&key)?);
        let unsure_intervals = cx.budget.limits().unsure_intervals;
        if probed.is_suspected {
            // The member may have come back since the last probe that it missed, so that time is no
            // silence (D7).
            Some((Opinion::Suspect, now.saturating_sub(probed.silence)))
        } else if self.is_active() && now < probed.since + unsure_intervals * cx.config.interval {
            Some((Opinion::Unsure, now))
        } else {
            None
        }
    }

    /// The members that have missed enough probes to count as silent.
    pub(crate) fn silent_members(&self) -> impl Iterator<Item = Key> {
        self.sweep.probed.iter().filter(|(_, probed)| probed.is_silent()).map(|(key, _)| *key)
    }

    /// When the first unanswered probe was sent, if the member is one of them.
    pub(crate) fn silent_since(&self, key: Key) -> Option<Duration> {
        let probed = self.sweep.probed.get(&key)?;
        probed.is_silent().then_some(probed.since)
    }
}

/// Probing.
impl Sweep {
    pub(super) fn is_idle(&self) -> bool {
        self.probed.is_empty()
    }

    pub(super) fn on_sign_of_life(&mut self, key: Key) {
        self.probed.remove(&key);
    }

    pub(super) fn drop_unreported(&mut self, members: &Members) {
        self.probed.retain(|&key, _| members.reports().count(key) > 0);
    }

    fn is_needed(&self, now: Duration, members: &Members) -> bool {
        now < self.all_until || members.reported().next().is_some()
    }

    /// Stops probing members that were removed or have restarted and, unless all are probed, those
    /// that are no longer reported.
    fn drop_settled(&mut self, now: Duration, members: &Members) {
        let probes_all = now < self.all_until;
        self.probed.retain(|&key, probed| {
            let is_member =
                members.by_instance(probed.instance).is_some() && members.of(key).is_some();
            is_member && (probes_all || members.reports().count(key) > 0)
        });
    }

    /// Sends the probes of one step. Thousands of silent members must not keep the others from
    /// being probed, nor the reverse. So repetitions get half of the room first, and then whatever
    /// first probes leave over.
    fn send_probes(&mut self, cx: &mut Context, members: &Members, detection: &Detection) {
        let (permit, room) = Permit::for_many(cx, Purpose::Sweep);
        // A tight budget is spent in pairs, because a single probe has no half for repetitions.
        let room = probes_per_step(members.len()).min(room / 2 * 2);
        let mut sent = self.probe_again(cx, permit, members, room / 2);

        let now = cx.now.boot;
        if now < self.all_until && self.pass.is_none() && now >= self.next_pass {
            self.pass = Some(Key(0));
            self.next_pass = now + PASS_INTERVALS * cx.budget.slowdown() * cx.config.interval;
        }
        let mut reported = members.reported();
        while sent < room {
            // Reported members come before the others. In an overload, so do all repetitions.
            let next = match reported.next() {
                Some((key, _)) => Some(key),
                None if cx.budget.is_overloaded() && self.is_repetition_due(cx) => None,
                None => self.next_in_pass(cx, members),
            };
            let Some(key) = next else { break };
            // The voter has its own opinion of a neighbour that it has heard.
            let is_observed = detection.neighbour(key).is_some_and(Peer::is_heard);
            if key != cx.key && !is_observed && !self.probed.contains_key(&key) {
                self.probe_first(cx, permit, members, key);
                sent += 1;
            }
        }
        self.probe_again(cx, permit, members, room - sent);
    }

    fn is_repetition_due(&self, cx: &Context) -> bool {
        let gap = GAP_INTERVALS * cx.config.interval;
        self.by_last_probe.front().is_some_and(|&(last, _)| cx.now.boot >= last + gap)
    }

    /// The next member in the pass through all members, if there is a pass.
    fn next_in_pass(&mut self, cx: &Context, members: &Members) -> Option<Key> {
        if cx.now.boot >= self.all_until {
            return None;
        }
        let from = self.pass.take()?;
        let (key, _) = members.at_or_after(from)?;
        // A lower key means that the search has wrapped around.
        if key < from {
            return None;
        }
        self.pass = key.0.checked_add(1).map(Key);
        Some(key)
    }

    fn probe_first(&mut self, cx: &mut Context, permit: Permit, members: &Members, key: Key) {
        let Some(slot) = members.of(key) else { return };
        let now = cx.now.boot;
        Prober::probe(cx, permit, route_to(&slot.record), NO_NONCE);
        let instance = slot.record.identity.instance_id();
        self.probed.insert(
            key,
            Probed {
                instance,
                since: now,
                last: now,
                is_pending: true,
                misses: 0,
                silence: Duration::ZERO,
                counted: now,
                was_refuted: None,
                is_suspected: false,
            },
        );
        self.by_last_probe.push_back((now, key));
    }

    /// Repeats at most `max` of the probes that are due, and returns how many.
    fn probe_again(
        &mut self,
        cx: &mut Context,
        permit: Permit,
        members: &Members,
        max: usize,
    ) -> usize {
        let now = cx.now.boot;
        let mut sent = 0;
        while let Some(&(last, key)) = self.by_last_probe.front()
            && sent < max
            && now >= last + GAP_INTERVALS * cx.config.interval
        {
            self.by_last_probe.pop_front();
            if let Some(probed) = self.probed.get_mut(&key)
                && probed.last == last
                && let Some(slot) = members.of(key)
            {
                Prober::probe(cx, permit, route_to(&slot.record), NO_NONCE);
                probed.last = now;
                probed.is_pending = true;
                self.by_last_probe.push_back((now, key));
                sent += 1;
            }
        }
        sent
    }
}

fn probes_per_step(members: usize) -> usize {
    if members <= UNPACED_MEMBERS_MAX {
        return PROBES_PER_STEP_MAX;
    }
    let rounded = (members + MEMBERS_PER_PROBE / 2) / MEMBERS_PER_PROBE;
    rounded.clamp(PROBES_PER_STEP_MIN, PROBES_PER_STEP_MAX)
}

/// Judging. Each method returns whether it has news for the quorum.
impl Sweep {
    /// Counts the probes that have timed out.
    fn count_misses(&mut self, cx: &Context) -> bool {
        let timeout = cx.config.interval / 2;
        let mut concerns_suspect = false;
        for probed in self.probed.values_mut() {
            if probed.is_pending && cx.now.boot >= probed.last + timeout {
                // The time by which a probe was overdue is no silence: the member was not asked.
                let gap = probed.last.saturating_sub(probed.counted);
                probed.silence += gap.min(GAP_INTERVALS * cx.config.interval + timeout);
                probed.counted = probed.counted.max(probed.last);
                probed.is_pending = false;
                probed.misses = probed.misses.saturating_add(1);
                concerns_suspect |= probed.is_suspected;
            }
        }
        concerns_suspect
    }

    /// Suspects the members that two observers have reported, and that have missed enough probes.
    fn judge_reported(&mut self, cx: &Context, members: &Members) -> bool {
        let mut has_found = false;
        for (key, entry) in members.reports().iter() {
            let Some(probed) = self.probed.get_mut(&key) else { continue };
            probed.follow_reports(cx, entry);
            let misses_needed =
                if entry.rests_on_silence() { MISSES_IF_REPORTED } else { MISSES_IF_SILENT };
            if entry.is_reported_twice()
                && probed.misses >= misses_needed + cx.budget.limits().further_misses
                && !probed.is_suspected
            {
                probed.is_suspected = true;
                has_found = true;
            }
        }
        has_found
    }

    /// Once an interval: suspects the silent members whose observers are all down too, or suspect
    /// them.
    fn judge_unobserved(
        &mut self,
        cx: &Context,
        membership: &Membership,
        detection: &Detection,
    ) -> bool {
        if cx.now.boot < self.next_search {
            return false;
        }
        self.next_search = cx.now.boot + cx.config.interval;
        let members = &membership.members;
        let mut candidates = Vec::new();
        for (&key, probed) in &self.probed {
            if probed.misses >= MISSES_IF_SILENT + cx.budget.limits().further_misses
                && !probed.is_suspected
                && !members.reports().is_refuted(key)
            {
                candidates.push(key);
            }
        }

        let mut has_found = false;
        for (&key, observers) in candidates.iter().zip(membership.observers_of_each(&candidates)) {
            let no_observer_objects = observers.into_iter().all(|observer| {
                observer == cx.key
                    || self.is_down(detection, observer)
                    || members.doubt(observer, key).is_some_and(Doubt::is_suspicion)
            });
            if no_observer_objects && let Some(probed) = self.probed.get_mut(&key) {
                probed.is_suspected = true;
                has_found = true;
            }
        }
        has_found
    }

    /// Whether an observer is a suspected neighbour, or is silent in the sweep.
    fn is_down(&self, detection: &Detection, observer: Key) -> bool {
        detection.neighbour(observer).map(Peer::opinion) == Some(Opinion::Suspect)
            || self.probed.get(&observer).is_some_and(Probed::is_silent)
    }
}

impl Probed {
    fn is_silent(&self) -> bool {
        self.is_suspected || self.misses >= MISSES_IF_SILENT
    }

    /// Sets the count of the member's silence anew when it is first reported, or its reports are
    /// refuted.
    fn follow_reports(&mut self, cx: &Context, entry: &Entry) {
        if self.was_refuted == Some(entry.is_refuted()) {
            return;
        }
        self.was_refuted = Some(entry.is_refuted());
        if entry.is_refuted() {
            // Some node has heard the member, so the probes that it has missed prove nothing.
            self.since = cx.now.boot;
            self.counted = cx.now.boot;
            self.silence = Duration::ZERO;
            self.misses = 0;
            self.is_suspected = false;
        } else if !self.is_suspected {
            // Observers may have heard the member until shortly before the first report. Since
            // then, they would have refuted it.
            self.silence = if entry.rests_on_silence() {
                shortest_silence(cx.config.interval)
            } else {
                Duration::ZERO
            };
            self.counted = cx.now.boot;
        }
    }
}
