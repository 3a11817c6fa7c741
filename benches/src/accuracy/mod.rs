//! Compares how accurate failure detectors are.
//!
//! The input is recorded or [synthetic] heartbeat [traces](trace). Each trace is [replayed](replay)
//! to every detector of the [registry], whose knob is [swept](sweep) and [tuned](tune). This yields
//! [quality of service](qos) with [block-bootstrap](bootstrap) intervals, and a check of
//! [calibration]. A [study] puts it all together. Each recording also gets an [answer], which
//! advises settings for it. The [report] writes both as Markdown, HTML, CSV and SVG. The log of a
//! server takes a path of its own, through [clients].
//!
//! To compare a detector of your own, implement [`detector::Detector`] and call [`main_with`], as
//! `benches/examples/own_detector.rs` does.
//!
//! Nothing here reads a clock or a random source: two runs with the same traces and the same seed
//! write the same figures.

pub mod ablation;
pub mod answer;
pub mod baselines;
pub mod bootstrap;
pub mod calibration;
pub mod clients;
pub mod detector;
pub mod ours;
pub mod probing;
mod program;
pub mod qos;
pub mod registry;
pub mod replay;
pub mod report;
pub mod study;
pub mod sweep;
pub mod synthetic;
pub mod timeline;
pub mod trace;
pub mod tune;

pub use program::{Arguments, main_with, run};
