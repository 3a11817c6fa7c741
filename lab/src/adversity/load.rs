//! The machine's load average: waits until it is low, and watches it during a scenario.

use std::sync::mpsc::{RecvTimeoutError, channel};
use std::sync::{Mutex, PoisonError};
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use anyhow::ensure;

use super::fleet::{self, interrupt};

/// The time between two starts. A start is the busiest part of a scenario. If several clusters
/// start together, some nodes find themselves overloaded, and then detect the faults later.
const SPACING: Duration = Duration::from_secs(2);
const PATIENCE: Duration = Duration::from_mins(5);
/// Linux updates the load average every five seconds, so this period misses no value.
const WATCH_PERIOD: Duration = Duration::from_secs(1);

/// The average of the last minute, from the text of [`fleet::load`].
pub(super) fn last_minute(averages: &str) -> Option<f64> {
    averages.split(' ').next()?.parse().ok()
}

/// Does some work. Returns its result, and the highest load average during it.
pub(super) fn highest_during<T>(work: impl FnOnce() -> T) -> (T, Option<f64>) {
    let (working, ended) = channel::<()>();
    let watcher = thread::spawn(move || {
        let read = || last_minute(&fleet::load());
        let mut highest = read()?;
        while ended.recv_timeout(WATCH_PERIOD) == Err(RecvTimeoutError::Timeout) {
            highest = highest.max(read()?);
        }
        Some(highest.max(read()?))
    });
    let result = work();
    drop(working);
    (result, watcher.join().ok().flatten())
}

/// Delays the start of a scenario until the machine is quiet. Scenarios pass it one at a time.
#[derive(Debug)]
pub(super) struct LoadGate {
    load_max: Option<f64>,
    turn: Mutex<()>,
}

impl LoadGate {
    /// Returns `None` if no scenario ever has to wait.
    pub(super) fn new(load_max: Option<f64>, at_once: u8) -> Option<Self> {
        (load_max.is_some() || at_once > 1).then(|| Self { load_max, turn: Mutex::new(()) })
    }

    /// Waits for [`SPACING`], and then until the load average of the last minute is below the limit.
    pub(super) fn pass(&self) -> anyhow::Result<()> {
        let _turn = self.turn.lock().unwrap_or_else(PoisonError::into_inner);
        let begun = Instant::now();
        loop {
            sleep(SPACING);
            let Some(load_max) = self.load_max else { return Ok(()) };
            let averages = fleet::load();
            let load = last_minute(&averages);
            if load.is_some_and(|load| load < load_max) || interrupt::happened() {
                return Ok(());
            }
            ensure!(
                begun.elapsed() < PATIENCE,
                "--load-max {load_max}: the load averages are still `{averages}` after five \
                 minutes; end other programs, or raise the limit"
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scenarios_that_play_at_once_start_apart_without_a_limit_on_the_load() {
        assert!(LoadGate::new(None, 1).is_none());
        let gate = LoadGate::new(None, 2).unwrap();
        let begun = Instant::now();
        thread::scope(|scope| {
            scope.spawn(|| gate.pass().unwrap());
            gate.pass().unwrap();
        });
        assert!(begun.elapsed() >= 2 * SPACING);
    }
}
