//! The warning that a request for a lease waits because there are no voters.

use std::time::Duration;

use crate::core::Node as Core;
use crate::core::holder::LeaseWait;
use crate::core::types::time::Now;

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
    pub(super) fn check(&mut self, core: &Core, clock: impl FnOnce() -> Now) -> bool {
        let wanted = core.quorum().leases().next().filter(|_| core.quorum().view().is_none());
        let wanted = wanted.map(|(lease, _)| (lease, clock()));
        let waits = wanted.filter(|&(lease, now)| core.why_waiting(now, lease) == Some(LeaseWait::NoVoters));
        let Some((lease, Now { boot: now, .. })) = waits else {
            *self = Self::default();
            return false;
        };
        if self.logged || now < *self.since.get_or_insert(now) + DELAY_INTERVALS * core.config().interval() {
            return false;
        }
        tracing::warn!(%lease, advice = %LeaseWait::NoVoters, "gossip.lease_needs_voters");
        self.logged = true;
        true
    }
}
