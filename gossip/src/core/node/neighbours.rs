//! Choosing the neighbours, and publishing opinions of them.

use super::Node;
use crate::core::detection::OpinionChange;
use crate::core::events::event::Event;

use crate::core::types::opinion::Opinion;

impl Node {
    /// Recomputes the neighbours after the members or voters have changed.
    pub(super) fn update_neighbours(&mut self) {
        let mut needed = self.needed();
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
        // In a large cluster, a node that is no voter gets vouchers only while it wants a lease.
        let renews = self.membership.is_full_mesh() || self.is_voter();
        self.quorum.set_renewing(renews);
        self.assign_rates();
        self.publish_opinions();
    }

    /// Marks the links that carry vouchers, which need the full heartbeat rate.
    pub(super) fn assign_rates(&mut self) {
        let to_all = self.membership.is_full_mesh() && self.is_voter();
        let voters = if self.quorum.relies_on_vouchers() { self.voter_keys() } else { Vec::new() };
        self.detection.assign_rates(
            &self.cx,
            |key| to_all || voters.contains(&key),
            |key| self.membership.place_of(key),
        );
        self.quorum.drop_unused_vouchers();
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
