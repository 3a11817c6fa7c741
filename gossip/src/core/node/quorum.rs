//! Drives the quorum: its timer, its writes, and the routing of its messages.

use std::net::SocketAddr;
use std::time::Duration;

use super::Node;
use crate::core::context::timers::Timer;
use crate::core::events::event::{Event, Refusal};
use crate::core::quorum::{Durable, Envelope, Message, Names, Output, Recipient, Voters};
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::time::Now;
use crate::wire::{Frame, Head, Heartbeat, Item, Minor, More, Tag};

/// The shortest time between two runs of the quorum's timer.
const TIMER_GAP_MIN: Duration = Duration::from_millis(1);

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

    /// Completes a [write](Self::poll_write). If it failed (`good` is false), the node reports that once, and stops voting and vouching.
    pub fn handle_written(&mut self, now: Now, good: bool) {
        self.advance(now);
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_written(now, &observations, good);
        self.drain_quorum();
    }

    pub(super) fn on_quorum(&mut self, from: SocketAddr, frame: &Frame, envelope: &Envelope, items: &[Item]) {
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
        let level = self.decided_version();
        let unsupported = match &envelope.message {
            Message::Enlisted { .. } => frame.reads < level,
            Message::Fetch { .. } | Message::Register { .. } => !frame.reads.can_be_sent(level),
            _ => false,
        };
        // Every node that has lost its neighbours fetches views from the voters, which have evictions to decide at the same time.
        let fetches = matches!(envelope.message, Message::Fetch { .. }) && !voter;
        if unsupported || (fetches && !self.detection.admit_catch_up(frame.from)) {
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
        self.note_view_message(frame.from, &envelope.message);
        self.deliver_quorum(sender, envelope);
        if let [Item::More(More::Batch(batch))] = items {
            for message in batch.messages.iter().cloned() {
                self.note_view_message(frame.from, &message);
                self.deliver_quorum(
                    sender,
                    &Envelope { genesis: envelope.genesis, from: envelope.from, message },
                );
            }
        }
        self.drain_quorum();
    }

    fn deliver_quorum(&mut self, sender: Recipient, envelope: &Envelope) {
        let now = self.cx.now;
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_message(now, &observations, sender, envelope);
    }

    pub(super) fn drain_quorum(&mut self) {
        // Messages to this node itself are handled at once and add outputs. That ends after a few rounds.
        while let Some(output) = self.quorum.poll_output() {
            match output {
                Output::Send { to, message } => self.send_quorum(to, message),
                Output::Adopted { view, before, decided_here } => {
                    self.on_adopted(&view, before.as_deref(), decided_here);
                }
                Output::Call { member, question } => self.probe_for_poll(member, question),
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
        self.send_batches();
        match self.quorum.poll_timeout() {
            // Everything that is due now has just been handled.
            Some(at) if !self.is_stopped() => {
                self.cx.timers.set(Timer::Quorum, at.max(self.cx.now.boot + TIMER_GAP_MIN));
            }
            _ => self.cx.timers.unset(Timer::Quorum),
        }
    }

    pub(super) fn send_quorum(&mut self, to: Recipient, message: Message) {
        let (level, envelope) = (message.cluster_version(), self.quorum.envelope(message));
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
        if let Some(message) = self.batch((addr, tag), envelope.message) {
            self.cx.send(addr, tag, &Head::Quorum(Box::new(Envelope { message, ..envelope })), &[]);
        }
    }

    /// A voter's address as a member, or else its last known one. `None` also if it might take this cluster version for corruption.
    fn voter_addr(&self, storage: StorageId, level: Minor) -> Option<(SocketAddr, Tag)> {
        let electorate = &self.quorum.view()?.electorate;
        let of = |voters: &Voters| voters.get(&storage).map(NodeId::key);
        let key = of(&electorate.voters).or_else(|| electorate.next.as_ref().and_then(of))?;
        let record = self.membership.members.record(key).filter(|record| record.identity.storage == storage);
        let peer = self.detection.peers().iter().find(|peer| peer.key == key && peer.is_heard());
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

    pub(super) fn send_quorum_to_peer(&mut self, at: usize, message: Message) {
        let (addr, tag) = self.detection.peers()[at].route();
        self.send_quorum(Recipient::Sender(addr, tag), message);
    }

    /// The cluster version of the stored view.
    pub(super) fn decided_version(&self) -> Minor {
        self.quorum.view().map_or(Minor::FIRST, |view| view.cluster_version())
    }

    /// Records the epoch that a heartbeat reports, and catches up if that is ahead.
    pub(super) fn on_peer_epoch(&mut self, at: usize, from: SocketAddr, beat: &Heartbeat) {
        self.detection.notes_mut(at).views.note_stored(beat.epoch);
        if !self.awaits_views() {
            self.quorum
                .handle_epoch(Recipient::Sender(from, self.detection.peers()[at].instance.tag()), beat.epoch);
        }
    }

    /// Warns a node of another cluster that has the name of a voter in this one (I5).
    pub(super) fn warn_foreign_voter(&mut self, to: Recipient, name: &NodeId) {
        let mut names = Names::default();
        if self.quorum.view().is_some()
            && self.voter_keys().contains(&name.key())
            && names.insert(name.clone(), ())
        {
            self.send_quorum(to, Message::Misfounded { names });
        }
    }
}
