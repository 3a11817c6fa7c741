//! `accuracy` and `record` as a user runs them, and the detectors' allocations.
#![allow(clippy::expect_used, clippy::unwrap_used, reason = "helpers of tests are tests")]

mod accuracy;
mod allocations;
mod gaps;
mod page;
mod record;
mod requests;
