//! Chart 1: detection time against mistake rate for each link separately.

use plotters::prelude::*;

use super::detectors::{self, Line};
use crate::accuracy::study::{Origin, Study};
use crate::plot::axis::Decades;
use crate::plot::frame::{self, FONT, marked};
use crate::plot::{Area, Drawn};

const COLUMNS: usize = 4;
const PANEL: (u32, u32) = (340, 265);
const LEGEND_COLUMNS: usize = 4;
/// All panels have the same axes, so that they can be compared.
const DETECTION: std::ops::Range<f64> = 0.3..3_000.0;
const RATE: std::ops::Range<f64> = 3e-6..1.0;

pub(crate) fn draw(study: &Study, lines: &[Line<'_>]) -> Drawn<String> {
    let rows = study.replays.len().div_ceil(COLUMNS).max(1) as u32;
    let legend_height = frame::legend_height(lines.len(), LEGEND_COLUMNS);
    let size = (PANEL.0 * COLUMNS as u32, 58 + legend_height + PANEL.1 * rows);
    let mut svg = String::new();
    {
        let area = SVGBackend::with_string(&mut svg, size).into_drawing_area();
        let reading = "Each panel is one link, and each line a detector from short timeouts to \
                       long ones, in hindsight. Lower and further left is better.";
        let body =
            frame::sheet(&area, "1. Per link: detection time against false suspicions", reading)?;
        let (legend, panels) = body.split_vertically(legend_height);
        detectors::legend(&legend, lines, LEGEND_COLUMNS)?;
        let panels = panels.split_evenly((rows as usize, COLUMNS));
        for (trace, panel) in (0..study.replays.len()).zip(&panels) {
            link(panel, study, lines, trace)?;
        }
        area.present()?;
    }
    Ok(svg)
}

fn link(area: &Area<'_>, study: &Study, lines: &[Line<'_>], trace: usize) -> Drawn {
    let replay = &study.replays[trace];
    let title = format!(
        "{} ({}, {:.0} ms)",
        replay.name,
        replay.nature.word(),
        replay.link.interval_ns * 1e-6
    );
    let mut chart = ChartBuilder::on(area)
        .margin(10)
        .margin_right(14)
        .caption(title, (FONT, 13))
        .x_label_area_size(34)
        .y_label_area_size(52)
        .build_cartesian_2d(Decades::plain(DETECTION), Decades::powers(RATE))?;
    frame::mesh(&mut chart, 11)
        .x_desc("mean detection time (intervals)")
        .y_desc("false suspicions per heartbeat")
        .draw()?;
    for Line { outcome, style, .. } in lines.iter().rev() {
        let line: Vec<(f64, f64)> = outcome
            .points
            .iter()
            .filter(|p| p.trace == trace && p.origin == Origin::Grid && p.qos.mistakes > 0)
            .map(|p| (p.qos.detection.mean, p.qos.per_gap))
            .filter(|(time, rate)| DETECTION.contains(time) && RATE.contains(rate))
            .collect();
        chart.draw_series(std::iter::once(PathElement::new(line.clone(), style.line())))?;
        chart.draw_series(marked(&line).into_iter().map(|at| style.marker(at)))?;
    }
    Ok(())
}
