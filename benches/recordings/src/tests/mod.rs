//! One small recording, in all the formats in which users, programs and spreadsheets save such
//! files. Each format must give the same trace, or be rejected with the line and what to do.

mod causes;
mod counts;
mod declared;
mod fuzz;
mod gaps;
mod hosts;
mod logs;
mod misread;
mod periods;
mod requests;
mod round_trips;
mod servers;
mod tcpdump;

use std::io::{Cursor, Write};
use std::time::Duration;

use crate::error::ParseError;
use crate::{Hints, Nature, Recording, Row, Trace, Unit, formats, series};

const HEARTBEATS: u64 = 2_200;
const INTERVAL_US: u64 = 100_000;
/// Some time in 2026, in seconds since 1970.
const EPOCH_S: u64 = 1_772_366_400;

/// A heartbeat every 100 ms, in microseconds: when it was sent, and when it arrived.
fn recording() -> impl Iterator<Item = (u64, u64, Option<u64>)> + Clone {
    (0..HEARTBEATS).map(|seq| {
        let sent = seq * INTERVAL_US + seq * 7 % 50;
        (seq, sent, (seq % 97 != 50).then_some(sent + 10_000 + seq * 7_919 % 5_000))
    })
}

fn rows() -> Vec<Row> {
    let row = |(seq, sent, received): (u64, u64, Option<u64>)| Row {
        seq,
        sent_ns: sent * 1_000,
        received_ns: received.map(|received| received * 1_000),
    };
    recording().map(row).collect()
}

/// A table with this header, and times written by `time`.
fn table(header: &str, time: impl Fn(u64) -> String) -> String {
    let row = |(seq, sent, received): (u64, u64, Option<u64>)| {
        format!("{seq},{},{}\n", time(sent), received.map(&time).unwrap_or_default())
    };
    format!("{header}\n") + &recording().map(row).collect::<String>()
}

fn original() -> String {
    table("seq,send_ns,recv_ns", |us| format!("{}", us * 1_000))
}

/// Formats a number with a thousands separator.
fn grouped(number: u64, mark: &str) -> String {
    crate::readable::grouped(number as usize).replace(',', mark)
}

fn read(bytes: &[u8], hints: &Hints) -> Result<(Vec<Row>, String), (u64, String)> {
    let contents = formats::read(Cursor::new(bytes.to_vec()), hints).map_err(refusal)?;
    let recording = series::only_recording(contents, "link", hints).map_err(refusal)?;
    Ok((recording.trace.rows, recording.how))
}

fn read_all(bytes: &[u8], hints: &Hints) -> Result<Vec<Recording>, (u64, String)> {
    let contents = formats::read(Cursor::new(bytes.to_vec()), hints).map_err(refusal)?;
    series::recordings(contents, "link", hints).map_err(refusal)
}

/// The places of the lost heartbeats.
fn losses(rows: &[Row]) -> Vec<usize> {
    (0..rows.len()).filter(|place| rows[*place].received_ns.is_none()).collect()
}

fn refusal(error: ParseError) -> (u64, String) {
    match error {
        ParseError::Malformed(line, fault) => (line, fault.to_string()),
        ParseError::Unreadable(error) => (0, error.to_string()),
    }
}

/// Hints of an interval in milliseconds, or none for 0, and of a unit.
fn hints(interval_ms: u64, unit: Option<Unit>) -> Hints {
    Hints {
        interval: (interval_ms > 0).then(|| Duration::from_millis(interval_ms)),
        unit,
        ..Hints::default()
    }
}

/// Hints as they are written on the command line, with ` --` before each option.
fn options(text: &str) -> Hints {
    let mut hints = Hints::default();
    for option in format!(" {text}").split(" --").filter(|option| !option.trim().is_empty()) {
        let (name, value) = option.split_once(' ').unwrap_or((option, ""));
        let list = || value.split(',').map(str::to_owned).collect();
        match name {
            "interval-ms" => hints.interval = Some(Duration::from_millis(value.parse().unwrap())),
            "unit" => hints.unit = Some(value.parse().unwrap()),
            "columns" => hints.columns = Some(value.parse().unwrap()),
            "pattern" => hints.pattern = Some(value.parse().unwrap()),
            "ok" => hints.ok = list(),
            "lost" => hints.lost = list(),
            "clients" => hints.clients = true,
            "time-format" => hints.time_format = Some(value.parse().unwrap()),
            "from" => hints.from = Some(value.parse().unwrap()),
            "to" => hints.to = Some(value.parse().unwrap()),
            _ => panic!("unknown option {name}"),
        }
    }
    hints
}

/// For each heartbeat, the send time since the first and the delay, in microseconds.
type Timing = Vec<(u64, Option<u64>)>;

/// The timing of a file that can be read, and how it was read.
#[track_caller]
fn timing(text: impl AsRef<[u8]>, hints: &Hints) -> (Timing, String) {
    let start = String::from_utf8_lossy(text.as_ref()).chars().take(200).collect::<String>();
    let (rows, how) =
        read(text.as_ref(), hints).unwrap_or_else(|error| panic!("{error:?}\n{start}"));
    let us = |ns: u64| (ns + 500) / 1_000;
    let of_row = |row: &Row| {
        (us(row.sent_ns - rows[0].sent_ns), row.received_ns.map(|ns| us(ns - row.sent_ns)))
    };
    (rows.iter().map(of_row).collect(), how)
}

/// A probe every second, with these round trips in milliseconds. 0 is a loss.
fn each_second(rtts_ms: &[u64]) -> Timing {
    let of_probe =
        |(second, ms): (u64, &u64)| (second * 1_000_000, (*ms > 0).then_some(ms * 1_000));
    (0..).zip(rtts_ms).map(of_probe).collect()
}

#[track_caller]
fn assert_refused(text: &str, hints: &Hints, line: u64, complaint: &str) {
    let (found, message) = read(text.as_bytes(), hints).expect_err(text);
    assert!(found == line && message.contains(complaint), "{text}\n{found}: {message}");
}

#[test]
fn every_ordinary_form_of_a_table_reads_the_same() {
    let text = original();
    let each_line = |change: &dyn Fn(&str) -> String| {
        text.lines().map(|line| change(line) + "\n").collect::<String>()
    };
    let above = |title: &str| format!("{title}\n{text}");
    let header = |names: &str| text.replacen("seq,send_ns,recv_ns", names, 1);
    let semicolons = |time: &dyn Fn(u64) -> String, names| {
        table(names, time).replace(',', ";").replace('~', ",")
    };
    let reversed = |line: &str| line.split(',').rev().collect::<Vec<_>>().join(",");
    let since_1970 = |us: u64| EPOCH_S * 1_000_000 + us;
    let of_day = |us: u64| {
        format!("12:{:02}:{:02}.{:06}", us / 60_000_000, us / 1_000_000 % 60, us % 1_000_000)
    };
    let quoted = |line: &str| format!("\"{}\"", line.replace(',', "\",\""));
    let forms: Vec<(&str, String)> = vec![
        ("as it is", text.clone()),
        ("with a byte-order mark", format!("\u{feff}{text}")),
        ("Windows line ends", text.replace('\n', "\r\n")),
        ("old Mac line ends", text.replace('\n', "\r")),
        ("two kinds of line end", text.replacen('\n', "\r\n", 100)),
        ("no last line end", text.trim_end().into()),
        ("cut within a row", format!("{text}2200,220")),
        ("cut within an arrival", format!("{text}2200,220000000000,2200")),
        ("blank lines", text.replacen('\n', "\n\n  \n", 5) + "\n\n"),
        ("a code block", format!("```csv\n{text}```\n")),
        ("rows of separators", text.replacen('\n', "\n,,\n", 2) + ",,\n,,\n"),
        ("a title", above("My link,,\n,,")),
        ("what was exported", above("# Exported: 2026-03-01\n# Source: db-1")),
        ("a row of groups", above("Received,,")),
        ("a line for Excel", above("sep=,")),
        ("a comment as a header", header("# seq,send_ns,recv_ns")),
        ("capitals", header("SEQ,SEND_NS,RECV_NS")),
        ("words", header("Sequence,Sent (ns),Received (ns)")),
        ("spaces in the header", header("seq ,send_ns ,recv_ns ")),
        ("quotes", each_line(&quoted)),
        ("spaces after commas", text.replace(',', ", ")),
        ("columns in another order", each_line(&reversed)),
        ("another column", each_line(&|line| format!("{line},db-1"))),
        ("an empty column", each_line(&|line| format!("{line},"))),
        ("semicolons", text.replace(',', ";")),
        ("tabs", text.replace(',', "\t")),
        ("bars", each_line(&|line| format!("| {} |", line.replace(',', " | ")))),
        ("spaces", text.replace(",\n", ",-\n").replace(',', "  ")),
        ("lost as NaN", text.replace(",\n", ",NaN\n")),
        ("no numbers", each_line(&|line| line.split_once(',').unwrap().1.into())),
        (
            "a point and nothing behind it",
            table("seq,send_ns,recv_ns", |us| format!("{}.0", us * 1_000)),
        ),
        ("exponents", table("seq,send_us,recv_us", |us| format!("{:E}", us as f64))),
        ("points in thousands", semicolons(&|us| grouped(us, "."), "seq,send_us,recv_us")),
        ("spaces in thousands", semicolons(&|us| grouped(us, "\u{a0}"), "seq,send_us,recv_us")),
        (
            "commas in thousands",
            table("seq,send_us,recv_us", |us| format!("\"{}\"", grouped(us, ","))),
        ),
        (
            "milliseconds",
            table("seq,Sent (ms),Received (ms)", |us| format!("{}.{:03}", us / 1_000, us % 1_000)),
        ),
        (
            "decimal commas",
            semicolons(
                &|us| format!("{}~{:06}", us / 1_000_000, us % 1_000_000),
                "seq,sent [s],received [s]",
            ),
        ),
        (
            "seconds since 1970",
            table("seq,sent,received", |us| {
                format!("{}.{:06}", since_1970(us) / 1_000_000, us % 1_000_000)
            }),
        ),
        ("microseconds since 1970", table("seq,sent,received", |us| since_1970(us).to_string())),
        (
            "nanoseconds since 1970",
            table("seq,sent,received", |us| format!("{}000", since_1970(us))),
        ),
        ("dates", table("seq,sent,received", |us| format!("2026-03-01T{}Z", of_day(us)))),
        (
            "dates with a space",
            table("seq,sent,received", |us| format!("2026-03-01 {}+01:00", of_day(us))),
        ),
        ("a spreadsheet's numbers", {
            let row = |(seq, sent, received): (u64, u64, Option<u64>)| {
                let date = |us| format!("1.3.2026 {}", of_day(us));
                format!(
                    "{};{};{}\n",
                    grouped(seq, "."),
                    date(sent),
                    received.map(date).unwrap_or_default()
                )
            };
            format!("Seq;Sent;Received\n{}", recording().map(row).collect::<String>())
        }),
    ];
    for (form, text) in forms {
        match read(text.as_bytes(), &Hints::default()) {
            Ok((found, how)) => {
                assert!(found == rows(), "{form}, read as {how}: {:?}", &found[..3]);
            }
            Err((line, message)) => panic!("{form}: line {line}: {message}"),
        }
    }
}

#[test]
fn every_encoding_and_compression_reads_the_same() {
    let text = original().replace(',', "\t");
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed.write_all(text.as_bytes()).unwrap();
    let utf16: Vec<u8> =
        "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    for bytes in [packed.finish().unwrap(), utf16] {
        assert_eq!(read(&bytes, &Hints::default()).unwrap().0, rows());
    }
}

/// A listener's log: in the order of arrival, with duplicates, and on the listener's own clock.
#[test]
fn a_listeners_log_is_put_in_order() {
    let mut lines: Vec<String> = original().lines().skip(1).map(str::to_owned).collect();
    lines.swap(10, 11);
    lines.push(lines[20].clone());
    let text = format!("seq,send_ns,recv_ns\n{}\n", lines.join("\n"));
    let (found, how) = read(text.as_bytes(), &Hints::default()).unwrap();
    assert!(found == rows() && how.ends_with("; duplicates left out: 1"), "{how}");

    for apart_s in [-5_i64, 3_600] {
        let time = |ns: u64| (ns.cast_signed() + apart_s * 1_000_000_000).to_string();
        let text: String = rows()
            .iter()
            .map(|row| {
                format!(
                    "{},{},{}\n",
                    row.seq,
                    row.sent_ns,
                    row.received_ns.map(time).unwrap_or_default()
                )
            })
            .collect();
        let (found, how) =
            read(format!("seq,send_ns,recv_ns\n{text}").as_bytes(), &Hints::default()).unwrap();
        let delays = |rows: &[Row]| -> Vec<_> {
            rows.iter().filter_map(|r| Some(r.received_ns? - r.sent_ns)).collect()
        };
        let least = delays(&rows()).into_iter().min().unwrap();
        assert!(
            delays(&found).into_iter().zip(delays(&rows())).all(|(a, b)| a + least == b),
            "{apart_s}"
        );
        assert!(
            how.contains(&format!("clocks {apart_s}.0"))
                || how.contains(&format!("clocks {}.99", apart_s + 1)),
            "{how}"
        );
    }
}

#[test]
fn logs_of_ping_and_tcpdump_read_the_same() {
    let at = |us: u64| format!("{}.{:06}", EPOCH_S + us / 1_000_000, us % 1_000_000);
    let ms = |us: u64| format!("{}.{:03}", us / 1_000, us % 1_000);
    let ping: String = recording()
        .filter_map(|(seq, sent, received)| {
            let received = received?;
            Some(format!(
                "[{}] 64 bytes from db: icmp_seq={seq} ttl=64 time={} ms\n",
                at(received),
                ms(received - sent)
            ))
        })
        .collect();
    let mut packets: Vec<(u64, String)> = Vec::new();
    for (seq, sent, received) in recording() {
        let mut add = |us, what| {
            packets.push((
                us,
                format!("{} IP a > b: ICMP echo {what}, id 9, seq {seq}, length 64\n", at(us)),
            ));
        };
        add(sent, "request");
        received.into_iter().for_each(|received| add(received, "reply"));
    }
    packets.sort();
    let capture: String = packets.into_iter().map(|(_, line)| line).collect();
    let arrived = |rows: &[Row]| -> Vec<Row> {
        rows.iter().filter(|row| row.received_ns.is_some()).copied().collect()
    };
    for (log, wanted) in [
        (format!("PING db (10.0.0.2) 56(84) bytes of data.\n{ping}"), "log of ping"),
        (capture, "ping in a capture of tcpdump"),
    ] {
        let (found, how) = read(log.as_bytes(), &Hints::default()).unwrap();
        assert_eq!((found.len(), how.as_str()), (rows().len(), wanted));
        assert!(arrived(&found) == arrived(&rows()), "{how}: {:?}", &found[..3]);
    }
}

/// Send times and losses are inferred from the arrivals and the interval.
#[test]
fn arrivals_alone_need_an_interval() {
    let lines = |above: &str| {
        let arrivals = recording().filter_map(|(_, _, received)| Some(format!("{}\n", received?)));
        format!("{above}{}", arrivals.collect::<String>())
    };
    let hints = hints(100, Some(Unit::Us));
    for above in ["", "time\n", "My link\n\narrival (us)\n"] {
        let (found, how) = read(lines(above).as_bytes(), &hints).unwrap();
        assert_eq!(found.len(), rows().len(), "{how}");
        let lost = |rows: &[Row]| -> Vec<u64> {
            rows.iter().filter(|r| r.received_ns.is_none()).map(|r| r.seq).collect()
        };
        assert_eq!(lost(&found), lost(&rows()), "{how}");
    }
    let arrivals =
        recording().filter_map(|(seq, _, received)| Some(format!("{seq};{}\n", received?)));
    let numbered = format!("Seq;Time (µs)\n{}", arrivals.collect::<String>());
    assert_eq!(read(numbered.as_bytes(), &hints).unwrap().0.len(), rows().len());
    let refused = |hints: Hints| read(lines("arrival\n").as_bytes(), &hints).unwrap_err();
    assert!(refused(Hints { interval: None, ..hints.clone() }).1.contains("sent with --interval"));
    assert!(
        refused(Hints { unit: None, ..hints.clone() }).1.contains("give --unit ns, us, ms or s")
    );
    let (_, said) = refused(Hints { interval: Some(Duration::from_secs(1)), ..hints });
    assert!(said.contains("every 101 ms, and not every 1.00 s"), "{said}");
}

#[test]
fn ambiguous_input_is_rejected_with_its_line() {
    let text = original();
    let third = |row: &str| {
        let mut lines: Vec<&str> = text.lines().collect();
        lines[2] = row;
        lines.join("\n")
    };
    for (text, line, complaint) in [
        (third("1,100000000"), 3, "2 columns; each row must have 3"),
        (third("1,100000000,5,7"), 3, "4 columns; each row must have 3"),
        (third("x,100000000,5"), 3, "seq is `x`; write a whole number of heartbeats"),
        (third("1.5,100000000,5"), 3, "seq is `1.5`; write a whole number"),
        (third("1,100000000,soon"), 3, "recv_ns is `soon`; write a time"),
        (third("1,100000000,0"), 3, "recv_ns is `0`; write a time of arrival, or give --lost 0"),
        (third("#DIV/0!,100000000,5"), 3, "seq is `#DIV/0!`; write a whole number"),
        (third("1,,110000000"), 3, "send_ns is ``; write a time"),
        (third("1,１00000000,5"), 3, "send_ns is `１00000000`; write a time"),
        (third("0,100000000,110000000"), 3, "number 0 is there twice, sent at different times"),
        (third("1,0,110000000"), 3, "heartbeat 1 was sent at the same time as heartbeat 0"),
        (third("1,300000000,310000000"), 4, "heartbeat 2 was sent 100 ms before heartbeat 1"),
        (
            third("1,100000000,11"),
            3,
            "heartbeat 1 arrived 100 ms before it was sent, unlike others; correct the row",
        ),
        (
            text.clone() + "2200,9100000000000000,\n",
            2_202,
            "heartbeat 2200 is more than 104 days from the first; choose",
        ),
        (
            text.lines().skip(1).collect::<Vec<_>>().join("\n"),
            1,
            "the meaning of `column 1`, `column 2`, `column 3` is not known",
        ),
        ("colour,size\n1,2\n".into(), 1, "1 colour: `1`\n   2 size: `2`"),
        ("seq,send_ns\n0,5\n1,10\n".into(), 1, "do not say how to read the table"),
        ("0,5\n1,10\n".into(), 1, "2 : `5`, `10`"),
        (
            "seq,sent,received\n0,01/02/2026 12:00:00,\n".into(),
            2,
            "describe its timestamp with --time-format",
        ),
        ("time,rtt_ms\n".into(), 1, "`time,rtt_ms` is the only line"),
        ("".into(), 1, "this is an empty file"),
        ("seq,send_ns,recv_ns\n0,0,\n1,10,\n".into(), 3, "ends without one reply or arrival"),
        (
            table("seq,sent,received", |us| us.to_string()),
            2,
            "sent is `0`, in no unit that its name says; give --unit",
        ),
        (
            table("seq,send_ns,recv_ns", |us| format!("{:.2E}", (us + 1_000_000) as f64 * 1e12)),
            2,
            "a spreadsheet has rounded the times",
        ),
    ] {
        let (found, message) = read(text.as_bytes(), &Hints::default()).unwrap_err();
        assert!(
            found == line && message.contains(complaint),
            "wanted {line}: {complaint}\n found {found}: {message}"
        );
    }
}

fn row(seq: u64, sent_ns: u64, received_ns: Option<u64>) -> Row {
    Row { seq, sent_ns, received_ns }
}

#[test]
fn interval_is_the_median_and_not_the_mean() {
    let rows =
        vec![row(0, 0, Some(1)), row(1, 10, None), row(2, 20, Some(21)), row(3, 500, Some(501))];
    let trace = Trace { name: "t".into(), nature: Nature::Recorded, rows, nominal_ns: None };
    assert_eq!(trace.interval_ns(), 10);
    assert_eq!(trace.lost(), 1);
    assert_eq!(Trace { nominal_ns: Some(12), ..trace }.interval_ns(), 12);
}

#[test]
fn interval_of_a_lone_heartbeat_can_still_divide() {
    let trace = Trace {
        name: "t".into(),
        nature: Nature::Recorded,
        rows: vec![row(0, 5, None)],
        nominal_ns: None,
    };
    assert_eq!(trace.interval_ns(), 1);
}

#[test]
fn time_zero_has_a_date_if_the_file_has() {
    let zero = |text: String| read_all(text.as_bytes(), &Hints::default()).unwrap()[0].zero_unix_ns;
    let unix = table("seq,sent,received", |us| (EPOCH_S * 1_000_000 + us).to_string());
    assert_eq!(zero(unix), Some(EPOCH_S * 1_000_000_000));
    assert_eq!(zero(original()), None);
}

#[test]
fn a_table_of_times_keeps_all_its_losses() {
    let wanted = each_second(&[5, 0, 5, 5, 0]);
    for text in [
        "seq,send_ms,recv_ms\n1,0,5\n3,2000,2005\n4,3000,3005\n5,4000,\n",
        "seq,send_ms,recv_ms\n1,0,5\n2,1000,-1\n3,2000,2005\n4,3000,3005\n5,4000,0\n",
    ] {
        assert_eq!(timing(text, &options("--lost 0")).0, wanted, "{text}");
    }
    for text in [
        "seq,recv_ms\n1,\n2,1005\n4,3005\n5,4005\n6,\n7,\n",
        "recv_ms\n-\n1005\n3005\n4005\n5005\n-\n",
    ] {
        let (found, how) = timing(text, &hints(1_000, None));
        let lost: Vec<usize> = (0..found.len()).filter(|place| found[*place].1.is_none()).collect();
        let wanted = if text.starts_with("seq") { vec![0, 2, 5, 6] } else { vec![0, 2, 6] };
        assert_eq!(lost, wanted, "{how}");
    }
}

#[test]
fn only_the_last_line_may_be_incomplete() {
    let text = "seq,send_ms,recv_ms\n0,0,5\n1,x\u{1b}[2J,\n2,20,25\n3,30,35";
    assert_refused(text, &hints(0, None), 3, r"send_ms is `x\u{1b}[2J`");
    let (_, how) = timing("My link\nseq,send_ms,recv_ms\n0,0,5\n1,10,15\n2,2", &hints(0, None));
    assert!(how.ends_with("; lines skipped: 2, first line 1, `My link`"), "{how}");
}

#[test]
fn only_times_with_a_known_offset_are_dated_as_utc() {
    for (time, wanted) in [
        ("2026-03-01 12:00:0#", "2026-03-01 12:00:01"),
        ("Sun Mar 1 12:00:0# CET 2026", "2026-03-01 12:00:01"),
        ("Sun Mar 1 12:00:0# UTC 2026", "2026-03-01T12:00:01Z"),
        ("2026-03-01T12:00:0#+01", "2026-03-01T11:00:01Z"),
        ("177236640#", "2026-03-01T12:00:01Z"),
    ] {
        let rows = ["0", "1", "2"].map(|second| time.replace('#', second) + ",5\n").concat();
        let all = read_all(format!("time,rtt_ms\n{rows}").as_bytes(), &hints(0, None)).unwrap();
        assert_eq!(all[0].calendar.as_ref().unwrap().date(1_000_000_000), wanted);
    }
}
