//! The report on a log of requests. It is only printed.

use super::choice::{Terms, first_sentence, mark_of_present, reasons};
use super::phrases::{counted, time};
use super::settings::in_rust;
use super::text::{Block, plain};
use crate::accuracy::answer::choice::Row;
use crate::number::{grouped, seconds, short};
use crate::requests::Answer;

const TERMS: Terms = Terms {
    ours: "RequestTimeout",
    mistake: "cancelled request",
    wait: "response time",
    default_budget: "one in 100 requests",
};

/// What the program prints.
pub(crate) fn terminal(answer: &Answer) -> String {
    let mut lead = first_sentence(&answer.choice, &TERMS);
    if let Some(count) = answer.cut_off {
        lead = format!(
            "{} failed or timed out, which is more than the budget allows. If a timeout was the \
             cause, longer timeouts cannot be judged on this log, so the advice is uncertain: \
             {lead}",
            counted(count as u64, "request")
        );
    }
    plain(&[
        Block::Lead(lead),
        Block::Rust(code(answer)),
        Block::Paragraph(reasons(&answer.choice, &TERMS)),
        table(answer),
        Block::Notes(notes(answer)),
    ])
}

fn code(answer: &Answer) -> String {
    match answer.choice.advised.threshold {
        Some(threshold) => format!(
            "let range = {}..={};\n\
             let timeout = phi_detector::RequestTimeout::new(range, {threshold:?})?;",
            in_rust(*answer.range.start()),
            in_rust(*answer.range.end())
        ),
        None => format!("let timeout = {};", in_rust(answer.choice.fixed)),
    }
}

fn table(answer: &Answer) -> Block {
    let Answer { choice, waits, .. } = answer;
    let names = ["timeout", "mean timeout", "requests cancelled", "fixed and as accurate"];
    let (mut rows, mut marked) = (vec![Vec::from(names.map(String::from))], 0);
    for row in &answer.rows {
        let (mut name, mut fixed) =
            (format!("fixed{}", mark_of_present(choice, row)), String::new());
        if let Some(threshold) = row.threshold {
            name = format!("RequestTimeout, threshold {threshold}");
            name += if is_unlearnt(answer, row) { " †" } else { "" };
            fixed = seconds(choice.goal.fixed_for(row.mistakes, waits).timeout);
        }
        if *row == choice.advised {
            name += " (advised)";
            marked = rows.len();
        }
        rows.push(vec![name, seconds(row.timeout), percent(answer, row.mistakes as f64), fixed]);
    }
    Block::MarkedTable(rows, marked)
}

/// Whether the threshold stands for a rarer response time than the warm-up can have shown.
fn is_unlearnt(answer: &Answer, row: &Row) -> bool {
    row.threshold.is_some_and(|threshold| 10f64.powf(threshold) > answer.warm_up as f64)
}

fn percent(answer: &Answer, requests: f64) -> String {
    format!("{} %", short(100.0 * requests / answer.waits.count() as f64))
}

fn notes(answer: &Answer) -> Vec<String> {
    let mut notes = vec![format!(
        "The first {} requests, a fifth of the log, are a warm-up that is not counted. The shares \
         are of the {} later requests that got a response, so they leave out the failed ones. \
         RequestTimeout stays between {} and {}. It starts at the longest timeout, and returns to \
         it while requests get no response, so an outage raises its mean.",
        grouped(answer.warm_up),
        grouped(answer.waits.count()),
        time(*answer.range.start()),
        time(*answer.range.end()),
    )];
    if answer.rows.iter().any(|row| is_unlearnt(answer, row)) {
        notes.push("† The log is too short to learn this threshold during the warm-up.".into());
    }
    for row in &answer.rows {
        let Some(threshold) = row.threshold else { continue };
        let aim = answer.waits.count() as f64 * 10f64.powf(-threshold);
        // One request, and two standard deviations more, may be chance.
        if row.mistakes as f64 > aim + 1.0 + 2.0 * aim.sqrt() {
            notes.push(format!(
                "Threshold {threshold} missed its aim: it cancelled {} instead of {}.",
                percent(answer, row.mistakes as f64),
                percent(answer, aim)
            ));
        }
    }
    notes
}
