//! The default detector on traffic with outages, backlogs and bursts, and the guide's watchdog.

use phi_detector::{Config, PhiDetector};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::iter::repeat_n;
use std::time::Duration;
use tokio::time::sleep;

include!("watchdog.rs");

const MS: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);
const HOUR: Duration = Duration::from_hours(1);

struct Outcome {
    /// The gaps in which the peer was suspected.
    suspicions: usize,
    /// The timeout after the last heartbeat.
    timeout: Duration,
}

fn play(gaps: impl IntoIterator<Item = Duration>) -> Outcome {
    let mut detector = PhiDetector::new(Config::recommended_learning()).unwrap();
    let (mut now, mut suspicions) = (Duration::ZERO, 0);
    detector.heartbeat_unnumbered(now);
    for gap in gaps {
        now += gap;
        suspicions += usize::from(detector.phi(now) >= 4.0);
        detector.heartbeat_unnumbered(now);
    }
    Outcome { suspicions, timeout: detector.deadline(4.0) - now }
}

/// The limit that `Config::recommended` starts with.
fn least_limit(interval: Duration) -> Duration {
    (interval * 10).max(SECOND * 5)
}

#[test]
fn an_outage_among_the_first_gaps_is_corrected_by_the_next_three() {
    for interval in [MS, MS * 100, SECOND, SECOND * 60] {
        for before in 0..20 {
            let gaps = repeat_n(interval, before).chain([HOUR]).chain([interval; 3]);
            let timeout = play(gaps).timeout;
            assert!(timeout <= least_limit(interval) * 2, "{interval:?}, {before}: {timeout:?}");
        }
    }
}

#[test]
fn two_outages_as_the_first_gaps_leave_no_long_limit() {
    let timeout = play([HOUR, HOUR * 6].into_iter().chain([SECOND; 10])).timeout;
    assert_eq!(timeout, SECOND * 10);
}

#[test]
fn a_backlog_does_not_shorten_the_timeout() {
    for interval in [MS * 100, SECOND, SECOND * 4] {
        for (before, backlog) in [(0, 20), (0, 10_000), (1, 20), (5, 1_000), (100, 10_000)] {
            let backlog = repeat_n(Duration::from_micros(10), backlog);
            let outcome = play(repeat_n(interval, before).chain(backlog).chain([interval; 60]));
            assert_eq!(outcome.suspicions, 0, "{interval:?}, {before}");
            assert!(outcome.timeout >= interval * 5 / 2);
        }
    }
}

#[test]
fn the_end_of_a_busy_minute_is_no_suspicion() {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let busy = Vec::from_iter((0..12_000).map(|_| MS.mul_f64(10.0 * random.random::<f64>())));
    for (interval, heartbeats) in [(MS * 100, 600), (SECOND, 60)] {
        let idle = vec![interval; heartbeats];
        let suspicions = |first: &[Duration], second: &[Duration], cycles| {
            play([first, second].concat().repeat(cycles)).suspicions
        };
        assert_eq!(suspicions(&idle, &busy, 15), 0, "{interval:?}");
        // A peer that is busy from the start has not shown its interval yet. Half of its first idle
        // minute outvotes the busy one, so the interval has a lasting lead after the second.
        assert_eq!(suspicions(&busy, &idle, 15), suspicions(&busy, &idle, 2), "{interval:?}");
    }
}

#[test]
fn a_fast_peer_that_crashes_early_is_suspected_after_five_seconds() {
    assert_eq!(play([MS * 100; 9]).timeout, SECOND * 5);
}

#[test]
fn a_device_is_not_suspected_after_every_long_sleep() {
    for (awake, gap) in [(1, SECOND), (4, SECOND), (4, MS * 100), (20, MS * 10), (60, SECOND)] {
        let cycles = |count| (0..count).flat_map(|_| repeat_n(gap, awake).chain([HOUR]));
        let (early, all) = (play(cycles(20)).suspicions, play(cycles(100)).suspicions);
        assert_eq!(early, all, "{awake} gaps of {gap:?}");
    }
}

/// Few of these gaps are within a factor of two of each other, and most have a full vote.
#[test]
fn an_irregular_peer_gets_a_lasting_estimate() {
    for seed in 0..10 {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let gaps = (0..3_000).map(|_| SECOND.mul_f64(1_000_f64.powf(random.random())));
        let gaps = Vec::from_iter(gaps);
        let (early, all) = (play(gaps[..1_000].to_vec()).suspicions, play(gaps).suspicions);
        assert_eq!(early, all, "seed {seed}");
    }
}

#[test]
fn the_guide_shows_this_watchdog() {
    let guide = include_str!("../../../docs/how-to/detect-failures.md");
    assert!(guide.contains(include_str!("watchdog.rs")));
}

/// The peer never starts, then sends one heartbeat, is down for an hour, runs for 4 s and crashes.
#[tokio::test(start_paused = true)]
async fn the_watchdog_follows_a_deadline_that_becomes_earlier() {
    let (start, (sender, heartbeats)) = (Instant::now(), tokio::sync::mpsc::channel(1));
    let peer = async move {
        for gap in [SECOND * 60, HOUR].into_iter().chain([SECOND; 4]) {
            sleep(gap).await;
            sender.send(()).await.unwrap();
        }
        sleep(HOUR).await;
    };
    let mut reports = Vec::new();
    let report = |what: &str| reports.push(format!("{what} at {}", start.elapsed().as_secs()));
    tokio::join!(peer, watchdog(heartbeats, report));
    let (suspected, available) = ("suspected at", "available at");
    let expected = [(suspected, 10), (available, 60), (suspected, 70), (available, 3_660)];
    let expected = expected.into_iter().chain([(suspected, 3_674)]);
    assert_eq!(reports, Vec::from_iter(expected.map(|(what, at)| format!("{what} {at}"))));
}
