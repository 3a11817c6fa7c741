//! Both stores against real servers, and against a mock for the answers that no healthy server
//! gives.
//!
//! Without the servers' programs, the tests that need them are skipped: see `testing/skip`.
#![cfg(target_os = "linux")]
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    reason = "helpers of tests may panic as tests do"
)]

mod contract;
mod etcd;
mod kubernetes;
mod mock;
mod setup;
