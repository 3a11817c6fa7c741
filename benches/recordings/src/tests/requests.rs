//! Logs of requests.

use std::io::Cursor;

use super::declared::{file, fleet};
use super::{options, refusal};
use crate::error::{Fault, ParseError};
use crate::{Reading, RequestLog, requests};

fn read(text: &str, given: &str) -> Result<(RequestLog, Reading), (u64, String)> {
    requests::read(Cursor::new(text.to_owned()), &options(given)).map_err(refusal)
}

#[test]
fn the_order_of_the_rows_does_not_matter() {
    let mut beats = fleet(300, 2, 30_000);
    let log =
        |beats: &[_]| read(&file("time,host,rtt_ms", "{iso},{id},{id}", beats), "").unwrap().0;
    let in_order = log(&beats);
    beats.sort_by_key(|(ms, ..)| ms * 7_919 % 1_009);
    assert_eq!(log(&beats).requests, in_order.requests);
    // Each request ends 100 ms after the one before, and takes 1 ms longer.
    assert_eq!(in_order.requests[1].sent_ns, 99_000_000);
    assert!(in_order.how.contains("time of the response"), "{}", in_order.how);
    assert!(in_order.how.contains("as one series: 300"), "{}", in_order.how);
}

#[test]
fn a_failed_request_is_counted_apart_and_one_without_a_response_is_kept() {
    let text = file("sent_s,rtt_ms,status", "{n},5,200", &fleet(1, 60, 1)) + "60,1,503\n61,,200\n";
    let (log, reading) = read(&text, "--ok 200").unwrap();
    assert_eq!(
        reading.totals,
        "requests: 61; without a response: 1; failed and left out: 1 (1 with `503`); lines skipped: 0"
    );
    assert_eq!(log.requests.len(), 61);
}

#[test]
fn the_commonest_statuses_of_failed_requests_come_first() {
    let mut text = file("sent_s,rtt_ms,status", "{n},5,200", &fleet(1, 60, 1));
    for status in [404, 500, 504, 504, 504, 503, 503] {
        text += &format!("60,1,{status}\n");
    }
    let totals = read(&text, "--ok 200").unwrap().1.totals;
    assert!(totals.contains("7 (3 with `504`, 2 with `503`, 1 with `404`, …)"), "{totals}");
}

#[test]
fn a_refusal_explains_the_roles_of_requests_and_proposes_none() {
    let beats = fleet(1, 60, 1_000);
    let table = file("timeStamp,elapsed,success,Latency", "{unix},{n},true,{n}", &beats);
    let log = file("started", "{iso} GET from cache took {n} ms", &beats);
    for (text, wanted) in [(table, "--columns ROLE=COLUMN,ROLE=COLUMN"), (log, "(?<rtt_UNIT>")] {
        let error = requests::read(Cursor::new(text), &options("")).unwrap_err();
        let ParseError::Malformed(_, Fault::OptionsNeeded { problem, options }) = error else {
            panic!("{error:?}")
        };
        assert!(options.contains(wanted), "{options}");
        assert!(problem.contains("sent: when the request started") && problem.contains("recipes"));
        assert!(!problem.contains("heartbeat") && !problem.contains("sender"), "{problem}");
    }
}

#[test]
fn whole_seconds_are_mentioned() {
    for (row, is_mentioned) in [("{n},5", true), ("{n}.5,5", false)] {
        let how = read(&file("sent_s,rtt_ms", row, &fleet(1, 60, 1)), "").unwrap().0.how;
        assert_eq!(how.contains("only whole seconds"), is_mentioned, "{how}");
    }
}

#[test]
fn a_quote_after_a_backslash_is_named_as_the_cause() {
    let rows = file("sent rtt agent", r#"{n} 5 "a browser""#, &fleet(1, 60, 1));
    for agent in [r#""App(\"Kit 2 for phones\") (beta)""#, r#""a 5\"""#] {
        let text = format!("{rows}60 5 {agent}\n61 5 \"a browser\"\n");
        let said = read(&text, "--columns sent_s=sent,rtt_ms=rtt").unwrap_err();
        assert!(said.0 == 62 && said.1.contains("escaped with a backslash"), "{said:?}");
    }
}

#[test]
fn what_cannot_be_replayed_is_refused_with_its_line() {
    for (header, row, given, line, cause) in [
        ("rtt_ms", "5", "", 2, "this request has no time"),
        ("time", "{unix}", "", 61, "has no response times"),
        ("sent_s,time_s", "1{n},1", "", 2, "comes before its request"),
        ("sent_s,time_s", "{n},{unix}", "", 2, "over a day after it"),
        ("sent_s,seq,rtt_ms", "7,{n},5", "", 2, "the same time"),
        ("sent_s,rtt_ms", "{n},", "", 61, "60 have none"),
        ("sent_s,rtt_ms,status", "{n},5,204", "--ok 200", 61, "are 60 (60 with `204`)"),
        ("sent_s,rtt_ms", "{n},5", "--to 10", 61, "only 10 requests have a response"),
    ] {
        let said = read(&file(header, row, &fleet(1, 60, 1_000)), given).unwrap_err();
        assert!(said.0 == line && said.1.contains(cause), "{header}: {said:?}");
    }
}
