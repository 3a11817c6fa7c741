//! Heartbeats as they are replayed, and the dates of their times.

use jiff::Timestamp;
use jiff::tz::Offset;

use crate::readable::{grouped, losses, seconds};

/// The least number of arrivals from which a recording can be judged.
pub const ARRIVALS_MIN: usize = 50;

/// Where the timing of a trace comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Nature {
    /// Read from a file.
    Recorded,
    /// Drawn from a random generator. Never mix these with recorded ones.
    Synthetic,
}

impl Nature {
    /// The word used in tables.
    pub fn word(self) -> &'static str {
        match self {
            Nature::Recorded => "recorded",
            Nature::Synthetic => "synthetic",
        }
    }
}

/// One heartbeat as the sender and the receiver saw it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Row {
    /// The sequence number, strictly increasing from row to row.
    pub seq: u64,
    /// The send time in nanoseconds, strictly increasing from row to row.
    pub sent_ns: u64,
    /// The arrival time in nanoseconds. `None` if the heartbeat was lost.
    pub received_ns: Option<u64>,
}

/// A named series of heartbeats in send order.
#[derive(Debug, Clone)]
pub struct Trace {
    /// The name of the file without its extensions, or the name of the scenario.
    pub name: String,
    /// Recorded or synthetic.
    pub nature: Nature,
    /// The heartbeats, in send order.
    pub rows: Vec<Row>,
    /// The interval that the sender was configured with, if known.
    pub nominal_ns: Option<u64>,
}

impl Trace {
    /// The nominal heartbeat interval in nanoseconds. If it is not known, the median time between
    /// sends.
    ///
    /// At least 1, as callers divide by it.
    pub fn interval_ns(&self) -> u64 {
        if let Some(nominal) = self.nominal_ns {
            return nominal.max(1);
        }
        let mut gaps: Vec<u64> =
            self.rows.array_windows().map(|[a, b]| b.sent_ns - a.sent_ns).collect();
        if gaps.is_empty() {
            return 1;
        }
        let middle = gaps.len() / 2;
        (*gaps.select_nth_unstable(middle).1).max(1)
    }

    /// How many of the heartbeats never arrived.
    pub fn lost(&self) -> usize {
        self.rows.iter().filter(|row| row.received_ns.is_none()).count()
    }

    /// A short description of the trace.
    pub fn outline(&self) -> String {
        self.described(&losses(self.lost(), true))
    }

    fn described(&self, losses: &str) -> String {
        let interval = seconds(self.interval_ns() as f64 / 1e9);
        let delays = self.rows.iter().filter_map(|row| Some(row.received_ns? - row.sent_ns));
        let least = seconds(delays.min().unwrap_or(0) as f64 / 1e9);
        format!(
            "{} heartbeats, one every {interval}, {losses}, shortest delay {least}",
            grouped(self.rows.len())
        )
    }

    /// Keeps the first `rows` heartbeats only.
    pub fn truncate(&mut self, rows: usize) {
        self.rows.truncate(rows);
    }
}

/// A trace, and what else its file tells.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Recording {
    /// The heartbeats.
    pub trace: Trace,
    /// How the file was read, in one line. If it has several hosts, this is about one of them.
    pub how: String,
    /// If the file has several hosts, how it was read as a whole.
    pub file_how: Option<String>,
    /// The Unix time of the trace's time zero, in nanoseconds, if the file has dates or Unix
    /// timestamps and no time was left out. Dates without an offset from UTC count as UTC.
    pub zero_unix_ns: Option<u64>,
    /// Formats the times of the trace, if the file has dates or Unix timestamps.
    pub calendar: Option<Calendar>,
    /// Whether the file would have shown any lost heartbeat, because it numbers its requests.
    pub shows_losses: bool,
}

impl Recording {
    /// Like [`Trace::outline`], but it claims that nothing was lost only if the file can show that.
    pub fn outline(&self) -> String {
        self.trace.described(&losses(self.trace.lost(), self.shows_losses))
    }
}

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
