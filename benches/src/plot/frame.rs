//! Parts that all charts share: a titled sheet with panels, and a legend beside the data, never on
//! it.

use plotters::chart::MeshStyle;
use plotters::coord::ranged1d::ValueFormatter;
use plotters::prelude::*;

use super::style::Style;
use super::{Area, Drawn};

/// The font of all text.
pub const FONT: &str = "sans-serif";
/// The height of a sheet's title, above its body.
pub const TITLE_HEIGHT: u32 = 58;
const LEGEND_ROW: usize = 21;
const MARKERS_PER_LINE: usize = 5;

/// Draws a title and a line that explains the chart, and returns the area below.
pub fn sheet<'a>(area: &Area<'a>, title: &str, reading: &str) -> Drawn<Area<'a>> {
    area.fill(&WHITE)?;
    area.draw(&Text::new(
        title.to_owned(),
        (18, 12),
        (FONT, 24).into_font().style(FontStyle::Bold),
    ))?;
    area.draw(&Text::new(
        reading.to_owned(),
        (18, 38),
        (FONT, 16).into_font().color(&BLACK.mix(0.7)),
    ))?;
    Ok(area.split_vertically(TITLE_HEIGHT).1)
}

/// The grid and the axes of a chart, with labels of this size. The caller names the axes and draws
/// them.
pub fn mesh<'a, 'b, 'svg, X, Y>(
    chart: &'b mut ChartContext<'a, SVGBackend<'svg>, Cartesian2d<X, Y>>,
    font_size: u32,
) -> MeshStyle<'a, 'b, X, Y, SVGBackend<'svg>>
where
    X: Ranged + ValueFormatter<X::ValueType>,
    Y: Ranged + ValueFormatter<Y::ValueType>,
{
    let mut mesh = chart.configure_mesh();
    mesh.light_line_style(TRANSPARENT)
        .bold_line_style(BLACK.mix(0.12))
        .label_style((FONT, font_size))
        .axis_desc_style((FONT, font_size));
    mesh
}

/// Draws one legend entry for each line of the chart, from the top left of `area` downwards.
pub fn legend<'a>(
    area: &Area<'_>,
    columns: usize,
    entries: impl Iterator<Item = (Style, &'a str)>,
) -> Drawn {
    let width = area.dim_in_pixel().0 as usize / columns.max(1);
    for (place, (style, label)) in entries.enumerate() {
        let x = pixels(place % columns * width) + 8;
        let y = pixels(place / columns * LEGEND_ROW) + 12;
        area.draw(&PathElement::new(vec![(x, y), (x + 30, y)], style.line()))?;
        area.draw(&style.marker((x + 15, y)))?;
        area.draw(&Text::new(label, (x + 38, y - 7), (FONT, 13)))?;
    }
    Ok(())
}

/// The height a legend needs.
pub fn legend_height(entries: usize, columns: usize) -> u32 {
    (entries.div_ceil(columns) * LEGEND_ROW) as u32 + 14
}

/// Converts a length to pixels. Pictures are far too small for this to saturate.
fn pixels(length: usize) -> i32 {
    i32::try_from(length).unwrap_or(i32::MAX)
}

/// Selects points of a line for its markers, evenly spaced and including both ends.
pub fn marked<T: Copy>(line: &[T]) -> Vec<T> {
    let last = line.len().saturating_sub(1);
    if last < MARKERS_PER_LINE {
        return line.to_vec();
    }
    (0..MARKERS_PER_LINE).map(|i| line[i * last / (MARKERS_PER_LINE - 1)]).collect()
}

#[cfg(test)]
mod tests {
    use super::marked;

    #[test]
    fn markers_sit_at_both_ends_and_evenly_between() {
        let line: Vec<usize> = (0..41).collect();
        assert_eq!(marked(&line), [0, 10, 20, 30, 40]);
        assert_eq!(marked(&[1, 2]), [1, 2]);
        assert!(marked::<u8>(&[]).is_empty());
    }
}
