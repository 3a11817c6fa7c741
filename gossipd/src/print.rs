//! Output for people.

use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::io::{self, ErrorKind, Write as _};

pub(crate) use crate::escape::plain;
use crate::failure::Failure;

/// Metadata as `KEY=VALUE KEY=VALUE`.
pub(crate) fn pairs(metadata: &BTreeMap<String, String>) -> String {
    metadata.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ")
}

/// Writes on standard output, with a line break.
pub(crate) fn line(text: impl AsRef<[u8]>) -> Result<(), Failure> {
    bytes(&[text.as_ref(), b"\n"].concat())
}

/// Writes on standard output.
pub(crate) fn bytes(bytes: &[u8]) -> Result<(), Failure> {
    let mut out = io::stdout().lock();
    let written = out.write_all(bytes).and_then(|()| out.flush());
    written.map_err(|error| match error.kind() {
        ErrorKind::BrokenPipe => Failure::Unread,
        _ => Failure::system("cannot write to standard output")(error),
    })
}

/// Rows of cells below their headings. Columns are as wide as their cells.
#[derive(Debug)]
pub(crate) struct Table {
    rows: Vec<Vec<String>>,
}

impl Table {
    pub(crate) fn new(headings: &[&str]) -> Self {
        Self { rows: vec![headings.iter().map(ToString::to_string).collect()] }
    }

    /// Adds a row. Its cells are escaped here, so that no caller can forget to.
    pub(crate) fn row(&mut self, cells: impl IntoIterator<Item = impl ToString>) {
        self.rows.push(cells.into_iter().map(|cell| plain(&cell.to_string())).collect());
    }
}

/// Without a line break at the end.
impl Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = |column: usize| {
            self.rows
                .iter()
                .filter_map(|row: &Vec<String>| Some(row.get(column)?.chars().count()))
                .max()
        };
        let widths: Vec<Option<usize>> =
            (0..self.rows.iter().map(Vec::len).max().unwrap_or(0)).map(width).collect();
        for (at, row) in self.rows.iter().enumerate() {
            let mut line = String::new();
            for (column, cell) in row.iter().enumerate() {
                let room = widths[column].unwrap_or(0) + 2;
                line.push_str(&format!("{cell:room$}"));
            }
            write!(f, "{}{}", if at > 0 { "\n" } else { "" }, line.trim_end())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_as_wide_as_their_widest_cell() {
        let mut table = Table::new(&["name", "verdict"]);
        table.row(["database-1", "alive"]);
        table.row(["ü\u{7}", ""]);
        assert_eq!(table.to_string(), "name        verdict\ndatabase-1  alive\nü\\u{7}");
    }
}
