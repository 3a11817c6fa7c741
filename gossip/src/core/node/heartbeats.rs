//! Routes the contents of a received heartbeat to the components. This path must not allocate.

use std::net::SocketAddr;

use super::Node;
use crate::core::budget::Work;
use crate::core::context::is_same_addr;
use crate::core::events::event::{Event, Refusal};
use crate::core::failure_detection::heartbeats::{TrustChange, written_after};
use crate::core::types::identity::InstanceId;
use crate::wire::{Extension, Frame, Head, Heartbeat, Item, Survey};

impl Node {
    pub(super) fn on_heartbeat(
        &mut self,
        from: SocketAddr,
        frame: &Frame,
        heartbeat: &Heartbeat,
        items: &[Item],
    ) {
        let mut known = self.detection.peers().position(frame.from);
        if known.is_none() && !heartbeat.returning {
            known = self.readmit_guest(from, frame.from);
        }
        // A sender with a view proves that a cluster exists. But an unknown one may be in the
        // cluster that this node abandoned.
        if known.is_some() || self.cx.config.abandoned.is_none() {
            self.voting.note_cluster_epoch(heartbeat.epoch);
        }
        let Some(at) = known else {
            // The sender's updates are ignored until it has joined. A sender that only answers this
            // node's heartbeats is not asked to identify itself, or the two nodes would keep adding
            // and removing each other.
            if !heartbeat.returning {
                self.request_identity(from, frame);
            }
            return;
        };
        if heartbeat.returning && !self.detection.peers()[at].neighbour {
            // Neither node regards the other as a neighbour. Without this check, they would answer
            // each other for ever.
            return;
        }
        if !self.is_addressee(frame) {
            // A heartbeat for another incarnation or node may be a replay. It proves no liveness or
            // address, but gets a limited reply.
            let may_reply = self.detection.schedule.may_request_identity(frame.from);
            if may_reply {
                self.identify_to(from, frame, None);
            }
            return;
        }
        let pace = items.iter().find_map(|item| match item {
            Item::Extension(Extension::Pace(pace)) => Some(*pace),
            _ => None,
        });
        let is_fresh = self.detection.record(&mut self.cx, at, from, heartbeat, pace);
        if !is_fresh {
            return;
        }
        if self.detection.is_rolled_back(heartbeat) {
            // This process has forgotten its votes and vouchers since the snapshot, as with
            // rolled-back storage.
            return self.handle_refusal(
                from,
                Refusal::RolledBack { highest: self.cx.identity.incarnation },
            );
        }
        let key = self.detection.peers()[at].key;
        let has_moved = self.detection.note_source(at, from);
        self.detection.note_status(&self.cx, at, heartbeat, frame.reads);
        // Clock samples, contacts and vouchers are all timed from this node's own acknowledged
        // heartbeat.
        if let Some(sent) = self.detection.note_ack(&self.cx, at, heartbeat) {
            if self.detection.peers()[at].acks.advanced_at() == Some(self.cx.now.boot) {
                self.note_round_trip(key);
                self.health.on_acknowledged(key, sent.boot);
            }
            self.handle_peer_clock(at, heartbeat, sent, items);
            if let Some(Survey { contact: Some(contact), .. }) = &heartbeat.survey {
                let written = written_after(&self.cx, heartbeat, sent);
                let (voting, env) = self.voting_and_surroundings();
                voting.on_contact(&env, (at, heartbeat), contact, written);
            }
            if let Some(voucher) = &heartbeat.voucher {
                let (voting, mut env) = self.voting_and_surroundings();
                voting.on_voucher(&mut env, at, voucher, sent);
            }
        }
        let hash = items.iter().find_map(|item| match item {
            Item::Extension(Extension::ViewHash(hash)) => Some(*hash),
            _ => None,
        });
        let (voting, mut env) = self.voting_and_surroundings();
        voting.on_peer_views(&mut env, at, heartbeat, hash);
        if has_moved {
            self.report_move(key, from);
        }
        self.renew_trust(at, heartbeat);
        // Choosing new neighbours may have moved the peer.
        if let Some(survey) = &heartbeat.survey
            && let Some(at) = self.detection.peers().position(frame.from)
        {
            self.on_survey(at, survey);
        }
        self.on_items(from, items, true);
        // Broadcasts and reports follow the records, which may introduce the members that they
        // name.
        self.on_broadcasts(items);
        for item in items {
            if let Item::Extension(Extension::Reachability(report)) = item {
                self.on_reachability(frame.from, *report, true);
            }
        }
        self.on_state_heartbeat(frame, items);
    }

    /// Takes a heartbeat as evidence that its sender runs. To bring back a member that pools have
    /// dropped, it must be timely.
    fn renew_trust(&mut self, at: usize, heartbeat: &Heartbeat) {
        let peer = &self.detection.peers()[at];
        let key = peer.key;
        let is_unreachable = !peer.is_trusted() && self.membership.is_unreachable(key);
        let may_be_old = (is_unreachable || peer.judgement.is_dropped(self.cx.now.boot))
            && !self.detection.is_timely(&self.cx, at, heartbeat);
        // The check of an unreachable member goes on, as a reply is evidence too.
        if !(is_unreachable && may_be_old) {
            self.reachability.on_heard(key);
        }
        let trust = self.detection.on_fresh_heartbeat(&mut self.cx, at, may_be_old);
        if trust == TrustChange::Regained {
            self.reachability.on_return(&self.detection, key);
        }
        if trust != TrustChange::None {
            self.mark_reachable(key, self.detection.peers()[at].addr);
            self.publish_opinions();
            // A suspicion round or a ballot may be waiting for this peer.
            self.run_voting();
        }
    }

    /// Delivers the broadcasts that a heartbeat or an update carries.
    pub(super) fn on_broadcasts(&mut self, items: &[Item]) {
        for item in items {
            let Item::Extension(Extension::Broadcast(broadcast)) = item else { continue };
            let members = &self.membership.members;
            let Some(from) = members.by_instance(broadcast.instance_id()) else { continue };
            // This node's own messages come back from its peers.
            if from == self.cx.key {
                continue;
            }
            let is_new = self.broadcasts.on_message(self.cx.now.boot, from, broadcast, members);
            if is_new && let Some(sender) = self.membership.identity(from) {
                self.cx.events.push(Event::Told {
                    from: sender.id.clone(),
                    topic: broadcast.topic().into(),
                    body: broadcast.body().into(),
                });
            }
        }
    }

    /// Compares a peer's digest of the member list with this node's.
    fn on_survey(&mut self, at: usize, survey: &Survey) {
        self.send_observed_addr(at);
        let peer = &self.detection.peers()[at];
        let to = peer.route();
        let members = self.membership.members.table();
        let differs = survey.digest.0 != members.digest();
        let Some(since) =
            self.detection.notes_mut(at).surveys.note_digest(differs, self.cx.now.boot)
        else {
            // Equal digests show that this node has caught up.
            self.health.on_caught_up();
            self.seeds.mark_caught_up();
            return self.become_ready();
        };
        let is_busy = self.membership.updates.is_flood() || self.is_in_mass_failure();
        let anti_entropy = &mut self.membership.anti_entropy;
        self.cx.within_budget(Work::AntiEntropy, |cx| {
            if self.detection.is_lossy() && anti_entropy.is_growing(cx) {
                anti_entropy.walk(cx, members, to);
            } else {
                anti_entropy.on_difference(
                    cx,
                    members,
                    to,
                    since,
                    (self.seeds.is_ready(), is_busy),
                );
            }
        });
    }

    /// Adds a known member as a guest again. Either too many of its heartbeats were lost, or the
    /// two nodes disagree about the rings. Asking it to identify itself is unnecessary, and the
    /// reply could be lost too. An unreachable member must send from its known address.
    fn readmit_guest(&mut self, from: SocketAddr, instance: InstanceId) -> Option<usize> {
        let members = &self.membership.members;
        let key = members.by_instance(instance)?;
        let record = members.listed(key)?.record.clone();
        let may_have_moved =
            self.membership.is_unreachable(key) && !is_same_addr(record.addr, from);
        if self.is_stopped() || may_have_moved {
            return None;
        }
        if self.membership.rollbacks.rolled_back_from(&record.identity).is_some() {
            // The sender is refused when it sends a join request.
            return None;
        }
        self.add_guest(&record);
        self.detection.peers().position(instance)
    }

    /// Asks an unknown sender to identify itself, rate-limited.
    fn request_identity(&mut self, from: SocketAddr, frame: &Frame) {
        self.cx.counters.strangers += 1;
        let may_ask = self.detection.schedule.may_request_identity(frame.from);
        if may_ask {
            self.reply(from, frame, &Head::Who);
        }
    }
}
