//! Stepping down when a refusal or a view ends this incarnation. The quorum itself handles expired
//! vouchers.

use std::net::SocketAddr;

use super::Node;
use crate::core::consensus::quorum::View;
use crate::core::events::event::{Event, Refusal};
use crate::core::lifecycle::RejoinReason;
use crate::core::membership::storage_rollback;

impl Node {
    /// Steps down if the refusal ends this incarnation, and stops using the storage if that was
    /// rolled back.
    pub(super) fn step_down(&mut self, reason: Refusal) {
        if reason.highest() < Some(self.cx.identity.incarnation) {
            return;
        }
        if matches!(reason, Refusal::RolledBack { .. }) {
            self.voting.disable_storage();
        }
        // A leaving node may learn that it has already left.
        if !self.is_leaving() {
            self.voting.handle_own_refusal();
        }
    }

    /// Records a refusal, so that the driver learns of it even if events are lost, and reports it.
    pub(super) fn report_refusal(&mut self, by: SocketAddr, reason: Refusal) {
        self.lifecycle.note_refusal(self.cx.identity.incarnation, self.is_ready(), reason);
        self.cx.events.push(Event::Refused { by, reason });
    }

    /// Steps down if a lease holder in `view` outranks this incarnation (I2). That happens if, at
    /// its start, neither the other nodes nor its own storage remembered the highest incarnation of
    /// its name.
    pub(super) fn check_lease_owners(&mut self, view: &View) {
        let Some(owner) = view.outranks(&self.cx.identity) else { return };
        let highest = owner.incarnation;
        // Later views list the same holder, and must not repeat the event.
        if self.lifecycle.refused_up_to() >= Some(highest) {
            return;
        }
        let (reason, why) = match storage_rollback::rolled_back_from(owner, &self.cx.identity) {
            Some(highest) => (Refusal::RolledBack { highest }, RejoinReason::RolledBack),
            None => (Refusal::Incarnation { highest }, RejoinReason::TooLow),
        };
        self.step_down(reason);
        self.lifecycle.record_refusal(highest, why);
        self.cx.events.push(Event::Refused { by: self.record().addr, reason });
    }
}
