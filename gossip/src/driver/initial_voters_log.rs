//! The warning that initial voters are missing, on a node that is not one of them.
//!
//! Such a node reports no event. But if the voters are listed under names that no host has, every
//! node is such a node.

use std::time::Duration;

use super::incidents::IncidentLog;
use crate::Event;
use crate::core::Node as Core;

/// As long as an initial voter waits before it reports the others as missing.
const DELAY: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub(super) struct InitialVotersWarning {
    /// When to check. It is done once.
    due: Option<Duration>,
}

impl InitialVotersWarning {
    pub(super) fn new(now: Duration) -> Self {
        Self { due: Some(now + DELAY) }
    }

    pub(super) fn check(&mut self, core: &Core, log: &mut IncidentLog, now: Duration) {
        let voters = core.config().voters();
        if self.due.take_if(|due| now >= *due).is_none()
            || core.quorum().view().is_some()
            || voters.contains(&core.identity().id)
        {
            return;
        }
        let names = Vec::from_iter(voters.iter().filter(|name| !core.is_listed(name)).cloned());
        if !names.is_empty() {
            log.handle_problem(core, &Event::FoundersMissing { names }, now);
        }
    }
}
