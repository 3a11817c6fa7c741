//! Dispatches received datagrams, and merges the records and opinions in them.

use std::net::SocketAddr;
use std::sync::Arc;

use super::Node;
use super::incoming::Incoming;
use crate::core::budget::Work;
use crate::core::events::event::{Event, Refusal};
use crate::core::failure_detection::heartbeats::peer::Peer;
use crate::core::lifecycle::End;
use crate::core::membership::anti_entropy;
use crate::core::membership::members::Merged;
use crate::core::types::opinion::Opinions;
use crate::core::types::record::{Record, Status};
use crate::wire::{Extension, Frame, Head, Item, Reach, Reachability, Tag};

impl Node {
    pub(super) fn on_frame(&mut self, from: SocketAddr, frame: &Frame, items: &[Item], len: usize) {
        if !self.is_acceptable(frame) {
            self.cx.counters.senseless += 1;
            return;
        }
        let incoming = Incoming::classify(frame, items);
        // Two flapping nodes must not answer each other's answers. A prober is warned with its
        // reply.
        if !matches!(incoming, Incoming::Excluded(_)) && !matches!(frame.head, Head::Ping { .. }) {
            self.warn_of_flapping(frame.from);
        }
        if mutant!(TakesAnyDatagramForAnswer)
            && let Some(key) = self.membership.members.by_instance(frame.from)
        {
            self.health.on_reply(&self.cx, key, false);
        }
        // A transfer of state can be long, and its datagrams say nothing about membership.
        if let Incoming::State(message) = incoming {
            let from = self.detection.reply_addr(frame.from, from);
            return self.on_state_message(from, frame, message);
        }
        if !matches!(incoming, Incoming::Heartbeat(_)) {
            // More is likely to follow, so the driver must keep reading promptly.
            self.last_exchange = self.cx.now.boot;
            // An evicted node gets replies, but no heartbeats. A member that doubts this node may
            // have stopped them too.
            let members = &self.membership.members;
            let sender = members.by_instance(frame.from);
            if !self.is_evicted()
                && sender.is_none_or(|it| members.doubt(it, self.cx.key).is_none())
            {
                self.detection.note_other_datagram(&mut self.cx, frame.from);
            }
        }
        if self.membership.members.unreachable().has_marks() {
            let (tracker, mut env) = self.reachability_and_surroundings();
            tracker.check_sender(&mut env, frame.from);
        }
        if self.membership.stale.is_active()
            && let Some(key) = self.membership.members.by_instance(frame.from)
        {
            self.membership.stale.confirm(&self.cx, key);
        }
        self.note_sign_of_life(frame.from);
        match incoming {
            Incoming::Heartbeat(heartbeat) => self.on_heartbeat(from, frame, heartbeat, items),
            Incoming::JoinRequest { sender, reply } => {
                self.on_join_request(from, frame, sender, reply, items, len);
            }
            Incoming::JoinReply { sender, observed } => {
                self.on_join_reply(from, frame, sender, observed, items);
            }
            Incoming::Refused(reason) => self.on_refused(from, frame, reason),
            Incoming::Who => self.on_who(from, frame),
            Incoming::Probe => self.on_probe_message(from, frame, items),
            Incoming::AntiEntropy => {
                // Replies are never held back, but they postpone this node's own exchanges.
                let before = self.cx.budget.spent();
                self.on_anti_entropy(frame, items);
                self.cx.budget.charge_since(Work::AntiEntropy, before);
            }
            // Such a member may have no peer that it reaches, so any member takes its record.
            Incoming::Excluded(record) if !self.is_stranger(frame.from) => {
                self.on_record(from, record, true);
            }
            Incoming::Updates | Incoming::Excluded(_) => {
                self.on_updates(from, frame, items);
            }
            Incoming::UnreachableMembers if !self.is_stranger(frame.from) => {
                self.on_unreachable_members(items);
            }
            Incoming::UnreachableMembers | Incoming::State(_) => {}
            Incoming::Exit(notice) => self.on_exit(notice),
            Incoming::Leave(record) => self.on_leave(from, frame, record),
            Incoming::LeaveAck(version) => self.lifecycle.on_leave_ack(frame.from, version),
            Incoming::Quorum { envelope, batch } => {
                let from = self.detection.reply_addr(frame.from, from);
                self.offer_to_voting(|voting, env| {
                    voting.on_message(env, from, frame, envelope, batch)
                });
            }
            Incoming::Invalid => self.cx.counters.senseless += 1,
        }
        self.publish_changed_opinions();
    }

    /// Whether a datagram may be for this incarnation. One for an earlier incarnation or another
    /// node may be a replay.
    fn is_acceptable(&self, frame: &Frame) -> bool {
        match frame.head {
            // These senders may not know this incarnation yet, and are told. A ping changes no
            // state, and a leave is final.
            Head::Heartbeat(_) | Head::JoinRequest { .. } | Head::Ping { .. } | Head::Leave => true,
            _ => frame.to == Tag::default() || self.is_addressee(frame),
        }
    }

    /// Whether a datagram names this incarnation as its receiver, so that it is no replay from
    /// before this node's start.
    pub(super) fn is_addressee(&self, frame: &Frame) -> bool {
        frame.to == self.cx.instance.tag()
    }

    /// Sends a message without items to the sender of `frame`.
    pub(super) fn reply(&mut self, from: SocketAddr, frame: &Frame, head: &Head) {
        self.cx.send(from, frame.from.tag(), head, &[]);
    }

    fn on_anti_entropy(&mut self, frame: &Frame, items: &[Item]) {
        // Anti-entropy runs only between peers.
        let Some(to) = self.detection.route(frame.from) else { return };
        let cx = &mut self.cx;
        let members = self.membership.members.table();
        let tables = (members, &self.membership.stale);
        let held = match &frame.head {
            Head::Summary { bucket, sums } => {
                return anti_entropy::on_summary(cx, members, to, *bucket, sums);
            }
            Head::Versions { first, last } => {
                anti_entropy::on_versions(cx, tables, to, (*first, *last), items)
            }
            _ => {
                let held = anti_entropy::on_want(cx, tables, to, items);
                self.membership.send_leave_records(cx, to, items);
                held
            }
        };
        // The peer may lack these members because they are gone, so that counts as its report. A
        // member that answers the check is sent in the next exchange.
        for key in held {
            if let Some(slot) = self.membership.members.of(key) {
                let (incarnation, reach) = (slot.incarnation(), Reach::Unreachable);
                self.on_reachability(frame.from, Reachability { key, incarnation, reach }, false);
            }
        }
    }

    /// Merges what anti-entropy found missing. Other nodes have it already, so only the sender's
    /// own new opinions are disseminated.
    fn on_updates(&mut self, from: SocketAddr, frame: &Frame, items: &[Item]) {
        let Some(&Peer { key, .. }) = self.detection.peers().by_instance(frame.from) else {
            return;
        };
        for item in items {
            match item {
                Item::Extension(Extension::Reachability(report)) => {
                    self.on_reachability(frame.from, *report, false);
                }
                Item::Extension(Extension::ProbeRefused(nonce)) => {
                    self.detection.on_probe_refused(&mut self.cx, frame.from, *nonce);
                }
                Item::Extension(Extension::FailureReports(reports)) => {
                    self.on_reports((key, frame.from), reports);
                }
                Item::Record(record) => {
                    // Other nodes that list the member as unreachable have missed its leave too.
                    let is_missed =
                        record.status == Status::Left && self.membership.has_unreachable();
                    self.on_record(from, record, is_missed);
                }
                Item::Opinions(opinions) => {
                    self.merge_opinions(opinions, opinions.observer == key);
                    self.detection.note_sent_by(key, opinions);
                }
                _ => {}
            }
        }
        self.on_broadcasts(items);
        let (tracker, mut env) = self.reachability_and_surroundings();
        tracker.dispute(&mut env, (from, frame.from), items);
    }

    /// Merges records and opinions from any node. If `disseminate` is true, the new ones are queued
    /// for dissemination.
    pub(super) fn on_items(&mut self, from: SocketAddr, items: &[Item], disseminate: bool) {
        for item in items {
            match item {
                Item::Record(record) => self.on_record(from, record, disseminate),
                Item::Opinions(opinions) => self.merge_opinions(opinions, disseminate),
                _ => {}
            }
        }
    }

    /// Merges a record, and tells the sender if the node that it describes has left since.
    fn on_record(&mut self, from: SocketAddr, record: &Arc<Record>, disseminate: bool) {
        let merged = self.learn_record(record, disseminate);
        if matches!(merged, Merged::Older | Merged::Ended { .. }) {
            self.membership.answer_stale(&mut self.cx, from, record);
        }
    }

    pub(super) fn learn_record(&mut self, record: &Arc<Record>, disseminate: bool) -> Merged {
        let key = record.identity.id.key();
        if key == self.cx.key {
            return self.learn_own_record(record);
        }
        let view = self.voting.view();
        if let Some(highest) = self.membership.ended_up_to(view, record) {
            return Merged::Ended { highest };
        }
        if record.status != Status::Left
            && let Some(highest) = self.membership.rollbacks.rolled_back_from(&record.identity)
        {
            // The sender did not know that the record's storage was rolled back. That process may
            // never join here, so refuse it now.
            let refused = Head::Refused(Refusal::RolledBack { highest });
            self.cx.send(record.addr, record.identity.instance_id().tag(), &refused, &[]);
            return Merged::Ended { highest };
        }
        let merged = self.membership.learn(&mut self.cx, view, record);
        self.membership.stale.confirm(&self.cx, key);
        match &merged {
            Merged::New | Merged::NewIncarnation(_) => {
                self.voting.reset_estimate(key);
                if matches!(merged, Merged::NewIncarnation(_)) {
                    self.flaps.note_failure_of(&self.cx, key);
                    self.publish_flapping();
                }
                self.detection.remove_peer(key, self.cx.now.boot);
                self.reachability.clear(&mut self.cx, key);
                self.health.on_joined(key, record.identity.incarnation);
                self.seeds.note_join(record);
                self.update_neighbours();
                self.detection.end_presumption(Some(key));
                if matches!(merged, Merged::New) {
                    let (tracker, mut env) = self.reachability_and_surroundings();
                    tracker.probe_new_member(&mut env, key);
                }
            }
            Merged::Newer(before) => self.detection.update_peer(&self.cx, before, record),
            Merged::Left(_) => {
                self.detection.remove_peer(key, self.cx.now.boot);
                self.update_neighbours();
            }
            Merged::Conflict { known } => {
                self.lifecycle.report_conflict(&mut self.cx, &record.identity, *known);
                return merged;
            }
            _ => return merged,
        }
        if record.metadata.is_partially_connected() {
            let slowness = self.detection.slowness(&self.cx);
            self.reachability.note_renewal(key, slowness);
            // After a rejoin, the last record of a crashed member is new too.
            if !matches!(merged, Merged::New) || !self.health.is_missing(key) {
                self.health.on_indirect_reply(&self.cx, key, slowness);
            }
        }
        self.membership.disseminate(&mut self.cx, record, disseminate);
        merged
    }

    /// Handles a record with this node's name: an echo, a name conflict or a later incarnation.
    fn learn_own_record(&mut self, record: &Record) -> Merged {
        let own = &self.cx.identity;
        let other = &record.identity;
        if own.id != other.id {
            // The two names differ, but have the same hash.
            self.cx.counters.conflicts += 1;
            return Merged::Collision;
        }
        if other.incarnation > own.incarnation {
            let incarnation = other.incarnation;
            self.cx.events.push(Event::Superseded { incarnation });
            self.lifecycle.stop(&mut self.cx, End::Superseded { incarnation });
            return Merged::Known;
        }
        if other.incarnation < own.incarnation {
            return Merged::Ended { highest: own.incarnation };
        }
        if other.boot != own.boot {
            let known = own.boot;
            self.lifecycle.report_conflict(&mut self.cx, other, known);
            return Merged::Conflict { known };
        }
        // A leaving node's newest record is its leave record, which is not in its own member list.
        if record.version > self.record().version && !self.lifecycle.is_announcing_leave() {
            // Another node has a higher version than this node has issued. The owner's record must
            // become the newest again.
            self.membership.rewrite(&mut self.cx, |own| own.version = record.version);
        }
        Merged::Known
    }

    /// Merges the opinions of any observer, which may be this node.
    fn merge_opinions(&mut self, opinions: &Arc<Opinions>, disseminate: bool) {
        if opinions.observer != self.cx.key {
            return self.on_opinions(opinions, disseminate);
        }
        // As with records, the owner must have the newest version.
        let own = self.membership.own_opinions().map(|own| own.version);
        if opinions.incarnation == self.cx.identity.incarnation && own < Some(opinions.version) {
            self.detection.exceed(opinions.version);
            self.publish_opinions();
        }
    }
}
