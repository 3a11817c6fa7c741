//! All transcendental functions of the crate.
//!
//! This module does not depend on time, detectors or configuration. Each file holds one function,
//! and states the origin of its algorithm, its range and its error. The reference values are in
//! `tests/golden`. The elementary functions come from `libm` (the musl and FreeBSD `msun`
//! algorithms in Rust), because `core` has none, and the platform's own would give different bits
//! on different machines.

mod log10_f32;
mod normal_phi;
mod normal_quantile;
#[cfg(test)]
mod tests;

pub(crate) use core::f64::consts::LN_10;
pub(crate) use libm::sqrt;
pub(crate) use log10_f32::log10_f32;
pub(crate) use normal_phi::normal_phi;
pub(crate) use normal_quantile::normal_quantile;
