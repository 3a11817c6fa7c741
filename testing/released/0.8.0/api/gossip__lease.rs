//! Each public item of `gossip::lease`, used as programs may use it.

fn cluster_id_build() { let _ = |field_0: u64| -> gossip::lease::ClusterId { gossip::lease::ClusterId(field_0) }; }
fn cluster_id_traits() where gossip::lease::ClusterId: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin + std::str::FromStr<Err = gossip::error::IdError> {}
fn cluster_id_traits_2<'de>() { fn has<'de>() where gossip::lease::ClusterId: serde::de::Deserialize<'de> {} has(); }

fn denial_build_full() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Full }; }
fn denial_build_earlier_life() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::EarlierLife }; }
fn denial_build_voters() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Voters }; }
fn denial_build_unchanged() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Unchanged }; }
fn denial_build_overtaken() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Overtaken }; }
fn denial_build_lapsed() { let _ = || -> gossip::lease::Denial { gossip::lease::Denial::Lapsed }; }
fn denial_match(it: &gossip::lease::Denial) { match it {
    gossip::lease::Denial::Full { .. } => {}
    gossip::lease::Denial::EarlierLife { .. } => {}
    gossip::lease::Denial::Voters { .. } => {}
    gossip::lease::Denial::Unchanged { .. } => {}
    gossip::lease::Denial::Overtaken { .. } => {}
    gossip::lease::Denial::Lapsed { .. } => {}
    _ => {}
} }
fn denial_traits() where gossip::lease::Denial: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn denial_traits_2<'de>() { fn has<'de>() where gossip::lease::Denial: serde::de::Deserialize<'de> {} has(); }
fn denial_traits_3() where gossip::report::DenialReason: std::convert::From<gossip::lease::Denial> {}

fn epoch_genesis() -> gossip::lease::Epoch { const { <gossip::lease::Epoch>::GENESIS } }
fn epoch_max() -> gossip::lease::Epoch { const { <gossip::lease::Epoch>::MAX } }
const fn epoch_get(it: gossip::lease::Epoch) -> u64 { <gossip::lease::Epoch>::get(it) }
fn epoch_next(it: gossip::lease::Epoch) -> gossip::lease::Epoch { <gossip::lease::Epoch>::next(it) }
fn epoch_traits() where fencing_gate::Token: std::convert::From<gossip::lease::Epoch> {}
fn epoch_traits_2() where gossip::lease::Epoch: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u64, Error = &'static str> + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn epoch_traits_3<'de>() { fn has<'de>() where gossip::lease::Epoch: serde::de::Deserialize<'de> {} has(); }
fn epoch_traits_4() where u64: std::convert::From<gossip::lease::Epoch> {}

fn expired_build() { let _ = |lease: gossip::lease::LeaseName, token: gossip::lease::Epoch| -> gossip::lease::Expired { gossip::lease::Expired { lease, token } }; }
fn expired_traits() where gossip::lease::Expired: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn holder_fields(it: &gossip::lease::Holder) { let _: &gossip::Identity = &it.identity; let _: &gossip::lease::Epoch = &it.token; let _: &gossip::lease::ClusterId = &it.genesis; let _: &std::option::Option<gossip::pool::Peer> = &it.peer; }
fn holder_id<'it>(it: &'it gossip::lease::Holder) -> &'it gossip::NodeId { <gossip::lease::Holder>::id(it) }
fn holder_traits() where gossip::lease::Holder: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn holder_watch_current(it: &gossip::lease::HolderWatch) -> std::option::Option<gossip::lease::Holder> { <gossip::lease::HolderWatch>::current(it) }
async fn holder_watch_next(it: &mut gossip::lease::HolderWatch) -> std::result::Result<std::option::Option<gossip::lease::Holder>, gossip::error::Stopped> { super::send(<gossip::lease::HolderWatch>::next(it)).await }
fn holder_watch_traits() where gossip::lease::HolderWatch: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn lease_check<'it>(it: &'it gossip::lease::Lease) -> std::result::Result<gossip::lease::Permit<'it>, gossip::lease::Expired> { <gossip::lease::Lease>::check(it) }
fn lease_peek<'it>(it: &'it gossip::lease::Lease) -> std::option::Option<gossip::lease::Permit<'it>> { <gossip::lease::Lease>::peek(it) }
fn lease_end_unless_checked(it: &gossip::lease::Lease, within: std::time::Duration) { <gossip::lease::Lease>::end_unless_checked(it, within) }
async fn lease_expired(it: &gossip::lease::Lease) -> gossip::lease::Expired { super::send(<gossip::lease::Lease>::expired(it)).await }
fn lease_token(it: &gossip::lease::Lease) -> gossip::lease::Epoch { <gossip::lease::Lease>::token(it) }
fn lease_name<'it>(it: &'it gossip::lease::Lease) -> &'it gossip::lease::LeaseName { <gossip::lease::Lease>::name(it) }
fn lease_cluster_id(it: &gossip::lease::Lease) -> gossip::lease::ClusterId { <gossip::lease::Lease>::cluster_id(it) }
async fn lease_release(it: gossip::lease::Lease) { super::send(<gossip::lease::Lease>::release(it)).await }
fn lease_traits() where gossip::lease::Lease: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn lease_name_alias(it: gossip::lease::LeaseName) { let _: gossip::NodeId = it; }

fn lease_state_build_granted() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Granted }; }
fn lease_state_build_endangered() { let _ = |remaining: std::time::Duration| -> gossip::lease::LeaseState { gossip::lease::LeaseState::Endangered { remaining } }; }
fn lease_state_build_expired() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Expired }; }
fn lease_state_build_lost() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Lost }; }
fn lease_state_build_released() { let _ = || -> gossip::lease::LeaseState { gossip::lease::LeaseState::Released }; }
fn lease_state_build_denied() { let _ = |field_0: gossip::lease::Denial| -> gossip::lease::LeaseState { gossip::lease::LeaseState::Denied(field_0) }; }
fn lease_state_match(it: &gossip::lease::LeaseState) { match it {
    gossip::lease::LeaseState::Granted { .. } => {}
    gossip::lease::LeaseState::Endangered { .. } => {}
    gossip::lease::LeaseState::Expired { .. } => {}
    gossip::lease::LeaseState::Lost { .. } => {}
    gossip::lease::LeaseState::Released { .. } => {}
    gossip::lease::LeaseState::Denied { .. } => {}
} }
fn lease_state_traits() where gossip::lease::LeaseState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_state_traits_2() where gossip::report::LeaseState: std::convert::From<gossip::lease::LeaseState> {}

fn lease_wait_build_joining() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Joining }; }
fn lease_wait_build_no_voters() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::NoVoters }; }
fn lease_wait_build_bootstrapping() { let _ = |founders: std::vec::Vec<gossip::NodeId>| -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Bootstrapping { founders } }; }
fn lease_wait_build_no_quorum() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::NoQuorum }; }
fn lease_wait_build_held() { let _ = |field_0: gossip::lease::Holder| -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Held(field_0) }; }
fn lease_wait_build_store() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Store }; }
fn lease_wait_build_full() { let _ = || -> gossip::lease::LeaseWait { gossip::lease::LeaseWait::Full }; }
fn lease_wait_match(it: &gossip::lease::LeaseWait) { match it {
    gossip::lease::LeaseWait::Joining { .. } => {}
    gossip::lease::LeaseWait::NoVoters { .. } => {}
    gossip::lease::LeaseWait::Bootstrapping { .. } => {}
    gossip::lease::LeaseWait::NoQuorum { .. } => {}
    gossip::lease::LeaseWait::Held { .. } => {}
    gossip::lease::LeaseWait::Store { .. } => {}
    gossip::lease::LeaseWait::Full { .. } => {}
    _ => {}
} }
fn lease_wait_traits() where gossip::lease::LeaseWait: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn permit_token(it: &gossip::lease::Permit<'_>) -> gossip::lease::Epoch { <gossip::lease::Permit<'_>>::token(it) }
fn permit_cluster_id(it: &gossip::lease::Permit<'_>) -> gossip::lease::ClusterId { <gossip::lease::Permit<'_>>::cluster_id(it) }
fn permit_lease<'it>(it: &'it gossip::lease::Permit<'_>) -> &'it gossip::lease::LeaseName { <gossip::lease::Permit<'_>>::lease(it) }
fn permit_good_for(it: &gossip::lease::Permit<'_>) -> std::time::Duration { <gossip::lease::Permit<'_>>::good_for(it) }
fn permit_traits<'a>() { fn has<'a>() where gossip::lease::Permit<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }
fn permit_traits_2() where for<'any> gossip::lease::Permit<'any>: std::fmt::Display {}
