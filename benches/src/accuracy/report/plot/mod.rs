//! The four charts; a detector has the same name and colour in all, and on the page.

mod calibration;
mod detectors;
mod halves;
mod one_threshold;
mod per_link;

pub(super) use calibration::draw as calibration;
pub(super) use detectors::{lines, look};
pub(super) use halves::draw as halves;
pub(super) use one_threshold::draw as one_threshold;
pub(super) use per_link::draw as per_link;
