//! How well the voters are, as far as this node can tell, and how many more may fail.

use std::sync::Arc;
use std::time::Duration;

use super::cluster_version::reads;
use super::verdicts::InTouch;
use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::events::event::Event;
use crate::core::events::votes::{VoterCondition, Votes};
use crate::core::membership::Membership;
use crate::core::quorum::{Names, Quorum};
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::view::{Epoch, VOTERS_MAX, View};
use crate::wire::Minor;

/// In intervals: a change is told once it has lasted for so long.
const STEADY: u32 = 10;

/// How the voters of one electorate are, in the order of their disks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct State {
    electorate: Epoch,
    conditions: [VoterCondition; VOTERS_MAX],
}

/// What has been told of the voters.
#[derive(Debug, Clone, Default)]
pub(crate) struct VoterHealth {
    told: Option<State>,
    told_at: Duration,
    /// What is true now and has not been told, and since when.
    updates: Option<(State, Duration)>,
    /// Of the voters that this node has asked for, those that were missing when that was last told.
    awaited: Vec<NodeId>,
}

impl VoterHealth {
    /// Once an interval: tells how the voters are, if that has changed and has lasted. Returns what it has told. While nothing
    /// changes, this allocates nothing.
    pub(crate) fn look(&mut self, cx: &mut Context, view: &View, look: &Look<'_>) -> Option<Arc<Votes>> {
        let state = look.state(cx, view);
        let fresh = match self.told {
            Some(told) => told != state,
            None => state.conditions.iter().any(|condition| *condition != VoterCondition::Well),
        };
        if !fresh {
            self.updates = None;
            return None;
        }
        let now = cx.now.boot;
        let since = self.updates.filter(|(news, _)| *news == state).map_or(now, |(_, since)| since);
        self.updates = Some((state, since));
        if now < since + STEADY * cx.config.interval {
            return None;
        }
        (self.told, self.told_at, self.updates) = (Some(state), now, None);
        let votes = Arc::new(state.votes(view));
        cx.events.push(Event::Votes { votes: votes.clone() });
        Some(votes)
    }

    /// The names of the voters, if some of them have lost their disks, a majority can admit the new ones, and it is this node's turn to
    /// ask for that. Others of that majority may not have been told to.
    pub(crate) fn to_readmit(&self, cx: &Context, view: &View, membership: &Membership) -> Option<Names> {
        let told = self.told.filter(|told| told.electorate == view.electorate.since)?;
        let votes = told.votes(view);
        let mut well = votes.voters.iter().filter(|(_, condition)| *condition == VoterCondition::Well);
        let place = well.position(|(id, _)| *id == cx.identity.id);
        let turn = |place: usize| self.told_at + place as u32 * 2 * STEADY * cx.config.interval;
        if place.is_none_or(|place| cx.now.boot < turn(place))
            || votes.may_fail().is_none()
            || votes.count(VoterCondition::DiskLost) == 0
        {
            return None;
        }
        // A node that now runs without a disk cannot vote, nor can one that cannot follow the views.
        let diskless = |(id, _): &(NodeId, _)| {
            let record = membership.members.record(id.key());
            record.is_some_and(|record| {
                record.identity.storage == StorageId::default() || !reads(&record.identity, view.level())
            })
        };
        if votes.voters.iter().any(diskless) {
            return None;
        }
        let mut names = Names::default();
        // There are as many names as voters, so all fit.
        votes.voters.into_iter().all(|(id, _)| names.insert(id, ())).then_some(names)
    }

    /// Tells which of the voters that this node has asked for are missing, when that has lasted, and again when it changes.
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
        if cx.now.boot < since + STEADY * cx.config.interval {
            return;
        }
        let there = |name: &&NodeId| {
            let record = membership.members.of(name.key()).map(|slot| &slot.record.identity);
            record.is_some_and(|identity| identity.storage != StorageId::default() && reads(identity, level))
                && !detection.doubts(name.key())
        };
        let missing: Vec<NodeId> = names.keys().filter(|name| !there(name)).cloned().collect();
        if missing != self.awaited {
            self.awaited.clone_from(&missing);
            if !missing.is_empty() {
                cx.events.push(Event::VotersAwaited { names: missing });
            }
        }
    }
}

/// What this node knows of the voters.
pub(crate) struct Look<'a> {
    pub(crate) membership: &'a Membership,
    pub(crate) detection: &'a Detection,
    pub(crate) quorum: &'a Quorum,
    /// Those that are known to have been alive lately.
    pub(crate) in_touch: InTouch,
}

impl Look<'_> {
    fn state(&self, cx: &Context, view: &View) -> State {
        let mut conditions = [VoterCondition::Well; VOTERS_MAX];
        let voters = view.electorate.voters.iter().enumerate();
        for (slot, (at, (storage, name))) in conditions.iter_mut().zip(voters) {
            *slot = self.condition(cx, view, (storage, name), self.in_touch.has(at));
        }
        State { electorate: view.electorate.since, conditions }
    }

    /// How the voters are now.
    pub(crate) fn votes(&self, cx: &Context, view: &View) -> Votes {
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
        let identity = self.membership.members.record(key).map(|record| &record.identity);
        let slot = self.membership.members.of(key);
        // Nothing is decided against it. Whoever has just stopped was still heard lately.
        let takes_part = slot.is_some_and(|slot| view.is_good(name, slot.record.identity.incarnation));
        let disk = identity.map(|identity| identity.storage);
        match () {
            () if *storage == cx.identity.storage && self.quorum.is_broken() => VoterCondition::DiskFailed,
            () if *storage == cx.identity.storage => VoterCondition::Well,
            // It says nothing that counts, whatever its disk.
            () if identity.is_some_and(|identity| !reads(identity, view.level())) => VoterCondition::Silent,
            () if disk.is_some_and(|disk| disk != *storage) => VoterCondition::DiskLost,
            () if !heard || !takes_part || self.detection.doubts(key) => VoterCondition::Silent,
            () if self.quorum.lacks_voucher_from(storage) => {
                let suspected = slot.is_some_and(|slot| slot.accusers > 0);
                if suspected { VoterCondition::Silent } else { VoterCondition::DiskFailed }
            }
            () => VoterCondition::Well,
        }
    }
}

impl State {
    fn votes(&self, view: &View) -> Votes {
        let names = view.electorate.voters.iter().map(|(_, name)| name.clone());
        let mut voters: Vec<_> = names.zip(self.conditions).collect();
        voters.sort_unstable_by(|(a, _), (b, _)| a.cmp(b));
        Votes { genesis: view.genesis, voters }
    }
}
