//! Detects the format of a file, and parses it into the rows of a trace.

use std::io::{self, Read};

use super::notes::Notes;
use super::number::Unit;
use super::probes::Heartbeats;
use super::round_trips::{self, Layout};
use super::shape::{HEADER_LINES_MAX, Header, SAMPLE_ROWS};
use super::text::Lines;
use super::{Fault, Row, arrivals, ping, series, table, tcpdump};

/// How much of an offending cell or line an error quotes.
const QUOTED_CHARS_MAX: usize = 100;

/// What the user specifies for recordings that do not contain it.
#[derive(Debug, Clone, Copy, Default)]
pub struct Hints {
    /// How far apart heartbeats were sent.
    pub interval: Option<std::time::Duration>,
    /// The unit of times, or of round trips, that the file does not state.
    pub unit: Option<Unit>,
}

impl Hints {
    pub(super) fn interval_ns(&self) -> Option<i64> {
        self.interval.map(|interval| i64::try_from(interval.as_nanos()).unwrap_or(i64::MAX).max(1))
    }
}

/// What a file holds.
#[derive(Debug)]
pub(super) struct Parsed {
    pub(super) rows: Vec<Row>,
    /// The interval, if the send times were derived from it.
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

/// Reads the rows of a trace.
pub(super) fn parse(file: impl Read + 'static, hints: &Hints) -> Result<Parsed, ParseError> {
    let mut lines = Lines::new(file)?;
    let mut notes = Notes::default();
    let (heartbeats, format) = match Format::of(&lines.ahead(SAMPLE_ROWS)?) {
        Format::Ping => {
            let probes = ping::read(&mut lines, &mut notes)?;
            (probes.heartbeats(hints, &mut notes)?, "log of ping".into())
        }
        Format::RoundTrips(layout) => {
            let (probes, how) = round_trips::read(&mut lines, *layout, hints, &mut notes)?;
            (probes.heartbeats(hints, &mut notes)?, how)
        }
        Format::Tcpdump => {
            let samples = tcpdump::read(&mut lines, &mut notes)?;
            let heartbeats = Heartbeats { samples, nominal_ns: None, keeps_clock: true };
            (heartbeats, "ping in a capture of tcpdump".into())
        }
        Format::Times => table_of_times(&mut lines, hints, &mut notes)?,
    };
    let Heartbeats { samples, nominal_ns, keeps_clock } = heartbeats;
    series::check(&samples)?;
    let zero_unix_ns = series::zero_unix_ns(&samples).filter(|_| keeps_clock);
    let (rows, apart_ns) = series::rows(samples, lines.number())?;
    if let Some(apart_ns) = apart_ns {
        let apart_s = apart_ns as f64 / 1e9;
        notes.add(format!("clocks {apart_s} s apart, so the shortest delay counts as none"));
    }
    let nominal_ns = nominal_ns.map(i64::cast_unsigned);
    Ok(Parsed { rows, nominal_ns, how: format!("{format}{notes}"), zero_unix_ns })
}

/// The kinds of file.
enum Format {
    Ping,
    Tcpdump,
    RoundTrips(Box<Layout>),
    /// A table of arrival times. Its reader also explains why a file is of no known kind.
    Times,
}

impl Format {
    fn of(lines: &[(u64, &str)]) -> Self {
        let start = &lines[..lines.len().min(HEADER_LINES_MAX)];
        let is_log_of = |is_from: fn(&str) -> bool| start.iter().any(|(_, text)| is_from(text));
        if is_log_of(ping::is_from) {
            Self::Ping
        } else if is_log_of(tcpdump::is_from) {
            Self::Tcpdump
        } else if Header::find(start).is_some_and(|header| header.columns.sent.is_some()) {
            Self::Times
        } else {
            Layout::find(lines).map_or(Self::Times, |layout| Self::RoundTrips(layout.into()))
        }
    }
}

fn table_of_times(
    lines: &mut Lines,
    hints: &Hints,
    notes: &mut Notes,
) -> Result<(Heartbeats, String), ParseError> {
    let table::Read { mut samples, with_sent, numbered, how } = table::read(lines, hints, notes)?;
    let nominal_ns = hints.interval_ns().filter(|_| !with_sent);
    if let Some(interval_ns) = nominal_ns {
        arrivals::reconstruct(&mut samples, numbered, interval_ns)?;
    }
    let duplicates = series::sort(&mut samples, |later, kept| later.sent_ns == kept.sent_ns);
    notes.count("duplicates left out", duplicates);
    series::check(&samples)?;
    // Numbers that never count in steps of one do not show what is missing.
    let rows = samples.len();
    if !with_sent || samples.windows(2).any(|pair| pair[0].seq + 1 == pair[1].seq) {
        samples = series::fill(samples)?;
    }
    if with_sent {
        notes.count("missing numbers that count as losses", samples.len() - rows);
    }
    Ok((Heartbeats { samples, nominal_ns, keeps_clock: true }, how))
}

/// The start of `text`, safe to print: characters that a terminal would obey are escaped.
pub(super) fn quoted(text: &str) -> String {
    let mut quoted = String::new();
    for c in text.chars().take(QUOTED_CHARS_MAX) {
        let sets_direction = matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if c.is_control() || sets_direction {
            quoted.extend(c.escape_default());
        } else {
            quoted.push(c);
        }
    }
    quoted
}
