//! Heartbeat traces: when each heartbeat was sent, and when it arrived, if it did.
//!
//! [`read`], [`file()`] and [`directory`] read and check traces; nothing else in this crate reads
//! input from disk. Outside this module, a trace is always well formed: sequence numbers and send
//! times increase, and nothing arrives before it was sent.
//!
//! Each step from a file to a trace has a module. `text` turns bytes into lines, and `parse` picks
//! their reader. A `table` of send and arrival times and a capture of `tcpdump` give heartbeats. A
//! log of `ping` and a table of `round_trips` give `probes`, whose send times are then derived.
//! Finally, `series` sorts and checks the heartbeats. Whatever a step leaves out or assumes goes
//! into the `notes`.

mod arrivals;
mod calendar;
mod columns;
mod error;
mod load;
mod notes;
mod number;
mod parse;
mod ping;
mod probes;
pub mod readable;
mod round_trips;
mod series;
mod shape;
mod stamp;
mod table;
mod tcpdump;
#[cfg(test)]
mod tests;
mod text;

pub use calendar::Calendar;
pub use error::{Fault, TraceError};
pub use load::{Recording, directory, file, from_bytes, read, recording, recordings};
pub use number::Unit;
pub use parse::Hints;
use parse::{ParseError, quoted};

use crate::readable::{grouped, seconds};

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
            self.rows.windows(2).map(|pair| pair[1].sent_ns - pair[0].sent_ns).collect();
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
        let (rows, lost) = (self.rows.len(), self.lost());
        let interval = seconds(self.interval_ns() as f64 / 1e9);
        let delays = self.rows.iter().filter_map(|row| Some(row.received_ns? - row.sent_ns));
        let least = seconds(delays.min().unwrap_or(0) as f64 / 1e9);
        format!(
            "{} heartbeats, one every {interval}, {} lost, at least {least} on the way",
            grouped(rows),
            grouped(lost)
        )
    }

    /// Keeps the first `rows` heartbeats only.
    pub fn truncate(&mut self, rows: usize) {
        self.rows.truncate(rows);
    }
}
