//! The tables on what a node costs: against its speed, and in large clusters.

use std::collections::BTreeMap;

use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, figures, rows, version_note};

#[test]
fn cost_against_speed() {
    let runs = figures("compare/frontier.csv");
    let row = |system: &str| {
        let settings = runs.iter().filter(|((_, label), _)| label.starts_with(system));
        let mut settings: Vec<_> =
            settings.map(|(_, run)| (run.sum("wire mean") / 1e3, run)).collect();
        settings.sort_by(|a, b| b.0.total_cmp(&a.0));
        let cell = |(rate, run): (f64, &Figures)| {
            let digits = usize::from(rate < 9.95);
            format!("{rate:.digits$} kB/s: {}", run.known_by_all())
        };
        let mut cells: Vec<_> =
            [system.to_owned()].into_iter().chain(settings.into_iter().map(cell)).collect();
        cells.resize(6, String::new());
        line(cells)
    };
    let systems = ["gossip", "chitchat", "foca", "memberlist", "serf"];
    let names = ["system", "fastest setting", "second", "third", "fourth", "cheapest setting"];
    publish("compare.md", "frontier", &table(&names, systems.map(row)));
}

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
            run.seconds("crash_known_to_all"),
            run.seconds("death_known_to_all"),
            run.seconds("join_known_to_all"),
        ]))
    };
    let names = [
        "nodes",
        "sent by a node",
        "a crash is known to all after",
        "and decided after",
        "a new node is known to all after",
    ];
    publish("measured.md", "scale", &table(&names, sizes.into_iter().filter_map(row)));
}
