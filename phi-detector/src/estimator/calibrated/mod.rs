//! The estimator behind [`PhiDetector`](crate::PhiDetector), which learns the distribution of one
//! peer's lateness.
//!
//! Its input is a lateness in nanoseconds, and its output a suspicion level. Each stage has its own
//! file:
//!
//! 1. [`lateness`] maps a lateness to one of 26 logarithmic bins, relative to the heartbeat
//!    interval;
//! 2. [`life_table`] counts heartbeats per bin, with exponential decay;
//! 3. [`curve`] combines a slow and a fast life table into one survival curve, which gives φ at
//!    every bin edge;
//! 4. [`correction`] adjusts the curve until each level is exceeded as often as it predicts;
//! 5. [`estimator`] connects these stages, and decides when to update each.
//!
//! The peers of a `PeerSet` have no estimator. They share the life tables in `classes`.
//!
//! Clocks, sequence numbers and arrival times are handled by the detector, not here.

#[cfg(feature = "alloc")]
pub(crate) mod classes;
pub(crate) mod correction;
pub(crate) mod curve;
pub(crate) mod estimator;
pub(crate) mod lateness;
pub(crate) mod life_table;
