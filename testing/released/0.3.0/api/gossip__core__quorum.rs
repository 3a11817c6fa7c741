//! Each public item of `gossip::core::quorum`, used as programs may use it.

fn delta_build_set_vouch() { let _ = |field_0: gossip::core::quorum::LeaseLength| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::SetVouch(field_0) }; }

use gossip::core::quorum::RegisterContext as _;
use gossip::core::register::Desk as _;
fn desk_build<'a>() { let _ = |now: std::time::Duration, view: &'a gossip::View, hash: u64, own: gossip::StorageId, incarnation: gossip::Incarnation, journal: &'a mut gossip::core::quorum::HardState, outputs: &'a mut gossip::core::quorum::Outputs, rng: &'a mut _| -> gossip::core::quorum::Desk<'a> { gossip::core::quorum::Desk { now, view, hash, own, incarnation, journal, outputs, rng } }; }

fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::core::quorum::LeaseLength>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }

use gossip::core::quorum::VoterConfig as _;
fn electorate_majority(it: &gossip::core::quorum::Electorate, agrees: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { <gossip::core::quorum::Electorate>::majority(it, agrees) }

fn founders_build() { let _ = |voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::LeaseLength| -> gossip::core::quorum::Founders { gossip::core::quorum::Founders { voters, vouch_for } }; }
fn founders_id(it: &gossip::core::quorum::Founders) -> gossip::ClusterId { <gossip::core::quorum::Founders>::id(it) }

const _: usize = gossip::core::quorum::GONE_MAX;

use gossip::core::quorum::Tombstone as _;

use gossip::core::quorum::Journal as _;
fn journal_new(found: gossip::core::quorum::Durable, disk: bool) -> gossip::core::quorum::HardState { <gossip::core::quorum::HardState>::new(found, disk) }
fn journal_stored<'it>(it: &'it gossip::core::quorum::HardState) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::HardState>::stored(it) }
fn journal_newest<'it>(it: &'it gossip::core::quorum::HardState) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::HardState>::newest(it) }
fn journal_is_settled(it: &gossip::core::quorum::HardState) -> bool { <gossip::core::quorum::HardState>::is_settled(it) }
fn journal_is_broken(it: &gossip::core::quorum::HardState) -> bool { <gossip::core::quorum::HardState>::is_broken(it) }
fn journal_storage(it: &gossip::core::quorum::HardState) -> gossip::StorageState { <gossip::core::quorum::HardState>::storage(it) }
fn journal_version(it: &gossip::core::quorum::HardState) -> u64 { <gossip::core::quorum::HardState>::version(it) }
fn journal_written_version(it: &gossip::core::quorum::HardState) -> u64 { <gossip::core::quorum::HardState>::written_version(it) }
fn journal_ballots<'it>(it: &'it gossip::core::quorum::HardState) -> &'it gossip::core::register::Ballots { <gossip::core::quorum::HardState>::ballots(it) }
fn journal_change<R>(it: &mut gossip::core::quorum::HardState, change: impl std::ops::FnOnce(&mut gossip::core::quorum::Durable) -> R) -> R { <gossip::core::quorum::HardState>::change::<R>(it, change) }
fn journal_change_ballots(it: &mut gossip::core::quorum::HardState, act: impl std::ops::FnOnce(&mut gossip::core::register::Ballots) -> gossip::wire::RegisterMessage) -> gossip::wire::RegisterMessage { <gossip::core::quorum::HardState>::change_ballots(it, act) }
fn journal_poll_write<'it>(it: &'it mut gossip::core::quorum::HardState) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::HardState>::poll_write(it) }
fn journal_writing<'it>(it: &'it gossip::core::quorum::HardState) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::HardState>::writing(it) }
fn journal_on_written(it: &mut gossip::core::quorum::HardState, good: bool) { <gossip::core::quorum::HardState>::on_written(it, good) }
fn journal_give_up(it: &mut gossip::core::quorum::HardState) { <gossip::core::quorum::HardState>::give_up(it) }
fn journal_view<'it>(it: &'it gossip::core::quorum::HardState) -> std::option::Option<&'it std::sync::Arc<gossip::View>> { <gossip::core::quorum::HardState>::view(it) }
fn journal_newest_epoch(it: &gossip::core::quorum::HardState) -> std::option::Option<gossip::Epoch> { <gossip::core::quorum::HardState>::newest_epoch(it) }
fn journal_traits() where gossip::core::quorum::HardState: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::core::quorum::LEASES_MAX;

use gossip::core::quorum::VouchFor as _;
fn vouch_for_min() -> std::time::Duration { const { <gossip::core::quorum::LeaseLength>::MIN } }
fn vouch_for_max() -> std::time::Duration { const { <gossip::core::quorum::LeaseLength>::MAX } }
fn vouch_for_clamped(length: std::time::Duration) -> gossip::core::quorum::LeaseLength { <gossip::core::quorum::LeaseLength>::clamped(length) }
fn vouch_for_get(it: gossip::core::quorum::LeaseLength) -> std::time::Duration { <gossip::core::quorum::LeaseLength>::get(it) }
fn vouch_for_traits() where gossip::core::quorum::LeaseLength: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn vouch_for_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::LeaseLength: serde::de::Deserialize<'de> {} has(); }
fn vouch_for_traits_3() where u32: std::convert::From<gossip::core::quorum::LeaseLength> {}

fn names_alias(it: gossip::core::quorum::Names) { let _: gossip::core::quorum::Table<gossip::NodeId, (), { gossip::core::quorum::VOTERS_MAX }> = it; }

use gossip::core::quorum::Sighting as _;
fn sighting_build() { let _ = |opinion: gossip::Opinion, heard: std::time::Duration, outlived: bool, deaf: bool, isolated: bool| -> gossip::core::quorum::Observation { gossip::core::quorum::Observation { opinion, heard, outlived, deaf, isolated } }; }
fn sighting_traits() where gossip::core::quorum::Observation: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::quorum::Witness as _;
fn witness_sight<This: gossip::core::quorum::Observations>(it: &This, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Observation> { <This as gossip::core::quorum::Observations>::sight(it, subject) }
fn witness_suspects<This: gossip::core::quorum::Observations>(it: &This) -> std::vec::Vec<gossip::core::quorum::Subject> { <This as gossip::core::quorum::Observations>::suspects(it) }
fn witness_trusts<This: gossip::core::quorum::Observations>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { <This as gossip::core::quorum::Observations>::trusts(it, voter, name) }
fn witness_heard_since<This: gossip::core::quorum::Observations>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Observations>::heard_since(it, voter, name) }
fn witness_round_trip<This: gossip::core::quorum::Observations>(it: &This, _voter: &gossip::StorageId, _name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Observations>::round_trip(it, _voter, _name) }
fn witness_identity<This: gossip::core::quorum::Observations>(it: &This, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { <This as gossip::core::quorum::Observations>::identity(it, name) }
fn witness_absent_since<This: gossip::core::quorum::Observations>(it: &This, _subject: &gossip::core::quorum::Subject) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Observations>::absent_since(it, _subject) }
fn witness_observers<This: gossip::core::quorum::Observations>(it: &This, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { <This as gossip::core::quorum::Observations>::observers(it, subject) }
fn witness_dyn(it: &dyn gossip::core::quorum::Observations) {  }
struct OwnWitness<This>(This);
impl<This> gossip::core::quorum::Observations for OwnWitness<This> {
    fn sight(self: &Self, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Observation> { loop {} }
    fn suspects(self: &Self) -> std::vec::Vec<gossip::core::quorum::Subject> { loop {} }
    fn trusts(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { loop {} }
    fn heard_since(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { loop {} }
    fn identity(self: &Self, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { loop {} }
    fn observers(self: &Self, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { loop {} }
}

fn quorum_storage_failed<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::storage_failed(it) }
fn quorum_set_awaiting_seeds<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, waits: bool) { <gossip::core::quorum::Quorum<R>>::set_awaiting_seeds(it, waits) }
fn quorum_note_cluster_epoch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, epoch: std::option::Option<gossip::Epoch>) { <gossip::core::quorum::Quorum<R>>::note_cluster_epoch(it, epoch) }
fn quorum_newest_decision<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> std::option::Option<gossip::wire::Message> { <gossip::core::quorum::Quorum<R>>::newest_decision(it) }
fn quorum_handle_probe_reply<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, question: u32, id: &gossip::NodeId, incarnation: gossip::Incarnation) { <gossip::core::quorum::Quorum<R>>::handle_probe_reply(it, now, question, id, incarnation) }
fn quorum_handle_address_unknown<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, question: u32) { <gossip::core::quorum::Quorum<R>>::handle_address_unknown(it, question) }
fn quorum_handle_local_pause<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) { <gossip::core::quorum::Quorum<R>>::handle_local_pause(it, length) }
fn quorum_standing<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::QuorumStatus { <gossip::core::quorum::Quorum<R>>::standing(it) }
fn quorum_vouch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, whom: &gossip::Identity, receipt: gossip::core::quorum::Moment) -> std::option::Option<(gossip::Epoch, gossip::core::quorum::LeaseLength)> { <gossip::core::quorum::Quorum<R>>::vouch(it, whom, receipt) }
fn quorum_handle_voucher<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, voter: gossip::StorageId, electorate: gossip::Epoch, length: gossip::core::quorum::LeaseLength, sent: gossip::core::quorum::Moment) { <gossip::core::quorum::Quorum<R>>::handle_voucher(it, voter, electorate, length, sent) }
fn quorum_handle_own_refusal<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::handle_own_refusal(it) }
fn quorum_ignores_floor_refusal<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, floor: gossip::Incarnation) -> bool { <gossip::core::quorum::Quorum<R>>::ignores_floor_refusal(it, floor) }
fn quorum_set_lease_length<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Quorum<R>>::set_lease_length(it, length) }
fn quorum_raise_cluster_version<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, level: gossip::wire::Minor) { <gossip::core::quorum::Quorum<R>>::raise_cluster_version(it, level) }
fn quorum_abort_reconfig<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::abort_reconfig(it) }
fn quorum_is_idle<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::is_idle(it) }
fn quorum_handle_message<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations), sender: gossip::core::quorum::Recipient, envelope: &gossip::wire::Envelope) { <gossip::core::quorum::Quorum<R>>::handle_message(it, now, seen, sender, envelope) }
fn quorum_handle_timeout<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations)) { <gossip::core::quorum::Quorum<R>>::handle_timeout(it, now, seen) }
fn quorum_handle_exit<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations), notice: &gossip::exit::ExitNotice) { <gossip::core::quorum::Quorum<R>>::handle_exit(it, now, seen, notice) }
fn quorum_handle_written<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, seen: &(dyn gossip::core::quorum::Observations), good: bool) { <gossip::core::quorum::Quorum<R>>::handle_written(it, now, seen, good) }
fn quorum_disable_storage<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::disable_storage(it) }

use gossip::core::register::Register as _;
fn register_propose<This: gossip::core::quorum::Register>(it: &mut This, cx: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::propose(it, cx, delta) }
fn register_handle_message<This: gossip::core::quorum::Register>(it: &mut This, cx: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_message(it, cx, from, message) }
fn register_handle_timeout<This: gossip::core::quorum::Register>(it: &mut This, cx: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_timeout(it, cx) }
struct OwnRegister<This>(This);
impl<This> gossip::core::quorum::Register for OwnRegister<This> where Self: std::fmt::Debug {
    fn rebase(self: &mut Self, now: std::time::Duration) { loop {} }
    fn propose(self: &mut Self, cx: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_message(self: &mut Self, cx: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_timeout(self: &mut Self, cx: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn poll_timeout(self: &Self) -> std::option::Option<std::time::Duration> { loop {} }
    fn is_busy(self: &Self, now: std::time::Duration) -> bool { loop {} }
}

use gossip::core::quorum::Wish as _;
fn wish_build_acquire() { let _ = |lease: gossip::LeaseName| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Acquire { lease } }; }
fn wish_build_release() { let _ = |lease: gossip::LeaseName, token: gossip::Epoch| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Release { lease, token } }; }
fn wish_build_leave() { let _ = || -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Leave }; }
fn wish_build_change() { let _ = |voters: gossip::core::quorum::Names, since: gossip::Epoch| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Change { voters, since } }; }
fn wish_build_set_vouch() { let _ = |length: gossip::core::quorum::LeaseLength| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::SetVouch { length } }; }
fn wish_build_unseal() { let _ = |since: gossip::Epoch| -> gossip::core::quorum::RequestKind { gossip::core::quorum::RequestKind::Unseal { since } }; }
fn wish_match(it: &gossip::core::quorum::RequestKind) { match it {
    gossip::core::quorum::RequestKind::Acquire { .. } => {}
    gossip::core::quorum::RequestKind::Release { .. } => {}
    gossip::core::quorum::RequestKind::Leave { .. } => {}
    gossip::core::quorum::RequestKind::Change { .. } => {}
    gossip::core::quorum::RequestKind::SetVouch { .. } => {}
    gossip::core::quorum::RequestKind::Unseal { .. } => {}
} }
fn wish_traits() where gossip::core::quorum::RequestKind: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn wish_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::RequestKind: serde::de::Deserialize<'de> {} has(); }

const _: usize = gossip::core::quorum::SUSPENDED_MAX;

fn settings_build() { let _ = |founders: std::vec::Vec<gossip::NodeId>, vouch_for: gossip::core::quorum::LeaseLength, rho: f64, margin: std::time::Duration, interval: std::time::Duration, ballot_timeout: std::time::Duration, answer_max: std::time::Duration, deaf_after: std::time::Duration| -> gossip::core::quorum::Settings { gossip::core::quorum::Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } }; }

fn subjects_alias(it: gossip::core::quorum::Subjects) { let _: gossip::core::quorum::Table<gossip::NodeId, gossip::Incarnation, _> = it; }

const _: usize = gossip::core::quorum::VOTERS_MAX;

fn voters_alias(it: gossip::core::quorum::Voters) { let _: gossip::core::quorum::Table<gossip::StorageId, gossip::NodeId, { gossip::core::quorum::VOTERS_MAX }> = it; }

fn call_lease_of(voucher: gossip::core::quorum::LeaseLength, rho: f64, margin: std::time::Duration) -> std::time::Duration { gossip::core::quorum::lease_of(voucher, rho, margin) }

fn call_majority(voters: &gossip::core::quorum::Voters, agrees: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { gossip::core::quorum::majority(voters, agrees) }
