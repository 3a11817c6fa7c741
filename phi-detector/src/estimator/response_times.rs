//! Estimates how long a live peer takes to respond to a probe or a request.

use crate::error::ConfigError;
use crate::estimator::calibrated::correction::Correction;
use crate::estimator::calibrated::estimator::{Estimator, Memories};
use crate::estimator::calibrated::lateness::Scale;
use crate::estimator::calibrated::life_table::LifeTable;
use crate::estimator::calibration::Calibration;
use crate::estimator::interval::{INTERVAL_MAX, INTERVAL_MIN};
use crate::estimator::learnt::PRIOR_HEARTBEATS_MAX;
use crate::estimator::learnt_answers::LearntAnswers;
use core::time::Duration;

/// The first probe sent during a silence.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Probe {
    pub(crate) at_ns: u64,
    /// The suspicion level when the probe was sent.
    pub(crate) level: f64,
    /// The length of the observer's local pauses since then.
    pub(crate) stalled_ns: u64,
}

impl Probe {
    /// How long the observer has waited for a response, excluding its local pauses.
    pub(crate) fn waited_ns(&self, now_ns: u64) -> u64 {
        now_ns.saturating_sub(self.at_ns).saturating_sub(self.stalled_ns)
    }
}

/// The same estimator as for heartbeats, scaled to the expected response time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ResponseTimes {
    scale: Scale,
    estimator: Estimator,
}

impl ResponseTimes {
    pub(crate) fn new(memories: Memories, first: Duration) -> Result<Self, ConfigError> {
        Self::start(memories, first, (LifeTable::new(), LifeTable::new()), Correction::none())
    }

    /// Creates an estimator for responses that take between `shortest` and `longest`. Without data,
    /// its level is zero until `longest`.
    pub(crate) fn between(memories: Memories, shortest: Duration, longest: Duration) -> Self {
        // The bins reach from a 64th of the unit to 512 units, and the finer ones to 8 units.
        let scale = Scale::new(shortest.saturating_mul(256).clamp(longest / 512, longest / 50));
        let (empty, cold_bin) = (LifeTable::new(), scale.bin_beyond(longest));
        let estimator = Estimator::new(memories, cold_bin, empty, empty, Correction::none());
        Self { scale, estimator }
    }

    pub(crate) fn with_prior(
        memories: Memories,
        first: Duration,
        prior: &LearntAnswers,
    ) -> Result<Self, ConfigError> {
        prior.check(first)?;
        let slow = prior.slow.at_most(PRIOR_HEARTBEATS_MAX);
        Self::start(memories, first, (LifeTable::new(), slow), Correction::none())
    }

    pub(crate) fn restore(
        memories: Memories,
        first: Duration,
        learnt: &LearntAnswers,
    ) -> Result<Self, ConfigError> {
        learnt.check(first)?;
        let tables =
            (learnt.fast.at_most(memories.fast as f32), learnt.slow.at_most(memories.slow as f32));
        Self::start(memories, first, tables, learnt.correction)
    }

    fn start(
        memories: Memories,
        first: Duration,
        (fast, slow): (LifeTable, LifeTable),
        correction: Correction,
    ) -> Result<Self, ConfigError> {
        ConfigError::check_duration("first_answer", first, INTERVAL_MIN, INTERVAL_MAX)?;
        let scale = Scale::new(first);
        let cold_bin = scale.bin_beyond(first);
        Ok(Self { scale, estimator: Estimator::new(memories, cold_bin, fast, slow, correction) })
    }

    /// -log10 of the probability that a live peer takes this long to respond to a probe.
    pub(crate) fn phi(&self, waited_ns: u64) -> f64 {
        self.estimator.phi(self.scale.position(self.as_silence_ns(waited_ns)))
    }

    /// The wait at which the level reaches `phi`, to within rounding.
    pub(crate) fn wait_at(&self, phi: f64) -> f64 {
        self.scale.silence_ns(self.estimator.position(phi)) - self.scale.interval_ns() as f64
    }

    /// Records that a response arrived after this wait.
    pub(crate) fn learn(&mut self, waited_ns: u64) {
        self.estimator.learn(self.scale.position(self.as_silence_ns(waited_ns)));
    }

    /// Adds one unit, because the scale expects a heartbeat to be due after one unit, while a reply
    /// is due immediately.
    fn as_silence_ns(&self, waited_ns: u64) -> u64 {
        waited_ns.saturating_add(self.scale.interval_ns())
    }

    /// The learnt response times, with the correction and the calibration counts of the combined
    /// level.
    pub(crate) fn learnt(&self, whole: Correction, calibration: Calibration) -> LearntAnswers {
        LearntAnswers {
            first_answer: Duration::from_nanos(self.scale.interval_ns()),
            fast: *self.estimator.fast(),
            slow: *self.estimator.slow(),
            correction: *self.estimator.correction(),
            whole,
            calibration,
        }
    }
}
