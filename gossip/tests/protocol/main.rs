//! The protocol without I/O: single nodes and small clusters that the tests drive step by step.
#![allow(clippy::expect_used, reason = "helpers of tests are tests")]

mod allocation;
mod arrivals;
mod boundary;
mod example_driver;
mod fuzz_seeds;
mod golden;
mod low_water_mark;
mod quiet;
mod quorum_rules;
#[cfg(feature = "crypto")]
mod seal;
mod seeds;
mod vouchers;
mod wakeups;
mod wire;
mod wire_views;

// A dependency on the packages that own these files would build the core a second time.
#[path = "../../../testing/sim/src/frame.rs"]
#[allow(unreachable_pub, reason = "it is public in its own package")]
mod frame;
#[path = "../../../testing/fuzz/src/lib.rs"]
mod fuzz;
#[path = "../../../testing/sim/src/rng.rs"]
#[allow(dead_code, unreachable_pub, reason = "it is public in its own package")]
mod rng;

// The unit tests of the core use it too, and it finds these names in its parent module.
#[path = "../../src/core/node/tests/cluster.rs"]
mod cluster;
use gossip::Event;
use gossip::core::quorum::Durable;
use gossip::core::{DATAGRAM_MAX, Node, Now};
