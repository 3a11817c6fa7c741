//! The shards whose handlers have ended by themselves, and when they may start again.

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;

use crate::placement::ShardId;

/// The delay before a restart grows by this much with each failure in a row, up to so many times.
/// Each restart may take a decision of the voters, but shards must be back soon after an outage.
const RESTART_DELAY: Duration = Duration::from_secs(1);
const RESTART_DELAYS_MAX: u32 = 3;
/// A shard has recovered once it has run for this long. It exceeds the longest delay, so after a
/// shared outage all participants have restarted before the first counts as sound.
const RECOVERED_AFTER: Duration = Duration::from_secs(4);
/// A failure that comes this long after the last one begins a new row.
const ROW_GAP_MAX: Duration = Duration::from_mins(2);

#[derive(Default)]
pub(super) struct Failures(BTreeMap<ShardId, Failure>);

struct Failure {
    at: Instant,
    in_a_row: u32,
    /// How long the shard must run to have recovered.
    recovery: Duration,
}

impl Failure {
    fn restart_at(&self) -> Instant {
        self.at + self.in_a_row * RESTART_DELAY
    }
}

impl Failures {
    /// Notes the failure of a call that `began` then.
    pub(super) fn note(&mut self, id: ShardId, began: Instant, now: Instant) {
        let failure = match self.0.get(&id).filter(|last| now < last.at + ROW_GAP_MAX) {
            // A handler that fails by a timeout must outlast that.
            Some(last) => Failure {
                at: now,
                in_a_row: RESTART_DELAYS_MAX.min(last.in_a_row + 1),
                recovery: RECOVERED_AFTER + (now - began),
            },
            None => Failure { at: now, in_a_row: 1, recovery: RECOVERED_AFTER },
        };
        self.0.insert(id, failure);
    }

    pub(super) fn retain(&mut self, is_own: impl Fn(&ShardId) -> bool) {
        self.0.retain(|id, _| is_own(id));
    }

    pub(super) fn contains(&self, id: ShardId) -> bool {
        self.0.contains_key(&id)
    }

    pub(super) fn is_delayed(&self, id: ShardId, now: Instant) -> bool {
        self.0.get(&id).is_some_and(|failure| now < failure.restart_at())
    }

    pub(super) fn next_restart(&self, now: Instant) -> Option<Instant> {
        self.0.values().map(Failure::restart_at).filter(|&at| at > now).min()
    }

    /// How many shards have not recovered, given for how long each has been running again.
    pub(super) fn unrecovered(&self, running_for: impl Fn(ShardId) -> Duration) -> usize {
        self.0.iter().filter(|(id, failure)| running_for(**id) < failure.recovery).count()
    }
}
