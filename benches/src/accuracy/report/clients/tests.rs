use std::time::Duration;

use recordings::ClientLog;

use super::{terminal, view};
use crate::accuracy::answer::Question;
use crate::accuracy::answer::budget::Budget;
use crate::accuracy::clients::answer::Answer;
use crate::accuracy::clients::tests::{log, stalls};

fn with_present(seconds: f64) -> Question {
    Question { timeout_max: Some(Duration::from_secs_f64(seconds)), ..Question::default() }
}

/// What is printed, with single blanks. The page must begin with the same sentence.
fn said(log: ClientLog, question: &Question) -> String {
    let answer = Answer::new(log, question, true).unwrap();
    let said = Vec::from_iter(terminal(&answer).split_whitespace()).join(" ");
    assert!(said.starts_with(view(&answer)["lead"][0][1].as_str().unwrap()), "{said}");
    said
}

fn lossy(_: u32, _: f64, random: f64) -> f64 {
    if random < 0.01 { 2.0 } else { 1.0 + random / 100.0 }
}

#[test]
fn the_set_wins_on_mixed_clients() {
    let said = said(log(stalls), &Question::default());
    assert!(said.starts_with("Use a `PeerSet` with a threshold of"), "{said}");
    assert!(
        said.contains("; a fixed timeout needs") && said.contains("ConnectionSet::new"),
        "{said}"
    );
}

#[test]
fn a_present_timeout_that_is_too_short_gets_a_longer_one() {
    let said = said(log(lossy), &with_present(1.5));
    assert!(said.starts_with("Use a fixed timeout of 2.60 s, which leads to no false"), "{said}");
    for wanted in [
        "your present timeout of 1.50 s is less accurate, with",
        "let timeout = Duration::from_millis(2600);",
        "fixed timeout, present 1.50 s",
        "→ fixed timeout (advised) 2.60 s",
    ] {
        assert!(said.contains(wanted), "{wanted}: {said}");
    }
}

#[test]
fn advice_that_adds_mistakes_says_so() {
    let question = Question { budget: Some(Budget::PerHeartbeat(0.05)), ..with_present(3.0) };
    let said = said(log(lossy), &question);
    assert!(
        said.contains("timeout of 3.00 s is more accurate, with no false suspicion."),
        "{said}"
    );
}

#[test]
fn absences_are_reported_and_do_not_change_the_advice() {
    let away = |client, time: f64, random| match (client, time as u32) {
        (0..50, 300) => 20.0 + f64::from(client),
        _ => lossy(client, time, random),
    };
    let said = said(log(away), &with_present(1.5));
    let wanted = "Apart from 49 absences of more than 10.0 s, after which the clients returned: Use \
                  a fixed timeout of 2.60 s";
    assert!(said.starts_with(wanted), "{said}");
}

#[test]
fn a_log_that_is_cut_off_cannot_judge_longer_timeouts() {
    // Some clients return under their old names, and still within the limit of the replay.
    let disconnected = |client, time, random| match stalls(client, time, random) {
        silence if silence > 6.9 => 12.0,
        silence if silence > 6.5 => f64::INFINITY,
        silence => silence,
    };
    let said = said(log(disconnected), &with_present(6.5));
    assert!(
        said.starts_with("Timeouts longer than 6.") && said.contains("cut off at 6."),
        "{said}"
    );
}

#[test]
fn a_short_log_does_not_confirm_a_budget() {
    let question =
        Question { budget: Some(Budget::PerSecond(1.0 / 3_600.0)), ..Question::default() };
    let said = said(log(stalls), &question);
    assert!(said.contains("The log is too short to confirm your budget"), "{said}");
}
