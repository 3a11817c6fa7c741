//! Tables and logs of links whose meaning the user declares.

use std::io::Cursor;

use super::{EPOCH_S, Hints, options, refusal, servers};
use crate::{Columns, Loaded, Pattern, formats, load};

/// The time in milliseconds, the sender and the number of a heartbeat.
pub(super) type Beat = (u64, u64, u64);

/// The heartbeats of senders that are numbered from 10, in order of time.
pub(super) fn fleet(senders: u64, count: u64, interval_ms: u64) -> Vec<Beat> {
    let beat = |at| (at * interval_ms / senders + 1, 10 + at % senders, at / senders);
    (0..senders * count).map(beat).collect()
}

/// A file with a row for each heartbeat, in which the words in braces are replaced.
pub(super) fn file(header: &str, row: &str, beats: &[Beat]) -> String {
    let rows = beats.iter().map(|(ms, id, n)| {
        let (second, fraction) = (ms / 1_000, format!("{:03}", ms % 1_000));
        let time = format!("{}:{:02}:{:02}", 12 + second / 3_600, second / 60 % 60, second % 60);
        row.replace("{unix}", &format!("{}.{fraction}", EPOCH_S + second))
            .replace("{second}", &(EPOCH_S + second).to_string())
            .replace("{iso}", &format!("2026-03-01T{time}.{fraction}"))
            .replace("{python}", &format!("2026-03-01 {time},{fraction}"))
            .replace("{nginx}", &format!("01/Mar/2026:{time}"))
            .replace("{id}", &id.to_string())
            .replace("{n}", &n.to_string())
            + "\n"
    });
    format!("{header}\n{}", String::from_iter(rows))
}

pub(super) fn loaded(text: &str, given: &str) -> Result<Loaded, String> {
    let hints = options(given);
    formats::read(Cursor::new(text.to_owned()), &hints)
        .and_then(|contents| Ok(load::loaded(contents, "file".into(), &hints)?.0))
        .map_err(|error| refusal(error).1)
}

#[track_caller]
pub(super) fn refused(text: &str, given: &str) -> String {
    loaded(text, given).map(|_| given).unwrap_err()
}

/// Short files for the fuzzer.
pub(super) fn seeds() -> impl Iterator<Item = (String, Hints)> {
    servers::FORMS
        .into_iter()
        .map(|(header, row, given)| (file(header, row, &fleet(3, 20, 1_000)), options(given)))
}

/// So many senders with 200 heartbeats each, 5 s apart. The first fails 30 in a row, which are
/// written as `down`.
fn with_outage(senders: u64, header: &str, up: &str, down: &str) -> String {
    let row = |beat: &Beat| {
        let is_down = beat.1 == 10 && (100..130).contains(&beat.2);
        file("", if is_down { down } else { up }, &[*beat]).trim_start().to_owned()
    };
    format!("{header}\n{}", String::from_iter(fleet(senders, 200, 5_000).iter().map(row)))
}

#[test]
fn an_outage_is_read_with_the_right_options_and_refused_without_them() {
    let http = "timestamp,status,response_time_ms";
    let kuma = "id,important,monitor_id,status,msg,time,ping,duration";
    for (senders, header, up, down, given, complaint) in [
        (1, http, "{iso},200,20.{n}", "{iso},503,20.{n}", "--ok 200", "such as `200`, `503`"),
        (1, http, "{iso},200,20.{n}", "{iso},000,20.{n}", "--ok 200,204", "such as `200`, `000`"),
        (1, http, "{iso},1,20.{n}", "{iso},0,20.{n}", "--ok 1", "such as `1`, `0`"),
        (1, "timestamp,rtt_ms", "{iso},20.{n}", "{iso},999", "--lost 999ms", "give --lost 999ms"),
        (
            1,
            "timestamp,rtt_ms",
            "{iso},20.{n}",
            "{iso},2000.{n}",
            "--lost 2s",
            "give --lost 2000ms",
        ),
        (1, "timestamp,rtt_ms", "{iso},1", "{iso},0", "--lost 0", "give --lost 0ms"),
        (
            4,
            kuma,
            "{n}{id},0,{id},1,\"200, OK\",{iso},2{id},20",
            "{n}{id},0,{id},0,timeout,{iso},,20",
            "--columns time=time,host=monitor_id,status=status,rtt_ms=ping --ok 1",
            "`monitor_id`",
        ),
        (
            4,
            "",
            "{iso} Heartbeat from crawler {id}",
            "",
            r"--pattern crawler (?<host>\d+) --interval-ms 5000",
            "commonest",
        ),
        (
            1,
            "",
            "[{iso}] db is up",
            "[{iso}] db is DOWN",
            r"--pattern is (?<status>\w+)",
            "commonest",
        ),
    ] {
        let text = with_outage(senders, header, up, down);
        let said = refused(&text, "");
        assert!(said.contains(complaint), "{said}");
        let Loaded::Hosts(all) = loaded(&text, given).unwrap() else { panic!("{given}") };
        let found = Vec::from_iter(all.iter().map(|it| (it.trace.rows.len(), it.trace.lost())));
        assert_eq!(found, [(200, 30), (200, 0), (200, 0), (200, 0)][..senders as usize], "{given}");
    }
}

#[test]
fn a_column_that_changes_late_is_not_ignored() {
    let text = file("time,rtt_ms,site", "{unix},5,berlin", &fleet(1, 3_000, 1_000));
    assert!(loaded(&text, "").is_ok());
    let said = refused(&format!("{text}{},5,paris\n", EPOCH_S + 3_000), "");
    assert!(
        said.starts_with("the meaning of `site` is not known, and here it is `paris`"),
        "{said}"
    );
}

#[test]
fn an_implausible_reading_is_refused() {
    let steady = fleet(1, 200, 5_000);
    let bursts =
        Vec::from_iter(steady.iter().flat_map(|(ms, ..)| [0, 3, 6].map(|late| (ms + late, 0, 0))));
    let row_numbers =
        Vec::from_iter((0..).zip(fleet(4, 100, 5_000)).map(|(n, (ms, id, _))| (ms, id, n)));
    let changes = Vec::from_iter((0..100).map(|n| (n * n * n * 7 % 40_000 * 1_000, 0, n)));
    for (text, given, cause) in [
        (
            with_outage(1, "time,status", "{iso},200", "{iso},503")
                .replace("5.001,503", "5.001,500"),
            "--ok 500",
            "185 of 200 heartbeats would be lost",
        ),
        (file("time,rtt_ms", "{unix},5", &bursts), "", "come in bursts, one every 5.00 s"),
        (file("seq,time,host,rtt_ms", "{n},{unix},{id},5", &row_numbers), "", "leave `seq` out"),
        (
            file("time,status", "{unix},down\n{unix},up", &changes),
            "",
            "a line only when a host goes",
        ),
    ] {
        let said = refused(&text, given);
        assert!(said.contains(cause), "{said}");
    }
    assert!(refused("rtt_ms\n5\n7\n\n\n\n6\n", "--interval-ms 1000").contains("are empty"));
    let text = with_outage(1, "timestamp,rtt_ms", "{iso},20.{n}", "{iso},999");
    assert!(loaded(&text, "--lost none").is_ok());
}

#[test]
fn roles_are_checked_before_the_file_is_read() {
    for (columns, complaint) in [
        ("time", "has no `=`"),
        ("when=1", "`when` is no role"),
        ("time=1,time=2", "occurs twice"),
        ("time=1,host=2,client=3", "but not both"),
        ("seq=1", "nothing shows that a heartbeat arrived"),
    ] {
        assert!(columns.parse::<Columns>().unwrap_err().contains(complaint), "{columns}");
    }
    assert!(r"(?<device>\S+)".parse::<Pattern>().unwrap_err().contains("`device` is no role"));
}
