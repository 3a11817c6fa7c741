//! Logs of requests.

use std::io::Cursor;

use super::declared::{file, fleet};
use super::{options, refusal};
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
fn a_failed_request_is_skipped_and_one_without_a_response_is_kept() {
    let text = file("sent_s,rtt_ms,status", "{n},5,200", &fleet(1, 60, 1)) + "60,1,503\n61,,200\n";
    let (log, reading) = read(&text, "--ok 200").unwrap();
    assert_eq!(reading.totals, "requests: 61; without a response: 1; lines skipped: 1");
    assert!(log.how.ends_with("first line 62, `60,1,503`"), "{}", log.how);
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
        ("sent_s,rtt_ms,status", "{n},5,204", "--ok 200", 61, "60 lines were skipped"),
        ("sent_s,rtt_ms", "{n},5", "--to 10", 61, "only 10 requests have a response"),
    ] {
        let said = read(&file(header, row, &fleet(1, 60, 1_000)), given).unwrap_err();
        assert!(said.0 == line && said.1.contains(cause), "{header}: {said:?}");
    }
}
