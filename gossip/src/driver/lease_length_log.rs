//! The warning that the configured lease length has no effect.

use std::time::Duration;

use crate::core::Node as Core;
use crate::log;

/// Checks once in the life of a process, so that a length that was changed on purpose costs one
/// line.
#[derive(Debug)]
pub(super) struct LeaseLengthWarning {
    /// The length that the user has set, until it has been checked.
    configured: Option<Duration>,
}

impl LeaseLengthWarning {
    pub(super) const fn new(configured: Option<Duration>) -> Self {
        Self { configured }
    }

    pub(super) fn check(&mut self, core: &Core) {
        // Until this node has met the others, its stored view may be out of date.
        if self.configured.is_some()
            && core.join_progress().knows_members
            && let Some(view) = core.view()
            && let Some(configured) = self.configured.take()
            && let in_force = view.lease_length.get()
            && configured != in_force
        {
            let advice = "the setting applies only at the bootstrap: to change the length, call \
                          Node::change_lease_length or run `gossipd lease length`; to keep it, \
                          remove the setting or make it equal";
            log::defer(move || {
                tracing::warn!(?configured, ?in_force, advice, "gossip.lease_length_ignored");
            });
        }
    }
}
