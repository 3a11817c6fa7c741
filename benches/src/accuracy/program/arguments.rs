//! The command line.

use std::path::PathBuf;
use std::time::Duration;

use clap::Parser;

use crate::accuracy::answer::Question;
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::trace::{Columns, Hints, Moment, Pattern, TimeFormat, Unit};

/// Heartbeats of each trace in a quick run.
pub(super) const QUICK_ROWS: usize = 20_000;

/// Replays heartbeat traces to failure detectors, and reports how often each is wrong and how soon
/// it notices a crash
///
/// Without --traces or --trace, uses nine recorded traces that are built in. Adds synthetic ones
/// unless --trace is given.
///
/// Writes report.html, summary.md, four charts (SVG) and every figure (CSV) into --out.
#[derive(Debug, Parser)]
#[command(name = "accuracy", version)]
pub struct Arguments {
    /// Use every *.csv and *.csv.gz file in DIR instead of the traces that are built in; may be
    /// repeated
    #[arg(long, value_name = "DIR")]
    pub(super) traces: Vec<PathBuf>,

    /// Use this recording; may be repeated. It is a log of ping (best from `LC_ALL=C ping -n -D`,
    /// or on macOS `ping -n --apple-time`) or fping, a ping as `tcpdump -tt` prints it, a table, or
    /// any log with --pattern. May be gzipped
    #[arg(long, value_name = "FILE")]
    pub(super) trace: Vec<PathBuf>,

    /// The --trace is a log of requests, with their times and response times in any order. Advises
    /// a timeout, prints how many requests each would cancel, and writes no files
    #[arg(long, requires = "trace", conflicts_with_all = [
        "traces", "clients", "disconnects", "interval", "detectors", "out", "timeout_min",
        "seed", "quick", "ablations", "asking",
    ])]
    pub(super) requests: bool,

    /// The meaning of the columns of a table, as in time=ts,client=device_id. The roles are time,
    /// sent, rtt, seq, host, client and status. Give a column by its name or its number, join two
    /// with +, and add a unit as in rtt_ms. Other columns are ignored
    #[arg(long, value_name = "ROLE=COLUMN,...", requires = "trace")]
    columns: Option<Columns>,

    /// A regular expression for the heartbeats in a log, with the same roles as named groups, as in
    /// `PINGREQ from (?<client>.+)`. Without a group `time`, the line's first timestamp is used
    #[arg(
        long,
        value_name = "REGEX",
        requires = "trace",
        conflicts_with = "columns",
        allow_hyphen_values = true
    )]
    pattern: Option<Pattern>,

    /// The values of `status` that count, such as 200,204. Any other row is a loss on a link,
    /// is skipped in a log of clients, and is a failure in a log of requests [default: plain words
    /// such as up and down]
    #[arg(long, value_name = "LIST", value_delimiter = ',', requires = "trace")]
    ok: Vec<String>,

    /// The round trips that stand for a loss, such as 999ms, or `none` if a value that occurs
    /// suspiciously often is a reply [default: an empty cell, a negative number, or a word such as
    /// timeout]
    #[arg(long, value_name = "LIST", value_delimiter = ',', requires = "trace")]
    lost: Vec<String>,

    /// The senders in the --trace are the clients of one server. Replays them together through a
    /// PeerSet, and compares that with fixed timeouts [default: if the senders have the role
    /// `client`]
    #[arg(long, requires = "trace")]
    clients: bool,

    /// Like --clients, for a server that closes the connections of its suspects
    #[arg(long, requires = "trace")]
    pub(super) disconnects: bool,

    /// How far apart the heartbeats of a --trace were sent, such as 1s. It is needed if the file
    /// does not show it. A file that contradicts it is refused
    #[arg(long, value_name = "TIME", value_parser = interval, requires = "trace")]
    pub(super) interval: Option<Duration>,

    /// The unit of the round trips or times in a --trace that does not state it: ns, us, ms or s
    #[arg(long, value_name = "UNIT", requires = "trace")]
    unit: Option<Unit>,

    /// The form of the timestamps in a --trace, in the notation of strptime, such as '%d.%m.%y
    /// %H:%M:%S%.f' [default: the usual forms, such as ISO 8601 and Unix times]
    #[arg(long, value_name = "FORMAT", requires = "trace")]
    time_format: Option<TimeFormat>,

    /// Leave out what is earlier in a --trace. Write the time as the program prints the first rows,
    /// such as 2026-03-01 or 2026-03-01T12:00:00Z
    #[arg(long, value_name = "TIME", requires = "trace")]
    from: Option<Moment>,

    /// Leave out the rest of a --trace from this time on
    #[arg(long, value_name = "TIME", requires = "trace")]
    to: Option<Moment>,

    /// Compare only these detectors, by name, separated by commas. A name includes its tuned form.
    /// An unknown name prints the list [default: all]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    pub(super) detectors: Vec<String>,

    /// Directory to write the report to
    #[arg(long, value_name = "DIR", default_value = "accuracy-report")]
    pub(super) out: PathBuf,

    /// The rate of false suspicions or cancelled requests that you accept: per time, such as 1/hour
    /// or 1/day, or per heartbeat or request, from 1e-9 to 0.5. The report advises settings for it
    /// [default: keep the default threshold, 5, which stands for 1e-5; for the clients of a server,
    /// 1e-4; for requests, 0.01]
    #[arg(long, value_name = "RATE")]
    pub(super) budget: Option<Budget>,

    /// For a server or for requests, your present timeout, with which the advice is compared. For a
    /// link, the longest timeout of the advised settings, such as 30s [default: for the detector,
    /// twice the longest silence, from 5 to 50 intervals and at least 5s; for a cluster, 5s]
    #[arg(long, value_name = "TIME", value_parser = timeout)]
    pub(super) timeout_max: Option<Duration>,

    /// For the log of a server, the shortest timeout of the advised settings [default: 2.5
    /// intervals]
    #[arg(long, value_name = "TIME", value_parser = timeout, requires = "trace")]
    pub(super) timeout_min: Option<Duration>,

    /// Seed for all random draws: scenarios, crash moments, confidence intervals. The same seed
    /// gives the same report
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub(super) seed: u64,

    /// Finish faster with less precision: use only the first 20,000 heartbeats of each trace, and
    /// fewer settings
    #[arg(long)]
    pub(super) quick: bool,

    /// Also run variants of this project's detector with one part changed, to show the effect of
    /// each part
    #[arg(long)]
    pub(super) ablations: bool,

    /// Instead, compare monitoring strategies: fewer heartbeats, and a probe when one is late.
    /// Writes asking.md
    #[arg(long, conflicts_with_all = ["ablations", "budget", "timeout_max"])]
    pub(super) asking: bool,
}

impl Arguments {
    pub(super) fn question(&self) -> Question {
        Question {
            budget: self.budget,
            timeout_min: self.timeout_min,
            timeout_max: self.timeout_max,
            interval: self.interval,
        }
    }

    pub(super) fn hints(&self) -> Hints {
        let trimmed = |values: &[String]| values.iter().map(|it| it.trim().to_owned()).collect();
        Hints {
            interval: self.interval,
            unit: self.unit,
            columns: self.columns.clone(),
            pattern: self.pattern.clone(),
            ok: trimmed(&self.ok),
            lost: trimmed(&self.lost),
            clients: self.clients || self.disconnects,
            requests: self.requests,
            time_format: self.time_format.clone(),
            from: self.from,
            to: self.to,
        }
    }
}

fn interval(text: &str) -> Result<Duration, String> {
    let year = Duration::from_hours(365 * 24);
    match humantime::parse_duration(text) {
        Ok(interval) if (Duration::from_micros(1)..=year).contains(&interval) => Ok(interval),
        _ => Err("give the time between two heartbeats, 1us to 365days, such as 100ms".into()),
    }
}

fn timeout(text: &str) -> Result<Duration, String> {
    interval(text).map_err(|_| "give a time from 1us to 365days, such as 30s".into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_are_well_formed() {
        use clap::CommandFactory;
        Arguments::command().debug_assert();
    }

    #[test]
    fn intervals_out_of_range_are_refused() {
        assert_eq!(interval("100ms"), Ok(Duration::from_millis(100)));
        for text in ["0s", "100", "1ns", "2years", "x"] {
            assert!(interval(text).unwrap_err().contains("such as 100ms"), "{text}");
        }
    }
}
