//! Both gates as a resource uses them, and the manual's gate in SQL.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod gate;
#[cfg(feature = "std")]
mod persistent;
#[cfg(target_os = "linux")]
mod sql;
