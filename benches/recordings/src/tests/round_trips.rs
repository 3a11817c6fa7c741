//! Tables of round trips.

use super::{EPOCH_S, Hints, assert_refused, each_second, hints, options, timing};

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
    let forms = [
        ("timestamp,seq,rtt_ms", "{unix}.5,{n},{ms}", "{unix}.5,{n},", ""),
        ("timestamp,status,latency_ms", "{unix},ok,{ms}", "{unix},timeout,4000", ""),
        ("time,success,RTT (ms)", "12:00:{s},True,{ms}", "12:00:{s},False,1000", ""),
        ("time,Latency (ms),bytes", "{unix},{ms},32", "{unix},,32", ""),
        ("timestamp,rtt", "{unix},{ms}.0", "{unix},", "--unit ms"),
        (
            "Ping log,,\nDate,Time,Latency",
            "01/03/2026,12:00:{s},{ms} ms",
            "01/03/2026,12:00:{s},Timed out",
            "--lost timed out",
        ),
        (
            "Zeit;Host;Latenz [ms]",
            "1.3.2026 12:00:{s};db;{ms},0",
            "1.3.2026 12:00:{s};db;",
            "--columns time=Zeit,rtt=latenz_ms",
        ),
        ("# time_s rtt_ms", "{s} {ms}", "{s}", ""),
        ("send_ms\trtt_us", "{unix}000\t{ms}000", "{unix}000\t-1", ""),
        ("time,rtt", "{s}000,0.0{ms}", "{s}000,", "--columns time_ms=time,rtt_s=rtt"),
        (
            "icmp_seq,ttl,time",
            "{n},57,{ms}",
            "{n},,",
            "--columns seq=icmp_seq,rtt_ms=time --interval-ms 1000",
        ),
        ("", "{unix},192.0.2.7,{ms}", "{unix},192.0.2.7,None", "--columns time=1,rtt=3 --unit ms"),
        (
            "Room 9 at 11:59:59",
            "Sun Mar 1 12:00:{s} 2026\t{ms}",
            "Sun Mar 1 12:00:{s} 2026\tNone",
            "--columns time=1,rtt_ms=2",
        ),
        ("", "{ms}", "timeout", "--unit ms --interval-ms 1000"),
        ("rtt_ms", "{ms},0", "-", "--interval-ms 1000"),
        ("", "{ms}ms", "0ms", "--interval-ms 1000 --lost 0"),
        (
            "",
            "Mar 1 12:00:{s} app: took {ms} ms",
            "Mar 1 12:00:{s} app: failed",
            r"--pattern app: (took (?<rtt>.*)|failed)",
        ),
    ];
    let mut forms = Vec::from(
        forms.map(|(header, reply, loss, given)| (table(header, reply, loss), options(given))),
    );
    for loss in ["", "timeout", "NaN", "-1", "N/A", "lost", "*", "inf"] {
        forms.push((
            table("Timestamp,RTT (ms)", "{unix},{ms}", &format!("{{unix}},{loss}")),
            options(""),
        ));
    }
    let newest_first: Vec<String> =
        table("", "{unix},{ms}", "{unix},").lines().rev().map(str::to_owned).collect();
    forms.push((format!("time,rtt_ms\n{}", newest_first.join("\n")), options("")));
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
    assert!(found.array_windows().all(|[a, b]| (b.0 - a.0).abs_diff(100_000) < 1_000), "{found:?}");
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
    assert_eq!(timing("rtt_ms\n0\n1\n0\n2\n", &hints(1_000, None)).0[0].1, Some(0));
}

#[test]
fn a_refusal_names_the_cause() {
    for (header, reply, loss, given, line, complaint) in [
        ("time,rtt", "{unix},{ms}", "", "", 2, "rtt is `20`, in no unit that its name says"),
        ("rtt_ms", "{ms}", "", "", 2, "`20` has a round trip, but no timestamp"),
        ("time,rtt", "{s},{ms}", "", "--unit ms", 2, "neither `time` nor `rtt` states its unit"),
        ("time,rtt_ms", "{unix},{ms}", "", "--unit us", 2, "--unit cannot be used"),
        ("time,rtt_ms", "{unix},{ms}", "", "--ok 200", 2, "nothing has the role `status`"),
        (
            "time,rtt_ms",
            "{unix},{ms}",
            "{unix},soon",
            "",
            4,
            "rtt_ms is `soon`; write a round trip",
        ),
        ("time,rtt_ms", "{unix},{ms}", "{unix},0", "", 4, "2 round trips are 0 ms"),
        ("time,rtt_ms", "{unix},{ms}", "{unix},1,2", "", 4, "but this is `1772366402,1,2`"),
        ("time,host,rtt_ms", "{unix},db,{ms}", "{unix},web,5", "", 4, "about `web`"),
        ("time,rtt_ms", "13:00:{s},{ms}", "12:00:{s},", "", 4, "the time goes back by 60.0 min"),
        ("time,rtt_ms", "{unix},{ms}", "", "--interval-ms 100", 10, "and not every 100 ms"),
        ("seq,timestamp,x", "{n},{unix},{ms}", "{n},{unix},", "", 1, "the meaning of `x` is not"),
        (
            "time,rtt_ms",
            "{unix},{ms}",
            "",
            "--columns time=ts",
            1,
            "no column, or more than one, is `ts`",
        ),
    ] {
        assert_refused(&table(header, reply, loss), &options(given), line, complaint);
    }
}
