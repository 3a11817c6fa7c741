//! This node's own clocks: whether they run as clocks should, and when the wall clock was set.

use std::time::Duration;

use super::offset::{Ahead, drifted, micros};
use crate::core::clock::{Moment, Now};

/// What the latest readings say about this node's own clocks.
#[derive(Debug, Clone)]
pub(super) struct Own {
    latest: Option<Now>,
    /// When the wall clock was last found to have been set, on the `boot` clock.
    set: Option<Duration>,
    /// Earlier moments, against which the rate is measured: ten to twenty ticks ago, and up to ten.
    since: [Option<Moment>; 2],
    ticks: u32,
    /// How many ticks the clocks still have to run well before others may rely on them.
    unsteady: u32,
}

/// A life may begin while the clocks are being slewed, so at first nobody may rely on them.
impl Default for Own {
    fn default() -> Self {
        Self { latest: None, set: None, since: [None; 2], ticks: 0, unsteady: Self::TICKS }
    }
}

/// What a new reading shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Found {
    Nothing,
    /// The wall clock was set, by so many microseconds.
    Set(i64),
    /// The host has slept. The `raw` clock stood still, so nothing that was measured by it holds.
    Slept,
}

impl Own {
    const TICKS: u32 = 10;

    /// Takes a reading of the clocks.
    pub(super) fn read(&mut self, now: Now, drift: f64) -> Found {
        let Some(before) = self.latest.replace(now) else { return Found::Nothing };
        let (boot, raw) = (now.boot.saturating_sub(before.boot), now.raw.saturating_sub(before.raw));
        let (boot, raw) = (micros(boot), micros(raw));
        // Time daemons slew clocks by up to a twelfth.
        let slept = boot - raw > raw / 8 + super::STEP;
        let by = match (before.wall, now.wall) {
            (Some(before), Some(now)) => micros(now) - micros(before) - boot,
            _ => 0,
        };
        if by.abs() > 2 * super::READING + drifted(drift, boot) {
            self.set = Some(now.boot);
        }
        match () {
            () if slept => Found::Slept,
            () if by.abs() > super::STEP.max(drifted(drift, boot)) => Found::Set(by),
            () => Found::Nothing,
        }
    }

    /// Compares the rates of the clock that others see and the one that nobody slews. Called once an interval.
    pub(super) fn tick(&mut self, now: Moment, drift: f64) {
        self.unsteady = self.unsteady.saturating_sub(1);
        let runs_off = |since: &Moment| {
            let raw = micros(now.raw.saturating_sub(since.raw));
            let apart = micros(now.boot.saturating_sub(since.boot)) - raw;
            // The rest of what is allowed is for the error of the clock that is not slewed.
            apart.abs() > 2 * super::READING + drifted(0.8 * drift, raw)
        };
        if self.since.iter().flatten().any(runs_off) {
            (self.unsteady, self.since, self.ticks) = (Self::TICKS, [None, Some(now)], 0);
        }
        if self.ticks.is_multiple_of(Self::TICKS) {
            self.since = [self.since[1], Some(now)];
        }
        self.ticks = (self.ticks + 1) % Self::TICKS;
    }

    /// Whether others may rely on these clocks: they run at the rate at which clocks should.
    pub(super) fn is_steady(&self) -> bool {
        self.unsteady == 0
    }

    /// Whether the wall clock was set within this time, so that stamps made by it mean nothing.
    pub(super) fn was_set_within(&self, length: Duration, now: Duration) -> bool {
        self.set.is_some_and(|at| now <= at + length)
    }
}

/// How far the wall clock was ahead of the `raw` one when they were read.
pub(super) fn wall_over_raw(now: Now) -> Option<Ahead> {
    let ahead = micros(now.wall?) - micros(now.raw);
    Some(Ahead { at_least: ahead - 1, at_most: ahead + 1 + super::READING })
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
    fn a_clock_that_is_set_is_noticed_with_the_next_reading() {
        let mut own = Own::default();
        assert_eq!(own.read(reading(TICK, TICK, 0), DRIFT), Found::Nothing);
        assert_eq!(own.read(reading(2 * TICK, 2 * TICK, 50), DRIFT), Found::Nothing);
        assert!(!own.was_set_within(TICK, 2 * TICK));
        assert_eq!(own.read(reading(3 * TICK, 3 * TICK, -2_000), DRIFT), Found::Set(-2_050));
        assert!(own.was_set_within(TICK, 4 * TICK) && !own.was_set_within(TICK, 5 * TICK));
        assert_eq!(own.read(reading(4 * TICK, 4 * TICK, -2_000), DRIFT), Found::Nothing);
        assert_eq!(own.read(reading(9 * TICK, 5 * TICK, -2_000), DRIFT), Found::Slept);
    }

    /// Ticks until a clock of this rate counts as unsteady, and then until it is steady again, with the right rate.
    fn slewed(rate: f64) -> (Option<u32>, u32) {
        let (mut own, mut boot) = (Own::default(), Duration::ZERO);
        let mut tick = |number: u32, rate: f64| {
            boot += TICK.mul_f64(1.0 + rate);
            own.tick(Moment { boot, raw: TICK * number }, DRIFT);
            own.is_steady()
        };
        assert!((1..50).all(|number| tick(number, 1e-4) == (number >= Own::TICKS)), "it begins unsteady");
        let found = (50..150).find(|&number| !tick(number, rate));
        let again = (150..).find(|&number| tick(number, 0.0)).unwrap_or_default();
        (found.map(|number| number - 49), again - 149)
    }

    #[test]
    fn a_clock_that_is_slewed_by_more_than_the_limit_is_not_to_be_relied_on() {
        assert_eq!(slewed(5e-4).0, None, "what the kernel does by default");
        assert_eq!(slewed(0.08).0, Some(1));
        assert_eq!(slewed(-0.08).0, Some(1));
        let (slow, again) = slewed(1.1e-3);
        assert!(slow.is_some_and(|ticks| ticks <= 10), "{slow:?}");
        assert!((2..=20).contains(&again), "{again}");
    }
}
