//! A detector's learnt state, and its serialised form.

use crate::estimator::calibrated::correction::Correction;
use crate::estimator::calibrated::life_table::LifeTable;
use crate::estimator::calibration::Calibration;
use core::time::Duration;

/// The maximum weight of a prior, in heartbeats.
pub(crate) const PRIOR_HEARTBEATS_MAX: f32 = 200.0;

/// What a [`PhiDetector`](crate::PhiDetector) has learnt about its peer: the distribution of
/// lateness, without the last arrival.
///
/// With the feature `serde` you can save it, so that a restarted observer avoids a cold start
/// ([`PhiDetector::restore`](crate::PhiDetector::restore)). Pooled over many peers, it is the best
/// prior for a new peer on the same network
/// ([`PhiDetector::with_prior`](crate::PhiDetector::with_prior)).
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{Config, PhiDetector};
///
/// let second = Duration::from_secs(1);
/// let mut detector = PhiDetector::new(Config::unbounded(second))?;
/// for seq in 0..1_000 {
///     detector.heartbeat(seq, second * seq as u32);
/// }
///
/// let learnt = detector.learnt();
/// let mut restored = PhiDetector::restore(Config::unbounded(second), &learnt)?;
/// restored.heartbeat(0, second);
/// detector.heartbeat(1_000, second * 1_000);
/// let difference = restored.phi(second * 3) - detector.phi(second * 1_002);
/// assert!(difference.abs() < 0.2, "{difference}");
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
#[derive(Debug, Clone, Copy, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(into = "saved::Saved", try_from = "saved::Saved"))]
pub struct Learnt {
    pub(crate) interval: Option<Duration>,
    pub(crate) fast: LifeTable,
    pub(crate) slow: LifeTable,
    pub(crate) correction: Correction,
    pub(crate) calibration: Calibration,
}

impl Learnt {
    /// The heartbeat interval against which lateness was measured. `None` if it was still unknown,
    /// so that nothing was learnt.
    pub const fn interval(&self) -> Option<Duration> {
        self.interval
    }

    /// The calibration counts at the time when this was taken from the detector.
    pub const fn calibration(&self) -> Calibration {
        self.calibration
    }

    /// Adds what was learnt about another peer. All heartbeats have the same weight, whichever peer
    /// sent them.
    ///
    /// Lateness is relative to the interval, so peers with different intervals can be pooled. Only
    /// the long-term table is merged: the interval, the correction and the short-term table remain
    /// those of `self`.
    pub fn pool(&mut self, other: &Self) {
        self.slow = self.slow.with(&other.slow);
    }
}

#[cfg(feature = "serde")]
pub(crate) use saved::{Refused, are_counts, are_offsets};

#[cfg(feature = "serde")]
mod saved {
    //! The serialised form, which is validated when it is read.

    use super::{Calibration, Correction, Learnt, LifeTable};
    use crate::estimator::calibrated::correction::KNOTS;
    use crate::estimator::calibrated::lateness::BINS;
    use crate::estimator::calibrated::life_table::COUNT_MAX;
    use crate::estimator::interval::{INTERVAL_MAX, INTERVAL_MIN};
    use core::fmt;
    use core::time::Duration;
    use serde::{Deserialize, Serialize};

    /// The version of the serialised form, which fixes the bins, the knots and their meaning.
    const VERSION: u16 = 1;

    #[derive(Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    pub(super) struct Saved {
        version: u16,
        /// 0 if the interval was not known.
        interval_ns: u64,
        fast: [f32; BINS],
        slow: [f32; BINS],
        offsets: [f32; KNOTS],
        heartbeats: u64,
        exceeded: [u32; Calibration::LEVELS],
    }

    impl From<Learnt> for Saved {
        fn from(learnt: Learnt) -> Self {
            Self {
                version: VERSION,
                interval_ns: learnt.interval.map_or(0, crate::time::to_ns),
                fast: *learnt.fast.counts(),
                slow: *learnt.slow.counts(),
                offsets: *learnt.correction.offsets(),
                heartbeats: learnt.calibration.heartbeats(),
                exceeded: *learnt.calibration.counts(),
            }
        }
    }

    /// Why serialised state was rejected.
    pub(crate) enum Refused {
        Version { found: u16, read: u16 },
        Interval,
        Count,
        Offset,
    }

    impl fmt::Display for Refused {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            match self {
                Self::Version { found, read } => {
                    write!(
                        f,
                        "learnt state of version {found}, this library reads {read}: start a new \
                         detector"
                    )
                }
                Self::Interval => f.write_str(
                    "learnt state with an interval below 1 µs or above a year: it is damaged, \
                     discard it",
                ),
                Self::Count => {
                    f.write_str("learnt state with a count out of range: it is damaged, discard it")
                }
                Self::Offset => f.write_str(
                    "learnt state with a correction out of range: it is damaged, discard it",
                ),
            }
        }
    }

    /// Whether all of these are valid counts.
    pub(crate) fn are_counts(counts: &[f32]) -> bool {
        counts.iter().all(|count| (0.0..=COUNT_MAX).contains(count))
    }

    /// Whether all of these are valid offsets of knots.
    pub(crate) fn are_offsets(offsets: &[f32]) -> bool {
        offsets.iter().all(|offset| (-10.0..=10.0).contains(offset))
    }

    impl TryFrom<Saved> for Learnt {
        type Error = Refused;

        fn try_from(saved: Saved) -> Result<Self, Refused> {
            if saved.version != VERSION {
                return Err(Refused::Version { found: saved.version, read: VERSION });
            }
            let interval = (saved.interval_ns > 0).then(|| Duration::from_nanos(saved.interval_ns));
            if interval.is_some_and(|interval| !(INTERVAL_MIN..=INTERVAL_MAX).contains(&interval)) {
                return Err(Refused::Interval);
            }
            if !are_counts(&saved.fast) || !are_counts(&saved.slow) {
                return Err(Refused::Count);
            }
            if !are_offsets(&saved.offsets) {
                return Err(Refused::Offset);
            }
            Ok(Self {
                interval,
                fast: LifeTable::from_counts(saved.fast),
                slow: LifeTable::from_counts(saved.slow),
                correction: Correction::from_offsets(saved.offsets),
                calibration: Calibration::new(saved.heartbeats, saved.exceeded),
            })
        }
    }
}
