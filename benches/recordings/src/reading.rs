//! Says what was read from a file, so that the user can see a misreading before any result.

use crate::number::is_unix_time;
use crate::readable::{duration, grouped, moment, quoted};
use crate::records::{Contents, Host, Numbers, Record, Stamped, Timing};

const ROWS_SHOWN: usize = 3;

/// What was read from a file, for the user to check.
#[derive(Debug, Clone)]
pub struct Reading {
    /// The first rows as they were understood.
    pub first_rows: Vec<String>,
    /// The number of heartbeats, senders, losses and skipped lines.
    pub totals: String,
    /// Whether it was read as heartbeats, but has round trips that may be those of requests.
    pub may_be_requests: bool,
}

/// The first rows of a file as they were understood, each in a line.
pub(crate) fn first_rows(contents: &Contents) -> Vec<String> {
    let mut rows: Vec<(&Host, &Record)> = Vec::new();
    for host in contents.hosts.iter().take(ROWS_SHOWN) {
        rows.extend(host.records.iter().take(ROWS_SHOWN).map(|record| (host, record)));
    }
    rows.sort_by_key(|(_, record)| record.line);
    rows.iter().take(ROWS_SHOWN).map(|(host, record)| row(host, record, contents)).collect()
}

fn row(host: &Host, record: &Record, contents: &Contents) -> String {
    let format = &contents.format;
    let mut parts = Vec::from_iter(record.at_ns.map(|ns| time(ns, !contents.clock.is_local())));
    if !host.name.is_empty() {
        let sender = if contents.is_of_server { "client" } else { "host" };
        parts.push(format!("{sender} `{}`", quoted(&host.name)));
    }
    if format.numbers == Numbers::AsWritten {
        parts.push(format!("number {}", record.seq));
    }
    let only_arrives =
        matches!(format.timing, Timing::Arrivals | Timing::RoundTrips(Some(Stamped::OnSending)));
    parts.push(match record.delay_ns {
        None => "lost".into(),
        Some(0) if only_arrives => "arrived".into(),
        Some(ns) => format!("arrived after {}", duration(ns)),
    });
    format!("line {}: {}", record.line, parts.join(", "))
}

fn time(ns: i64, is_utc: bool) -> String {
    let moment = moment(ns, is_utc);
    if is_unix_time(ns) { moment } else { format!("at {moment} s") }
}

/// The line with the totals of a file.
pub(crate) fn totals(heartbeats: usize, senders: usize, losses: &str, skipped: usize) -> String {
    format!(
        "heartbeats: {}; senders: {}; {losses}; lines skipped: {}",
        grouped(heartbeats),
        grouped(senders),
        grouped(skipped)
    )
}
