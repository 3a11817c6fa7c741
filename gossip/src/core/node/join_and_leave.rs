//! Joining and leaving: join requests, welcomes, refusals and leave messages.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use crate::core::detection::name_conflict_probe::Liveness;
use crate::core::events::event::{Event, Refusal};
use crate::core::membership::join_messages::{caller, cluster_id_item};
use crate::core::membership::members::Merged;
use crate::core::quorum::Recipient;
use crate::core::types::identity::{Identity, InstanceId};
use crate::core::types::record::{Record, Status};
use crate::core::view::{ClusterId, Epoch};
use crate::wire::{self, Caller, DATAGRAM_MAX, Frame, Head, History, Item, Minor, Reject, Tag};

/// A datagram of another cluster is answered only if it is longer than this, and so longer than the 25-byte answer.
const ANSWERED_MIN: usize = 40;

impl Node {
    pub(super) fn on_hello(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        reply: bool,
        items: &[Item],
        len: usize,
    ) {
        let Some(record) = self.sender_record(frame, items) else { return };
        let (sender, cluster) = ((frame.from, frame.reads), cluster_id_item(items));
        // A sender that can state its cluster id must do so to this incarnation. Otherwise the request may be a dead node's replay.
        let unknown = frame.reads >= Minor::MORE && (cluster.is_none() || frame.to != self.cx.instance.tag());
        if !unknown && !self.is_for_this_node(from, record, items) {
            return;
        }
        let liveness = self.name_liveness(from, record);
        if liveness == Liveness::Unknown {
            // The sender retries, and learns from this reply that its seed is running.
            self.cx.send(from, frame.from.tag(), &Head::Who, &[]);
            return;
        }
        let mut refusal = self.refusal_for(record, liveness, !unknown);
        if refusal.is_none() && !unknown {
            if self.is_foreign(from, frame, record, cluster) {
                return;
            }
            refusal = self.admit(record);
        }
        if let Some(refusal) = refusal {
            self.cx.send(from, frame.from.tag(), &Head::Refused(refusal), &[]);
            // An older release sends its request once. Newer ones reply to the first refusal.
            let asks = if frame.reads >= Minor::MORE { !unknown } else { reply };
            if asks && refusal == Refusal::NameConflict {
                self.membership.send_successor(&mut self.cx, from, frame.from, &record.identity);
            }
            return;
        }
        if self.is_stopped() {
            return;
        }
        if !unknown {
            self.update_lost_addr(from, frame.from);
            self.add_guest(record);
            if self.seeds.has(from) {
                self.membership.seeds_awaited_until = Duration::ZERO;
            }
        }
        let known = self.membership.members.by_instance(frame.from).is_some();
        if (reply || unknown) && (known || self.detection.schedule.may_welcome()) {
            self.membership.welcome(&mut self.cx, from, sender, len, unknown);
        }
    }

    /// Whether a join request is for this node, and not for an earlier owner of its address in another cluster of the same name.
    fn is_for_this_node(&self, from: SocketAddr, sender: &Record, items: &[Item]) -> bool {
        if self.seeds.has(from) || !self.is_stranger(sender.identity.instance_id()) {
            return true;
        }
        let has_cluster_id = cluster_id_item(items).is_some_and(|item| item.genesis.is_some());
        let Caller { joined, addressee } =
            caller(items).unwrap_or(Caller { joined: has_cluster_id, addressee: None });
        addressee.is_none_or(|key| key == self.cx.key) && !(joined && self.membership.awaits_seeds(&self.cx))
    }

    /// Whether another process runs under the name in `claim`. Trust is no proof: a process can restart before its observers miss it.
    fn name_liveness(&mut self, from: SocketAddr, claim: &Record) -> Liveness {
        let Some(known) = self.membership.conflicting_record(claim) else { return Liveness::Ended };
        let (key, instance) = (known.identity.id.key(), known.identity.instance_id());
        let peer = self.detection.neighbour(key).filter(|peer| peer.is_heard());
        let addr = peer.map_or(known.addr, |peer| peer.addr);
        let trusted = match () {
            () if key == self.cx.key => return Liveness::Alive,
            // A running process keeps its address bound, so a sender at that address has replaced it.
            () if known.addr == from || self.membership.members.of(key).is_none() => Some(false),
            () if self.membership.is_full_mesh() => Some(self.knowledge().is_trusted(key)),
            () => peer.map(|_| !self.detection.doubts(key)),
        };
        if trusted == Some(false) {
            return Liveness::Ended;
        }
        match self.name_probes.on_claim(&mut self.cx, instance, addr) {
            // Its heartbeats kept arriving while it was probed.
            Liveness::Ended if trusted.is_some() => Liveness::Alive,
            probed => probed,
        }
    }

    /// Whether the sender has another cluster id, which both sides report. Otherwise a node that knows two clusters would merge them.
    fn is_foreign(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        sender: &Record,
        cluster: Option<History>,
    ) -> bool {
        let Some(theirs) = cluster.and_then(|item| item.genesis) else { return false };
        let genesis = if self.cx.config.abandoned == Some(theirs) {
            self.membership.cluster_id.unwrap_or(ClusterId(0))
        } else {
            *self.membership.cluster_id.get_or_insert(theirs)
        };
        if genesis != theirs {
            self.cx.send(from, frame.from.tag(), &Head::Refused(Refusal::OtherCluster { genesis }), &[]);
            self.report_foreign(from, frame.from, theirs);
            self.warn_foreign_voter(Recipient::Sender(from, frame.from.tag()), &sender.identity.id);
        } else {
            self.quorum.note_cluster_epoch(Some(Epoch::GENESIS));
        }
        genesis != theirs
    }

    /// Reports a node of another cluster, once per incarnation.
    fn report_foreign(&mut self, by: SocketAddr, instance: InstanceId, genesis: ClusterId) {
        if self.lifecycle.foreign_nodes.is_new(instance) {
            self.cx.events.push(Event::Refused { by, reason: Refusal::OtherCluster { genesis } });
        }
    }

    /// Answers a datagram with another cluster name with the shortest message, rate-limited. Neither side can decode the other, but a
    /// joining node learns why its seed says nothing else. The answer itself is never answered.
    pub(super) fn on_foreign(&mut self, from: SocketAddr, bytes: &[u8], reason: Reject) {
        let foreign_seeds = match reason {
            Reject::Cluster => Event::SeedOfOtherCluster { addr: from },
            #[cfg(feature = "seal")]
            Reject::Flags if let Some(entry) = crate::crypto::Sealer::entry_of(bytes) => {
                Event::KeyUnknown { from, entry }
            }
            _ => return,
        };
        if self.seeds.has(from) && self.lifecycle.foreign_seeds.is_new(from) {
            self.cx.events.push(foreign_seeds);
        }
        let answered = reason == Reject::Cluster && bytes.len() > ANSWERED_MIN;
        if answered && self.detection.schedule.may_request_identity(wire::frame::sender(bytes)) {
            self.cx.send(from, Tag::default(), &Head::Who, &[]);
        }
    }

    /// The reason to refuse a join request, as far as it is known without merging the record. Only a `fresh` request is remembered or
    /// reported: the refused node repeats any other to this incarnation.
    fn refusal_for(&mut self, record: &Record, liveness: Liveness, fresh: bool) -> Option<Refusal> {
        let view = self.quorum.view().map(|view| &**view);
        if let Some(highest) = self.membership.rolled_back_from(view, &record.identity, fresh) {
            return Some(Refusal::Rewound { highest });
        }
        if let Some(known) = self.membership.conflicting_record(record) {
            let Identity { incarnation, boot, .. } = &known.identity;
            if liveness == Liveness::Alive {
                if fresh {
                    self.lifecycle.report_conflict(&mut self.cx, &record.identity, *boot);
                }
                return Some(Refusal::NameConflict);
            }
            if record.identity.incarnation <= *incarnation {
                return Some(Refusal::Incarnation { highest: *incarnation });
            }
        }
        if let Some(highest) = self.membership.below_floor(view, record) {
            return Some(Refusal::BelowFloor { highest });
        }
        let gone =
            self.membership.gone_up_to(view, record).filter(|_| record.identity.id != self.cx.identity.id);
        gone.map(|highest| Refusal::Incarnation { highest })
    }

    /// Merges the record of a joining node, or returns the reason to refuse it.
    fn admit(&mut self, record: &Arc<Record>) -> Option<Refusal> {
        self.membership.members.lift_tombstone(record.identity.id.key());
        match self.learn_record(record, true) {
            Merged::Ended { highest } => Some(Refusal::Incarnation { highest }),
            Merged::Conflict { .. } | Merged::Collision => Some(Refusal::NameConflict),
            Merged::Full => Some(Refusal::Full),
            _ => None,
        }
    }

    /// The sender's own record, which must be the first item of a join request or welcome.
    fn sender_record<'a>(&mut self, frame: &Frame, items: &'a [Item]) -> Option<&'a Arc<Record>> {
        let record = match items.first() {
            Some(Item::Record(record)) => Some(record),
            _ => None,
        };
        let own = record.filter(|r| r.identity.instance_id() == frame.from && r.status != Status::Left);
        if own.is_none() {
            self.cx.counters.senseless += 1;
        }
        own
    }

    /// Adds a node as a guest, so that its heartbeats are answered. Ignores an ended incarnation, whose welcome may arrive late.
    pub(super) fn add_guest(&mut self, record: &Record) {
        let key = record.identity.id.key();
        let is_current =
            self.membership.members.listed(key).is_some_and(|slot| slot.record.identity == record.identity);
        if is_current && self.detection.peers().get(key).is_none() {
            self.detection.add_peer(&self.cx, record, false);
        }
    }

    pub(super) fn on_welcome(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        observed: SocketAddr,
        items: &[Item],
    ) {
        let Some(record) = self.sender_record(frame, items) else { return };
        let (key, cluster) = (record.identity.id.key(), cluster_id_item(items));
        let is_stranger = self.is_stranger(frame.from);
        let expected = self.seeds.expected_at(from);
        if (is_stranger && expected.is_some_and(|expected| expected != key))
            || self.is_foreign(from, frame, record, cluster)
        {
            return;
        }
        self.handle_observed_addr(from, frame, observed);
        self.update_lost_addr(from, frame.from);
        if let Some(History { genesis, unknown: true }) = cluster {
            self.membership.answer(&mut self.cx, from, (frame.from, frame.reads));
            let undecided = caller(items).is_some_and(|caller| !caller.joined) && is_stranger;
            if (genesis.is_none() && self.membership.cluster_id.is_some())
                || (undecided && !self.membership.awaits_seeds(&self.cx))
            {
                // The sender may join another cluster meanwhile. If it joins this one, its heartbeats cause an identity request.
                return;
            }
        }
        self.seeds.answered = true;
        self.membership.seeds_awaited_until = Duration::ZERO;
        self.membership.members.lift_tombstone(key);
        self.on_items(from, items, false);
        if !self.is_stopped() {
            self.add_guest(record);
        }
    }

    /// Adopts a changed observed address, and tells the sender at once, because no other node may know it yet.
    fn handle_observed_addr(&mut self, from: SocketAddr, frame: &Frame, observed: SocketAddr) {
        let (own, trusted) = (self.record().addr, self.detection.trusted().count());
        let time = (self.cx.now.boot, self.cx.config.interval);
        if let Some(addr) = self.own_address.on_observed((frame.from, observed), own, trusted, time) {
            self.membership.rewrite(&mut self.cx, |record| record.addr = addr);
            self.membership.answer(&mut self.cx, from, (frame.from, frame.reads));
        }
    }

    /// Moves an untrusted peer to its join request's address. That may be a replay, so only heartbeats (ordered) move a trusted peer.
    fn update_lost_addr(&mut self, from: SocketAddr, instance: InstanceId) {
        if let Some(key) = self.membership.members.by_instance(instance) {
            self.mark_reachable(key, from);
        }
        let Some(at) = self.detection.peers().position(instance) else { return };
        let peer = &self.detection.peers()[at];
        let (lost, key) = (peer.is_heard() && !peer.is_trusted(), peer.key);
        if lost
            && self.detection.move_peer(at, from)
            && let Some(record) = self.membership.members.record(key)
        {
            self.cx.events.push(Event::AddrChanged { id: record.identity.id.clone(), addr: from });
        }
    }

    /// Tells a peer its observed address if its record differs.
    pub(super) fn send_observed_addr(&mut self, at: usize) {
        let peer = &self.detection.peers()[at];
        let (addr, reader, key) = (peer.addr, (peer.instance, peer.reads), peer.key);
        let known = self.membership.members.of(key).map(|slot| slot.record.addr.ip());
        let differs = known.is_some_and(|ip| ip != addr.ip());
        let is_due = self.detection.notes_mut(at).surveys.note_addr(differs);
        if is_due {
            self.membership.send_observed_addr(&mut self.cx, addr, reader);
        }
    }

    pub(super) fn on_refused(&mut self, by: SocketAddr, frame: &Frame, reason: Refusal) {
        if frame.to != self.cx.instance.tag() {
            return;
        }
        self.seeds.refused = true;
        if let Refusal::BelowFloor { highest } = reason
            && self.quorum.ignores_floor_refusal(highest)
        {
            self.cx.counters.senseless += 1;
            if self.quorum.outlives_floor(highest) {
                // The refuser does not know this node and may refuse all that do. Without this reply, the partition might never heal.
                let reader = (frame.from, frame.reads);
                self.membership.welcome(&mut self.cx, by, reader, DATAGRAM_MAX, false);
            }
            return;
        }
        if let Refusal::OtherCluster { genesis } = reason {
            return self.report_foreign(by, frame.from, genesis);
        }
        if reason == Refusal::NameConflict
            && self.seeds.expected_at(by).is_some()
            && self.is_stranger(frame.from)
        {
            // A lost member's address may have gone to another cluster, in which this node's name is used too.
            return;
        }
        let once = reason == Refusal::NameConflict && frame.reads >= Minor::MORE;
        if once && self.lifecycle.refusers.is_new(frame.from) {
            // The request may have been a replay. Repeat it to the refuser's incarnation, which then reports the conflict.
            self.membership.answer(&mut self.cx, by, (frame.from, frame.reads));
        }
        self.handle_refusal(by, reason);
    }

    /// Whether no member has this instance id. A known name is not enough, because installations of one manifest share their names.
    fn is_stranger(&self, instance: InstanceId) -> bool {
        self.membership.members.by_instance(instance).is_none()
    }

    /// Acts on a refusal. No node talks to an evicted one, so the view with this node's eviction may never arrive.
    pub(super) fn handle_refusal(&mut self, by: SocketAddr, reason: Refusal) {
        self.step_down(reason);
        self.drain_quorum();
        if self.is_leaving() && reason.highest() >= Some(self.cx.identity.incarnation) {
            // The leave is recorded, and the refusing nodes have removed this node.
            if self.lifecycle.is_departing() {
                self.start_leave();
            }
            return;
        }
        self.note_refusal(reason);
        self.cx.events.push(Event::Refused { by, reason });
    }

    /// Answers a node that received a heartbeat from this one and does not know it.
    pub(super) fn on_who(&mut self, from: SocketAddr, frame: &Frame) {
        if frame.to != self.cx.instance.tag() {
            return;
        }
        self.seeds.refused |= self.seeds.has(from);
        let at_addr = || self.detection.peers().iter().filter(|peer| peer.addr == from);
        if let Some(peer) = at_addr().find(|peer| peer.instance == frame.from).or_else(|| at_addr().next()) {
            let addressee = Some(peer.key).filter(|_| !self.seeds.has(from));
            self.membership.answer_for(&mut self.cx, from, (frame.from, frame.reads), addressee);
        }
    }

    pub(super) fn on_leave(&mut self, from: SocketAddr, frame: &Frame, items: &[Item]) {
        let record = match items {
            [Item::Record(record)] if record.status == Status::Left => Some(record),
            _ => None,
        };
        let Some(record) = record.filter(|record| record.identity.instance_id() == frame.from) else {
            self.cx.counters.senseless += 1;
            return;
        };
        self.learn_record(record, true);
        let version = record.version;
        self.cx.send(from, frame.from.tag(), &Head::LeaveAck { version }, &[]);
    }
}
