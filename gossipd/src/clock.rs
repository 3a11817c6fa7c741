//! The two clocks of the host by which a lease expires.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};
use serde::{Deserialize, Serialize};

const CLOCKS: [ClockId; 2] = cfg_select! {
    target_os = "linux" => [ClockId::Boottime, ClockId::MonotonicRaw],
    // Other systems have neither of these two.
    _ => [ClockId::Monotonic; 2],
};

/// A moment on both clocks, as all processes of this host read them.
///
/// For its holder a lease expires when the first clock reaches the moment, and for the agent when
/// the last one does.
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
        let [boot, raw] =
            CLOCKS.map(|clock| Duration::try_from(clock_gettime(clock)).unwrap_or_default());
        if cfg!(target_os = "linux") {
            return Self { boot, raw };
        }
        static LATEST: AtomicU64 = AtomicU64::new(0);
        let now = never_earlier(&LATEST, raw);
        Self { boot: now, raw: now }
    }

    pub(crate) fn plus(self, length: Duration) -> Self {
        Self { boot: self.boot.saturating_add(length), raw: self.raw.saturating_add(length) }
    }

    #[cfg_attr(not(target_os = "linux"), allow(dead_code, reason = "only `lease hold` needs it"))]
    pub(crate) fn minus(self, length: Duration) -> Self {
        Self { boot: self.boot.saturating_sub(length), raw: self.raw.saturating_sub(length) }
    }

    /// The earlier of two moments, on each clock separately.
    #[cfg_attr(not(target_os = "linux"), allow(dead_code, reason = "only `lease hold` needs it"))]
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

/// The `reading`, or the `latest` one if that is later. Apple derives its monotonic clock from the
/// wall clock, so it can step back by some microseconds.
fn never_earlier(latest: &AtomicU64, reading: Duration) -> Duration {
    let nanos = u64::try_from(reading.as_nanos()).unwrap_or(u64::MAX);
    Duration::from_nanos(latest.fetch_max(nanos, Ordering::Relaxed).max(nanos))
}

/// Writes a time as seconds. What is left of a microsecond is dropped, so a promise never gets
/// longer.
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
    fn a_clock_that_steps_back_stands_still_instead() {
        let latest = AtomicU64::new(0);
        let read = [2, 1, 3].map(|seconds| never_earlier(&latest, seconds * SECOND).as_secs());
        assert_eq!(read, [2, 2, 3]);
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
}
