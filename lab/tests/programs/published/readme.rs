//! The README and the summary of the measurements repeat figures of other pages, from the same raw
//! output.

use std::fs;

use crate::published::compare::Runs;
use crate::published::manual::{line, publish, table};
use crate::published::raw::{printed_table, results, rows};

/// The median of a row in the table on failover, in seconds.
fn failover(killed: &str) -> f64 {
    let printed = printed_table("crashes/failover.txt");
    let row = printed.lines().find(|row| row.contains(killed) && row.contains("the next holder"));
    row.unwrap().split('|').nth(4).unwrap().trim().parse::<f64>().unwrap() / 1e3
}

/// The median time until the last request of a balancer to an unresponsive host, in seconds.
fn balancer() -> f64 {
    let rows = rows("crashes/balancer.csv");
    let mut times = Vec::from_iter(rows.iter().map(|row| row["last request s"].parse().unwrap()));
    times.sort_by(f64::total_cmp);
    times[times.len() / 2]
}

fn seconds(time: f64) -> String {
    if time < 0.0995 { format!("{time:.3} s") } else { format!("{time:.2} s") }
}

/// A detector's timeout at one false suspicion in 10,000 heartbeats, in heartbeat intervals.
fn timeout_of(detector: &str) -> f64 {
    let printed = printed_table("../../benches/results/accuracy/committed/summary.md");
    let row = printed.lines().find(|row| row.starts_with(&format!("| {detector} "))).unwrap();
    row.split('|').nth(4).unwrap().split_whitespace().next().unwrap().parse().unwrap()
}

/// The same for a rival whose settings were tuned for that budget alone.
fn best_timeout_of(rival: &str) -> f64 {
    let path = results().join("../../benches/results/accuracy/rivals.md");
    let text = fs::read_to_string(path).unwrap();
    let (_, section) = text.split_once(&format!("\n## {rival}\n")).unwrap();
    let row = section.lines().find(|row| row.starts_with("| 1e-4 |")).unwrap();
    row.split('|').nth(5).unwrap().trim().parse().unwrap()
}

#[test]
fn headline_figures() {
    let avoided =
        |scenario, system: &str| seconds(Runs::of(scenario, system).median("no work median"));
    let traffic = |system: &str| {
        format!("{:.1} kB/s", Runs::of("frontier", system).median("wire mean") / 1e3)
    };
    let rivals = |figure: &dyn Fn(&str) -> String| {
        let of = |rival| format!("{rival} {}", figure(&format!("{rival}, tuned × 0.5")));
        ["chitchat", "foca", "memberlist"].map(of).join(", ")
    };
    let timeouts = [
        ("Akka", best_timeout_of("φ as Akka")),
        ("original φ", best_timeout_of("φ normal")),
        ("Cassandra", best_timeout_of("φ as Cassandra")),
        ("fixed timeout", timeout_of("fixed timeout")),
    ];
    let multiple =
        |(rival, timeout)| format!("{rival} {:.1} ×", timeout / timeout_of("phi-detector"));
    let rows = [
        (
            "timeout for one false suspicion in 10,000 heartbeats, on eight recorded links on \
             which all were tuned",
            "1 ×".into(),
            timeouts.map(multiple).join(", "),
        ),
        (
            "time until twenty nodes send no requests to a killed process",
            avoided("kill", "gossip"),
            rivals(&|system| avoided("kill-halved", system)),
        ),
        (
            "the same for a host without power",
            avoided("frontier", "gossip"),
            rivals(&|system| avoided("frontier", system)),
        ),
        ("traffic of each of those nodes", traffic("gossip"), rivals(&traffic)),
    ];
    let rows = rows.map(|(what, ours, rivals)| line([what.into(), format!("**{ours}**"), rivals]));
    let names = ["lower is better", "ours", "rivals, at the fastest settings that we measured"];
    publish("README.md", "headline", &table(&names, rows));
}

#[test]
fn figures_with_default_settings() {
    let (killed, silent) = (Runs::of("kill", "gossip"), Runs::of("frontier", "gossip"));
    let rows = [
        ("time until a tower balancer avoids an unresponsive host", seconds(balancer())),
        (
            "time until every pool has removed an unresponsive host",
            seconds(silent.median("out of pools median")),
        ),
        (
            "time until every pool has removed a killed process",
            seconds(killed.median("out of pools median")),
        ),
        (
            "time until every node knows that an unresponsive host is dead",
            seconds(silent.median("dead for all median")),
        ),
        (
            "time until every node knows that a killed process is dead",
            seconds(killed.median("dead for all median")),
        ),
        (
            "time until another node holds the lease of a killed process",
            seconds(failover("without an exit notice")),
        ),
        ("the same with an exit notice", seconds(failover("with an exit notice, lease of 1 s"))),
        (
            "traffic that an idle node sends",
            format!("{:.1} kB/s", silent.median("wire mean") / 1e3),
        ),
    ];
    let rows = rows.map(|(what, figure)| line([what.to_owned(), figure]));
    publish("docs/measured.md", "defaults", &table(&["measurement", "median"], rows));
}
