//! The table on dead members in `docs/compare.md`, from the scenario `churn`.

use std::collections::BTreeMap;

use crate::published::manual::{head, line, publish};
use crate::published::raw::{Figures, rows};

#[test]
fn dead_members_on_offer() {
    let mut systems: BTreeMap<(bool, String), Figures> = BTreeMap::new();
    for row in rows("churn/figures.csv") {
        let system = row["system"].clone();
        systems.entry((!system.starts_with("gossip"), system)).or_default().add(&row);
    }
    let mut table = head(&[
        "24 replacements",
        "dead on offer, median",
        "longest",
        "offered again",
        "on offer at the end",
        "running and not on offer, longest",
    ]);
    for ((_, system), figures) in systems {
        let seconds = |name| figures.seconds(name);
        let count = |name| figures.sum(name).to_string();
        table += &line([
            system,
            seconds("dead on offer median"),
            seconds("dead on offer longest"),
            count("dead offered again"),
            count("dead on offer at the end"),
            seconds("running off offer longest"),
        ]);
    }
    publish("compare.md", "churn", &table);
}
