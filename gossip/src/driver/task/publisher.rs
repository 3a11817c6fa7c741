//! Publishes the core's events and status to the handles.

use std::sync::Arc;

use tokio::sync::{broadcast, watch};

use crate::Event;
use crate::core::Node as Core;
use crate::core::driver_api::{ClusterId, VoterContact};
use crate::driver::contact::MemberContact;
use crate::driver::error::StopReason;
use crate::driver::shared_status::SharedStatus;

/// The task's state that handles can watch.
#[derive(Debug, Clone, Default)]
pub(crate) struct Status {
    /// Increases whenever members or opinions change, also across incarnations.
    pub(crate) revision: u64,
    pub(crate) contact: MemberContact,
    /// The cluster id, once known.
    pub(crate) cluster_id: Option<ClusterId>,
    /// Why the task ended. By the time this is set, the socket is closed and the storage is
    /// unlocked.
    pub(crate) stopped: Option<StopReason>,
}

/// The task's ends of the channels to the handles.
pub(super) struct Publisher {
    shared_status: Arc<SharedStatus>,
    events: broadcast::Sender<Event>,
    status: watch::Sender<Status>,
    /// The core's revision when the status was last published.
    core_revision: u64,
    voter_contact: VoterContact,
}

impl Publisher {
    pub(super) fn new(
        status: watch::Sender<Status>,
        events: broadcast::Sender<Event>,
        shared_status: Arc<SharedStatus>,
        core: &Core,
    ) -> Self {
        let voter_contact = core.standing().contact;
        shared_status.publish_voter_contact(voter_contact);
        Self { shared_status, events, status, core_revision: 0, voter_contact }
    }

    /// Publishes the contact with the voters, if it has changed.
    pub(super) fn publish_voter_contact(&mut self, core: &Core) {
        let contact = core.standing().contact;
        if contact != self.voter_contact {
            self.voter_contact = contact;
            self.shared_status.publish_voter_contact(contact);
        }
    }

    pub(super) fn publish_event(&self, event: Event) {
        // There may be no subscribers.
        _ = self.events.send(event);
    }

    /// Publishes the members' key/value state, if it has changed.
    pub(super) fn publish_state(&self, core: &Core) {
        self.shared_status.state.publish(core);
    }

    /// Publishes what has changed in the status. It is read from the core's state, because events
    /// may be dropped.
    pub(super) fn publish_status(&mut self, core: &Core, contact: MemberContact) {
        let cluster_id = core.view().map(|view| view.cluster_id);
        self.status.send_if_modified(|s| {
            let before = (s.contact, s.cluster_id);
            s.contact = contact;
            // A new incarnation starts without this, but handles keep what they have learnt.
            s.cluster_id = cluster_id.or(s.cluster_id);
            before != (s.contact, s.cluster_id)
        });
        let revision = core.revision();
        if revision != self.core_revision {
            self.core_revision = revision;
            self.status.send_modify(|s| s.revision += 1);
        }
    }

    /// Notes that the core was replaced by that of a new incarnation.
    pub(super) fn handle_rejoin(&mut self) {
        // The new core counts its revisions anew, and may by chance have reached the same number as
        // the old one.
        self.core_revision = u64::MAX;
    }

    /// Publishes why the task has ended, and only then closes the channels, so that a subscriber
    /// always finds the reason.
    pub(super) fn close(self, reason: StopReason) {
        self.status.send_modify(|s| s.stopped = Some(reason));
    }
}
