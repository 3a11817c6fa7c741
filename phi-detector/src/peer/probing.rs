//! A detector that combines the lateness of heartbeats with the time for which a probe has gone
//! unanswered.

use crate::config::Config;
use crate::error::ConfigError;
use crate::estimator::bounds::Bounds;
use crate::estimator::calibrated::correction::Correction;
use crate::estimator::calibration::Calibration;
use crate::estimator::learnt::Learnt;
use crate::estimator::learnt_answers::LearntAnswers;
use crate::estimator::response_times::{Probe, ResponseTimes};
use crate::estimator::search::first_reached;
use crate::time::{from_ns, to_ns};
use crate::{AccrualDetector, Arrival, PhiDetector};
use core::time::Duration;

/// A [`PhiDetector`] for observers that can also probe a peer.
///
/// A late heartbeat may have been lost, so a passive detector has to wait for the next one. A probe
/// gives evidence sooner, because a live peer replies within a few round trips. The level is the
/// sum of two terms, by the chain rule:
///
/// ```text
/// φ = -log10 P(a heartbeat this late | alive) - log10 P(no response for this long | alive, this late, and probed)
/// ```
///
/// The detector learns the second term like the first, from how long late but live peers took to
/// respond with a reply or a heartbeat. The term therefore reflects how often probes are lost, how
/// you retry them, and how often a process is only paused. A correction lowers the sum wherever it
/// is exceeded more often than predicted, and by a reserve of up to 0.2 in case the link gets
/// worse.
///
/// Heartbeats can be several times less frequent for the same detection time, and only a late
/// heartbeat costs a probe.
///
/// Call [`asked`](Self::asked) when you send a probe, ideally at the
/// [`probe_deadline`](Self::probe_deadline) for a level of about 1, so that at most one heartbeat
/// in ten causes a probe. Retry every few round trips, over other paths if you can. Call
/// [`answered`](Self::answered) for the first reply to each probe.
///
/// [`Config::timeout_min`], [`Config::timeout_max`] and the limit of [`Config::recommended`]
/// concern the silence since the newest heartbeat or reply, whether or not a probe was sent.
///
/// It takes 1.3 kB, and never allocates. Times are as for [`PhiDetector`].
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{Config, ProbingDetector};
///
/// let (second, ms) = (Duration::from_secs(1), Duration::from_millis(1));
/// let mut detector = ProbingDetector::new(Config::unbounded(second), 50 * ms)?;
/// let mut now = Duration::ZERO;
/// for seq in 0..2_000_u32 {
///     now = second * seq;
///     if seq % 50 == 7 {
///         // This heartbeat is lost. The observer probes the peer, which replies.
///         let late = detector.probe_deadline(1.0);
///         detector.asked(late);
///         detector.answered(late + 2 * ms);
///     } else {
///         detector.heartbeat(u64::from(seq), now);
///     }
/// }
///
/// // The peer crashes. Without a probe, the same level takes two missing heartbeats.
/// let late = detector.probe_deadline(1.0);
/// assert!(detector.deadline(4.0) > now + 2 * second);
/// detector.asked(late);
/// assert!(detector.deadline(4.0) < now + second * 3 / 2);
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
#[derive(Debug, Clone)]
pub struct ProbingDetector {
    heartbeats: PhiDetector,
    answers: ResponseTimes,
    /// The newest reply since the newest heartbeat.
    reply: Option<Reply>,
    /// The first probe since the newest heartbeat or reply.
    probe: Option<Probe>,
    /// Only ever lowers the level. Each term has its own correction, which raises it while the link
    /// is stable. If this one did too, a stable period would count twice and cause extra false
    /// suspicions when it ends.
    correction: Correction,
    /// Heartbeats since the correction was last updated.
    since_update: u8,
    calibration: Calibration,
}

#[derive(Debug, Clone, Copy)]
struct Reply {
    at_ns: u64,
    /// The length of the observer's local pauses between the newest heartbeat and this reply.
    stalled_ns: u64,
}

/// Heartbeats between two updates of the correction.
const UPDATE_EVERY_HEARTBEATS: u8 = 16;

/// Only arrivals above this level count as exceedances in [`Calibration`].
const CALIBRATED_FROM: f64 = 1.0;

impl ProbingDetector {
    /// Creates a detector that has received no heartbeat yet.
    ///
    /// `first_answer` is how long a reply may take without suspicion until the detector has data:
    /// allow a few round trips plus the time that a busy process needs to reply. Range: 1 µs to 365
    /// days. It also sets the scale on which replies are timed, from a 64th of it to 512 times it.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config`, or `first_answer`, that is out of its range.
    pub fn new(config: Config, first_answer: Duration) -> Result<Self, ConfigError> {
        Ok(Self::from_parts(
            PhiDetector::new(config)?,
            ResponseTimes::new(config.memories(), first_answer)?,
        ))
    }

    /// Creates a detector whose prior is what other detectors have learnt. See
    /// [`PhiDetector::with_prior`].
    ///
    /// # Errors
    ///
    /// [`ConfigError`] as for [`restore`](Self::restore).
    pub fn with_prior(
        config: Config,
        first_answer: Duration,
        heartbeats: &Learnt,
        answers: &LearntAnswers,
    ) -> Result<Self, ConfigError> {
        let responses = ResponseTimes::with_prior(config.memories(), first_answer, answers)?;
        Ok(Self::from_parts(PhiDetector::with_prior(config, heartbeats)?, responses))
    }

    /// Creates a detector from the saved state of another one, perhaps of an earlier process. See
    /// [`PhiDetector::restore`].
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config`, or `first_answer`, that is out of its range.
    /// Either is also out of range if it differs by more than a factor of two from that with which
    /// `heartbeats` or `answers` was learnt.
    pub fn restore(
        config: Config,
        first_answer: Duration,
        heartbeats: &Learnt,
        answers: &LearntAnswers,
    ) -> Result<Self, ConfigError> {
        let responses = ResponseTimes::restore(config.memories(), first_answer, answers)?;
        let mut restored = Self::from_parts(PhiDetector::restore(config, heartbeats)?, responses);
        (restored.correction, restored.calibration) = (answers.whole, answers.calibration);
        // The saved form allows knots below their levels, so lift them. The next update of the
        // correction adds the reserve.
        restored.correction.keep_reserve(0);
        Ok(restored)
    }

    fn from_parts(heartbeats: PhiDetector, answers: ResponseTimes) -> Self {
        Self {
            heartbeats,
            answers,
            reply: None,
            probe: None,
            correction: Correction::none(),
            since_update: 0,
            calibration: Calibration::default(),
        }
    }

    /// Records that the heartbeat numbered `seq` arrived at `now`. See [`PhiDetector::heartbeat`].
    pub fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        self.arrive(now, |heartbeats| heartbeats.heartbeat(seq, now))
    }

    /// Records a heartbeat that carries its send time on the sender's clock. See
    /// [`PhiDetector::heartbeat_sent`].
    pub fn heartbeat_sent(&mut self, seq: u64, sent: Duration, now: Duration) -> Arrival {
        self.arrive(now, |heartbeats| heartbeats.heartbeat_sent(seq, sent, now))
    }

    /// Records a heartbeat without a number. See [`PhiDetector::heartbeat_unnumbered`].
    pub fn heartbeat_unnumbered(&mut self, now: Duration) -> Arrival {
        self.arrive(now, |heartbeats| heartbeats.heartbeat_unnumbered(now))
    }

    /// Starts to measure the silence of a peer that has not been heard yet. See
    /// [`PhiDetector::start_watching`].
    ///
    /// Probes and replies count from then on, but the detector learns from them only after the
    /// first heartbeat.
    pub fn start_watching(&mut self, now: Duration) {
        self.heartbeats.start_watching(now);
    }

    fn arrive(
        &mut self,
        now: Duration,
        record: impl FnOnce(&mut PhiDetector) -> Arrival,
    ) -> Arrival {
        let arrival_level = self.level_at_arrival(now);
        let interval = self.heartbeats.interval();
        let mut limit = self.heartbeats.bounds().limit;
        let since_reply_ns = self.reply.and_then(|_| self.ended_silence_ns(now));
        if record(&mut self.heartbeats) == Arrival::Stale {
            return Arrival::Stale;
        }
        // The gap between two heartbeats is no silence if a reply came within it.
        if let Some(silence_ns) = since_reply_ns {
            limit.record_heartbeat(silence_ns);
            self.heartbeats.set_limit(limit);
        }
        if self.heartbeats.interval() != interval {
            // Levels that were computed for the old interval do not apply to the new one.
            (self.correction, self.calibration, self.since_update) =
                (Correction::none(), Calibration::default(), 0);
        } else if let Some(level) = arrival_level.filter(|_| interval.is_some()) {
            self.learn(now, level);
            self.calibration.heartbeat();
            self.since_update += 1;
            if self.since_update == UPDATE_EVERY_HEARTBEATS {
                self.correction.decay(f32::from(self.since_update));
                self.correction.keep_reserve(self.calibration.heartbeats());
                self.since_update = 0;
            }
        }
        (self.reply, self.probe) = (None, None);
        Arrival::Fresh
    }

    /// Records that a probe was sent to the peer at `now`.
    ///
    /// Only the first probe of a silence counts, and the level continues from its value then.
    /// Probes before any heartbeat or [`start_watching`](Self::start_watching) are ignored.
    pub fn asked(&mut self, now: Duration) {
        let Some(newest_ns) = self.newest_ns() else { return };
        if self.probe.is_none() {
            let at_ns = to_ns(now).max(newest_ns);
            let level = self.passive_level(at_ns - newest_ns);
            self.probe = Some(Probe { at_ns, level, stalled_ns: 0 });
        }
    }

    /// Records that a probe was sent at `now` because another observer suspects the peer, whose
    /// heartbeat may not be late here.
    ///
    /// `level` is the weight of that suspicion: the level continues from there, unless it is
    /// already higher. The detector corrects itself if the weight is too high. Half of your
    /// threshold is a good choice.
    pub fn asked_on_suspicion(&mut self, now: Duration, level: f64) {
        if let Some(newest_ns) = self.newest_ns() {
            let at_ns = to_ns(now).max(newest_ns);
            let level = if level.is_finite() { level } else { 0.0 };
            if self.level(at_ns - newest_ns) < level {
                self.probe = Some(Probe { at_ns, level, stalled_ns: 0 });
            } else {
                self.asked(now);
            }
        }
    }

    /// Records that a reply to a probe arrived at `now`. The peer is alive, and its silence is
    /// measured from `now`.
    ///
    /// Report only the first reply to each probe, because a later duplicate is no new evidence.
    pub fn answered(&mut self, now: Duration) {
        let Some(newest_ns) = self.newest_ns() else { return };
        if let Some(level) = self.level_at_arrival(now) {
            self.learn(now, level);
        }
        if let Some(silence_ns) = self.ended_silence_ns(now) {
            let mut limit = self.heartbeats.bounds().limit;
            limit.record_reply(silence_ns);
            self.heartbeats.set_limit(limit);
        }
        let at_ns = to_ns(now).max(newest_ns);
        self.reply = Some(Reply { at_ns, stalled_ns: self.heartbeats.stalled_ns() });
        self.probe = None;
    }

    /// Learns from a heartbeat or reply that arrived at `now`, at this uncorrected level.
    fn learn(&mut self, now: Duration, level: f64) {
        let phi = self.correction.apply(level);
        if phi > CALIBRATED_FROM {
            self.calibration.exceed(phi);
        }
        self.correction.exceed(level);
        if let Some(probe) = &self.probe {
            self.answers.learn(probe.waited_ns(to_ns(now)));
        }
    }

    /// The uncorrected level at which a heartbeat or reply arrives at `now`. `None` if there is
    /// nothing to learn from it, because no heartbeat came before it or the observer was paused.
    fn level_at_arrival(&self, now: Duration) -> Option<f64> {
        if !self.heartbeats.has_heartbeat() {
            return None;
        }
        let newest_ns = self.newest_ns()?;
        let never_paused = self.heartbeats.stalled_ns() == self.stalled_before_ns();
        never_paused.then(|| self.level(to_ns(now).saturating_sub(newest_ns)))
    }

    /// The silence that an arrival at `now` ends, without local pauses. `None` before the first
    /// heartbeat.
    fn ended_silence_ns(&self, now: Duration) -> Option<u64> {
        let newest_ns = self.newest_ns().filter(|_| self.heartbeats.has_heartbeat())?;
        Some(to_ns(now).saturating_sub(newest_ns).saturating_sub(self.stalled_since_ns()))
    }

    /// When the newest heartbeat or reply arrived.
    fn newest_ns(&self) -> Option<u64> {
        self.reply.map(|reply| reply.at_ns).or_else(|| self.heartbeats.newest_ns())
    }

    fn stalled_before_ns(&self) -> u64 {
        self.reply.map_or(0, |reply| reply.stalled_ns)
    }

    /// The length of the observer's local pauses since the newest heartbeat or reply.
    fn stalled_since_ns(&self) -> u64 {
        self.heartbeats.stalled_ns().saturating_sub(self.stalled_before_ns())
    }

    /// The level of this much silence since the newest heartbeat or reply, ignoring probes.
    ///
    /// This is conservative after a reply, because the next heartbeat is then due in less than an
    /// interval.
    fn passive_level(&self, silence_ns: u64) -> f64 {
        self.heartbeats.unbounded_phi_after(silence_ns.saturating_add(self.stalled_before_ns()))
    }

    /// The uncorrected level after this much silence since the newest heartbeat or reply.
    fn level(&self, silence_ns: u64) -> f64 {
        let late = self.passive_level(silence_ns);
        let (Some(probe), Some(newest_ns)) = (&self.probe, self.newest_ns()) else { return late };
        let now_ns = newest_ns.saturating_add(silence_ns);
        if now_ns < probe.at_ns {
            return late;
        }
        late.max(probe.level + self.answers.phi(probe.waited_ns(now_ns)))
    }

    /// The suspicion level at `now`. It is finite, never negative, and does not decrease until a
    /// heartbeat or reply arrives. It is 0.0 until [`Config::timeout_min`], and [`f64::MAX`] from
    /// [`Config::timeout_max`] on.
    pub fn phi(&self, now: Duration) -> f64 {
        let silence_ns = |newest_ns| to_ns(now).saturating_sub(newest_ns);
        let bounds = self.heartbeats.bounds();
        self.newest_ns().map_or(0.0, |newest_ns| self.phi_after(silence_ns(newest_ns), bounds))
    }

    /// The level to report after this much silence since the newest heartbeat or reply.
    fn phi_after(&self, silence_ns: u64, bounds: Bounds) -> f64 {
        let observed_ns = silence_ns.saturating_sub(self.stalled_since_ns());
        bounds.phi(observed_ns, || self.correction.apply(self.level(silence_ns)))
    }

    /// The earliest time at which the level is at least `threshold`, unless something arrives or a
    /// first probe is sent before then. Exact to the nanosecond, like [`PhiDetector::deadline`].
    pub fn deadline(&self, threshold: f64) -> Duration {
        self.deadline_within(threshold, self.heartbeats.bounds())
    }

    /// When to send a probe: the [`deadline`](Self::deadline) for `level`, but without
    /// [`Config::timeout_min`].
    ///
    /// That bound delays every level alike. A probe that waited for it could be due at the same
    /// instant as the suspicion, and the peer would have no time to reply.
    pub fn probe_deadline(&self, level: f64) -> Duration {
        self.deadline_within(level, self.heartbeats.bounds().without_min())
    }

    fn deadline_within(&self, threshold: f64, bounds: Bounds) -> Duration {
        let Some(newest_ns) = self.newest_ns() else { return Duration::MAX };
        let level = self.correction.invert(threshold);
        let late_ns = self.heartbeats.silence_at(level) - self.stalled_before_ns() as f64;
        let unanswered_ns = self.probe.as_ref().map_or(f64::INFINITY, |probe| {
            let waited_ns = self.answers.wait_at(level - probe.level) + probe.stalled_ns as f64;
            (probe.at_ns - newest_ns) as f64 + waited_ns
        });
        let guess_ns = if threshold > 0.0 {
            bounds.clamp_ns(late_ns.min(unanswered_ns), threshold, self.stalled_since_ns())
        } else {
            0.0
        };
        let reached = |silence_ns| self.phi_after(silence_ns, bounds) >= threshold;
        let first = first_reached(u64::MAX - newest_ns, guess_ns as u64, reached);
        first.map_or(Duration::MAX, |silence_ns| from_ns(newest_ns + silence_ns))
    }

    /// Reports a local pause of the observer of this length. See [`PhiDetector::stalled`].
    pub fn stalled(&mut self, length: Duration) {
        self.heartbeats.stalled(length);
        if let Some(probe) = &mut self.probe {
            probe.stalled_ns = probe.stalled_ns.saturating_add(to_ns(length));
        }
    }

    /// How often heartbeats and replies arrived above each level, and how often the level predicts
    /// for that many heartbeats. The counts are of the level without the bounds on the timeout.
    pub const fn calibration(&self) -> Calibration {
        self.calibration
    }

    /// The underlying heartbeat detector, whose level ignores probes.
    pub const fn heartbeats(&self) -> &PhiDetector {
        &self.heartbeats
    }

    /// What the detector has learnt about replies, for saving or pooling. What it has learnt about
    /// heartbeats is in [`heartbeats`](Self::heartbeats)`().`[`learnt`](PhiDetector::learnt)`()`.
    pub fn learnt_answers(&self) -> LearntAnswers {
        self.answers.learnt(self.correction, self.calibration)
    }
}

impl AccrualDetector for ProbingDetector {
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
    fn it_fits_into_1316_bytes() {
        assert!(size_of::<ProbingDetector>() <= 1_316, "{}", size_of::<ProbingDetector>());
    }
}
