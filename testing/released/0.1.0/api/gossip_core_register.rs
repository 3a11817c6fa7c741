//! Each public item of `gossip::core::register`, used once as programs may use it.

use gossip::StorageId;
use gossip::core::quorum::Delta;
use gossip::core::register::{Ballots, Desk, Paxos, Register};
use gossip::wire::{Ballot, RegisterMessage, Round};
use serde::{Deserialize, Serialize};
use std::fmt::Debug;
use std::hash::Hash;
use std::time::Duration;

pub fn ballots(it: Ballots) -> Ballots { let Ballots { promised, accepted } = it; Ballots { promised, accepted } }
pub fn ballots_prepare(it: &mut Ballots, ballot: Ballot) -> RegisterMessage { Ballots::prepare(it, ballot) }
pub fn ballots_accept(it: &mut Ballots, ballot: Ballot, delta: &Delta) -> RegisterMessage { Ballots::accept(it, ballot, delta) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Default + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Ballots>(); };

pub fn paxos_new(timeout: Duration) -> Paxos { Paxos::new(timeout) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Register>() {} has::<Paxos>(); };

pub fn desk<'a>(it: Desk<'a>) -> Desk<'a> { let Desk { now, view, hash, own, incarnation, journal, outputs, rng } = it; Desk { now, view, hash, own, incarnation, journal, outputs, rng } }

#[derive(Debug)]
pub struct OwnRegister;
impl Register for OwnRegister { fn rebase(&mut self, _: Duration) { unimplemented!() } fn propose(&mut self, _: &mut Desk<'_>, _: Delta) -> Option<Delta> { unimplemented!() } fn handle_message(&mut self, _: &mut Desk<'_>, _: StorageId, _: &RegisterMessage) -> Option<Delta> { unimplemented!() } fn handle_timeout(&mut self, _: &mut Desk<'_>) -> Option<Delta> { unimplemented!() } fn poll_timeout(&self) -> Option<Duration> { unimplemented!() } fn is_busy(&self, _: Duration) -> bool { unimplemented!() } }

pub fn ballot(it: Ballot) -> Ballot { let Ballot { round, proposer, incarnation } = it; Ballot { round, proposer, incarnation } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + for<'de> Deserialize<'de>>() {} has::<Ballot>(); };

pub fn round_next(it: Round) -> Option<Round> { Round::next(it) }
pub fn round_is_absurd_after(it: Round, known: Round) -> bool { Round::is_absurd_after(it, known) }
pub fn round_towards(it: Round, heard: Round) -> Round { Round::towards(it, heard) }
pub fn u64_from_round(it: Round) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + Hash + Ord + PartialEq + PartialOrd + Serialize + TryFrom<u64> + for<'de> Deserialize<'de>>() {} has::<Round>(); };

pub fn register_message(it: RegisterMessage) -> RegisterMessage { match it { RegisterMessage::Prepare { ballot } => RegisterMessage::Prepare { ballot }, RegisterMessage::Promise { ballot, accepted } => RegisterMessage::Promise { ballot, accepted }, RegisterMessage::Accept { ballot, delta } => RegisterMessage::Accept { ballot, delta }, RegisterMessage::Accepted { ballot } => RegisterMessage::Accepted { ballot }, RegisterMessage::Beaten { ballot, promised } => RegisterMessage::Beaten { ballot, promised }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + Hash + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<RegisterMessage>(); };
