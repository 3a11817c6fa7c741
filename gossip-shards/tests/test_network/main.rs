//! Sharded code on gossip's test network, written as an application would write it.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod handlers;
#[path = "../../../gossip/tests/driver/test_network/planted_bugs.rs"]
mod planted_bugs;
mod server;
#[path = "../../../gossip/tests/driver/test_network/service.rs"]
mod service;
mod takeover;
