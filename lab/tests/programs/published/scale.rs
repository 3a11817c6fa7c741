//! The table on large clusters.

use std::collections::BTreeMap;

use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, rows, version_note};

#[test]
fn large_clusters() {
    let mut sizes: BTreeMap<u32, (String, Figures)> = BTreeMap::new();
    for path in ["scale/scale.csv", "scale/large.csv"] {
        for row in rows(path) {
            let new = || (version_note(path, "scale/scale.csv"), Figures::default());
            sizes.entry(row["nodes"].parse().unwrap()).or_insert_with(new).1.add(&row);
        }
    }
    let row = |(nodes, (note, run)): (u32, (String, Figures))| {
        let nodes = if nodes < 1_000 {
            nodes.to_string()
        } else {
            format!("{},{:03}", nodes / 1_000, nodes % 1_000)
        };
        Some(line([
            nodes + &note,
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
    publish("measured.md", "scale", &table(&names, sizes.into_iter().filter_map(row)));
}
