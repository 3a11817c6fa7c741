//! Colours and markers.

use plotters::element::ComposedElement;
use plotters::prelude::*;

/// Okabe and Ito's colours, without black, which is reserved for our detector, and with a darker
/// yellow for the white background.
const COLOURS: [RGBColor; 7] = [
    RGBColor(0, 114, 178),
    RGBColor(230, 159, 0),
    RGBColor(0, 158, 115),
    RGBColor(204, 121, 167),
    RGBColor(86, 180, 233),
    RGBColor(213, 94, 0),
    RGBColor(150, 140, 20),
];

/// A filled outline of fixed size in pixels.
type Marker<C, DB> = ComposedElement<C, DB, Polygon<(i32, i32)>, PathElement<(i32, i32)>>;
type Outline = &'static [(i32, i32)];
const SHAPES: [Outline; 5] = [
    &[(-3, -3), (3, -3), (3, 3), (-3, 3)],
    &[(0, -5), (4, 3), (-4, 3)],
    &[(0, -5), (4, 0), (0, 5), (-4, 0)],
    &[(0, 5), (4, -3), (-4, -3)],
    &[
        (-1, -4),
        (1, -4),
        (1, -1),
        (4, -1),
        (4, 1),
        (1, 1),
        (1, 4),
        (-1, 4),
        (-1, 1),
        (-4, 1),
        (-4, -1),
        (-1, -1),
    ],
];

/// How a line is drawn.
#[derive(Debug, Clone, Copy)]
pub struct Style {
    colour: RGBColor,
    outline: Outline,
    filled: bool,
    width: u32,
}

impl Style {
    /// The style of our own detector.
    pub const OWN: Self = Self { colour: BLACK, outline: SHAPES[2], filled: true, width: 4 };

    /// The style of another line, by its index.
    pub fn nth(index: usize) -> Self {
        Self {
            colour: COLOURS[index % COLOURS.len()],
            outline: SHAPES[index % SHAPES.len()],
            filled: index < COLOURS.len(),
            width: 2,
        }
    }

    /// Like [`nth`](Self::nth), but the colours do not repeat.
    pub fn distinct(index: usize) -> Self {
        let (red, green, blue) = HSLColor((index * 137 % 360) as f64 / 360.0, 0.55, 0.45).rgb();
        let colour = COLOURS.get(index).copied().unwrap_or(RGBColor(red, green, blue));
        Self { colour, ..Self::nth(index) }
    }

    /// The colour in CSS. Black becomes the colour of the text, because a page may be dark.
    pub fn css(&self) -> String {
        match self.colour {
            RGBColor(0, 0, 0) => "var(--text)".into(),
            RGBColor(red, green, blue) => format!("#{red:02x}{green:02x}{blue:02x}"),
        }
    }

    /// The same style with a thicker line.
    pub fn bold(self) -> Self {
        Self { width: 3, ..self }
    }

    /// The stroke of the line.
    pub fn line(&self) -> ShapeStyle {
        self.colour.stroke_width(self.width)
    }

    /// The colour of the line, dark enough for text on white.
    pub fn text_colour(&self) -> RGBColor {
        let darker = |channel: u8| (f64::from(channel) * 0.7) as u8;
        RGBColor(darker(self.colour.0), darker(self.colour.1), darker(self.colour.2))
    }

    /// A thin and pale stroke in the same colour.
    pub fn thin(&self) -> ShapeStyle {
        self.colour.mix(0.35).stroke_width(1)
    }

    /// A marker at a point of any coordinate system.
    pub fn marker<C, DB: DrawingBackend>(&self, at: C) -> Marker<C, DB> {
        let closed: Vec<(i32, i32)> =
            self.outline.iter().chain(self.outline.first()).copied().collect();
        let inside = if self.filled { self.colour } else { WHITE };
        EmptyElement::at(at)
            + Polygon::new(closed.clone(), inside.filled())
            + PathElement::new(closed, self.colour.stroke_width(1))
    }
}
