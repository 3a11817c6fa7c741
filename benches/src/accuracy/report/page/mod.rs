//! Writes `report.html`: one file with its data, style and script, which needs no network.
//!
//! Everything that comes from outside, such as the name of a file, is in the JSON data. The script
//! puts it into the page as text only.

use serde_json::{Value, json};

use super::{Context, recording, settings};
use crate::accuracy::answer::{Answer, Trial, silences};
use crate::accuracy::ours;
use crate::accuracy::replay::Replay;
use crate::accuracy::study::{Origin, Outcome, Study};
use crate::accuracy::timeline::{self, BINS};
use crate::number::seconds;

pub(super) fn html(study: &Study, answers: &[(usize, Answer)], context: &Context) -> String {
    let recordings: Vec<Value> =
        answers.iter().map(|(trace, answer)| recording(study, *trace, answer, context)).collect();
    let data = json!({
        "command": context.command,
        "quickRows": context.quick_rows,
        "bins": BINS,
        "recordings": recordings,
    });
    // Without `<`, no text in the data can end the element that holds it.
    let data = data.to_string().replace('<', "\\u003c");
    format!(
        include_str!("page.html"),
        style = include_str!("page.css"),
        script = concat!(include_str!("draw.js"), include_str!("page.js")),
        data = data,
    )
}

fn recording(study: &Study, trace: usize, answer: &Answer, context: &Context) -> Value {
    let replay = &study.replays[trace];
    let bounded = format!("ours, waiting at most {}", seconds(answer.timeout_max));
    // The fixed timeout starts where it makes no more false suspicions than φ.
    let mut detectors = vec![
        detector(ours::SPEC.label, "φ", ours::THRESHOLD, true, &answer.unbounded),
        detector(&bounded, "φ", ours::THRESHOLD, true, &answer.bounded),
        detector("fixed timeout", "s", answer.default.fixed.timeout, true, &answer.fixed),
    ];
    for outcome in &study.outcomes {
        let spec = &outcome.spec;
        if !matches!(spec.name, "ours" | "fixed") {
            let shown = context.added.contains(&spec.name);
            let trials = sweep(outcome, trace, replay);
            detectors.push(detector(spec.label, spec.knob.unit, spec.knob.default, shown, &trials));
        }
    }
    let first_judged_ns = replay.arrivals[replay.first_gap].received_ns;
    json!({
        "name": replay.name,
        "headline": recording::headline(answer),
        "details": recording::qualifications(answer),
        "outline": format!("{} {}", recording::TERMS, recording::outline(replay)),
        "readAs": replay.read_as,
        "purpose": settings::purpose(replay, context.budget),
        "code": settings::code(replay, &answer.advice),
        "notes": settings::notes(replay, &answer.advice, context.budget),
        "length": replay.length(),
        "judgedLength": replay.judged_length(),
        "firstJudgedBin": timeline::bin(&replay.span_ns, first_judged_ns),
        "silences": silences::by_bin(replay).into_iter().map(rounded).collect::<Vec<_>>(),
        "detectors": detectors,
    })
}

/// The results of a detector at each knob of its grid.
fn sweep(outcome: &Outcome, trace: usize, replay: &Replay) -> Vec<Trial> {
    let grid = outcome.points.iter().filter(|p| p.trace == trace && p.origin == Origin::Grid);
    grid.map(|point| Trial::new(point.knob, &point.qos, replay)).collect()
}

/// A detector, whose slider starts at the first setting from `start` on.
fn detector(label: &str, unit: &str, start: f64, shown: bool, trials: &[Trial]) -> Value {
    let start = trials.partition_point(|trial| trial.setting < start * (1.0 - 1e-9));
    let trial = |trial: &Trial| {
        json!({
            "setting": rounded(trial.setting),
            "timeout": rounded(trial.timeout),
            "detection": rounded(trial.detection),
            "p99": rounded(trial.detection_p99),
            "mistakes": trial.mistakes,
            "marks": trial.marks.hex(),
        })
    };
    json!({
        "label": label,
        "unit": unit,
        "shown": shown,
        "start": start.min(trials.len().saturating_sub(1)),
        "trials": trials.iter().map(trial).collect::<Vec<_>>(),
    })
}

/// Four significant digits keep the file small. JSON has `null` for an infinite time.
fn rounded(value: f64) -> f64 {
    format!("{value:.3e}").parse().unwrap_or(value)
}
