//! What a reader left out, corrected or assumed, for the line that says how a file was read.

use std::fmt;

use crate::readable::{grouped, quoted};

const SKIPPED: &str = "lines skipped";

/// Remarks about a file. They are displayed each after a semicolon.
#[derive(Debug, Default, Clone)]
pub(crate) struct Notes {
    remarks: Vec<String>,
    kinds: Vec<Kind>,
}

/// Lines that were all treated in one way.
#[derive(Debug, Clone)]
struct Kind {
    what: &'static str,
    count: usize,
    first_line: u64,
    first_text: String,
}

impl Notes {
    pub(crate) fn add(&mut self, remark: String) {
        self.remarks.push(remark);
    }

    /// Adds how often something occurred, unless it never did.
    pub(crate) fn count(&mut self, what: &str, count: usize) {
        if count > 0 {
            self.add(format!("{what}: {}", grouped(count)));
        }
    }

    /// Counts a line among those that `what` describes. The first of them is quoted.
    pub(crate) fn line(&mut self, what: &'static str, line: u64, text: &str) {
        match self.kinds.iter_mut().find(|kind| kind.what == what) {
            Some(kind) => kind.count += 1,
            None => {
                self.kinds.push(Kind {
                    what,
                    count: 1,
                    first_line: line,
                    first_text: quoted(text),
                });
            }
        }
    }

    /// Counts a line that was not used.
    pub(crate) fn skip(&mut self, line: u64, text: &str) {
        self.line(SKIPPED, line, text);
    }

    pub(crate) fn skipped(&self) -> usize {
        self.kinds.iter().find(|kind| kind.what == SKIPPED).map_or(0, |kind| kind.count)
    }
}

impl fmt::Display for Notes {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for remark in &self.remarks {
            write!(out, "; {remark}")?;
        }
        for Kind { what, count, first_line, first_text } in &self.kinds {
            write!(out, "; {what}: {}, first line {first_line}, `{first_text}`", grouped(*count))?;
        }
        Ok(())
    }
}
