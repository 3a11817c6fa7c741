//! Each public item of `gossip::core::quorum`, used as programs may use it.

fn cause_build_dead() { let _ = || -> gossip::core::quorum::Cause { gossip::core::quorum::Cause::Dead }; }
fn cause_build_left() { let _ = || -> gossip::core::quorum::Cause { gossip::core::quorum::Cause::Left }; }
fn cause_match(it: &gossip::core::quorum::Cause) { match it {
    gossip::core::quorum::Cause::Dead { .. } => {}
    gossip::core::quorum::Cause::Left { .. } => {}
} }
fn cause_traits() where gossip::core::quorum::Cause: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn cause_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Cause: serde::de::Deserialize<'de> {} has(); }

fn delta_build_suspend() { let _ = |field_0: gossip::core::quorum::Subjects| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Suspend(field_0) }; }
fn delta_build_restore() { let _ = |field_0: gossip::core::quorum::Subject| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Restore(field_0) }; }
fn delta_build_evict() { let _ = |field_0: gossip::core::quorum::Subjects| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Evict(field_0) }; }
fn delta_build_acquire() { let _ = |lease: gossip::LeaseName, owner: gossip::Identity, request: u64| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Acquire { lease, owner, request } }; }
fn delta_build_release() { let _ = |lease: gossip::LeaseName, owner: gossip::Identity, token: gossip::Epoch| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Release { lease, owner, token } }; }
fn delta_build_leave() { let _ = |field_0: gossip::core::quorum::Subject| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Leave(field_0) }; }
fn delta_build_seal() { let _ = |field_0: gossip::core::quorum::Voters| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Seal(field_0) }; }
fn delta_build_unseal() { let _ = || -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Unseal }; }
fn delta_build_change() { let _ = || -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::Change }; }
fn delta_build_set_vouch() { let _ = |field_0: gossip::core::quorum::VouchFor| -> gossip::core::quorum::Delta { gossip::core::quorum::Delta::SetVouch(field_0) }; }
fn delta_match(it: &gossip::core::quorum::Delta) { match it {
    gossip::core::quorum::Delta::Suspend { .. } => {}
    gossip::core::quorum::Delta::Restore { .. } => {}
    gossip::core::quorum::Delta::Evict { .. } => {}
    gossip::core::quorum::Delta::Acquire { .. } => {}
    gossip::core::quorum::Delta::Release { .. } => {}
    gossip::core::quorum::Delta::Leave { .. } => {}
    gossip::core::quorum::Delta::Seal { .. } => {}
    gossip::core::quorum::Delta::Unseal { .. } => {}
    gossip::core::quorum::Delta::Change { .. } => {}
    gossip::core::quorum::Delta::SetVouch { .. } => {}
} }
fn delta_traits() where gossip::core::quorum::Delta: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn delta_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Delta: serde::de::Deserialize<'de> {} has(); }

use gossip::core::register::Desk as _;
fn desk_build<'a>() { let _ = |now: std::time::Duration, view: &'a gossip::View, hash: u64, own: gossip::StorageId, incarnation: gossip::Incarnation, journal: &'a mut gossip::core::quorum::Journal, outputs: &'a mut gossip::core::quorum::Outputs, rng: &'a mut _| -> gossip::core::quorum::Desk<'a> { gossip::core::quorum::Desk { now, view, hash, own, incarnation, journal, outputs, rng } }; }
fn desk_traits<'a>() { fn has<'a>() where gossip::core::quorum::Desk<'a>: std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has(); }

fn durable_build() { let _ = |founders: std::option::Option<gossip::core::quorum::Founders>, view: std::option::Option<std::sync::Arc<gossip::View>>, ballots: gossip::core::register::Ballots, vouch_for_max: std::option::Option<gossip::core::quorum::VouchFor>| -> gossip::core::quorum::Durable { gossip::core::quorum::Durable { founders, view, ballots, vouch_for_max } }; }
fn durable_begins_at(it: &gossip::core::quorum::Durable, next: gossip::Incarnation) -> gossip::Incarnation { <gossip::core::quorum::Durable>::begins_at(it, next) }
fn durable_traits() where gossip::core::quorum::Durable: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn durable_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Durable: serde::de::Deserialize<'de> {} has(); }

fn electorate_build() { let _ = |since: gossip::Epoch, voters: gossip::core::quorum::Voters, next: std::option::Option<gossip::core::quorum::Voters>| -> gossip::core::quorum::Electorate { gossip::core::quorum::Electorate { since, voters, next } }; }
fn electorate_votes(it: &gossip::core::quorum::Electorate, storage: &gossip::StorageId) -> bool { <gossip::core::quorum::Electorate>::votes(it, storage) }
fn electorate_vouches(it: &gossip::core::quorum::Electorate, storage: &gossip::StorageId) -> bool { <gossip::core::quorum::Electorate>::vouches(it, storage) }
fn electorate_majority(it: &gossip::core::quorum::Electorate, says: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { <gossip::core::quorum::Electorate>::majority(it, says) }
fn electorate_traits() where gossip::core::quorum::Electorate: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn electorate_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Electorate: serde::de::Deserialize<'de> {} has(); }

fn founders_build() { let _ = |voters: gossip::core::quorum::Voters, vouch_for: gossip::core::quorum::VouchFor| -> gossip::core::quorum::Founders { gossip::core::quorum::Founders { voters, vouch_for } }; }
fn founders_id(it: &gossip::core::quorum::Founders) -> gossip::GenesisId { <gossip::core::quorum::Founders>::id(it) }
fn founders_view(it: &gossip::core::quorum::Founders) -> gossip::View { <gossip::core::quorum::Founders>::view(it) }
fn founders_names(it: &gossip::core::quorum::Founders) -> std::vec::Vec<gossip::NodeId> { <gossip::core::quorum::Founders>::names(it) }
fn founders_has(it: &gossip::core::quorum::Founders, storage: &gossip::StorageId) -> bool { <gossip::core::quorum::Founders>::has(it, storage) }
fn founders_traits() where gossip::core::quorum::Founders: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn founders_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Founders: serde::de::Deserialize<'de> {} has(); }

const _: usize = gossip::core::quorum::GONE_MAX;

fn gone_build() { let _ = |incarnation: gossip::Incarnation, cause: gossip::core::quorum::Cause, epoch: gossip::Epoch| -> gossip::core::quorum::Gone { gossip::core::quorum::Gone { incarnation, cause, epoch } }; }
fn gone_traits() where gossip::core::quorum::Gone: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn gone_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Gone: serde::de::Deserialize<'de> {} has(); }

fn grant_build() { let _ = |owner: gossip::Identity, request: u64, token: gossip::Epoch| -> gossip::core::quorum::Grant { gossip::core::quorum::Grant { owner, request, token } }; }
fn grant_traits() where gossip::core::quorum::Grant: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn grant_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Grant: serde::de::Deserialize<'de> {} has(); }

fn inapplicable_build_moot() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Moot }; }
fn inapplicable_build_barred() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Barred }; }
fn inapplicable_build_held() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Held }; }
fn inapplicable_build_earlier_life() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::EarlierLife }; }
fn inapplicable_build_votes() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Votes }; }
fn inapplicable_build_full() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Full }; }
fn inapplicable_build_sealed() { let _ = || -> gossip::core::quorum::Inapplicable { gossip::core::quorum::Inapplicable::Sealed }; }
fn inapplicable_match(it: &gossip::core::quorum::Inapplicable) { match it {
    gossip::core::quorum::Inapplicable::Moot { .. } => {}
    gossip::core::quorum::Inapplicable::Barred { .. } => {}
    gossip::core::quorum::Inapplicable::Held { .. } => {}
    gossip::core::quorum::Inapplicable::EarlierLife { .. } => {}
    gossip::core::quorum::Inapplicable::Votes { .. } => {}
    gossip::core::quorum::Inapplicable::Full { .. } => {}
    gossip::core::quorum::Inapplicable::Sealed { .. } => {}
    _ => {}
} }
fn inapplicable_traits() where gossip::core::quorum::Inapplicable: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn journal_new(found: gossip::core::quorum::Durable, disk: bool) -> gossip::core::quorum::Journal { <gossip::core::quorum::Journal>::new(found, disk) }
fn journal_stored<'it>(it: &'it gossip::core::quorum::Journal) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::Journal>::stored(it) }
fn journal_newest<'it>(it: &'it gossip::core::quorum::Journal) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::Journal>::newest(it) }
fn journal_is_settled(it: &gossip::core::quorum::Journal) -> bool { <gossip::core::quorum::Journal>::is_settled(it) }
fn journal_is_broken(it: &gossip::core::quorum::Journal) -> bool { <gossip::core::quorum::Journal>::is_broken(it) }
fn journal_storage(it: &gossip::core::quorum::Journal) -> gossip::StorageState { <gossip::core::quorum::Journal>::storage(it) }
fn journal_version(it: &gossip::core::quorum::Journal) -> u64 { <gossip::core::quorum::Journal>::version(it) }
fn journal_written_version(it: &gossip::core::quorum::Journal) -> u64 { <gossip::core::quorum::Journal>::written_version(it) }
fn journal_ballots<'it>(it: &'it gossip::core::quorum::Journal) -> &'it gossip::core::register::Ballots { <gossip::core::quorum::Journal>::ballots(it) }
fn journal_change<R>(it: &mut gossip::core::quorum::Journal, change: impl std::ops::FnOnce(&mut gossip::core::quorum::Durable) -> R) -> R { <gossip::core::quorum::Journal>::change::<R>(it, change) }
fn journal_change_ballots(it: &mut gossip::core::quorum::Journal, act: impl std::ops::FnOnce(&mut gossip::core::register::Ballots) -> gossip::wire::RegisterMessage) -> gossip::wire::RegisterMessage { <gossip::core::quorum::Journal>::change_ballots(it, act) }
fn journal_poll_write<'it>(it: &'it mut gossip::core::quorum::Journal) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Journal>::poll_write(it) }
fn journal_writing<'it>(it: &'it gossip::core::quorum::Journal) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Journal>::writing(it) }
fn journal_on_written(it: &mut gossip::core::quorum::Journal, good: bool) { <gossip::core::quorum::Journal>::on_written(it, good) }
fn journal_give_up(it: &mut gossip::core::quorum::Journal) { <gossip::core::quorum::Journal>::give_up(it) }
fn journal_view<'it>(it: &'it gossip::core::quorum::Journal) -> std::option::Option<&'it std::sync::Arc<gossip::View>> { <gossip::core::quorum::Journal>::view(it) }
fn journal_newest_epoch(it: &gossip::core::quorum::Journal) -> std::option::Option<gossip::Epoch> { <gossip::core::quorum::Journal>::newest_epoch(it) }
fn journal_traits() where gossip::core::quorum::Journal: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const _: usize = gossip::core::quorum::LEASES_MAX;

fn load_build() { let _ = |outputs: usize, adopted: usize, cases: usize, inquiries: usize, requests: usize, steps: usize, snapshots: usize| -> gossip::core::quorum::Load { gossip::core::quorum::Load { outputs, adopted, cases, inquiries, requests, steps, snapshots } }; }
fn load_traits() where gossip::core::quorum::Load: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn moment_build() { let _ = |boot: std::time::Duration, raw: std::time::Duration| -> gossip::core::quorum::Moment { gossip::core::quorum::Moment { boot, raw } }; }
fn moment_plus(it: gossip::core::quorum::Moment, length: std::time::Duration) -> gossip::core::quorum::Moment { <gossip::core::quorum::Moment>::plus(it, length) }
fn moment_latest(it: gossip::core::quorum::Moment, other: gossip::core::quorum::Moment) -> gossip::core::quorum::Moment { <gossip::core::quorum::Moment>::latest(it, other) }
fn moment_passed_on_either(it: gossip::core::quorum::Moment, now: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Moment>::passed_on_either(it, now) }
fn moment_passed_on_both(it: gossip::core::quorum::Moment, now: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Moment>::passed_on_both(it, now) }
fn moment_traits() where gossip::core::quorum::Moment: std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::From<gossip::Now> + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn names_alias(it: gossip::core::quorum::Names) -> gossip::core::quorum::Table<gossip::NodeId, (), { gossip::core::quorum::VOTERS_MAX }> { it }

fn output_build_send() { let _ = |to: gossip::core::quorum::Recipient, message: gossip::wire::Message| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Send { to, message } }; }
fn output_build_adopted() { let _ = |view: std::sync::Arc<gossip::View>, before: std::option::Option<std::sync::Arc<gossip::View>>, decided_here: bool| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Adopted { view, before, decided_here } }; }
fn output_build_call() { let _ = |member: gossip::wire::Key, question: u32| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Call { member, question } }; }
fn output_build_below_floor() { let _ = |floor: gossip::Incarnation| -> gossip::core::quorum::Output { gossip::core::quorum::Output::BelowFloor { floor } }; }
fn output_build_event() { let _ = |field_0: gossip::Event| -> gossip::core::quorum::Output { gossip::core::quorum::Output::Event(field_0) }; }
fn output_match(it: &gossip::core::quorum::Output) { match it {
    gossip::core::quorum::Output::Send { .. } => {}
    gossip::core::quorum::Output::Adopted { .. } => {}
    gossip::core::quorum::Output::Call { .. } => {}
    gossip::core::quorum::Output::BelowFloor { .. } => {}
    gossip::core::quorum::Output::Event { .. } => {}
} }
fn output_traits() where gossip::core::quorum::Output: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn outputs_push(it: &mut gossip::core::quorum::Outputs, output: gossip::core::quorum::Output, version: u64) { <gossip::core::quorum::Outputs>::push(it, output, version) }
fn outputs_pop(it: &mut gossip::core::quorum::Outputs, written: u64) -> std::option::Option<gossip::core::quorum::Output> { <gossip::core::quorum::Outputs>::pop(it, written) }
fn outputs_forget_unwritten(it: &mut gossip::core::quorum::Outputs, written: u64) { <gossip::core::quorum::Outputs>::forget_unwritten(it, written) }
fn outputs_len(it: &gossip::core::quorum::Outputs) -> usize { <gossip::core::quorum::Outputs>::len(it) }
fn outputs_is_empty(it: &gossip::core::quorum::Outputs) -> bool { <gossip::core::quorum::Outputs>::is_empty(it) }
fn outputs_adopted(it: &gossip::core::quorum::Outputs) -> usize { <gossip::core::quorum::Outputs>::adopted(it) }
fn outputs_dropped(it: &gossip::core::quorum::Outputs) -> u64 { <gossip::core::quorum::Outputs>::dropped(it) }
fn outputs_traits() where gossip::core::quorum::Outputs: std::clone::Clone + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn quorum_hear_of_history<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, epoch: std::option::Option<gossip::Epoch>) { <gossip::core::quorum::Quorum<R>>::hear_of_history(it, epoch) }
fn quorum_handle_epoch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, from: gossip::core::quorum::Recipient, epoch: std::option::Option<gossip::Epoch>) { <gossip::core::quorum::Quorum<R>>::handle_epoch(it, from, epoch) }
fn quorum_newest_step<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> std::option::Option<gossip::wire::Message> { <gossip::core::quorum::Quorum<R>>::newest_step(it) }
fn quorum_spared_by_floor<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, floor: gossip::Incarnation) -> bool { <gossip::core::quorum::Quorum<R>>::spared_by_floor(it, floor) }
fn quorum_handle_pong<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, question: u32, id: &gossip::NodeId, incarnation: gossip::Incarnation) { <gossip::core::quorum::Quorum<R>>::handle_pong(it, now, question, id, incarnation) }
fn quorum_handle_uncallable<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, question: u32) { <gossip::core::quorum::Quorum<R>>::handle_uncallable(it, question) }
fn quorum_set_waiting<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, waits: bool) { <gossip::core::quorum::Quorum<R>>::set_waiting(it, waits) }
fn quorum_gist<R: gossip::core::quorum::Register + std::hash::Hash>(it: &gossip::core::quorum::Quorum<R>, into: &mut (impl std::hash::Hasher)) { <gossip::core::quorum::Quorum<R>>::gist(it, into) }
fn quorum_register<'it, R: gossip::core::quorum::Register + std::hash::Hash>(it: &'it gossip::core::quorum::Quorum<R>) -> &'it R { <gossip::core::quorum::Quorum<R>>::register(it) }
fn quorum_stored<'it, R: gossip::core::quorum::Register + std::hash::Hash>(it: &'it gossip::core::quorum::Quorum<R>) -> &'it gossip::core::quorum::Durable { <gossip::core::quorum::Quorum<R>>::stored(it) }
fn quorum_writing<'it, R: gossip::core::quorum::Register + std::hash::Hash>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Quorum<R>>::writing(it) }
fn quorum_acquire<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, lease: &gossip::LeaseName) -> bool { <gossip::core::quorum::Quorum<R>>::acquire(it, lease) }
fn quorum_release<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, lease: &gossip::LeaseName) -> bool { <gossip::core::quorum::Quorum<R>>::release(it, lease) }
fn quorum_leave<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, on_record: bool) { <gossip::core::quorum::Quorum<R>>::leave(it, on_record) }
fn quorum_change_voters<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, voters: gossip::core::quorum::Names) { <gossip::core::quorum::Quorum<R>>::change_voters(it, voters) }
fn quorum_set_vouch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Quorum<R>>::set_vouch(it, length) }
fn quorum_raise_level<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, level: gossip::wire::Minor) { <gossip::core::quorum::Quorum<R>>::raise_level(it, level) }
fn quorum_unseal<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::unseal(it) }
fn quorum_holds<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, lease: &gossip::LeaseName) -> std::option::Option<gossip::Epoch> { <gossip::core::quorum::Quorum<R>>::holds(it, lease) }
fn quorum_leases<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> impl std::iter::Iterator<Item = (&'it gossip::LeaseName, gossip::core::quorum::Wanted)> { <gossip::core::quorum::Quorum<R>>::leases(it) }
fn quorum_owes_nothing<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::owes_nothing(it) }
fn quorum_wants_vouchers<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::wants_vouchers(it) }
fn quorum_load<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::core::quorum::Load { <gossip::core::quorum::Quorum<R>>::load(it) }
fn quorum_new<R: gossip::core::quorum::Register>(now: gossip::Now, start: gossip::core::quorum::Start<R>) -> gossip::core::quorum::Quorum<R> { <gossip::core::quorum::Quorum<R>>::new(now, start) }
fn quorum_handle_message<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, witness: &(dyn gossip::core::quorum::Witness), sender: gossip::core::quorum::Recipient, envelope: &gossip::wire::Envelope) { <gossip::core::quorum::Quorum<R>>::handle_message(it, now, witness, sender, envelope) }
fn quorum_handle_timeout<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, witness: &(dyn gossip::core::quorum::Witness)) { <gossip::core::quorum::Quorum<R>>::handle_timeout(it, now, witness) }
fn quorum_handle_written<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now, witness: &(dyn gossip::core::quorum::Witness), good: bool) { <gossip::core::quorum::Quorum<R>>::handle_written(it, now, witness, good) }
fn quorum_distrust_disk<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::distrust_disk(it) }
fn quorum_advance<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, now: gossip::Now) { <gossip::core::quorum::Quorum<R>>::advance(it, now) }
fn quorum_stalled<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, length: std::time::Duration) { <gossip::core::quorum::Quorum<R>>::stalled(it, length) }
fn quorum_poll_output<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) -> std::option::Option<gossip::core::quorum::Output> { <gossip::core::quorum::Quorum<R>>::poll_output(it) }
fn quorum_poll_write<'it, R: gossip::core::quorum::Register>(it: &'it mut gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it gossip::core::quorum::Durable> { <gossip::core::quorum::Quorum<R>>::poll_write(it) }
fn quorum_poll_timeout<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> std::option::Option<std::time::Duration> { <gossip::core::quorum::Quorum<R>>::poll_timeout(it) }
fn quorum_view<'it, R: gossip::core::quorum::Register>(it: &'it gossip::core::quorum::Quorum<R>) -> std::option::Option<&'it std::sync::Arc<gossip::View>> { <gossip::core::quorum::Quorum<R>>::view(it) }
fn quorum_refused<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> u64 { <gossip::core::quorum::Quorum<R>>::refused(it) }
fn quorum_is_broken<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> bool { <gossip::core::quorum::Quorum<R>>::is_broken(it) }
fn quorum_storage<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::StorageState { <gossip::core::quorum::Quorum<R>>::storage(it) }
fn quorum_envelope<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, message: gossip::wire::Message) -> gossip::wire::Envelope { <gossip::core::quorum::Quorum<R>>::envelope(it, message) }
fn quorum_set_renewing<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, renews: bool) { <gossip::core::quorum::Quorum<R>>::set_renewing(it, renews) }
fn quorum_hear_of_own_end<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>) { <gossip::core::quorum::Quorum<R>>::hear_of_own_end(it) }
fn quorum_has_seen_floor<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, whom: &gossip::Identity, shown: std::option::Option<gossip::Epoch>) -> bool { <gossip::core::quorum::Quorum<R>>::has_seen_floor(it, whom, shown) }
fn quorum_outlives_floor<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>, floor: gossip::Incarnation) -> bool { <gossip::core::quorum::Quorum<R>>::outlives_floor(it, floor) }
fn quorum_standing<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::Standing { <gossip::core::quorum::Quorum<R>>::standing(it) }
fn quorum_lease_until<R: gossip::core::quorum::Register>(it: &gossip::core::quorum::Quorum<R>) -> gossip::core::quorum::Moment { <gossip::core::quorum::Quorum<R>>::lease_until(it) }
fn quorum_handle_voucher<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, voter: gossip::StorageId, electorate: gossip::Epoch, length: gossip::core::quorum::VouchFor, sent: gossip::core::quorum::Moment) { <gossip::core::quorum::Quorum<R>>::handle_voucher(it, voter, electorate, length, sent) }
fn quorum_vouch<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, whom: &gossip::Identity, receipt: gossip::core::quorum::Moment) -> std::option::Option<(gossip::Epoch, gossip::core::quorum::VouchFor)> { <gossip::core::quorum::Quorum<R>>::vouch(it, whom, receipt) }
fn quorum_vouch_for_self<R: gossip::core::quorum::Register>(it: &mut gossip::core::quorum::Quorum<R>, sent: gossip::core::quorum::Moment) { <gossip::core::quorum::Quorum<R>>::vouch_for_self(it, sent) }
fn quorum_traits<R: std::clone::Clone>() { fn has<R: std::clone::Clone>() where gossip::core::quorum::Quorum<R>: std::clone::Clone {} has::<R>(); }
fn quorum_traits_2<R: std::fmt::Debug>() { fn has<R: std::fmt::Debug>() where gossip::core::quorum::Quorum<R>: std::fmt::Debug {} has::<R>(); }
fn quorum_traits_3<R>() where R: std::marker::Send { fn has<R>() where R: std::marker::Send, gossip::core::quorum::Quorum<R>: std::marker::Send {} has::<R>(); }
fn quorum_traits_4<R>() where R: std::marker::Sync { fn has<R>() where R: std::marker::Sync, gossip::core::quorum::Quorum<R>: std::marker::Sync {} has::<R>(); }
fn quorum_traits_5<R>() where R: std::marker::Unpin { fn has<R>() where R: std::marker::Unpin, gossip::core::quorum::Quorum<R>: std::marker::Unpin {} has::<R>(); }

fn recipient_build_voter() { let _ = |field_0: gossip::StorageId| -> gossip::core::quorum::Recipient { gossip::core::quorum::Recipient::Voter(field_0) }; }
fn recipient_build_sender() { let _ = |field_0: std::net::SocketAddr, field_1: gossip::wire::Tag| -> gossip::core::quorum::Recipient { gossip::core::quorum::Recipient::Sender(field_0, field_1) }; }
fn recipient_build_member() { let _ = |field_0: gossip::wire::Key| -> gossip::core::quorum::Recipient { gossip::core::quorum::Recipient::Member(field_0) }; }
fn recipient_match(it: &gossip::core::quorum::Recipient) { match it {
    gossip::core::quorum::Recipient::Voter { .. } => {}
    gossip::core::quorum::Recipient::Sender { .. } => {}
    gossip::core::quorum::Recipient::Member { .. } => {}
} }
fn recipient_traits() where gossip::core::quorum::Recipient: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

use gossip::core::register::Register as _;
fn register_rebase<This: gossip::core::quorum::Register>(it: &mut This, now: std::time::Duration) { <This as gossip::core::quorum::Register>::rebase(it, now) }
fn register_propose<This: gossip::core::quorum::Register>(it: &mut This, desk: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::propose(it, desk, delta) }
fn register_handle_message<This: gossip::core::quorum::Register>(it: &mut This, desk: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_message(it, desk, from, message) }
fn register_handle_timeout<This: gossip::core::quorum::Register>(it: &mut This, desk: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { <This as gossip::core::quorum::Register>::handle_timeout(it, desk) }
fn register_poll_timeout<This: gossip::core::quorum::Register>(it: &This) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Register>::poll_timeout(it) }
fn register_is_busy<This: gossip::core::quorum::Register>(it: &This, now: std::time::Duration) -> bool { <This as gossip::core::quorum::Register>::is_busy(it, now) }
fn register_dyn(it: &dyn gossip::core::quorum::Register) {  }
struct OwnRegister<This>(This);
impl<This> gossip::core::quorum::Register for OwnRegister<This> where Self: std::fmt::Debug {
    fn rebase(self: &mut Self, now: std::time::Duration) { loop {} }
    fn propose(self: &mut Self, desk: &mut gossip::core::quorum::Desk<'_>, delta: gossip::core::quorum::Delta) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_message(self: &mut Self, desk: &mut gossip::core::quorum::Desk<'_>, from: gossip::StorageId, message: &gossip::wire::RegisterMessage) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn handle_timeout(self: &mut Self, desk: &mut gossip::core::quorum::Desk<'_>) -> std::option::Option<gossip::core::quorum::Delta> { loop {} }
    fn poll_timeout(self: &Self) -> std::option::Option<std::time::Duration> { loop {} }
    fn is_busy(self: &Self, now: std::time::Duration) -> bool { loop {} }
}

const _: usize = gossip::core::quorum::SUSPENDED_MAX;

fn settings_build() { let _ = |founders: std::vec::Vec<gossip::NodeId>, vouch_for: gossip::core::quorum::VouchFor, rho: f64, margin: std::time::Duration, interval: std::time::Duration, ballot_timeout: std::time::Duration, answer_max: std::time::Duration, deaf_after: std::time::Duration| -> gossip::core::quorum::Settings { gossip::core::quorum::Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } }; }
fn settings_check_vouch(it: &gossip::core::quorum::Settings, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Settings>::check_vouch(it, length) }
fn settings_check_lease(it: &gossip::core::quorum::Settings, length: std::time::Duration) -> std::result::Result<(), gossip::ConfigError> { <gossip::core::quorum::Settings>::check_lease(it, length) }
fn settings_traits() where gossip::core::quorum::Settings: std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn sighting_build() { let _ = |opinion: gossip::Opinion, heard: std::time::Duration, outlived: bool, deaf: bool, isolated: bool| -> gossip::core::quorum::Sighting { gossip::core::quorum::Sighting { opinion, heard, outlived, deaf, isolated } }; }
fn sighting_traits() where gossip::core::quorum::Sighting: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn start_build<R>() { let _ = |identity: gossip::Identity, settings: gossip::core::quorum::Settings, found: gossip::core::quorum::Durable, register: R, rng_seed: u64| -> gossip::core::quorum::Start<R> { gossip::core::quorum::Start { identity, settings, found, register, rng_seed } }; }
fn start_traits<R: std::fmt::Debug>() { fn has<R: std::fmt::Debug>() where gossip::core::quorum::Start<R>: std::fmt::Debug {} has::<R>(); }
fn start_traits_2<R>() where R: std::marker::Send { fn has<R>() where R: std::marker::Send, gossip::core::quorum::Start<R>: std::marker::Send {} has::<R>(); }
fn start_traits_3<R>() where R: std::marker::Sync { fn has<R>() where R: std::marker::Sync, gossip::core::quorum::Start<R>: std::marker::Sync {} has::<R>(); }
fn start_traits_4<R>() where R: std::marker::Unpin { fn has<R>() where R: std::marker::Unpin, gossip::core::quorum::Start<R>: std::marker::Unpin {} has::<R>(); }

fn subject_build() { let _ = |id: gossip::NodeId, incarnation: gossip::Incarnation| -> gossip::core::quorum::Subject { gossip::core::quorum::Subject { id, incarnation } }; }
fn subject_traits() where gossip::core::quorum::Subject: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn subject_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Subject: serde::de::Deserialize<'de> {} has(); }

fn subjects_alias(it: gossip::core::quorum::Subjects) -> gossip::core::quorum::Table<gossip::NodeId, gossip::Incarnation, 8> { it }

fn suspension_build() { let _ = |incarnation: gossip::Incarnation, since: gossip::Epoch| -> gossip::core::quorum::Suspension { gossip::core::quorum::Suspension { incarnation, since } }; }
fn suspension_traits() where gossip::core::quorum::Suspension: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn suspension_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Suspension: serde::de::Deserialize<'de> {} has(); }

fn table_len<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>) -> usize { <gossip::core::quorum::Table<K, V, MAX>>::len(it) }
fn table_is_empty<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::is_empty(it) }
fn table_is_full<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::is_full(it) }
fn table_get<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::core::quorum::Table<K, V, MAX>, key: &K) -> std::option::Option<&'it V> { <gossip::core::quorum::Table<K, V, MAX>>::get(it, key) }
fn table_contains<K: std::cmp::Ord, V, const MAX: usize>(it: &gossip::core::quorum::Table<K, V, MAX>, key: &K) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::contains(it, key) }
fn table_insert<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::core::quorum::Table<K, V, MAX>, key: K, value: V) -> bool { <gossip::core::quorum::Table<K, V, MAX>>::insert(it, key, value) }
fn table_remove<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::core::quorum::Table<K, V, MAX>, key: &K) -> std::option::Option<V> { <gossip::core::quorum::Table<K, V, MAX>>::remove(it, key) }
fn table_retain<K: std::cmp::Ord, V, const MAX: usize>(it: &mut gossip::core::quorum::Table<K, V, MAX>, wanted: impl std::ops::FnMut(&K, &V) -> bool) { <gossip::core::quorum::Table<K, V, MAX>>::retain(it, wanted) }
fn table_iter<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::core::quorum::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = (&'it K, &'it V)> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::core::quorum::Table<K, V, MAX>>::iter(it) }
fn table_keys<'it, K: std::cmp::Ord, V, const MAX: usize>(it: &'it gossip::core::quorum::Table<K, V, MAX>) -> impl std::iter::ExactSizeIterator<Item = &'it K> + std::iter::DoubleEndedIterator + std::clone::Clone { <gossip::core::quorum::Table<K, V, MAX>>::keys(it) }
fn table_traits<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de> { fn has<'de, K, V, const MAX: usize>() where K: serde::de::Deserialize<'de> + std::cmp::Ord, V: serde::de::Deserialize<'de>, gossip::core::quorum::Table<K, V, MAX>: serde::de::Deserialize<'de> {} has::<K, V, MAX>(); }
fn table_traits_2<K, V, const MAX: usize>() { fn has<K, V, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::default::Default {} has::<K, V, MAX>(); }
fn table_traits_3<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send { fn has<K, V, const MAX: usize>() where K: std::marker::Send, V: std::marker::Send, gossip::core::quorum::Table<K, V, MAX>: std::marker::Send {} has::<K, V, MAX>(); }
fn table_traits_4<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync { fn has<K, V, const MAX: usize>() where K: std::marker::Sync, V: std::marker::Sync, gossip::core::quorum::Table<K, V, MAX>: std::marker::Sync {} has::<K, V, MAX>(); }
fn table_traits_5<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin { fn has<K, V, const MAX: usize>() where K: std::marker::Unpin, V: std::marker::Unpin, gossip::core::quorum::Table<K, V, MAX>: std::marker::Unpin {} has::<K, V, MAX>(); }
fn table_traits_6<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() { fn has<K: serde::ser::Serialize, V: serde::ser::Serialize, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: serde::ser::Serialize {} has::<K, V, MAX>(); }
fn table_traits_7<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() { fn has<K: std::clone::Clone, V: std::clone::Clone, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::clone::Clone {} has::<K, V, MAX>(); }
fn table_traits_8<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() { fn has<K: std::cmp::Eq, V: std::cmp::Eq, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::Eq {} has::<K, V, MAX>(); }
fn table_traits_9<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() { fn has<K: std::cmp::Ord, V: std::cmp::Ord, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::Ord {} has::<K, V, MAX>(); }
fn table_traits_10<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() { fn has<K: std::cmp::PartialEq, V: std::cmp::PartialEq, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::PartialEq {} has::<K, V, MAX>(); }
fn table_traits_11<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() { fn has<K: std::cmp::PartialOrd, V: std::cmp::PartialOrd, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::cmp::PartialOrd {} has::<K, V, MAX>(); }
fn table_traits_12<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() { fn has<K: std::fmt::Debug, V: std::fmt::Debug, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::fmt::Debug {} has::<K, V, MAX>(); }
fn table_traits_13<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() { fn has<K: std::hash::Hash, V: std::hash::Hash, const MAX: usize>() where gossip::core::quorum::Table<K, V, MAX>: std::hash::Hash {} has::<K, V, MAX>(); }

const _: usize = gossip::core::quorum::VOTERS_MAX;

fn voters_alias(it: gossip::core::quorum::Voters) -> gossip::core::quorum::Table<gossip::StorageId, gossip::NodeId, { gossip::core::quorum::VOTERS_MAX }> { it }

fn vouch_for_min() -> std::time::Duration { const { <gossip::core::quorum::VouchFor>::MIN } }
fn vouch_for_max() -> std::time::Duration { const { <gossip::core::quorum::VouchFor>::MAX } }
fn vouch_for_clamped(length: std::time::Duration) -> gossip::core::quorum::VouchFor { <gossip::core::quorum::VouchFor>::clamped(length) }
fn vouch_for_get(it: gossip::core::quorum::VouchFor) -> std::time::Duration { <gossip::core::quorum::VouchFor>::get(it) }
fn vouch_for_traits() where gossip::core::quorum::VouchFor: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::Ord + std::cmp::PartialEq + std::cmp::PartialOrd + std::convert::TryFrom<u32, Error = &'static str> + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn vouch_for_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::VouchFor: serde::de::Deserialize<'de> {} has(); }
fn vouch_for_traits_3() where u32: std::convert::From<gossip::core::quorum::VouchFor> {}

fn vouched_adopt(it: &mut gossip::core::quorum::Vouched, view: &gossip::View) { <gossip::core::quorum::Vouched>::adopt(it, view) }
fn vouched_count(it: &mut gossip::core::quorum::Vouched, voter: gossip::StorageId, electorate: gossip::Epoch, sent: gossip::core::quorum::Moment, lease: std::time::Duration) { <gossip::core::quorum::Vouched>::count(it, voter, electorate, sent, lease) }
fn vouched_until(it: &gossip::core::quorum::Vouched) -> gossip::core::quorum::Moment { <gossip::core::quorum::Vouched>::until(it) }
fn vouched_traits() where gossip::core::quorum::Vouched: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn vouching_new(start: gossip::core::quorum::Moment, longest: std::option::Option<std::time::Duration>) -> gossip::core::quorum::Vouching { <gossip::core::quorum::Vouching>::new(start, longest) }
fn vouching_vouch(it: &mut gossip::core::quorum::Vouching, view: &gossip::View, own: &gossip::StorageId, whom: &gossip::Identity, receipt: gossip::core::quorum::Moment) -> bool { <gossip::core::quorum::Vouching>::vouch(it, view, own, whom, receipt) }
fn vouching_until(it: &gossip::core::quorum::Vouching, subject: &gossip::core::quorum::Subject) -> gossip::core::quorum::Moment { <gossip::core::quorum::Vouching>::until(it, subject) }
fn vouching_last(it: &gossip::core::quorum::Vouching) -> gossip::core::quorum::Moment { <gossip::core::quorum::Vouching>::last(it) }
fn vouching_forget(it: &mut gossip::core::quorum::Vouching, now: gossip::core::quorum::Moment) { <gossip::core::quorum::Vouching>::forget(it, now) }
fn vouching_traits() where gossip::core::quorum::Vouching: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn wanted_build_grant() { let _ = |request: u64| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Grant { request } }; }
fn wanted_build_held() { let _ = |token: gossip::Epoch| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Held { token } }; }
fn wanted_build_return() { let _ = |token: gossip::Epoch, again: bool| -> gossip::core::quorum::Wanted { gossip::core::quorum::Wanted::Return { token, again } }; }
fn wanted_match(it: &gossip::core::quorum::Wanted) { match it {
    gossip::core::quorum::Wanted::Grant { .. } => {}
    gossip::core::quorum::Wanted::Held { .. } => {}
    gossip::core::quorum::Wanted::Return { .. } => {}
} }
fn wanted_traits() where gossip::core::quorum::Wanted: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn wish_build_acquire() { let _ = |lease: gossip::LeaseName| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Acquire { lease } }; }
fn wish_build_release() { let _ = |lease: gossip::LeaseName, token: gossip::Epoch| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Release { lease, token } }; }
fn wish_build_leave() { let _ = || -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Leave }; }
fn wish_build_change() { let _ = |voters: gossip::core::quorum::Names, since: gossip::Epoch| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Change { voters, since } }; }
fn wish_build_set_vouch() { let _ = |length: gossip::core::quorum::VouchFor| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::SetVouch { length } }; }
fn wish_build_unseal() { let _ = |since: gossip::Epoch| -> gossip::core::quorum::Wish { gossip::core::quorum::Wish::Unseal { since } }; }
fn wish_match(it: &gossip::core::quorum::Wish) { match it {
    gossip::core::quorum::Wish::Acquire { .. } => {}
    gossip::core::quorum::Wish::Release { .. } => {}
    gossip::core::quorum::Wish::Leave { .. } => {}
    gossip::core::quorum::Wish::Change { .. } => {}
    gossip::core::quorum::Wish::SetVouch { .. } => {}
    gossip::core::quorum::Wish::Unseal { .. } => {}
} }
fn wish_traits() where gossip::core::quorum::Wish: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::hash::Hash + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn wish_traits_2<'de>() { fn has<'de>() where gossip::core::quorum::Wish: serde::de::Deserialize<'de> {} has(); }

fn witness_sight<This: gossip::core::quorum::Witness>(it: &This, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Sighting> { <This as gossip::core::quorum::Witness>::sight(it, subject) }
fn witness_suspects<This: gossip::core::quorum::Witness>(it: &This) -> std::vec::Vec<gossip::core::quorum::Subject> { <This as gossip::core::quorum::Witness>::suspects(it) }
fn witness_trusts<This: gossip::core::quorum::Witness>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { <This as gossip::core::quorum::Witness>::trusts(it, voter, name) }
fn witness_heard_since<This: gossip::core::quorum::Witness>(it: &This, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Witness>::heard_since(it, voter, name) }
fn witness_identity<This: gossip::core::quorum::Witness>(it: &This, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { <This as gossip::core::quorum::Witness>::identity(it, name) }
fn witness_absent_since<This: gossip::core::quorum::Witness>(it: &This, _subject: &gossip::core::quorum::Subject) -> std::option::Option<std::time::Duration> { <This as gossip::core::quorum::Witness>::absent_since(it, _subject) }
fn witness_observers<This: gossip::core::quorum::Witness>(it: &This, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { <This as gossip::core::quorum::Witness>::observers(it, subject) }
fn witness_dyn(it: &dyn gossip::core::quorum::Witness) {  }
struct OwnWitness<This>(This);
impl<This> gossip::core::quorum::Witness for OwnWitness<This> {
    fn sight(self: &Self, subject: &gossip::core::quorum::Subject) -> std::option::Option<gossip::core::quorum::Sighting> { loop {} }
    fn suspects(self: &Self) -> std::vec::Vec<gossip::core::quorum::Subject> { loop {} }
    fn trusts(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> bool { loop {} }
    fn heard_since(self: &Self, voter: &gossip::StorageId, name: &gossip::NodeId) -> std::option::Option<std::time::Duration> { loop {} }
    fn identity(self: &Self, name: &gossip::NodeId) -> std::option::Option<gossip::Identity> { loop {} }
    fn observers(self: &Self, subject: &gossip::core::quorum::Subject) -> std::vec::Vec<gossip::wire::Key> { loop {} }
}

fn call_lease_of(voucher: gossip::core::quorum::VouchFor, rho: f64, margin: std::time::Duration) -> std::time::Duration { gossip::core::quorum::lease_of(voucher, rho, margin) }

fn call_majority(voters: &gossip::core::quorum::Voters, says: impl std::ops::Fn(&gossip::StorageId) -> bool) -> bool { gossip::core::quorum::majority(voters, says) }
