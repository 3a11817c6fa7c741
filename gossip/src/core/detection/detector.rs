//! How silence becomes a number. Only this module uses the failure detector.

use std::time::Duration;

use phi_detector::{AskingDetector, Config, Learnt, LearntAnswers};

use super::local_health::between_looks;

/// The suspicion level of one life of one neighbour.
#[derive(Debug, Clone)]
pub(crate) struct Detector {
    phi: AskingDetector,
    interval: Duration,
    heartbeats: u32,
    /// The time of all heartbeats that the peer has left out. The detector's clock is behind by so much: it learns how late heartbeats
    /// are, at whatever pace they come.
    skipped: Duration,
    /// The part of that which follows the newest heartbeat.
    rest: Duration,
}

/// What several detectors have learnt together: the best first guess for a detector that has learnt little itself.
#[derive(Debug)]
pub(crate) struct Experience(Learnt, LearntAnswers);

impl Experience {
    /// Pools what the detectors for this heartbeat interval have learnt. None if none of them has had a heartbeat.
    pub(crate) fn of<'a>(detectors: impl Iterator<Item = &'a Detector>, interval: Duration) -> Option<Self> {
        let alike = detectors.filter(|detector| detector.interval == interval && detector.heartbeats > 0);
        let pool = |mut pool: Self, other: Self| {
            pool.0.pool(&other.0);
            pool.1.pool(&other.1);
            pool
        };
        let learnt = |Detector { phi, .. }: &Detector| Self(phi.heartbeats().learnt(), phi.learnt_answers());
        alike.map(learnt).reduce(pool)
    }
}

impl Detector {
    pub(crate) fn new(interval: Duration, experience: Option<&Experience>) -> Self {
        // Intervals come from the configuration or from the wire, and both are checked to be between 10 ms and 60 s.
        // The other settings are the detector's defaults.
        #[expect(clippy::expect_used, reason = "invariant: intervals are checked")]
        let start = |config, first_answer| match experience {
            Some(Experience(heartbeats, answers)) => {
                AskingDetector::with_prior(config, first_answer, heartbeats, answers)
                    .expect("a valid interval")
            }
            None => AskingDetector::new(config, first_answer).expect("a valid interval"),
        };
        // A node answers once it gets a processor. With a quarter, young detectors are wrong twice as often under loss.
        let phi = start(Config::new(interval), between_looks(interval) / 3);
        Self { phi, interval, heartbeats: 0, skipped: Duration::ZERO, rest: Duration::ZERO }
    }

    /// What the detector's clock shows at `now`.
    fn clock(&self, now: Duration) -> Duration {
        now.saturating_sub(self.skipped)
    }

    /// How much later than an interval after the newest heartbeat the next one is due.
    pub(crate) fn rest(&self) -> Duration {
        self.rest
    }

    /// Makes the rest no longer than this. Returns by how much it was longer.
    pub(crate) fn cut_rest(&mut self, longest: Duration) -> Duration {
        let cut = self.rest.saturating_sub(longest);
        self.rest -= cut;
        self.skipped -= cut;
        cut
    }

    /// The sender's heartbeat interval, as far as it is known.
    pub(crate) fn interval(&self) -> Duration {
        self.interval
    }

    /// Takes a heartbeat that is newer than all earlier ones, and after which the peer `rests`.
    pub(crate) fn heartbeat(&mut self, seq: u64, sent: Duration, now: Duration, rests: Duration) {
        self.phi.heartbeat_sent(seq, sent, self.clock(now));
        self.heartbeats = self.heartbeats.saturating_add(1);
        self.rest = rests;
        self.skipped += rests;
    }

    /// Notes that the peer was asked whether it lives.
    pub(crate) fn asked(&mut self, now: Duration) {
        self.phi.asked(self.clock(now));
    }

    /// Notes that the peer was asked because somebody else suspects it, and what that is worth.
    pub(crate) fn asked_on_suspicion(&mut self, now: Duration, level: f64) {
        self.phi.asked_on_suspicion(self.clock(now), level);
    }

    /// Notes that it has answered, here or to somebody else.
    pub(crate) fn answered(&mut self, now: Duration) {
        self.phi.answered(self.clock(now));
    }

    /// Restarts this detector from the shared experience if it has had few heartbeats itself. `last` is the newest
    /// heartbeat: its number and when it arrived.
    pub(crate) fn learn_from(&mut self, experience: &Experience, last: (u64, Duration)) {
        if self.heartbeats < Self::OF_AGE {
            let mut informed = Self::new(self.interval, Some(experience));
            informed.heartbeat(last.0, Duration::ZERO, last.1, self.rest);
            *self = Self { heartbeats: self.heartbeats, ..informed };
        }
    }

    /// From this many heartbeats on, a detector's own experience is worth more than that of others.
    const OF_AGE: u32 = 200;

    /// How improbable it is that a live peer shows no sign of life for this long: neither a heartbeat nor an answer.
    pub(crate) fn phi(&self, now: Duration) -> f64 {
        self.phi.phi(self.clock(now))
    }

    /// How improbable it is that no heartbeat of a live peer arrives for this long, whatever it answers.
    pub(crate) fn unheard(&self, now: Duration) -> f64 {
        self.phi.heartbeats().phi(self.clock(now))
    }

    /// When [`phi`](Self::phi) reaches a threshold.
    pub(crate) fn deadline(&self, threshold: f64) -> Duration {
        self.phi.deadline(threshold).saturating_add(self.skipped)
    }

    /// When [`unheard`](Self::unheard) reaches a threshold.
    pub(crate) fn unheard_at(&self, threshold: f64) -> Duration {
        self.phi.heartbeats().deadline(threshold).saturating_add(self.skipped)
    }

    /// Takes time out of the silence, such as a pause of this process.
    pub(crate) fn stalled(&mut self, length: Duration) {
        self.phi.stalled(length);
    }
}
