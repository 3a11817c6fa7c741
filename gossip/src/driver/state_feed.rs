//! Publishes the members' key/value state, so that handles read it without asking the task.

use tokio::sync::watch;

use crate::core::Node as Core;
use crate::core::driver_api::Flushed;
use crate::core::driver_api::state::{Snapshot, Status};
use crate::log;

#[derive(Debug, Clone, Default)]
pub(crate) struct Published {
    pub(crate) snapshot: Snapshot,
    /// Whether the core has caught up.
    pub(crate) caught_up: bool,
    /// How far the latest flush has come.
    pub(crate) flushed: Flushed,
}

#[derive(Debug, Default)]
pub(crate) struct StateFeed(pub(crate) watch::Sender<Published>);

impl StateFeed {
    /// Publishes what has changed. Only the task calls this.
    pub(crate) fn publish(&self, core: &Core) {
        let old = self.0.borrow();
        let changed = core.state().filter(|snapshot| !snapshot.is_same(&old.snapshot));
        let caught_up = core.is_state_caught_up();
        let flushed = core.flushed();
        if changed.is_none() && caught_up == old.caught_up && flushed == old.flushed {
            return;
        }
        let snapshot = changed.unwrap_or(&old.snapshot).clone();
        drop(old);
        // The old snapshot is freed after the lock that readers take is released.
        let old = self
            .0
            .send_replace(Published { snapshot: snapshot.clone(), caught_up, flushed })
            .snapshot;
        for (member, state) in snapshot.iter() {
            // Warn only when a member becomes stale, and not at every later change.
            if state.status() == Status::Stale
                && old.of(member).is_none_or(|state| state.status() != Status::Stale)
            {
                let advice = if state.exceeds_limits() {
                    "its state does not fit: raise state_member_max or state_total_max on this node"
                } else {
                    "its state does not arrive: check that datagrams of 1,200 bytes pass in both \
                     directions, and that the link is not overloaded"
                };
                let member = member.clone();
                log::defer(move || tracing::warn!(%member, advice, "gossip.state_stale"));
            }
        }
    }
}
