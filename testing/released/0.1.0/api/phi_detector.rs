//! Each public item of `phi_detector`, used once as programs may use it.

use phi_detector::{AccrualDetector, Arrival, Calibration, Config, ConfigError, Exponential,
    ExponentialConfig, Heard, InstantClock, Learnt, Monitor, Normal, NormalConfig, PhiDetector, Status,
    Suspicion};
use serde::{Deserialize, Serialize};
use std::borrow::Borrow;
use std::error::Error;
use std::fmt::{Debug, Display};
use std::time::{Duration, Instant};

pub struct OwnAccrualDetector;
impl AccrualDetector for OwnAccrualDetector { fn heartbeat(&mut self, _: u64, _: Duration) -> Arrival { unimplemented!() } fn phi(&self, _: Duration) -> f64 { unimplemented!() } fn deadline(&self, _: f64) -> Duration { unimplemented!() } }

pub fn arrival(it: Arrival) -> Arrival { match it { Arrival::Fresh => Arrival::Fresh, Arrival::Stale => Arrival::Stale, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Arrival>(); };

pub const CALIBRATION_LEVELS: usize = Calibration::LEVELS;
pub const fn calibration_heartbeats(it: &Calibration) -> u64 { Calibration::heartbeats(it) }
pub const fn calibration_exceeded(it: &Calibration, level: usize) -> Option<u32> { Calibration::exceeded(it, level) }
pub fn calibration_expected(it: &Calibration, level: usize) -> f64 { Calibration::expected(it, level) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + PartialEq>() {} has::<Calibration>(); };

pub const fn config_new(interval: Duration) -> Config { Config::new(interval) }
pub const fn config_learning() -> Config { Config::learning() }
pub const fn config_first_interval(it: Config, first_interval: Duration) -> Config { Config::first_interval(it, first_interval) }
pub const fn config_fast_memory(it: Config, heartbeats: u32) -> Config { Config::fast_memory(it, heartbeats) }
pub const fn config_slow_memory(it: Config, heartbeats: u32) -> Config { Config::slow_memory(it, heartbeats) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Config>(); };

pub fn phi_detector_new(config: Config) -> Result<PhiDetector, ConfigError> { PhiDetector::new(config) }
pub fn phi_detector_with_prior(config: Config, prior: &Learnt) -> Result<PhiDetector, ConfigError> { PhiDetector::with_prior(config, prior) }
pub fn phi_detector_restore(config: Config, learnt: &Learnt) -> Result<PhiDetector, ConfigError> { PhiDetector::restore(config, learnt) }
pub fn phi_detector_heartbeat(it: &mut PhiDetector, seq: u64, now: Duration) -> Arrival { PhiDetector::heartbeat(it, seq, now) }
pub fn phi_detector_heartbeat_sent(it: &mut PhiDetector, seq: u64, sent: Duration, now: Duration) -> Arrival { PhiDetector::heartbeat_sent(it, seq, sent, now) }
pub fn phi_detector_phi(it: &PhiDetector, now: Duration) -> f64 { PhiDetector::phi(it, now) }
pub fn phi_detector_deadline(it: &PhiDetector, threshold: f64) -> Duration { PhiDetector::deadline(it, threshold) }
pub fn phi_detector_stalled(it: &mut PhiDetector, length: Duration) { PhiDetector::stalled(it, length) }
pub const fn phi_detector_calibration(it: &PhiDetector) -> Calibration { PhiDetector::calibration(it) }
pub fn phi_detector_learnt(it: &PhiDetector) -> Learnt { PhiDetector::learnt(it) }
pub fn phi_detector_interval(it: &PhiDetector) -> Option<Duration> { PhiDetector::interval(it) }
pub const fn phi_detector_backwards(it: &PhiDetector) -> u64 { PhiDetector::backwards(it) }
const _: fn() = || { fn has<T: Send + Sync + AccrualDetector + Clone + Debug>() {} has::<PhiDetector>(); };

pub fn config_error(it: ConfigError) -> ConfigError { match it { ConfigError::Duration { field, value, min, max } => ConfigError::Duration { field, value, min, max }, ConfigError::Number { field, value, min, max } => ConfigError::Number { field, value, min, max }, other => other, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Display + Error + PartialEq>() {} has::<ConfigError>(); };

pub fn exponential_new(config: ExponentialConfig) -> Result<Exponential, ConfigError> { Exponential::new(config) }
pub fn exponential_with_window<const WINDOW: usize>(config: ExponentialConfig) -> Result<Exponential<WINDOW>, ConfigError> { <Exponential<WINDOW>>::with_window(config) }
pub fn exponential_mean<const WINDOW: usize>(it: &Exponential<WINDOW>) -> Duration { <Exponential<WINDOW>>::mean(it) }
pub fn exponential_backwards<const WINDOW: usize>(it: &Exponential<WINDOW>) -> u64 { <Exponential<WINDOW>>::backwards(it) }

pub const fn exponential_config_new(first_interval: Duration) -> ExponentialConfig { ExponentialConfig::new(first_interval) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<ExponentialConfig>(); };

pub fn instant_clock_new() -> InstantClock { InstantClock::new() }
pub const fn instant_clock_since(origin: Instant) -> InstantClock { InstantClock::since(origin) }
pub fn instant_clock_now(it: &InstantClock) -> Duration { InstantClock::now(it) }
pub fn instant_clock_at(it: &InstantClock, instant: Instant) -> Duration { InstantClock::at(it, instant) }
pub fn instant_clock_instant(it: &InstantClock, time: Duration) -> Option<Instant> { InstantClock::instant(it, time) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Default + Eq + PartialEq>() {} has::<InstantClock>(); };

pub const fn learnt_interval(it: &Learnt) -> Option<Duration> { Learnt::interval(it) }
pub const fn learnt_calibration(it: &Learnt) -> Calibration { Learnt::calibration(it) }
pub fn learnt_pool(it: &mut Learnt, other: &Learnt) { Learnt::pool(it, other) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + PartialEq + Serialize + for<'de> Deserialize<'de>>() {} has::<Learnt>(); };

pub fn heard(it: Heard) -> Heard { match it { Heard::Fresh => Heard::Fresh, Heard::Stale => Heard::Stale, Heard::TrustedAgain { suspected_since } => Heard::TrustedAgain { suspected_since }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Heard>(); };

pub fn monitor_new<K: Ord + Clone, D: AccrualDetector>(threshold: f64) -> Result<Monitor<K, D>, ConfigError> { <Monitor<K, D>>::new(threshold) }
pub fn monitor_watch<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>, peer: K, detector: D) -> Option<D> { <Monitor<K, D>>::watch(it, peer, detector) }
pub fn monitor_unwatch<K: Ord + Clone, D: AccrualDetector, Q>(it: &mut Monitor<K, D>, peer: &Q) -> Option<D> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::unwatch(it, peer) }
pub fn monitor_heartbeat<K: Ord + Clone, D: AccrualDetector, Q>(it: &mut Monitor<K, D>, peer: &Q, seq: u64, now: Duration) -> Option<Heard> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::heartbeat(it, peer, seq, now) }
pub fn monitor_arrive<K: Ord + Clone, D: AccrualDetector, Q>(it: &mut Monitor<K, D>, peer: &Q, arrival: impl FnOnce(&mut D) -> Arrival) -> Option<Heard> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::arrive(it, peer, arrival) }
pub fn monitor_poll<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>, now: Duration) -> Option<Suspicion<K>> { <Monitor<K, D>>::poll(it, now) }
pub fn monitor_next_deadline<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>) -> Option<Duration> { <Monitor<K, D>>::next_deadline(it) }
pub fn monitor_adjust<K: Ord + Clone, D: AccrualDetector, Q, R>(it: &mut Monitor<K, D>, peer: &Q, change: impl FnOnce(&mut D) -> R) -> Option<R> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::adjust(it, peer, change) }
pub fn monitor_adjust_all<K: Ord + Clone, D: AccrualDetector>(it: &mut Monitor<K, D>, change: impl FnMut(&K, &mut D)) { <Monitor<K, D>>::adjust_all(it, change) }
pub fn monitor_detector<'a, K: Ord + Clone, D: AccrualDetector, Q>(it: &'a Monitor<K, D>, peer: &Q) -> Option<&'a D> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::detector(it, peer) }
pub fn monitor_status<K: Ord + Clone, D: AccrualDetector, Q>(it: &Monitor<K, D>, peer: &Q) -> Option<Status> where K: Borrow<Q>, Q: Ord + ?Sized { <Monitor<K, D>>::status(it, peer) }
pub fn monitor_iter<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> impl Iterator<Item = (&K, Status, &D)> { <Monitor<K, D>>::iter(it) }
pub fn monitor_threshold<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> f64 { <Monitor<K, D>>::threshold(it) }
pub fn monitor_len<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> usize { <Monitor<K, D>>::len(it) }
pub fn monitor_is_empty<K: Ord + Clone, D: AccrualDetector>(it: &Monitor<K, D>) -> bool { <Monitor<K, D>>::is_empty(it) }

pub fn status(it: Status) -> Status { match it { Status::Trusted => Status::Trusted, Status::Suspected { since } => Status::Suspected { since }, } }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<Status>(); };

pub fn suspicion<K>(it: Suspicion<K>) -> Suspicion<K> { let Suspicion { peer, since } = it; Suspicion { peer, since } }

pub fn normal_new(config: NormalConfig) -> Result<Normal, ConfigError> { Normal::new(config) }
pub fn normal_with_window<const WINDOW: usize>(config: NormalConfig) -> Result<Normal<WINDOW>, ConfigError> { <Normal<WINDOW>>::with_window(config) }
pub fn normal_mean<const WINDOW: usize>(it: &Normal<WINDOW>) -> Duration { <Normal<WINDOW>>::mean(it) }
pub fn normal_std_dev<const WINDOW: usize>(it: &Normal<WINDOW>) -> Duration { <Normal<WINDOW>>::std_dev(it) }
pub fn normal_backwards<const WINDOW: usize>(it: &Normal<WINDOW>) -> u64 { <Normal<WINDOW>>::backwards(it) }

pub const fn normal_config_new(first_interval: Duration) -> NormalConfig { NormalConfig::new(first_interval) }
pub const fn normal_config_min_std_dev(it: NormalConfig, min_std_dev: Duration) -> NormalConfig { NormalConfig::min_std_dev(it, min_std_dev) }
pub const fn normal_config_acceptable_pause(it: NormalConfig, acceptable_pause: Duration) -> NormalConfig { NormalConfig::acceptable_pause(it, acceptable_pause) }
const _: fn() = || { fn has<T: Send + Sync + Clone + Copy + Debug + Eq + PartialEq>() {} has::<NormalConfig>(); };
