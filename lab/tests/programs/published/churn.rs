//! The table on dead members in `docs/compare.md`, from the scenario `churn`.

use std::collections::BTreeMap;

use crate::published::manual::{head, line, publish};
use crate::published::raw::{Figures, rows};

#[test]
fn dead_members_in_pools() {
    let mut systems: BTreeMap<(bool, String), Figures> = BTreeMap::new();
    for row in rows("churn/figures.csv") {
        let system = row["system"].clone();
        systems.entry((!system.starts_with("gossip"), system)).or_default().add(&row);
    }
    let mut table = head(&[
        "24 replacements",
        "dead and in a pool, median",
        "longest",
        "added again",
        "in a pool at the end",
        "running and missing from a pool, longest",
    ]);
    for ((_, system), figures) in systems {
        let seconds = |name| figures.seconds(name);
        let count = |name| figures.sum(name).to_string();
        table += &line([
            system,
            seconds("dead in pools median"),
            seconds("dead in pools longest"),
            count("dead added again"),
            count("dead in pools at the end"),
            seconds("running missing longest"),
        ]);
    }
    publish("compare.md", "churn", &table);
}
