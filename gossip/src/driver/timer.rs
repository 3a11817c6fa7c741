//! The timer that wakes the task, on the `boot` clock.
//!
//! On Linux this is a timerfd. Other systems and virtual hosts use a tokio timer, which wakes the
//! thread more often: periodically to advance the timer wheel, and whenever an earlier deadline is
//! set.

use std::io;
#[cfg(target_os = "linux")]
use std::os::fd::OwnedFd;
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

#[cfg(target_os = "linux")]
use rustix::time::{
    Itimerspec, TimerfdClockId, TimerfdFlags, TimerfdTimerFlags, Timespec, timerfd_create,
    timerfd_settime,
};
#[cfg(target_os = "linux")]
use tokio::io::unix::AsyncFd;
use tokio::time::{Sleep, sleep};

use super::clock::Clocks;

#[derive(Debug)]
pub(super) enum Alarm {
    #[cfg(target_os = "linux")]
    Timerfd(AsyncFd<OwnedFd>),
    Tokio(Pin<Box<Sleep>>),
}

impl Alarm {
    #[cfg_attr(not(target_os = "linux"), expect(unused_variables, reason = "there is no choice"))]
    pub(super) fn new(clocks: &Clocks) -> io::Result<Self> {
        #[cfg(target_os = "linux")]
        if !clocks.is_virtual() {
            let flags = TimerfdFlags::NONBLOCK | TimerfdFlags::CLOEXEC;
            let timer = timerfd_create(TimerfdClockId::Boottime, flags)?;
            return Ok(Self::Timerfd(super::net::readable::watch(timer)?));
        }
        Ok(Self::Tokio(Box::pin(sleep(Duration::ZERO))))
    }

    /// Sets the alarm to fire at `at`, or immediately if that has passed. This replaces any earlier
    /// deadline.
    pub(super) fn set(&mut self, at: Duration, clocks: &Clocks) -> io::Result<()> {
        match self {
            #[cfg(target_os = "linux")]
            Self::Timerfd(timer) => {
                const NEVER: Timespec = Timespec { tv_sec: 0, tv_nsec: 0 };
                // A time of zero would disarm the timer.
                let at = clocks.host_boot(at).max(Duration::from_nanos(1));
                let at =
                    Itimerspec { it_interval: NEVER, it_value: at.try_into().unwrap_or(NEVER) };
                timerfd_settime(timer.get_ref(), TimerfdTimerFlags::ABSTIME, &at)?;
            }
            Self::Tokio(sleep) => sleep.as_mut().reset(clocks.instant_of(at)),
        }
        Ok(())
    }

    /// Ready when the alarm fires. It may be spuriously ready after a reset, so callers must check
    /// the clock.
    pub(super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        match self {
            // The timer need not be read: setting it again clears it.
            #[cfg(target_os = "linux")]
            Self::Timerfd(timer) => {
                timer.poll_read_ready(cx).map_ok(|mut ready| ready.clear_ready())
            }
            Self::Tokio(sleep) => sleep.as_mut().poll(cx).map(Ok),
        }
    }
}
