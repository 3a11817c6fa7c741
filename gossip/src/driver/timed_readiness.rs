//! A readiness that ends unless the application renews it.
//!
//! While it lasts, the entry for readiness has the value [`TIMED`]. Only that value expires, so
//! whatever else sets or removes the entry also cancels the time limit.

use std::time::Duration;

use crate::Metadata;
use crate::core::{Node as Core, Now};
use crate::error::SetError;
use crate::log;

/// Nodes of every release take any value but `false` for ready. This one is as long as `false`, so
/// the expiry never fails for lack of room in the metadata.
const TIMED: &str = "timed";

#[derive(Debug, Default)]
pub(super) struct TimedReadiness {
    /// When the readiness ends, unless that has passed.
    due: Option<Duration>,
}

impl TimedReadiness {
    /// Makes the node ready for `ttl` from now. Returns whether the metadata has changed.
    pub(super) fn renew(
        &mut self,
        core: &mut Core,
        now: Now,
        ttl: Duration,
    ) -> Result<bool, SetError> {
        let changed = core.set_metadata(now, Metadata::READY, TIMED)?;
        self.due = Some(now.boot.saturating_add(ttl));
        Ok(changed)
    }

    pub(super) fn due(&self) -> Option<Duration> {
        self.due
    }

    pub(super) fn handle_timeout(&mut self, core: &mut Core, now: Now) {
        if self.due.is_none_or(|due| now.boot < due) {
            return;
        }
        self.due = None;
        if core.record().metadata.value(Metadata::READY) != Some(TIMED) {
            return;
        }
        // This fails only if the node is leaving or has stopped. An evicted node accepts it, and
        // passes its metadata on to its next incarnation.
        let expired = core.set_metadata(now, Metadata::READY, "false");
        if expired.is_ok() {
            let advice = "the application has not renewed its readiness: check whether it runs";
            log::defer(move || tracing::warn!(advice, "gossip.readiness_expired"));
        }
    }
}
