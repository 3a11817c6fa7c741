//! Tables of round trips.

use super::{EPOCH_S, Hints, Unit, assert_refused, each_second, hints, timing};

const RTTS_MS: [u64; 10] = [20, 35, 0, 21, 48, 22, 30, 24, 29, 0];

/// A table in which `{n}` counts from 1, `{ms}` is the round trip, `{s}` the second and `{unix}`
/// the Unix second.
fn table(header: &str, reply: &str, loss: &str) -> String {
    let row = |(second, ms): (u64, u64)| {
        (if ms > 0 { reply } else { loss })
            .replace("{n}", &(second + 1).to_string())
            .replace("{ms}", &ms.to_string())
            .replace("{s}", &format!("{second:02}"))
            .replace("{unix}", &(EPOCH_S + second).to_string())
            + "\n"
    };
    format!("{header}\n{}", (0..).zip(RTTS_MS).map(row).collect::<String>())
}

/// Each form, and the hints that it needs.
pub(super) fn forms() -> Vec<(String, Hints)> {
    let (none, ms) = (hints(0, None), hints(0, Some(Unit::Ms)));
    let (interval, both) = (hints(1_000, None), hints(1_000, Some(Unit::Ms)));
    let mut forms = vec![
        (table("timestamp,seq,rtt_ms", "{unix}.5,{n},{ms}", "{unix}.5,{n},"), none),
        (
            table(
                "id,timestamp,status,latency_ms",
                "{n},{unix},ok,{ms}",
                "{n},{unix},timeout,4000",
            ),
            none,
        ),
        (table("time,success,ping (ms)", "12:00:{s},True,{ms}", "12:00:{s},False,1000"), none),
        (table("timestamp,relative,rtt", "{unix}.0{ms},{s}.0{ms},{ms}.0", "{unix}.0,{s}.0,"), ms),
        (
            table(
                "Ping log,,\nDate,Time,Latency",
                "01/03/2026,12:00:{s},{ms} ms",
                "01/03/2026,12:00:{s},Request timed out",
            ),
            none,
        ),
        (
            table(
                "Zeit;Host;Latenz [ms]",
                "1.3.2026 12:00:{s};db;{ms},0",
                "1.3.2026 12:00:{s};db;",
            ),
            none,
        ),
        (table("# time_s RTT (ms)", "{s} {ms}", "{s}"), none),
        (table("send_time_ms\trtt_us", "{unix}000\t{ms}000", "{unix}000\t-1"), none),
        (table("time,rtt\ns,s", "{s},0.0{ms}", "{s},nan"), none),
        (table("time,rtt", "{s}000,{ms}", "{s}000,"), both),
        (table("icmp_seq,ttl,time", "{n},57,{ms}", "{n},,"), both),
        (table("timestamp,min_rtt_ms,avg_rtt_ms", "{unix},1,{ms}", "{unix},,"), none),
        (table("time,Ping (ms),bytes", "{unix},{ms},32", "{unix},,32"), none),
        (table("", "{unix},{ms}", "{unix},"), ms),
        (
            table(
                "",
                "2026-03-01T12:00:{s}Z,192.0.2.7,{ms}",
                "2026-03-01T12:00:{s}Z,192.0.2.7,None",
            ),
            ms,
        ),
        (
            table(
                "Room 9 at 11:59:59",
                "Sun Mar 1 12:00:{s} 2026\t{ms}",
                "Sun Mar 1 12:00:{s} 2026\tNone",
            ),
            ms,
        ),
        (table("", "{n} {ms}", "{n} -1"), both),
        (table("", "{ms}", "timeout"), both),
        (table("rtt_ms", "{ms},0", "-"), interval),
        (table("", "{ms}ms", "0ms"), interval),
    ];
    for loss in ["", "timeout", "NaN", "-1", "0", "N/A", "lost", "*", "inf"] {
        forms.push((table("Timestamp,RTT (ms)", "{unix},{ms}", &format!("{{unix}},{loss}")), none));
    }
    let newest_first: Vec<String> =
        table("", "{unix},{ms}", "{unix},").lines().rev().map(str::to_owned).collect();
    forms.push((format!("time,rtt_ms\n{}", newest_first.join("\n")), none));
    forms
}

#[test]
fn every_form_of_round_trips_reads_the_same() {
    for (text, hints) in forms() {
        let (found, how) = timing(&text, &hints);
        assert_eq!(found, each_second(&RTTS_MS), "{text}\n{how}");
    }
}

#[test]
fn missing_rows_are_losses_if_the_sender_is_known_to_be_regular() {
    let with_end = |row: &str| table("time,rtt_ms", row, "");
    let wanted = each_second(&RTTS_MS[..9]);
    assert_eq!(timing(with_end("{unix}.25,{ms}"), &hints(0, None)).0, wanted);
    // A second may be skipped because the sender is a little slow.
    assert_eq!(timing(with_end("{unix},{ms}"), &hints(1_000, None)).0, wanted);
    let (found, how) = timing(with_end("{unix},{ms}"), &hints(0, None));
    assert!(found.len() == 8 && how.contains("rows may be missing: 1,"), "{how}");

    let (found, how) = timing("time_s,rtt_ms\n0,5\n1,5\n2,5\n4.5,5\n5.5,5\n", &hints(1_000, None));
    assert_eq!(found[3], (4_500_000, Some(5_000)));
    assert!(found.len() == 5 && how.contains("the sender is irregular"), "{how}");
}

#[test]
fn rows_that_share_a_second_are_spread_over_it() {
    let row = |tenth: u64| format!("{},{}\n", EPOCH_S + tenth / 10, 5 + tenth % 3);
    let text = format!("time,rtt_ms\n{}", (7..1_003).map(row).collect::<String>());
    let (found, _) = timing(text, &hints(0, None));
    assert_eq!(found.len(), 996);
    assert!(
        found.windows(2).all(|pair| (pair[1].0 - pair[0].0).abs_diff(100_000) < 1_000),
        "{found:?}"
    );
}

#[test]
fn numbers_may_wrap_and_begin_again() {
    let text = "seq,rtt_ms\n65534,5\n65535,6\n0,5\n2,7\n3,5\nseq,rtt_ms\n0,8\n1,5\n";
    assert_eq!(timing(text, &hints(1_000, None)).0, each_second(&[5, 6, 5, 0, 7, 5, 8, 5]));
}

#[test]
fn doubtful_values_are_reported() {
    let (_, how) = timing(table("rtt_ms", "{ms}", ""), &hints(1_000, None));
    assert!(how.contains("not losses (write `timeout` for one): 1"), "{how}");
    let (found, how) = timing("rtt_ms\n0\n1\n0\n2\n", &hints(1_000, None));
    assert!(found[0].1 == Some(0) && how.contains("read as replies within 1 ms: 2"), "{how}");
    let (_, how) = timing(table("rtt_ms", "{ms}", "4000"), &hints(1_000, None));
    assert!(how.contains("round trips of exactly 4.00 s: 2, read as replies"), "{how}");
}

#[test]
fn a_refusal_names_the_cause() {
    let (none, ms) = (hints(0, None), hints(0, Some(Unit::Ms)));
    for (text, hints, line, complaint) in [
        (
            table("time,rtt", "{unix},{ms}", ""),
            none,
            2,
            "rtt is `20`, a round trip without a unit; give --unit",
        ),
        (table("rtt_ms", "{ms}", ""), none, 2, "`20` has a round trip, but no timestamp"),
        (table("time,rtt", "{s},{ms}", ""), ms, 2, "time is `00`, a time in no stated unit"),
        (
            table("time,rtt", "{unix},{ms}", "{unix},soon"),
            ms,
            4,
            "rtt is `soon`; write a round-trip time",
        ),
        (table("time,rtt", "{unix},{ms}", "{unix},1,2"), ms, 4, "but this is `1772366402,1,2`"),
        (table("time,host,rtt", "{unix},db,{ms}", "{unix},web,5"), ms, 4, "about `web`"),
        (
            table("time,rtt", "13:00:{s},{ms}", "12:00:{s},"),
            ms,
            4,
            "the time goes back by 60.0 min",
        ),
        (table("time,rtt_ms", "{unix},{ms}", ""), hints(100, None), 10, "and not every 100 ms"),
        (
            table("seq,timestamp,x", "{n},{unix},{ms}", "{n},{unix},"),
            hints(1_000, None),
            4,
            "name it rtt_ms",
        ),
    ] {
        assert_refused(&text, &hints, line, complaint);
    }
}
