//! Each public item of `gossip::voters`, used as programs may use it.

fn cause_build_dead() { let _ = || -> gossip::voters::Cause { gossip::voters::Cause::Dead }; }
fn cause_build_left() { let _ = || -> gossip::voters::Cause { gossip::voters::Cause::Left }; }
fn cause_match(it: &gossip::voters::Cause) { match it {
    gossip::voters::Cause::Dead { .. } => {}
    gossip::voters::Cause::Left { .. } => {}
} }
fn cause_traits() where gossip::voters::Cause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn cause_traits_2<'de>() { fn has<'de>() where gossip::voters::Cause: serde::de::Deserialize<'de> {} has(); }

fn cluster_version_fields(it: &gossip::voters::ClusterVersion) { let _: &gossip::core::Minor = &it.decided; let _: &std::option::Option<gossip::core::Minor> = &it.next; let _: &std::vec::Vec<gossip::NodeId> = &it.behind; }
fn cluster_version_traits() where gossip::voters::ClusterVersion: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn grant_build() { let _ = |owner: gossip::Identity, request: u64, token: gossip::lease::Epoch| -> gossip::voters::Grant { gossip::voters::Grant { owner, request, token } }; }
fn grant_traits() where gossip::voters::Grant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn grant_traits_2<'de>() { fn has<'de>() where gossip::voters::Grant: serde::de::Deserialize<'de> {} has(); }

fn lease_length_min() -> std::time::Duration { const { <gossip::voters::LeaseLength>::MIN } }
fn lease_length_max() -> std::time::Duration { const { <gossip::voters::LeaseLength>::MAX } }
fn lease_length_clamped(length: std::time::Duration) -> gossip::voters::LeaseLength { <gossip::voters::LeaseLength>::clamped(length) }
fn lease_length_get(it: gossip::voters::LeaseLength) -> std::time::Duration { <gossip::voters::LeaseLength>::get(it) }
fn lease_length_traits() where gossip::voters::LeaseLength: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn lease_length_traits_2<'de>() { fn has<'de>() where gossip::voters::LeaseLength: serde::de::Deserialize<'de> {} has(); }
fn lease_length_traits_3() where u32: std::convert::From<gossip::voters::LeaseLength> {}

fn on_eviction_build_return() { let _ = || -> gossip::voters::OnEviction { gossip::voters::OnEviction::Return }; }
fn on_eviction_build_stop() { let _ = || -> gossip::voters::OnEviction { gossip::voters::OnEviction::Stop }; }
fn on_eviction_match(it: &gossip::voters::OnEviction) { match it {
    gossip::voters::OnEviction::Return { .. } => {}
    gossip::voters::OnEviction::Stop { .. } => {}
} }
fn on_eviction_traits() where gossip::voters::OnEviction: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_status_build_unvoted() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::Unvoted }; }
fn quorum_status_build_in_quorum() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::InQuorum }; }
fn quorum_status_build_isolated() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::Isolated }; }
fn quorum_status_build_evicted() { let _ = || -> gossip::voters::QuorumStatus { gossip::voters::QuorumStatus::Evicted }; }
fn quorum_status_match(it: &gossip::voters::QuorumStatus) { match it {
    gossip::voters::QuorumStatus::Unvoted { .. } => {}
    gossip::voters::QuorumStatus::InQuorum { .. } => {}
    gossip::voters::QuorumStatus::Isolated { .. } => {}
    gossip::voters::QuorumStatus::Evicted { .. } => {}
} }
fn quorum_status_traits() where gossip::report::QuorumStatus: std::convert::From<gossip::voters::QuorumStatus> {}
fn quorum_status_traits_2() where gossip::voters::QuorumStatus: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn quorum_status_traits_3<'de>() { fn has<'de>() where gossip::voters::QuorumStatus: serde::de::Deserialize<'de> {} has(); }

fn storage_state_build_none() { let _ = || -> gossip::voters::StorageState { gossip::voters::StorageState::None }; }
fn storage_state_build_good() { let _ = || -> gossip::voters::StorageState { gossip::voters::StorageState::Good }; }
fn storage_state_build_failed() { let _ = || -> gossip::voters::StorageState { gossip::voters::StorageState::Failed }; }
fn storage_state_match(it: &gossip::voters::StorageState) { match it {
    gossip::voters::StorageState::None { .. } => {}
    gossip::voters::StorageState::Good { .. } => {}
    gossip::voters::StorageState::Failed { .. } => {}
} }
fn storage_state_traits() where gossip::report::Storage: std::convert::From<gossip::voters::StorageState> {}
fn storage_state_traits_2() where gossip::voters::StorageState: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspension_build() { let _ = |incarnation: gossip::Incarnation, since: gossip::lease::Epoch| -> gossip::voters::Suspension { gossip::voters::Suspension { incarnation, since } }; }
fn suspension_traits() where gossip::voters::Suspension: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspension_traits_2<'de>() { fn has<'de>() where gossip::voters::Suspension: serde::de::Deserialize<'de> {} has(); }

fn table_len<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>) -> usize { <gossip::voters::Table<K, V, MAX>>::len(it) }
fn table_is_empty<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>) -> bool { <gossip::voters::Table<K, V, MAX>>::is_empty(it) }
fn table_is_full<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>) -> bool { <gossip::voters::Table<K, V, MAX>>::is_full(it) }
fn table_get<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::voters::Table<K, V, MAX>, key: &K) -> std::option::Option<&'it V> { <gossip::voters::Table<K, V, MAX>>::get(it, key) }
fn table_contains<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::voters::Table<K, V, MAX>, key: &K) -> bool { <gossip::voters::Table<K, V, MAX>>::contains(it, key) }
fn table_insert<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::voters::Table<K, V, MAX>, key: K, value: V) -> bool { <gossip::voters::Table<K, V, MAX>>::insert(it, key, value) }
fn table_remove<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::voters::Table<K, V, MAX>, key: &K) -> std::option::Option<V> { <gossip::voters::Table<K, V, MAX>>::remove(it, key) }
fn table_retain<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::voters::Table<K, V, MAX>, wanted: impl std::ops::FnMut(&K, &V) -> bool) { <gossip::voters::Table<K, V, MAX>>::retain(it, wanted) }
fn table_iter<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::voters::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = (&'it K, &'it V)> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::voters::Table<K, V, MAX>>::iter(it) }
fn table_keys<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::voters::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = &'it K> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::voters::Table<K, V, MAX>>::keys(it) }
fn table_traits<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de> { fn has<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de>, gossip::voters::Table<K, V, MAX>: serde::de::Deserialize<'de> {} has::<K, V, MAX>(); }
fn table_traits_2<K, V, const MAX: usize>() { fn has<K, V, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::default::Default {} has::<K, V, MAX>(); }
fn table_traits_3<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send { fn has<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send, gossip::voters::Table<K, V, MAX>: std::marker::Send {} has::<K, V, MAX>(); }
fn table_traits_4<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync { fn has<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync, gossip::voters::Table<K, V, MAX>: std::marker::Sync {} has::<K, V, MAX>(); }
fn table_traits_5<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin { fn has<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin, gossip::voters::Table<K, V, MAX>: std::marker::Unpin {} has::<K, V, MAX>(); }
fn table_traits_6<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() { fn has<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: serde::ser::Serialize {} has::<K, V, MAX>(); }
fn table_traits_7<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() { fn has<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::clone::Clone {} has::<K, V, MAX>(); }
fn table_traits_8<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() { fn has<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::Eq {} has::<K, V, MAX>(); }
fn table_traits_9<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() { fn has<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::Ord {} has::<K, V, MAX>(); }
fn table_traits_10<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() { fn has<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::PartialEq {} has::<K, V, MAX>(); }
fn table_traits_11<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() { fn has<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::cmp::PartialOrd {} has::<K, V, MAX>(); }
fn table_traits_12<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() { fn has<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::fmt::Debug {} has::<K, V, MAX>(); }
fn table_traits_13<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() { fn has<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() where gossip::voters::Table<K, V, MAX>: std::hash::Hash {} has::<K, V, MAX>(); }

fn tombstone_build() { let _ = |incarnation: gossip::Incarnation, cause: gossip::voters::Cause, epoch: gossip::lease::Epoch| -> gossip::voters::Tombstone { gossip::voters::Tombstone { incarnation, cause, epoch } }; }
fn tombstone_traits() where gossip::voters::Tombstone: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn tombstone_traits_2<'de>() { fn has<'de>() where gossip::voters::Tombstone: serde::de::Deserialize<'de> {} has(); }

fn view_build() { let _ = |epoch: gossip::lease::Epoch, genesis: gossip::lease::ClusterId, electorate: gossip::voters::VoterConfig, vouch_for: gossip::voters::LeaseLength, gone: gossip::voters::Table<gossip::NodeId, gossip::voters::Tombstone, _>, floor: std::option::Option<gossip::Incarnation>, suspended: gossip::voters::Table<gossip::NodeId, gossip::voters::Suspension, _>, leases: gossip::voters::Table<gossip::lease::LeaseName, gossip::voters::Grant, _>| -> gossip::voters::View { gossip::voters::View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }; }
fn view_genesis(id: gossip::lease::ClusterId, voters: gossip::voters::Voters, lease_length: gossip::voters::LeaseLength) -> gossip::voters::View { <gossip::voters::View>::genesis(id, voters, lease_length) }
fn view_cluster_version(it: &gossip::voters::View) -> gossip::core::Minor { <gossip::voters::View>::cluster_version(it) }
fn view_is_gone(it: &gossip::voters::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> bool { <gossip::voters::View>::is_gone(it, id, incarnation) }
fn view_suspension(it: &gossip::voters::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> std::option::Option<gossip::voters::Suspension> { <gossip::voters::View>::suspension(it, id, incarnation) }
fn view_is_good(it: &gossip::voters::View, id: &gossip::NodeId, incarnation: gossip::Incarnation) -> bool { <gossip::voters::View>::is_good(it, id, incarnation) }
fn view_outranks<'it>(it: &'it gossip::voters::View, node: &gossip::Identity) -> std::option::Option<&'it gossip::Identity> { <gossip::voters::View>::outranks(it, node) }
fn view_hash(it: &gossip::voters::View) -> u64 { <gossip::voters::View>::hash(it) }
fn view_traits() where for<'any> gossip::report::View: std::convert::From<&'any gossip::voters::View> {}
fn view_traits_2() where gossip::voters::View: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn view_traits_3<'de>() { fn has<'de>() where gossip::voters::View: serde::de::Deserialize<'de> {} has(); }

fn view_watch_current(it: &gossip::voters::ViewWatch) -> std::option::Option<std::sync::Arc<gossip::voters::View>> { <gossip::voters::ViewWatch>::current(it) }
async fn view_watch_next(it: &mut gossip::voters::ViewWatch) -> std::result::Result<std::sync::Arc<gossip::voters::View>, gossip::error::Stopped> { super::send(<gossip::voters::ViewWatch>::next(it)).await }
fn view_watch_traits() where gossip::voters::ViewWatch: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voter_condition_build_well() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::Well }; }
fn voter_condition_build_silent() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::Silent }; }
fn voter_condition_build_disk_lost() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::DiskLost }; }
fn voter_condition_build_disk_failed() { let _ = || -> gossip::voters::VoterCondition { gossip::voters::VoterCondition::DiskFailed }; }
fn voter_condition_match(it: &gossip::voters::VoterCondition) { match it {
    gossip::voters::VoterCondition::Well { .. } => {}
    gossip::voters::VoterCondition::Silent { .. } => {}
    gossip::voters::VoterCondition::DiskLost { .. } => {}
    gossip::voters::VoterCondition::DiskFailed { .. } => {}
    _ => {}
} }
fn voter_condition_traits() where gossip::report::VoterCondition: std::convert::From<gossip::voters::VoterCondition> {}
fn voter_condition_traits_2() where gossip::voters::VoterCondition: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voter_config_build() { let _ = |since: gossip::lease::Epoch, voters: gossip::voters::Voters, next: std::option::Option<gossip::voters::Voters>| -> gossip::voters::VoterConfig { gossip::voters::VoterConfig { since, voters, next } }; }
fn voter_config_votes(it: &gossip::voters::VoterConfig, storage: &gossip::member::StorageId) -> bool { <gossip::voters::VoterConfig>::votes(it, storage) }
fn voter_config_vouches(it: &gossip::voters::VoterConfig, storage: &gossip::member::StorageId) -> bool { <gossip::voters::VoterConfig>::vouches(it, storage) }
fn voter_config_majority(it: &gossip::voters::VoterConfig, agrees: impl std::ops::Fn(&gossip::member::StorageId) -> bool) -> bool { <gossip::voters::VoterConfig>::majority(it, agrees) }
fn voter_config_traits() where gossip::voters::VoterConfig: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn voter_config_traits_2<'de>() { fn has<'de>() where gossip::voters::VoterConfig: serde::de::Deserialize<'de> {} has(); }

fn voter_health_fields(it: &gossip::voters::VoterHealth) { let _: &gossip::lease::ClusterId = &it.genesis; let _: &std::vec::Vec<(gossip::NodeId, gossip::voters::VoterCondition)> = &it.voters; }
fn voter_health_may_fail(it: &gossip::voters::VoterHealth) -> std::option::Option<usize> { <gossip::voters::VoterHealth>::may_fail(it) }
fn voter_health_is_lost(it: &gossip::voters::VoterHealth) -> bool { <gossip::voters::VoterHealth>::is_lost(it) }
fn voter_health_all_well(it: &gossip::voters::VoterHealth) -> bool { <gossip::voters::VoterHealth>::all_well(it) }
fn voter_health_traits() where gossip::voters::VoterHealth: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn voters_alias(it: gossip::voters::Voters) { let _: gossip::voters::Table<gossip::member::StorageId, gossip::NodeId, _> = it; }
