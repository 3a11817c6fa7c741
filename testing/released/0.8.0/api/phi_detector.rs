//! Each public item of `phi_detector`, used as programs may use it.

fn accrual_detector_heartbeat<This: phi_detector::AccrualDetector>(it: &mut This, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <This as phi_detector::AccrualDetector>::heartbeat(it, seq, now) }
fn accrual_detector_phi<This: phi_detector::AccrualDetector>(it: &This, now: std::time::Duration) -> f64 { <This as phi_detector::AccrualDetector>::phi(it, now) }
fn accrual_detector_deadline<This: phi_detector::AccrualDetector>(it: &This, threshold: f64) -> std::time::Duration { <This as phi_detector::AccrualDetector>::deadline(it, threshold) }
fn accrual_detector_dyn(it: &dyn phi_detector::AccrualDetector) {  }
struct OwnAccrualDetector<This>(This);
impl<This> phi_detector::AccrualDetector for OwnAccrualDetector<This> {
    fn heartbeat(self: &mut Self, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { loop {} }
    fn phi(self: &Self, now: std::time::Duration) -> f64 { loop {} }
    fn deadline(self: &Self, threshold: f64) -> std::time::Duration { loop {} }
}

fn arrival_build_fresh() { let _ = || -> phi_detector::Arrival { phi_detector::Arrival::Fresh }; }
fn arrival_build_stale() { let _ = || -> phi_detector::Arrival { phi_detector::Arrival::Stale }; }
fn arrival_match(it: &phi_detector::Arrival) { match it {
    phi_detector::Arrival::Fresh { .. } => {}
    phi_detector::Arrival::Stale { .. } => {}
} }
fn arrival_traits() where phi_detector::Arrival: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn calibration_levels() -> usize { const { <phi_detector::Calibration>::LEVELS } }
const fn calibration_heartbeats(it: &phi_detector::Calibration) -> u64 { <phi_detector::Calibration>::heartbeats(it) }
const fn calibration_exceeded(it: &phi_detector::Calibration, level: usize) -> std::option::Option<u32> { <phi_detector::Calibration>::exceeded(it, level) }
fn calibration_expected(it: &phi_detector::Calibration, level: usize) -> f64 { <phi_detector::Calibration>::expected(it, level) }
fn calibration_traits() where phi_detector::Calibration: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const fn config_recommended(interval: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::recommended(interval) }
const fn config_new(interval: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::new(interval) }
const fn config_learning() -> phi_detector::Config { <phi_detector::Config>::learning() }
const fn config_first_interval(it: phi_detector::Config, first_interval: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::first_interval(it, first_interval) }
const fn config_timeout_min(it: phi_detector::Config, timeout: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::timeout_min(it, timeout) }
const fn config_timeout_max(it: phi_detector::Config, timeout: std::time::Duration) -> phi_detector::Config { <phi_detector::Config>::timeout_max(it, timeout) }
const fn config_fast_memory(it: phi_detector::Config, heartbeats: u32) -> phi_detector::Config { <phi_detector::Config>::fast_memory(it, heartbeats) }
const fn config_slow_memory(it: phi_detector::Config, heartbeats: u32) -> phi_detector::Config { <phi_detector::Config>::slow_memory(it, heartbeats) }
fn config_traits() where phi_detector::Config: serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn config_traits_2<'de>() { fn has<'de>() where phi_detector::Config: serde::de::Deserialize<'de> {} has(); }

fn config_error_build_duration() { let _ = |field: &'static str, value: std::time::Duration, min: std::time::Duration, max: std::time::Duration| -> phi_detector::ConfigError { phi_detector::ConfigError::Duration { field, value, min, max } }; }
fn config_error_build_number() { let _ = |field: &'static str, value: f64, min: f64, max: f64| -> phi_detector::ConfigError { phi_detector::ConfigError::Number { field, value, min, max } }; }
fn config_error_match(it: &phi_detector::ConfigError) { match it {
    phi_detector::ConfigError::Duration { .. } => {}
    phi_detector::ConfigError::Number { .. } => {}
    _ => {}
} }
fn config_error_traits() where phi_detector::ConfigError: std::clone::Clone + std::cmp::PartialEq + std::error::Error + std::fmt::Debug + std::fmt::Display + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn exponential_new(config: phi_detector::ExponentialConfig) -> std::result::Result<phi_detector::Exponential, phi_detector::ConfigError> { <phi_detector::Exponential>::new(config) }
fn exponential_with_window<const WINDOW: usize>(config: phi_detector::ExponentialConfig) -> std::result::Result<phi_detector::Exponential<WINDOW>, phi_detector::ConfigError> { <phi_detector::Exponential<WINDOW>>::with_window(config) }
fn exponential_mean<const WINDOW: usize>(it: &phi_detector::Exponential<WINDOW>) -> std::time::Duration { <phi_detector::Exponential<WINDOW>>::mean(it) }
fn exponential_backwards<const WINDOW: usize>(it: &phi_detector::Exponential<WINDOW>) -> u64 { <phi_detector::Exponential<WINDOW>>::backwards(it) }
fn exponential_traits<const WINDOW: usize>() { fn has<const WINDOW: usize>() where phi_detector::Exponential<WINDOW>: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has::<WINDOW>(); }

const fn exponential_config_new(first_interval: std::time::Duration) -> phi_detector::ExponentialConfig { <phi_detector::ExponentialConfig>::new(first_interval) }
fn exponential_config_traits() where phi_detector::ExponentialConfig: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn heard_build_fresh() { let _ = || -> phi_detector::Heard { phi_detector::Heard::Fresh }; }
fn heard_build_stale() { let _ = || -> phi_detector::Heard { phi_detector::Heard::Stale }; }
fn heard_build_trusted_again() { let _ = |suspected_since: std::time::Duration| -> phi_detector::Heard { phi_detector::Heard::TrustedAgain { suspected_since } }; }
fn heard_match(it: &phi_detector::Heard) { match it {
    phi_detector::Heard::Fresh { .. } => {}
    phi_detector::Heard::Stale { .. } => {}
    phi_detector::Heard::TrustedAgain { .. } => {}
} }
fn heard_traits() where phi_detector::Heard: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn instant_clock_new() -> phi_detector::InstantClock { <phi_detector::InstantClock>::new() }
const fn instant_clock_since(origin: std::time::Instant) -> phi_detector::InstantClock { <phi_detector::InstantClock>::since(origin) }
fn instant_clock_now(it: &phi_detector::InstantClock) -> std::time::Duration { <phi_detector::InstantClock>::now(it) }
fn instant_clock_at(it: &phi_detector::InstantClock, instant: std::time::Instant) -> std::time::Duration { <phi_detector::InstantClock>::at(it, instant) }
fn instant_clock_instant(it: &phi_detector::InstantClock, time: std::time::Duration) -> std::option::Option<std::time::Instant> { <phi_detector::InstantClock>::instant(it, time) }
fn instant_clock_traits() where phi_detector::InstantClock: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

const fn learnt_interval(it: &phi_detector::Learnt) -> std::option::Option<std::time::Duration> { <phi_detector::Learnt>::interval(it) }
const fn learnt_calibration(it: &phi_detector::Learnt) -> phi_detector::Calibration { <phi_detector::Learnt>::calibration(it) }
fn learnt_pool(it: &mut phi_detector::Learnt, other: &phi_detector::Learnt) { <phi_detector::Learnt>::pool(it, other) }
fn learnt_traits() where phi_detector::Learnt: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn learnt_traits_2<'de>() { fn has<'de>() where phi_detector::Learnt: serde::de::Deserialize<'de> {} has(); }

const fn learnt_answers_first_answer(it: &phi_detector::LearntAnswers) -> std::time::Duration { <phi_detector::LearntAnswers>::first_answer(it) }
const fn learnt_answers_calibration(it: &phi_detector::LearntAnswers) -> phi_detector::Calibration { <phi_detector::LearntAnswers>::calibration(it) }
fn learnt_answers_pool(it: &mut phi_detector::LearntAnswers, other: &phi_detector::LearntAnswers) { <phi_detector::LearntAnswers>::pool(it, other) }
fn learnt_answers_traits() where phi_detector::LearntAnswers: serde::ser::Serialize + std::clone::Clone + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}
fn learnt_answers_traits_2<'de>() { fn has<'de>() where phi_detector::LearntAnswers: serde::de::Deserialize<'de> {} has(); }

fn monitor_new<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(threshold: f64) -> std::result::Result<phi_detector::Monitor<K, D>, phi_detector::ConfigError> { <phi_detector::Monitor<K, D>>::new(threshold) }
fn monitor_watch<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>, peer: K, detector: D) -> std::option::Option<D> { <phi_detector::Monitor<K, D>>::watch(it, peer, detector) }
fn monitor_unwatch<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &mut phi_detector::Monitor<K, D>, peer: &Q) -> std::option::Option<D> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::unwatch::<Q>(it, peer) }
fn monitor_heartbeat<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &mut phi_detector::Monitor<K, D>, peer: &Q, seq: u64, now: std::time::Duration) -> std::option::Option<phi_detector::Heard> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::heartbeat::<Q>(it, peer, seq, now) }
fn monitor_arrive<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &mut phi_detector::Monitor<K, D>, peer: &Q, arrival: impl std::ops::FnOnce(&mut D) -> phi_detector::Arrival) -> std::option::Option<phi_detector::Heard> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::arrive::<Q>(it, peer, arrival) }
fn monitor_poll<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>, now: std::time::Duration) -> std::option::Option<phi_detector::Suspicion<K>> { <phi_detector::Monitor<K, D>>::poll(it, now) }
fn monitor_next_deadline<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>) -> std::option::Option<std::time::Duration> { <phi_detector::Monitor<K, D>>::next_deadline(it) }
fn monitor_adjust<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q, R>(it: &mut phi_detector::Monitor<K, D>, peer: &Q, change: impl std::ops::FnOnce(&mut D) -> R) -> std::option::Option<R> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::adjust::<Q, R>(it, peer, change) }
fn monitor_adjust_all<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &mut phi_detector::Monitor<K, D>, change: impl std::ops::FnMut(&K, &mut D)) { <phi_detector::Monitor<K, D>>::adjust_all(it, change) }
fn monitor_detector<'it, K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &'it phi_detector::Monitor<K, D>, peer: &Q) -> std::option::Option<&'it D> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::detector::<Q>(it, peer) }
fn monitor_status<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector, Q>(it: &phi_detector::Monitor<K, D>, peer: &Q) -> std::option::Option<phi_detector::Status> where K: std::borrow::Borrow<Q>, Q: std::cmp::Ord + ?std::marker::Sized { <phi_detector::Monitor<K, D>>::status::<Q>(it, peer) }
fn monitor_iter<'it, K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &'it phi_detector::Monitor<K, D>) -> impl std::iter::Iterator<Item = (&'it K, phi_detector::Status, &'it D)> { <phi_detector::Monitor<K, D>>::iter(it) }
fn monitor_threshold<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &phi_detector::Monitor<K, D>) -> f64 { <phi_detector::Monitor<K, D>>::threshold(it) }
fn monitor_len<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &phi_detector::Monitor<K, D>) -> usize { <phi_detector::Monitor<K, D>>::len(it) }
fn monitor_is_empty<K: std::cmp::Ord + std::clone::Clone, D: phi_detector::AccrualDetector>(it: &phi_detector::Monitor<K, D>) -> bool { <phi_detector::Monitor<K, D>>::is_empty(it) }
fn monitor_traits<K, D>() where K: std::marker::Send, D: std::marker::Send { fn has<K, D>() where K: std::marker::Send, D: std::marker::Send, phi_detector::Monitor<K, D>: std::marker::Send {} has::<K, D>(); }
fn monitor_traits_2<K, D>() where K: std::marker::Sync, D: std::marker::Sync { fn has<K, D>() where K: std::marker::Sync, D: std::marker::Sync, phi_detector::Monitor<K, D>: std::marker::Sync {} has::<K, D>(); }
fn monitor_traits_3<K, D>() where K: std::marker::Unpin, D: std::marker::Unpin { fn has<K, D>() where K: std::marker::Unpin, D: std::marker::Unpin, phi_detector::Monitor<K, D>: std::marker::Unpin {} has::<K, D>(); }
fn monitor_traits_4<K: std::clone::Clone, D: std::clone::Clone>() { fn has<K: std::clone::Clone, D: std::clone::Clone>() where phi_detector::Monitor<K, D>: std::clone::Clone {} has::<K, D>(); }
fn monitor_traits_5<K: std::fmt::Debug, D: std::fmt::Debug>() { fn has<K: std::fmt::Debug, D: std::fmt::Debug>() where phi_detector::Monitor<K, D>: std::fmt::Debug {} has::<K, D>(); }

fn normal_new(config: phi_detector::NormalConfig) -> std::result::Result<phi_detector::Normal, phi_detector::ConfigError> { <phi_detector::Normal>::new(config) }
fn normal_with_window<const WINDOW: usize>(config: phi_detector::NormalConfig) -> std::result::Result<phi_detector::Normal<WINDOW>, phi_detector::ConfigError> { <phi_detector::Normal<WINDOW>>::with_window(config) }
fn normal_mean<const WINDOW: usize>(it: &phi_detector::Normal<WINDOW>) -> std::time::Duration { <phi_detector::Normal<WINDOW>>::mean(it) }
fn normal_std_dev<const WINDOW: usize>(it: &phi_detector::Normal<WINDOW>) -> std::time::Duration { <phi_detector::Normal<WINDOW>>::std_dev(it) }
fn normal_backwards<const WINDOW: usize>(it: &phi_detector::Normal<WINDOW>) -> u64 { <phi_detector::Normal<WINDOW>>::backwards(it) }
fn normal_traits<const WINDOW: usize>() { fn has<const WINDOW: usize>() where phi_detector::Normal<WINDOW>: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {} has::<WINDOW>(); }

const fn normal_config_new(first_interval: std::time::Duration) -> phi_detector::NormalConfig { <phi_detector::NormalConfig>::new(first_interval) }
const fn normal_config_min_std_dev(it: phi_detector::NormalConfig, min_std_dev: std::time::Duration) -> phi_detector::NormalConfig { <phi_detector::NormalConfig>::min_std_dev(it, min_std_dev) }
const fn normal_config_acceptable_pause(it: phi_detector::NormalConfig, acceptable_pause: std::time::Duration) -> phi_detector::NormalConfig { <phi_detector::NormalConfig>::acceptable_pause(it, acceptable_pause) }
fn normal_config_traits() where phi_detector::NormalConfig: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn phi_detector_new(config: phi_detector::Config) -> std::result::Result<phi_detector::PhiDetector, phi_detector::ConfigError> { <phi_detector::PhiDetector>::new(config) }
fn phi_detector_with_prior(config: phi_detector::Config, prior: &phi_detector::Learnt) -> std::result::Result<phi_detector::PhiDetector, phi_detector::ConfigError> { <phi_detector::PhiDetector>::with_prior(config, prior) }
fn phi_detector_restore(config: phi_detector::Config, learnt: &phi_detector::Learnt) -> std::result::Result<phi_detector::PhiDetector, phi_detector::ConfigError> { <phi_detector::PhiDetector>::restore(config, learnt) }
fn phi_detector_heartbeat(it: &mut phi_detector::PhiDetector, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::PhiDetector>::heartbeat(it, seq, now) }
fn phi_detector_heartbeat_unnumbered(it: &mut phi_detector::PhiDetector, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::PhiDetector>::heartbeat_unnumbered(it, now) }
fn phi_detector_heartbeat_sent(it: &mut phi_detector::PhiDetector, seq: u64, sent: std::time::Duration, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::PhiDetector>::heartbeat_sent(it, seq, sent, now) }
fn phi_detector_start_watching(it: &mut phi_detector::PhiDetector, now: std::time::Duration) { <phi_detector::PhiDetector>::start_watching(it, now) }
fn phi_detector_phi(it: &phi_detector::PhiDetector, now: std::time::Duration) -> f64 { <phi_detector::PhiDetector>::phi(it, now) }
fn phi_detector_deadline(it: &phi_detector::PhiDetector, threshold: f64) -> std::time::Duration { <phi_detector::PhiDetector>::deadline(it, threshold) }
fn phi_detector_stalled(it: &mut phi_detector::PhiDetector, length: std::time::Duration) { <phi_detector::PhiDetector>::stalled(it, length) }
const fn phi_detector_calibration(it: &phi_detector::PhiDetector) -> phi_detector::Calibration { <phi_detector::PhiDetector>::calibration(it) }
fn phi_detector_learnt(it: &phi_detector::PhiDetector) -> phi_detector::Learnt { <phi_detector::PhiDetector>::learnt(it) }
fn phi_detector_interval(it: &phi_detector::PhiDetector) -> std::option::Option<std::time::Duration> { <phi_detector::PhiDetector>::interval(it) }
const fn phi_detector_backwards(it: &phi_detector::PhiDetector) -> u64 { <phi_detector::PhiDetector>::backwards(it) }
fn phi_detector_traits() where phi_detector::PhiDetector: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn probing_detector_new(config: phi_detector::Config, first_answer: std::time::Duration) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::new(config, first_answer) }
fn probing_detector_with_prior(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::with_prior(config, first_answer, heartbeats, answers) }
fn probing_detector_restore(config: phi_detector::Config, first_answer: std::time::Duration, heartbeats: &phi_detector::Learnt, answers: &phi_detector::LearntAnswers) -> std::result::Result<phi_detector::ProbingDetector, phi_detector::ConfigError> { <phi_detector::ProbingDetector>::restore(config, first_answer, heartbeats, answers) }
fn probing_detector_heartbeat(it: &mut phi_detector::ProbingDetector, seq: u64, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat(it, seq, now) }
fn probing_detector_heartbeat_sent(it: &mut phi_detector::ProbingDetector, seq: u64, sent: std::time::Duration, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat_sent(it, seq, sent, now) }
fn probing_detector_heartbeat_unnumbered(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) -> phi_detector::Arrival { <phi_detector::ProbingDetector>::heartbeat_unnumbered(it, now) }
fn probing_detector_start_watching(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::start_watching(it, now) }
fn probing_detector_asked(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::asked(it, now) }
fn probing_detector_asked_on_suspicion(it: &mut phi_detector::ProbingDetector, now: std::time::Duration, level: f64) { <phi_detector::ProbingDetector>::asked_on_suspicion(it, now, level) }
fn probing_detector_answered(it: &mut phi_detector::ProbingDetector, now: std::time::Duration) { <phi_detector::ProbingDetector>::answered(it, now) }
fn probing_detector_phi(it: &phi_detector::ProbingDetector, now: std::time::Duration) -> f64 { <phi_detector::ProbingDetector>::phi(it, now) }
fn probing_detector_deadline(it: &phi_detector::ProbingDetector, threshold: f64) -> std::time::Duration { <phi_detector::ProbingDetector>::deadline(it, threshold) }
fn probing_detector_probe_deadline(it: &phi_detector::ProbingDetector, level: f64) -> std::time::Duration { <phi_detector::ProbingDetector>::probe_deadline(it, level) }
fn probing_detector_stalled(it: &mut phi_detector::ProbingDetector, length: std::time::Duration) { <phi_detector::ProbingDetector>::stalled(it, length) }
const fn probing_detector_calibration(it: &phi_detector::ProbingDetector) -> phi_detector::Calibration { <phi_detector::ProbingDetector>::calibration(it) }
const fn probing_detector_heartbeats<'it>(it: &'it phi_detector::ProbingDetector) -> &'it phi_detector::PhiDetector { <phi_detector::ProbingDetector>::heartbeats(it) }
fn probing_detector_learnt_answers(it: &phi_detector::ProbingDetector) -> phi_detector::LearntAnswers { <phi_detector::ProbingDetector>::learnt_answers(it) }
fn probing_detector_traits() where phi_detector::ProbingDetector: phi_detector::AccrualDetector + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn seq_extender_new(bits: u32) -> std::result::Result<phi_detector::SeqExtender, phi_detector::ConfigError> { <phi_detector::SeqExtender>::new(bits) }
fn seq_extender_extend(it: &mut phi_detector::SeqExtender, seq: u32) -> u64 { <phi_detector::SeqExtender>::extend(it, seq) }
fn seq_extender_traits() where phi_detector::SeqExtender: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn status_build_trusted() { let _ = || -> phi_detector::Status { phi_detector::Status::Trusted }; }
fn status_build_suspected() { let _ = |since: std::time::Duration| -> phi_detector::Status { phi_detector::Status::Suspected { since } }; }
fn status_match(it: &phi_detector::Status) { match it {
    phi_detector::Status::Trusted { .. } => {}
    phi_detector::Status::Suspected { .. } => {}
} }
fn status_traits() where phi_detector::Status: std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::fmt::Debug + std::marker::Copy + std::marker::Send + std::marker::Sync + std::marker::Unpin {}

fn suspicion_build<K>() { let _ = |peer: K, since: std::time::Duration| -> phi_detector::Suspicion<K> { phi_detector::Suspicion { peer, since } }; }
fn suspicion_traits<K: std::clone::Clone>() { fn has<K: std::clone::Clone>() where phi_detector::Suspicion<K>: std::clone::Clone {} has::<K>(); }
fn suspicion_traits_2<K: std::cmp::Eq>() { fn has<K: std::cmp::Eq>() where phi_detector::Suspicion<K>: std::cmp::Eq {} has::<K>(); }
fn suspicion_traits_3<K: std::cmp::PartialEq>() { fn has<K: std::cmp::PartialEq>() where phi_detector::Suspicion<K>: std::cmp::PartialEq {} has::<K>(); }
fn suspicion_traits_4<K: std::fmt::Debug>() { fn has<K: std::fmt::Debug>() where phi_detector::Suspicion<K>: std::fmt::Debug {} has::<K>(); }
fn suspicion_traits_5<K: std::marker::Copy>() { fn has<K: std::marker::Copy>() where phi_detector::Suspicion<K>: std::marker::Copy {} has::<K>(); }
fn suspicion_traits_6<K>() where K: std::marker::Send { fn has<K>() where K: std::marker::Send, phi_detector::Suspicion<K>: std::marker::Send {} has::<K>(); }
fn suspicion_traits_7<K>() where K: std::marker::Sync { fn has<K>() where K: std::marker::Sync, phi_detector::Suspicion<K>: std::marker::Sync {} has::<K>(); }
fn suspicion_traits_8<K>() where K: std::marker::Unpin { fn has<K>() where K: std::marker::Unpin, phi_detector::Suspicion<K>: std::marker::Unpin {} has::<K>(); }
