//! Monitors this host's clocks for slewing, steps of the wall clock, and suspends.

use std::time::Duration;

use super::own_drift::OwnDrift;
use crate::core::clock_estimation::offset::{
    ClockOffset, READ_TIME_MAX_US, STEP_MIN_US, max_drift, micros,
};
use crate::core::types::time::{Moment, Now};

/// The share of the drift limit that slewing may use. The remaining fifth covers the error of the
/// `raw` clock itself.
const SLEW_SHARE: f64 = 0.8;

/// The state of this host's clocks, from their latest readings.
#[derive(Debug, Clone)]
pub(super) struct LocalClocks {
    latest: Option<Now>,
    /// When a step of the wall clock was last detected, on the `boot` clock.
    stepped_at: Option<Duration>,
    /// Two earlier readings against which the rate is measured: one from ten to twenty ticks ago,
    /// and one from up to ten.
    since: [Option<Moment>; 2],
    ticks: u32,
    /// How many more ticks the rate must stay within the limit before the clocks count as steady.
    unsteady: u32,
    pub(super) wall_drift: OwnDrift,
}

/// A node may start while its clocks are being slewed, so they start as unsteady.
impl Default for LocalClocks {
    fn default() -> Self {
        Self {
            latest: None,
            stepped_at: None,
            since: [None; 2],
            ticks: 0,
            unsteady: Self::RATE_WINDOW_TICKS,
            wall_drift: OwnDrift::default(),
        }
    }
}

/// What a new reading reveals.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ClockEvent {
    Nothing,
    /// The wall clock was stepped by this many microseconds.
    Stepped(i64),
    /// The host was suspended. The `raw` clock stood still, so all measurements against it are
    /// invalid.
    Suspended,
}

impl LocalClocks {
    /// Over a shorter window, the time that a reading takes would hide a slew just beyond the
    /// limit. A longer one keeps the clocks unsteady for longer after a start or a slew.
    const RATE_WINDOW_TICKS: u32 = 10;

    /// Keeps what the previous incarnation has measured and reported of a drift.
    pub(super) fn inherit(&mut self, previous: &Self) {
        self.wall_drift = previous.wall_drift;
    }

    /// Records a reading of the clocks.
    pub(super) fn read(&mut self, now: Now, drift: f64) -> ClockEvent {
        let Some(before) = self.latest.replace(now) else { return ClockEvent::Nothing };
        // The datagrams of a batch share one reading.
        if now == before {
            return ClockEvent::Nothing;
        }
        let boot = micros(now.boot.saturating_sub(before.boot));
        let raw = micros(now.raw.saturating_sub(before.raw));
        let by = match (before.wall, now.wall) {
            (Some(before), Some(now)) => micros(now) - micros(before) - boot,
            _ => 0,
        };
        // Even a step that is too small for an event invalidates receive timestamps.
        if by.abs() > 2 * READ_TIME_MAX_US + max_drift(drift, boot) {
            self.stepped_at = Some(now.boot);
        }
        let mut is_drift = false;
        if let Some(wall) = now.wall {
            let at = micros(now.boot);
            is_drift = self.wall_drift.record((at, micros(wall) - at), (boot, by), drift);
        }
        if was_suspended(boot, raw) {
            ClockEvent::Suspended
        } else if !is_drift && by.abs() > STEP_MIN_US.max(max_drift(drift, boot)) {
            ClockEvent::Stepped(by)
        } else {
            ClockEvent::Nothing
        }
    }

    /// Once per interval, compares the rate of the `boot` clock, which neighbours see, with that of
    /// the unslewed `raw` clock.
    pub(super) fn tick(&mut self, now: Moment, drift: f64) {
        self.unsteady = self.unsteady.saturating_sub(1);
        for since in self.since.into_iter().flatten() {
            let raw = micros(now.raw.saturating_sub(since.raw));
            let apart = micros(now.boot.saturating_sub(since.boot)) - raw;
            if apart.abs() > 2 * READ_TIME_MAX_US + max_drift(SLEW_SHARE * drift, raw) {
                // The earlier readings include the slew, and would keep the clocks unsteady after
                // it has ended.
                self.unsteady = Self::RATE_WINDOW_TICKS;
                self.since = [None, Some(now)];
                self.ticks = 0;
                break;
            }
        }
        if self.ticks.is_multiple_of(Self::RATE_WINDOW_TICKS) {
            self.since = [self.since[1], Some(now)];
        }
        self.ticks = (self.ticks + 1) % Self::RATE_WINDOW_TICKS;
    }

    /// Whether the clocks run within the drift limit, so that neighbours may rely on them.
    pub(super) fn is_steady(&self) -> bool {
        self.unsteady == 0
    }

    /// Whether the wall clock was stepped within the last `length`, which invalidates receive
    /// timestamps.
    pub(super) fn was_stepped_within(&self, length: Duration, now: Duration) -> bool {
        self.stepped_at.is_some_and(|at| now <= at + length)
    }
}

/// Whether the host was suspended during a time that took so many microseconds on the two clocks.
/// In a suspend, only `boot` advances.
pub(super) fn was_suspended(boot: i64, raw: i64) -> bool {
    // Time daemons slew clocks by up to a twelfth, so an eighth is more than slewing can explain.
    boot - raw > raw / 8 + STEP_MIN_US
}

/// How far the wall clock was ahead of the `raw` clock in this reading.
pub(super) fn wall_raw_offset(now: Now) -> Option<ClockOffset> {
    let ahead = micros(now.wall?) - micros(now.raw);
    Some(ClockOffset { at_least: ahead - 1, at_most: ahead + 1 + READ_TIME_MAX_US })
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRIFT: f64 = 1e-3;
    const TICK: Duration = Duration::from_millis(100);

    fn reading(boot: Duration, raw: Duration, ahead: i64) -> Now {
        let wall = Duration::from_secs(1_000_000) + boot;
        Now { boot, raw, wall: Some(Duration::from_micros((micros(wall) + ahead) as u64)) }
    }

    #[test]
    fn a_step_is_detected_at_the_next_reading() {
        let mut own = LocalClocks::default();
        assert_eq!(own.read(reading(TICK, TICK, 0), DRIFT), ClockEvent::Nothing);
        assert_eq!(own.read(reading(2 * TICK, 2 * TICK, 50), DRIFT), ClockEvent::Nothing);
        assert!(!own.was_stepped_within(TICK, 2 * TICK));
        assert_eq!(
            own.read(reading(3 * TICK, 3 * TICK, -2_000), DRIFT),
            ClockEvent::Stepped(-2_050)
        );
        assert!(own.was_stepped_within(TICK, 4 * TICK) && !own.was_stepped_within(TICK, 5 * TICK));
        assert_eq!(own.read(reading(4 * TICK, 4 * TICK, -2_000), DRIFT), ClockEvent::Nothing);
        assert_eq!(own.read(reading(9 * TICK, 5 * TICK, -2_000), DRIFT), ClockEvent::Suspended);
    }

    /// The steps that are reported in a minute of readings of a wall clock with these offsets.
    fn steps(ahead: impl Fn(i64) -> i64) -> (Vec<i64>, LocalClocks) {
        let (mut own, mut steps) = (LocalClocks::default(), Vec::new());
        for tick in 0..=600 {
            let now = reading(tick * TICK, tick * TICK, ahead(tick.into()));
            if let ClockEvent::Stepped(by) = own.read(now, DRIFT) {
                steps.push(by);
            }
        }
        (steps, own)
    }

    #[test]
    fn a_drift_is_no_series_of_steps_but_still_invalidates_timestamps() {
        let (reported, mut own) = steps(|tick| 2_000 * tick + if tick >= 300 { 5_000 } else { 0 });
        assert_eq!(reported, [2_000, 2_000, 2_000, 7_000]);
        assert!(own.was_stepped_within(TICK, 600 * TICK));
        assert_eq!(own.wall_drift.poll_report(0, DRIFT), Some(20_000));
        assert_eq!(own.wall_drift.poll_report(i64::MAX, DRIFT), None);
    }

    #[test]
    fn small_steps_each_second_are_a_drift_and_large_ones_are_not() {
        assert_eq!(steps(|tick| 5_000 * (tick / 10)).0, [5_000; 2]);
        assert_eq!(steps(|tick| 500_000 * (tick / 10)).0, [500_000; 60]);
    }

    #[test]
    fn jitter_is_not_reported_and_a_drift_ends() {
        assert_eq!(steps(|tick| 300 * (tick % 3)).1.wall_drift.poll_report(0, DRIFT), None);
        assert_eq!(steps(|tick| 500 * tick.min(570)).1.wall_drift.rate_max(), 0.0);
    }

    /// The ticks until a clock slewed at this rate counts as unsteady, and until it is steady again
    /// once the slew has ended.
    fn slewed(rate: f64) -> (Option<u32>, u32) {
        let (mut own, mut boot) = (LocalClocks::default(), Duration::ZERO);
        let mut tick = |number: u32, rate: f64| {
            boot += TICK.mul_f64(1.0 + rate);
            own.tick(Moment { boot, raw: TICK * number }, DRIFT);
            own.is_steady()
        };
        assert!(
            (1..50).all(|number| tick(number, 1e-4) == (number >= LocalClocks::RATE_WINDOW_TICKS)),
            "it begins unsteady"
        );
        let found = (50..150).find(|&number| !tick(number, rate));
        let again = (150..).find(|&number| tick(number, 0.0)).unwrap_or_default();
        (found.map(|number| number - 49), again - 149)
    }

    #[test]
    fn a_clock_slewed_beyond_the_limit_is_unsteady() {
        assert_eq!(slewed(5e-4).0, None, "what the kernel does by default");
        assert_eq!(slewed(0.08).0, Some(1));
        assert_eq!(slewed(-0.08).0, Some(1));
        let (slow, again) = slewed(1.1e-3);
        assert!(slow.is_some_and(|ticks| ticks <= 10), "{slow:?}");
        assert!((2..=20).contains(&again), "{again}");
    }
}
