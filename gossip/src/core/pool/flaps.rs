//! Flap damping: a member that is removed on suspicion again and again stays out for a while, so
//! that its keys do not move each time.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::NodeId;

/// A second removal within this time of the last failure counts as flapping. With less, a member
/// that fails once a minute would never count.
const REMEMBERED: Duration = Duration::from_secs(120);
/// A flapping member returns this long after its last failure began. A longer time damps slower
/// flapping too, and leaves a repaired member idle for longer.
const KEPT_OUT: Duration = Duration::from_secs(30);

/// The members that were removed on suspicion lately.
#[derive(Debug, Clone, Default)]
pub(super) struct Flaps {
    removed: BTreeMap<NodeId, History>,
    /// When members were removed on this node's suspicion alone. That counts once others agree,
    /// which may take longer than the hold time.
    unconfirmed: BTreeMap<NodeId, Duration>,
}

/// What speaks against a member that is not in the pool.
#[derive(Debug, Clone, Copy)]
pub(super) struct Evidence {
    /// Whether two observers or the voters suspect it.
    pub is_suspected: bool,
    /// Observers that have suspected a member often do not trust it again between two flaps. Its
    /// next flap then shows only in this.
    pub is_unreachable: bool,
}

impl Evidence {
    fn adds_to(self, earlier: Self) -> bool {
        (self.is_suspected && !earlier.is_suspected)
            || (self.is_unreachable && !earlier.is_unreachable)
    }
}

#[derive(Debug, Clone)]
struct History {
    /// When the latest failure began.
    failed_at: Duration,
    evidence: Evidence,
    /// Whether the member was removed twice, and has not returned since.
    is_kept_out: bool,
}

impl Flaps {
    pub(super) fn note_removal(&mut self, id: &NodeId, now: Duration) {
        let is_kept_out = self.removed.contains_key(id);
        // Whatever the next update shows belongs to this failure.
        let evidence = Evidence { is_suspected: true, is_unreachable: true };
        self.removed.insert(id.clone(), History { failed_at: now, evidence, is_kept_out });
    }

    pub(super) fn note_unconfirmed_removal(&mut self, id: &NodeId, now: Duration) {
        self.unconfirmed.insert(id.clone(), now);
    }

    /// Notes that a member takes work again.
    pub(super) fn note_recovery(&mut self, id: &NodeId) {
        self.unconfirmed.remove(id);
    }

    /// Notes the present evidence against a member that is not in the pool. Each new failure
    /// restarts the time for which it is kept out.
    pub(super) fn observe(&mut self, id: &NodeId, evidence: Evidence, now: Duration) {
        if evidence.is_suspected && self.unconfirmed.remove(id).is_some() {
            self.note_removal(id, now);
        }
        let Some(history) = self.removed.get_mut(id) else { return };
        if evidence.adds_to(history.evidence) {
            history.failed_at = now;
        }
        history.evidence = evidence;
    }

    pub(super) fn keeps_out(&self, id: &NodeId) -> bool {
        self.removed.get(id).is_some_and(|history| history.is_kept_out)
    }

    /// Lets members return whose time is up, and forgets old removals.
    pub(super) fn expire(&mut self, now: Duration) {
        self.unconfirmed.retain(|_, removed_at| now.saturating_sub(*removed_at) < REMEMBERED);
        self.removed.retain(|_, history| {
            let age = now.saturating_sub(history.failed_at);
            history.is_kept_out &= age < KEPT_OUT;
            age < REMEMBERED
        });
    }

    /// When the next member may return.
    pub(super) fn next_return(&self) -> Option<Duration> {
        let kept_out = self.removed.values().filter(|history| history.is_kept_out);
        kept_out.map(|history| history.failed_at.saturating_add(KEPT_OUT)).min()
    }
}
