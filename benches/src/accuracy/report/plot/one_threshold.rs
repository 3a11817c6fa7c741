//! Chart 2: one setting for all recorded links, as users of a cluster choose it.
//!
//! It has the width of a README, and a white background so that it can be read on a dark page too.

use plotters::prelude::*;
use plotters::style::text_anchor::{HPos, Pos, VPos};

use super::detectors::Line;
use crate::accuracy::report::aggregate;
use crate::accuracy::study::{Outcome, Study};
use crate::accuracy::trace::Nature;
use crate::plot::axis::{Decades, spanning};
use crate::plot::frame::{self, FONT};
use crate::plot::labels::{self, Pixel, Rectangle};
use crate::plot::{Area, Drawn};

const SIZE: (u32, u32) = (820, 520);
const FONT_SIZE: u32 = 19;
const DETECTION: std::ops::Range<f64> = 0.3..3_000.0;
const RATE: std::ops::Range<f64> = 5e-5..0.3;

pub(crate) fn draw(study: &Study, lines: &[Line<'_>]) -> Drawn<String> {
    let links = match study.long(Nature::Recorded).count() {
        1 => "the recorded link".to_owned(),
        count => format!("the worst of {count} recorded links"),
    };
    let curves: Vec<_> = lines.iter().map(|line| curve(study, line.outcome)).collect();
    let mut svg = String::new();
    {
        let area = SVGBackend::with_string(&mut svg, SIZE).into_drawing_area();
        let title = format!("False suspicions on {links}");
        let reading = "Each line is a detector at all its thresholds, in hindsight. Lower and \
                       further left is better.";
        let body = frame::sheet(&area, &title, reading)?;
        let times = curves.iter().flatten().map(|(time, _)| *time);
        let mut chart = ChartBuilder::on(&body)
            .margin(14)
            .x_label_area_size(52)
            .y_label_area_size(124)
            .build_cartesian_2d(
                Decades::plain(spanning(times, DETECTION)),
                Decades::one_in(RATE),
            )?;
        frame::mesh(&mut chart, FONT_SIZE)
            .x_desc("mean time to detect a crash, in heartbeat intervals")
            .y_desc("heartbeats with a false suspicion")
            .draw()?;
        for (line, curve) in lines.iter().zip(&curves).rev() {
            chart.draw_series([PathElement::new(curve.clone(), line.style.line())])?;
        }
        let pixel = |(x, y): (i32, i32)| (f64::from(x), f64::from(y));
        let in_pixels = |curve: &Vec<(f64, f64)>| {
            curve.iter().map(|point| pixel(chart.backend_coord(point))).collect()
        };
        let drawn: Vec<Vec<Pixel>> = curves.iter().map(in_pixels).collect();
        let (x, y) = chart.plotting_area().get_pixel_range();
        let plot = Rectangle { from: pixel((x.start, y.start)), to: pixel((x.end, y.end)) };
        name_lines(&area, lines, &drawn, plot)?;
        area.present()?;
    }
    Ok(svg)
}

fn name_lines(area: &Area<'_>, lines: &[Line<'_>], drawn: &[Vec<Pixel>], plot: Rectangle) -> Drawn {
    // The viewer chooses the font, so this is the size of a wide one.
    let size = |line: &Line<'_>| {
        (0.53 * f64::from(FONT_SIZE) * line.name.chars().count() as f64, f64::from(FONT_SIZE))
    };
    let sizes: Vec<Pixel> = lines.iter().map(size).collect();
    let whole = |(x, y): Pixel| (x.round() as i32, y.round() as i32);
    for (line, label) in lines.iter().zip(labels::place(drawn, &sizes, plot)) {
        let Some(label) = label else { continue };
        let stroke = vec![whole(label.anchor), whole(label.joint)];
        area.draw(&PathElement::new(stroke, line.style.line().stroke_width(1)))?;
        area.draw(&Circle::new(whole(label.anchor), 4, line.style.line().filled()))?;
        let (x, side) = if label.joint.0 > label.anchor.0 {
            (label.text.from.0, HPos::Left)
        } else {
            (label.text.to.0, HPos::Right)
        };
        let font = (FONT, FONT_SIZE).into_font().style(FontStyle::Bold);
        let font = font.color(&line.style.text_colour()).pos(Pos::new(side, VPos::Center));
        area.draw(&Text::new(line.name.as_str(), whole((x, label.joint.1)), font))?;
    }
    Ok(())
}

fn curve(study: &Study, outcome: &Outcome) -> Vec<(f64, f64)> {
    aggregate::shared(study, outcome, Nature::Recorded)
        .iter()
        .map(|shared| (shared.detection, shared.worst_rate))
        .filter(|(time, rate)| DETECTION.contains(time) && RATE.contains(rate))
        .collect()
}
