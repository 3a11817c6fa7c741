//! The measuring programs as a user runs them, and the figures that the manual takes from them.
#![allow(clippy::expect_used, clippy::unwrap_used, reason = "helpers of tests are tests")]

mod adversity;
mod advice;
mod published;
