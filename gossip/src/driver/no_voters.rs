//! The warning that a request for a lease waits because there are no voters.

use std::time::Duration;

use crate::core::driver_api::LeaseWait;
use crate::core::{Node as Core, Now};
use crate::log;

/// In heartbeat intervals: a node that has just joined a cluster with voters has received a view by
/// then. With less, such a node would warn without cause, and with more, the user would wait longer
/// for an explanation.
const DELAY_INTERVALS: u32 = 10;

/// Logs one warning each time that requests begin to wait for this reason.
#[derive(Debug, Default)]
pub(super) struct NoVotersWarning {
    since: Option<Duration>,
    logged: bool,
}

impl NoVotersWarning {
    /// Returns true if it has logged the warning now.
    pub(super) fn check(&mut self, core: &Core, clock: impl FnOnce() -> Now) -> bool {
        // The clock is read only while a lease is wanted without a view, which is rare.
        if let Some((lease, _)) = core.own_leases().next()
            && core.view().is_none()
            && let now = clock()
            && core.why_waiting(now, lease) == Some(LeaseWait::NoVoters)
        {
            let since = *self.since.get_or_insert(now.boot);
            if self.logged || now.boot < since + DELAY_INTERVALS * core.config().interval() {
                return false;
            }
            let lease = lease.clone();
            log::defer(
                move || tracing::warn!(%lease, advice = %LeaseWait::NoVoters, "gossip.lease_needs_voters"),
            );
            self.logged = true;
            return true;
        }
        *self = Self::default();
        false
    }
}
