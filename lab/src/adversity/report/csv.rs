//! CSV tables for other programs.

use super::figures::{self, Figure};
use crate::adversity::observe::{death_reports, name};
use crate::adversity::run::{End, Outcome};
use benches::table::table;

/// One row for each claim that was judged.
pub(super) fn claims(outcomes: &[Outcome]) -> Vec<u8> {
    let names = ["scenario", "system", "repeat", "nodes", "claim", "judgement", "measured"];
    let mut rows = Vec::new();
    for outcome in outcomes {
        let mut row = |claim: &str, judgement: &str, measured: &str| {
            let [scenario, system, repeat, nodes] = head(outcome);
            rows.push([
                scenario,
                system,
                repeat,
                nodes,
                claim.into(),
                judgement.into(),
                measured.into(),
            ]);
        };
        match &outcome.end {
            End::Played { judgements, .. } => {
                for (claim, judgement) in judgements {
                    let (word, measured) = judgement.words();
                    row(claim.text(), word, measured);
                }
            }
            End::Failed(why) => row("", "FAILED", why),
            End::Skipped(why) => row("", "skipped", why),
        }
    }
    table(names, rows)
}

/// One row for each figure.
pub(super) fn figures(outcomes: &[Outcome]) -> Vec<u8> {
    let names = ["scenario", "system", "repeat", "nodes", "load", "figure", "value", "unit"];
    let mut rows = Vec::new();
    for outcome in outcomes {
        let End::Played { log, .. } = &outcome.end else { continue };
        let load =
            outcome.load_highest.map(|value| Figure { name: "highest load", value, unit: "" });
        for figure in figures::of(log).into_iter().chain(load) {
            let [scenario, system, repeat, nodes] = head(outcome);
            let (load, value) = (outcome.load.clone(), format!("{:.4}", figure.value));
            rows.push([
                scenario,
                system,
                repeat,
                nodes,
                load,
                figure.name.into(),
                value,
                figure.unit.into(),
            ]);
        }
    }
    table(names, rows)
}

/// One row for each kill and each survivor: when all suspected the node, and when this survivor
/// reported its death.
pub(super) fn verdicts(outcomes: &[Outcome]) -> Vec<u8> {
    let names = [
        "scenario",
        "system",
        "repeat",
        "nodes",
        "load",
        "killed_at_s",
        "target",
        "survivor",
        "detected_s",
        "dead_s",
    ];
    let mut rows = Vec::new();
    for outcome in outcomes {
        let End::Played { log, .. } = &outcome.end else { continue };
        if !log.has_verdicts() {
            continue;
        }
        let cell = |seconds: Option<f64>| seconds.map(|s| format!("{s:.4}")).unwrap_or_default();
        for reports in death_reports(log, 0.0) {
            for (survivor, after) in &reports.after {
                let [scenario, system, repeat, nodes] = head(outcome);
                rows.push([
                    scenario,
                    system,
                    repeat,
                    nodes,
                    outcome.load.clone(),
                    format!("{:.3}", reports.at),
                    name(reports.target),
                    name(*survivor),
                    cell(reports.detected),
                    cell(*after),
                ]);
            }
        }
    }
    table(names, rows)
}

/// Scenario, system, repetition and number of nodes.
fn head(outcome: &Outcome) -> [String; 4] {
    let Outcome { scenario, system, repeat, nodes, .. } = outcome;
    [scenario.name.into(), system.clone(), repeat.to_string(), nodes.to_string()]
}
