//! The quorum's messages: which are accepted, and where they are sent.

use std::net::SocketAddr;
use std::sync::Arc;

use super::auto_voters::names_of;
use super::{Surroundings, Voting};
use crate::core::budget::Work;
use crate::core::consensus::quorum::{Envelope, Message, Recipient, View};
use crate::core::context::{Route, route_to};
use crate::core::failure_detection::heartbeats::Detection;
use crate::core::failure_detection::probing::{Permit, Prober, Reply};
use crate::core::types::identity::{Identity, Key, NodeId, StorageId};
use crate::wire::{Frame, Head, Heartbeat, Minor, Tag, ViewHash};

impl Voting {
    /// Handles a datagram with messages for the quorum. Returns whether it was accepted, so that
    /// there may be [effects](Self::poll_effect).
    pub(crate) fn on_message(
        &mut self,
        env: &mut Surroundings<'_>,
        from: SocketAddr,
        frame: &Frame,
        envelope: &Envelope,
        batch: &[Message],
    ) -> bool {
        let addressed = frame.to == env.cx.instance.tag();
        // Ignore messages for an earlier incarnation. An unaddressed one may be a replay, which is
        // harmless except for a request.
        let request = matches!(envelope.message, Message::Request { .. });
        let acceptable = addressed || (frame.to == Tag::default() && !request);
        let known = env.membership.members.by_instance(frame.from);
        // An evicted voter keeps its vote. Any other unknown sender must join first.
        let voter = self.view().is_some_and(|view| view.voter_config.vouches(&envelope.from));
        // A node of another cluster is never a member, but may report that this node duplicates
        // that cluster (I5).
        let foreign = addressed
            && matches!(envelope.message, Message::BootstrapConflict { .. })
            && self.view().is_some()
            && env.cx.config.abandoned != Some(envelope.cluster_id);
        let authentic = match known.and_then(|key| env.membership.identity(key)) {
            Some(member) => member.storage == envelope.from,
            None => voter || foreign,
        };
        if !acceptable || !authentic || env.membership.rollbacks.refuses(frame.from) {
            env.cx.counters.senseless += 1;
            return false;
        }
        // A node that does not support the cluster version does not vote.
        if matches!(envelope.message, Message::Enlisted { .. })
            && frame.reads < self.decided_version()
        {
            return false;
        }
        if let Some(at) = env.detection.peers().position(frame.from) {
            let is_accepted = self.accepts_history(env, at, &envelope.message);
            if !is_accepted {
                return false;
            }
        }
        // Every node that has lost its neighbours fetches views from the voters, which have
        // evictions to decide at the same time.
        let is_limited = matches!(envelope.message, Message::Fetch { .. }) && !voter;
        let is_admitted = !is_limited || env.detection.admit_catch_up(frame.from);
        if !is_admitted {
            return false;
        }
        let sender = match (&envelope.message, known) {
            // Only replies from the polled observers count, so the quorum must know the member.
            (Message::ObserverReply { .. }, Some(key)) => Recipient::Member(key),
            _ => Recipient::Sender(from, frame.from.tag()),
        };
        if addressed {
            env.membership.voter_addrs.note(
                self.quorum.view().map(Arc::as_ref),
                envelope.from,
                from,
            );
        }
        self.note_view_message(env, frame.from, &envelope.message);
        self.deliver_quorum(env, sender, envelope);
        for message in batch.iter().cloned() {
            self.note_view_message(env, frame.from, &message);
            self.deliver_quorum(env, sender, &Envelope { message, ..*envelope });
        }
        true
    }

    fn deliver_quorum(&mut self, env: &Surroundings<'_>, sender: Recipient, envelope: &Envelope) {
        self.note_verdict_request(env, envelope);
        let (quorum, observations) = self.quorum_and_observations(env);
        quorum.handle_message(env.cx.now, &observations, sender, envelope);
    }

    pub(super) fn send_quorum(
        &mut self,
        env: &mut Surroundings<'_>,
        to: Recipient,
        message: Message,
    ) {
        let envelope = self.quorum.envelope(message);
        let own = env.cx.identity.storage;
        let route = match to {
            Recipient::Voter(storage) if storage == own => {
                return self.deliver_quorum(env, to, &envelope);
            }
            Recipient::Member(key) if key == env.cx.key => {
                return self.deliver_quorum(env, Recipient::Voter(own), &envelope);
            }
            Recipient::Sender(addr, tag) => Some((addr, tag)),
            Recipient::Member(key) => {
                env.membership.members.record(key).map(|record| route_to(record))
            }
            Recipient::Voter(storage) => self.route_to_voter(env, storage),
        };
        // A message without a route is as good as lost, which the quorum tolerates.
        let Some((addr, tag)) = route else { return };
        let is_busy = env.mass_failure.is_active() || env.cx.budget.is_overloaded();
        let unbatched =
            self.batches.hold(is_busy, env.detection.peers(), (addr, tag), envelope.message);
        if let Some(message) = unbatched {
            if matches!(message, Message::ObserverPoll { .. }) {
                env.cx.budget.charge(Work::Polls);
            }
            env.cx.send(addr, tag, &Head::Quorum(Box::new(Envelope { message, ..envelope })), &[]);
        }
    }

    /// A voter's address as a member, or else its last known one.
    fn route_to_voter(&self, env: &Surroundings<'_>, storage: StorageId) -> Option<Route> {
        let config = &self.view()?.voter_config;
        let key = match config.voters.get(&storage) {
            Some(name) => name.key(),
            None => config.next.as_ref()?.get(&storage)?.key(),
        };
        match env.membership.members.record(key) {
            Some(record) if record.identity.storage == storage => {
                let (mut addr, tag) = route_to(record);
                if let Some(peer) = env.detection.peers().get(key)
                    && peer.is_heard()
                {
                    addr = peer.addr;
                }
                Some((addr, tag))
            }
            // The incarnation at the last known address is unknown.
            _ => Some((env.membership.voter_addrs.of(storage)?, Tag::default())),
        }
    }

    pub(super) fn send_quorum_to_peer(
        &mut self,
        env: &mut Surroundings<'_>,
        at: usize,
        message: Message,
    ) {
        let to = peer_recipient(env.detection, at);
        self.send_quorum(env, to, message);
    }

    /// The cluster version of the stored view.
    pub(super) fn decided_version(&self) -> Minor {
        self.view().map_or(Minor::FIRST, View::cluster_version)
    }

    /// Records what a heartbeat says about its sender's views, and catches up if they are ahead.
    pub(crate) fn on_peer_views(
        &mut self,
        env: &mut Surroundings<'_>,
        at: usize,
        heartbeat: &Heartbeat,
        hash: Option<ViewHash>,
    ) {
        env.detection.notes_mut(at).views.note_stored(heartbeat.epoch);
        self.verdicts.note_epoch(heartbeat.epoch);
        if let Some(hash) = hash {
            self.on_view_hash(env, at, heartbeat.epoch, hash);
        }
        if !self.awaits_views(env) && !env.detection.peers()[at].notes.history.differs() {
            self.quorum.handle_epoch(peer_recipient(env.detection, at), heartbeat.epoch);
        }
        self.note_uptime(env, at, heartbeat);
        self.regain_contact(env);
    }

    /// Warns a node of another cluster that has the name of a voter in this one (I5).
    pub(crate) fn warn_foreign_voter(
        &mut self,
        env: &mut Surroundings<'_>,
        (addr, tag): Route,
        name: &NodeId,
    ) {
        if self
            .known_cluster(env.cx, env.membership, env.detection)
            .voter_keys()
            .contains(&name.key())
            && let Some(names) = names_of([name])
        {
            self.send_quorum(
                env,
                Recipient::Sender(addr, tag),
                Message::BootstrapConflict { names },
            );
        }
    }

    /// Probes a member for the quorum's poll with this number.
    pub(super) fn probe_for_poll(&mut self, env: &mut Surroundings<'_>, key: Key, number: u32) {
        match env.membership.members.record(key) {
            Some(record) => {
                Prober::probe(env.cx, Permit::POLL, route_to(record), Prober::poll_nonce(number));
            }
            None => self.quorum.handle_address_unknown(number),
        }
    }

    /// Handles the reply to such a probe. Returns whether there may be
    /// [effects](Self::poll_effect).
    pub(crate) fn on_poll_reply(&mut self, env: &Surroundings<'_>, reply: Reply) -> bool {
        let members = &env.membership.members;
        if let Some(key) = members.by_instance(reply.from)
            && let Some(record) = members.record(key)
        {
            let Identity { id, incarnation, .. } = &record.identity;
            self.quorum.handle_probe_reply(env.cx.now, reply.nonce.0, id, *incarnation);
            return true;
        }
        false
    }
}

fn peer_recipient(detection: &Detection, at: usize) -> Recipient {
    let (addr, tag) = detection.peers()[at].route();
    Recipient::Sender(addr, tag)
}
