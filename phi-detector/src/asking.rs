//! A detector for those who can ask: its level goes on from "late" to "asked, and no answer".

use crate::answers::{Answers, Question};
use crate::calibrated::correction::Correction;
use crate::calibration::Calibration;
use crate::config::Config;
use crate::error::ConfigError;
use crate::learnt::Learnt;
use crate::learnt_answers::LearntAnswers;
use crate::search::first_reached;
use crate::time::{from_ns, to_ns};
use crate::{AccrualDetector, Arrival, PhiDetector};
use core::time::Duration;

/// A [`PhiDetector`] for observers that can also ask a peer whether it lives.
///
/// A late heartbeat may be lost, so a detector that only listens waits for the next one. Whoever asks knows sooner: live
/// peers answer within a few round trips. The level adds both improbabilities, by the chain rule:
///
/// ```text
/// φ = -log10 P(a heartbeat this late | alive) - log10 P(no sign of life for this long | alive, this late, and asked)
/// ```
///
/// The second part is learnt like the first, from how long live peers that were late took to show a sign of life. So it
/// knows how often questions are lost, how you repeat them, and how often a process is merely stopped, and answers
/// nobody. A correction lowers the sum where it is exceeded more often than promised, whatever was learnt, and by a
/// reserve of up to 0.2 for a link that gets worse.
///
/// Heartbeats can be several times rarer for the same speed. What they save is paid back only when one is late.
///
/// Call [`asked`](Self::asked) when you ask, best at the [`deadline`](Self::deadline) of a level of about 1: then at most one
/// heartbeat in ten causes a question. Repeat the question every few round trips, if you can by other paths. Call
/// [`answered`](Self::answered) for the first answer to each question.
///
/// It takes 1.3 kB, and never allocates. Times are as for [`PhiDetector`].
///
/// ```
/// use core::time::Duration;
/// use phi_detector::{AskingDetector, Config};
///
/// let (second, ms) = (Duration::from_secs(1), Duration::from_millis(1));
/// let mut detector = AskingDetector::new(Config::new(second), 50 * ms)?;
/// let mut now = Duration::ZERO;
/// for seq in 0..2_000_u32 {
///     now = second * seq;
///     if seq % 50 == 7 {
///         // This heartbeat is lost. The peer is asked, and answers.
///         let late = detector.deadline(1.0);
///         detector.asked(late);
///         detector.answered(late + 2 * ms);
///     } else {
///         detector.heartbeat(u64::from(seq), now);
///     }
/// }
///
/// // The peer dies. Two missing heartbeats would say as much, a second later.
/// let late = detector.deadline(1.0);
/// assert!(detector.deadline(4.0) > now + 2 * second);
/// detector.asked(late);
/// assert!(detector.deadline(4.0) < now + second * 3 / 2);
/// # Ok::<(), phi_detector::ConfigError>(())
/// ```
#[derive(Debug, Clone)]
pub struct AskingDetector {
    heartbeats: PhiDetector,
    answers: Answers,
    /// The newest answer since the newest heartbeat.
    answer: Option<Answer>,
    /// The first question since the newest sign of life.
    question: Option<Question>,
    /// Only ever lowers the level. Each part has a correction of its own that raises it in calm times. If this one did too, the
    /// same calm would count twice, and be paid for with mistakes when it ends.
    correction: Correction,
    /// Heartbeats for which the correction has yet to move.
    unsettled: u8,
    calibration: Calibration,
}

#[derive(Debug, Clone, Copy)]
struct Answer {
    at_ns: u64,
    /// How much of the silence since the newest heartbeat had been a stall of the observer by then.
    stalled_ns: u64,
}

/// Heartbeats between two moves of the correction.
const SETTLED_EVERY: u8 = 16;

/// Above this level, an arrival counts in the self-check.
const CALIBRATED_FROM: f64 = 1.0;

impl AskingDetector {
    /// Makes a detector that has heard nothing yet.
    ///
    /// `first_answer` is how long an answer may take without suspicion while there is no experience: a few round trips, and
    /// the time in which a busy process gets to answer. 1 µs to 365 days. It is also the scale on which answers are timed, from
    /// a 64th of it to 512 times as long.
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config`, or `first_answer`, that is out of its range.
    pub fn new(config: Config, first_answer: Duration) -> Result<Self, ConfigError> {
        Ok(Self::of(PhiDetector::new(config)?, Answers::new(config.memories(), first_answer)?))
    }

    /// Makes a detector that starts with what other detectors have learnt, and soon relies on its own experience.
    /// See [`PhiDetector::with_prior`].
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
        let known = Answers::with_prior(config.memories(), first_answer, answers)?;
        Ok(Self::of(PhiDetector::with_prior(config, heartbeats)?, known))
    }

    /// Makes a detector that continues where another one stopped, perhaps in an earlier process.
    /// See [`PhiDetector::restore`].
    ///
    /// # Errors
    ///
    /// [`ConfigError`] names the field of `config`, or `first_answer`, that is out of its range. Either is also out of range if
    /// it differs by more than a factor of two from that with which `heartbeats` or `answers` was learnt.
    pub fn restore(
        config: Config,
        first_answer: Duration,
        heartbeats: &Learnt,
        answers: &LearntAnswers,
    ) -> Result<Self, ConfigError> {
        let known = Answers::restore(config.memories(), first_answer, answers)?;
        let mut restored = Self::of(PhiDetector::restore(config, heartbeats)?, known);
        (restored.correction, restored.calibration) = (answers.whole, answers.calibration);
        // The saved form allows knots below their levels. The reserve above them follows with their next move.
        restored.correction.keep_reserve(0);
        Ok(restored)
    }

    fn of(heartbeats: PhiDetector, answers: Answers) -> Self {
        Self {
            heartbeats,
            answers,
            answer: None,
            question: None,
            correction: Correction::none(),
            unsettled: 0,
            calibration: Calibration::default(),
        }
    }

    /// Records that the heartbeat numbered `seq` arrived at `now`. See [`PhiDetector::heartbeat`].
    pub fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        self.arrive(now, |heartbeats| heartbeats.heartbeat(seq, now))
    }

    /// Records that the heartbeat numbered `seq` was sent at `sent`, on the sender's clock, and arrived at `now`.
    /// See [`PhiDetector::heartbeat_sent`].
    pub fn heartbeat_sent(&mut self, seq: u64, sent: Duration, now: Duration) -> Arrival {
        self.arrive(now, |heartbeats| heartbeats.heartbeat_sent(seq, sent, now))
    }

    fn arrive(&mut self, now: Duration, take: impl FnOnce(&mut PhiDetector) -> Arrival) -> Arrival {
        let shown = self.shown(now);
        let interval = self.heartbeats.interval();
        if take(&mut self.heartbeats) == Arrival::Stale {
            return Arrival::Stale;
        }
        if self.heartbeats.interval() != interval {
            // Levels by another interval say nothing about those to come.
            (self.correction, self.calibration, self.unsettled) =
                (Correction::none(), Calibration::default(), 0);
        } else if let Some(level) = shown.filter(|_| interval.is_some()) {
            self.learn(now, level);
            self.calibration.heartbeat();
            self.unsettled += 1;
            if self.unsettled == SETTLED_EVERY {
                self.correction.settle(f32::from(self.unsettled));
                self.correction.keep_reserve(self.calibration.heartbeats());
                self.unsettled = 0;
            }
        }
        (self.answer, self.question) = (None, None);
        Arrival::Fresh
    }

    /// Records that the peer was asked at `now` whether it lives.
    ///
    /// Of several questions in one silence, the first counts. The level goes on from what it is at that moment. Before the
    /// first heartbeat, a question changes nothing.
    pub fn asked(&mut self, now: Duration) {
        if let Some(newest_ns) = self.newest_ns()
            && self.question.is_none()
        {
            let at_ns = to_ns(now).max(newest_ns);
            let level = self.late(at_ns - newest_ns);
            self.question = Some(Question { at_ns, level, stalled_ns: 0 });
        }
    }

    /// Records that the peer was asked at `now` because another observer suspects it, although it may not be late here.
    ///
    /// `level` is what that is worth: the level goes on from there, if it is not higher already. The detector corrects itself if it
    /// is worth less. Half of your threshold is a good choice.
    pub fn asked_on_suspicion(&mut self, now: Duration, level: f64) {
        if let Some(newest_ns) = self.newest_ns() {
            let at_ns = to_ns(now).max(newest_ns);
            let level = if level.is_finite() { level } else { 0.0 };
            if self.level(at_ns - newest_ns) < level {
                self.question = Some(Question { at_ns, level, stalled_ns: 0 });
            } else {
                self.asked(now);
            }
        }
    }

    /// Records that an answer arrived at `now`: the peer lives, and silence is measured from now on.
    ///
    /// Hand in only the first answer to each question. A copy that comes later says nothing new.
    pub fn answered(&mut self, now: Duration) {
        let Some(newest_ns) = self.newest_ns() else { return };
        if let Some(level) = self.shown(now) {
            self.learn(now, level);
        }
        let at_ns = to_ns(now).max(newest_ns);
        self.answer = Some(Answer { at_ns, stalled_ns: self.heartbeats.stalled_ns() });
        self.question = None;
    }

    /// Learns from a sign of life at `now`, which came at this uncorrected level.
    fn learn(&mut self, now: Duration, level: f64) {
        let phi = self.correction.apply(level);
        if phi > CALIBRATED_FROM {
            self.calibration.exceed(phi);
        }
        self.correction.exceed(level);
        if let Some(question) = &self.question {
            self.answers.learn(question.waited_ns(to_ns(now)));
        }
    }

    /// The uncorrected level that a sign of life at `now` ends. `None` if there was no silence to judge, because nothing had
    /// come before or the observer was not looking.
    fn shown(&self, now: Duration) -> Option<f64> {
        let newest_ns = self.newest_ns()?;
        let looked = self.heartbeats.stalled_ns() == self.stalled_before_ns();
        looked.then(|| self.level(to_ns(now).saturating_sub(newest_ns)))
    }

    /// When the peer last showed a sign of life.
    fn newest_ns(&self) -> Option<u64> {
        self.answer.map(|answer| answer.at_ns).or_else(|| self.heartbeats.newest_ns())
    }

    fn stalled_before_ns(&self) -> u64 {
        self.answer.map_or(0, |answer| answer.stalled_ns)
    }

    /// What a silence of this length since the newest sign of life says without questions.
    ///
    /// After an answer, the next heartbeat is due sooner than after a heartbeat, so this is on the safe side.
    fn late(&self, silence_ns: u64) -> f64 {
        self.heartbeats.phi_after(silence_ns.saturating_add(self.stalled_before_ns()))
    }

    /// The uncorrected level after a silence of this length since the newest sign of life.
    fn level(&self, silence_ns: u64) -> f64 {
        let late = self.late(silence_ns);
        let (Some(question), Some(newest_ns)) = (&self.question, self.newest_ns()) else { return late };
        let now_ns = newest_ns.saturating_add(silence_ns);
        if now_ns < question.at_ns {
            return late;
        }
        late.max(question.level + self.answers.phi(question.waited_ns(now_ns)))
    }

    /// The suspicion level at `now`. Finite, never negative, and it does not fall between two signs of life.
    pub fn phi(&self, now: Duration) -> f64 {
        let silence_ns = |newest_ns| to_ns(now).saturating_sub(newest_ns);
        self.newest_ns().map_or(0.0, |newest_ns| self.correction.apply(self.level(silence_ns(newest_ns))))
    }

    /// The earliest time at which the level is at least `threshold`, if nothing arrives before, and nobody asks who has not
    /// yet. Exact to the nanosecond, like [`PhiDetector::deadline`].
    pub fn deadline(&self, threshold: f64) -> Duration {
        let Some(newest_ns) = self.newest_ns() else { return Duration::MAX };
        let level = self.correction.invert(threshold);
        let late_ns = self.heartbeats.silence_at(level) - self.stalled_before_ns() as f64;
        let unanswered_ns = self.question.as_ref().map_or(f64::INFINITY, |question| {
            let waited_ns = self.answers.wait_at(level - question.level) + question.stalled_ns as f64;
            (question.at_ns - newest_ns) as f64 + waited_ns
        });
        let guess_ns = if threshold > 0.0 { late_ns.min(unanswered_ns) } else { 0.0 };
        let reached = |silence_ns| self.correction.apply(self.level(silence_ns)) >= threshold;
        let first = first_reached(u64::MAX - newest_ns, guess_ns as u64, reached);
        first.map_or(Duration::MAX, |silence_ns| from_ns(newest_ns + silence_ns))
    }

    /// Tells the detector that the observer itself was not looking for this long. See [`PhiDetector::stalled`].
    pub fn stalled(&mut self, length: Duration) {
        self.heartbeats.stalled(length);
        if let Some(question) = &mut self.question {
            question.stalled_ns = question.stalled_ns.saturating_add(to_ns(length));
        }
    }

    /// The self-check: how often heartbeats and answers arrived at each level, compared with what the level promises of
    /// heartbeats alone.
    pub const fn calibration(&self) -> Calibration {
        self.calibration
    }

    /// What listens to heartbeats, with a level that knows of no questions.
    pub const fn heartbeats(&self) -> &PhiDetector {
        &self.heartbeats
    }

    /// What the detector has learnt about answers, to save or to pool. What it has learnt about heartbeats is in
    /// [`heartbeats`](Self::heartbeats)`().`[`learnt`](PhiDetector::learnt)`()`.
    pub fn learnt_answers(&self) -> LearntAnswers {
        self.answers.learnt(self.correction, self.calibration)
    }
}

impl AccrualDetector for AskingDetector {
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
    fn it_fits_into_1300_bytes() {
        assert!(size_of::<AskingDetector>() <= 1_300, "{}", size_of::<AskingDetector>());
    }
}
