//! The shape of a table: what separates its cells, and where it begins.

use super::columns::Columns;

/// The header row must be among this many first lines.
pub(super) const HEADER_LINES_MAX: usize = 100;
/// How many lines are sampled to detect the format of cells. A thousands separator may first appear
/// in the thousandth row.
pub(super) const SAMPLE_ROWS: usize = 2_100;

/// The separator between cells.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Separator {
    Mark(char),
    /// Any number of spaces and tabs.
    Space,
    /// The line is one cell.
    None,
}

impl Separator {
    pub(super) const MARKS: [Self; 4] =
        [Self::Mark(','), Self::Mark(';'), Self::Mark('\t'), Self::Mark('|')];
    pub(super) const ALL: [Self; 5] =
        [Self::Mark(','), Self::Mark(';'), Self::Mark('\t'), Self::Mark('|'), Self::Space];

    /// The separator's name, for the line that reports how a file was read.
    pub(super) fn words(self) -> &'static str {
        match self {
            Self::Mark(',') => "commas",
            Self::Mark(';') => "semicolons",
            Self::Mark('\t') => "tabs",
            Self::Mark(_) => "bars",
            Self::Space => "spaces",
            Self::None => "one column",
        }
    }

    /// The cells of a line, without the spaces and quotes around them.
    pub(super) fn cells(self, line: &str) -> Cells<'_> {
        let line = match self {
            Self::Space => line.trim(),
            // As in a table of Markdown.
            Self::Mark('|') => line.trim().trim_matches('|'),
            _ => line,
        };
        Cells { rest: Some(line), separator: self }
    }
}

/// The cells of a line.
#[derive(Debug, Clone)]
pub(super) struct Cells<'a> {
    rest: Option<&'a str>,
    separator: Separator,
}

impl<'a> Iterator for Cells<'a> {
    type Item = &'a str;

    fn next(&mut self) -> Option<&'a str> {
        let rest = self.rest.take()?;
        let quoted =
            if self.separator == Separator::Space { rest } else { rest.trim_start_matches(' ') };
        if let Some(inner) = quoted.strip_prefix('"')
            && let Some((cell, after)) = inner.split_once('"')
            && let Some(rest) = self.after_quote(after)
        {
            self.rest = rest;
            return Some(cell.trim());
        }
        let (cell, rest) = match self.separator {
            Separator::Mark(mark) => {
                rest.split_once(mark).map_or((rest, None), |(cell, rest)| (cell, Some(rest)))
            }
            Separator::Space => rest
                .split_once([' ', '\t'])
                .map_or((rest, None), |(cell, rest)| (cell, Some(rest.trim_start()))),
            Separator::None => (rest, None),
        };
        self.rest = rest;
        Some(cell.trim())
    }
}

impl<'a> Cells<'a> {
    /// The rest of the line after a closing quote and its separator. `None` if other text follows
    /// the quote, which is then literal.
    fn after_quote(&self, after: &'a str) -> Option<Option<&'a str>> {
        let trimmed = after.trim_start_matches(' ');
        match self.separator {
            _ if trimmed.is_empty() => Some(None),
            Separator::Mark(mark) => trimmed.strip_prefix(mark).map(Some),
            Separator::Space => (trimmed.len() < after.len()).then_some(Some(trimmed)),
            Separator::None => None,
        }
    }
}

/// Where the table begins.
#[derive(Debug)]
pub(super) struct Header {
    pub(super) separator: Separator,
    pub(super) columns: Columns,
    pub(super) line: u64,
}

impl Header {
    /// The first of `lines` that names the columns. Lines above it are a title.
    ///
    /// A row that names both times takes precedence over one that names only arrivals, since a
    /// title may be `Received`.
    pub(super) fn find(lines: &[(u64, &str)]) -> Option<Self> {
        let find = |complete: bool| {
            lines.iter().find_map(|&(line, text)| {
                let names = text.trim_start_matches(['#', '%']);
                Separator::ALL.into_iter().find_map(|separator| {
                    let columns = Columns::named(separator.cells(names))?;
                    (columns.sent.is_some() || !complete).then_some(Self {
                        separator,
                        columns,
                        line,
                    })
                })
            })
        };
        find(true).or_else(|| find(false))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cells(separator: Separator, line: &str) -> Vec<&str> {
        separator.cells(line).collect()
    }

    #[test]
    fn cells_lose_quotes_and_spaces_but_nothing_else() {
        let comma = Separator::Mark(',');
        assert_eq!(cells(comma, "1, 2 ,,"), ["1", "2", "", ""]);
        assert_eq!(cells(comma, r#""1,000", "a b",3"#), ["1,000", "a b", "3"]);
        assert_eq!(cells(comma, r#"5" disk,"open"#), [r#"5" disk"#, r#""open"#]);
        assert_eq!(cells(Separator::Mark('|'), "| 1 | 2 |"), ["1", "2"]);
        assert_eq!(cells(Separator::Space, "  1   2\t3 "), ["1", "2", "3"]);
        assert_eq!(cells(Separator::None, "1,5"), ["1,5"]);
    }

    #[test]
    fn the_header_is_found_below_a_title() {
        let found = |lines: &[&str]| {
            let lines: Vec<_> = (1..).zip(lines.iter().copied()).collect();
            Header::find(&lines).map(|header| (header.line, header.separator))
        };
        assert_eq!(
            found(&["sep=;", "My link;;", "seq;sent;received"]),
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
