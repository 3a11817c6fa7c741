//! Choosing the neighbours, and publishing opinions of them.

use super::Node;
use crate::core::events::event::Event;
use crate::core::failure_detection::heartbeats::OpinionChange;
use crate::core::types::opinion::Opinion;

impl Node {
    /// Recomputes the neighbours after the members or voters have changed.
    pub(super) fn update_neighbours(&mut self) {
        let mut needed = self.voting.needed(&self.cx, &self.membership);
        let contacts = self.reachability.contacts().iter();
        needed.extend(contacts.filter(|key| self.membership.members.of(**key).is_some()));
        let wanted = self.membership.neighbours(needed);
        self.detection.observe(&wanted, self.cx.now.boot);
        self.health.note_change();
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
