//! What the cells of a table say.

use super::separator::Separator;
use crate::formats::words::{is_among, is_lost, is_up, names_failure};
use crate::number::{Style, Unit};

/// A cell of the column of round trips.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cell<'a> {
    Lost,
    /// What should be a number, the unit after it, and whether it is an upper bound, as in `<1ms`.
    Value {
        number: &'a str,
        unit: Option<Unit>,
        is_bound: bool,
    },
}

impl<'a> Cell<'a> {
    pub(crate) fn parse(text: &'a str) -> Self {
        let is_mark = is_among(text, &["*", "--", "inf", "infinity", "false", "#n/a"]);
        if is_lost(text) || is_mark || names_failure(text) {
            return Self::Lost;
        }
        let rest = text.trim_start_matches('<');
        let number = rest.trim_end_matches(char::is_alphabetic);
        let unit = rest[number.len()..].parse().ok();
        let number = if unit.is_some() { number.trim() } else { rest.trim() };
        Self::Value { number, unit, is_bound: rest.len() < text.len() }
    }

    /// The text of its number, unless it is lost.
    pub(crate) fn number(self) -> Option<&'a str> {
        match self {
            Self::Lost => None,
            Self::Value { number, .. } => Some(number),
        }
    }
}

/// How a column tells that a probe failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// By a word such as `timeout`.
    Word,
    /// By being false.
    Success,
    /// By being true.
    Loss,
}

impl Outcome {
    /// Whether a cell says that the probe succeeded, if it is understood. A status of 0 or 1 means
    /// success in one file and failure in the next.
    pub(crate) fn is_up(self, cell: &str) -> Option<bool> {
        if self != Self::Word && is_among(cell, &["true", "yes", "1", "1.0"]) {
            Some(self == Self::Success)
        } else if self != Self::Word && is_among(cell, &["false", "no", "0", "0.0"]) {
            Some(self == Self::Loss)
        } else if names_failure(cell) {
            Some(false)
        } else {
            is_up(cell)
        }
    }
}

/// The style in which most cells parse and the first column increases. With semicolons as
/// separators, a decimal comma is preferred.
pub(crate) fn style_of(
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
