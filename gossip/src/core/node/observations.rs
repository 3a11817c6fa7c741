//! This node's local observations, as the quorum needs them.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::detection::peer::Peer;
use crate::core::detection::sweep::Finding;
use crate::core::membership::Membership;
use crate::core::quorum::{Observation, Observations, Subject};
use crate::core::types::identity::{Identity, Key, NodeId, StorageId};
use crate::core::types::opinion::Opinion;
use crate::core::types::record::Status;

/// The components from which the observations come.
pub(crate) struct LocalObservations<'a> {
    pub(crate) cx: &'a Context,
    pub(crate) membership: &'a Membership,
    pub(crate) detection: &'a Detection,
    /// Whether unreachable members are suspects. Without a majority, polling about them would only cause traffic.
    pub(crate) judges_unreachable: bool,
}

/// The most unreachable members that are suspects at a time. The others follow once these have verdicts.
const UNREACHABLE_SUSPECTS_MAX: usize = 128;

impl LocalObservations<'_> {
    /// Since when a member has not replied to the probe sweep.
    fn absence(&self, key: Key) -> Option<Duration> {
        self.detection.absent_since(key)
    }

    /// What the probe sweep has observed of a member that is no neighbour. Only its observers know when an announced pause ends.
    fn swept(&self, subject: &Subject) -> Option<Observation> {
        let (key, now) = (subject.id.key(), self.cx.now.boot);
        let (opinion, heard) = match self.detection.finding(key, now, self.cx.config.interval)? {
            Finding::Failed(silence) => (Opinion::Suspect, now.saturating_sub(silence)),
            Finding::Undecided if self.membership.mass_failure.is_active() => (Opinion::Unsure, now),
            Finding::Undecided => return None,
        };
        let record = &self.membership.members.of(key)?.record;
        let applies = record.identity.incarnation == subject.incarnation && record.status == Status::Running;
        applies.then_some(Observation { opinion, heard, outlived: false, deaf: false, isolated: false })
    }

    /// The neighbour with this name, if it can be judged: it has been heard, or has announced a pause.
    fn observed(&self, id: &NodeId) -> Option<&Peer> {
        let known = |peer: &&Peer| peer.heard.is_some() || peer.is_pausing(self.cx.now.boot);
        self.detection.neighbour(id.key()).filter(known)
    }

    /// The neighbour with this voter's name, if it can be judged and has the voter's storage id.
    fn voter(&self, voter: &StorageId, name: &NodeId) -> Option<&Peer> {
        self.observed(name).filter(|peer| peer.storage == *voter)
    }

    /// Whether a peer that is heard has long acknowledged nothing, although it was sent enough heartbeats.
    fn deaf(&self, peer: &Peer) -> bool {
        // The peer may acknowledge a heartbeat from before it was last added. Nothing was sent to it in between.
        let acked = peer.acked.unwrap_or_default().max(peer.added_at_seq);
        let unheard = self.detection.schedule.seq().saturating_sub(acked);
        let sent_for = self.cx.config.interval.saturating_mul(u32::try_from(unheard).unwrap_or(u32::MAX));
        let reported = peer.detector.interval().saturating_mul(u32::from(peer.ack_lag));
        peer.is_deaf(self.cx.now.boot, sent_for.min(reported), self.cx.deaf_after)
    }
}

impl Observations for LocalObservations<'_> {
    fn sight(&self, subject: &Subject) -> Option<Observation> {
        let Some(peer) = self.observed(&subject.id) else { return self.swept(subject) };
        if peer.incarnation < subject.incarnation {
            return None;
        }
        Some(Observation {
            opinion: peer.opinion_for_voters(self.cx.now.boot),
            heard: peer.silent_since(self.cx.now.boot),
            outlived: peer.incarnation > subject.incarnation,
            deaf: self.deaf(peer),
            isolated: peer.is_long_isolated(self.cx.now.boot, self.cx.deaf_after),
        })
    }

    fn suspects(&self) -> Vec<Subject> {
        let subject = |key: Key| {
            let identity = &self.membership.members.record(key)?.identity;
            Some(Subject { id: identity.id.clone(), incarnation: identity.incarnation })
        };
        // A silent neighbour that relays reach is not suspected, but the voters are polled once it is silent too long for a holder.
        let silent = |p: &Peer| {
            let longest = if p.heard.is_some() { self.cx.deaf_after } else { self.cx.config.silence_max };
            self.cx.now.boot >= p.silent_since(self.cx.now.boot) + longest
        };
        let doubted = |p: &&Peer| {
            let isolated = || p.is_long_isolated(self.cx.now.boot, self.cx.deaf_after);
            p.neighbour && (p.opinion == Opinion::Suspect || silent(p) || isolated() || self.deaf(p))
        };
        let own = self.detection.peers.iter().filter(doubted).map(|p| p.key);
        // If a node crashed with all its observers, its new ones never hear it. That is no evidence, but a reason to poll.
        let others = self.membership.members.doubted((self.cx.config.rings / 2).max(2));
        let observed = |key: &Key| self.detection.peers.iter().any(|p| p.neighbour && p.key == *key);
        let others = others.into_iter().filter(|key| !observed(key) && *key != self.cx.identity.id.key());
        let others = others.chain(self.detection.absent());
        let unreachable = self.membership.members.unreachable().oldest_first().map(|mark| mark.key);
        let others = others.chain(unreachable.take(if self.judges_unreachable {
            UNREACHABLE_SUSPECTS_MAX
        } else {
            0
        }));
        let mut suspects: Vec<Subject> = own.chain(others).filter_map(subject).collect();
        suspects.extend_from_slice(&self.membership.superseded);
        suspects
    }

    fn trusts(&self, voter: &StorageId, name: &NodeId) -> bool {
        self.voter(voter, name).is_some_and(|peer| peer.opinion == Opinion::Trust)
    }

    fn heard_since(&self, voter: &StorageId, name: &NodeId) -> Option<Duration> {
        let heard = |peer: &&Peer| {
            (peer.opinion == Opinion::Trust || peer.recovery_beats > 0) && !peer.is_away(self.cx.now.boot)
        };
        self.voter(voter, name).filter(heard).and_then(|peer| peer.returned)
    }

    fn round_trip(&self, voter: &StorageId, name: &NodeId) -> Option<Duration> {
        self.voter(voter, name).filter(|peer| peer.opinion == Opinion::Trust)?.rtt
    }

    fn identity(&self, name: &NodeId) -> Option<Identity> {
        if *name == self.cx.identity.id {
            return Some(self.cx.identity.clone());
        }
        let peer = self.detection.peers.iter().find(|peer| peer.key == name.key() && peer.heard.is_some())?;
        let identity = &self.membership.members.record(peer.key)?.identity;
        (identity.instance_id() == peer.instance).then(|| identity.clone())
    }

    fn absent_since(&self, subject: &Subject) -> Option<Duration> {
        let key = subject.id.key();
        let known = self.membership.members.of(key).map(|slot| slot.record.identity.incarnation);
        self.absence(key).filter(|_| known == Some(subject.incarnation))
    }

    fn observers(&self, subject: &Subject) -> Vec<Key> {
        let key = subject.id.key();
        if self.membership.is_full_mesh() || self.membership.members.unreachable().mark(key).is_some() {
            return Vec::new();
        }
        let mut observers = self.membership.observers_of(key);
        // An unreachable observer cannot reply.
        let lost = |observer| self.detection.doubts(observer) || self.absence(observer).is_some();
        observers.retain(|&observer| observer != self.cx.key && observer != key && !lost(observer));
        observers
    }
}
