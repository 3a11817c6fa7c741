//! The timer that wakes the task, on the `boot` clock.
//!
//! On Linux this is a timerfd. Other systems use a tokio timer, which wakes the thread more often:
//! periodically to advance the timer wheel, and whenever an earlier deadline is set.

use std::io;
use std::task::{Context, Poll};
use std::time::Duration;

use super::clock::Clocks;

pub(super) use system::Alarm;

#[cfg(target_os = "linux")]
mod system {
    use std::os::fd::OwnedFd;

    use rustix::time::{
        Itimerspec, TimerfdClockId, TimerfdFlags, TimerfdTimerFlags, Timespec, timerfd_create,
        timerfd_settime,
    };
    use tokio::io::unix::AsyncFd;

    use super::*;

    #[derive(Debug)]
    pub(in super::super) struct Alarm {
        timer: AsyncFd<OwnedFd>,
    }

    impl Alarm {
        pub(in super::super) fn new() -> io::Result<Self> {
            let flags = TimerfdFlags::NONBLOCK | TimerfdFlags::CLOEXEC;
            let timer = timerfd_create(TimerfdClockId::Boottime, flags)?;
            Ok(Self { timer: crate::driver::net::readable::watch(timer)? })
        }

        /// Sets the alarm to fire at `at`, or immediately if that has passed. This replaces any
        /// earlier deadline.
        pub(in super::super) fn set(&mut self, at: Duration, clocks: &Clocks) -> io::Result<()> {
            const NEVER: Timespec = Timespec { tv_sec: 0, tv_nsec: 0 };
            // A time of zero would disarm the timer.
            let at = clocks.host_boot(at).max(Duration::from_nanos(1));
            let at = Itimerspec { it_interval: NEVER, it_value: at.try_into().unwrap_or(NEVER) };
            timerfd_settime(self.timer.get_ref(), TimerfdTimerFlags::ABSTIME, &at)?;
            Ok(())
        }

        /// Ready when the alarm fires. It may be spuriously ready after a reset, so callers must
        /// check the clock.
        pub(in super::super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
            // The timer need not be read: setting it again clears it.
            self.timer.poll_read_ready(cx).map_ok(|mut guard| guard.clear_ready())
        }
    }
}

#[cfg(not(target_os = "linux"))]
mod system {
    use std::future::Future;
    use std::pin::Pin;

    use tokio::time::{Instant, Sleep, sleep_until};

    use super::*;

    #[derive(Debug)]
    pub(in super::super) struct Alarm {
        sleep: Pin<Box<Sleep>>,
    }

    impl Alarm {
        pub(in super::super) fn new() -> io::Result<Self> {
            Ok(Self { sleep: Box::pin(sleep_until(Instant::now())) })
        }

        pub(in super::super) fn set(&mut self, at: Duration, clocks: &Clocks) -> io::Result<()> {
            self.sleep.as_mut().reset(Instant::now() + at.saturating_sub(clocks.boot()));
            Ok(())
        }

        pub(in super::super) fn poll(&mut self, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
            self.sleep.as_mut().poll(cx).map(Ok)
        }
    }
}
