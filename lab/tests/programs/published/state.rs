//! The table on key/value state, which `state-bench` prints.

use std::fs;

use crate::published::manual::publish;
use crate::published::raw::results;

#[test]
fn figures() {
    let summary = fs::read_to_string(results().join("state/summary.md")).unwrap();
    let tables: Vec<_> =
        summary.split("\n\n").map(|table| format!("{}\n", table.trim_end())).collect();
    let [_requirements, figures] = tables.as_slice() else {
        panic!("expected two tables:\n{summary}")
    };
    publish("measured.md", "state-figures", figures);
}
