//! Finds a table, and the meaning of its columns from their names and their values.

use super::cell::{Cell, Outcome};
use super::column::{Candidate, Column, is_stamp};
use super::names::{
    EVENT, HOST, LOSS, NOT_RTT, RECEIVED, RTT, RTT_CLEAR, SENT, SEQ, SEQ_CLEAR, STATUS, SUCCESS,
    TIME, unit, words,
};
use super::separator::Separator;
use crate::formats::reader::HEADER_LINES_MAX;
use crate::formats::words::{BEFORE_HOST, CLIENT, is_among, is_up, names_failure};
use crate::number::is_number;
use crate::records::{CLIENTS_MIN, Stamped};
use crate::stamp::Stamp;

/// A line with more cells than a spreadsheet has is no row.
const COLUMNS_MAX: usize = 16_384;

/// So many different senders in the first rows are the clients of a server, whatever the table
/// holds. Fewer values in a column such as `worker` may only say who has checked one link.
const SENDERS_MIN: usize = 50;

/// What the column holds that shows whether a heartbeat arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Arrivals,
    RoundTrips,
    Outcomes,
}

/// A column that may name the clients of a server.
#[derive(Debug, Clone)]
pub(crate) struct Client {
    pub(crate) column: Column,
    /// Whether it holds ports, which name a client together with the host.
    pub(crate) is_port: bool,
}

/// Where a table begins, and what its columns hold.
#[derive(Debug)]
pub(crate) struct Layout {
    pub(crate) separator: Separator,
    /// The line and the text of the header row, if there is one.
    pub(crate) header: Option<(u64, String)>,
    /// The line of the title of a table without a header row, or 0.
    pub(crate) title_line: u64,
    pub(crate) width: usize,
    pub(crate) kind: Kind,
    /// The column that `kind` describes.
    pub(crate) value: Column,
    /// The timestamps. Beside arrivals, they are the send times.
    pub(crate) time: Option<Column>,
    /// The dates, if the times of day have a column of their own.
    pub(crate) date: Option<Column>,
    /// Which moment the timestamps give, if their name says.
    pub(crate) stamped: Option<Stamped>,
    pub(crate) seq: Option<Column>,
    /// Whether the name of `seq` says that it counts requests, and not rows.
    pub(crate) counts_requests: bool,
    pub(crate) host: Option<Column>,
    /// A column that may tell several clients on one `host` apart. It is also among the `unused`.
    pub(crate) client: Option<Client>,
    /// Whether `host` has a name such as `client_ip`.
    pub(crate) names_clients: bool,
    /// Whether it may be a server's log, with rows for other events than heartbeats.
    pub(crate) may_list_events: bool,
    /// The column that has a name such as `event`. It is also among the `unused`.
    pub(crate) event: Option<Column>,
    pub(crate) outcome: Option<(Column, Outcome)>,
    pub(crate) unused: Vec<Column>,
}

impl Layout {
    /// The table that begins in `lines`, if there is one.
    pub(crate) fn find(lines: &[(u64, &str)]) -> Option<Self> {
        // The names of both times leave no doubt, whatever is above and below them.
        for (place, &header) in lines.iter().enumerate().take(HEADER_LINES_MAX.min(lines.len() - 1))
        {
            let lower = header.1.to_lowercase();
            if !SENT.iter().any(|word| lower.contains(word)) {
                continue;
            }
            for separator in Separator::ALL {
                let names = names(separator, header.1);
                let named = candidates(separator, &names, &[]);
                if only_named(&named, &SENT).is_some() && only_named(&named, &RECEIVED).is_some() {
                    let rows = rows_of(&lines[place + 1..], Some(header));
                    return Self::of(
                        separator,
                        Some(header),
                        &candidates(separator, &names, &rows),
                    );
                }
            }
        }
        let mut found = None;
        for (place, &(line, text)) in lines.iter().enumerate().take(HEADER_LINES_MAX) {
            if is_row(text) {
                continue;
            }
            let follows_row = place > 0 && is_row(lines[place - 1].1);
            let rows = &lines[place + 1..];
            let layout = Self::below(Some((line, text)), rows);
            // A word among the numbers of a single column is not its name.
            // Nor is a message among the lines of a log its header.
            let may_follow_row = |layout: &Self| layout.width > 1 && !layout.may_be_log();
            let Some(layout) = layout.filter(|layout| !follows_row || may_follow_row(layout))
            else {
                continue;
            };
            // A title may name a round trip too, so the line just above the rows takes precedence.
            if rows
                .first()
                .is_some_and(|(_, next)| is_row(next) && next.contains(char::is_alphanumeric))
            {
                return Some(layout);
            }
            found = Some(layout);
        }
        found.or_else(|| {
            let rows = &lines[lines.iter().position(|(_, text)| !text.starts_with('#'))?..];
            let without_header = |rows: &[(u64, &str)]| {
                let layout = is_row(rows[0].1).then(|| Self::below(None, rows))??;
                let is_log = layout.may_be_log() && !rows.iter().all(|(_, text)| is_row(text));
                (!is_log).then_some(layout)
            };
            without_header(rows).or_else(|| match rows {
                [(line, title), (_, row), ..] if !has_marks(title) && has_marks(row) => {
                    Some(Self { title_line: *line, ..without_header(&rows[1..])? })
                }
                _ => None,
            })
        })
    }

    fn below(header: Option<(u64, &str)>, lines: &[(u64, &str)]) -> Option<Self> {
        let rows = rows_of(lines, header);
        let first = *rows.first()?;
        // A decimal comma is more likely than a semicolon within a cell.
        let has_semicolons = rows.iter().take(5).all(|text| text.contains(';'));
        // The day and the year of `Mar 1 12:00:00 2026` are no columns.
        // Nor is `192.168.100.100` a number with grouped digits.
        let is_measured = |word: &str| is_value(word) && word.parse::<std::net::IpAddr>().is_err();
        let has_values = |text: &&str| {
            Stamp::split(text).is_none_or(|(_, rest)| {
                // The number in `UP (0 failed)` is part of a sentence.
                let counts_none = rest.iter().any(|word| is_up(word) == Some(true))
                    && rest.windows(2).any(|pair| pair[0] == "0" && names_failure(pair[1]));
                !counts_none && rest.into_iter().any(is_measured)
            })
        };
        // The number in `heartbeat from 2` is a host, and no round trip.
        let numbers_host = |text: &&str| {
            let words = Vec::from_iter(text.split_whitespace());
            let is_key = |word| is_among(word, &BEFORE_HOST) || is_among(word, &CLIENT);
            words
                .windows(2)
                .any(|it| is_key(it[0].trim_end_matches(':')) && it[1].parse::<u64>().is_ok())
        };
        let may_separate = |separator: &Separator| match separator {
            Separator::Mark(',') => !has_semicolons,
            Separator::Space => {
                header.is_some()
                    || rows.iter().take(20).any(|text| has_values(text) && !numbers_host(text))
            }
            Separator::None => {
                !header.is_some_and(|(_, text)| has_marks(text.trim_end_matches(',')))
            }
            Separator::Mark(_) => true,
        };
        Separator::ALL.into_iter().chain([Separator::None]).filter(may_separate).find_map(
            |separator| {
                let names = match header {
                    Some((_, text)) => names(separator, text),
                    None => vec![String::new(); separator.cells(first).take(COLUMNS_MAX).count()],
                };
                let fitting = rows
                    .iter()
                    .take(20)
                    .filter(|text| separator.cells(text).count() == names.len());
                if (names.len() < 2 && separator != Separator::None)
                    || fitting.count() * 2 <= rows.len().min(20)
                {
                    return None;
                }
                Self::of(separator, header, &candidates(separator, &names, &rows))
            },
        )
    }

    fn of(
        separator: Separator,
        header: Option<(u64, &str)>,
        all: &[Candidate<'_>],
    ) -> Option<Self> {
        let (kind, value) = values(all, header.is_some())?;
        let is_other = |one: &Candidate<'_>| one.column != value.column;
        let others = || all.iter().filter(|one| is_other(one));
        let has_hosts = others().any(|one| {
            one.rank(&HOST).is_some() && one.cells.iter().any(|cell| *cell != one.cells[0])
        });
        let has_only_arrivals = kind == Kind::Arrivals && only_named(all, &SENT).is_none();
        let client = clients(all).filter(|one| is_other(one)).filter(|one| {
            if has_only_arrivals {
                return one.distinct() > 1;
            }
            let least = if one.is_only(&["client"]) { CLIENTS_MIN } else { SENDERS_MIN };
            one.distinct() >= least && one.names_senders(&CLIENT) && !has_hosts
        });
        let is_client = |one: &Candidate<'_>| client.is_some_and(|it| it.column == one.column);
        let seq = match kind {
            Kind::Arrivals => only_named(all, &SEQ).filter(|one| is_other(one) && !is_client(one)),
            _ => by_name(all, &SEQ, |one| is_other(one) && one.is_sequence_number(has_hosts))
                .or_else(|| {
                    others().find(|one| one.words.is_empty() && one.is_counter() && !one.is_clock())
                }),
        };
        let is_free = |one: &&Candidate<'_>| seq.is_none_or(|seq| seq.column != one.column);
        let is_time = |one: &&Candidate<'_>| {
            let is_named = one.rank(&TIME).is_some() || one.stamped().is_some();
            one.is_series() && (is_named || one.column.unit.is_some() || header.is_none())
        };
        let time = match kind {
            Kind::Arrivals => only_named(all, &SENT).filter(|one| is_other(one)),
            _ => others()
                .find(|one| one.is_clock())
                .or_else(|| others().filter(is_free).find(is_time)),
        };
        if kind == Kind::Outcomes && time.is_none() {
            return None;
        }
        let date = others().find(|one| one.most(|cell| !is_stamp(cell) && is_date(cell)));
        // An arrival time says by itself whether the heartbeat arrived.
        let outcome = outcomes(all).filter(|(one, _)| {
            kind == Kind::Outcomes || (kind == Kind::RoundTrips && is_other(one))
        });
        let is_host = |one: &Candidate<'_>| {
            is_other(one)
                && !one.is_numeric()
                && outcome.is_none_or(|(outcome, _)| outcome.column != one.column)
        };
        let is_name = |cell: &str| {
            cell.parse::<std::net::IpAddr>().is_ok()
                || (cell.starts_with(char::is_lowercase)
                    && (kind == Kind::Outcomes || cell.contains('.'))
                    && !cell.contains([' ', '=']))
        };
        let port = ports(all).filter(|_| has_only_arrivals);
        // With one address in all rows, only the ports can tell the clients apart.
        let client = client.or_else(|| port.and(others().find(|one| one.has_addresses())));
        let client_host = client
            .filter(|one| one.names_senders(&HOST) || (port.is_some() && one.has_addresses()));
        let port = port.filter(|_| client_host.is_some());
        let named_client = client.filter(|_| client_host.is_none());
        let is_host = |one: &Candidate<'_>| is_host(one) && !is_client(one);
        let host = client_host
            .or_else(|| by_name(all, &HOST, is_host))
            .or_else(|| by_name(all, &HOST, |one| is_other(one) && one.numbers_hosts()))
            .or_else(|| others().find(|one| header.is_none() && is_host(one) && one.most(is_name)));
        let event = others().find(|one| one.is_only(&EVENT));
        let used = [time, date, seq, host, outcome.map(|(one, _)| one)];
        let is_used =
            |one: &Candidate<'_>| used.iter().flatten().any(|used| used.column == one.column);
        let column = |one: &Candidate<'_>| one.column.clone();
        Some(Self {
            separator,
            header: header.map(|(line, text)| (line, text.into())),
            title_line: 0,
            width: all.len(),
            kind,
            value: column(value),
            time: time.map(column),
            date: date.map(column),
            stamped: time.and_then(Candidate::stamped),
            seq: seq.map(column),
            counts_requests: seq.is_some_and(|seq| seq.rank(&SEQ[..SEQ_CLEAR]).is_some()),
            host: host.map(column),
            client: port
                .or(named_client)
                .map(|one| Client { column: column(one), is_port: port.is_some() }),
            names_clients: client_host.is_some_and(|one| !one.names_senders(&HOST)),
            may_list_events: has_only_arrivals && client.is_some(),
            event: event.map(column),
            outcome: outcome.map(|(one, outcome)| (column(one), outcome)),
            unused: others().filter(|one| !is_used(one)).map(column).collect(),
        })
    }

    pub(crate) fn names_senders(&self) -> bool {
        self.host.is_some() || self.client.is_some()
    }

    pub(crate) fn is_client(&self, column: &Column) -> bool {
        self.client.as_ref().is_some_and(|client| client.column == *column)
    }

    /// Whether its rows could also be the lines of a log, such as `12:00:00 db is up`.
    fn may_be_log(&self) -> bool {
        (self.separator, self.kind) == (Separator::Space, Kind::Outcomes)
    }

    /// A table without a header that has a time and a client in each row. Only the user can tell
    /// that such numbers are clients, and not round trips.
    pub(crate) fn of_clients(lines: &[(u64, &str)]) -> Option<Self> {
        let rows = rows_of(lines, None);
        let names = ["time", "client"].map(String::from);
        let separator = Separator::ALL.into_iter().find(|separator| {
            rows.iter().take(20).all(|text| {
                separator.cells(text).count() == 2 && separator.cells(text).take(1).all(is_value)
            })
        })?;
        Self::of(separator, Some((0, "")), &candidates(separator, &names, &rows))
    }

    /// Applies a row of units below the header, such as `-;ms;ms`. Returns whether `text` is one.
    pub(crate) fn take_units(&mut self, text: &str) -> bool {
        let cells: Vec<&str> = self.separator.cells(text).collect();
        let is_row = unit(self.value.cell(&cells)).is_some()
            || (cells.len() > 1 && cells.iter().copied().all(may_be_unit));
        if is_row {
            for column in self.time.iter_mut().chain([&mut self.value]) {
                column.unit = column.unit.or(unit(column.cell(&cells)));
            }
        }
        is_row
    }
}

/// The lines that are neither comments nor the header again.
fn rows_of<'a>(lines: &[(u64, &'a str)], header: Option<(u64, &str)>) -> Vec<&'a str> {
    let is_row =
        |text: &&str| !text.starts_with('#') && header.is_none_or(|(_, names)| names != *text);
    lines.iter().map(|(_, text)| *text).filter(is_row).collect()
}

fn candidates<'a>(separator: Separator, names: &[String], rows: &[&'a str]) -> Vec<Candidate<'a>> {
    let mut all: Vec<Candidate<'a>> = names.iter().enumerate().map(Candidate::new).collect();
    for text in rows.iter().filter(|text| separator.cells(text).count() == names.len()) {
        for (candidate, cell) in all.iter_mut().zip(separator.cells(text)) {
            candidate.cells.extend(Cell::parse(cell).number().map(|_| cell));
        }
    }
    all
}

/// The column that shows whether a heartbeat arrived, and what it holds.
fn values<'a, 'b>(all: &'a [Candidate<'b>], has_names: bool) -> Option<(Kind, &'a Candidate<'b>)> {
    let (sent, received) = (only_named(all, &SENT), only_named(all, &RECEIVED));
    if let Some(received) = sent.and(received) {
        return Some((Kind::Arrivals, received));
    }
    if let Some(rtt) = round_trips(all, has_names) {
        return Some((Kind::RoundTrips, rtt));
    }
    if let Some((one, outcome)) = outcomes(all)
        && one.most(|cell| outcome.is_up(cell).is_some())
        && received.is_none()
    {
        return Some((Kind::Outcomes, one));
    }
    // Without a name above it, `0,5` is more likely two cells.
    let is_time = |cell: &str| match is_number(cell) {
        true => has_names || !cell.contains(','),
        false => Stamp::split(cell).is_some_and(|(_, rest)| rest.is_empty()),
    };
    let alone = all.first().filter(|one| all.len() == 1 && one.most(is_time));
    // Next to only a number, any time is that of the arrival.
    let numbered = only_named(all, &SEQ)
        .filter(|one| one.rank(&SEQ[..SEQ_CLEAR]).is_some() || one.is_series())
        .and(only_named(all, &["time", "timestamp", "ts"]))
        .filter(|_| sent.is_none());
    // And so it is next to a client.
    let of_clients = clients(all)
        .filter(|one| one.distinct() > 1)
        .or(ports(all).filter(|_| all.iter().any(Candidate::has_addresses)))
        .filter(|_| sent.is_none())
        .and_then(|client| {
            let others = || all.iter().filter(move |one| one.column != client.column);
            let is_named = |one: &&Candidate<'_>| one.is_only(&TIME) && one.most(is_value);
            others().find(is_named).or_else(|| others().find(|one| one.is_clock()))
        });
    if let Some(arrivals) = received.or(alone).or(numbered).or(of_clients) {
        return Some((Kind::Arrivals, arrivals));
    }
    // The cells do not fit the name, as the error about the first of them will say.
    let rtt = only_named(all, &RTT[..RTT_CLEAR]).map(|one| (Kind::RoundTrips, one));
    rtt.or_else(|| Some((Kind::Outcomes, outcomes(all)?.0)))
}

/// The column that could name the clients of a server.
fn clients<'a, 'b>(all: &'a [Candidate<'b>]) -> Option<&'a Candidate<'b>> {
    let most_varied = |names: &[&str]| {
        // Of equals, the first is the maximum of the reversed list.
        all.iter().rev().filter(|one| one.names_senders(names)).max_by_key(|one| one.distinct())
    };
    // An `id` that counts the rows is a sequence number.
    let recurs =
        |one: &&Candidate<'_>| !one.is_series() || 3 * one.distinct() <= 2 * one.cells.len();
    let is_unnamed = |one: &&Candidate<'_>| {
        let is_name = |cell: &str| !is_value(cell) || cell.parse::<std::net::IpAddr>().is_ok();
        all.len() == 2
            && one.words.is_empty()
            && one.distinct() >= 10
            && one.most(|cell| is_name(cell) && !cell.contains([' ', '=']))
    };
    most_varied(&CLIENT)
        .filter(|one| one.distinct() > 1)
        .or_else(|| most_varied(&[&HOST[..], &["source", "src", "addr"]].concat()))
        .or_else(|| all.iter().filter(|one| one.is_only(&["id"])).find(recurs))
        .or_else(|| all.iter().find(is_unnamed))
}

/// The column of the clients' ports, with a name such as `port` or `remote_port`.
fn ports<'a, 'b>(all: &'a [Candidate<'b>]) -> Option<&'a Candidate<'b>> {
    let names = [&CLIENT[..], &["port", "source", "src", "peer"]].concat();
    let is_port = |one: &&Candidate<'_>| one.rank(&["port"]).is_some() && one.is_only(&names);
    all.iter().filter(is_port).find(|one| one.distinct() > 1)
}

/// The column of outcomes, by its name or else by its words.
fn outcomes<'a, 'b>(all: &'a [Candidate<'b>]) -> Option<(&'a Candidate<'b>, Outcome)> {
    let kinds =
        [(&STATUS[..], Outcome::Word), (&SUCCESS, Outcome::Success), (&LOSS, Outcome::Loss)];
    // `timeout_ms` is a setting.
    let named = kinds.into_iter().find_map(|(names, outcome)| {
        Some((by_name(all, names, |one| one.column.unit.is_none())?, outcome))
    });
    // Under an unknown name, `true` could mean anything.
    let is_outcome = |cell: &str| is_up(cell).is_some() && !cell.eq_ignore_ascii_case("true");
    named.or_else(|| Some((all.iter().find(|one| one.most(is_outcome))?, Outcome::Word)))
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

/// The column whose name says one of `names`, and nothing else. The names in this project's own
/// recordings take precedence.
fn only_named<'a, 'b>(all: &'a [Candidate<'b>], names: &[&str]) -> Option<&'a Candidate<'b>> {
    let is_own = |one: &Candidate<'_>| ["seq", "send_ns", "recv_ns"].contains(&&*one.column.name);
    all.iter().filter(|one| one.is_only(names)).min_by_key(|one| (!is_own(one), one.rank(names)))
}

fn is_value(cell: &str) -> bool {
    Cell::parse(cell).number().is_some_and(is_number) || is_stamp(cell)
}

fn may_be_unit(cell: &str) -> bool {
    matches!(cell, "" | "-" | "#") || unit(cell).is_some()
}

/// Whether a line holds values, or units, and not names.
fn is_row(text: &str) -> bool {
    let is_split_row = |separator: &Separator| {
        let cells = || separator.cells(text);
        cells().any(is_value) || cells().count() > 1 && cells().all(may_be_unit)
    };
    let is_loss = !has_marks(text)
        && Cell::parse(text.trim()) == Cell::Lost
        && words(text).iter().all(|word| !RTT.iter().chain(&RECEIVED).any(|name| name == word));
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
    for cell in separator.cells(text.trim_start_matches(['#', '%'])).take(COLUMNS_MAX) {
        match names.last_mut() {
            Some(name) if separator == Separator::Space && cell.starts_with(['(', '[']) => {
                *name = format!("{name} {cell}");
            }
            _ => names.push(cell.into()),
        }
    }
    names
}

fn is_date(cell: &str) -> bool {
    matches!(Stamp::of_day(&format!("{cell} 00:00")), Some(Stamp::OfDay { date: Some(_), .. }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::number::Unit;

    fn named(header: &str) -> Option<Layout> {
        let comma = Separator::Mark(',');
        Layout::of(comma, Some((1, header)), &candidates(comma, &names(comma, header), &[]))
            .filter(|layout| layout.kind == Kind::Arrivals)
    }

    fn places(names: &str) -> Option<(Option<usize>, Option<usize>, usize)> {
        let columns = named(names)?;
        let place = |column: Option<Column>| column.map(|column| column.place);
        Some((place(columns.seq), place(columns.time), columns.value.place))
    }

    #[test]
    fn columns_go_by_many_names() {
        for names in [
            "seq,send_ns,recv_ns",
            "SEQ,Send Ns,Recv Ns",
            "Sequence number,Sent (ms),Received (ms)",
            "no,tx,rx",
            "icmp_seq,sendTime,recvTime",
            "id,txTimestamp,rxTimestamp",
            "packet,sendtime,arrivalms",
        ] {
            let wanted = if names.starts_with("packet") { None } else { Some(0) };
            assert_eq!(places(names), Some((wanted, Some(1), 2)), "{names}");
        }
        assert_eq!(
            places("host,recv_ns,id,seq,send_ns,sent_wall,received"),
            Some((Some(3), Some(4), 1))
        );
        assert_eq!(places("arrival"), Some((None, None, 0)));
        assert_eq!(places("seq,timestamp_ms"), Some((Some(0), None, 1)));
        for names in ["time,rtt", "sender,receiver", "receive errors,send errors", "1,2,3", ""] {
            assert_eq!(places(names), None, "{names}");
        }
    }

    #[test]
    fn units_stand_in_names_or_below_them() {
        let units = |names: &str, below: &str| {
            let mut columns = named(names).unwrap();
            let taken = columns.take_units(below);
            (taken, columns.time.unwrap().unit, columns.value.unit)
        };
        assert_eq!(units("seq,sent (ms),rx_us", "0,5,6"), (false, Some(Unit::Ms), Some(Unit::Us)));
        assert_eq!(units("seq,sent,received", "-,[s],µs"), (true, Some(Unit::S), Some(Unit::Us)));
        assert_eq!(units("seq,sent,received", "1,1,"), (false, None, None), "a lost heartbeat");
        assert_eq!(units("seq,send_ns,recv_ns", "-,-,-"), (true, Some(Unit::Ns), Some(Unit::Ns)));
    }

    #[test]
    fn the_header_is_found_below_a_title() {
        let found = |lines: &[&str]| {
            let lines: Vec<_> = (1..).zip(lines.iter().copied()).collect();
            let layout = Layout::find(&lines).filter(|layout| layout.kind == Kind::Arrivals)?;
            Some((layout.header?.0, layout.separator))
        };
        assert_eq!(
            found(&["sep=;", "My link;;", "seq;sent;received", "1;2;3"]),
            Some((3, Separator::Mark(';')))
        );
        assert_eq!(
            found(&["Received,,", "seq,sent,received", "1,2,3"]),
            Some((2, Separator::Mark(',')))
        );
        assert_eq!(found(&["# seq send_ns recv_ns", "1 2 3"]), Some((1, Separator::Space)));
        assert_eq!(found(&["time,rtt", "1,2"]), None);
    }
}
