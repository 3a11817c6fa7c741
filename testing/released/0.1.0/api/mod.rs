//! Uses every public item of the three crates at least once, as programs may do: builds and takes apart each struct whose fields
//! are public, matches each enum as exhaustively as is allowed, calls each function with arguments of exactly its types, and
//! asks each type for its traits. It is only compiled, never run.

mod fencing_gate;
mod gossip;
mod gossip_core;
mod gossip_core_quorum;
mod gossip_core_register;
mod gossip_faults;
mod gossip_wire;
mod phi_detector;
