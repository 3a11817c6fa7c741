//! Sharded code on gossip's test network, written as an application would write it.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod handlers;
mod planted_bugs;
mod service;
mod takeover;
