//! Queries about suspicion levels.

use std::collections::BTreeMap;
use std::time::Duration;

use super::Node;
use crate::core::types::identity::NodeId;
use crate::core::types::suspicion_level::SuspicionLevel;

/// Suspicion levels.
impl Node {
    /// How strongly this node suspects another. `None` for its own name, and for one that is
    /// unknown, forgotten or has left. A dead member has a level while the view has its tombstone,
    /// but in a new process only once that has joined, or has waited for `seed_retry_max`.
    ///
    /// The call scans no list of members. Time beyond the next [timeout](Self::poll_timeout) counts
    /// only once that has been handled, as it may be a pause of this process.
    pub fn suspicion_level(&self, id: &NodeId, now: Duration) -> Option<SuspicionLevel> {
        self.health.level(&self.evidence_reader(), id, self.awake_until(now))
    }

    /// The [`suspicion_level`](Self::suspicion_level) of each of the other
    /// [`members`](Self::members). The dead are no members.
    pub fn suspicion_levels(&self, now: Duration) -> BTreeMap<NodeId, SuspicionLevel> {
        let names = self.membership.members.iter_listed().map(|(_, slot)| &slot.record.identity.id);
        names.filter_map(|id| Some((id.clone(), self.suspicion_level(id, now)?))).collect()
    }

    /// The latest time up to `now` that is known to be no local pause.
    fn awake_until(&self, now: Duration) -> Duration {
        now.min(self.cx.timers.next().unwrap_or_default()).max(self.cx.now.boot)
    }
}
