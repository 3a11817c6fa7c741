//! Choosing the neighbours, and publishing opinions of them.

use super::Node;
use crate::core::context::route_to;
use crate::core::detection::{Links, OpinionChange};
use crate::core::events::event::Event;
use crate::core::types::metadata::Metadata;
use crate::core::types::opinion::Opinion;
use crate::wire::{Head, Item};

/// The most members to which a node sends its record at once, so that the burst fits into the
/// socket's buffer. In a larger cluster, the record may have to wait for anti-entropy.
const DIRECT_RECIPIENTS_MAX: usize = 128;

impl Node {
    /// Recomputes the neighbours after the members or voters have changed.
    pub(super) fn update_neighbours(&mut self) {
        let mut needed = self.voting.needed(&self.cx, &self.membership);
        needed.extend(self.state_relay());
        let wanted = self.membership.neighbours(needed);
        self.detection.observe(&wanted, self.cx.now.boot);
        self.report_opinions();
        for &key in &wanted {
            if self.detection.peers().get(key).is_none()
                && let Some(record) = self.membership.members.record(key)
            {
                self.detection.add_peer(&self.cx, record, true);
            }
        }
        // Opinions of nodes that are no longer observed would otherwise stay published.
        let members = &self.membership.members;
        self.detection.withdraw_stale_opinions(|key, instance| {
            members.by_instance(instance).map(|_| members.of(key).is_some())
        });
        let (voting, mut env) = self.voting_and_surroundings();
        voting.on_neighbours_chosen(env.cx, env.membership.is_full_mesh());
        voting.assign_rates(&mut env);
        self.publish_opinions();
    }

    /// Once an interval: says in this node's metadata whether it is partially connected.
    pub(super) fn judge_connectivity(&mut self) {
        // An evicted node gets no replies, and is soon left without neighbours. What it had found
        // out must pass to its next incarnation.
        if self.must_rejoin().is_some() {
            return;
        }
        self.detection.judge_links(&mut self.cx, &mut self.prober);
        let is_published = self.record().metadata.is_partially_connected();
        match self.detection.links() {
            Links::Partial if !is_published => {
                // The application may have left room for draining and no more. The node then stays
                // in the pools.
                let mut trial = self.record().metadata.clone();
                let fits = trial.set(Metadata::DRAINING, "true").is_ok()
                    && trial.set(Metadata::CONNECTED, "partially").is_ok();
                if fits
                    && self
                        .membership
                        .set_metadata(&mut self.cx, Metadata::CONNECTED, "partially")
                        .is_ok()
                {
                    self.send_own_record_to_members();
                }
            }
            Links::Working if is_published => {
                self.membership.remove_metadata(&mut self.cx, Metadata::CONNECTED);
            }
            _ => {}
        }
    }

    /// A partially connected node's heartbeats mostly get nowhere, and the members that it reaches
    /// need not be its neighbours.
    fn send_own_record_to_members(&mut self) {
        let items = [Item::Record(self.record().clone())];
        for (key, slot) in self.membership.members.iter().take(DIRECT_RECIPIENTS_MAX) {
            if key != self.cx.key {
                let (addr, tag) = route_to(&slot.record);
                self.cx.send(addr, tag, &Head::Delta, &items);
            }
        }
    }

    pub(super) fn report_opinions(&mut self) {
        while let Some(change) = self.detection.poll() {
            if matches!(change, OpinionChange::Opinion { opinion: Opinion::Suspect, .. }) {
                self.cx.counters.suspicions += 1;
            }
            let (OpinionChange::Opinion { key, .. }
            | OpinionChange::Reason { key, .. }
            | OpinionChange::Unobserved { key }) = change;
            // The member may have been removed since the change was queued.
            let Some(identity) = self.membership.identity(key) else { continue };
            let observer = self.cx.identity.id.clone();
            let target = identity.id.clone();
            self.cx.events.push(match change {
                OpinionChange::Opinion { incarnation, opinion, phi, .. } => {
                    Event::Opinion { observer, target, incarnation, opinion, phi }
                }
                OpinionChange::Reason { incarnation, reason, .. } => {
                    Event::SuspicionReason { observer, target, incarnation, reason }
                }
                OpinionChange::Unobserved { .. } => {
                    Event::Unobserved { id: target, incarnation: identity.incarnation }
                }
            });
        }
    }

    /// Reports and publishes this node's opinions, if they have changed.
    pub(super) fn publish_opinions(&mut self) {
        self.report_opinions();
        let known = self.membership.own_opinions();
        if let Some(opinions) = self.detection.opinions(&self.cx, known.as_deref()) {
            self.spread_opinions(&opinions);
        }
    }

    /// The same, if the last input has changed one.
    pub(super) fn publish_changed_opinions(&mut self) {
        if self.detection.has_changes() {
            self.publish_opinions();
        }
    }
}
