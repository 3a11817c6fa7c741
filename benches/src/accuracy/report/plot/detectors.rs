//! Which detectors the charts show, and how. The page and the CSV files have all of them.

use crate::accuracy::baselines::tuned;
use crate::accuracy::qos::geometric_mean;
use crate::accuracy::registry::{ABLATIONS, DETECTORS, KNOWN, is_known};
use crate::accuracy::study::{Outcome, Study};
use crate::accuracy::trace::Nature;
use crate::plot::style::Style;
use crate::plot::{Area, Drawn, frame};

/// The detectors that get the colours which are easiest to distinguish.
const FIRST: [&str; 7] = [
    "ours-recommended",
    "fixed",
    "normal-tuned",
    "akka-tuned",
    "cassandra-tuned",
    "longest-silence",
    "ours-bounded",
];

/// A detector in a chart.
pub(crate) struct Line<'a> {
    pub(super) outcome: &'a Outcome,
    pub(super) name: String,
    pub(super) style: Style,
}

/// The known detectors as tuned, those named in `added`, and the best of the rest. If few detectors
/// were run, all of them.
pub(crate) fn lines<'a>(study: &'a Study, added: &[&str]) -> Vec<Line<'a>> {
    let known = |name| study.outcome(&format!("{name}{}", tuned::SUFFIX)).or(study.outcome(name));
    let mut named = Vec::from_iter(KNOWN.iter().filter_map(|(name, _)| known(name)));
    let mut rest: Vec<&Outcome> = Vec::new();
    for outcome in &study.outcomes {
        let spec = &outcome.spec;
        if is_known(spec) && !added.contains(&spec.name) {
            continue;
        }
        if added.contains(&spec.name) || study.outcomes.len() <= KNOWN.len() + 1 {
            named.push(outcome);
        } else if !spec.ours {
            rest.push(outcome);
        }
    }
    let best = rest.into_iter().min_by(|a, b| detection(a).total_cmp(&detection(b)));
    let line = |outcome: &'a Outcome| {
        let (name, style) = look(outcome.spec.name, outcome.spec.label);
        Line { outcome, name, style }
    };
    named.into_iter().chain(best).map(line).collect()
}

/// What all charts call the detector with this `name` and `label`, and how they draw it. Neither
/// depends on which other detectors were run.
pub(crate) fn look(name: &str, label: &str) -> (String, Style) {
    let shipped = name.strip_suffix(tuned::SUFFIX).unwrap_or(name);
    let label = match KNOWN.iter().find(|(known, _)| *known == shipped) {
        Some((_, label)) if shipped != name => format!("{label}, tuned"),
        Some((_, label)) => (*label).to_owned(),
        None => label.to_owned(),
    };
    let mut names = FIRST.into_iter().chain(DETECTORS.iter().chain(ABLATIONS).map(|it| it.name));
    let place = names.position(|it| it == name);
    let place = place.unwrap_or_else(|| name.bytes().map(usize::from).sum());
    (
        label,
        if ["ours", "peer-set"].contains(&name) {
            Style::OWN
        } else {
            Style::distinct(place).bold()
        },
    )
}

/// The mean detection time over all budgets, with one setting for all recorded links. Infinite if
/// the detector misses a budget.
fn detection(outcome: &Outcome) -> f64 {
    let recorded = outcome.one_for_all.iter().filter(|one| one.nature == Nature::Recorded);
    let mean = geometric_mean(recorded.map(|one| one.detection));
    if mean.is_nan() { f64::INFINITY } else { mean }
}

/// Draws a legend entry for each line, from the top left of `area` downwards.
pub(super) fn legend(area: &Area<'_>, lines: &[Line<'_>], columns: usize) -> Drawn {
    frame::legend(area, columns, lines.iter().map(|line| (line.style, line.name.as_str())))
}
