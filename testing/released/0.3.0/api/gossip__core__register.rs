//! Each public item of `gossip::core::register`, used as programs may use it.

fn ballots_build() { let _ = |promised: std::option::Option<gossip::wire::Ballot>, accepted: std::option::Option<(gossip::wire::Ballot, gossip::core::quorum::Delta)>| -> gossip::core::register::Ballots { gossip::core::register::Ballots { promised, accepted } }; }
fn ballots_prepare(it: &mut gossip::core::register::Ballots, ballot: gossip::wire::Ballot) -> gossip::wire::RegisterMessage { <gossip::core::register::Ballots>::prepare(it, ballot) }
fn ballots_accept(it: &mut gossip::core::register::Ballots, ballot: gossip::wire::Ballot, delta: &gossip::core::quorum::Delta) -> gossip::wire::RegisterMessage { <gossip::core::register::Ballots>::accept(it, ballot, delta) }
fn ballots_traits() where gossip::core::register::Ballots: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn ballots_traits_2<'de>() { fn has<'de>() where gossip::core::register::Ballots: serde::de::Deserialize<'de> {} has(); }

fn paxos_new(timeout: std::time::Duration) -> gossip::core::register::Paxos { <gossip::core::register::Paxos>::new(timeout) }
fn paxos_traits() where gossip::core::register::Paxos: gossip::core::quorum::Register + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
