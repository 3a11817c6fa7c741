//! Draws the traffic of a survivor over time, with a line for each system.

use plotters::prelude::*;

use crate::adversity::observe::Traffic;
use benches::plot::Drawn;
use benches::plot::axis::{Decades, decades};
use benches::plot::frame;
use benches::plot::style::Style;

const SIZE: (u32, u32) = (860, 400);
const LEGEND: u32 = 190;
/// Lower rates, in kB/s, are drawn at this one: the axis is logarithmic.
const RATE_MIN: f64 = 0.1;

/// Draws the traffic of each system, given its label and whether it is the subject of the claims.
pub(super) fn draw(scenario: &str, systems: &[(&str, bool, Traffic)]) -> Drawn<String> {
    let mut others = (0..).map(Style::nth);
    let lines: Vec<_> = systems
        .iter()
        .map(|(label, ours, traffic)| {
            let style = if *ours { Style::OWN } else { others.next().unwrap_or(Style::OWN) };
            let points = traffic.seconds().map(|(at, rate)| (at, (rate.bytes / 1e3).max(RATE_MIN)));
            (*label, style, points.collect::<Vec<_>>())
        })
        .collect();
    let points = || lines.iter().flat_map(|(_, _, points)| points);
    let (first, last) =
        points().fold((0.0_f64, 0.0_f64), |(first, last), (at, _)| (first.min(*at), last.max(*at)));
    let mut svg = String::new();
    {
        let area = SVGBackend::with_string(&mut svg, (SIZE.0, SIZE.1 + frame::TITLE_HEIGHT))
            .into_drawing_area();
        let reading =
            "The mean over all survivors and over the preceding second, with all headers.";
        let sheet = frame::sheet(&area, &format!("{scenario}: what a survivor sends"), reading)?;
        let (left, right) = sheet.split_horizontally(SIZE.0 - LEGEND);
        let mut chart = ChartBuilder::on(&left)
            .margin(12)
            .x_label_area_size(42)
            .y_label_area_size(62)
            .build_cartesian_2d(
                first..last,
                Decades::plain(decades(points().map(|(_, rate)| *rate))),
            )?;
        frame::mesh(&mut chart, 13)
            .x_label_formatter(&|at| format!("{at:.0}"))
            .x_desc("seconds after the failure")
            .y_desc("kB/s")
            .draw()?;
        for (_, style, points) in &lines {
            chart.draw_series(std::iter::once(PathElement::new(points.clone(), style.line())))?;
            chart
                .draw_series(frame::marked(points).into_iter().map(|point| style.marker(point)))?;
        }
        frame::legend(&right, 1, lines.iter().map(|(label, style, _)| (*style, *label)))?;
        area.present()?;
    }
    Ok(svg)
}
