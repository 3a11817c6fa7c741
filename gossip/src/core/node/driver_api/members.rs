//! Questions about the members, and about how far this node has joined them.

use std::net::SocketAddr;
use std::time::Duration;

use crate::core::context::is_same_addr;
use crate::core::events::event::Verdict;
use crate::core::node::Node;
use crate::core::node::member::Member;
use crate::core::pool::{Filter, HOLD_DEFAULT, exclusion_test};
use crate::core::types::ending::Ending;
use crate::core::types::health::Health;
use crate::core::types::identity::{Incarnation, NodeId};
use crate::core::types::record::Record;
use crate::core::types::view::{Cause, Subject};

/// How far this incarnation has got in finding its cluster.
#[derive(Debug, Clone, Copy)]
pub(crate) struct JoinProgress {
    /// The number of [`members`](Node::members).
    pub(crate) members: usize,
    /// Whether it has had the same members as another node.
    pub(crate) has_caught_up: bool,
    /// Whether it has the member list, as of the last call that took a time.
    pub(crate) knows_members: bool,
    /// Whether it was evicted, and has found that it is cut off from running voters.
    pub(crate) was_cut_off: bool,
}

/// What this node knows of one incarnation of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Presence {
    Ended(Ending),
    /// Its name is listed, or this node lacks the member list or a current view.
    MayRun,
    /// Its name is not listed, and this node does not know why.
    Unlisted {
        can_request_verdict: bool,
    },
}

/// Why a member has no suspicion level.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NoLevel {
    /// Whether it may still get one, because this process has only just started.
    pub(crate) is_early: bool,
    /// Whether the incarnation, or a later one, is known to have left.
    pub(crate) has_left: bool,
}

impl Node {
    pub(crate) fn join_progress(&self) -> JoinProgress {
        let members = &self.membership.members;
        JoinProgress {
            members: members.len() + members.unreachable().len(),
            has_caught_up: self.seeds.has_caught_up(),
            knows_members: self.knows_members(self.cx.now.boot),
            was_cut_off: self.lifecycle.rejoin.was_cut_off(),
        }
    }

    /// Whether this incarnation has the member list. A node without seeds is ready at once, but may
    /// be the seed of a running cluster, so it waits for the others to find it.
    fn knows_members(&self, now: Duration) -> bool {
        let is_own = |name: &NodeId| *name == self.cx.identity.id;
        let is_only_voter = || self.view().is_none_or(|view| view.voters().all(is_own));
        self.seeds.has_caught_up() || (self.seeds.seems_first(&self.cx, now) && is_only_voter())
    }

    /// Whether a neighbour is missing from the pools only because it has not been heard yet.
    pub(crate) fn awaits_first_heartbeats(&self) -> bool {
        let reader = self.evidence_reader();
        self.detection.peers().neighbours().filter(|peer| !peer.is_heard()).any(|peer| {
            self.membership.members.listed(peer.key).is_some_and(|slot| {
                self.health.assess(&reader, peer.key, slot).health == Health::Unconfirmed
            })
        })
    }

    pub(crate) fn presence(&self, subject: &Subject, now: Duration) -> Presence {
        let (id, incarnation) = (&subject.id, subject.incarnation);
        let tombstone = self.view().and_then(|view| view.tombstones.get(id));
        if let Some(tombstone) = tombstone.filter(|it| it.incarnation == incarnation) {
            return Presence::Ended(match tombstone.cause {
                Cause::Dead => Ending::Dead { epoch: tombstone.epoch },
                Cause::Left => Ending::Left,
            });
        }
        if let Some(later) = self.newest_incarnation(id).filter(|newest| *newest > incarnation) {
            return Presence::Ended(Ending::Restarted(later));
        }
        // A voter gets no tombstone when it leaves.
        let leaver = self.membership.members.leave_record(id.key()).map(|record| &record.identity);
        if leaver.is_some_and(|it| it.id == *id && it.incarnation == incarnation) {
            return Presence::Ended(Ending::Left);
        }
        if self.is_listed(id) || !self.knows_members(now) || !self.has_current_view(now) {
            return Presence::MayRun;
        }
        Presence::Unlisted { can_request_verdict: self.voting.can_request_verdict(subject) }
    }

    /// Whether a later incarnation of `id` is known. `None` while this node may still learn of one,
    /// because it is fetching the member list.
    pub(crate) fn is_replaced(
        &self,
        id: &NodeId,
        incarnation: Incarnation,
        now: Duration,
    ) -> Option<bool> {
        if self.newest_incarnation(id) > Some(incarnation) {
            return Some(true);
        }
        // Only the member list can tell whether a dead member runs again, however late it comes.
        let has_tombstone = self.view().is_some_and(|view| view.tombstones.get(id).is_some());
        let is_joining = self.health.is_joining(now)
            || self.seeds.is_catching_up(&self.cx, now)
            || (has_tombstone && !self.knows_members(now));
        (self.is_listed(id) || !is_joining).then_some(false)
    }

    pub(crate) fn why_no_level(&self, id: &NodeId, incarnation: Incarnation) -> NoLevel {
        let tombstone = self.view().and_then(|view| view.tombstones.get(id));
        let is_leave_decided = matches!(self.verdict(id), Verdict::Left { .. })
            && tombstone.is_some_and(|it| it.incarnation >= incarnation);
        NoLevel {
            is_early: self.health.is_joining(self.cx.now.boot)
                && *id != self.cx.identity.id
                && (tombstone.is_some() || !self.is_ready()),
            has_left: is_leave_decided || self.membership.members.leave_record(id.key()).is_some(),
        }
    }

    /// The members that a new default pool would have, without the cost of placing its keys.
    pub(crate) fn members_of_default_pool(&self) -> Vec<Member> {
        let filter = Filter::default();
        let added = self
            .assessed_candidates()
            .filter(|(it, ..)| it.may_be_added() && filter.matches(&it.record.metadata));
        let mut members =
            Vec::from_iter(added.map(|(_, key, slot, found)| self.member_of(key, slot, found)));
        let metadata = Vec::from_iter(members.iter().map(|it| &it.record.metadata));
        let exclusion = exclusion_test(&metadata, HOLD_DEFAULT);
        members.retain(|it| exclusion(&it.record.metadata).is_none());
        members
    }

    /// The trusted neighbours that did not reply at the address in their record, each with the
    /// address at which this node reaches it instead.
    pub(crate) fn fallback_addrs(&self) -> impl Iterator<Item = (&Record, SocketAddr)> {
        self.detection.trusted().filter_map(|peer| {
            let record = self.membership.members.record(peer.key)?;
            let is_listed_there = is_same_addr(record.addr, peer.addr);
            (!is_listed_there && !record.addr.ip().is_unspecified())
                .then_some((&**record, peer.addr))
        })
    }

    /// The highest incarnation of `id` that this node knows of, running or not.
    fn newest_incarnation(&self, id: &NodeId) -> Option<Incarnation> {
        let record = self.membership.members.record(id.key()).filter(|it| it.identity.id == *id);
        let ended = self.view().and_then(|view| view.tombstones.get(id)).map(|it| it.incarnation);
        record.map(|it| it.identity.incarnation).max(ended)
    }

    fn is_listed(&self, id: &NodeId) -> bool {
        self.membership.members.listed(id.key()).is_some_and(|it| it.record.identity.id == *id)
    }
}
