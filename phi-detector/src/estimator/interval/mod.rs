//! Learns the heartbeat interval if the user has not set it.
//!
//! A detector has one estimate, from which both the scale of its tables and its bounds follow.
//! [`Config::learning`](crate::Config::learning) estimates the mean gap, and
//! [`Config::recommended_learning`](crate::Config::recommended_learning) the usual one.

mod block_mean;
mod range;
mod usual_gap;

use crate::time::to_ns;
use block_mean::BlockMean;
use core::num::NonZeroU64;
use core::time::Duration;
pub(crate) use range::{INTERVAL_MAX, INTERVAL_MIN};
use usual_gap::UsualGap;

/// The most sequence numbers that one gap counts for. A sender may skip numbers, so a larger step
/// is no evidence.
const STEPS_MAX: u64 = 16;

/// The interval to assume before the second heartbeat, if `first_interval` is not set.
pub(crate) const INITIAL_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, Clone, Copy)]
pub(crate) struct IntervalLearner {
    method: Method,
    /// When the newest heartbeat was sent, plus one nanosecond, if it carried a send time.
    sent_ns: Option<NonZeroU64>,
    /// The time that has passed, measured by arrivals, since the sender's clock last advanced.
    unmoved_ns: u64,
}

#[derive(Debug, Clone, Copy)]
enum Method {
    Mean(BlockMean),
    Usual { gap: UsualGap, moves_timeout_min: bool },
}

impl IntervalLearner {
    /// Learns the mean gap. It may start from an interval that was `confirmed` earlier.
    pub(crate) fn of_mean_gap(confirmed: Option<Duration>) -> Self {
        Self::new(Method::Mean(BlockMean::new(confirmed.map(to_ns))))
    }

    /// The same for the usual gap.
    pub(crate) fn of_usual_gap(confirmed: Option<Duration>, moves_timeout_min: bool) -> Self {
        Self::new(Method::Usual { gap: UsualGap::new(confirmed.map(to_ns)), moves_timeout_min })
    }

    const fn new(method: Method) -> Self {
        Self { method, sent_ns: None, unmoved_ns: 0 }
    }

    /// Whether the detector's shortest timeout follows the estimate.
    pub(crate) const fn moves_timeout_min(&self) -> bool {
        matches!(self.method, Method::Usual { moves_timeout_min: true, .. })
    }

    /// Whether there is an estimate of the interval.
    pub(crate) const fn is_settled(&self) -> bool {
        match &self.method {
            Method::Mean(mean) => mean.is_settled(),
            Method::Usual { gap, .. } => gap.is_settled(),
        }
    }

    const fn is_confirmed(&self) -> bool {
        match &self.method {
            Method::Mean(mean) => mean.is_confirmed(),
            Method::Usual { gap, .. } => gap.is_settled(),
        }
    }

    /// The time between the last two heartbeats. It is taken from the sender's clock if both
    /// carried a send time and that clock ran forward, and is otherwise `observed_ns`, the time
    /// between their arrivals.
    ///
    /// Once the interval is confirmed, only arrivals count. The network can delay heartbeats but
    /// cannot change their rate for long, so this detects a sender's clock that runs at the wrong
    /// rate.
    pub(crate) fn gap_ns(&mut self, sent_ns: Option<u64>, observed_ns: Option<u64>) -> Option<u64> {
        let sent = sent_ns.and_then(|sent_ns| NonZeroU64::new(sent_ns.saturating_add(1)));
        let before = core::mem::replace(&mut self.sent_ns, sent);
        match sent.zip(before).and_then(|(sent, before)| sent.get().checked_sub(before.get())) {
            _ if self.is_confirmed() => observed_ns,
            // The clock stands still, or is so coarse that its next step will include this gap.
            Some(0) => {
                self.unmoved_ns = self.unmoved_ns.saturating_add(observed_ns.unwrap_or(0));
                observed_ns
            }
            Some(gap_ns) => Some(gap_ns.saturating_sub(core::mem::take(&mut self.unmoved_ns))),
            None => {
                self.unmoved_ns = 0;
                observed_ns
            }
        }
    }

    /// The interval to use before there is an estimate. It is at least `first_interval`, or the
    /// method's own floor without one, since the first heartbeats may arrive in a burst.
    pub(crate) fn provisional(&self, first_interval: Option<Duration>) -> Duration {
        let (gap_ns, floor) = match &self.method {
            Method::Mean(mean) => (mean.longest_ns(), block_mean::PROVISIONAL_MIN),
            Method::Usual { gap, .. } => (gap.candidate_ns(), usual_gap::PROVISIONAL_MIN),
        };
        Duration::from_nanos(gap_ns).clamp(first_interval.unwrap_or(floor), INTERVAL_MAX)
    }

    /// Records that `steps` sequence numbers, at least one, took `elapsed_ns`. Returns the estimate
    /// if it is new or has changed.
    pub(crate) fn record(&mut self, elapsed_ns: u64, steps: u64) -> Option<Duration> {
        let steps = steps.min(STEPS_MAX);
        let estimate_ns = match &mut self.method {
            Method::Mean(mean) => mean.record(elapsed_ns, steps as u16),
            Method::Usual { gap, .. } => gap.record(elapsed_ns / steps),
        };
        estimate_ns.map(Duration::from_nanos)
    }
}
