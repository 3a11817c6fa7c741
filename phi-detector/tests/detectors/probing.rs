//! The guarantees of `ProbingDetector`, the detector that also uses probes.

use crate::contract;
use crate::noise::Noise;

use phi_detector::{AccrualDetector, Arrival, Config, ConfigError, PhiDetector, ProbingDetector};
use std::assert_matches;
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);
const MS: Duration = Duration::from_millis(1);

fn detector() -> ProbingDetector {
    ProbingDetector::new(Config::unbounded(SECOND), 50 * MS).unwrap()
}

/// An observer that probes this long after each heartbeat, and immediately gets this many replies.
#[derive(Clone)]
struct Prober(ProbingDetector, Duration, u32);

impl AccrualDetector for Prober {
    fn heartbeat(&mut self, seq: u64, now: Duration) -> Arrival {
        let arrival = self.0.heartbeat(seq, now);
        if arrival == Arrival::Fresh {
            for _ in 0..self.2 {
                self.0.asked(now);
                self.0.answered(now);
            }
            self.0.asked(now.saturating_add(self.1));
        }
        arrival
    }

    fn phi(&self, now: Duration) -> f64 {
        self.0.phi(now)
    }

    fn deadline(&self, threshold: f64) -> Duration {
        self.0.deadline(threshold)
    }
}

#[test]
fn it_keeps_the_contract_with_any_probes_and_replies() {
    contract::check(detector).unwrap();
    for ask_after in [Duration::ZERO, SECOND, 2 * SECOND, 1_000 * SECOND] {
        for answers in [0, 1, 3] {
            contract::check(|| Prober(detector(), ask_after, answers)).unwrap();
        }
    }
    let learning = || ProbingDetector::new(Config::learning(), 50 * MS).unwrap();
    contract::check(|| Prober(learning(), SECOND, 1)).unwrap();
}

#[test]
fn without_probes_it_equals_phi_detector() {
    let (mut probing, mut passive) =
        (detector(), PhiDetector::new(Config::unbounded(SECOND)).unwrap());
    for seq in 0..10 {
        probing.heartbeat(seq, SECOND * seq as u32);
        passive.heartbeat(seq, SECOND * seq as u32);
    }
    for tenths in 90..400 {
        let now = SECOND * tenths / 10;
        assert!((probing.phi(now) - passive.phi(now)).abs() < 1e-9, "{now:?}");
    }
}

/// A link that loses a share of all datagrams, to a peer that sometimes pauses.
struct Link {
    noise: Noise,
    loss: f64,
    /// The peer is paused until this time.
    stopped: Duration,
}

impl Link {
    fn new(loss: f64) -> Self {
        Self { noise: Noise::new(7), loss, stopped: Duration::ZERO }
    }

    fn passes(&mut self) -> bool {
        self.noise.uniform() >= self.loss
    }

    /// When the reply to a probe sent at `now` arrives, unless it is lost.
    fn answer(&mut self, now: Duration) -> Option<Duration> {
        let there = self.passes() && self.passes();
        there.then(|| (now + 2 * MS).max(self.stopped) + MS.mul_f64(2.0 * self.noise.uniform()))
    }

    /// When a heartbeat that is due at `now` arrives, unless it is lost.
    fn heartbeat(&mut self, now: Duration) -> Option<Duration> {
        if self.noise.uniform() < 0.01 {
            // Pauses last from 20 ms to several seconds, with a heavy tail.
            let length = 0.02 / (1.0 - self.noise.uniform());
            self.stopped = now + Duration::from_secs_f64(length.min(20.0));
        }
        let sent = now.max(self.stopped);
        self.passes().then(|| sent + MS.mul_f64(1.0 + self.noise.uniform()))
    }
}

/// Simulates this many heartbeats of a live peer, probing every 30 ms once a heartbeat is late.
/// Returns the level at which each heartbeat or reply arrived.
fn simulate(detector: &mut ProbingDetector, link: &mut Link, heartbeats: u64) -> Vec<f64> {
    let mut levels = Vec::new();
    let mut newest = Duration::ZERO;
    for seq in 0..heartbeats {
        let Some(next) = link.heartbeat(SECOND * seq as u32).filter(|&at| at > newest) else {
            continue;
        };
        newest = next;
        let mut ask = detector.deadline(1.0);
        while ask < next {
            detector.asked(ask);
            match link.answer(ask).filter(|&at| at < next) {
                Some(answer) => {
                    levels.push(detector.phi(answer));
                    detector.answered(answer);
                    ask = detector.deadline(1.0).max(answer);
                }
                None => ask += 30 * MS,
            }
        }
        levels.push(detector.phi(next));
        detector.heartbeat(seq, next);
    }
    levels
}

#[test]
fn no_level_is_exceeded_more_often_than_predicted() {
    for loss in [0.0, 0.01, 0.2] {
        let (mut detector, heartbeats) = (detector(), 200_000);
        let levels = simulate(&mut detector, &mut Link::new(loss), heartbeats);
        for level in [1.0, 2.0, 3.0, 4.0] {
            let exceeded = levels.iter().filter(|&&phi| phi > level).count() as f64;
            let predicted = heartbeats as f64 * 10_f64.powf(-level);
            assert!(
                exceeded <= 1.25 * predicted + 3.0,
                "{loss}: {exceeded} above {level}, {predicted} predicted"
            );
            let counted = detector.calibration().exceeded(level as usize).unwrap();
            assert!(
                (f64::from(counted) - exceeded).abs() <= 1.0,
                "{loss}: {counted} of {exceeded}"
            );
        }
    }
}

#[test]
fn probes_speed_up_detection_on_lossy_links_and_barely_slow_it_elsewhere() {
    for loss in [0.0, 0.01, 0.2] {
        let mut detector = detector();
        simulate(&mut detector, &mut Link::new(loss), 20_000);
        let now = SECOND * 20_000;
        detector.heartbeat(20_000, now);
        detector.asked(detector.deadline(1.0));
        for level in [2.0, 3.0, 4.0] {
            let (probing, passive) =
                (detector.deadline(level) - now, detector.heartbeats().deadline(level) - now);
            println!("{loss}: level {level} after {probing:?}, without probes {passive:?}");
            assert!(probing <= passive.mul_f64(1.05));
            // One lost heartbeat is enough to reach level 2, while level 4 is determined by pauses
            // of several seconds.
            assert!(loss == 0.0 || level != 3.0 || probing <= passive.mul_f64(0.7));
        }
    }
}

#[test]
fn a_stable_period_counts_once_and_builds_a_reserve() {
    let mut detector = detector();
    for seq in 0..=16_000 {
        detector.heartbeat(seq, SECOND * seq as u32);
    }
    // The reserve is half a step per predicted mistake, and at most 0.2.
    for (level, reserve) in [(1.0, 0.2), (2.0, 0.2), (3.0, 0.2), (4.0, 0.08), (5.0, 0.008)] {
        let (mut detector, now) = (detector.clone(), SECOND * 16_000);
        detector.asked_on_suspicion(now, level + reserve);
        assert!((detector.phi(now) - level).abs() < 1e-6, "{level}: {}", detector.phi(now));
    }
}

/// The reference computes the formulas of `docs/design/detector.md` in double precision, without
/// any of this code.
#[test]
fn the_level_of_an_unanswered_probe_matches_the_golden_values() {
    let mut detector = ProbingDetector::new(Config::unbounded(SECOND * 86_400), 64 * MS).unwrap();
    let mut now = SECOND;
    detector.heartbeat(0, now);
    // As in golden/asking_phi.py.
    for answered_ms in [1, 1, 2, 2, 2, 3, 3, 4, 5, 6, 8, 11, 16, 23, 40, 64] {
        detector.asked(now);
        now += MS * answered_ms - Duration::from_micros(500);
        detector.answered(now);
    }
    detector.asked(now);
    let lines = include_str!("../golden/asking_phi.csv").lines().skip(1);
    for line in lines.clone() {
        let (waited_us, phi) = line.split_once(',').unwrap();
        let (waited_us, expected): (u64, f64) = (waited_us.parse().unwrap(), phi.parse().unwrap());
        let got = detector.phi(now + Duration::from_micros(waited_us));
        assert!((got - expected).abs() < 1e-5, "after {waited_us} µs: {got}, not {expected}");
    }
    assert_eq!(lines.count(), 48);
}

#[test]
fn a_reply_restarts_the_silence() {
    let mut detector = detector();
    simulate(&mut detector, &mut Link::new(0.01), 2_000);
    let now = SECOND * 2_000;
    detector.heartbeat(2_000, now);
    detector.asked(now + SECOND * 3 / 2);
    assert!(detector.phi(now + SECOND * 2) > 1.5);
    detector.answered(now + SECOND * 2);
    assert_eq!(detector.phi(now + SECOND * 29 / 10), 0.0);
    assert!(detector.phi(now + SECOND * 9 / 2) > 1.5, "the next silence counts again");
}

#[test]
fn a_local_pause_does_not_count_as_silence() {
    let mut detector = detector();
    simulate(&mut detector, &mut Link::new(0.01), 2_000);
    let now = SECOND * 2_000;
    detector.heartbeat(2_000, now);
    detector.asked(now + SECOND * 11 / 10);
    let before = detector.phi(now + SECOND * 12 / 10);
    detector.stalled(5 * SECOND);
    assert_eq!(detector.phi(now + 5 * SECOND + SECOND * 12 / 10), before);
    // The detector does not learn from the arrival that ends a local pause.
    let learnt = detector.learnt_answers();
    detector.answered(now + 10 * SECOND);
    assert_eq!(detector.learnt_answers(), learnt);
}

#[test]
fn probes_before_the_first_heartbeat_are_ignored() {
    let mut detector = detector();
    detector.asked(SECOND);
    detector.answered(2 * SECOND);
    assert_eq!((detector.phi(900 * SECOND), detector.deadline(1.0)), (0.0, Duration::MAX));
}

#[test]
fn learnt_state_carries_over_to_another_detector() {
    let mut detector = detector();
    simulate(&mut detector, &mut Link::new(0.05), 20_000);
    let (heartbeats, answers) = (detector.heartbeats().learnt(), detector.learnt_answers());
    let config = Config::unbounded(SECOND);
    let mut restored = ProbingDetector::restore(config, 50 * MS, &heartbeats, &answers).unwrap();
    let mut newcomer = ProbingDetector::with_prior(config, 50 * MS, &heartbeats, &answers).unwrap();
    let mut stranger = self::detector();
    assert_eq!(
        (restored.learnt_answers(), restored.calibration()),
        (answers, detector.calibration())
    );
    let after = |detector: &mut ProbingDetector| {
        detector.heartbeat(20_000, SECOND * 20_000);
        detector.asked(SECOND * 20_001 + 100 * MS);
        detector.deadline(3.0) - SECOND * 20_000
    };
    let (old, same, new) = (after(&mut detector), after(&mut restored), after(&mut newcomer));
    assert!(same.abs_diff(old) < 50 * MS, "{same:?} {old:?}");
    assert!(new < after(&mut stranger));

    let refused = ProbingDetector::restore(config, SECOND, &heartbeats, &answers).unwrap_err();
    assert_matches!(refused, ConfigError::Duration { field: "first_answer", .. });
    let refused = ProbingDetector::new(config, Duration::ZERO).unwrap_err();
    assert_matches!(refused, ConfigError::Duration { field: "first_answer", .. });
}

#[test]
fn pooled_answers_count_together() {
    let learnt = |seed| {
        let mut detector = detector();
        simulate(&mut detector, &mut Link { noise: Noise::new(seed), ..Link::new(0.1) }, 2_000);
        (detector.heartbeats().learnt(), detector.learnt_answers())
    };
    let ((heartbeats, one), (_, other)) = (learnt(1), learnt(2));
    let mut both = one;
    both.pool(&other);
    let deadline = |answers| {
        let mut detector =
            ProbingDetector::with_prior(Config::unbounded(SECOND), 50 * MS, &heartbeats, answers)
                .unwrap();
        detector.heartbeat(0, SECOND);
        detector.asked(SECOND);
        detector.deadline(2.0)
    };
    let (least, most) =
        (deadline(&one).min(deadline(&other)), deadline(&one).max(deadline(&other)));
    assert!((least - 10 * MS..=most + 10 * MS).contains(&deadline(&both)));
}

mod saved {
    use super::*;
    use phi_detector::{Learnt, LearntAnswers};

    #[test]
    fn both_saved_states_round_trip_and_cannot_be_swapped() {
        let mut detector = detector();
        simulate(&mut detector, &mut Link::new(0.05), 2_000);
        let (heartbeats, answers) = (detector.heartbeats().learnt(), detector.learnt_answers());
        let text = serde_json::to_string(&answers).unwrap();
        assert_eq!(serde_json::from_str::<LearntAnswers>(&text).unwrap(), answers);
        assert!(serde_json::from_str::<Learnt>(&text).is_err());
        let other = serde_json::to_string(&heartbeats).unwrap();
        assert!(serde_json::from_str::<LearntAnswers>(&other).is_err());
    }

    #[test]
    fn a_restored_correction_never_raises_the_level() {
        let mut saved = serde_json::to_value(detector().learnt_answers()).unwrap();
        saved["whole"] = serde_json::to_value([-0.25; 12]).unwrap();
        let (heartbeats, answers) =
            (detector().heartbeats().learnt(), serde_json::from_value(saved).unwrap());
        let restored =
            ProbingDetector::restore(Config::unbounded(SECOND), 50 * MS, &heartbeats, &answers)
                .unwrap();
        assert_eq!(restored.learnt_answers(), detector().learnt_answers());
    }

    #[test]
    fn corrupt_saved_state_is_rejected_with_the_reason() {
        let mut saved = serde_json::to_value(detector().learnt_answers()).unwrap();
        for (field, value, why) in [
            ("answers_version", serde_json::json!(2), "version 2, this library reads 1"),
            ("first_answer_ns", serde_json::json!(0), "interval"),
            ("heartbeats", serde_json::json!(-1), "invalid value"),
        ] {
            let sound = saved[field].take();
            saved[field] = value;
            let refused =
                serde_json::from_value::<LearntAnswers>(saved.clone()).unwrap_err().to_string();
            assert!(refused.contains(why), "{field}: {refused}");
            saved[field] = sound;
        }
        for (list, value, why) in [
            ("slow", -1.0, "count out of range"),
            ("offsets", 11.0, "correction"),
            ("whole", 11.0, "correction"),
        ] {
            let sound = saved[list][3].take();
            saved[list][3] = serde_json::json!(value);
            let refused =
                serde_json::from_value::<LearntAnswers>(saved.clone()).unwrap_err().to_string();
            assert!(refused.contains(why), "{list}: {refused}");
            saved[list][3] = sound;
        }
    }
}
