//! The tables in `docs/compare.md` on pools with a partially connected member, with a flapping
//! member, and at 50 % loss.

use crate::published::manual::{head, line, publish};
use crate::published::raw::{Figures, figures};

/// The title of a column, and how its cells are made.
type Column = (&'static str, fn(&Runs) -> String);

/// The runs of one system in one scenario.
struct Runs(Figures);

impl Runs {
    /// The least and the greatest value of a figure.
    fn range(&self, name: &str, decimals: usize, unit: &str) -> String {
        let text = |value: Option<f64>| format!("{:.decimals$}", value.unwrap());
        let (least, most) = (text(self.0.least(name)), text(self.0.most(name)));
        if least == most { format!("{most}{unit}") } else { format!("{least} to {most}{unit}") }
    }

    fn count(&self, name: &str) -> String {
        self.range(name, 0, "")
    }

    fn percent(&self, name: &str) -> String {
        self.range(name, 0, " %")
    }

    /// The time until something happened. A run in which it did not happen lacks the figure.
    fn time(&self, name: &str) -> String {
        let (runs, happened) = (self.0.all("healthy removed").len(), self.0.all(name).len());
        match runs - happened {
            0 => self.range(name, 1, " s"),
            _ if happened == 0 => "never".into(),
            never => format!("{}; never in {never}", self.range(name, 1, " s")),
        }
    }
}

/// Publishes the table of a scenario under its name, with the rows of `gossip` first.
fn publish_table(folder: &str, scenario: &str, title: &str, columns: &[Column]) {
    let mut rows = Vec::new();
    for ((played, system), figures) in figures(&format!("pools/{folder}/figures.csv")) {
        let label = match played.strip_prefix(scenario) {
            Some("") => system,
            Some("-no-voters") => format!("{system}, no voters"),
            _ => continue,
        };
        rows.push((label, Runs(figures)));
    }
    rows.sort_by_key(|(label, _)| {
        (!label.starts_with("gossip"), label.contains("economy"), label.clone())
    });
    let titles: Vec<&str> = [title].into_iter().chain(columns.iter().map(|c| c.0)).collect();
    let mut table = head(&titles);
    for (label, runs) in rows {
        table += &line([label].into_iter().chain(columns.iter().map(|(_, cell)| cell(&runs))));
    }
    publish("compare.md", scenario, &table);
}

#[test]
fn partially_connected_member() {
    let columns: [Column; 5] = [
        ("all agree after", |runs| runs.time("pools agreed after")),
        ("pools differ for", |runs| runs.range("pools differ", 1, " s")),
        ("pools with the member at the end", |runs| runs.count("sick in pools at the end")),
        ("changes", |runs| runs.count("sick changes most")),
        ("wrong removals", |runs| runs.count("healthy removed")),
    ];
    publish_table("partial", "partial-20", "19 healthy nodes", &columns);
    publish_table("partial", "partial-6", "5 healthy nodes", &columns);
}

#[test]
fn flapping_member() {
    let columns: [Column; 5] = [
        ("changes", |runs| runs.count("sick changes most")),
        ("in pools while cut off", |runs| runs.percent("sick in pools while cut off")),
        ("in pools between the cuts", |runs| runs.percent("sick in pools between cuts")),
        ("back after", |runs| runs.time("sick back after")),
        ("wrong removals", |runs| runs.count("healthy removed")),
    ];
    publish_table("flapping", "flapping", "12 flaps", &columns);
}

#[test]
fn joining_at_half_loss() {
    let columns: [Column; 3] = [
        ("all know all after", |runs| runs.time("all in pools after")),
        ("wrong removals in the next 30 s", |runs| runs.count("healthy removed")),
        ("members in pools meanwhile", |runs| runs.range("healthy in pools", 1, " %")),
    ];
    publish_table("join-loss", "join-loss", "50 % loss", &columns);
}
