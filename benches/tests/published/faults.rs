//! `docs/measured.md`, from the runs of real processes under faults.

use super::{Figures, assert_has, head, line, results, rows};
use std::collections::{BTreeMap, BTreeSet};

/// All scenarios that were played, with the number of nodes, and what the document calls them.
const FAULTS: [(&str, u32, &str); 45] = [
    ("verdict", 20, "a node is killed, thirty times"),
    ("crash", 20, "a node is killed, ten times, beside a contest for a lease"),
    ("crash", 5, "… with five nodes"),
    ("dark", 20, "a host loses its network, then its node is killed"),
    ("lease-kills", 20, "voters are killed, up to three of five at a time"),
    ("lease-kills", 5, "… with five nodes"),
    ("lease", 20, "holders of a lease are killed, stopped, cut off, and release it"),
    ("lease-cut", 20, "a holder is cut off for half of its lease"),
    ("restart-all", 20, "all nodes are killed at once and started again"),
    ("restart-rolling", 20, "all nodes are restarted, one after the other"),
    ("wiped-voter", 20, "voters lose their disks"),
    ("disk-full", 20, "a voter's disk is full"),
    ("majority-lost", 7, "a majority of seven voters is killed"),
    ("pause-2", 20, "a node is stopped for 2 s"),
    ("pause-5", 20, "a node is stopped for 5 s"),
    ("pause-5", 5, "… with five nodes"),
    ("pause-15", 20, "a node is stopped for 15 s"),
    ("partition-3-2", 20, "two-way partition, 20 s"),
    ("partition-3-2", 5, "… with five nodes"),
    ("partition-10min", 20, "two-way partition, ten minutes"),
    ("partition-2-2-1", 20, "three-way partition, no majority"),
    ("partition-again", 20, "three-way partition, eight times within two minutes"),
    ("loss-10", 20, "10 % of all datagrams lost"),
    ("loss-30", 20, "30 % lost"),
    ("loss-30", 5, "… with five nodes"),
    ("loss-bursts", 20, "20 % lost, eight in a row"),
    ("one-way-loss", 20, "80 % of what is sent to one node lost"),
    ("one-way-loss", 5, "… with five nodes"),
    ("one-way-flip", 20, "a link that works one way, in turn"),
    ("one-bad-link", 20, "a link that is cut"),
    ("delay-jump", 20, "a delay that jumps to 400 ms"),
    ("duplicates", 20, "every second datagram arrives twice"),
    ("reordering", 20, "datagrams are reordered"),
    ("clock-step", 20, "wall clocks are stepped by an hour"),
    ("starvation", 20, "six busy processes, all nodes at nice 19"),
    ("cpu-quota", 20, "three nodes with 5 % of a CPU core together"),
    ("flood", 20, "100,000 random datagrams a second"),
    ("overflow", 20, "full socket buffers"),
    ("join-50", 55, "fifty nodes join five at once"),
    ("bootstrap-100", 100, "a hundred new nodes start at once"),
    ("idle-20", 20, "none: nothing happens"),
    ("idle-50", 50, "… with fifty nodes"),
    ("economy", 20, "economy profile: kills, then 30 % loss"),
    ("economy", 50, "… with fifty nodes"),
    ("soak", 9, "faults drawn at random, for half an hour"),
];

/// A scenario, with the number of nodes.
type Scenario = (String, u32);

/// Where a run can be found: its commit, its name and its repetition.
type Run = [String; 3];

fn runs(file: &str) -> impl Iterator<Item = (Scenario, Run, std::collections::HashMap<String, String>)> {
    rows(&results().join("faults").join(file)).into_iter().map(|row| {
        let scenario = (row["scenario"].clone(), row["nodes"].parse().unwrap());
        (scenario, ["commit", "run", "repeat"].map(|column| row[column].clone()), row)
    })
}

/// The runs in which a claim did not hold.
fn broken() -> BTreeSet<(Scenario, Run)> {
    let broken = runs("claims.csv.gz").filter(|(_, _, row)| row["judgement"] == "BROKEN");
    broken.map(|(scenario, run, _)| (scenario, run)).collect()
}

fn seconds(time: Option<f64>) -> String {
    time.map_or(String::new(), |time| format!("{time:.2} s"))
}

fn table() -> String {
    let mut played: BTreeMap<Scenario, (Figures, BTreeSet<Run>)> = BTreeMap::new();
    for (scenario, run, row) in runs("figures.csv.gz") {
        let (figures, runs) = played.entry(scenario).or_default();
        figures.add(&row);
        runs.insert(run);
    }
    let broken = broken();
    let names = [
        "fault",
        "runs",
        "noticed by all within",
        "declared dead within",
        "false suspicions in a run",
        "the longest",
    ];
    let mut table = head(&names);
    for (name, nodes, label) in FAULTS {
        let scenario = (name.to_owned(), nodes);
        let (figures, runs) = played.remove(&scenario).unwrap();
        let missed = broken.iter().filter(|(of, _)| *of == scenario).count();
        let (least, most) = (figures.least("accusations").unwrap(), figures.most("accusations").unwrap());
        let noticed = figures.most("notice last").into_iter().chain(figures.most("detection last"));
        table += &line([
            label.to_owned(),
            if missed > 0 {
                format!("{} ({missed} missed a claim)", runs.len())
            } else {
                runs.len().to_string()
            },
            seconds(noticed.reduce(f64::max)),
            seconds(figures.most("dead last")),
            if least < most { format!("{least} to {most}") } else { least.to_string() },
            seconds(figures.most("mistake longest").map(|time| time.max(0.01))),
        ]);
    }
    assert!(played.is_empty(), "the document does not name {:?}", played.keys());
    table
}

#[test]
fn faults() {
    assert_has("measured.md", &table());
}

/// The document says so of all runs together.
#[test]
fn no_claim_was_missed_but_those_that_are_named() {
    let broken = runs("claims.csv.gz").filter(|(_, _, row)| row["judgement"] == "BROKEN");
    let broken: Vec<_> = broken.map(|((name, _), _, row)| format!("{name}: {}", row["claim"])).collect();
    let late = "partition-again: all trust each other again within 4.5 s";
    let unset = "clock-step: a step of a node's wall clock shows in what the node writes or says";
    assert_eq!(broken, [late, late, late, unset]);
    let all: BTreeSet<_> = runs("claims.csv.gz").map(|(scenario, run, _)| (scenario, run)).collect();
    assert_has("measured.md", &format!("{} runs", all.len()));
}
