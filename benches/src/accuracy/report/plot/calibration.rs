//! Chart 4: the φ that a detector shows, against how often it is exceeded.

use plotters::prelude::*;

use crate::accuracy::calibration::Level;
use crate::accuracy::study::{Calibration, Study};
use crate::accuracy::trace::Nature;
use crate::plot::frame::{self, FONT};
use crate::plot::{Area, Drawn};

const COLUMNS: usize = 3;
const PANEL: (u32, u32) = (280, 260);
const PHI_MAX: f64 = 5.0;

pub(crate) fn draw(study: &Study) -> Drawn<String> {
    let claiming: Vec<(usize, &Calibration)> = study
        .outcomes
        .iter()
        .enumerate()
        .filter_map(|(index, outcome)| Some((index, outcome.calibration.as_ref()?)))
        .collect();
    let rows = claiming.len().div_ceil(COLUMNS).max(1);
    let mut svg = String::new();
    {
        let size = (PANEL.0 * COLUMNS as u32, 58 + PANEL.1 * rows as u32);
        let area = SVGBackend::with_string(&mut svg, size).into_drawing_area();
        let reading = "Bold: all recorded links, with 95 % intervals. Thin: each link. Below the \
                       diagonal, φ is overconfident.";
        let body = frame::sheet(
            &area,
            "Calibration: the reported φ against how often it was exceeded",
            reading,
        )?;
        for ((index, calibration), panel) in claiming.iter().zip(body.split_evenly((rows, COLUMNS)))
        {
            detector(&panel, study, *index, calibration)?;
        }
        area.present()?;
    }
    Ok(svg)
}

fn detector(area: &Area<'_>, study: &Study, index: usize, calibration: &Calibration) -> Drawn {
    let outcome = &study.outcomes[index];
    let (name, style) = super::look(outcome.spec.name, outcome.spec.label);
    let mut chart = ChartBuilder::on(area)
        .margin(8)
        .margin_right(14)
        .caption(name, (FONT, 18))
        .x_label_area_size(36)
        .y_label_area_size(44)
        .build_cartesian_2d(0.0..PHI_MAX, 0.0..PHI_MAX)?;
    frame::mesh(&mut chart, 15)
        .x_labels(6)
        .y_labels(6)
        .x_desc("nominal φ")
        .y_desc("observed −log₁₀ frequency")
        .draw()?;
    let diagonal = vec![(0.0, 0.0), (PHI_MAX, PHI_MAX)];
    chart.draw_series(DashedLineSeries::new(diagonal, 6, 4, BLACK.mix(0.5).stroke_width(1)))?;
    let recorded =
        calibration.traces.iter().zip(&study.replays).filter(|(_, r)| r.nature == Nature::Recorded);
    for (levels, _) in recorded {
        chart.draw_series(std::iter::once(PathElement::new(observed(levels), style.thin())))?;
    }
    let bars = calibration.pooled.iter().filter(|level| level.exceeded > 0).map(|level| {
        // A lower end of zero would be beyond the top of the chart.
        let (low, high) = (level.interval.high, level.interval.low.max(10f64.powf(-PHI_MAX)));
        PathElement::new(vec![(level.phi, -low.log10()), (level.phi, -high.log10())], style.line())
    });
    chart.draw_series(bars)?;
    let pooled = observed(&calibration.pooled);
    chart.draw_series(std::iter::once(PathElement::new(pooled.clone(), style.line())))?;
    chart.draw_series(pooled.into_iter().map(|at| style.marker(at)))?;
    Ok(())
}

/// The points of all levels that were exceeded at least once, as far as they fit into the chart.
fn observed(levels: &[Level]) -> Vec<(f64, f64)> {
    levels
        .iter()
        .filter(|level| level.exceeded > 0)
        .map(|level| (level.phi, -level.frequency.log10()))
        .filter(|(x, y)| *x <= PHI_MAX && *y <= PHI_MAX)
        .collect()
}
