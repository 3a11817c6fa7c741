//! Lines stay as they were released. `examples/tests/checks/manual.rs` compares them with
//! `docs/reference/events.md`.
#![allow(clippy::expect_used, reason = "a test that cannot go on has failed")]

mod samples;

use std::assert_matches;
use std::time::Duration;

use serde_json::{Value, json};

use super::{Line, Opinion, Report, Verdict};
use crate::Event;
use crate::core::exports::ClockOffset;
use crate::core::exports::StorageState;
use crate::core::types::quorum_status::QuorumStatus;
use crate::core::types::view::Epoch;
use samples::{addr, id, instance};

/// Written by the `node` example of commit 781e4e6 from the same samples. Never change these lines:
/// scripts read them.
const RELEASED: &str = include_str!("781e4e6.jsonl");

fn read(line: &str) -> Line {
    serde_json::from_str(line).unwrap_or_else(|error| panic!("{line}: {error}"))
}

fn written(report: Report) -> String {
    serde_json::to_string(&Line::new(Duration::from_millis(1250), report)).expect("can be written")
}

#[test]
fn what_the_library_says_is_written_as_released() {
    let own = id("n1");
    let standing = |epoch, storage| Report::standing(&own, QuorumStatus::InQuorum, epoch, storage);
    let mut released = RELEASED.lines();
    let mut check = |report: &dyn Fn(&str) -> Report| {
        let line = released.next().expect("a line for each sample");
        // The advice is the program's own.
        let message = read_message(line);
        assert_eq!(written(report(&message)), line);
    };
    check(&|_| Report::started(&own, instance(3), addr(7001), 42));
    check(&|_| Report::ready(&own, 3));
    for event in samples::events() {
        check(&|message| Report::of(&own, &event, |_| message.to_owned()).expect("has a line"));
    }
    check(&|_| standing(Some(Epoch::FIRST.next()), StorageState::Good));
    check(&|_| standing(None, StorageState::Failed));
    check(&|_| standing(None, StorageState::None));
    check(&|_| Report::members(&samples::members()));
    check(&|_| Report::members(&[]));
    for member in samples::members() {
        check(&|_| Report::metadata(&member));
    }
    check(&|_| Report::suspicions(&samples::opinions()));
    check(&|_| Report::counters(&samples::counters()));
    check(&|_| Report::fault("loss 0.3 out"));
    check(&|line| Report::help(&line.split('\n').collect::<Vec<_>>()));
    check(&|_| Report::error("write: acquire LEASE"));
    for reason in samples::ends() {
        check(&|_| Report::stopped(&own, &reason));
    }
    assert_eq!(released.next(), None);
}

/// What a program says in its own words: the message of a line, or its commands.
fn read_message(line: &str) -> String {
    let line: Value = serde_json::from_str(line).expect("JSON");
    let commands = line["commands"].as_array().into_iter().flatten().filter_map(Value::as_str);
    line["message"].as_str().map_or_else(|| commands.collect::<Vec<_>>().join("\n"), str::to_owned)
}

/// These came after the release. Differences between clocks are pairs of seconds.
#[test]
fn what_is_said_about_clocks_is_written_as_documented() {
    let own = id("n1");
    let ahead = ClockOffset { at_least: -250_100, at_most: -249_900 };
    let lines = [
        (
            Event::ClockOff { id: id("n2"), ahead },
            json!({ "node": "n2", "ahead": [-0.2501, -0.2499] }),
        ),
        (Event::ClockGood { id: id("n2") }, json!({ "node": "n2" })),
        (Event::ClockStepped { id: id("n2"), by: 1_000_000 }, json!({ "node": "n2", "by": 1.0 })),
        (Event::ClockDrifts { ppm: 5_000 }, json!({ "rate": 0.005 })),
        (Event::ClocksDisagree, json!({})),
        (Event::ClocksAgree, json!({})),
    ];
    for (event, fields) in lines {
        let line = written(Report::of(&own, &event, |_| String::new()).expect("has a line"));
        let Value::Object(mut said) = serde_json::from_str(&line).expect("JSON") else {
            panic!("{line}")
        };
        assert_eq!(serde_json::to_string(&read(&line)).expect("can be written"), line);
        let advises = matches!(
            event,
            Event::ClockOff { .. } | Event::ClockDrifts { .. } | Event::ClocksDisagree
        );
        assert_eq!(said.remove("message").is_some(), advises, "{line}");
        said.retain(|field, _| field != "t" && field != "event");
        assert_eq!(Value::Object(said), fields);
    }
}

#[test]
fn what_is_said_about_the_store_is_written_as_documented() {
    let pending = |wait| Event::TakeoverPending { by: id("n2"), wait, record_lost: false };
    let minute = Duration::from_mins(1);
    for (event, name, fields) in [
        (
            Event::StoreFailed { error: crate::store::StoreError::new("no\nroute") },
            "store_failed",
            json!({}),
        ),
        (Event::StoreRecovered, "store_recovered", json!({})),
        (
            pending(Some(minute)),
            "takeover_pending",
            json!({ "node": "n2", "wait": 60.0, "record_lost": false }),
        ),
        (
            pending(None),
            "takeover_pending",
            json!({ "node": "n2", "wait": null, "record_lost": false }),
        ),
        (Event::TakeoverCancelled { by: id("n2") }, "takeover_cancelled", json!({ "node": "n2" })),
        (
            Event::VoteNotHandedOver { has_store: false },
            "vote_not_handed_over",
            json!({ "has_store": false }),
        ),
        (
            Event::StateNotHandedOver { version: 7 },
            "state_not_handed_over",
            json!({ "version": 7 }),
        ),
        (Event::TakenOver { epoch: Epoch::FIRST }, "taken_over", json!({ "epoch": 0 })),
    ] {
        let line = written(Report::of(&id("n1"), &event, |_| String::new()).expect("has a line"));
        let Value::Object(mut said) = serde_json::from_str(&line).expect("JSON") else {
            panic!("{line}")
        };
        assert_eq!(serde_json::to_string(&read(&line)).expect("can be written"), line);
        assert!(said["event"] == name && !event.to_string().contains('\n'), "{line}");
        said.retain(|field, _| !["t", "event", "message"].contains(&field.as_str()));
        assert_eq!(Value::Object(said), fields);
    }
}

#[test]
fn every_event_has_a_text_and_a_line_that_can_be_read_again() {
    for event in samples::every_event() {
        assert_eq!(event.to_string().lines().count(), 1, "{event:?}");
        let report = Report::of(&id("n1"), &event, ToString::to_string);
        let has_no_line = matches!(
            event,
            Event::Started { .. } | Event::Ready | Event::Updated { .. } | Event::LeaveDone { .. }
        );
        assert_eq!(report.is_none(), has_no_line, "{event:?}");
        if let Some(line) = report.map(written) {
            assert_eq!(serde_json::to_string(&read(&line)).expect("can be written"), line);
        }
    }
}

#[test]
fn a_released_line_is_read_and_written_again_unchanged() {
    for line in RELEASED.lines() {
        assert_eq!(serde_json::to_string(&read(line)).expect("can be written"), line);
    }
}

#[test]
fn lines_of_later_versions_are_read_as_far_as_they_are_known() {
    assert_eq!(
        read(r#"{"t":1,"event":"of next year","node":"n1"}"#),
        Line { t: 1.0, report: Report::Unknown }
    );
    let more =
        r#"{"t":1,"event":"trusted","node":"n2","incarnation":3,"phi":0.5,"since":{"view":7}}"#;
    assert_matches!(read(more).report, Report::Trusted { phi: 0.5, .. });
    let word = r#"{"t":1,"event":"verdict","node":"n2","incarnation":3,"verdict":"resting"}"#;
    assert_matches!(read(word).report, Report::Verdict { verdict: Verdict::Other, .. });
    let fewer = r#"{"t":1,"event":"counters","sent":7}"#;
    assert_matches!(
        read(fewer).report,
        Report::Counters(counters) if counters.sent == 7 && counters.syncs == 0
    );
    assert!(serde_json::to_string(&Report::Unknown).is_err(), "it has no name");
}

#[test]
fn a_line_that_says_something_else_is_refused_and_names_what_is_wrong() {
    let refused = |line: &str| serde_json::from_str::<Line>(line).expect_err(line).to_string();
    assert!(refused(r#"{"t":1,"event":"trusted","node":"n2","incarnation":3}"#).contains("`phi`"));
    assert!(
        refused(r#"{"t":1,"event":"left","node":"","incarnation":3}"#).contains("1 to 64 bytes")
    );
    assert!(refused(r#"{"t":1,"node":"n2"}"#).contains("`event`"));
    assert!(refused(r#"{"event":"lagged","lost":3}"#).contains("`t`"));
    let view = RELEASED.lines().find(|line| line.contains(r#""view""#)).expect("a view");
    assert!(refused(&view.replace("3ce1f09688613a2a", "mine")).contains("hexadecimal"));
}

#[test]
fn what_queries_return_is_written_as_in_a_line() {
    fn written(value: &impl serde::Serialize) -> Value {
        serde_json::to_value(value).expect("can be written")
    }
    for member in samples::members() {
        let line = written(&Report::members(std::slice::from_ref(&member)));
        assert_eq!(written(&member), line["members"][0]);
    }
    for held in samples::opinions() {
        let line = written(&Report::suspicions(std::slice::from_ref(&held)));
        assert_eq!(written(&held), line["suspicions"][0]);
    }
    assert_eq!(written(&crate::Verdict::Dead { epoch: Epoch::FIRST }), "dead");
    assert_eq!(written(&samples::counters())["paused_us"], 14);
}

#[test]
fn words_are_shown_as_they_are_written() {
    assert_eq!(Opinion::Suspect.to_string(), "suspect");
    assert_eq!(super::QuorumStatus::InQuorum.to_string(), "in_quorum");
    assert_eq!(super::Storage::Good.to_string(), "ok");
}
