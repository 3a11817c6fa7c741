//! Each public item of `gossip::state`, used as programs may use it.

const _: usize = gossip::state::KEY_MAX;

const _: usize = gossip::state::KEY_OVERHEAD;

fn member_state_versions_behind(it: &gossip::state::MemberState) -> u64 { <gossip::state::MemberState>::versions_behind(it) }
fn member_state_behind_for(it: &gossip::state::MemberState) -> std::time::Duration { <gossip::state::MemberState>::behind_for(it) }
fn member_state_exceeds_limits(it: &gossip::state::MemberState) -> bool { <gossip::state::MemberState>::exceeds_limits(it) }

async fn state_write(it: &gossip::state::State, batch: gossip::state::Batch) -> std::result::Result<u64, gossip::error::NodeError> { super::send(<gossip::state::State>::write(it, batch)).await }
async fn state_set(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::set(it, key, value).await }
async fn state_set_with_ttl(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>, value: impl std::convert::Into<std::vec::Vec<u8>>, ttl: std::time::Duration) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::set_with_ttl(it, key, value, ttl).await }
async fn state_remove(it: &gossip::state::State, key: impl std::convert::Into<std::string::String>) -> std::result::Result<u64, gossip::error::NodeError> { <gossip::state::State>::remove(it, key).await }
async fn state_flush(it: &gossip::state::State) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::state::State>::flush(it)).await }
async fn state_caught_up(it: &gossip::state::State) -> std::result::Result<(), gossip::error::Stopped> { super::send(<gossip::state::State>::caught_up(it)).await }
async fn state_wait_for(it: &gossip::state::State, condition: impl std::ops::FnMut(&gossip::state::Snapshot) -> bool) -> std::result::Result<gossip::state::Snapshot, gossip::error::Stopped> { <gossip::state::State>::wait_for(it, condition).await }
async fn state_stats(it: &gossip::state::State) -> std::result::Result<gossip::state::Stats, gossip::error::Stopped> { super::send(<gossip::state::State>::stats(it)).await }

const _: usize = gossip::state::VALUE_MAX;

fn write_error_traits() where gossip::error::NodeError: std::convert::From<gossip::state::WriteError> {}
