//! The learnt limit of `Config::recommended`.

use crate::contract;
use bincode::config::standard;
use core::time::Duration;
use phi_detector::{Config, Monitor, PhiDetector, ProbingDetector};

const SECOND: Duration = Duration::from_secs(1);
const HOUR: Duration = Duration::from_hours(1);
const CONFIG: Config = Config::recommended(SECOND);

/// The estimate never reaches this level, and the floor does after 100 limits.
const FLOOR_ONLY: f64 = 202.0;

struct Peer {
    detector: PhiDetector,
    now: Duration,
}

impl Peer {
    fn new(config: Config) -> Self {
        let mut peer = Self { detector: PhiDetector::new(config).unwrap(), now: Duration::ZERO };
        peer.send(1, SECOND);
        peer
    }

    fn send(&mut self, count: u32, gap: Duration) {
        for _ in 0..count {
            self.now += gap;
            self.detector.heartbeat_unnumbered(self.now);
        }
    }

    fn timeout(&self, threshold: f64) -> Duration {
        self.detector.deadline(threshold) - self.now
    }

    fn limit(&self) -> Duration {
        self.timeout(FLOOR_ONLY) / 100
    }
}

#[test]
fn both_detectors_keep_the_contract() {
    for interval in [Duration::from_micros(1), SECOND, 365 * 24 * HOUR] {
        let config = Config::recommended(interval);
        contract::check(|| PhiDetector::new(config).unwrap()).unwrap();
        contract::check(|| ProbingDetector::new(config, interval).unwrap()).unwrap();
    }
    assert!(PhiDetector::new(Config::recommended(Duration::MAX)).is_err());
}

#[test]
fn the_least_limit_is_five_seconds_or_ten_intervals() {
    assert_eq!(Peer::new(Config::recommended(SECOND / 100)).limit(), 5 * SECOND);
    let mut peer = Peer::new(CONFIG);
    assert_eq!([4.0, 8.0].map(|phi| peer.timeout(phi)), [10 * SECOND, 30 * SECOND]);
    peer.send(10_000, SECOND);
    assert_eq!((peer.timeout(1.0), peer.limit()), (5 * SECOND / 2, 10 * SECOND));
}

#[test]
fn a_silence_raises_the_limit_which_then_halves_in_100_000_heartbeats() {
    let mut peer = Peer::new(CONFIG);
    peer.send(1, 8 * SECOND);
    assert_eq!(peer.limit(), 16 * SECOND);
    peer.send(1, HOUR);
    assert_eq!(peer.limit(), 32 * SECOND);
    peer.send(100_000, SECOND);
    assert_eq!(peer.limit().as_millis(), 16_000);
    peer.send(100_000, SECOND);
    assert_eq!(peer.limit(), 10 * SECOND);
}

#[test]
fn ten_outages_of_an_hour_raise_it_to_two_hours_unless_the_timeout_is_bounded() {
    let mut peer = Peer::new(CONFIG);
    peer.send(1, HOUR);
    assert_eq!(peer.timeout(8.0), 60 * SECOND);
    peer.send(9, HOUR);
    assert_eq!(peer.limit(), 2 * HOUR);

    peer.detector = PhiDetector::restore(CONFIG, &peer.detector.learnt()).unwrap();
    peer.send(1, SECOND);
    assert_eq!(peer.limit(), 10 * SECOND, "the limit is not restored");

    let mut bounded = Peer::new(CONFIG.timeout_max(90 * SECOND));
    bounded.send(10, HOUR);
    assert_eq!(bounded.timeout(8.0), 90 * SECOND);
}

#[test]
fn a_local_pause_is_no_silence() {
    let mut peer = Peer::new(CONFIG);
    peer.detector.stalled(HOUR);
    assert_eq!(peer.timeout(4.0), HOUR + 10 * SECOND);
    peer.send(1, HOUR + SECOND);
    assert_eq!(peer.limit(), 10 * SECOND);
}

/// The sender stays silent until it is suspected, whenever that takes less than an hour.
#[test]
fn the_limit_adds_no_more_mistakes_than_its_bound() {
    for threshold in [4.0, 8.0] {
        let (mut limited, mut plain) = (Peer::new(CONFIG), Peer::new(Config::unbounded(SECOND)));
        let (first, heartbeats, mut added) = (limited.limit(), 500_000, 0);
        for _ in 0..heartbeats {
            let timeout = limited.timeout(threshold);
            let is_added = timeout < HOUR && timeout < plain.timeout(threshold);
            added += u32::from(is_added);
            for peer in [&mut limited, &mut plain] {
                peer.send(1, if is_added { timeout } else { SECOND });
            }
            assert!(!is_added || limited.detector.learnt() == plain.detector.learnt());
        }
        let bound = limited.limit().div_duration_f64(first).log2() + f64::from(heartbeats) / 1e5;
        assert!(added > 5 && f64::from(added) <= bound, "{added} for {bound}");
    }
}

#[test]
fn a_monitor_suspects_a_peer_that_never_sends() {
    let mut monitor = Monitor::new(8.0).unwrap();
    monitor.watch("ada", PhiDetector::new(CONFIG).unwrap());
    monitor.adjust("ada", |detector| detector.start_watching(HOUR));
    assert_eq!(monitor.poll(2 * HOUR).unwrap().since, HOUR + 30 * SECOND);
    monitor.heartbeat("ada", 0, 2 * HOUR);
    assert_eq!(monitor.next_deadline(), Some(2 * HOUR + 30 * SECOND), "that wait is not learnt");
}

#[test]
fn a_reply_ends_a_silence_as_a_heartbeat_does() {
    let mut detector = ProbingDetector::new(CONFIG, SECOND).unwrap();
    let limit = |detector: &ProbingDetector, now| (detector.deadline(FLOOR_ONLY) - now) / 100;
    detector.heartbeat(0, Duration::ZERO);
    for second in 2..60 {
        detector.asked(second * SECOND);
        detector.answered(second * SECOND);
    }
    detector.heartbeat(60, 60 * SECOND);
    assert_eq!(limit(&detector, 60 * SECOND), 10 * SECOND);
    detector.asked(62 * SECOND);
    detector.answered(HOUR);
    detector.heartbeat(3_600, HOUR);
    assert_eq!(limit(&detector, HOUR).as_secs_f64().round(), 20.0);
}

#[test]
fn the_settings_are_written_and_read_with_and_without_field_names() {
    let configs = [
        CONFIG,
        Config::unbounded(SECOND),
        CONFIG.timeout_max(HOUR).slow_memory(1_000_000),
        Config::recommended_learning(),
    ];
    let json = serde_json::to_string(&configs).unwrap();
    assert_eq!(serde_json::from_str::<[Config; 4]>(&json).unwrap(), configs);
    let bytes = bincode::serde::encode_to_vec(configs, standard()).unwrap();
    let read = bincode::serde::decode_from_slice(&bytes, standard()).unwrap();
    assert_eq!((configs, bytes.len()), read);

    let read = serde_json::from_str::<Config>;
    assert_eq!(read(r#"{"interval_ms": 1000, "recommended": true}"#).unwrap(), CONFIG);
    assert_eq!(read(r#"{"recommended": true}"#).unwrap(), Config::recommended_learning());
}
