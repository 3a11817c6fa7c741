//! Watching a peer that has never been heard.

use phi_detector::{Arrival, Config, Heard, Monitor, PhiDetector, ProbingDetector, Status};
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

fn detector() -> PhiDetector {
    PhiDetector::new(Config::unbounded(SECOND)).unwrap()
}

#[test]
fn the_level_rises_as_after_a_first_heartbeat() {
    let learning = Config::learning();
    for config in
        [Config::unbounded(SECOND), learning.first_interval(SECOND), learning.timeout_max(SECOND)]
    {
        let mut watching = PhiDetector::new(config).unwrap();
        let mut heard = watching.clone();
        watching.stalled(SECOND * 5);
        watching.start_watching(SECOND * 10);
        heard.heartbeat(0, SECOND * 10);
        assert!(watching.deadline(4.0) < SECOND * 200);
        assert_eq!(watching.deadline(4.0), heard.deadline(4.0));
        assert_eq!(watching.phi(SECOND * 30), heard.phi(SECOND * 30));
    }
}

#[test]
fn heartbeat_0_counts_and_the_wait_for_it_is_not_learnt() {
    for config in [Config::unbounded(SECOND), Config::learning()] {
        let mut plain = ProbingDetector::new(config, SECOND / 20).unwrap();
        let mut watching = plain.clone();
        watching.start_watching(Duration::ZERO);
        watching.asked(SECOND * 100);
        watching.answered(SECOND * 101);
        for seq in 0..40 {
            let now = SECOND * (600 + seq);
            plain.heartbeat(u64::from(seq), now);
            assert_eq!(watching.heartbeat(u64::from(seq), now), Arrival::Fresh);
            assert_eq!(watching.deadline(4.0), plain.deadline(4.0));
        }
        assert_eq!(watching.heartbeats().learnt(), plain.heartbeats().learnt());
        assert_eq!(watching.learnt_answers(), plain.learnt_answers());
    }
}

#[test]
fn starting_again_does_not_delay_a_suspicion() {
    let (mut watching, mut heard) = (detector(), detector());
    watching.start_watching(SECOND);
    heard.heartbeat(7, SECOND);
    for detector in [&mut watching, &mut heard] {
        detector.stalled(SECOND);
        let due = detector.deadline(4.0);
        detector.start_watching(SECOND * 50);
        assert_eq!(detector.deadline(4.0), due);
    }
    assert_eq!(heard.heartbeat(7, SECOND * 51), Arrival::Stale);
}

#[test]
fn a_peer_that_was_never_heard_can_be_probed() {
    let mut detector = ProbingDetector::new(Config::unbounded(SECOND), SECOND / 20).unwrap();
    detector.start_watching(Duration::ZERO);
    let passive = detector.deadline(4.0);
    detector.asked(SECOND * 5);
    assert!(detector.deadline(4.0) < passive / 4);
    detector.answered(SECOND * 6);
    assert_eq!(detector.deadline(4.0), SECOND * 6 + passive);
}

#[test]
fn a_monitor_suspects_a_peer_that_never_sends() {
    let config = Config::unbounded(SECOND).timeout_max(SECOND * 30);
    let mut monitor = Monitor::new(5.0).unwrap();
    monitor.watch("ada", PhiDetector::new(config).unwrap());
    assert_eq!(monitor.next_deadline(), None);
    monitor.adjust("ada", |detector| detector.start_watching(SECOND * 10));
    let since = SECOND * 40;
    assert_eq!(monitor.poll(SECOND * 99).map(|suspicion| suspicion.since), Some(since));

    // A new detector that is started in the same way keeps the suspicion.
    monitor.watch("ada", PhiDetector::new(config).unwrap());
    monitor.adjust("ada", |detector| detector.start_watching(SECOND * 99));
    assert_eq!(monitor.status("ada"), Some(Status::Suspected { since }));
    let heard = monitor.heartbeat("ada", 0, SECOND * 100);
    assert_eq!(heard, Some(Heard::TrustedAgain { suspected_since: since }));
}
