//! The table on faults in `lab/MEASURED.md`, from the runs of real processes under faults.

use std::collections::BTreeSet;

use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, Row, rows};

/// The label of a row, and its scenarios. If none of them was played, there is no row.
const GROUPS: &[(&str, &[&str])] = &[
    (
        "processes are killed, or hosts become unresponsive",
        &["crash", "dark", "kill", "kill-economy", "kill-notice", "silent", "verdict", "churn"],
    ),
    (
        "voters, their disks or whole regions are lost",
        &["lease-kills", "majority-lost", "wiped-voter", "disk-full", "regions"],
    ),
    (
        "lease holders are killed, paused or cut off",
        &["lease", "lease-cut", "reject-brief", "reject"],
    ),
    ("a node is paused for up to 15 s", &["pause-2", "pause-5", "pause-15", "overflow"]),
    (
        "partitions of up to ten minutes",
        &["partition-3-2", "partition-10min", "partition-2-2-1", "partition-again"],
    ),
    (
        "one node flaps, reaches only one other node, or has 80 % packet loss",
        &[
            "flapping",
            "flapping-no-voters",
            "partial-20",
            "partial-20-no-voters",
            "partial-6",
            "partial-6-no-voters",
            "one-way-loss",
        ],
    ),
    (
        "10 to 50 % packet loss",
        &["loss-10", "loss-30", "loss-bursts", "join-loss", "join-loss-no-voters", "economy"],
    ),
    (
        "one link fails, or packets are delayed, reordered or duplicated",
        &["one-bad-link", "one-way-flip", "delay-jump", "duplicates", "reordering"],
    ),
    (
        "restarts, many nodes joining at once, clock jumps, or no fault",
        &[
            "restart-all",
            "restart-rolling",
            "join-50",
            "bootstrap-100",
            "clock-step",
            "clock-second",
            "idle-20",
            "idle-50",
        ],
    ),
    ("CPU starvation or packet floods", &["starvation", "cpu-quota", "flood"]),
    ("random faults for ten minutes", &["soak"]),
];

/// What tells a run from all others.
fn run_of(row: &Row) -> [&str; 4] {
    ["run", "scenario", "nodes", "repeat"].map(|column| row[column].as_str())
}

#[test]
fn faults() {
    let all = rows("faults/figures.csv.gz");
    for row in &all {
        let name = row["scenario"].as_str();
        assert!(GROUPS.iter().any(|(_, names)| names.contains(&name)), "no row has {name}");
    }
    let row = |&(label, scenarios): &(&str, &[&str])| {
        // Without voters there are no verdicts, and the figures on removals count suspicions.
        let (mut figures, mut with_voters) = (Figures::default(), Figures::default());
        let mut runs = BTreeSet::new();
        for row in all.iter().filter(|row| scenarios.contains(&row["scenario"].as_str())) {
            figures.add(row);
            runs.insert(run_of(row));
            if !row["scenario"].ends_with("no-voters") && row["scenario"] != "churn" {
                with_voters.add(row);
            }
        }
        let counts = [
            runs.len() as f64,
            figures.sum("accusations"),
            with_voters.sum("removals of impaired nodes"),
            with_voters.sum("removals of healthy nodes"),
        ];
        let cells = [label.to_owned()].into_iter().chain(counts.map(|count| count.to_string()));
        (!runs.is_empty()).then(|| line(cells))
    };
    let names = ["fault", "runs", "false suspicions", "impaired nodes evicted", "others evicted"];
    publish("lab/MEASURED.md", "faults", &table(&names, GROUPS.iter().filter_map(row)));
}

/// The one claim that the manual reports as missed. It times the start of a process.
fn is_reported_as_missed(row: &Row) -> bool {
    row["scenario"] == "kill-notice" && row["claim"].contains("within 15 ms (median)")
}

/// The manual says that all other claims have held, and names these.
#[test]
fn every_claim_has_held() {
    let all = rows("faults/claims.csv.gz");
    for row in &all {
        let has_held = ["holds", "not judged"].contains(&row["judgement"].as_str());
        assert_eq!(has_held, !is_reported_as_missed(row), "{row:?}");
    }
    for words in
        ["declares a healthy node dead", "no two nodes hold a lease at once", "tokens only grow"]
    {
        let holds = |row: &Row| row["claim"].contains(words) && row["judgement"] == "holds";
        assert!(all.iter().any(holds), "no claim with the words `{words}` was judged");
    }
}
