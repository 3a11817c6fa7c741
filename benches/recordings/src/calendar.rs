//! Gives the times of a trace their dates.

use jiff::Timestamp;
use jiff::tz::Offset;

/// Relates the times of a trace to the clock of its file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Calendar {
    pub(crate) zero_ns: u64,
    pub(crate) is_utc: bool,
}

impl Calendar {
    /// The date and time, to the second, of a time of the trace: `2026-03-01T12:00:00Z`, or
    /// `2026-03-01 12:00:00` if the file has local times.
    pub fn date(&self, trace_ns: u64) -> String {
        let ns = i128::from(self.zero_ns) + i128::from(trace_ns);
        let time = Offset::UTC.to_datetime(Timestamp::from_nanosecond(ns).unwrap_or_default());
        time.strftime(if self.is_utc { "%FT%TZ" } else { "%F %T" }).to_string()
    }
}
