//! The guarantees of the calibrated detector beyond the common contract.

use crate::noise::Noise;
use phi_detector::{Arrival, Config, ConfigError, PhiDetector};
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

fn detector() -> PhiDetector {
    PhiDetector::new(Config::unbounded(SECOND)).unwrap()
}

/// A detector that has received `n` heartbeats exactly one second apart, and the time of the last.
fn regular(n: u32) -> (PhiDetector, Duration) {
    let mut detector = detector();
    for seq in 0..n {
        detector.heartbeat(u64::from(seq), SECOND * seq);
    }
    (detector, SECOND * (n - 1))
}

/// Feeds `n` gaps. For each of the levels 0.5, 1.0 … 4.0, returns how often a heartbeat arrived
/// above it, and the ratio of that to the predicted number.
fn overconfidence(n: u32, mut gap: impl FnMut(u32) -> f64) -> Vec<(f64, f64)> {
    let levels: Vec<f64> = (1..=8).map(|half| f64::from(half) / 2.0).collect();
    let mut exceeded = vec![0_u32; levels.len()];
    let (mut detector, mut now) = (detector(), Duration::ZERO);
    for seq in 0..n {
        now += Duration::from_secs_f64(gap(seq));
        let phi = detector.phi(now);
        for (count, &level) in exceeded.iter_mut().zip(&levels) {
            *count += u32::from(phi > level);
        }
        detector.heartbeat(u64::from(seq), now);
    }
    let enough = |level: f64| f64::from(n) * 10_f64.powf(-level) >= 20.0;
    levels
        .iter()
        .zip(exceeded)
        .filter(|&(&level, _)| enough(level))
        .map(|(&level, count)| (level, f64::from(count) / (f64::from(n) * 10_f64.powf(-level))))
        .collect()
}

fn assert_never_overconfident(what: &str, n: u32, gap: impl FnMut(u32) -> f64) {
    for (level, ratio) in overconfidence(n, gap) {
        assert!(
            ratio <= 2.0,
            "{what}: level {level} was exceeded {ratio:.2} times as often as predicted"
        );
    }
}

#[test]
fn it_is_calibrated_on_all_kinds_of_links() {
    let n = 60_000;
    let mut noise = Noise::new(1);
    assert_never_overconfident("uniform jitter", n, |_| 0.9 + 0.2 * noise.uniform());
    assert_never_overconfident("exponential gaps", n, |_| -(1.0 - noise.uniform()).ln());
    assert_never_overconfident("Pareto pauses", n, |_| 1.0 + noise.pareto(0.001, 0.9));
    assert_never_overconfident("1 % lost", n, |_| if noise.uniform() < 0.01 { 2.0 } else { 1.0 });
    assert_never_overconfident("late by one exact amount", n, |_| 1.9);
}

#[test]
fn it_stays_calibrated_when_the_link_changes() {
    let n = 60_000;
    let mut noise = Noise::new(2);
    assert_never_overconfident("a regime of days", n, |i| {
        1.0 + noise.pareto(if i / 20_000 % 2 == 0 { 0.001 } else { 0.1 }, 1.2)
    });
    assert_never_overconfident("ever slower", n, |i| {
        1.0 + noise.uniform() * f64::from(i) / 10_000.0
    });
    let mut storm = 0;
    assert_never_overconfident("bursts of delay", n, |_| {
        storm = if storm > 0 { storm - 1 } else { u32::from(noise.uniform() < 0.001) * 50 };
        1.0 + noise.pareto(if storm > 0 { 0.5 } else { 0.001 }, 1.5)
    });
}

/// No detector stays calibrated against a sender that waits until the level has been passed. But
/// each exceedance lengthens the timeout, until the sender would have to wait for a day.
#[test]
fn an_adversary_has_to_wait_exponentially_longer() {
    let (mut detector, mut now, mut exceeded) = (detector(), Duration::ZERO, 0);
    let n = 60_000;
    for seq in 0..n {
        let deadline = detector.deadline(3.0);
        let spiteful = seq > 1_000 && seq % 30 == 0 && deadline < now + SECOND * 86_400;
        now = if spiteful { deadline } else { now + SECOND };
        exceeded += u32::from(detector.phi(now) >= 3.0);
        detector.heartbeat(seq, now);
    }
    // The level predicts 60. The sender gets 1,967 attempts and succeeds in far fewer, but still in
    // clearly more than 60.
    assert!(exceeded > 90 && exceeded < 180, "{exceeded}");
}

#[test]
fn one_missing_heartbeat_gives_a_higher_level_on_a_good_link() {
    let (good, last) = regular(10_000);
    let mut noise = Noise::new(4);
    let (mut bad, mut now) = (detector(), Duration::ZERO);
    for seq in 0..10_000 {
        now += SECOND.mul_f64(if noise.uniform() < 0.1 { 2.0 } else { 1.0 });
        bad.heartbeat(seq, now);
    }
    // On the bad link one heartbeat in ten is that late. On the good link none ever was.
    let silence = SECOND.mul_f64(1.9);
    let (on_good, on_bad) = (good.phi(last + silence), bad.phi(now + silence));
    assert!(on_good > 3.0 && (0.9..1.5).contains(&on_bad), "{on_good} {on_bad}");
}

#[test]
fn a_new_peer_gets_a_grace_period_and_is_eventually_suspected() {
    let mut detector = detector();
    detector.heartbeat(0, SECOND);
    assert_eq!(detector.phi(SECOND * 4), 0.0, "three intervals beyond the first");
    let silence = detector.deadline(5.0) - SECOND;
    assert!(silence > SECOND * 10 && silence < SECOND * 1_000, "{silence:?}");

    let patient = Config::unbounded(SECOND).first_interval(SECOND * 60);
    let mut patient = PhiDetector::new(patient).unwrap();
    patient.heartbeat(0, SECOND);
    assert_eq!(patient.phi(SECOND * 150), 0.0);
}

#[test]
fn few_heartbeats_do_not_make_it_overconfident() {
    for n in [2, 5, 20, 100] {
        let (detector, last) = regular(n);
        let phi = detector.phi(last + SECOND * 2);
        // After n punctual heartbeats, the next is late with probability 1/(n+2) (Laplace). A
        // lateness of 64 times the width of the first bin is rarer still, but the data cannot show
        // that it is more than 64 times rarer (1.8 decades).
        assert!(phi <= f64::from(n + 2).log10() + 1.8, "{phi} after {n}");
        assert!(detector.deadline(5.0) < last + SECOND * 1_000, "{n}");
    }
}

#[test]
fn a_prior_shortens_the_cold_start_and_data_overrides_it() {
    let (known, _) = regular(10_000);
    let prior = known.learnt();
    let mut newcomer = PhiDetector::with_prior(Config::unbounded(SECOND), &prior).unwrap();
    newcomer.heartbeat(0, Duration::ZERO);
    assert!(newcomer.phi(SECOND * 3) > 1.0);
    // The new peer turns out to be on a bad link.
    for seq in 1..300_u32 {
        newcomer.heartbeat(u64::from(seq), SECOND * seq * 3);
    }
    assert!(newcomer.phi(SECOND * (299 * 3 + 3)) < 1.0);
}

#[test]
fn a_pool_lies_between_its_parts() {
    let (good, _) = regular(1_000);
    let (mut bad, mut now) = (detector(), Duration::ZERO);
    for seq in 0..1_000 {
        now += SECOND * 4;
        bad.heartbeat(seq, now);
    }
    let mut pool = good.learnt();
    pool.pool(&bad.learnt());
    let late = |prior| {
        let mut newcomer = PhiDetector::with_prior(Config::unbounded(SECOND), prior).unwrap();
        newcomer.heartbeat(0, SECOND);
        newcomer.phi(SECOND * 4)
    };
    let (on_good, on_pool, on_bad) = (late(&good.learnt()), late(&pool), late(&bad.learnt()));
    assert!(on_good > on_pool && on_pool > on_bad, "{on_good} {on_pool} {on_bad}");
}

#[test]
fn a_local_pause_does_not_count_as_silence() {
    let (mut detector, last) = regular(2_000);
    let before = detector.learnt();
    let pause = SECOND * 30;
    detector.stalled(pause);
    let now = last + pause + SECOND;
    assert_eq!(detector.phi(now), 0.0);
    assert_eq!(detector.deadline(3.0), regular(2_000).0.deadline(3.0) + pause);
    assert_eq!(detector.heartbeat(2_000, now), Arrival::Fresh);
    assert_eq!(detector.learnt(), before, "nothing is learnt from it");
    assert!(detector.phi(now + SECOND * 10) > 3.0, "the peer's own silence counts again");
}

#[test]
fn local_pauses_add_up() {
    let (mut detector, last) = regular(2_000);
    detector.stalled(SECOND * 10);
    detector.stalled(SECOND * 20);
    assert_eq!(detector.phi(last + SECOND * 31), 0.0);
    assert!(
        regular(2_000).0.phi(last + SECOND * 31) > 3.0,
        "without the calls, the silence counts against the peer"
    );
}

#[test]
fn a_pause_reported_before_queued_heartbeats_has_no_later_effect() {
    let (mut detector, last) = regular(2_000);
    let now = last + SECOND * 30;
    detector.stalled(SECOND * 30);
    for seq in 2_000..2_030 {
        detector.heartbeat(seq, now);
    }
    assert_eq!(detector.calibration().exceeded(1), Some(0), "nothing was late");
    assert!(
        detector.deadline(3.0) < now + SECOND * 3,
        "the pause does not extend the next deadline"
    );
}

/// An outlier updates the curve immediately. Otherwise it is updated at least every sixteenth
/// heartbeat.
#[test]
fn an_outlier_updates_the_curve_immediately() {
    let (mut detector, last) = regular(5_000);
    let before = detector.phi(last + SECOND * 3);
    detector.heartbeat(5_000, last + SECOND * 50);
    let after = detector.phi(last + SECOND * 53);
    assert!(after < before - 0.2, "{before} {after}");
}

#[test]
fn old_data_decays() {
    // A bad period, in which 1 heartbeat in 10 arrived after 10 s, followed by a good one.
    let (mut detector, mut now) = (detector(), Duration::ZERO);
    let mut levels = Vec::new();
    for seq in 0..400_000_u32 {
        now += if seq < 2_000 && seq % 10 == 0 { SECOND * 10 } else { SECOND };
        detector.heartbeat(u64::from(seq), now);
        if [1_999, 5_000, 50_000, 399_999].contains(&seq) {
            levels.push(detector.phi(now + SECOND * 3));
        }
    }
    assert!(levels.is_sorted() && levels[0] < 1.6 && levels[3] > levels[2] + 0.3, "{levels:?}");
}

#[test]
fn gaps_of_one_length_are_not_improbable_each_time() {
    for length in [1.2, 1.49, 1.99, 2.8, 17.0] {
        let (mut detector, mut now) = (detector(), Duration::ZERO);
        for seq in 0..20_000 {
            now += SECOND.mul_f64(length);
            detector.heartbeat(seq, now);
        }
        let phi = detector.phi(now + SECOND.mul_f64(length));
        assert!(phi <= 0.6, "{length}: {phi} when it is due");
        assert!(detector.phi(now + SECOND.mul_f64(length * 3.0)) > 3.0, "{length}");
    }
}

#[test]
fn the_weight_of_a_prior_is_capped() {
    let after = |n| {
        let prior = regular(n).0.learnt();
        let mut newcomer = PhiDetector::with_prior(Config::unbounded(SECOND), &prior).unwrap();
        for seq in 0..400_u32 {
            newcomer.heartbeat(u64::from(seq), SECOND * seq * 4);
        }
        newcomer.phi(SECOND * (399 * 4 + 4))
    };
    assert!((after(10_000) - after(300)).abs() < 0.2, "{} {}", after(10_000), after(300));
}

#[test]
fn a_prior_serves_a_detector_that_learns_the_interval_too() {
    let prior = regular(3_000).0.learnt();
    let level = |mut newcomer: PhiDetector| {
        for seq in 0..30 {
            newcomer.heartbeat(seq, SECOND * seq as u32);
        }
        newcomer.phi(SECOND * 31)
    };
    let with = level(PhiDetector::with_prior(Config::learning(), &prior).unwrap());
    let without = level(PhiDetector::new(Config::learning()).unwrap());
    assert!(with > without + 0.3, "{with} {without}");
}

#[test]
fn restore_preserves_the_learnt_state() {
    let (mut detector, mut now, mut noise) = (detector(), Duration::ZERO, Noise::new(6));
    for seq in 0..5_000 {
        now += SECOND.mul_f64(1.0 + noise.pareto(0.01, 1.1));
        detector.heartbeat(seq, now);
    }
    let learnt = detector.learnt();
    assert_eq!(PhiDetector::restore(Config::unbounded(SECOND), &learnt).unwrap().learnt(), learnt);
}

#[test]
fn learnt_state_without_an_interval_is_empty() {
    let mut young = PhiDetector::new(Config::learning()).unwrap();
    young.heartbeat(0, SECOND);
    young.heartbeat(1, SECOND * 2);
    let learnt = young.learnt();
    assert_eq!(learnt.interval(), None);
    let mut restored = PhiDetector::restore(Config::learning(), &learnt).unwrap();
    for seq in 0..40 {
        restored.heartbeat(seq, SECOND * seq as u32);
    }
    assert_eq!(restored.interval(), Some(SECOND));
}

#[test]
fn an_initial_burst_does_not_cause_early_suspicion() {
    let ms = Duration::from_millis;
    let mut detector = PhiDetector::new(Config::learning().first_interval(SECOND * 10)).unwrap();
    detector.heartbeat(0, SECOND);
    detector.heartbeat(1, SECOND);
    assert_eq!(detector.phi(SECOND * 30), 0.0, "the first interval still counts");
    let mut detector = PhiDetector::new(Config::learning()).unwrap();
    detector.heartbeat(0, SECOND);
    detector.heartbeat(1, SECOND);
    assert_eq!(detector.phi(SECOND * 5), 0.0, "a gap of zero says nothing about the interval");

    let queued = |config: Config| {
        let mut detector = PhiDetector::new(config).unwrap();
        for seq in 0..17 {
            detector.heartbeat(seq, SECOND + Duration::from_micros(50) * seq as u32);
        }
        detector
    };
    let hinted = queued(Config::learning().first_interval(SECOND * 10));
    assert_eq!(
        hinted.phi(SECOND * 30),
        0.0,
        "the first interval counts however short the learnt one is"
    );
    let mut detector = queued(Config::learning());
    for seq in 17..60 {
        detector.heartbeat(seq, SECOND * (seq as u32 - 15));
    }
    let interval = detector.interval().unwrap();
    assert!(interval > ms(333) && interval < ms(3_000), "{interval:?}");
    assert!(detector.phi(SECOND * 46) < 2.0, "{}", detector.phi(SECOND * 46));
    let exceeded = detector.calibration().exceeded(4);
    assert_eq!(exceeded, Some(0), "a new interval resets the calibration counts");
}

/// The interval in use is at least a 170th of the first interval, 59 ms here. After a restore,
/// heartbeats are still much faster than that, which must not reset the learnt state.
#[test]
fn a_sender_too_fast_for_the_first_interval_causes_no_repeated_resets() {
    let config = || Config::learning().first_interval(SECOND * 10);
    let every = SECOND / 100;
    let mut detector = PhiDetector::new(config()).unwrap();
    (0..2_000).for_each(|seq| _ = detector.heartbeat(seq, every * seq as u32));
    let mut restored = PhiDetector::restore(config(), &detector.learnt()).unwrap();
    (0..2_000).for_each(|seq| _ = restored.heartbeat(seq, every * seq as u32));
    assert_eq!(restored.calibration().heartbeats(), detector.calibration().heartbeats() + 1_999);
}

/// One heartbeat in 64 is half an interval late, always at the same phase of the 256 heartbeats
/// between two updates of the slow table's shares.
#[test]
fn periodic_outliers_do_not_prevent_learning() {
    for phase in [5, 20] {
        let mut detector = PhiDetector::new(Config::unbounded(SECOND)).unwrap();
        for seq in 0..50_000 {
            let late = if seq % 64 == phase { SECOND * 11 / 20 } else { Duration::ZERO };
            detector.heartbeat(seq, SECOND * seq as u32 + late);
        }
        let silence = detector.deadline(5.0) - SECOND * 49_999;
        assert!(silence < SECOND * 4, "phase {phase}: {silence:?}");
    }
}

#[test]
fn duplicate_and_reordered_heartbeats_change_nothing() {
    let (mut detector, last) = regular(100);
    let (phi, learnt) = (detector.phi(last + SECOND * 2), detector.learnt());
    for seq in [99, 98, 0] {
        assert_eq!(detector.heartbeat(seq, last + SECOND), Arrival::Stale);
    }
    assert_eq!((detector.phi(last + SECOND * 2), detector.learnt()), (phi, learnt));
}

#[test]
fn time_that_goes_backwards_is_counted() {
    let (mut detector, last) = regular(100);
    assert_eq!(detector.backwards(), 0);
    detector.heartbeat(100, last - SECOND);
    assert_eq!(detector.backwards(), 1);
    assert_eq!(detector.phi(last), 0.0);
}

#[test]
fn calibration_counts_heartbeats_and_exceedances() {
    let (mut detector, last) = regular(5_000);
    assert_eq!(detector.calibration().exceeded(1), Some(0));
    detector.heartbeat(5_000, last + SECOND * 500);
    let calibration = detector.calibration();
    assert_eq!((calibration.heartbeats(), calibration.exceeded(3)), (5_000, Some(1)));
}

#[test]
fn the_interval_is_learnt_from_send_times_if_there_are_any() {
    let ms = Duration::from_millis;
    let (mut by_arrival, mut by_send) = (
        PhiDetector::new(Config::learning()).unwrap(),
        PhiDetector::new(Config::learning()).unwrap(),
    );
    let mut noise = Noise::new(5);
    for seq in 0..17 {
        let sent = ms(100) * seq;
        let now = SECOND * 1_000 + sent + ms(80).mul_f64(noise.uniform());
        by_arrival.heartbeat(u64::from(seq), now);
        by_send.heartbeat_sent(u64::from(seq), sent, now);
    }
    assert_eq!(by_send.interval(), Some(ms(100)));
    let by_arrival = by_arrival.interval().unwrap();
    assert!(by_arrival > ms(85) && by_arrival < ms(115) && by_arrival != ms(100), "{by_arrival:?}");
}

#[test]
fn an_unknown_interval_does_not_keep_a_peer_alive_for_ever() {
    let mut detector = PhiDetector::new(Config::learning()).unwrap();
    detector.heartbeat(0, SECOND);
    assert_eq!(detector.deadline(1.0), Duration::MAX, "the interval is still unknown");
    detector.heartbeat(1, SECOND * 2);
    assert!(detector.deadline(5.0) < SECOND * 1_000);
    let hinted = Config::learning().first_interval(SECOND);
    let mut hinted = PhiDetector::new(hinted).unwrap();
    hinted.heartbeat(0, SECOND);
    assert!(hinted.deadline(5.0) < SECOND * 1_000);
}

#[test]
fn a_learnt_interval_follows_a_lasting_change() {
    let mut detector = PhiDetector::new(Config::learning()).unwrap();
    for seq in 0..500 {
        detector.heartbeat(seq, SECOND * seq as u32);
    }
    for seq in 500..1_000 {
        detector.heartbeat(seq, SECOND * (500 + (seq as u32 - 500) * 10));
    }
    assert_eq!(detector.interval(), Some(SECOND * 10));
}

#[test]
fn state_learnt_at_another_interval_is_rejected() {
    let learnt = regular(100).0.learnt();
    for (interval, accepted) in
        [(400, false), (500, true), (1_000, true), (2_000, true), (2_001, false)]
    {
        let config = Config::unbounded(Duration::from_millis(interval));
        let restored = PhiDetector::restore(config, &learnt);
        assert_eq!(restored.is_ok(), accepted, "{interval} ms: {restored:?}");
    }
    let unknown = PhiDetector::restore(Config::learning(), &learnt).unwrap();
    assert_eq!(unknown.interval(), Some(SECOND));
}

#[test]
fn each_field_is_checked_and_named() {
    let config = Config::unbounded(SECOND);
    let year = SECOND * 86_400 * 365;
    let ns = Duration::from_nanos;
    for (config, field) in [
        (Config::unbounded(ns(999)), "interval"),
        (Config::unbounded(year + ns(1)), "interval"),
        (config.first_interval(ns(999)), "first_interval"),
        (config.first_interval(year + ns(1)), "first_interval"),
        (config.first_interval(SECOND * 171), "first_interval"),
        (config.slow_memory(9_999), "slow_memory"),
        (config.slow_memory(1_000_001), "slow_memory"),
        (config.fast_memory(99), "fast_memory"),
        (config.fast_memory(10_001), "fast_memory"),
        (config.slow_memory(10_000).fast_memory(1_001), "fast_memory"),
    ] {
        let (ConfigError::Duration { field: named, .. } | ConfigError::Number { field: named, .. }) =
            PhiDetector::new(config).unwrap_err()
        else {
            panic!("{config:?}");
        };
        assert_eq!(named, field);
    }
    for config in [
        Config::unbounded(ns(1_000)),
        Config::unbounded(year).first_interval(year),
        config.slow_memory(10_000).fast_memory(1_000),
        config.slow_memory(1_000_000).fast_memory(10_000),
        config.fast_memory(100),
    ] {
        PhiDetector::new(config).unwrap();
    }
}

mod saved {
    #[test]
    fn huge_restored_counts_do_not_outweigh_new_data() {
        let mut saved = saved();
        (0..26).for_each(|bin| saved["slow"][bin] = json!(1e9));
        let learnt: Learnt = serde_json::from_value(saved).unwrap();
        let mut detector = PhiDetector::restore(Config::unbounded(SECOND), &learnt).unwrap();
        for seq in 0..400_000 {
            detector.heartbeat(seq, SECOND * seq as u32);
        }
        assert!(detector.phi(SECOND * 400_005) > 3.0);
    }

    use super::*;
    use phi_detector::Learnt;
    use serde_json::{Value, json};

    fn saved() -> Value {
        serde_json::to_value(regular(3_000).0.learnt()).unwrap()
    }

    #[test]
    fn saved_state_round_trips() {
        let learnt = regular(3_000).0.learnt();
        let text = serde_json::to_string(&learnt).unwrap();
        assert_eq!(serde_json::from_str::<Learnt>(&text).unwrap(), learnt);
    }

    #[test]
    fn corrupt_saved_state_is_rejected_with_the_reason() {
        for (field, index, value, expected_error) in [
            ("version", None, json!(2), "version 2"),
            ("interval_ns", None, json!(999), "below 1 µs"),
            ("interval_ns", None, json!(u64::MAX), "above a year"),
            ("slow", Some(0), json!(-1.0), "count out of range"),
            ("fast", Some(25), json!(1e30), "count out of range"),
            ("offsets", Some(3), json!(11.0), "out of range"),
            ("exceeded", None, json!([1, 2]), "length"),
            ("surplus", None, json!(1), "unknown field"),
        ] {
            let mut saved = saved();
            match index {
                Some(index) => saved[field][index] = value,
                None => saved[field] = value,
            }
            let error = serde_json::from_value::<Learnt>(saved).unwrap_err().to_string();
            assert!(error.contains(expected_error), "{field}: {error}");
        }
    }
}
