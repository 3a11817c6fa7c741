//! The report on the log of a server with many clients: its text, and its files.

#[cfg(test)]
mod tests;
mod text;

use std::path::Path;

use serde_json::{Value, json};

use super::phrases::of_fixed;
use super::text::{Block, escaped, markdown, plain, verbatim};
use super::{ReportError, page, results, write_files};
use crate::accuracy::clients::answer::Answer;

/// What the program prints.
pub fn terminal(answer: &Answer) -> String {
    let recorded = Block::Paragraph(format!("{}: {}", answer.name, text::recorded(answer)));
    plain(&text::advice(answer)) + &plain(&[recorded]) + &plain(&text::table(answer))
}

/// Writes `report.html` and `summary.md` into `out`. `read` says what was read from the
/// log, and `command` repeats the run.
///
/// # Errors
///
/// [`ReportError`] names the file that could not be written.
pub fn write(answer: &Answer, read: &str, command: &str, out: &Path) -> Result<(), ReportError> {
    let summary = format!(
        "# {}\n\n`{command}`\n{}{}{}{}",
        escaped(&answer.name),
        markdown(&text::advice(answer), 2),
        markdown(&[Block::Paragraph(text::recorded(answer))], 2),
        markdown(&text::table(answer), 2),
        verbatim(read)
    );
    let html = page::with_views("PeerSet against a fixed timeout", &[view(answer)], command, None);
    write_files(out, &[("report.html", html.into_bytes()), ("summary.md", summary.into_bytes())])
}

/// What the page shows.
pub(super) fn view(answer: &Answer) -> Value {
    let of_fixed = of_fixed(&answer.waits, answer.judged_length());
    json!({
        "name": answer.name,
        "recorded": text::recorded(answer),
        "readAs": answer.how,
        "measurement": page::blocks(&text::table(answer)),
        "lead": page::blocks(&text::advice(answer)),
        "chart": results::chart(&text::entries(answer), &[], f64::INFINITY, of_fixed),
    })
}
