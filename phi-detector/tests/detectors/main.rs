//! The public interface of all detectors.
#![allow(clippy::unwrap_used, reason = "helpers of tests are tests")]

mod accrual;
mod beside_a_fixed_timeout;
mod bounds;
mod classic;
mod connections;
mod contract;
mod detector;
mod failure_detector;
mod forgiving;
mod golden;
mod limit;
mod monitor;
mod noise;
mod numbers;
mod peer_set;
mod probing;
mod request_timeout;
mod settings;
mod upstream_set;
mod usual_gap;
mod watching;
