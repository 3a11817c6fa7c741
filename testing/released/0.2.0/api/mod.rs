//! Every public item of the libraries.

mod fencing_gate;
mod gossip;
mod gossip_core;
mod gossip_core_quorum;
mod gossip_core_register;
mod gossip_faults;
mod gossip_metrics;
mod gossip_report;
mod gossip_seal;
mod gossip_wire;
mod phi_detector;

fn send<T: Send>(it: T) -> T { it }
