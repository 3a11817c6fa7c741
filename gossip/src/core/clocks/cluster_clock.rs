//! What a node's clock shows, until it has heard more.

use std::time::Duration;

use super::bounds::Bounds;
use super::local::wall_over_raw;
use super::median::Middle;
use super::offset::{Ahead, drifted, micros};
use crate::core::clock::{Moment, Now};

/// The cluster's time, as far as one node knows it: the median of the voters' wall clocks.
///
/// It can be read for a while without asking the node, which makes the bounds wider. It is kept against the node's `raw` clock, so
/// that setting the wall clock spoils nothing.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Clock {
    pub(super) middle: Middle,
    /// When that was known.
    pub(super) at: Moment,
    /// Since when nothing newer is known of the voters' clocks, in microseconds on the `raw` clock.
    pub(super) as_of: i64,
    pub(super) drift: f64,
    pub(super) good_for: Duration,
}

impl Clock {
    /// One that shows nothing.
    pub const UNKNOWN: Self = Self {
        middle: Middle::UNKNOWN,
        at: Moment { boot: Duration::ZERO, raw: Duration::ZERO },
        as_of: 0,
        drift: 0.0,
        good_for: Duration::ZERO,
    };

    /// The cluster's time. `None` if this node does not know most of the voters' clocks.
    pub fn now(&self, now: Now) -> Option<Bounds> {
        let ahead = self.over_raw(now)?;
        let at = |micros: i64| Duration::from_micros(u64::try_from(micros).unwrap_or(0));
        let raw = micros(now.raw);
        Some(Bounds { earliest: at(raw + ahead.at_least), latest: at(raw + 1 + ahead.at_most) })
    }

    /// How far this host's wall clock is ahead of the cluster's time.
    pub fn ahead(&self, now: Now) -> Option<Ahead> {
        Some(wall_over_raw(now)?.minus(self.over_raw(now)?))
    }

    /// How far the cluster's time is ahead of the `raw` clock.
    pub(super) fn over_raw(&self, now: Now) -> Option<Ahead> {
        let (boot, raw) = (now.boot.saturating_sub(self.at.boot), now.raw.saturating_sub(self.at.raw));
        // While the host sleeps, only one of the two clocks runs.
        let slept = micros(boot) - micros(raw) > micros(raw) / 8 + super::STEP;
        if slept || boot > self.good_for {
            return None;
        }
        self.middle.with(wall_over_raw(now), drifted(self.drift, micros(raw)))
    }
}
