//! A snapshot of the cluster time that can be read without the node.

use std::time::Duration;

use super::bounds::Bounds;
use super::local::{wall_raw_offset, was_suspended};
use super::median::Middle;
use crate::core::clock_estimation::offset::{ClockOffset, max_drift, micros};
use crate::core::types::time::{Moment, Now};

/// The cluster time as one node knows it: the median of the voters' wall clocks.
///
/// You can keep reading it for a while without asking the node again, and its bounds widen as it
/// ages. It is relative to the node's `raw` clock, so a step of the wall clock does not invalidate
/// it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Clock {
    pub(super) middle: Middle,
    /// When this snapshot was taken.
    pub(super) at: Moment,
    /// When the voters' clocks were last sampled, in microseconds on the `raw` clock.
    pub(super) as_of: i64,
    pub(super) drift: f64,
    pub(super) good_for: Duration,
}

impl Clock {
    /// A clock that has no time.
    pub const UNKNOWN: Self = Self {
        middle: Middle::UNKNOWN,
        at: Moment { boot: Duration::ZERO, raw: Duration::ZERO },
        as_of: 0,
        drift: 0.0,
        good_for: Duration::ZERO,
    };

    /// The cluster time, or `None` if this node does not know the clocks of a majority of the
    /// voters.
    pub fn now(&self, now: Now) -> Option<Bounds> {
        let ahead = self.raw_offset(now)?;
        let at = |micros: i64| Duration::from_micros(u64::try_from(micros).unwrap_or(0));
        let raw = micros(now.raw);
        // The reading was rounded down to a microsecond, so the upper bound gets one more.
        Some(Bounds { earliest: at(raw + ahead.at_least), latest: at(raw + 1 + ahead.at_most) })
    }

    /// How far this host's wall clock is ahead of the cluster time.
    pub fn ahead(&self, now: Now) -> Option<ClockOffset> {
        Some(wall_raw_offset(now)?.minus(self.raw_offset(now)?))
    }

    /// How far the cluster time is ahead of the `raw` clock.
    pub(super) fn raw_offset(&self, now: Now) -> Option<ClockOffset> {
        self.raw_offset_with(wall_raw_offset(now), now)
    }

    /// The same, given how far this host's `own` wall clock is ahead of the `raw` clock.
    pub(super) fn raw_offset_with(
        &self,
        own: Option<ClockOffset>,
        now: Now,
    ) -> Option<ClockOffset> {
        let boot = now.boot.saturating_sub(self.at.boot);
        let raw = micros(now.raw.saturating_sub(self.at.raw));
        if was_suspended(micros(boot), raw) || boot > self.good_for {
            return None;
        }
        self.middle.with(own, max_drift(self.drift, raw))
    }
}
