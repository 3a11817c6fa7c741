//! The table on the loss of a zone.

use crate::published::manual::{line, publish, table};
use crate::published::raw::figures;

#[test]
fn zone() {
    let runs = figures("zone/200/figures.csv");
    let row = |(scenario, victims): (&str, &str)| {
        let run = &runs[&(scenario.to_owned(), "gossip".to_owned())];
        assert_eq!(run.sum("dead reports missing"), 0.0);
        line([
            victims.to_owned(),
            run.seconds("dead last"),
            format!("{:.1} ×", run.sum("busiest second")),
            format!("{:.0} kB", run.sum("traffic of the failure") / 1e3),
        ])
    };
    let rows = [("zone", "killed processes"), ("zone-silent", "unresponsive hosts")].map(row);
    let names = [
        "failure of 66 of 200 nodes",
        "time until all are declared dead",
        "peak rate ÷ idle rate",
        "sent by a surviving node",
    ];
    publish("measured.md", "zone", &table(&names, rows));
}
