//! Which gaps are silences, and which were not recorded.

use super::logs::{START, reply};
use super::{EPOCH_S, each_second, hints, read_all, timing};

/// Ninety rows and three more ten minutes later. `@` is the time, and `#` counts the rows.
fn interrupted(header: &str, row: &str, fifth: &str) -> String {
    let line = |(n, second): (usize, u64)| {
        if n == 4 { fifth } else { row }
            .replace('@', &format!("{}.5", EPOCH_S + second))
            .replace('#', &n.to_string())
            + "\n"
    };
    format!("{header}\n{}", (0..90).chain(690..693).enumerate().map(line).collect::<String>())
}

#[test]
fn a_gap_is_left_out_only_if_nothing_was_sent() {
    for (header, row, fifth, length_s, remark) in [
        ("time,rtt_ms", "@,5", "@,", 92, "left out as stops of the logger: 1"),
        ("time,status", "@,up", "@,down", 92, "left out as stops of the logger: 1"),
        ("seq,time,rtt_ms", "#,@,5", "#,@,5", 92, "left out as stops of the logger: 1"),
        ("time,rtt_ms", "@,5", "@,5", 692, "count as outages"),
        ("time", "@", "@", 692, "count as outages"),
        ("time,seq", "@,#", "", 692, "pauses of the sender, which count as silences"),
        ("seq,sent,received", "#,@,@", "#,@,", 692, "pauses of the sender, which count as"),
    ] {
        let all =
            read_all(interrupted(header, row, fifth).as_bytes(), &hints(1_000, None)).unwrap();
        let (how, last_ns) = (&all[0].how, all[0].trace.rows.last().unwrap().sent_ns);
        assert_eq!(last_ns, length_s * 1_000_000_000, "{how}");
        assert!(how.contains(remark) && how.contains("10.0 min before line 92"), "{how}");
        assert_eq!(all[0].calendar.as_ref().unwrap().date(last_ns), "2026-03-01T12:11:32Z");
    }
}

#[test]
fn a_logger_that_hangs_in_an_outage_has_not_stopped() {
    let (found, how) =
        timing("send_s,rtt_ms\n0.5,5\n1.5,5\n2.5,\n122.5,5\n123.5,5\n", &hints(0, None));
    assert!(found[3].0 == 122_000_000 && how.contains("which count as silences"), "{how}");
}

#[test]
fn the_wait_of_windows_after_its_last_loss_is_left_out() {
    for (lost, silence_s) in [(1, 2), (3, 12)] {
        let replies = |from: usize| -> String {
            let line = |s| format!("12:00:{s:02}.25 Reply from db: bytes=32 time=5ms TTL=57\n");
            (from..from + 3).map(line).collect()
        };
        let text = replies(0) + &"Request timed out.\n".repeat(lost) + &replies(3 + 5 * lost);
        let (found, how) = timing(text, &hints(0, None));
        assert_eq!(found[3 + lost].0 - found[2].0, silence_s * 1_000_000);
        assert!(how.contains("after a loss, which are left out: 1, the longest 4.00 s"), "{how}");
    }
}

#[test]
fn runs_that_cannot_start_are_an_outage() {
    let run =
        |from_ms: u64| format!("{START}\n{}{}", reply(1, from_ms, 5), reply(2, from_ms + 1_000, 5));
    let errors = "ping: connect: Network is unreachable\n".repeat(2);
    let (found, how) = timing(run(0) + &errors + &run(4_000), &hints(0, None));
    assert_eq!(found, each_second(&[5, 5, 0, 0, 5, 5]));
    assert!(how.contains("could not start, read as one loss each: 2"), "{how}");
    let (found, _) = timing(run(0) + &errors + &run(120_000), &hints(0, None));
    assert_eq!(found[4].0, 120_000_000);
}
