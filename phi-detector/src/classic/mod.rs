//! The detectors from the literature, which assume a distribution.

pub(crate) mod exponential;
pub(crate) mod normal;
pub(crate) mod window;
