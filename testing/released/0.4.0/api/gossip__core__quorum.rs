//! Each public item of `gossip::core::quorum`, used as programs may use it.

fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::voters::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::voters::LeaseLength>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }

fn moment_traits() where gossip::core::quorum::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::core::Now> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_view<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it std::sync::Arc<gossip::voters::View>> { <gossip::core::quorum::Quorum<R>>::view(it) }
fn quorum_storage<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::voters::StorageState { <gossip::core::quorum::Quorum<R>>::storage(it) }
fn quorum_quorum_status<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::voters::QuorumStatus { <gossip::core::quorum::Quorum<R>>::quorum_status(it) }
fn quorum_holds<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::Epoch> { <gossip::core::quorum::Quorum<R>>::holds(it, lease) }
fn quorum_leases<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> impl std::iter::Iterator<Item = (&'it gossip::lease::LeaseName, gossip::core::quorum::Wanted)> { <gossip::core::quorum::Quorum<R>>::leases(it) }

fn wanted_build_held() { let _ = |token: gossip::lease::Epoch| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Held { token } }; }
fn wanted_build_return() { let _ = |token: gossip::lease::Epoch, again: bool| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Return { token, again } }; }
