//! The tables of `lab/MEASURED.md` and `benches/MEASURED.md`. The one on faults is in `faults`.

use std::collections::BTreeMap;

use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, figures, printed_table, rows};

const PAGE: &str = "lab/MEASURED.md";

#[test]
fn many_peers() {
    let table = printed_table("../../benches/results/accuracy/many-peers.md");
    publish("benches/MEASURED.md", "many-peers", &table);
}

#[test]
fn request_timeouts() {
    let table = printed_table("../../benches/results/accuracy/request-timeouts.md");
    publish("benches/MEASURED.md", "request-timeouts", &table);
}

#[test]
fn hedging() {
    let table = printed_table("../../benches/results/accuracy/hedging.md");
    publish("benches/MEASURED.md", "hedging", &table);
}

#[test]
fn tcp_fleets() {
    let table = printed_table("../../benches/results/accuracy/tcp-fleets.md");
    publish("benches/MEASURED.md", "tcp-fleets", &table);
}

#[test]
fn replay() {
    publish(PAGE, "replay", &printed_table("simulations/replay.txt"));
}

#[test]
fn replay_with_advice() {
    publish(PAGE, "replay-advised", &printed_table("simulations/replay-advised.txt"));
}

fn cells(row: &str) -> Vec<&str> {
    row.split('|').map(str::trim).filter(|cell| !cell.is_empty()).collect()
}

#[test]
fn failover() {
    let printed = printed_table("crashes/failover.txt");
    let rows = printed.lines().map(cells).filter(|cells| cells[1] == "the next holder runs");
    let rows = rows.map(|cells| line([cells[0], cells[2], cells[3], cells[4]]));
    let names = ["what is killed", "kills", "median, ms", "worst, ms"];
    publish(PAGE, "failover", &table(&names, rows));
}

#[test]
fn pods() {
    const SILENT: &str = ": the holder's host goes silent, 3 pods";
    let printed = printed_table("crashes/pods.txt");
    let row = |cells: Vec<&str>| Some(line([cells[0].strip_suffix(SILENT)?, cells[1]]));
    let rows = printed.lines().map(cells).filter_map(row);
    publish(PAGE, "pods", &table(&["lock", "time until the next holder writes"], rows));
}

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
    publish(PAGE, "zone", &table(&names, rows));
}

#[test]
fn large_clusters() {
    let mut sizes: BTreeMap<u32, Figures> = BTreeMap::new();
    for path in ["scale/scale.csv", "scale/large.csv"] {
        for row in rows(path) {
            sizes.entry(row["nodes"].parse().unwrap()).or_default().add(&row);
        }
    }
    let row = |(nodes, run): (u32, Figures)| {
        let nodes = if nodes < 1_000 {
            nodes.to_string()
        } else {
            format!("{},{:03}", nodes / 1_000, nodes % 1_000)
        };
        Some(line([
            nodes,
            format!(
                "{:.1} kB/s, {:.0} datagrams/s",
                run.most("bytes")? / 1e3,
                run.most("datagrams")?
            ),
            run.seconds("death_known_to_all"),
            run.seconds("join_known_to_all"),
        ]))
    };
    let names = [
        "nodes",
        "sent by a node",
        "time until all know that a node is dead",
        "time until all know a new node",
    ];
    publish(PAGE, "scale", &table(&names, sizes.into_iter().filter_map(row)));
}
