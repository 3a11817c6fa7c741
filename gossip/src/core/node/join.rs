//! How nodes meet and part: calls, welcomes, refusals and farewells.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use crate::core::detection::Liveness;
use crate::core::events::event::{Event, Refusal};
use crate::core::membership::join::{caller, history};
use crate::core::membership::members::Merged;
use crate::core::quorum::Recipient;
use crate::core::types::identity::{Identity, InstanceId};
use crate::core::types::opinion::Opinion;
use crate::core::types::record::{Record, Status};
use crate::core::view::{Epoch, GenesisId};
use crate::wire::{self, Caller, DATAGRAM_MAX, Frame, Head, History, Item, Minor, Reject, Tag};

/// A foreign datagram is answered only if it is longer than this, and so longer than the answer, which has 25 bytes.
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
        let Some(record) = self.introduced(frame, items) else { return };
        let (sender, follows) = ((frame.from, frame.reads), history(items));
        // Whoever can say which history it follows is not believed before it has, to this very life. Until then, this may be an old
        // copy of a call, and its sender long dead.
        let unknown = frame.reads >= Minor::MORE && (follows.is_none() || frame.to != self.cx.instance.tag());
        if !unknown && !self.is_for_this_node(from, record, items) {
            return;
        }
        let namesake = self.namesake_liveness(from, record);
        if namesake == Liveness::Unknown {
            // The sender tries again, and learns from this that its seed is not silent.
            self.cx.send(from, frame.from.tag(), &Head::Who, &[]);
            return;
        }
        let mut refusal = self.objection(record, namesake, !unknown);
        if refusal.is_none() && !unknown {
            if self.is_foreign(from, frame, record, follows) {
                return;
            }
            refusal = self.take_in(record);
        }
        if let Some(refusal) = refusal {
            self.cx.send(from, frame.from.tag(), &Head::Refused(refusal), &[]);
            // An old node says it once. Others answer the first refusal.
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
            self.follow_lost(from, frame.from);
            self.take_guest(record);
            if self.seeds.has(from) {
                self.membership.seeds_awaited_until = Duration::ZERO;
            }
        }
        let known = self.membership.members.by_instance(frame.from).is_some();
        if (reply || unknown) && (known || self.detection.schedule.may_welcome()) {
            self.membership.welcome(&mut self.cx, from, sender, len, unknown);
        }
    }

    /// Whether an introduction is meant for this node, and not for an earlier owner of its address, which may have been a member of another
    /// cluster with the same name.
    fn is_for_this_node(&self, from: SocketAddr, sender: &Record, items: &[Item]) -> bool {
        if self.seeds.has(from) || self.membership.members.listed(sender.identity.id.key()).is_some() {
            return true;
        }
        let has_history = history(items).is_some_and(|history| history.genesis.is_some());
        let Caller { joined, addressee } =
            caller(items).unwrap_or(Caller { joined: has_history, addressee: None });
        addressee.is_none_or(|key| key == self.cx.key) && !(joined && self.membership.awaits_seeds(&self.cx))
    }

    /// Whether another process runs under the name that `claim` bears. Trust alone does not show that: a process that is killed and
    /// restarted at once is back before its observers miss it.
    fn namesake_liveness(&mut self, from: SocketAddr, claim: &Record) -> Liveness {
        let Some(known) = self.membership.namesake(claim) else { return Liveness::Ended };
        let (key, instance) = (known.identity.id.key(), known.identity.instance_id());
        let peer = self.detection.neighbour(key).filter(|peer| peer.heard.is_some());
        let addr = peer.map_or(known.addr, |peer| peer.addr);
        let trusted = match () {
            () if key == self.cx.key => return Liveness::Alive,
            // A running process keeps its address bound, so a sender at that address has come after it.
            () if known.addr == from || self.membership.members.of(key).is_none() => Some(false),
            () if self.membership.is_full_mesh() => Some(self.is_trusted(key)),
            () => peer.map(|_| !self.detection.doubts(key)),
        };
        if trusted == Some(false) {
            return Liveness::Ended;
        }
        match self.detection.probe_namesake(&mut self.cx, instance, addr) {
            // Its heartbeats have gone on arriving for as long as it was probed.
            Liveness::Ended if trusted.is_some() => Liveness::Alive,
            probed => probed,
        }
    }

    /// Whether the sender follows another history, so that it belongs to another cluster, whatever that is called. Both
    /// sides report that. Without it, one node that knows both clusters would merge them for good.
    fn is_foreign(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        sender: &Record,
        follows: Option<History>,
    ) -> bool {
        let Some(theirs) = follows.and_then(|history| history.genesis) else { return false };
        let genesis = if self.cx.config.abandoned == Some(theirs) {
            self.membership.history.unwrap_or(GenesisId(0))
        } else {
            *self.membership.history.get_or_insert(theirs)
        };
        if genesis != theirs {
            self.cx.send(from, frame.from.tag(), &Head::Refused(Refusal::OtherCluster { genesis }), &[]);
            self.report_foreign(from, frame.from, theirs);
            self.warn_foreign_voter(Recipient::Sender(from, frame.from.tag()), &sender.identity.id);
        } else {
            self.quorum.hear_of_history(Some(Epoch::GENESIS));
        }
        genesis != theirs
    }

    /// Reports a node of another cluster, once in its life.
    fn report_foreign(&mut self, by: SocketAddr, instance: InstanceId, genesis: GenesisId) {
        if self.lifecycle.foreign_nodes.is_new(instance) {
            self.cx.events.push(Event::Refused { by, reason: Refusal::OtherCluster { genesis } });
        }
    }

    /// Answers a datagram of a cluster with another name, within limits, by the shortest one that there is. Neither side can read
    /// the other, but a node that has called a seed learns why it hears nothing else. That answer itself is never answered.
    pub(super) fn on_foreign(&mut self, from: SocketAddr, bytes: &[u8], reason: Reject) {
        let foreign_seeds = match reason {
            Reject::Cluster => Event::SeedOfOtherCluster { addr: from },
            #[cfg(feature = "seal")]
            Reject::Flags if let Some(entry) = crate::seal::Sealer::entry_of(bytes) => {
                Event::KeyUnknown { from, entry }
            }
            _ => return,
        };
        if self.seeds.has(from) && self.lifecycle.foreign_seeds.is_new(from) {
            self.cx.events.push(foreign_seeds);
        }
        let answered = reason == Reject::Cluster && bytes.len() > ANSWERED_MIN;
        if answered && self.detection.schedule.may_ask(wire::frame::sender(bytes)) {
            self.cx.send(from, Tag::default(), &Head::Who, &[]);
        }
    }

    /// Why a node that introduces itself is not taken in, as far as that can be said without taking its record. Unless the
    /// introduction is `fresh`, nothing is remembered of it or reported: the refused node says it again, to this very life.
    fn objection(&mut self, record: &Record, namesake: Liveness, fresh: bool) -> Option<Refusal> {
        let view = self.quorum.view().map(|view| &**view);
        if let Some(highest) = self.membership.rewound(view, &record.identity, fresh) {
            return Some(Refusal::Rewound { highest });
        }
        if let Some(known) = self.membership.namesake(record) {
            let Identity { incarnation, boot, .. } = &known.identity;
            if namesake == Liveness::Alive {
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

    /// Takes in the record of a node that introduces itself, or says why not.
    fn take_in(&mut self, record: &Arc<Record>) -> Option<Refusal> {
        self.membership.members.lift_tombstone(record.identity.id.key());
        match self.learn_record(record, true) {
            Merged::Over { highest } => Some(Refusal::Incarnation { highest }),
            Merged::Conflict { .. } | Merged::Collision => Some(Refusal::NameConflict),
            Merged::Full => Some(Refusal::Full),
            _ => None,
        }
    }

    /// The sender's own record, which comes first in an introduction. None if anything else does.
    fn introduced<'a>(&mut self, frame: &Frame, items: &'a [Item]) -> Option<&'a Arc<Record>> {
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

    /// Makes a node that takes this node for a neighbour a guest: its heartbeats are answered, even if this node does
    /// not take it for a neighbour.
    ///
    /// A life that is over does not become a guest. Its welcome may have been on its way for long.
    pub(super) fn take_guest(&mut self, record: &Record) {
        let key = record.identity.id.key();
        let lives =
            self.membership.members.listed(key).is_some_and(|slot| slot.record.identity == record.identity);
        if lives && self.detection.peers.by_key(key).is_none() {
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
        let Some(record) = self.introduced(frame, items) else { return };
        let (key, follows) = (record.identity.id.key(), history(items));
        let is_stranger = self.membership.members.listed(key).is_none();
        let expected = self.seeds.expected_at(from);
        if (is_stranger && expected.is_some_and(|expected| expected != key))
            || self.is_foreign(from, frame, record, follows)
        {
            return;
        }
        self.handle_observed_addr(from, frame, observed);
        self.follow_lost(from, frame.from);
        if let Some(History { genesis, unknown: true }) = follows {
            self.membership.answer(&mut self.cx, from, (frame.from, frame.reads));
            let undecided = caller(items).is_some_and(|caller| !caller.joined) && is_stranger;
            if (genesis.is_none() && self.membership.history.is_some())
                || (undecided && !self.membership.awaits_seeds(&self.cx))
            {
                // The sender may belong to another cluster by the time that this answer arrives. If it joins this one, it will send
                // heartbeats, and be asked who it is.
                return;
            }
        }
        self.seeds.answered = true;
        self.membership.seeds_awaited_until = Duration::ZERO;
        self.membership.members.lift_tombstone(key);
        self.on_items(from, items, false);
        if !self.is_stopped() {
            self.take_guest(record);
        }
    }

    /// Takes over the address at which others see this node, if its own has changed, and tells the sender at once: nobody else may
    /// know it yet.
    fn handle_observed_addr(&mut self, from: SocketAddr, frame: &Frame, observed: SocketAddr) {
        let (own, hearing) = (self.record().addr, self.detection.trusted().count());
        let time = (self.cx.now.boot, self.cx.config.interval);
        if let Some(addr) = self.own_address.hear((frame.from, observed), own, hearing, time) {
            self.membership.rewrite(&mut self.cx, |record| record.addr = addr);
            self.membership.answer(&mut self.cx, from, (frame.from, frame.reads));
        }
    }

    /// Follows a peer that is not heard to where it has just called from. Whoever is heard is followed by heartbeats, which have
    /// an order. A call may be an old copy, but then there is nothing to lose.
    fn follow_lost(&mut self, from: SocketAddr, instance: InstanceId) {
        self.membership
            .members
            .by_instance(instance)
            .into_iter()
            .for_each(|key| self.mark_reachable(key, from));
        let Some(at) = self.detection.peers.position(instance) else { return };
        let peer = self.detection.peers.at(at);
        let (lost, key) = (peer.heard.is_some() && peer.opinion != Opinion::Trust, peer.key);
        if lost
            && self.detection.follow(at, from)
            && let Some(record) = self.membership.members.record(key)
        {
            self.cx.events.push(Event::AddrChanged { id: record.identity.id.clone(), addr: from });
        }
    }

    /// Tells a peer where this node sees it, if its record says otherwise: at first each time, then less and less often. Behind
    /// some networks the two always differ.
    pub(super) fn send_observed_addr(&mut self, at: usize) {
        let peer = self.detection.peers.at(at);
        let (addr, reader, key) = (peer.addr, (peer.instance, peer.reads), peer.key);
        let known = self.membership.members.of(key).map(|slot| slot.record.addr.ip());
        if known.is_none_or(|ip| ip == addr.ip()) {
            peer.displaced = 0;
            return;
        }
        peer.displaced = peer.displaced.saturating_add(1);
        if peer.displaced.is_power_of_two() {
            self.membership.send_observed_addr(&mut self.cx, addr, reader);
        }
    }

    pub(super) fn on_refused(&mut self, by: SocketAddr, frame: &Frame, reason: Refusal) {
        if frame.to != self.cx.instance.tag() {
            return;
        }
        self.seeds.refused = true;
        if let Refusal::BelowFloor { highest } = reason
            && self.quorum.spared_by_floor(highest)
        {
            self.cx.counters.senseless += 1;
            if self.quorum.outlives_floor(highest) {
                // The refusing member does not know this node, and perhaps every node that could introduce it is
                // refused as well. Without this answer, both sides would stay apart for ever.
                let reader = (frame.from, frame.reads);
                self.membership.welcome(&mut self.cx, by, reader, DATAGRAM_MAX, false);
            }
            return;
        }
        if let Refusal::OtherCluster { genesis } = reason {
            return self.report_foreign(by, frame.from, genesis);
        }
        let once = reason == Refusal::NameConflict && frame.reads >= Minor::MORE;
        if once && self.lifecycle.refusers.is_new(frame.from) {
            // The call may have been an old copy. What is said to that very life is not, and it reports that.
            self.membership.answer(&mut self.cx, by, (frame.from, frame.reads));
        }
        self.handle_refusal(by, reason);
    }

    /// No node talks to a dead one, so the view that records this node's end may never arrive. The objection is enough.
    pub(super) fn handle_refusal(&mut self, by: SocketAddr, reason: Refusal) {
        self.step_down(reason);
        self.drain_quorum();
        if self.is_leaving() && reason.highest() >= Some(self.cx.identity.incarnation) {
            // The departure is on record, and those who refuse this node have buried it.
            if self.lifecycle.is_departing() {
                self.start_leave();
            }
            return;
        }
        self.note_refusal(reason);
        self.cx.events.push(Event::Refused { by, reason });
    }

    /// Answers a node that got a heartbeat from this one and does not know the sender.
    pub(super) fn on_who(&mut self, from: SocketAddr, frame: &Frame) {
        if frame.to != self.cx.instance.tag() {
            return;
        }
        self.seeds.refused |= self.seeds.has(from);
        let there = || self.detection.peers.iter().filter(|peer| peer.addr == from);
        if let Some(peer) = there().find(|peer| peer.instance == frame.from).or_else(|| there().next()) {
            let addressee = Some(peer.key).filter(|_| !self.seeds.has(from));
            self.membership.answer_for(&mut self.cx, from, (frame.from, frame.reads), addressee);
        }
    }

    /// Handles another node's farewell.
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
