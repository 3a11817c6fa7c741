//! This node's local observations, as the quorum needs them.

use std::time::Duration;

use crate::core::context::Context;
use crate::core::detection::Detection;
use crate::core::detection::peer::Peer;
use crate::core::mass_failure::MassFailure;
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
    pub(crate) mass_failure: &'a MassFailure,
    /// Whether unreachable members are suspects. Without a majority, polling about them would only cause traffic.
    pub(crate) judges_unreachable: bool,
}

/// The most unreachable members that are suspects at a time. The others follow once these have verdicts.
const UNREACHABLE_SUSPECTS_MAX: usize = 128;

impl LocalObservations<'_> {
    /// What the probe sweep has observed of a member that is no neighbour. Only its observers know when an announced pause ends.
    fn swept(&self, subject: &Subject) -> Option<Observation> {
        let key = subject.id.key();
        let (opinion, heard) = self.mass_failure.sweep_opinion(self.cx, key)?;
        let record = &self.membership.members.of(key)?.record;
        let applies = record.identity.incarnation == subject.incarnation && record.status == Status::Running;
        applies.then_some(Observation { opinion, heard, outlived: false, deaf: false, isolated: false })
    }

    /// The neighbour with this name, if it can be judged: it has been heard, or has announced a pause.
    fn observed(&self, id: &NodeId) -> Option<&Peer> {
        let known = |peer: &&Peer| peer.is_heard() || peer.silence.is_pausing(self.cx.now.boot);
        self.detection.neighbour(id.key()).filter(known)
    }

    /// The neighbour with this voter's name, if it can be judged and has the voter's storage id.
    fn voter(&self, voter: &StorageId, name: &NodeId) -> Option<&Peer> {
        self.observed(name).filter(|peer| peer.storage == *voter)
    }
}

impl Observations for LocalObservations<'_> {
    fn sight(&self, subject: &Subject) -> Option<Observation> {
        let Some(peer) = self.observed(&subject.id) else { return self.swept(subject) };
        if peer.incarnation < subject.incarnation {
            return None;
        }
        Some(Observation {
            opinion: peer.judgement.for_voters(peer.silence.is_pausing(self.cx.now.boot)),
            heard: peer.silence.since(self.cx.now.boot),
            outlived: peer.incarnation > subject.incarnation,
            deaf: self.detection.is_deaf(self.cx, peer),
            isolated: peer.isolation.is_long(self.cx.now.boot, self.cx.deaf_after),
        })
    }

    fn suspects(&self) -> Vec<Subject> {
        let subject = |key: Key| {
            let identity = &self.membership.members.record(key)?.identity;
            Some(Subject { id: identity.id.clone(), incarnation: identity.incarnation })
        };
        // A silent neighbour that relays reach is not suspected, but the voters are polled once it is silent too long for a holder.
        let silent = |p: &Peer| {
            let longest = if p.is_heard() { self.cx.deaf_after } else { self.cx.config.silence_max };
            self.cx.now.boot >= p.silence.since(self.cx.now.boot) + longest
        };
        let doubted = |p: &&Peer| {
            let isolated = || p.isolation.is_long(self.cx.now.boot, self.cx.deaf_after);
            p.neighbour
                && (p.opinion() == Opinion::Suspect
                    || silent(p)
                    || isolated()
                    || self.detection.is_deaf(self.cx, p))
        };
        let own = self.detection.peers().iter().filter(doubted).map(|p| p.key);
        // If a node crashed with all its observers, its new ones never hear it. That is no evidence, but a reason to poll.
        let others = self.membership.members.doubted((self.cx.config.rings / 2).max(2));
        let observed = |key: &Key| self.detection.peers().iter().any(|p| p.neighbour && p.key == *key);
        let others = others.into_iter().filter(|key| !observed(key) && *key != self.cx.identity.id.key());
        let others = others.chain(self.mass_failure.silent_members());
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
        self.voter(voter, name).is_some_and(|peer| peer.is_trusted())
    }

    fn heard_since(&self, voter: &StorageId, name: &NodeId) -> Option<Duration> {
        let heard = |peer: &&Peer| {
            (peer.is_trusted() || peer.judgement.is_recovering()) && !peer.silence.is_long(self.cx.now.boot)
        };
        self.voter(voter, name).filter(heard).and_then(|peer| peer.judgement.returned_at())
    }

    fn round_trip(&self, voter: &StorageId, name: &NodeId) -> Option<Duration> {
        self.voter(voter, name).filter(|peer| peer.is_trusted())?.acks.rtt()
    }

    fn identity(&self, name: &NodeId) -> Option<Identity> {
        if *name == self.cx.identity.id {
            return Some(self.cx.identity.clone());
        }
        let peer = self.detection.peers().iter().find(|peer| peer.key == name.key() && peer.is_heard())?;
        let identity = &self.membership.members.record(peer.key)?.identity;
        (identity.instance_id() == peer.instance).then(|| identity.clone())
    }

    fn absent_since(&self, subject: &Subject) -> Option<Duration> {
        let key = subject.id.key();
        let known = self.membership.members.of(key).map(|slot| slot.record.identity.incarnation);
        self.mass_failure.silent_since(key).filter(|_| known == Some(subject.incarnation))
    }

    fn observers(&self, subject: &Subject) -> Vec<Key> {
        let key = subject.id.key();
        if self.membership.is_full_mesh() || self.membership.members.unreachable().mark(key).is_some() {
            return Vec::new();
        }
        let mut observers = self.membership.observers_of(key);
        // An unreachable observer cannot reply.
        let lost =
            |observer| self.detection.doubts(observer) || self.mass_failure.silent_since(observer).is_some();
        observers.retain(|&observer| observer != self.cx.key && observer != key && !lost(observer));
        observers
    }
}
