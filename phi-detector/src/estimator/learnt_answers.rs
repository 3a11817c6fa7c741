//! A detector's learnt state about replies to probes, and its serialised form.

use crate::error::ConfigError;
use crate::estimator::calibrated::correction::Correction;
use crate::estimator::calibrated::life_table::LifeTable;
use crate::estimator::calibration::Calibration;
use core::time::Duration;

/// What a [`ProbingDetector`](crate::ProbingDetector) has learnt about how quickly a live peer
/// replies to a probe.
///
/// Save it with the [`Learnt`](crate::Learnt) of the same detector, which covers heartbeats. The
/// feature `serde` makes it serialisable.
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{Config, ProbingDetector};
///
/// let (second, first_answer) = (Duration::from_secs(1), Duration::from_millis(50));
/// let mut detector = ProbingDetector::new(Config::unbounded(second), first_answer)?;
/// detector.heartbeat(0, second);
/// detector.asked(second * 3);
/// detector.answered(second * 3 + first_answer / 10);
///
/// let (heartbeats, answers) = (detector.heartbeats().learnt(), detector.learnt_answers());
/// let restored =
///     ProbingDetector::restore(Config::unbounded(second), first_answer, &heartbeats, &answers)?;
/// assert_eq!(restored.learnt_answers(), answers);
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
#[derive(Debug, Clone, Copy, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(into = "saved::Saved", try_from = "saved::Saved"))]
pub struct LearntAnswers {
    pub(crate) first_answer: Duration,
    pub(crate) fast: LifeTable,
    pub(crate) slow: LifeTable,
    pub(crate) correction: Correction,
    /// The correction and the calibration counts of the combined level.
    pub(crate) whole: Correction,
    pub(crate) calibration: Calibration,
}

impl LearntAnswers {
    /// The scale on which replies were timed.
    pub const fn first_answer(&self) -> Duration {
        self.first_answer
    }

    /// The calibration counts of the combined level at the time when this was taken from the
    /// detector.
    pub const fn calibration(&self) -> Calibration {
        self.calibration
    }

    /// Adds what was learnt about another peer's replies. All replies have the same weight,
    /// whichever peer sent them. The corrections and the short-term table remain those of `self`.
    ///
    /// Times are relative to [`first_answer`](Self::first_answer), so pool only what was learnt on
    /// about the same scale.
    pub fn pool(&mut self, other: &Self) {
        self.slow = self.slow.with(&other.slow);
    }

    /// Checks that this was learnt with a `first_answer` within a factor of two of the given one.
    pub(crate) fn check(&self, first_answer: Duration) -> Result<(), ConfigError> {
        let (min, max) = (self.first_answer / 2, self.first_answer.saturating_mul(2));
        ConfigError::check_duration("first_answer", first_answer, min, max)
    }
}

#[cfg(feature = "serde")]
mod saved {
    //! The serialised form, which is validated when it is read.

    use super::LearntAnswers;
    use crate::estimator::calibrated::correction::{Correction, KNOTS};
    use crate::estimator::calibrated::lateness::BINS;
    use crate::estimator::calibrated::life_table::LifeTable;
    use crate::estimator::calibration::Calibration;
    use crate::estimator::interval::{INTERVAL_MAX, INTERVAL_MIN};
    use crate::estimator::learnt::{Refused, are_counts, are_offsets};
    use core::time::Duration;
    use serde::{Deserialize, Serialize};

    /// The version of the serialised form, which fixes the bins, the knots and their meaning.
    const VERSION: u16 = 1;

    #[derive(Serialize, Deserialize)]
    #[serde(deny_unknown_fields)]
    pub(super) struct Saved {
        answers_version: u16,
        first_answer_ns: u64,
        fast: [f32; BINS],
        slow: [f32; BINS],
        offsets: [f32; KNOTS],
        whole: [f32; KNOTS],
        heartbeats: u64,
        exceeded: [u32; Calibration::LEVELS],
    }

    impl From<LearntAnswers> for Saved {
        fn from(learnt: LearntAnswers) -> Self {
            Self {
                answers_version: VERSION,
                first_answer_ns: crate::time::to_ns(learnt.first_answer),
                fast: *learnt.fast.counts(),
                slow: *learnt.slow.counts(),
                offsets: *learnt.correction.offsets(),
                whole: *learnt.whole.offsets(),
                heartbeats: learnt.calibration.heartbeats(),
                exceeded: *learnt.calibration.counts(),
            }
        }
    }

    impl TryFrom<Saved> for LearntAnswers {
        type Error = Refused;

        fn try_from(saved: Saved) -> Result<Self, Refused> {
            if saved.answers_version != VERSION {
                return Err(Refused::Version { found: saved.answers_version, read: VERSION });
            }
            let first_answer = Duration::from_nanos(saved.first_answer_ns);
            if !(INTERVAL_MIN..=INTERVAL_MAX).contains(&first_answer) {
                return Err(Refused::Interval);
            }
            if !are_counts(&saved.fast) || !are_counts(&saved.slow) {
                return Err(Refused::Count);
            }
            if !are_offsets(&saved.offsets) || !are_offsets(&saved.whole) {
                return Err(Refused::Offset);
            }
            Ok(Self {
                first_answer,
                fast: LifeTable::from_counts(saved.fast),
                slow: LifeTable::from_counts(saved.slow),
                correction: Correction::from_offsets(saved.offsets),
                whole: Correction::from_offsets(saved.whole),
                calibration: Calibration::new(saved.heartbeats, saved.exceeded),
            })
        }
    }
}
