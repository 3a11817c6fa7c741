//! The two clocks of the host by which a lease ends, and an alarm.

use std::io;
use std::os::fd::OwnedFd;
use std::time::Duration;

use rustix::time::{
    ClockId, Itimerspec, TimerfdClockId, TimerfdFlags, TimerfdTimerFlags, Timespec, clock_gettime,
    timerfd_create, timerfd_settime,
};
use serde::{Deserialize, Serialize};
use tokio::io::Interest;
use tokio::io::unix::AsyncFd;

/// A moment on both clocks, as all processes of this host read them.
///
/// For its holder a lease expires when the first clock reaches the moment, and for the agent when the last one does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Moment {
    /// `CLOCK_BOOTTIME`, which also runs while the host sleeps.
    #[serde(with = "seconds")]
    pub(crate) boot: Duration,
    /// `CLOCK_MONOTONIC_RAW`, which is never slewed.
    #[serde(with = "seconds")]
    pub(crate) raw: Duration,
}

impl Moment {
    pub(crate) fn now() -> Self {
        let read = |clock| Duration::try_from(clock_gettime(clock)).unwrap_or_default();
        Self { boot: read(ClockId::Boottime), raw: read(ClockId::MonotonicRaw) }
    }

    pub(crate) fn plus(self, length: Duration) -> Self {
        Self { boot: self.boot.saturating_add(length), raw: self.raw.saturating_add(length) }
    }

    pub(crate) fn minus(self, length: Duration) -> Self {
        Self { boot: self.boot.saturating_sub(length), raw: self.raw.saturating_sub(length) }
    }

    /// The earlier of two moments, on each clock separately.
    pub(crate) fn earliest(self, other: Self) -> Self {
        Self { boot: self.boot.min(other.boot), raw: self.raw.min(other.raw) }
    }

    /// The later of two moments, on each clock separately.
    pub(crate) fn latest(self, other: Self) -> Self {
        Self { boot: self.boot.max(other.boot), raw: self.raw.max(other.raw) }
    }

    /// How long it is until the first clock shows this moment.
    pub(crate) fn until_first(self, now: Self) -> Duration {
        self.boot.saturating_sub(now.boot).min(self.raw.saturating_sub(now.raw))
    }

    /// How long it is until the last clock shows this moment.
    pub(crate) fn until_last(self, now: Self) -> Duration {
        self.boot.saturating_sub(now.boot).max(self.raw.saturating_sub(now.raw))
    }
}

/// Writes a time as seconds. What is left of a microsecond is dropped, so a promise never gets longer.
pub(crate) mod seconds {
    use std::time::Duration;

    use serde::{Deserialize as _, Deserializer, Serializer, de};

    pub(crate) fn serialize<S: Serializer>(time: &Duration, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_f64(time.as_micros() as f64 / 1e6)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Duration, D::Error> {
        Duration::try_from_secs_f64(f64::deserialize(from)?).map_err(de::Error::custom)
    }
}

/// An alarm clock. If the host sleeps too long, it rings as soon as the host wakes up, which ordinary timers do not.
#[derive(Debug)]
pub(crate) struct Alarm(AsyncFd<OwnedFd>);

impl Alarm {
    pub(crate) fn new() -> io::Result<Self> {
        let timer = timerfd_create(TimerfdClockId::Boottime, TimerfdFlags::NONBLOCK | TimerfdFlags::CLOEXEC)?;
        #[allow(
            deprecated,
            reason = "its successor is unsafe, for types that may change their descriptor: this one does not"
        )]
        AsyncFd::with_interest(timer, Interest::READABLE).map(Self)
    }

    /// Waits that long. A new call takes the place of the one before.
    pub(crate) async fn sleep(&self, wait: Duration) -> io::Result<()> {
        // Zero would switch the timer off.
        let it_value = Timespec::try_from(wait.max(Duration::from_nanos(1))).map_err(io::Error::other)?;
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

    const SECOND: Duration = Duration::from_secs(1);

    #[test]
    fn the_holder_goes_by_the_first_clock_and_the_agent_by_the_last() {
        let now = Moment { boot: 10 * SECOND, raw: 5 * SECOND };
        let then = Moment { boot: 12 * SECOND, raw: 8 * SECOND };
        assert_eq!((then.until_first(now), then.until_last(now)), (2 * SECOND, 3 * SECOND));
        assert_eq!(now.until_last(then), Duration::ZERO);
        let half = Moment { boot: 13 * SECOND, raw: 7 * SECOND };
        assert_eq!(then.earliest(half), Moment { boot: 12 * SECOND, raw: 7 * SECOND });
        assert_eq!(then.latest(half), Moment { boot: 13 * SECOND, raw: 8 * SECOND });
    }

    #[test]
    fn a_moment_survives_json_and_gets_no_later() {
        let moment = Moment { boot: Duration::new(9_999_999, 123_456_999), raw: Duration::ZERO };
        let text = serde_json::to_string(&moment).expect("writable");
        assert_eq!(text, r#"{"boot":9999999.123456,"raw":0.0}"#);
        let read: Moment = serde_json::from_str(&text).expect("readable");
        assert!(read.boot <= moment.boot && moment.boot - read.boot < Duration::from_micros(2));
        for bad in ["-1", "1e300", "null"] {
            let text = format!(r#"{{"boot":{bad},"raw":0}}"#);
            assert!(serde_json::from_str::<Moment>(&text).is_err(), "{bad}");
        }
    }

    #[tokio::test]
    async fn the_alarm_rings_each_time_and_not_early() {
        let alarm = Alarm::new().expect("a timer");
        for wait in [Duration::ZERO, Duration::from_millis(5), Duration::from_millis(1)] {
            let before = Moment::now();
            alarm.sleep(wait).await.expect("rings");
            assert!(Moment::now().boot - before.boot >= wait);
        }
        // One that is given up does not disturb the next.
        let given_up = tokio::time::timeout(Duration::from_millis(1), alarm.sleep(Duration::from_secs(60)));
        assert!(given_up.await.is_err());
        let before = Moment::now();
        alarm.sleep(Duration::from_millis(10)).await.expect("rings");
        assert!(Moment::now().boot - before.boot >= Duration::from_millis(10));
    }
}
