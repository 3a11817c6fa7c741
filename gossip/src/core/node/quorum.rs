//! Drives the quorum: its timer, its writes, and the routing of its messages.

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

/// The shortest time between two runs of the quorum's timer.
const TIMER_GAP_MIN: Duration = Duration::from_millis(1);

/// The number of intervals between two join requests to an absent voter. A sole initial voter listens for twice as long (I5).
const ABSENT_VOTER_INTERVALS: u64 = 5;

impl Node {
    /// Runs the quorum: once per interval, when its timer is due, and when an opinion has changed.
    pub(super) fn run_quorum(&mut self) {
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_timeout(now, &observations);
        self.drain_quorum();
    }

    /// The next state to store durably, if any. Output that depends on it waits for [`handle_written`](Self::handle_written).
    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.quorum.poll_write()
    }

    /// Reports the result of the write from [`poll_write`](Self::poll_write). If `good` is false, the write has failed: the node
    /// reports that once, and no longer votes or gives vouchers.
    pub fn handle_written(&mut self, now: Now, good: bool) {
        self.advance(now);
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_written(now, &observations, good);
        self.drain_quorum();
    }

    pub(super) fn on_quorum(&mut self, from: SocketAddr, frame: &Frame, envelope: &Envelope) {
        let addressed = frame.to == self.cx.instance.tag();
        // Ignore messages for an earlier incarnation. An unaddressed one may be a replay, which is harmless except for a request.
        let request = matches!(envelope.message, Message::Request { .. });
        let acceptable = addressed || (frame.to == Tag::default() && !request);
        let members = &self.membership.members;
        let known = members.by_instance(frame.from);
        let storage = known.and_then(|key| members.record(key)).map(|record| record.identity.storage);
        // An evicted voter keeps its vote. Any other unknown sender must join first.
        let voter = self.quorum.view().is_some_and(|view| view.electorate.vouches(&envelope.from));
        // A node of another cluster is never a member, but may report that this node duplicates that cluster (I5).
        let foreign = addressed
            && matches!(envelope.message, Message::Misfounded { .. })
            && self.quorum.view().is_some()
            && self.cx.config.abandoned != Some(envelope.genesis);
        let authentic = storage.map_or(voter || foreign, |storage| storage == envelope.from);
        if !acceptable || !authentic || self.membership.rollbacks.refuses(frame.from) {
            self.cx.counters.senseless += 1;
            return;
        }
        // A node that does not support the cluster version does not vote, and is sent nothing that it would take for corruption.
        let level = self.quorum.view().map_or(Minor::FIRST, |view| view.level());
        let unsupported = match &envelope.message {
            Message::Enlisted { .. } => frame.reads < level,
            Message::Fetch { .. } | Message::Register { .. } => !frame.reads.can_be_sent(level),
            _ => false,
        };
        // Every node that has lost its neighbours fetches views from the voters, which have evictions to decide at the same time.
        let fetches = matches!(envelope.message, Message::Fetch { .. }) && !voter;
        if unsupported || (fetches && !self.detection.may_serve(frame.from)) {
            return;
        }
        let sender = match (&envelope.message, known) {
            // Only replies from the polled observers count, so the quorum must know the member.
            (Message::Testimony { .. }, Some(key)) => Recipient::Member(key),
            _ => Recipient::Sender(from, frame.from.tag()),
        };
        if addressed {
            self.membership.voter_addrs.note(self.quorum.view().map(|view| &**view), envelope.from, from);
        }
        if let Message::Decided { epoch, .. } = envelope.message
            && let Some(peer) = self.detection.peers.by_instance(frame.from)
        {
            peer.offered = peer.offered.max(Some(epoch));
        }
        self.deliver_quorum(sender, envelope);
        self.drain_quorum();
    }

    fn deliver_quorum(&mut self, sender: Recipient, envelope: &Envelope) {
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_message(now, &observations, sender, envelope);
    }

    /// Handles the quorum's outputs until none is left.
    pub(super) fn drain_quorum(&mut self) {
        // Messages to this node itself are handled at once and add outputs. That ends after a few rounds.
        while let Some(output) = self.quorum.poll_output() {
            match output {
                Output::Send { to, message } => self.send_quorum(to, message),
                Output::Adopted { view, before, decided_here } => {
                    self.on_adopted(&view, before.as_deref(), decided_here);
                }
                Output::Call { member, question: nonce } => self.ping_member(member, nonce),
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
            // Everything that is due now has just been handled.
            Some(at) if !self.is_stopped() => {
                self.cx.timers.set(Timer::Quorum, at.max(self.cx.now.boot + TIMER_GAP_MIN));
            }
            _ => self.cx.timers.unset(Timer::Quorum),
        }
    }

    fn send_quorum(&mut self, to: Recipient, message: Message) {
        let (level, envelope) = (message.level(), self.quorum.envelope(message));
        let own = self.cx.identity.storage;
        let (addr, tag) = match to {
            Recipient::Voter(storage) if storage == own => return self.deliver_quorum(to, &envelope),
            Recipient::Member(key) if key == self.cx.key => {
                return self.deliver_quorum(Recipient::Voter(own), &envelope);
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

    /// A voter's address as a member, or else its last known one. `None` also if it might take this cluster version for corruption.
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

    fn ping_member(&mut self, key: Key, nonce: u32) {
        if let Some(record) = self.membership.members.record(key) {
            let ping = Head::Ping { nonce: Tag(nonce), origin: self.cx.key };
            self.cx.send(record.addr, record.identity.instance_id().tag(), &ping, &[]);
        } else {
            self.quorum.handle_uncallable(nonce);
        }
    }

    /// Passes the reply to one of this node's own pings to the quorum.
    pub(super) fn on_own_pong(&mut self, instance: InstanceId, nonce: u32) {
        let members = &self.membership.members;
        if let Some(record) = members.by_instance(instance).and_then(|key| members.record(key)) {
            let Identity { id, incarnation, .. } = &record.identity;
            self.quorum.handle_pong(self.cx.now, nonce, id, *incarnation);
            self.drain_quorum();
        }
    }
}

/// The effects of an adopted view on members, neighbours and this node.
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
        let recent = view.gone.iter().filter(|(_, gone)| view.is_new_since(gone.epoch, before));
        let removed: BTreeMap<Key, bool> = recent.filter_map(over).collect();
        for (key, left) in removed {
            self.remove_ended(key, left);
        }
        self.forget_outranked(view);
        self.membership.outlived.retain(|former| !view.is_gone(&former.id, former.incarnation));
        self.note_restored(view, before);
        self.disseminate_view(view, decided_here);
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

    /// Reports a decided lease length that does not suit this node's heartbeat interval, so that its leases would keep expiring.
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

    /// Removes a member whose incarnation has ended. If it has `left`, reports that just as if its leave message had arrived first.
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

    /// Removes members that a lease holder of the same name outranks (I2). They can rejoin only above the holder's incarnation.
    fn forget_outranked(&mut self, view: &View) {
        for (former, owner) in self.membership.outranked(view) {
            self.remove_ended(former.id.key(), false);
            if former.incarnation < owner.incarnation {
                self.membership.note_superseded(self.quorum.view().map(|view| &**view), &former);
            }
        }
    }

    /// Sends a view to the neighbours that may lack it. In a full mesh, only the node that decided the view does so.
    fn disseminate_view(&mut self, view: &View, decided_here: bool) {
        let Some(step) = self.quorum.newest_step() else { return };
        if self.membership.is_full_mesh() && !decided_here {
            return;
        }
        // The delta may already belong to a later view.
        let level = view.level().max(step.level());
        let lacks = |peer: &&Peer| {
            peer.neighbour && peer.epoch.max(peer.offered) < Some(view.epoch) && peer.reads.can_be_sent(level)
        };
        let peers = self.detection.peers.iter().filter(lacks);
        let to: Vec<_> = peers.map(|peer| Recipient::Sender(peer.addr, peer.instance.tag())).collect();
        for to in to {
            self.send_quorum(to, step.clone());
        }
    }

    /// Announces the leave once the view has recorded it.
    fn on_left_decided(&mut self, view: &View) {
        let Identity { id, incarnation, .. } = &self.cx.identity;
        let over = view.is_gone(id, *incarnation) || self.quorum.owes_nothing();
        if self.lifecycle.is_departing() && over {
            self.start_leave();
        }
    }

    /// If this node votes: the last addresses of the voters that are not members. They may return and know no current member.
    pub(super) fn absent_voters(&self) -> Vec<(SocketAddr, Key)> {
        let Some(view) = self.quorum.view().filter(|_| self.is_voter()) else { return Vec::new() };
        let absent =
            view.electorate.voters.iter().filter(|(id, name)| !self.membership.runs_from(name.key(), **id));
        absent.filter_map(|(id, name)| Some((self.membership.voter_addrs.of(*id)?, name.key()))).collect()
    }

    /// Sends join requests to the absent voters, so that one that has lost its storage finds this cluster before it bootstraps another.
    pub(super) fn join_absent_voters(&mut self) {
        if self.detection.schedule.seq().is_multiple_of(ABSENT_VOTER_INTERVALS) {
            for voter in self.absent_voters() {
                self.seeds.call_member(&mut self.cx, &self.membership, voter);
            }
        }
    }

    /// Warns a node of another cluster that has the name of a voter in this one (I5).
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

    /// The current and next voters or, before bootstrap, the initial voters.
    pub(super) fn electorate(&self) -> Vec<Key> {
        let Some(view) = self.quorum.view() else {
            return self.cx.config.founders.iter().map(NodeId::key).collect();
        };
        let next = view.electorate.next.iter().flat_map(|next| next.iter());
        view.electorate.voters.iter().chain(next).map(|(_, name)| name.key()).collect()
    }

    /// The members that this node must observe in a cluster of any size. Voters observe each other, as do the initial voters before
    /// bootstrap, and a node that holds or requests a lease observes the voters.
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

/// Relaying indirect probes, and handling pongs.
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

    /// Handles the reply to this node's own ping, or forwards it to the prober, which must be a member.
    pub(super) fn on_pong(&mut self, from: SocketAddr, frame: &Frame, nonce: Tag, origin: Key) {
        if origin == self.cx.key {
            self.detection.on_pong(frame.from, self.cx.now.boot);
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

/// Stepping down.
impl Node {
    /// Steps down if the refusal ends this incarnation, and stops using the storage if that was rolled back.
    pub(super) fn step_down(&mut self, reason: Refusal) {
        if reason.highest().is_none_or(|highest| highest < self.cx.identity.incarnation) {
            return;
        }
        if matches!(reason, Refusal::Rewound { .. }) {
            self.quorum.distrust_disk();
        }
        // A leaving node may learn that it has already left.
        if !self.is_leaving() {
            self.quorum.hear_of_own_end();
        }
    }

    pub(super) fn note_refusal(&mut self, reason: Refusal) {
        self.lifecycle.note_refusal(self.cx.identity.incarnation, self.seeds.ready, reason);
    }

    /// Steps down if a lease holder in `view` outranks this incarnation (I2). That happens if, at its start, neither the other nodes
    /// nor its own storage remembered the highest incarnation of its name.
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

/// Vouchers in heartbeats.
impl Node {
    /// The voucher for the receiver of a heartbeat, if this node is a voter and has heard the receiver.
    pub(super) fn write_voucher(&mut self, at: usize) -> Option<Voucher> {
        let genesis = self.quorum.view()?.genesis;
        let peer = Some(self.detection.peers.at(at)).filter(|peer| peer.rate.wants_vouchers())?;
        let (instance, receipt, epoch) = (peer.instance, peer.heard_at?, peer.epoch);
        let record = self
            .membership
            .members
            .record(peer.key)
            .filter(|record| record.identity.instance_id() == instance)?;
        if !self.quorum.has_seen_floor(&record.identity, epoch) {
            return None;
        }
        let (electorate, length) = self.quorum.vouch(&record.identity, receipt)?;
        Some(Voucher { bond: voucher_binding(genesis, self.cx.instance, instance), electorate, length })
    }

    /// Counts a voucher that came with the acknowledgement of a heartbeat sent at `sent`.
    pub(super) fn on_voucher(&mut self, at: usize, voucher: &Voucher, sent: Moment) {
        let Some(genesis) = self.quorum.view().map(|view| view.genesis) else { return };
        let peer = self.detection.peers.at(at);
        if !peer.rate.vouchers && !self.quorum.relies_on_vouchers() {
            return;
        }
        let (key, instance) = (peer.key, peer.instance);
        if voucher.bond != voucher_binding(genesis, instance, self.cx.instance) {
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

    /// Records the epoch and quorum status that a heartbeat reports.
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

/// The hash that binds a voucher to a cluster id and to the instance ids of the voter and the receiver.
fn voucher_binding(genesis: GenesisId, voter: InstanceId, receiver: InstanceId) -> Key {
    Key(hash::words(&[genesis.0, voter.0, receiver.0]))
}
