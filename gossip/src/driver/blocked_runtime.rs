//! Notices that the program has blocked the runtime that its node runs on. Otherwise its operator would look for the reason on the
//! host or in the network.

use std::thread::{self, ThreadId};
use std::time::Duration;

use super::clock::busy;

/// How often this is logged at most. A program that blocks once does so again.
const LOG_EVERY: Duration = Duration::from_secs(60);

/// Compares how late the task is woken with how long its thread was busy meanwhile.
#[derive(Debug)]
pub(super) struct Blocked {
    /// A later wake-up than this matters to leases and to other nodes' opinions.
    late: Duration,
    /// The thread that the task waits on, and for how long that had been busy by then.
    waits: Option<(ThreadId, Duration)>,
    logged: Option<Duration>,
}

impl Blocked {
    pub(super) fn new(interval: Duration) -> Self {
        Self { late: interval / 2, waits: None, logged: None }
    }

    /// Notes that the task begins to wait.
    pub(super) fn waits(&mut self) {
        self.waits = busy().map(|busy| (thread::current().id(), busy));
    }

    /// Logs that the runtime was blocked, if it was. The task was to be woken at `due`, and was woken `now`.
    pub(super) fn woken(&mut self, due: Duration, now: Duration) {
        let late = now.saturating_sub(due);
        let Some((thread, before)) = self.waits.take().filter(|_| late > self.late) else { return };
        // On another thread there is nothing to compare with.
        let busy =
            busy().filter(|_| thread == thread::current().id()).map(|busy| busy.saturating_sub(before));
        if busy.is_some_and(|busy| is_own_doing(late, busy)) && self.may_log(now) {
            let advice = "this runtime was blocked by its own program: see `start_on_thread`";
            tracing::warn!(?late, ?busy, advice, "gossip.runtime_blocked");
        }
    }

    fn may_log(&mut self, now: Duration) -> bool {
        let may = self.logged.is_none_or(|at| now >= at + LOG_EVERY);
        if may {
            self.logged = Some(now);
        }
        may
    }
}

/// Whether a thread that was busy for so long has caused a delay itself. On a crowded machine, it gets only a part of the time. A
/// thread that was stopped or starved uses none, nor does one that sleeps: that cannot be told from a stopped process.
fn is_own_doing(late: Duration, busy: Duration) -> bool {
    busy >= late / 4
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    #[test]
    fn only_a_busy_thread_has_blocked_itself() {
        assert!(is_own_doing(SECOND, SECOND) && is_own_doing(SECOND, SECOND / 3));
        assert!(!is_own_doing(SECOND, SECOND / 10) && !is_own_doing(SECOND, Duration::ZERO));
    }

    #[test]
    fn it_is_logged_once_in_a_while() {
        let mut blocked = Blocked::new(SECOND / 10);
        let logged = (0..150).filter(|&second| blocked.may_log(second * SECOND));
        assert!(logged.eq([0, 60, 120]));
    }
}
