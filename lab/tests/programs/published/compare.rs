//! `docs/compare.md` and the bad networks in `lab/MEASURED.md`, from the repeated runs beside other
//! systems.

use std::collections::BTreeMap;
use std::fs;

use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, results, rows};

const PAGE: &str = "docs/compare.md";
const FILES: [&str; 11] = [
    "compare/kill/figures.csv",
    "compare/kill-halved/figures.csv",
    "compare/frontier/figures.csv",
    "compare/frontier-chitchat/figures.csv",
    "compare/lossy/figures.csv",
    "compare/lossy-chitchat/figures.csv",
    "compare/distant/figures.csv",
    "compare/distant-chitchat/figures.csv",
    "compare/partition/figures.csv",
    "compare/pauses/figures.csv",
    "compare/loss/figures.csv",
];
const REPEATS: usize = 3;
const LOAD_MAX: f64 = 2.0;
const SYSTEMS: [&str; 5] =
    ["gossip", "chitchat, tuned", "foca, tuned", "memberlist, tuned", "serf, local"];
const NO_WORK: &str = "routing stops, s";
const STAGES: [&str; 3] = [NO_WORK, "removed from pools, s", "declared dead, s"];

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

    fn no_work(&self) -> String {
        self.seconds("no work median", "still takes work")
    }

    fn total(&self, name: &str) -> f64 {
        self.0.iter().map(|run| run.sum(name)).sum()
    }

    /// The cells under [`STAGES`]. The other systems tell the application only once.
    fn stages(&self) -> [String; 3] {
        if self.0[0].most("still in pools").is_none() {
            return [self.no_work(), String::new(), String::new()];
        }
        [
            self.no_work(),
            self.seconds("out of pools median", "still in pools"),
            self.seconds("dead for all median", "dead reports missing"),
        ]
    }
}

/// Tuned chitchat with the lowest threshold below its default that made no false suspicion.
fn fastest_chitchat(scenario: &str) -> Option<String> {
    (4..=6)
        .map(|threshold| format!("chitchat, tuned, threshold {threshold}"))
        .find(|system| Runs::of(scenario, system).total("accusations") == 0.0)
}

/// These settings, with [`fastest_chitchat`] before tuned chitchat.
fn with_fastest_chitchat(scenario: &str, mut settings: Vec<String>) -> Vec<String> {
    if let Some(fastest) = fastest_chitchat(scenario) {
        let tuned = settings.iter().position(|system| system == "chitchat, tuned").unwrap();
        settings.insert(tuned, fastest);
    }
    settings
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
    let mut figures = Figures::default();
    FILES.into_iter().flat_map(rows).for_each(|row| figures.add(&row));
    let loads = figures.all("highest load");
    let cells = [
        FILES.into_iter().map(discarded_runs).sum::<usize>().to_string(),
        loads.len().to_string(),
        loads.iter().filter(|load| **load >= LOAD_MAX).count().to_string(),
        format!("{:.2}", figures.most("highest load").unwrap()),
    ];
    let names = [
        "runs discarded",
        "runs kept",
        "kept at a load of 2 or more",
        "highest load of a kept run",
    ];
    publish("lab/results/README.md", "load", &table(&names, [line(cells)]));
}

/// Adds up the counts in the lines of `runs.txt` that belong to a file of figures.
fn discarded_runs(figures: &str) -> usize {
    let label = figures.replace("/figures.csv", ": ");
    let text = fs::read_to_string(results().join("runs.txt")).unwrap();
    let discarded = |run: &str| -> usize {
        let (_, count) = run.split_once("Runs discarded for high load: ").unwrap();
        count.trim_end_matches('.').parse().unwrap()
    };
    text.lines().filter(|line| line.starts_with(&label)).map(discarded).sum()
}

#[test]
fn killed_process() {
    let halved = ["chitchat", "foca", "memberlist"].map(|peer| {
        let system = format!("{peer}, tuned × 0.5");
        line([system.clone()].into_iter().chain(Runs::of("kill-halved", &system).stages()))
    });
    publish(PAGE, "kill", &(by_system("kill", STAGES, Runs::stages) + &halved.concat()));
}

#[test]
fn silent_host_and_idle_cost() {
    let settings = [
        "gossip",
        "gossip, fast",
        "gossip, economy",
        "chitchat, tuned × 0.5",
        "chitchat, tuned",
        "chitchat, default",
        "foca, tuned × 0.5",
        "foca, tuned",
        "foca, default",
        "memberlist, tuned × 0.5",
        "memberlist, tuned",
        "memberlist, default",
        "serf, local",
        "serf, default",
    ];
    let settings = with_fastest_chitchat("frontier", settings.map(str::to_owned).to_vec());
    let row = |system: String| {
        let runs = Runs::of("frontier", &system);
        let costs = [
            runs.amount("wire mean", 1e3, 1),
            runs.amount("processor mean", 1.0, 2),
            runs.amount("memory mean", 1e3, 0),
            runs.amount("private memory mean", 1e3, 1),
        ];
        line([system].into_iter().chain(runs.stages()).chain(costs))
    };
    let costs = ["sent, kB/s", "CPU, %", "resident, MB", "private, MB"];
    let names = [&["system"], &STAGES[..], &costs].concat();
    publish(PAGE, "frontier", &table(&names, settings.into_iter().map(row)));
}

#[test]
fn silent_host_on_bad_networks() {
    let settings = SYSTEMS.into_iter().flat_map(|system| {
        let factors: &[&str] =
            if system.ends_with("tuned") { &["", " × 2", " × 4"] } else { &[""] };
        factors.iter().map(move |factor| format!("{system}{factor}"))
    });
    let names = [&["system"], &STAGES[..], &["false suspicions", "sent, kB/s"]].concat();
    for scenario in ["silent-lossy", "silent-distant"] {
        let row = |system: String| {
            let runs = Runs::of(scenario, &system);
            let costs = [runs.total("accusations").to_string(), runs.amount("wire mean", 1e3, 1)];
            line([system].into_iter().chain(runs.stages()).chain(costs))
        };
        let settings = with_fastest_chitchat(scenario, settings.clone().collect());
        publish("lab/MEASURED.md", scenario, &table(&names, settings.into_iter().map(row)));
    }
}

#[test]
fn partition() {
    let names = [NO_WORK, "removed, side of 8", "removed, side of 12", "recovery, s"];
    let cells = |runs: &Runs| {
        [
            runs.no_work(),
            runs.count("removals of impaired nodes"),
            runs.count("removals of healthy nodes"),
            runs.seconds("recovery longest", "not recovered"),
        ]
    };
    publish(PAGE, "partition", &by_system("partition-3-2", names, cells));
}

#[test]
fn pauses() {
    let names = [NO_WORK, "removals of paused nodes", "removals of other nodes"];
    let cells = |runs: &Runs| {
        [
            runs.no_work(),
            runs.count("removals of impaired nodes"),
            runs.count("removals of healthy nodes"),
        ]
    };
    publish(PAGE, "pauses", &by_system("pause-2", names, cells));
}

#[test]
fn loss() {
    let cells = |runs: &Runs| [runs.count("accusations"), runs.count("removals of healthy nodes")];
    publish(PAGE, "loss", &by_system("loss-30", ["false suspicions", "removals"], cells));
}
