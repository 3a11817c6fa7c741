//! The tables on the loss of a zone.

use crate::published::compare::TUNED;
use crate::published::manual::{line, publish, table};
use crate::published::raw::{Figures, figures};

const SCENARIOS: [(&str, &str); 4] = [
    ("zone", "killed"),
    ("zone-silent", "silent"),
    ("zone-no-voters", "killed, no voters"),
    ("zone-silent-no-voters", "silent, no voters"),
];

/// The time until the last survivor reported something, unless one never did.
fn until_all(run: &Figures, last: &str, missing: &str) -> String {
    if run.sum(missing) > 0.0 { "not while watched".into() } else { run.seconds(last) }
}

/// The cells for the time until all know, the idle traffic, the busiest second and the bytes of the
/// failure.
fn cells(run: &Figures) -> [String; 4] {
    [
        until_all(run, "detection last", "not detected"),
        format!("{:.1} kB/s", run.sum("traffic before") / 1e3),
        format!("{:.1} ×", run.sum("busiest second")),
        format!("{:.0} kB", run.sum("traffic of the failure") / 1e3),
    ]
}

#[test]
fn zone() {
    let mut lines = Vec::new();
    for nodes in [200, 400] {
        let runs = figures(&format!("zone/{nodes}/figures.csv"));
        for (scenario, victims) in SCENARIOS {
            let Some(run) = runs.get(&(scenario.to_owned(), "gossip".to_owned())) else { continue };
            let dead = until_all(run, "dead last", "dead reports missing");
            let [known, idle, peak, bytes] = cells(run);
            let failed = format!("{} of {nodes}, {victims}", nodes / 3);
            lines.push(line([failed, known, dead, idle, peak, bytes]));
        }
    }
    let names = [
        "failed",
        "all know",
        "all declared dead",
        "idle traffic",
        "datagrams in the busiest second",
        "sent for the failure",
    ];
    publish("measured.md", "zone", &table(&names, lines));
}

#[test]
fn zone_beside_peers() {
    let runs = figures("zone/peers/figures.csv");
    let row = |(scenario, victims): (&str, &str), system: &str| {
        let run = runs.get(&(scenario.to_owned(), system.to_owned()))?;
        let labels = [victims.to_owned(), system.to_owned()];
        Some(line(labels.into_iter().chain(cells(run)).chain([run.sum("accusations").to_string()])))
    };
    let lines = SCENARIOS
        .into_iter()
        .flat_map(|scenario| TUNED.map(|system| row(scenario, system)))
        .flatten();
    let names = [
        "victims",
        "system",
        "all know",
        "idle traffic",
        "datagrams in the busiest second",
        "sent for the failure",
        "false suspicions",
    ];
    publish("compare.md", "zone", &table(&names, lines));
}
