//! Replacing voters in two steps: enter a joint configuration (`Delta::Seal`), then switch (`Delta::Change`).
//!
//! In a joint configuration, leases need majorities of both the old and the new voters. The switch follows once a
//! majority of the new voters has stored the joint configuration, and a majority of the old voters has had it stored
//! for so long that all their earlier vouchers have expired.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::context::Context;
use super::message::{Message, Recipient};
use super::observations::Observations;
use crate::codec::Minor;
use crate::core::types::identity::{Identity, NodeId, StorageId};
use crate::core::types::quorum_status::Denial;
use crate::core::types::time::Moment;
use crate::core::view::{Delta, Epoch, Names, View, Voters, majority};

/// A joint configuration is aborted if no switch follows within this many lease lengths.
const ABORT_AFTER_LEASES: u32 = 20;
/// A new voter counts towards the switch if it has reported its progress within this many intervals.
const FRESH_INTERVALS: u32 = 5;
/// A new voter is lost if it is not heard and has sent no report for this many intervals. Reports are two intervals
/// apart.
const LOST_INTERVALS: u32 = 10;

/// This node's part in a change of voters. It is reset with each voter configuration.
#[derive(Debug, Clone, Default)]
pub(super) struct Reconfig {
    /// When this node stored the current configuration, or when it started, if that was later.
    stored_at: Moment,
    /// When all vouchers that it gave before then expire.
    vouchers_expire: Moment,
    /// Each voter's latest report: its newest stored epoch, and the joint configuration that it certifies.
    progress: BTreeMap<StorageId, (Epoch, Option<Epoch>)>,
    reported_at: BTreeMap<StorageId, Duration>,
    /// When to repeat this node's own report.
    due: Option<Duration>,
    /// Since when the switch or the abort has been ready to propose.
    ready_since: Option<Duration>,
    candidates: Option<Candidates>,
    /// When the new voters were last probed, and which have replied since.
    probed_at: Option<Duration>,
    present: BTreeSet<StorageId>,
}

/// The requested voters, while their storage ids are being collected.
#[derive(Debug, Clone)]
struct Candidates {
    names: Names,
    found: Voters,
    until: Duration,
    /// The node that requested the change, and the number of its request. `None` if this voter chose them itself.
    requester: Option<(Recipient, u64)>,
}

impl Reconfig {
    pub(super) fn new(stored_at: Moment, vouchers_expire: Moment) -> Self {
        Self { stored_at, vouchers_expire, ..Self::default() }
    }

    /// Schedules the first report if the newly stored configuration is joint.
    pub(super) fn start(&mut self, view: &View, now: Duration) {
        self.due = view.electorate.next.is_some().then_some(now);
    }

    pub(super) fn due(&self) -> Option<Duration> {
        self.due
    }

    /// On a voter: starts to collect the storage ids of the requested voters.
    pub(super) fn on_request(&mut self, cx: &mut Context, view: &View, by: (Recipient, u64), names: &Names) {
        if names.is_empty() {
            return cx.send(by.0, Message::Denied { number: by.1, reason: Denial::Voters });
        }
        if view.electorate.next.is_some() || self.candidates.as_ref().is_some_and(|c| c.names == *names) {
            return;
        }
        let (found, until) = (Voters::default(), cx.now.boot + 8 * cx.settings.ballot_timeout);
        self.candidates = Some(Candidates { names: names.clone(), found, until, requester: Some(by) });
        for name in names.keys() {
            cx.send(Recipient::Member(name.key()), Message::Enlist);
        }
    }

    /// On a voter: collects the storage ids of the voters that it has chosen itself, and asks again for those that are missing.
    /// A node's request has priority.
    pub(super) fn on_choice(&mut self, cx: &mut Context, names: Option<&Names>) {
        self.candidates.take_if(|c| c.requester.is_none() && Some(&c.names) != names);
        let Some(names) = names else { return };
        let until = cx.now.boot + 8 * cx.settings.ballot_timeout;
        let new = || Candidates { names: names.clone(), found: Voters::default(), until, requester: None };
        let candidates = self.candidates.get_or_insert_with(new);
        if candidates.requester.is_none() {
            candidates.until = until;
            for name in names.keys().filter(|name| self.enlisted(name).is_none()) {
                cx.send(Recipient::Member(name.key()), Message::Enlist);
            }
        }
    }

    /// The storage id with which a candidate has replied.
    pub(super) fn enlisted(&self, name: &NodeId) -> Option<&StorageId> {
        self.candidates.as_ref()?.found.iter().find(|(_, found)| *found == name).map(|(id, _)| id)
    }

    /// On a candidate: replies with its name and storage id. A node without storage cannot vote.
    pub(super) fn on_enlist(cx: &mut Context, sender: Recipient) {
        if cx.identity.storage != StorageId::default() && !cx.hard_state.is_broken() {
            cx.send(sender, Message::Enlisted { name: cx.identity.id.clone() });
        }
    }

    pub(super) fn on_enlisted(&mut self, cx: &Context, storage: StorageId, name: &NodeId) {
        let next = cx.view().and_then(|view| view.electorate.next.as_ref());
        if next.is_some_and(|next| next.contains(&storage)) {
            self.present.insert(storage);
        }
        if let Some(candidates) = &mut self.candidates
            && candidates.names.contains(name)
            && storage != StorageId::default()
        {
            // If two storage ids reply for one name, the later reply counts.
            candidates.found.retain(|_, known| known != name);
            let _ = candidates.found.insert(storage, name.clone());
        }
    }

    /// The next step of a change, if one is due.
    pub(super) fn next_delta(
        &mut self,
        cx: &mut Context,
        seen: &dyn Observations,
        view: &View,
    ) -> Option<Delta> {
        let Some(next) = &view.electorate.next else { return self.enter_joint(cx, seen, view) };
        let (now, joint) = (cx.now.boot, view.electorate.since);
        let ago = |intervals: u32| now.saturating_sub(intervals * cx.settings.interval);
        let reported =
            |voter: &StorageId, within| self.reported_at.get(voter).is_some_and(|at| *at >= ago(within));
        let certified =
            |voter: &StorageId| self.progress.get(voter).is_some_and(|(_, of)| *of == Some(joint));
        // The vote must not pass to nodes that have died since they stored the joint configuration.
        let stored = |voter: &StorageId| {
            self.progress.get(voter).is_some_and(|(epoch, _)| *epoch >= joint)
                && reported(voter, FRESH_INTERVALS)
        };
        let alive = |voter: &StorageId| {
            let heard = next.get(voter).is_some_and(|name| seen.trusts(voter, name));
            heard || *voter == cx.identity.storage || reported(voter, LOST_INTERVALS)
        };
        let lost = self.stored_at.boot <= ago(LOST_INTERVALS) && !majority(next, alive);
        let deadline = self.stored_at.plus(ABORT_AFTER_LEASES * view.vouch_for.get());
        let delta = match () {
            () if majority(&view.electorate.voters, certified) && majority(next, stored) => Delta::Change,
            () if lost || deadline.passed_on_both(cx.now.into()) => Delta::Unseal,
            () => return None,
        };
        let due = now >= *self.ready_since.get_or_insert(now) + cx.rank_delay(cx.rank(view, seen));
        (due && (delta != Delta::Change || self.are_present(cx, next))).then_some(delta)
    }

    /// The delta that enters the joint configuration, once all candidates have replied.
    fn enter_joint(&mut self, cx: &mut Context, seen: &dyn Observations, view: &View) -> Option<Delta> {
        self.candidates.take_if(|candidates| cx.now.boot >= candidates.until);
        let Candidates { names, found, requester, .. } = self.candidates.as_mut()?;
        // A reply may be a late duplicate from lost storage, or from before the cluster version was raised. Drop it if
        // the process heard under that name has another storage id, or does not support the version.
        found.retain(|storage, name| {
            let unfit = |heard: Identity| {
                heard.storage != *storage || Minor::announced(heard.boot) < view.cluster_version()
            };
            !seen.identity(name).is_some_and(unfit)
        });
        if found.len() < names.len() {
            return None;
        }
        if *found != view.electorate.voters {
            return Some(Delta::Seal(found.clone()));
        }
        // Without a denial the requester would keep retrying, and undo the next change that another node requests.
        if let Some((to, number)) = *requester {
            cx.send(to, Message::Denied { number, reason: Denial::Unchanged });
        }
        self.candidates = None;
        None
    }

    /// Probes the new voters right before the switch. The vote can then pass to dead nodes only if they die during the
    /// ballot itself, which is indistinguishable from dying right after it.
    fn are_present(&mut self, cx: &mut Context, next: &Voters) -> bool {
        let (now, own) = (cx.now.boot, cx.identity.storage);
        if self.probed_at.is_none_or(|at| now > at + cx.settings.ballot_timeout / 2) {
            self.probed_at = Some(now);
            self.present = next.contains(&own).then_some(own).into_iter().collect();
            for &voter in next.keys().filter(|&&voter| voter != own) {
                cx.send(Recipient::Voter(voter), Message::Enlist);
            }
        }
        majority(next, |voter| self.present.contains(voter))
    }

    /// Reports to all old and new voters which view this node has stored, and whether its earlier vouchers have
    /// expired.
    pub(super) fn announce_progress(&mut self, cx: &mut Context) {
        let (now, own) = (cx.now.boot, cx.identity.storage);
        let Some(view) = cx.view() else { return };
        let config = &view.electorate;
        let Some(next) = config.next.as_ref().filter(|_| config.vouches(&own) && !cx.hard_state.is_broken())
        else {
            self.due = None;
            return;
        };
        if self.due.is_some_and(|due| now < due) {
            return;
        }
        self.due = Some(now + 2 * cx.settings.interval);
        let certifies = self.vouchers_expire.passed_on_both(cx.now.into()) && config.votes(&own);
        let message = Message::Sealed { epoch: view.epoch, certified: certifies.then_some(config.since) };
        for voter in config.voters.keys().chain(next.keys()).copied().collect::<BTreeSet<_>>() {
            cx.send(Recipient::Voter(voter), message.clone());
        }
    }

    pub(super) fn on_progress(&mut self, cx: &Context, from: StorageId, at: Epoch, certified: Option<Epoch>) {
        if cx.view().is_some_and(|view| view.electorate.next.is_some() && view.electorate.vouches(&from)) {
            // The newer of two reports counts, in whatever order they arrive.
            let known = self.progress.entry(from).or_insert((at, certified));
            *known = (at, certified).max(*known);
            self.reported_at.insert(from, cx.now.boot);
        }
    }

    pub(super) fn hash_state(&self, cx: &Context, into: &mut impl Hasher) {
        // The expiry of earlier vouchers matters only in a joint configuration.
        let (now, joint) = (cx.now.into(), cx.view().is_some_and(|view| view.electorate.next.is_some()));
        (joint && !self.vouchers_expire.passed_on_both(now))
            .then(|| self.vouchers_expire.left(now))
            .hash(into);
        self.progress.hash(into);
    }
}
