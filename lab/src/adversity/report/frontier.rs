//! Draws what systems cost against how soon they notice a death: a line for each system, with a
//! mark for each of its settings.

use std::collections::BTreeMap;

use plotters::prelude::*;

use benches::plot::Drawn;
use benches::plot::axis::{Decades, decades};
use benches::plot::frame;
use benches::plot::style::Style;

/// The figures of one system, by name.
pub(super) type Figures = BTreeMap<String, f64>;

const SIZE: (u32, u32) = (860, 470);
const LEGEND: u32 = 190;

/// One setting of a system.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Choice {
    /// What a node sends while nothing happens, with all headers, in kB/s.
    cost: f64,
    /// After how many seconds a killed node takes no work: for half of the kills, and for the worst.
    excluded: (f64, f64),
}

/// Draws the choices of all systems. `None` if there are none.
pub(super) fn draw(systems: &[(String, Figures)]) -> Drawn<Option<String>> {
    let lines = by_system(systems);
    let choices = || lines.values().flatten();
    if choices().next().is_none() {
        return Ok(None);
    }
    let costs = Decades::plain(decades(choices().map(|choice| choice.cost)));
    let times = Decades::plain(decades(
        choices().flat_map(|choice| [choice.excluded.0, choice.excluded.1]),
    ));
    let mut svg = String::new();
    {
        let area = SVGBackend::with_string(&mut svg, (SIZE.0, SIZE.1 + frame::TITLE_HEIGHT))
            .into_drawing_area();
        let reading = "A mark at the median of the kills, a line up to a typical run's worst. \
                       Lower and further left is better.";
        let sheet = frame::sheet(
            &area,
            "How soon no node sends work to a silent host, and what that costs",
            reading,
        )?;
        let (left, right) = sheet.split_horizontally(SIZE.0 - LEGEND);
        let mut chart = ChartBuilder::on(&left)
            .margin(12)
            .x_label_area_size(42)
            .y_label_area_size(62)
            .build_cartesian_2d(costs, times)?;
        frame::mesh(&mut chart, 13)
            .x_desc("sent by a node, kB/s")
            .y_desc("seconds until it takes no work")
            .draw()?;
        for (system, line) in &lines {
            let style = style(system, &lines);
            let point = |choice: &Choice| (choice.cost, choice.excluded.0);
            chart.draw_series(std::iter::once(PathElement::new(
                line.iter().map(point).collect::<Vec<_>>(),
                style.line(),
            )))?;
            let worst = |choice: &Choice| {
                PathElement::new(
                    vec![point(choice), (choice.cost, choice.excluded.1)],
                    style.thin(),
                )
            };
            chart.draw_series(line.iter().map(worst))?;
            chart.draw_series(line.iter().map(|choice| style.marker(point(choice))))?;
        }
        let entries = lines.keys().map(|system| (style(system, &lines), system.as_str()));
        frame::legend(&right, 1, entries)?;
        area.present()?;
    }
    Ok(Some(svg))
}

/// The choices of each system, in the order of their costs. Settings are what a label has behind
/// its first comma.
fn by_system(systems: &[(String, Figures)]) -> BTreeMap<String, Vec<Choice>> {
    let mut lines: BTreeMap<String, Vec<Choice>> = BTreeMap::new();
    for (label, figures) in systems {
        let figure = |name: &str| figures.get(name).copied().filter(|value| *value > 0.0);
        if let (Some(wire), Some(median), Some(worst)) =
            (figure("wire mean"), figure("no work median"), figure("no work worst"))
        {
            let system = label.split(',').next().unwrap_or(label);
            let choice = Choice { cost: wire / 1e3, excluded: (median, worst) };
            lines.entry(system.to_owned()).or_default().push(choice);
        }
    }
    lines.values_mut().for_each(|line| line.sort_by(|a, b| a.cost.total_cmp(&b.cost)));
    lines
}

fn style(system: &str, lines: &BTreeMap<String, Vec<Choice>>) -> Style {
    let others = || lines.keys().filter(|name| *name != "gossip");
    others().position(|name| name == system).map_or(Style::OWN, Style::nth)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_settings_of_a_system_are_one_line_from_cheap_to_dear() {
        let setting = |label: &str, wire: f64, excluded: f64| {
            let figures = [
                ("wire mean", wire),
                ("no work median", excluded),
                ("no work worst", 2.0 * excluded),
            ];
            (label.to_owned(), figures.map(|(name, value)| (name.to_owned(), value)).into())
        };
        let systems = [
            setting("gossip, 100 ms", 8_000.0, 0.2),
            setting("gossip, economy", 700.0, 0.4),
            setting("foca, tuned × 2", 500.0, 1.8),
            ("serf, local".to_owned(), Figures::new()),
        ];
        let lines = by_system(&systems);
        assert_eq!(
            lines["gossip"].iter().map(|choice| choice.cost).collect::<Vec<_>>(),
            [0.7, 8.0]
        );
        assert_eq!(lines.keys().collect::<Vec<_>>(), ["foca", "gossip"], "serf noticed nothing");
        let svg = draw(&systems).unwrap().expect("a picture");
        assert!(svg.contains("foca") && svg.contains("seconds until it takes no work"));
        assert_eq!(draw(&[]).unwrap(), None);
    }
}
