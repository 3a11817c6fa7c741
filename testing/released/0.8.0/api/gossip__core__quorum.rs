//! Each public item of `gossip::core::quorum`, used as programs may use it.

fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::voters::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::voters::LeaseLength>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }
fn durable_begins_at(it: &gossip::core::quorum::Durable, next: gossip::Incarnation) -> gossip::Incarnation { <gossip::core::quorum::Durable>::begins_at(it, next) }
fn durable_traits() where gossip::core::quorum::Durable: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn durable_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Durable: serde::de::Deserialize<'de> {} has(); }

fn moment_build() { let _ = |boot: std::time::Duration, raw: std::time::Duration| -> gossip::core::quorum::Moment { gossip::core::quorum::Moment { boot, raw } }; }
fn moment_plus(it: gossip::core::quorum::Moment, length: std::time::Duration) -> gossip::core::quorum::Moment { <gossip::core::quorum::Moment>::plus(it, length) }
fn moment_latest(it: gossip::core::quorum::Moment, other: gossip::core::quorum::Moment) -> gossip::core::quorum::Moment { <gossip::core::quorum::Moment>::latest(it, other) }
fn moment_passed_on_either(it: gossip::core::quorum::Moment, now: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Moment>::passed_on_either(it, now) }
fn moment_passed_on_both(it: gossip::core::quorum::Moment, now: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Moment>::passed_on_both(it, now) }
fn moment_traits() where gossip::core::quorum::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::core::Now> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_view<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it std::sync::Arc<gossip::voters::View>> { <gossip::core::quorum::Quorum<R>>::view(it) }
fn quorum_refused<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> u64 { <gossip::core::quorum::Quorum<R>>::refused(it) }
fn quorum_storage_failed<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::storage_failed(it) }
fn quorum_storage<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::voters::StorageState { <gossip::core::quorum::Quorum<R>>::storage(it) }
fn quorum_quorum_status<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::voters::QuorumStatus { <gossip::core::quorum::Quorum<R>>::quorum_status(it) }
fn quorum_lease_until<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::core::quorum::Moment { <gossip::core::quorum::Quorum<R>>::lease_until(it) }
fn quorum_wants_vouchers<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::wants_vouchers(it) }
fn quorum_holds<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, lease: &gossip::lease::LeaseName) -> std::option::Option<gossip::lease::Epoch> { <gossip::core::quorum::Quorum<R>>::holds(it, lease) }
fn quorum_leases<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> impl std::iter::Iterator<Item = (&'it gossip::lease::LeaseName, gossip::core::quorum::Wanted)> { <gossip::core::quorum::Quorum<R>>::leases(it) }
fn quorum_is_idle<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::is_idle(it) }
fn quorum_traits<R: std::clone::Clone>() { fn has<R: std::clone::Clone>() where gossip::core::quorum::Quorum<R>: std::clone::Clone {} has::<R>(); }
fn quorum_traits_2<R: std::fmt::Debug>() { fn has<R: std::fmt::Debug>() where gossip::core::quorum::Quorum<R>: std::fmt::Debug {} has::<R>(); }
fn quorum_traits_3<R>() where R: std::marker::Send { fn has<R>() where R: std::marker::Send, gossip::core::quorum::Quorum<R>: std::marker::Send {} has::<R>(); }
fn quorum_traits_4<R>() where R: std::marker::Sync { fn has<R>() where R: std::marker::Sync, gossip::core::quorum::Quorum<R>: std::marker::Sync {} has::<R>(); }
fn quorum_traits_5<R>() where R: std::marker::Unpin { fn has<R>() where R: std::marker::Unpin, gossip::core::quorum::Quorum<R>: std::marker::Unpin {} has::<R>(); }

fn wanted_build_grant() { let _ = |request: u64| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Grant { request } }; }
fn wanted_build_held() { let _ = |token: gossip::lease::Epoch| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Held { token } }; }
fn wanted_build_return() { let _ = |token: gossip::lease::Epoch, again: bool| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Return { token, again } }; }
fn wanted_match(it: &gossip::core::quorum::Wanted) { match it {
    gossip::core::quorum::Wanted::Grant { .. } => {}
    gossip::core::quorum::Wanted::Held { .. } => {}
    gossip::core::quorum::Wanted::Return { .. } => {}
} }
fn wanted_traits() where gossip::core::quorum::Wanted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
