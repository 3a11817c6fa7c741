//! The simplest detector: one peer, one threshold, and the real clock.

use crate::{Config, ConfigError, InstantClock, PhiDetector};
use std::time::{Duration, Instant};

const THRESHOLD_DEFAULT: f64 = 4.0;

/// Tells whether one peer is available, from the times at which its heartbeats arrive.
///
/// ```
/// use phi_detector::FailureDetector;
///
/// let mut peer = FailureDetector::default();
/// peer.start_watching(); // so that it is suspected even if it never sends a heartbeat
/// peer.heartbeat(); // whenever one arrives
/// assert!(peer.is_available());
/// ```
///
/// It is a [`PhiDetector`] with a threshold and a clock. Each method that reads the clock has a
/// twin that takes an `Instant` instead, which suits tests:
///
/// ```
/// use phi_detector::FailureDetector;
/// use std::time::{Duration, Instant};
///
/// let (start, second) = (Instant::now(), Duration::from_secs(1));
/// let mut peer = FailureDetector::default();
/// for seq in 0..=10 {
///     peer.heartbeat_at(start + second * seq);
/// }
/// assert!(peer.is_available_at(start + second * 12), "one heartbeat was lost");
/// assert!(!peer.is_available_at(start + second * 20));
/// assert_eq!(peer.deadline(), Some(start + second * 20));
/// ```
///
/// A peer counts as available before its first heartbeat, unless you call
/// [`start_watching`](Self::start_watching). Heartbeats have no numbers here, so a peer that
/// restarts is available again with its next one.
#[derive(Debug, Clone)]
pub struct FailureDetector {
    detector: PhiDetector,
    threshold: f64,
    /// Its origin is the first instant that was recorded, which may be before the detector existed.
    clock: Option<InstantClock>,
}

impl FailureDetector {
    /// Creates a detector that suspects the peer when its level reaches `threshold`. If you know
    /// the heartbeat interval, pass [`Config::recommended`] and a threshold of 4 or 5.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] if a field of `config` is out of range, or if `threshold` is not between
    /// 0.01 and 1,000,000.
    pub fn new(config: Config, threshold: f64) -> Result<Self, ConfigError> {
        ConfigError::check_threshold(threshold)?;
        Ok(Self { detector: PhiDetector::new(config)?, threshold, clock: None })
    }

    /// Records that a heartbeat has just arrived.
    pub fn heartbeat(&mut self) {
        self.heartbeat_at(Instant::now());
    }

    /// Records that a heartbeat arrived at `now`.
    pub fn heartbeat_at(&mut self, now: Instant) {
        let now = self.start_clock(now);
        self.detector.heartbeat_unnumbered(now);
    }

    /// Starts to measure the peer's silence, so that it is suspected even if it never sends a
    /// heartbeat. After the first heartbeat, this does nothing.
    pub fn start_watching(&mut self) {
        self.start_watching_at(Instant::now());
    }

    /// Starts to measure the peer's silence at `now`.
    pub fn start_watching_at(&mut self, now: Instant) {
        let now = self.start_clock(now);
        self.detector.start_watching(now);
    }

    /// Whether the peer's [level](Self::phi) is below the threshold.
    pub fn is_available(&self) -> bool {
        self.is_available_at(Instant::now())
    }

    /// Whether the peer's level is below the threshold at `now`.
    pub fn is_available_at(&self, now: Instant) -> bool {
        self.phi_at(now) < self.threshold
    }

    /// The peer's [suspicion level](PhiDetector::phi).
    pub fn phi(&self) -> f64 {
        self.phi_at(Instant::now())
    }

    /// The peer's suspicion level at `now`.
    pub fn phi_at(&self, now: Instant) -> f64 {
        self.clock.map_or(0.0, |clock| self.detector.phi(clock.at(now)))
    }

    /// When the peer stops being available, unless a heartbeat arrives first. `None` means never,
    /// as before the first heartbeat.
    ///
    /// A heartbeat can move it in either direction, so read it again after each one.
    pub fn deadline(&self) -> Option<Instant> {
        self.clock?.instant(self.detector.deadline(self.threshold))
    }

    fn start_clock(&mut self, now: Instant) -> Duration {
        self.clock.get_or_insert(InstantClock::since(now)).at(now)
    }
}

impl Default for FailureDetector {
    /// Uses [`Config::recommended_learning`], which learns the heartbeat interval, and a threshold
    /// of 4, which aims at no more than one false suspicion in 10,000 heartbeats.
    fn default() -> Self {
        let detector = PhiDetector::unchecked(Config::recommended_learning());
        Self { detector, threshold: THRESHOLD_DEFAULT, clock: None }
    }
}
