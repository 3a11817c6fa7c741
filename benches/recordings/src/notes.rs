//! What a reader left out, corrected or assumed, for the line that says how a file was read.

use std::fmt;

use super::quoted;
use crate::readable::grouped;

/// Remarks about a file. They are displayed each after a semicolon.
#[derive(Debug, Default)]
pub(super) struct Notes {
    remarks: Vec<String>,
    skipped: usize,
    first_skipped: Option<(u64, String)>,
}

impl Notes {
    pub(super) fn add(&mut self, remark: String) {
        self.remarks.push(remark);
    }

    /// Adds how often something occurred, unless it never did.
    pub(super) fn count(&mut self, what: &str, count: usize) {
        if count > 0 {
            self.add(format!("{what}: {}", grouped(count)));
        }
    }

    /// Counts a line that was not used.
    pub(super) fn skip(&mut self, line: u64, text: &str) {
        self.skipped += 1;
        self.first_skipped.get_or_insert_with(|| (line, quoted(text)));
    }
}

impl fmt::Display for Notes {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for remark in &self.remarks {
            write!(out, "; {remark}")?;
        }
        match &self.first_skipped {
            Some((line, text)) => {
                write!(
                    out,
                    "; lines skipped: {}, first line {line}, `{text}`",
                    grouped(self.skipped)
                )
            }
            None => Ok(()),
        }
    }
}
