//! CSV tables for other programs: one observation per row, with units in the column names.

use super::aggregate;
use crate::accuracy::calibration::Level;
use crate::accuracy::study::{Origin, Outcome, Point, Study};
use crate::accuracy::trace::Nature;
use crate::table::table;

const POINT: [&str; 23] = [
    "detector",
    "trace",
    "nature",
    "interval_s",
    "segment",
    "origin",
    "budget_per_gap",
    "knob",
    "knob_unit",
    "gaps",
    "mistakes",
    "mistakes_per_gap",
    "mistakes_per_gap_low",
    "mistakes_per_gap_high",
    "mistakes_per_s",
    "mistake_duration_s",
    "query_accuracy",
    "timeout_mean_intervals",
    "detection_mean_intervals",
    "detection_p50_intervals",
    "detection_p99_intervals",
    "detection_max_intervals",
    "never_detected_share",
];

/// All measurements: sweeps, tuned knobs, halves, and calibration, where `knob` is the nominal φ.
pub(super) fn everything(study: &Study) -> Vec<u8> {
    let levels = study.outcomes.iter().flat_map(|outcome| {
        levels(study, outcome)
            .filter_map(move |(trace, level)| Some(cells_of_level(study, outcome, trace?, level)))
    });
    table(POINT, points(study, |_| true).chain(levels))
}

/// Only the sweeps.
pub(super) fn per_link(study: &Study) -> Vec<u8> {
    table(POINT, points(study, |point| point.origin == Origin::Grid))
}

fn points<'a>(
    study: &'a Study,
    wanted: fn(&Point) -> bool,
) -> impl Iterator<Item = [String; POINT.len()]> + use<'a> {
    let of = move |outcome: &'a Outcome| {
        let points = outcome.points.iter().filter(move |point| wanted(point));
        points.map(move |point| cells_of_point(study, outcome, point))
    };
    study.outcomes.iter().flat_map(of)
}

fn cells_of_point(study: &Study, outcome: &Outcome, point: &Point) -> [String; POINT.len()] {
    let [detector, trace, nature, interval] = head(study, outcome, point.trace);
    let (origin, budget) = origin(point.origin);
    let (qos, td) = (&point.qos, &point.qos.detection);
    [
        detector,
        trace,
        nature,
        interval,
        point.segment.word().into(),
        origin.into(),
        budget.map(|b| b.to_string()).unwrap_or_default(),
        number(point.knob),
        outcome.spec.knob.unit.into(),
        qos.gaps.to_string(),
        qos.mistakes.to_string(),
        number(qos.per_gap),
        number(qos.per_gap_interval.low),
        number(qos.per_gap_interval.high),
        number(qos.per_second),
        number(qos.mistake_seconds),
        number(qos.query_accuracy),
        number(qos.timeout),
        number(td.mean),
        number(td.p50),
        number(td.p99),
        number(td.max),
        number(td.never),
    ]
}

fn cells_of_level(
    study: &Study,
    outcome: &Outcome,
    trace: usize,
    level: &Level,
) -> [String; POINT.len()] {
    let [detector, trace, nature, interval] = head(study, outcome, trace);
    let none = String::new;
    [
        detector,
        trace,
        nature,
        interval,
        "all".into(),
        "calibration".into(),
        none(),
        level.phi.to_string(),
        "φ".into(),
        level.gaps.to_string(),
        level.exceeded.to_string(),
        level.frequency.to_string(),
        level.interval.low.to_string(),
        level.interval.high.to_string(),
        none(),
        none(),
        none(),
        none(),
        none(),
        none(),
        none(),
        none(),
        none(),
    ]
}

/// One knob for all links: the sweep, and the knob that meets each budget.
pub(super) fn one_threshold(study: &Study) -> Vec<u8> {
    let names = [
        "detector",
        "nature",
        "origin",
        "budget_per_gap",
        "knob",
        "knob_unit",
        "worst_mistakes_per_gap",
        "worst_trace",
        "timeout_geomean_intervals",
        "detection_geomean_intervals",
    ];
    let mut rows = Vec::new();
    for outcome in &study.outcomes {
        let (name, unit) = (outcome.spec.name, outcome.spec.knob.unit);
        for nature in [Nature::Recorded, Nature::Synthetic] {
            rows.extend(aggregate::shared(study, outcome, nature).into_iter().map(|shared| {
                [
                    name.into(),
                    nature.word().into(),
                    "sweep".into(),
                    String::new(),
                    number(shared.knob),
                    unit.into(),
                    number(shared.worst_rate),
                    text(&study.replays[shared.worst_trace].name),
                    number(shared.timeout),
                    number(shared.detection),
                ]
            }));
        }
        rows.extend(outcome.one_for_all.iter().map(|one| {
            [
                name.into(),
                one.nature.word().into(),
                "one for all".into(),
                one.budget.to_string(),
                one.knob.map(number).unwrap_or_default(),
                unit.into(),
                String::new(),
                String::new(),
                number(one.timeout),
                number(one.detection),
            ]
        }));
    }
    table(names, rows)
}

/// Results of knobs tuned on the first half and judged on the second, over all recorded traces.
/// `everything` has those of each trace.
pub(super) fn halves(study: &Study) -> Vec<u8> {
    let names = [
        "detector",
        "budget_per_gap",
        "traces",
        "second_half_mean_mistakes_per_gap",
        "second_half_worst_mistakes_per_gap",
        "worst_trace",
        "timeout_geomean_intervals",
        "detection_geomean_intervals",
    ];
    let rows = study.outcomes.iter().flat_map(|outcome| {
        aggregate::judged(study, outcome).into_iter().map(|judged| {
            [
                outcome.spec.name.into(),
                judged.budget.to_string(),
                judged.traces.to_string(),
                number(judged.mean_rate),
                number(judged.worst_rate),
                text(&study.replays[judged.worst_trace].name),
                number(judged.timeout),
                number(judged.detection),
            ]
        })
    });
    table(names, rows)
}

/// Nominal against observed frequency, per trace and for all recorded traces pooled.
pub(super) fn calibration(study: &Study) -> Vec<u8> {
    let names = [
        "detector",
        "trace",
        "nature",
        "nominal_phi",
        "gaps",
        "exceeded",
        "frequency",
        "low",
        "high",
        "ratio",
    ];
    let rows = study.outcomes.iter().flat_map(|outcome| {
        levels(study, outcome).map(move |(trace, level)| {
            let replay = trace.map(|trace| &study.replays[trace]);
            [
                outcome.spec.name.into(),
                text(replay.map_or("pooled", |replay| &replay.name)),
                replay.map_or(Nature::Recorded, |replay| replay.nature).word().into(),
                level.phi.to_string(),
                level.gaps.to_string(),
                level.exceeded.to_string(),
                number(level.frequency),
                number(level.interval.low),
                number(level.interval.high),
                number(level.ratio()),
            ]
        })
    });
    table(names, rows)
}

/// All levels of a detector with their trace. `None` stands for the recorded traces pooled.
fn levels<'a>(
    study: &'a Study,
    outcome: &'a Outcome,
) -> impl Iterator<Item = (Option<usize>, &'a Level)> + use<'a> {
    let calibration = outcome.calibration.as_ref();
    let each = (0..study.replays.len())
        .filter_map(move |trace| Some((trace, &calibration?.traces[trace])))
        .flat_map(|(trace, levels)| levels.iter().map(move |level| (Some(trace), level)));
    each.chain(calibration.into_iter().flat_map(|c| c.pooled.iter().map(|level| (None, level))))
}

/// Detector, trace, nature and interval.
fn head(study: &Study, outcome: &Outcome, trace: usize) -> [String; 4] {
    let replay = &study.replays[trace];
    let interval_s = replay.link.interval_ns * 1e-9;
    [
        outcome.spec.name.into(),
        text(&replay.name),
        replay.nature.word().into(),
        interval_s.to_string(),
    ]
}

fn origin(origin: Origin) -> (&'static str, Option<f64>) {
    match origin {
        Origin::Grid => ("sweep", None),
        Origin::Default => ("default", None),
        Origin::OneForAll(budget) => ("one for all", Some(budget)),
        Origin::Tuned(budget) => ("tuned on this trace", Some(budget)),
        Origin::TunedOnFirst(budget) => ("tuned on first half", Some(budget)),
    }
}

/// A name from outside, with an apostrophe before it if a spreadsheet would take it for a formula.
fn text(name: &str) -> String {
    if name.trim_start().starts_with(['=', '+', '-', '@']) {
        format!("'{name}")
    } else {
        name.to_owned()
    }
}

/// Formats a number with seven significant digits. NaN becomes an empty cell.
fn number(value: f64) -> String {
    if value.is_nan() {
        return String::new();
    }
    let magnitude = value.abs();
    if magnitude == 0.0 || value.is_infinite() || (1e-3..1e7).contains(&magnitude) {
        let digits = if magnitude == 0.0 {
            0
        } else {
            (6 - magnitude.log10().floor() as i32).clamp(0, 12) as usize
        };
        return format!("{value:.digits$}");
    }
    format!("{value:.6e}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_keep_seven_digits_and_no_value_is_empty() {
        let cases = [
            (0.0, "0"),
            (1.0, "1.000000"),
            (1234.5678, "1234.568"),
            (1.5e-5, "1.500000e-5"),
            (2e9, "2.000000e9"),
        ];
        for (value, text) in cases {
            assert_eq!(number(value), text);
        }
        assert_eq!(number(f64::NAN), "");
        assert_eq!(number(f64::INFINITY), "inf");
    }
}
