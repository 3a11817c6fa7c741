//! Choosing the neighbours, and publishing opinions of them.

use super::Node;
use crate::core::detection::OpinionChange;
use crate::core::events::event::Event;
use crate::core::types::identity::Identity;
use crate::core::types::opinion::Opinion;

impl Node {
    /// Recomputes the neighbours after the members or voters have changed.
    pub(super) fn update_neighbours(&mut self) {
        let wanted =
            self.membership.neighbours(self.needed().into_iter().chain(self.state_relay()).collect());
        self.detection.observe(&wanted, self.cx.now.boot);
        self.report_opinions();
        for &key in &wanted {
            if self.detection.peers().get(key).is_none()
                && let Some(record) = self.membership.members.record(key)
            {
                self.detection.add_peer(&self.cx, record, true);
            }
        }
        let members = &self.membership.members;
        self.detection.withdraw_stale_opinions(|key, instance| {
            members.by_instance(instance).map(|_| members.of(key).is_some())
        });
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
            self.cx.counters.suspicions +=
                u64::from(matches!(change, OpinionChange::Opinion { opinion: Opinion::Suspect, .. }));
            let name = |key| self.membership.members.record(key).map(|record| &record.identity);
            let event = match change {
                OpinionChange::Opinion { key, incarnation, opinion, phi } => {
                    name(key).map(|target| Event::Opinion {
                        observer: self.cx.identity.id.clone(),
                        target: target.id.clone(),
                        incarnation,
                        opinion,
                        phi,
                    })
                }
                OpinionChange::Reason { key, incarnation, reason } => name(key).map(|target| {
                    let (observer, target) = (self.cx.identity.id.clone(), target.id.clone());
                    Event::SuspicionReason { observer, target, incarnation, reason }
                }),
                OpinionChange::Unobserved { key } => name(key).map(|Identity { id, incarnation, .. }| {
                    Event::Unobserved { id: id.clone(), incarnation: *incarnation }
                }),
            };
            event.into_iter().for_each(|event| self.cx.events.push(event));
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
