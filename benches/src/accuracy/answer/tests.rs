use super::*;
use crate::accuracy::trace::{Nature, Row, Trace};

const MS: u64 = 1_000_000;

fn replay(heartbeats: u64, delay_ns: impl Fn(u64) -> Option<u64>) -> Replay {
    let row = |seq| {
        let sent_ns = seq * 100 * MS;
        Row { seq, sent_ns, received_ns: delay_ns(seq).map(|delay| sent_ns + delay) }
    };
    let rows = (0..heartbeats).map(row).collect();
    let trace = Trace { name: "link".into(), nature: Nature::Recorded, rows, nominal_ns: None };
    Replay::of_recording(&trace, 500, 1).unwrap()
}

/// Heartbeats every 100 ms, with up to 5 ms of jitter.
pub(crate) fn replay_losing(heartbeats: u64, lost: impl Fn(u64) -> bool) -> Replay {
    replay(heartbeats, |seq| (!lost(seq)).then_some(MS + seq * 7_919_000 % (5 * MS)))
}

pub(crate) fn answer(replay: &Replay, budget: f64) -> Answer {
    Answer::new(replay, &Question { budget, timeout_max: None }, &Draws::new(1))
}

/// Outages of 20 s, as on a satellite link.
pub(crate) fn with_outages() -> Replay {
    replay_losing(12_000, |seq| seq % 2_000 >= 1_800 && seq < 11_000)
}

#[test]
fn a_fixed_timeout_wins_where_outages_inflate_the_timeout_of_phi() {
    let answer = answer(&with_outages(), 1e-3);
    let (winner, factor) = answer.default.winner();
    assert!(winner == Winner::Fixed && factor > 1.5, "{:?}", answer.default);
    // Each outage after the warm-up is longer than the longest timeout.
    assert_eq!(answer.timeout_max, 5.0);
    assert_eq!(answer.default_bounded.phi.mistakes, 4);
    let [bounded, unbounded] = [answer.default_bounded, answer.default].map(|at| at.phi.timeout);
    assert!(bounded < answer.timeout_max && unbounded > answer.timeout_max, "{answer:?}");
}

#[test]
fn phi_wins_where_the_link_changes() {
    // Heartbeats are lost, four in a row, only in the last tenth.
    let replay = replay_losing(20_000, |seq| seq > 18_000 && seq % 10 < 4);
    let answer = answer(&replay, 1e-2);
    let (winner, factor) = answer.advice.comparison.winner();
    assert!(winner == Winner::Phi && factor > 2.0, "{:?}", answer.advice);
}

#[test]
fn the_sweep_of_a_fixed_timeout_agrees_with_the_silences() {
    let replay = replay_losing(5_000, |seq| seq % 97 == 0 || seq % 970 < 6);
    let (answer, ranking) = (answer(&replay, 1e-3), Ranking::of(&replay));
    assert!(answer.fixed.len() > 5);
    for trial in &answer.fixed {
        assert_eq!(trial.mistakes, ranking.mistakes(trial.setting), "{trial:?}");
        assert_eq!(trial.marks == Marks::default(), trial.mistakes == 0);
    }
    assert_eq!(answer.fixed.last().unwrap().mistakes, 0);
}

#[test]
fn the_advised_longest_timeout_leaves_room_for_the_budget() {
    let advice = answer(&with_outages(), 2e-4).advice;
    assert!((20.0..20.3).contains(&advice.timeout_max), "{advice:?}");
}

#[test]
fn a_short_recording_gets_a_calculated_threshold() {
    let advice = answer(&replay_losing(60, |_| false), 1e-3).advice;
    assert_eq!((advice.basis, advice.comparison.phi.setting), (Basis::TooShort, 3.0));
}

#[test]
fn times_are_rounded_up() {
    for (time, rounded) in [(0.12341, 0.124), (5.0, 5.0), (0.3, 0.3), (999.1, 1000.0), (0.0, 0.0)] {
        assert!((round_up(time) - rounded).abs() < 1e-9, "{time}");
    }
}
