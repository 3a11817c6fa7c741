//! Each public item of `fencing_gate`, used once as programs may use it.

use fencing_gate::{FencingGate, GateError, LeaseName, NameError, PersistentGate, Refused, Token};
use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::path::Path;

pub fn fencing_gate_new(genesis: u64, lease: &str) -> Result<FencingGate, NameError> { FencingGate::new(genesis, lease) }
pub fn fencing_gate_resume(genesis: u64, lease: &str, highest: Option<Token>) -> Result<FencingGate, NameError> { FencingGate::resume(genesis, lease, highest) }
pub fn fencing_gate_admit(it: &mut FencingGate, genesis: u64, lease: &str, token: Token) -> Result<(), Refused> { FencingGate::admit(it, genesis, lease, token) }
pub fn fencing_gate_check(it: &FencingGate, genesis: u64, lease: &str, token: Token) -> Result<(), Refused> { FencingGate::check(it, genesis, lease, token) }
pub fn fencing_gate_highest(it: &FencingGate) -> Option<Token> { FencingGate::highest(it) }
pub fn fencing_gate_genesis(it: &FencingGate) -> u64 { FencingGate::genesis(it) }
pub fn fencing_gate_lease(it: &FencingGate) -> &str { FencingGate::lease(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Debug + Eq + PartialEq>() {} has::<FencingGate>(); };

pub fn refused(it: Refused) -> Refused { match it { Refused::Genesis { gate, given } => Refused::Genesis { gate, given }, Refused::Lease { gate } => Refused::Lease { gate }, Refused::Stale { highest, given } => Refused::Stale { highest, given }, other => other, } }
pub fn gate_error_from_refused(it: Refused) -> GateError { GateError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<Refused>(); };

pub const LEASE_NAME_LEN_MAX: usize = LeaseName::LEN_MAX;
pub fn lease_name_new(name: &str) -> Result<LeaseName, NameError> { LeaseName::new(name) }
pub fn lease_name_as_str(it: &LeaseName) -> &str { LeaseName::as_str(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Hash + PartialEq>() {} has::<LeaseName>(); };

pub fn name_error(it: NameError) -> NameError { let NameError { len } = it; NameError { len } }
pub fn gate_error_from_name_error(it: NameError) -> GateError { GateError::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + Error + PartialEq>() {} has::<NameError>(); };

pub fn gate_error(it: GateError) -> GateError { match it { GateError::Refused(x0) => GateError::Refused(x0), GateError::Name(x0) => GateError::Name(x0), GateError::Io { action, path, source } => GateError::Io { action, path, source }, GateError::Missing { path } => GateError::Missing { path }, GateError::Exists { path } => GateError::Exists { path }, GateError::Link { path } => GateError::Link { path }, GateError::Locked { path } => GateError::Locked { path }, GateError::Magic { path } => GateError::Magic { path }, GateError::Version { path, found, known } => GateError::Version { path, found, known }, GateError::Length { path, found } => GateError::Length { path, found }, GateError::Checksum { path } => GateError::Checksum { path }, GateError::Foreign { path, found, wanted } => GateError::Foreign { path, found, wanted }, GateError::Broken { path } => GateError::Broken { path }, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Debug + Display + Error + From<NameError> + From<Refused>>() {} has::<GateError>(); };

pub fn persistent_gate_create(path: impl AsRef<Path>, genesis: u64, lease: &str) -> Result<PersistentGate, GateError> { PersistentGate::create(path, genesis, lease) }
pub fn persistent_gate_open(path: impl AsRef<Path>, genesis: u64, lease: &str) -> Result<PersistentGate, GateError> { PersistentGate::open(path, genesis, lease) }
pub fn persistent_gate_admit(it: &mut PersistentGate, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> { PersistentGate::admit(it, genesis, lease, token) }
pub fn persistent_gate_check(it: &PersistentGate, genesis: u64, lease: &str, token: Token) -> Result<(), GateError> { PersistentGate::check(it, genesis, lease, token) }
pub fn persistent_gate_highest(it: &PersistentGate) -> Option<Token> { PersistentGate::highest(it) }
const _: fn() = || { fn has<T: Send + Sync + Debug>() {} has::<PersistentGate>(); };

pub const fn token_new(number: u64) -> Token { Token::new(number) }
pub const fn token_get(it: Token) -> u64 { Token::get(it) }
pub fn u64_from_token(it: Token) -> u64 { u64::from(it) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Eq + From<u64> + Hash + Ord + PartialEq + PartialOrd>() {} has::<Token>(); };
