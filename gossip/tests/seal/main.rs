//! Authenticated encryption of datagrams: golden bytes, rejection of senders without the key, and
//! key rotation.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod cast;
mod closed;
mod file;
mod golden;
mod rule;
