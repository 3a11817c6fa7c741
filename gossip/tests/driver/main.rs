//! Running nodes. `system`, `allocation` and `flood` use real sockets, disks and clocks, and
//! `transport` uses channels. All other tests run on the test network, with paused time.
#![cfg(feature = "tokio")]
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod allocation;
mod clocks;
mod common;
mod current_view;
mod endings;
mod first_node;
mod flood;
mod joining;
mod keys;
mod leases;
mod leaving;
mod levels;
mod node;
mod samples;
mod system;
mod test_network;
mod transport;
mod waiting;

// A dependency on the simulator would build the core a second time.
#[path = "../../../testing/sim/src/rng.rs"]
#[allow(dead_code, unreachable_pub, reason = "it is public in its own package")]
mod rng;
