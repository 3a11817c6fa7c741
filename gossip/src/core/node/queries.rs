//! Queries about the node, its members and the voters.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use super::member::{Candidate, Link, Member};
use crate::config::Config;
use crate::core::clocks::MemberClock;
use crate::core::consensus::quorum::{Quorum, QuorumStatus};
use crate::core::events::counters::Counters;
use crate::core::events::event::Verdict;
use crate::core::events::voter_health::VoterHealth;
use crate::core::failure_detection::health::Assessment;
use crate::core::failure_detection::heartbeats::DetectorReading;
use crate::core::lifecycle::End;
use crate::core::membership::slot::Slot;
use crate::core::types::exclusion::Exclusion;
use crate::core::types::health::Health;
use crate::core::types::identity::{Identity, Key, NodeId};
use crate::core::types::opinion::{Opinion, Suspicion};
use crate::core::types::record::Record;
use crate::core::types::time::Now;
use crate::core::voting::status::cluster_version::ClusterVersion;

impl Node {
    /// The identity of this node.
    pub fn identity(&self) -> &Identity {
        &self.cx.identity
    }

    /// The settings of this node.
    pub fn config(&self) -> &Config {
        &self.cx.config
    }

    /// This node's own record.
    pub fn record(&self) -> &Arc<Record> {
        self.membership.own()
    }

    /// All members, this node included, in an order that is the same on all nodes.
    pub fn members(&self) -> impl Iterator<Item = Member> {
        self.describe(self.membership.members.iter_listed())
    }

    /// The member with this name, if this node knows it.
    pub fn member(&self, id: &NodeId) -> Option<Member> {
        let key = id.key();
        // Another name may have the same hash.
        let slot = self.membership.members.listed(key).filter(|it| it.record.identity.id == *id)?;
        self.describe([(key, slot)].into_iter()).next()
    }

    /// The health of each of the [`members`](Self::members), which says why one takes no work.
    pub fn member_health(&self) -> BTreeMap<NodeId, Health> {
        let (reader, exclusions) = (self.evidence_reader(), OnceCell::new());
        let mut all = BTreeMap::new();
        for (key, slot) in self.membership.members.iter_listed() {
            let health = match self.health.assess(&reader, key, slot).health {
                Health::Healthy if self.is_kept_out_as_partial(slot, &exclusions) => {
                    mark!(probes_outweigh_partial_announcement);
                    Health::PartiallyConnected
                }
                health => health,
            };
            all.insert(slot.record.identity.id.clone(), health);
        }
        all
    }

    /// All members, each with the health rule's decision on whether to route to it.
    pub(in crate::core) fn pool_candidates(&self) -> impl Iterator<Item = Candidate> {
        self.assessed_candidates().map(|(candidate, ..)| candidate)
    }

    pub(super) fn assessed_candidates(
        &self,
    ) -> impl Iterator<Item = (Candidate, Key, &Slot, Assessment)> {
        let reader = self.evidence_reader();
        self.membership.members.iter_listed().map(move |(key, slot)| {
            let found = self.health.assess(&reader, key, slot);
            let Assessment { is_routable, is_gone, .. } = found;
            let awaits_reply = self.health.awaits_reply(&reader, key, found);
            let record = slot.record.clone();
            (Candidate { record, is_routable, is_gone, awaits_reply }, key, slot, found)
        })
    }

    fn describe<'a>(
        &'a self,
        slots: impl Iterator<Item = (Key, &'a Slot)>,
    ) -> impl Iterator<Item = Member> {
        let (reader, exclusions) = (self.evidence_reader(), OnceCell::new());
        slots.map(move |(key, slot)| {
            let mut member = self.member_of(key, slot, self.health.assess(&reader, key, slot));
            if self.is_kept_out_as_partial(slot, &exclusions) {
                member.opinion = Some(Opinion::Suspect);
            }
            member
        })
    }

    /// Whether pools follow a member's announcement that it is partially connected. They do even if
    /// this node's probes have outweighed it. `exclusions` is filled when it is first needed.
    fn is_kept_out_as_partial(
        &self,
        slot: &Slot,
        exclusions: &OnceCell<BTreeMap<NodeId, Exclusion>>,
    ) -> bool {
        slot.record.metadata.is_partially_connected()
            && exclusions.get_or_init(|| self.exclusions()).contains_key(&slot.record.identity.id)
    }

    pub(super) fn member_of(&self, key: Key, slot: &Slot, assessment: Assessment) -> Member {
        let peer = self.detection.neighbour(key).filter(|peer| peer.is_heard());
        Member {
            record: slot.record.clone(),
            opinion: assessment.opinion,
            accusers: assessment.accusers,
            verdict: self.verdict(&slot.record.identity.id),
            link: peer.map(|peer| Link { rtt: peer.acks.rtt(), ack_lag: peer.acks.lag() }),
        }
    }

    /// The total of this incarnation's pauses that lasted for at least an interval.
    pub(in crate::core) fn long_pauses(&self) -> Duration {
        self.detection.local_health.long_pauses()
    }

    /// The members whose processes are known to have ended.
    pub(in crate::core) fn ended_members(&self) -> BTreeSet<Key> {
        self.known_cluster().ended()
    }

    /// Every observer's opinion of a node, sorted by observer. Empty if it is not a member. The
    /// cost grows with the cluster.
    pub fn suspicion(&self, id: &NodeId, now: Duration) -> Vec<Suspicion> {
        let target = id.key();
        let members = &self.membership.members;
        let mut observers = match members.of(target) {
            Some(_) => self.observers_of(target),
            // No node observes an unreachable member, but this one has an opinion of it.
            None if members.listed(target).is_some() => vec![self.cx.key],
            None => return Vec::new(),
        };
        observers.extend(members.doubts_about(target).map(|(observer, _)| observer));
        observers.sort_unstable();
        observers.dedup();
        let mut suspicions: Vec<Suspicion> = observers
            .into_iter()
            .filter_map(|observer| self.opinion_of(observer, target, now))
            .collect();
        suspicions.sort_by(|a, b| a.observer.cmp(&b.observer));
        suspicions
    }

    /// The state of this node's detector for a neighbour. `None` if this node does not observe it,
    /// or has never heard it.
    pub fn detector(&self, id: &NodeId, now: Duration) -> Option<DetectorReading> {
        self.detection.reading(&self.cx, id.key(), now)
    }

    /// The [`detector`](Self::detector) of each neighbour that this node has heard. The cost grows
    /// with the neighbours, not with the cluster.
    pub fn detectors(&self, now: Duration) -> BTreeMap<NodeId, DetectorReading> {
        let mut readings = BTreeMap::new();
        for peer in self.detection.peers().neighbours() {
            if let Some(slot) = self.membership.members.listed(peer.key)
                && let Some(reading) = self.detection.reading(&self.cx, peer.key, now)
            {
                readings.insert(slot.record.identity.id.clone(), reading);
            }
        }
        readings
    }

    /// An observer's opinion of each node that it observes, with that node's name. Empty if the
    /// observer is not a member.
    pub fn opinions(&self, observer: &NodeId, now: Duration) -> Vec<(NodeId, Suspicion)> {
        let observer = observer.key();
        let members = &self.membership.members;
        let Some(slot) = members.of(observer) else { return Vec::new() };
        // Neighbours observe each other.
        let mut targets = self.observers_of(observer);
        if let Some(opinions) = &slot.opinions {
            for doubt in opinions.doubts.iter() {
                // A doubt about an earlier incarnation does not count.
                if members.doubt(observer, doubt.target).is_some() {
                    targets.push(doubt.target);
                }
            }
        }
        targets.sort_unstable();
        targets.dedup();
        let mut opinions = Vec::new();
        for target in targets {
            if let Some(slot) = members.listed(target)
                && let Some(opinion) = self.opinion_of(observer, target, now)
            {
                opinions.push((slot.record.identity.id.clone(), opinion));
            }
        }
        opinions
    }

    /// The nodes that observe a member. Voters observe each other, however large the cluster is. A
    /// key may appear twice.
    fn observers_of(&self, member: Key) -> Vec<Key> {
        let mut observers = self.membership.observers_of(member);
        let mut voters = self.known_cluster().voter_keys();
        voters.retain(|key| self.membership.members.of(*key).is_some());
        if voters.contains(&member) {
            observers.extend(voters.into_iter().filter(|key| *key != member));
        }
        observers
    }

    fn opinion_of(&self, observer: Key, target: Key, now: Duration) -> Option<Suspicion> {
        let slot = self.membership.members.of(observer)?;
        let (opinion, phi) = if observer == self.cx.key {
            match self.detection.neighbour(target) {
                Some(peer) if let Some((_, stated)) = peer.judgement.reason() => {
                    (Opinion::Suspect, peer.silence.detector.phi(now).max(stated))
                }
                Some(peer) => (peer.opinion(), peer.silence.detector.phi(now)),
                // An unreachable member has no detector.
                None if self.membership.is_unreachable(target) => {
                    (Opinion::Suspect, self.cx.config.threshold)
                }
                None => return None,
            }
        } else {
            // An observer publishes only its doubts.
            match self.membership.members.doubt(observer, target) {
                Some(doubt) => (doubt.opinion, doubt.level.phi()),
                None if self.membership.withdrawals.contains(observer, target) => return None,
                None => (Opinion::Trust, 0.0),
            }
        };
        Some(Suspicion { observer: slot.record.identity.id.clone(), opinion, phi })
    }

    /// A number that changes whenever the records or opinions known here change.
    pub fn revision(&self) -> u64 {
        self.cx.revision()
    }

    /// This node's counters.
    pub fn counters(&self) -> Counters {
        let mut counters = self.cx.counters;
        counters.sends_dropped += self.cx.outbox.dropped;
        counters.news_dropped += self.membership.updates_dropped();
        counters
    }

    /// Makes a new node continue the counters of this process's previous incarnation.
    /// [`rejoin`](Self::rejoin) includes this.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn inherit_counters(&mut self, earlier: Counters) {
        self.cx.counters = earlier;
    }

    /// The verdict on a member, or on a former member.
    pub fn verdict(&self, id: &NodeId) -> Verdict {
        self.voting.verdict(&self.membership, id)
    }

    /// Whether this node has caught up with another node's member list, or has no seeds and so is
    /// the first.
    pub fn is_ready(&self) -> bool {
        self.seeds.is_ready()
    }

    /// Whether the node has left or has been superseded. It then sends nothing more.
    pub fn is_stopped(&self) -> bool {
        self.end().is_some()
    }

    /// How this node has stopped. `None` while it is running or still leaving.
    pub fn end(&self) -> Option<End> {
        self.lifecycle.end()
    }

    /// The wall clocks of all neighbours that this node knows.
    pub fn member_clocks(&self, now: Now) -> Vec<MemberClock> {
        self.clocks.neighbours(&self.cx, (&self.membership, &self.detection), self.view(), now)
    }

    /// Whether this host's wall clock is known to be wrong: true from
    /// [`Event::ClockOff`](crate::Event::ClockOff) until
    /// [`Event::ClockGood`](crate::Event::ClockGood), and never while the voters' clocks disagree.
    pub fn is_clock_off(&self) -> bool {
        self.clocks.is_off()
    }

    /// Whether other nodes hear this one: it is in quorum or, if it needs no vouchers, its
    /// neighbours have acknowledged its heartbeats for some time.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn is_well(&self) -> bool {
        match self.voting.quorum_status() {
            QuorumStatus::InQuorum => true,
            // In a full mesh the voters observe and vouch for every node, so only they count.
            QuorumStatus::Unvoted if self.view().is_some() && !self.membership.is_full_mesh() => {
                self.detection.has_working_links()
            }
            _ => false,
        }
    }

    /// Whether this node's storage was rolled back: other nodes have seen a later state of it. If
    /// so, however this incarnation ends, no later process may use the storage under its old
    /// storage id.
    pub fn is_rolled_back(&self) -> bool {
        self.lifecycle.is_rolled_back()
    }

    /// Whether this node is leaving, has left or has stopped. It then rejects commands.
    pub fn is_leaving(&self) -> bool {
        self.lifecycle.check_running().is_err()
    }

    /// The health of the voters as this node sees it. `None` before bootstrap.
    pub fn voter_health(&self) -> Option<VoterHealth> {
        self.voting.voter_health(&self.cx, &self.membership, &self.detection)
    }

    /// The cluster version and the nodes that prevent raising it. `None` before bootstrap. Takes
    /// time linear in the number of members.
    pub fn cluster_version(&self) -> Option<ClusterVersion> {
        Some(ClusterVersion::of(self.view()?, &self.membership))
    }

    /// Read access to this node's quorum state.
    #[cfg_attr(feature = "internals", visibility::make(pub))]
    pub(in crate::core) fn quorum(&self) -> &Quorum {
        self.voting.quorum()
    }
}
