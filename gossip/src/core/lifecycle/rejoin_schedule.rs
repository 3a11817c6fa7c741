//! When the next incarnation starts. This state passes from each incarnation to the next.

use std::time::Duration;

use super::RejoinReason;
use super::rejoin_backoff::RejoinBackoff;
use crate::core::context::timers::{Timer, Timers};

#[derive(Debug, Clone, Default)]
pub(crate) struct RejoinSchedule {
    backoff: RejoinBackoff,
    /// When the next incarnation starts, if this one has ended.
    due: Option<Duration>,
}

impl RejoinSchedule {
    /// Records whether the node is healthy, which determines the next backoff.
    pub(crate) fn note_health(&mut self, now: Duration, healthy: bool) {
        // The backoff would count the wait towards the lifetime of the next incarnation.
        if self.due.is_none() {
            self.backoff.note(now, healthy);
        }
    }

    /// Starts the backoff unless it has started already, and returns when it ends.
    pub(crate) fn start_backoff(
        &mut self,
        now: Duration,
        why: RejoinReason,
        timers: &mut Timers,
    ) -> Duration {
        let due = *self.due.get_or_insert_with(|| now + self.backoff.wait(why));
        if due > now {
            timers.set(Timer::Rejoin, due);
        }
        due
    }

    pub(crate) fn due(&self) -> Option<Duration> {
        self.due
    }

    /// Continues the schedule of the previous incarnation.
    pub(crate) fn inherit(&mut self, previous: &Self) {
        self.backoff = previous.backoff.clone();
    }
}
