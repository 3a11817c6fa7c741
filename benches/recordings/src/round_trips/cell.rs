//! What a cell of a table of round trips says.

use super::super::number::{Style, Unit};
use super::super::table::is_lost;

/// Parts of the words with which loggers mark a failure.
const FAILURES: [&str; 13] = [
    "timeout", "timed", "time out", "time_out", "fail", "lost", "loss", "unreach", "err", "down",
    "offline", "no re", "no_re",
];

/// A cell of the column of round trips.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cell<'a> {
    Lost,
    /// What should be a number, the unit after it, and whether it is an upper bound, as in `<1ms`.
    Value {
        number: &'a str,
        unit: Option<Unit>,
        is_bound: bool,
    },
}

impl<'a> Cell<'a> {
    pub(super) fn parse(text: &'a str) -> Self {
        let is_mark = ["*", "--", "inf", "infinity", "false", "#n/a"]
            .iter()
            .any(|mark| text.eq_ignore_ascii_case(mark));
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
    pub(super) fn number(self) -> Option<&'a str> {
        match self {
            Self::Lost => None,
            Self::Value { number, .. } => Some(number),
        }
    }
}

/// Whether `text` is a number in any style.
pub(super) fn is_number(text: &str) -> bool {
    Style::ALL.iter().any(|style| style.scaled(text, 1).is_some())
}

/// Whether `text` is a word such as `timeout` or `Destination unreachable`.
pub(super) fn names_failure(text: &str) -> bool {
    let is_word = text.starts_with(char::is_alphabetic);
    is_word && {
        let lower = text.to_lowercase();
        FAILURES.iter().any(|part| lower.contains(part))
    }
}
