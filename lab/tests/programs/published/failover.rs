//! The tables on failover.

use crate::published::manual::{line, publish, table};
use crate::published::raw::printed_table;

fn cells(row: &str) -> Vec<&str> {
    row.split('|').map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

#[test]
fn failover() {
    let printed = printed_table("crashes/failover.txt");
    let rows = printed.lines().map(cells).filter(|cells| cells[1] == "the next holder runs");
    let rows = rows.map(|cells| line([cells[0], cells[2], cells[3], cells[4]]));
    let names = ["what is killed", "kills", "median, ms", "worst, ms"];
    publish("measured.md", "failover", &table(&names, rows));
}

#[test]
fn pods() {
    const SILENT: &str = ": the holder's host goes silent, 3 pods";
    let printed = printed_table("crashes/pods.txt");
    let row = |cells: Vec<&str>| Some(line([cells[0].strip_suffix(SILENT)?, cells[1]]));
    let rows = printed.lines().map(cells).filter_map(row);
    publish("measured.md", "pods", &table(&["lock", "time until the next holder writes"], rows));
}
