//! Delays the start of a scenario until the machine is quiet.

use std::sync::{Mutex, PoisonError};
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::ensure;

use super::fleet::{self, interrupt};

/// The time between two starts. A start is the busiest part of a scenario.
const SPACING: Duration = Duration::from_secs(2);
const PATIENCE: Duration = Duration::from_secs(300);

/// Scenarios pass it one at a time.
#[derive(Debug)]
pub(super) struct LoadGate {
    load_max: f64,
    turn: Mutex<()>,
}

impl LoadGate {
    pub(super) fn new(load_max: f64) -> Self {
        Self { load_max, turn: Mutex::new(()) }
    }

    /// Waits until the load average of the last minute is below the limit.
    pub(super) fn pass(&self) -> anyhow::Result<()> {
        let _turn = self.turn.lock().unwrap_or_else(PoisonError::into_inner);
        let begun = Instant::now();
        loop {
            sleep(SPACING);
            let averages = fleet::load();
            let load = averages.split(' ').next().and_then(|load| load.parse::<f64>().ok());
            if load.is_some_and(|load| load < self.load_max) || interrupt::happened() {
                return Ok(());
            }
            ensure!(
                begun.elapsed() < PATIENCE,
                "--load-max {}: the load averages are still `{averages}` after five minutes; end \
                 other programs, or raise the limit",
                self.load_max
            );
        }
    }
}
