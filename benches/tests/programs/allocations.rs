//! Once it is made, a detector of ours allocates nothing, and neither does a monitor or a peer set
//! for the heartbeats of known peers.

use allocation_counter::measure;
use phi_detector::{
    AccrualDetector, Config, Exponential, ExponentialConfig, Heartbeat, Monitor, Normal,
    NormalConfig, PeerEvent, PeerSet, PhiDetector,
};
use std::hint::black_box;
use std::time::Duration;

const INTERVAL: Duration = Duration::from_millis(100);

/// Arrivals with jitter, losses and now and then a long silence.
fn arrivals(count: u64) -> impl Iterator<Item = (u64, Duration)> {
    (0..count).filter(|seq| seq % 97 != 13).map(|seq| {
        let jitter = Duration::from_micros(seq * 7_919 % 20_000);
        (seq, INTERVAL * (seq as u32 + 50 * (seq / 5_000) as u32) + jitter)
    })
}

/// Counts what `detector` allocates over an incarnation with everything in it.
fn allocations(mut detector: impl AccrualDetector) -> u64 {
    measure(|| {
        for (seq, now) in arrivals(20_000) {
            detector.heartbeat(seq, now);
            black_box((
                detector.phi(now + 3 * INTERVAL),
                detector.deadline(5.0),
                detector.deadline(1e6),
            ));
        }
    })
    .count_total
}

/// The counter counts; without this the zeros below would prove nothing.
#[test]
fn the_control_allocates() {
    assert_eq!(measure(|| drop(black_box(Box::new(1_u8)))).count_total, 1);
}

#[test]
fn no_detector_allocates() {
    assert_eq!(allocations(PhiDetector::new(Config::unbounded(INTERVAL)).unwrap()), 0);
    assert_eq!(allocations(PhiDetector::new(Config::learning()).unwrap()), 0);
    assert_eq!(allocations(Normal::new(NormalConfig::new(INTERVAL)).unwrap()), 0);
    assert_eq!(allocations(Exponential::new(ExponentialConfig::new(INTERVAL)).unwrap()), 0);
}

#[test]
fn neither_does_making_saving_or_restoring_one() {
    let made = measure(|| {
        let config = Config::unbounded(INTERVAL);
        let mut detector = PhiDetector::new(config).unwrap();
        for (seq, now) in arrivals(2_000) {
            detector.heartbeat(seq, now);
        }
        detector.stalled(INTERVAL);
        let mut learnt = detector.learnt();
        learnt.pool(&black_box(learnt));
        black_box((
            PhiDetector::restore(config, &learnt).unwrap(),
            PhiDetector::with_prior(config, &learnt).unwrap(),
        ));
        black_box(detector.calibration());
    });
    assert_eq!(made.count_total, 0);
}

#[test]
fn a_detector_keeps_to_its_size() {
    assert!(size_of::<PhiDetector>() <= 656, "{} bytes", size_of::<PhiDetector>());
}

#[test]
fn a_monitor_allocates_only_for_peers_that_come() {
    let mut monitor = Monitor::new(5.0).unwrap();
    for peer in 0..100_u32 {
        monitor.watch(peer, PhiDetector::new(Config::unbounded(INTERVAL)).unwrap());
    }
    let mut suspected = 0;
    let running = measure(|| {
        for (seq, now) in arrivals(6_000) {
            for peer in 0..100 {
                monitor.heartbeat(&peer, seq, now);
            }
            // During the long silence every node is suspected, and trusted again after it.
            while let Some(suspicion) =
                monitor.poll(now + 40 * INTERVAL * u32::from(seq % 1_000 == 0))
            {
                suspected += suspicion.peer.min(1);
            }
            black_box(monitor.next_deadline());
        }
    });
    assert_eq!(running.count_total, 0);
    assert!(suspected > 100, "peers were suspected and came back: {suspected}");
}

/// The keys allocate when they are cloned, and the heartbeats include restarts and recoveries.
#[test]
fn a_peer_set_allocates_nothing_for_heartbeats_of_known_peers() {
    let names: Vec<String> = (0..100).map(|peer| format!("client {peer}")).collect();
    let mut peers = PeerSet::<String>::new(Config::recommended(INTERVAL), 4.0).unwrap();
    for name in &names {
        peers.register(name, Duration::ZERO).unwrap();
    }
    let (mut polled, mut recovered) = (Duration::ZERO, 0);
    for (seq, now) in arrivals(6_000) {
        while polled < now {
            polled = now.min(polled + INTERVAL);
            while let Some(event) = peers.poll(polled) {
                recovered += usize::from(matches!(event, PeerEvent::Recovered { .. }));
            }
        }
        let heartbeat = Heartbeat::numbered(seq % 1_000).incarnation(seq / 1_000);
        let round = measure(|| {
            for name in &names {
                peers.heartbeat(name.as_str(), heartbeat, now).unwrap();
            }
        });
        assert_eq!(round.count_total, 0, "in round {seq}");
    }
    assert!(recovered >= 100, "peers were suspected and came back: {recovered}");
}

#[test]
fn a_peer_set_does_not_grow_while_peers_come_and_go() {
    let config = Config::recommended(INTERVAL).timeout_max(5 * INTERVAL);
    let mut peers = PeerSet::<u32>::new(config, 4.0).unwrap().remove_after(10 * INTERVAL);
    // Each peer is suspected twice. Then a third of them is removed by hand, and the rest by polls.
    let mut run = |rounds: std::ops::Range<u32>| {
        let held = measure(|| {
            for round in rounds {
                let now = INTERVAL * round;
                for peer in [round, round - 8] {
                    peers.heartbeat(&peer, Heartbeat::unnumbered(), now).unwrap();
                }
                if round % 3 == 0 {
                    peers.remove(&(round - 16));
                }
                while peers.poll(now).is_some() {}
            }
        });
        held.bytes_current
    };
    let (first, later) = (run(100..1_000), run(1_000..50_000));
    assert!(later < first / 10, "{first} bytes at first, and then {later} more");
}

#[test]
fn a_peer_of_a_set_takes_at_most_250_bytes() {
    // A power of two, so that the tables have no spare capacity.
    const PEERS: u64 = 1 << 16;
    let mut peers = PeerSet::<u64>::new(Config::recommended(INTERVAL), 4.0).unwrap();
    let held = measure(|| {
        for peer in 0..PEERS {
            peers.heartbeat(&peer, Heartbeat::numbered(0), Duration::ZERO).unwrap();
        }
    });
    let each = held.bytes_current / i64::try_from(PEERS).unwrap();
    assert!((100..=250).contains(&each), "{each} bytes");
}
