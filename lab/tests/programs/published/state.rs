//! The table on key/value state, which `state-bench` prints.

use std::fs;

use crate::published::manual::{line, publish};
use crate::published::raw::results;

/// The rows that the manual has: their labels in the raw output, and in the manual.
const ROWS: [(&str, &str); 7] = [
    ("figure", "measurement"),
    ("---", "---"),
    ("a newcomer has 10 MB from 30 members", "time until a new node has 10 MB from 30 members"),
    (
        "the same at 5 % loss and 100 ms round trip",
        "the same with 5 % loss and round trips of 100 ms",
    ),
    ("its peak memory for 10 MB", "peak memory of that new node"),
    (
        "a write reaches all of 100 nodes, 99th percentile",
        "time until a write reaches all 100 nodes, 99th percentile",
    ),
    ("traffic of one of these nodes", "traffic of one of those 100 nodes"),
];

#[test]
fn figures() {
    let summary = fs::read_to_string(results().join("state/summary.md")).unwrap();
    let tables: Vec<_> =
        summary.split("\n\n").map(|table| format!("{}\n", table.trim_end())).collect();
    let [_requirements, figures] = tables.as_slice() else {
        panic!("expected two tables:\n{summary}")
    };
    let published = |row: &str| {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let &(_, label) = ROWS.iter().find(|(raw, _)| *raw == cells[1])?;
        Some(line([label, cells[2], cells[4], cells[6]]))
    };
    let table: String = figures.lines().filter_map(published).collect();
    publish("measured.md", "state-figures", &table);
}
