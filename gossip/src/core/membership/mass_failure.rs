//! Dissemination during a mass failure.
//!
//! Each failed member has about ten observers, and every change in an observer's opinions would go to all nodes many times. So when
//! several members are suspected together, a node stops forwarding opinions, and floods [failure reports](super::failure_reports)
//! instead. Afterwards it sends out its own opinions, unless verdicts have made them void.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use super::Membership;
use super::failure_reports::Entry;
use super::retransmit_queue::{Kind, Topic};
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::types::identity::{Key, Version};
use crate::core::types::opinion::{Doubt, Doubts, Opinion, Opinions};
use crate::wire::{FailureReport, Tag};

/// A mass failure begins when so many members are first suspected within [`WINDOW_INTERVALS`]. It ends that long after the last of
/// its members is removed.
const SUBJECTS_MIN: usize = 4;
const WINDOW_INTERVALS: u32 = 10;
/// A reported member prolongs a mass failure for `deaf_after`, which is at least a lease length, and this much more.
const VERDICT_INTERVALS: u32 = 40;
/// Its entry is kept this much longer still, until the observers' opinions have spread.
const KEPT_INTERVALS: u32 = 100;
/// A refuted entry rejects other observers' reports until those that it refutes have passed through the cluster.
const REFUTED_BLOCKS_INTERVALS: u32 = 10;
/// It holds back this node's own report for longer, so that all nodes accept that.
const REFUTED_KEPT_INTERVALS: u32 = 20;
/// A node verifies reports that are this old, or that old if others have been refuted. It verifies at most so many in an interval.
const VERIFIED_AFTER_INTERVALS: u32 = 15;
const DOUBTFUL_AFTER_INTERVALS: u32 = 3;
const VERIFIED_MAX: usize = 16;
/// The time between two verifications of reports while none is refuted.
const VERIFY_GAP_INTERVALS: u32 = 4;
/// Void opinions are kept this long, so that they are not learnt again while they are being disseminated.
const VOID_KEPT_INTERVALS: u32 = 50;
/// The neighbours get reports in so many groups, one group at each flush. That spreads them faster than the same datagrams all at once.
pub(crate) const GROUPS: u64 = 3;
const FLUSHES_PER_INTERVAL: u32 = 3;
const URGENT_FLUSHES_PER_INTERVAL: u32 = 5;
/// The most datagrams of reports that a neighbour gets at once.
const DATAGRAMS_MAX: usize = 8;

#[derive(Debug, Clone, Default)]
pub(crate) struct MassFailure {
    /// The last few members that were suspected for the first time, and when.
    recent: VecDeque<(Duration, Key)>,
    until: Option<Duration>,
    /// When [`SUBJECTS_MIN`] reported members were last awaiting their verdicts.
    many_at: Duration,
    withheld: Option<Withheld>,
    /// The reports to forward, by subject and observer.
    queue: BTreeMap<(u32, Option<u32>), Queued>,
    last_flush: Duration,
    flushes: u64,
    last_verified: Option<Key>,
    next_verification: Duration,
    /// The observers whose opinions were void at the last check, with their versions.
    void: BTreeMap<Key, Version>,
    next_void_check: Duration,
}

#[derive(Debug, Clone)]
pub(crate) struct Queued {
    pub(crate) report: FailureReport,
    /// The peers that have sent it.
    pub(crate) senders: Vec<Key>,
    /// Whether it is the first report about its subject, or a refutation.
    is_urgent: bool,
    /// How many groups of neighbours have had it.
    groups: u64,
}

/// This node has not disseminated its opinions since a mass failure began.
#[derive(Debug, Clone)]
struct Withheld {
    /// Its opinions at that time, which other nodes may still have.
    spread: Option<Arc<Opinions>>,
}

impl MassFailure {
    pub(crate) fn is_active(&self) -> bool {
        self.until.is_some()
    }

    fn enqueue(&mut self, cx: &mut Context, report: FailureReport, is_urgent: bool) {
        self.queue.insert(queue_key(report), Queued { report, senders: Vec::new(), is_urgent, groups: 0 });
        self.schedule_flush(cx, is_urgent);
    }

    fn schedule_flush(&self, cx: &mut Context, is_urgent: bool) {
        let flushes = if is_urgent { URGENT_FLUSHES_PER_INTERVAL } else { FLUSHES_PER_INTERVAL };
        let due = (self.last_flush + cx.config.interval / flushes).max(cx.now.boot);
        // A stopped node has no timers, and must not get one.
        if cx.timers.next().is_some() && cx.timers.at(Timer::Reports).is_none_or(|at| due < at) {
            cx.timers.set(Timer::Reports, due);
        }
    }

    /// The group of neighbours whose turn it is, and the reports that it has not had.
    pub(crate) fn flush(&mut self, cx: &mut Context) -> (u64, Vec<Queued>) {
        let (mut due, mut room) = (Vec::new(), DATAGRAMS_MAX * FailureReport::PER_DATAGRAM / GROUPS as usize);
        self.queue.retain(|_, queued| {
            if queued.groups > 0 || room > 0 {
                room -= usize::from(queued.groups == 0);
                queued.groups += 1;
                due.push(queued.clone());
            }
            queued.groups < GROUPS
        });
        self.flushes += 1;
        self.last_flush = cx.now.boot;
        if !self.queue.is_empty() {
            self.schedule_flush(cx, self.queue.values().any(|queued| queued.is_urgent));
        }
        (self.flushes % GROUPS, due)
    }
}

fn queue_key(report: FailureReport) -> (u32, Option<u32>) {
    (report.subject.0, report.suspicion.map(|(observer, _)| observer.0))
}

/// The beginning and the end.
impl Membership {
    /// Whether newly merged opinions contain the first suspicion of some member, and no mass failure is under way or begins with it.
    pub(super) fn is_for_broadcast(
        &mut self,
        cx: &mut Context,
        before: Option<&Opinions>,
        opinions: &Opinions,
    ) -> bool {
        if self.mass_failure.is_active() || !self.members.has_first_suspicion(before, opinions) {
            return false;
        }
        for doubt in opinions.doubts.iter().filter(|doubt| doubt.is_suspicion()) {
            let is_first = self.members.of(doubt.target).is_some_and(|slot| slot.suspected_by == 1);
            if is_first && self.members.reports.of(doubt.target).is_none() {
                self.note_subject(cx, doubt.target);
            }
        }
        !self.mass_failure.is_active()
    }

    fn note_subject(&mut self, cx: &mut Context, subject: Key) {
        let (now, window) = (cx.now.boot, WINDOW_INTERVALS * cx.config.interval);
        let (recent, members) = (&mut self.mass_failure.recent, &self.members);
        // Members that fail in turn, as in a rolling restart, are no mass failure.
        let is_back = |key: Key| {
            members.of(key).is_some_and(|slot| slot.suspected_by == 0)
                && members.reports.of(key).is_none_or(Entry::is_refuted)
        };
        recent.retain(|(at, known)| *known != subject && now < *at + window && !is_back(*known));
        recent.push_back((now, subject));
        if recent.len() < SUBJECTS_MIN {
            return;
        }
        recent.pop_front();
        if self.may_report() && self.mass_failure.until.replace(now + window).is_none() {
            let own = self.own_opinions();
            self.updates.drop_opinions();
            self.mass_failure.withheld.get_or_insert(Withheld { spread: own.clone() });
            own.iter().for_each(|own| self.report_own_suspicions(cx, None, own));
        }
    }

    /// In a full mesh, all observers hear each other directly. Earlier releases know no reports.
    fn may_report(&self) -> bool {
        !self.is_full_mesh() && !self.members.has_legacy()
    }

    /// Once an interval: drops old reports, and prolongs or ends the mass failure.
    pub(crate) fn review_mass_failure(&mut self, cx: &mut Context) {
        if self.mass_failure.is_active() || !self.members.reports.holds_nothing() {
            self.review_reports(cx);
        }
        self.release_opinions();
        if cx.now.boot >= self.mass_failure.next_void_check {
            self.mass_failure.next_void_check = cx.now.boot + VOID_KEPT_INTERVALS * cx.config.interval;
            self.drop_void_opinions(cx);
        }
    }

    fn review_reports(&mut self, cx: &mut Context) {
        let (now, interval) = (cx.now.boot, cx.config.interval);
        let awaited = cx.deaf_after + VERDICT_INTERVALS * interval;
        let kept = |entry: &Entry| match entry.is_refuted() {
            true => REFUTED_KEPT_INTERVALS * interval,
            false => awaited + KEPT_INTERVALS * interval,
        };
        let expired = self.members.reports.iter().filter(|(_, entry)| now >= entry.since + kept(entry));
        for subject in expired.map(|(subject, _)| subject).collect::<Vec<_>>() {
            let Some(entry) = self.members.reports.remove(subject) else { continue };
            self.on_withdrawn(cx, subject, &entry.suspicions);
            // The member may have failed since the refutation.
            let own = self.members.doubt(self.own, subject).copied().filter(Doubt::is_suspicion);
            if let Some(doubt) = own.filter(|_| entry.is_refuted() && self.mass_failure.is_active()) {
                self.add_report(cx, self.own, doubt);
            }
        }
        for subject in self.members.reports.expire_outdated(now, awaited + KEPT_INTERVALS * interval) {
            self.on_withdrawn(cx, subject, &[]);
        }
        if let Some(until) = self.mass_failure.until {
            let open = self.members.reported().filter(|(_, entry)| now < entry.since + awaited);
            let open: Vec<Duration> = open.take(SUBJECTS_MIN).map(|(_, entry)| entry.since).collect();
            if open.len() == SUBJECTS_MIN {
                self.mass_failure.many_at = now;
            }
            // Opinions about the last few are not void yet, and anti-entropy would spread them all. Later failures do not count.
            let lasts = open.iter().any(|since| *since <= self.mass_failure.many_at);
            let until = match lasts {
                true => now + WINDOW_INTERVALS * interval,
                // It was a partition, and anti-entropy has to find the members that this node has given up on.
                false if self.members.reports.refuted() >= SUBJECTS_MIN => now,
                false => until,
            };
            self.mass_failure.until = Some(until).filter(|until| now < *until && self.may_report());
        }
    }

    /// Drops the opinions that were void at the last call too. Their withdrawal may never arrive, because anti-entropy ignores them, and
    /// they would count again when an unreachable member is back.
    fn drop_void_opinions(&mut self, cx: &mut Context) {
        let void = self.members.void_opinions(self.own).filter(|_| !self.members.has_legacy());
        let was_void = |set: &Arc<Opinions>| self.mass_failure.void.get(&set.observer) == Some(&set.version);
        let (old, new): (Vec<_>, Vec<_>) = void.cloned().partition(was_void);
        self.mass_failure.void = new.iter().map(|set| (set.observer, set.version)).collect();
        for set in old {
            self.members.replace_opinions(set.observer, None);
            for doubt in set.doubts.iter() {
                self.report_change(cx, set.observer, Some(*doubt), None);
            }
            cx.revision += 1;
        }
    }

    /// Queues this node's new opinions for dissemination or, during a mass failure, reports the new suspicions among them.
    pub(super) fn spread_own(&mut self, cx: &mut Context, before: Option<&Opinions>, opinions: &Opinions) {
        if self.mass_failure.is_active() {
            self.report_own_suspicions(cx, before, opinions);
        } else if self.mass_failure.withheld.is_some() {
            self.release_opinions();
        } else {
            self.updates.push(Topic { key: self.own, kind: Kind::Opinions, stamp: opinions.stamp() });
        }
    }

    /// After a mass failure: disseminates this node's opinions as soon as they, or those that they replace, are not void.
    fn release_opinions(&mut self) {
        let Some(withheld) = self.mass_failure.withheld.as_ref().filter(|_| !self.mass_failure.is_active())
        else {
            return;
        };
        let Some(own) = self.own_opinions() else { return };
        let matters = withheld.spread.iter().chain([&own]).any(|set| !self.members.is_void(set));
        if matters || self.members.has_legacy() {
            self.updates.push(Topic { key: self.own, kind: Kind::Opinions, stamp: own.stamp() });
            self.mass_failure.withheld = None;
        }
    }
}

/// Reports.
impl Membership {
    fn report_own_suspicions(&mut self, cx: &mut Context, before: Option<&Opinions>, opinions: &Opinions) {
        let is_new = |doubt: &&Doubt| {
            before.and_then(|set| set.of(doubt.target)).is_none_or(|old| !old.counts_like(doubt))
        };
        for doubt in opinions.doubts.iter().filter(|doubt| doubt.is_suspicion()).filter(is_new) {
            self.add_report(cx, self.own, *doubt);
        }
    }

    /// Merges a report from the peer `from`. If it is the first about its subject, returns it as an observer's opinions.
    pub(crate) fn learn_report(
        &mut self,
        cx: &mut Context,
        from: Key,
        report: FailureReport,
    ) -> Option<Opinions> {
        let target = self.members.by_tag(report.subject)?;
        let mut first = None;
        match report.suspicion.filter(|_| target != self.own) {
            None => self.refute_reports(cx, target),
            // Most reports are copies from other neighbours.
            Some(_) if self.members.reports.is_agreed(target) => {}
            Some((observer, level)) => {
                let observer = self.members.by_tag(observer).filter(|observer| *observer != target)?;
                let incarnation = self.members.of(target)?.record.identity.incarnation;
                let doubt = Doubt { target, incarnation, opinion: Opinion::Suspect, level };
                let before = self.members.doubt(observer, target).copied();
                if self.add_report(cx, observer, doubt) && observer != self.own {
                    let after = self.report_change(cx, observer, before, Some(doubt));
                    first = after.filter(|_| !self.members.reports.is_agreed(target));
                }
            }
        }
        if let Some(Queued { senders, .. }) = self.mass_failure.queue.get_mut(&queue_key(report))
            && !senders.contains(&from)
        {
            senders.push(from);
        }
        first
    }

    fn add_report(&mut self, cx: &mut Context, observer: Key, doubt: Doubt) -> bool {
        let Some((subject, by)) = self.tag_of(doubt.target).zip(self.tag_of(observer)) else { return false };
        // A report names the member's current incarnation.
        if self
            .members
            .listed(doubt.target)
            .is_none_or(|slot| slot.record.identity.incarnation != doubt.incarnation)
        {
            return false;
        }
        // An entry expires at the first tick after its time.
        let blocked =
            if observer == self.own { REFUTED_KEPT_INTERVALS + 1 } else { REFUTED_BLOCKS_INTERVALS };
        if !self.members.reports.add(observer, doubt, cx.now.boot, blocked * cx.config.interval) {
            return false;
        }
        self.members.mark_dirty(doubt.target);
        cx.revision += 1;
        let is_first = !self.members.reports.is_agreed(doubt.target);
        self.mass_failure.enqueue(
            cx,
            FailureReport { subject, suspicion: Some((by, doubt.level)) },
            is_first,
        );
        if is_first {
            self.note_subject(cx, doubt.target);
        }
        true
    }

    /// The reported members whose turn it is to be probed: one, and one more for each that is refuted.
    pub(crate) fn reports_to_verify(&mut self, cx: &Context) -> Vec<Key> {
        let refuted = self.members.reports.refuted();
        let mut due = Vec::new();
        let age = if refuted > 0 { DOUBTFUL_AFTER_INTERVALS } else { VERIFIED_AFTER_INTERVALS };
        let is_old = |entry: &Entry| cx.now.boot >= entry.since + age * cx.config.interval;
        if refuted > 0 || cx.now.boot >= self.mass_failure.next_verification {
            self.mass_failure.next_verification = cx.now.boot + VERIFY_GAP_INTERVALS * cx.config.interval;
            due.extend(self.members.reported().filter(|(_, entry)| is_old(entry)).map(|(key, _)| key));
        }
        // A withdrawal that was on its way when the mass failure began is not forwarded.
        let published = self.members.doubt_targets().filter(|_| self.mass_failure.is_active());
        due.extend(
            published.filter(|key| *key != self.own && self.members.is_suspected_without_reports(*key)),
        );
        due.sort_unstable();
        let next = due.partition_point(|key| Some(*key) <= self.mass_failure.last_verified);
        due.rotate_left(next);
        due.truncate((1 + refuted).min(VERIFIED_MAX));
        self.mass_failure.last_verified = due.last().copied().or(self.mass_failure.last_verified);
        due
    }

    /// Notes that a reported member has been heard since, here or elsewhere.
    pub(crate) fn refute_reports(&mut self, cx: &mut Context, member: Key) {
        if let Some(subject) = self.tag_of(member)
            && let Some(suspicions) = self.members.refute(member, self.own, cx.now.boot)
        {
            self.mass_failure.enqueue(cx, FailureReport { subject, suspicion: None }, true);
            self.on_withdrawn(cx, member, &suspicions);
        }
    }

    fn on_withdrawn(&mut self, cx: &mut Context, subject: Key, suspicions: &[(Key, Doubt)]) {
        self.members.mark_dirty(subject);
        cx.revision += 1;
        for (observer, doubt) in suspicions.iter().filter(|(observer, _)| *observer != self.own) {
            self.report_change(cx, *observer, Some(*doubt), self.members.doubt(*observer, subject).copied());
        }
    }

    /// Emits the events for a change in another observer's opinion of one member. Returns the new opinion as a set.
    fn report_change(
        &self,
        cx: &mut Context,
        observer: Key,
        before: Option<Doubt>,
        after: Option<Doubt>,
    ) -> Option<Opinions> {
        let (target, incarnation) =
            (before.or(after)?.target, self.members.of(observer)?.record.identity.incarnation);
        let [before, after] = [before, after].map(|doubt| Opinions {
            observer,
            incarnation,
            version: Version::FIRST,
            doubts: Doubts::sorted(Vec::from_iter(doubt)),
        });
        self.report_opinion(cx, Some(&before), &after, target);
        self.report_reason(cx, Some(&before), &after, target);
        Some(after)
    }

    fn tag_of(&self, member: Key) -> Option<Tag> {
        self.members.listed(member).map(|slot| slot.record.identity.instance_id().tag())
    }
}
