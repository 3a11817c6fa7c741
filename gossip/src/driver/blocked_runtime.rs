//! Detects that the application has blocked the node's runtime, so that operators do not blame the
//! host or the network.

use std::thread::{self, ThreadId};
use std::time::Duration;

use super::clock::thread_cpu_time;
use crate::log;

/// The minimum time between warnings. A program that blocks once usually does so again, so less
/// would fill the log, and with more an operator could not tell whether it still does.
const LOG_INTERVAL: Duration = Duration::from_mins(1);
/// A delay counts from this fraction of the heartbeat interval on. A smaller part would report
/// harmless jitter, and with a larger one the node could be suspected without a warning that says
/// why.
const LATE_DIVISOR: u32 = 2;
/// A thread has caused a delay if it was busy for this fraction of it. A larger part would miss a
/// thread that shares its CPU, and a smaller one would blame a thread that was starved.
const BUSY_DIVISOR: u32 = 4;

/// Compares the task's wake-up delay with the CPU time that its thread used meanwhile.
#[derive(Debug)]
pub(super) struct BlockDetector {
    /// A longer delay than this affects leases and other nodes' opinions.
    late: Duration,
    /// The thread on which the task began to wait, and its CPU time at that moment.
    wait_start: Option<(ThreadId, Duration)>,
    logged: Option<Duration>,
}

impl BlockDetector {
    pub(super) fn new(interval: Duration) -> Self {
        Self { late: interval / LATE_DIVISOR, wait_start: None, logged: None }
    }

    pub(super) fn begin_wait(&mut self) {
        self.wait_start = thread_cpu_time().map(|busy| (thread::current().id(), busy));
    }

    /// Logs a warning if the runtime was blocked. The task was due to wake at `due`, and woke at
    /// `now`.
    pub(super) fn woken(&mut self, due: Duration, now: Duration) {
        let late = now.saturating_sub(due);
        let Some((thread, before)) = self.wait_start.take() else { return };
        // The CPU times of different threads are not comparable.
        if late <= self.late || thread != thread::current().id() {
            return;
        }
        let busy = thread_cpu_time().map(|busy| busy.saturating_sub(before));
        if busy.is_some_and(|busy| caused_delay(late, busy)) && self.may_log(now) {
            let advice = "this runtime was blocked by its own program: see `start_on_thread`";
            log::defer(move || tracing::warn!(?late, ?busy, advice, "gossip.runtime_blocked"));
        }
    }

    fn may_log(&mut self, now: Duration) -> bool {
        let may = self.logged.is_none_or(|at| now >= at + LOG_INTERVAL);
        if may {
            self.logged = Some(now);
        }
        may
    }
}

/// Whether a thread that used `busy` of CPU time caused the delay itself. On a loaded machine it
/// gets only a share of the CPU. A stopped or starved thread uses none; neither does a sleeping
/// one, which is therefore not detected.
fn caused_delay(late: Duration, busy: Duration) -> bool {
    busy >= late / BUSY_DIVISOR
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    #[test]
    fn only_a_busy_thread_has_blocked_itself() {
        assert!(caused_delay(SECOND, SECOND) && caused_delay(SECOND, SECOND / 3));
        assert!(!caused_delay(SECOND, SECOND / 10) && !caused_delay(SECOND, Duration::ZERO));
    }

    #[test]
    fn it_is_logged_once_in_a_while() {
        let mut blocked = BlockDetector::new(SECOND / 10);
        let logged = (0..150).filter(|&second| blocked.may_log(second * SECOND));
        assert!(logged.eq([0, 60, 120]));
    }
}
