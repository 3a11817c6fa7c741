//! What a heartbeat means for the rooms. This path must not allocate.

use std::net::SocketAddr;

use super::Node;
use crate::core::detection::{is_same_place, written_after};
use crate::core::events::event::{Event, Refusal};
use crate::core::types::identity::InstanceId;
use crate::wire::{Frame, Head, Heartbeat, Item, Minor, More, Survey};

impl Node {
    pub(super) fn on_heartbeat(&mut self, from: SocketAddr, frame: &Frame, beat: &Heartbeat, items: &[Item]) {
        let known =
            self.detection.peers.position(frame.from).or_else(|| self.readmit_guest(from, frame.from, beat));
        // A sender that has a view knows of a history, even if it is a stranger or takes this node for another life. But a stranger
        // may follow the one that this node has given up.
        if known.is_some() || self.cx.config.abandoned.is_none() {
            self.quorum.hear_of_history(beat.epoch);
        }
        let Some(at) = known else {
            // The sender's news is ignored until it has introduced itself. A sender that only answers is not asked who
            // it is: otherwise the two nodes would go on meeting and forgetting each other.
            if !beat.returning {
                self.ask_stranger(from, frame.from);
            }
            return;
        };
        if beat.returning && !self.detection.peers.at(at).neighbour {
            // Neither node takes the other for a neighbour. Without this check, they would answer each other for ever.
            return;
        }
        if frame.to != self.cx.instance.tag() {
            // The sender takes this node for an earlier life, or somebody repeats what was said to another node. Either way it is
            // no sign of life, and says nothing about where the sender is. Within limits, it is answered all the same.
            if self.detection.schedule.may_ask(frame.from) {
                self.membership.answer(&mut self.cx, from, (frame.from, frame.reads));
            }
            return;
        }
        let pace = items.iter().find_map(|item| match item {
            Item::More(More::Pace(pace)) => Some(*pace),
            _ => None,
        });
        if !self.detection.hear(&mut self.cx, at, beat, pace) {
            return;
        }
        if self.detection.is_set_back(beat) {
            // What this process has promised since is lost with its memory, as if its disk had gone back.
            return self.handle_refusal(from, Refusal::Rewound { highest: self.cx.identity.incarnation });
        }
        let (key, moved) = (self.detection.peers.at(at).key, self.detection.follow(at, from));
        self.detection.peers.at(at).reads = frame.reads;
        if let Some(sent) = self.detection.acknowledged(&self.cx, at, beat) {
            if frame.reads >= Minor::MORE {
                // The first release does not read its clocks together.
                self.handle_peer_clock(at, beat, sent, items);
            }
            if let Some(contact) = beat.survey.as_ref().and_then(|survey| survey.contact.as_ref()) {
                self.verdicts.contacts.hear(
                    contact,
                    beat.interval.get(),
                    written_after(&self.cx, beat, sent),
                );
            }
            if let Some(voucher) = &beat.voucher {
                self.on_voucher(at, voucher, sent);
            }
        }
        self.on_peer_status(at, from, beat);
        if moved && let Some(record) = self.membership.members.record(key) {
            self.cx.events.push(Event::AddrChanged { id: record.identity.id.clone(), addr: from });
        }
        self.detection.pass_check(&self.cx, key);
        if self.detection.on_fresh_heartbeat(&mut self.cx, at) {
            self.mark_reachable(key, from);
            self.publish_opinions();
            self.run_quorum();
        }
        // Choosing new neighbours may have moved the peer.
        if let Some((survey, at)) =
            beat.survey.as_ref().and_then(|survey| Some((survey, self.detection.peers.position(frame.from)?)))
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
    }

    /// Takes small messages to all members, whoever passes them on.
    fn on_broadcasts(&mut self, items: &[Item]) {
        for item in items {
            let Item::More(More::Hint(hint)) = item else { continue };
            let members = &self.membership.members;
            let Some(from) = members.by_instance(hint.instance_id()).filter(|from| *from != self.cx.key)
            else {
                continue;
            };
            if self.broadcasts.hear(self.cx.now.boot, from, hint, members)
                && let Some(record) = members.record(from)
            {
                let (topic, body) = (hint.topic().into(), hint.body().into());
                self.cx.events.push(Event::Told { from: record.identity.id.clone(), topic, body });
            }
        }
    }

    /// Handles the digest of a peer's table.
    fn on_survey(&mut self, at: usize, survey: &Survey) {
        self.send_observed_addr(at);
        let peer = self.detection.peers.at(at);
        let members = self.membership.members.table_for(peer.reads);
        if survey.digest.0 == members.digest() {
            peer.differs = None;
            self.become_ready();
            return;
        }
        let since = *peer.differs.get_or_insert(self.cx.now.boot);
        let to = (peer.addr, peer.instance.tag());
        let state = (self.seeds.ready, self.membership.updates.is_flood());
        self.membership.anti_entropy.on_difference(&mut self.cx, members, to, since, state);
    }

    /// Makes a known member a guest if it is no longer a peer and sends from its known address. Either too many of its
    /// heartbeats were lost, or the two nodes differ about who is whose neighbour. There is no need to ask the sender
    /// who it is, and the answer could be lost too.
    fn readmit_guest(&mut self, from: SocketAddr, instance: InstanceId, beat: &Heartbeat) -> Option<usize> {
        let key = self
            .membership
            .members
            .by_instance(instance)
            .filter(|_| !beat.returning && !self.is_stopped())?;
        let record = self.membership.members.listed(key).map(|slot| &slot.record);
        let record = record.filter(|record| is_same_place(record.addr, from))?.clone();
        if self.membership.rollbacks.rewound(&record.identity).is_some() {
            // The sender is refused when it introduces itself.
            return None;
        }
        self.take_guest(&record);
        self.detection.peers.position(instance)
    }

    /// Asks an unknown sender who it is, within limits.
    fn ask_stranger(&mut self, from: SocketAddr, instance: InstanceId) {
        self.cx.counters.strangers += 1;
        if self.detection.schedule.may_ask(instance) {
            self.cx.send(from, instance.tag(), &Head::Who, &[]);
        }
    }
}
