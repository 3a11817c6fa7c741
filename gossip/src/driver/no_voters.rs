//! The warning that a request for a lease waits because there are no voters.

use std::time::Duration;

use crate::LeaseWait;
use crate::core::Node as Core;

/// In heartbeat intervals: a node that has just joined a cluster with voters has received a view by then.
const DELAY_INTERVALS: u32 = 10;

/// Logs one warning each time that requests begin to wait for this reason.
#[derive(Debug, Default)]
pub(super) struct NoVotersWarning {
    since: Option<Duration>,
    logged: bool,
}

impl NoVotersWarning {
    /// Returns true if it has logged the warning now.
    pub(super) fn check(&mut self, core: &Core, clock: impl FnOnce() -> Duration) -> bool {
        let wanted = core.quorum().leases().next().filter(|_| core.quorum().view().is_none());
        let Some((lease, _)) =
            wanted.filter(|(lease, _)| core.why_waiting(lease) == Some(LeaseWait::NoVoters))
        else {
            *self = Self::default();
            return false;
        };
        let now = clock();
        if self.logged || now < *self.since.get_or_insert(now) + DELAY_INTERVALS * core.config().interval() {
            return false;
        }
        tracing::warn!(%lease, advice = %LeaseWait::NoVoters, "gossip.lease_needs_voters");
        self.logged = true;
        true
    }
}
