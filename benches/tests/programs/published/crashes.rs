//! The tables on killed processes, silent hosts and failover.

use crate::published::compare::TUNED;
use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, figures, printed_table, rows};

#[test]
fn kills() {
    let claims = [rows("crashes/kill.csv"), rows("crashes/kill-notice.csv")].concat();
    let labels = [
        ("kill", "killed process"),
        ("kill-economy", "… in the economy profile"),
        ("kill-notice", "… with an exit notice"),
        ("silent", "silent host"),
    ];
    let row = |(scenario, label): (&str, &str)| {
        let claim = claims.iter().find(|row| row["scenario"] == scenario).unwrap();
        let measured = &claim["measured"];
        let times =
            measured.strip_prefix("median ").and_then(|rest| rest.strip_suffix(" over 30 kills"));
        let (median, worst) =
            times.and_then(|times| times.split_once(", worst ")).unwrap_or(("", measured));
        line([label, median, worst])
    };
    publish("measured.md", "kills", &table(&["", "median of 30 kills", "worst"], labels.map(row)));
}

#[test]
fn kills_beside_peers() {
    let runs = figures("crashes/peers/figures.csv");
    let row = |system: &str| {
        let run = |scenario: &str| runs.get(&(scenario.to_owned(), system.to_owned()));
        let cell = |scenario| run(scenario).map_or("not played".into(), Figures::known_by_all);
        run("kill")
            .or(run("silent"))
            .map(|_| line([system.to_owned(), cell("kill"), cell("silent")]))
    };
    let names = ["all know: median / worst", "killed process", "silent host"];
    publish("compare.md", "kills", &table(&names, TUNED.into_iter().filter_map(row)));
}

#[test]
fn failover() {
    publish("measured.md", "failover", &printed_table("crashes/failover.txt"));
}

#[test]
fn pods() {
    publish("measured.md", "pods", &printed_table("crashes/pods.txt"));
}
