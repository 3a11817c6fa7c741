//! The health of the voters as this node sees it, and the readmission of voters that have lost their storage.

use std::sync::Arc;
use std::time::Duration;

use super::cluster_version::reads;
use super::verdicts::InTouch;
use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::events::event::Event;
use crate::core::events::voter_health::{VoterCondition, VoterHealth};
use crate::core::membership::Membership;
use crate::core::quorum::{Names, Quorum};
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::view::{Epoch, VOTERS_MAX, View};
use crate::wire::Minor;

/// How long a change must last before it is reported.
const STEADY_INTERVALS: u32 = 10;

/// How often the conditions are derived while they are as reported and no member, opinion or view changes.
const RECHECK_INTERVALS: u32 = 4;

/// The conditions of the voters of one configuration, in the order of their storage ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct State {
    electorate: Epoch,
    conditions: [VoterCondition; VOTERS_MAX],
}

/// What has been reported about the voters.
#[derive(Debug, Clone, Default)]
pub(crate) struct VoterMonitor {
    reported: Option<State>,
    reported_at: Duration,
    /// The current state if it is not reported yet, and when it began.
    pending: Option<(State, Duration)>,
    /// The inputs of the last check, and when the next is due if they stay the same.
    checked: Option<((u64, Epoch, InTouch), Duration)>,
    /// The requested voters that were last reported as missing.
    awaited: Vec<NodeId>,
}

impl VoterMonitor {
    /// Reports and returns the voters' health once a change has lasted. Called once per interval; allocates only to report.
    pub(crate) fn update(
        &mut self,
        cx: &mut Context,
        view: &View,
        from: &HealthSources<'_>,
    ) -> Option<Arc<VoterHealth>> {
        let (now, inputs) = (cx.now.boot, (cx.revision(), view.epoch, from.in_touch));
        if self.pending.is_none() && self.checked.is_some_and(|(known, due)| known == inputs && now < due) {
            return None;
        }
        self.checked = Some((inputs, now + RECHECK_INTERVALS * cx.config.interval));
        let state = from.state(cx, view);
        let fresh = match self.reported {
            Some(reported) => reported != state,
            None => state.conditions.iter().any(|condition| *condition != VoterCondition::Well),
        };
        if !fresh {
            self.pending = None;
            return None;
        }
        let since = self.pending.filter(|(pending, _)| *pending == state).map_or(now, |(_, since)| since);
        self.pending = Some((state, since));
        if now < since + STEADY_INTERVALS * cx.config.interval {
            return None;
        }
        (self.reported, self.reported_at, self.pending) = (Some(state), now, None);
        let votes = Arc::new(state.votes(view));
        cx.events.push(Event::Votes { votes: votes.clone() });
        Some(votes)
    }

    /// The voters to request, if some have lost their storage, a majority can readmit them, and it is this node's turn. The healthy
    /// voters take turns, because not all of them may be configured to readmit.
    pub(crate) fn to_readmit(&self, cx: &Context, view: &View, membership: &Membership) -> Option<Names> {
        let reported = self.reported.filter(|reported| reported.electorate == view.electorate.since)?;
        let votes = reported.votes(view);
        let mut healthy = votes.voters.iter().filter(|(_, condition)| *condition == VoterCondition::Well);
        let rank = healthy.position(|(id, _)| *id == cx.identity.id);
        let turn = |rank: usize| self.reported_at + rank as u32 * 2 * STEADY_INTERVALS * cx.config.interval;
        if rank.is_none_or(|rank| cx.now.boot < turn(rank))
            || votes.may_fail().is_none()
            || votes.count(VoterCondition::DiskLost) == 0
        {
            return None;
        }
        // A node that now runs without storage, or does not support the cluster version, cannot vote.
        let diskless = |(id, _): &(NodeId, _)| {
            let record = membership.members.record(id.key());
            record.is_some_and(|record| {
                record.identity.storage == StorageId::default()
                    || !reads(&record.identity, view.cluster_version())
            })
        };
        if votes.voters.iter().any(diskless) {
            return None;
        }
        let mut names = Names::default();
        // There are as many names as voters, so all fit.
        votes.voters.into_iter().all(|(id, _)| names.insert(id, ())).then_some(names)
    }

    /// Reports the requested voters that are missing, once that has lasted and whenever the list changes.
    pub(crate) fn report_missing_voters(
        &mut self,
        cx: &mut Context,
        (membership, detection): (&Membership, &Detection),
        wanted: Option<(&Names, Duration)>,
        level: Minor,
    ) {
        let Some((names, since)) = wanted else {
            self.awaited.clear();
            return;
        };
        if cx.now.boot < since + STEADY_INTERVALS * cx.config.interval {
            return;
        }
        let present = |name: &&NodeId| {
            let record = membership.members.of(name.key()).map(|slot| &slot.record.identity);
            record.is_some_and(|identity| identity.storage != StorageId::default() && reads(identity, level))
                && !detection.doubts(name.key())
        };
        let missing: Vec<NodeId> = names.keys().filter(|name| !present(name)).cloned().collect();
        if missing != self.awaited {
            self.awaited.clone_from(&missing);
            if !missing.is_empty() {
                cx.events.push(Event::VotersAwaited { names: missing });
            }
        }
    }
}

/// The sources from which the voters' health is derived.
pub(crate) struct HealthSources<'a> {
    pub(crate) membership: &'a Membership,
    pub(crate) detection: &'a Detection,
    pub(crate) quorum: &'a Quorum,
    /// The voters known to have been alive recently.
    pub(crate) in_touch: InTouch,
}

impl HealthSources<'_> {
    fn state(&self, cx: &Context, view: &View) -> State {
        let mut conditions = [VoterCondition::Well; VOTERS_MAX];
        let voters = view.electorate.voters.iter().enumerate();
        for (slot, (at, (storage, name))) in conditions.iter_mut().zip(voters) {
            *slot = self.condition(cx, view, (storage, name), self.in_touch.has(at));
        }
        State { electorate: view.electorate.since, conditions }
    }

    pub(crate) fn votes(&self, cx: &Context, view: &View) -> VoterHealth {
        self.state(cx, view).votes(view)
    }

    fn condition(
        &self,
        cx: &Context,
        view: &View,
        (storage, name): (&StorageId, &NodeId),
        heard: bool,
    ) -> VoterCondition {
        let key = name.key();
        let slot = self.membership.members.of(key);
        let record = slot.map(|slot| &slot.record).or_else(|| self.membership.members.record(key));
        let identity = record.map(|record| &record.identity);
        // A voter that has just stopped is still in touch, so the view must also have no verdict against it.
        let takes_part = slot.is_some_and(|slot| view.is_good(name, slot.record.identity.incarnation));
        let actual = identity.map(|identity| identity.storage);
        match () {
            () if *storage == cx.identity.storage && self.quorum.storage_failed() => {
                VoterCondition::DiskFailed
            }
            () if *storage == cx.identity.storage => VoterCondition::Well,
            // An outdated release cannot vote, whatever its storage.
            () if identity.is_some_and(|identity| !reads(identity, view.cluster_version())) => {
                VoterCondition::Silent
            }
            // With a store there are no disks: another storage id is another process.
            () if actual.is_some_and(|actual| actual != *storage) => match self.quorum.store() {
                Some(_) => VoterCondition::Silent,
                None => VoterCondition::DiskLost,
            },
            () if !heard || !takes_part || self.detection.doubts(key) => VoterCondition::Silent,
            () if self.quorum.lacks_voucher_from(storage) => {
                let suspected = slot.is_some_and(|slot| slot.suspected_by > 0);
                if suspected || self.quorum.store().is_some() {
                    VoterCondition::Silent
                } else {
                    VoterCondition::DiskFailed
                }
            }
            () => VoterCondition::Well,
        }
    }
}

impl State {
    fn votes(&self, view: &View) -> VoterHealth {
        let names = view.electorate.voters.iter().map(|(_, name)| name.clone());
        let mut voters: Vec<_> = names.zip(self.conditions).collect();
        voters.sort_unstable_by(|(a, _), (b, _)| a.cmp(b));
        VoterHealth { genesis: view.genesis, voters }
    }
}
