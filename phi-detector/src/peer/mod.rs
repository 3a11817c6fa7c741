//! The detectors for one peer.

pub(crate) mod accrual;
pub(crate) mod arrivals;
pub(crate) mod detector;
#[cfg(feature = "std")]
pub(crate) mod failure_detector;
#[cfg(feature = "std")]
pub(crate) mod instant;
pub(crate) mod probing;
pub(crate) mod seq_extender;
