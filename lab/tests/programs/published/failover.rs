//! The tables on killed processes, silent hosts and failover.

use crate::published::compare::TUNED;
use crate::published::faults::{KILLED, KILLED_ECONOMY, Runs, SILENT};
use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, figures, printed_table, rows};

#[test]
fn kills() {
    let claims = rows("crashes/kill.csv");
    let crashes = [
        ("killed process", "kill", KILLED),
        ("… in the economy profile", "kill-economy", KILLED_ECONOMY),
        ("silent host", "silent", SILENT),
    ];
    let row = |(label, scenario, all): (&str, &str, &[&str])| {
        let measured = &claims.iter().find(|row| row["scenario"] == scenario).unwrap()["measured"];
        let times = measured.strip_prefix("median ").and_then(|rest| rest.split_once(", worst "));
        line([label, times.map_or(measured, |(median, _)| median), &Runs::of(all).noticed()])
    };
    let names = ["all know of a", "median of 30 kills", "worst of all runs"];
    publish("measured.md", "kills", &table(&names, crashes.map(row)));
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
    // The table of kills has this time, from more runs.
    let is_repeated =
        |row: &str| row.contains("without an exit notice") && row.contains("all know");
    let printed = printed_table("crashes/failover.txt");
    let table: String = printed.split_inclusive('\n').filter(|row| !is_repeated(row)).collect();
    publish("measured.md", "failover", &table);
}

#[test]
fn pods() {
    // The third column says whether the program's own check has passed.
    let row = |row: &str| line(row.split('|').skip(1).take(2).map(str::trim));
    let table: String = printed_table("crashes/pods.txt").lines().map(row).collect();
    publish("measured.md", "pods", &table);
}
