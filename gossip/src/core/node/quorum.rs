//! The node's side of the quorum: carries its messages, gives it observations, and does what adopted views say.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use crate::core::context::timers::Timer;
use crate::core::detection::peer::Peer;
use crate::core::events::event::{Event, Refusal};
use crate::core::lifecycle::Why;
use crate::core::membership::storage_rollback;
use crate::core::quorum::{
    Cause, Durable, Envelope, GenesisId, Gone, Message, Moment, Names, Output, Recipient, Standing, View,
    Voters,
};
use crate::core::types::identity::{Identity, InstanceId, Key, NodeId, StorageId};
use crate::core::types::time::Now;
use crate::hash;
use crate::wire::{Frame, Head, Heartbeat, Minor, Tag, Voucher};

/// The shortest time between two turns of the quorum.
const GRAIN: Duration = Duration::from_millis(1);

/// The number of intervals between two join requests to an absent voter. A sole initial voter listens for twice as long (I5).
const ABSENT_VOTER_INTERVALS: u64 = 5;

/// Turns and messages.
impl Node {
    /// Gives the quorum its turn: once an interval, when its own timer is due, and when an opinion has changed.
    pub(super) fn run_quorum(&mut self) {
        let now = self.cx.now;
        let (quorum, sight) = self.quorum_and_observations();
        quorum.handle_timeout(now, &sight);
        self.drain_quorum();
    }

    /// The state that has to be written to stable storage next, if any. Whatever depends on it is held back until
    /// [`handle_written`](Self::handle_written) has been told the outcome.
    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.quorum.poll_write()
    }

    /// Takes the outcome of the write that [`poll_write`](Self::poll_write) began. `good` is false if it failed.
    ///
    /// After a failed write this node neither votes nor vouches any more, and reports that once.
    pub fn handle_written(&mut self, now: Now, good: bool) {
        self.advance(now);
        let now = self.cx.now;
        let (quorum, sight) = self.quorum_and_observations();
        quorum.handle_written(now, &sight, good);
        self.drain_quorum();
    }

    pub(super) fn on_quorum(&mut self, from: SocketAddr, frame: &Frame, envelope: &Envelope) {
        let certain = frame.to == self.cx.instance.tag();
        // A message to a former life of this node means nothing to this one. One to no life in particular may be an old copy: the
        // register and the record of views are proof against these, requests are not.
        let request = matches!(envelope.message, Message::Request { .. });
        let meant = certain || (frame.to == Tag::default() && !request);
        let members = &self.membership.members;
        let known = members.by_instance(frame.from);
        let storage = known.and_then(|key| members.record(key)).map(|record| record.identity.storage);
        // A voter still votes when its life is over and it is no longer a member. Any other stranger has to introduce
        // itself first.
        let voter = self.quorum.view().is_some_and(|view| view.electorate.vouches(&envelope.from));
        // A node of another cluster is never a member, but may report that this node duplicates that cluster (I5).
        let foreign = certain
            && matches!(envelope.message, Message::Misfounded { .. })
            && self.quorum.view().is_some()
            && self.cx.config.abandoned != Some(envelope.genesis);
        let honest = storage.map_or(voter || foreign, |storage| storage == envelope.from);
        if !meant || !honest || self.membership.rollbacks.refuses(frame.from) {
            self.cx.counters.senseless += 1;
            return;
        }
        // Whoever cannot follow views does not vote on them, and is sent only what it can tell from damage.
        let level = self.quorum.view().map_or(Minor::FIRST, |view| view.level());
        let in_vain = match &envelope.message {
            Message::Enlisted { .. } => frame.reads < level,
            Message::Fetch { .. } | Message::Register { .. } => !frame.reads.can_be_sent(level),
            _ => false,
        };
        // Voters are asked by all who have lost their neighbours, and have deaths to decide meanwhile.
        let fetches = matches!(envelope.message, Message::Fetch { .. }) && !voter;
        if in_vain || (fetches && !self.detection.may_serve(frame.from)) {
            return;
        }
        let sender = match (&envelope.message, known) {
            // The quorum must know which member testifies: only the observers that it asked count.
            (Message::Testimony { .. }, Some(key)) => Recipient::Member(key),
            _ => Recipient::Sender(from, frame.from.tag()),
        };
        if certain {
            self.membership.voter_addrs.note(self.quorum.view().map(|view| &**view), envelope.from, from);
        }
        if let Message::Decided { epoch, .. } = envelope.message
            && let Some(peer) = self.detection.peers.by_instance(frame.from)
        {
            peer.told = peer.told.max(Some(epoch));
        }
        self.hand_in(sender, envelope);
        self.drain_quorum();
    }

    fn hand_in(&mut self, sender: Recipient, envelope: &Envelope) {
        let now = self.cx.now;
        let (quorum, sight) = self.quorum_and_observations();
        quorum.handle_message(now, &sight, sender, envelope);
    }

    /// Handles the quorum's outputs until none is left.
    pub(super) fn drain_quorum(&mut self) {
        // This node may answer its own messages at once, which adds outputs. A few rounds settle everything.
        while let Some(output) = self.quorum.poll_output() {
            match output {
                Output::Send { to, message } => self.send_quorum(to, message),
                Output::Adopted { view, before, decided_here } => {
                    self.on_adopted(&view, before.as_deref(), decided_here);
                }
                Output::Call { member, question } => self.call_member(member, question),
                Output::BelowFloor { floor: highest } => {
                    let (by, reason) = (self.record().addr, Refusal::BelowFloor { highest });
                    self.note_refusal(reason);
                    self.cx.events.push(Event::Refused { by, reason });
                }
                Output::Event(event) => {
                    self.cx.counters.note(&event);
                    self.cx.events.push(event);
                }
            }
        }
        match self.quorum.poll_timeout() {
            // Never at once: what is due now has just been handled.
            Some(at) if !self.is_stopped() => {
                self.cx.timers.set(Timer::Quorum, at.max(self.cx.now.boot + GRAIN));
            }
            _ => self.cx.timers.unset(Timer::Quorum),
        }
    }

    fn send_quorum(&mut self, to: Recipient, message: Message) {
        let (level, envelope) = (message.level(), self.quorum.envelope(message));
        let own = self.cx.identity.storage;
        let (addr, tag) = match to {
            Recipient::Voter(storage) if storage == own => return self.hand_in(to, &envelope),
            Recipient::Member(key) if key == self.cx.key => {
                return self.hand_in(Recipient::Voter(own), &envelope);
            }
            Recipient::Sender(addr, tag) => (addr, tag),
            Recipient::Member(key) => match self.membership.members.record(key) {
                Some(record) => (record.addr, record.identity.instance_id().tag()),
                None => return,
            },
            Recipient::Voter(storage) => match self.voter_addr(storage, level) {
                Some(to) => to,
                None => return,
            },
        };
        self.cx.send(addr, tag, &Head::Quorum(Box::new(envelope)), &[]);
    }

    /// The address of a voter: that of the member, or else the one where the voter was last heard. `None` also if it may take this level
    /// of views for damage.
    fn voter_addr(&self, storage: StorageId, level: Minor) -> Option<(SocketAddr, Tag)> {
        let electorate = &self.quorum.view()?.electorate;
        let of = |voters: &Voters| voters.get(&storage).map(NodeId::key);
        let key = of(&electorate.voters).or_else(|| electorate.next.as_ref().and_then(of))?;
        let record = self.membership.members.record(key).filter(|record| record.identity.storage == storage);
        let peer = self.detection.peers.iter().find(|peer| peer.key == key && peer.heard.is_some());
        let reads = record.map_or(Minor::FIRST, |record| Minor::announced(record.identity.boot));
        if !reads.can_be_sent(level) {
            return None;
        }
        if let Some(record) = record {
            let addr = peer.map_or(record.addr, |peer| peer.addr);
            return Some((addr, record.identity.instance_id().tag()));
        }
        self.membership.voter_addrs.of(storage).map(|addr| (addr, Tag::default()))
    }

    fn call_member(&mut self, key: Key, question: u32) {
        if let Some(record) = self.membership.members.record(key) {
            let ping = Head::Ping { nonce: Tag(question), origin: self.cx.key };
            self.cx.send(record.addr, record.identity.instance_id().tag(), &ping, &[]);
        } else {
            self.quorum.handle_uncallable(question);
        }
    }

    /// A member has answered this node's own call.
    pub(super) fn on_own_pong(&mut self, instance: InstanceId, question: u32) {
        let members = &self.membership.members;
        if let Some(record) = members.by_instance(instance).and_then(|key| members.record(key)) {
            let Identity { id, incarnation, .. } = &record.identity;
            self.quorum.handle_pong(self.cx.now, question, id, *incarnation);
            self.drain_quorum();
        }
    }
}

/// What an adopted view means for members, neighbours and this node itself.
impl Node {
    pub(super) fn on_adopted(&mut self, view: &Arc<View>, before: Option<&View>, decided_here: bool) {
        self.membership.history = Some(view.genesis);
        self.verdicts.report_decided(&mut self.cx, view, before);
        self.check_lease_owners(view);
        let over = |(id, gone): (&NodeId, &Gone)| {
            let identity = &self.membership.members.listed(id.key())?.record.identity;
            let ended = identity.id == *id && identity.incarnation <= gone.incarnation;
            (ended && *id != self.cx.identity.id).then_some((id.key(), gone.cause == Cause::Left))
        };
        let news = view.gone.iter().filter(|(_, gone)| view.is_new_since(gone.epoch, before));
        let buried: BTreeMap<Key, bool> = news.filter_map(over).collect();
        for (key, left) in buried {
            self.remove_ended(key, left);
        }
        self.forget_outranked(view);
        self.membership.outlived.retain(|former| !view.is_gone(&former.id, former.incarnation));
        self.note_restored(view, before);
        self.spread(view, decided_here);
        let electorate = |view: &View| view.electorate.since;
        if before.map(electorate) != Some(electorate(view)) {
            self.update_neighbours();
        }
        self.membership.changed(&mut self.cx);
        self.on_left_decided(view);
        self.cx.events.push(Event::View { view: view.clone() });
        if before.map(|before| before.vouch_for) != Some(view.vouch_for) {
            self.check_lease_length(view);
        }
    }

    /// Tells the user if leases of the decided length do not suit this node's heartbeat interval: they would run out
    /// again and again.
    pub(super) fn check_lease_length(&mut self, view: &View) {
        let length = view.vouch_for.get();
        self.cx.deaf_after = self.cx.config.deaf_after.max(length);
        if let Err(problem) = self.cx.config.quorum_settings().check_lease(length) {
            self.cx.events.push(Event::LeaseLengthUnfit { length, problem });
        }
    }

    fn note_restored(&mut self, view: &View, before: Option<&View>) {
        let suspended = before.into_iter().flat_map(|before| before.suspended.iter());
        for (id, suspension) in suspended {
            let Some(peer) = self.detection.peers.by_key(id.key()) else { continue };
            if view.is_good(id, suspension.incarnation) {
                peer.note_restored(self.cx.now.boot, self.cx.deaf_after);
            }
        }
    }

    /// Removes a member whose life is over. If it has left, reports that, just as when its farewell arrives first.
    pub(super) fn remove_ended(&mut self, key: Key, left: bool) {
        let view = self.quorum.view().map(|view| &**view);
        let Some(record) = self.membership.remove_ended(key, view) else { return };
        let Identity { id, incarnation, storage, .. } = &record.identity;
        if left {
            self.cx.events.push(Event::Left { id: id.clone(), incarnation: *incarnation });
        } else {
            self.seeds.remember_dead(record.addr, key);
        }
        if let Some(peer) = self.detection.peers.remove(key) {
            self.membership.voter_addrs.note(view, *storage, peer.addr);
        }
        self.update_neighbours();
    }

    /// Removes members that the owner of a lease outranks (I2). They have to introduce themselves again. Then they are
    /// refused, or have begun another life above the owner.
    fn forget_outranked(&mut self, view: &View) {
        for (former, owner) in self.membership.outranked(view) {
            self.remove_ended(former.id.key(), false);
            if former.incarnation < owner.incarnation {
                self.membership.note_superseded(self.quorum.view().map(|view| &**view), &former);
            }
        }
    }

    /// Tells neighbours about a view that they may lack. In a full mesh, only the node that decided the view does so.
    fn spread(&mut self, view: &View, decided_here: bool) {
        let Some(step) = self.quorum.newest_step() else { return };
        if self.membership.is_full_mesh() && !decided_here {
            return;
        }
        // The step may already be one of a later view.
        let level = view.level().max(step.level());
        let lacks = |peer: &&Peer| {
            peer.neighbour && peer.epoch.max(peer.told) < Some(view.epoch) && peer.reads.can_be_sent(level)
        };
        let peers = self.detection.peers.iter().filter(lacks);
        let to: Vec<_> = peers.map(|peer| Recipient::Sender(peer.addr, peer.instance.tag())).collect();
        for to in to {
            self.send_quorum(to, step.clone());
        }
    }

    /// Takes leave if the view records this node's departure.
    fn on_left_decided(&mut self, view: &View) {
        let Identity { id, incarnation, .. } = &self.cx.identity;
        let over = view.is_gone(id, *incarnation) || self.quorum.owes_nothing();
        if self.lifecycle.is_departing() && over {
            self.start_leave();
        }
    }

    /// Where the voters were last heard that are no members now, if this node votes. They may come back, and know nobody who is left.
    pub(super) fn absent_voters(&self) -> Vec<(SocketAddr, Key)> {
        let Some(view) = self.quorum.view().filter(|_| self.is_voter()) else { return Vec::new() };
        let absent = view
            .electorate
            .voters
            .iter()
            .filter(|(disk, name)| !self.membership.runs_from(name.key(), **disk));
        absent.filter_map(|(disk, name)| Some((self.membership.voter_addrs.of(*disk)?, name.key()))).collect()
    }

    /// Sends join requests to the absent voters, so that one that has lost its storage finds this cluster before it bootstraps another.
    pub(super) fn call_absent_voters(&mut self) {
        if self.detection.schedule.seq().is_multiple_of(ABSENT_VOTER_INTERVALS) {
            for voter in self.absent_voters() {
                self.seeds.call_member(&mut self.cx, &self.membership, voter);
            }
        }
    }

    /// Tells a node of another cluster if its name is that of a voter here (I5).
    pub(super) fn warn_foreign_voter(&mut self, to: Recipient, name: &NodeId) {
        let mut names = Names::default();
        if self.quorum.view().is_some()
            && self.electorate().contains(&name.key())
            && names.insert(name.clone(), ())
        {
            self.send_quorum(to, Message::Misfounded { names });
        }
    }

    pub(super) fn is_voter(&self) -> bool {
        self.quorum.view().is_some_and(|view| view.electorate.vouches(&self.cx.identity.storage))
    }

    /// The voters, and those that are to follow them. Before there are any, the founders.
    pub(super) fn electorate(&self) -> Vec<Key> {
        let Some(view) = self.quorum.view() else {
            return self.cx.config.founders.iter().map(NodeId::key).collect();
        };
        let next = view.electorate.next.iter().flat_map(|next| next.iter());
        view.electorate.voters.iter().chain(next).map(|(_, name)| name.key()).collect()
    }

    /// The members that this node must observe however large the cluster is. Voters observe each other, and a node that
    /// holds or wants a lease sends them heartbeats. Before there are voters, the founders must hear each other.
    pub(super) fn needed(&self) -> Vec<Key> {
        let needs = match self.quorum.view() {
            None => self.cx.config.founders.contains(&self.cx.identity.id),
            Some(_) => self.is_voter() || self.quorum.wants_vouchers(),
        };
        let keys = if needs { self.electorate() } else { Vec::new() };
        let others = keys.into_iter().filter(|&key| key != self.cx.key);
        others.filter(|&key| self.membership.members.listed(key).is_some()).collect()
    }
}

/// Questions about a silent node, as the relay.
impl Node {
    /// Pings the target for another member.
    pub(super) fn on_probe(&mut self, frame: &Frame, nonce: Tag, target: Key) {
        let Some(origin) =
            self.membership.members.by_instance(frame.from).filter(|_| self.detection.may_relay())
        else {
            return;
        };
        if let Some(record) = self.membership.members.listed(target).map(|slot| &slot.record) {
            self.cx.send(
                record.addr,
                record.identity.instance_id().tag(),
                &Head::Ping { nonce, origin },
                &[],
            );
        }
    }

    /// Passes the answer on, but only to a member, since only a member can have asked.
    pub(super) fn on_pong(&mut self, from: SocketAddr, frame: &Frame, nonce: Tag, origin: Key) {
        if origin == self.cx.key {
            self.detection.has_answered(frame.from, self.cx.now.boot);
            self.detection.on_answer(&mut self.cx, nonce, frame.from);
            self.on_check_answer(nonce, frame.from, (from, frame.from));
            self.on_own_pong(frame.from, nonce.0);
        } else if let Some(record) = self.membership.members.listed(origin).map(|slot| &slot.record) {
            let addr = self.detection.peers.by_key(origin).map_or(record.addr, |peer| peer.addr);
            self.cx.send(
                addr,
                record.identity.instance_id().tag(),
                &Head::Alive { nonce, life: frame.from },
                &[],
            );
        }
    }
}

/// Objections to this life.
impl Node {
    /// Steps down after learning that this life is over. Stops trusting the disk if that is the reason.
    pub(super) fn step_down(&mut self, reason: Refusal) {
        if reason.highest().is_none_or(|highest| highest < self.cx.identity.incarnation) {
            return;
        }
        if matches!(reason, Refusal::Rewound { .. }) {
            self.quorum.distrust_disk();
        }
        // A node that is leaving may be told that it has already left.
        if !self.is_leaving() {
            self.quorum.hear_of_own_end();
        }
    }

    pub(super) fn note_refusal(&mut self, reason: Refusal) {
        self.lifecycle.note_refusal(self.cx.identity.incarnation, self.seeds.ready, reason);
    }

    /// Checks a view that is now in force, and steps down if the owner of a lease outranks this life (I2). In that case
    /// this life began where neither the others nor its own disk remembered how far its name had come.
    pub(super) fn check_lease_owners(&mut self, view: &View) {
        let Some(owner) = view.outranks(&self.cx.identity) else { return };
        let (by, highest) = (self.record().addr, owner.incarnation);
        if self.lifecycle.objected_up_to().is_some_and(|known| known >= highest) {
            return;
        }
        let (reason, why) = match storage_rollback::rewound(owner, &self.cx.identity) {
            Some(highest) => (Refusal::Rewound { highest }, Why::Rewound),
            None => (Refusal::Incarnation { highest }, Why::TooLow),
        };
        self.step_down(reason);
        self.lifecycle.object(highest, why);
        self.cx.events.push(Event::Refused { by, reason });
    }
}

/// Vouchers: what this node promises in its heartbeats, and how it takes the promises that come back.
impl Node {
    /// The voucher for the receiver of a heartbeat, if this node is a voter and has heard the receiver.
    pub(super) fn write_voucher(&mut self, at: usize) -> Option<Voucher> {
        let genesis = self.quorum.view()?.genesis;
        let peer = Some(self.detection.peers.at(at)).filter(|peer| peer.rate.wants_vouchers())?;
        let (instance, receipt, shown) = (peer.instance, peer.heard_at?, peer.epoch);
        let record = self
            .membership
            .members
            .record(peer.key)
            .filter(|record| record.identity.instance_id() == instance)?;
        if !self.quorum.has_seen_floor(&record.identity, shown) {
            return None;
        }
        let (electorate, length) = self.quorum.vouch(&record.identity, receipt)?;
        Some(Voucher { bond: bond(genesis, self.cx.instance, instance), electorate, length })
    }

    /// Counts a voucher that came with the acknowledgement of a heartbeat sent at `sent`.
    pub(super) fn on_voucher(&mut self, at: usize, voucher: &Voucher, sent: Moment) {
        let Some(genesis) = self.quorum.view().map(|view| view.genesis) else { return };
        let peer = self.detection.peers.at(at);
        if !peer.rate.promises && !self.quorum.relies_on_vouchers() {
            return;
        }
        let (key, instance) = (peer.key, peer.instance);
        if voucher.bond != bond(genesis, instance, self.cx.instance) {
            self.cx.counters.senseless += 1;
            return;
        }
        let record =
            self.membership.members.record(key).filter(|record| record.identity.instance_id() == instance);
        if let Some(record) = record {
            let voter = record.identity.storage;
            self.quorum.handle_voucher(voter, voucher.electorate, voucher.length, sent);
        }
    }

    /// Takes what a heartbeat says about its sender's view and standing.
    pub(super) fn on_peer_status(&mut self, at: usize, from: SocketAddr, beat: &Heartbeat) {
        let peer = self.detection.peers.at(at);
        peer.isolated = match beat.standing {
            Standing::Isolated => peer.isolated.or(Some(self.cx.now.boot)),
            _ => None,
        };
        peer.epoch = beat.epoch;
        let to = Recipient::Sender(from, peer.instance.tag());
        self.quorum.handle_epoch(to, beat.epoch);
    }
}

/// The fingerprint that binds a voucher to a history, the voter's life and the receiver's life.
fn bond(genesis: GenesisId, voter: InstanceId, receiver: InstanceId) -> Key {
    Key(hash::words(&[genesis.0, voter.0, receiver.0]))
}
