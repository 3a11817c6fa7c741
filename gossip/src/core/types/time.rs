//! Readings of the host's clocks. The core never reads a clock itself: its caller passes the readings in.

use std::time::Duration;

/// Readings of all the host's clocks, taken at the same moment.
///
/// For a datagram, take them after the receive has returned (once per batch, after the batch). For a timeout, take them
/// right before the call. `boot` and `raw` are measured from any origin that stays the same while the node lives. If
/// one of these two goes back, its highest reading so far is used.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Now {
    /// The monotonic clock that keeps running while the host is suspended (`CLOCK_BOOTTIME`). All timers run on it.
    pub boot: Duration,
    /// The monotonic clock that is never slewed (`CLOCK_MONOTONIC_RAW`). A lease ends when the first of the two clocks
    /// says so, a promise when the last one does.
    pub raw: Duration,
    /// The wall clock, as the time since the Unix epoch, if there is one. It is only reported and compared: nothing is
    /// ordered by it, and nothing expires by it.
    pub wall: Option<Duration>,
}

/// For hosts with only one monotonic clock.
impl From<Duration> for Now {
    fn from(monotonic: Duration) -> Self {
        Self { boot: monotonic, raw: monotonic, wall: None }
    }
}

/// A moment, on both clocks of a node. A promise ends for its holder when the first clock says so, and for its giver when the
/// last one does (V6).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Moment {
    /// The moment on the clock that keeps running while the host is suspended.
    pub boot: Duration,
    /// The moment on the clock that is never slewed.
    pub raw: Duration,
}

impl Moment {
    /// The moment that is `length` later, on both clocks.
    #[must_use]
    pub fn plus(self, length: Duration) -> Self {
        Self { boot: self.boot.saturating_add(length), raw: self.raw.saturating_add(length) }
    }

    /// The later of two moments, on each clock separately.
    #[must_use]
    pub fn latest(self, other: Self) -> Self {
        Self { boot: self.boot.max(other.boot), raw: self.raw.max(other.raw) }
    }

    /// Whether this moment has passed on at least one clock. This is the test for a node that relies on a promise.
    pub fn passed_on_either(self, now: Self) -> bool {
        now.boot >= self.boot || now.raw >= self.raw
    }

    /// Whether this moment has passed on both clocks. This is the test for the node that gave the promise.
    pub fn passed_on_both(self, now: Self) -> bool {
        now.boot > self.boot && now.raw > self.raw
    }
}

impl From<Now> for Moment {
    fn from(now: Now) -> Self {
        Self { boot: now.boot, raw: now.raw }
    }
}
