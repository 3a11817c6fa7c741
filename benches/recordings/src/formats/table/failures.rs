//! Refuses a table in which a column without a known meaning reports failures in rows that would
//! count as replies.

use std::collections::BTreeMap;

use super::column::Column;
use super::layout::{Kind, Layout};
use super::names::{LOSS_COUNT, STATUS, words};
use crate::error::{Fault, ParseError};
use crate::formats::words::{is_among, is_up, names_failure};
use crate::readable::quoted;
use crate::records::Record;

/// What one unused column says about failures.
pub(super) struct Failures {
    column: Column,
    replies: usize,
    /// How many replies have a word for a failure in this column, and the first of them.
    failures: usize,
    first_failure: Option<(u64, String)>,
    /// Whether its name says that its numbers are losses, as `packet_loss` does.
    counts_losses: bool,
    /// For each host, the number in its last row. It is infinite if that row was a loss.
    last_counts: BTreeMap<usize, f64>,
    first_hidden_loss: Option<(u64, String)>,
}

impl Failures {
    pub(super) fn new(column: Column) -> Self {
        let is_named = words(&column.name).iter().any(|word| is_among(word, &LOSS_COUNT));
        Self {
            // `lost_ms` is a time.
            counts_losses: is_named && column.unit.is_none(),
            column,
            replies: 0,
            failures: 0,
            first_failure: None,
            last_counts: BTreeMap::new(),
            first_hidden_loss: None,
        }
    }

    pub(super) fn read(&mut self, host: usize, record: &Record, cells: &[&str]) {
        let (cell, line) = (self.column.cell(cells), record.line.into());
        if record.delay_ns.is_none() {
            if self.counts_losses {
                self.last_counts.insert(host, f64::INFINITY);
            }
            return;
        }
        self.replies += 1;
        if is_failure(cell) {
            self.failures += 1;
            self.first_failure.get_or_insert_with(|| (line, quoted(cell)));
        }
        if self.counts_losses
            && let Some(count) = loss_count(cell)
        {
            // A running total or percentage rises only after the row of a loss, and hides nothing.
            let before = self.last_counts.insert(host, count).unwrap_or(0.0);
            if count > before {
                self.first_hidden_loss.get_or_insert_with(|| (line, quoted(cell)));
            }
        }
    }

    pub(super) fn check(&self, layout: &Layout) -> Result<(), ParseError> {
        self.check_words(layout)?;
        match self.first_hidden_loss.clone() {
            Some((line, found)) if layout.kind != Kind::Arrivals => {
                Err(Fault::LossesSummarised { column: self.column.name.clone(), found }.at(line))
            }
            _ => Ok(()),
        }
    }

    fn check_words(&self, layout: &Layout) -> Result<(), ParseError> {
        let Some((line, found)) = self.first_failure.clone() else { return Ok(()) };
        let has_both_times = layout.kind == Kind::Arrivals && layout.time.is_some();
        // A named column that is mostly false is a flag such as `duplicate`, and so is any beside a
        // column of outcomes.
        let is_flag = is_among(&found, &["false"])
            && layout.header.is_some()
            && (2 * self.failures > self.replies || layout.outcome.is_some());
        if has_both_times || is_flag || self.failures == self.replies {
            return Ok(());
        }
        let column = self.column.name.clone();
        if is_among(&column, &STATUS) {
            return Err(
                Fault::StatusUnclear { column, found, value: layout.value.name.clone() }.at(line)
            );
        }
        Err(Fault::UnusedFailure { column, found }.at(line))
    }
}

/// Whether a cell has a whole word for a failure. `download` has none, and `0% loss` is none.
fn is_failure(cell: &str) -> bool {
    let number = cell.split([' ', '%']).next().and_then(|first| first.parse::<f64>().ok());
    let text = cell.trim_start_matches(|c: char| !c.is_alphabetic());
    if text.is_empty() || number == Some(0.0) {
        return false;
    }
    let is_known = |word: &String| is_up(word) == Some(false) || is_among(word, &["no", "loss"]);
    is_up(text) == Some(false) || (names_failure(text) && words(text).iter().any(is_known))
}

/// The number in a cell such as `3`, `2.5%` or `2,5 %`.
pub(super) fn loss_count(cell: &str) -> Option<f64> {
    let count: f64 = cell.trim_end_matches(['%', ' ']).replace(',', ".").parse().ok()?;
    count.is_finite().then_some(count)
}
