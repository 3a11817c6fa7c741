//! Gives the times of a trace their dates.

use jiff::Timestamp;
use jiff::tz::Offset;

/// Relates the times of a trace to the clock of its file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Calendar {
    pub(crate) zero_ns: u64,
    pub(crate) is_utc: bool,
    /// Each time of the trace before which a gap was left out, and the length of that gap.
    pub(crate) left_out: Vec<(u64, i64)>,
}

impl Calendar {
    /// The date and time, to the second, of a time of the trace: `2026-03-01T12:00:00Z`, or
    /// `2026-03-01 12:00:00` if the file has local times.
    pub fn date(&self, trace_ns: u64) -> String {
        let earlier = self.left_out.iter().take_while(|(at_ns, _)| *at_ns <= trace_ns);
        let left_out_ns: i128 = earlier.map(|(_, length_ns)| i128::from(*length_ns)).sum();
        let ns = i128::from(self.zero_ns) + i128::from(trace_ns) + left_out_ns;
        let time = Offset::UTC.to_datetime(Timestamp::from_nanosecond(ns).unwrap_or_default());
        time.strftime(if self.is_utc { "%FT%TZ" } else { "%F %T" }).to_string()
    }
}
