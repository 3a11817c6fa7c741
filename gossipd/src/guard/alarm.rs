//! A timer that also expires while the host is suspended.

use std::io;
use std::os::fd::OwnedFd;
use std::time::Duration;

use rustix::time::{
    Itimerspec, TimerfdClockId, TimerfdFlags, TimerfdTimerFlags, Timespec, timerfd_create,
    timerfd_settime,
};
use tokio::io::Interest;
use tokio::io::unix::AsyncFd;

/// An alarm clock. If the host sleeps too long, it rings as soon as the host wakes up, which
/// ordinary timers do not.
#[derive(Debug)]
pub(super) struct Alarm(AsyncFd<OwnedFd>);

impl Alarm {
    pub(super) fn new() -> io::Result<Self> {
        let timer = timerfd_create(
            TimerfdClockId::Boottime,
            TimerfdFlags::NONBLOCK | TimerfdFlags::CLOEXEC,
        )?;
        #[allow(
            deprecated,
            reason = "its successor is unsafe, for types that may change their descriptor: this \
                      one does not"
        )]
        AsyncFd::with_interest(timer, Interest::READABLE).map(Self)
    }

    /// Waits that long. A new call takes the place of the one before.
    pub(super) async fn sleep(&self, wait: Duration) -> io::Result<()> {
        // Zero would switch the timer off.
        let it_value =
            Timespec::try_from(wait.max(Duration::from_nanos(1))).map_err(io::Error::other)?;
        let once = Itimerspec { it_interval: Timespec::default(), it_value };
        timerfd_settime(&self.0, TimerfdTimerFlags::empty(), &once)?;
        loop {
            let mut ready = self.0.readable().await?;
            let rung = ready.try_io(|timer| Ok(rustix::io::read(timer.get_ref(), &mut [0; 8])?));
            if let Ok(rung) = rung {
                return rung.map(drop);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::Moment;

    #[tokio::test]
    async fn the_alarm_rings_each_time_and_not_early() {
        let alarm = Alarm::new().expect("a timer");
        for wait in [Duration::ZERO, Duration::from_millis(5), Duration::from_millis(1)] {
            let before = Moment::now();
            alarm.sleep(wait).await.expect("rings");
            assert!(Moment::now().boot - before.boot >= wait);
        }
        // One that is given up does not disturb the next.
        let given_up =
            tokio::time::timeout(Duration::from_millis(1), alarm.sleep(Duration::from_mins(1)));
        assert!(given_up.await.is_err());
        let before = Moment::now();
        alarm.sleep(Duration::from_millis(10)).await.expect("rings");
        assert!(Moment::now().boot - before.boot >= Duration::from_millis(10));
    }
}
