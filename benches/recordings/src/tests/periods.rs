//! Dates in unknown forms, intervals that change, and the options that choose a part of a file.

use jiff::ToSpan as _;

use super::logs::START;
use super::{EPOCH_S, assert_refused, losses, options, read};

/// A line every five minutes, with an outage of a whole day after the 60th.
fn with_outage(line: impl Fn(i64) -> String) -> String {
    let start = jiff::civil::date(2020, 11, 5).at(13, 0, 0, 0);
    let time = |seq: i64| start + (5 * seq).minutes() + (seq / 60).days();
    (0..120).map(|seq| format!("{}\n", time(seq).strftime(&line(seq)))).collect()
}

#[test]
fn a_date_with_a_short_year_needs_a_format_and_then_keeps_its_outage() {
    let table = format!("Date,Time,rtt_ms\n{}", with_outage(|seq| format!("%D,%R,2{}", seq % 7)));
    let log = with_outage(|seq| format!("%D %T reply after 2{} ms", seq % 7));
    let ping = format!(
        "{START}\n{}",
        with_outage(|seq| {
            let number = 1 + seq + seq / 60 * 288;
            format!("%D %T 64 bytes from db: icmp_seq={number} ttl=57 time=20.5 ms")
        })
    );
    for (text, given, line, format) in [
        (table, "", 2, "%m/%d/%y %H:%M"),
        (log, r"--pattern after (?<rtt_ms>\d+)", 1, "%m/%d/%y %T"),
        (ping, "", 2, "%m/%d/%y %T"),
    ] {
        assert_refused(&text, &options(given), line, "with --time-format");
        let hints = options(format!("{given} --time-format {format}").trim());
        assert_eq!(losses(&read(text.as_bytes(), &hints).unwrap().0).len(), 288, "{text}");
        let wrong = options(format!("{given} --time-format %Y-%m-%d %T").trim());
        assert!(read(text.as_bytes(), &wrong).unwrap_err().1.contains("--time-format"), "{text}");
    }
}

/// 140 heartbeats ten minutes apart, and then 160 that are half an hour apart.
fn slowed_sensor(header: &str, rest: impl Fn(u64) -> String) -> String {
    let time = |seq: u64| EPOCH_S + 600 * seq + 1_200 * seq.saturating_sub(140);
    let rows = (0..300).map(|seq| format!("{}.{:03}{}\n", time(seq), seq * 37 % 900, rest(seq)));
    format!("{header}\n{}", String::from_iter(rows))
}

#[test]
fn a_changed_interval_is_named_and_each_part_can_be_read() {
    for text in [
        slowed_sensor("time,seq", |seq| format!(",{seq}")),
        slowed_sensor("time", |_| String::new()),
        slowed_sensor("time,rtt_ms", |seq| format!(",2{}", seq % 7)),
    ] {
        let change = "changes here from 10.0 min to 30.0 min";
        assert_refused(&text, &options("--interval-ms 600000"), 142, change);
        for (given, heartbeats) in [
            ("--to 2026-03-02T11:20:00Z --interval-ms 600000", 140),
            ("--from 2026-03-02 11:20 --interval-ms 1800000", 160),
            ("--from 2026-03-03 --to 1772668800 --interval-ms 1800000", 96),
        ] {
            let (rows, how) = read(text.as_bytes(), &options(given)).unwrap();
            assert_eq!((rows.len(), losses(&rows).len()), (heartbeats, 0), "{given}: {how}");
            assert!(how.contains(&format!("--from or --to: {}", 300 - heartbeats)), "{how}");
        }
        assert_refused(&text, &options("--from 2027-01-01"), 2, "is from 2026-03-01T12:00:00.000Z");
    }
}

#[test]
fn a_queue_that_drains_is_no_change_of_the_interval() {
    let at_ms = |seq: u64| match seq {
        1_000..1_100 => 1_100_000 - (1_100 - seq) * 10,
        _ => seq * 1_000,
    };
    let rows = String::from_iter((0..2_000).map(|seq| format!("{},{seq}\n", at_ms(seq))));
    assert!(
        read(format!("time_ms,seq\n{rows}").as_bytes(), &options("--interval-ms 1000")).is_ok()
    );
}

#[test]
fn a_part_of_a_file_that_is_too_long_can_be_read() {
    let rows = (0..200).map(|day| format!("{},{day}\n", EPOCH_S + day * 86_400));
    let (text, daily) =
        (format!("time,seq\n{}", String::from_iter(rows)), "--interval-ms 86400000");
    assert_refused(&text, &options(daily), 107, "choose a part with --from or --to");
    let (rows, _) = read(text.as_bytes(), &options(&format!("{daily} --to 2026-06-01"))).unwrap();
    assert_eq!(rows.len(), 92);
}
