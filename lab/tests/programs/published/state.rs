//! The table on key/value state, which `state-bench` prints.

use std::fs;

use crate::published::manual::{line, publish};
use crate::published::raw::results;

/// The beginnings of the lines that the manual has.
const ROWS: [&str; 7] = [
    "figure",
    "---",
    "a newcomer has 10 MB",
    "the same at 5 % loss",
    "its peak memory for 10 MB",
    "a write reaches",
    "traffic of one",
];

#[test]
fn figures() {
    let summary = fs::read_to_string(results().join("state/summary.md")).unwrap();
    let tables: Vec<_> =
        summary.split("\n\n").map(|table| format!("{}\n", table.trim_end())).collect();
    let [_requirements, figures] = tables.as_slice() else {
        panic!("expected two tables:\n{summary}")
    };
    let is_published = |row: &&str| ROWS.iter().any(|start| row[2..].starts_with(start));
    let columns = |row: &str| {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        line([1, 2, 4, 6].map(|at| cells[at]))
    };
    let table: String = figures.lines().filter(is_published).map(columns).collect();
    publish("measured.md", "state-figures", &table);
}
