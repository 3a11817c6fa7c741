//! Clock readings. The core never reads a clock: the driver passes the readings in.

use std::time::Duration;

use serde::{Deserialize, Serialize};

/// Simultaneous readings of the host's clocks.
///
/// Take them after each receive call (once per batch), and just before handling a timeout. `boot`
/// and `raw` may have any origin that is fixed while the node runs. If either goes back, the node
/// uses its highest reading.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Now {
    /// The monotonic clock that keeps running while the host is suspended (`CLOCK_BOOTTIME`). All
    /// timers run on it.
    pub boot: Duration,
    /// The monotonic clock that is never slewed (`CLOCK_MONOTONIC_RAW`). A lease expires as soon as
    /// either monotonic clock passes its deadline; a voter considers its voucher expired only when
    /// both have.
    pub raw: Duration,
    /// The wall clock since the Unix epoch, if available. It is only reported and compared: no
    /// order or expiry uses it.
    pub wall: Option<Duration>,
}

/// For hosts with only one monotonic clock.
impl From<Duration> for Now {
    fn from(monotonic: Duration) -> Self {
        Self { boot: monotonic, raw: monotonic, wall: None }
    }
}

/// A point in time on both monotonic clocks of a node, such as the expiry of a voucher (rule V6).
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

    /// Whether this moment has passed on at least one clock: the expiry test for the receiver of a
    /// voucher.
    pub fn passed_on_either(self, now: Self) -> bool {
        now.boot >= self.boot || now.raw >= self.raw
    }

    /// Whether this moment has passed on both clocks: the expiry test for the voter that gave the
    /// voucher.
    pub fn passed_on_both(self, now: Self) -> bool {
        now.boot > self.boot && now.raw > self.raw
    }
}

impl From<Now> for Moment {
    fn from(now: Now) -> Self {
        Self { boot: now.boot, raw: now.raw }
    }
}

/// A clock offset: guaranteed bounds, in microseconds, on how far one clock is ahead of another
/// (behind, if negative).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClockOffset {
    /// The lower bound.
    pub at_least: i64,
    /// The upper bound.
    pub at_most: i64,
}
