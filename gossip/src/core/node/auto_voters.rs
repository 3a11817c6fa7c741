//! Choosing and replacing voters automatically (K7). A voter only starts an ordinary change, so no safety rule depends on this.

use std::time::Duration;

use super::Node;
use crate::codec::Minor;
use crate::core::events::voter_health::VoterCondition;
use crate::core::membership::slot::Slot;
use crate::core::quorum::{Names, View};
use crate::core::status::voter_choice::{Candidate, choose};
use crate::core::types::identity::{Key, NodeId, StorageId};
use crate::core::types::metadata::Metadata;
use crate::core::types::record::{Record, Status};
use crate::core::view::Epoch;

/// While no change is wanted, a voter looks at all members only once in this many intervals.
const IDLE_INTERVALS: u64 = 5;
/// For how many intervals a change must be wanted if it is not urgent, so that short-lived processes do not become voters.
const SETTLE_INTERVALS: u32 = 100;
/// The same for a sole voter, whose crash stops all leases.
const SOLE_SETTLE_INTERVALS: u32 = 10;
/// Each healthy voter waits this many intervals longer than the one before it.
const RANK_INTERVALS: u32 = 20;
/// A candidate that has not replied after this many ballot timeouts is skipped for `SETTLE_INTERVALS`.
const REPLY_TIMEOUTS: u32 = 15;

/// The values that a node itself gives to [`Metadata::VOTER`].
pub(super) const LEAVING: &str = "leaving";
pub(super) const NO_STORE: &str = "no-store";
pub(super) const SHORT_GRACE: &str = "short-grace";
/// Voters with disks become fewer only if one leaves, and not fewer than this. One voter would be a single point of failure.
const EMBEDDED_VOTERS_MIN: usize = 3;

#[derive(Debug, Clone, Default)]
pub(super) struct AutoVoters {
    /// The voter configuration that `wanted` and `asked` are about.
    configuration: Epoch,
    /// Since when each unhealthy voter has been so.
    unhealthy: Vec<(NodeId, Duration)>,
    /// Since when other voters have been wanted, and how long that must last.
    wanted: Option<(Duration, Duration)>,
    /// The candidates that are being asked, and since when.
    asked: Option<(Names, Duration)>,
    /// Candidates that did not reply, and until when they are skipped.
    skipped: Vec<(NodeId, Duration)>,
}

impl Node {
    /// Starts or continues a change of voters, if one is due. Called once per interval.
    pub(super) fn choose_voters(&mut self, view: &View) {
        if !self.chooses_voters() || !view.electorate.votes(&self.cx.identity.storage) {
            return;
        }
        let (now, auto) = (self.cx.now.boot, &mut self.auto_voters);
        if auto.configuration != view.electorate.since {
            (auto.configuration, auto.wanted, auto.asked) = (view.electorate.since, None, None);
        }
        auto.skipped.retain(|(_, until)| now < *until);
        let is_idle = auto.wanted.is_none() && !self.membership.is_full_mesh();
        if view.electorate.next.is_some()
            || (is_idle && !self.detection.schedule.seq().is_multiple_of(IDLE_INTERVALS))
        {
            return;
        }
        let rank = self.note_unhealthy();
        let decides =
            self.knowledge().has_majority() && self.voter_mark(&self.cx.identity.id) != Some(NO_STORE);
        let wanted = decides.then(|| self.wanted_voters(view)).flatten();
        let auto = &mut self.auto_voters;
        if wanted.is_none() {
            // No other candidates are left to try, and the skipped ones may only have been slow.
            auto.skipped.clear();
        }
        let earlier = auto.wanted.take();
        auto.wanted = wanted
            .as_ref()
            .map(|&(_, settle)| earlier.filter(|&(_, before)| before == settle).unwrap_or((now, settle)));
        let turn = rank * RANK_INTERVALS * self.cx.config.interval;
        let due = auto.wanted.is_some_and(|(since, settle)| now >= since + settle + turn);
        self.ask_candidates(view, wanted.filter(|_| due).map(|(names, _)| names));
    }

    pub(super) fn chooses_voters(&self) -> bool {
        self.cx.config.auto_voters || self.quorum.store().is_some()
    }

    /// Whether there are enough other members for voters without this one, which is leaving.
    pub(super) fn can_be_replaced(&self) -> bool {
        let Some(view) = self.quorum.view() else { return false };
        let counts = |record: &&Record| {
            record.identity.id != self.cx.identity.id
                && record.status == Status::Running
                && may_vote(record, view)
        };
        let others = match self.quorum.store() {
            // This voter can retire instead, so it waits only for healthy members.
            Some(_) => {
                self.candidates(view).iter().filter(|other| *other.name != self.cx.identity.id).count()
            }
            // A vote that is not handed over stays lost, so a silent member gets time to recover.
            None => self.membership.members.iter().map(|(_, slot)| &*slot.record).filter(counts).count(),
        };
        others >= self.fewest_voters(view, true)
    }

    /// The fewest voters to choose. A crashed process never returns with its vote, but a disk may.
    fn fewest_voters(&self, view: &View, one_is_leaving: bool) -> usize {
        let current = view.electorate.voters.len();
        match self.quorum.store() {
            Some(_) => 1,
            None if one_is_leaving => current.min(EMBEDDED_VOTERS_MIN),
            None => current,
        }
    }

    /// Updates the list of unhealthy voters. Returns the number of healthy voters before this one.
    fn note_unhealthy(&mut self) -> u32 {
        let voters = self.voter_health().map(|votes| votes.voters).unwrap_or_default();
        let (healthy, unhealthy): (Vec<_>, Vec<_>) =
            voters.into_iter().partition(|(_, condition)| *condition == VoterCondition::Well);
        let earlier = std::mem::take(&mut self.auto_voters.unhealthy);
        let since = |name: &NodeId| earlier.iter().find(|(known, _)| known == name).map(|(_, since)| *since);
        let entry = |(name, _): (NodeId, _)| (name.clone(), since(&name).unwrap_or(self.cx.now.boot));
        self.auto_voters.unhealthy = unhealthy.into_iter().map(entry).collect();
        healthy.iter().take_while(|(name, _)| *name != self.cx.identity.id).count() as u32
    }

    /// The voters to change to, if they differ from the current ones, and for how long they must have been wanted.
    fn wanted_voters(&self, view: &View) -> Option<(Names, Duration)> {
        let (config, has_store) = (&self.cx.config, self.quorum.store().is_some());
        let is_leaving =
            view.electorate.voters.iter().any(|(_, name)| self.voter_mark(name) == Some(LEAVING));
        // A voter with a disk may come back with it, but a leaving voter cannot wait for that. Otherwise a voter is replaced after its
        // eviction and the next grant, which a joint configuration would delay.
        let delay = if has_store || is_leaving {
            view.vouch_for.get() + 2 * config.ballot_timeout
        } else {
            config.replace_voter_after
        };
        let unhealthy = &self.auto_voters.unhealthy;
        if unhealthy.iter().any(|(_, since)| self.cx.now.boot < *since + delay) {
            // A change needs a reply from every voter that stays.
            return None;
        }
        let current = view.electorate.voters.len();
        let chosen = choose(&self.candidates(view), self.fewest_voters(view, is_leaving))?;
        if chosen.len() == current && chosen.iter().all(|voter| voter.votes) {
            return None;
        }
        let settle = match () {
            () if is_leaving => 0,
            () if !unhealthy.is_empty() && chosen.len() >= current => 0,
            () if current == 1 => SOLE_SETTLE_INTERVALS,
            () => SETTLE_INTERVALS,
        };
        let mut names = Names::default();
        let fit = chosen.iter().all(|voter| names.insert(voter.name.clone(), ()));
        fit.then_some((names, settle * config.interval))
    }

    /// The members that could vote.
    fn candidates(&self, view: &View) -> Vec<Candidate<'_>> {
        let is_fit = |(key, slot): &(Key, &Slot)| {
            let (record, identity) = (&slot.record, &slot.record.identity);
            let listed = |list: &[(NodeId, Duration)]| list.iter().any(|(name, _)| *name == identity.id);
            let healthy = match view.electorate.votes(&identity.storage) {
                true => !listed(&self.auto_voters.unhealthy),
                false => {
                    record.status == Status::Running
                        && view.is_good(&identity.id, identity.incarnation)
                        && slot.suspected_by < 2
                        && !self.detection.doubts(*key)
                        && !listed(&self.auto_voters.skipped)
                }
            };
            healthy && may_vote(record, view)
        };
        let members = self.membership.members.iter().filter(is_fit).map(|(_, slot)| &slot.record);
        let candidates = members.map(|record| Candidate {
            name: &record.identity.id,
            zone: record.metadata.zone(),
            host: record.metadata.host(),
            votes: view.electorate.votes(&record.identity.storage),
        });
        candidates.collect()
    }

    /// Asks the candidates for their storage ids until all have replied, or skips those that do not.
    fn ask_candidates(&mut self, view: &View, names: Option<Names>) {
        let (now, config, auto) = (self.cx.now.boot, &self.cx.config, &mut self.auto_voters);
        let earlier = auto.asked.take();
        if earlier.is_none() && names.is_none() {
            return;
        }
        auto.asked = names.map(|names| earlier.filter(|(asked, _)| *asked == names).unwrap_or((names, now)));
        let timeout = REPLY_TIMEOUTS * config.ballot_timeout;
        if let Some((names, _)) = auto.asked.take_if(|(_, since)| now >= *since + timeout) {
            let votes = |name: &NodeId| view.electorate.voters.iter().any(|(_, voter)| voter == name);
            let silent = names.keys().filter(|name| !votes(name) && !self.quorum.is_enlisted(name));
            auto.skipped.extend(silent.map(|name| (name.clone(), now + SETTLE_INTERVALS * config.interval)));
        }
        self.quorum.enlist(auto.asked.as_ref().map(|(names, _)| names));
        self.drain_quorum();
    }

    /// The value of [`Metadata::VOTER`] in a member's metadata.
    pub(super) fn voter_mark(&self, name: &NodeId) -> Option<&str> {
        self.membership.members.of(name.key())?.record.metadata.value(Metadata::VOTER)
    }
}

/// Whether the member is able and willing to vote.
fn may_vote(record: &Record, view: &View) -> bool {
    record.identity.storage != StorageId::default()
        && Minor::announced(record.identity.boot) >= view.cluster_version()
        && record.metadata.value(Metadata::VOTER).is_none()
}
