//! Each public item of `gossip::testing::turmoil`, used as programs may use it.

fn turmoil_host_new(name: impl std::convert::Into<std::string::String>, seed: u64) -> gossip::testing::turmoil::TurmoilHost { <gossip::testing::turmoil::TurmoilHost>::new(name, seed) }
fn turmoil_host_attach(it: &gossip::testing::turmoil::TurmoilHost, builder: gossip::Builder) -> gossip::Builder { <gossip::testing::turmoil::TurmoilHost>::attach(it, builder) }
fn turmoil_host_erase_disk(it: &gossip::testing::turmoil::TurmoilHost) { <gossip::testing::turmoil::TurmoilHost>::erase_disk(it) }
fn turmoil_host_traits() where gossip::testing::turmoil::TurmoilHost: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
