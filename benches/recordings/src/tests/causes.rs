//! A refusal names the true cause and its line, and what it proposes reads the file rightly.

use std::io::Cursor;

use super::declared::{file, fleet, loaded, refused};
use super::logs::START;
use super::{EPOCH_S, assert_refused, options, read, timing};
use crate::error::{Fault, ParseError};
use crate::{Hints, Loaded, formats};

/// The options that the refusal of a file proposes.
fn proposed(text: &str) -> String {
    match formats::read(Cursor::new(text.to_owned()), &Hints::default()) {
        Err(ParseError::Malformed(_, Fault::OptionsNeeded { options, .. })) => options,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_time_that_never_changes_is_neither_proposed_nor_accepted() {
    let row = "2026-03-01T00:00:00Z,{iso}Z,2.{n},{id}";
    let text = file("_start,_time,_value,id", row, &fleet(2, 100, 1_000));
    assert_eq!(proposed(&text), "--columns time=time,ROLE=COLUMN");
    for columns in ["time=start,rtt_ms=value", "sent=start,rtt_ms=value", "time=start,client=id"] {
        let hints = options(&format!("--columns {columns} --interval-ms 1000"));
        assert_refused(&text, &hints, 2, "same time as this one, 2026-03-01T00:00:00.000Z");
    }
    // Numbers show what is missing, whatever the times.
    let text = file("time,seq,rtt_ms", "1772366400,{n},2.{n}", &fleet(1, 100, 1_000));
    assert!(loaded(&text, "--interval-ms 1000").is_ok());
}

/// A table of arrivals with these gaps in seconds, over and over.
fn arrivals(gaps_s: &[u64]) -> String {
    let (mut text, mut time) = (String::from("time\n"), EPOCH_S);
    for gap_s in gaps_s.iter().cycle().take(400) {
        time += gap_s;
        text += &format!("{time}\n");
    }
    text
}

#[test]
fn a_sender_of_changes_is_no_backlog() {
    let steps = [1, 7, 2, 30, 5, 3, 54, 10, 16, 5, 1, 1, 1, 1, 1, 1];
    let hints = options("--interval-ms 4500000");
    let text = arrivals(&steps.map(|step| step * 900));
    assert_refused(&text, &hints, 12, "often come 15.0 min apart, as here, and seldom 75.0 min");
    // Batches, and a queue that drains now and then.
    for gaps_s in [&[400, 0, 0, 0][..], &[260, 20, 20, 100, 100, 100]] {
        assert!(loaded(&arrivals(gaps_s), "--interval-ms 100000").is_ok(), "{gaps_s:?}");
    }
}

#[test]
fn the_gap_of_a_stopped_logger_is_named_and_each_part_can_be_read() {
    // One night, and two.
    for (rows, line) in [(200, 102), (300, 202)] {
        let beats =
            Vec::from_iter((0..rows).map(|n| (n * 1_001 + n / 100 * 86_400_000 + n / 200, 0, n)));
        let text = file("time,rtt_ms,status", "{unix},2.{n},ok", &beats);
        assert_refused(&text, &options(""), line, "no row was written for 24.0 h before this one");
        let said = refused(&text, "");
        let hints = options(&format!("--from {}", said.split('\'').nth(1).unwrap()));
        assert_eq!(read(text.as_bytes(), &hints).unwrap().0.len(), 100, "{said}");
    }
}

#[test]
fn a_time_that_goes_back_has_two_causes() {
    let mut beats = fleet(1, 200, 60_000);
    beats.rotate_left(100);
    let text = file("time,rtt_ms", "{unix},2.{n}", &beats);
    for cause in ["out of order, sort them", "the clock was set back"] {
        assert_refused(&text, &options(""), 102, cause);
    }
}

#[test]
fn a_period_in_a_file_with_unclear_dates_asks_for_their_format() {
    let row = |n: u64| format!("0{}/03/2026 {}:00:00,2.{n}\n", 1 + n / 24, n % 24);
    let text = format!("time,rtt_ms\n{}", String::from_iter((0..200).map(row)));
    for (period, rows) in [("--from 2026-03-02", 176), ("--to 2026-03-05", 96)] {
        assert_refused(&text, &options(period), 2, "day and month with --time-format");
        let hints = options(&format!("{period} --time-format %d/%m/%Y %T%.f"));
        assert_eq!(read(text.as_bytes(), &hints).unwrap().0.len(), rows);
    }
    let text = file("time_s,rtt_ms", "{n},2.{n}", &fleet(1, 100, 1_000));
    assert_refused(&text, &options("--to 2026-03-05"), 2, "the file is from 0.000 to 99.000");
}

#[test]
fn the_proposed_pattern_keeps_a_name_with_blanks() {
    let text = file("", "{unix}: Received PINGREQ from hall sensor {id}", &fleet(6, 50, 6_000));
    let given = proposed(&text).replace('\'', "");
    let Ok(Loaded::Clients(log)) = loaded(&text, &given) else { panic!("{given}") };
    assert_eq!(log.intervals_ns.len(), 6);
}

#[test]
fn a_format_drops_no_part_of_a_time() {
    let beats = fleet(1, 100, 1_250);
    let reply = "{python} 64 bytes from db: icmp_seq={n} ttl=57 time=20 ms";
    for (text, given) in [
        (file("#", "{python} reply after 20 ms", &beats), r"--pattern after (?<rtt_ms>\d+)"),
        (file("time;rtt_ms", "{python};20", &beats), ""),
        (file(START, reply, &beats), ""),
    ] {
        let hints = |format: &str| options(&format!("{given} --time-format %F {format}"));
        assert_eq!(timing(&text, &hints("%T%.f")).0[1].0, 1_250_000, "{text}");
        for format in ["%T", "%H:%M"] {
            assert_refused(&text, &hints(format), 2, "does not fit --time-format");
        }
    }
}
