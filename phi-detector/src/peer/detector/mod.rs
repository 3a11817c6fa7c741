//! The main detector, which turns arrival times of heartbeats into a calibrated suspicion level.

mod learning;

use crate::config::Config;
use crate::error::ConfigError;
use crate::estimator::bounds::Bounds;
use crate::estimator::calibrated::correction::Correction;
use crate::estimator::calibrated::estimator::Estimator;
use crate::estimator::calibrated::lateness::Scale;
use crate::estimator::calibrated::life_table::LifeTable;
use crate::estimator::calibration::Calibration;
use crate::estimator::interval::IntervalLearner;
use crate::estimator::learnt::{Learnt, PRIOR_HEARTBEATS_MAX};
use crate::estimator::limit::Limit;
use crate::estimator::search;
use crate::peer::arrivals::{Arrivals, Step};
use crate::time::{from_ns, to_ns};
use crate::{AccrualDetector, Arrival};
use core::time::Duration;

/// A phi accrual failure detector with a calibrated suspicion level.
///
/// The level is φ = -log10 P(a live peer is silent this long). With a threshold Φ, the detector
/// aims at no more than one false suspicion in 10^Φ heartbeats: at one heartbeat a second, a
/// threshold of 4.94 means one false suspicion a day. The detector measures the actual rate
/// ([`calibration`](Self::calibration)), and corrects itself towards that aim. A new detector is
/// cautious, so it makes far fewer mistakes and waits longer. To watch many similar peers, use a
/// [`PeerSet`](crate::PeerSet), in which they share what they learn.
///
/// The detector estimates the distribution of a heartbeat's *lateness*, the silence beyond one
/// interval, without assuming its shape. It uses two logarithmic histograms (life tables), one with
/// a short memory and one with a long one, and a Pareto tail beyond their data. A lost heartbeat
/// counts as lateness of the next one. Online feedback keeps the level calibrated on any network.
/// `docs/design/detector.md` in the repository has the mathematics, the bound on mistakes and the
/// measurements.
///
/// A detector takes 656 bytes, never allocates and never reads a clock. `heartbeat` and `phi` take
/// constant time, and `deadline` takes at most 74 evaluations of φ.
///
/// All times are `Duration`s since any fixed origin on a monotonic clock, the same for every call.
/// If that clock is set back or wraps, the detector counts the step
/// ([`backwards`](Self::backwards)) and measures silence from the next heartbeat on. Times saturate
/// at 2^64 nanoseconds, or 584 years.
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{Config, PhiDetector, SeqExtender};
///
/// let interval = Duration::from_millis(100);
/// let mut detector = PhiDetector::new(Config::recommended(interval))?;
/// let mut numbers = SeqExtender::new(u32::BITS)?; // copes with a peer that counts from 0 again
/// for seq in 0..10_000 {
///     let jitter = Duration::from_millis(u64::from(seq) * 7 % 5);
///     detector.heartbeat(numbers.extend(seq), interval * seq + jitter);
/// }
///
/// let last = interval * 9_999;
/// assert!(detector.phi(last + interval) < 0.1, "the next heartbeat is not due yet");
/// assert!(detector.phi(last + interval * 3) > 3.0, "two heartbeats are missing");
///
/// // No need to poll: this is when the peer becomes suspect, at a threshold of 4.
/// let deadline = detector.deadline(4.0);
/// assert!(deadline > last + interval && deadline < last + interval * 20);
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
#[derive(Debug, Clone)]
pub struct PhiDetector {
    arrivals: Arrivals,
    scale: Scale,
    bounds: Bounds,
    /// The length of the observer's local pauses since the newest heartbeat.
    stalled_ns: u64,
    estimator: Estimator,
    calibration: Calibration,
    learner: Option<IntervalLearner>,
    /// The configured first interval, or zero. It is needed when a newly learnt interval resets the
    /// estimator.
    first_interval_ns: u64,
}

impl PhiDetector {
    /// Creates a detector that has received no heartbeat yet.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config` that is out of its range.
    pub fn new(config: Config) -> Result<Self, ConfigError> {
        config.check()?;
        Ok(Self::unchecked(config))
    }

    /// Creates a detector from settings that are known to be valid.
    pub(crate) fn unchecked(config: Config) -> Self {
        Self::start(config, config.interval, LifeTable::new())
    }

    /// Creates a detector whose prior is what other detectors have learnt. Its own data soon
    /// outweighs the prior.
    ///
    /// The prior has the weight of 200 heartbeats, or of as many as it was learnt from if those
    /// were fewer.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config` that is out of its range.
    ///
    /// ```
    /// use core::time::Duration;
    /// use phi_detector::{Config, PhiDetector};
    ///
    /// let (second, config) = (Duration::from_secs(1), Config::unbounded(Duration::from_secs(1)));
    /// let mut known = PhiDetector::new(config)?;
    /// for seq in 0..1_000 {
    ///     known.heartbeat_unnumbered(second * seq);
    /// }
    /// let (mut cold, mut warm) =
    ///     (PhiDetector::new(config)?, PhiDetector::with_prior(config, &known.learnt())?);
    /// cold.heartbeat_unnumbered(second);
    /// warm.heartbeat_unnumbered(second);
    /// assert!(warm.deadline(3.0) < cold.deadline(3.0));
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn with_prior(config: Config, prior: &Learnt) -> Result<Self, ConfigError> {
        config.check()?;
        Ok(Self::start(config, config.interval, prior.slow.at_most(PRIOR_HEARTBEATS_MAX)))
    }

    /// Creates a detector from another one's state, perhaps from an earlier process. Only the last
    /// heartbeat is forgotten, and the [limit](Config::recommended) starts from its least value.
    ///
    /// Also use it whenever the peer restarts. A detector from [`new`](Self::new) has long timeouts
    /// until it has received a few hundred heartbeats, so it never detects the crash of a peer that
    /// keeps restarting sooner than that.
    ///
    /// ```
    /// use core::time::Duration;
    /// use phi_detector::{Config, PhiDetector};
    ///
    /// let (second, config) = (Duration::from_secs(1), Config::unbounded(Duration::from_secs(1)));
    /// let mut detector = PhiDetector::new(config)?;
    /// let mut now = Duration::ZERO;
    /// for _restart in 0..100 {
    ///     // it numbers its heartbeats from 0 again
    ///     detector = PhiDetector::restore(config, &detector.learnt())?;
    ///     for seq in 0..5 {
    ///         now += second;
    ///         detector.heartbeat(seq, now);
    ///     }
    /// }
    /// assert!(detector.deadline(4.0) < now + second * 5);
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config` that is out of its range. The interval is also
    /// out of range if it differs by more than a factor of two from that of `learnt`, because what
    /// was learnt does not apply to it.
    pub fn restore(config: Config, learnt: &Learnt) -> Result<Self, ConfigError> {
        config.check()?;
        let Some(learnt_interval) = learnt.interval else {
            return Self::new(config);
        };
        let interval = config.interval.unwrap_or(learnt_interval);
        let (min, max) = (learnt_interval / 2, learnt_interval.saturating_mul(2));
        ConfigError::check_duration("interval", interval, min, max)?;
        let mut restored = Self::start(config, Some(interval), LifeTable::new());
        let cold_bin = restored.scale.bin_beyond(config.grace(interval));
        let memories = config.memories();
        let (fast, slow) =
            (learnt.fast.at_most(memories.fast as f32), learnt.slow.at_most(memories.slow as f32));
        restored.estimator = Estimator::new(memories, cold_bin, fast, slow, learnt.correction);
        restored.calibration = learnt.calibration;
        Ok(restored)
    }

    fn start(config: Config, interval: Option<Duration>, slow: LifeTable) -> Self {
        let learner = config.learner(interval);
        let interval = interval.or(config.initial_interval()).unwrap_or(Duration::MAX);
        let scale = Scale::new(interval);
        let cold_bin = scale.bin_beyond(config.grace(interval));
        Self {
            arrivals: Arrivals::default(),
            scale,
            bounds: config.bounds(interval),
            stalled_ns: 0,
            estimator: Estimator::new(
                config.memories(),
                cold_bin,
                LifeTable::new(),
                slow,
                Correction::none(),
            ),
            calibration: Calibration::default(),
            learner,
            first_interval_ns: config.first_interval.map_or(0, to_ns),
        }
    }

    /// Records that the heartbeat numbered `seq` arrived at `now`.
    ///
    /// A heartbeat whose number is not above the highest so far is a duplicate or was reordered. It
    /// changes nothing, and the result is [`Arrival::Stale`]. If the numbers wrap around, or begin
    /// again when the peer restarts, pass them through a [`SeqExtender`](crate::SeqExtender).
    /// Otherwise the later heartbeats are stale, and the peer stays suspected.
    ///
    /// Numbers must be consecutive, because a detector that learns the interval counts missing
    /// numbers as lost heartbeats. If your heartbeats have no numbers, use
    /// [`heartbeat_unnumbered`](Self::heartbeat_unnumbered).
    pub fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        let step = self.arrivals.record(seq, now);
        self.arrive(step, None)
    }

    /// Records that a heartbeat without a number arrived at `now`. The result is always
    /// [`Arrival::Fresh`], and is there for `Monitor::arrive`.
    ///
    /// The detector cannot recognise a duplicate or a reordered heartbeat, so either ends a
    /// silence. If it learns the interval, it takes the mean time between arrivals, which includes
    /// lost heartbeats. The call does not affect which numbers [`heartbeat`](Self::heartbeat)
    /// accepts.
    pub fn heartbeat_unnumbered(&mut self, now: Duration) -> Arrival {
        let step = self.arrivals.record_unnumbered(now);
        self.arrive(step, None)
    }

    /// Records that the heartbeat numbered `seq` was sent at `sent`, on the sender's clock, and
    /// arrived at `now`.
    ///
    /// Unlike with [`heartbeat`](Self::heartbeat), a detector that learns the interval uses the
    /// send times, which have no network jitter.
    ///
    /// The two clocks need not agree, because `sent` is only compared with other send times. A
    /// sender with a broken clock can at worst distort the learnt interval for a while: the
    /// detector uses arrival times while that clock stands still or runs backwards, and always once
    /// the interval has been confirmed.
    pub fn heartbeat_sent(&mut self, seq: u64, sent: Duration, now: Duration) -> Arrival {
        let step = self.arrivals.record(seq, now);
        self.arrive(step, Some(to_ns(sent)))
    }

    /// Starts to measure the silence of a peer that has not been heard yet, so that it is suspected
    /// even if it never sends a heartbeat.
    ///
    /// The level rises as if a heartbeat had arrived at `now`. But the peer's first heartbeat is
    /// fresh whatever its number, and the detector does not learn from the wait for it. Once a
    /// heartbeat has arrived or watching has started, the call does nothing.
    ///
    /// With [`Config::learning`], the level stays at zero unless [`Config::first_interval`]
    /// or [`Config::timeout_max`] is set.
    ///
    /// ```
    /// use core::time::Duration;
    /// use phi_detector::{Arrival, Config, PhiDetector};
    ///
    /// let second = Duration::from_secs(1);
    /// let mut detector = PhiDetector::new(Config::unbounded(second).timeout_max(second * 30))?;
    /// detector.start_watching(second * 100);
    /// assert_eq!(detector.deadline(5.0), second * 130);
    /// assert_eq!(detector.heartbeat(0, second * 110), Arrival::Fresh);
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    pub fn start_watching(&mut self, now: Duration) {
        if self.arrivals.newest_ns().is_none() {
            self.arrivals.start_watching(now);
            // Earlier local pauses are not part of this silence.
            self.stalled_ns = 0;
        }
    }

    // As a call of its own, this makes a heartbeat several per cent more expensive.
    #[inline(always)]
    fn arrive(&mut self, step: Step, sent_ns: Option<u64>) -> Arrival {
        let (elapsed_ns, steps) = match step {
            Step::Stale => return Arrival::Stale,
            Step::First => (None, 1),
            Step::After { elapsed_ns, steps } => (Some(elapsed_ns), steps),
        };
        if let Some(elapsed_ns) = elapsed_ns {
            self.bounds.limit.record_heartbeat(elapsed_ns.saturating_sub(self.stalled_ns));
        }
        // After a local pause, the observer cannot tell how late the heartbeat really was.
        let observed_ns = elapsed_ns.filter(|_| self.stalled_ns == 0);
        self.stalled_ns = 0;
        if self.learner.is_some() && !self.learn_interval(sent_ns, observed_ns, steps) {
            return Arrival::Fresh;
        }
        if let Some(elapsed_ns) = observed_ns {
            let phi = self.estimator.learn(self.scale.position(elapsed_ns));
            self.calibration.record(phi);
        }
        Arrival::Fresh
    }

    /// The suspicion level at `now`: -log10 of the probability that a live peer is silent this
    /// long.
    ///
    /// It is finite, non-negative, and never decreases between heartbeats. It is 0.0 before the
    /// first (but see [`start_watching`](Self::start_watching)), and for one interval after each.
    /// It is also 0.0 until [`Config::timeout_min`], and [`f64::MAX`] from [`Config::timeout_max`]
    /// on. With [`Config::recommended`], it is at least 4 from the limit on.
    #[inline]
    pub fn phi(&self, now: Duration) -> f64 {
        self.arrivals.silence_ns(now).map_or(0.0, |silence_ns| self.phi_after(silence_ns))
    }

    /// The level after a silence of this length, from which local pauses are subtracted.
    #[inline]
    fn phi_after(&self, silence_ns: u64) -> f64 {
        let observed_ns = silence_ns.saturating_sub(self.stalled_ns);
        self.bounds.phi(observed_ns, || self.unbounded_phi_after(silence_ns))
    }

    /// The same without the bounds on the timeout.
    #[inline]
    pub(crate) fn unbounded_phi_after(&self, silence_ns: u64) -> f64 {
        self.estimator.phi(self.scale.position(silence_ns.saturating_sub(self.stalled_ns)))
    }

    /// The earliest time at which the level reaches `threshold`, unless a heartbeat arrives first.
    /// Sleep until then instead of polling.
    ///
    /// The deadline is exact: at the deadline, `phi` is at least `threshold`; one nanosecond
    /// earlier, it is not. For a threshold of zero or less, the deadline is the newest arrival.
    ///
    /// It is [`Duration::MAX`] before the first heartbeat or
    /// [`start_watching`](Self::start_watching), if `threshold` is NaN, or if it would lie beyond
    /// the 584 years of 64-bit nanoseconds.
    ///
    /// Raising the threshold by one makes false suspicions ten times rarer, but beyond the
    /// detector's data it makes detection several times slower. 4 or 5 suit most uses. The 8 that
    /// is usual for other detectors takes at most three limits with [`Config::recommended`], and
    /// can take minutes without (`docs/design/detector.md` has a table).
    ///
    /// [`Config::timeout_min`] and [`Config::timeout_max`] bound the deadline of every positive,
    /// finite threshold.
    pub fn deadline(&self, threshold: f64) -> Duration {
        let guess_ns = if threshold > 0.0 {
            self.bounds.clamp_ns(self.silence_at(threshold), threshold, self.stalled_ns)
        } else {
            0.0
        };
        search::deadline(self.arrivals.newest_ns(), guess_ns, |silence_ns| {
            self.phi_after(silence_ns) >= threshold
        })
    }

    /// The silence at which the level reaches `phi` without the bounds, to within rounding.
    pub(crate) fn silence_at(&self, phi: f64) -> f64 {
        self.scale.silence_ns(self.estimator.position(phi)) + self.stalled_ns as f64
    }

    pub(crate) const fn bounds(&self) -> Bounds {
        self.bounds
    }

    /// For a detector that also hears replies, and so knows of shorter silences.
    pub(crate) const fn set_limit(&mut self, limit: Limit) {
        self.bounds.limit.adopt(limit);
    }

    pub(crate) const fn has_heartbeat(&self) -> bool {
        self.arrivals.has_heartbeat()
    }

    /// When the newest heartbeat arrived or, before the first, when watching started.
    pub(crate) fn newest_ns(&self) -> Option<u64> {
        self.arrivals.newest_ns()
    }

    /// The length of the observer's local pauses since then.
    pub(crate) const fn stalled_ns(&self) -> u64 {
        self.stalled_ns
    }

    /// Reports a local pause: since the newest heartbeat, the observer was stopped, or its clock
    /// jumped, for `length`.
    ///
    /// The detector subtracts `length` from the current silence, and does not learn from the
    /// heartbeat that ends it. Calls add up.
    ///
    /// Call this for every peer when the observer resumes, *before* you pass in the queued
    /// heartbeats, because the first of those ends the silence that the pause caused. A later call
    /// would shorten the peer's next silence instead. (If you use the kernel's receive timestamps
    /// as `now`, a peer with queued heartbeats needs no such allowance, and gets none.)
    ///
    /// ```
    /// use core::time::Duration;
    /// use phi_detector::{Config, PhiDetector};
    ///
    /// let second = Duration::from_secs(1);
    /// let mut detector = PhiDetector::new(Config::unbounded(second))?;
    /// for seq in 0..1_000 {
    ///     detector.heartbeat_unnumbered(second * seq);
    /// }
    /// let now = second * 1_060;
    /// assert!(detector.phi(now) > 5.0, "a minute of silence");
    /// detector.stalled(second * 60);
    /// assert_eq!(detector.phi(now), 0.0, "but the observer was paused");
    /// # Ok::<(), phi_detector::ConfigError>(())
    /// ```
    #[doc(alias = "local_pause")]
    pub fn stalled(&mut self, length: Duration) {
        self.stalled_ns = self.stalled_ns.saturating_add(to_ns(length));
    }

    /// How often heartbeats arrived above each level, and how often the level predicts.
    ///
    /// The counts are of the level without the bounds and the limit on the timeout.
    pub const fn calibration(&self) -> Calibration {
        self.calibration
    }

    /// What the detector has learnt so far, for saving or pooling.
    ///
    /// Call this occasionally, not after every heartbeat. The detector applies its decay only at
    /// every sixteenth heartbeat, so a copy taken in between lacks the pending decay.
    pub fn learnt(&self) -> Learnt {
        Learnt {
            interval: self.interval(),
            fast: *self.estimator.fast(),
            slow: *self.estimator.slow(),
            correction: *self.estimator.correction(),
            calibration: self.calibration,
        }
    }

    /// The heartbeat interval, as configured or as learnt. `None` while the detector is still
    /// learning it.
    pub fn interval(&self) -> Option<Duration> {
        let known = self.learner.is_none_or(|learner| learner.is_settled());
        known.then(|| from_ns(self.scale.interval_ns()))
    }

    /// How many fresh heartbeats had an earlier arrival time than the previous heartbeat.
    ///
    /// The detector counts the gap before each of them as zero, and measures the following silence
    /// from its arrival time. A count above zero means that the caller's clock is not monotonic. A
    /// peer that falls silent just before the clock is set back is suspected later by the size of
    /// the step, because only a heartbeat reveals the step.
    pub const fn backwards(&self) -> u64 {
        self.arrivals.backwards()
    }
}

impl AccrualDetector for PhiDetector {
    fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        Self::heartbeat(self, seq, now)
    }

    fn phi(&self, now: Duration) -> f64 {
        Self::phi(self, now)
    }

    fn deadline(&self, threshold: f64) -> Duration {
        Self::deadline(self, threshold)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_fits_into_656_bytes() {
        assert!(size_of::<PhiDetector>() <= 656, "{}", size_of::<PhiDetector>());
    }
}
