//! The clocks of a host, which follow tokio's clock at a rate of their own.

use std::sync::Mutex;
use std::time::Duration;

use tokio::time::Instant;

use super::lock::lock;
use crate::core::Now;
use crate::driver::clock::VirtualClock;

/// The rate of a clock without drift, in parts per million.
const MILLION: u32 = 1_000_000;

#[derive(Debug)]
pub(super) struct HostClock(Mutex<Reading>);

/// What the clocks showed at one moment, and their rate since.
#[derive(Debug, Clone, Copy)]
struct Reading {
    at: Instant,
    boot: Duration,
    wall: Duration,
    rate: u32,
}

impl Reading {
    fn now(self) -> Self {
        let at = Instant::now();
        let elapsed = at.duration_since(self.at) * self.rate / MILLION;
        Self { at, boot: self.boot + elapsed, wall: self.wall.saturating_add(elapsed), ..self }
    }
}

impl HostClock {
    pub(super) fn new(wall: Duration) -> Self {
        Self(Mutex::new(Reading { at: Instant::now(), boot: Duration::ZERO, wall, rate: MILLION }))
    }

    /// The rate stays between a half and one and a half.
    pub(super) fn set_drift(&self, ppm: i32) {
        let rate = MILLION.saturating_add_signed(ppm.clamp(-500_000, 500_000));
        let mut reading = lock(&self.0);
        *reading = Reading { rate, ..reading.now() };
    }

    pub(super) fn set_wall(&self, wall: Duration) {
        let mut reading = lock(&self.0);
        *reading = Reading { wall, ..reading.now() };
    }
}

impl VirtualClock for HostClock {
    fn now(&self) -> Now {
        let Reading { boot, wall, .. } = lock(&self.0).now();
        Now { boot, raw: boot, wall: Some(wall) }
    }

    fn time_for(&self, length: Duration) -> Duration {
        // Rounding down to zero would fire a timer again and again while no time passes.
        let least = length.min(Duration::from_nanos(1));
        (length.saturating_mul(MILLION) / lock(&self.0).rate).max(least)
    }
}
