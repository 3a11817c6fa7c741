//! Programs that were written against this release. They are compiled, never run.
#![allow(warnings, clippy::all, reason = "frozen code cannot follow new lints")]

mod api;
mod manual;

#[path = "examples/examples/src/lib.rs"]
mod examples;
#[path = "examples/fleet/src/lib.rs"]
mod fleet;
#[path = "examples/gossip_page/src/lib.rs"]
mod gossip_page;
#[path = "examples/asking/main.rs"]
mod asking;
#[path = "examples/clock/main.rs"]
mod clock;
#[path = "examples/cluster/main.rs"]
mod cluster;
#[path = "examples/detector/main.rs"]
mod detector;
#[path = "examples/fencing/main.rs"]
mod fencing;
#[path = "examples/leader/main.rs"]
mod leader;
#[path = "examples/node/main.rs"]
mod node;
#[path = "examples/service/main.rs"]
mod service;

fn main() {}
