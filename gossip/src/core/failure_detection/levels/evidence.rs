//! What the rest of the node knows for and against a member.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::knowledge::Knowledge;
use crate::core::failure_detection::reachability::ReachabilityTracker;
use crate::core::types::identity::Key;
use crate::core::types::opinion::Opinion;

/// For how many of its intervals a peer's heartbeat or reply shows that it runs. That covers two
/// probe rounds, or two heartbeats at the reduced rate.
const PEER_HEARD_INTERVALS: u32 = 10;
/// Keeps every level finite. No real silence gives a detector such a level.
const PHI_MAX: f64 = 1000.0;

#[derive(Clone, Copy)]
pub(crate) struct Evidence<'a> {
    pub(crate) cx: &'a Context,
    pub(crate) known: Knowledge<'a>,
    pub(crate) reachability: &'a ReachabilityTracker,
}

impl Evidence<'_> {
    /// The φ of a neighbour's detector, which heeds replies. `None` if the member is no neighbour,
    /// was never heard, or only its replies arrive.
    pub(super) fn phi(self, key: Key, now: Duration) -> Option<f64> {
        let peer = self.known.detection.neighbour(key).filter(|peer| peer.is_heard())?;
        if peer.silence.paused_until().is_some() {
            return Some(0.0);
        }
        if peer.opinion() == Opinion::Unsure && self.is_recent(peer, peer.replied_at()) {
            return None;
        }
        Some(peer.silence.detector.phi(now).min(PHI_MAX))
    }

    /// Whether this node's own findings put a neighbour at the threshold. One that may be cut off
    /// suspects nobody, but its detectors measure all the same.
    pub(super) fn is_overdue(self, peer: &Peer) -> bool {
        match peer.judgement.stated() {
            Opinion::Trust => false,
            Opinion::Suspect => true,
            Opinion::Unsure => {
                self.phi(peer.key, self.cx.now.boot) >= Some(self.cx.config.threshold)
            }
        }
    }

    /// Whether heartbeats or replies to probes show that a member runs.
    pub(super) fn hears(self, key: Key) -> bool {
        let is_heard = |peer: &Peer| {
            let heartbeat = peer.silence.newest().map(|(_, arrived)| arrived);
            (peer.neighbour && peer.is_trusted())
                || self.is_recent(peer, heartbeat.max(peer.replied_at()))
        };
        self.known.detection.peers().get(key).is_some_and(is_heard)
            || self.reachability.has_answered(key)
    }

    fn is_recent(self, peer: &Peer, heard_at: Option<Duration>) -> bool {
        let interval = peer.silence.detector.interval().max(self.cx.config.interval);
        let valid_for = PEER_HEARD_INTERVALS * self.cx.budget.slowdown() * interval;
        heard_at.is_some_and(|at| self.cx.now.boot < at + valid_for)
    }

    /// The members that two credible observers suspect. The cost grows with the published doubts.
    pub(super) fn accused(self) -> BTreeSet<Key> {
        let counts = self.reachability.accusations.counts(self.known);
        counts.into_iter().filter(|(_, count)| *count >= 2).map(|(key, _)| key).collect()
    }

    /// How many members some observer doubts or has reported. One may count twice.
    pub(super) fn doubted_count(self) -> usize {
        self.known.members().doubt_targets().len() + self.known.members().reports().len()
    }

    /// Whether this node has tried in vain to hear a member.
    pub(super) fn misses(self, key: Key) -> bool {
        self.known.membership.is_unreachable(key)
            || self.known.detection.doubts(key)
            || self.reachability.needs_reply(key)
    }

    /// Whether most trusted neighbours have the same members and opinions as this node.
    pub(super) fn is_up_to_date(self) -> bool {
        let trusted = || self.known.detection.trusted();
        2 * trusted().filter(|peer| peer.notes.surveys.digest_differs()).count() < trusted().count()
    }

    /// Whether at most one observer doubts a member, as far as a node with neighbours can tell.
    pub(super) fn seems_cleared(self, key: Key) -> bool {
        let detection = self.known.detection;
        let is_informed = detection.trusted().next().is_some() && !detection.lacks_neighbours();
        is_informed && self.known.members().of(key).is_some_and(|slot| slot.doubted_by < 2)
    }
}
