//! Each public item of `gossip::core::quorum`, used once as programs may use it.

use gossip::{ConfigError, Denial, Epoch, GenesisId, Identity, Incarnation, LeaseName, LeaseState, NodeId,
    Now, Standing, StorageId, StorageState, View};
use gossip::core::quorum::{Cause, Delta, Durable, Electorate, Founders, Gone, Grant, Inapplicable, Journal,
    Load, Moment, Names, Output, Outputs, Quorum, Recipient, Settings, Sighting, Start, Subject, Suspension,
    Table, VOTERS_MAX, Voters, VouchFor, Vouched, Vouching, Wanted, Wish, Witness};
use gossip::core::register::{Ballots, Register};
use gossip::wire::{Envelope, Key, Message, RegisterMessage};
use serde::{Deserialize, Serialize};
use std::fmt::{Debug, Display};
use std::hash::{Hash, Hasher};
use std::sync::Arc;
use std::time::Duration;

pub fn moment(it: Moment) -> Moment { let Moment { boot, raw } = it; Moment { boot, raw } }
pub fn moment_plus(it: Moment, length: Duration) -> Moment { Moment::plus(it, length) }
pub fn moment_latest(it: Moment, other: Moment) -> Moment { Moment::latest(it, other) }
pub fn moment_passed_on_either(it: Moment, now: Moment) -> bool { Moment::passed_on_either(it, now) }
pub fn moment_passed_on_both(it: Moment, now: Moment) -> bool { Moment::passed_on_both(it, now) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + From<Now> + Hash + Ord + PartialEq + PartialOrd>() {} has::<Moment>(); };

pub fn delta(it: Delta) -> Delta { match it { Delta::Suspend(x0) => Delta::Suspend(x0), Delta::Restore(x0) => Delta::Restore(x0), Delta::Evict(x0) => Delta::Evict(x0), Delta::Acquire { lease, owner, request } => Delta::Acquire { lease, owner, request }, Delta::Release { lease, owner, token } => Delta::Release { lease, owner, token }, Delta::Leave(x0) => Delta::Leave(x0), Delta::Seal(x0) => Delta::Seal(x0), Delta::Unseal => Delta::Unseal, Delta::Change => Delta::Change, Delta::SetVouch(x0) => Delta::SetVouch(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Delta>(); };

pub fn subject(it: Subject) -> Subject { let Subject { id, incarnation } = it; Subject { id, incarnation } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Subject>(); };

pub fn alias_subjects(it: gossip::core::quorum::Subjects) -> Table<NodeId, Incarnation, 8> { it }
pub fn founders(it: Founders) -> Founders { let Founders { voters, vouch_for } = it; Founders { voters, vouch_for } }
pub fn founders_id(it: &Founders) -> GenesisId { Founders::id(it) }
pub fn founders_view(it: &Founders) -> View { Founders::view(it) }
pub fn founders_names(it: &Founders) -> Vec<NodeId> { Founders::names(it) }
pub fn founders_has(it: &Founders, storage: &StorageId) -> bool { Founders::has(it, storage) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Founders>(); };

pub fn durable(it: Durable) -> Durable { let Durable { founders, view, ballots, vouch_for_max } = it; Durable { founders, view, ballots, vouch_for_max } }
pub fn durable_begins_at(it: &Durable, next: Incarnation) -> Incarnation { Durable::begins_at(it, next) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Durable>(); };

pub fn journal_new(found: Durable, disk: bool) -> Journal { Journal::new(found, disk) }
pub fn journal_stored(it: &Journal) -> &Durable { Journal::stored(it) }
pub fn journal_newest(it: &Journal) -> &Durable { Journal::newest(it) }
pub fn journal_is_settled(it: &Journal) -> bool { Journal::is_settled(it) }
pub fn journal_is_broken(it: &Journal) -> bool { Journal::is_broken(it) }
pub fn journal_storage(it: &Journal) -> StorageState { Journal::storage(it) }
pub fn journal_version(it: &Journal) -> u64 { Journal::version(it) }
pub fn journal_written_version(it: &Journal) -> u64 { Journal::written_version(it) }
pub fn journal_ballots(it: &Journal) -> &Ballots { Journal::ballots(it) }
pub fn journal_change<R>(it: &mut Journal, change: impl FnOnce(&mut Durable) -> R) -> R { Journal::change(it, change) }
pub fn journal_change_ballots(it: &mut Journal, act: impl FnOnce(&mut Ballots) -> RegisterMessage) -> RegisterMessage { Journal::change_ballots(it, act) }
pub fn journal_poll_write(it: &mut Journal) -> Option<&Durable> { Journal::poll_write(it) }
pub fn journal_writing(it: &Journal) -> Option<&Durable> { Journal::writing(it) }
pub fn journal_on_written(it: &mut Journal, good: bool) { Journal::on_written(it, good) }
pub fn journal_give_up(it: &mut Journal) { Journal::give_up(it) }
pub fn journal_view(it: &Journal) -> Option<&Arc<View>> { Journal::view(it) }
pub fn journal_newest_epoch(it: &Journal) -> Option<Epoch> { Journal::newest_epoch(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq>() {} has::<Journal>(); };

pub fn output(it: Output) -> Output { match it { Output::Send { to, message } => Output::Send { to, message }, Output::Adopted { view, before, decided_here } => Output::Adopted { view, before, decided_here }, Output::Call { member, question } => Output::Call { member, question }, Output::BelowFloor { floor } => Output::BelowFloor { floor }, Output::Event(x0) => Output::Event(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Output>(); };

pub fn outputs_push(it: &mut Outputs, output: Output, version: u64) { Outputs::push(it, output, version) }
pub fn outputs_pop(it: &mut Outputs, written: u64) -> Option<Output> { Outputs::pop(it, written) }
pub fn outputs_forget_unwritten(it: &mut Outputs, written: u64) { Outputs::forget_unwritten(it, written) }
pub fn outputs_len(it: &Outputs) -> usize { Outputs::len(it) }
pub fn outputs_is_empty(it: &Outputs) -> bool { Outputs::is_empty(it) }
pub fn outputs_adopted(it: &Outputs) -> usize { Outputs::adopted(it) }
pub fn outputs_dropped(it: &Outputs) -> u64 { Outputs::dropped(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + PartialEq>() {} has::<Outputs>(); };

pub fn storage_state(it: StorageState) -> StorageState { match it { StorageState::None => StorageState::None, StorageState::Good => StorageState::Good, StorageState::Failed => StorageState::Failed, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq>() {} has::<StorageState>(); };

pub fn lease_state(it: LeaseState) -> LeaseState { match it { LeaseState::Granted => LeaseState::Granted, LeaseState::Endangered { remaining } => LeaseState::Endangered { remaining }, LeaseState::Expired => LeaseState::Expired, LeaseState::Lost => LeaseState::Lost, LeaseState::Released => LeaseState::Released, LeaseState::Denied(x0) => LeaseState::Denied(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<LeaseState>(); };

pub fn wanted(it: Wanted) -> Wanted { match it { Wanted::Grant { request } => Wanted::Grant { request }, Wanted::Held { token } => Wanted::Held { token }, Wanted::Return { token, again } => Wanted::Return { token, again }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Wanted>(); };

pub fn load(it: Load) -> Load { let Load { outputs, adopted, cases, inquiries, requests, steps, snapshots } = it; Load { outputs, adopted, cases, inquiries, requests, steps, snapshots } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Load>(); };

pub fn denial(it: Denial) -> Denial { match it { Denial::Full => Denial::Full, Denial::EarlierLife => Denial::EarlierLife, Denial::Voters => Denial::Voters, Denial::Unchanged => Denial::Unchanged, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Denial>(); };

pub fn envelope(it: Envelope) -> Envelope { let Envelope { genesis, from, message } = it; Envelope { genesis, from, message } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Envelope>(); };

pub fn message(it: Message) -> Message { match it { Message::Founding { founders, complete } => Message::Founding { founders, complete }, Message::Misfounded { names } => Message::Misfounded { names }, Message::Register { base, hash, message } => Message::Register { base, hash, message }, Message::Ask { question, subject } => Message::Ask { question, subject }, Message::Answer { question, subject, opinion } => Message::Answer { question, subject, opinion }, Message::Certificate { subject, since } => Message::Certificate { subject, since }, Message::Inquire { question, subject } => Message::Inquire { question, subject }, Message::Testimony { question, opinion, silent_ms } => Message::Testimony { question, opinion, silent_ms }, Message::Sealed { epoch, certified } => Message::Sealed { epoch, certified }, Message::Enlist => Message::Enlist, Message::Enlisted { name } => Message::Enlisted { name }, Message::Fetch { after, snapshot } => Message::Fetch { after, snapshot }, Message::Decided { epoch, before, delta } => Message::Decided { epoch, before, delta }, Message::Snapshot { epoch, hash, len, at, part } => Message::Snapshot { epoch, hash, len, at, part }, Message::Request { owner, number, wish } => Message::Request { owner, number, wish }, Message::Denied { number, reason } => Message::Denied { number, reason }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Message>(); };

pub fn alias_names(it: gossip::core::quorum::Names) -> Table<NodeId, (), { VOTERS_MAX }> { it }
pub fn recipient(it: Recipient) -> Recipient { match it { Recipient::Voter(x0) => Recipient::Voter(x0), Recipient::Sender(x0, x1) => Recipient::Sender(x0, x1), Recipient::Member(x0) => Recipient::Member(x0), } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq>() {} has::<Recipient>(); };

pub fn wish(it: Wish) -> Wish { match it { Wish::Acquire { lease } => Wish::Acquire { lease }, Wish::Release { lease, token } => Wish::Release { lease, token }, Wish::Leave => Wish::Leave, Wish::Change { voters, since } => Wish::Change { voters, since }, Wish::SetVouch { length } => Wish::SetVouch { length }, Wish::Unseal { since } => Wish::Unseal { since }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Wish>(); };

pub fn standing(it: Standing) -> Standing { match it { Standing::Unvoted => Standing::Unvoted, Standing::InQuorum => Standing::InQuorum, Standing::Isolated => Standing::Isolated, Standing::Evicted => Standing::Evicted, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Standing>(); };

pub fn table_len<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> usize { <Table<K, V, MAX>>::len(it) }
pub fn table_is_empty<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> bool { <Table<K, V, MAX>>::is_empty(it) }
pub fn table_is_full<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> bool { <Table<K, V, MAX>>::is_full(it) }
pub fn table_get<'a, K: Ord, V, const MAX: usize>(it: &'a Table<K, V, MAX>, key: &K) -> Option<&'a V> { <Table<K, V, MAX>>::get(it, key) }
pub fn table_contains<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>, key: &K) -> bool { <Table<K, V, MAX>>::contains(it, key) }
pub fn table_insert<K: Ord, V, const MAX: usize>(it: &mut Table<K, V, MAX>, key: K, value: V) -> bool { <Table<K, V, MAX>>::insert(it, key, value) }
pub fn table_remove<K: Ord, V, const MAX: usize>(it: &mut Table<K, V, MAX>, key: &K) -> Option<V> { <Table<K, V, MAX>>::remove(it, key) }
pub fn table_retain<K: Ord, V, const MAX: usize>(it: &mut Table<K, V, MAX>, wanted: impl FnMut(&K, &V) -> bool) { <Table<K, V, MAX>>::retain(it, wanted) }
pub fn table_iter<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> impl ExactSizeIterator<Item = (&K, &V)> + DoubleEndedIterator + Clone { <Table<K, V, MAX>>::iter(it) }
pub fn table_keys<K: Ord, V, const MAX: usize>(it: &Table<K, V, MAX>) -> impl ExactSizeIterator<Item = &K> + DoubleEndedIterator + Clone { <Table<K, V, MAX>>::keys(it) }

pub fn cause(it: Cause) -> Cause { match it { Cause::Dead => Cause::Dead, Cause::Left => Cause::Left, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Cause>(); };

pub fn electorate(it: Electorate) -> Electorate { let Electorate { since, voters, next } = it; Electorate { since, voters, next } }
pub fn electorate_votes(it: &Electorate, storage: &StorageId) -> bool { Electorate::votes(it, storage) }
pub fn electorate_vouches(it: &Electorate, storage: &StorageId) -> bool { Electorate::vouches(it, storage) }
pub fn electorate_majority(it: &Electorate, says: impl Fn(&StorageId) -> bool) -> bool { Electorate::majority(it, says) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Electorate>(); };

pub const EPOCH_GENESIS: Epoch = Epoch::GENESIS;
pub const EPOCH_MAX: Epoch = Epoch::MAX;
pub const fn epoch_get(it: Epoch) -> u64 { Epoch::get(it) }
pub fn epoch_next(it: Epoch) -> Epoch { Epoch::next(it) }
pub fn u64_from_epoch(it: Epoch) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Epoch>(); };

pub const THE_GONE_MAX: usize = gossip::core::quorum::GONE_MAX;
pub fn genesis_id(it: GenesisId) -> GenesisId { let GenesisId(x0) = it; GenesisId(x0) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<GenesisId>(); };

pub fn gone(it: Gone) -> Gone { let Gone { incarnation, cause, epoch } = it; Gone { incarnation, cause, epoch } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Gone>(); };

pub fn grant(it: Grant) -> Grant { let Grant { owner, request, token } = it; Grant { owner, request, token } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Grant>(); };

pub fn inapplicable(it: Inapplicable) -> Inapplicable { match it { Inapplicable::Moot => Inapplicable::Moot, Inapplicable::Barred => Inapplicable::Barred, Inapplicable::Held => Inapplicable::Held, Inapplicable::EarlierLife => Inapplicable::EarlierLife, Inapplicable::Votes => Inapplicable::Votes, Inapplicable::Full => Inapplicable::Full, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Inapplicable>(); };

pub const THE_LEASES_MAX: usize = gossip::core::quorum::LEASES_MAX;
pub fn alias_lease_name(it: gossip::LeaseName) -> NodeId { it }
pub const THE_SUSPENDED_MAX: usize = gossip::core::quorum::SUSPENDED_MAX;
pub fn suspension(it: Suspension) -> Suspension { let Suspension { incarnation, since } = it; Suspension { incarnation, since } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Suspension>(); };

pub const THE_VOTERS_MAX: usize = gossip::core::quorum::VOTERS_MAX;
pub fn view(it: View) -> View { let View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } = it; View { epoch, genesis, electorate, vouch_for, gone, floor, suspended, leases } }
pub fn view_genesis(id: GenesisId, voters: Voters, vouch_for: VouchFor) -> View { View::genesis(id, voters, vouch_for) }
pub fn view_is_gone(it: &View, id: &NodeId, incarnation: Incarnation) -> bool { View::is_gone(it, id, incarnation) }
pub fn view_suspension(it: &View, id: &NodeId, incarnation: Incarnation) -> Option<Suspension> { View::suspension(it, id, incarnation) }
pub fn view_is_good(it: &View, id: &NodeId, incarnation: Incarnation) -> bool { View::is_good(it, id, incarnation) }
pub fn view_outranks<'a>(it: &'a View, whom: &Identity) -> Option<&'a Identity> { View::outranks(it, whom) }
pub fn view_hash(it: &View) -> u64 { View::hash(it) }
pub fn view_after(it: &View, delta: &Delta) -> Result<Arc<View>, Inapplicable> { View::after(it, delta) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<View>(); };

pub fn alias_voters(it: gossip::core::quorum::Voters) -> Table<StorageId, NodeId, { VOTERS_MAX }> { it }
pub const VOUCH_FOR_MIN: Duration = VouchFor::MIN;
pub const VOUCH_FOR_MAX: Duration = VouchFor::MAX;
pub fn vouch_for_clamped(length: Duration) -> VouchFor { VouchFor::clamped(length) }
pub fn vouch_for_get(it: VouchFor) -> Duration { VouchFor::get(it) }
pub fn u32_from_vouch_for(it: VouchFor) -> u32 { u32::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u32> + for<'de> Deserialize<'de>>() {} has::<VouchFor>(); };

pub fn call_majority(voters: &Voters, says: impl Fn(&StorageId) -> bool) -> bool { gossip::core::quorum::majority(voters, says) }
pub fn vouched_adopt(it: &mut Vouched, view: &View) { Vouched::adopt(it, view) }
pub fn vouched_count(it: &mut Vouched, voter: StorageId, electorate: Epoch, sent: Moment, lease: Duration) { Vouched::count(it, voter, electorate, sent, lease) }
pub fn vouched_until(it: &Vouched) -> Moment { Vouched::until(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + Hash + PartialEq>() {} has::<Vouched>(); };

pub fn call_lease_of(voucher: VouchFor, rho: f64, margin: Duration) -> Duration { gossip::core::quorum::lease_of(voucher, rho, margin) }
pub fn vouching_new(start: Moment, longest: Option<Duration>) -> Vouching { Vouching::new(start, longest) }
pub fn vouching_vouch(it: &mut Vouching, view: &View, own: &StorageId, whom: &Identity, receipt: Moment) -> bool { Vouching::vouch(it, view, own, whom, receipt) }
pub fn vouching_until(it: &Vouching, subject: &Subject) -> Moment { Vouching::until(it, subject) }
pub fn vouching_last(it: &Vouching) -> Moment { Vouching::last(it) }
pub fn vouching_forget(it: &mut Vouching, now: Moment) { Vouching::forget(it, now) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq>() {} has::<Vouching>(); };

pub fn sighting(it: Sighting) -> Sighting { let Sighting { opinion, heard, outlived, deaf, isolated } = it; Sighting { opinion, heard, outlived, deaf, isolated } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Sighting>(); };

pub struct OwnWitness;
impl Witness for OwnWitness { fn sight(&self, _: &Subject) -> Option<Sighting> { unimplemented!() } fn suspects(&self) -> Vec<Subject> { unimplemented!() } fn trusts(&self, _: &StorageId, _: &NodeId) -> bool { unimplemented!() } fn heard_since(&self, _: &StorageId, _: &NodeId) -> Option<Duration> { unimplemented!() } fn identity(&self, _: &NodeId) -> Option<Identity> { unimplemented!() } fn observers(&self, _: &Subject) -> Vec<Key> { unimplemented!() } }

pub fn settings(it: Settings) -> Settings { let Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } = it; Settings { founders, vouch_for, rho, margin, interval, ballot_timeout, answer_max, deaf_after } }
pub fn settings_check_vouch(it: &Settings, length: Duration) -> Result<(), ConfigError> { Settings::check_vouch(it, length) }
pub fn settings_check_lease(it: &Settings, length: Duration) -> Result<(), ConfigError> { Settings::check_lease(it, length) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + PartialEq>() {} has::<Settings>(); };

pub fn quorum_hear_of_history<R: Register>(it: &mut Quorum<R>, epoch: Option<Epoch>) { <Quorum<R>>::hear_of_history(it, epoch) }
pub fn quorum_handle_epoch<R: Register>(it: &mut Quorum<R>, from: Recipient, epoch: Option<Epoch>) { <Quorum<R>>::handle_epoch(it, from, epoch) }
pub fn quorum_newest_step<R: Register>(it: &Quorum<R>) -> Option<Message> { <Quorum<R>>::newest_step(it) }
pub fn quorum_spared_by_floor<R: Register>(it: &mut Quorum<R>, floor: Incarnation) -> bool { <Quorum<R>>::spared_by_floor(it, floor) }
pub fn quorum_handle_pong<R: Register>(it: &mut Quorum<R>, now: Now, question: u32, id: &NodeId, incarnation: Incarnation) { <Quorum<R>>::handle_pong(it, now, question, id, incarnation) }
pub fn quorum_handle_uncallable<R: Register>(it: &mut Quorum<R>, question: u32) { <Quorum<R>>::handle_uncallable(it, question) }
pub fn quorum_set_waiting<R: Register>(it: &mut Quorum<R>, waits: bool) { <Quorum<R>>::set_waiting(it, waits) }
pub fn quorum_gist<R: Register + Hash>(it: &Quorum<R>, into: &mut impl Hasher) { <Quorum<R>>::gist(it, into) }
pub fn quorum_register<R: Register + Hash>(it: &Quorum<R>) -> &R { <Quorum<R>>::register(it) }
pub fn quorum_stored<R: Register + Hash>(it: &Quorum<R>) -> &Durable { <Quorum<R>>::stored(it) }
pub fn quorum_writing<R: Register + Hash>(it: &Quorum<R>) -> Option<&Durable> { <Quorum<R>>::writing(it) }
pub fn quorum_acquire<R: Register>(it: &mut Quorum<R>, lease: &LeaseName) -> bool { <Quorum<R>>::acquire(it, lease) }
pub fn quorum_release<R: Register>(it: &mut Quorum<R>, lease: &LeaseName) -> bool { <Quorum<R>>::release(it, lease) }
pub fn quorum_leave<R: Register>(it: &mut Quorum<R>, on_record: bool) { <Quorum<R>>::leave(it, on_record) }
pub fn quorum_change_voters<R: Register>(it: &mut Quorum<R>, voters: Names) { <Quorum<R>>::change_voters(it, voters) }
pub fn quorum_set_vouch<R: Register>(it: &mut Quorum<R>, length: Duration) -> Result<(), ConfigError> { <Quorum<R>>::set_vouch(it, length) }
pub fn quorum_unseal<R: Register>(it: &mut Quorum<R>) { <Quorum<R>>::unseal(it) }
pub fn quorum_holds<R: Register>(it: &Quorum<R>, lease: &LeaseName) -> Option<Epoch> { <Quorum<R>>::holds(it, lease) }
pub fn quorum_leases<R: Register>(it: &Quorum<R>) -> impl Iterator<Item = (&LeaseName, Wanted)> { <Quorum<R>>::leases(it) }
pub fn quorum_owes_nothing<R: Register>(it: &Quorum<R>) -> bool { <Quorum<R>>::owes_nothing(it) }
pub fn quorum_wants_vouchers<R: Register>(it: &Quorum<R>) -> bool { <Quorum<R>>::wants_vouchers(it) }
pub fn quorum_load<R: Register>(it: &Quorum<R>) -> Load { <Quorum<R>>::load(it) }
pub fn quorum_set_renewing<R: Register>(it: &mut Quorum<R>, renews: bool) { <Quorum<R>>::set_renewing(it, renews) }
pub fn quorum_hear_of_own_end<R: Register>(it: &mut Quorum<R>) { <Quorum<R>>::hear_of_own_end(it) }
pub fn quorum_has_seen_floor<R: Register>(it: &Quorum<R>, whom: &Identity, shown: Option<Epoch>) -> bool { <Quorum<R>>::has_seen_floor(it, whom, shown) }
pub fn quorum_outlives_floor<R: Register>(it: &Quorum<R>, floor: Incarnation) -> bool { <Quorum<R>>::outlives_floor(it, floor) }
pub fn quorum_standing<R: Register>(it: &Quorum<R>) -> Standing { <Quorum<R>>::standing(it) }
pub fn quorum_lease_until<R: Register>(it: &Quorum<R>) -> Moment { <Quorum<R>>::lease_until(it) }
pub fn quorum_handle_voucher<R: Register>(it: &mut Quorum<R>, voter: StorageId, electorate: Epoch, length: VouchFor, sent: Moment) { <Quorum<R>>::handle_voucher(it, voter, electorate, length, sent) }
pub fn quorum_vouch<R: Register>(it: &mut Quorum<R>, whom: &Identity, receipt: Moment) -> Option<(Epoch, VouchFor)> { <Quorum<R>>::vouch(it, whom, receipt) }
pub fn quorum_vouch_for_self<R: Register>(it: &mut Quorum<R>, sent: Moment) { <Quorum<R>>::vouch_for_self(it, sent) }
pub fn quorum_new<R: Register>(now: Now, start: Start<R>) -> Quorum<R> { <Quorum<R>>::new(now, start) }
pub fn quorum_handle_message<R: Register>(it: &mut Quorum<R>, now: Now, witness: &dyn Witness, sender: Recipient, envelope: &Envelope) { <Quorum<R>>::handle_message(it, now, witness, sender, envelope) }
pub fn quorum_handle_timeout<R: Register>(it: &mut Quorum<R>, now: Now, witness: &dyn Witness) { <Quorum<R>>::handle_timeout(it, now, witness) }
pub fn quorum_handle_written<R: Register>(it: &mut Quorum<R>, now: Now, witness: &dyn Witness, good: bool) { <Quorum<R>>::handle_written(it, now, witness, good) }
pub fn quorum_distrust_disk<R: Register>(it: &mut Quorum<R>) { <Quorum<R>>::distrust_disk(it) }
pub fn quorum_advance<R: Register>(it: &mut Quorum<R>, now: Now) { <Quorum<R>>::advance(it, now) }
pub fn quorum_stalled<R: Register>(it: &mut Quorum<R>, length: Duration) { <Quorum<R>>::stalled(it, length) }
pub fn quorum_poll_output<R: Register>(it: &mut Quorum<R>) -> Option<Output> { <Quorum<R>>::poll_output(it) }
pub fn quorum_poll_write<R: Register>(it: &mut Quorum<R>) -> Option<&Durable> { <Quorum<R>>::poll_write(it) }
pub fn quorum_poll_timeout<R: Register>(it: &Quorum<R>) -> Option<Duration> { <Quorum<R>>::poll_timeout(it) }
pub fn quorum_view<R: Register>(it: &Quorum<R>) -> Option<&Arc<View>> { <Quorum<R>>::view(it) }
pub fn quorum_refused<R: Register>(it: &Quorum<R>) -> u64 { <Quorum<R>>::refused(it) }
pub fn quorum_is_broken<R: Register>(it: &Quorum<R>) -> bool { <Quorum<R>>::is_broken(it) }
pub fn quorum_storage<R: Register>(it: &Quorum<R>) -> StorageState { <Quorum<R>>::storage(it) }
pub fn quorum_envelope<R: Register>(it: &Quorum<R>, message: Message) -> Envelope { <Quorum<R>>::envelope(it, message) }

pub fn start<R>(it: Start<R>) -> Start<R> { let Start { identity, settings, found, register, rng_seed } = it; Start { identity, settings, found, register, rng_seed } }
