//! What needs several rooms. Each room has tests of its own.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod ends;
mod handover;
mod names;
mod rosters;
mod votes;
