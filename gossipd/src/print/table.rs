//! Tables whose columns are as wide as their cells.

use std::fmt::{self, Display};

use super::plain;

/// Rows of cells below their headings.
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
