//! Heartbeats without numbers, and with numbers that wrap around.

use phi_detector::{Arrival, Config, Heard, Monitor, PhiDetector, ProbingDetector, SeqExtender};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::time::Duration;

const SECOND: Duration = Duration::from_secs(1);

fn detector() -> PhiDetector {
    PhiDetector::new(Config::unbounded(SECOND)).unwrap()
}

#[test]
fn heartbeats_without_numbers_act_like_consecutive_ones() {
    for config in [Config::unbounded(SECOND), Config::learning()] {
        let mut numbered = ProbingDetector::new(config, SECOND / 20).unwrap();
        let mut unnumbered = numbered.clone();
        for seq in 0..500 {
            let now = SECOND * seq + Duration::from_millis(u64::from(seq * 37 % 400));
            numbered.heartbeat(u64::from(seq), now);
            assert_eq!(unnumbered.heartbeat_unnumbered(now), Arrival::Fresh);
            assert_eq!(unnumbered.deadline(3.0), numbered.deadline(3.0));
        }
        assert_eq!(unnumbered.heartbeats().learnt(), numbered.heartbeats().learnt());
    }
}

#[test]
fn a_heartbeat_without_a_number_does_not_change_which_numbers_are_fresh() {
    let mut detector = detector();
    detector.heartbeat_unnumbered(SECOND);
    assert_eq!(detector.heartbeat(0, SECOND * 2), Arrival::Fresh);
    detector.heartbeat_unnumbered(SECOND * 3);
    assert_eq!(detector.heartbeat(0, SECOND * 4), Arrival::Stale);
    assert_eq!(detector.heartbeat(1, SECOND * 4), Arrival::Fresh);
    assert_eq!(detector.heartbeat(u64::MAX, SECOND * 5), Arrival::Fresh);
    assert_eq!(detector.heartbeat_unnumbered(SECOND * 6), Arrival::Fresh);
    assert_eq!(detector.calibration().heartbeats(), 5);
}

#[test]
fn a_heartbeat_without_a_number_ends_a_suspicion() {
    let mut monitor = Monitor::new(4.0).unwrap();
    monitor.watch("ada", detector());
    monitor.arrive("ada", |detector| detector.heartbeat_unnumbered(SECOND));
    let now = SECOND * 1_000;
    let suspected_since = monitor.poll(now).unwrap().since;
    let heard = monitor.arrive("ada", |detector| detector.heartbeat_unnumbered(now));
    assert_eq!(heard, Some(Heard::TrustedAgain { suspected_since }));
}

#[test]
fn a_counter_that_wraps_needs_the_extender() {
    let (mut plain, mut extended) = (detector(), detector());
    let mut numbers = SeqExtender::new(16).unwrap();
    for count in 65_000..66_000_u32 {
        let (seq, now) = (count as u16, SECOND * count);
        assert_eq!(plain.heartbeat(seq.into(), now) == Arrival::Stale, count > 65_535);
        assert_eq!(extended.heartbeat(numbers.extend(seq.into()), now), Arrival::Fresh);
    }
}

#[test]
fn after_any_jump_of_the_counter_at_most_65_heartbeats_are_stale() {
    let mut stale_max = 0;
    for jump in 0..1_024 {
        let mut numbers = SeqExtender::new(10).unwrap();
        let highest = numbers.extend(1_000);
        let stale = (1_000 + jump..).take_while(|&seq| numbers.extend(seq) <= highest).count();
        stale_max = stale_max.max(stale);
    }
    assert_eq!(stale_max, 65);
}

#[test]
fn a_very_late_heartbeat_makes_no_later_one_stale() {
    let mut numbers = SeqExtender::new(16).unwrap();
    let extended = [1_000, 935, 1_001, 1_002].map(|seq| numbers.extend(seq));
    assert!(extended.is_sorted_by(|a, b| a < b), "{extended:?}");
}

#[test]
fn a_number_from_before_the_first_is_old() {
    let mut numbers = SeqExtender::new(32).unwrap();
    assert_eq!([1, u32::MAX, 2].map(|seq| numbers.extend(seq)), [1, 0, 2]);
}

#[test]
fn a_width_out_of_range_is_refused() {
    for bits in [0, 1, 33, 64, u32::MAX] {
        let message = SeqExtender::new(bits).unwrap_err().to_string();
        assert_eq!(message, format!("`bits` is {bits}; set it to between 2 and 32"));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn the_extender_recovers_the_true_numbers_despite_loss_and_reordering(
        bits in 2..=32_u32,
        first in any::<u32>(),
        steps in prop::collection::vec((any::<bool>(), any::<u64>()), 1..200),
    ) {
        let range = 1_u64 << bits;
        let behind_max = (range / 4).min(64);
        let mut numbers = SeqExtender::new(bits).unwrap();
        let mut highest = u64::from(first) % range;
        prop_assert_eq!(numbers.extend(first), highest);
        for (is_old, distance) in steps {
            let seq = if is_old {
                highest.saturating_sub(distance % (behind_max + 1))
            } else {
                highest + distance % (range - behind_max)
            };
            highest = highest.max(seq);
            prop_assert_eq!(numbers.extend((seq % range) as u32), seq);
        }
    }
}
