//! Each public item of `gossip::state`, used as programs may use it.

fn batch_new() -> gossip::state::Batch { <gossip::state::Batch>::new() }
fn batch_set(it: gossip::state::Batch, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>) -> gossip::state::Batch { <gossip::state::Batch>::set(it, key, value) }
fn batch_set_with_ttl(it: gossip::state::Batch, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>, ttl: std::time::Duration) -> gossip::state::Batch { <gossip::state::Batch>::set_with_ttl(it, key, value, ttl) }
fn batch_remove(it: gossip::state::Batch, key: impl std::convert::Into<std::string::String>) -> gossip::state::Batch { <gossip::state::Batch>::remove(it, key) }
fn batch_is_empty(it: &gossip::state::Batch) -> bool { <gossip::state::Batch>::is_empty(it) }
fn batch_traits() where gossip::state::Batch: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn change_match(it: &gossip::state::Change) { match it {
    gossip::state::Change::Set { member: field_member, key: field_key, value: field_value, .. } => { let _: &gossip::NodeId = field_member; let _: &std::string::String = field_key; let _: &std::sync::Arc<[u8]> = field_value; }
    gossip::state::Change::Removed { member: field_member, key: field_key, .. } => { let _: &gossip::NodeId = field_member; let _: &std::string::String = field_key; }
    gossip::state::Change::Status { member: field_member, status: field_status, .. } => { let _: &gossip::NodeId = field_member; let _: &gossip::state::Status = field_status; }
    _ => {}
} }
fn change_traits() where gossip::state::Change: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn cursor_new(prefix: impl std::convert::Into<std::string::String>) -> gossip::state::Cursor { <gossip::state::Cursor>::new(prefix) }
fn cursor_next(it: &mut gossip::state::Cursor, latest: &gossip::state::Snapshot) -> std::option::Option<gossip::state::Change> { <gossip::state::Cursor>::next(it, latest) }
fn cursor_traits() where gossip::state::Cursor: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn flush_outcome_build_copied() { let _ = || -> gossip::state::FlushOutcome { gossip::state::FlushOutcome::Copied }; }
fn flush_outcome_build_only_member() { let _ = || -> gossip::state::FlushOutcome { gossip::state::FlushOutcome::OnlyMember }; }
fn flush_outcome_build_peers_lost() { let _ = || -> gossip::state::FlushOutcome { gossip::state::FlushOutcome::PeersLost }; }
fn flush_outcome_match(it: &gossip::state::FlushOutcome) { match it {
    gossip::state::FlushOutcome::Copied { .. } => {}
    gossip::state::FlushOutcome::OnlyMember { .. } => {}
    gossip::state::FlushOutcome::PeersLost { .. } => {}
    _ => {}
} }
fn flush_outcome_traits() where gossip::state::FlushOutcome: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::state::KEY_MAX;

const _: usize = gossip::state::KEY_OVERHEAD;

fn member_state_get<'it>(it: &'it gossip::state::MemberState, key: &str) -> std::option::Option<&'it [u8]> { <gossip::state::MemberState>::get(it, key) }
fn member_state_get_str<'it>(it: &'it gossip::state::MemberState, key: &str) -> std::option::Option<&'it str> { <gossip::state::MemberState>::get_str(it, key) }
fn member_state_iter<'it>(it: &'it gossip::state::MemberState) -> impl std::iter::Iterator<Item = (&'it str, &'it [u8])> { <gossip::state::MemberState>::iter(it) }
fn member_state_with_prefix<'a>(it: &'a gossip::state::MemberState, prefix: &str) -> impl std::iter::Iterator<Item = (&'a str, &'a [u8])> { <gossip::state::MemberState>::with_prefix(it, prefix) }
fn member_state_len(it: &gossip::state::MemberState) -> usize { <gossip::state::MemberState>::len(it) }
fn member_state_is_empty(it: &gossip::state::MemberState) -> bool { <gossip::state::MemberState>::is_empty(it) }
fn member_state_size(it: &gossip::state::MemberState) -> usize { <gossip::state::MemberState>::size(it) }
fn member_state_version(it: &gossip::state::MemberState) -> u64 { <gossip::state::MemberState>::version(it) }
fn member_state_status(it: &gossip::state::MemberState) -> gossip::state::Status { <gossip::state::MemberState>::status(it) }
fn member_state_versions_behind(it: &gossip::state::MemberState) -> u64 { <gossip::state::MemberState>::versions_behind(it) }
fn member_state_behind_for(it: &gossip::state::MemberState) -> std::time::Duration { <gossip::state::MemberState>::behind_for(it) }
fn member_state_exceeds_limits(it: &gossip::state::MemberState) -> bool { <gossip::state::MemberState>::exceeds_limits(it) }
fn member_state_traits() where gossip::state::MemberState: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn snapshot_of<'it>(it: &'it gossip::state::Snapshot, member: &gossip::NodeId) -> std::option::Option<&'it gossip::state::MemberState> { <gossip::state::Snapshot>::of(it, member) }
fn snapshot_iter<'it>(it: &'it gossip::state::Snapshot) -> impl std::iter::ExactSizeIterator<Item = (&'it gossip::NodeId, &'it gossip::state::MemberState)> { <gossip::state::Snapshot>::iter(it) }
fn snapshot_with_prefix<'a>(it: &'a gossip::state::Snapshot, prefix: &str) -> impl std::iter::Iterator<Item = (&'a gossip::NodeId, &'a str, &'a [u8])> { <gossip::state::Snapshot>::with_prefix(it, prefix) }
fn snapshot_traits() where gossip::state::Snapshot: std::clone::Clone + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn state_write(it: &gossip::state::State, batch: gossip::state::Batch) -> std::result::Result<u64, gossip::error::NodeError> { super::send(<gossip::state::State>::write(it, batch)).await }
async fn state_set(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::set(it, key, value).await }
async fn state_set_with_ttl(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>, ttl: std::time::Duration) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::set_with_ttl(it, key, value, ttl).await }
async fn state_remove(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::remove(it, key).await }
async fn state_flush(it: &gossip::state::State) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::state::State>::flush(it)).await }
async fn state_flush_with_outcome(it: &gossip::state::State) -> std::result::Result<gossip::state::FlushOutcome, gossip::error::Stopped> { super::send(<gossip::state::State>::flush_with_outcome(it)).await }
fn state_snapshot(it: &gossip::state::State) -> gossip::state::Snapshot { <gossip::state::State>::snapshot(it) }
fn state_of(it: &gossip::state::State, member: &gossip::NodeId) -> std::option::Option<gossip::state::MemberState> { <gossip::state::State>::of(it, member) }
fn state_subscribe(it: &gossip::state::State, prefix: impl std::convert::Into<std::string::String>) -> gossip::state::Subscription { <gossip::state::State>::subscribe(it, prefix) }
async fn state_caught_up(it: &gossip::state::State) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::state::State>::caught_up(it)).await }
async fn state_wait_for(it: &gossip::state::State, condition: impl std::ops::FnMut(&gossip::state::Snapshot) -> bool) -> std::result::Result<gossip::state::Snapshot, gossip::error::Stopped> { <gossip::state::State>::wait_for(it, condition).await }
async fn state_stats(it: &gossip::state::State) -> std::result::Result<gossip::state::Stats, gossip::error::Stopped> { super::send(<gossip::state::State>::stats(it)).await }
fn state_traits() where gossip::state::State: std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn stats_fields(it: &gossip::state::Stats) { let _: &u64 = &it.sent_bytes; let _: &u64 = &it.received_bytes; let _: &u64 = &it.pieces_lost; let _: &u64 = &it.backoffs; let _: &u64 = &it.transfers_failed; }
fn stats_traits() where gossip::state::Stats: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn status_build_live() { let _ = || -> gossip::state::Status { gossip::state::Status::Live }; }
fn status_build_stale() { let _ = || -> gossip::state::Status { gossip::state::Status::Stale }; }
fn status_build_gone() { let _ = || -> gossip::state::Status { gossip::state::Status::Gone }; }
fn status_match(it: &gossip::state::Status) { match it {
    gossip::state::Status::Live { .. } => {}
    gossip::state::Status::Stale { .. } => {}
    gossip::state::Status::Gone { .. } => {}
    _ => {}
} }
fn status_traits() where gossip::state::Status: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

async fn subscription_next(it: &mut gossip::state::Subscription) -> std::option::Option<gossip::state::Change> { super::send(<gossip::state::Subscription>::next(it)).await }
fn subscription_traits() where gossip::state::Subscription: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::state::VALUE_MAX;

fn write_error_build_key() { let _ = |len: usize| -> gossip::state::WriteError { gossip::state::WriteError::Key { len } }; }
fn write_error_build_value() { let _ = |key: std::string::String, len: usize| -> gossip::state::WriteError { gossip::state::WriteError::Value { key, len } }; }
fn write_error_build_full() { let _ = |size: usize, max: usize| -> gossip::state::WriteError { gossip::state::WriteError::Full { size, max } }; }
fn write_error_build_not_running() { let _ = || -> gossip::state::WriteError { gossip::state::WriteError::NotRunning }; }
fn write_error_match(it: &gossip::state::WriteError) { match it {
    gossip::state::WriteError::Key { .. } => {}
    gossip::state::WriteError::Value { .. } => {}
    gossip::state::WriteError::Full { .. } => {}
    gossip::state::WriteError::NotRunning { .. } => {}
    _ => {}
} }
fn write_error_traits() where gossip::error::NodeError: std::convert::From<gossip::state::WriteError> {}
fn write_error_traits_2() where gossip::state::WriteError: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
