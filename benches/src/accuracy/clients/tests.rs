use std::time::Duration;

use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use recordings::{ClientArrival, ClientLog};

use super::answer::Answer;
use crate::accuracy::answer::Question;
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::answer::choice::Row;

const SECOND: Duration = Duration::from_secs(1);

/// 200 clients that send every second for ten minutes. `silence` gets the client, the time and a
/// random fraction, and returns the silence in seconds. After an infinite one, the client returns
/// under another number.
pub(crate) fn log(silence: impl Fn(u32, f64, f64) -> f64) -> ClientLog {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let (mut arrivals, mut clients) = (Vec::new(), 200);
    for first in 0..200 {
        let (mut client, mut time) = (first, f64::from(first) / 200.0);
        while time < 600.0 {
            arrivals.push(ClientArrival { at_ns: (time * 1e9) as u64, client });
            let silence = silence(first, time, random.random());
            if silence.is_infinite() {
                (client, clients) = (clients, clients + 1);
            }
            time += silence.min(100.0);
        }
    }
    arrivals.sort_by_key(|arrival| arrival.at_ns);
    let intervals_ns = vec![1_000_000_000; 200];
    ClientLog { name: "server".into(), how: "table".into(), arrivals, intervals_ns }
}

/// One client in twenty stalls for 2 to 7 s now and then.
pub(crate) fn stalls(client: u32, _: f64, random: f64) -> f64 {
    if client.is_multiple_of(20) && random < 0.04 { 2.0 + random * 125.0 } else { 1.0 }
}

pub(crate) fn answer(log: ClientLog) -> Answer {
    Answer::new(log, &Question::default(), false).unwrap()
}

#[test]
fn absences_last_heartbeats_and_outages_count_in_no_row() {
    let answer = answer(log(|client, time, _| match (client, time as u32) {
        (0..5, 200) => 80.0,
        (5..9, 200) => f64::INFINITY,
        (_, 400) => 6.0,
        _ => 1.0,
    }));
    assert_eq!((answer.clients, answer.absences, answer.outages), (204, 5, 200));
    assert!(answer.rows.iter().all(|(row, _)| row.mistakes == 0), "{:?}", answer.rows);
    assert_eq!((answer.cut_off, answer.other_intervals), (None, None));
}

#[test]
fn an_outage_is_the_same_with_a_local_client_and_costs_connections_only_with_a_short_fixed_timeout()
{
    let outage = || log(|client, time, _| if client > 0 && time as u32 == 400 { 6.0 } else { 1.0 });
    assert_eq!(answer(outage()).outages, 199);
    for (row, _) in Answer::new(outage(), &Question::default(), true).unwrap().rows {
        let is_short = row.threshold.is_none() && row.timeout <= 6.0;
        assert_eq!(row.mistakes, if is_short { 199 } else { 0 }, "{row:?}");
    }
}

#[test]
fn a_budget_per_time_is_for_the_whole_server() {
    let budget = Some(Budget::PerSecond(60.0 / 3_600.0));
    let question = Question { budget, timeout_max: Some(SECOND * 8), ..Question::default() };
    let choice = Answer::new(log(stalls), &question, false).unwrap().choice;
    // One false suspicion a minute, in the eight minutes after the warm-up.
    assert_eq!(choice.goal.allowed.round(), 8.0);
    assert!(choice.advised.mistakes <= 4, "{choice:?}");

    let question = Question { timeout_max: Some(SECOND), ..question };
    let refusal = Answer::new(log(stalls), &question, false).unwrap_err().to_string();
    assert!(refusal.contains("send only every 1s; give a longer time"), "{refusal}");
}

#[test]
fn a_log_that_ends_its_silences_at_one_length_seems_cut_off() {
    let disconnected_after = |timeout: f64| {
        answer(log(|client, time, random| match stalls(client, time, random) {
            silence if silence > timeout => f64::INFINITY,
            silence => silence,
        }))
    };
    let cut_off = disconnected_after(6.5).cut_off.unwrap();
    assert!((SECOND * 6..SECOND * 7).contains(&cut_off), "{cut_off:?}");
    assert_eq!(disconnected_after(15.0).cut_off, None);
}

#[test]
fn clients_with_another_interval_are_noticed() {
    let mut log = log(|client, _, _| if client < 20 { 5.0 } else { 1.0 });
    log.intervals_ns[180..].fill(5_000_000_000);
    let others = answer(log).other_intervals.unwrap();
    assert_eq!((others.share, others.typical), (0.1, SECOND * 5));
}

#[test]
fn the_bounds_of_the_timeout_suit_a_long_interval_and_can_be_given() {
    let each_minute = || {
        let mut log = log(stalls);
        log.arrivals.iter_mut().for_each(|arrival| arrival.at_ns *= 60);
        log.intervals_ns.fill(60_000_000_000);
        log
    };
    assert_eq!(answer(each_minute()).limit, SECOND * 600);
    let question = Question { timeout_min: Some(SECOND * 200), ..Question::default() };
    let answer = Answer::new(each_minute(), &question, false).unwrap();
    assert!(answer.rows.iter().all(|(row, _)| row.timeout >= 200.0));
}

#[test]
fn the_advice_is_never_below_the_shortest_timeout() {
    let question = Question { timeout_min: Some(SECOND * 3), ..Question::default() };
    let answer = Answer::new(log(|_, _, random| 1.0 + random / 10.0), &question, false).unwrap();
    assert_eq!((answer.choice.advised.threshold, answer.choice.fixed), (None, SECOND * 3));
}

#[test]
fn a_few_silences_make_no_winner() {
    // A set learns to wait for the one client that stalls, and is much faster for the others.
    let rare = log(|client, _, random| if client == 0 && random < 0.015 { 20.0 } else { 1.0 });
    let question = Question { budget: Some(Budget::PerHeartbeat(6e-5)), ..Question::default() };
    let Answer { choice, rows, .. } = Answer::new(rare, &question, false).unwrap();
    let is_faster = |(row, _): &(Row, bool)| {
        row.mistakes <= choice.goal.target() && 2.0 * row.timeout < choice.advised.timeout
    };
    assert!(rows.iter().any(is_faster), "{rows:?}");
    assert_eq!(choice.advised.threshold, None, "{choice:?}");
}

#[test]
fn a_present_timeout_that_is_just_enough_is_kept() {
    let present = Duration::from_millis(1_200);
    let question = Question { timeout_max: Some(present), ..Question::default() };
    let answer = Answer::new(log(|_, _, random| 1.0 + random / 10.0), &question, false).unwrap();
    assert_eq!(Some(answer.choice.advised), answer.choice.present);
}
