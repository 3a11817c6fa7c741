//! Finds out which members are unreachable, and which of them are back, without help from the voters.
//!
//! ```text
//!              no answer to a check               forget_after, without voters
//! reachable ───────────────────────► unreachable ─────────────────────────────► forgotten
//!     ▲          answers or is heard      │                   answers, and rejoins   │
//!     └───────────────────────────────────┴──────────────────────────────────────────┘
//! ```
//!
//! Each node keeps these states for itself. `docs/membership.md` has the reasons.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use crate::core::detection::peer::Peer;
use crate::core::detection::reachability_check::{CHECKS_MAX, Cause, Target};
use crate::core::membership::members::Merged;
use crate::core::membership::unreachable::Mark;
use crate::core::types::identity::{InstanceId, Key, NodeId};
use crate::core::types::opinion::{Doubt, Opinion};
use crate::core::types::record::{Record, Status};
use crate::core::types::time::Now;
use crate::input_error::CommandError;
use crate::wire::{Head, Item, Minor, More, Reach, Reachability, Tag};

/// A neighbour that is not trusted is checked after this much silence.
const CHECK_AFTER_INTERVALS: u32 = 3;
/// Without a majority, a member that two observers have reported is unreachable if no node refutes that for this long.
const UNREFUTED_INTERVALS: u32 = 6;
/// While a majority of the voters is available, they get a lease length and this much more to decide before a check starts.
const VERDICT_TIMEOUT_INTERVALS: u32 = 300;
/// How long an observer goes on publishing its doubt about an unreachable member.
const DOUBT_RETAINED_INTERVALS: u32 = 100;
/// The longest gap between two retries while a member is unreachable.
const RETRY_GAP_MAX_INTERVALS: u32 = 10;
/// In a large cluster, about this many nodes retry each unreachable member, or report it to the voters.
const RETRYING_NODES: usize = 8;
/// The most unreachable members in one report to the voters.
const REPORTED_MAX: usize = 8;

/// The state of the periodic work.
#[derive(Debug, Clone, Default)]
pub(super) struct Retries {
    last: Duration,
    /// Where the next sweep of the member list goes on.
    sweep_from: Option<Key>,
    /// Reachable members that were suspected, and have not been heard since. They take no work, even if their accusers have gone.
    pub(super) unconfirmed: BTreeSet<Key>,
}

/// Periodic work.
impl Node {
    /// Once an interval: starts, advances and concludes checks, and forgets members whose time is up.
    pub(super) fn review_reachability(&mut self) {
        let (now, interval) = (self.cx.now.boot, self.cx.config.interval);
        let failed = self.detection.advance_checks(&mut self.cx);
        let mut changed = false;
        for target in failed {
            changed |= self.on_check_failed(target);
        }
        for key in self.unrefuted() {
            self.detection.give_up_on(&mut self.cx, key);
            changed |= self.mark_unreachable(key);
        }
        if changed {
            self.update_neighbours();
        }
        self.check_silent_neighbours();
        self.check_doubted_by_legacy();
        self.check_formerly_suspected();
        self.retry_unreachable();
        while let Some(key) = self.membership.due_to_forget(&self.cx, false) {
            self.membership.forget(&mut self.cx, key, false);
        }
        // A legacy member learns of a crash only from published doubts.
        let members = &self.membership.members;
        let is_wanted = |instance, since| {
            members.by_instance(instance).is_some()
                && (members.has_legacy() || now < since + DOUBT_RETAINED_INTERVALS * interval)
        };
        if self.detection.withdraw_doubts(is_wanted) {
            self.publish_opinions();
        }
    }

    /// The members that are unreachable by their failure reports. Their observers would have heard a live one, so this node sends no probe.
    fn unrefuted(&self) -> Vec<Key> {
        let members = &self.membership.members;
        if members.reports.is_empty() || self.has_majority() {
            return Vec::new();
        }
        let due = |since| self.cx.now.boot >= since + UNREFUTED_INTERVALS * self.cx.config.interval;
        members
            .reported()
            .filter(|(_, entry)| entry.is_agreed() && due(entry.since))
            .map(|(key, _)| key)
            .collect()
    }

    fn check_silent_neighbours(&mut self) {
        let (now, interval) = (self.cx.now.boot, self.cx.config.interval);
        if self.detection.silent_neighbours(&self.cx, CHECK_AFTER_INTERVALS * interval).next().is_none() {
            return;
        }
        let is_overdue =
            |peer: &&mut Peer| peer.presumed && peer.is_silent(now, CHECK_AFTER_INTERVALS * interval);
        for peer in self.detection.peers.iter_mut().filter(is_overdue) {
            peer.presumed = false;
            self.cx.revision += 1;
        }
        let has_majority = self.has_majority();
        // A verdict needs the observers' records of the silence, which end when the member is marked.
        let silence = match self.quorum.view().filter(|_| has_majority) {
            Some(view) => view.vouch_for.get() + VERDICT_TIMEOUT_INTERVALS * interval,
            None => CHECK_AFTER_INTERVALS * interval,
        };
        let silent: Vec<Key> =
            self.detection.silent_neighbours(&self.cx, silence).map(|peer| peer.key).collect();
        silent.into_iter().for_each(|key| self.check_reachable(key, Cause::Silent));
        if !has_majority && !self.membership.is_full_mesh() && self.misses_observers() {
            self.sweep();
        }
    }

    /// Whether so many members have failed that some may have lost all their observers.
    fn misses_observers(&self) -> bool {
        let timeout = CHECK_AFTER_INTERVALS * self.cx.config.interval;
        let reported = self.membership.members.reported();
        let mut by_one =
            reported.filter(|(_, entry)| !entry.is_agreed() && self.cx.now.boot >= entry.since + timeout);
        self.detection.sees_mass_failure() || by_one.nth(1).is_some()
    }

    /// A suspicion also ends when its observer crashes or gets other neighbours. So without a majority, a suspected member has to answer a
    /// check before it takes work again.
    fn check_formerly_suspected(&mut self) {
        let members = &self.membership.members;
        if self.retries.unconfirmed.is_empty()
            && members.doubt_targets().len() == 0
            && members.reports.is_empty()
        {
            return;
        }
        let has_majority = self.has_majority();
        if has_majority && self.retries.unconfirmed.is_empty() {
            return;
        }
        let is_suspected = |key: &Key| match self.detection.neighbour(*key) {
            Some(peer) => peer.opinion == Opinion::Suspect,
            None => self.is_suspected_by_two(*key),
        };
        let is_trusted = |key: Key| self.detection.neighbour(key).is_some_and(Peer::listens);
        let is_open = |key: &Key| !has_majority && members.of(*key).is_some() && !is_trusted(*key);
        let mut unconfirmed: BTreeSet<Key> =
            self.retries.unconfirmed.iter().copied().filter(is_open).collect();
        let lapsed: Vec<Key> = unconfirmed.iter().copied().filter(|key| !is_suspected(key)).collect();
        let is_refuted = |key: Key| members.reports.of(key).is_some_and(|entry| entry.is_refuted());
        let is_new = |key: &Key| !has_majority && is_suspected(key) && !is_refuted(*key);
        unconfirmed
            .extend(members.doubt_targets().chain(members.reported().map(|(key, _)| key)).filter(is_new));
        self.cx.revision += u64::from(unconfirmed != self.retries.unconfirmed);
        self.retries.unconfirmed = unconfirmed;
        lapsed.into_iter().for_each(|key| self.check_reachable(key, Cause::Silent));
    }

    /// A legacy observer publishes its doubt and does nothing more, so this node makes the check for it.
    fn check_doubted_by_legacy(&mut self) {
        let members = &self.membership.members;
        if members.has_legacy() && members.doubt_targets().len() > 0 && !self.has_majority() {
            let unobserved = members.doubt_targets().filter(|key| self.detection.neighbour(*key).is_none());
            let running =
                |key: &Key| members.of(*key).is_some_and(|slot| slot.record.status == Status::Running);
            let doubted: Vec<Key> = unobserved.filter(running).take(CHECKS_MAX).collect();
            doubted.into_iter().for_each(|key| self.check_reachable(key, Cause::Silent));
        }
    }

    /// Checks members that this node does not observe, because their observers may have failed with them.
    fn sweep(&mut self) {
        let mut from = self.retries.sweep_from.unwrap_or_else(|| Key(self.cx.rng.word()));
        for _ in 0..CHECKS_MAX.min(self.membership.members.len()) {
            let Some((key, slot)) = self.membership.members.at_or_after(from) else { break };
            from = Key(key.0.wrapping_add(1));
            if slot.record.status == Status::Running && self.detection.neighbour(key).is_none() {
                self.check_reachable(key, Cause::Silent);
            }
        }
        self.retries.sweep_from = Some(from);
    }

    /// Probes one unreachable or forgotten member, so that a partition of any length heals. The gap between two probes grows with the
    /// time since the last failure, and does not depend on how many members have failed.
    fn retry_unreachable(&mut self) {
        let (now, interval) = (self.cx.now.boot, self.cx.config.interval);
        let unreachable = self.membership.members.unreachable();
        let Some(newest) = unreachable.newest() else { return };
        let gap_max = match unreachable.len() {
            0 => self.cx.config.seed_retry_max,
            _ => RETRY_GAP_MAX_INTERVALS * interval,
        };
        if now < self.retries.last + (now.saturating_sub(newest.since) / 8).min(gap_max) {
            return;
        }
        self.retries.last = now;
        let count = unreachable.len() + unreachable.tombstones();
        let turn = self.cx.rng.below(self.membership.members.len());
        if turn < RETRYING_NODES * count {
            // Recent failures are the likeliest to end, so each doubling of the rank gets the same share of the probes.
            let ranks = 1 << self.cx.rng.below(count.next_power_of_two().trailing_zeros() as usize + 1);
            if let Some(mark) = unreachable.by_rank(self.cx.rng.below(count.min(ranks))) {
                self.detection.check(&mut self.cx, target(mark, Cause::Retry));
                // The member may have left while it was out of reach, and anti-entropy does not cover it.
                let asked =
                    self.detection.trusted().nth(self.cx.rng.below(self.detection.trusted().count().max(1)));
                if let Some(peer) = asked.filter(|_| unreachable.mark(mark.key).is_some()) {
                    self.cx.send(peer.addr, peer.instance.tag(), &Head::Want, &[Item::Want(mark.key)]);
                }
            }
        }
        if turn < RETRYING_NODES * unreachable.len() && self.has_majority() {
            self.report_to_voter();
        }
    }

    /// Sends a voter the records of the members that have been unreachable longest. It may have started after they failed, and
    /// anti-entropy does not bring it unreachable members.
    fn report_to_voter(&mut self) {
        let (members, voters) = (&self.membership.members, self.voter_keys());
        let voter = voters.get(self.cx.rng.below(voters.len().max(1))).filter(|voter| **voter != self.cx.key);
        let Some(voter) = voter.and_then(|voter| members.of(*voter)).map(|slot| &slot.record) else { return };
        let overdue = |mark: &&Mark| self.cx.now.boot >= mark.since + self.cx.deaf_after;
        let marks = members.unreachable().oldest_first().take(REPORTED_MAX).filter(overdue);
        let with_record = |mark| Some([report(mark), Item::Record(members.record(mark.key)?.clone())]);
        let items: Vec<Item> = marks.filter_map(with_record).flatten().collect();
        if !items.is_empty() && Minor::announced(voter.identity.boot) >= Minor::REACHABILITY {
            self.cx.send_newest(voter.addr, voter.identity.instance_id().tag(), &Head::Delta, &items);
        }
    }

    /// Whether a majority of the voters has been alive lately and is not accused, so that verdicts can be expected.
    pub(super) fn has_majority(&self) -> bool {
        let Some(view) = self.quorum.view() else { return false };
        let is_well = |key: Key| {
            key == self.cx.key
                || self.membership.members.of(key).is_some_and(|slot| slot.suspected_by < 2)
                    && !self.membership.members.reports.is_agreed(key)
                    && !self.detection.doubts(key)
        };
        let voters = &view.electorate.voters;
        let well = voters
            .iter()
            .enumerate()
            .filter(|(at, (_, name))| self.verdicts.in_touch.has(*at) && is_well(name.key()));
        2 * well.count() > voters.len()
    }
}

/// Checks and their outcomes.
impl Node {
    /// Starts a check of a member that counts as reachable. Reports about a neighbour that this node trusts are ignored.
    fn check_reachable(&mut self, key: Key, cause: Cause) {
        let Some(slot) = self.membership.members.of(key).filter(|_| key != self.cx.key) else { return };
        if cause == Cause::Silent && self.membership.members.reports.is_agreed(key) && !self.has_majority() {
            // The member becomes unreachable unless its reports are refuted.
            return;
        }
        if cause == Cause::Silent || self.detection.trusted().all(|peer| peer.key != key) {
            let addr = self.detection.peers.by_key(key).map_or(slot.record.addr, |peer| peer.addr);
            self.detection.check(
                &mut self.cx,
                Target { key, instance: slot.record.identity.instance_id(), addr, cause },
            );
        }
    }

    /// Starts a check of a member that is unreachable or forgotten here, because `source` suggests that it runs.
    pub(super) fn check_rumour(&mut self, key: Key, source: InstanceId) {
        if let Some(mark) = self.mark_of(key) {
            self.detection.check(&mut self.cx, target(&mark, Cause::Rumoured(source)));
        }
    }

    fn mark_of(&self, key: Key) -> Option<Mark> {
        let unreachable = self.membership.members.unreachable();
        unreachable.mark(key).or_else(|| unreachable.tombstone(key)).copied()
    }

    /// Returns whether the member counted as reachable until now.
    fn on_check_failed(&mut self, Target { key, instance, cause, .. }: Target) -> bool {
        if self.membership.members.by_instance(instance) != Some(key)
            || matches!(cause, Cause::Rumoured(_) | Cause::Retry)
        {
            return false;
        }
        self.detection.give_up_on(&mut self.cx, key);
        let marked = self.mark_unreachable(key);
        if cause == Cause::ReportedForgotten {
            self.forget_on_request(key);
        }
        marked
    }

    /// Handles the answer of `instance` to a probe. It has come from `sender`, which is either the member or a relay.
    pub(super) fn on_check_answer(
        &mut self,
        nonce: Tag,
        instance: InstanceId,
        (from, sender): (SocketAddr, InstanceId),
    ) {
        let Some(Target { key, instance: expected, addr, .. }) = self.detection.checked_with(nonce) else {
            return;
        };
        if instance == expected {
            self.detection.pass_check(&self.cx, key);
            self.cx.revision += u64::from(self.retries.unconfirmed.remove(&key));
            self.mark_reachable(key, addr);
            if sender != instance {
                self.detection.note_relay(key, (from, sender.tag()));
            }
        }
        if self.mark_of(key).is_some() && self.membership.members.by_instance(instance).is_none() {
            // The member was forgotten, or another process runs at its address, which may be its next incarnation.
            if instance == expected && sender != instance {
                // Only the relay reaches the member, so anti-entropy has to bring its record back.
                self.membership.members.lift_tombstone(key);
            }
            self.detection.pass_check(&self.cx, key);
            self.seeds.contact_member(&mut self.cx, &self.membership, (addr, key));
        }
    }

    /// Returns whether the member counted as reachable. The caller then has to choose the neighbours anew.
    fn mark_unreachable(&mut self, key: Key) -> bool {
        let Some(recorded) = self.membership.members.of(key).map(|slot| slot.record.addr) else {
            return false;
        };
        let addr = self.detection.peers.by_key(key).map_or(recorded, |peer| peer.addr);
        self.detection.cancel_check(key);
        self.report_opinions();
        // Heartbeats to the voters go on, so that leases and ballots resume as soon as the network allows.
        if !self.needed().contains(&key) {
            self.detection.retire(key, self.cx.now.boot);
        }
        self.membership.mark_unreachable(&mut self.cx, key, addr)
    }

    /// Notes that a member has just been heard at `addr`.
    pub(super) fn mark_reachable(&mut self, key: Key, addr: SocketAddr) {
        if self.membership.mark_reachable(&mut self.cx, key) {
            self.detection.pass_check(&self.cx, key);
            self.detection.note_return(key);
            self.detection
                .withdraw_doubts(|instance, _| self.membership.members.by_instance(instance) != Some(key));
            self.verdicts.reset_estimate(key);
            self.update_neighbours();
            self.detection.peers.by_key(key).into_iter().for_each(|peer| peer.addr = addr);
        }
    }

    fn forget_on_request(&mut self, key: Key) {
        if !self.membership.has_voters(&self.cx) {
            self.membership.forget(&mut self.cx, key, true);
        }
    }

    /// Forgets a crashed member now, instead of after [`forget_after`](crate::ConfigBuilder::forget_after), and tells the other members
    /// to do the same ([`Event::Forgotten`](crate::Event::Forgotten)). A member that is alive rejoins by itself.
    ///
    /// # Errors
    ///
    /// [`CommandError`] if no other member has this name, if the cluster has voters, if a reachable member runs a release before 0.3.0,
    /// or if the node has stopped. Nothing is changed then.
    pub fn forget(&mut self, now: Now, id: &NodeId) -> Result<(), CommandError> {
        self.advance(now);
        self.lifecycle.check_running()?;
        let (key, members) = (id.key(), &self.membership.members);
        if key == self.cx.key || members.listed(key).is_none_or(|slot| slot.record.identity.id != *id) {
            return Err(CommandError::NoSuchMember);
        }
        if self.membership.has_voters(&self.cx) {
            return Err(CommandError::HasVoters);
        }
        if members.has_legacy() {
            return Err(CommandError::LegacyMember);
        }
        self.mark_unreachable(key);
        self.forget_on_request(key);
        self.update_neighbours();
        Ok(())
    }
}

/// What other nodes report.
impl Node {
    /// Handles a report from `source`. If it came with a heartbeat it is `recent`; otherwise it may date from before a partition healed.
    pub(super) fn on_reachability(&mut self, source: InstanceId, report: Reachability, recent: bool) {
        let Reachability { key, incarnation, reach } = report;
        let known = self.membership.members.of(key).map(|slot| slot.record.identity.incarnation);
        if known.or(self.mark_of(key).map(|mark| mark.incarnation)) != Some(incarnation) {
            return;
        }
        match (reach, known) {
            (Reach::Reachable, _) => self.check_rumour(key, source),
            (Reach::Forgotten, None) => self.forget_on_request(key),
            (Reach::Forgotten, Some(_)) => self.check_reachable(key, Cause::ReportedForgotten),
            // Two observers have probed the member in vain. If every node did so again, a crash would cost probes from all of them.
            (Reach::Unreachable, _) if recent && self.is_suspected_by_two(key) && !self.has_majority() => {
                self.mark_unreachable(key);
                self.update_neighbours();
            }
            (Reach::Unreachable, _) => self.check_reachable(key, Cause::ReportedUnreachable),
        }
    }

    /// Whether two credible observers suspect another member, which this node does not observe itself.
    fn is_suspected_by_two(&self, key: Key) -> bool {
        let accuses = |(observer, doubt): &(Key, &Doubt)| doubt.is_suspicion() && self.is_credible(*observer);
        key != self.cx.key
            && self.membership.members.of(key).is_some()
            && self.detection.neighbour(key).is_none()
            && self.membership.members.doubts_about(key).filter(accuses).nth(1).is_some()
    }

    /// Tells a peer which of the records that it has sent belong to members that are unreachable or forgotten here. Both sides then check
    /// these members, and the one that was wrong corrects its table.
    pub(super) fn dispute(&mut self, (addr, peer): (SocketAddr, InstanceId), items: &[Item]) {
        let records =
            items.iter().filter_map(|item| if let Item::Record(record) = item { Some(record) } else { None });
        let marks: Vec<Mark> = records.filter_map(|record| self.mark_of(record.identity.id.key())).collect();
        marks.iter().for_each(|mark| self.check_rumour(mark.key, peer));
        if !marks.is_empty() {
            self.cx.send_newest(addr, peer.tag(), &Head::Delta, &Vec::from_iter(marks.iter().map(report)));
        }
    }

    /// As a voter: lists the unreachable members that another node [reports](Self::report_to_voter), so that they get a verdict.
    pub(super) fn on_unreachable_members(&mut self, items: &[Item]) {
        for pair in items.chunks(2) {
            if let [Item::More(More::Reachability(_)), Item::Record(record)] = pair
                && self.is_news_to_voter(record)
            {
                self.mark_unreachable(record.identity.id.key());
                self.update_neighbours();
            }
        }
    }

    fn is_news_to_voter(&mut self, record: &Arc<Record>) -> bool {
        self.is_voter() && matches!(self.learn_record(record, false), Merged::New)
    }
}

fn target(mark: &Mark, cause: Cause) -> Target {
    Target { key: mark.key, instance: mark.instance, addr: mark.addr, cause }
}

fn report(mark: &Mark) -> Item {
    Item::More(More::Reachability(Reachability {
        key: mark.key,
        incarnation: mark.incarnation,
        reach: Reach::Unreachable,
    }))
}
