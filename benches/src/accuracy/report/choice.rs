//! The advice for a server or for requests in words: the first sentence, and the reasons for it.

use std::cmp::Ordering;

use super::phrases::{counted, time};
use crate::accuracy::answer::choice::{Choice, Row};
use crate::number::{grouped, seconds, short};

/// A log confirms a budget only if that allows so many mistakes in it. If it then has none, the
/// confidence is 95 %.
const ALLOWED_MIN: f64 = 3.0;

/// The terms in which the two reports differ.
pub(super) struct Terms {
    /// The type that has a threshold.
    pub(super) ours: &'static str,
    pub(super) mistake: &'static str,
    /// What a timeout has to outlast.
    pub(super) wait: &'static str,
    pub(super) default_budget: &'static str,
}

/// Names the advised setting, and compares it with the other kind and with the present timeout.
pub(super) fn first_sentence(choice: &Choice, terms: &Terms) -> String {
    let Choice { advised, other, present, .. } = *choice;
    let (ours, timeout) = (terms.ours, seconds(advised.timeout));
    let setting = match advised.threshold {
        Some(threshold) => format!(
            "Use a `{ours}` with a threshold of {threshold}, which waits {timeout} on average and"
        ),
        None if present == Some(advised) => {
            format!("Keep your present timeout of {timeout}, which")
        }
        None => format!("Use a fixed timeout of {timeout}, which"),
    };
    let other = match other {
        Some(Row { threshold: Some(_), timeout, .. }) => {
            let timeout = seconds(timeout);
            format!("the fastest measured `{ours}` that is as accurate waits {timeout} on average")
        }
        Some(fixed) => {
            format!("a fixed timeout needs {} to be as accurate", seconds(fixed.timeout))
        }
        None => format!("no `{ours}` that was measured is as accurate"),
    };
    let mistakes = counted(advised.mistakes, terms.mistake);
    let mut text = format!("{setting} leads to {mistakes} on this log; {other}");
    if let Some(present) = present.filter(|present| *present != advised) {
        let mistakes = counted(present.mistakes, terms.mistake);
        let comparison = match present.mistakes.cmp(&advised.mistakes) {
            Ordering::Less => format!("is more accurate, with {mistakes}"),
            Ordering::Equal => "is just as accurate".into(),
            Ordering::Greater => format!("is less accurate, with {mistakes}"),
        };
        text += &format!(", and your present timeout of {} {comparison}", seconds(present.timeout));
    }
    text + "."
}

/// The budget, the margins, and why a setting that looks faster is not advised.
pub(super) fn reasons(choice: &Choice, terms: &Terms) -> String {
    let Choice { goal, advised, fixed, needed, other, present } = *choice;
    let default = format!("the default budget of {} (--budget)", terms.default_budget);
    let budget = if goal.is_default { &default } else { "your budget" };
    let mut text = if goal.allowed < ALLOWED_MIN {
        format!(
            "The log is too short to confirm {budget}. That takes a log that is {} times as long.",
            times(ALLOWED_MIN / goal.allowed)
        )
    } else {
        format!(
            "On this log, {budget} allows {}. The advice aims at no more than {}, because the next \
             log will differ.",
            counted(goal.allowed as u64, terms.mistake),
            grouped(goal.target() as usize)
        )
    };
    if advised.threshold.is_none() {
        text += &format!(
            " The timeout is {} longer than the {} of {} that it must outlast.",
            time(fixed.saturating_sub(needed)),
            terms.wait,
            time(needed)
        );
        if other.is_some_and(|ours| ours.timeout < advised.timeout) {
            text += &format!(
                " The lead of the `{}` is small or may be chance, and a fixed timeout is simpler.",
                terms.ours
            );
        }
    }
    if present.is_none() {
        text += " To compare the advice with your present timeout, give that as --timeout-max.";
    }
    text
}

fn times(factor: f64) -> String {
    if factor < 1_000.0 { short(factor) } else { grouped(factor as usize) }
}

/// What follows the name of a row that has the present timeout.
pub(super) fn mark_of_present(choice: &Choice, row: &Row) -> &'static str {
    if choice.present == Some(*row) { ", present" } else { "" }
}
