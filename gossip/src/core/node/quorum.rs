//! Drives the quorum: its timer, its writes, and the routing of its messages.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use super::Node;
use super::auto_voters::names_of;
use crate::core::context::timers::Timer;
use crate::core::context::{Route, route_to};
use crate::core::events::event::Refusal;
use crate::core::quorum::{Durable, Envelope, Epoch, Message, Output, Recipient, View};
use crate::core::types::identity::{NodeId, StorageId};
use crate::core::types::time::Now;
use crate::wire::{Frame, Head, Item, Minor, More, Tag};

/// The shortest time between two runs of the quorum's timer. With none, a deadline that has passed
/// would make the driver spin. More would delay ballots.
const TIMER_GAP_MIN: Duration = Duration::from_millis(1);

impl Node {
    /// Runs the quorum: once per interval, when its timer is due, and when an opinion has changed.
    pub(super) fn run_quorum(&mut self) {
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_timeout(observations.cx.now, &observations);
        self.drain_quorum();
    }

    /// The next state to store durably, if any. Output that depends on it waits for
    /// [`handle_written`](Self::handle_written).
    pub fn poll_write(&mut self) -> Option<&Durable> {
        self.quorum.poll_write()
    }

    /// Completes a [write](Self::poll_write). If it failed (`good` is false), the node reports that
    /// once, and stops voting and vouching.
    pub fn handle_written(&mut self, now: Now, good: bool) {
        self.advance(now);
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_written(observations.cx.now, &observations, good);
        self.drain_quorum();
    }

    pub(super) fn on_quorum(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        envelope: &Envelope,
        items: &[Item],
    ) {
        let addressed = self.is_addressee(frame);
        // Ignore messages for an earlier incarnation. An unaddressed one may be a replay, which is
        // harmless except for a request.
        let request = matches!(envelope.message, Message::Request { .. });
        let acceptable = addressed || (frame.to == Tag::default() && !request);
        let known = self.membership.members.by_instance(frame.from);
        // An evicted voter keeps its vote. Any other unknown sender must join first.
        let voter = self.view().is_some_and(|view| view.electorate.vouches(&envelope.from));
        // A node of another cluster is never a member, but may report that this node duplicates
        // that cluster (I5).
        let foreign = addressed
            && matches!(envelope.message, Message::Misfounded { .. })
            && self.view().is_some()
            && self.cx.config.abandoned != Some(envelope.genesis);
        let authentic = match known.and_then(|key| self.membership.identity(key)) {
            Some(member) => member.storage == envelope.from,
            None => voter || foreign,
        };
        if !acceptable || !authentic || self.membership.rollbacks.refuses(frame.from) {
            self.cx.counters.senseless += 1;
            return;
        }
        // A node that does not support the cluster version does not vote, and is sent nothing that
        // it would take for corruption.
        let version = self.decided_version();
        let unsupported = match &envelope.message {
            Message::Enlisted { .. } => frame.reads < version,
            Message::Fetch { .. } | Message::Register { .. } => !frame.reads.can_be_sent(version),
            _ => false,
        };
        if unsupported {
            return;
        }
        // Every node that has lost its neighbours fetches views from the voters, which have
        // evictions to decide at the same time.
        let is_limited = matches!(envelope.message, Message::Fetch { .. }) && !voter;
        let is_admitted = !is_limited || self.detection.admit_catch_up(frame.from);
        if !is_admitted {
            return;
        }
        let sender = match (&envelope.message, known) {
            // Only replies from the polled observers count, so the quorum must know the member.
            (Message::Testimony { .. }, Some(key)) => Recipient::Member(key),
            _ => Recipient::Sender(from, frame.from.tag()),
        };
        if addressed {
            self.membership.voter_addrs.note(
                self.quorum.view().map(Arc::as_ref),
                envelope.from,
                from,
            );
        }
        self.note_view_message(frame.from, &envelope.message);
        self.deliver_quorum(sender, envelope);
        if let [Item::More(More::Batch(batch))] = items {
            for message in batch.messages.iter().cloned() {
                self.note_view_message(frame.from, &message);
                self.deliver_quorum(sender, &Envelope { message, ..*envelope });
            }
        }
        self.drain_quorum();
    }

    fn deliver_quorum(&mut self, sender: Recipient, envelope: &Envelope) {
        let (quorum, observations) = self.quorum_and_observations();
        quorum.handle_message(observations.cx.now, &observations, sender, envelope);
    }

    pub(super) fn drain_quorum(&mut self) {
        // Messages to this node itself are handled at once and add outputs. That ends after a few
        // rounds.
        while let Some(output) = self.quorum.poll_output() {
            match output {
                Output::Send { to, message } => self.send_quorum(to, message),
                Output::Adopted { view, before, decided_here } => {
                    self.on_adopted(&view, before.as_deref(), decided_here);
                }
                Output::Call { member, question } => self.probe_for_poll(member, question),
                Output::BelowFloor { floor: highest } => {
                    self.report_refusal(self.record().addr, Refusal::BelowFloor { highest });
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
        let version = message.cluster_version();
        let envelope = self.quorum.envelope(message);
        let own = self.cx.identity.storage;
        let route = match to {
            Recipient::Voter(storage) if storage == own => {
                return self.deliver_quorum(to, &envelope);
            }
            Recipient::Member(key) if key == self.cx.key => {
                return self.deliver_quorum(Recipient::Voter(own), &envelope);
            }
            Recipient::Sender(addr, tag) => Some((addr, tag)),
            Recipient::Member(key) => {
                self.membership.members.record(key).map(|record| route_to(record))
            }
            Recipient::Voter(storage) => self.route_to_voter(storage, version),
        };
        // A message without a route is as good as lost, which the quorum tolerates.
        let Some((addr, tag)) = route else { return };
        let unbatched = self.batch((addr, tag), envelope.message);
        if let Some(message) = unbatched {
            self.cx.send(addr, tag, &Head::Quorum(Box::new(Envelope { message, ..envelope })), &[]);
        }
    }

    /// A voter's address as a member, or else its last known one. `None` also if it might take this
    /// cluster version for corruption.
    fn route_to_voter(&self, storage: StorageId, version: Minor) -> Option<Route> {
        let config = &self.view()?.electorate;
        let key = match config.voters.get(&storage) {
            Some(name) => name.key(),
            None => config.next.as_ref()?.get(&storage)?.key(),
        };
        let (route, reads) = match self.membership.members.record(key) {
            Some(record) if record.identity.storage == storage => {
                let (mut addr, tag) = route_to(record);
                if let Some(peer) = self.detection.peers().get(key)
                    && peer.is_heard()
                {
                    addr = peer.addr;
                }
                ((addr, tag), Minor::announced(record.identity.boot))
            }
            // Neither the incarnation nor the release at the last known address is known.
            _ => ((self.membership.voter_addrs.of(storage)?, Tag::default()), Minor::FIRST),
        };
        reads.can_be_sent(version).then_some(route)
    }

    pub(super) fn send_quorum_to_peer(&mut self, at: usize, message: Message) {
        self.send_quorum(self.peer_recipient(at), message);
    }

    fn peer_recipient(&self, at: usize) -> Recipient {
        let (addr, tag) = self.detection.peers()[at].route();
        Recipient::Sender(addr, tag)
    }

    /// The cluster version of the stored view.
    pub(super) fn decided_version(&self) -> Minor {
        self.view().map_or(Minor::FIRST, View::cluster_version)
    }

    /// Records the epoch that a heartbeat reports, and catches up if that is ahead.
    pub(super) fn on_peer_epoch(&mut self, at: usize, epoch: Option<Epoch>) {
        self.detection.notes_mut(at).views.note_stored(epoch);
        if !self.awaits_views() {
            self.quorum.handle_epoch(self.peer_recipient(at), epoch);
        }
    }

    /// Warns a node of another cluster that has the name of a voter in this one (I5).
    pub(super) fn warn_foreign_voter(&mut self, to: Recipient, name: &NodeId) {
        if self.knowledge().voter_keys().contains(&name.key())
            && let Some(names) = names_of([name])
        {
            self.send_quorum(to, Message::Misfounded { names });
        }
    }
}
