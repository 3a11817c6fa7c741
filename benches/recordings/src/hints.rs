//! What the user says about a file.

use crate::number::Unit;

/// What the user specifies for recordings that do not contain it.
#[derive(Debug, Clone, Copy, Default)]
pub struct Hints {
    /// How far apart heartbeats were sent.
    pub interval: Option<std::time::Duration>,
    /// The unit of times, or of round trips, that the file does not state.
    pub unit: Option<Unit>,
}

impl Hints {
    pub(crate) fn interval_ns(&self) -> Option<i64> {
        self.interval.map(|interval| i64::try_from(interval.as_nanos()).unwrap_or(i64::MAX).max(1))
    }
}
