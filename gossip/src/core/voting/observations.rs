//! This node's local observations, as the quorum needs them.

use std::time::Duration;

use super::restorations::Restorations;
use super::verdict_requests::VerdictRequests;
use super::{Surroundings, Voting};
use crate::core::budget::Work;
use crate::core::consensus::quorum::{Observation, Observations, Quorum, Subject};
use crate::core::context::Context;
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::failure_detection::mass_failure::MassFailure;
use crate::core::membership::Membership;
use crate::core::types::identity::{Identity, Key, NodeId, StorageId};
use crate::core::types::opinion::Opinion;
use crate::core::types::record::Status;

/// The components from which the observations come.
pub(super) struct LocalObservations<'a> {
    cx: &'a Context,
    membership: &'a Membership,
    detection: &'a Detection,
    mass_failure: &'a MassFailure,
    restorations: &'a Restorations,
    verdict_requests: &'a VerdictRequests,
    /// Whether unreachable members are suspects. Without a majority, polling about them would only
    /// cause traffic.
    judges_unreachable: bool,
}

/// The most unreachable members that are suspects at a time. The others follow once these have
/// verdicts. With fewer, a large failure would take more rounds to decide. With more, the voters
/// would be polled about all of them at once.
const UNREACHABLE_SUSPECTS_MAX: usize = 128;

impl Voting {
    /// The quorum, and the local observations that it needs.
    pub(super) fn quorum_and_observations<'a>(
        &'a mut self,
        env: &'a Surroundings<'_>,
    ) -> (&'a mut Quorum, LocalObservations<'a>) {
        let Surroundings { cx, membership, detection, mass_failure, .. } = env;
        let judges_unreachable = membership.has_unreachable()
            && self.known_cluster(cx, membership, detection).has_majority();
        let observations = LocalObservations {
            cx,
            membership,
            detection,
            mass_failure,
            restorations: &self.restorations,
            verdict_requests: &self.verdict_requests,
            judges_unreachable,
        };
        (&mut self.quorum, observations)
    }
}

impl LocalObservations<'_> {
    /// What the probe sweep has observed of a member that is no neighbour. Only its observers know
    /// when an announced pause ends.
    fn swept(&self, subject: &Subject) -> Option<Observation> {
        let key = subject.id.key();
        let (opinion, heard) = self.mass_failure.sweep_opinion(self.cx, key)?;
        let record = &self.membership.members.of(key)?.record;
        let applies =
            record.identity.incarnation == subject.incarnation && record.status == Status::Running;
        applies.then_some(Observation {
            opinion,
            heard,
            outlived: false,
            deaf: false,
            isolated: false,
        })
    }

    /// The neighbour with this name, if it can be judged: it has been heard, or has announced a
    /// pause.
    fn observed(&self, id: &NodeId) -> Option<&Peer> {
        self.detection
            .neighbour(id.key())
            .filter(|peer| peer.is_heard() || peer.silence.is_pausing(self.cx.now.boot))
    }

    /// Whether the voters should be polled about a neighbour.
    fn is_suspect(&self, peer: &Peer) -> bool {
        let now = self.cx.now.boot;
        // A silent neighbour that relays reach is not suspected, but the voters are polled once it
        // is silent too long for a holder.
        let silence_max =
            if peer.is_heard() { self.cx.deaf_after } else { self.cx.config.silence_max };
        peer.opinion() == Opinion::Suspect
            || now >= peer.silence.since(now) + silence_max
            || peer.isolation.is_long(now, self.cx.deaf_after)
            || self.detection.is_deaf(self.cx, peer)
    }

    fn subject(&self, key: Key) -> Option<Subject> {
        let identity = self.membership.identity(key)?;
        Some(Subject { id: identity.id.clone(), incarnation: identity.incarnation })
    }

    /// The neighbour with this voter's name, if it can be judged and has the voter's storage id.
    fn voter(&self, voter: &StorageId, name: &NodeId) -> Option<&Peer> {
        self.observed(name).filter(|peer| peer.storage == *voter)
    }
}

impl Observations for LocalObservations<'_> {
    fn sight(&self, subject: &Subject) -> Option<Observation> {
        let Some(peer) = self.observed(&subject.id) else { return self.swept(subject) };
        // The silence of an earlier incarnation says nothing about this one. Its heartbeats count,
        // because a verdict on this one would end it too (D8).
        if peer.incarnation < subject.incarnation
            && (!peer.is_trusted() || mutant!(IgnoresEarlierIncarnations))
        {
            return None;
        }
        let now = self.cx.now.boot;
        Some(Observation {
            opinion: peer.judgement.for_voters(peer.silence.is_pausing(now)),
            heard: peer.silence.since(now),
            outlived: peer.incarnation > subject.incarnation,
            deaf: self.detection.is_deaf(self.cx, peer),
            isolated: peer.isolation.is_long(now, self.cx.deaf_after),
        })
    }

    fn suspects(&self) -> Vec<Subject> {
        let members = &self.membership.members;
        let mut suspects = Vec::new();
        for peer in self.detection.peers().neighbours() {
            if self.is_suspect(peer) {
                suspects.extend(self.subject(peer.key));
            }
        }
        // If a node crashed with all its observers, its new ones never hear it. That is no
        // evidence, but a reason to poll.
        for key in members.doubted((self.cx.config.rings / 2).max(2)) {
            if key != self.cx.key && self.detection.neighbour(key).is_none() {
                suspects.extend(self.subject(key));
            }
        }
        for key in self.mass_failure.silent_members() {
            suspects.extend(self.subject(key));
        }
        if self.judges_unreachable {
            for mark in members.unreachable().oldest_first().take(UNREACHABLE_SUSPECTS_MAX) {
                suspects.extend(self.subject(mark.key));
            }
        }
        suspects.extend_from_slice(self.membership.superseded());
        suspects.extend(self.verdict_requests.suspects(self.cx, self.membership));
        suspects
    }

    fn trusts(&self, voter: &StorageId, name: &NodeId) -> bool {
        self.voter(voter, name).is_some_and(Peer::is_trusted)
    }

    fn heard_since(&self, voter: &StorageId, name: &NodeId) -> Option<Duration> {
        let peer = self.voter(voter, name)?;
        let is_heard = (peer.is_trusted() || peer.judgement.is_recovering())
            && !peer.silence.is_long(self.cx.now.boot);
        if is_heard { peer.judgement.returned_at() } else { None }
    }

    fn round_trip(&self, voter: &StorageId, name: &NodeId) -> Option<Duration> {
        self.voter(voter, name).filter(|peer| peer.is_trusted())?.acks.rtt()
    }

    fn identity(&self, name: &NodeId) -> Option<Identity> {
        if *name == self.cx.identity.id {
            return Some(self.cx.identity.clone());
        }
        let peer = self.detection.peers().get(name.key())?;
        let identity = self.membership.identity(peer.key)?;
        if peer.is_heard() && identity.instance_id() == peer.instance {
            Some(identity.clone())
        } else {
            None
        }
    }

    fn absent_since(&self, subject: &Subject) -> Option<Duration> {
        let key = subject.id.key();
        if self.membership.members.of(key)?.record.identity.incarnation != subject.incarnation {
            return None;
        }
        self.mass_failure.silent_since(key)
    }

    fn is_overloaded(&self) -> bool {
        self.cx.budget.is_overloaded()
    }

    fn is_restored_unheard(&self, subject: &Subject) -> bool {
        if !self.restorations.is_recent(self.cx, subject) {
            return false;
        }
        let key = subject.id.key();
        match self.detection.neighbour(key) {
            Some(peer) => {
                peer.incarnation == subject.incarnation && !peer.is_heard() && !peer.is_suspected()
            }
            None => self.membership.is_unreachable(key),
        }
    }

    fn probes_before_polls(&self) -> bool {
        true
    }

    fn may_poll(&self) -> bool {
        self.cx.budget.allows(Work::Polls)
    }

    fn observers(&self, subject: &Subject) -> Vec<Key> {
        let key = subject.id.key();
        // In a full mesh the voters observe every member themselves, and an unreachable member has
        // no observers.
        if self.membership.is_full_mesh() || self.membership.is_unreachable(key) {
            return Vec::new();
        }
        let mut observers = self.membership.observers_of(key);
        // An unreachable observer cannot reply.
        observers.retain(|&observer| {
            observer != self.cx.key
                && observer != key
                && !self.detection.doubts(observer)
                && self.mass_failure.silent_since(observer).is_none()
        });
        observers
    }
}
