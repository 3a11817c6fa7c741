//! Parses a table of heartbeats: detects the format of its numbers and times, then reads each row.

use super::columns::{Column, Columns};
use super::notes::Notes;
use super::number::{Style, Unit, date_and_time, exponent};
use super::series::{self, LOST, Sample};
use super::shape::{HEADER_LINES_MAX, Header, SAMPLE_ROWS, Separator};
use super::text::Lines;
use super::{Fault, Hints, ParseError, quoted};

/// A spreadsheet shows fewer digits than this of a number that is too long for its column.
const DIGITS_MIN: u32 = 7;

/// What was read, and how.
pub(super) struct Read {
    pub(super) samples: Vec<Sample>,
    /// Whether the file says when heartbeats were sent.
    pub(super) with_sent: bool,
    /// Whether it numbers them.
    pub(super) numbered: bool,
    pub(super) how: String,
}

pub(super) fn read(
    lines: &mut Lines,
    hints: &Hints,
    notes: &mut Notes,
) -> Result<Read, ParseError> {
    let start = lines.ahead(HEADER_LINES_MAX)?;
    if let [(line, text)] = start[..] {
        return Err(ParseError::Malformed(line, Fault::OneLine { found: quoted(text) }));
    }
    let mut header = match Header::find(&start).or_else(|| one_column(&start)) {
        Some(header) => header,
        None => return Err(no_header(&start)),
    };
    lines.skip_header(header.line, notes)?;
    if lines.ahead(1)?.first().is_some_and(|(_, text)| {
        header.columns.take_units(&header.separator.cells(text).collect::<Vec<_>>())
    }) {
        lines.next()?;
    }
    if header.columns.sent.is_none() && hints.interval.is_none() {
        let fault = Fault::IntervalNeeded { column: header.columns.received.name };
        return Err(ParseError::Malformed(header.line.max(1), fault));
    }
    let rows = lines.ahead(SAMPLE_ROWS)?;
    if header.columns.sent.is_none() {
        check_other_columns(&header, &rows)?;
    }
    let table = Table::new(header, &rows, hints)?;
    let mut samples = Vec::new();
    while let Some((line, text)) = lines.next()? {
        match table.sample(text, samples.len()) {
            Ok(Some(sample)) => samples.push(Sample { line: line as u32, ..sample }),
            Ok(None) => notes.skip(line, text),
            Err(fault) => {
                let text = text.to_owned();
                if !lines.may_be_cut() || samples.is_empty() {
                    return Err(ParseError::Malformed(line, fault));
                }
                notes.skip(line, &text);
            }
        }
    }
    if lines.may_be_cut() {
        let before = samples.len();
        series::drop_cut(&mut samples);
        notes.count("incomplete last rows left out", before - samples.len());
    }
    let Columns { seq, sent, .. } = &table.columns;
    Ok(Read { samples, with_sent: sent.is_some(), numbered: seq.is_some(), how: table.how() })
}

/// Rejects a table of arrivals in which another column seems to mark losses: it has numbers, but
/// not in every row. Its times would not be arrivals.
fn check_other_columns(header: &Header, rows: &[(u64, &str)]) -> Result<(), ParseError> {
    let Header { separator, columns, .. } = header;
    let cell = |text, place| separator.cells(text).nth(place).unwrap_or("");
    let is_number = |cell: &str| Style::ALL.iter().any(|style| style.scaled(cell, 1).is_some());
    let arrivals = || rows.iter().filter(|(_, text)| !is_lost(cell(text, columns.received.place)));
    for place in 0..columns.width {
        if let Some((line, text)) = arrivals().find(|(_, text)| is_lost(cell(text, place)))
            && !text.starts_with('#')
            && arrivals().filter(|(_, text)| is_number(cell(text, place))).count() * 2 > rows.len()
        {
            let fault = Fault::UnknownColumn { number: place + 1, row: quoted(text) };
            return Err(ParseError::Malformed(*line, fault));
        }
    }
    Ok(())
}

/// A file with a single column of times, with or without a title. A comma counts as a decimal
/// separator only if a one-cell title shows that there are no other columns.
fn one_column(lines: &[(u64, &str)]) -> Option<Header> {
    let is_time = |text: &str| {
        let mut cells = Separator::None.cells(text);
        cells.next().is_some_and(|cell| {
            date_and_time(cell).is_some()
                || Style::ALL.iter().any(|style| style.scaled(cell, 1).is_some())
        })
    };
    let first = lines.iter().position(|(_, text)| is_time(text))?;
    let above = first.checked_sub(1).map(|place| lines[place]);
    let columns = Columns::one(above.map(|(_, text)| text));
    let is_alone =
        |text: &str| Separator::Mark(',').cells(text.trim_end_matches(',')).nth(1).is_none();
    let titled = above.is_some_and(|(_, text)| is_alone(text));
    let all = lines[first..].iter().all(|(_, text)| is_time(text) && (titled || is_alone(text)));
    all.then_some(Header {
        separator: Separator::None,
        columns,
        line: above.map_or(0, |(line, _)| line),
    })
}

fn no_header(lines: &[(u64, &str)]) -> ParseError {
    let (line, text) = lines.first().copied().unwrap_or((1, ""));
    let is_number = |c: char| c.is_ascii_digit() || " ,;.\t\"-|".contains(c);
    let found = quoted(text);
    let fault = if text.is_empty() {
        Fault::Foreign { what: "an empty file; check that the recording was saved" }
    } else if text.chars().all(is_number) {
        Fault::NoNames { found }
    } else {
        Fault::Header { found }
    };
    ParseError::Malformed(line, fault)
}

/// How the times of a column are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Clock {
    In(Unit),
    Dates,
}

struct Table {
    separator: Separator,
    columns: Columns,
    style: Style,
    seq_style: Style,
    sent: Clock,
    received: Clock,
}

impl Table {
    fn new(header: Header, rows: &[(u64, &str)], hints: &Hints) -> Result<Self, ParseError> {
        let Header { separator, columns, line } = header;
        let cells_of = |column: &Column| -> Vec<(u64, &str)> {
            let cell =
                |&(line, text): &(u64, _)| Some((line, separator.cells(text).nth(column.place)?));
            rows.iter().filter_map(cell).filter(|(_, cell)| !is_lost(cell)).collect()
        };
        let received = cells_of(&columns.received);
        let sent = columns.sent.as_ref().map(cells_of);
        let times = sent.as_ref().unwrap_or(&received);
        let numbers = columns.seq.as_ref().map(cells_of).unwrap_or_default();
        let whole =
            |style: Style, cell: &str| style.whole(cell).and_then(|seq| i64::try_from(seq).ok());
        let seq_style = style_of(separator, &numbers, &[], whole);
        let number =
            |style: Style, cell: &str| style.scaled(cell, 1_000).or_else(|| style.scaled(cell, 1));
        let time = |style, cell: &str| date_and_time(cell).or_else(|| number(style, cell));
        let style = style_of(separator, times, &received, time);
        for (column, cells) in
            columns.sent.iter().zip(&sent).chain([(&columns.received, &received)])
        {
            check_digits(column, cells, times.iter().chain(&received))?;
        }
        let clock = |column: &Column, cells: &[(u64, &str)]| {
            let first = cells.first().copied();
            if first.is_some_and(|(_, cell)| date_and_time(cell).is_some()) {
                return Ok(Clock::Dates);
            }
            let by_size = || Unit::of_time_since_1970(first?.1, style);
            // Where there is no time at all, its unit does not matter.
            let unit =
                column.unit.or(hints.unit).or_else(by_size).or(first.is_none().then_some(Unit::Ns));
            unit.map(Clock::In).ok_or_else(|| {
                let (line, found) = first.unwrap_or((line, ""));
                let (name, is_date) = (column.name.clone(), found.contains([':', '/']));
                let fault = if is_date {
                    Fault::DateUnclear { column: name, found: quoted(found) }
                } else {
                    Fault::UnitNeeded { column: name, found: quoted(found) }
                };
                ParseError::Malformed(line, fault)
            })
        };
        let sent = match (&columns.sent, &sent) {
            (Some(column), Some(cells)) => Some(clock(column, cells)?),
            _ => None,
        };
        let received = clock(&columns.received, &received)?;
        Ok(Self { separator, columns, style, seq_style, sent: sent.unwrap_or(received), received })
    }

    /// The heartbeat of a row, if it has one. Without send times, it is sent as it arrives.
    fn sample(&self, text: &str, before: usize) -> Result<Option<Sample>, Fault> {
        let place = |column: &Option<Column>| column.as_ref().map(|column| column.place);
        let places = [
            place(&self.columns.seq),
            place(&self.columns.sent),
            Some(self.columns.received.place),
        ];
        let mut found = [""; 3];
        let (mut count, mut last) = (0, 0);
        for cell in self.separator.cells(text) {
            for (found, _) in
                found.iter_mut().zip(places).filter(|(_, place)| *place == Some(count))
            {
                *found = cell;
            }
            count += 1;
            last = if cell.is_empty() { last } else { count };
        }
        if last == 0 || (text.starts_with('#') && count != self.columns.width) {
            return Ok(None);
        }
        // A space-separated row cannot have an empty cell, so that of a lost heartbeat is one cell
        // short.
        let needed = self.columns.width;
        let unheard = self.separator == Separator::Space
            && count + 1 == needed
            && self.columns.received.place == count;
        if last > needed || (count < needed && !unheard) {
            return Err(Fault::Columns { found: count, needed, row: quoted(text) });
        }
        let [seq, sent, received] = found;
        let seq = match &self.columns.seq {
            Some(column) => self
                .seq_style
                .whole(seq)
                .ok_or_else(|| wrong(column, seq, "a whole number of heartbeats"))?,
            None => before as u64,
        };
        // Programs also write these numbers for a loss. Only a first arrival may be at time zero.
        let is_marked =
            matches!(received, "-1" | "-1.0") || (matches!(received, "0" | "0.0") && before > 0);
        let received_ns = if is_lost(received) || is_marked {
            LOST
        } else {
            self.time(&self.columns.received, self.received, received)?
        };
        let sent_ns = match &self.columns.sent {
            Some(column) => self.time(column, self.sent, sent)?,
            None => received_ns,
        };
        Ok(Some(Sample { seq, sent_ns, received_ns, line: 0 }))
    }

    fn time(&self, column: &Column, clock: Clock, cell: &str) -> Result<i64, Fault> {
        match clock {
            Clock::In(unit) => self.style.scaled(cell, unit.ns()).ok_or_else(|| {
                wrong(
                    column,
                    cell,
                    match unit {
                        Unit::Ns => "a whole number of nanoseconds",
                        Unit::Us => "a number of microseconds",
                        Unit::Ms => "a number of milliseconds",
                        Unit::S => "a number of seconds",
                    },
                )
            }),
            Clock::Dates => date_and_time(cell).ok_or_else(|| {
                wrong(
                    column,
                    cell,
                    "a date and time as in the rows above, such as 2026-03-01T12:00:00.25Z",
                )
            }),
        }
    }

    fn how(&self) -> String {
        let in_unit = |column: &Column, clock| match clock {
            Clock::In(unit) => format!("`{}` in {}", column.name, unit.symbol()),
            Clock::Dates => format!("`{}` as dates", column.name),
        };
        let seq = self
            .columns
            .seq
            .as_ref()
            .map_or("rows in the order of sending".into(), |seq| format!("`{}`", seq.name));
        let sent = self.columns.sent.as_ref().map(|sent| in_unit(sent, self.sent));
        let columns: Vec<String> = [seq]
            .into_iter()
            .chain(sent)
            .chain([in_unit(&self.columns.received, self.received)])
            .collect();
        let commas = if self.style.decimal == ',' { ", decimal commas" } else { "" };
        format!("table ({}{commas}): {}", self.separator.words(), columns.join(", "))
    }
}

/// Whether a cell is one of the usual placeholders for the arrival of a lost heartbeat.
pub(super) fn is_lost(cell: &str) -> bool {
    const WORDS: [&str; 8] = ["-", "nan", "na", "n/a", "null", "none", "lost", "timeout"];
    cell.is_empty() || (cell.len() <= 7 && WORDS.iter().any(|word| cell.eq_ignore_ascii_case(word)))
}

pub(super) fn wrong(column: &Column, found: &str, wanted: &'static str) -> Fault {
    Fault::NotANumber { column: column.name.clone(), found: quoted(found), wanted }
}

/// The style in which most cells parse and the first column increases. With semicolons as
/// separators, a decimal comma is preferred.
pub(super) fn style_of(
    separator: Separator,
    cells: &[(u64, &str)],
    others: &[(u64, &str)],
    value: impl Fn(Style, &str) -> Option<i64>,
) -> Style {
    let mut styles = Style::ALL;
    if separator == Separator::Mark(',') {
        styles.swap(1, 2);
    }
    let fit = |style: Style| {
        let values: Vec<i64> = cells.iter().filter_map(|(_, cell)| value(style, cell)).collect();
        let read =
            values.len() + others.iter().filter(|(_, cell)| value(style, cell).is_some()).count();
        let quarter = values.len() / 4;
        let (early, late) = (&values[..quarter], &values[values.len() - quarter..]);
        (read, early.iter().max() < late.iter().min() || quarter == 0)
    };
    let mut best = (Style::PLAIN, (0, false));
    for style in styles {
        let fit = fit(style);
        if fit > best.1 {
            best = (style, fit);
        }
        if fit == (cells.len() + others.len(), true) {
            break;
        }
    }
    best.0
}

/// Rejects times that a spreadsheet has rounded.
pub(super) fn check_digits<'a>(
    column: &Column,
    cells: &[(u64, &str)],
    mut times: impl Iterator<Item = &'a (u64, &'a str)>,
) -> Result<(), ParseError> {
    let shortened =
        cells.iter().find(|(_, cell)| exponent(cell).is_some_and(|(_, shortened)| shortened));
    match shortened {
        Some((line, cell))
            if times
                .all(|(_, cell)| exponent(cell).is_none_or(|(digits, _)| digits < DIGITS_MIN)) =>
        {
            let fault = Fault::Shortened { column: column.name.clone(), found: quoted(cell) };
            Err(ParseError::Malformed(*line, fault))
        }
        _ => Ok(()),
    }
}
