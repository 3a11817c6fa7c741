//! Replacing voters in two steps: enter a joint configuration (`Delta::Seal`), then switch
//! (`Delta::Change`).
//!
//! In a joint configuration, leases need majorities of both the old and the new voters. The switch
//! follows once a majority of the new voters has stored the joint configuration, and a majority of
//! the old voters has had it stored for so long that all their earlier vouchers have expired.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{Hash, Hasher};
use std::time::Duration;

use super::context::Context;
use super::message::{Message, Recipient};
use super::observations::Observations;
use crate::codec::Minor;
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::quorum_status::Denial;
use crate::core::types::time::Moment;
use crate::core::types::view::{Delta, Epoch, Names, View, Voters, majority};

/// A joint configuration is aborted if no switch follows within this many lease lengths. The switch
/// needs about one, so this leaves room for restarts. While it lasts, leases depend on two
/// majorities.
const ABORT_AFTER_LEASES: u32 = 20;
/// A new voter counts towards the switch if it has reported its progress within this many
/// intervals. That allows for one lost report. With more, the switch would be prepared for voters
/// that have died.
const FRESH_INTERVALS: u32 = 5;
/// A new voter is lost if it is not heard and has sent no report for this many intervals. With
/// fewer, a few lost reports would abort the change. With more, no node would be in quorum for
/// longer after most new voters have died.
const LOST_INTERVALS: u32 = 10;
/// The number of intervals between two reports. Two must fit in [`FRESH_INTERVALS`], and each goes
/// to all old and new voters.
const REPORT_INTERVALS: u32 = 2;
/// For how many ballot timeouts a voter collects the storage ids of candidates. That is enough for
/// a slow reply, and short enough that a repeated request soon asks again after a lost one.
const ENLIST_TIMEOUTS: u32 = 8;
/// How often in a ballot timeout the new voters are probed before the switch. Replies count only
/// until the next probe, so a higher rate would miss distant voters, and a lower one would count
/// voters that have died since.
const PROBES_PER_TIMEOUT: u32 = 2;

/// This node's part in a change of voters. It is reset with each voter configuration.
#[derive(Debug, Clone, Default)]
pub(super) struct Reconfig {
    /// When this node stored the current configuration, or when it started, if that was later.
    stored_at: Moment,
    /// When all vouchers that it gave before then expire.
    vouchers_expire: Moment,
    /// Each voter's latest report: its newest stored epoch, and the joint configuration that it
    /// certifies.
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
    /// The node that requested the change, and the number of its request. `None` if this voter
    /// chose them itself.
    requester: Option<(Recipient, u64)>,
}

impl Reconfig {
    pub(super) fn new(stored_at: Moment, vouchers_expire: Moment) -> Self {
        Self { stored_at, vouchers_expire, ..Self::default() }
    }

    /// Schedules the first report if the newly stored configuration is joint.
    pub(super) fn start(&mut self, view: &View, now: Duration) {
        self.due = view.voter_config.next.is_some().then_some(now);
    }

    pub(super) fn due(&self) -> Option<Duration> {
        self.due
    }

    /// On a voter: starts to collect the storage ids of the requested voters.
    pub(super) fn on_request(
        &mut self,
        cx: &mut Context,
        view: &View,
        (to, number): (Recipient, u64),
        names: &Names,
    ) {
        if names.is_empty() {
            return cx.send(to, Message::Denied { number, reason: Denial::Voters });
        }
        // The requester repeats its request, which must not discard the replies so far.
        if view.voter_config.next.is_some()
            || self.candidates.as_ref().is_some_and(|c| c.names == *names)
        {
            return;
        }
        let until = cx.now.boot + ENLIST_TIMEOUTS * cx.settings.ballot_timeout;
        self.candidates = Some(Candidates {
            names: names.clone(),
            found: Voters::default(),
            until,
            requester: Some((to, number)),
        });
        for name in names.keys() {
            cx.send(Recipient::Member(name.key()), Message::Enlist);
        }
    }

    /// On a voter: collects the storage ids of the voters that it has chosen itself, and asks again
    /// for those that are missing. A node's request has priority.
    pub(super) fn on_choice(&mut self, cx: &mut Context, names: Option<&Names>) {
        if let Some(earlier) = &self.candidates
            && earlier.requester.is_none()
            && Some(&earlier.names) != names
        {
            self.candidates = None;
        }
        let Some(names) = names else { return };
        let until = cx.now.boot + ENLIST_TIMEOUTS * cx.settings.ballot_timeout;
        let candidates = self.candidates.get_or_insert_with(|| Candidates {
            names: names.clone(),
            found: Voters::default(),
            until,
            requester: None,
        });
        if candidates.requester.is_none() {
            candidates.until = until;
            for name in names.keys().filter(|name| self.enlisted(name).is_none()) {
                cx.send(Recipient::Member(name.key()), Message::Enlist);
            }
        }
    }

    /// The storage id with which a candidate has replied.
    pub(super) fn enlisted(&self, name: &NodeId) -> Option<&StorageId> {
        let (storage, _) =
            self.candidates.as_ref()?.found.iter().find(|(_, found)| *found == name)?;
        Some(storage)
    }

    /// On a candidate: replies with its name and storage id. A node without storage cannot vote.
    pub(super) fn on_enlist(cx: &mut Context, sender: Recipient) {
        if cx.identity.storage != StorageId::default() && !cx.hard_state.is_broken() {
            cx.send(sender, Message::Enlisted { name: cx.identity.id.clone() });
        }
    }

    pub(super) fn on_enlisted(&mut self, cx: &Context, storage: StorageId, name: &NodeId) {
        if let Some(view) = cx.view()
            && let Some(next) = &view.voter_config.next
            && next.contains(&storage)
        {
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
        observations: &dyn Observations,
        view: &View,
    ) -> Option<Delta> {
        let Some(next) = &view.voter_config.next else {
            return self.enter_joint(cx, observations, view);
        };
        let now = cx.now.boot;
        let joint = view.voter_config.since;
        let ago = |intervals: u32| now.saturating_sub(intervals * cx.settings.interval);
        let reported = |voter: &StorageId, within| {
            self.reported_at.get(voter).is_some_and(|at| *at >= ago(within))
        };
        let certified =
            |voter: &StorageId| self.progress.get(voter).is_some_and(|(_, of)| *of == Some(joint));
        // The vote must not pass to nodes that have died since they stored the joint configuration.
        let stored = |voter: &StorageId| {
            self.progress.get(voter).is_some_and(|(epoch, _)| *epoch >= joint)
                && reported(voter, FRESH_INTERVALS)
        };
        let alive = |voter: &StorageId| {
            let heard = next.get(voter).is_some_and(|name| observations.trusts(voter, name));
            heard || *voter == cx.identity.storage || reported(voter, LOST_INTERVALS)
        };
        // The new voters first get time to learn of the joint configuration and to report.
        let lost = self.stored_at.boot <= ago(LOST_INTERVALS) && !majority(next, alive);
        let deadline = self.stored_at.plus(ABORT_AFTER_LEASES * view.lease_length.get());
        let may_switch = majority(&view.voter_config.voters, certified) && majority(next, stored);
        if !may_switch && !lost && !deadline.passed_on_both(cx.now.into()) {
            return None;
        }
        // All voters get the reports at about the same time, so they propose in rank order.
        let ready_since = *self.ready_since.get_or_insert(now);
        if now < ready_since + cx.rank_delay(cx.rank(view, observations)) {
            return None;
        }
        if !may_switch {
            return Some(Delta::AbortJoint);
        }
        self.probe_next_voters(cx, next);
        majority(next, |voter| self.present.contains(voter)).then_some(Delta::LeaveJoint)
    }

    /// The delta that enters the joint configuration, once all candidates have replied.
    fn enter_joint(
        &mut self,
        cx: &mut Context,
        observations: &dyn Observations,
        view: &View,
    ) -> Option<Delta> {
        let Candidates { names, found, until, requester } = self.candidates.as_mut()?;
        if cx.now.boot >= *until {
            self.candidates = None;
            return None;
        }
        // A reply may be a late duplicate from lost storage, or from before the cluster version was
        // raised. Drop it if the process heard under that name has another storage id, or does not
        // support the version.
        found.retain(|storage, name| {
            let Some(heard) = observations.identity(name) else { return true };
            heard.storage == *storage && Minor::announced(heard.boot) >= view.cluster_version()
        });
        if found.len() < names.len() {
            return None;
        }
        if *found != view.voter_config.voters {
            return Some(Delta::EnterJoint(found.clone()));
        }
        // Without a denial the requester would keep retrying, and undo the next change that another
        // node requests.
        if let Some((to, number)) = *requester {
            cx.send(to, Message::Denied { number, reason: Denial::Unchanged });
        }
        self.candidates = None;
        None
    }

    /// Probes the new voters right before the switch. The vote can then pass to dead nodes only if
    /// they die during the ballot itself, which is indistinguishable from dying right after it.
    fn probe_next_voters(&mut self, cx: &mut Context, next: &Voters) {
        let now = cx.now.boot;
        if self
            .probed_at
            .is_some_and(|at| now <= at + cx.settings.ballot_timeout / PROBES_PER_TIMEOUT)
        {
            return;
        }
        self.probed_at = Some(now);
        self.present.clear();
        for &voter in next.keys() {
            if voter == cx.identity.storage {
                self.present.insert(voter);
            } else {
                cx.send(Recipient::Voter(voter), Message::Enlist);
            }
        }
    }

    /// Reports to all old and new voters which view this node has stored, and whether its earlier
    /// vouchers have expired.
    pub(super) fn announce_progress(&mut self, cx: &mut Context) {
        let now = cx.now.boot;
        let own = cx.identity.storage;
        let Some(view) = cx.view() else { return };
        let config = &view.voter_config;
        let next = match &config.next {
            Some(next) if config.vouches(&own) && !cx.hard_state.is_broken() => next,
            _ => {
                self.due = None;
                return;
            }
        };
        if self.due.is_some_and(|due| now < due) {
            return;
        }
        self.due = Some(now + REPORT_INTERVALS * cx.settings.interval);
        // Only the old voters certify, because only their vouchers can date from before the joint
        // configuration.
        let certifies = self.vouchers_expire.passed_on_both(cx.now.into()) && config.votes(&own);
        let message = Message::JointProgress {
            epoch: view.epoch,
            certified: certifies.then_some(config.since),
        };
        // A voter may be in both sets, and gets one report.
        for voter in config.voters.keys().chain(next.keys()).copied().collect::<BTreeSet<_>>() {
            cx.send(Recipient::Voter(voter), message.clone());
        }
    }

    pub(super) fn on_progress(
        &mut self,
        cx: &Context,
        from: StorageId,
        at: Epoch,
        certified: Option<Epoch>,
    ) {
        if let Some(view) = cx.view()
            && view.voter_config.next.is_some()
            && view.voter_config.vouches(&from)
        {
            // The newer of two reports counts, in whatever order they arrive.
            let known = self.progress.entry(from).or_insert((at, certified));
            *known = (at, certified).max(*known);
            self.reported_at.insert(from, cx.now.boot);
        }
    }

    pub(super) fn hash_state(&self, cx: &Context, into: &mut impl Hasher) {
        // The expiry of earlier vouchers matters only in a joint configuration.
        let now = cx.now.into();
        (cx.is_joint() && !self.vouchers_expire.passed_on_both(now))
            .then(|| self.vouchers_expire.left(now))
            .hash(into);
        self.progress.hash(into);
    }
}
