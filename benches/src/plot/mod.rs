//! Shared by all charts: sheets with a legend, logarithmic axes, colours and markers. The output is
//! SVG, drawn with lines, polygons and text only.
//!
//! The colours are those of Okabe and Ito (2008), which people with colour blindness can
//! distinguish. Every line also has a marker.

pub(crate) mod axis;
pub(crate) mod frame;
pub(crate) mod style;

use plotters::prelude::*;

pub(crate) type Area<'a> = DrawingArea<SVGBackend<'a>, plotters::coord::Shift>;
pub(crate) type Drawn<T = ()> = Result<T, DrawingAreaErrorKind<std::io::Error>>;
