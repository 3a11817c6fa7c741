//! Detects the format of a file, and parses it into the rows of a trace.

use std::io::{self, Read};

use super::number::Unit;
use super::shape::HEADER_LINES_MAX;
use super::text::Lines;
use super::{Fault, Row, arrivals, ping, series, table, tcpdump};

/// How much of an offending cell or line an error quotes.
const QUOTED_CHARS_MAX: usize = 40;

/// What the user specifies for recordings that do not contain it.
#[derive(Debug, Clone, Copy, Default)]
pub struct Hints {
    /// How far apart heartbeats were sent.
    pub interval: Option<std::time::Duration>,
    /// The unit of times.
    pub unit: Option<Unit>,
}

impl Hints {
    fn interval_ns(&self) -> Option<i64> {
        self.interval.map(|interval| i64::try_from(interval.as_nanos()).unwrap_or(i64::MAX).max(1))
    }
}

/// What a file holds.
#[derive(Debug)]
pub(super) struct Parsed {
    pub(super) rows: Vec<Row>,
    /// The interval that was given, if it was needed.
    pub(super) nominal_ns: Option<u64>,
    /// How the file was read, in a few words.
    pub(super) how: String,
    /// The Unix time of the rows' time zero, if the file shows it.
    pub(super) zero_unix_ns: Option<u64>,
}

/// Why a file could not be parsed.
#[derive(Debug)]
pub(super) enum ParseError {
    /// It could not be read to its end.
    Unreadable(io::Error),
    /// The line, counted from one, and what is wrong with it.
    Malformed(u64, Fault),
}

/// Reads the rows of a trace. One that is too short is reported at its last line.
pub(super) fn parse(file: impl Read + 'static, hints: &Hints) -> Result<Parsed, ParseError> {
    let mut lines = Lines::new(file)?;
    let start = lines.ahead(HEADER_LINES_MAX)?;
    let is_log_of = |is_from: fn(&str) -> bool| start.iter().any(|(_, text)| is_from(text));
    let (of_ping, of_tcpdump) = (is_log_of(ping::is_from), is_log_of(tcpdump::is_from));
    let mut nominal_ns = None;
    let (mut samples, mut how) = if of_ping {
        (ping::read(&mut lines)?, "log of ping".to_owned())
    } else if of_tcpdump {
        (tcpdump::read(&mut lines)?, "ping in a capture of tcpdump".to_owned())
    } else {
        let mut read = table::read(&mut lines, hints)?;
        nominal_ns = hints.interval_ns().filter(|_| !read.with_sent);
        if let Some(interval_ns) = nominal_ns {
            arrivals::reconstruct(&mut read.samples, read.numbered, interval_ns)?;
        }
        (read.samples, read.how)
    };
    let doubles =
        series::sort(&mut samples, |later, kept| of_ping || later.sent_ns == kept.sent_ns);
    series::check(&samples)?;
    // In a log of arrivals only, a missing number is a lost heartbeat. Otherwise it is one that was
    // not recorded.
    let samples = if of_ping || nominal_ns.is_some() { series::fill(samples)? } else { samples };
    let zero_unix_ns = series::zero_unix_ns(&samples);
    let (rows, apart_ns) = series::rows(samples, lines.number())?;
    how += &series::notes(doubles, apart_ns);
    Ok(Parsed { rows, nominal_ns: nominal_ns.map(i64::cast_unsigned), how, zero_unix_ns })
}

pub(super) fn quoted(text: &str) -> String {
    text.chars().filter(|c| !c.is_control()).take(QUOTED_CHARS_MAX).collect()
}
