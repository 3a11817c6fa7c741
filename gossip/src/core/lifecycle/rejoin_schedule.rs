//! When the next incarnation starts. The backoff passes from each incarnation to the next.

use std::time::Duration;

use super::RejoinReason;
use super::rejoin_backoff::RejoinBackoff;
use crate::core::context::Context;
use crate::core::context::timers::Timer;
use crate::core::failure_detection::reachability::Prospect;

/// For how long an evicted node that lacks most voters or members looks for proof that they run.
/// It is four rounds of the link test, which are enough for seven voters.
const PROOF_INTERVALS: u32 = 40;
/// For how long after one eviction another counts as a repetition. It is also the longest that a
/// node which reaches the voters waits for the other members.
const REPETITION_INTERVALS: u32 = 3000;

#[derive(Debug, Clone, Default)]
pub(crate) struct RejoinSchedule {
    backoff: RejoinBackoff,
    wait: Option<Wait>,
    /// When the previous incarnation ended.
    previous_end: Option<Duration>,
}

/// The wait of an incarnation that has ended.
#[derive(Debug, Clone, Copy)]
struct Wait {
    began: Duration,
    backoff_ends: Duration,
    /// Whether the node has found that it is cut off from running voters.
    was_cut_off: bool,
}

impl RejoinSchedule {
    /// Records whether the node is healthy, which determines the next backoff.
    pub(crate) fn note_health(&mut self, now: Duration, healthy: bool) {
        // The backoff would count the wait towards the lifetime of the next incarnation.
        if self.wait.is_none() {
            self.backoff.note(now, healthy);
        }
    }

    /// Starts the wait unless it has started already, and returns whether it is over.
    pub(crate) fn is_due(
        &mut self,
        cx: &mut Context,
        now: Duration,
        why: RejoinReason,
        prospect: Prospect,
    ) -> bool {
        let is_new = self.wait.is_none();
        let wait = self.wait.get_or_insert_with(|| Wait {
            began: now,
            backoff_ends: now + self.backoff.wait(why),
            was_cut_off: false,
        });
        let due = match prospect {
            // The repair is what the backoff was waiting for.
            Prospect::Connected if wait.was_cut_off => now,
            Prospect::Connected => wait.backoff_ends,
            Prospect::Unclear => {
                // An overload slows the link test down.
                let intervals = PROOF_INTERVALS * cx.budget.slowdown();
                wait.backoff_ends.max(wait.began + intervals * cx.config.interval)
            }
            Prospect::CutOff => {
                wait.was_cut_off = true;
                return false;
            }
        };
        if due > now {
            // At first the timer starts the link test.
            cx.timers.set(Timer::Rejoin, if is_new { now } else { due });
        }
        now >= due
    }

    /// Whether the previous incarnation has ended lately too.
    pub(crate) fn is_repeated(&self, cx: &Context, now: Duration) -> bool {
        self.previous_end.is_some_and(|end| now < end + REPETITION_INTERVALS * cx.config.interval)
    }

    /// When this incarnation has learnt that it has ended.
    pub(crate) fn ended_at(&self) -> Option<Duration> {
        self.wait.map(|wait| wait.began)
    }

    /// When the backoff ends, if there is one.
    pub(crate) fn due(&self) -> Option<Duration> {
        self.wait.filter(|wait| wait.backoff_ends > wait.began).map(|wait| wait.backoff_ends)
    }

    pub(crate) fn was_cut_off(&self) -> bool {
        self.wait.is_some_and(|wait| wait.was_cut_off)
    }

    /// Continues the schedule of the previous incarnation.
    pub(crate) fn inherit(&mut self, previous: &Self) {
        self.backoff = previous.backoff.clone();
        self.previous_end = previous.ended_at();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Config;
    use crate::core::budget::tests::overloaded;
    use crate::core::context::tests::context;

    #[test]
    fn an_overloaded_node_looks_longer_for_proof_that_the_voters_run() {
        for (is_overloaded, expected) in [(false, 40), (true, 200)] {
            let (mut cx, mut schedule) =
                (context(1, &Config::builder("wait")), RejoinSchedule::default());
            if is_overloaded {
                cx.budget = overloaded();
            }
            let (why, interval) = (RejoinReason::Evicted { epoch: None }, cx.config.interval);
            let is_due =
                |&at: &u32| schedule.is_due(&mut cx, at * interval, why, Prospect::Unclear);
            assert_eq!((0..1_000).find(is_due), Some(expected));
        }
    }
}
