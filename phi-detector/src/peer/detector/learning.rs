//! How a detector without a configured interval follows the estimate of it.

use super::PhiDetector;
use crate::config::{Config, FIRST_INTERVALS_MAX};
use crate::estimator::calibrated::lateness::Scale;
use crate::estimator::calibrated::life_table::LifeTable;
use crate::estimator::calibration::Calibration;
use crate::time::from_ns;
use core::time::Duration;

impl PhiDetector {
    /// Learns the interval from a gap of `steps` heartbeat numbers. Returns whether the interval
    /// was known already.
    #[cold]
    pub(super) fn learn_interval(
        &mut self,
        sent_ns: Option<u64>,
        observed_ns: Option<u64>,
        steps: u64,
    ) -> bool {
        let Some(learner) = &mut self.learner else {
            return true;
        };
        let was_settled = learner.is_settled();
        let Some(elapsed_ns) = learner.gap_ns(sent_ns, observed_ns) else {
            return was_settled;
        };
        let first_interval = from_ns(self.first_interval_ns);
        if let Some(interval) = learner.record(elapsed_ns, steps) {
            let interval = interval.max(first_interval / FIRST_INTERVALS_MAX);
            // A sender that is too fast for `first_interval` may change its speed without changing
            // the scale.
            if !was_settled || Scale::new(interval) != self.scale {
                self.restart(interval, was_settled);
                return false;
            }
        }
        if !was_settled {
            let provisional = learner.provisional(Some(first_interval).filter(|it| !it.is_zero()));
            self.restart(provisional, false);
        }
        was_settled
    }

    /// Resets the estimator for a new interval, to which lateness measured with the old one does
    /// not apply. `forget` also clears the slow table and the calibration counts. Without it, the
    /// slow table is kept, since it holds only a prior that suits any interval.
    fn restart(&mut self, interval: Duration, forget: bool) {
        self.scale = Scale::new(interval);
        let moves_min = self.learner.is_some_and(|learner| learner.moves_timeout_min());
        self.bounds = self.bounds.for_interval(interval, moves_min);
        let first_interval = (self.first_interval_ns > 0).then(|| from_ns(self.first_interval_ns));
        let cold_bin = self.scale.bin_beyond(Config::grace_of(first_interval, interval));
        let slow = if forget { LifeTable::new() } else { *self.estimator.slow() };
        if forget {
            self.calibration = Calibration::default();
        }
        self.estimator = self.estimator.reset(cold_bin, slow);
    }
}
