//! Every public item of the libraries.

mod fencing_gate;
mod gossip;
mod gossip__clock;
mod gossip__core;
mod gossip__core__quorum;
mod gossip__crypto;
mod gossip__error;
mod gossip__exit;
mod gossip__faults;
mod gossip__lease;
mod gossip__member;
mod gossip__metrics;
mod gossip__pool;
mod gossip__report;
mod gossip__state;
mod gossip__store;
mod gossip__testing;
mod gossip__testing__turmoil;
mod gossip__transport;
mod gossip__voters;
mod gossip_shards;
mod gossip_store;
mod phi_detector;

fn send<T: Send>(it: T) -> T { it }
