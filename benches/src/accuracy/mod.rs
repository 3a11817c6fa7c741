//! Compares how accurate failure detectors are.
//!
//! The input is recorded or [synthetic] heartbeat [traces](trace). Each trace is [replayed](replay)
//! to every detector of the [registry], whose knob is [swept](sweep) and [tuned](tune). This yields
//! [quality of service](qos) with [block-bootstrap](bootstrap) intervals, and a check of
//! [calibration]. A [study] puts it all together, and the [report] writes it as CSV, SVG and
//! Markdown.
//!
//! Nothing here reads a clock or a random source: two runs with the same traces and the same seed
//! write the same figures.

pub mod ablation;
pub mod asking;
pub mod baselines;
pub mod bootstrap;
pub mod calibration;
pub mod detector;
pub mod ours;
mod program;
pub mod qos;
pub mod registry;
pub mod replay;
pub mod report;
pub mod study;
pub mod sweep;
pub mod synthetic;
pub mod trace;
pub mod tune;

pub use program::{Arguments, run};
