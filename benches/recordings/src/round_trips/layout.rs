//! Finds a table of round trips, and the meaning of its columns from their names and their values.

use super::super::columns::{Column, Columns, unit, words};
use super::super::number::{Style, Unit};
use super::super::probes::Stamped;
use super::super::quoted;
use super::super::shape::{HEADER_LINES_MAX, Separator};
use super::super::stamp::Stamp;
use super::cell::{Cell, is_number};

/// The words that name a round trip, most specific first.
const RTT: [&str; 14] = [
    "rtt",
    "rtts",
    "roundtrip",
    "trip",
    "latency",
    "latencies",
    "latenz",
    "latence",
    "delay",
    "response",
    "ping",
    "pings",
    "duration",
    "lat",
];
/// So many of the first of these mean nothing else.
const RTT_CLEAR: usize = 8;
/// With one of these words, a column holds something other than each probe's round trip.
const NOT_RTT: [&str; 22] = [
    "min",
    "max",
    "std",
    "stddev",
    "mdev",
    "dev",
    "var",
    "jitter",
    "loss",
    "count",
    "code",
    "size",
    "id",
    "seq",
    "number",
    "interval",
    "gap",
    "gaps",
    "delta",
    "inter",
    "interarrival",
    "status",
];
const TIME: [&str; 15] = [
    "time",
    "times",
    "timestamp",
    "timestamps",
    "ts",
    "t",
    "epoch",
    "unix",
    "unixtime",
    "elapsed",
    "relative",
    "date",
    "datetime",
    "zeit",
    "temps",
];
const SEQ: [&str; 12] = [
    "seq", "sequence", "seqno", "req", "number", "nr", "no", "n", "index", "counter", "count", "id",
];
const HOST: [&str; 10] =
    ["host", "hostname", "target", "destination", "dest", "dst", "ip", "address", "server", "url"];
const STATUS: [&str; 3] = ["status", "result", "state"];
const SUCCESS: [&str; 5] = ["success", "ok", "reachable", "alive", "up"];
const LOSS: [&str; 3] = ["lost", "timeout", "dropped"];

/// How a column tells that a probe failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outcome {
    /// By a word such as `timeout`.
    Word,
    /// By being false.
    Success,
    /// By being true.
    Loss,
}

/// Where a table of round trips begins, and what its columns hold.
#[derive(Debug)]
pub(crate) struct Layout {
    pub(super) separator: Separator,
    /// The line and the text of the header row, if there is one.
    pub(super) header: Option<(u64, String)>,
    pub(super) width: usize,
    pub(super) rtt: Column,
    pub(super) time: Option<Column>,
    /// The dates, if the times of day have a column of their own.
    pub(super) date: Option<Column>,
    /// Which moment the times give, if their name says.
    pub(super) stamped: Option<Stamped>,
    pub(super) seq: Option<Column>,
    pub(super) host: Option<Column>,
    pub(super) outcome: Option<(Column, Outcome)>,
}

/// A column, with the words of its name and its values in the first rows.
struct Candidate<'a> {
    column: Column,
    words: Vec<String>,
    cells: Vec<&'a str>,
}

impl Layout {
    /// The table of round trips that begins in `lines`, if there is one.
    pub(crate) fn find(lines: &[(u64, &str)]) -> Option<Self> {
        let mut found = None;
        for (place, &(line, text)) in lines.iter().enumerate().take(HEADER_LINES_MAX) {
            if is_row(text) {
                continue;
            }
            let follows_row = place > 0 && is_row(lines[place - 1].1);
            let rows = &lines[place + 1..];
            // A word among the numbers of a single column is not its name.
            let layout = Self::below(Some((line, text)), rows);
            let Some(layout) = layout.filter(|layout| layout.width > 1 || !follows_row) else {
                continue;
            };
            // A title may name a round trip too, so the line just above the rows takes precedence.
            if rows.first().is_some_and(|(_, next)| is_row(next)) {
                return Some(layout);
            }
            found = Some(layout);
        }
        found.or_else(|| {
            let (_, first) = lines.iter().find(|(_, text)| !text.starts_with('#'))?;
            is_row(first).then(|| Self::below(None, lines))?
        })
    }

    fn below(header: Option<(u64, &str)>, rows: &[(u64, &str)]) -> Option<Self> {
        let is_skipped =
            |text: &str| text.starts_with('#') || header.is_some_and(|(_, names)| names == text);
        let rows = || rows.iter().map(|(_, text)| *text).filter(|text| !is_skipped(text));
        let separators = Separator::ALL.into_iter().chain([Separator::None]);
        // A decimal comma is more likely than a semicolon within a cell.
        let has_semicolons = rows().take(5).all(|text| text.contains(';'));
        let mut separators = separators.filter(|s| *s != Separator::Mark(',') || !has_semicolons);
        separators.find_map(|separator| {
            let names: Vec<String> = match header {
                Some((_, text)) => names(separator, text),
                None => vec![String::new(); separator.cells(rows().next()?).count()],
            };
            let is_alone =
                separator == Separator::None && !header.is_some_and(|(_, text)| has_marks(text));
            if names.len() < 2 && !is_alone {
                return None;
            }
            let fits = |text: &&str| separator.cells(text).count() == names.len();
            if rows().take(20).filter(fits).count() * 2 <= rows().take(20).count() {
                return None;
            }
            let mut candidates: Vec<Candidate<'_>> =
                names.iter().enumerate().map(Candidate::new).collect();
            for text in rows().filter(fits) {
                for (candidate, cell) in candidates.iter_mut().zip(separator.cells(text)) {
                    candidate.cells.extend(Cell::parse(cell).number().map(|_| cell));
                }
            }
            Self::of(separator, header, &candidates)
        })
    }

    fn of(
        separator: Separator,
        header: Option<(u64, &str)>,
        all: &[Candidate<'_>],
    ) -> Option<Self> {
        let rtt = round_trips(all, header.is_some())?;
        let is_other = |one: &Candidate<'_>| one.column != rtt.column;
        let others = || all.iter().filter(|one| is_other(one));
        let seq = by_name(all, &SEQ, |one| is_other(one) && one.is_counter()).or_else(|| {
            others().find(|one| one.words.is_empty() && one.is_counter() && !one.is_clock())
        });
        let is_free = |one: &&Candidate<'_>| seq.is_none_or(|seq| seq.column != one.column);
        let is_time = |one: &&Candidate<'_>| {
            let is_named = one.rank(&TIME).is_some() || one.stamped().is_some();
            one.is_series() && (is_named || one.column.unit.is_some() || header.is_none())
        };
        let time =
            others().find(|one| one.is_clock()).or_else(|| others().filter(is_free).find(is_time));
        let date = others().find(|one| one.most(|cell| !is_stamp(cell) && is_date(cell)));
        let outcome =
            [(&STATUS[..], Outcome::Word), (&SUCCESS, Outcome::Success), (&LOSS, Outcome::Loss)]
                .into_iter()
                .find_map(|(names, outcome)| {
                    // `timeout_ms` is a setting.
                    let fits = |one: &Candidate<'_>| is_other(one) && one.column.unit.is_none();
                    Some((by_name(all, names, fits)?.column.clone(), outcome))
                });
        let is_address =
            |one: &&Candidate<'_>| one.most(|cell| cell.parse::<std::net::IpAddr>().is_ok());
        let host = by_name(all, &HOST, |one| is_other(one) && !one.is_numeric())
            .or_else(|| others().filter(|_| header.is_none()).find(is_address));
        let column = |one: Option<&Candidate<'_>>| one.map(|one| one.column.clone());
        Some(Self {
            separator,
            header: header.map(|(line, text)| (line, text.into())),
            width: all.len(),
            rtt: rtt.column.clone(),
            time: column(time),
            date: column(date),
            stamped: time.and_then(Candidate::stamped),
            seq: column(seq),
            host: column(host),
            outcome,
        })
    }
}

/// The column of round trips. Without names, it must be the only one that could hold them.
fn round_trips<'a, 'b>(all: &'a [Candidate<'b>], has_names: bool) -> Option<&'a Candidate<'b>> {
    let could_be = |one: &Candidate<'_>| !one.is_clock() && one.rank(&NOT_RTT).is_none();
    let varies = |one: &Candidate<'_>| could_be(one) && one.is_numeric() && !one.is_series();
    if all.len() == 1 && varies(&all[0]) {
        return all.first();
    }
    if !has_names {
        let mut varying = all.iter().filter(|one| varies(one));
        let only = varying.next().filter(|_| varying.next().is_none());
        return only.filter(|_| all.iter().any(|one| one.is_clock() || one.is_series()));
    }
    let fits = |one: &Candidate<'_>| {
        let is_measured = one.is_numeric() || (one.cells.is_empty() && all.len() > 1);
        // `ping` may count the probes, and `response` may be the time of the reply.
        let is_clear = one.rank(&RTT[..RTT_CLEAR]).is_some() || !one.is_series();
        could_be(one) && is_measured && is_clear
    };
    by_name(all, &RTT, fits).or_else(|| by_name(all, &["time", "ms", "zeit", "temps"], varies))
}

/// Of the columns that fit, the one with the earliest of `names`, and then with the shortest name.
fn by_name<'a, 'b>(
    all: &'a [Candidate<'b>],
    names: &[&str],
    fits: impl Fn(&Candidate<'_>) -> bool,
) -> Option<&'a Candidate<'b>> {
    let ranked = all.iter().filter_map(|one| Some((one.rank(names)?, one)));
    let fitting = ranked.filter(|(_, one)| fits(one));
    fitting.min_by_key(|(rank, one)| (*rank, one.words.len())).map(|(_, one)| one)
}

/// Whether a line holds values, or units, and not names.
fn is_row(text: &str) -> bool {
    let is_value = |cell| Cell::parse(cell).number().is_some_and(is_number) || is_stamp(cell);
    let is_unit = |cell: &str| {
        cell.is_empty() || cell == "-" || unit(cell.trim_matches(['(', ')', '[', ']'])).is_some()
    };
    let is_split_row = |separator: &Separator| {
        let cells = || separator.cells(text);
        cells().any(is_value) || cells().count() > 1 && cells().all(is_unit)
    };
    let is_loss = !has_marks(text)
        && Cell::parse(text.trim()) == Cell::Lost
        && words(text).iter().all(|word| !RTT.contains(&word.as_str()));
    Separator::MARKS.iter().any(is_split_row)
        || Separator::Space.cells(text).take(1).any(is_value)
        || is_loss
}

/// Whether a line has a separator other than spaces.
fn has_marks(text: &str) -> bool {
    Separator::MARKS.iter().any(|separator| separator.cells(text).count() > 1)
}

/// The names in a header row. Where spaces separate them, a unit in brackets is no name of its own.
fn names(separator: Separator, text: &str) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for cell in separator.cells(text.trim_start_matches(['#', '%'])) {
        match names.last_mut() {
            Some(name) if separator == Separator::Space && cell.starts_with(['(', '[']) => {
                *name = format!("{name} {cell}");
            }
            _ => names.push(cell.into()),
        }
    }
    names
}

fn is_stamp(cell: &str) -> bool {
    !is_number(cell) && Stamp::of_day(cell).is_some()
}

fn is_date(cell: &str) -> bool {
    matches!(Stamp::of_day(&format!("{cell} 00:00")), Some(Stamp::OfDay(_, Some(_))))
}

impl Candidate<'_> {
    fn new((place, name): (usize, &String)) -> Self {
        let words = words(name);
        let unit = words.iter().rev().find_map(|word| unit(word));
        let name = if name.is_empty() { format!("column {}", place + 1) } else { quoted(name) };
        Self { column: Column { place, name, unit }, words, cells: Vec::new() }
    }

    /// The place in `names` of the first that is a word of its name.
    fn rank(&self, names: &[&str]) -> Option<usize> {
        names.iter().position(|name| self.words.iter().any(|word| word == name))
    }

    fn stamped(&self) -> Option<Stamped> {
        let named = Columns::named([self.column.name.as_str(), "arrive"].into_iter())?;
        match (named.sent, named.received.place) {
            (Some(_), _) => Some(Stamped::OnSending),
            (None, 0) => Some(Stamped::OnArrival),
            (None, _) => None,
        }
    }

    /// Whether most of its first cells pass `test`.
    fn most(&self, test: impl Fn(&str) -> bool) -> bool {
        let first = || self.cells.iter().take(20);
        first().filter(|cell| test(cell)).count() * 2 > first().count()
    }

    fn is_numeric(&self) -> bool {
        self.most(|cell| Cell::parse(cell).number().is_some_and(is_number))
    }

    /// Whether it holds times of day or Unix timestamps.
    fn is_clock(&self) -> bool {
        let is_unix = |cell: &str| {
            Style::ALL.iter().any(|style| Unit::of_time_since_1970(cell, *style).is_some())
        };
        // Nanoseconds of a slow link have the size of Unix seconds.
        self.most(|cell| is_stamp(cell) || is_unix(cell) && self.rank(&RTT[..RTT_CLEAR]).is_none())
    }

    /// Whether its values keep increasing or keep decreasing, with few exceptions.
    fn is_series(&self) -> bool {
        Style::ALL.iter().any(|style| {
            let value = |cell: &&str| style.scaled(cell, 1_000).or_else(|| style.scaled(cell, 1));
            let values: Vec<i64> = self.cells.iter().filter_map(value).collect();
            let up = values.windows(2).filter(|pair| pair[0] < pair[1]).count();
            let down = values.windows(2).filter(|pair| pair[0] > pair[1]).count();
            values.len() * 2 > self.cells.len() && up.max(down) > 4 * up.min(down)
        })
    }

    /// Whether it often counts in steps of one.
    fn is_counter(&self) -> bool {
        let whole = |cell: &&str| Style::ALL.iter().find_map(|style| style.whole(cell));
        let numbers: Vec<u64> = self.cells.iter().filter_map(whole).collect();
        let steps = numbers.windows(2).filter(|pair| pair[0].abs_diff(pair[1]) == 1).count();
        steps * 4 >= self.cells.len().max(1) && numbers.len() * 10 >= self.cells.len() * 9
    }
}
