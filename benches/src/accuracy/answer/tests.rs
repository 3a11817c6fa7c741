use std::time::Duration;

use super::budget::Budget;
use super::cluster::{ClusterAdvice, ClusterSettings};
use super::holdout::Finding;
use super::*;
use crate::accuracy::timeline::Marks;
use crate::accuracy::trace::{Nature, Row, Trace};

const MS: u64 = 1_000_000;

pub(crate) fn replay(
    heartbeats: u64,
    interval_ms: u64,
    delay_ns: impl Fn(u64) -> Option<u64>,
) -> Replay {
    let row = |seq| {
        let sent_ns = seq * interval_ms * MS;
        Row { seq, sent_ns, received_ns: delay_ns(seq).map(|delay| sent_ns + delay) }
    };
    let rows = (0..heartbeats).map(row).collect();
    let trace = Trace { name: "link".into(), nature: Nature::Recorded, rows, nominal_ns: None };
    Replay::of_recording(&trace, 500, 1).unwrap()
}

/// Heartbeats every 100 ms, with up to 5 ms of jitter.
pub(crate) fn replay_losing(heartbeats: u64, lost: impl Fn(u64) -> bool) -> Replay {
    replay(heartbeats, 100, |seq| (!lost(seq)).then_some(MS + seq * 7_919_000 % (5 * MS)))
}

pub(crate) fn answer(replay: &Replay, budget: f64) -> Answer {
    let question = Question { budget: Some(Budget::PerHeartbeat(budget)), ..Question::default() };
    let draws = Draws::new(1);
    Answer::new(replay, Advice::new(replay, &question, &draws), &draws)
}

/// Outages of 20 s, as on a satellite link.
pub(crate) fn with_outages() -> Replay {
    replay_losing(12_000, |seq| seq % 2_000 >= 1_800 && seq < 11_000)
}

#[test]
fn a_fixed_timeout_wins_where_outages_inflate_the_timeout_of_phi() {
    // The losses come in spells, after which φ waits longer, but are too rare to break the budget.
    let replay = replay_losing(40_000, |seq| seq % 4_000 >= 3_400 && seq % 40 > 0);
    let holdout = answer(&replay, 1e-2).holdout;
    assert_eq!(holdout.finding(), Finding::Fixed, "{holdout:?}");
}

#[test]
fn phi_wins_where_the_link_changes() {
    let replay = replay_losing(20_000, |seq| seq > 12_000 && seq % 10 < 4);
    let holdout = answer(&replay, 1e-2).holdout;
    assert_eq!(holdout.finding(), Finding::Phi, "{holdout:?}");
    assert!(
        holdout.splits.iter().all(|split| split.fixed.timeout < 0.11),
        "it knows only the past"
    );
}

#[test]
fn nobody_wins_if_the_split_decides() {
    let changing = replay_losing(20_000, |seq| seq > 3_000 && seq % 10 < 4);
    let holdout = answer(&changing, 1e-2).holdout;
    assert_eq!(holdout.finding(), Finding::DependsOnSplit, "{holdout:?}");
}

#[test]
fn nobody_wins_without_events() {
    let holdout = answer(&replay_losing(3_000, |_| false), 1e-5).holdout;
    assert_eq!(holdout.finding(), Finding::TooFewEvents);
    assert_eq!((holdout.length_needed / 3_600.0).round(), 56.0);
}

#[test]
fn the_sweep_of_a_fixed_timeout_agrees_with_the_silences() {
    let replay = replay_losing(5_000, |seq| seq % 97 == 0 || seq % 970 < 6);
    let rows = answer(&replay, 1e-3).advice.rows.into_iter();
    let fixed =
        Vec::from_iter(rows.filter(|it| it.kind == measurement::Kind::Fixed).map(|it| it.trial));
    assert!(fixed.len() > 5);
    for trial in &fixed {
        let longer = silences::waits(&replay, replay.gaps()).mistakes_at(trial.setting);
        assert_eq!(trial.mistakes, longer, "{trial:?}");
        assert_eq!(trial.marks == Marks::default(), trial.mistakes == 0);
    }
    assert_eq!(fixed.last().unwrap().mistakes, 0);
}

#[test]
fn every_position_of_the_sliders_is_what_a_detector_with_those_settings_does() {
    let replay = replay_losing(2_000, |seq| seq % 700 > 620 || seq % 97 == 0);
    let (answer, draws) = (answer(&replay, 3e-4), Draws::new(1));
    let (row, column) = answer.advised_at;
    assert_eq!(answer.bounded[row][column], answer.advice.advised);
    for replayed in answer.bounded.iter().flatten() {
        assert_eq!(*replayed, Replayed::new(replayed.settings, &replay, &draws));
    }
}

#[test]
fn outages_leave_the_longest_timeout_to_the_user() {
    let advice = answer(&with_outages(), 2e-4).advice;
    assert_eq!((advice.timeout_max.as_secs(), advice.outages), (5, 4));
    let way = advice.ways_out.last().unwrap();
    assert_eq!(way.settings.timeout_max.as_secs(), 41);
    assert!(advice.allows(way.trial.mistakes), "{advice:?}");
}

#[test]
fn the_threshold_is_raised_for_a_budget_but_not_by_default() {
    let replay = replay_losing(20_000, |seq| (19_000..19_040).contains(&seq));
    let draws = Draws::new(1);
    let default = Advice::new(&replay, &Question::default(), &draws).advised;
    assert_eq!((default.settings.threshold, default.trial.mistakes), (5.0, 1));
    let Advice { advised, basis, .. } = answer(&replay, 1e-5).advice;
    assert_eq!((basis, advised.trial.mistakes), (Basis::Raised, 0));
    let lower = Settings { threshold: advised.settings.threshold - 0.1, ..advised.settings };
    assert_eq!(Replayed::new(lower, &replay, &draws).trial.mistakes, 1);
}

#[test]
fn a_short_recording_gets_a_calculated_threshold() {
    let advice = answer(&replay_losing(60, |_| false), 1e-3).advice;
    assert_eq!((advice.basis, advice.advised.settings.threshold), (Basis::Calculated, 3.0));
}

#[test]
fn times_are_rounded_up() {
    for (time, rounded) in [(121, 130), (5_000, 5_000), (991, 1_000)] {
        assert_eq!(settings::round_up(Duration::from_millis(time)).as_millis(), rounded);
    }
}

#[test]
fn the_advised_interval_is_the_intended_one_or_whole_milliseconds() {
    let mut replay = replay_losing(60, |_| false);
    replay.link.interval_ns = 1e9 / 60.0;
    for (given, advised) in [(None, 17), (Some(15), 15), (Some(100), 17)] {
        let question =
            Question { interval: given.map(Duration::from_millis), ..Question::default() };
        assert_eq!(question.interval_for(&replay), Duration::from_millis(advised));
    }
}

pub(crate) fn advice(replay: &Replay) -> Advice {
    Advice::new(replay, &Question::default(), &Draws::new(1))
}

#[test]
fn five_minutes_of_ping_give_quick_detection_and_the_default_cluster() {
    let advice = advice(&replay(300, 1_000, |seq| (seq != 200).then_some(MS)));
    assert!(advice.advised.trial.detection < 5.0, "{advice:?}");
    assert!(advice.cluster.settings == ClusterSettings::DEFAULT && advice.cluster.is_coarse);
}

#[test]
fn a_steady_delay_needs_a_longer_lease() {
    let advice = ClusterAdvice::new(&replay(300, 200, |_| Some(2_000 * MS)), None, None);
    assert_eq!(advice.settings.lease, Duration::from_secs(3));
}

#[test]
fn a_cluster_survives_outages_and_delays_up_to_the_limit() {
    // An outage of 2 s, and a queue that holds heartbeats for up to 20 s.
    let replay = replay(3_000, 100, |seq| match seq {
        100..=120 => None,
        1_000..1_200 => Some((1_200 - seq) * 100 * MS),
        _ => Some(0),
    });
    for (limit, wanted) in [(None, (5, 3, 1)), (Some(60), (31, 31, 0))] {
        let ClusterAdvice { settings, failures, .. } =
            ClusterAdvice::new(&replay, None, limit.map(Duration::from_secs));
        assert_eq!((settings.silence_max.as_secs(), settings.lease.as_secs(), failures), wanted);
    }
}

#[test]
fn an_outage_does_not_shorten_the_detection_time() {
    let replay = replay_losing(20_000, |seq| (1_000..19_000).contains(&seq));
    let trial = Trial::of_timeouts(&[Duration::from_secs(1)], &replay, &Draws::new(1))[0];
    assert!((0.94..0.97).contains(&trial.detection), "{trial:?}");
}

#[test]
fn a_budget_of_almost_one_allows_one() {
    let replay = replay_losing(20_000, |seq| (19_000..19_040).contains(&seq));
    let advice = answer(&replay, 0.94 / 18_000.0).advice;
    assert_eq!((advice.basis, advice.advised.trial.mistakes), (Basis::Calculated, 1));
}

#[test]
fn hundreds_of_mistakes_are_enough_events() {
    let replay = replay_losing(30_000, |seq| seq > 16_000 && seq % 50 < 4);
    assert_eq!(answer(&replay, 1e-5).holdout.finding(), Finding::FixedFails);
}

#[test]
fn the_learnt_limit_is_advised_where_it_is_as_good_and_no_bound_is_asked_for() {
    let calm = replay_losing(3_000, |_| false);
    assert!(advice(&calm).advised.settings.learns_limit());
    assert!(!advice(&with_outages()).advised.settings.learns_limit());
    let question = Question { timeout_max: Some(Duration::from_secs(9)), ..Question::default() };
    assert!(!Advice::new(&calm, &question, &Draws::new(1)).advised.settings.learns_limit());
}

#[test]
fn one_reply_separates_two_outages() {
    let replay = replay_losing(3_000, |seq| (1_600..2_400).contains(&seq) && seq % 80 != 0);
    assert_eq!(advice(&replay).cluster.failures, 10);
}

#[test]
fn no_interval_is_advised_that_the_library_refuses() {
    let mut replay = replay_losing(300, |_| false);
    replay.link.interval_ns = 1.0;
    assert_eq!(Question::default().interval_for(&replay), Duration::from_micros(1));
}
