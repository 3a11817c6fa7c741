//! The probe sweep, by which a voter examines a mass failure.
//!
//! A voter probes each reported member until that answers or is removed, which is cheaper than polling its observers again and again.
//! When many members are missing it probes all others too, because a member may have crashed together with all its observers.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use super::Detection;
use super::peer::Peer;
use super::probing::{missed_at, shortest_silence};
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::membership::Membership;
use crate::core::membership::members::Members;
use crate::core::types::identity::{InstanceId, Key};
use crate::core::types::opinion::Opinion;
use crate::wire::{Head, Tag};

/// All members are probed when one in this many is doubted, or one in that many is reported. Reports are the first to arrive.
const DOUBTED_ONE_IN: usize = 8;
const REPORTED_ONE_IN: usize = 32;
const MISSING_MIN: usize = 4;
/// How long that continues after too many members were last missing.
const SWEEP_INTERVALS: u32 = 40;
/// The time between two passes through the member list.
const PASS_INTERVALS: u32 = 10;
/// Probes leave in small bursts, so that the replies fit in the socket's buffer.
const STEPS_PER_INTERVAL: u32 = 8;
const PROBES_PER_STEP: usize = 128;
/// The time between two probes of a member that does not answer.
const GAP_INTERVALS: u32 = 2;
/// A member that two observers have reported has failed once it has missed this many probes.
const MISSES_IF_AGREED: u32 = 2;
/// Any member that has missed this many is absent. Reports of refusals come sooner than those of silence, so they need this many too.
const MISSES_IF_ABSENT: u32 = 3;
/// For how long after the first probe a voter waits for reports, before it polls the observers instead.
const UNDECIDED_INTERVALS: u32 = 6;

#[derive(Debug, Clone, Default)]
pub(super) struct Sweep {
    /// Until when all members are probed.
    all_until: Duration,
    /// The key at which the current pass continues, and when the next pass may begin.
    pass: Option<Key>,
    next_pass: Duration,
    /// Members that have not replied since they were probed.
    probed: BTreeMap<Key, Probed>,
    /// The same in the order of their last probes. An entry is stale if the member has replied since.
    by_last_probe: VecDeque<(Duration, Key)>,
    /// When next to look for absent members without observers.
    next_orphan_search: Duration,
}

#[derive(Debug, Clone)]
struct Probed {
    instance: InstanceId,
    /// When the first and the last unanswered probe were sent.
    since: Duration,
    last: Duration,
    /// Whether the last probe has yet to time out, and how many have.
    waits: bool,
    misses: u32,
    /// For how long the member had been silent at the time `counted` (D7).
    silence: Duration,
    counted: Duration,
    /// Whether the member's reports were refuted at the last step. `None` if it has had none.
    refuted: Option<bool>,
    failed: bool,
}

/// What the sweep says about a member that has not replied.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Finding {
    /// It is too early to tell.
    Undecided,
    /// The observers that are left agree. The member has been silent for this long.
    Failed(Duration),
}

impl Detection {
    /// Starts or prolongs the sweep if members are missing. For a voter in a large cluster.
    pub(crate) fn review_sweep(&mut self, cx: &mut Context, members: &Members) {
        let many = |one_in: usize| (members.len() / one_in).max(MISSING_MIN);
        let reported = members.reported().take(many(REPORTED_ONE_IN)).count();
        // If nearly all nodes have failed, few observers are left to say so.
        let neighbours = || self.peers.iter().filter(|peer| peer.neighbour);
        let late = |peer: &&Peer| {
            peer.heard.is_some()
                && cx.now.boot >= missed_at(peer, cx.config.interval)
                && !peer.is_pausing(cx.now.boot)
        };
        let late = neighbours().filter(late).count();
        if members.doubt_targets().len() >= many(DOUBTED_ONE_IN)
            || reported >= many(REPORTED_ONE_IN)
            || late >= neighbours().count().div_ceil(2).max(MISSING_MIN)
        {
            self.sweep.all_until = cx.now.boot + SWEEP_INTERVALS * cx.config.interval;
        }
        // A stopped node has no timers, and must not get one.
        let may_start = cx.timers.at(Timer::Sweep).is_none() && cx.timers.next().is_some();
        if may_start && (reported > 0 || cx.now.boot < self.sweep.all_until) {
            cx.timers.set(Timer::Sweep, cx.now.boot);
        }
    }

    pub(crate) fn end_sweep(&mut self) {
        self.sweep = Sweep::default();
    }

    /// Sends the next probes. Returns whether a member has newly [failed](Finding::Failed), or a failed one has missed another probe.
    pub(crate) fn advance_sweep(&mut self, cx: &mut Context, membership: &Membership) -> bool {
        let (now, members) = (cx.now.boot, &membership.members);
        let all = now < self.sweep.all_until;
        if !all && members.reported().next().is_none() {
            self.end_sweep();
            return false;
        }
        cx.timers.set(Timer::Sweep, now + cx.config.interval / STEPS_PER_INTERVAL);
        self.sweep.probed.retain(|key, probed| {
            let is_member = members.by_instance(probed.instance).is_some() && members.of(*key).is_some();
            is_member && (all || members.reports.of(*key).is_some_and(|entry| !entry.is_refuted()))
        });
        let longer = self.sweep.count_misses(now, cx.config.interval);
        // Thousands of silent members must not keep the others from being probed, nor the reverse.
        let mut room = PROBES_PER_STEP;
        room -= self.sweep.probe_again(cx, members, room / 2);
        for (key, _) in members.reported() {
            room -= usize::from(room > 0 && self.probe_first(cx, members, key));
        }
        if all && self.sweep.pass.is_none() && now >= self.sweep.next_pass {
            (self.sweep.pass, self.sweep.next_pass) =
                (Some(Key(0)), now + PASS_INTERVALS * cx.config.interval);
        }
        while let Some(from) = self.sweep.pass.filter(|_| all && room > 0) {
            let key = members.at_or_after(from).map(|(key, _)| key).filter(|key| *key >= from);
            self.sweep.pass = key.and_then(|key| key.0.checked_add(1)).map(Key);
            room -= usize::from(key.is_some_and(|key| self.probe_first(cx, members, key)));
        }
        self.sweep.probe_again(cx, members, room);
        longer | self.confirm_reported(cx, members) | self.confirm_orphans(cx, membership)
    }

    /// Probes a member, unless that has been done or this node observes it. Returns whether it did.
    fn probe_first(&mut self, cx: &mut Context, members: &Members, key: Key) -> bool {
        let is_observed = || self.neighbour(key).is_some_and(|peer| peer.heard.is_some());
        if key == cx.key || self.sweep.probed.contains_key(&key) || is_observed() {
            return false;
        }
        let Some(instance) = ping(cx, members, key) else { return false };
        let now = cx.now.boot;
        let probed = Probed {
            instance,
            since: now,
            last: now,
            waits: true,
            misses: 0,
            silence: Duration::ZERO,
            counted: now,
            refuted: None,
            failed: false,
        };
        self.sweep.probed.insert(key, probed);
        self.sweep.by_last_probe.push_back((now, key));
        true
    }

    fn confirm_reported(&mut self, cx: &Context, members: &Members) -> bool {
        let (now, mut found) = (cx.now.boot, false);
        for (key, entry) in members.reports.iter() {
            let Some(probed) = self.sweep.probed.get_mut(&key) else { continue };
            let is_news = probed.refuted.replace(entry.is_refuted()) != Some(entry.is_refuted());
            if entry.is_refuted() {
                if is_news {
                    // Some node has heard the member, so the probes that it has missed prove nothing.
                    (probed.since, probed.counted, probed.silence) = (now, now, Duration::ZERO);
                    (probed.misses, probed.failed) = (0, false);
                }
                continue;
            }
            if is_news && !probed.failed {
                // Observers may have heard the member until shortly before the first report. Since then, they would have refuted it.
                let least = if entry.rests_on_silence() {
                    shortest_silence(cx.config.interval)
                } else {
                    Duration::ZERO
                };
                (probed.silence, probed.counted) = (least, now);
            }
            let needed = if entry.rests_on_silence() { MISSES_IF_AGREED } else { MISSES_IF_ABSENT };
            let fails = entry.is_agreed() && probed.misses >= needed;
            found |= fails && !probed.failed;
            probed.failed |= fails;
        }
        found
    }

    /// Once an interval: finds the absent members whose observers are all absent too, or suspect them.
    fn confirm_orphans(&mut self, cx: &Context, membership: &Membership) -> bool {
        let (now, interval, members) = (cx.now.boot, cx.config.interval, &membership.members);
        if now < self.sweep.next_orphan_search {
            return false;
        }
        self.sweep.next_orphan_search = now + interval;
        let is_open = |key: &Key| {
            !self.sweep.probed[key].failed && members.reports.of(*key).is_none_or(|entry| !entry.is_refuted())
        };
        let open: Vec<Key> = self.absent().filter(is_open).collect();
        let mut found = false;
        for (key, observers) in open.iter().zip(membership.observers_of_each(&open)) {
            let agrees = |observer: Key| {
                observer == cx.key
                    || self.neighbour(observer).is_some_and(|peer| peer.opinion == Opinion::Suspect)
                    || self.absent_since(observer).is_some()
                    || members.doubt(observer, *key).is_some_and(|doubt| doubt.is_suspicion())
            };
            if observers.into_iter().all(agrees) {
                self.sweep.probed.entry(*key).and_modify(|probed| probed.failed = true);
                found = true;
            }
        }
        found
    }

    /// Notes that a member has been heard.
    pub(crate) fn on_sweep_reply(&mut self, members: &Members, instance: InstanceId) {
        if !self.sweep.probed.is_empty()
            && let Some(key) = members.by_instance(instance)
        {
            self.sweep.probed.remove(&key);
        }
    }

    /// What the sweep says about a member. `None` if its observers have to be polled.
    pub(crate) fn finding(&self, key: Key, now: Duration, interval: Duration) -> Option<Finding> {
        let probed = self.sweep.probed.get(&key)?;
        match probed.failed {
            // The member may have come back since the last probe that it missed, so that time is no silence (D7).
            true => Some(Finding::Failed(probed.silence)),
            false => (now < probed.since + UNDECIDED_INTERVALS * interval).then_some(Finding::Undecided),
        }
    }

    /// The members that are absent or have failed.
    pub(crate) fn absent(&self) -> impl Iterator<Item = Key> {
        self.sweep.probed.iter().filter(|(_, probed)| probed.is_absent()).map(|(key, _)| *key)
    }

    /// Since when a member has not replied to the sweep. `None` if it has not missed enough probes.
    pub(crate) fn absent_since(&self, key: Key) -> Option<Duration> {
        self.sweep.probed.get(&key).filter(|probed| probed.is_absent()).map(|probed| probed.since)
    }
}

impl Sweep {
    /// Counts the probes that have timed out. Returns whether one was for a failed member.
    fn count_misses(&mut self, now: Duration, interval: Duration) -> bool {
        let mut of_failed = false;
        for probed in self.probed.values_mut() {
            if probed.waits && now >= probed.last + interval / 2 {
                // The time by which a probe was overdue is no silence.
                let gap = probed.last.saturating_sub(probed.counted);
                probed.silence += gap.min(GAP_INTERVALS * interval + interval / 2);
                probed.counted = probed.counted.max(probed.last);
                (probed.waits, probed.misses) = (false, probed.misses.saturating_add(1));
                of_failed |= probed.failed;
            }
        }
        of_failed
    }

    /// Repeats at most `room` of the probes that are due, and returns how many.
    fn probe_again(&mut self, cx: &mut Context, members: &Members, room: usize) -> usize {
        let (now, gap, mut sent) = (cx.now.boot, GAP_INTERVALS * cx.config.interval, 0);
        while let Some(&(last, key)) =
            self.by_last_probe.front().filter(|(last, _)| sent < room && now >= *last + gap)
        {
            self.by_last_probe.pop_front();
            if let Some(probed) = self.probed.get_mut(&key).filter(|probed| probed.last == last) {
                (probed.last, probed.waits, sent) = (now, true, sent + 1);
                self.by_last_probe.push_back((now, key));
                ping(cx, members, key);
            }
        }
        sent
    }

    /// Subtracts a local pause from every member's silence.
    pub(super) fn stall(&mut self, late: Duration) {
        for probed in self.probed.values_mut() {
            probed.since += late;
            probed.last += late;
            probed.counted += late;
        }
        self.by_last_probe.iter_mut().for_each(|(last, _)| *last += late);
    }
}

impl Probed {
    fn is_absent(&self) -> bool {
        self.failed || self.misses >= MISSES_IF_ABSENT
    }
}

/// Probes a member directly. Returns the process that was probed.
pub(crate) fn ping(cx: &mut Context, members: &Members, key: Key) -> Option<InstanceId> {
    let record = &members.of(key)?.record;
    let (instance, ping) =
        (record.identity.instance_id(), Head::Ping { nonce: Tag::default(), origin: cx.key });
    cx.counters.probes += 1;
    cx.send(record.addr, instance.tag(), &ping, &[]);
    Some(instance)
}
