//! The warnings that the list of initial voters is not in force: before the bootstrap because some
//! of them are missing, and after it because the cluster has fewer voters.

use std::time::Duration;

use super::incidents::IncidentLog;
use crate::core::Node as Core;
use crate::{Event, log};

/// As long as an initial voter waits before it reports the others as missing. It also leaves time
/// for a change of voters that follows the start.
const DELAY: Duration = Duration::from_secs(10);

/// The fewest voters of which one may fail. A cluster with as many may have shrunk on purpose.
const REDUNDANT_VOTERS: usize = 3;

/// Checks each of the two once in the life of a process.
#[derive(Debug)]
pub(super) struct InitialVotersWarning {
    due: Duration,
    has_checked_missing: bool,
    has_checked_count: bool,
}

impl InitialVotersWarning {
    pub(super) fn new(now: Duration) -> Self {
        Self { due: now + DELAY, has_checked_missing: false, has_checked_count: false }
    }

    pub(super) fn check(&mut self, core: &Core, log: &mut IncidentLog, now: Duration) {
        if now >= self.due {
            self.check_missing(core, log, now);
            self.check_count(core);
        }
    }

    /// Only an initial voter reports the others as missing. But if the voters are listed under
    /// names that no host has, no node is one.
    fn check_missing(&mut self, core: &Core, log: &mut IncidentLog, now: Duration) {
        let voters = core.config().voters();
        let has_checked = std::mem::replace(&mut self.has_checked_missing, true);
        if has_checked || core.view().is_some() || voters.contains(&core.identity().id) {
            return;
        }
        let names =
            Vec::from_iter(voters.iter().filter(|name| core.member(name).is_none()).cloned());
        if !names.is_empty() {
            log.handle_problem(core, &Event::FoundersMissing { names }, now);
        }
    }

    fn check_count(&mut self, core: &Core) {
        let Some(view) = core.view() else { return };
        // Until this node has met the others, its stored view may be out of date.
        if self.has_checked_count
            || !core.join_progress().knows_members
            || view.voter_config.next.is_some()
        {
            return;
        }
        self.has_checked_count = true;
        let (configured, voters) = (core.config().voters(), &view.voter_config.voters);
        // Automatic voters grow with the cluster.
        if voters.len() >= configured.len().min(REDUNDANT_VOTERS) || core.config().auto_voters {
            return;
        }
        let configured = configured.to_vec();
        let mut in_force = Vec::from_iter(voters.iter().map(|(_, name)| name.clone()));
        in_force.sort_unstable();
        let advice = "the setting applies only at the bootstrap, so all leases stop if one voter \
                      fails: to add voters, call Node::change_voters or run `gossipd voters NAMES`";
        log::defer(move || tracing::warn!(?configured, ?in_force, advice, "gossip.voters_ignored"));
    }
}
