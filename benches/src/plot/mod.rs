//! Shared by all charts: sheets with a legend, logarithmic axes, colours and markers. The output is
//! SVG, drawn with lines, polygons and text only.
//!
//! The colours are those of Okabe and Ito (2008), which people with colour blindness can
//! distinguish. Every line also has a marker.

pub mod axis;
pub mod frame;
pub mod labels;
pub mod style;

use plotters::prelude::*;

/// A part of a picture.
pub type Area<'a> = DrawingArea<SVGBackend<'a>, plotters::coord::Shift>;
/// The result of drawing.
pub type Drawn<T = ()> = Result<T, DrawingAreaErrorKind<std::io::Error>>;
