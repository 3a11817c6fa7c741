//! Reads the evidence about members from the rest of the node.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::rule::{Heartbeats, MemberEvidence};
use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::knowledge::Knowledge;
use crate::core::failure_detection::reachability::ReachabilityTracker;
use crate::core::membership::slot::Slot;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;
use crate::core::types::record::Status;

/// For how long an answer counts, and how long one may take. A neighbour acknowledges a heartbeat at
/// least this often. With the wait for the next tick, level and work disagree for less than ten.
pub(super) const ANSWER_INTERVALS: u32 = 8;

/// Read access for one query or update.
pub(crate) struct Sources<'a> {
    pub(super) cx: &'a Context,
    pub(super) known: Knowledge<'a>,
    pub(super) reachability: &'a ReachabilityTracker,
    /// These take a scan of all doubts, and are seldom needed.
    accusers: OnceCell<BTreeMap<Key, usize>>,
    ended: OnceCell<BTreeSet<Key>>,
}

impl<'a> Sources<'a> {
    pub(crate) fn new(
        cx: &'a Context,
        known: Knowledge<'a>,
        reachability: &'a ReachabilityTracker,
    ) -> Self {
        Self { cx, known, reachability, accusers: OnceCell::new(), ended: OnceCell::new() }
    }

    /// The evidence about a member, apart from what the health record has.
    pub(super) fn evidence(&self, key: Key, slot: &Slot) -> MemberEvidence {
        let (known, peer) = (self.known, self.known.detection.peers().get(key));
        let is_unreachable = known.membership.is_unreachable(key);
        let may_have_accusers =
            slot.suspected_by > 0 || known.members().reports().of(key).is_some() || is_unreachable;
        let accusers = match may_have_accusers {
            true => self.accusers().get(&key).copied().unwrap_or_default(),
            false => 0,
        };
        MemberEvidence {
            answers: peer.is_some_and(|peer| self.acknowledges(peer)) || self.tolerates_pause(key),
            answers_indirectly: false,
            is_overdue: false,
            has_just_returned: false,
            was_missing: false,
            has_failed_check: false,
            probes: self.reachability.results(known, key, &slot.record),
            is_unreachable,
            heartbeats: peer.map_or(Heartbeats::NotExpected, heartbeats),
            accusers,
            has_ended: accusers > 0 && self.ended.get_or_init(|| known.ended()).contains(&key),
            is_suspended: known.is_suspended(key),
            is_pausing: matches!(slot.record.status, Status::Pausing { .. }),
            is_cut_off: key != known.own
                && known.detection.is_cut_off()
                && !self.reachability.accusations.has_answered(known, key),
        }
    }

    /// The members that are suspended, or are neighbours without trust.
    pub(super) fn doubted(&self) -> impl Iterator<Item = Key> {
        let neighbours = self.known.detection.peers().neighbours();
        let untrusted = neighbours.filter(|peer| peer.judgement.stated() != Opinion::Trust);
        untrusted.map(|peer| peer.key).chain(self.known.suspended())
    }

    pub(super) fn accusers(&self) -> &BTreeMap<Key, usize> {
        self.accusers.get_or_init(|| self.reachability.accusations.counts(self.known))
    }

    /// Whether a member is a neighbour whose announced pause is still under way.
    pub(super) fn tolerates_pause(&self, key: Key) -> bool {
        let peer = self.known.detection.neighbour(key);
        peer.is_some_and(|peer| peer.is_heard() && peer.silence.is_pausing(self.cx.now.boot))
    }

    fn acknowledges(&self, peer: &Peer) -> bool {
        let interval = peer.link_interval(self.cx.config.interval);
        peer.acks
            .answered_at()
            .is_some_and(|at| self.cx.now.boot < at + ANSWER_INTERVALS * interval)
            || (mutant!(TakesTrustForAnswer) && peer.is_trusted())
    }
}

fn heartbeats(peer: &Peer) -> Heartbeats {
    if peer.neighbour && peer.is_heard() {
        Heartbeats::Judged(peer.judgement.stated())
    } else if peer.neighbour && !peer.presumed {
        Heartbeats::Awaited
    } else {
        Heartbeats::NotExpected
    }
}
