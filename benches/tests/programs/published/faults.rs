//! `docs/measured.md`, from the runs of real processes under faults.

use std::collections::{BTreeMap, BTreeSet};

use crate::published::manual::{self, head, line, publish};
use crate::published::raw::{Figures, Row, rows};

/// The scenarios, with the number of nodes, and what the document calls them. Those that were not
/// played have no row.
const FAULTS: &[(&str, u32, &str)] = &[
    ("verdict", 20, "a node is killed, thirty times"),
    ("crash", 20, "a node is killed, ten times, beside a contest for a lease"),
    ("crash", 5, "… with five nodes"),
    ("dark", 20, "a host loses its network, then its node is killed"),
    ("kill", 20, "a process is killed in an idle cluster, thirty times"),
    ("kill-notice", 20, "… with an exit notice"),
    ("kill-economy", 20, "… in the economy profile"),
    ("silent", 20, "… and its host is silent"),
    ("regions", 24, "each of three regions goes silent in turn"),
    ("lease-kills", 20, "voters are killed, up to three of five at a time"),
    ("lease-kills", 5, "… with five nodes"),
    ("lease", 20, "holders of a lease are killed, stopped, cut off, and release it"),
    ("lease-cut", 20, "a holder is cut off for half of its lease"),
    ("reject-brief", 20, "a firewall rejects a holder's datagrams for 0.25 s"),
    ("reject", 20, "… until the lease has passed on"),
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
    ("clock-second", 20, "… by a second"),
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
    ("soak", 9, "faults drawn at random, for 25 minutes"),
];

/// A scenario, with the number of nodes.
type Scenario = (String, u32);

/// Where a run can be found: its commit, its name and its repetition.
type Run = [String; 3];

fn runs(file: &str) -> impl Iterator<Item = (Scenario, Run, Row)> {
    rows(&format!("faults/{file}")).into_iter().map(|row| {
        let scenario = (row["scenario"].clone(), row["nodes"].parse().unwrap());
        (scenario, ["commit", "run", "repeat"].map(|column| row[column].clone()), row)
    })
}

/// The claims that did not hold, and the runs that could not be played to the end.
fn missed() -> impl Iterator<Item = (Scenario, Run, Row)> {
    runs("claims.csv.gz")
        .filter(|(_, _, row)| matches!(row["judgement"].as_str(), "BROKEN" | "FAILED"))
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
    let broken: BTreeSet<_> = missed().map(|(scenario, run, _)| (scenario, run)).collect();
    let names = [
        "fault",
        "runs",
        "noticed by all within",
        "declared dead within",
        "false suspicions in a run",
        "the longest",
    ];
    let mut table = head(&names);
    for &(name, nodes, label) in FAULTS {
        let scenario = (name.to_owned(), nodes);
        let Some((figures, runs)) = played.remove(&scenario) else { continue };
        let missed = broken.iter().filter(|(of, _)| *of == scenario).count();
        let (least, most) =
            (figures.least("accusations").unwrap(), figures.most("accusations").unwrap());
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
    publish("measured.md", "faults", &table());
}

#[test]
fn missed_claims() {
    let row = |((scenario, _), _, row): (Scenario, Run, Row)| {
        line([format!("`{scenario}`"), row["claim"].clone(), row["measured"].replace('|', "/")])
    };
    publish(
        "measured.md",
        "missed",
        &manual::table(&["scenario", "missed claim", "measured"], missed().map(row)),
    );
}

#[test]
fn safety() {
    let all: Vec<_> = runs("claims.csv.gz").collect();
    let broken = |words: &str| {
        let judged: Vec<_> =
            all.iter().filter(|(_, _, row)| row["claim"].contains(words)).collect();
        assert!(!judged.is_empty(), "no claim has the words `{words}`");
        judged.iter().filter(|(_, _, row)| row["judgement"] == "BROKEN").count()
    };
    let violations =
        ["declares a healthy node dead", "no two nodes hold a lease at once", "tokens only grow"]
            .map(broken);
    let scenarios: BTreeSet<_> = all.iter().map(|((name, _), ..)| name).collect();
    let runs: BTreeSet<_> = all.iter().map(|(scenario, run, _)| (scenario, run)).collect();
    let counts = [runs.len(), scenarios.len()].into_iter().chain(violations);
    let names = [
        "runs",
        "scenarios",
        "healthy nodes declared dead",
        "two holders at once",
        "tokens that decreased",
    ];
    publish(
        "measured.md",
        "safety",
        &manual::table(&names, [line(counts.map(|count| count.to_string()))]),
    );
    assert_eq!(violations, [0; 3], "the manual says that none of this has happened");
}

#[test]
fn economy_profile() {
    let mut sizes = [Figures::default(), Figures::default()];
    for ((_, nodes), _, row) in runs("figures.csv.gz").filter(|((name, _), ..)| name == "economy") {
        sizes[usize::from(nodes == 50)].add(&row);
    }
    let row = |label: &str, cell: fn(&Figures) -> Option<String>| {
        line(
            [label.to_owned()]
                .into_iter()
                .chain(sizes.iter().map(|run| cell(run).unwrap_or_default())),
        )
    };
    let rows = [
        row("sent, with all headers", |run| {
            Some(format!("{:.2} kB/s", run.most("wire mean")? / 1e3))
        }),
        row("… payload", |run| Some(format!("{:.2} kB/s", run.most("payload mean")? / 1e3))),
        row("CPU", |run| Some(format!("{:.2} %", run.most("processor mean")?))),
        row("a kill is noticed by half of all within", |run| Some(run.seconds("detection median"))),
        row("… by all within", |run| Some(run.seconds("detection last"))),
        row("false suspicions, with a minute of 30 % loss", |run| {
            let longest =
                run.most("mistake longest").map(|time| format!(", for up to {time:.1} s"));
            Some(run.most("accusations")?.to_string() + &longest.unwrap_or_default())
        }),
    ];
    publish("measured.md", "economy", &manual::table(&["", "twenty nodes", "fifty nodes"], rows));
}
