//! Wakes the task at its next deadline, with few system calls.

use std::io;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use crate::driver::blocked_runtime::BlockDetector;
use crate::driver::clock::Clocks;
use crate::driver::timer::Alarm;

/// An alarm that is too early is reset once it is due within this fraction of the interval. A
/// larger part resets it for deadlines that will move again, and a smaller one lets it fire for
/// nothing more often.
const NEAR_DIVISOR: u32 = 8;

/// The alarm, and what it is set to.
pub(super) struct WakeTimer {
    alarm: Alarm,
    /// When the alarm fires, if it is set.
    armed: Option<Duration>,
    /// An alarm that fires within this time is nearly due.
    near: Duration,
    /// Present if other tasks may block the runtime.
    blocked: Option<BlockDetector>,
}

impl WakeTimer {
    pub(super) fn new(alarm: Alarm, interval: Duration, may_be_blocked: bool) -> Self {
        let blocked = may_be_blocked.then(|| BlockDetector::new(interval));
        Self { alarm, armed: None, near: interval / NEAR_DIVISOR, blocked }
    }

    /// Resets the alarm if it would fire after `deadline`. An alarm that would fire too early is
    /// left alone until it is nearly due, because the deadline often moves again, for example with
    /// each heartbeat.
    pub(super) fn set(
        &mut self,
        now: Duration,
        deadline: Duration,
        clocks: &Clocks,
    ) -> io::Result<()> {
        if let Some(armed) = self.armed
            && (armed == deadline || (now + self.near < armed && armed < deadline))
        {
            return Ok(());
        }
        self.armed = Some(deadline);
        self.alarm.set(deadline, clocks)
    }

    /// Notes that the task is about to wait.
    pub(super) fn begin_wait(&mut self) {
        if let Some(blocked) = &mut self.blocked {
            blocked.begin_wait();
        }
    }

    /// Ready when the alarm fires. Logs a warning if a blocked runtime has delayed that.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>, clocks: &Clocks) -> Poll<io::Result<()>> {
        ready!(self.alarm.poll(cx))?;
        let due = self.armed.take();
        if let (Some(due), Some(blocked)) = (due, &mut self.blocked) {
            blocked.woken(due, clocks.boot());
        }
        Poll::Ready(Ok(()))
    }
}
