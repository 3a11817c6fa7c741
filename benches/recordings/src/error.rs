//! Errors in recordings, worded so that the owner of the file can fix them.

use std::io;
use std::path::{Path, PathBuf};

use crate::readable::{duration, grouped, printable};

/// Why a file could not be parsed.
#[derive(Debug)]
pub(crate) enum ParseError {
    /// It could not be read to its end.
    Unreadable(io::Error),
    /// The line, counted from one, and what is wrong with it.
    Malformed(u64, Fault),
}

impl Fault {
    pub(crate) fn at(self, line: impl Into<u64>) -> ParseError {
        ParseError::Malformed(line.into(), self)
    }
}

/// Why a recording cannot be used: which file, which line, and what to do.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum TraceError {
    /// The file or directory could not be opened or read.
    #[error("{}: {cause}; check the path and that the file is readable", shown(path))]
    Unreadable {
        /// The path as it was given.
        path: PathBuf,
        /// The operating system's error.
        cause: io::Error,
    },
    /// The unpacked file is larger than the program accepts.
    #[error("{}: more than {limit_mib} MiB unpacked; cut it into shorter recordings", shown(path))]
    TooLarge {
        /// The path as it was given.
        path: PathBuf,
        /// The limit.
        limit_mib: u64,
    },
    /// The directory contains no traces.
    #[error(
        "{}: no *.csv or *.csv.gz trace in it; give a directory that holds some, or one file \
        with --trace",
        shown(path)
    )]
    EmptyDirectory {
        /// The path as it was given.
        path: PathBuf,
    },
    /// The content is not a recording, or is ambiguous.
    #[error("{}: line {line}: {fault}", shown(path))]
    Malformed {
        /// The path as it was given.
        path: PathBuf,
        /// One-based.
        line: u64,
        /// What is wrong on that line.
        fault: Fault,
    },
}

/// What is wrong on a line, and what to do about it.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Fault {
    /// The file holds no text.
    #[error("this is {what}")]
    Foreign {
        /// What it is, and what to do with it.
        what: &'static str,
    },
    /// A line that belongs to no table and no log.
    #[error("the line is longer than {bytes_max} bytes; give a table, or a log of ping or tcpdump")]
    LongLine {
        /// The limit.
        bytes_max: usize,
    },
    /// More than is kept in memory.
    #[error("the file has more than {limit} {what}; cut it into smaller recordings")]
    TooMany {
        /// Of what there are too many.
        what: &'static str,
        /// The limit.
        limit: usize,
    },
    /// A line that could be about any of several hosts.
    #[error("`{found}` does not say which of the hosts it is about; record one file for each host")]
    HostUnclear {
        /// The line, shortened.
        found: String,
    },
    /// More or fewer columns than the header names.
    #[error(
        "{found} column{}; each row must have {needed}, as many as the first, with the arrival \
         or round trip left empty for a loss, but this is `{row}`",
        if *found == 1 { "" } else { "s" }
    )]
    Columns {
        /// The number of columns found.
        found: usize,
        /// The number of columns of the table.
        needed: usize,
        /// The row, shortened.
        row: String,
    },
    /// A quoted cell without an end.
    #[error("a quoted cell in `{row}` has no closing quote; add the quote, or remove the row")]
    OpenQuote {
        /// The row, shortened.
        row: String,
    },
    /// A quote that is escaped as in a log, and not as in CSV.
    #[error(
        "`{row}` has a quote that is escaped with a backslash, but a table must double such a \
         quote; read the file with --pattern instead"
    )]
    EscapedQuote {
        /// The row, shortened.
        row: String,
    },
    /// A line that is not understood, and stands where a heartbeat or a check is missing.
    #[error(
        "`{found}` is not understood, but stands where a {what} is missing, so it could change the \
         losses; reword such lines like the others, or delete them if they are not {what}s"
    )]
    InPlaceOfRecord {
        /// What the other lines are.
        what: &'static str,
        /// The line, shortened.
        found: String,
    },
    /// Totals in the file that contradict its other lines.
    #[error(
        "`{found}` disagrees with the lines above it, which show {read}; if lines are missing or were \
         misread, give the complete log, or else delete these totals"
    )]
    TotalsDisagree {
        /// The line, shortened.
        found: String,
        /// What was read instead, such as "3 losses".
        read: String,
    },
    /// A row of a log of requests that cannot be placed in time.
    #[error("{why}; name the columns, as in --columns sent=START,rtt_ms=ELAPSED")]
    NoRequest {
        /// What it lacks.
        why: &'static str,
    },
    /// Too short a log of requests to judge.
    #[error(
        "only {found} requests have a response, and {needed} are needed; {unanswered} have none, \
         {skipped} lines were skipped, and the failed requests are {failed}; record for longer, or \
         check any --ok, --from and --to"
    )]
    FewResponses {
        /// The requests that have a response.
        found: usize,
        /// The others.
        unanswered: usize,
        /// The number of failed requests, with their commonest statuses.
        failed: String,
        /// The lines that were not read as requests.
        skipped: usize,
        /// The least that are enough.
        needed: usize,
    },
    /// Timestamps that are all the same.
    #[error(
        "all rows have the same time as this one, {at}; use --columns or --pattern to take the \
         time from a value that changes"
    )]
    ConstantTime {
        /// That time.
        at: String,
    },
    /// A period that cannot be found in the file.
    #[error(
        "--from or --to does not fit, as the file is from {first} to {last}; give a time between \
         these, in the same form"
    )]
    PeriodOutside {
        /// The earliest time of the file.
        first: String,
        /// Its latest time.
        last: String,
    },
    /// The same, because the order of day and month is not known.
    #[error(
        "--from and --to need to know the date, but `{found}` could be two; give the order of day \
         and month with --time-format, as in '%d/%m/%Y %T%.f' or '%m/%d/%Y %T%.f'"
    )]
    PeriodUnclear {
        /// The first timestamp, or its line, shortened.
        found: String,
    },
    /// A file that cannot be replayed as the log of a server.
    #[error("{why}; a log of clients needs a time of arrival and a client in each row or line")]
    NoClients {
        /// What it lacks.
        why: &'static str,
    },
    /// A cell that is invalid for its column.
    #[error("{column} is `{found}`; write {wanted}")]
    NotANumber {
        /// The name of the column in the file.
        column: String,
        /// The cell, shortened.
        found: String,
        /// What was expected.
        wanted: &'static str,
    },
    /// Times that a spreadsheet has rounded.
    #[error(
        "{column} is `{found}`: a spreadsheet has rounded the times; format its columns as \
         numbers without an exponent before you save them, or give the file that it was opened \
         from"
    )]
    Shortened {
        /// The name of the column in the file.
        column: String,
        /// The cell.
        found: String,
    },
    /// Times that could be in any unit.
    #[error(
        "{column} is `{found}`, in no unit that its name says; give --unit ns, us, ms or s, \
         or, if it is a date of a spreadsheet, save it as yyyy-mm-dd hh:mm:ss.000"
    )]
    UnitNeeded {
        /// The name of the column in the file.
        column: String,
        /// Its first time.
        found: String,
    },
    /// Dates in an unknown form, or whose order of month and day is ambiguous.
    #[error(
        "`{found}` has no date of a known form, or one that could be two; describe its timestamp \
         with --time-format, as in '%d.%m.%y %H:%M:%S%.f'"
    )]
    DateUnclear {
        /// The cell or the line, shortened.
        found: String,
    },
    /// A timestamp that `--time-format` does not describe, or only in part.
    #[error(
        "`{found}` does not fit --time-format; correct the row, or the option, in which %T%.f is a \
         time with seconds and any fraction"
    )]
    FormatUnfit {
        /// The timestamp, shortened.
        found: String,
    },
    /// A sender whose interval was changed.
    #[error(
        "the interval changes here from {} to {}, and a replay needs a single one; use --from or \
         --to to choose one part",
        duration(*before_ns), duration(*after_ns)
    )]
    IntervalChanged {
        /// The interval up to this line.
        before_ns: i64,
        /// The interval from this line on.
        after_ns: i64,
        /// The time of this line.
        at: String,
    },
    /// A row of a table that is about the other rows.
    #[error("`{row}` is a row of units or totals, and no heartbeat; delete it")]
    NoHeartbeat {
        /// The row, shortened.
        row: String,
    },
    /// Only arrival times, and no interval was given.
    #[error(
        "the only times are those of arrival, in `{column}`; say how far apart heartbeats were \
         sent with --interval, or give --clients if this is the log of a server"
    )]
    IntervalNeeded {
        /// The name of the column in the file.
        column: String,
    },
    /// Arrivals that contradict the interval that was given.
    #[error(
        "up to here, heartbeats arrive every {}, and not every {}; give --interval as they were \
            sent",
        duration(*found_ns), duration(*given_ns)
    )]
    IntervalWrong {
        /// The time between two arrivals.
        found_ns: i64,
        /// The interval that was given.
        given_ns: i64,
    },
    /// Arrivals that often follow each other sooner than the interval allows.
    #[error(
        "rows often come {} apart, as here, and seldom {}; a sender that reports only changes \
         cannot be replayed, so record a row for each report, or else correct --interval",
        duration(*found_ns), duration(*interval_ns)
    )]
    ShorterInterval {
        /// The time between many of the arrivals.
        found_ns: i64,
        /// The interval that was given or measured.
        interval_ns: i64,
    },
    /// Two heartbeats have the same sequence number.
    #[error(
        "number {seq} is there twice, sent at different times; if the sender was restarted, give \
         one recording for each start"
    )]
    SeqRepeated {
        /// The number.
        seq: u64,
    },
    /// Send times that do not increase with the numbers.
    #[error(
        "heartbeat {seq} was sent {} heartbeat {before}; give times that go up with the numbers, \
            and are fine enough to differ",
        if *early_ns == 0 { "at the same time as".into() } else {
            format!("{} before", duration(*early_ns))
        }
    )]
    SendUnsorted {
        /// The number of the heartbeat.
        seq: u64,
        /// The number before it.
        before: u64,
        /// By how much it was sent too early.
        early_ns: i64,
    },
    /// One arrival that the others contradict.
    #[error("heartbeat {seq} arrived {} before it was sent, unlike others; correct the row, or \
        remove it", duration(*early_ns))]
    ArrivedEarly {
        /// The number of the heartbeat.
        seq: u64,
        /// By how much it arrived too early.
        early_ns: i64,
    },
    /// Sequence numbers that cannot come from one sender.
    #[error(
        "number {found} follows {before} too soon for all between to be lost; give one recording \
         for each start of the sender"
    )]
    Jump {
        /// The number before.
        before: u64,
        /// The number found.
        found: u64,
    },
    /// A recording that is too long for exact arithmetic.
    #[error(
        "heartbeat {seq} is more than 104 days from the first; choose a part with --from or --to"
    )]
    TooLong {
        /// The number of the heartbeat.
        seq: u64,
    },
    /// A file of one line.
    #[error(
        "`{found}` is the only line; check that the recording was saved, with a \
         line for each heartbeat or request"
    )]
    OneLine {
        /// The line, shortened.
        found: String,
    },
    /// Nothing arrived.
    #[error(
        "the file ends without one reply or arrival; check that the peer answered, and any value of --ok"
    )]
    NoArrivals,
    /// A line of ping that cannot be used.
    #[error("`{found}` {advice}")]
    PingReply {
        /// The line, shortened.
        found: String,
        /// What is wrong with it, and what to do.
        advice: &'static str,
    },
    /// Round trips without timestamps, and no interval was given.
    #[error(
        "`{found}` has a round trip, but no timestamp that shows the interval; say how far apart \
         the probes were sent, such as --interval 1s, which is the default of ping, or record with \
         `ping -D` (on macOS, `ping --apple-time`)"
    )]
    NoSendTimes {
        /// The first reply, shortened.
        found: String,
    },
    /// A log in which only some parts have timestamps.
    #[error(
        "this reply has no timestamp, but {count} replies starting at line {from} do; put those \
         in a file of their own, because only timestamps show pauses of the sender"
    )]
    SomeTimestamps {
        /// How many replies in a row have a timestamp.
        count: usize,
        /// The line of the first of them.
        from: u32,
    },
    /// Lines whose times show that they are not periodic checks.
    #[error(
        "the lines follow no steady interval, as in a log that has a line only when a host goes \
         down or comes back; give a recording with a line for each check, such as a log of ping"
    )]
    NoSteadyInterval,
    /// A file whose meaning the user has to declare. The message may have several lines.
    #[error("{problem}")]
    OptionsNeeded {
        /// What is in the file, and what it does not say.
        problem: String,
        /// The options to complete.
        options: String,
    },
    /// An option that would have no effect.
    #[error("{option} cannot be used, as {why}; leave it out")]
    OptionUnused {
        /// The option.
        option: String,
        /// What contradicts it.
        why: String,
    },
    /// Times and round trips that may be in different units.
    #[error(
        "neither `{time}` nor `{rtt}` states its unit; add the units to the roles, as in \
         time_s and rtt_ms, in --columns or --pattern"
    )]
    UnitsNeeded {
        /// The name of the times.
        time: String,
        /// The name of the round trips.
        rtt: String,
    },
    /// A line that matches the pattern, but has no time.
    #[error(
        "`{found}` has no timestamp of a known form; give --time-format, or add a group such as \
         (?<time>\\S+) to --pattern. If the log has no times, give --interval and a group `seq`, \
         `rtt` or `status`"
    )]
    NoTimestamp {
        /// The line, shortened.
        found: String,
    },
    /// More links than can be reported one by one.
    #[error(
        "the file has more than {limit} hosts; give --clients if they are the clients of one \
         server, or else cut it into smaller recordings"
    )]
    TooManyHosts {
        /// The limit.
        limit: usize,
    },
    /// Empty cells that look like empty lines.
    #[error(
        "several lines before this one are empty; write `timeout` in each if they are losses, or \
         else delete them"
    )]
    EmptyLines,
    /// Sequence numbers whose gaps are no losses.
    #[error(
        "the sequence numbers of a host do not count in steps of one, as if they numbered the rows \
         of all hosts; name the columns with --columns, and leave `seq` out"
    )]
    SharedNumbers,
    /// A round trip that may stand for a loss.
    #[error(
        "{} round trips are {} ms or barely more, as if that stood for a loss; give --lost {1}ms if it \
         does, or --lost none if they are replies",
        grouped(*count), *rtt_ns as f64 / 1e6
    )]
    RepeatedRoundTrip {
        /// The value.
        rtt_ns: i64,
        /// How often it occurs.
        count: usize,
    },
    /// Several rows for each heartbeat of a client.
    #[error(
        "the rows of most clients come in bursts, one every {}; give that time as --interval to \
         count each burst as one heartbeat, or the time between two rows to count them all",
        duration(*period_ns)
    )]
    Bursts {
        /// The time from one burst to the next.
        period_ns: i64,
    },
    /// The same on a link.
    #[error(
        "the rows come in bursts, one every {}; if they are about several hosts, give their column \
         the role `host`, or else keep one row of each burst, or save the times with seconds",
        duration(*period_ns)
    )]
    BurstsOnLink {
        /// The time from one burst to the next.
        period_ns: i64,
    },
    /// A reading in which the link hardly ever works.
    #[error(
        "{} of {} heartbeats would be lost; check --ok, --interval and the roles, or cut out the \
         time in which the link was down",
        grouped(*lost), grouped(*all)
    )]
    NearlyAllLost {
        /// The lost heartbeats.
        lost: usize,
        /// All heartbeats.
        all: usize,
    },
    /// The same, because rows are missing for a long time.
    #[error(
        "no row was written for {} before this one, so {} of {} heartbeats would be lost; if the \
         logger was stopped or the link was down, choose one part with --from '{at}' or \
         --to '{at}'",
        duration(*gap_ns), grouped(*lost), grouped(*all)
    )]
    LongGap {
        /// The length of the longest gap.
        gap_ns: i64,
        /// The time at which it ends.
        at: String,
        /// The lost heartbeats.
        lost: usize,
        /// All heartbeats.
        all: usize,
    },
    /// Too short a recording to judge.
    #[error("only {found} heartbeats arrive, and {needed} are needed; record for longer")]
    TooFew {
        /// The most arrivals of any host.
        found: usize,
        /// The least that are enough.
        needed: usize,
    },
    /// Timestamps that go back.
    #[error(
        "the time goes back by {}; if the rows are out of order, sort them by time, and if the \
         clock was set back, as at the end of daylight saving time, cut the file before this line",
        duration(*back_ns)
    )]
    TimeGoesBack {
        /// By how much.
        back_ns: i64,
    },
    /// Two hosts in a file from which one recording is wanted.
    #[error(
        "this is about `{found}`, and earlier lines about `{first}`; give one file for each host, \
         or give this one to `accuracy --trace`"
    )]
    OtherHost {
        /// The host so far.
        first: String,
        /// The host on this line.
        found: String,
    },
    /// Pings of two programs in one capture.
    #[error(
        "here begins another ping, with the id {id}; keep one, for example with `grep 'id {id},'`"
    )]
    OtherPing {
        /// The identifier that distinguishes them.
        id: u64,
    },
    /// A line of a log that is not understood.
    #[error("`{found}` is no {what}, or a damaged one; remove the line")]
    Unclear {
        /// What it should be.
        what: &'static str,
        /// The line, shortened.
        found: String,
    },
}

impl TraceError {
    /// The options that the file needs, with words in capitals for the user to replace.
    pub fn options(&self) -> Option<String> {
        let Self::Malformed { fault, .. } = self else { return None };
        Some(match fault {
            Fault::OptionsNeeded { options, .. } => options.clone(),
            Fault::UnitNeeded { .. } => "--unit UNIT".into(),
            Fault::DateUnclear { .. } | Fault::PeriodUnclear { .. } => {
                "--time-format 'FORMAT'".into()
            }
            Fault::IntervalChanged { at, .. } => format!("--from '{at}' --interval TIME"),
            Fault::IntervalNeeded { .. } | Fault::NoSendTimes { .. } | Fault::Bursts { .. } => {
                "--interval TIME".into()
            }
            _ => return None,
        })
    }
}

fn shown(path: &Path) -> String {
    printable(&path.to_string_lossy())
}
