//! Uses every public item of the three crates at least once, as programs may do: builds and takes apart each struct whose fields
//! are public, matches each enum as exhaustively as is allowed, calls each function with arguments of exactly its types, and
//! asks each type for its traits. It is only compiled, never run.
#![allow(warnings, clippy::all, reason = "what it says is old on purpose")]

mod fencing_gate;
mod gossip;
mod gossip_core;
mod gossip_core_quorum;
mod gossip_core_register;
mod gossip_faults;
mod gossip_wire;
mod phi_detector;

#[path = "../examples/detector.rs"]
mod example_detector;
#[path = "../readme/detect.rs"]
mod readme_detect;
#[path = "../readme/lease.rs"]
mod readme_lease;
#[path = "../readme/members.rs"]
mod readme_members;

fn main() {}
