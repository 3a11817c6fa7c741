//! The interface that all accrual failure detectors share.

use core::time::Duration;

/// A failure detector that outputs a suspicion level instead of a yes or no.
///
/// The accrual interface is from Hayashibara, Défago, Yared and Katayama, *The φ Accrual Failure
/// Detector* (SRDS 2004). All times are `Duration`s since any fixed origin on a monotonic clock,
/// the same for every call. An implementation never reads a clock, so it also runs in a simulation.
///
/// Every implementation guarantees that
///
/// - [`phi`](Self::phi) is finite, never negative and never NaN, and does not decrease between two
///   heartbeats;
/// - [`deadline`](Self::deadline) is exact: the level has reached the threshold at the deadline,
///   and has not one nanosecond earlier (unless it had already reached it at the last heartbeat).
pub trait AccrualDetector {
    /// Records that the heartbeat numbered `seq` arrived at `now`.
    ///
    /// A heartbeat whose number is not above the highest so far is a duplicate or was reordered. It
    /// changes nothing, and the result is [`Arrival::Stale`]. If `now` is earlier than the previous
    /// arrival, the clock was set back or has wrapped: the detector then counts the gap as zero,
    /// and measures the following silence from `now`.
    ///
    /// Numbers that wrap around need a [`SeqExtender`](crate::SeqExtender).
    fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival;

    /// The suspicion level at `now`, in decades of probability:
    /// `-log10 P(silent this long | alive)`.
    ///
    /// It is `0.0` until the first heartbeat has arrived, unless the detector was told to
    /// [start watching](crate::PhiDetector::start_watching), which then takes its place here and in
    /// [`deadline`](Self::deadline).
    fn phi(&self, now: Duration) -> f64;

    /// The earliest instant at which [`phi`](Self::phi) is at least `threshold`, unless a heartbeat
    /// arrives first.
    ///
    /// [`Duration::MAX`] before the first heartbeat, if `threshold` is NaN, or if the deadline is
    /// beyond 2^64 ns (584 years).
    fn deadline(&self, threshold: f64) -> Duration;
}

/// Boxing lets one [`Monitor`](crate::Monitor) hold detectors of several kinds, and makes a large
/// detector cheap to move.
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{
///     AccrualDetector, Exponential, ExponentialConfig, Monitor, Normal, NormalConfig,
/// };
///
/// let second = Duration::from_secs(1);
/// let mut monitor = Monitor::<&str, Box<dyn AccrualDetector>>::new(8.0)?;
/// monitor.watch("new", Box::new(Normal::new(NormalConfig::new(second))?));
/// monitor.watch("old", Box::new(Exponential::new(ExponentialConfig::new(second))?));
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
#[cfg(feature = "alloc")]
impl<D: AccrualDetector + ?Sized> AccrualDetector for alloc::boxed::Box<D> {
    fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        (**self).heartbeat(seq, now)
    }

    fn phi(&self, now: Duration) -> f64 {
        (**self).phi(now)
    }

    fn deadline(&self, threshold: f64) -> Duration {
        (**self).deadline(threshold)
    }
}

/// Whether a heartbeat was new to the detector.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrival {
    /// The newest heartbeat of this peer so far.
    Fresh,
    /// A duplicate, or a heartbeat that arrived after a newer one. The detector ignored it.
    ///
    /// Every heartbeat is stale after the sender's counter has wrapped around or restarted, so that
    /// a live peer stays suspected. A [`SeqExtender`](crate::SeqExtender) copes with both.
    Stale,
}
