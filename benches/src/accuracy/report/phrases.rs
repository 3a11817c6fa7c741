//! What several parts of the report say in the same words.

use std::time::Duration;

use crate::accuracy::answer::choice::Waits;
use crate::accuracy::answer::measurement::{Kind, Row};
use crate::number::{grouped, seconds, short};

/// The name of a row of the first table.
pub(super) fn row_name(row: &Row) -> String {
    let threshold = row.trial.setting;
    match row.kind {
        Kind::Fixed => "fixed timeout".into(),
        Kind::Phi => format!("φ {threshold}"),
        Kind::LearntLimit => format!("φ {threshold}, learnt limit"),
        Kind::Bounded => format!("φ {threshold}, bounded"),
    }
}

/// False suspicions, and in brackets their hourly `rate`.
pub(super) fn mistakes(count: u64, rate: f64) -> String {
    match count {
        0 => "none".into(),
        _ => format!("{} ({} an hour)", grouped(count as usize), hourly(rate)),
    }
}

/// The same for a fixed timeout of any length, in a recording of this `length`, both in seconds.
pub(super) fn of_fixed(waits: &Waits, length: f64) -> impl Fn(f64) -> String {
    move |timeout| {
        let count = waits.mistakes_at(timeout);
        mistakes(count, count as f64 * 3_600.0 / length)
    }
}

fn hourly(rate: f64) -> String {
    if rate < 1_000.0 { short(rate) } else { grouped(rate.round() as usize) }
}

/// A number of things in words: "no outage", "1 outage", "2 outages".
pub(super) fn counted(count: u64, thing: &str) -> String {
    match count {
        0 => format!("no {thing}"),
        1 => format!("1 {thing}"),
        _ => format!("{} {thing}s", grouped(count as usize)),
    }
}

pub(super) fn time(length: Duration) -> String {
    seconds(length.as_secs_f64())
}
