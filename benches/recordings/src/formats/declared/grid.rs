//! Finds the separator and the header of a table, and splits its lines into cells.

use csv_core::ReadRecordResult;

use super::notation::is_missing;
use crate::formats::reader::HEADER_LINES_MAX;
use crate::number::{Unit, has_digit, is_number};
use crate::readable::quoted;
use crate::roles::plain_name;
use crate::stamp::Stamp;

/// The separators in order of preference. Beside semicolons, a comma is a decimal comma.
const SEPARATORS: [u8; 5] = *b"\t;|, ";
/// The separator of a single column. No line contains it.
const NO_SEPARATOR: u8 = 0;
/// So many lines in a row must look like rows for a table without a known header to begin.
const FIRST_ROWS: usize = 3;

/// Splits lines into cells.
pub(super) struct Cells {
    separator: u8,
    reader: csv_core::Reader,
    bytes: Vec<u8>,
    ends: Vec<usize>,
    /// How much of `bytes` and of `ends` the row has used.
    used: (usize, usize),
    is_complete: bool,
}

impl Cells {
    pub(super) fn new(separator: u8) -> Self {
        let reader = csv_core::ReaderBuilder::new().delimiter(separator).build();
        Self {
            separator,
            reader,
            bytes: Vec::new(),
            ends: Vec::new(),
            used: (0, 0),
            is_complete: true,
        }
    }

    /// Reads a line, and returns the cells of its row. `None` if it ends within quotes, so that
    /// the row continues on the next line.
    pub(super) fn read(&mut self, line: &str) -> Option<Vec<&str>> {
        if self.is_complete {
            self.used = (0, 0);
        }
        // Each byte adds at most one byte or one cell.
        self.bytes.resize(self.bytes.len().max(self.used.0 + line.len() + 2), 0);
        self.ends.resize(self.ends.len().max(self.used.1 + line.len() + 2), 0);
        for part in [line.as_bytes(), b"\n"] {
            let (bytes, ends) = (&mut self.bytes[self.used.0..], &mut self.ends[self.used.1..]);
            let (result, _, bytes, ends) = self.reader.read_record(part, bytes, ends);
            self.used = (self.used.0 + bytes, self.used.1 + ends);
            self.is_complete = result == ReadRecordResult::Record;
        }
        let text = str::from_utf8(&self.bytes[..self.used.0]).ok().filter(|_| self.is_complete)?;
        let mut cells = Vec::with_capacity(self.used.1);
        let mut start = 0;
        for &end in &self.ends[..self.used.1] {
            // Several spaces are one separator.
            if start < end || self.separator != b' ' {
                cells.push(text.get(start..end)?.trim().trim_matches('"'));
            }
            start = end;
        }
        Some(cells)
    }

    /// The cells of each line by itself.
    pub(super) fn of_lines(separator: u8, lines: &[(u64, &str)]) -> Vec<Vec<String>> {
        let mut cells = Self::new(separator);
        let split = |(_, line): &(u64, &str)| {
            cells.reader.reset();
            cells.is_complete = true;
            cells.read(line).unwrap_or_default().into_iter().map(str::to_owned).collect()
        };
        lines.iter().map(split).collect()
    }
}

/// The shape of a table.
pub(super) struct Grid {
    pub(super) separator: u8,
    /// The cells of the header. They are empty if the table has none.
    pub(super) names: Vec<String>,
    pub(super) header_line: Option<u64>,
    /// The lines before this one are the title and the header.
    pub(super) first_line: u64,
    /// The first rows that have as many cells as the header.
    pub(super) rows: Vec<Vec<String>>,
}

impl Grid {
    /// Finds the table in the first lines of a file. `is_header` recognises its header by the
    /// names. Failing that, the table begins where the lines have the same shape.
    pub(super) fn find(
        lines: &[(u64, &str)],
        is_header: impl Fn(&[String]) -> bool,
    ) -> Option<Self> {
        let start = &lines[..lines.len().min(HEADER_LINES_MAX + FIRST_ROWS)];
        let by_name = |separator: u8| {
            let rows = Cells::of_lines(separator, start);
            let place = (0..rows.len().min(HEADER_LINES_MAX)).rev().find(|place| {
                let names = names_in(&rows[*place], separator);
                // A sentence has spaces too, and a title may be the name of a column.
                let fits = match separator {
                    b' ' => rows.get(place + 1).is_some_and(|row| is_row(row, names.len())),
                    NO_SEPARATOR => !start[*place].1.contains([',', ';', '\t', '|']),
                    _ => true,
                };
                let is_split = names.len() > 1 || separator == NO_SEPARATOR;
                fits && is_split && !names.iter().any(|name| is_value(name)) && is_header(&names)
            })?;
            // The header is repeated if a logger has appended to the file.
            let place = rows.iter().position(|row| *row == rows[place])?;
            Some(Self::new(separator, lines, place + 1, Some(names_in(&rows[place], separator))))
        };
        let by_shape = |separator: u8| {
            let rows = Cells::of_lines(separator, start);
            let mut widths = Vec::from_iter(rows.iter().map(Vec::len));
            widths.sort_unstable();
            let width = widths[widths.len() / 2];
            let is_split = width > 1 || separator == NO_SEPARATOR;
            let count = FIRST_ROWS.min(rows.len() - 1).max(1);
            let are_rows = |rows: &[Vec<String>]| rows.iter().all(|row| is_row(row, width));
            let first = rows.windows(count).position(are_rows).filter(|_| is_split)?;
            // A loss among the first rows does not make those above it a title.
            let is_data = |row: &Vec<String>| {
                row.len() == width
                    && row.iter().any(|cell| !cell.is_empty())
                    && row.iter().all(|cell| is_value(cell) || is_missing(cell))
            };
            let first = rows[..first].iter().position(is_data).unwrap_or(first);
            let header = first.checked_sub(1).map(|place| names_in(&rows[place], separator));
            let header = header.filter(|names| names.len() == width);
            Some(Self::new(separator, lines, first, header))
        };
        let all = || SEPARATORS.into_iter().chain([NO_SEPARATOR]);
        // A timestamp with a space in it is still one column.
        let of_values = || by_shape(NO_SEPARATOR).filter(|grid| !grid.rows[0][0].contains(','));
        let of_several = || SEPARATORS.into_iter().find_map(by_shape);
        all().find_map(by_name).or_else(of_values).or_else(of_several)
    }

    fn new(
        separator: u8,
        lines: &[(u64, &str)],
        first: usize,
        header: Option<Vec<String>>,
    ) -> Self {
        let mut rows = Cells::of_lines(separator, &lines[first..]);
        let header_line = header.is_some().then(|| lines[first - 1].0);
        let first_line = header_line.map_or_else(|| lines[first].0, |line| line + 1);
        let names = header.unwrap_or_else(|| vec![String::new(); rows[0].len()]);
        rows.retain(|row| row.len() == names.len() && *row != names);
        rows.retain(|row| row.iter().any(|cell| !cell.is_empty()));
        if !rows.iter().all(|row| is_remark(row)) {
            rows.retain(|row| !is_remark(row));
        }
        Self { separator, names, header_line, first_line, rows }
    }

    /// The name of a column, or else its number.
    pub(super) fn name(&self, place: usize) -> String {
        match self.names[place].as_str() {
            "" => format!("column {}", place + 1),
            name => quoted(name),
        }
    }

    pub(super) fn place_of(&self, wanted: &str) -> Option<usize> {
        place_of(wanted, &self.names)
    }

    pub(super) fn values(&self, place: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row[place].as_str())
    }

    /// Whether a column has the same value in all the first rows.
    pub(super) fn is_constant(&self, place: usize) -> bool {
        self.values(place).all(|value| value == self.rows[0][place])
    }

    /// Whether its rows are rather the lines of a log, which happen to contain a separator.
    pub(super) fn is_prose(&self) -> bool {
        let is_cell = |cell: &String| {
            is_value(cell) || (self.separator != b' ' && !cell.contains([' ', '{']))
        };
        self.header_line.is_none() && !self.rows.iter().take(FIRST_ROWS).flatten().all(is_cell)
    }

    pub(super) fn separator_in_words(&self) -> &'static str {
        match self.separator {
            b'\t' => "tabs",
            b';' => "semicolons",
            b'|' => "vertical bars",
            b',' => "commas",
            b' ' => "spaces",
            _ => "one column",
        }
    }
}

/// The place of the only column with this name, or with this number from 1.
pub(super) fn place_of(wanted: &str, names: &[String]) -> Option<usize> {
    if let Ok(number) = wanted.parse::<usize>() {
        return number.checked_sub(1).filter(|place| *place < names.len());
    }
    let wanted = plain_name(wanted);
    let mut places = (0..names.len()).filter(|place| plain_name(&names[*place]) == wanted);
    places.next().filter(|_| places.next().is_none())
}

/// Whether a row looks like one of units or of totals. This only chooses the message.
pub(super) fn is_remark(cells: &[impl AsRef<str>]) -> bool {
    const TOTALS: [&str; 7] = ["total", "totals", "grand_total", "sum", "average", "avg", "mean"];
    let cells = || cells.iter().map(AsRef::as_ref).filter(|cell| !cell.is_empty());
    let is_label = |cell| !has_digit(cell) && TOTALS.contains(&plain_name(cell).as_str());
    let is_unit = |cell| plain_name(cell).parse::<Unit>().is_ok();
    cells().next().is_some_and(is_label) || (!cells().any(has_digit) && cells().any(is_unit))
}

/// The names in a header, which may be written as a comment.
fn names_in(row: &[String], separator: u8) -> Vec<String> {
    let has_mark = separator == b' ' && row.first().is_some_and(|cell| cell == "#");
    row[usize::from(has_mark)..].to_vec()
}

fn is_row(cells: &[String], width: usize) -> bool {
    cells.len() == width && cells.iter().any(|cell| is_value(cell))
}

/// Whether a cell is a number, perhaps with a unit, or a timestamp.
fn is_value(cell: &str) -> bool {
    is_number(cell.trim_end_matches(['n', 'u', 'µ', 'm', 's']).trim_end()) || Stamp::is_whole(cell)
}
