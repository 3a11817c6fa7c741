//! Both gates as a resource uses them.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod gate;
#[cfg(feature = "std")]
mod persistent;
