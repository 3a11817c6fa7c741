//! The tables of the manual say what the raw output in `results` says.
//!
//! After new measurements, `BLESS=1 cargo test -p benches --test published` rewrites them.

#![allow(clippy::unwrap_used, reason = "helpers of tests may panic as tests do")]

mod churn;
mod compare;
mod cost;
mod crashes;
mod faults;
mod manual;
mod raw;
mod state;
mod thresholds;
mod zone;
