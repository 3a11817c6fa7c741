//! `docs/compare.md`, from the repeated runs beside other systems.

use std::collections::{BTreeMap, BTreeSet};

use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, rows};

const FILES: [&str; 6] = [
    "compare/kill/figures.csv",
    "compare/frontier/figures.csv",
    "compare/frontier-chitchat/figures.csv",
    "compare/partition/figures.csv",
    "compare/pauses/figures.csv",
    "compare/loss/figures.csv",
];
const REPEATS: usize = 5;
const LOAD_MAX: f64 = 2.0;
const SYSTEMS: [&str; 5] =
    ["gossip", "chitchat, tuned", "foca, tuned", "memberlist, tuned", "serf, local"];

/// The runs of one system in one scenario.
pub(crate) struct Runs(Vec<Figures>);

impl Runs {
    pub(crate) fn of(scenario: &str, system: &str) -> Self {
        let mut runs = BTreeMap::<String, Figures>::new();
        for row in FILES.into_iter().flat_map(rows) {
            if row["scenario"] == scenario && row["system"] == system {
                runs.entry(row["repeat"].clone()).or_default().add(&row);
            }
        }
        assert_eq!(runs.len(), REPEATS, "runs of {scenario} with {system}");
        Self(runs.into_values().collect())
    }

    /// A figure of each run, in rising order. It is infinite in a run that lacks it, or in which
    /// the figure `missing` is above zero.
    fn sorted(&self, name: &str, missing: &str) -> Vec<f64> {
        let value = |run: &Figures| run.most(name).filter(|_| run.sum(missing) == 0.0);
        let mut values: Vec<f64> =
            self.0.iter().map(|run| value(run).unwrap_or(f64::INFINITY)).collect();
        values.sort_by(f64::total_cmp);
        values
    }

    pub(crate) fn median(&self, name: &str) -> f64 {
        self.sorted(name, "")[REPEATS / 2]
    }

    /// The median, and the range unless all are equal.
    fn cell(values: &[f64], text: impl Fn(f64) -> String) -> String {
        let [least, median, most] = [0, REPEATS / 2, REPEATS - 1].map(|at| text(values[at]));
        if least == most { median } else { format!("{median} ({least}–{most})") }
    }

    fn seconds(&self, name: &str, missing: &str) -> String {
        Self::cell(&self.sorted(name, missing), |time| match time {
            f64::INFINITY => "never".to_owned(),
            ..0.0995 => format!("{time:.3}"),
            ..9.995 => format!("{time:.2}"),
            _ => format!("{time:.1}"),
        })
    }

    fn amount(&self, name: &str, unit: f64, decimals: usize) -> String {
        Self::cell(&self.sorted(name, ""), |value| format!("{:.decimals$}", value / unit))
    }

    fn count(&self, name: &str) -> String {
        self.amount(name, 1.0, 0)
    }

    fn known_by_all(&self) -> String {
        self.seconds("known by all median", "not detected")
    }
}

/// A table with a row for each system.
fn by_system<const N: usize>(
    scenario: &str,
    names: [&str; N],
    cells: impl Fn(&Runs) -> [String; N],
) -> String {
    let row = |system: &str| {
        line([system.to_owned()].into_iter().chain(cells(&Runs::of(scenario, system))))
    };
    table(&[&["system"], &names[..]].concat(), SYSTEMS.map(row))
}

#[test]
fn the_machine_was_as_quiet_as_the_page_says() {
    let played: BTreeSet<(String, String)> = FILES
        .into_iter()
        .flat_map(rows)
        .map(|row| (row["scenario"].clone(), row["system"].clone()))
        .collect();
    for (scenario, system) in played {
        let loads = Runs::of(&scenario, &system).sorted("highest load", "");
        let busy = loads.iter().filter(|load| **load >= LOAD_MAX).count();
        // The one exception that "Method and limits" states.
        let stated = usize::from(scenario == "kill" && system == "gossip");
        assert_eq!(busy, stated, "{scenario} with {system}: {loads:?}");
    }
}

#[test]
fn killed_process() {
    let cells = |runs: &Runs| [runs.known_by_all()];
    publish("compare.md", "kill", &by_system("kill", ["all have noticed, s"], cells));
}

#[test]
fn silent_host_and_idle_cost() {
    let settings = [
        "gossip",
        "gossip, fast",
        "gossip, economy",
        "chitchat, tuned",
        "chitchat, default",
        "foca, tuned",
        "foca, default",
        "memberlist, tuned",
        "memberlist, default",
        "serf, local",
        "serf, default",
    ];
    let row = |system: &str| {
        let runs = Runs::of("frontier", system);
        line([
            system.to_owned(),
            runs.known_by_all(),
            runs.amount("wire mean", 1e3, 1),
            runs.amount("processor mean", 1.0, 2),
            runs.amount("memory mean", 1e3, 0),
        ])
    };
    let names = ["system", "all have noticed, s", "sent, kB/s", "CPU, %", "memory, MB"];
    publish("compare.md", "frontier", &table(&names, settings.map(row)));
}

#[test]
fn partition() {
    let names =
        ["all have noticed, s", "removed of the 8", "removed of the 12", "whole again after, s"];
    let cells = |runs: &Runs| {
        [
            runs.seconds("notice last", "not noticed"),
            runs.count("removals of impaired nodes"),
            runs.count("removals of healthy nodes"),
            runs.seconds("recovery longest", "not recovered"),
        ]
    };
    publish("compare.md", "partition", &by_system("partition-3-2", names, cells));
}

#[test]
fn pauses() {
    let names = ["all have noticed, s", "removals of the paused", "removals of others"];
    let cells = |runs: &Runs| {
        [
            runs.seconds("notice last", "not noticed"),
            runs.count("removals of impaired nodes"),
            runs.count("removals of healthy nodes"),
        ]
    };
    publish("compare.md", "pauses", &by_system("pause-2", names, cells));
}

#[test]
fn loss() {
    let cells = |runs: &Runs| [runs.count("accusations"), runs.count("removals of healthy nodes")];
    publish("compare.md", "loss", &by_system("loss-30", ["false suspicions", "removals"], cells));
}
