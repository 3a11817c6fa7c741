//! Files whose heartbeats and intervals are easily miscounted.

use super::read_all;
use crate::Hints;
use crate::trace::Recording;

fn read(head: &str, count: u64, row: impl Fn(u64) -> String) -> Recording {
    let text = head.to_owned() + &String::from_iter((0..count).map(|at| row(at) + "\n"));
    read_all(text.as_bytes(), &Hints::default()).unwrap().remove(0)
}

#[test]
fn a_count_of_something_else_is_no_sequence_number() {
    for name in ["slow_count", "req_count", "req_errors", "count"] {
        let row = |at| format!("{},{},20.{}", 1_760_000_000 + at, at / 3, at % 7);
        let trace = read(&format!("timestamp,{name},rtt_ms\n"), 300, row).trace;
        assert_eq!((trace.rows.len(), trace.lost()), (300, 0), "{name}");
    }
}

#[test]
fn a_gap_in_numbered_probes_is_a_loss_whichever_worker_sends_them() {
    for name in ["seq", "ping_no", "request_id"] {
        let row = |at| {
            let seq = if at < 150 { at } else { at + 20 };
            format!("{},{seq},{},20.{}", 1_760_000_000 + seq, at % 3, at % 7)
        };
        let trace = read(&format!("timestamp,{name},worker_id,rtt_ms\n"), 300, row).trace;
        assert_eq!((trace.rows.len(), trace.lost()), (320, 20), "{name}");
    }
}

#[test]
fn whole_seconds_on_lines_of_their_own_are_not_exact() {
    let run = |at| {
        format!(
            "Thu Oct 09 08:00:{:02} UTC 2025\nPING db (192.0.2.7) 56(84) bytes of data.\n\
             64 bytes from 192.0.2.7: icmp_seq=1 ttl=57 time=20.{} ms",
            at * 23 / 100,
            at % 7
        )
    };
    let interval_ms = read("", 250, run).trace.interval_ns() / 1_000_000;
    assert!((225..235).contains(&interval_ms), "{interval_ms}");
}

#[test]
fn a_french_duplicate_does_not_hide_the_last_outage() {
    let reply = |seq| format!("64 octets de 192.0.2.7 : icmp_seq={seq} ttl=57 temps=20.1 ms");
    let line = |at| match at {
        100 => reply(100) + " (DUPLIQUÉ !)",
        101 => "120 paquets transmis, 100 reçus, +1 dupliqués, temps 11900 ms".to_owned(),
        _ => reply(at + 1),
    };
    let trace = read("PING db (192.0.2.7) 56(84) octets de données.\n", 102, line).trace;
    assert_eq!((trace.rows.len(), trace.lost()), (120, 20));
}

#[test]
fn batches_suggest_no_interval() {
    let row = |at| format!("{},20.{}", 1_760_000_000 + at / 4 * 60, at % 7);
    let how = read("timestamp,rtt_ms\n", 400, row).how;
    assert!(how.contains("the sender is irregular") && !how.contains("--interval"), "{how}");
}
