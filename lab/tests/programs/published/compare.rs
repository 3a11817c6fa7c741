//! `docs/compare.md`, from the runs beside other systems.

use std::collections::BTreeMap;
use std::fs;

use crate::published::manual::{head, line, publish};
use crate::published::raw::{Figures, results, rows, version_note};

pub(crate) const TUNED: [&str; 6] = [
    "gossip",
    "gossip, economy",
    "chitchat, tuned",
    "foca, tuned",
    "memberlist, tuned",
    "serf, local",
];
const DEFAULTS: [&str; 4] =
    ["chitchat, default", "foca, default", "memberlist, default", "serf, default"];

/// All scenarios that were played, and what the document calls them.
const TESTS: [(&str, &str); 28] = [
    ("crash", "a node is killed, ten times"),
    ("dark", "a host goes dark, three times"),
    ("partition-3-2", "partition 3:2, 20 s"),
    ("partition-2-2-1", "partition 2:2:1, 20 s"),
    ("partition-10min", "partition 3:2, ten minutes"),
    ("pause-2", "paused for 2 s, three times"),
    ("pause-5", "paused for 5 s, three times"),
    ("pause-15", "paused for 15 s"),
    ("overflow", "socket flooded, paused for 1 s"),
    ("restart-all", "all restart at once"),
    ("restart-rolling", "all restart in turn"),
    ("join-50", "fifty nodes join five"),
    ("bootstrap-100", "a hundred nodes start"),
    ("loss-10", "10 % loss"),
    ("loss-30", "30 % loss"),
    ("loss-bursts", "20 % loss in bursts"),
    ("one-way-loss", "80 % loss towards one node"),
    ("one-bad-link", "one link cut"),
    ("one-way-flip", "one link cut, one way in turn"),
    ("delay-jump", "delay jumps to 400 ms"),
    ("reordering", "reordering"),
    ("duplicates", "duplicates"),
    ("starvation", "CPUs busy"),
    ("cpu-quota", "CPU quota"),
    ("flood", "flood"),
    ("clock-step", "wall clocks stepped"),
    ("idle-20", "nothing"),
    ("idle-50", "nothing, fifty nodes"),
];

/// One scenario with one system.
#[derive(Default)]
struct Run {
    figures: Figures,
    /// The load average of the machine when it began.
    load: f64,
    /// The version of `gossip`, unless it is that of most runs.
    note: String,
}

type Runs = BTreeMap<(String, String), Run>;

fn runs() -> Runs {
    let mut runs = Runs::new();
    let entries = fs::read_dir(results().join("compare")).unwrap().map(Result::unwrap);
    for entry in entries.filter(|entry| entry.path().is_dir()) {
        let folder = format!("compare/{}", entry.file_name().display());
        let note = version_note(&folder, "compare/noticing");
        for row in rows(&format!("{folder}/figures.csv")) {
            let run = runs.entry((row["scenario"].clone(), row["system"].clone())).or_default();
            run.figures.add(&row);
            run.load = row["load"].split(' ').next().unwrap().parse().unwrap();
            run.note.clone_from(&note);
        }
    }
    let unknown = runs.keys().find(|(scenario, _)| TESTS.iter().all(|(name, _)| name != scenario));
    assert_eq!(unknown, None, "the document does not name this scenario");
    runs
}

/// All scenarios, each with the label of its row.
fn tests(runs: &Runs) -> impl Iterator<Item = (&'static str, String)> {
    TESTS.into_iter().map(|(scenario, label)| {
        (scenario, label.to_owned() + run(runs, scenario, "gossip").map_or("", |run| &run.note))
    })
}

fn run<'a>(runs: &'a Runs, scenario: &str, system: &str) -> Option<&'a Run> {
    runs.get(&(scenario.to_owned(), system.to_owned()))
}

/// A time, and how often it did not come. Empty if there was nothing to wait for.
fn time(seconds: Option<f64>, never: f64) -> String {
    match seconds {
        None if never > 0.0 => "never".into(),
        Some(time) if time >= 0.005 => {
            let digits = if time < 9.995 { 2 } else { 1 };
            let times = if never > 0.0 { format!(" ({never})") } else { String::new() };
            format!("{time:.digits$}{times}")
        }
        _ => String::new(),
    }
}

fn noticed(run: &Run) -> String {
    let figures = &run.figures;
    let last = figures.most("notice last").or_else(|| figures.most("detection last"));
    time(last, figures.sum("not noticed").max(figures.sum("not detected")))
}

/// A first start counts as recovered once all know each other.
fn recovered(run: &Run) -> String {
    let figures = &run.figures;
    if figures.all("not recovered").is_empty() {
        return figures.most("all known").map_or("never".into(), |all| time(Some(all), 0.0));
    }
    time(figures.most("recovery longest"), figures.sum("not recovered"))
}

/// With the shortest time in bold.
fn bold(cells: Vec<String>) -> Vec<String> {
    let seconds = |cell: &String| cell.parse::<f64>().ok();
    let best = cells.iter().filter_map(seconds).reduce(f64::min);
    let mark = |cell: String| {
        if best.is_some() && seconds(&cell) == best { format!("**{cell}**") } else { cell }
    };
    cells.into_iter().map(mark).collect()
}

/// A row for each test in which there was something to notice, but for those that are `left_out`.
fn noticed_table(systems: &[&str], left_out: &[&str]) -> String {
    let runs = runs();
    let mut table = head(&[&["last noticed"], systems].concat());
    for (scenario, label) in tests(&runs).filter(|(scenario, _)| !left_out.contains(scenario)) {
        let cells: Vec<_> =
            systems.iter().map(|system| run(&runs, scenario, system).map(noticed)).collect();
        if cells.iter().flatten().any(|cell| !cell.is_empty()) {
            let cells =
                cells.into_iter().map(|cell| cell.unwrap_or_else(|| "not played".into())).collect();
            table += &line([vec![label], bold(cells)].concat());
        }
    }
    table
}

/// A row for each test that ends with nodes that have to find each other.
fn recovered_table() -> String {
    let runs = runs();
    let mut table = head(&[&["recovered"], &TUNED[..]].concat());
    for (scenario, label) in tests(&runs).take(13) {
        let cells =
            TUNED.map(|system| run(&runs, scenario, system).map_or("not played".into(), recovered));
        table += &line([&[label], &cells[..]].concat());
    }
    table
}

fn suspicions() -> String {
    let runs = runs();
    let mut table = head(&[&["false suspicions"], &TUNED[..], &["load"]].concat());
    for (scenario, label) in tests(&runs) {
        let played = TUNED.map(|system| run(&runs, scenario, system));
        let count = |run: &Run| run.figures.sum("accusations").to_string();
        let counts = played.map(|run| run.map_or("not played".into(), count));
        table += &line([&[label], &counts[..], &[load(played.into_iter().flatten())]].concat());
    }
    table + &sum("**all**", &runs)
}

fn sum(label: &str, runs: &Runs) -> String {
    let of = |system| runs.iter().filter(move |((_, of), _)| of == system).map(|(_, run)| run);
    let sums = TUNED.map(|system| {
        of(system).map(|run| run.figures.sum("accusations")).sum::<f64>().to_string()
    });
    line([&[label.to_owned()], &sums[..], &[load(TUNED.into_iter().flat_map(of))]].concat())
}

/// The range of loads under which `runs` began.
fn load<'a>(runs: impl Iterator<Item = &'a Run>) -> String {
    let loads: Vec<f64> = runs.map(|run| run.load.round()).collect();
    let (least, most) =
        (loads.iter().copied().reduce(f64::min), loads.iter().copied().reduce(f64::max));
    let Some((least, most)) = least.zip(most) else { return String::new() };
    if least < most { format!("{least} to {most}") } else { least.to_string() }
}

fn idle() -> String {
    let runs = runs();
    let names = ["nothing happens", "kB/s", "datagrams/s", "CPU", "memory", "kB/s of fifty nodes"];
    let mut table = head(&names);
    for system in TUNED.into_iter().chain(DEFAULTS) {
        let Some(Run { figures: twenty, .. }) = run(&runs, "idle-20", system) else { continue };
        let fifty = run(&runs, "idle-50", system).map(|run| run.figures.sum("wire mean") / 1e3);
        table += &line([
            system.to_owned(),
            format!("{:.2}", twenty.sum("wire mean") / 1e3),
            format!("{:.0}", twenty.sum("wire datagrams mean")),
            format!("{:.2} %", twenty.sum("processor mean")),
            format!("{:.1} MB", twenty.sum("memory mean") / 1e3),
            fifty.map_or(String::new(), |rate| format!("{rate:.2}")),
        ]);
    }
    table
}

#[test]
fn last_noticed() {
    // The table of kills has these two.
    publish("compare.md", "noticed", &noticed_table(&TUNED, &["crash", "dark"]));
}

#[test]
fn last_noticed_with_defaults() {
    publish("compare.md", "noticed-by-default", &noticed_table(&DEFAULTS, &[]));
}

#[test]
fn false_suspicions() {
    publish("compare.md", "suspicions", &suspicions());
}

#[test]
fn all_recovered() {
    publish("compare.md", "recovered", &recovered_table());
}

#[test]
fn idle_cost() {
    publish("compare.md", "idle", &idle());
}
