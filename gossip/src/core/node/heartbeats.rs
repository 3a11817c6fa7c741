//! Routes the contents of a received heartbeat to the components. This path must not allocate.

use std::net::SocketAddr;

use super::Node;
use crate::core::context::is_same_addr;
use crate::core::detection::{TrustChange, written_after};
use crate::core::events::event::{Event, Refusal};
use crate::core::types::identity::InstanceId;
use crate::wire::{Frame, Head, Heartbeat, Item, Minor, More, Survey};

impl Node {
    pub(super) fn on_heartbeat(&mut self, from: SocketAddr, frame: &Frame, beat: &Heartbeat, items: &[Item]) {
        let known = self
            .detection
            .peers()
            .position(frame.from)
            .or_else(|| self.readmit_guest(from, frame.from, beat));
        // A sender with a view proves that a cluster exists. But an unknown one may be in the cluster that this node abandoned.
        if known.is_some() || self.cx.config.abandoned.is_none() {
            self.quorum.note_cluster_epoch(beat.epoch);
        }
        let Some(at) = known else {
            // The sender's updates are ignored until it has joined. A sender that only answers this node's heartbeats is not asked to
            // identify itself, or the two nodes would keep adding and removing each other.
            if !beat.returning {
                self.request_identity(from, frame.from);
            }
            return;
        };
        if beat.returning && !self.detection.peers()[at].neighbour {
            // Neither node regards the other as a neighbour. Without this check, they would answer each other for ever.
            return;
        }
        if frame.to != self.cx.instance.tag() {
            // A heartbeat for another incarnation or node may be a replay. It proves no liveness or address, but gets a limited reply.
            if self.detection.schedule.may_request_identity(frame.from) {
                self.membership.answer(&mut self.cx, from, (frame.from, frame.reads));
            }
            return;
        }
        let pace = items.iter().find_map(|item| match item {
            Item::More(More::Pace(pace)) => Some(*pace),
            _ => None,
        });
        if !self.detection.record(&mut self.cx, at, beat, pace) {
            return;
        }
        if self.detection.is_rolled_back(beat) {
            // This process has forgotten its votes and vouchers since the snapshot, as with rolled-back storage.
            return self.handle_refusal(from, Refusal::Rewound { highest: self.cx.identity.incarnation });
        }
        let (key, moved) = (self.detection.peers()[at].key, self.detection.move_peer(at, from));
        self.detection.note_status(&self.cx, at, beat, frame.reads);
        if let Some(sent) = self.detection.note_ack(&self.cx, at, beat) {
            if frame.reads >= Minor::MORE {
                // Release 0.1.0 does not read its clocks together.
                self.handle_peer_clock(at, beat, sent, items);
            }
            if let Some(contact) = beat.survey.as_ref().and_then(|survey| survey.contact.as_ref()) {
                let written = written_after(&self.cx, beat, sent);
                self.verdicts.contacts.merge(contact, beat.interval.get(), written);
            }
            if let Some(voucher) = &beat.voucher {
                self.on_voucher(at, voucher, sent);
            }
        }
        self.on_peer_epoch(at, from, beat);
        if moved && let Some(record) = self.membership.members.record(key) {
            self.cx.events.push(Event::AddrChanged { id: record.identity.id.clone(), addr: from });
        }
        self.reachability.on_heard(&self.cx, key);
        let trust = self.detection.on_fresh_heartbeat(&mut self.cx, at);
        if trust == TrustChange::Regained {
            self.reachability.on_return(&self.detection, key);
        }
        if trust != TrustChange::None {
            self.mark_reachable(key, from);
            self.publish_opinions();
            self.run_quorum();
        }
        // Choosing new neighbours may have moved the peer.
        if let Some((survey, at)) = beat
            .survey
            .as_ref()
            .and_then(|survey| Some((survey, self.detection.peers().position(frame.from)?)))
        {
            self.on_survey(at, survey);
        }
        if !items.is_empty() {
            self.on_items(from, items, true);
            self.on_broadcasts(items);
            for item in items {
                if let Item::More(More::Reachability(report)) = item {
                    self.on_reachability(frame.from, *report, true);
                }
            }
        }
        self.on_state_heartbeat(frame, items);
    }

    /// Delivers the broadcasts that a heartbeat carries.
    fn on_broadcasts(&mut self, items: &[Item]) {
        for item in items {
            let Item::More(More::Hint(hint)) = item else { continue };
            let members = &self.membership.members;
            let Some(from) = members.by_instance(hint.instance_id()).filter(|from| *from != self.cx.key)
            else {
                continue;
            };
            if self.broadcasts.on_message(self.cx.now.boot, from, hint, members)
                && let Some(record) = members.record(from)
            {
                let (topic, body) = (hint.topic().into(), hint.body().into());
                self.cx.events.push(Event::Told { from: record.identity.id.clone(), topic, body });
            }
        }
    }

    /// Compares a peer's digest of the member list with this node's.
    fn on_survey(&mut self, at: usize, survey: &Survey) {
        self.send_observed_addr(at);
        let peer = &self.detection.peers()[at];
        let (to, members) = (peer.route(), self.membership.members.table_for(peer.reads));
        let differs = survey.digest.0 != members.digest();
        let Some(since) = self.detection.notes_mut(at).surveys.note_digest(differs, self.cx.now.boot) else {
            return self.become_ready();
        };
        let state = (self.seeds.ready, self.membership.updates.is_flood() || self.is_in_mass_failure());
        self.membership.anti_entropy.on_difference(&mut self.cx, members, to, since, state);
    }

    /// Adds a known member as a guest again if it sends from its known address. Either too many of its heartbeats were lost, or the
    /// two nodes disagree about the rings. Asking it to identify itself is unnecessary, and the reply could be lost too.
    fn readmit_guest(&mut self, from: SocketAddr, instance: InstanceId, beat: &Heartbeat) -> Option<usize> {
        let members = &self.membership.members;
        let key = members.by_instance(instance).filter(|_| !beat.returning && !self.is_stopped())?;
        let record = self.membership.members.listed(key).map(|slot| &slot.record);
        let record = record.filter(|record| is_same_addr(record.addr, from))?.clone();
        if self.membership.rollbacks.rolled_back_from(&record.identity).is_some() {
            // The sender is refused when it sends a join request.
            return None;
        }
        self.add_guest(&record);
        self.detection.peers().position(instance)
    }

    /// Asks an unknown sender to identify itself, rate-limited.
    fn request_identity(&mut self, from: SocketAddr, instance: InstanceId) {
        self.cx.counters.strangers += 1;
        if self.detection.schedule.may_request_identity(instance) {
            self.cx.send(from, instance.tag(), &Head::Who, &[]);
        }
    }
}
