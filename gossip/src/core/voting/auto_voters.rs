//! Choosing and replacing voters automatically (K7). A voter only starts an ordinary change, so no
//! safety rule depends on this.

use std::time::Duration;

use super::{Surroundings, Voting};
use crate::codec::Minor;
use crate::core::consensus::quorum::{Names, View};
use crate::core::context::Context;
use crate::core::events::voter_health::VoterCondition;
use crate::core::membership::Membership;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::metadata::Metadata;
use crate::core::types::record::{Record, Status};
use crate::core::types::view::Epoch;
use crate::core::voting::status::voter_choice::{Candidate, choose};

/// While no change is wanted, a voter looks at all members only once in this many intervals. With
/// fewer, an idle voter of a large cluster spends more CPU time. With more, a change starts later.
const IDLE_INTERVALS: u64 = 5;
/// For how many intervals a change must be wanted if it is not urgent, so that short-lived
/// processes do not become voters. With more, a new cluster runs with too few voters for longer.
const SETTLE_INTERVALS: u32 = 100;
/// The same for a sole voter, whose crash stops all leases. With less, nodes that start together
/// would cause several changes in a row.
const SOLE_SETTLE_INTERVALS: u32 = 10;
/// Each healthy voter waits this many intervals longer than the one before it. With less, two
/// voters would start competing changes. With more, a change waits long for a voter that does not
/// act.
const RANK_INTERVALS: u32 = 20;
/// A candidate that has not replied after this many ballot timeouts is skipped for
/// `SETTLE_INTERVALS`. With fewer, a slow candidate would be skipped. With more, a silent one
/// blocks the change for longer.
const REPLY_TIMEOUTS: u32 = 15;
/// The same in requests to a store, if those take longer. The registrations of five candidates
/// conflict, so they need a read and a write each in sequence, and the voter must read them.
const REPLY_REQUESTS: u32 = 12;
/// The requests to a store that a failover needs: a read, the suspension, the eviction and the
/// grant. A candidate's registration would conflict with them.
const FAILOVER_REQUESTS: u32 = 4;

/// The values that a node itself gives to [`Metadata::VOTER`].
pub(super) const LEAVING: &str = "leaving";
pub(super) const NO_STORE: &str = "no-store";
pub(super) const SHORT_GRACE: &str = "short-grace";
/// Voters with disks become fewer only if one leaves, and not fewer than this. One voter would be a
/// single point of failure.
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

impl Voting {
    /// Starts or continues a change of voters, if one is due. Called once per interval. Returns
    /// whether there may be [effects](Self::poll_effect).
    pub(crate) fn choose_voters(&mut self, env: &mut Surroundings<'_>, view: &View) -> bool {
        if !self.chooses_voters(env.cx) || !view.voter_config.votes(&env.cx.identity.storage) {
            return false;
        }
        let now = env.cx.now.boot;
        let auto = &mut self.auto_voters;
        if auto.configuration != view.voter_config.since {
            auto.configuration = view.voter_config.since;
            auto.wanted = None;
            auto.asked = None;
        }
        auto.skipped.retain(|(_, until)| now < *until);
        let is_idle = auto.wanted.is_none() && !env.membership.is_full_mesh();
        // A change that is under way must end before the next one starts.
        if view.voter_config.next.is_some()
            || (is_idle && !env.detection.schedule.seq().is_multiple_of(IDLE_INTERVALS))
        {
            return false;
        }
        let rank = self.note_unhealthy(env);
        // Without a majority or without the store, this voter could not get a change decided.
        let decides = self.known_cluster(env.cx, env.membership, env.detection).has_majority()
            && voter_mark(env.membership, &env.cx.identity.id) != Some(NO_STORE);
        let wanted = if decides { self.wanted_voters(env, view) } else { None };
        let auto = &mut self.auto_voters;
        let Some((names, settle)) = wanted else {
            // No other candidates are left to try, and the skipped ones may only have been slow.
            auto.skipped.clear();
            auto.wanted = None;
            return self.ask_candidates(env, view, None);
        };
        // The wait starts again when the urgency changes.
        let since = match auto.wanted {
            Some((since, earlier)) if earlier == settle => since,
            _ => now,
        };
        auto.wanted = Some((since, settle));
        let is_due = now >= since + settle + rank * RANK_INTERVALS * env.cx.config.interval;
        self.ask_candidates(env, view, is_due.then_some(names))
    }

    pub(super) fn chooses_voters(&self, cx: &Context) -> bool {
        cx.config.auto_voters || self.has_store()
    }

    /// Whether there are enough other members for voters without this one, which is leaving.
    pub(super) fn can_be_replaced(&self, env: &Surroundings<'_>) -> bool {
        let Some(view) = self.quorum.view() else { return false };
        let own = &env.cx.identity.id;
        let others = if self.has_store() {
            // This voter can retire instead, so it waits only for healthy members.
            self.candidates(env, view).iter().filter(|other| other.name != own).count()
        } else {
            // A vote that is not handed over stays lost, so a silent member gets time to recover.
            env.membership
                .members
                .iter()
                .filter(|(_, Slot { record, .. })| {
                    record.identity.id != *own
                        && record.status == Status::Running
                        && may_vote(record, view)
                })
                .count()
        };
        others >= self.fewest_voters(view, true)
    }

    /// The fewest voters to choose. A crashed process never returns with its vote, but a disk may.
    fn fewest_voters(&self, view: &View, one_is_leaving: bool) -> usize {
        let current = view.voter_config.voters.len();
        match self.quorum.store() {
            Some(_) => 1,
            None if one_is_leaving => current.min(EMBEDDED_VOTERS_MIN),
            None => current,
        }
    }

    /// Updates the list of unhealthy voters. Returns the number of healthy voters before this one.
    fn note_unhealthy(&mut self, env: &Surroundings<'_>) -> u32 {
        let earlier = std::mem::take(&mut self.auto_voters.unhealthy);
        let Some(health) = self.health_for_replacement(env) else {
            return 0;
        };
        let mut rank = None;
        let mut healthy = 0;
        for (name, condition) in health.voters {
            if condition != VoterCondition::Healthy {
                let since = time_of(&earlier, &name).unwrap_or(env.cx.now.boot);
                self.auto_voters.unhealthy.push((name, since));
                continue;
            }
            if name == env.cx.identity.id {
                rank.get_or_insert(healthy);
            }
            healthy += 1;
        }
        // A voter that is unhealthy itself comes last.
        rank.unwrap_or(healthy)
    }

    /// The voters to change to, if they differ from the current ones, and for how long they must
    /// have been wanted.
    fn wanted_voters(&self, env: &Surroundings<'_>, view: &View) -> Option<(Names, Duration)> {
        let config = &env.cx.config;
        let is_leaving = view
            .voter_config
            .voters
            .iter()
            .any(|(_, name)| voter_mark(env.membership, name) == Some(LEAVING));
        // A voter with a disk may come back with it, but a leaving voter cannot wait for that.
        // Otherwise a voter is replaced after its eviction and the next grant, which a joint
        // configuration would delay.
        let delay = if self.has_store() || is_leaving {
            let usual = view.lease_length.get() + 2 * config.ballot_timeout;
            usual.max(FAILOVER_REQUESTS * self.store_latency(env.cx))
        } else {
            config.replace_voter_after
        };
        let unhealthy = &self.auto_voters.unhealthy;
        if unhealthy.iter().any(|(_, since)| env.cx.now.boot < *since + delay) {
            // A change needs a reply from every voter that stays.
            return None;
        }
        let current = view.voter_config.voters.len();
        let chosen = choose(&self.candidates(env, view), self.fewest_voters(view, is_leaving))?;
        if chosen.len() == current && chosen.iter().all(|voter| voter.votes) {
            return None;
        }
        // A lost vote is replaced at once. Any other change waits until the members have settled.
        let replaces_unhealthy = !unhealthy.is_empty() && chosen.len() >= current;
        let settle = if is_leaving || replaces_unhealthy {
            0
        } else if current == 1 {
            SOLE_SETTLE_INTERVALS
        } else {
            SETTLE_INTERVALS
        };
        let names = names_of(chosen.iter().map(|voter| voter.name))?;
        Some((names, settle * config.interval))
    }

    /// The members that could vote.
    fn candidates<'a>(&self, env: &'a Surroundings<'_>, view: &View) -> Vec<Candidate<'a>> {
        let mut candidates = Vec::new();
        for (key, Slot { record, .. }) in env.membership.members.iter() {
            let name = &record.identity.id;
            let votes = view.voter_config.votes(&record.identity.storage);
            // A voter keeps its place until the voters' health says otherwise, but a newcomer must
            // be beyond doubt.
            let is_healthy = if votes {
                time_of(&self.auto_voters.unhealthy, name).is_none()
            } else {
                record.status == Status::Running
                    && view.is_good(name, record.identity.incarnation)
                    && !env.membership.members.is_accused(key, |_| true)
                    && !env.detection.doubts(key)
                    && time_of(&self.auto_voters.skipped, name).is_none()
            };
            if is_healthy && may_vote(record, view) {
                candidates.push(Candidate {
                    name,
                    zone: record.metadata.zone(),
                    host: record.metadata.host(),
                    votes,
                });
            }
        }
        candidates
    }

    /// Asks the candidates for their storage ids until all have replied, or skips those that do
    /// not. Returns false if none are asked, and none were.
    fn ask_candidates(
        &mut self,
        env: &mut Surroundings<'_>,
        view: &View,
        names: Option<Names>,
    ) -> bool {
        let now = env.cx.now.boot;
        let config = &env.cx.config;
        let timeout = (REPLY_TIMEOUTS * config.ballot_timeout)
            .max(REPLY_REQUESTS * self.store_latency(env.cx));
        let auto = &mut self.auto_voters;
        auto.asked = match (auto.asked.take(), names) {
            (None, None) => return false,
            (Some(_), None) => None,
            (Some((asked, since)), Some(names)) if asked == names => Some((asked, since)),
            (_, Some(names)) => Some((names, now)),
        };
        if let Some((names, _)) = auto.asked.take_if(|(_, since)| now >= *since + timeout) {
            for name in names.keys() {
                let votes = view.voter_config.voters.iter().any(|(_, voter)| voter == name);
                if !votes && !self.quorum.is_enlisted(name) {
                    auto.skipped.push((name.clone(), now + SETTLE_INTERVALS * config.interval));
                }
            }
        }
        self.quorum.enlist(auto.asked.as_ref().map(|(names, _)| names));
        true
    }
}

/// The value of [`Metadata::VOTER`] in a member's metadata.
pub(super) fn voter_mark<'a>(membership: &'a Membership, name: &NodeId) -> Option<&'a str> {
    membership.members.of(name.key())?.record.metadata.value(Metadata::VOTER)
}

/// The names as a set. `None` if there are more than there can be voters.
pub(super) fn names_of<'a>(list: impl IntoIterator<Item = &'a NodeId>) -> Option<Names> {
    let mut names = Names::default();
    for name in list {
        let fits = names.insert(name.clone(), ());
        if !fits {
            return None;
        }
    }
    Some(names)
}

fn time_of(list: &[(NodeId, Duration)], name: &NodeId) -> Option<Duration> {
    let (_, time) = list.iter().find(|(listed, _)| listed == name)?;
    Some(*time)
}

/// Whether the member is able and willing to vote.
fn may_vote(record: &Record, view: &View) -> bool {
    record.identity.storage != StorageId::default()
        && Minor::announced(record.identity.boot) >= view.cluster_version()
        && record.metadata.value(Metadata::VOTER).is_none()
}
