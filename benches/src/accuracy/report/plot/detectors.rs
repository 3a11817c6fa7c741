//! Which detectors the charts show, and how. The page and the CSV files have all of them.

use crate::accuracy::baselines::tuned;
use crate::accuracy::qos::geometric_mean;
use crate::accuracy::registry::{KNOWN, is_known};
use crate::accuracy::study::{Outcome, Study};
use crate::accuracy::trace::Nature;
use crate::plot::style::Style;
use crate::plot::{Area, Drawn, frame};

/// A detector in a chart.
pub(crate) struct Line<'a> {
    pub(super) outcome: &'a Outcome,
    pub(super) name: String,
    pub(super) style: Style,
}

/// The known detectors as tuned, those named in `added`, and the best of the rest. If few detectors
/// were run, all of them.
pub(crate) fn lines<'a>(study: &'a Study, added: &[&str]) -> Vec<Line<'a>> {
    let mut named: Vec<(&Outcome, String)> = Vec::new();
    for (name, label) in KNOWN {
        match study.outcome(&format!("{name}{}", tuned::SUFFIX)) {
            Some(tuned) => named.push((tuned, format!("{label}, tuned"))),
            None => named.extend(study.outcome(name).map(|outcome| (outcome, label.to_owned()))),
        }
    }
    let mut rest: Vec<&Outcome> = Vec::new();
    for outcome in &study.outcomes {
        let spec = &outcome.spec;
        if is_known(spec) && !added.contains(&spec.name) {
            continue;
        }
        if added.contains(&spec.name) || study.outcomes.len() <= KNOWN.len() + 1 {
            named.push((outcome, spec.label.to_owned()));
        } else if !spec.ours {
            rest.push(outcome);
        }
    }
    let best = rest.into_iter().min_by(|a, b| detection(a).total_cmp(&detection(b)));
    named.extend(best.map(|best| (best, best.spec.label.to_owned())));

    let mut colours = (0..).map(|index| Style::nth(index).bold());
    let mut lines = Vec::new();
    for (outcome, name) in named {
        let style = if outcome.spec.name == "ours" { None } else { colours.next() };
        lines.push(Line { outcome, name, style: style.unwrap_or(Style::OWN) });
    }
    lines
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
