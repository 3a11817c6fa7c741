//! Errors in recordings, worded so that the owner of the file can fix them.

use std::io;
use std::path::PathBuf;

use crate::readable::duration;

/// What to do with a file of any other format.
const CONVERT: &str = "convert the file to a table with the header timestamp,rtt_ms and a row for \
                       each request, such as 2026-03-01T12:00:00.25Z,20.5, with rtt_ms empty for \
                       a loss";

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
    #[error("{}: {source}; check the path and that the file is readable", path.display())]
    Unreadable {
        /// The path as it was given.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// The unpacked file is larger than the program accepts.
    #[error(
        "{}: more than {limit_mib} MiB unpacked; cut it into shorter recordings", path.display()
    )]
    TooLarge {
        /// The path as it was given.
        path: PathBuf,
        /// The limit.
        limit_mib: u64,
    },
    /// The directory contains no traces.
    #[error("{}: no *.csv or *.csv.gz trace in it; give a directory that holds some, or one file \
        with --trace", path.display())]
    EmptyDirectory {
        /// The path as it was given.
        path: PathBuf,
    },
    /// The content is not a recording, or is ambiguous.
    #[error("{}: line {line}: {fault}", path.display())]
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
    /// Text in a format that is recognised, but not read.
    #[error("this is {what}, which is not read; {CONVERT}")]
    Unsupported {
        /// What it is.
        what: &'static str,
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
    /// Neither a known log, nor a table with known columns.
    #[error(
        "`{found}` begins no known log, and no table with a column named for round trips, \
         arrivals or outcomes; {CONVERT}"
    )]
    Header {
        /// The first line, shortened.
        found: String,
    },
    /// A table that begins with numbers.
    #[error(
        "the table begins with `{found}`; write the names of its columns above it, such as \
         seq,send_ns,recv_ns or timestamp,rtt_ms"
    )]
    NoNames {
        /// The first line, shortened.
        found: String,
    },
    /// More or fewer columns than the header names.
    #[error(
        "{found} column{}; each row must have {needed}, as many as the {model}, with the arrival \
         or round trip left empty for a loss, but this is `{row}`",
        if *found == 1 { "" } else { "s" }
    )]
    Columns {
        /// The number of columns found.
        found: usize,
        /// The number of columns of the table.
        needed: usize,
        /// What sets that number: the header, or the first row.
        model: &'static str,
        /// The row, shortened.
        row: String,
    },
    /// A quoted cell without an end.
    #[error("a quoted cell in `{row}` has no closing quote; add the quote, or remove the row")]
    OpenQuote {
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
    /// Many lines of a server's log that may be heartbeats in other words.
    #[error(
        "`{found}` and many other lines may be heartbeats, but are worded differently from the \
         usual ones; remove the words that differ, or delete these lines if they are not heartbeats"
    )]
    OtherHeartbeats {
        /// The first of the lines, shortened.
        found: String,
    },
    /// A log whose heartbeats begin after the lines from which its format is detected.
    #[error(
        "`{found}` and most later lines are heartbeats, but the log begins with too many other \
         lines for its format to be detected; delete the lines above this one"
    )]
    LateHeartbeats {
        /// The first of the heartbeats, shortened.
        found: String,
    },
    /// A server's table of pings and answers, which does not say which of them arrived.
    #[error(
        "`{column}` lists pings and fewer answers, so the server may have sent the pings itself; \
         keep only the rows of the messages that it received"
    )]
    Unanswered {
        /// The name of the column in the file.
        column: String,
    },
    /// A line whose words contradict each other.
    #[error(
        "`{found}` could mean up or down; reword such lines so that they say only one of these"
    )]
    UpOrDown {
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
    #[error("{column} is `{found}`, in no unit that its name says; give --unit ns, us, ms or s")]
    UnitNeeded {
        /// The name of the column in the file.
        column: String,
        /// Its first time.
        found: String,
    },
    /// Dates whose order of month and day is ambiguous, or that have no day.
    #[error(
        "{column} is `{found}`, which is no date, or could be two; write dates such as \
         2026-03-01T12:00:00.25Z"
    )]
    DateUnclear {
        /// The name of the column in the file.
        column: String,
        /// Its first time.
        found: String,
    },
    /// Only arrival times, and no interval was given.
    #[error(
        "the only times are those of arrival, in `{column}`; say how far apart heartbeats were \
         sent with --interval"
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
    #[error("heartbeat {seq} is more than 104 days from the first; cut the recording")]
    TooLong {
        /// The number of the heartbeat.
        seq: u64,
    },
    /// A file of one line.
    #[error(
        "`{found}` is the only line; check that the recording was saved, with a \
         line for each heartbeat"
    )]
    OneLine {
        /// The line, shortened.
        found: String,
    },
    /// Nothing arrived.
    #[error("the file ends without one reply or arrival; check that the peer answered")]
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
    /// Round trips that could be in any unit.
    #[error(
        "{column} is `{found}`, a round trip without a unit; give --unit ms, or ns, us or s{}",
        success_hint(found)
    )]
    RttUnitNeeded {
        /// The name of the column in the file.
        column: String,
        /// Its first value.
        found: String,
    },
    /// Times beside round trips that could be in any unit.
    #[error(
        "{column} is `{found}`, a time in no stated unit; say about how far apart the round trips \
         were measured with --interval, or put the unit into the name, as in time_s"
    )]
    TimeUnitNeeded {
        /// The name of the column in the file.
        column: String,
        /// Its first time.
        found: String,
    },
    /// A column without a known meaning that seems to mark losses.
    #[error(
        "column {number} has numbers, but none in `{row}`; name it rtt_ms if it holds round trips \
         in milliseconds, or else remove it"
    )]
    UnknownColumn {
        /// One-based.
        number: usize,
        /// The row, shortened.
        row: String,
    },
    /// A column without a known meaning that seems to tell several hosts apart.
    #[error(
        "`{column}` is not used, but seems to name several hosts ({found}); rename it so that it \
         alone is called `host`, or delete it if all rows are about one link"
    )]
    UnusedHosts {
        /// The name of the column in the file.
        column: String,
        /// Some of the names, quoted.
        found: String,
    },
    /// A column without a known meaning that seems to tell several links to one host apart.
    #[error(
        "`{column}` is not used, but seems to name several links to the same `{host}` ({found}); \
         keep only the rows with one value of `{column}`, or delete that column if they are all \
         about one link"
    )]
    SeveralLinks {
        /// The name of the column in the file.
        column: String,
        /// The name of the column that is read as the host.
        host: String,
        /// Some of the names, quoted.
        found: String,
    },
    /// A column that counts losses which have no rows of their own.
    #[error(
        "`{column}` is `{found}` in a row that would count as one reply, so a row seems to \
         summarise several requests; give a recording with a line for each request, such as a log \
         of ping, or delete that column if it does not report losses"
    )]
    LossesSummarised {
        /// The name of the column in the file.
        column: String,
        /// The cell, shortened.
        found: String,
    },
    /// Lines whose times show that they are not periodic checks.
    #[error(
        "the lines follow no steady interval, as in a log that has a line only when a host goes \
         down or comes back; give a recording with a line for each check, such as a log of ping"
    )]
    NoSteadyInterval,
    /// A column without a known meaning that names a failure beside a reply.
    #[error(
        "`{column}` is not used, but says `{found}` in a row that would count as a reply; if it \
         marks failures, rename it so that it alone is called `status`, or else delete it"
    )]
    UnusedFailure {
        /// The name of the column in the file.
        column: String,
        /// The cell, shortened.
        found: String,
    },
    /// The same for a column that already has the name of outcomes.
    #[error(
        "`{column}` says `{found}` in a row that would count as a reply; if that is a failure, \
         leave `{value}` empty in such rows, or else delete `{column}`"
    )]
    StatusUnclear {
        /// The name of the column in the file.
        column: String,
        /// The cell, shortened.
        found: String,
        /// The name of the column that shows whether a heartbeat arrived.
        value: String,
    },
    /// Times that seem to count days since 1900.
    #[error(
        "{column} is `{found}`, which looks like a spreadsheet's serial date; format the column as \
         yyyy-mm-dd hh:mm:ss.000 and save it again, or else put its unit into its name, as in time_s"
    )]
    SerialDate {
        /// The name of the column in the file.
        column: String,
        /// The cell, shortened.
        found: String,
    },
    /// A file that can be read if options are added. The message has two lines.
    #[error("{}.\n{}", problem(cause), remedy(cause, options))]
    OptionsNeeded {
        /// What the file does not say.
        cause: Box<Fault>,
        /// Options that have been tried.
        options: String,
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
        "the time goes back by {}, as if the clock was set; cut the file before this line",
        duration(*back_ns)
    )]
    ClockSetBack {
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

/// The message of a fault without its advice, which follows the last semicolon.
fn problem(fault: &Fault) -> String {
    let message = fault.to_string();
    message.rsplit_once("; ").map_or(&*message, |(problem, _)| problem).to_owned()
}

/// Names the options with which a file can be read. Their values are guesses.
fn remedy(cause: &Fault, options: &str) -> String {
    let hint = match cause {
        Fault::RttUnitNeeded { found, .. } => success_hint(found),
        _ => "",
    };
    let values =
        if options.contains(" --") { "those are the right values" } else { "that is right" };
    format!("Add `{options}` if {values}{hint}.")
}

/// A column that begins with 1 or 0 may hold outcomes instead of round trips.
fn success_hint(first_value: &str) -> &'static str {
    match first_value {
        "0" | "1" => ", or name the column `success` if 1 means up and 0 down",
        _ => "",
    }
}
