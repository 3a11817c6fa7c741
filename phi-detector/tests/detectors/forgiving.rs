//! A detector keeps working when clocks stand still, wrap or are set back, and when a peer restarts
//! repeatedly.

use phi_detector::{
    AccrualDetector, Config, Exponential, ExponentialConfig, Normal, NormalConfig, PhiDetector,
};
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);
const HOUR: Duration = Duration::from_hours(1);
const DAY: Duration = Duration::from_hours(24);

/// Feeds 1,000 heartbeats, one a minute, with the send times `sent`. Returns the learnt interval,
/// and how many of the last 500 heartbeats arrived above a φ of 4.
fn learn(sent: impl Fn(u32) -> Duration) -> (Option<Duration>, usize) {
    let mut detector = PhiDetector::new(Config::learning()).unwrap();
    let surprises = (0..1_000_u32).filter(|&seq| {
        let now = HOUR + SECOND * 60 * seq;
        let surprise = detector.phi(now) > 4.0;
        detector.heartbeat_sent(u64::from(seq), sent(seq), now);
        surprise && seq >= 500
    });
    let surprises = surprises.count();
    (detector.interval(), surprises)
}

#[test]
fn a_sender_whose_clock_stands_still_is_judged_by_its_arrivals() {
    assert_eq!(learn(|_| DAY), (Some(SECOND * 60), 0));
}

/// The sender's timestamps have the wrong unit: milliseconds are passed as nanoseconds.
#[test]
fn a_sender_clock_that_is_far_too_slow_is_corrected() {
    assert_eq!(learn(|seq| Duration::from_nanos(60_000) * seq), (Some(SECOND * 60), 0));
}

/// Ten heartbeats for each step of the sender's clock.
#[test]
fn a_coarse_clock_of_the_sender_is_as_good_as_a_fine_one() {
    let mut detector = PhiDetector::new(Config::learning()).unwrap();
    for seq in 0..17_u32 {
        detector.heartbeat_sent(u64::from(seq), SECOND * (seq / 10), HOUR + SECOND / 10 * seq);
    }
    assert_eq!(detector.interval(), Some(SECOND / 10));
}

/// Heartbeats every second on a clock that jumps from `before` to `after`, followed by silence.
fn silent_after_a_step<D: AccrualDetector>(mut detector: D, before: Duration, after: Duration) {
    for seq in 0..1_000 {
        detector.heartbeat(seq, before + SECOND * seq as u32);
    }
    for seq in 0..100 {
        detector.heartbeat(1_000 + seq, after + SECOND * seq as u32);
    }
    let last = after + SECOND * 99;
    assert!(detector.phi(last + SECOND) < 1.0, "{}", detector.phi(last + SECOND));
    assert!(detector.phi(last + DAY) > 8.0, "{}", detector.phi(last + DAY));
    let deadline = detector.deadline(4.0);
    assert!(deadline > last && deadline < last + HOUR, "{deadline:?}");
}

/// A clock of 32 bits that counts milliseconds wraps after 50 days; a wall clock may be set back.
#[test]
fn silence_counts_after_the_clock_went_back() {
    for (before, after) in [(DAY * 49, Duration::ZERO), (DAY, DAY - HOUR)] {
        silent_after_a_step(PhiDetector::new(Config::unbounded(SECOND)).unwrap(), before, after);
        silent_after_a_step(Normal::new(NormalConfig::new(SECOND)).unwrap(), before, after);
        silent_after_a_step(
            Exponential::new(ExponentialConfig::new(SECOND)).unwrap(),
            before,
            after,
        );
    }
}

#[test]
fn each_step_back_is_counted_once() {
    let mut detector = PhiDetector::new(Config::unbounded(SECOND)).unwrap();
    for (seq, at) in [10, 11, 5, 6, 7, 2, 3].into_iter().enumerate() {
        detector.heartbeat(seq as u64, SECOND * at);
    }
    assert_eq!(detector.backwards(), 2);
}

/// A peer that restarts after every five heartbeats, which are too few for a new detector to learn
/// from.
#[test]
fn a_crash_looping_peer_is_detected_if_learnt_state_is_restored() {
    let config = Config::unbounded(SECOND);
    let (mut cold, mut restored) =
        (PhiDetector::new(config).unwrap(), PhiDetector::new(config).unwrap());
    let mut now = Duration::ZERO;
    for _incarnation in 0..100 {
        cold = PhiDetector::new(config).unwrap();
        restored = PhiDetector::restore(config, &restored.learnt()).unwrap();
        now += SECOND * 30;
        for seq in 0..5 {
            now += SECOND;
            cold.heartbeat(seq, now);
            restored.heartbeat(seq, now);
        }
    }
    let after = |detector: &PhiDetector| detector.deadline(4.0) - now;
    assert!(after(&cold) > SECOND * 20, "{:?}", after(&cold));
    assert!(after(&restored) < SECOND * 5, "{:?}", after(&restored));
}

/// Seconds are passed as minutes. Until the detector has corrected the interval, it does not
/// suspect the peer too early.
#[test]
fn a_sender_clock_that_is_far_too_fast_is_corrected() {
    let mut detector = PhiDetector::new(Config::learning()).unwrap();
    let heard = (0..60 * 110_u32).find(|&seq| {
        detector.heartbeat_sent(u64::from(seq), SECOND * 60 * seq, SECOND * seq);
        detector.interval() == Some(SECOND)
    });
    assert!(heard.is_some(), "{:?}", detector.interval());
}
