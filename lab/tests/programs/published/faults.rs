//! `docs/measured.md`, from the runs of real processes under faults.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::published::manual::{self, head, line, publish};
use crate::published::raw::{Figures, Row, rows};

pub(crate) const KILLED: &[&str] = &["verdict", "crash", "kill"];
pub(crate) const KILLED_ECONOMY: &[&str] = &["kill-economy", "economy"];
pub(crate) const SILENT: &[&str] = &["dark", "silent"];
const EXIT_NOTICE: &[&str] = &["kill-notice"];

/// The label of a row, and its scenarios. If none of them was played, there is no row.
type Group = (&'static str, &'static [&'static str]);

/// The scenarios in which the nodes have a failure to notice.
const FAULTS: &[Group] = &[
    ("a node is killed", KILLED),
    ("… with an exit notice", EXIT_NOTICE),
    ("… in the economy profile, in some runs followed by a minute of 30 % loss", KILLED_ECONOMY),
    ("a host goes silent", SILENT),
    ("each of three regions goes silent in turn", &["regions"]),
    ("voters are killed, up to three of five at a time", &["lease-kills"]),
    ("a majority of seven voters is killed", &["majority-lost"]),
    ("voters lose their disks, or a disk is full", &["wiped-voter", "disk-full"]),
    ("holders of a lease are killed, stopped, cut off, and release it", &["lease"]),
    ("a holder is cut off for half of its lease", &["lease-cut"]),
    ("a firewall rejects a holder's datagrams", &["reject-brief", "reject"]),
    ("a node is stopped for 2, 5 or 15 s", &["pause-2", "pause-5", "pause-15"]),
    ("full socket buffers", &["overflow"]),
    ("two-way partition, for 20 s or ten minutes", &["partition-3-2", "partition-10min"]),
    ("three-way partition, no majority", &["partition-2-2-1"]),
    ("three-way partition, eight times within two minutes", &["partition-again"]),
    ("faults drawn at random, for 25 minutes", &["soak"]),
];

/// The other scenarios.
const DISTURBANCES: &[Group] = &[
    ("all nodes restart, at once or one after the other", &["restart-all", "restart-rolling"]),
    ("fifty nodes join five, or a hundred start at once", &["join-50", "bootstrap-100"]),
    ("10 % or 30 % of all datagrams are lost", &["loss-10", "loss-30"]),
    ("20 % are lost, eight in a row", &["loss-bursts"]),
    ("80 % of what is sent to one node is lost", &["one-way-loss"]),
    ("a link is cut, or works one way in turn", &["one-bad-link", "one-way-flip"]),
    ("the delay jumps to 400 ms", &["delay-jump"]),
    ("datagrams are duplicated or reordered", &["duplicates", "reordering"]),
    ("wall clocks are stepped by an hour or a second", &["clock-step", "clock-second"]),
    ("six busy processes, all nodes at nice 19", &["starvation"]),
    ("three nodes have 5 % of a CPU core together", &["cpu-quota"]),
    ("100,000 random datagrams a second", &["flood"]),
    ("nothing happens", &["idle-20", "idle-50"]),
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

fn seconds(time: Option<f64>) -> String {
    time.map_or(String::new(), |time| format!("{time:.2} s"))
}

/// All runs of some scenarios.
#[derive(Default)]
pub(crate) struct Runs {
    figures: Figures,
    sizes: BTreeSet<u32>,
    runs: BTreeSet<(Scenario, Run)>,
}

impl Runs {
    pub(crate) fn of(scenarios: &[&str]) -> Self {
        static ALL: LazyLock<Vec<(Scenario, Run, Row)>> =
            LazyLock::new(|| runs("figures.csv.gz").collect());
        let mut found = Self::default();
        for (scenario, run, row) in ALL.iter() {
            if scenarios.contains(&scenario.0.as_str()) {
                found.figures.add(row);
                found.sizes.insert(scenario.1);
                found.runs.insert((scenario.clone(), run.clone()));
            }
        }
        found
    }

    /// The longest time until all nodes had noticed a fault.
    pub(crate) fn noticed(&self) -> String {
        let times = ["notice last", "detection last"].map(|name| self.figures.most(name));
        seconds(times.into_iter().flatten().reduce(f64::max))
    }

    fn false_suspicions(&self) -> String {
        let least = self.figures.least("accusations").unwrap();
        let most = self.figures.most("accusations").unwrap();
        let count = if least < most { format!("{least} to {most}") } else { most.to_string() };
        match self.figures.most("mistake longest") {
            Some(time) => format!("{count}, for up to {:.2} s", time.max(0.01)),
            None => count,
        }
    }
}

/// A table with a row for each group. `times` gives the cells for the columns `time_names`.
fn table(
    groups: &[Group],
    time_names: &[&str],
    times: fn(&[&str], &Runs) -> Vec<String>,
) -> String {
    let names = [&["scenario", "nodes", "runs"], time_names, &["false suspicions in a run"]];
    let mut table = head(&names.concat());
    for &(label, scenarios) in groups {
        let played = Runs::of(scenarios);
        if played.runs.is_empty() {
            continue;
        }
        let sizes: Vec<_> = played.sizes.iter().map(u32::to_string).collect();
        let mut cells = vec![label.to_owned(), sizes.join(", "), played.runs.len().to_string()];
        cells.extend(times(scenarios, &played));
        cells.push(played.false_suspicions());
        table += &line(cells);
    }
    table
}

#[test]
fn faults() {
    let times = |scenarios: &[&str], played: &Runs| {
        let noticed = match scenarios {
            KILLED | KILLED_ECONOMY | SILENT => "[see below](#crash-detection)".to_owned(),
            EXIT_NOTICE => "[see below](#failover)".to_owned(),
            _ => played.noticed(),
        };
        vec![noticed, seconds(played.figures.most("dead last"))]
    };
    let names = ["noticed by all within", "declared dead within"];
    publish("measured.md", "faults", &table(FAULTS, &names, times));
}

#[test]
fn disturbances() {
    publish("measured.md", "disturbances", &table(DISTURBANCES, &[], |_, _| Vec::new()));
}

#[test]
fn every_scenario_has_a_row() {
    for ((name, _), ..) in runs("figures.csv.gz") {
        let mut groups = FAULTS.iter().chain(DISTURBANCES);
        assert!(groups.any(|(_, names)| names.contains(&name.as_str())), "no row has {name}");
    }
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
