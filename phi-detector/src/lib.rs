//! A phi accrual failure detector whose suspicion level is a calibrated probability.
//!
//! [`PhiDetector`] turns the arrival times of one peer's heartbeats into a suspicion level φ =
//! -log10 P(a live peer is silent this long). At a threshold of 4, about one heartbeat in 10,000
//! causes a false suspicion, on any network: the detector counts its mistakes and corrects itself.
//! The number of mistakes that it can make meanwhile has a bound that needs no assumption about the
//! network (`docs/design/detector.md`).
//!
//! ```
//! use core::time::Duration;
//! use phi_detector::{Config, PhiDetector};
//!
//! let mut detector = PhiDetector::new(Config::recommended(Duration::from_millis(100)))?;
//! for seq in 0..100 {
//!     // Use any monotonic clock, but the same one for every call.
//!     detector.heartbeat(seq, Duration::from_millis(100) * seq as u32);
//! }
//! let last = Duration::from_millis(9_900);
//! assert_eq!(detector.phi(last + Duration::from_millis(90)), 0.0);
//! // The peer has crashed.
//! assert!(detector.phi(last + Duration::from_secs(5)) >= 4.0);
//! assert!(detector.deadline(8.0) <= last + Duration::from_secs(15));
//! # Ok::<(), phi_detector::ConfigError>(())
//! ```
//!
//! - [`Config::recommended`] tolerates one lost heartbeat, and learns a limit on the time to a
//!   suspicion. [`Config::timeout_min`] and [`Config::timeout_max`] are fixed bounds.
//! - [`SeqExtender`] is for sequence numbers that wrap around, and
//!   [`PhiDetector::heartbeat_unnumbered`] for heartbeats that have none.
//! - [`Monitor`] watches many peers with a single timer, and shows the loop of a server.
//! - [`ProbingDetector`] is for observers that can also probe a peer. It detects a crash sooner,
//!   with fewer heartbeats.
//! - [`Learnt`] is a detector's learnt state, which you can save, restore and pool across peers.
//! - [`Normal`] and [`Exponential`] are the classic estimators, behind the same trait
//!   [`AccrualDetector`].
//!
//! # Features
//!
//! - `std` (default): [`InstantClock`], which turns `Instant`s into the `Duration`s used here.
//!   Implies `alloc`.
//! - `alloc`: [`Monitor`], and detectors in a `Box`.
//! - `serde`: [`Config`], [`Learnt`] and [`LearntAnswers`] can be serialised.
//!
//! Without these features, the crate needs neither an allocator nor an operating system.
#![no_std]
#![forbid(unsafe_code)]
#[cfg(feature = "alloc")]
extern crate alloc;
#[cfg(any(feature = "std", test))]
extern crate std;

mod accrual;
mod arrivals;
mod bounds;
mod calibrated;
mod calibration;
mod config;
mod detector;
mod error;
mod exponential;
#[cfg(feature = "std")]
mod instant;
mod interval;
mod learnt;
mod learnt_answers;
mod limit;
mod math;
#[cfg(feature = "alloc")]
mod monitor;
mod normal;
mod probing;
mod response_times;
mod search;
mod seq_extender;
mod time;
mod window;

pub use accrual::{AccrualDetector, Arrival};
pub use calibration::Calibration;
pub use config::Config;
pub use detector::PhiDetector;
pub use error::ConfigError;
pub use exponential::{Exponential, ExponentialConfig};
#[cfg(feature = "std")]
pub use instant::InstantClock;
pub use learnt::Learnt;
pub use learnt_answers::LearntAnswers;
#[cfg(feature = "alloc")]
pub use monitor::{Heard, Monitor, Status, Suspicion};
pub use normal::{Normal, NormalConfig};
pub use probing::ProbingDetector;
pub use seq_extender::SeqExtender;

// The name in earlier releases.
#[doc(hidden)]
pub use probing::ProbingDetector as AskingDetector;
