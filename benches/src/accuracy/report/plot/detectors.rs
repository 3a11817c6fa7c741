//! How the detectors of a study appear in its charts.

use crate::accuracy::detector::Spec;
use crate::accuracy::study::{Outcome, Study};
use crate::plot::style::Style;
use crate::plot::{Area, Drawn, frame};

/// The style of the detector at `index` in the study.
pub(super) fn style(index: usize, spec: &Spec) -> Style {
    match (spec.ours, spec.name) {
        (true, "ours") => Style::OWN,
        (true, _) => Style::nth(index).bold(),
        (false, _) => Style::nth(index),
    }
}

/// Draws a legend entry for each detector for which `wanted` holds, from the top left of `area`
/// downwards.
pub(super) fn legend(
    area: &Area<'_>,
    study: &Study,
    columns: usize,
    wanted: impl Fn(usize) -> bool,
) -> Drawn {
    let entries = study.outcomes.iter().enumerate().filter(|(index, _)| wanted(*index));
    frame::legend(
        area,
        columns,
        entries.map(|(i, outcome)| (style(i, &outcome.spec), outcome.spec.label)),
    )
}

/// The detectors in drawing order: ours come last, so that they are on top.
pub(super) fn back_to_front(study: &Study) -> Vec<(usize, &Outcome)> {
    let mut outcomes: Vec<(usize, &Outcome)> = study.outcomes.iter().enumerate().collect();
    outcomes.sort_by_key(|(_, outcome)| outcome.spec.ours);
    outcomes
}
